id: msk-scram-secret-invalid
title: MSK rejects or drops a SCRAM secret
impact: broken
severity: {production: high, test: high, development: high}
for: credential
when: credential.kind == "scram-secret"
check: msk.scram_secret
guide: "6"
references:
  - https://docs.aws.amazon.com/msk/latest/developerguide/msk-password.html
  - https://docs.aws.amazon.com/msk/latest/developerguide/msk-password-limitations.html
why: MSK does not associate the secret with the cluster, so its user cannot authenticate.
problems:
  name-prefix-missing:
    title: SCRAM secret name lacks the AmazonMSK_ prefix
    message: >-
      The name of {credential.name:secret|secrets} {credential.name} does not start with AmazonMSK_.
    fix:
      summary: Start the secret's name with `AmazonMSK_`
      note: A secret cannot be renamed, so this replaces it.
  default-kms-key:
    title: SCRAM secret uses the default KMS key
    message: >-
      {credential.name:Secret|Secrets} {credential.name} {is|are} not encrypted with a customer
      managed key.
    fix:
      summary: Encrypt the secret with a customer managed KMS key
      platforms:
        terraform:
          summary: Set `kms_key_id` of the secret to a customer managed key
        cloudformation:
          summary: Set `KmsKeyId` of the secret to a customer managed key
  json-key-missing:
    title: SCRAM secret lacks username or password
    message: The JSON in {credential.name:secret|secrets} {credential.name} lacks {keys}.
    fix: Store the credentials under the JSON keys `username` and `password`.
  association-overwritten:
    title: SCRAM secret associations overwrite each other
    message: "{association} sets the cluster's whole list of secrets and omits {credential.name}."
    why: >-
      The association that is applied last removes the other secrets, and their users can no longer
      authenticate.
    fix:
      summary: List all secrets of the cluster in one association
      platforms:
        terraform:
          summary: >-
            Use `aws_msk_single_scram_secret_association` for every secret, or list all in one
            association
ko:
  title: MSK가 SCRAM 시크릿을 거부하거나 해제합니다
  why: MSK가 시크릿을 클러스터에 연결하지 않으므로 해당 사용자가 인증할 수 없습니다.
  problems:
    name-prefix-missing:
      title: SCRAM 시크릿 이름에 AmazonMSK_ 접두사가 없습니다
      message: 시크릿 {credential.name}의 이름이 AmazonMSK_로 시작하지 않습니다.
      fix:
        summary: 시크릿 이름을 `AmazonMSK_`로 시작합니다
        note: 시크릿은 이름을 바꿀 수 없으므로 교체됩니다.
    default-kms-key:
      title: SCRAM 시크릿이 기본 KMS 키를 사용합니다
      message: "{credential.name} 시크릿이 고객 관리형 키로 암호화되어 있지 않습니다."
      fix:
        summary: 시크릿을 고객 관리형 KMS 키로 암호화합니다
        platforms:
          terraform: 시크릿의 `kms_key_id`에 고객 관리형 키를 지정합니다
          cloudformation: 시크릿의 `KmsKeyId`에 고객 관리형 키를 지정합니다
    json-key-missing:
      title: SCRAM 시크릿에 username이나 password가 없습니다
      message: 시크릿 {credential.name}의 JSON에 {keys} 키가 없습니다.
      fix: 자격 증명을 JSON 키 `username`과 `password`에 저장합니다.
    association-overwritten:
      title: SCRAM 시크릿 연결이 서로를 덮어씁니다
      message: "{association} 리소스가 클러스터의 전체 시크릿 목록을 설정하면서 {credential.name} 시크릿을 빠뜨립니다."
      why: 마지막에 적용된 연결이 다른 시크릿을 해제하므로 해당 사용자가 더 이상 인증할 수 없습니다.
      fix:
        summary: 클러스터의 모든 시크릿을 연결 하나에 지정합니다
        platforms:
          terraform: 모든 시크릿에 `aws_msk_single_scram_secret_association`을 사용하거나 연결 하나에 모두 지정합니다
examples:
  - bad: main.tf
    name: the login under other keys
    by-hand: the secret has to be written anew
    text: |
      resource "aws_secretsmanager_secret" "orders" {
        name       = "AmazonMSK_orders"
        kms_key_id = "alias/msk"
      }
      resource "aws_secretsmanager_secret_version" "orders" {
        secret_id     = aws_secretsmanager_secret.orders.id
        # finding: json-key-missing
        secret_string = jsonencode({ user = "orders", password = var.password })
      }
      resource "aws_msk_scram_secret_association" "orders" {
        cluster_arn     = "arn:aws:kafka:eu-west-1:111122223333:cluster/orders/a-1"
        secret_arn_list = [aws_secretsmanager_secret.orders.arn]
      }
  - bad: main.tf
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
      }
      resource "aws_msk_scram_secret_association" "this" {
        cluster_arn     = aws_msk_cluster.this.arn
        secret_arn_list = [aws_secretsmanager_secret.app.arn, aws_secretsmanager_secret.other.arn]
      }
      resource "aws_secretsmanager_secret" "app" {
        # finding: name-prefix-missing
        name       = "kafka-app"
        kms_key_id = "alias/msk"
      }
      # finding: default-kms-key
      resource "aws_secretsmanager_secret" "other" {
        name = "AmazonMSK_other"
      }
  - bad: main.tf
    name: each of two lists removes the other one's secrets
    by-hand: the lists have to become one
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
      }
      resource "aws_secretsmanager_secret" "user" {
        for_each   = toset(["orders", "billing"])
        name       = "AmazonMSK_${each.key}"
        kms_key_id = "alias/msk"
      }
      # finding: association-overwritten
      resource "aws_msk_scram_secret_association" "user" {
        for_each        = aws_secretsmanager_secret.user
        cluster_arn     = aws_msk_cluster.this.arn
        secret_arn_list = [each.value.arn]
      }
  - bad: main.tf
    name: a list removes what is associated alone
    by-hand: the secret has to become part of the list
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
      }
      resource "aws_secretsmanager_secret" "one" {
        name       = "AmazonMSK_one"
        kms_key_id = "alias/msk"
      }
      resource "aws_secretsmanager_secret" "two" {
        name       = "AmazonMSK_two"
        kms_key_id = "alias/msk"
      }
      # finding: association-overwritten
      resource "aws_msk_single_scram_secret_association" "one" {
        cluster_arn = aws_msk_cluster.this.arn
        secret_arn  = aws_secretsmanager_secret.one.arn
      }
      resource "aws_msk_scram_secret_association" "all" {
        cluster_arn     = aws_msk_cluster.this.arn
        secret_arn_list = [aws_secretsmanager_secret.two.arn]
      }
  - good: main.tf
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        broker_node_group_info { instance_type = "express.m7g.large" }
      }
      resource "aws_kms_key" "msk" {}
      resource "aws_secretsmanager_secret" "app" {
        name       = "AmazonMSK_app"
        kms_key_id = aws_kms_key.msk.key_id
      }
      resource "aws_secretsmanager_secret" "other" {
        name_prefix = "AmazonMSK_"
        kms_key_id  = aws_kms_key.msk.key_id
      }
      resource "aws_msk_scram_secret_association" "this" {
        cluster_arn     = aws_msk_cluster.this.arn
        secret_arn_list = [aws_secretsmanager_secret.app.arn, aws_secretsmanager_secret.other.arn]
      }
  - undecided: main.tf
    text: |
      variable "name" {}
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
      }
      resource "aws_secretsmanager_secret" "app" {
        name       = var.name
        kms_key_id = "alias/msk"
      }
      resource "aws_msk_scram_secret_association" "this" {
        cluster_arn     = aws_msk_cluster.this.arn
        secret_arn_list = [aws_secretsmanager_secret.app.arn]
      }
