id: retention-too-short
title: Retention is shorter than a day
impact: data-loss
severity: {production: medium, test: off, development: off}
pedantic: true
escalate:
  - when: topic.is_retention_in_seconds
    severity: {test: medium}
for: topic
when: topic.kind != "internal" && topic.deletes_by_time
require: topic.retention_ms >= 86400000
message: >-
  Records in {topic.name} are deleted after {topic.retention_time}, even before they are read.
references:
  - https://kafka.apache.org/documentation/#topicconfigs_retention.ms
why: >-
  A consumer that stops or lags for longer than the retention time loses records without an error.
  An outage at night or over a weekend easily lasts that long.
fix:
  summary: >-
    Raise the retention above the longest consumer outage, for example to
    {topic.intended_retention_time}
  set:
    retention.ms: "{topic.intended_retention_ms}"
  unsafe: true
  note:
    - when: topic.is_retention_in_seconds
      text: >-
        The value looks like {topic.intended_retention_time} written in seconds, but its unit is
        milliseconds.
    - First check that the disks have room for the additional records.
ko:
  title: 보존 기간이 하루보다 짧습니다
  message: "{topic.name}의 레코드는 읽지 않았더라도 {topic.retention_time} 뒤에 삭제됩니다."
  why: 보존 기간보다 오래 멈추거나 뒤처진 컨슈머는 오류 없이 레코드를 잃습니다. 야간이나 주말 장애는 쉽게 그만큼 길어집니다.
  fix:
    summary: >-
      보존 기간을 {topic.intended_retention_time} 등 가장 긴 컨슈머 장애보다 긴 값으로 설정합니다
    note:
      - 이 값은 {topic.intended_retention_time} 기간을 초로 적은 것 같지만 단위는 밀리초입니다.
      - 먼저 디스크에 여유 공간이 있는지 확인하십시오.
examples:
  - bad: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      # finding:
      log.retention.hours=1
  - bad: topics.yaml
    name: a topic whose cluster is described elsewhere
    text: |
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaTopic
      metadata: {name: orders, labels: {strimzi.io/cluster: events}}
      spec:
        partitions: 6
        replicas: 3
        config:
          # finding:
          retention.ms: 14400000
  - bad: main.tf
    name: a week in seconds
    text: |
      resource "kafka_topic" "orders" {
        name               = "orders"
        partitions         = 12
        replication_factor = 3
        config = {
          # finding:
          "retention.ms" = "604800"
        }
      }
  - bad: server.properties
    name: a script shortens the retention of a topic
    by-hand: the command has to change
    files:
      server.properties: |
        broker.id=0
        log.dirs=/var/lib/kafka
        log.retention.hours=168
        zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      tune.sh: |
        #!/bin/sh
        # finding:
        kafka-configs.sh --bootstrap-server kafka1:9092 --entity-type topics --entity-name orders --alter --add-config retention.ms=3600000
  - good: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      log.retention.hours=24
  - undecided: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      log.retention.hours=${HOURS}
