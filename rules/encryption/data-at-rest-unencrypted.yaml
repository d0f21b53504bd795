id: data-at-rest-unencrypted
title: Data at rest is encrypted with an AWS managed key
impact: exposure
severity: {production: low, test: off, development: off}
pedantic: true
for: cluster
when: cluster.is_msk
require: has(cluster.managed.encryption_key)
message: >-
  Cluster {cluster.name} encrypts its disks with the AWS managed key instead of a customer managed
  KMS key.
guide: "5"
references:
  - https://docs.aws.amazon.com/msk/latest/developerguide/msk-encryption.html
peers:
  - trivy/AWS-0179
  - prowler/kafka_cluster_encryption_at_rest_uses_cmk
  - cloudsploit/mskClusterEncryptionAtRest
why: >-
  You cannot change the policy of an AWS managed key or disable it, so you cannot use it to revoke
  access to the stored records after an incident.
fix:
  summary: Set the encryption key to a customer managed key when you next replace the cluster
  effect: new-clusters-only
  note: Setting a key on an existing cluster would replace it and delete its data.
  platforms:
    terraform:
      summary: >-
        Set `encryption_at_rest_kms_key_arn` to a customer managed key when you next replace the
        cluster
    cloudformation:
      summary: >-
        Set `EncryptionAtRest.DataVolumeKMSKeyId` to a customer managed key when you next replace
        the cluster
ko:
  title: 저장 데이터가 AWS 관리형 키로 암호화됩니다
  message: 클러스터 {cluster.name}의 디스크가 고객 관리형 KMS 키가 아닌 AWS 관리형 키로 암호화됩니다.
  why: AWS 관리형 키는 정책을 바꾸거나 비활성화할 수 없으므로 사고가 나도 키로 저장된 레코드에 대한 접근을 차단할 수 없습니다.
  fix:
    summary: 다음에 클러스터를 교체할 때 암호화 키에 고객 관리형 키를 지정합니다
    note: 기존 클러스터에 키를 지정하면 클러스터가 교체되고 데이터가 삭제됩니다.
    platforms:
      terraform: >-
        다음에 클러스터를 교체할 때 `encryption_at_rest_kms_key_arn`에 고객 관리형 키를 지정합니다
      cloudformation: >-
        다음에 클러스터를 교체할 때 `EncryptionAtRest.DataVolumeKMSKeyId`에 고객 관리형 키를
        지정합니다
examples:
  - bad: main.tf
    text: |
      # finding:
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
      }
  - good: main.tf
    text: |
      resource "aws_kms_key" "kafka" {}
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        encryption_info {
          encryption_at_rest_kms_key_arn = aws_kms_key.kafka.arn
        }
      }
  - good: main.tf
    name: serverless clusters do not support customer managed keys
    text: |
      resource "aws_msk_serverless_cluster" "this" {
        cluster_name = "orders"
      }
  - undecided: main.tf
    text: |
      variable "key" {}
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        encryption_info {
          encryption_at_rest_kms_key_arn = var.key
        }
      }
