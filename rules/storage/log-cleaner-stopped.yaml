id: log-cleaner-stopped
title: Broker no longer compacts its logs
impact: outage
severity: {production: high, test: medium, development: low}
for: broker
when: broker.is_observed
require: size(broker.uncompacted_replicas) == 0
message: >-
  {broker.name} {does|do} not compact {size(broker.uncompacted_replicas)} of {broker.name:its|their}
  replicas, including {broker.largest_uncompacted}.
yields-to: [log-cleaner-disabled]
references:
  - https://kafka.apache.org/documentation/#compaction
  - https://cwiki.apache.org/confluence/display/KAFKA/KIP-346+-+Improve+LogCleaner+behavior+on+error
why: >-
  Compacted topics such as __consumer_offsets grow until the disk is full, and a new group
  coordinator needs minutes or hours to load its offsets.
fix:
  summary: Find the cause in the broker's `log-cleaner.log` ("uncleanable"), and restart the broker
  note: >-
    A restart does not repair a corrupt record. Copy the replica again from an in-sync replica,
    for example by moving it to another broker and back.
ko:
  title: 브로커가 로그 컴팩션을 더 이상 하지 않습니다
  message: >-
    {broker.name}에서 {broker.largest_uncompacted} 등 복제본
    {size(broker.uncompacted_replicas)}개가 컴팩션되지 않습니다.
  why: >-
    __consumer_offsets 같은 컴팩션 토픽이 디스크가 찰 때까지 커지고, 새 그룹 코디네이터가 오프셋을 읽는
    데 몇 분에서 몇 시간이 걸립니다.
  fix:
    summary: 브로커의 `log-cleaner.log`에서 원인("uncleanable")을 찾고 브로커를 재시작합니다
    note: 손상된 레코드는 재시작으로 복구되지 않습니다. 다른 브로커로 옮겼다가 되돌리는 등의 방법으로 동기화된 복제본에서 다시 복사하십시오.
examples:
  - bad: snapshot.yaml
    name: a partition of many segments
    finds: [broker 1]
    text: |
      brokers:
        - id: 1
          host: kafka-1
          log_dirs: [{path: /data, sizes: {__consumer_offsets-24: 96000000000, __consumer_offsets-25: 90000000}}]
      topics:
        - name: __consumer_offsets
          internal: true
          configs: {cleanup.policy: {value: compact}, segment.bytes: {value: "104857600"}}
          partitions: [{id: 24, leader: 1, replicas: [1], isr: [1]}, {id: 25, leader: 1, replicas: [1], isr: [1]}]
  - bad: snapshot.yaml
    name: one replica is much larger than the other
    finds: [broker 2]
    text: |
      brokers:
        - {id: 1, host: kafka-1, log_dirs: [{path: /data, sizes: {customers-0: 12000000}}]}
        - {id: 2, host: kafka-2, log_dirs: [{path: /data, sizes: {customers-0: 50000000}}]}
      topics:
        - name: customers
          configs: {cleanup.policy: {value: compact}, segment.bytes: {value: "1048576"}}
          partitions: [{id: 0, leader: 1, replicas: [1, 2], isr: [1, 2]}]
  - good: snapshot.yaml
    name: a topic with many keys is large on all brokers
    text: |
      brokers:
        - {id: 1, host: kafka-1, log_dirs: [{path: /data, sizes: {customers-0: 42000000}}]}
        - {id: 2, host: kafka-2, log_dirs: [{path: /data, sizes: {customers-0: 50000000}}]}
      topics:
        - name: customers
          configs: {cleanup.policy: {value: compact}, segment.bytes: {value: "1048576"}}
          partitions: [{id: 0, leader: 1, replicas: [1, 2], isr: [1, 2]}]
