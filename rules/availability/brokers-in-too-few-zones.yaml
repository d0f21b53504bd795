id: brokers-in-too-few-zones
title: Brokers are in fewer than three zones
impact: outage
severity: {production: high, test: medium, development: low}
escalate:
  - when: cluster.zone_count == 2
    severity: {test: low}
for: cluster
when: size(cluster.brokers) > 0 && !cluster.is_on_one_machine && !cluster.spreads_itself && !cluster.has_one_broker
require: cluster.zone_count >= 3 || (cluster.zone_count == 2 && cluster.two_zones_suffice)
message: The brokers are in {cluster.zone_count} {zone|zones}{+defaults}, but need 3.
waits-for:
  rule: broker-count-below-three
  step: 3
  when: cluster.shown_broker_count < 3
  resolved-when: cluster.platform == "msk"
guide: "4"
references:
  - https://kafka.apache.org/documentation/#basic_ops_racks
peers: [axonops/infra.rack.spread]
why: >-
  A cluster in one zone fails with that zone. With three replicas in two zones, a zone outage leaves
  some partitions with one replica, and min.insync.replicas=2 blocks acks=all writes to them.
fix:
  summary: Run the same number of brokers in each of three zones, and set broker.rack to the zone
  short: Spread the brokers evenly over 3 zones, with the zone as `broker.rack`
  note:
    - Existing replicas stay where they are until you move them with kafka-reassign-partitions.
  platforms:
    confluent-cloud:
      summary:
        - when: is_known(cluster.managed.tier) && cluster.managed.tier == "basic"
          text: >-
            Migrate to a new Standard cluster with availability `{cluster.multi_zone_availability}`
        - when: is_known(cluster.managed.tier) && cluster.managed.tier == "dedicated"
          text: Migrate to a new cluster with availability `MULTI_ZONE` and at least 2 CKUs
        - Migrate to a new cluster with availability `{cluster.multi_zone_availability}`
      note:
        - >-
          Add it as a second resource, copy the topics, and move the clients. Changing availability
          in place replaces the cluster and deletes its data, so do that only if it has none.
    msk, aiven:
      summary: Create a new cluster in three zones, and migrate data and clients to it
      note:
        - Do not change the zones in place, which can replace the cluster and delete its data.
    strimzi: >-
      Spread the pods over three zones with `topologySpreadConstraints`, and set `spec.kafka.rack`
ko:
  title: 브로커가 세 개 미만의 영역에 있습니다
  message: 가용 영역이 {cluster.zone_count}곳{+defaults}뿐이며 3곳이 필요합니다.
  why: >-
    한 영역에만 있는 클러스터는 그 영역과 함께 중단됩니다. 복제본 셋이 두 영역에 있으면 영역 장애 시 일부 파티션에 복제본이
    하나만 남아 min.insync.replicas=2에서 acks=all 쓰기가 멈춥니다.
  fix:
    summary: 세 영역에서 같은 수의 브로커를 실행하고 broker.rack을 해당 영역으로 설정합니다
    short: 브로커를 가용 영역 3곳에 고르게 두고 `broker.rack`을 설정합니다
    note:
      - 기존 복제본은 kafka-reassign-partitions로 옮기기 전까지 그대로 남습니다.
    platforms:
      confluent-cloud:
        summary:
          - 가용성이 `{cluster.multi_zone_availability}`인 새 Standard 클러스터로 이전합니다
          - 가용성이 `MULTI_ZONE`이고 CKU가 2개 이상인 새 클러스터로 이전합니다
          - 가용성이 `{cluster.multi_zone_availability}`인 새 클러스터로 이전합니다
        note:
          - >-
            새 클러스터를 별도 리소스로 추가하고 토픽을 복사한 뒤 클라이언트를 옮깁니다. availability를 직접
            바꾸면 클러스터가 교체되어 데이터가 삭제되므로 데이터가 없을 때만 바꾸십시오.
      msk, aiven:
        summary: 가용 영역 3곳에 새 클러스터를 만들고 데이터와 클라이언트를 옮깁니다
        note:
          - 기존 클러스터의 영역을 직접 바꾸지 마십시오. 클러스터가 교체되어 데이터가 삭제될 수 있습니다.
      strimzi: >-
        `topologySpreadConstraints`로 파드를 세 영역에 분산하고 `spec.kafka.rack`을 설정합니다
examples:
  - bad: files
    name: three brokers, two zones
    files:
      kafka-1/server.properties: |
        process.roles=broker,controller
        node.id=1
        controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093
        # finding:
        broker.rack=eu-west-1a
      kafka-2/server.properties: |
        process.roles=broker,controller
        node.id=2
        controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093
        broker.rack=eu-west-1b
      kafka-3/server.properties: |
        process.roles=broker,controller
        node.id=3
        controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093
        broker.rack=eu-west-1b
  - good: files
    name: one broker in each of three zones
    files:
      kafka-1/server.properties: |
        process.roles=broker,controller
        node.id=1
        controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093
        broker.rack=eu-west-1a
        default.replication.factor=3
        min.insync.replicas=2
      kafka-2/server.properties: |
        process.roles=broker,controller
        node.id=2
        controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093
        broker.rack=eu-west-1b
        default.replication.factor=3
        min.insync.replicas=2
      kafka-3/server.properties: |
        process.roles=broker,controller
        node.id=3
        controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093
        broker.rack=eu-west-1c
        default.replication.factor=3
        min.insync.replicas=2
  - undecided: server.properties
    name: one file describes one broker in one zone
    text: |
      broker.id=1
      broker.rack=eu-west-1a
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
  - bad: main.tf
    name: MSK over two subnets
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 4
        broker_node_group_info {
          # finding:
          client_subnets = ["subnet-1", "subnet-2"]
        }
      }
  - bad: main.tf
    name: the same subnet twice is one zone, even for two brokers
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 2
        broker_node_group_info {
          # finding: brokers-in-too-few-zones
          client_subnets = [aws_subnet.kafka.id, aws_subnet.kafka.id]
        }
      }
      resource "aws_subnet" "kafka" {
        cidr_block = "10.0.0.0/24"
      }
  - bad: main.tf
    name: two brokers in two zones
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 2
        broker_node_group_info {
          # finding:
          client_subnets = ["subnet-1", "subnet-2"]
        }
      }
  - bad: main.tf
    name: Confluent Cloud in a single zone
    text: |
      resource "confluent_kafka_cluster" "orders" {
        display_name = "orders"
        # finding:
        availability = "SINGLE_ZONE"
        standard {}
      }
  - good: main.tf
    name: MSK over three subnets with an unknown number of brokers
    text: |
      variable "brokers" {}
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = var.brokers
        broker_node_group_info {
          client_subnets = ["subnet-1", "subnet-2", "subnet-3"]
        }
      }
  - undecided: main.tf
    text: |
      variable "subnets" {}
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 6
        broker_node_group_info {
          client_subnets = var.subnets
        }
      }
