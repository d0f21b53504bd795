id: log-dir-is-volume-root
title: A new volume can keep Kafka from starting
impact: broken
severity: {production: medium, test: medium, development: low}
for: directory
require: "!directory.is_volume_root"
message: "{directory.node.name}: {directory.shown_path} is the root of a volume; on ext4 it contains lost+found, which can keep Kafka from starting"
references:
  - https://kubernetes.io/docs/concepts/storage/volumes/#using-subpath
  - https://kafka.apache.org/documentation/#brokerconfigs_log.dirs
why: |
  A new ext4 file system contains a folder lost+found. Kafka takes every folder in a log directory for a
  partition, and exits because this one is not called TOPIC-NUMBER.
fix:
  summary: Move the records into a folder of the volume, and keep them there
  set:
    log.dirs: "{directory.paths_below_root}"
  effect: restart
  unsafe: true
  note: Where a broker already runs, stop it and move its data there first.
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
  - bad: server.properties
    name: the folder at which the machine mounts the disk
    files:
      server.properties: |
        broker.id=0
        log.dirs=/data/kafka
        zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      fstab: |
        /dev/sda1      /            ext4  defaults          0 1
        # finding:
        /dev/nvme1n1   /data/kafka  ext4  defaults,noatime  0 2
  - good: server.properties
    files:
      server.properties: |
        broker.id=0
        log.dirs=/data/kafka
        zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      fstab: |
        /dev/nvme1n1   /data        ext4  defaults,noatime  0 2
        /dev/nvme2n1   /data/kafka  xfs   defaults,noatime  0 2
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
    name: the log directory is a folder of the volume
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
    name: a network file system has no such folder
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
