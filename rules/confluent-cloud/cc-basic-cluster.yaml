id: cc-basic-cluster
title: Cluster type or size is not suitable for production
impact: outage
severity: {production: medium, test: off, development: off}
for: cluster
when: cluster.platform == "confluent-cloud" && size(cluster.nodes) > 0
check: confluent_cloud.cluster_type
guide: "7"
references:
  - https://docs.confluent.io/cloud/current/clusters/cluster-types.html
  - https://registry.terraform.io/providers/confluentinc/confluent/latest/docs/resources/confluent_kafka_cluster
why: >-
  Basic clusters are meant for development. They have the lowest limits and availability guarantee,
  no audit log and no private networking.
problems:
  basic:
    title: Basic cluster is used in production
    pedantic: true
    message: Cluster {cluster.name} has the type Basic.
    fix:
      summary: Upgrade to a Standard cluster
      argument:
        type:
          basic: standard
      unsafe: true
      note: >-
        Basic is upgraded to Standard in place. Any other change of type or availability requires
        a new cluster.
  too-few-ckus:
    title: Multi-zone Dedicated cluster has too few CKUs
    impact: broken
    severity: {production: critical, test: critical, development: critical}
    message: Multi-zone Dedicated cluster {cluster.name} has {count} CKU.
    why: Confluent Cloud rejects a multi-zone Dedicated cluster with fewer than 2 CKUs.
    fix:
      summary: Set `cku` to 2
      argument:
        dedicated.cku: 2
      unsafe: true
      note: Confluent charges for each CKU.
ko:
  title: 운영에 적합하지 않은 클러스터 유형이나 크기입니다
  why: Basic 클러스터는 개발용입니다. 한도와 가용성 보장이 가장 낮고 감사 로그와 프라이빗 네트워크가 없습니다.
  problems:
    basic:
      title: 운영 환경에서 Basic 클러스터를 사용합니다
      message: 클러스터 {cluster.name}의 유형이 Basic입니다.
      fix:
        summary: Standard 클러스터로 업그레이드합니다
        note: Basic에서 Standard로는 운영 중에 업그레이드됩니다. 그 밖의 유형이나 가용성 변경에는 새 클러스터가 필요합니다.
    too-few-ckus:
      title: 다중 영역 Dedicated 클러스터의 CKU가 부족합니다
      message: 다중 영역 Dedicated 클러스터 {cluster.name}의 CKU가 {count}개입니다.
      why: Confluent Cloud는 CKU가 2개 미만인 다중 영역 Dedicated 클러스터를 거부합니다.
      fix:
        summary: "`cku`를 2로 설정합니다"
        note: CKU마다 요금이 부과됩니다.
examples:
  - bad: main.tf
    text: |
      resource "confluent_kafka_cluster" "orders" {
        display_name = "orders"
        availability = "SINGLE_ZONE"
        # finding: basic
        basic {}
      }
  - bad: main.tf
    name: one CKU is not enough for several zones
    text: |
      resource "confluent_kafka_cluster" "orders" {
        display_name = "orders"
        availability = "MULTI_ZONE"
        dedicated {
          # finding: too-few-ckus
          cku = 1
        }
      }
  - good: main.tf
    text: |
      resource "confluent_kafka_cluster" "orders" {
        display_name = "orders"
        availability = "MULTI_ZONE"
        standard {}
      }
  - undecided: main.tf
    text: |
      variable "cku" {}
      resource "confluent_kafka_cluster" "orders" {
        display_name = "orders"
        availability = "MULTI_ZONE"
        dedicated {
          cku = var.cku
        }
      }
