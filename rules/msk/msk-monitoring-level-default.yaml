id: msk-monitoring-level-default
title: Only basic MSK metrics are enabled
impact: upkeep
severity: {production: low, test: off, development: off}
for: cluster
when: cluster.is_msk
require: cluster.managed.monitoring_level != "DEFAULT" || cluster.managed.open_monitoring
message: "only basic metrics are collected, so an overloaded broker can go unnoticed: open_monitoring is off, and enhanced_monitoring is at its lowest level"
guide: "6"
references:
  - https://docs.aws.amazon.com/msk/latest/developerguide/metrics-details.html
  - https://docs.aws.amazon.com/msk/latest/developerguide/open-monitoring.html
peers: [prowler/kafka_cluster_enhanced_monitoring_enabled, securityhub/MSK.2]
why: |
  The DEFAULT level includes under-replicated partitions, offline partitions and consumer lag. The
  metrics that explain why a broker is slow (idle request handlers, throttling, volume queues) need
  PER_BROKER, for which CloudWatch charges, or Prometheus.
fix:
  summary: Set enhanced_monitoring to PER_BROKER, or turn on open monitoring with Prometheus
  argument:
    enhanced_monitoring: PER_BROKER
  unsafe: true
  note: AWS charges for PER_BROKER. Open monitoring is free, except for traffic between zones.
examples:
  - bad: main.tf
    name: the default level
    text: |
      # finding:
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
      }
  - bad: main.tf
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        # finding:
        enhanced_monitoring    = "DEFAULT"
      }
  - good: main.tf
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        enhanced_monitoring    = "PER_BROKER"
      }
  - good: main.tf
    name: Prometheus collects the metrics
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        open_monitoring {
          prometheus {
            jmx_exporter { enabled_in_broker = true }
            node_exporter { enabled_in_broker = false }
          }
        }
      }
  - undecided: main.tf
    text: |
      variable "level" {}
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        enhanced_monitoring    = var.level
      }
