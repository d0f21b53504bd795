id: alert-missing-recommended
title: Alerts do not cover early signs of failure
impact: upkeep
severity: {production: low, test: off, development: off}
pedantic: true
escalate:
  - when: cluster.lacks_vital_alerts
    severity: {production: medium}
for: cluster
when: >-
  cluster.has_alerts
  && !cluster.declares_monitoring
require: size(cluster.unwatched_signals) == 0
message: The cluster has no alert on {cluster.unwatched_signals}.
yields-to: [no-metrics-pipeline]
guide: "6"
references:
  - https://docs.aws.amazon.com/msk/latest/developerguide/metrics-details.html
  - https://kafka.apache.org/documentation/#monitoring
why: >-
  Filling disks, a missing controller and overloaded CPUs are visible well before partitions go
  offline. Alerts on them leave time to act.
fix:
  summary: Add alerts on {cluster.unwatched_signals}
  alert: "{cluster.unwatched_signals}"
  platforms:
    msk: Add alarms for `{cluster.missing_alarms}`
ko:
  title: 장애의 초기 징후에 대한 알람이 없습니다
  message: >-
    클러스터에 다음 항목의 알람이 없습니다:
    {cluster.unwatched_signals}.
  why: 디스크 부족, 컨트롤러 부재, CPU 과부하는 파티션이 오프라인이 되기 전에 드러납니다. 알람이 있으면 대응할 시간이 생깁니다.
  fix:
    summary: "{cluster.unwatched_signals} 항목에 알람을 추가합니다"
    platforms:
      msk: "`{cluster.missing_alarms}` 조건의 알람을 추가합니다"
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
      resource "aws_cloudwatch_metric_alarm" "underreplicatedpartitions" {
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
      resource "aws_cloudwatch_metric_alarm" "kafkadatalogsdiskused" {
        alarm_name          = "KafkaDataLogsDiskUsed"
        namespace           = "AWS/Kafka"
        metric_name         = "KafkaDataLogsDiskUsed"
        dimensions          = { "Cluster Name" = "orders", "Broker ID" = "1" }
        statistic           = "Maximum"
        comparison_operator = "GreaterThanThreshold"
        threshold           = 85
        period              = 60
        evaluation_periods  = 5
        alarm_actions       = ["arn:aws:sns:eu-central-1:111122223333:on-call"]
        }
      resource "aws_cloudwatch_metric_alarm" "activecontrollercount" {
        alarm_name          = "ActiveControllerCount"
        namespace           = "AWS/Kafka"
        metric_name         = "ActiveControllerCount"
        dimensions          = { "Cluster Name" = "orders" }
        statistic           = "Sum"
        comparison_operator = "LessThanThreshold"
        threshold           = 1
        period              = 60
        evaluation_periods  = 5
        alarm_actions       = ["arn:aws:sns:eu-central-1:111122223333:on-call"]
        }
      resource "aws_cloudwatch_metric_alarm" "cpuuser" {
        alarm_name          = "CpuUser"
        namespace           = "AWS/Kafka"
        metric_name         = "CpuUser"
        dimensions          = { "Cluster Name" = "orders", "Broker ID" = "1" }
        statistic           = "Maximum"
        comparison_operator = "GreaterThanThreshold"
        threshold           = 60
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
      resource "aws_cloudwatch_metric_alarm" "underreplicatedpartitions" {
        count               = 3
        alarm_name          = "UnderReplicatedPartitions"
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
