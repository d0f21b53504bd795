id: image-unpinned
title: The image version is not pinned
impact: upkeep
severity: {production: high, test: medium, development: low}
for: node
when: node.is_containerised
require: node.image_is_pinned
message: "{node.name}: {node.shown_image} is not pinned, so the next pull can bring a different version"
references:
  - https://docs.docker.com/reference/compose-file/services/#image
peers: [compose-lint/CL-0004, kube-linter/latest-tag]
why: |
  Without a version in the tag, every pull may bring another release. Brokers of one cluster may
  then run different versions, and a restart can become an unplanned upgrade that cannot be rolled
  back.
fix:
  summary: Name the version that runs now, or its digest
  service:
    image: "{node.image_with_version}"
  effect: restart
  note: '{node.software == "zookeeper" ? "`docker image inspect` shows the digest (RepoDigests)." : "Kafka logs its version at every start (Kafka version: …)."}'
examples:
  - bad: compose
    by-hand: the newest Kafka has no ZooKeeper mode, and which one runs is not in the file
    text: |
      services:
        kafka:
          # finding:
          image: confluentinc/cp-kafka:latest
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
  - bad: compose
    name: no tag means latest
    by-hand: the image gets no new versions
    text: |
      services:
        kafka:
          # finding:
          image: wurstmeister/kafka
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
  - bad: compose
    name: in KRaft mode
    text: |
      services:
        kafka:
          # finding:
          image: apache/kafka:latest
          environment:
            KAFKA_PROCESS_ROLES: broker,controller
            KAFKA_NODE_ID: 1
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
            KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
  - good: compose
    name: an image built from a base without Kafka
    text: |
      services:
        kafka:
          build:
            dockerfile_inline: |
              FROM eclipse-temurin:21-jre
              COPY kafka /opt/kafka
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
  - good: compose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
        ui: {image: "provectuslabs/kafka-ui:latest"}
  - good: compose
    name: the default of the variable is a version
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:${CP_VERSION:-7.9.0}
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
  - undecided: compose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:${CP_VERSION}
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
