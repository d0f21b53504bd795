id: msk-monitoring-level-default
title: Only basic MSK metrics are enabled
impact: upkeep
severity: {production: low, test: off, development: off}
pedantic: true
for: cluster
when: cluster.is_msk
require: cluster.managed.monitoring_level != "DEFAULT" || cluster.managed.open_monitoring
message: Cluster {cluster.name} has enhanced monitoring at the DEFAULT level and no open monitoring.
guide: "6"
references:
  - https://docs.aws.amazon.com/msk/latest/developerguide/metrics-details.html
  - https://docs.aws.amazon.com/msk/latest/developerguide/open-monitoring.html
peers: [prowler/kafka_cluster_enhanced_monitoring_enabled, securityhub/MSK.2]
why: >-
  An overloaded broker can go unnoticed. The DEFAULT level lacks the metrics for idle request handlers,
  throttling and volume queues.
fix:
  summary: Set enhanced monitoring to `PER_BROKER`, or enable open monitoring with Prometheus
  argument:
    enhanced_monitoring: PER_BROKER
  unsafe: true
  note: AWS charges for PER_BROKER. Open monitoring is free, except for traffic between zones.
ko:
  title: 기본 MSK 메트릭만 활성화되어 있습니다
  message: 클러스터 {cluster.name}의 향상된 모니터링이 DEFAULT 수준이며 오픈 모니터링은 꺼져 있습니다.
  why: 브로커 과부하를 놓칠 수 있습니다. DEFAULT 수준에는 요청 핸들러 유휴율, 스로틀링, 볼륨 대기열 메트릭이 없습니다.
  fix:
    summary: 향상된 모니터링을 `PER_BROKER`로 설정하거나 Prometheus 오픈 모니터링을 활성화합니다
    note: PER_BROKER는 유료입니다. 오픈 모니터링은 영역 간 트래픽을 제외하면 무료입니다.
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
        broker_node_group_info { instance_type = "express.m7g.large" }
        enhanced_monitoring    = "PER_BROKER"
      }
  - good: main.tf
    name: Prometheus collects the metrics
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        broker_node_group_info { instance_type = "express.m7g.large" }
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
