id: msk-iam-permission-missing
title: IAM policies lack a permission that MSK clients need
impact: broken
severity: {production: medium, test: medium, development: medium}
about-files: true
for: cluster
when: cluster.platform.startsWith("msk")
check: msk.permissions
references:
  - https://docs.aws.amazon.com/msk/latest/developerguide/kafka-actions.html
  - https://docs.aws.amazon.com/service-authorization/latest/reference/list_apachekafkaapisforamazonmskclusters.html
why: >-
  Clusters, topics, groups and transactional IDs have separate ARNs. An action on the wrong type of
  ARN allows nothing, and clients get errors such as TopicAuthorizationException.
problems:
  connect-missing:
    title: IAM policies do not allow connecting to MSK
    impact: outage
    message: >-
      The IAM policies in these files allow {action}, but none allows kafka-cluster:Connect.
    why: >-
      Without kafka-cluster:Connect, IAM clients fail to authenticate with "Access denied", whatever
      their permissions on topics and groups.
    fix:
      summary: Allow `kafka-cluster:Connect` on the cluster's ARN in the same policy
      effect: now
  resource-type-missing:
    title: IAM action is allowed on the wrong type of resource
    message: >-
      The IAM policies in these files allow {action}, but not on any {item}.
    fix:
      summary: Add the ARN of the {item} to the statement's resources
      code: 'arn:aws:kafka:REGION:ACCOUNT:{item}/CLUSTER/*{item == "cluster" ? "" : "/NAME"}'
      effect: now
  group-action-missing:
    title: IAM policies do not let consumers join a group
    impact: outage
    message: >-
      The IAM policies in these files allow kafka-cluster:ReadData, but none allows kafka-cluster:AlterGroup.
    why: Consumers fail with GroupAuthorizationException when they subscribe.
    fix:
      summary: >-
        Allow `kafka-cluster:DescribeGroup` and `kafka-cluster:AlterGroup` on the consumer group
      code: arn:aws:kafka:REGION:ACCOUNT:group/CLUSTER/*/GROUP
      effect: now
ko:
  title: MSK 클라이언트에 필요한 권한이 IAM 정책에 없습니다
  why: >-
    클러스터, 토픽, 그룹, 트랜잭션 ID의 ARN은 서로 다릅니다. 다른 유형의 ARN에 지정한 작업은 효력이 없어 클라이언트에 TopicAuthorizationException
    같은 오류가 발생합니다.
  problems:
    connect-missing:
      title: IAM 정책이 MSK 연결을 허용하지 않습니다
      message: 이 파일들의 IAM 정책이 {action} 작업은 허용하지만 kafka-cluster:Connect는 허용하지 않습니다.
      why: kafka-cluster:Connect가 없으면 토픽과 그룹 권한에 관계없이 IAM 클라이언트의 인증이 "Access denied"로 실패합니다.
      fix: 같은 정책에서 클러스터 ARN에 `kafka-cluster:Connect`를 허용합니다
    resource-type-missing:
      title: IAM 작업이 잘못된 유형의 리소스에 허용되어 있습니다
      message: 이 파일들의 IAM 정책이 {action} 작업을 허용하지만 대상에 {item} 리소스가 없습니다.
      fix: 정책 문의 리소스에 {item} ARN을 추가합니다
    group-action-missing:
      title: IAM 정책이 컨슈머의 그룹 참여를 허용하지 않습니다
      message: 이 파일들의 IAM 정책이 kafka-cluster:ReadData는 허용하지만 kafka-cluster:AlterGroup은 허용하지 않습니다.
      why: 컨슈머가 구독할 때 GroupAuthorizationException으로 실패합니다.
      fix: 컨슈머 그룹에 `kafka-cluster:DescribeGroup`과 `kafka-cluster:AlterGroup`을 허용합니다
examples:
  - bad: main.tf
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        client_authentication {
          sasl { iam = true }
        }
      }
      resource "aws_iam_policy" "reader" {
        policy = jsonencode({
          Statement = [{
            Effect   = "Allow"
            Action   = ["kafka-cluster:Connect", "kafka-cluster:DescribeTopic", "kafka-cluster:ReadData"]
            # finding: resource-type-missing
            Resource = aws_msk_cluster.this.arn
          }]
        })
      }
  - bad: main.tf
    name: a consumer without its group
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        client_authentication {
          sasl { iam = true }
        }
      }
      resource "aws_iam_policy" "reader" {
        policy = jsonencode({
          Statement = [{
            Effect   = "Allow"
            # finding: group-action-missing
            Action   = ["kafka-cluster:Connect", "kafka-cluster:ReadData"]
            Resource = "*"
          }]
        })
      }
  - good: main.tf
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        broker_node_group_info { instance_type = "express.m7g.large" }
        client_authentication {
          sasl { iam = true }
        }
      }
      resource "aws_iam_policy" "reader" {
        policy = jsonencode({
          Statement = [{
            Effect   = "Allow"
            Action   = ["kafka-cluster:Connect", "kafka-cluster:ReadData", "kafka-cluster:AlterGroup"]
            Resource = [
              aws_msk_cluster.this.arn,
              "arn:aws:kafka:eu-central-1:111122223333:group/orders/*/billing",
              "arn:aws:kafka:eu-central-1:111122223333:topic/orders/*/invoices",
            ]
          }]
        })
      }
  - undecided: main.tf
    text: |
      variable "topics" {}
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        client_authentication {
          sasl { iam = true }
        }
      }
      resource "aws_iam_policy" "reader" {
        policy = jsonencode({
          Statement = [{
            Effect   = "Allow"
            Action   = ["kafka-cluster:Connect", "kafka-cluster:ReadData"]
            Resource = var.topics
          }]
        })
      }
  - bad: main.tf
    name: a producer that may not connect
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        client_authentication {
          sasl { iam = true }
        }
      }
      resource "aws_iam_policy" "app" {
        policy = jsonencode({
          Statement = [{
            Effect   = "Allow"
            # finding: connect-missing
            Action   = ["kafka-cluster:DescribeTopic", "kafka-cluster:WriteData"]
            Resource = "arn:aws:kafka:eu-central-1:111122223333:topic/orders/*/invoices"
          }]
        })
      }
