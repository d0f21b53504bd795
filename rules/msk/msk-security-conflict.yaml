id: msk-security-conflict
title: MSK rejects authentication without encryption
impact: broken
severity: {production: critical, test: critical, development: critical}
for: cluster
when: cluster.platform == "msk" && !cluster.is_running
check: msk.required_encryption
references:
  - https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/aws-properties-msk-cluster-clientauthentication.html
  - https://docs.aws.amazon.com/msk/latest/developerguide/msk-update-security.html
why: >-
  Creating or updating the cluster fails. IAM, SCRAM and client certificates require TLS both for
  clients and between brokers.
problems:
  in-cluster-unencrypted:
    title: MSK authentication requires encryption between brokers
    message: Cluster {cluster.name} enables client authentication but disables encryption between brokers.
    fix:
      summary: Enable encryption between brokers
      short:
        - Set {assignment}. That needs a new cluster
        - Encrypt traffic between brokers. That needs a new cluster
      argument:
        encryption_info.encryption_in_transit.in_cluster: true
      unsafe: true
      note: This replaces an existing cluster and deletes its data.
  clients-unencrypted:
    title: MSK authentication requires TLS for clients
    message: Cluster {cluster.name} enables client authentication but accepts only PLAINTEXT clients.
    fix:
      summary: Enable TLS for clients
      new: Enable TLS for clients
      short:
        - Configure the clients for TLS first, then set {assignment}
        - Configure the clients for TLS first, then enable it on the cluster
      argument:
        encryption_info.encryption_in_transit.client_broker: TLS
      unsafe: true
      note: Clients without TLS can no longer connect.
ko:
  title: MSK는 암호화 없는 인증을 거부합니다
  why: 클러스터 생성이나 변경이 실패합니다. IAM, SCRAM, 클라이언트 인증서를 쓰려면 클라이언트 연결과 브로커 간 연결에 모두 TLS가 필요합니다.
  problems:
    in-cluster-unencrypted:
      title: MSK 인증에는 브로커 간 암호화가 필요합니다
      message: 클러스터 {cluster.name}의 클라이언트 인증은 켜져 있지만 브로커 간 암호화는 꺼져 있습니다.
      fix:
        summary: 브로커 간 암호화를 켭니다
        short:
          - "{assignment} 설정을 적용합니다. 새 클러스터가 필요합니다"
          - 브로커 간 통신을 암호화합니다. 새 클러스터가 필요합니다
        note: 기존 클러스터가 교체되고 데이터가 삭제됩니다.
    clients-unencrypted:
      title: MSK 인증에는 클라이언트 TLS가 필요합니다
      message: 클러스터 {cluster.name}의 클라이언트 인증은 켜져 있지만 PLAINTEXT 클라이언트만 허용됩니다.
      fix:
        summary: 클라이언트 TLS를 켭니다
        new: 클라이언트 TLS를 켭니다
        short:
          - 먼저 클라이언트에 TLS를 설정한 뒤 {assignment} 설정을 적용합니다
          - 먼저 클라이언트에 TLS를 설정한 뒤 클러스터에서 TLS를 켭니다
        note: TLS를 사용하지 않는 클라이언트는 더 이상 연결할 수 없습니다.
examples:
  - bad: main.tf
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        client_authentication {
          sasl {
            iam = true
          }
        }
        encryption_info {
          encryption_in_transit {
            # finding: in-cluster-unencrypted
            in_cluster = false
          }
        }
      }
  - bad: main.tf
    name: clients without TLS
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        client_authentication {
          sasl {
            scram = true
          }
        }
        encryption_info {
          encryption_in_transit {
            # finding: clients-unencrypted
            client_broker = "PLAINTEXT"
          }
        }
      }
  - good: main.tf
    name: encryption is on unless it is turned off
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        storage_mode           = "TIERED"
        client_authentication {
          sasl {
            iam = true
          }
        }
      }
      resource "aws_appautoscaling_target" "msk" {
        scalable_dimension = "kafka:broker-storage:VolumeSize"
        resource_id        = aws_msk_cluster.this.arn
        max_capacity       = 4000
      }
      resource "aws_appautoscaling_policy" "msk" {
        policy_type = "TargetTrackingScaling"
        resource_id = aws_appautoscaling_target.msk.resource_id
      }
  - good: main.tf
    name: clients that do not log in need none
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        storage_mode           = "TIERED"
        encryption_info {
          encryption_in_transit {
            client_broker = "PLAINTEXT"
            in_cluster    = false
          }
        }
      }
      resource "aws_appautoscaling_target" "msk" {
        scalable_dimension = "kafka:broker-storage:VolumeSize"
        resource_id        = aws_msk_cluster.this.arn
        max_capacity       = 4000
      }
      resource "aws_appautoscaling_policy" "msk" {
        policy_type = "TargetTrackingScaling"
        resource_id = aws_appautoscaling_target.msk.resource_id
      }
