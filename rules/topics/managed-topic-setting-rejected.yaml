id: managed-topic-setting-rejected
title: Managed platform rejects a topic configuration
impact: broken
severity: {production: high, test: high, development: medium}
about-files: true
for: topic
when: cluster.platform in ["confluent-cloud", "msk-serverless"] && topic.kind == "declared"
check: topics.rejected_by_service
references:
  - https://docs.confluent.io/cloud/current/topics/manage.html
  - https://registry.terraform.io/providers/confluentinc/confluent/latest/docs/resources/confluent_kafka_topic
  - https://docs.confluent.io/cloud/current/sr/broker-side-schema-validation.html
  - https://docs.aws.amazon.com/msk/latest/developerguide/serverless-config.html
  - https://docs.aws.amazon.com/msk/latest/developerguide/limits.html
why: >-
  Creating or updating the topic fails. Confluent Cloud and MSK Serverless make some settings
  read-only, limit others, and always keep three replicas.
problems:
  setting-unsupported:
    title: Topic setting is read-only on this platform
    about-key: true
    message: >-
      {topic.name:Topic|Topics} {topic.name} {sets|set} {item}, which {cluster.platform_title} does
      not allow.
    fix:
      summary: Remove `{item}` from the topic
      unset:
        - "{item}"
      platforms:
        terraform:
          note: >-
            If the topic exists and Terraform cannot reset the setting, remove the topic from the
            state with `terraform state rm` and import it again.
  needs-dedicated-cluster:
    title: Schema validation needs a Dedicated cluster
    about-key: true
    message: >-
      {topic.name:Topic|Topics} {topic.name} {enables|enable} {item}, but the cluster's type is
      {tier}.
    why: Confluent Cloud validates schema IDs only on Dedicated clusters. On others, the apply fails.
    fix:
      summary: Remove `{item}` from the topic
      unset:
        - "{item}"
  value-out-of-range:
    title: Topic setting is outside the limits of this platform
    message: >-
      {topic.name:Topic|Topics} {topic.name} {sets|set} {item}={value}, beyond the
      {cluster.platform_title} limit of {limit}.
    fix:
      summary: Set `{item}` to `{limit}`
      set:
        "{item}": "{limit}"
  replication-factor-fixed:
    title: Replication factor is always 3 on this platform
    message: >-
      {topic.name:Topic|Topics} {topic.name} {has|have} replication factor {replicas}, but
      {cluster.platform_title} always uses 3.
    fix:
      summary: Set the replication factor to 3
      set:
        replication.factor: 3
ko:
  title: 관리형 플랫폼이 토픽 구성을 거부합니다
  why: 토픽 생성이나 변경이 실패합니다. Confluent Cloud와 MSK Serverless는 복제본을 항상 3개 유지하며, 일부 설정을 읽기 전용으로 두고 다른 설정의 범위도 제한합니다.
  problems:
    setting-unsupported:
      title: 이 플랫폼에서 읽기 전용인 토픽 설정입니다
      message: 토픽 {topic.name}에 {cluster.platform_title}에서 허용하지 않는 {item} 설정이 있습니다.
      fix:
        summary: 토픽에서 `{item}` 설정을 삭제합니다
        platforms:
          terraform:
            note: 토픽이 이미 있고 Terraform이 설정을 초기화하지 못하면 `terraform state rm`으로 상태에서 토픽을 제거한 뒤 다시 가져옵니다.
    needs-dedicated-cluster:
      title: 스키마 검증에는 Dedicated 클러스터가 필요합니다
      message: 토픽 {topic.name}에 {item} 설정이 켜져 있지만 클러스터 유형은 {tier}입니다.
      why: Confluent Cloud는 Dedicated 클러스터에서만 스키마 ID를 검증합니다. 다른 유형에서는 적용이 실패합니다.
      fix:
        summary: 토픽에서 `{item}` 설정을 삭제합니다
    value-out-of-range:
      title: 토픽 설정이 이 플랫폼의 허용 범위를 벗어납니다
      message: 토픽 {topic.name}의 {item}={value} 값이 {cluster.platform_title}의 한계({limit})를 벗어납니다.
      fix: "`{item}={limit}` 설정을 적용합니다"
    replication-factor-fixed:
      title: 이 플랫폼의 복제 계수는 항상 3입니다
      message: 토픽 {topic.name}의 복제 계수는 {replicas}이지만 {cluster.platform_title}에서는 항상 3입니다.
      fix: 복제 계수를 3으로 설정합니다
examples:
  - bad: main.tf
    name: schema validation on a Standard cluster
    text: |
      resource "confluent_kafka_cluster" "shop" {
        display_name = "shop"
        availability = "MULTI_ZONE"
        standard {}
      }
      resource "confluent_kafka_topic" "orders" {
        kafka_cluster { id = confluent_kafka_cluster.shop.id }
        topic_name = "orders"
        config = {
          # finding: needs-dedicated-cluster
          "confluent.value.schema.validation" = "true"
        }
      }
  - good: main.tf
    name: schema validation on a Dedicated cluster
    text: |
      resource "confluent_kafka_cluster" "shop" {
        display_name = "shop"
        availability = "MULTI_ZONE"
        dedicated { cku = 2 }
      }
      resource "confluent_kafka_topic" "orders" {
        kafka_cluster { id = confluent_kafka_cluster.shop.id }
        topic_name = "orders"
        config = {
          "confluent.value.schema.validation" = "true"
        }
      }
  - bad: main.tf
    text: |
      resource "confluent_kafka_topic" "orders" {
        topic_name = "orders"
        config = {
          "cleanup.policy"   = "compact"
          # finding: setting-unsupported
          "compression.type" = "zstd"
        }
      }
  - bad: main.tf
    name: segments below the least size
    text: |
      resource "confluent_kafka_topic" "orders" {
        topic_name = "orders"
        config = {
          # finding: value-out-of-range
          "segment.bytes" = "26214400"
        }
      }
  - bad: main.tf
    name: a provider for any Kafka cluster
    text: |
      provider "kafka" {
        bootstrap_servers = ["pkc-12345.eu-central-1.aws.confluent.cloud:9092"]
      }
      resource "kafka_topic" "orders" {
        name               = "orders"
        partitions         = 6
        # finding: replication-factor-fixed
        replication_factor = 2
      }
  - good: main.tf
    text: |
      resource "confluent_kafka_topic" "orders" {
        topic_name = "orders"
        config = {
          "cleanup.policy"                    = "compact"
          "confluent.value.schema.validation" = "true"
        }
      }
  - bad: main.tf
    text: |
      resource "aws_msk_serverless_cluster" "this" {
        cluster_name = "orders"
        client_authentication {
          sasl {
            iam { enabled = true }
          }
        }
      }
      resource "aws_msk_topic" "orders" {
        name               = "orders"
        cluster_arn        = aws_msk_serverless_cluster.this.arn
        partition_count    = 6
        replication_factor = 3
        configs = jsonencode({
          # finding: setting-unsupported
          "min.insync.replicas" = "2"
        })
      }
  - bad: main.tf
    name: two replicas of large records
    text: |
      resource "aws_msk_serverless_cluster" "this" {
        cluster_name = "orders"
      }
      resource "aws_msk_topic" "orders" {
        name               = "orders"
        cluster_arn        = aws_msk_serverless_cluster.this.arn
        partition_count    = 6
        # finding: replication-factor-fixed
        replication_factor = 2
        configs = jsonencode({
          # finding: value-out-of-range
          "max.message.bytes" = "20971520"
        })
      }
  - good: main.tf
    text: |
      resource "aws_msk_serverless_cluster" "this" {
        cluster_name = "orders"
        client_authentication {
          sasl {
            iam { enabled = true }
          }
        }
      }
      resource "aws_msk_topic" "orders" {
        name               = "orders"
        cluster_arn        = aws_msk_serverless_cluster.this.arn
        partition_count    = 6
        replication_factor = 3
        configs = jsonencode({
          "retention.ms" = "43200000"
        })
      }
