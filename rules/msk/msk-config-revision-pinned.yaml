id: msk-config-revision-pinned
title: MSK configuration changes never reach the cluster
impact: broken
severity: {production: medium, test: medium, development: low}
about-files: true
for: cluster
when: cluster.platform.startsWith("msk")
require: "!has(cluster.managed.pinned_revision)"
message: >-
  Cluster {cluster.name} is pinned to revision {cluster.managed.pinned_revision} of its configuration.
references:
  - https://registry.terraform.io/providers/hashicorp/aws/latest/docs/resources/msk_configuration
  - https://docs.aws.amazon.com/msk/latest/developerguide/msk-configuration-operations.html
why: >-
  Each change to an MSK configuration creates a new revision. The deployment succeeds, but the brokers
  keep the settings of the pinned revision.
fix:
  summary: Refer to the latest revision of the configuration instead of a number
  note: "Review newer revisions first: MSK applies the latest one by restarting one broker at a time."
  platforms:
    terraform:
      summary: Set `revision` to the `latest_revision` attribute of the `aws_msk_configuration`
    cloudformation:
      summary: >-
        Set `Revision` to the configuration's `LatestRevision.Revision` attribute with `Fn::GetAtt`
ko:
  title: MSK 구성 변경이 클러스터에 적용되지 않습니다
  message: 클러스터 {cluster.name}의 구성이 리비전 {cluster.managed.pinned_revision}에 고정되어 있습니다.
  why: MSK 구성을 바꿀 때마다 새 리비전이 생깁니다. 배포는 성공하지만 브로커는 고정된 리비전의 설정을 계속 사용합니다.
  fix:
    summary: 숫자 대신 구성의 최신 리비전을 참조합니다
    note: 먼저 새 리비전을 검토하십시오. MSK는 브로커를 한 대씩 재시작하여 최신 리비전을 적용합니다.
    platforms:
      terraform: "`revision`에 `aws_msk_configuration`의 `latest_revision` 속성을 지정합니다"
      cloudformation: "`Fn::GetAtt`로 `Revision`에 구성의 `LatestRevision.Revision` 속성을 지정합니다"
examples:
  - bad: main.tf
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        configuration_info {
          arn      = aws_msk_configuration.this.arn
          # finding:
          revision = 1
        }
      }
      resource "aws_msk_configuration" "this" {
        name              = "orders"
        server_properties = "min.insync.replicas=2"
      }
  - good: main.tf
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        broker_node_group_info { instance_type = "express.m7g.large" }
        configuration_info {
          arn      = aws_msk_configuration.this.arn
          revision = aws_msk_configuration.this.latest_revision
        }
      }
      resource "aws_msk_configuration" "this" {
        name              = "orders"
        server_properties = "min.insync.replicas=2"
      }
  - good: main.tf
    name: a configuration that is made elsewhere
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        broker_node_group_info { instance_type = "express.m7g.large" }
        configuration_info {
          arn      = "arn:aws:kafka:eu-central-1:111122223333:configuration/orders/0d1c"
          revision = 4
        }
      }
