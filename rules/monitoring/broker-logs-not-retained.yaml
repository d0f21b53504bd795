id: broker-logs-not-retained
title: Broker logs are not delivered
impact: upkeep
severity: {production: medium, test: low, development: off}
for: node
when: node.can_deliver_logs
check: monitoring.collection.log_delivery
guide: "5"
references:
  - https://docs.aws.amazon.com/msk/latest/developerguide/msk-logging.html
peers:
  - checkov/CKV_AWS_80
  - trivy/AWS-0074
  - kics/2f56b7ab-7fba-4e93-82f0-247e5ddeb239
  - kics/fc7c2c15-f5d0-4b80-adb2-c89019f8f62b
why: Without application logs, the cause of an incident cannot be investigated afterwards.
problems:
  delivery-disabled:
    message: Log delivery is disabled for {node.name}.
    fix:
      summary: Enable the delivery of broker logs to CloudWatch Logs, Firehose or S3
      platforms:
        terraform-module:
          summary: Enable the delivery of broker logs through the inputs of the module
          short:
            - text: Set {assignment}. The delivery needs a log group
              argument: {logging_info.broker_logs.cloudwatch_logs.enabled: true}
        terraform: >-
          Enable `cloudwatch_logs`, `firehose` or `s3` in `logging_info.broker_logs` of the cluster
        cloudformation: >-
          Enable `CloudWatchLogs`, `Firehose` or `S3` in `LoggingInfo.BrokerLogs` of the cluster
ko:
  title: 브로커 로그가 전송되지 않습니다
  why: 애플리케이션 로그가 없으면 장애 원인을 나중에 조사할 수 없습니다.
  problems:
    delivery-disabled:
      message: "{node.name}의 로그 전송이 꺼져 있습니다."
      fix:
        summary: 브로커 로그를 CloudWatch Logs, Firehose 또는 S3로 전송합니다
        platforms:
          terraform-module:
            summary: 모듈의 입력으로 브로커 로그 전송을 활성화합니다
            short:
              - "{assignment} 설정을 적용합니다. 로그 그룹이 필요합니다"
          terraform: >-
            클러스터의 `logging_info.broker_logs`에서 `cloudwatch_logs`, `firehose` 또는
            `s3`를 활성화합니다
          cloudformation: >-
            클러스터의 `LoggingInfo.BrokerLogs`에서 `CloudWatchLogs`, `Firehose` 또는
            `S3`를 활성화합니다
examples:
  - bad: main.tf
    name: MSK without a log destination
    text: |
      # finding: delivery-disabled
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
      }
  - good: main.tf
    name: one log destination is enough
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        logging_info {
          broker_logs {
            cloudwatch_logs { enabled = false }
            firehose { enabled = false }
            s3 {
              enabled = true
              bucket  = "logs"
            }
          }
        }
      }
  - good: main.tf
    name: serverless clusters have no broker logs to deliver
    text: |
      resource "aws_msk_serverless_cluster" "this" {
        cluster_name = "orders"
      }
  - undecided: main.tf
    text: |
      variable "logs" {}
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        logging_info {
          broker_logs {
            cloudwatch_logs { enabled = var.logs }
          }
        }
      }
  - bad: template.yaml
    text: |
      Resources:
        # finding: delivery-disabled
        Cluster:
          Type: AWS::MSK::Cluster
          Properties:
            ClusterName: orders
            KafkaVersion: 3.8.x
            NumberOfBrokerNodes: 3
            BrokerNodeGroupInfo:
              InstanceType: kafka.m7g.large
              ClientSubnets: [subnet-1, subnet-2, subnet-3]
  - good: template.yaml
    text: |
      Resources:
        Cluster:
          Type: AWS::MSK::Cluster
          Properties:
            ClusterName: orders
            KafkaVersion: 3.8.x
            NumberOfBrokerNodes: 3
            BrokerNodeGroupInfo:
              InstanceType: kafka.m7g.large
              ClientSubnets: [subnet-1, subnet-2, subnet-3]
            LoggingInfo:
              BrokerLogs:
                CloudWatchLogs:
                  Enabled: true
                  LogGroup: msk
