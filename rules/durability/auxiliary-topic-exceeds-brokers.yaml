id: auxiliary-topic-exceeds-brokers
title: An application wants more replicas for its topic than there are brokers
impact: broken
severity: {production: critical, test: critical, development: high}
escalate:
  - when: auxiliary_topic.is_of_broker_feature
    severity: {production: medium, test: medium, development: medium}
for: auxiliary-topic
require: auxiliary_topic.has_enough_brokers
message: "{auxiliary_topic.owner} cannot create an internal topic: the replication factor is {auxiliary_topic.replicas}, but the cluster has only {cluster.broker_count} {cluster.broker_count == 1 ? 'broker' : 'brokers'}"
references:
  - https://kafka.apache.org/documentation/#connectconfigs_config.storage.replication.factor
why: |
  Kafka refuses to create a topic with more replicas than brokers. Connect keeps its connectors, offsets
  and status in topics with 3 replicas by default, and stops if it cannot create them. Confluent
  Server does the same for its licence, balancer and cluster links.
fix:
  summary: Lower the replication factor to the number of brokers
  set:
    "{auxiliary_topic.key}": "{cluster.broker_count}"
  effect: restart
  note: In production, run three brokers instead.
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
            # finding:
            KAFKA_METRIC_REPORTERS: io.confluent.metrics.reporter.ConfluentMetricsReporter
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
  - bad: compose
    name: the topics of Confluent Server itself
    text: |
      services:
        zk: {image: "zookeeper:3.9"}
        # finding:
        kafka:
          image: confluentinc/cp-server:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
  - good: compose
    name: debezium/connect starts with 1
    text: |
      services:
        zk: {image: "zookeeper:3.9"}
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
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
