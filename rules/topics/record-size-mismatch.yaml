id: record-size-mismatch
title: Record size limits do not match
impact: outage
severity: {production: medium, test: low, development: low}
for: record-flow
when: record_flow.sent > 1048588
check: topics.record_sizes
references:
  - https://kafka.apache.org/documentation/#brokerconfigs_message.max.bytes
  - https://kafka.apache.org/documentation/#producerconfigs_max.request.size
why: >-
  A record that exceeds any limit on its way is rejected. MirrorMaker and Kafka Connect stop at the
  first such record.
problems:
  broker-limit:
    title: Brokers reject records that a producer may send
    message: >-
      {record_flow.name} may send records of {sent}, but message.max.bytes allows only {limit}.
    fix:
      summary: Raise `message.max.bytes` to {record_flow.sent} on the receiving brokers
      set:
        message.max.bytes: "{record_flow.sent}"
      effect: rolling-restart
  producer-limit:
    title: Producer rejects records that brokers allow
    message: >-
      {record_flow.name} cannot send records of {sent} because max.request.size allows only {limit}.
    fix:
      summary: Raise `producer.max.request.size` of {record_flow.name} to {record_flow.sent}
      note: Set it for the target cluster of the mirror, as in `TARGET.producer.max.request.size`.
ko:
  title: 레코드 크기 제한이 서로 맞지 않습니다
  why: 경로상의 제한을 하나라도 넘는 레코드는 거부됩니다. MirrorMaker와 Kafka Connect는 그런 레코드를 만나면 멈춥니다.
  problems:
    broker-limit:
      title: 프로듀서가 보낼 수 있는 레코드를 브로커가 거부합니다
      message: "{record_flow.name}에서 {sent} 크기의 레코드를 보낼 수 있지만 message.max.bytes는 {limit}까지만 허용합니다."
      fix: 받는 쪽 브로커의 `message.max.bytes`를 {record_flow.sent}까지 높입니다
    producer-limit:
      title: 브로커가 허용하는 레코드를 프로듀서가 거부합니다
      message: "{record_flow.name}의 max.request.size가 {limit}까지만 허용하여 {sent} 크기의 레코드를 보낼 수 없습니다."
      fix:
        summary: >-
          {record_flow.name}의 `producer.max.request.size`를 {record_flow.sent}까지 높입니다
        note: "`TARGET.producer.max.request.size`처럼 미러의 대상 클러스터에 설정합니다."
examples:
  - good: compose
    name: the limit of Connect's producers is raised less than that of the brokers
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            KAFKA_MESSAGE_MAX_BYTES: 52428800
        connect:
          image: confluentinc/cp-kafka-connect:7.9.0
          environment:
            CONNECT_BOOTSTRAP_SERVERS: kafka:9092
            CONNECT_GROUP_ID: connect
            CONNECT_PRODUCER_MAX_REQUEST_SIZE: 2097152
  - bad: server.properties
    name: MirrorMaker 2 copies to a cluster that takes smaller records
    files:
      mm2.properties: |
        clusters=orders,analytics
        orders.bootstrap.servers=orders-1.example.net:9092
        analytics.bootstrap.servers=analytics-1.example.net:9092
        analytics.producer.max.request.size=4194304
        orders->analytics.enabled=true
      orders/server.properties: |
        broker.id=1
        log.dirs=/var/lib/kafka
        zookeeper.connect=zk1:2181,zk2:2181,zk3:2181/orders
        listeners=PLAINTEXT://orders-1.example.net:9092
        message.max.bytes=4194304
      analytics/server.properties: |
        # finding: broker-limit
        broker.id=1
        log.dirs=/var/lib/kafka
        zookeeper.connect=zk1:2181,zk2:2181,zk3:2181/analytics
        listeners=PLAINTEXT://analytics-1.example.net:9092
  - bad: server.properties
    name: only one topic takes large records
    by-hand: the limit of the producer has no line yet
    files:
      mm2.properties: |
        clusters=orders,analytics
        orders.bootstrap.servers=orders-1.example.net:9092
        analytics.bootstrap.servers=analytics-1.example.net:9092
        orders->analytics.enabled=true
      orders/server.properties: |
        broker.id=1
        log.dirs=/var/lib/kafka
        zookeeper.connect=zk1:2181,zk2:2181,zk3:2181/orders
        listeners=PLAINTEXT://orders-1.example.net:9092
      orders/topics.sh: |
        #!/bin/sh
        # finding: producer-limit
        kafka-configs.sh --bootstrap-server orders-1:9092 --alter --entity-type topics --entity-name documents --add-config max.message.bytes=4194304
      analytics/server.properties: |
        broker.id=1
        log.dirs=/var/lib/kafka
        zookeeper.connect=zk1:2181,zk2:2181,zk3:2181/analytics
        listeners=PLAINTEXT://analytics-1.example.net:9092
  - bad: server.properties
    name: Connect sends larger records than the brokers take
    files:
      server.properties: |
        # finding: broker-limit
        broker.id=1
        log.dirs=/var/lib/kafka
        zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      connect-distributed.properties: |
        bootstrap.servers=kafka-1.example.net:9092
        producer.max.request.size=10485760
  - bad: strimzi
    name: MirrorMaker 2 of Strimzi
    text: |
      apiVersion: kafka.strimzi.io/v1
      kind: Kafka
      metadata: {name: orders}
      spec:
        kafka:
          listeners: [{name: tls, port: 9093, type: internal, tls: true}]
          config: {message.max.bytes: 4194304}
      ---
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaNodePool
      metadata: {name: a, labels: {strimzi.io/cluster: orders}}
      spec: {replicas: 3, roles: [broker, controller], storage: {type: persistent-claim, size: 100Gi}}
      ---
      apiVersion: kafka.strimzi.io/v1
      kind: Kafka
      metadata: {name: analytics}
      spec:
        # finding: broker-limit
        kafka:
          listeners: [{name: tls, port: 9093, type: internal, tls: true}]
      ---
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaNodePool
      metadata: {name: b, labels: {strimzi.io/cluster: analytics}}
      spec: {replicas: 3, roles: [broker, controller], storage: {type: persistent-claim, size: 100Gi}}
      ---
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaMirrorMaker2
      metadata: {name: mirror}
      spec:
        replicas: 2
        target:
          alias: analytics
          bootstrapServers: analytics-kafka-bootstrap:9093
          groupId: mirror
          configStorageTopic: mirror-configs
          offsetStorageTopic: mirror-offsets
          statusStorageTopic: mirror-status
          config: {producer.max.request.size: 4194304}
        mirrors:
          - source: {alias: orders, bootstrapServers: "orders-kafka-bootstrap.kafka.svc:9093"}
            sourceConnector: {}
  - bad: compose
    name: a connector's producer
    text: |
      services:
        # finding: broker-limit
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
        connect:
          image: confluentinc/cp-kafka-connect:7.9.0
          environment:
            CONNECT_BOOTSTRAP_SERVERS: kafka:9092
            CONNECT_PRODUCER_MAX_REQUEST_SIZE: 10485760
  - good: compose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            KAFKA_MESSAGE_MAX_BYTES: 10485760
        connect:
          image: confluentinc/cp-kafka-connect:7.9.0
          environment:
            CONNECT_BOOTSTRAP_SERVERS: kafka:9092
            CONNECT_PRODUCER_MAX_REQUEST_SIZE: 10485760
