id: retention-exceeds-capacity
title: Topics can grow larger than the disks
impact: outage
severity: {production: medium, test: low, development: off}
for: broker
when: has(broker.disk_bytes) && has(broker.needed_bytes)
check: health.disk_capacity
guide: "7"
references:
  - https://kafka.apache.org/documentation/#topicconfigs_retention.bytes
why: |
  A time limit keeps records whatever their size. retention.bytes applies to each partition, and the
  segment that Kafka writes to comes on top: up to 100 MB in each of the 50 partitions of
  __consumer_offsets, and 1 GiB elsewhere. If a disk fills up before Kafka deletes anything, its log
  directory goes offline: the broker takes no more records, and those of its producers are lost.
problems:
  size-limits-too-high:
    title: Partitions can grow larger than the disks
    message: >-
      Partition data on {broker.name} can grow to {needed}, but the disks hold only {disk}.
    fix:
      summary: Enlarge the disks, add brokers, or lower `retention.bytes` of the largest topics
      note:
        - >-
          For compacted topics, lower segment.bytes (offsets.topic.segment.bytes for __consumer_offsets).
        - >-
          Kafka deletes the oldest records beyond retention.bytes within about five minutes.
  no-size-limit:
    title: Disks are too small for the retention time
    pedantic: true
    message: >-
      With {hours} {hour|hours} of retention and no size limit, the disks of {broker.name} ({disk})
      fill up if writes exceed {rate}/s.
    fix:
      summary: >-
        Enlarge the disks, add brokers, or limit the size of each partition with `retention.bytes`
      note: >-
        Kafka deletes the oldest records beyond retention.bytes within about five minutes.
ko:
  title: 보존 설정이 허용하는 데이터가 디스크 용량보다 많습니다
  why: >-
    retention.bytes는 파티션마다 적용됩니다. 모든 파티션이 쓸 수 있는 양의 합계가 디스크보다 크면, 데이터가 삭제되기 전에 디스크가 가득 차서
    로그 디렉터리가 오프라인이 됩니다.
  problems:
    size-limits-too-high:
      title: 파티션이 디스크보다 커질 수 있습니다
      message: "{broker.name}의 파티션 데이터는 {needed}까지 커질 수 있지만 디스크는 {disk}뿐입니다."
      fix:
        summary: 디스크나 브로커를 늘리거나 큰 토픽의 `retention.bytes`를 낮춥니다
        note:
          - 컴팩션 토픽은 segment.bytes(__consumer_offsets는 offsets.topic.segment.bytes)를 낮추십시오.
          - retention.bytes를 넘는 오래된 레코드는 약 5분 안에 삭제됩니다.
    no-size-limit:
      title: 보존 기간에 비해 디스크가 너무 작습니다
      message: >-
        크기 제한 없이 {hours}시간 동안 보존하므로 쓰기가 {rate}/s를 넘으면 {broker.name}의 디스크({disk})가 가득 찹니다.
      fix:
        summary: 디스크나 브로커를 늘리거나 `retention.bytes`로 파티션 크기를 제한합니다
        note: retention.bytes를 넘는 오래된 레코드는 약 5분 안에 삭제됩니다.
examples:
  - bad: manifest.yaml
    name: a volume that __consumer_offsets and one segment fill
    text: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: kafka}
      spec:
        serviceName: kafka
        replicas: 1
        selector: {matchLabels: {app: kafka}}
        template:
          metadata: {labels: {app: kafka}}
          spec:
            containers:
              - name: kafka
                image: apache/kafka:4.4.0
                env:
                  - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
                  - {name: KAFKA_NODE_ID, value: "1"}
                  - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "1@kafka:9093"}
                  - {name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092,CONTROLLER://:9093"}
                  - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
                  - {name: KAFKA_LOG_DIRS, value: /var/lib/kafka/data}
                volumeMounts: [{name: data, mountPath: /var/lib/kafka/data}]
        volumeClaimTemplates:
          - metadata: {name: data}
            spec:
              accessModes: [ReadWriteOnce]
              resources:
                requests:
                  # finding: no-size-limit
                  storage: 5Gi
  - bad: snapshot.yaml
    finds: ["broker 1 · /var/lib/kafka/data [size-limits-too-high]"]
    text: |
      brokers:
        - id: 1
          host: kafka-1
          configs: {node.id: {value: "1", source: STATIC_BROKER_CONFIG}}
          log_dirs: [{path: /var/lib/kafka/data, total: 1000000, usable: 900000}]
      topics:
        - name: orders
          configs:
            retention.bytes: {value: "800000", source: DYNAMIC_TOPIC_CONFIG}
            segment.bytes: {value: "100000", source: DYNAMIC_TOPIC_CONFIG}
            cleanup.policy: {value: delete, source: DYNAMIC_TOPIC_CONFIG}
          partitions:
            - {id: 0, leader: 1, replicas: [1], isr: [1]}
            - {id: 1, leader: 1, replicas: [1], isr: [1]}
  - good: snapshot.yaml
    name: without a size limit there is nothing to compare
    text: |
      brokers:
        - id: 1
          host: kafka-1
          configs: {node.id: {value: "1", source: STATIC_BROKER_CONFIG}}
          log_dirs: [{path: /var/lib/kafka/data, total: 1000000, usable: 900000}]
      topics:
        - name: orders
          configs:
            retention.bytes: {value: "-1"}
            cleanup.policy: {value: delete}
          partitions: [{id: 0, leader: 1, replicas: [1], isr: [1]}]
  - good: snapshot.yaml
    text: |
      brokers:
        - id: 1
          host: kafka-1
          configs: {node.id: {value: "1", source: STATIC_BROKER_CONFIG}}
          log_dirs: [{path: /var/lib/kafka/data, total: 1000000, usable: 900000}]
      topics:
        - name: orders
          configs:
            retention.bytes: {value: "800000", source: DYNAMIC_TOPIC_CONFIG}
            segment.bytes: {value: "100000", source: DYNAMIC_TOPIC_CONFIG}
            cleanup.policy: {value: delete, source: DYNAMIC_TOPIC_CONFIG}
          partitions: [{id: 0, leader: 1, replicas: [1], isr: [1]}]
  - bad: strimzi
    name: open segments of a compacted topic, which compaction leaves alone
    text: |
      apiVersion: kafka.strimzi.io/v1beta2
      kind: Kafka
      metadata: {name: events}
      spec:
        kafka:
          version: 3.9.0
          replicas: 3
          listeners: []
          # finding: size-limits-too-high
          storage: {type: persistent-claim, size: 100Gi}
        zookeeper: {replicas: 3, storage: {type: persistent-claim, size: 10Gi}}
      ---
      apiVersion: kafka.strimzi.io/v1beta2
      kind: KafkaTopic
      metadata: {name: devices, labels: {strimzi.io/cluster: events}}
      spec: {partitions: 200, replicas: 3, config: {cleanup.policy: compact}}
