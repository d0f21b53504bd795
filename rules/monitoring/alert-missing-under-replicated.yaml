id: alert-missing-under-replicated
title: No alert on under-replicated partitions
impact: upkeep
severity: {production: high, test: low, development: low}
escalate:
  - when: cluster.watches_under_min_isr
    severity: {production: low, test: off, development: off}
for: cluster
when: >-
  cluster.has_alerts && cluster.has_partition_metrics && cluster.may_have_replicas
  && !("under-replicated-partitions" in cluster.monitored_elsewhere)
require: cluster.watches_under_replicated
message: The cluster has no alert on under-replicated partitions.
yields-to: [no-metrics-pipeline]
guide: "6"
references:
  - https://docs.aws.amazon.com/msk/latest/developerguide/metrics-details.html
  - https://kafka.apache.org/documentation/#monitoring
why: >-
  A partition that lost a replica keeps working, but the next failure can take it offline or lose
  records.
fix:
  summary: Add an alert on `UnderReplicatedPartitions > 0` of any broker
  alert: under-replicated partitions
  note: Set a delay that is longer than a broker restart.
  platforms:
    msk:
      summary: >-
        Add an alarm for each broker that fires when the maximum of UnderReplicatedPartitions
        exceeds 0, with the dimensions Cluster Name and Broker ID
      short: Add an alarm on `UnderReplicatedPartitions > 0` for each broker
ko:
  title: 복제 지연 파티션 알람이 없습니다
  message: "클러스터에 복제 지연 파티션 알람이 없습니다."
  why: 복제본을 잃은 파티션은 계속 동작하지만 다음 장애 때 오프라인이 되거나 레코드를 잃을 수 있습니다.
  fix:
    summary: 모든 브로커의 `UnderReplicatedPartitions > 0` 조건에 알람을 추가합니다
    note: 대기 시간은 브로커 재시작 시간보다 길게 둡니다.
    platforms:
      msk:
        summary: >-
          Cluster Name과 Broker ID 차원으로 UnderReplicatedPartitions의 최댓값이 0을 넘으면 발생하는 알람을 브로커마다 추가합니다
        short: 브로커마다 `UnderReplicatedPartitions > 0` 알람을 추가합니다
examples:
  - bad: main.tf
    by-hand: an alarm of CloudWatch needs people to notify
    text: |
      # finding:
      resource "aws_msk_cluster" "orders" {
        cluster_name           = "orders"
        kafka_version          = "3.8.x"
        number_of_broker_nodes = 3
        broker_node_group_info {
          instance_type   = "kafka.m7g.large"
          client_subnets  = ["subnet-a", "subnet-b", "subnet-c"]
          security_groups = ["sg-1"]
        }
      }
      resource "aws_cloudwatch_metric_alarm" "offlinepartitionscount" {
        alarm_name          = "OfflinePartitionsCount"
        namespace           = "AWS/Kafka"
        metric_name         = "OfflinePartitionsCount"
        dimensions          = { "Cluster Name" = "orders" }
        statistic           = "Maximum"
        comparison_operator = "GreaterThanThreshold"
        threshold           = 0
        period              = 60
        evaluation_periods  = 5
        alarm_actions       = ["arn:aws:sns:eu-central-1:111122223333:on-call"]
        }
      resource "aws_cloudwatch_metric_alarm" "maxoffsetlag" {
        alarm_name          = "MaxOffsetLag"
        namespace           = "AWS/Kafka"
        metric_name         = "MaxOffsetLag"
        dimensions          = { "Cluster Name" = "orders", "Consumer Group" = "billing", "Topic" = "orders" }
        statistic           = "Maximum"
        comparison_operator = "GreaterThanThreshold"
        threshold           = 10000
        period              = 60
        evaluation_periods  = 5
        alarm_actions       = ["arn:aws:sns:eu-central-1:111122223333:on-call"]
        }
  - good: main.tf
    text: |
      resource "aws_msk_cluster" "orders" {
        cluster_name           = "orders"
        kafka_version          = "3.8.x"
        number_of_broker_nodes = 3
        broker_node_group_info {
          instance_type   = "kafka.m7g.large"
          client_subnets  = ["subnet-a", "subnet-b", "subnet-c"]
          security_groups = ["sg-1"]
        }
      }
      resource "aws_cloudwatch_metric_alarm" "underreplicatedpartitions" {
        count               = 3
        alarm_name          = "UnderReplicatedPartitions-${count.index + 1}"
        namespace           = "AWS/Kafka"
        metric_name         = "UnderReplicatedPartitions"
        dimensions          = { "Cluster Name" = "orders", "Broker ID" = count.index + 1 }
        statistic           = "Maximum"
        comparison_operator = "GreaterThanThreshold"
        threshold           = 0
        period              = 60
        evaluation_periods  = 5
        alarm_actions       = ["arn:aws:sns:eu-central-1:111122223333:on-call"]
        }
      resource "aws_cloudwatch_metric_alarm" "offlinepartitionscount" {
        alarm_name          = "OfflinePartitionsCount"
        namespace           = "AWS/Kafka"
        metric_name         = "OfflinePartitionsCount"
        dimensions          = { "Cluster Name" = "orders" }
        statistic           = "Maximum"
        comparison_operator = "GreaterThanThreshold"
        threshold           = 0
        period              = 60
        evaluation_periods  = 5
        alarm_actions       = ["arn:aws:sns:eu-central-1:111122223333:on-call"]
        }
      resource "aws_cloudwatch_metric_alarm" "maxoffsetlag" {
        alarm_name          = "MaxOffsetLag"
        namespace           = "AWS/Kafka"
        metric_name         = "MaxOffsetLag"
        dimensions          = { "Cluster Name" = "orders", "Consumer Group" = "billing", "Topic" = "orders" }
        statistic           = "Maximum"
        comparison_operator = "GreaterThanThreshold"
        threshold           = 10000
        period              = 60
        evaluation_periods  = 5
        alarm_actions       = ["arn:aws:sns:eu-central-1:111122223333:on-call"]
      }
  - undecided: main.tf
    name: no alerts here, they may be defined elsewhere
    text: |
      resource "aws_msk_cluster" "orders" {
        cluster_name           = "orders"
        kafka_version          = "3.8.x"
        number_of_broker_nodes = 3
        broker_node_group_info {
          instance_type   = "kafka.m7g.large"
          client_subnets  = ["subnet-a", "subnet-b", "subnet-c"]
          security_groups = ["sg-1"]
        }
      }
  - good: main.tf
    name: Express brokers do not report the metric
    text: |
      resource "aws_msk_cluster" "orders" {
        cluster_name           = "orders"
        kafka_version          = "3.8.x"
        number_of_broker_nodes = 3
        broker_node_group_info {
          instance_type   = "express.m7g.large"
          client_subnets  = ["subnet-a", "subnet-b", "subnet-c"]
          security_groups = ["sg-1"]
        }
      }
      resource "aws_cloudwatch_metric_alarm" "maxoffsetlag" {
        alarm_name          = "MaxOffsetLag"
        namespace           = "AWS/Kafka"
        metric_name         = "MaxOffsetLag"
        dimensions          = { "Cluster Name" = "orders", "Consumer Group" = "billing", "Topic" = "orders" }
        statistic           = "Maximum"
        comparison_operator = "GreaterThanThreshold"
        threshold           = 10000
        period              = 60
        evaluation_periods  = 5
        alarm_actions       = ["arn:aws:sns:eu-central-1:111122223333:on-call"]
        }
  - undecided: main.tf
    name: an alarm on an unknown metric
    text: |
      variable "metric" {}
      resource "aws_msk_cluster" "orders" {
        cluster_name           = "orders"
        kafka_version          = "3.8.x"
        number_of_broker_nodes = 3
        broker_node_group_info {
          instance_type   = "kafka.m7g.large"
          client_subnets  = ["subnet-a", "subnet-b", "subnet-c"]
          security_groups = ["sg-1"]
        }
      }
      resource "aws_cloudwatch_metric_alarm" "offlinepartitionscount" {
        alarm_name          = "OfflinePartitionsCount"
        namespace           = "AWS/Kafka"
        metric_name         = "OfflinePartitionsCount"
        dimensions          = { "Cluster Name" = "orders" }
        statistic           = "Maximum"
        comparison_operator = "GreaterThanThreshold"
        threshold           = 0
        period              = 60
        evaluation_periods  = 5
        alarm_actions       = ["arn:aws:sns:eu-central-1:111122223333:on-call"]
        }
      resource "aws_cloudwatch_metric_alarm" "x" {
        alarm_name          = "X"
        namespace           = "AWS/Kafka"
        metric_name         = var.metric
        dimensions          = { "Cluster Name" = "orders" }
        statistic           = "Maximum"
        comparison_operator = "GreaterThanThreshold"
        threshold           = 0
        period              = 60
        evaluation_periods  = 5
        alarm_actions       = ["arn:aws:sns:eu-central-1:111122223333:on-call"]
        }
  - undecided: main.tf
    name: an alarm that is created only on demand
    text: |
      variable "alarms" {
        type = bool
      }
      resource "aws_msk_cluster" "orders" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
      }
      resource "aws_cloudwatch_metric_alarm" "replicas" {
        count               = var.alarms ? 1 : 0
        alarm_name          = "UnderReplicatedPartitions"
        namespace           = "AWS/Kafka"
        metric_name         = "UnderReplicatedPartitions"
        dimensions          = { "Cluster Name" = "orders", "Broker ID" = "1" }
        statistic           = "Maximum"
        comparison_operator = "GreaterThanThreshold"
        threshold           = 0
        period              = 60
        evaluation_periods  = 5
        alarm_actions       = ["arn:aws:sns:eu-central-1:111122223333:on-call"]
      }
  - bad: alerts.yml
    text: |
      groups:
        - name: kafka
          rules:
            # finding:
            - alert: KafkaOfflineLogDirectories
              expr: kafka_log_logmanager_offlinelogdirectorycount > 0
  - good: alerts.yml
    text: |
      groups:
        - name: kafka
          rules:
            - alert: Kafka
              expr: kafka_server_replicamanager_underreplicatedpartitions > 0
            - alert: PartitionsOffline
              expr: kafka_controller_kafkacontroller_offlinepartitionscount > 0
            - alert: ConsumerLag
              expr: sum by (consumergroup) (kafka_consumergroup_lag) > 10000
