id: min-isr-too-low
title: One replica is enough to acknowledge a write
impact: data-loss
severity: {production: high, test: medium, development: off}
escalate:
  - when: "!topic.is_used"
    severity: {production: low, test: low, development: off}
for: topic
when: "!is_known(topic.replication_factor) || topic.replication_factor >= 3"
require: topic.min_isr >= cluster.required_min_isr
message: "{topic.name}: min.insync.replicas is {topic.min_isr}, so an acknowledged record may be on only one disk, and is lost if that disk fails"
yields-to: [rf-exceeds-brokers, internal-topic-durability]
guide: "6"
references:
  - https://kafka.apache.org/documentation/#topicconfigs_min.insync.replicas
peers: [strimzi/KafkaMinInsyncReplicas, axonops/topics.replication.min_isr_weak, conduktor/AVAIL-001]
why: |
  With min.insync.replicas=1, an acks=all write is acknowledged even if the leader is the only
  in-sync replica. If that broker is lost before the others catch up, acknowledged records are lost.
fix:
  summary: Set min.insync.replicas to 2
  set:
    min.insync.replicas: "{topic.durable_min_isr}"
  stages:
    - '{topic.topics_to_copy_first == "" ? "" : "Raise the replication factor to 3 for " + topic.topics_to_copy_first + ", in the configuration, and with kafka-reassign-partitions for topics that exist already. Otherwise they refuse acks=all writes after the next step."}'
    - '{topic.topics_to_copy_first == "" ? "" : "Set min.insync.replicas to 2."}'
  effect: rolling-restart
  note: >-
    First reassign existing topics that have two replicas to three: they would reject acks=all
    writes during every restart.
examples:
  - bad: server.properties
    name: Kafka defaults to 1
    text: |
      # finding:
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      default.replication.factor=3
  - bad: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      default.replication.factor=3
      # finding:
      min.insync.replicas=1
  - good: server.properties
    name: with RF 2, a value of 1 keeps writes available
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      default.replication.factor=2
      offsets.topic.replication.factor=2
      min.insync.replicas=1
  - good: server.properties
    name: internal-topic-durability reports Kafka's own topic
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      default.replication.factor=3
      min.insync.replicas=2
      transaction.state.log.min.isr=1
  - undecided: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      default.replication.factor=3
      min.insync.replicas=${MIN_ISR}
