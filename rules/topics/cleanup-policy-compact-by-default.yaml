id: cleanup-policy-compact-by-default
title: Topics are compacted by default
impact: outage
severity: {production: medium, test: medium, development: low}
pedantic: true
for: broker
when: is_set(broker["log.cleanup.policy"])
require: '!("compact" in broker["log.cleanup.policy"])'
message: log.cleanup.policy on {broker.name} compacts every topic that has no policy of its own.
references:
  - https://kafka.apache.org/documentation/#brokerconfigs_log.cleanup.policy
  - https://kafka.apache.org/documentation/#compaction
why: >-
  A compacted topic rejects records without a key, and eventually keeps only the latest record of
  each key.
fix:
  summary: Set `log.cleanup.policy=delete`, and compact only the topics that need it
  set:
    log.cleanup.policy: delete
  effect: rolling-restart
  unsafe: true
  note:
    - >-
      First set `cleanup.policy=compact` on the topics that must stay compacted, or retention
      deletes their old records.
ko:
  title: 토픽이 기본적으로 컴팩션됩니다
  message: "{broker.name}의 log.cleanup.policy 때문에 자체 정책이 없는 모든 토픽이 컴팩션됩니다."
  why: 컴팩션 토픽은 키가 없는 레코드를 거부하며 결국 키마다 최신 레코드만 남깁니다.
  fix:
    summary: "`log.cleanup.policy=delete`로 설정하고 필요한 토픽만 컴팩션합니다"
    note:
      - 컴팩션을 유지할 토픽에 먼저 `cleanup.policy=compact`를 설정하십시오. 그러지 않으면 오래된 레코드가 삭제됩니다.
examples:
  - bad: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      # finding:
      log.cleanup.policy=compact
  - good: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      log.cleanup.policy=delete
  - undecided: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      log.cleanup.policy=${POLICY}
