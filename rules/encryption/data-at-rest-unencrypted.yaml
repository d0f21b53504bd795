id: data-at-rest-unencrypted
title: Data at rest is encrypted with an AWS managed key
impact: exposure
severity: {production: low, test: off, development: off}
for: cluster
when: cluster.is_msk
require: has(cluster.managed.encryption_key)
message: "cluster {cluster.name} has no KMS key of your own: the AWS managed key encrypts its disks, and you cannot restrict that key or disable it after an incident"
guide: "5"
references:
  - https://docs.aws.amazon.com/msk/latest/developerguide/msk-encryption.html
peers:
  - trivy/AWS-0179
  - prowler/kafka_cluster_encryption_at_rest_uses_cmk
  - cloudsploit/mskClusterEncryptionAtRest
why: |
  MSK always encrypts data at rest. The AWS managed key can be neither restricted to certain users
  nor disabled after a security incident. A customer managed key can, but it has to be chosen when
  the cluster is created.
fix:
  summary: Give the next cluster a customer managed key
  effect: new-clusters-only
  note: Setting a key for this cluster would replace it and delete its data.
  by-hand: a new cluster is needed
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
