id: invalid-value
title: Kafka rejects the value of a setting
impact: broken
severity: {production: critical, test: critical, development: critical}
for: invalid-setting
require: invalid_setting.rejection_reason == ""
message: '{invalid_setting.rejection_reason}: {cluster.platform.startsWith("msk") ? "MSK rejects the configuration of" : "Kafka does not start on"} {invalid_setting.node.name}{invalid_setting.correction_hint}'
references:
  - https://kafka.apache.org/documentation/#brokerconfigs
peers: [strimzi/KafkaConfiguration]
why: |
  Kafka validates its settings when it starts, each by itself and some of them together, and exits
  if one is invalid. A node that still runs with an earlier version of the file fails at its next
  restart.
fix:
  summary: Write a value that Kafka accepts; `kafkalint explain KEY` shows the type and bounds of a setting
  set:
    "{invalid_setting.key}": "{invalid_setting.intended_value}"
  effect: restart
examples:
  - bad: server.properties
    name: records in a format that the protocol between brokers cannot carry
    by-hand: the upgrade is not finished
    kafka-version: "2.8"
    text: |
      broker.id=1
      zookeeper.connect=zk.example.com:2181
      # finding:
      inter.broker.protocol.version=0.10.2
  - bad: server.properties
    text: |
      process.roles=broker
      node.id=10
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      controller.listener.names=CONTROLLER
      # finding: invalid-value
      min.insync.replicas=2   # of three
      # finding: invalid-value
      log.retention.bytes=10GB
      # finding: invalid-value
      auto.create.topics.enable=no
      # finding: invalid-value
      ssl.client.auth=Required
  - bad: server.properties
    name: an empty value
    by-hand: what was intended is not in the file
    text: |
      process.roles=broker
      node.id=10
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      controller.listener.names=CONTROLLER
      # finding: invalid-value
      default.replication.factor=
      # finding: invalid-value
      num.partitions=three
  - bad: compose
    name: semicolons between ZooKeeper's servers
    by-hand: with its ZooKeeper, the broker may be part of another cluster
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            # finding:
            KAFKA_ZOOKEEPER_CONNECT: zk1.example.com:2181;zk2.example.com:2181
  - bad: compose
    name: quotes that belong to the value
    by-hand: with its ZooKeeper, the broker may be part of another cluster
    text: |
      services:
        kafka:
          image: wurstmeister/kafka:2.13-2.8.1
          environment:
            - KAFKA_ADVERTISED_HOST_NAME=kafka
            # finding: invalid-value
            - KAFKA_ZOOKEEPER_CONNECT="zk.example.com:2181"
  - bad: server.properties
    name: settings that contradict each other or a default
    by-hand: which of the two is wrong is not in the file
    text: |
      process.roles=broker
      node.id=10
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      controller.listener.names=CONTROLLER
      # finding: invalid-value
      replica.fetch.wait.max.ms=20000
      replica.lag.time.max.ms=10000
      # finding: invalid-value
      queued.max.request.bytes=1048576
  - bad: compose
    by-hand: 512 KiB is too small as well, and no policy is called "retain"
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.0
          environment:
            KAFKA_PROCESS_ROLES: broker
            KAFKA_NODE_ID: 10
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@c1:9093,2@c2:9093,3@c3:9093
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_LISTENERS: PLAINTEXT://:9092
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            # finding: invalid-value
            KAFKA_LOG_SEGMENT_BYTES: 512kB
            # finding: invalid-value
            KAFKA_LOG_CLEANUP_POLICY: retain
  - good: server.properties
    text: |
      process.roles=broker
      node.id=10
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      controller.listener.names=CONTROLLER
      # three of them
      num.partitions=3
      log.retention.ms=-1
      auto.create.topics.enable=FALSE
      log.cleanup.policy=compact, delete
      queued.max.request.bytes=-1
      my.reporter.interval=often
  - good: compose
    name: the minimum of log.segment.bytes before Kafka 4.0
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            KAFKA_LOG_SEGMENT_BYTES: 524288
  - undecided: server.properties
    name: a value that Kafka rejects only since 4.0
    text: |
      process.roles=broker
      node.id=10
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      controller.listener.names=CONTROLLER
      log.segment.bytes=524288
  - undecided: server.properties
    text: |
      process.roles=broker
      node.id=10
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      controller.listener.names=CONTROLLER
      num.partitions=${PARTITIONS}
  - undecided: compose
    name: the start script of an image of one's own may work the number out
    text: |
      services:
        kafka:
          image: example/kafka:3.6
          environment:
            KAFKA_NODE_ID: podnameSuffix
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
  - bad: server.properties
    name: too large in every version that has the setting
    by-hand: the intended time is not known
    text: |
      process.roles=broker
      node.id=10
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      controller.listener.names=CONTROLLER
      # finding:
      producer.id.expiration.ms=2592000000
  - undecided: server.properties
    name: newer versions ignore the setting
    text: |
      process.roles=broker
      node.id=10
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      controller.listener.names=CONTROLLER
      advertised.port=kafka
