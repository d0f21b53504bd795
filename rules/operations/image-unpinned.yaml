id: image-unpinned
title: Image version is not pinned
impact: upkeep
severity: {production: medium, test: low, development: low}
for: node
when: node.is_containerised
require: node.image_is_pinned
message: "{node.name} has the image {node.image_name} without a fixed version or digest."
references:
  - https://docs.docker.com/reference/compose-file/services/#image
peers: [compose-lint/CL-0004, kube-linter/latest-tag]
why: >-
  Every pull can bring another release. Nodes may then run different versions, and a restart can
  become an unplanned upgrade that cannot be rolled back.
fix:
  summary: Pin the image to the version that runs now, or to its digest
  effect: restart
  note:
    - when: node.software == "kafka"
      text: Kafka logs its version at every start, after "Kafka version:".
    - when: cluster.platform in ["compose", "swarm", "vm"]
      text: "`docker image inspect` shows the digest under RepoDigests."
    - when: cluster.platform in ["kubernetes", "helm", "strimzi", "cfk", "koperator"]
      text: "`kubectl describe pod` shows the digest under Image ID."
ko:
  title: 이미지 버전이 고정되어 있지 않습니다
  message: "{node.name}의 이미지({node.image_name})에 고정된 버전이나 다이제스트가 없습니다."
  why: 이미지를 받을 때마다 릴리스가 달라질 수 있습니다. 노드마다 버전이 달라지거나, 재시작이 되돌릴 수 없는 업그레이드가 될 수 있습니다.
  fix:
    summary: 이미지를 현재 실행 중인 버전이나 그 다이제스트로 고정합니다
    note:
      - Kafka는 시작할 때마다 로그의 "Kafka version:" 뒤에 버전을 기록합니다.
      - 다이제스트는 `docker image inspect`의 RepoDigests에서 확인합니다.
      - 다이제스트는 `kubectl describe pod`의 Image ID에서 확인합니다.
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
    environment: test
    text: |
      services:
        kafka:
          build:
            dockerfile_inline: |
              FROM eclipse-temurin:21-jre
              COPY kafka /opt/kafka
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
  - good: compose
    environment: test
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
        ui: {image: "provectuslabs/kafka-ui:latest"}
  - good: compose
    name: the default of the variable is a version
    environment: test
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
