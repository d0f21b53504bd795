id: replication-factor-below-three
title: Two replicas give either availability or durability
impact: data-loss
severity: {production: high, test: low, development: off}
for: topic
when: topic.kind != "internal" && topic.replication_factor >= 2
require: topic.replication_factor > cluster.required_min_isr
message: "{topic.name}: 2 replicas, so losing one broker {!is_known(topic.min_isr) ? 'leaves a single copy; with min.insync.replicas=2, it also stops acks=all writes' : topic.min_isr >= 2 ? 'leaves fewer than min.insync.replicas and stops acks=all writes' : 'leaves a single copy'}"
guide: "6"
references:
  - https://kafka.apache.org/documentation/#brokerconfigs_default.replication.factor
  - https://kafka.apache.org/documentation/#topicconfigs_min.insync.replicas
peers: [conduktor/AVAIL-001, tflint-ruleset-kafka-config/msk_topic_config]
why: |
  With RF 2 and min.insync.replicas=1, an acknowledged record may exist only on the broker that is
  lost. With min.insync.replicas=2, losing either broker stops all acks=all writes. Only RF 3 with
  min.insync.replicas=2 avoids both.
fix:
  summary: Use replication factor 3 on three brokers, and min.insync.replicas=2
  set:
    "{topic.replication_keys}": "{topic.durable_replicas}"
    min.insync.replicas: "{topic.durable_min_isr}"
  effect: rolling-restart
  unsafe: true
  note: 'Raise existing topics first, with kafka-reassign-partitions: with 2 replicas and min.insync.replicas=2, they refuse acks=all writes while a broker restarts.'
examples:
  - bad: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      # finding:
      default.replication.factor=2
  - good: server.properties
    name: RF 1 is reported by another rule
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      default.replication.factor=1
  - good: compose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            KAFKA_DEFAULT_REPLICATION_FACTOR: 3
  - undecided: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      default.replication.factor=${REPLICAS}
  - bad: main.tf
    name: MSK creates one replica in each of its zones
    by-hand: a third zone needs a subnet that is not here
    text: |
      # finding:
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 4
        broker_node_group_info {
          client_subnets = ["subnet-1", "subnet-2"]
        }
      }
  - good: main.tf
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        broker_node_group_info {
          client_subnets = ["subnet-1", "subnet-2", "subnet-3"]
        }
      }
