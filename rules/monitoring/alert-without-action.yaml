id: alert-without-action
title: The alert does not notify anyone
impact: upkeep
severity: {production: high, test: low, development: off}
for: alert
require: alert.notifies
message: 'the {alert.system == "cloudwatch" ? "alarm" : "alert"} for {alert.watched} sends no notification: {alert.system == "cloudwatch" ? "it has no action" : "its receiver sends no message"}'
references:
  - https://docs.aws.amazon.com/msk/latest/developerguide/metrics-details.html
  - https://docs.aws.amazon.com/AmazonCloudWatch/latest/monitoring/AlarmThatSendsEmail.html
why: |
  An alarm without actions, or with actions_enabled = false, is visible only in the CloudWatch
  console. Alertmanager and Grafana drop what they route to a receiver that has only a name.
fix:
  summary: '{alert.system == "cloudwatch" ? "Send the alarm to an SNS topic that people on call receive, and enable its actions" : "Route the alert to a receiver with a way to reach people on call, such as pagerduty_configs or email_configs"}'
  by-hand: the people to notify have to be chosen
examples:
  - bad: main.tf
    name: no actions are set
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
      # finding:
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
        }
  - bad: main.tf
    name: actions are disabled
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
        # finding:
        actions_enabled     = false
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
  - undecided: main.tf
    text: |
      variable "actions" {}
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
        alarm_actions       = var.actions
        }
  - bad: alerts.yml
    name: Alertmanager drops all alerts
    files:
      alerts.yml: |
        groups:
          - name: kafka
            rules:
              - alert: PartitionsOffline
                expr: kafka_controller_kafkacontroller_offlinepartitionscount > 0
      alertmanager.yml: |
        route: {receiver: "null"}
        receivers:
          # finding:
          - name: "null"
  - good: alerts.yml
    files:
      alerts.yml: |
        groups:
          - name: kafka
            rules:
              - alert: PartitionsOffline
                expr: kafka_controller_kafkacontroller_offlinepartitionscount > 0
      alertmanager.yml: |
        route: {receiver: on-call}
        receivers:
          - name: "null"
          - name: on-call
            pagerduty_configs: [{routing_key_file: /run/secrets/pagerduty}]
