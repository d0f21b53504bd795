id: broker-count-below-three
title: Cluster has fewer than three brokers
impact: outage
severity: {production: high, test: medium, development: low}
escalate:
  - when: cluster.shown_broker_count == 1
    severity: {production: critical}
for: cluster
when: size(cluster.brokers) > 0 && !cluster.sizes_itself
require: cluster.proven_broker_count >= 3
message: The cluster has {cluster.shown_broker_count} {broker|brokers}{+defaults}, but needs 3.
guide: "8"
references:
  - https://kafka.apache.org/documentation/#replication
peers: [axonops/infra.broker_count.below_three, kube-linter/minimum-three-replicas]
why: >-
  With one broker, every restart is an outage and a lost disk loses all records. With two, losing
  one leaves a single copy, and min.insync.replicas=2 then blocks acks=all writes.
fix:
  summary: Run at least three brokers, each in a different zone
  note:
    - &replicas >-
      Then give existing topics three replicas with kafka-reassign-partitions. Raise
      min.insync.replicas to 2 only when the new replicas are in sync, or acks=all writes can fail
      during the copy.
    - when: cluster.has_kraft_nodes && cluster.platform in ["compose", "swarm", "kubernetes", "vm"]
      text: &voters >-
        On a running cluster, give the new nodes only the broker role, or add them as voters with
        the steps of `kafkalint plan`. Two new, empty controllers in controller.quorum.voters could
        elect a leader without your topics.
  platforms:
    strimzi without-node-pools:
      summary: "Set `spec.kafka.replicas: 3` in the Kafka resource"
      # Without the key, because the location may be a value of the chart that renders the resource.
      short: Raise the number of brokers to 3
    strimzi:
      summary: >-
        Run three brokers by adding a KafkaNodePool with only the broker role, and do not resize
        pools with the controller role
      short: Run 3 brokers, by adding a KafkaNodePool with only the `broker` role
    cp-helm-charts:
      short: "Set `cp-kafka.brokers: 3`, and put each broker in a different zone"
      code: |
        cp-kafka:
          brokers: 3
    bitnami-kafka <24 zookeeper:
      short: "Set `replicaCount: 3`, and put each broker in a different zone"
      code: |
        replicaCount: 3
    bitnami-kafka <24:
      summary: Run three brokers in a new release, because replicaCount also changes the controllers
      short: "Set `replicaCount: 3`. That needs a new cluster."
      code: |
        replicaCount: 3
    bitnami-kafka:
      summary: >-
        Run three brokers, without raising replicaCount of controllers that already have data
      short: "Set `broker.replicaCount: 3`, and keep the number of controllers"
      code: |
        broker:
          replicaCount: 3
    cfk:
      summary: Run three brokers in the Kafka resource
      short: Raise the number of brokers to 3
      code: |
        spec:
          replicas: 3
    koperator: List three brokers under `spec.brokers`
    msk terraform:
      summary: Raise the number of brokers to a multiple of the number of subnets, at least 3
      short: &msk-short
        - text: Set {assignment} and use 3 subnets. Adding a subnet needs a new cluster.
          argument: {number_of_broker_nodes: 3}
        - &msk-plain Run 3 brokers in 3 subnets. Adding a subnet needs a new cluster.
    msk cloudformation:
      summary: Raise `NumberOfBrokerNodes` to a multiple of the number of subnets, at least 3
      short: *msk-short
    msk: *msk-plain
    swarm:
      summary: &hosts >-
        Run at least three brokers on different hosts, each with its own ID, advertised address and
        volume
      short: &hosts-short Run 3 brokers on different hosts
    compose:
      summary:
        - when: cluster.is_on_one_machine
          text: Move from Compose to Amazon MSK, Strimzi on Kubernetes, or VMs in three zones
        - *hosts
      short:
        - when: cluster.is_on_one_machine && cluster.shown_broker_count == 1
          text: >-
            Move to Amazon MSK, Strimzi, or VMs in three zones. To stay in Compose, which cannot
            meet `zones`, add 2 brokers.
        - when: cluster.is_on_one_machine && cluster.shown_broker_count == 2
          text: >-
            Move to Amazon MSK, Strimzi, or VMs in three zones. To stay in Compose, which cannot
            meet `zones`, add 1 broker.
        - *hosts-short
      note:
        - when: cluster.is_on_one_machine
          text: >-
            To stay in Compose, add brokers to this project. They share its host, so they cannot
            meet `zones`.
        - *replicas
        - when: cluster.has_kraft_nodes
          text: *voters
ko:
  title: 브로커가 세 대 미만입니다
  message: 브로커가 {cluster.shown_broker_count}대{+defaults}뿐이며 3대가 필요합니다.
  why: >-
    브로커가 한 대면 재시작할 때마다 중단되고 디스크 장애 시 모든 레코드를 잃습니다. 두 대면 한 대의 장애로 사본이 하나만
    남고 min.insync.replicas=2에서 acks=all 쓰기가 멈춥니다.
  fix:
    summary: 브로커를 세 대 이상, 서로 다른 영역에서 실행합니다
    note:
      - &ko-replicas >-
        그다음 kafka-reassign-partitions로 기존 토픽의 복제본을 셋으로 늘립니다. 복사 중 acks=all
        쓰기가 실패하지 않도록 min.insync.replicas는 새 복제본이 동기화된 뒤에만 2로 높이십시오.
      - &ko-voters 운영 중인 클러스터에서는 새 노드에 broker 역할만 지정하거나 `kafkalint plan`의 절차로 투표자에 추가합니다. controller.quorum.voters에 적은 비어 있는 새 컨트롤러 둘이 토픽이 없는 리더를 선출할 수 있습니다.
    platforms:
      strimzi without-node-pools:
        summary: "Kafka 리소스에 `spec.kafka.replicas: 3` 설정을 적용합니다"
        short: 브로커 수를 3으로 높입니다
      strimzi:
        summary: >-
          controller 역할의 풀은 그대로 두고 broker 역할만 있는 KafkaNodePool을 추가해 브로커 세 대를 실행합니다
        short: "`broker` 역할만 가진 KafkaNodePool을 추가해 브로커 3대를 실행합니다"
      bitnami-kafka <24 zookeeper:
        short: "`replicaCount: 3` 설정을 적용하고 브로커를 서로 다른 영역에 배치합니다"
      bitnami-kafka <24:
        summary: replicaCount는 컨트롤러 수도 바꾸므로 새 릴리스에서 브로커 세 대를 실행합니다
        short: "`replicaCount: 3` 설정을 적용합니다. 새 클러스터가 필요합니다."
      bitnami-kafka:
        summary: 데이터가 있는 컨트롤러의 replicaCount는 높이지 말고 브로커 세 대를 실행합니다
        short: "`broker.replicaCount: 3` 설정을 적용하고 컨트롤러 수는 유지합니다"
      cfk:
        summary: Kafka 리소스에서 브로커 세 대를 실행합니다
        short: 브로커 수를 3으로 높입니다
      koperator: "`spec.brokers`에 브로커 세 대를 적습니다"
      msk terraform:
        summary: 브로커 수를 3 이상인 서브넷 수의 배수로 높입니다
        short: &ko-msk-short
          - >-
            {assignment} 설정을 적용하고 서브넷 3개를 사용합니다. 서브넷을 추가하려면 새 클러스터가
            필요합니다.
          - &ko-msk-plain 서브넷 3개에서 브로커 3대를 실행합니다. 서브넷을 추가하려면 새 클러스터가 필요합니다.
      msk cloudformation:
        summary: "`NumberOfBrokerNodes`를 3 이상인 서브넷 수의 배수로 높입니다"
        short: *ko-msk-short
      msk: *ko-msk-plain
      swarm:
        summary: &ko-hosts 브로커 세 대 이상을 서로 다른 호스트에서 각자의 ID, 광고 주소, 볼륨으로 실행합니다
        short: &ko-hosts-short 브로커 3대를 서로 다른 호스트에서 실행합니다
      compose:
        summary:
          - Compose에서 Amazon MSK, Kubernetes의 Strimzi 또는 세 영역의 VM으로 이전합니다
          - *ko-hosts
        short:
          - >-
            Amazon MSK, Strimzi 또는 가용 영역 3곳의 VM으로 이전합니다. Compose를 계속 쓰려면 브로커
            2대를 추가하되, `zones`는 충족할 수 없습니다.
          - >-
            Amazon MSK, Strimzi 또는 가용 영역 3곳의 VM으로 이전합니다. Compose를 계속 쓰려면 브로커
            1대를 추가하되, `zones`는 충족할 수 없습니다.
          - *ko-hosts-short
        note:
          - Compose를 계속 쓰려면 이 프로젝트에 브로커를 추가합니다. 같은 호스트에서 실행되므로 `zones`는 충족할 수 없습니다.
          - *ko-replicas
          - *ko-voters
      cp-helm-charts:
        short: "`cp-kafka.brokers: 3` 설정을 적용하고 브로커를 서로 다른 영역에 배치합니다"
examples:
  - bad: compose
    name: one broker
    text: |
      services:
        # finding:
        kafka:
          image: apache/kafka:4.1.1
          environment:
            KAFKA_PROCESS_ROLES: broker,controller
            KAFKA_NODE_ID: 1
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
            KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
  - bad: server.properties
    name: a combined node whose only voter is on localhost
    text: |
      # finding:
      process.roles=broker,controller
      node.id=1
      controller.quorum.voters=1@localhost:9093
      listeners=PLAINTEXT://:9092,CONTROLLER://:9093
      controller.listener.names=CONTROLLER
  - undecided: server.properties
    name: one file describes one broker, and there may be more
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
  - bad: main.tf
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        # finding:
        number_of_broker_nodes = 2
      }
  - good: main.tf
    name: at least one broker in each subnet, whatever their number
    text: |
      variable "brokers" {}
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = var.brokers
        broker_node_group_info {
          client_subnets = ["subnet-1", "subnet-2", "subnet-3"]
        }
      }
  - good: main.tf
    name: serverless clusters have no fixed number of brokers
    text: |
      resource "aws_msk_serverless_cluster" "this" {
        cluster_name = "orders"
      }
