id: brokers-in-too-few-zones
title: The brokers are in fewer than three zones
impact: outage
severity: {production: high, test: medium, development: off}
escalate:
  - when: cluster.zone_count == 2
    severity: {test: "off"}
for: cluster
when: size(cluster.brokers) > 0 && !cluster.is_on_one_machine && !cluster.spreads_itself && !cluster.has_one_broker
require: cluster.zone_count >= 3 || (cluster.zone_count == 2 && cluster.two_zones_suffice)
message: "{cluster.zone_count == 1 ? 'all brokers are in one zone: losing that zone stops the cluster' : 'the brokers are in only two zones: losing one zone can leave a partition with a single replica'}"
guide: "4"
references:
  - https://kafka.apache.org/documentation/#basic_ops_racks
peers: [axonops/infra.rack.spread]
why: |
  With RF 3 over two zones, one zone holds two replicas of some partitions. If that zone fails,
  min.insync.replicas=2 blocks acks=all writes to them. Only with three zones does the cluster
  survive the loss of any one.
fix:
  summary: >-
    {has(cluster.managed) ? "Create a new cluster in three zones and move the data there: the zones of a cluster cannot be changed" : "Run the same number of brokers in each of three zones, and set broker.rack to the zone"}
  note: >-
    {has(cluster.managed) ? "" : "Replicas that exist already stay where they are until kafka-reassign-partitions moves them."}
  by-hand: machines in other zones are needed
examples:
  - bad: files
    name: three brokers, two zones
    files:
      kafka-1/server.properties: |
        process.roles=broker,controller
        node.id=1
        controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093
        # finding:
        broker.rack=eu-west-1a
      kafka-2/server.properties: |
        process.roles=broker,controller
        node.id=2
        controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093
        broker.rack=eu-west-1b
      kafka-3/server.properties: |
        process.roles=broker,controller
        node.id=3
        controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093
        broker.rack=eu-west-1b
  - good: files
    name: one broker in each of three zones
    files:
      kafka-1/server.properties: |
        process.roles=broker,controller
        node.id=1
        controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093
        broker.rack=eu-west-1a
      kafka-2/server.properties: |
        process.roles=broker,controller
        node.id=2
        controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093
        broker.rack=eu-west-1b
      kafka-3/server.properties: |
        process.roles=broker,controller
        node.id=3
        controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093
        broker.rack=eu-west-1c
  - undecided: server.properties
    name: one file describes one broker in one zone
    text: |
      broker.id=1
      broker.rack=eu-west-1a
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
  - bad: main.tf
    name: MSK over two subnets
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 4
        broker_node_group_info {
          # finding:
          client_subnets = ["subnet-1", "subnet-2"]
        }
      }
  - bad: main.tf
    name: the same subnet twice is one zone, even for two brokers
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 2
        broker_node_group_info {
          # finding: brokers-in-too-few-zones
          client_subnets = [aws_subnet.kafka.id, aws_subnet.kafka.id]
        }
      }
      resource "aws_subnet" "kafka" {
        cidr_block = "10.0.0.0/24"
      }
  - bad: main.tf
    name: two brokers in two zones
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 2
        broker_node_group_info {
          # finding:
          client_subnets = ["subnet-1", "subnet-2"]
        }
      }
  - bad: main.tf
    name: Confluent Cloud in a single zone
    text: |
      resource "confluent_kafka_cluster" "orders" {
        display_name = "orders"
        # finding:
        availability = "SINGLE_ZONE"
        standard {}
      }
  - good: main.tf
    name: MSK over three subnets with an unknown number of brokers
    text: |
      variable "brokers" {}
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = var.brokers
        broker_node_group_info {
          client_subnets = ["subnet-1", "subnet-2", "subnet-3"]
        }
      }
  - undecided: main.tf
    text: |
      variable "subnets" {}
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 6
        broker_node_group_info {
          client_subnets = var.subnets
        }
      }
