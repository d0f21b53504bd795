id: future-timestamps-accepted
title: Future timestamps can block retention
impact: outage
severity: {production: low, test: off, development: off}
pedantic: true
escalate:
  - when: is_set(broker["log.message.timestamp.after.max.ms"])
    severity: {production: medium, test: low}
for: broker
when: '(!has(cluster.managed) || cluster.platform == "msk") && broker["log.message.timestamp.type"] == "CreateTime" && "delete" in broker["log.cleanup.policy"]'
require: broker.refuses_future_records
message: Timestamps more than a year in the future are accepted on {broker.name}.
references:
  - https://kafka.apache.org/documentation/#brokerconfigs_log.message.timestamp.after.max.ms
  - https://cwiki.apache.org/confluence/display/KAFKA/KIP-937%3A+Improve+Message+Timestamp+Validation
why: >-
  Kafka deletes a segment when its newest timestamp has expired. One record from a producer with a
  wrong clock or time unit keeps that segment and all later ones on the disk.
fix:
  summary: >-
    On {cluster.version_names["3.6"]} or later, limit `log.message.timestamp.after.max.ms` to one
    hour (`3600000`)
  set:
    log.message.timestamp.after.max.ms: '{broker.knows_limit_ahead ? "3600000" : ""}'
  effect: rolling-restart
  unsafe: true
  note:
    - when: "!broker.knows_limit_ahead"
      text: Earlier versions ignore this setting and have to be upgraded first.
    - This is the default since Kafka 4.0. Producers with a wrong clock then get an error.
ko:
  title: 미래의 타임스탬프가 데이터 삭제를 막을 수 있습니다
  message: "{broker.name}에서 타임스탬프가 1년 넘게 미래인 레코드를 허용합니다."
  why: >-
    Kafka는 가장 최근 타임스탬프가 만료된 세그먼트를 삭제합니다. 시계나 시간 단위가 잘못된 프로듀서의 레코드 하나
    때문에 그 세그먼트와 이후 세그먼트가 모두 디스크에 남습니다.
  fix:
    summary: >-
      {cluster.version_names["3.6"]} 이상에서 `log.message.timestamp.after.max.ms`를
      1시간(`3600000`)으로 제한합니다
    note:
      - 이전 버전은 이 설정을 무시하므로 먼저 업그레이드해야 합니다.
      - Kafka 4.0부터는 이 값이 기본값입니다. 시계가 잘못된 프로듀서는 오류를 받게 됩니다.
examples:
  - bad: compose
    name: the default before Kafka 4.0
    text: |
      services:
        kafka:
          # finding:
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
  - bad: compose
    name: a release that has no limit for the future
    by-hand: Kafka has to be upgraded
    text: |
      services:
        kafka:
          # finding:
          image: confluentinc/cp-kafka:7.4.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
  - good: compose
    name: the default since Kafka 4.0
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.1
          environment: {KAFKA_PROCESS_ROLES: "broker,controller", KAFKA_NODE_ID: 1, KAFKA_CONTROLLER_QUORUM_VOTERS: "1@kafka:9093", KAFKA_LISTENERS: "PLAINTEXT://:9092,CONTROLLER://:9093", KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER, KAFKA_LOG_DIRS: /var/lib/kafka/data}
          volumes: ["kafka:/var/lib/kafka/data"]
      volumes: {kafka: {}}
  - good: compose
    name: a limit in both directions
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.4.0
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            KAFKA_LOG_MESSAGE_TIMESTAMP_DIFFERENCE_MAX_MS: 604800000
          volumes: ["kafka:/var/lib/kafka/data"]
      volumes: {kafka: {}}
