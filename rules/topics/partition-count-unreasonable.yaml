id: partition-count-unreasonable
title: The number of partitions does not suit the cluster
impact: upkeep
severity: {production: low, test: low, development: off}
escalate:
  - when: topic.partition_count > topic.most_partitions
    severity: {production: medium}
for: topic
when: topic.kind != "internal" && !topic.uses_platform_partition_count && !topic.needs_single_partition && (cluster.broker_count >= 3 || topic.partition_count > topic.most_partitions)
require: topic.partition_count >= 2 && topic.partition_count <= topic.most_partitions
message: '{topic.name}: {topic.partition_count} partition{topic.partition_count < 2 ? ", so one broker takes all the load, and only one consumer in a group can read" : "s, which slow down failovers and restarts"}'
references:
  - https://kafka.apache.org/documentation/#brokerconfigs_num.partitions
peers: [jikkou/TopicMinNumPartitions]
why: |
  Each partition has one leader and is read by one consumer of a group, so with a single partition
  the other brokers and consumers are idle. Thousands of partitions in one topic slow down every
  failover and restart, and so do hundreds in every topic that names no number.
fix:
  summary: >-
    {topic.partition_count < 2 ? "Use at least as many partitions as there are brokers, and as there are consumers in a group" : "Use fewer partitions in a new topic, since no topic can lose any"}
  set:
    partitions: '{topic.partition_count < 2 ? cluster.broker_count : ""}'
  unsafe: true
  note: '{topic.kind == "declared" ? "" : "New topics get this number once the brokers have restarted. "}Keep one partition for topics in which all records need one order.'
examples:
  - bad: server.properties
    name: hundreds in every topic that names no number
    by-hand: how many are needed depends on the consumers
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      # finding:
      num.partitions=250
  - bad: compose
    name: three brokers with Kafka's default of one partition
    text: |
      x-kafka: &kafka
        image: confluentinc/cp-kafka:7.9.0
      services:
        # finding:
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
      spec: {topicName: _schemas, partitions: 1, replicas: 3}
      ---
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaTopic
      metadata: {name: connect-cluster-configs, labels: {strimzi.io/cluster: orders}}
      spec: {partitions: 1, replicas: 3}
  - undecided: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
