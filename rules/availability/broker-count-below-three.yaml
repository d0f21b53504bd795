id: broker-count-below-three
title: The cluster has fewer than three brokers
impact: outage
severity: {production: high, test: medium, development: off}
escalate:
  - when: cluster.shown_broker_count == 1
    severity: {production: critical}
for: cluster
when: size(cluster.brokers) > 0 && !cluster.sizes_itself
require: cluster.shown_broker_count >= 3 || cluster.described_brokers >= 3
message: 'the cluster has {cluster.shown_broker_count} {cluster.shown_broker_count == 1 ? "broker" : "brokers"}: {cluster.shown_broker_count == 1 ? "if it fails, the cluster stops and all data can be lost" : "losing one leaves at most one copy of each record"}'
guide: "8"
references:
  - https://kafka.apache.org/documentation/#replication
peers: [axonops/infra.broker_count.below_three, kube-linter/minimum-three-replicas]
why: |
  With one broker, every restart is an outage and a lost disk loses all records. With two brokers,
  losing one leaves a single copy, and min.insync.replicas=2 then blocks all acks=all writes.
fix:
  summary: Run at least three brokers, each in a zone of its own
  note: >-
    Then give existing topics three replicas with kafka-reassign-partitions, and set
    min.insync.replicas=2 when all of them have three.
  by-hand: more machines are needed
examples:
  - bad: compose
    name: one broker
    text: |
      services:
        # finding:
        kafka:
          image: apache/kafka:4.1.1
          environment:
            KAFKA_PROCESS_ROLES: broker,controller
            KAFKA_NODE_ID: 1
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
            KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
  - bad: server.properties
    name: a combined node whose only voter is on localhost
    text: |
      # finding:
      process.roles=broker,controller
      node.id=1
      controller.quorum.voters=1@localhost:9093
      listeners=PLAINTEXT://:9092,CONTROLLER://:9093
      controller.listener.names=CONTROLLER
  - undecided: server.properties
    name: one file describes one broker, and there may be more
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
  - good: compose
    name: dedicated controllers do not count as brokers
    text: |
      x-broker: &broker
        image: apache/kafka:4.1.1
      services:
        controller:
          <<: *broker
          environment: {KAFKA_PROCESS_ROLES: controller, KAFKA_NODE_ID: 9, KAFKA_CONTROLLER_QUORUM_VOTERS: "9@controller:9093", KAFKA_LISTENERS: "CONTROLLER://:9093", KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER}
        kafka1:
          <<: *broker
          environment: {KAFKA_PROCESS_ROLES: broker, KAFKA_NODE_ID: 1, KAFKA_CONTROLLER_QUORUM_VOTERS: "9@controller:9093", KAFKA_LISTENERS: "PLAINTEXT://:9092", KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER}
        kafka2:
          <<: *broker
          environment: {KAFKA_PROCESS_ROLES: broker, KAFKA_NODE_ID: 2, KAFKA_CONTROLLER_QUORUM_VOTERS: "9@controller:9093", KAFKA_LISTENERS: "PLAINTEXT://:9092", KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER}
        kafka3:
          <<: *broker
          environment: {KAFKA_PROCESS_ROLES: broker, KAFKA_NODE_ID: 3, KAFKA_CONTROLLER_QUORUM_VOTERS: "9@controller:9093", KAFKA_LISTENERS: "PLAINTEXT://:9092", KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER}
  - bad: main.tf
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        # finding:
        number_of_broker_nodes = 2
      }
  - good: main.tf
    name: at least one broker in each subnet, whatever their number
    text: |
      variable "brokers" {}
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = var.brokers
        broker_node_group_info {
          client_subnets = ["subnet-1", "subnet-2", "subnet-3"]
        }
      }
  - good: main.tf
    name: serverless clusters have no fixed number of brokers
    text: |
      resource "aws_msk_serverless_cluster" "this" {
        cluster_name = "orders"
      }
