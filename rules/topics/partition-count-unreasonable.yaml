id: partition-count-unreasonable
title: Partition count does not suit the cluster
impact: upkeep
severity: {production: low, test: low, development: off}
for: topic
when: topic.kind != "internal" && !topic.uses_platform_partition_count && !topic.needs_single_partition && (cluster.broker_count >= 3 || topic.partition_count > topic.most_partitions)
check: topics.definitions.unreasonable_partitions
references:
  - https://kafka.apache.org/documentation/#brokerconfigs_num.partitions
peers: [jikkou/TopicMinNumPartitions]
why: >-
  With a single partition, one broker takes all the load and only one consumer of a group can read.
problems:
  too-few:
    title: Topic has too few partitions
    message: The partition count of {topic.name} is {count}.
    fix:
      summary: Use at least as many partitions as there are brokers, or consumers in a group
      set:
        partitions: "{cluster.broker_count}"
      unsafe: true
      note:
        - when: topic.kind == "default"
          text: num.partitions applies to topics that are created after the brokers restart.
        - >-
          Keep one partition if all records must stay in order. Adding partitions changes the
          partition of each key.
  too-many:
    title: Topic has too many partitions
    severity: {production: medium, test: low, development: off}
    message: The partition count of {topic.name} is {count}.
    why: Every partition adds to the duration of failovers and restarts.
    fix:
      summary: Use at most {topic.most_partitions} partitions
      note:
        - Kafka cannot remove partitions from an existing topic. Move its clients to a new topic.
ko:
  title: 파티션 수가 클러스터에 맞지 않습니다
  why: 파티션이 하나면 브로커 한 대가 모든 부하를 받고 그룹에서 컨슈머 하나만 읽을 수 있습니다.
  problems:
    too-few:
      title: 토픽의 파티션이 너무 적습니다
      message: "{topic.name}의 파티션 수가 {count}개입니다."
      fix:
        summary: 파티션 수를 브로커 수나 그룹의 컨슈머 수 이상으로 설정합니다
        note:
          - num.partitions는 브로커 재시작 후 생성되는 토픽에 적용됩니다.
          - 모든 레코드의 순서가 중요하면 파티션 하나를 유지하십시오. 파티션을 늘리면 키가 배정되는 파티션이 바뀝니다.
    too-many:
      title: 토픽의 파티션이 너무 많습니다
      message: "{topic.name}의 파티션 수가 {count}개입니다."
      why: 파티션이 많을수록 장애 조치와 재시작이 오래 걸립니다.
      fix:
        summary: 파티션을 {topic.most_partitions}개 이하로 사용합니다
        note:
          - 기존 토픽의 파티션은 줄일 수 없습니다. 클라이언트를 새 토픽으로 옮기십시오.
examples:
  - bad: server.properties
    name: hundreds in every topic that names no number
    by-hand: how many are needed depends on the consumers
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      # finding: too-many
      num.partitions=250
  - bad: compose
    name: three brokers with Kafka's default of one partition
    text: |
      x-kafka: &kafka
        image: confluentinc/cp-kafka:7.9.0
      services:
        # finding: too-few
        kafka1: {<<: *kafka, environment: {KAFKA_ZOOKEEPER_CONNECT: "zk:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka1:9092"}}
        kafka2: {<<: *kafka, environment: {KAFKA_ZOOKEEPER_CONNECT: "zk:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka2:9092"}}
        kafka3: {<<: *kafka, environment: {KAFKA_ZOOKEEPER_CONNECT: "zk:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka3:9092"}}
        zk: {image: "zookeeper:3.9"}
  - good: compose
    name: more partitions do not help on a single broker
    text: |
      services:
        kafka: {image: "confluentinc/cp-kafka:7.9.0", environment: {KAFKA_ZOOKEEPER_CONNECT: "zk:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}}
        zk: {image: "zookeeper:3.9"}
  - good: strimzi
    name: the Schema Registry and Connect refuse these topics with more partitions
    text: |
      apiVersion: kafka.strimzi.io/v1
      kind: Kafka
      metadata: {name: orders}
      spec: {kafka: {version: 4.3.1, listeners: [], config: {num.partitions: 6}}}
      ---
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaNodePool
      metadata: {name: nodes, labels: {strimzi.io/cluster: orders}}
      spec: {replicas: 3, roles: [broker, controller], storage: {type: persistent-claim, size: 1Gi}}
      ---
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaTopic
      metadata: {name: schemas, labels: {strimzi.io/cluster: orders}}
      spec: {topicName: _schemas, partitions: 1, replicas: 3, config: {cleanup.policy: compact}}
      ---
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaTopic
      metadata: {name: connect-cluster-configs, labels: {strimzi.io/cluster: orders}}
      spec: {partitions: 1, replicas: 3, config: {cleanup.policy: compact}}
  - undecided: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
