id: connect-topics-shared
title: Kafka Connect clusters share internal topics
impact: broken
severity: {production: critical, test: high, development: medium}
for: related-service
check: topics.shared_connect_topics
references:
  - https://kafka.apache.org/documentation/#connect_running
  - https://docs.confluent.io/platform/current/connect/userguide.html#distributed-mode
why: >-
  Connect clusters that share internal topics start each other's connectors and overwrite each
  other's offsets.
fix:
  summary: Give each Connect cluster its own topics, or give all workers the same `group.id`
  effect: restart
  note:
    - A cluster with new topics starts without connectors and source offsets. Export them first.
problems:
  topics-shared:
    message: >-
      {related_service.name} {shares|share} {topics} with {other.name}, which has a different
      group.id.
ko:
  title: 여러 Kafka Connect 클러스터가 내부 토픽을 공유합니다
  why: 내부 토픽을 공유하는 Connect 클러스터는 서로의 커넥터를 실행하고 오프셋을 덮어씁니다.
  fix:
    summary: Connect 클러스터마다 별도의 토픽을 쓰거나 모든 워커의 `group.id`를 같게 합니다
    note:
      - 새 토픽을 쓰는 클러스터에는 커넥터와 소스 오프셋이 없습니다. 먼저 내보내십시오.
  problems:
    topics-shared:
      message: "{related_service.name} 워커가 group.id가 다른 {other.name} 워커와 {topics} 토픽을 공유합니다."
examples:
  - bad: compose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
        connect-1:
          image: quay.io/debezium/connect:3.0
          environment:
            BOOTSTRAP_SERVERS: kafka:9092
            GROUP_ID: sources
            # finding: topics-shared
            CONFIG_STORAGE_TOPIC: connect-configs
            OFFSET_STORAGE_TOPIC: sources-offsets
        connect-2:
          image: quay.io/debezium/connect:3.0
          environment:
            BOOTSTRAP_SERVERS: kafka:9092
            GROUP_ID: sinks
            # finding: topics-shared
            CONFIG_STORAGE_TOPIC: connect-configs
            OFFSET_STORAGE_TOPIC: sinks-offsets
  - good: compose
    name: two workers of one cluster
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
        connect-1:
          image: quay.io/debezium/connect:3.0
          environment: &worker
            BOOTSTRAP_SERVERS: kafka:9092
            GROUP_ID: sources
            CONFIG_STORAGE_TOPIC: connect-configs
            OFFSET_STORAGE_TOPIC: sources-offsets
        connect-2:
          image: quay.io/debezium/connect:3.0
          environment: *worker
