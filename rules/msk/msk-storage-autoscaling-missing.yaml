id: msk-storage-autoscaling-missing
title: MSK broker storage does not grow automatically
impact: outage
severity: {production: medium, test: off, development: off}
for: cluster
when: cluster.platform == "msk" && cluster.is_msk
check: msk.storage_growth
references:
  - https://docs.aws.amazon.com/msk/latest/developerguide/msk-autoexpand.html
  - https://docs.aws.amazon.com/msk/latest/developerguide/bestpractices.html#bestpractices-monitor-disk-space
why: >-
  A broker stops when its disk is full. Disks usually fill at the same rate, so all brokers stop at
  about the same time.
fix:
  summary: >-
    Add an Application Auto Scaling target for kafka:broker-storage:VolumeSize with a maximum above
    the current size, and a policy that tracks KafkaBrokerStorageUtilization
  short: &short >-
    Add an Application Auto Scaling target and policy for `kafka:broker-storage:VolumeSize`
  note: >-
    AWS recommends a target utilization of 50 to 60 percent. Storage grows at most once in six hours
    and never shrinks, so the maximum limits the cost.
  platforms:
    terraform-module:
      summary: Enable the storage autoscaling of the module, with a maximum above the current size
      short:
        - text: Enable the module's autoscaling, and set {assignment}
          argument: {max_capacity: "{cluster.msk_storage_limit}"}
    terraform:
      summary: >-
        Add an aws_appautoscaling_target for kafka:broker-storage:VolumeSize with a maximum above
        the current size, and an aws_appautoscaling_policy that tracks KafkaBrokerStorageUtilization
      short: *short
      code: |
        resource "aws_appautoscaling_target" "msk" {
          service_namespace  = "kafka"
          scalable_dimension = "kafka:broker-storage:VolumeSize"
          resource_id        = {cluster.msk_arn_reference}
          min_capacity       = 1
          max_capacity       = {cluster.msk_storage_limit}
        }
        resource "aws_appautoscaling_policy" "msk" {
          name               = "broker-storage"
          policy_type        = "TargetTrackingScaling"
          service_namespace  = "kafka"
          scalable_dimension = "kafka:broker-storage:VolumeSize"
          resource_id        = aws_appautoscaling_target.msk.resource_id
          target_tracking_scaling_policy_configuration {
            target_value     = 60
            disable_scale_in = true
            predefined_metric_specification {
              predefined_metric_type = "KafkaBrokerStorageUtilization"
            }
          }
        }
        # In the aws_msk_cluster resource:
        lifecycle {
          ignore_changes = [broker_node_group_info[0].storage_info[0].ebs_storage_info[0].volume_size]
        }
    cloudformation:
      summary: >-
        Add an AWS::ApplicationAutoScaling::ScalableTarget for kafka:broker-storage:VolumeSize with
        a maximum above the current size, and a ScalingPolicy that tracks KafkaBrokerStorageUtilization
      short: *short
problems:
  disk-unwatched:
    title: MSK broker disks can fill up unnoticed
    message: Cluster {cluster.name} has no alarm on disk usage, and its storage does not grow.
    fix:
      summary: >-
        Add an alarm on KafkaDataLogsDiskUsed above 85 percent for each broker, or enable storage
        autoscaling
      short: Add an alarm on `KafkaDataLogsDiskUsed > 85` for each broker
  fixed-size:
    pedantic: true
    escalate:
      - when: cluster.monitors_disk_usage
        severity: {production: low}
    message: Cluster {cluster.name} has no autoscaling policy that can expand its storage.
ko:
  title: MSK 브로커 스토리지가 자동으로 늘어나지 않습니다
  problems:
    disk-unwatched:
      title: MSK 브로커 디스크가 알람 없이 가득 찰 수 있습니다
      message: 클러스터 {cluster.name}에 디스크 사용량 알람이 없고 스토리지도 늘어나지 않습니다.
      fix:
        summary: 브로커마다 KafkaDataLogsDiskUsed 85% 초과 알람을 추가하거나 스토리지 자동 조정을 켭니다
        short: 브로커마다 `KafkaDataLogsDiskUsed > 85` 알람을 추가합니다
    fixed-size:
      message: 클러스터 {cluster.name}에 스토리지를 확장할 수 있는 자동 조정 정책이 없습니다.
  why: 디스크가 가득 차면 브로커가 멈춥니다. 디스크는 보통 같은 속도로 차므로 모든 브로커가 거의 동시에 멈춥니다.
  fix:
    summary: >-
      최댓값이 현재 크기보다 큰 kafka:broker-storage:VolumeSize용 Application Auto Scaling target 리소스와 KafkaBrokerStorageUtilization을
      추적하는 policy 리소스를 추가합니다
    short: &ko-short "`kafka:broker-storage:VolumeSize`에 Application Auto Scaling 대상과 정책을 추가합니다"
    note: AWS는 목표 사용률로 50~60%를 권장합니다. 스토리지는 6시간에 한 번까지 늘어나고 줄어들지 않으므로 최댓값이 비용의 상한이 됩니다.
    platforms:
      terraform-module:
        summary: 모듈의 스토리지 자동 조정을 켜고 최댓값을 현재 크기보다 크게 설정합니다
        short:
          - 모듈의 자동 조정을 켜고 {assignment} 설정을 적용합니다
      terraform:
        summary: >-
          최댓값이 현재 크기보다 큰 kafka:broker-storage:VolumeSize용 aws_appautoscaling_target 리소스와
          KafkaBrokerStorageUtilization을 추적하는 aws_appautoscaling_policy 리소스를 추가합니다
        short: *ko-short
      cloudformation:
        summary: >-
          최댓값이 현재 크기보다 큰 kafka:broker-storage:VolumeSize용
          AWS::ApplicationAutoScaling::ScalableTarget 리소스와 KafkaBrokerStorageUtilization을 추적하는
          ScalingPolicy 리소스를 추가합니다
        short: *ko-short
examples:
  - bad: main.tf
    text: |
      # finding: fixed-size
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
        # finding: fixed-size
        max_capacity       = 1000
      }
  - good: main.tf
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        kafka_version          = "3.9.x"
        storage_mode           = "TIERED"
        broker_node_group_info {
          instance_type   = "kafka.m7g.large"
          client_subnets  = ["subnet-1", "subnet-2", "subnet-3"]
          security_groups = ["sg-1"]
          storage_info {
            ebs_storage_info { volume_size = 1000 }
          }
        }
        lifecycle {
          ignore_changes = [broker_node_group_info[0].storage_info[0].ebs_storage_info[0].volume_size]
        }
      }
      resource "aws_appautoscaling_target" "msk" {
        service_namespace  = "kafka"
        scalable_dimension = "kafka:broker-storage:VolumeSize"
        resource_id        = aws_msk_cluster.this.arn
        min_capacity       = 1
        max_capacity       = 4000
      }
      resource "aws_appautoscaling_policy" "msk" {
        name               = "broker-storage"
        policy_type        = "TargetTrackingScaling"
        service_namespace  = "kafka"
        scalable_dimension = "kafka:broker-storage:VolumeSize"
        resource_id        = aws_appautoscaling_target.msk.resource_id
        target_tracking_scaling_policy_configuration {
          target_value     = 60
          disable_scale_in = true
          predefined_metric_specification {
            predefined_metric_type = "KafkaBrokerStorageUtilization"
          }
        }
      }
  - bad: main.tf
    name: A target without a policy only sets limits
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
      }
      # finding: fixed-size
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
          Properties: {ClusterName: orders, NumberOfBrokerNodes: 3, StorageMode: TIERED}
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
  - bad: main.tf
    name: The alarms watch only the root volume
    text: |
      # finding: disk-unwatched
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
      }
      resource "aws_cloudwatch_metric_alarm" "root" {
        namespace   = "AWS/Kafka"
        metric_name = "RootDiskUsed"
        dimensions  = { "Cluster Name" = "orders", "Broker ID" = "1" }
      }
  - bad: main.tf
    name: An alarm watches the disk
    text: |
      # finding: fixed-size
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
      }
      resource "aws_cloudwatch_metric_alarm" "disk" {
        namespace   = "AWS/Kafka"
        metric_name = "KafkaDataLogsDiskUsed"
        dimensions  = { "Cluster Name" = "orders", "Broker ID" = "1" }
      }
