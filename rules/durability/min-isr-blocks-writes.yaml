id: min-isr-blocks-writes
title: min.insync.replicas leaves no replica to spare
impact: outage
severity: {production: high, test: medium, development: low}
escalate:
  - when: "!topic.is_used"
    severity: {production: low, test: low, development: low}
  - when: topic.is_writable == false
    severity: {production: critical, test: critical, development: critical}
    impact: broken
for: topic
when: topic.replication_factor >= 2 || topic.is_writable == false
require: topic.min_isr < topic.replication_factor
message: "{topic.name}: {topic.replication_factor} replica{topic.replication_factor == 1 ? '' : 's'}{topic.min_isr == topic.replication_factor ? ' and' : ', but'} min.insync.replicas={topic.min_isr}, so {topic.blocked_writes}"
guide: "6"
references:
  - https://kafka.apache.org/documentation/#topicconfigs_min.insync.replicas
  - https://issues.apache.org/jira/browse/KAFKA-15583
peers: [kafka-utils/min_isr, karafka/topics-health, superstream/min-isr]
why: |
  Every restart, patch and crash takes one replica out of sync. If min.insync.replicas equals the
  replication factor, acks=all writes then fail with NOT_ENOUGH_REPLICAS until the replica is back.
  Before Kafka 3.7, a value above the replication factor makes all of them fail from the start.
fix:
  summary: >-
    {topic.possible_replicas > topic.replication_factor ? "Raise the replication factor above min.insync.replicas" : "Set min.insync.replicas below the replication factor, or to 1 if there is one replica"}
  set:
    replication.factor: "{topic.possible_replicas}"
    min.insync.replicas: "{topic.possible_min_isr}"
  effect: rolling-restart
  note: Topics that exist already keep their replicas until kafka-reassign-partitions gives them more.
examples:
  - bad: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      default.replication.factor=3
      # finding:
      min.insync.replicas=3
      transaction.state.log.min.isr=2
      offsets.topic.replication.factor=4
  - bad: compose
    name: before Kafka 3.7, min.insync.replicas above RF blocks all transactions
    environment: development
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.5.3
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
            # finding:
            KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 1
  - good: compose
    name: since Kafka 3.7, min.insync.replicas is capped at the replication factor
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
            KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 1
  - good: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      default.replication.factor=3
      min.insync.replicas=2
  - undecided: server.properties
    name: one replica with min.insync.replicas=2 depends on the version
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      default.replication.factor=1
      min.insync.replicas=2
  - bad: main.tf
    name: MSK restarts each broker for every patch
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        configuration_info {
          arn      = aws_msk_configuration.this.arn
          revision = 1
        }
        broker_node_group_info {
          client_subnets = ["subnet-1", "subnet-2", "subnet-3"]
        }
      }
      resource "aws_msk_configuration" "this" {
        name              = "orders"
        server_properties = <<-EOT
          default.replication.factor = 3
          # finding:
          min.insync.replicas = 3
        EOT
      }
