id: future-timestamps-accepted
title: A record with a timestamp in the future is never deleted
impact: outage
severity: {production: low, test: off, development: off}
escalate:
  - when: is_set(broker["log.message.timestamp.after.max.ms"])
    severity: {production: medium, test: low}
for: broker
when: '(!has(cluster.managed) || cluster.platform == "msk") && broker["log.message.timestamp.type"] == "CreateTime" && "delete" in broker["log.cleanup.policy"]'
require: broker.refuses_future_records
message: "{broker.name}: timestamps far in the future are accepted, and one such record can block the deletion of old data in its partition"
references:
  - https://kafka.apache.org/documentation/#brokerconfigs_log.message.timestamp.after.max.ms
  - https://cwiki.apache.org/confluence/display/KAFKA/KIP-937%3A+Improve+Message+Timestamp+Validation
why: |
  Kafka deletes a segment when its latest timestamp is older than the retention time. A producer
  with a wrong clock, or one that sends seconds as milliseconds or the reverse, stops that for
  centuries, and for all segments after it. Since Kafka 4.0, brokers refuse timestamps that are more
  than an hour ahead.
fix:
  summary: '{broker.knows_limit_ahead ? "Refuse" : "Upgrade to Kafka 3.6 or later and refuse"} records from more than an hour ahead, as Kafka 4.0 does'
  set:
    log.message.timestamp.after.max.ms: '{broker.knows_limit_ahead ? "3600000" : ""}'
  effect: rolling-restart
  unsafe: true
  note: Producers with a wrong clock then get an error.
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
          environment: {KAFKA_PROCESS_ROLES: "broker,controller", KAFKA_NODE_ID: 1, KAFKA_CONTROLLER_QUORUM_VOTERS: "1@kafka:9093", KAFKA_LISTENERS: "PLAINTEXT://:9092,CONTROLLER://:9093", KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER}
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
