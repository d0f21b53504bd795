id: offsets-retention-short
title: Consumer offsets expire too early
impact: data-loss
severity: {production: medium, test: low, development: off}
escalate:
  - when: is_set(broker["offsets.retention.minutes"])
    severity: {development: low}
for: broker
require: broker.offsets_retention_ms >= 604800000
message: Committed offsets on {broker.name} expire after {broker.offsets_retention_time}.
references:
  - https://kafka.apache.org/documentation/#brokerconfigs_offsets.retention.minutes
why: >-
  A consumer group that is inactive for longer loses its position. It then processes all records
  again or skips those that it has not read.
fix:
  summary: Raise `offsets.retention.minutes` to at least a week
  short: Set {assignment}
  set:
    offsets.retention.minutes: 10080
  effect: rolling-restart
ko:
  title: 컨슈머 오프셋이 너무 일찍 만료됩니다
  message: "{broker.name}의 커밋된 오프셋이 {broker.offsets_retention_time} 뒤에 만료됩니다."
  why: 그보다 오래 멈춘 컨슈머 그룹은 위치를 잃어 모든 레코드를 다시 처리하거나 읽지 않은 레코드를 건너뜁니다.
  fix:
    summary: "`offsets.retention.minutes`를 최소 1주일로 높입니다"
    short: "{assignment} 설정을 적용합니다"
examples:
  - bad: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      log.retention.hours=168
      # finding:
      offsets.retention.minutes=1440
  - bad: server.properties
    name: less than a week, although records expire as early
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      log.retention.hours=24
      # finding:
      offsets.retention.minutes=1440
  - good: server.properties
    name: Kafka's default of seven days, for records that are kept for a month
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      log.retention.hours=720
  - good: server.properties
    name: Kafka's default of seven days for both
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
  - undecided: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      offsets.retention.minutes=${MINUTES}
