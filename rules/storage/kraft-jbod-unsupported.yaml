id: kraft-jbod-unsupported
title: KRaft does not support several log directories in this version
impact: broken
severity: {production: high, test: high, development: medium}
for: broker
when: broker.is_kraft
require: broker.log_directory_count == 1 || at_least(broker.version, "3.8")
message: "{broker.name}: {broker.log_directory_count} log directories in KRaft need Kafka 3.8; in earlier releases, partitions can stay without a leader when one directory fails"
references:
  - https://cwiki.apache.org/confluence/display/KAFKA/KIP-858%3A+Handle+JBOD+broker+disk+failure+in+KRaft
why: |
  Before Kafka 3.7, a KRaft broker cannot tell the controllers that one of its log directories
  failed, so partitions in it can stay without a leader. In 3.7, support for several log directories
  is early access.
fix:
  summary: Use one directory, on a RAID or LVM volume, or upgrade to Kafka 3.8 or later
  effect: restart
  note: Before you remove a directory, move its partitions to the other one with kafka-reassign-partitions.
  by-hand: partitions have to be moved first
examples:
  - bad: compose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.5.0
          environment:
            CLUSTER_ID: q1Sh-9_ISia_zwGINzRvyQ
            KAFKA_PROCESS_ROLES: broker,controller
            KAFKA_NODE_ID: 1
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
            KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            # finding:
            KAFKA_LOG_DIRS: /data/1,/data/2
  - good: compose
    name: ZooKeeper mode supports several log directories
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.5.0
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            KAFKA_LOG_DIRS: /data/1,/data/2
  - undecided: server.properties
    text: |
      process.roles=broker
      node.id=1
      controller.quorum.voters=9@c:9093
      controller.listener.names=CONTROLLER
      log.dirs=/data/1,/data/2
