id: latest-without-zookeeper
title: The image no longer supports ZooKeeper mode
impact: broken
severity: {production: high, test: high, development: high}
escalate:
  - when: node.exits_without_roles
    severity: {production: critical, test: critical, development: critical}
for: node
when: node.is_containerised && node.follows_latest
require: "!node.is_past_zookeeper"
message: "{node.name} is configured for ZooKeeper, but {node.shown_image} has Kafka 4 or later, which only runs in KRaft mode"
references:
  - https://kafka.apache.org/documentation/#zk2kraft
  - https://docs.confluent.io/platform/current/release-notes/index.html
why: |
  Kafka 4 removed ZooKeeper mode, so the container exits, because process.roles is not set. The latest
  tag moved to Kafka 4, too: a machine that has an older image keeps running it until the next pull.
fix:
  summary: Use {node.image_with_zookeeper}, the last release with ZooKeeper mode
  service:
    image: "{node.image_with_zookeeper}"
  effect: restart
  note: 'Never go below the version that runs now: Kafka logs it at every start (Kafka version: …). Kafka 4 and later need KRaft, so plan the migration.'
examples:
  - bad: compose
    environment: development
    text: |
      services:
        kafka:
          # finding:
          image: confluentinc/cp-kafka:latest
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
  - bad: compose
    name: no tag means latest
    environment: development
    text: |
      services:
        kafka:
          # finding:
          image: bitnami/kafka
          environment:
            KAFKA_CFG_ZOOKEEPER_CONNECT: zk.example.com:2181
            ALLOW_PLAINTEXT_LISTENER: "yes"
  - good: compose
    name: a release with ZooKeeper mode
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.4
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
  - good: compose
    name: KRaft mode
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:latest
          environment:
            CLUSTER_ID: q1Sh-9_ISia_zwGINzRvyQ
            KAFKA_NODE_ID: 1
            KAFKA_PROCESS_ROLES: broker,controller
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
