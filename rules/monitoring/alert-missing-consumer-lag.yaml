id: alert-missing-consumer-lag
title: No alert on consumer lag
impact: upkeep
severity: {production: high, test: low, development: low}
for: cluster
when: >-
  cluster.has_alerts
  && !("consumer-lag" in cluster.monitored_elsewhere)
require: cluster.watches_consumer_lag
message: The cluster has no alert on consumer lag.
yields-to: [no-metrics-pipeline]
guide: "6"
references:
  - https://docs.aws.amazon.com/msk/latest/developerguide/metrics-details.html
  - https://kafka.apache.org/documentation/#monitoring
why: >-
  A consumer that has stopped raises no error. Its lag grows until retention deletes records that it
  has not read.
fix:
  summary: Add an alert on the lag of each consumer group (kafka_consumergroup_lag of kafka-exporter)
  short: Add an alert on `kafka_consumergroup_lag` of `kafka-exporter`
  alert: consumer lag
  note: Choose the threshold by the delay that each consumer can tolerate.
  platforms:
    msk: >-
      Add an alarm on `MaxOffsetLag` with the dimensions `Cluster Name`, `Consumer Group` and
      `Topic`
    confluent-cloud: >-
      Add an alert on `confluent_kafka_server_consumer_lag_offsets` of the Metrics API
ko:
  title: 컨슈머 지연 알람이 없습니다
  message: "클러스터에 컨슈머 지연 알람이 없습니다."
  why: 멈춘 컨슈머는 오류를 내지 않습니다. 랙이 계속 늘어나면 읽지 않은 레코드가 보존 정책에 따라 삭제됩니다.
  fix:
    summary: 컨슈머 그룹별 지연(kafka-exporter의 kafka_consumergroup_lag)에 알람을 추가합니다
    short: "`kafka-exporter`의 `kafka_consumergroup_lag`에 알람을 추가합니다"
    note: 임계값은 각 컨슈머가 허용할 수 있는 지연에 맞춰 정합니다.
    platforms:
      msk: "`Cluster Name`, `Consumer Group`, `Topic` 차원으로 `MaxOffsetLag` 알람을 추가합니다"
      confluent-cloud: Metrics API의 `confluent_kafka_server_consumer_lag_offsets`에 알람을 추가합니다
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
  - bad: alerts.yml
    text: |
      groups:
        - name: kafka
          rules:
            # finding:
            - alert: KafkaUnderReplicatedPartitions
              expr: kafka_topic_partition_under_replicated_partition > 0
  - good: alerts.yml
    text: |
      groups:
        - name: kafka
          rules:
            - alert: Kafka
              expr: sum by (consumergroup) (kafka_consumergroup_lag) > 10000
            - alert: PartitionsOffline
              expr: kafka_controller_kafkacontroller_offlinepartitionscount > 0
            - alert: PartitionsUnderReplicated
              expr: kafka_server_replicamanager_underreplicatedpartitions > 0
