id: broker-rack-missing
title: Brokers have no rack
impact: outage
severity: {production: high, test: medium, development: low}
for: cluster
when: size(cluster.brokers) > 0 && !has(cluster.managed) && cluster.needs_racks
require: cluster.brokers_without_rack == 0
message:
  - when: size(cluster.rackless_brokers) == size(cluster.brokers)
    text: broker.rack is not set, so Kafka ignores zones.
  - broker.rack is not set on {cluster.rackless_brokers}.
waits-for:
  rule: broker-count-below-three
  step: 3
  when: cluster.shown_broker_count < 3
guide: "4"
references:
  - https://kafka.apache.org/documentation/#basic_ops_racks
  - https://kafka.apache.org/documentation/#brokerconfigs_broker.rack
peers: [axonops/infra.rack.missing, superstream/rack-awareness]
why: >-
  Without racks, Kafka can place all replicas of a partition in one zone. If only some brokers have
  a rack, topic creation fails in ZooKeeper mode, and KRaft treats the others as one more rack.
fix:
  summary: Set `broker.rack` on each broker to that broker's availability zone
  short:
    - when: cluster.platform in ["vm", "compose", "swarm"]
      text: Set {assignment} on each broker, where `ZONE` is that broker's availability zone
      set: {broker.rack: ZONE}
  note:
    - Existing replicas stay where they are until you move them with kafka-reassign-partitions.
  platforms:
    strimzi:
      summary: Read each broker's rack from the zone label of its Kubernetes node
      short: >-
        Set `spec.kafka.rack.topologyKey: topology.kubernetes.io/zone`. Every Kubernetes node must
        have that label.
      code: "{cluster.strimzi_target.rack}"
      note:
        - >-
          First check the label with `kubectl get nodes -L topology.kubernetes.io/zone`. Brokers
          cannot start on nodes without it.
        - >-
          Existing replicas stay where they are until you move them with kafka-reassign-partitions.
    cfk:
      summary: Read each broker's rack from the zone label of its Kubernetes node
      short: >-
        Set `spec.rackAssignment.nodeLabels: [topology.kubernetes.io/zone]`. Every Kubernetes node
        must have that label.
      code: |
        spec:
          rackAssignment:
            nodeLabels:
              - topology.kubernetes.io/zone
    koperator:
      summary: Read each broker's rack from the zone label of its Kubernetes node
      short: >-
        Set `spec.rackAwareness.labels: [topology.kubernetes.io/zone]`. Every Kubernetes node must
        have that label.
      code: |
        spec:
          rackAwareness:
            labels:
              - topology.kubernetes.io/zone
    bitnami-kafka <19.1: Set `broker.rack` on each broker to that broker's availability zone
    bitnami-kafka <31.3:
      summary: Set broker.rack to each broker's zone, on AWS with brokerRackAssignment
      short: Set `broker.rack` on each broker to that broker's availability zone
    bitnami-kafka <32:
      summary: Set broker.rack to each broker's zone, on AWS and Azure with brokerRackAssignment
      short: Set `broker.rack` on each broker to that broker's availability zone
    bitnami-kafka:
      summary: >-
        Set broker.rack to each broker's zone, on AWS and Azure with brokerRackAwareness
      short: Set `broker.rack` on each broker to that broker's availability zone
    vm, compose, live:
      effect: rolling-restart
ko:
  title: 브로커에 랙이 설정되어 있지 않습니다
  message:
    - broker.rack이 없어 Kafka가 가용 영역을 고려하지 않습니다.
    - "{cluster.rackless_brokers}에 broker.rack이 없습니다."
  why: >-
    랙이 없으면 파티션의 모든 복제본이 한 영역에 놓일 수 있습니다. 일부 브로커에만 랙이 있으면 ZooKeeper 모드에서는
    토픽 생성이 실패하고 KRaft는 나머지를 별도의 랙으로 취급합니다.
  fix:
    summary: 각 브로커의 `broker.rack` 값을 그 브로커의 가용 영역으로 설정합니다
    short:
      - 브로커마다 {assignment} 설정을 적용합니다. `ZONE`은 그 브로커의 가용 영역입니다.
    note:
      - 기존 복제본은 kafka-reassign-partitions로 옮기기 전까지 그대로 남습니다.
    platforms:
      strimzi:
        summary: 각 브로커의 랙을 Kubernetes 노드의 영역 레이블에서 읽도록 합니다
        short: >-
          `spec.kafka.rack.topologyKey: topology.kubernetes.io/zone` 설정을 적용합니다. 모든
          Kubernetes 노드에 이 레이블이 있어야 합니다.
        note:
          - >-
            먼저 `kubectl get nodes -L topology.kubernetes.io/zone`으로 레이블을
            확인하십시오. 레이블이 없는 노드에서는 브로커가 시작되지 않습니다.
          - 기존 복제본은 kafka-reassign-partitions로 옮기기 전까지 그대로 남습니다.
      cfk:
        summary: 각 브로커의 랙을 Kubernetes 노드의 영역 레이블에서 읽도록 합니다
        short: >-
          `spec.rackAssignment.nodeLabels: [topology.kubernetes.io/zone]` 설정을 적용합니다. 모든
          Kubernetes 노드에 이 레이블이 있어야 합니다.
      koperator:
        summary: 각 브로커의 랙을 Kubernetes 노드의 영역 레이블에서 읽도록 합니다
        short: >-
          `spec.rackAwareness.labels: [topology.kubernetes.io/zone]` 설정을 적용합니다. 모든
          Kubernetes 노드에 이 레이블이 있어야 합니다.
      bitnami-kafka <19.1: 각 브로커의 `broker.rack` 값을 그 브로커의 가용 영역으로 설정합니다
      bitnami-kafka <31.3:
        summary: broker.rack을 각 브로커의 영역으로 설정합니다. AWS에서는 brokerRackAssignment를 사용합니다
        short: 각 브로커의 `broker.rack` 값을 그 브로커의 가용 영역으로 설정합니다
      bitnami-kafka <32:
        summary: broker.rack을 각 브로커의 영역으로 설정합니다. AWS와 Azure에서는 brokerRackAssignment를 사용합니다
        short: 각 브로커의 `broker.rack` 값을 그 브로커의 가용 영역으로 설정합니다
      bitnami-kafka:
        summary: >-
          broker.rack을 각 브로커의 영역으로 설정합니다. AWS와 Azure에서는 brokerRackAwareness를 사용합니다
        short: 각 브로커의 `broker.rack` 값을 그 브로커의 가용 영역으로 설정합니다
examples:
  - bad: files
    name: two brokers without a rack
    files:
      kafka-1/server.properties: |
        # finding:
        process.roles=broker,controller
        node.id=1
        controller.quorum.voters=1@k1:9093,2@k2:9093
      kafka-2/server.properties: |
        process.roles=broker,controller
        node.id=2
        controller.quorum.voters=1@k1:9093,2@k2:9093
  - bad: compose
    name: one broker has a rack and the other has none
    text: |
      services:
        zk:
          image: confluentinc/cp-zookeeper:7.6.1
          environment: {ZOOKEEPER_CLIENT_PORT: 2181}
        kafka1:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: "zk:2181"
            KAFKA_BROKER_ID: 1
            KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka1:9092"
            KAFKA_BROKER_RACK: a
        # finding:
        kafka2:
          image: confluentinc/cp-kafka:7.6.1
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk:2181", KAFKA_BROKER_ID: 2, KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka2:9092"}
  - bad: server.properties
    name: one file of a cluster is enough to show it
    text: |
      # finding:
      broker.id=1
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
  - undecided: server.properties
    name: the rack is set at the start
    text: |
      broker.id=1
      broker.rack=${RACK}
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
  - bad: snapshot.yaml
    name: the metadata of a running cluster contains the racks
    finds: ["broker 2 · broker.rack"]
    text: |
      brokers: [{id: 1, host: kafka-1, rack: a}, {id: 2, host: kafka-2}]
  - good: server.properties
    name: the rack is the zone
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      broker.rack=eu-west-1a
      default.replication.factor=3
      min.insync.replicas=2
