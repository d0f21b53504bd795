id: log-cleaner-disabled
title: Log compaction is disabled
impact: outage
severity: {production: medium, test: low, development: low}
for: broker
when: is_set(broker["log.cleaner.enable"])
require: broker["log.cleaner.enable"]
message: log.cleaner.enable=false is set on {broker.name}.
references:
  - https://kafka.apache.org/documentation/#brokerconfigs_log.cleaner.enable
  - https://kafka.apache.org/documentation/#compaction
why: >-
  Compacted topics such as __consumer_offsets grow until the disk is full, and a new group
  coordinator needs minutes or hours to load its offsets.
fix:
  summary: Enable the log cleaner
  short: Set {assignment}
  set:
    log.cleaner.enable: true
  effect: rolling-restart
ko:
  title: 로그 컴팩션이 꺼져 있습니다
  message: "{broker.name}에 log.cleaner.enable=false 설정이 있습니다."
  why: >-
    __consumer_offsets 같은 컴팩션 토픽이 디스크가 찰 때까지 커지고, 새 그룹 코디네이터가 오프셋을 읽는
    데 몇 분에서 몇 시간이 걸립니다.
  fix:
    summary: 로그 클리너를 켭니다
    short: "{assignment} 설정을 적용합니다"
examples:
  - bad: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      # finding:
      log.cleaner.enable=false
  - good: server.properties
    name: Kafka's default
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
  - undecided: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      log.cleaner.enable=${CLEANER}
