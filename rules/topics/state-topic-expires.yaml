id: state-topic-expires
title: Retention deletes an application's state
impact: data-loss
severity: {production: critical, test: high, development: medium}
about-files: true
for: topic
when: topic.state_owner != ""
check: topics.expiring_state
references:
  - https://kafka.apache.org/documentation/#topicconfigs_cleanup.policy
  - https://debezium.io/documentation/reference/stable/connectors/mysql.html
  - https://docs.confluent.io/platform/current/schema-registry/installation/config.html
why: >-
  The application rebuilds its state from this topic at every start. Deleted schemas, offsets or
  table history go unnoticed until the next restart.
fix:
  summary: Set `cleanup.policy=compact` on {topic.name}
  override:
    cleanup.policy: compact
  effect: now
problems:
  not-compacted:
    message: >-
      {topic.name:Topic|Topics} {topic.name} {holds|hold} the state of {topic.state_owner}, but
      {topic.name:deletes|delete} records by {limits}.
  connect-not-compacted:
    title: Kafka Connect topic is not compact-only
    impact: broken
    severity: {production: critical, test: critical, development: high}
    message: >-
      {topic.name:Topic|Topics} {topic.name} {holds|hold} the state of {topic.state_owner}, but
      {topic.name:deletes|delete} records by {limits}.
    why: >-
      Since Kafka 2.6, Connect fails to start unless its internal topics have
      cleanup.policy=compact. Earlier versions lose connectors and offsets.
  history-expires:
    title: Retention deletes an application's history
    message: >-
      {topic.name:Topic|Topics} {topic.name} {holds|hold} the state of {topic.state_owner}, but
      {topic.name:deletes|delete} records by {limits}.
    fix:
      summary: >-
        Set `retention.ms` and `retention.bytes` to `-1` on {topic.name}, and do not compact it
      override:
        retention.ms: -1
        retention.bytes: '{topic.retention_bytes >= 0 ? "-1" : ""}'
      effect: now
ko:
  title: 보존 정책이 애플리케이션의 상태를 삭제합니다
  why: 애플리케이션은 시작할 때마다 이 토픽에서 상태를 복원합니다. 스키마, 오프셋, 테이블 이력이 삭제되어도 다음 재시작까지 드러나지 않습니다.
  fix: "{topic.name}에 `cleanup.policy=compact`를 설정합니다"
  problems:
    not-compacted:
      message: "{topic.name} 토픽은 {topic.state_owner}의 상태를 보관하지만 {limits} 설정에 따라 레코드를 삭제합니다."
    connect-not-compacted:
      title: Kafka Connect 토픽이 컴팩션 전용이 아닙니다
      message: "{topic.name} 토픽은 {topic.state_owner}의 상태를 보관하지만 {limits} 설정에 따라 레코드를 삭제합니다."
      why: >-
        Kafka 2.6부터 내부 토픽이 cleanup.policy=compact가 아니면 Connect가 시작되지 않습니다.
        이전 버전은 커넥터와 오프셋을 잃습니다.
    history-expires:
      title: 보존 정책이 애플리케이션의 이력을 삭제합니다
      message: "{topic.name} 토픽은 {topic.state_owner}의 상태를 보관하지만 {limits} 설정에 따라 레코드를 삭제합니다."
      fix: >-
        {topic.name}의 `retention.ms`와 `retention.bytes`를 `-1`로 설정하고 컴팩션은 사용하지
        않습니다
examples:
  - bad: server.properties
    name: a script changes the topic of the groups' positions
    by-hand: the command has to change
    files:
      server.properties: |
        broker.id=0
        log.dirs=/var/lib/kafka
        zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      tune.sh: |
        #!/bin/sh
        # finding: not-compacted
        kafka-configs.sh --bootstrap-server kafka1:9092 --entity-type topics \
          --entity-name __consumer_offsets --alter --add-config cleanup.policy=delete
  - bad: main.tf
    name: the Schema Registry's topic
    text: |
      resource "kafka_topic" "schemas" {
        name               = "_schemas"
        partitions         = 1
        replication_factor = 3
        config = {
          # finding: not-compacted
          "cleanup.policy" = "delete"
          "retention.ms"   = "604800000"
        }
      }
  - bad: main.tf
    name: records are deleted after Kafka's default time
    text: |
      resource "kafka_topic" "connect_offsets" {
        name               = "connect-offsets"
        partitions         = 25
        replication_factor = 3
        config = {
          # finding: connect-not-compacted
          "cleanup.policy" = "delete"
        }
      }
  - bad: main.tf
    name: a connector names its topic
    text: |
      resource "kafka_topic" "tables" {
        name               = "shop.tables"
        partitions         = 1
        replication_factor = 3
        config = {
          # finding: history-expires
          "retention.ms" = "604800000"
        }
      }
      resource "kafka-connect_connector" "shop" {
        name = "shop"
        config = {
          "connector.class"                     = "io.debezium.connector.mysql.MySqlConnector"
          "schema.history.internal.kafka.topic" = kafka_topic.tables.name
        }
      }
  - good: main.tf
    name: an application's own topic
    text: |
      resource "kafka_topic" "orders" {
        name               = "orders"
        partitions         = 12
        replication_factor = 3
        config = {
          "cleanup.policy" = "delete"
        }
      }
  - good: main.tf
    text: |
      resource "kafka_topic" "schemas" {
        name               = "_schemas"
        partitions         = 1
        replication_factor = 3
        config = {
          "cleanup.policy" = "compact"
        }
      }
  - good: main.tf
    name: Kafka Streams deletes the windows that are over
    text: |
      resource "kafka_topic" "counts" {
        name               = "invoices-counts-store-changelog"
        partitions         = 12
        replication_factor = 3
        config = {
          "cleanup.policy" = "compact,delete"
        }
      }
  - bad: main.tf
    name: the offsets of MSK Connect's workers, under a name of their own
    text: |
      resource "kafka_topic" "positions" {
        name               = "cdc-positions"
        partitions         = 25
        replication_factor = 3
        config = {
          # finding: connect-not-compacted
          "cleanup.policy" = "compact,delete"
          "retention.ms"   = "1209600000"
        }
      }
      resource "aws_mskconnect_worker_configuration" "cdc" {
        name                    = "cdc"
        properties_file_content = "offset.storage.topic=cdc-positions"
      }
