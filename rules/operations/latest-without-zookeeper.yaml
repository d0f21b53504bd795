id: latest-without-zookeeper
title: Image no longer supports ZooKeeper mode
impact: broken
severity: {production: high, test: high, development: high}
escalate:
  # The deployment may set the variable.
  - when: node.has_default_tag
    severity: {production: medium, test: medium, development: medium}
    impact: outage
  - when: at_least(node.version, "4.0")
    severity: {production: critical, test: critical, development: critical}
for: node
when: node.is_containerised && node.follows_latest
require: "!node.is_past_zookeeper"
message: "{node.image_name} is Kafka 4 or later and cannot use ZooKeeper."
references:
  - https://kafka.apache.org/documentation/#zk2kraft
  - https://docs.confluent.io/platform/current/release-notes/index.html
why: >-
  The container exits because process.roles is not set. A host with an older cached image keeps
  working only until the next pull.
fix:
  summary: Use `{node.image_with_zookeeper}`, the last release with ZooKeeper mode
  service:
    image: "{node.image_with_zookeeper}"
  effect: restart
  unsafe: true
  note: >-
    Never go below the version that runs now, which Kafka logs after "Kafka version:". Plan the
    migration to KRaft.
ko:
  title: 이미지가 ZooKeeper 모드를 더 이상 지원하지 않습니다
  message: "{node.image_name} 이미지는 Kafka 4 이상이라 ZooKeeper를 쓸 수 없습니다."
  why: process.roles가 없어 컨테이너가 종료됩니다. 예전 이미지가 캐시된 호스트도 이미지를 다시 받으면 실패합니다.
  fix:
    summary: ZooKeeper 모드가 있는 마지막 릴리스(`{node.image_with_zookeeper}`)를 사용합니다
    note: 현재 실행 중인 버전(로그의 "Kafka version:")보다 낮추지 마십시오. KRaft 마이그레이션을 계획하십시오.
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
    environment: test
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.4
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
  - good: compose
    name: KRaft mode
    environment: test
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
