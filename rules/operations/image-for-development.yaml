id: image-for-development
title: This image is made for development only
impact: outage
severity: {production: high, test: off, development: off}
for: node
require: node.why_image_is_for_development == ""
message: "{node.name}: {node.shown_image} is for development only ({node.why_image_is_for_development})"
guide: "7"
references:
  - https://kafka.apache.org/documentation/#docker
  - https://docs.confluent.io/confluent-cli/current/command-reference/local/kafka/confluent_local_kafka_start.html
  - https://github.com/lensesio/fast-data-dev
why: |
  Such images start a small Kafka with one command. Their makers advise against them in production:
  heaps and caches are small, and a fault of one program can stop all others in the container.
fix:
  summary: '{node.shown_image.contains("kafka-native") ? "Use apache/kafka with the same tag: it takes the same variables" : "Run Kafka from apache/kafka or confluentinc/cp-kafka, and each other program in a container of its own"}'
  stages:
    - '{node.shown_image.contains("kafka-native") ? "" : "Start a second cluster with the new image, with three brokers and data on volumes."}'
    - '{node.shown_image.contains("kafka-native") ? "" : "Copy the topics with MirrorMaker 2, move the clients over, and stop the old container."}'
examples:
  - bad: compose
    environment: production
    text: |
      services:
        kafka:
          # finding:
          image: lensesio/fast-data-dev:3.9.0
          environment: {ADV_HOST: kafka.example.com}
  - bad: compose
    environment: production
    name: the experimental native build
    text: |
      services:
        kafka:
          # finding:
          image: apache/kafka-native:4.4.0
          environment:
            KAFKA_NODE_ID: 1
            KAFKA_PROCESS_ROLES: broker,controller
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
  - good: compose
    environment: production
    text: |
      services:
        kafka:
          image: apache/kafka:4.4.0
          environment:
            KAFKA_NODE_ID: 1
            KAFKA_PROCESS_ROLES: broker,controller
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
