id: msk-storage-size-reset
title: Terraform tries to undo MSK storage autoscaling
impact: broken
severity: {production: medium, test: medium, development: low}
for: cluster
when: >-
  cluster.is_msk && is_known(cluster.managed.storage_autoscaling)
  && cluster.managed.storage_autoscaling && cluster.managed.enforces_storage_size
require: "!has(cluster.managed.storage_size)"
message: Cluster {cluster.name} has storage autoscaling, but volume_size is not in ignore_changes.
references:
  - https://docs.aws.amazon.com/msk/latest/developerguide/msk-autoexpand.html
  - https://developer.hashicorp.com/terraform/language/meta-arguments/lifecycle#ignore_changes
why: >-
  MSK storage cannot shrink. Once autoscaling has expanded it, every terraform apply requests the
  original size and fails.
fix:
  summary: Ignore changes to `volume_size` in the cluster resource
  code: |
    lifecycle {
      ignore_changes = [broker_node_group_info[0].storage_info[0].ebs_storage_info[0].volume_size]
    }
ko:
  title: Terraform이 MSK 스토리지 자동 확장을 되돌리려 합니다
  message: 클러스터 {cluster.name}에 스토리지 자동 조정이 있지만 ignore_changes에 volume_size가 없습니다.
  why: MSK 스토리지는 줄일 수 없습니다. 자동 확장된 뒤에는 terraform apply가 매번 원래 크기를 요청하여 실패합니다.
  fix: 클러스터 리소스에서 `volume_size` 변경을 무시합니다
examples:
  - bad: main.tf
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        broker_node_group_info {
          storage_info {
            ebs_storage_info {
              # finding:
              volume_size = 1000
            }
          }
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
  - good: main.tf
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        storage_mode           = "TIERED"
        broker_node_group_info {
          storage_info {
            ebs_storage_info {
              volume_size = 1000
            }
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
