id: managed-cluster-update
title: Managed service rejects the update
impact: outage
severity: {production: high, test: medium, development: "off"}
for: transition
check: changes.resources.managed_update
effect: refused
references: [https://docs.aws.amazon.com/msk/latest/developerguide/version-upgrades.html]
why: The service does not support this step on an existing cluster, so the deployment fails.
outcome: fails to change {item}
fix: Keep the current value, or create a second cluster and migrate to it.
problems:
  rejected:
    possible: is_possible
    message: "{item} changes from {before} to {after}."
  volume-shrunk:
    title: MSK volumes cannot shrink
    possible: is_possible
    message: The brokers' volumes change from {before} GiB to {after} GiB.
    why: MSK can enlarge volumes, but cannot shrink them.
    outcome: fails to shrink the volumes
  brokers-removed:
    title: MSK removes only empty brokers
    possible: is_possible
    message: "{item} changes from {before} to {after}."
    why: MSK rejects the update while the brokers to remove hold partitions.
    outcome: fails to remove brokers that hold partitions
    fix: First move all partitions off the same number of brokers in each zone.
  revision-pinned:
    title: Pinned revision ignores the configuration change
    message: The configuration changes {keys}, but the cluster stays on revision {revision}.
    why: The edit creates a new revision of the MSK configuration, which the brokers do not use.
    outcome: ignores the edit and stays on revision {revision}
    fix: Raise the revision in the same change, or refer to the configuration's latest revision.
  configuration-replaced:
    title: MSK configuration in use cannot be replaced
    possible: is_possible
    message: The new value of {argument} replaces the MSK configuration while the cluster uses it.
    why: MSK neither deletes a configuration that a cluster uses, nor creates a second one with its name.
    outcome: fails to replace the configuration
    fix: >-
      Add a configuration with a new name, and delete the old one in a later change. Or rename it
      with Terraform's `create_before_destroy`.
  access-closed:
    title: Change closes an endpoint that clients use
    effect: stops-clients
    possible: is_possible
    message: "{item} changes from {before} to {after}."
    why: Clients that use the former endpoint or authentication method can no longer connect.
    outcome: disconnects clients that need {item}={before}
    fix: Enable the new access method beside the old one, move all clients, and then disable the old one.
  volume-grown:
    title: Larger MSK volumes are permanent
    impact: upkeep
    severity: {production: low, test: low, development: low}
    effect: irreversible
    message: The brokers' volumes change from {before} GiB to {after} GiB.
    why: MSK can enlarge volumes, but cannot shrink them.
    outcome: enlarges the volumes to {after} GiB
    fix: Check the size and its cost before you deploy.
  permanent:
    title: Update of the managed cluster cannot be undone
    impact: upkeep
    severity: {production: low, test: low, development: low}
    effect: irreversible
    message: "{item} changes from {before} to {after}."
    why: Returning to the former value requires a new cluster.
    outcome: changes {item} to {after}
    fix: Try the update on a test cluster first.
  restart:
    title: Managed service restarts the brokers
    impact: upkeep
    severity: {production: low, test: low, development: low}
    effect: restarts
    message: The change to {causes} restarts the brokers one at a time.
    why: Partitions without a spare in-sync replica are unavailable while their broker restarts.
    outcome: restarts {count} {broker|brokers}
    fix: Deploy when no partition is under-replicated.
ko:
  title: 관리형 서비스가 업데이트를 거부합니다
  why: 기존 클러스터에서 지원되지 않는 변경이므로 배포가 실패합니다.
  outcome: "{item} 변경 실패"
  fix: 현재 값을 유지하거나 새 클러스터를 만들어 이전합니다.
  problems:
    rejected:
      message: "{item} 값이 기존 값({before})에서 새 값({after})으로 바뀝니다."
    volume-shrunk:
      title: MSK 볼륨은 줄일 수 없습니다
      message: 브로커 볼륨이 {before} GiB에서 {after} GiB로 바뀝니다.
      why: MSK는 볼륨을 늘릴 수만 있고 줄일 수 없습니다.
      outcome: 볼륨 축소 실패
    brokers-removed:
      title: MSK는 빈 브로커만 제거합니다
      message: "{item} 값이 기존 값({before})에서 새 값({after})으로 바뀝니다."
      why: 제거할 브로커에 파티션이 있으면 MSK가 업데이트를 거부합니다.
      outcome: 파티션이 있는 브로커 제거 실패
      fix: 먼저 각 영역에서 같은 수의 브로커로부터 모든 파티션을 옮깁니다.
    revision-pinned:
      title: 고정된 리비전 때문에 구성 변경이 무시됩니다
      message: 구성에서 {keys} 설정이 바뀌지만 클러스터는 리비전 {revision}에 머뭅니다.
      why: 수정하면 MSK 구성의 새 리비전이 생기지만 브로커는 이를 사용하지 않습니다.
      outcome: 수정을 무시하고 리비전 {revision} 유지
      fix: 같은 변경에서 리비전을 올리거나 구성의 최신 리비전을 참조합니다.
    configuration-replaced:
      title: 사용 중인 MSK 구성은 교체할 수 없습니다
      message: "{argument} 변경으로 클러스터가 사용 중인 MSK 구성이 교체됩니다."
      why: MSK는 클러스터가 사용 중인 구성을 삭제하지 않고, 같은 이름의 구성도 만들지 않습니다.
      outcome: 구성 교체 실패
      fix: 새 이름의 구성을 추가하고 이전 구성은 이후 변경에서 삭제합니다. 또는 Terraform의 `create_before_destroy`를 설정하고 이름을 바꿉니다.
    access-closed:
      title: 클라이언트가 쓰는 엔드포인트가 닫힙니다
      message: "{item} 값이 기존 값({before})에서 새 값({after})으로 바뀝니다."
      why: 기존 엔드포인트나 인증 방식을 쓰는 클라이언트는 더 이상 연결할 수 없습니다.
      outcome: "{item}={before} 설정이 필요한 클라이언트 연결 끊김"
      fix: 기존 방식과 새 접속 방식을 함께 켜고 모든 클라이언트를 옮긴 뒤 기존 방식을 끕니다.
    volume-grown:
      title: 늘린 MSK 볼륨은 되돌릴 수 없습니다
      message: 브로커 볼륨이 {before} GiB에서 {after} GiB로 바뀝니다.
      why: MSK는 볼륨을 늘릴 수만 있고 줄일 수 없습니다.
      outcome: 볼륨을 {after} GiB로 확장
      fix: 배포하기 전에 크기와 비용을 확인합니다.
    permanent:
      title: 관리형 클러스터 업데이트를 되돌릴 수 없습니다
      message: "{item} 값이 기존 값({before})에서 새 값({after})으로 바뀝니다."
      why: 이전 값으로 돌아가려면 새 클러스터가 필요합니다.
      outcome: "{item} 변경({after})"
      fix: 먼저 테스트 클러스터에서 업데이트해 봅니다.
    restart:
      title: 관리형 서비스가 브로커를 재시작합니다
      message: "{causes} 변경으로 브로커가 한 대씩 재시작됩니다."
      why: 여분의 동기화 복제본이 없는 파티션은 브로커가 재시작되는 동안 사용할 수 없습니다.
      outcome: 브로커 재시작({count})
      fix: 복제 지연 파티션이 없을 때 배포합니다.
examples:
  - bad: main.tf
    name: from M5 to T3 brokers
    files:
      before/main.tf: |
        resource "aws_msk_cluster" "orders" {
          cluster_name = "orders"
          broker_node_group_info { instance_type = "kafka.m5.large" }
        }
      main.tf: |
        resource "aws_msk_cluster" "orders" {
          cluster_name = "orders"
          # finding: rejected
          broker_node_group_info { instance_type = "kafka.t3.small" }
        }
  - bad: main.tf
    name: from ZooKeeper to KRaft on 3.9
    files:
      before/main.tf: |
        resource "aws_msk_cluster" "orders" {
          cluster_name = "orders"
          kafka_version = "3.9.x"
        }
      main.tf: |
        resource "aws_msk_cluster" "orders" {
          cluster_name = "orders"
          # finding: permanent
          # finding: restart
          kafka_version = "3.9.x.kraft"
        }
  - bad: main.tf
    name: smaller volumes
    files:
      before/main.tf: |
        resource "aws_msk_cluster" "orders" {
          cluster_name = "orders"
          broker_node_group_info {
            storage_info {
              ebs_storage_info { volume_size = 500 }
            }
          }
        }
      main.tf: |
        resource "aws_msk_cluster" "orders" {
          cluster_name = "orders"
          broker_node_group_info {
            storage_info {
              # finding: volume-shrunk
              ebs_storage_info { volume_size = 100 }
            }
          }
        }
  - bad: main.tf
    name: larger volumes
    files:
      before/main.tf: |
        resource "aws_msk_cluster" "orders" {
          cluster_name = "orders"
          broker_node_group_info {
            storage_info {
              ebs_storage_info { volume_size = 500 }
            }
          }
        }
      main.tf: |
        resource "aws_msk_cluster" "orders" {
          cluster_name = "orders"
          broker_node_group_info {
            storage_info {
              # finding: volume-grown
              ebs_storage_info { volume_size = 900 }
            }
          }
        }
  - bad: main.tf
    name: fewer brokers
    files:
      before/main.tf: |
        resource "aws_msk_cluster" "orders" {
          cluster_name = "orders"
          number_of_broker_nodes = 6
        }
      main.tf: |
        resource "aws_msk_cluster" "orders" {
          cluster_name = "orders"
          # finding: brokers-removed
          number_of_broker_nodes = 3
        }
  - good: main.tf
    name: more brokers
    files:
      before/main.tf: |
        resource "aws_msk_cluster" "orders" {
          cluster_name = "orders"
          number_of_broker_nodes = 3
        }
      main.tf: |
        resource "aws_msk_cluster" "orders" {
          cluster_name = "orders"
          number_of_broker_nodes = 6
        }
  - bad: main.tf
    name: a configuration for another version
    files:
      before/main.tf: |
        resource "aws_msk_cluster" "orders" {
          cluster_name = "orders"
          configuration_info { arn = aws_msk_configuration.orders.arn }
        }
        resource "aws_msk_configuration" "orders" {
          name = "orders"
          kafka_versions = ["3.6.0"]
        }
      main.tf: |
        resource "aws_msk_cluster" "orders" {
          cluster_name = "orders"
          configuration_info { arn = aws_msk_configuration.orders.arn }
        }
        resource "aws_msk_configuration" "orders" {
          name = "orders"
          # finding: configuration-replaced
          kafka_versions = ["3.8.x"]
        }
  - good: main.tf
    name: a renamed configuration for another version
    files:
      before/main.tf: |
        resource "aws_msk_cluster" "orders" {
          cluster_name = "orders"
          configuration_info { arn = aws_msk_configuration.orders.arn }
        }
        resource "aws_msk_configuration" "orders" {
          name = "orders"
          kafka_versions = ["3.6.0"]
        }
      main.tf: |
        resource "aws_msk_cluster" "orders" {
          cluster_name = "orders"
          configuration_info { arn = aws_msk_configuration.orders.arn }
        }
        resource "aws_msk_configuration" "orders" {
          name = "orders-38"
          lifecycle { create_before_destroy = true }
          kafka_versions = ["3.8.x"]
        }
  - bad: main.tf
    name: a pinned revision
    files:
      before/main.tf: |
        resource "aws_msk_cluster" "orders" {
          cluster_name = "orders"
          configuration_info {
            arn      = aws_msk_configuration.orders.arn
            revision = 4
          }
        }
        resource "aws_msk_configuration" "orders" {
          server_properties = "log.retention.hours=72"
        }
      main.tf: |
        resource "aws_msk_cluster" "orders" {
          cluster_name = "orders"
          configuration_info {
            arn      = aws_msk_configuration.orders.arn
            revision = 4
          }
        }
        resource "aws_msk_configuration" "orders" {
          # finding: revision-pinned
          server_properties = "log.retention.hours=24"
        }
  - bad: main.tf
    name: the latest revision
    files:
      before/main.tf: |
        resource "aws_msk_cluster" "orders" {
          cluster_name = "orders"
          configuration_info {
            arn      = aws_msk_configuration.orders.arn
            revision = aws_msk_configuration.orders.latest_revision
          }
        }
        resource "aws_msk_configuration" "orders" {
          server_properties = "log.retention.hours=72"
        }
      main.tf: |
        resource "aws_msk_cluster" "orders" {
          cluster_name = "orders"
          configuration_info {
            arn      = aws_msk_configuration.orders.arn
            revision = aws_msk_configuration.orders.latest_revision
          }
        }
        resource "aws_msk_configuration" "orders" {
          # finding: restart
          server_properties = "log.retention.hours=96"
        }
  - bad: main.tf
    name: SASL is disabled
    files:
      before/main.tf: |
        resource "aiven_kafka" "orders" {
          kafka_user_config {
            kafka_authentication_methods { sasl = true }
          }
        }
      main.tf: |
        resource "aiven_kafka" "orders" {
          kafka_user_config {
            # finding: access-closed
            kafka_authentication_methods { sasl = false }
          }
        }
  - bad: main.tf
    name: from Basic to Standard
    files:
      before/main.tf: |
        resource "confluent_kafka_cluster" "orders" {
          basic {}
        }
      main.tf: |
        resource "confluent_kafka_cluster" "orders" {
          # finding: permanent
          standard {}
        }
  - good: main.tf
    name: a synonym for the availability
    files:
      before/main.tf: |
        resource "confluent_kafka_cluster" "orders" {
          availability = "MULTI_ZONE"
        }
      main.tf: |
        resource "confluent_kafka_cluster" "orders" {
          availability = "HIGH"
        }
