id: retention-too-short
title: Retention is shorter than a day
impact: data-loss
severity: {production: medium, test: off, development: off}
for: topic
when: topic.kind != "internal" && topic.deletes_by_time
check: topics.short_retention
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
  note: First check that the disks have room for the additional records.
problems:
  in-seconds:
    title: Retention looks like seconds
    severity: {production: medium, test: medium, development: off}
    message: >-
      Records in {topic.name} are deleted after {topic.retention_time}: the retention looks like
      {topic.intended_retention_time} in seconds.
    why: The unit is milliseconds, so records are deleted even before they are read.
  below-a-day:
    pedantic: true
    message: >-
      Records in {topic.name} are deleted after {topic.retention_time}, even before they are read.
ko:
  title: 보존 기간이 하루보다 짧습니다
  why: 보존 기간보다 오래 멈추거나 뒤처진 컨슈머는 오류 없이 레코드를 잃습니다. 야간이나 주말 장애는 쉽게 그만큼 길어집니다.
  fix:
    summary: >-
      보존 기간을 {topic.intended_retention_time} 등 가장 긴 컨슈머 장애보다 긴 값으로 설정합니다
    note: 먼저 디스크에 여유 공간이 있는지 확인하십시오.
  problems:
    in-seconds:
      title: 보존 기간을 초로 적은 것 같습니다
      message: >-
        {topic.name}의 레코드는 {topic.retention_time} 뒤에 삭제됩니다. {topic.intended_retention_time}
        기간을 초로 적은 것 같습니다.
      why: 단위는 밀리초이므로 레코드가 읽기도 전에 삭제됩니다.
    below-a-day:
      message: "{topic.name}의 레코드는 읽지 않았더라도 {topic.retention_time} 뒤에 삭제됩니다."
examples:
  - bad: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      # finding: below-a-day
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
          # finding: below-a-day
          retention.ms: 14400000
  - bad: main.tf
    name: a week in seconds
    text: |
      resource "kafka_topic" "orders" {
        name               = "orders"
        partitions         = 12
        replication_factor = 3
        config = {
          # finding: in-seconds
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
        # finding: below-a-day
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
