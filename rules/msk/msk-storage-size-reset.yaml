id: msk-storage-size-reset
title: Terraform undoes the growth of MSK storage
impact: broken
severity: {production: medium, test: medium, development: low}
for: cluster
when: has(cluster.managed)
require: "!has(cluster.managed.reset_size)"
message: "{cluster.name}: after autoscaling has enlarged the storage, terraform apply requests the original size again, and MSK refuses to shrink it"
references:
  - https://docs.aws.amazon.com/msk/latest/developerguide/msk-autoexpand.html
  - https://developer.hashicorp.com/terraform/language/meta-arguments/lifecycle#ignore_changes
why: |
  MSK storage can only grow. Once autoscaling has enlarged it, volume_size in the configuration is
  smaller than the real size, and every later terraform apply fails, whatever else it was to change.
fix:
  summary: Ignore changes of volume_size in a lifecycle block of the cluster
  effect: now
  by-hand: a lifecycle block may not be written by a module's caller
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
        policy_type        = "TargetTrackingScaling"
        service_namespace  = "kafka"
        scalable_dimension = "kafka:broker-storage:VolumeSize"
        resource_id        = aws_appautoscaling_target.msk.resource_id
      }
  - good: main.tf
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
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
        policy_type        = "TargetTrackingScaling"
        service_namespace  = "kafka"
        scalable_dimension = "kafka:broker-storage:VolumeSize"
        resource_id        = aws_appautoscaling_target.msk.resource_id
      }
