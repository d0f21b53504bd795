id: msk-iam-not-used
title: MSK clients do not authenticate with IAM
impact: exposure
severity: {production: low, test: off, development: off}
for: cluster
when: cluster.is_msk && cluster.has_authentication
require: cluster.managed.authentication["iam"]
message: Cluster {cluster.name} uses SCRAM or client certificates and has IAM authentication disabled.
guide: "6"
references:
  - https://docs.aws.amazon.com/msk/latest/developerguide/iam-access-control.html
why: >-
  SCRAM passwords and client certificates have to be rotated manually, and a leaked one stays valid
  for a long time. IAM roles provide short-lived credentials.
fix:
  summary: Enable IAM in addition to the current methods, then migrate the clients one at a time
  argument:
    client_authentication.sasl.iam: true
  note: MSK restarts one broker at a time to apply this. IAM clients connect to port 9098.
ko:
  title: MSK 클라이언트가 IAM으로 인증하지 않습니다
  message: 클러스터 {cluster.name}에서 SCRAM이나 클라이언트 인증서를 사용하며 IAM 인증은 꺼져 있습니다.
  why: SCRAM 비밀번호와 클라이언트 인증서는 직접 교체해야 하며 유출되어도 오랫동안 유효합니다. IAM 역할은 수명이 짧은 자격 증명을 제공합니다.
  fix:
    summary: 현재 인증 방식과 함께 IAM을 활성화한 뒤 클라이언트를 하나씩 전환합니다
    note: MSK는 브로커를 한 대씩 재시작하여 적용합니다. IAM 클라이언트는 9098 포트로 연결합니다.
examples:
  - bad: main.tf
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        client_authentication {
          # finding:
          sasl {
            scram = true
          }
        }
      }
  - good: main.tf
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        broker_node_group_info { instance_type = "express.m7g.large" }
        client_authentication {
          sasl {
            iam   = true
            scram = true
          }
        }
      }
  - good: main.tf
    name: clusters without authentication are covered by other rules
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        broker_node_group_info { instance_type = "express.m7g.large" }
      }
  - undecided: main.tf
    text: |
      variable "iam" {}
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        client_authentication {
          sasl {
            iam   = var.iam
            scram = true
          }
        }
      }
  - bad: template.yaml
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
            ClientAuthentication:
              # finding:
              Sasl:
                Scram:
                  Enabled: true
