id: no-deletion-protection
title: Cluster is not protected against deletion
impact: data-loss
severity: {production: medium, test: off, development: off}
pedantic: true
for: cluster
when: has(cluster.managed) && size(cluster.nodes) > 0
require: cluster.managed.deletion_protection
message: Cluster {cluster.name} has no deletion protection.
references:
  - https://developer.hashicorp.com/terraform/language/meta-arguments/lifecycle
  - https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/aws-attribute-deletionpolicy.html
why: >-
  Renaming the resource, changing an argument that forces a replacement or deleting the stack destroys
  the cluster with all its records.
fix:
  summary: Protect the cluster against deletion
  argument:
    lifecycle.prevent_destroy: true
  platforms:
    terraform-module:
      summary: Deny Terraform's credentials the deletion of the cluster, and then suppress this finding
      note: Terraform cannot protect a resource inside a remote module.
    terraform:
      summary: Set `prevent_destroy = true` in the cluster's `lifecycle` block
    cloudformation:
      summary: Set the cluster's `DeletionPolicy` and `UpdateReplacePolicy` to `Retain`
    pulumi:
      summary: Set the cluster's resource option `protect` to `true`
ko:
  title: 클러스터에 삭제 보호가 없습니다
  message: 클러스터 {cluster.name}에 삭제 보호가 없습니다.
  why: 리소스 이름을 바꾸거나 교체가 필요한 인수를 변경하거나 스택을 삭제하면 클러스터와 모든 레코드가 삭제됩니다.
  fix:
    summary: 클러스터에 삭제 보호를 설정합니다
    platforms:
      terraform-module:
        summary: Terraform의 자격 증명으로 클러스터를 삭제하지 못하게 한 뒤 이 항목을 억제합니다
        note: Terraform은 원격 모듈 안의 리소스를 보호할 수 없습니다.
      terraform: 클러스터의 `lifecycle` 블록에 `prevent_destroy = true`를 설정합니다
      cloudformation: 클러스터의 `DeletionPolicy`와 `UpdateReplacePolicy`를 `Retain`으로 설정합니다
      pulumi: 클러스터의 리소스 옵션 `protect`를 `true`로 설정합니다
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
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        lifecycle {
          prevent_destroy = true
        }
      }
  - good: main.tf
    name: a topic of a cluster that is defined elsewhere
    text: |
      resource "aws_msk_topic" "orders" {
        name               = "orders"
        cluster_arn        = "arn:aws:kafka:eu-central-1:123456789012:cluster/orders/1-2"
        partition_count    = 6
        replication_factor = 3
      }
  - bad: template.yaml
    text: |
      Resources:
        # finding:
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
          DeletionPolicy: Retain
          UpdateReplacePolicy: Retain
          Properties:
            ClusterName: orders
            KafkaVersion: 3.8.x
            NumberOfBrokerNodes: 3
            BrokerNodeGroupInfo:
              InstanceType: kafka.m7g.large
              ClientSubnets: [subnet-1, subnet-2, subnet-3]
