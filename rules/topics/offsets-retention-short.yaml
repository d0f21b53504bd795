id: offsets-retention-short
title: Consumer groups lose their offsets too early
impact: data-loss
severity: {production: high, test: low, development: off}
escalate:
  - when: broker.offsets_retention_ms >= 604800000
    severity: {production: medium, test: off}
  - when: is_set(broker["offsets.retention.minutes"])
    severity: {development: low}
for: broker
require: broker.offsets_retention_ms >= broker.needed_offsets_retention_ms
message: "{broker.name}: committed offsets expire after {broker.offsets_retention_time}, so a consumer group that pauses longer loses its position and skips or rereads records"
references:
  - https://kafka.apache.org/documentation/#brokerconfigs_offsets.retention.minutes
why: |
  A group without members keeps its offsets for offsets.retention.minutes; before Kafka 2.1, this
  time counted from its last commit. Afterwards the group starts at the oldest or the newest record:
  it processes everything again or skips what it has not read. Connectors for quiet topics lose their
  offsets as well, if nothing arrives for that long and they are restarted.
fix:
  summary: Keep offsets for as long as records, and at least for a week
  set:
    offsets.retention.minutes: "{broker.needed_offsets_retention_ms / 60000}"
  effect: rolling-restart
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
  - bad: server.properties
    name: Kafka's default of seven days, for records that are kept for a month
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      # finding:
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
