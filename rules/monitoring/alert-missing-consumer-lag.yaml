id: alert-missing-consumer-lag
title: No alert on consumer lag
impact: upkeep
severity: {production: high, test: low, development: off}
for: cluster
when: cluster.has_alerts
require: cluster.watched_signals["consumer lag"]
message: "no alert watches consumer lag: a consumer can fall behind unnoticed until retention deletes unread records"
yields-to: [no-metrics-pipeline]
guide: "6"
references:
  - https://docs.aws.amazon.com/msk/latest/developerguide/metrics-details.html
  - https://kafka.apache.org/documentation/#monitoring
why: |
  A consumer that has stopped raises no error. Its lag grows until retention deletes records that it
  has not read.
fix:
  summary: 'Add an alert on {cluster.is_msk ? "MaxOffsetLag, by cluster name, consumer group and topic" : "the lag of each consumer group, which kafka-exporter reports as kafka_consumergroup_lag"}'
  alert: consumer lag
  note: The threshold depends on how late each consumer may be.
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
