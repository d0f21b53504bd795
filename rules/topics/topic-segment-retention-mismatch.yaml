id: topic-segment-retention-mismatch
title: Records are kept beyond the retention limit
impact: data-loss
severity: {production: medium, test: low, development: low}
for: topic
when: topic.kind != "internal"
check: topics.delayed_deletion
references:
  - https://kafka.apache.org/documentation/#topicconfigs_segment.ms
  - https://kafka.apache.org/documentation/#topicconfigs_retention.ms
why: >-
  Kafka deletes only whole segments, and only at each retention check. Until then, expired records
  use disk space and may violate data protection rules.
problems:
  segment-long:
    title: Segments stay open longer than the retention time
    pedantic: true
    escalate:
      - when: is_minor
        severity: {production: low, test: low, development: low}
    message: >-
      The retention of {topic.name} is {topic.retention_time}, but segment.ms keeps a segment open
      for up to {segment}.
    fix:
      summary: Roll segments after a quarter of the retention time
      set:
        segment.ms: "{advised}"
      effect: rolling-restart
      unsafe: true
  segment-large:
    title: Segments are too large for the retention size
    message: >-
      A partition of {topic.name} can exceed retention.bytes ({limit}) by up to segment.bytes
      ({segment}).
    fix:
      summary: Lower the segment size to a quarter of the retention size
      set:
        segment.bytes: "{advised}"
      effect: rolling-restart
      unsafe: true
  check-interval-long:
    title: Retention is checked too rarely
    message: >-
      The retention of {topic.name} is {topic.retention_time}, but brokers check for expired records
      only every {interval}.
    fix:
      summary: Lower `log.retention.check.interval.ms` to the retention time
      set:
        log.retention.check.interval.ms: "{topic.retention_ms}"
      effect: rolling-restart
      unsafe: true
ko:
  title: 레코드가 보존 한도를 넘어 유지됩니다
  why: Kafka는 보존 검사 때에만 세그먼트 단위로 삭제합니다. 그때까지 만료된 레코드가 디스크를 차지하고 데이터 보호 규정을 위반할 수 있습니다.
  problems:
    segment-long:
      title: 세그먼트가 보존 기간보다 오래 열려 있습니다
      message: >-
        {topic.name}의 보존 기간은 {topic.retention_time}이지만 segment.ms에 따라
        세그먼트가 최대 {segment} 동안 열려 있습니다.
      fix: 보존 기간의 4분의 1마다 세그먼트를 교체합니다
    segment-large:
      title: 세그먼트가 보존 크기에 비해 너무 큽니다
      message: >-
        {topic.name}의 파티션이 retention.bytes({limit})를 최대
        segment.bytes({segment})만큼 초과할 수 있습니다.
      fix: 세그먼트 크기를 보존 크기의 4분의 1로 낮춥니다
    check-interval-long:
      title: 보존 검사 주기가 너무 깁니다
      message: "{topic.name}의 보존 기간은 {topic.retention_time}이지만 브로커는 {interval}마다 만료된 레코드를 검사합니다."
      fix: "`log.retention.check.interval.ms`를 보존 기간만큼 낮춥니다"
examples:
  - good: server.properties
    name: a segment as large as the limit
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      log.retention.bytes=1073741824
  - bad: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      # finding: segment-long
      log.roll.hours=48
      log.retention.hours=24
  - bad: compose
    name: a segment is larger than the partition may become
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.0
          environment:
            KAFKA_NODE_ID: 1
            KAFKA_PROCESS_ROLES: broker,controller
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
            # finding: segment-large
            KAFKA_LOG_RETENTION_BYTES: 50000000
  - bad: server.properties
    name: Kafka looks for expired records every five minutes
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      # finding: check-interval-long
      log.retention.ms=3000
  - bad: server.properties
    name: a day in quiet partitions, whose segments stay open for a week
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      # finding: segment-long
      log.retention.hours=24
  - good: server.properties
    name: Kafka's default of seven days for both
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
  - bad: server.properties
    name: with little traffic, a segment of three days stays open for seven
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      # finding: segment-long
      log.retention.hours=72
  - undecided: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      log.roll.ms=86400000
      log.retention.ms=${RETENTION}
