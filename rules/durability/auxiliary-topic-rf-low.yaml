id: auxiliary-topic-rf-low
title: Application's state topic has too few replicas
impact: data-loss
severity: {production: high, test: medium, development: off}
for: auxiliary-topic
when: "auxiliary_topic.is_mirrored || !cluster.has_one_broker"
check: durability.auxiliary_replicas
waits-for:
  rule: broker-count-below-three
  step: 5
  when: cluster.shown_broker_count < 3 && auxiliary_topic.replicas >= cluster.shown_broker_count
references:
  - https://kafka.apache.org/documentation/#connectconfigs_config.storage.replication.factor
why: >-
  Kafka Connect, Schema Registry and similar applications keep their state in topics. One broker
  failure can stop them, and a lost disk can lose that state.
fix:
  summary: >-
    Set `{auxiliary_topic.key}` to {auxiliary_topic.advised_replicas} once
    {auxiliary_topic.advised_replicas} brokers run
  short: Set {assignment}, and add replicas to existing topics with `kafka-reassign-partitions`
  set:
    "{auxiliary_topic.key}": >-
      {is_known(cluster.broker_count) && cluster.broker_count < auxiliary_topic.advised_replicas ? "" : auxiliary_topic.advised_replicas}
  effect: restart
  unsafe: true
  note:
    - >-
      On a running cluster, first add replicas to existing topics with kafka-reassign-partitions.
      Keep or set min.insync.replicas=1 on topics with one replica until the new replicas are in
      sync, and raise it only then. Otherwise acks=all writes fail during the copy.
problems:
  replicas-low:
    message: >-
      {auxiliary_topic.key}={replicas} on {auxiliary_topic.owner} is below the recommended
      {auxiliary_topic.advised_replicas} replicas.
  mirrored-replicas-low:
    title: Mirrored topics have too few replicas
    message: >-
      {auxiliary_topic.owner} {creates|create} mirrored topics with
      {auxiliary_topic.key}={replicas}, but they need {auxiliary_topic.advised_replicas} replicas.
    why: >-
      MirrorMaker does not use the brokers' default replication factor. With too few replicas, one
      broker failure stops the mirror or loses its records.
  writes-rejected:
    title: Application cannot write to its state topic
    impact: broken
    severity: {production: critical, test: critical, development: critical}
    message: >-
      {auxiliary_topic.key}={replicas} on {auxiliary_topic.owner} is below the brokers'
      min.insync.replicas.
    why: >-
      Before Kafka 3.7, a topic with fewer replicas than min.insync.replicas rejects every acks=all
      write, including offset commits and transactions.
ko:
  title: 애플리케이션 상태 토픽의 복제본이 너무 적습니다
  why: >-
    Kafka Connect, Schema Registry 등은 상태를 토픽에 보관합니다. 브로커 한 대의 장애로 멈출 수 있고
    디스크 장애 시 상태도 잃을 수 있습니다.
  fix:
    summary: >-
      브로커 {auxiliary_topic.advised_replicas}대를 실행한 뒤 `{auxiliary_topic.key}` 값을
      {auxiliary_topic.advised_replicas}까지 높입니다
    short: >-
      {assignment} 설정을 적용하고, 기존 토픽에는 `kafka-reassign-partitions`로 복제본을 추가합니다
    note:
      - >-
        운영 중인 클러스터에서는 먼저 kafka-reassign-partitions로 기존 토픽의 복제본을 늘립니다. 복제본이
        하나인 토픽은 새 복제본이 동기화될 때까지 min.insync.replicas=1로 두고 그 뒤에만 높이십시오. 그러지
        않으면 복사 중에 acks=all 쓰기가 실패합니다.
  problems:
    replicas-low:
      message: >-
        {auxiliary_topic.owner}의 {auxiliary_topic.key}={replicas} 값이 권장
        복제본 수({auxiliary_topic.advised_replicas})보다 작습니다.
    mirrored-replicas-low:
      title: 미러링된 토픽의 복제본이 너무 적습니다
      message: >-
        {auxiliary_topic.owner}에서 {auxiliary_topic.key}={replicas} 설정으로 토픽을 만들지만
        복제본이 {auxiliary_topic.advised_replicas}개 필요합니다.
      why: >-
        MirrorMaker는 브로커의 기본 복제 계수를 사용하지 않습니다. 복제본이 너무 적으면 브로커 한 대의 장애로
        미러링이 멈추거나 레코드가 유실됩니다.
    writes-rejected:
      title: 애플리케이션이 상태 토픽에 쓸 수 없습니다
      message: >-
        {auxiliary_topic.owner}의 {auxiliary_topic.key}={replicas} 값이 브로커의
        min.insync.replicas보다 작습니다.
      why: >-
        Kafka 3.7 이전에는 복제본이 min.insync.replicas보다 적은 토픽이 오프셋 커밋과 트랜잭션을 포함한
        모든 acks=all 쓰기를 거부합니다.
examples:
  - bad: connect-distributed.properties
    name: a worker whose brokers are described elsewhere
    by-hand: the files do not show that enough brokers exist
    text: |
      bootstrap.servers=kafka-1.example.net:9092,kafka-2.example.net:9092,kafka-3.example.net:9092
      group.id=connect
      key.converter=org.apache.kafka.connect.json.JsonConverter
      value.converter=org.apache.kafka.connect.json.JsonConverter
      config.storage.topic=connect-configs
      offset.storage.topic=connect-offsets
      status.storage.topic=connect-status
      # finding: replicas-low
      config.storage.replication.factor=1
      # finding: replicas-low
      offset.storage.replication.factor=1
      # finding: replicas-low
      status.storage.replication.factor=1
  - bad: compose
    text: |
      services:
        zk: {image: "zookeeper:3.9"}
        kafka1: &kafka
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka1:9092"}
        kafka2:
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka2:9092"}
        kafka3:
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka3:9092"}
        connect:
          image: confluentinc/cp-kafka-connect:7.9.0
          environment:
            CONNECT_BOOTSTRAP_SERVERS: kafka1:9092,kafka2:9092
            # finding: replicas-low
            CONNECT_CONFIG_STORAGE_REPLICATION_FACTOR: 1
            CONNECT_OFFSET_STORAGE_REPLICATION_FACTOR: -1
            CONNECT_STATUS_STORAGE_REPLICATION_FACTOR: 3
  - bad: strimzi
    name: a mirror whose topics no record fits into
    environment: development
    text: |
      apiVersion: kafka.strimzi.io/v1beta2
      kind: Kafka
      metadata:
        name: central
      spec:
        kafka:
          version: 3.5.0
          replicas: 3
          config: {min.insync.replicas: 2}
          listeners:
            - {name: tls, port: 9093, type: internal, tls: true}
        zookeeper:
          replicas: 3
      ---
      apiVersion: kafka.strimzi.io/v1beta2
      kind: KafkaMirrorMaker2
      metadata:
        name: copy
      spec:
        connectCluster: central
        clusters:
          - {alias: plant, bootstrapServers: "kafka.example.com:9093"}
          - {alias: central, bootstrapServers: "central-kafka-bootstrap:9093", tls: {}}
        mirrors:
          - sourceCluster: plant
            targetCluster: central
            sourceConnector:
              config:
                # finding: writes-rejected
                replication.factor: 1
  - bad: strimzi
    name: mirrored topics with two replicas
    text: |
      apiVersion: kafka.strimzi.io/v1beta2
      kind: Kafka
      metadata: {name: central}
      spec:
        kafka:
          version: 3.9.0
          replicas: 3
          listeners: [{name: tls, port: 9093, type: internal, tls: true}]
        zookeeper: {replicas: 3}
      ---
      apiVersion: kafka.strimzi.io/v1beta2
      kind: KafkaMirrorMaker2
      metadata: {name: copy}
      spec:
        connectCluster: central
        clusters:
          - {alias: plant, bootstrapServers: "kafka.example.com:9093"}
          - {alias: central, bootstrapServers: "central-kafka-bootstrap:9093", tls: {}}
        mirrors:
          - sourceCluster: plant
            targetCluster: central
            sourceConnector:
              config:
                # finding: mirrored-replicas-low
                replication.factor: 2
  - undecided: compose
    text: |
      services:
        zk: {image: "zookeeper:3.9"}
        kafka1:
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka1:9092"}
        kafka2:
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka2:9092"}
        connect:
          image: confluentinc/cp-kafka-connect:7.9.0
          environment:
            CONNECT_BOOTSTRAP_SERVERS: kafka1:9092,kafka2:9092
            CONNECT_CONFIG_STORAGE_REPLICATION_FACTOR: ${REPLICAS}
  - good: connect-distributed.properties
    text: |
      bootstrap.servers=kafka-1.example.net:9092,kafka-2.example.net:9092,kafka-3.example.net:9092
      group.id=connect
      key.converter=org.apache.kafka.connect.json.JsonConverter
      value.converter=org.apache.kafka.connect.json.JsonConverter
      config.storage.topic=connect-configs
      offset.storage.topic=connect-offsets
      status.storage.topic=connect-status
      config.storage.replication.factor=3
      offset.storage.replication.factor=3
      status.storage.replication.factor=3
