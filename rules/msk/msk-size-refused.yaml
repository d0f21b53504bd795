id: msk-size-refused
title: MSK does not offer this version, storage or instance type
impact: broken
severity: {production: critical, test: critical, development: critical}
about-files: true
for: cluster
when: cluster.platform == "msk"
check: msk.offering
references:
  - https://docs.aws.amazon.com/msk/latest/developerguide/msk-provision-throughput.html
  - https://docs.aws.amazon.com/msk/latest/developerguide/msk-tiered-storage.html
  - https://docs.aws.amazon.com/msk/latest/developerguide/limits.html
  - https://docs.aws.amazon.com/msk/latest/developerguide/supported-kafka-versions.html
why: >-
  MSK rejects the cluster during the deployment, often after other resources have already been changed.
problems:
  instance-type-unknown:
    title: MSK has no such instance type
    message: Cluster {cluster.name} uses the instance type "{instance}", which MSK does not offer.
    fix: Use an MSK instance type with its prefix, such as `kafka.m5.large` or `express.m7g.large`.
  version-unknown:
    title: MSK has no such Kafka version
    message: Cluster {cluster.name} uses Kafka {version}, which MSK does not offer.
    fix: Use a version that MSK supports; the nearest is {nearest}.
  volume-size-invalid:
    title: Volume size is outside the limits of MSK
    message: Cluster {cluster.name} requests volumes of {gibibytes} GiB.
    fix: Set the volume size to between 1 and 16,384 GiB.
  throughput-unsupported:
    title: Instance type has no provisioned throughput
    message: Cluster {cluster.name} provisions storage throughput, which {instance} does not support.
    fix: Disable provisioned throughput, or use at least `kafka.m5.4xlarge` or `kafka.m7g.2xlarge`.
  tiered-storage-instance:
    title: Instance type has no tiered storage
    message: Cluster {cluster.name} uses tiered storage, which {instance} does not support.
    fix: Use `kafka.m5.large` or larger, or the storage mode `LOCAL`.
  tiered-storage-version:
    title: Kafka version has no tiered storage on MSK
    message: Cluster {cluster.name} uses tiered storage, which MSK does not support for Kafka {version}.
    fix: Use a supported version ({cluster.offered_versions}), or the storage mode `LOCAL`.
ko:
  title: MSK가 제공하지 않는 버전, 스토리지 또는 인스턴스 유형입니다
  why: 배포 도중에 MSK가 클러스터를 거부합니다. 이때 다른 리소스는 이미 변경된 경우가 많습니다.
  problems:
    instance-type-unknown:
      title: MSK에 없는 인스턴스 유형입니다
      message: 클러스터 {cluster.name}의 인스턴스 유형({instance})은 MSK에서 제공하지 않습니다.
      fix: "`kafka.m5.large`나 `express.m7g.large`처럼 접두사가 있는 MSK 인스턴스 유형을 사용합니다."
    version-unknown:
      title: MSK에 없는 Kafka 버전입니다
      message: 클러스터 {cluster.name}의 Kafka 버전({version})은 MSK에서 제공하지 않습니다.
      fix: MSK가 지원하는 버전을 사용합니다. 가장 가까운 버전은 {nearest}입니다.
    volume-size-invalid:
      title: 볼륨 크기가 MSK의 허용 범위를 벗어납니다
      message: 클러스터 {cluster.name}에서 {gibibytes} GiB 볼륨을 요청합니다.
      fix: 볼륨 크기를 1~16,384 GiB로 설정합니다.
    throughput-unsupported:
      title: 프로비저닝된 처리량을 지원하지 않는 인스턴스 유형입니다
      message: 클러스터 {cluster.name}의 스토리지 처리량 프로비저닝은 {instance}에서 지원되지 않습니다.
      fix: 프로비저닝된 처리량을 끄거나 `kafka.m5.4xlarge` 또는 `kafka.m7g.2xlarge` 이상을 사용합니다.
    tiered-storage-instance:
      title: 계층형 스토리지를 지원하지 않는 인스턴스 유형입니다
      message: 클러스터 {cluster.name}의 계층형 스토리지는 {instance}에서 지원되지 않습니다.
      fix: "`kafka.m5.large` 이상이나 `LOCAL` 스토리지 모드를 사용합니다."
    tiered-storage-version:
      title: MSK에서 계층형 스토리지를 지원하지 않는 Kafka 버전입니다
      message: 클러스터 {cluster.name}의 계층형 스토리지는 MSK의 Kafka {version}에서 지원되지 않습니다.
      fix: 지원되는 버전({cluster.offered_versions})이나 `LOCAL` 스토리지 모드를 사용합니다.
examples:
  - bad: main.tf
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        kafka_version          = "3.9.x"
        number_of_broker_nodes = 3
        broker_node_group_info {
          # finding: instance-type-unknown
          instance_type   = "m5.large"
          client_subnets  = ["subnet-1", "subnet-2", "subnet-3"]
          security_groups = ["sg-1"]
        }
      }
  - bad: main.tf
    name: throughput for brokers that are too small
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        kafka_version          = "3.9.x"
        number_of_broker_nodes = 3
        broker_node_group_info {
          instance_type   = "kafka.m5.large"
          client_subnets  = ["subnet-1", "subnet-2", "subnet-3"]
          security_groups = ["sg-1"]
          storage_info {
            ebs_storage_info {
              volume_size = 1000
              provisioned_throughput {
                # finding: throughput-unsupported
                enabled           = true
                volume_throughput = 250
              }
            }
          }
        }
      }
  - bad: main.tf
    name: a version without tiered storage
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        kafka_version          = "3.5.1"
        number_of_broker_nodes = 3
        # finding: tiered-storage-version
        storage_mode           = "TIERED"
        broker_node_group_info {
          instance_type   = "kafka.m5.large"
          client_subnets  = ["subnet-1", "subnet-2", "subnet-3"]
          security_groups = ["sg-1"]
        }
      }
  - bad: main.tf
    name: a patch release that MSK does not number
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        # finding: version-unknown
        kafka_version          = "3.8.0"
        number_of_broker_nodes = 3
        broker_node_group_info {
          instance_type   = "kafka.m7g.large"
          client_subnets  = ["subnet-1", "subnet-2", "subnet-3"]
          security_groups = ["sg-1"]
        }
      }
  - bad: main.tf
    name: too much storage for small brokers
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        # finding: tiered-storage-instance
        storage_mode           = "TIERED"
        broker_node_group_info {
          instance_type = "kafka.t3.small"
          storage_info {
            # finding: volume-size-invalid
            ebs_storage_info { volume_size = 20000 }
          }
        }
      }
  - good: main.tf
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        kafka_version          = "3.9.x"
        number_of_broker_nodes = 3
        storage_mode           = "TIERED"
        broker_node_group_info {
          instance_type   = "kafka.m7g.2xlarge"
          client_subnets  = ["subnet-1", "subnet-2", "subnet-3"]
          security_groups = ["sg-1"]
          storage_info {
            ebs_storage_info {
              volume_size = 1000
              provisioned_throughput {
                enabled           = true
                volume_throughput = 250
              }
            }
          }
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
