id: alert-missing-offline-partitions
title: No alert on offline partitions
impact: upkeep
severity: {production: high, test: low, development: low}
for: cluster
when: >-
  cluster.has_alerts && cluster.has_partition_metrics
  && !("offline-partitions" in cluster.monitored_elsewhere)
require: cluster.watches_offline_partitions
message: The cluster has no alert on offline partitions.
yields-to: [no-metrics-pipeline]
guide: "6"
references:
  - https://docs.aws.amazon.com/msk/latest/developerguide/metrics-details.html
  - https://kafka.apache.org/documentation/#monitoring
why: >-
  Clients can neither read nor write an offline partition, and may retry for minutes before they
  report an error.
fix:
  summary: Add an alert on the controller's `OfflinePartitionsCount > 0`
  alert: offline partitions
  note: Keep the delay short, because an offline partition is an outage.
  platforms:
    msk:
      summary: >-
        Add an alarm that fires when the maximum of OfflinePartitionsCount exceeds 0, with Cluster
        Name as its only dimension
      short: Add an alarm on `OfflinePartitionsCount > 0`
ko:
  title: 오프라인 파티션 알람이 없습니다
  message: "클러스터에 오프라인 파티션 알람이 없습니다."
  why: 오프라인 파티션은 읽을 수도 쓸 수도 없으며, 클라이언트는 몇 분 동안 재시도한 뒤에야 오류를 보고할 수 있습니다.
  fix:
    summary: 컨트롤러의 `OfflinePartitionsCount > 0` 조건에 알람을 추가합니다
    note: 오프라인 파티션은 곧 장애이므로 대기 시간을 짧게 둡니다.
    platforms:
      msk:
        summary: Cluster Name 차원만 사용해 OfflinePartitionsCount의 최댓값이 0을 넘으면 발생하는 알람을 추가합니다
        short: "`OfflinePartitionsCount > 0` 알람을 추가합니다"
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
              expr: kafka_topic_partition_replicas unless kafka_topic_partition_leader
            - alert: PartitionsUnderReplicated
              expr: kafka_server_replicamanager_underreplicatedpartitions > 0
            - alert: ConsumerLag
              expr: sum by (consumergroup) (kafka_consumergroup_lag) > 10000
