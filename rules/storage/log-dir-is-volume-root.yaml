id: log-dir-is-volume-root
title: Log directory is the root of a volume
impact: outage
severity: {production: medium, test: medium, development: low}
about-files: true
for: directory
require: "!directory.is_volume_root"
message: >-
  The log {directory.shown_path:directory|directories} {directory.shown_path} of
  {directory.node.name} {directory.shown_path:is|are} the root of a volume, which contains
  lost+found on ext4.
references:
  - https://kubernetes.io/docs/concepts/storage/volumes/#using-subpath
  - https://kafka.apache.org/documentation/#brokerconfigs_log.dirs
why: >-
  Kafka treats every subdirectory as a partition, and fails to start because lost+found is not
  named TOPIC-NUMBER.
fix:
  summary: Move the data into a subdirectory of the volume, and set `log.dirs` to it
  set:
    log.dirs: "{directory.paths_below_root}"
  effect: restart
  unsafe: true
  note: If the node already has data, stop it and move the data there first.
ko:
  title: 로그 디렉터리가 볼륨의 루트입니다
  message: >-
    {directory.node.name}의 로그 디렉터리({directory.shown_path})가 볼륨의 루트이며,
    ext4에서는 여기에 lost+found가 있습니다.
  why: Kafka는 모든 하위 디렉터리를 파티션으로 취급하는데, lost+found는 TOPIC-NUMBER 형식이 아니므로 시작에 실패합니다.
  fix:
    summary: 데이터를 볼륨의 하위 디렉터리로 옮기고 `log.dirs`에 그 경로를 설정합니다
    note: 노드에 이미 데이터가 있다면 먼저 노드를 중지하고 데이터를 그곳으로 옮기십시오.
examples:
  - bad: kubernetes
    text: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: kafka
      spec:
        replicas: 3
        serviceName: kafka
        volumeClaimTemplates:
          - metadata: {name: data}
            spec: {resources: {requests: {storage: 100Gi}}}
        selector: {matchLabels: {app: kafka}}
        template:
          metadata: {labels: {app: kafka}}
          spec:
            containers:
              - name: kafka
                image: confluentinc/cp-kafka:7.9.0
                volumeMounts:
                  # finding:
                  - {name: data, mountPath: /var/lib/kafka/data}
                env:
                  - {name: KAFKA_ZOOKEEPER_CONNECT, value: "zookeeper:2181"}
                  - name: POD_NAME
                    valueFrom: {fieldRef: {fieldPath: metadata.name}}
                  - name: KAFKA_ADVERTISED_LISTENERS
                    value: PLAINTEXT://$(POD_NAME).kafka:9092
  - bad: compose
    name: a disk of its own
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk-1.example.net:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-1.example.net:9092
          volumes:
            # finding:
            - data:/var/lib/kafka/data
      volumes:
        data:
          driver_opts: {type: ext4, device: /dev/nvme1n1}
  - good: kubernetes
    text: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: kafka
      spec:
        replicas: 3
        serviceName: kafka
        volumeClaimTemplates:
          - metadata: {name: data}
            spec: {resources: {requests: {storage: 100Gi}}}
        selector: {matchLabels: {app: kafka}}
        template:
          metadata: {labels: {app: kafka}}
          spec:
            containers:
              - name: kafka
                image: confluentinc/cp-kafka:7.9.0
                volumeMounts:
                  - {name: data, mountPath: /var/lib/kafka/data, subPath: logs}
                env:
                  - {name: KAFKA_ZOOKEEPER_CONNECT, value: "zookeeper:2181"}
                  - name: POD_NAME
                    valueFrom: {fieldRef: {fieldPath: metadata.name}}
                  - name: KAFKA_ADVERTISED_LISTENERS
                    value: PLAINTEXT://$(POD_NAME).kafka:9092
  - good: kubernetes
    name: the log directory is a directory of the volume
    text: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: kafka
      spec:
        replicas: 3
        serviceName: kafka
        volumeClaimTemplates:
          - metadata: {name: data}
            spec: {resources: {requests: {storage: 100Gi}}}
        selector: {matchLabels: {app: kafka}}
        template:
          metadata: {labels: {app: kafka}}
          spec:
            containers:
              - name: kafka
                image: confluentinc/cp-kafka:7.9.0
                volumeMounts:
                  - {name: data, mountPath: /var/lib/kafka/data}
                env:
                  - {name: KAFKA_ZOOKEEPER_CONNECT, value: "zookeeper:2181"}
                  - {name: KAFKA_LOG_DIRS, value: /var/lib/kafka/data/logs}
                  - name: POD_NAME
                    valueFrom: {fieldRef: {fieldPath: metadata.name}}
                  - name: KAFKA_ADVERTISED_LISTENERS
                    value: PLAINTEXT://$(POD_NAME).kafka:9092
  - good: kubernetes
    name: a network file system has no such directory
    environment: test
    text: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: kafka
      spec:
        replicas: 3
        serviceName: kafka
        volumeClaimTemplates:
          - metadata: {name: data}
            spec: {storageClassName: nfs-client, resources: {requests: {storage: 100Gi}}}
        selector: {matchLabels: {app: kafka}}
        template:
          metadata: {labels: {app: kafka}}
          spec:
            containers:
              - name: kafka
                image: confluentinc/cp-kafka:7.9.0
                volumeMounts:
                  - {name: data, mountPath: /var/lib/kafka/data}
                env:
                  - {name: KAFKA_ZOOKEEPER_CONNECT, value: "zookeeper:2181"}
                  - name: POD_NAME
                    valueFrom: {fieldRef: {fieldPath: metadata.name}}
                  - name: KAFKA_ADVERTISED_LISTENERS
                    value: PLAINTEXT://$(POD_NAME).kafka:9092
