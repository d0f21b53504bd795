id: msk-storage-autoscaling-missing
title: The storage of MSK brokers does not grow automatically
impact: outage
severity: {production: high, test: off, development: off}
escalate:
  - when: cluster.monitors_disk_usage
    severity: {production: low}
for: cluster
when: cluster.platform == "msk" && cluster.is_msk
require: cluster.managed.storage_autoscaling
message: "{cluster.name}: storage autoscaling is off, so a broker stops when its disk is full"
references:
  - https://docs.aws.amazon.com/msk/latest/developerguide/msk-autoexpand.html
  - https://docs.aws.amazon.com/msk/latest/developerguide/bestpractices.html#bestpractices-monitor-disk-space
why: |
  A broker with a full disk stops. The disks usually fill up at the same rate, so all brokers stop
  at about the same time. Storage can be expanded while the cluster is running, but without
  autoscaling an operator has to notice in time.
fix:
  summary: |
    Add an Application Auto Scaling target for kafka:broker-storage:VolumeSize of this cluster, and a
    policy that follows KafkaBrokerStorageUtilization
  note: |
    AWS recommends a target of 50 to 60 percent. Storage grows at most once in six hours and never
    shrinks. How large it may become decides what it can cost.
  by-hand: the largest size to pay for has to be chosen
examples:
  - bad: main.tf
    text: |
      # finding:
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        broker_node_group_info {
          storage_info {
            ebs_storage_info { volume_size = 1000 }
          }
        }
      }
  - bad: main.tf
    name: The largest size is the present one
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        broker_node_group_info {
          storage_info {
            ebs_storage_info { volume_size = 1000 }
          }
        }
      }
      resource "aws_appautoscaling_target" "msk" {
        service_namespace  = "kafka"
        scalable_dimension = "kafka:broker-storage:VolumeSize"
        resource_id        = aws_msk_cluster.this.arn
        min_capacity       = 1
        # finding:
        max_capacity       = 1000
      }
  - good: main.tf
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
      }
      resource "aws_appautoscaling_target" "msk" {
        service_namespace  = "kafka"
        scalable_dimension = "kafka:broker-storage:VolumeSize"
        resource_id        = aws_msk_cluster.this.arn
        min_capacity       = 1
        max_capacity       = 4000
      }
      resource "aws_appautoscaling_policy" "msk" {
        policy_type        = "TargetTrackingScaling"
        service_namespace  = "kafka"
        scalable_dimension = "kafka:broker-storage:VolumeSize"
        resource_id        = aws_appautoscaling_target.msk.resource_id
      }
  - bad: main.tf
    name: A target without a policy only sets limits
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
      }
      # finding:
      resource "aws_appautoscaling_target" "msk" {
        service_namespace  = "kafka"
        scalable_dimension = "kafka:broker-storage:VolumeSize"
        resource_id        = aws_msk_cluster.this.arn
        min_capacity       = 1
        max_capacity       = 4000
      }
  - good: template.yaml
    name: A policy of CloudFormation refers to its target
    text: |
      Resources:
        Cluster:
          Type: AWS::MSK::Cluster
          Properties: {ClusterName: orders, NumberOfBrokerNodes: 3}
        Target:
          Type: AWS::ApplicationAutoScaling::ScalableTarget
          Properties:
            ServiceNamespace: kafka
            ScalableDimension: kafka:broker-storage:VolumeSize
            ResourceId: !Ref Cluster
            MaxCapacity: 4000
        Policy:
          Type: AWS::ApplicationAutoScaling::ScalingPolicy
          Properties: {PolicyType: TargetTrackingScaling, ScalingTargetId: !Ref Target}
  - good: main.tf
    name: Express brokers have no disks to manage
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        broker_node_group_info {
          instance_type = "express.m7g.large"
        }
      }
