id: msk-burstable-instance
title: MSK brokers use burstable instances
impact: outage
severity: {production: medium, test: off, development: off}
pedantic: true
for: cluster
when: cluster.is_msk
require: "!cluster.is_burstable"
message: Cluster {cluster.name} runs on burstable {cluster.managed.tier} instances.
guide: "7"
references:
  - https://docs.aws.amazon.com/msk/latest/developerguide/broker-instance-sizes.html
  - https://docs.aws.amazon.com/msk/latest/developerguide/bestpractices.html
  - https://docs.aws.amazon.com/msk/latest/developerguide/limits.html
why: >-
  Under sustained load, brokers run out of CPU credits and drop out of the in-sync replicas. They
  also accept only 4 new IAM connections per second, so clients that reconnect together are throttled.
fix:
  summary: Use an instance type without CPU credits, such as `kafka.m5.large`
  argument:
    broker_node_group_info.instance_type: kafka.m5.large
  unsafe: true
  note: >-
    MSK resizes one broker at a time while the cluster runs. The new type costs more, and a cluster
    cannot return to a T3 instance. From Kafka 3.3.2, kafka.m7g.large is a cheaper alternative.
ko:
  title: MSK 브로커가 버스트형 인스턴스를 사용합니다
  message: 클러스터 {cluster.name}의 브로커가 버스트형 {cluster.managed.tier} 인스턴스에서 실행됩니다.
  why: 부하가 계속되면 브로커의 CPU 크레딧이 소진되어 ISR에서 빠집니다. 새 IAM 연결도 초당 4개만 받으므로 한꺼번에 재연결하는 클라이언트가 제한됩니다.
  fix:
    summary: "`kafka.m5.large`처럼 CPU 크레딧이 없는 인스턴스 유형을 사용합니다"
    note: >-
      MSK는 운영 중에 브로커를 한 대씩 변경합니다. 비용이 늘어나며 T3 인스턴스로 되돌릴 수 없습니다. Kafka 3.3.2부터는 더 저렴한 kafka.m7g.large도
      사용할 수 있습니다.
examples:
  - bad: main.tf
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        broker_node_group_info {
          # finding:
          instance_type = "kafka.t3.small"
        }
      }
  - good: main.tf
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        storage_mode           = "TIERED"
        broker_node_group_info {
          instance_type = "kafka.m7g.large"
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
  - good: main.tf
    name: a small cluster is normal for tests
    environment: test
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        broker_node_group_info {
          instance_type = "kafka.t3.small"
        }
      }
  - undecided: main.tf
    text: |
      variable "instance_type" {}
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        broker_node_group_info {
          instance_type = var.instance_type
        }
      }
