id: auxiliary-topic-exceeds-brokers
title: Application needs more replicas than there are brokers
impact: broken
severity: {production: critical, test: critical, development: high}
escalate:
  - when: auxiliary_topic.is_of_broker_feature
    severity: {production: medium, test: medium, development: medium}
for: auxiliary-topic
require: auxiliary_topic.has_enough_brokers
message: >-
  {auxiliary_topic.owner} cannot create an internal topic because replication factor
  {auxiliary_topic.replicas} in {auxiliary_topic.key} exceeds the broker count of
  {cluster.broker_count}.
references:
  - https://kafka.apache.org/documentation/#connectconfigs_config.storage.replication.factor
why: >-
  Kafka cannot create a topic with more replicas than brokers. The application or broker feature
  that keeps its state there fails to start.
fix:
  summary: Lower the replication factor to the number of brokers
  short:
    - when: environment in ["production", "large-scale"] && cluster.broker_count < 3
      text: Add brokers, or outside production lower the replication factor to their number
    - Set {assignment}
  set:
    "{auxiliary_topic.key}": "{cluster.broker_count}"
  effect: restart
  note:
    - when: cluster.broker_count < 3
      text: In production, run three brokers instead.
ko:
  title: 애플리케이션에 필요한 복제본이 브로커보다 많습니다
  message: >-
    {auxiliary_topic.key} 값은 {auxiliary_topic.replicas}인데 브로커가
    {cluster.broker_count}대뿐이어서 {auxiliary_topic.owner}에서 내부 토픽을 만들 수
    없습니다.
  why: Kafka는 브로커보다 복제본이 많은 토픽을 만들 수 없습니다. 그 토픽에 상태를 보관하는 애플리케이션이나 브로커 기능이 시작되지 않습니다.
  fix:
    summary: 복제 계수를 브로커 수에 맞게 낮춥니다
    short:
      - 브로커를 추가하거나, 운영 환경이 아니면 복제 계수를 브로커 수로 낮춥니다
      - "{assignment} 설정을 적용합니다"
    note:
      - 운영 환경에서는 대신 브로커를 세 대 실행하십시오.
examples:
  - bad: compose
    name: the topic of Confluent's metrics reporter
    text: |
      services:
        kafka:
          image: confluentinc/cp-enterprise-kafka:5.5.1
          environment:
            KAFKA_BROKER_ID: 1
            KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            KAFKA_METRIC_REPORTERS: io.confluent.metrics.reporter.ConfluentMetricsReporter
            # finding:
            KAFKA_CONFLUENT_METRICS_REPORTER_TOPIC_REPLICAS: 3
            CONFLUENT_METRICS_REPORTER_BOOTSTRAP_SERVERS: kafka:9092
        zookeeper:
          image: confluentinc/cp-zookeeper:5.5.1
          environment: {ZOOKEEPER_CLIENT_PORT: 2181}
  - bad: compose
    name: Connect finds the broker on the host's network
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          network_mode: host
          environment:
            KAFKA_BROKER_ID: 1
            KAFKA_ZOOKEEPER_CONNECT: localhost:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://localhost:9092
        zookeeper:
          image: confluentinc/cp-zookeeper:7.6.1
          network_mode: host
          environment: {ZOOKEEPER_CLIENT_PORT: 2181}
        connect:
          image: confluentinc/cp-kafka-connect:7.6.1
          network_mode: host
          environment:
            CONNECT_BOOTSTRAP_SERVERS: localhost:9092
            CONNECT_GROUP_ID: connect
            # finding:
            CONNECT_CONFIG_STORAGE_TOPIC: connect-configs
            CONNECT_OFFSET_STORAGE_TOPIC: connect-offsets
            CONNECT_STATUS_STORAGE_TOPIC: connect-status
            CONNECT_KEY_CONVERTER: org.apache.kafka.connect.storage.StringConverter
            CONNECT_VALUE_CONVERTER: org.apache.kafka.connect.json.JsonConverter
            CONNECT_REST_ADVERTISED_HOST_NAME: localhost
  - bad: compose
    name: Connect's default
    text: |
      services:
        zk: {image: "zookeeper:3.9"}
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
        # finding:
        connect:
          image: confluentinc/cp-kafka-connect:7.9.0
          environment:
            CONNECT_BOOTSTRAP_SERVERS: kafka:9092
            CONNECT_OFFSET_STORAGE_REPLICATION_FACTOR: 1
            CONNECT_STATUS_STORAGE_REPLICATION_FACTOR: -1
  - bad: compose
    name: a number that was copied from a larger cluster
    text: |
      services:
        zk: {image: "zookeeper:3.9"}
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
        connect:
          image: debezium/connect:2.7
          environment:
            BOOTSTRAP_SERVERS: kafka:9092
            # finding:
            CONNECT_CONFIG_STORAGE_REPLICATION_FACTOR: 3
  - good: compose
    name: the defaults of Confluent Server's optional features
    environment: development
    text: |
      services:
        zk: {image: "zookeeper:3.9"}
        kafka:
          image: confluentinc/cp-server:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092", KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1}
  - good: compose
    name: debezium/connect starts with 1
    environment: development
    text: |
      services:
        zk: {image: "zookeeper:3.9"}
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092", KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1}
        connect:
          image: debezium/connect:2.7
          environment: {BOOTSTRAP_SERVERS: "kafka:9092", CONFIG_STORAGE_TOPIC: configs, OFFSET_STORAGE_TOPIC: offsets}
  - undecided: compose
    name: Connect uses another cluster
    text: |
      services:
        zk: {image: "zookeeper:3.9"}
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
        connect:
          image: confluentinc/cp-kafka-connect:7.9.0
          environment: {CONNECT_BOOTSTRAP_SERVERS: "kafka.example.com:9092"}
  - undecided: compose
    text: |
      services:
        zk: {image: "zookeeper:3.9"}
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
        connect:
          image: debezium/connect:2.7
          environment:
            BOOTSTRAP_SERVERS: kafka:9092
            CONNECT_CONFIG_STORAGE_REPLICATION_FACTOR: ${REPLICAS}
