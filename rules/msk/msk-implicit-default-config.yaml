id: msk-implicit-default-config
title: MSK enables unclean leader election by default
impact: data-loss
severity: {production: high, test: low, development: off}
for: cluster
when: cluster.platform == "msk" && cluster.is_msk
require: "!cluster.inherits_unclean_election"
message: Cluster {cluster.name} inherits unclean.leader.election.enable=true from the MSK defaults.
guide: "5"
references:
  - https://docs.aws.amazon.com/msk/latest/developerguide/msk-default-configuration.html
  - https://docs.aws.amazon.com/msk/latest/developerguide/msk-configuration-properties.html
why: >-
  With unclean.leader.election.enable=true, an out-of-sync replica can become leader and acknowledged
  records are lost.
fix:
  summary: >-
    Set `unclean.leader.election.enable=false` in the cluster's MSK configuration. Create one if it
    has none
  set:
    unclean.leader.election.enable: false
  note: MSK restarts one broker at a time once the cluster refers to the new revision.
  platforms:
    terraform-module:
      short: Set {assignment}
ko:
  title: MSK 기본값이 언클린 리더 선출을 허용합니다
  message: 클러스터 {cluster.name}에 MSK 기본값(unclean.leader.election.enable=true)이 적용됩니다.
  why: >-
    unclean.leader.election.enable=true이면 동기화되지 않은 복제본이 리더가 되어 확인된 레코드가 유실됩니다.
  fix:
    summary: 클러스터의 MSK 구성에 `unclean.leader.election.enable=false`를 설정합니다. 구성이 없으면 새로 만듭니다
    note: 클러스터가 새 리비전을 참조하면 MSK가 브로커를 한 대씩 재시작합니다.
    platforms:
      terraform-module:
        short: "{assignment} 설정을 적용합니다"
examples:
  - bad: main.tf
    name: no configuration
    by-hand: the cluster has no configuration yet
    text: |
      # finding:
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        kafka_version          = "3.8.x"
        number_of_broker_nodes = 3
        client_authentication {
          sasl { iam = true }
        }
      }
  - bad: main.tf
    name: a configuration without the setting
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        configuration_info {
          arn      = aws_msk_configuration.this.arn
          revision = aws_msk_configuration.this.latest_revision
        }
      }
      resource "aws_msk_configuration" "this" {
        name              = "orders"
        # finding:
        server_properties = <<-EOT
          min.insync.replicas=2
          allow.everyone.if.no.acl.found=false
        EOT
      }
  - good: main.tf
    name: Express brokers have a fixed value
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        broker_node_group_info {
          instance_type  = "express.m7g.large"
          client_subnets = ["subnet-1", "subnet-2", "subnet-3"]
        }
        client_authentication {
          sasl { iam = true }
        }
      }
  - good: main.tf
    name: with tiered storage, MSK disables unclean leader election
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        storage_mode           = "TIERED"
        client_authentication {
          sasl { iam = true }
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
  - undecided: main.tf
    text: |
      variable "configuration_arn" {}
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        configuration_info {
          arn      = var.configuration_arn
          revision = 1
        }
      }
  - bad: template.yaml
    by-hand: the cluster has no configuration yet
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
          Properties:
            ClusterName: orders
            KafkaVersion: 3.8.x
            NumberOfBrokerNodes: 3
            BrokerNodeGroupInfo:
              InstanceType: kafka.m7g.large
              ClientSubnets: [subnet-1, subnet-2, subnet-3]
            ConfigurationInfo:
              Arn: !Ref Configuration
              Revision: 1
            ClientAuthentication:
              Sasl:
                Iam:
                  Enabled: true
        Configuration:
          Type: AWS::MSK::Configuration
          Properties:
            Name: orders
            ServerProperties: |
              unclean.leader.election.enable=false
        Target:
          Type: AWS::ApplicationAutoScaling::ScalableTarget
          Properties:
            ScalableDimension: kafka:broker-storage:VolumeSize
            ResourceId: !Ref Cluster
            MaxCapacity: 4000
        Policy:
          Type: AWS::ApplicationAutoScaling::ScalingPolicy
          Properties: {PolicyType: TargetTrackingScaling, ScalingTargetId: !Ref Target}
  - good: main.tf
    name: another rule reports the default of allow.everyone.if.no.acl.found
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        configuration_info {
          arn      = aws_msk_configuration.this.arn
          revision = aws_msk_configuration.this.latest_revision
        }
        client_authentication {
          sasl { scram = true }
        }
      }
      resource "aws_msk_configuration" "this" {
        name              = "orders"
        server_properties = <<-EOT
          unclean.leader.election.enable = false
        EOT
      }
