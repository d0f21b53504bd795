id: msk-burstable-instance
title: MSK brokers use burstable instances
impact: outage
severity: {production: high, test: off, development: off}
for: cluster
when: cluster.is_msk
require: "!cluster.is_burstable"
message: "the brokers use burstable {cluster.managed.tier} instances: {cluster.burstable_limit}"
guide: "7"
references:
  - https://docs.aws.amazon.com/msk/latest/developerguide/broker-instance-sizes.html
  - https://docs.aws.amazon.com/msk/latest/developerguide/bestpractices.html
  - https://docs.aws.amazon.com/msk/latest/developerguide/limits.html
why: |
  A burstable instance guarantees only a fifth of its CPU and needs credits for the rest. Without
  credits, the broker falls behind and drops out of the in-sync replicas, and its load moves to
  brokers of the same size. With IAM, such a broker accepts only 4 new connections a second, others
  100: when many clients start or reconnect together, most of them have to try again.
fix:
  summary: Use a broker size without CPU credits, such as kafka.m5.large
  argument:
    broker_node_group_info.instance_type: kafka.m5.large
  unsafe: true
  note: |
    MSK changes the size of one broker at a time while the cluster runs. The new size costs more, and
    a cluster cannot return to kafka.t3.small. Since Kafka 3.3.2, kafka.m7g.large is faster for less.
examples:
  - bad: main.tf
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        broker_node_group_info {
          # finding:
          instance_type = "kafka.t3.small"
        }
      }
  - good: main.tf
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        broker_node_group_info {
          instance_type = "kafka.m7g.large"
        }
      }
  - good: main.tf
    name: a small cluster is normal for tests
    environment: test
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        broker_node_group_info {
          instance_type = "kafka.t3.small"
        }
      }
  - undecided: main.tf
    text: |
      variable "instance_type" {}
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        broker_node_group_info {
          instance_type = var.instance_type
        }
      }
