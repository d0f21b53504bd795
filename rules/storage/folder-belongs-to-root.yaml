id: folder-belongs-to-root
title: The data folder belongs to another user than Kafka's
impact: broken
severity: {production: medium, test: medium, development: medium}
for: directory
when: directory.node.is_containerised && cluster.platform in ["compose", "kubernetes"]
require: directory.user_without_access == ""
message: "{directory.node.name} cannot write to {directory.shown_path}{directory.why_root_owns_it}, but the container runs as user {directory.user_without_access}"
references:
  - https://docs.docker.com/engine/storage/bind-mounts/
  - https://github.com/bitnami/containers/tree/main/bitnami/kafka#persisting-your-data
why: |
  Docker creates a mounted folder that does not exist yet as root. The image does not run as root, so on
  Linux it stops with "Permission denied". Docker Desktop gives every container access to such a folder,
  but not to a new volume at a path that the image does not have: that one belongs to root everywhere.
  So do the disks that Kubernetes creates in a cloud. It gives them to the group fsGroup of the pod.
fix: |
  Use a named volume for the image's own data folder, or create the host folder before the first start
  and give it to that user: `mkdir -p FOLDER && sudo chown -R {directory.user_without_access} FOLDER`.
examples:
  - bad: kubernetes
    name: a new disk
    text: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: kafka}
      spec:
        serviceName: kafka
        selector: {matchLabels: {app: kafka}}
        template:
          metadata: {labels: {app: kafka}}
          spec:
            containers:
              - name: kafka
                image: confluentinc/cp-kafka:7.9.0
                env: [{name: KAFKA_ZOOKEEPER_CONNECT, value: "zookeeper:2181"}]
                volumeMounts:
                  # finding:
                  - {name: data, mountPath: /var/lib/kafka}
        volumeClaimTemplates:
          - metadata: {name: data}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 100Gi}}}
  - good: kubernetes
    name: a group that gets the disk
    text: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: kafka}
      spec:
        serviceName: kafka
        selector: {matchLabels: {app: kafka}}
        template:
          metadata: {labels: {app: kafka}}
          spec:
            securityContext: {fsGroup: 1000}
            containers:
              - name: kafka
                image: confluentinc/cp-kafka:7.9.0
                env: [{name: KAFKA_ZOOKEEPER_CONNECT, value: "zookeeper:2181"}]
                volumeMounts:
                  - {name: data, mountPath: /var/lib/kafka}
        volumeClaimTemplates:
          - metadata: {name: data}
            spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 100Gi}}}
  - bad: compose
    text: |
      services:
        kafka:
          image: bitnami/kafka:3.9
          environment: {KAFKA_CFG_ZOOKEEPER_CONNECT: "zk.example.com:2181"}
          volumes:
            # finding:
            - ./data/kafka:/bitnami/kafka
  - bad: compose
    name: a volume where the image has no folder
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.0
          environment:
            KAFKA_NODE_ID: 1
            KAFKA_PROCESS_ROLES: broker,controller
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
            KAFKA_LOG_DIRS: /tmp/kraft-combined-logs
          volumes:
            # finding:
            - kafka:/tmp/kraft-combined-logs
      volumes:
        kafka: {}
  - good: compose
    name: a named volume takes over the image's owner
    text: |
      services:
        kafka:
          image: bitnami/kafka:3.9
          environment: {KAFKA_CFG_ZOOKEEPER_CONNECT: "zk.example.com:2181"}
          volumes:
            - kafka:/bitnami/kafka
      volumes:
        kafka: {}
  - good: compose
    name: a container that runs as root
    text: |
      services:
        kafka:
          image: bitnami/kafka:3.9
          user: root
          environment: {KAFKA_CFG_ZOOKEEPER_CONNECT: "zk.example.com:2181"}
          volumes:
            - ./data/kafka:/bitnami/kafka
