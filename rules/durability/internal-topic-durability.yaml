id: internal-topic-durability
title: Internal topic has too few replicas
impact: data-loss
severity: {production: high, test: medium, development: low}
escalate:
  # Files rarely show whether clients use transactions or share groups.
  - when: "!topic.is_used && topic.replication_factor == 1 && cluster.proven_broker_count >= 3"
    severity: {production: medium, test: low, development: off}
  - when: "!topic.is_used"
    severity: {production: low, test: low, development: off}
  - when: topic.replication_factor == 1
    severity: {production: critical}
for: topic
when: topic.kind == "internal" && !(topic.replication_factor == 2 && is_known(topic.min_isr) && topic.min_isr == 2)
check: durability.internal_topic
guide: "6"
references:
  - https://kafka.apache.org/documentation/#brokerconfigs_offsets.topic.replication.factor
  - https://kafka.apache.org/documentation/#brokerconfigs_transaction.state.log.replication.factor
peers: [axonops/config.txn.log_rf, axonops/config.txn.log_min_isr]
why: >-
  Internal topics store committed offsets, transactions and share-group state. One broker failure
  can stop the clients that depend on them, and a lost disk can lose that state.
problems:
  replicas-low:
    waits-for:
      rule: broker-count-below-three
      step: 4
      when: cluster.shown_broker_count < 3 && topic.replication_factor >= cluster.shown_broker_count
    message:
      - when: cluster.has_state && !topic.is_placed
        text: Kafka creates {topic.name} with {replicas} {replica|replicas} on first use.
      - "{topic.name} {has|have} {replicas} {replica|replicas}."
    fix:
      summary: Use 3 replicas for {topic.name} once 3 brokers run
      short:
        - when: cluster.proven_broker_count < 3
          text: Set {assignment} once 3 brokers run, and reassign existing topics
          set: {replication.factor: 3}
        - text: >-
            Set {assignment}. If the topic already exists, add replicas with
            `kafka-reassign-partitions`.
          set: {replication.factor: 3}
      set:
        "{topic.replication_keys}": "{topic.durable_replicas}"
        min.insync.replicas: "{topic.durable_min_isr}"
      effect: rolling-restart
      unsafe: true
      note:
        - when: "!topic.is_placed && !has(topic.durable_replicas)"
          text: "With three brokers running, set:"
          settings: |
            {topic.replication_key}=3
            {topic.min_isr_key}=2
        - >-
          On a running cluster, first add replicas to existing topics with
          kafka-reassign-partitions. Keep or set min.insync.replicas=1 on topics with one replica
          until the new replicas are in sync, and raise it only then. Otherwise acks=all writes fail
          during the copy.
      platforms:
        live:
          summary:
            - when: "!topic.is_placed"
              text: Set `{topic.replication_key}=3` on every broker, with at least 3 brokers
            - Raise the replication factor to 3 with the steps from `kafkalint plan --out DIR`
  min-isr-low:
    waits-for:
      rule: broker-count-below-three
      step: 6
      when: cluster.shown_broker_count < 3 && topic.replication_factor >= cluster.shown_broker_count
    title: Internal topic acknowledges writes on one replica
    message: "{topic.min_isr_key} is {min_isr} for {topic.name}."
    fix:
      summary: Set `{topic.min_isr_key}=2` for {topic.name}, with three replicas
      short:
        - text: Set {assignment} once the topic has 3 in-sync replicas
          set: {min.insync.replicas: 2}
      set:
        "{topic.replication_keys}": "{topic.durable_replicas}"
        min.insync.replicas: "{topic.durable_min_isr}"
      effect: rolling-restart
      unsafe: true
      note:
        - >-
          If the topic already exists, set min.insync.replicas=2 on it with kafka-configs once three
          replicas are in sync.
ko:
  title: 내부 토픽의 복제본이 너무 적습니다
  why: >-
    내부 토픽에는 커밋된 오프셋, 트랜잭션, 공유 그룹 상태가 저장됩니다. 브로커 한 대의 장애로 클라이언트가 멈출 수 있고
    디스크 장애 시 그 상태도 잃을 수 있습니다.
  problems:
    replicas-low:
      message:
        - "{topic.name} 토픽은 처음 사용할 때 복제본 {replicas}개로 생성됩니다."
        - "{topic.name}의 복제본이 {replicas}개입니다."
      fix:
        summary: 브로커 3대를 실행한 뒤 {topic.name}의 복제 계수를 3으로 설정합니다
        short:
          - 브로커 3대를 실행한 뒤 {assignment} 설정을 적용하고 기존 토픽을 재할당합니다
          - >-
            {assignment} 설정을 적용합니다. 토픽이 이미 있으면 `kafka-reassign-partitions`로
            복제본을 추가합니다.
        note:
          - "브로커 세 대가 실행 중일 때 다음과 같이 설정합니다:"
          - >-
            운영 중인 클러스터에서는 먼저 kafka-reassign-partitions로 기존 토픽의 복제본을 늘립니다.
            복제본이 하나인 토픽은 새 복제본이 동기화될 때까지 min.insync.replicas=1로 두고 그 뒤에만
            높이십시오. 그러지 않으면 복사 중에 acks=all 쓰기가 실패합니다.
        platforms:
          live:
            summary:
              - 브로커가 3대 이상일 때 모든 브로커에 `{topic.replication_key}=3`을 설정합니다
              - >-
                `kafkalint plan --out DIR`의 절차에 따라 복제 계수를 3으로 높입니다
    min-isr-low:
      title: 내부 토픽이 복제본 하나만으로 쓰기를 승인합니다
      message: "{topic.name}의 {topic.min_isr_key} 값이 {min_isr}입니다."
      fix:
        summary: "{topic.name}에 복제본 세 개와 `{topic.min_isr_key}=2`를 설정합니다"
        short:
          - 토픽의 복제본 3개가 동기화된 뒤 {assignment} 설정을 적용합니다
        note:
          - 토픽이 이미 있으면 복제본 세 개가 동기화된 뒤 kafka-configs로 토픽에 min.insync.replicas=2를 설정합니다.
examples:
  - bad: compose
    name: the file lowers Kafka's default of 3 to 1
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            # finding: replicas-low
            KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
            KAFKA_DEFAULT_REPLICATION_FACTOR: 3
  - bad: compose
    name: the bitnami image starts with Kafka's sample file, which sets 1 twice
    by-hand: the files do not show that enough brokers exist
    text: |
      services:
        # finding: replicas-low
        # finding: replicas-low
        kafka:
          image: bitnamilegacy/kafka:3.9
          environment:
            KAFKA_CFG_ZOOKEEPER_CONNECT: zk:2181
  - good: compose
    name: cp-kafka has no file of its own and uses Kafka's default of 3
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            KAFKA_DEFAULT_REPLICATION_FACTOR: 3
            KAFKA_MIN_INSYNC_REPLICAS: 2
  - good: controller.properties
    name: the setting has no effect on a controller
    text: |
      process.roles=controller
      node.id=1
      controller.quorum.voters=1@c1:9093
      listeners=CONTROLLER://:9093
      controller.listener.names=CONTROLLER
      offsets.topic.replication.factor=1
  - undecided: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      offsets.topic.replication.factor=${REPLICAS}
  - bad: snapshot.yaml
    name: an existing topic counts as it is, not as the brokers would create it
    finds: ["topic __consumer_offsets [replicas-low]"]
    text: |
      brokers:
        - id: 1
          host: kafka-1
          configs:
            offsets.topic.replication.factor: {value: "3"}
            transaction.state.log.replication.factor: {value: "3"}
            transaction.state.log.min.isr: {value: "2"}
            min.insync.replicas: {value: "2", source: STATIC_BROKER_CONFIG}
      topics:
        - name: __consumer_offsets
          internal: true
          partitions: [{id: 0, leader: 1, replicas: [1], isr: [1]}]
  - bad: server.properties
    name: three replicas, of which one acknowledges a write
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      default.replication.factor=3
      min.insync.replicas=2
      # finding: min-isr-low
      transaction.state.log.min.isr=1
