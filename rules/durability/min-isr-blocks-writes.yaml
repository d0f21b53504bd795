id: min-isr-blocks-writes
title: min.insync.replicas leaves no replica to spare
impact: outage
severity: {production: high, test: medium, development: low}
escalate:
  - when: "!topic.is_used"
    severity: {production: low, test: low, development: low}
for: topic
when: topic.replication_factor >= 2 || topic.is_writable == false
check: durability.blocked_writes
waits-for:
  rule: broker-count-below-three
  step: 6
  when: cluster.shown_broker_count < 3 && topic.replication_factor >= cluster.shown_broker_count
guide: "6"
references:
  - https://kafka.apache.org/documentation/#topicconfigs_min.insync.replicas
  - https://issues.apache.org/jira/browse/KAFKA-15583
peers: [kafka-utils/min_isr, karafka/topics-health, superstream/min-isr]
why: >-
  Every restart or crash takes one replica out of sync. Writes with acks=all then fail with
  NOT_ENOUGH_REPLICAS until it is back.
fix:
  summary: >-
    Use replication factor {topic.possible_replicas} and
    `min.insync.replicas={topic.possible_min_isr}` for {topic.name}
  short: &short
    - when: >-
        environment in ["production", "large-scale"] && is_known(cluster.broker_count) &&
        cluster.broker_count < 3
      text: Run 3 brokers, and use replication factor 3 with `min.insync.replicas=2`
    - when: cluster.is_running && topic.possible_replicas > topic.replication_factor
      text: Raise the replication factor with the steps from `kafkalint plan --out DIR`
    - when: topic.possible_replicas > topic.replication_factor
      text: Set {assignment}, and add replicas to existing topics with `kafka-reassign-partitions`
    - Set {assignment}
  set:
    replication.factor: "{topic.possible_replicas}"
    min.insync.replicas: "{topic.possible_min_isr}"
  effect: rolling-restart
  note:
    - when: topic.possible_replicas > topic.replication_factor
      text: Add replicas to existing topics with kafka-reassign-partitions.
    - when: topic.is_placed && topic.possible_replicas > topic.replication_factor
      text: Run `kafkalint plan --out DIR` for the steps in a safe order.
  platforms:
    aiven, confluent-cloud:
      summary: Use replication factor 3 and min ISR 2 for {topic.name}
      short: Set {assignment}
      set:
        replication.factor: 3
        min.insync.replicas: 2
      note: []
    msk-serverless:
      summary: Use replication factor 3, and leave `min.insync.replicas` to MSK Serverless
      set:
        replication.factor: 3
      unset: [min.insync.replicas]
      note: []
    production:
      summary: >-
        Give {topic.name} more replicas than `min.insync.replicas`, which must be at least 2. That
        needs three brokers.
      short: *short
      set:
        replication.factor: "{topic.durable_replicas}"
        min.insync.replicas: "{topic.durable_min_isr}"
problems:
  no-spare-replica:
    message: >-
      With RF {replicas} and min ISR {min_isr}, losing one broker stops acks=all writes to
      {topic.name}.
  writes-rejected:
    title: min.insync.replicas exceeds the replication factor
    impact: broken
    severity: {production: critical, test: critical, development: critical}
    escalate:
      - when: "!topic.is_used"
        severity: {production: low, test: low, development: low}
      - when: topic.is_avoidable
        severity: {production: high, test: medium, development: low}
        impact: outage
    message: With RF {replicas} and min ISR {min_isr}, every acks=all write to {topic.name} fails.
    why: >-
      Before Kafka 3.7, a topic with fewer replicas than min.insync.replicas rejects every acks=all
      write, including offset commits and transactions.
ko:
  title: min.insync.replicas에 여유 복제본이 없습니다
  why: 재시작이나 장애 때마다 복제본 하나가 동기화에서 빠집니다. 복구될 때까지 acks=all 쓰기가 NOT_ENOUGH_REPLICAS로 실패합니다.
  fix:
    summary: >-
      {topic.name}에 복제 계수 {topic.possible_replicas},
      `min.insync.replicas={topic.possible_min_isr}` 설정을 사용합니다
    short: &ko-short
      - 브로커 3대를 실행하고 복제 계수 3과 `min.insync.replicas=2`를 사용합니다
      - "`kafkalint plan --out DIR`의 절차에 따라 복제 계수를 높입니다"
      - >-
        {assignment} 설정을 적용하고, 기존 토픽에는 `kafka-reassign-partitions`로 복제본을
        추가합니다
      - "{assignment} 설정을 적용합니다"
    note:
      - 기존 토픽의 복제본은 kafka-reassign-partitions로 늘립니다.
      - 안전한 순서의 절차는 `kafkalint plan --out DIR`로 만듭니다.
    platforms:
      aiven, confluent-cloud:
        summary: "{topic.name}에 복제 계수 3과 최소 ISR 2를 사용합니다"
        short: "{assignment} 설정을 적용합니다"
      msk-serverless:
        summary: 복제 계수 3을 사용하고 `min.insync.replicas`는 MSK Serverless에 맡깁니다
      production:
        summary: >-
          {topic.name}의 `min.insync.replicas`를 2 이상으로, 복제본은 그보다 많게 설정합니다. 브로커
          세 대가 필요합니다.
        short: *ko-short
  problems:
    no-spare-replica:
      message: 복제 계수 {replicas}, 최소 ISR {min_isr}에서는 브로커 1대 장애 시 {topic.name}의 acks=all 쓰기가 중단됩니다.
    writes-rejected:
      title: min.insync.replicas가 복제 계수보다 큽니다
      message: 복제 계수 {replicas}, 최소 ISR {min_isr}에서는 {topic.name}의 모든 acks=all 쓰기가 실패합니다.
      why: >-
        Kafka 3.7 이전에는 복제본이 min.insync.replicas보다 적은 토픽이 오프셋 커밋과 트랜잭션을 포함한
        모든 acks=all 쓰기를 거부합니다.
examples:
  - bad: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      default.replication.factor=3
      # finding: no-spare-replica
      min.insync.replicas=3
      transaction.state.log.min.isr=2
      offsets.topic.replication.factor=4
  - bad: compose
    name: before Kafka 3.7, min.insync.replicas above RF blocks all transactions
    by-hand: the files do not show that enough brokers exist
    environment: development
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.5.3
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
            # finding: writes-rejected
            KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 1
  - good: compose
    name: since Kafka 3.7, min.insync.replicas is capped at the replication factor
    environment: development
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
            KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 1
  - good: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      default.replication.factor=3
      min.insync.replicas=2
  - undecided: server.properties
    name: one replica with min.insync.replicas=2 depends on the version
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      default.replication.factor=1
      min.insync.replicas=2
  - bad: main.tf
    name: MSK restarts each broker for every patch
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        configuration_info {
          arn      = aws_msk_configuration.this.arn
          revision = aws_msk_configuration.this.latest_revision
        }
        broker_node_group_info {
          client_subnets = ["subnet-1", "subnet-2", "subnet-3"]
        }
      }
      resource "aws_msk_configuration" "this" {
        name              = "orders"
        server_properties = <<-EOT
          default.replication.factor = 3
          # finding: no-spare-replica
          min.insync.replicas = 3
        EOT
      }
