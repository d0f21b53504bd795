id: consumer-group-behind
title: Consumer group is lagging
impact: broken
severity: {production: medium, test: medium, development: off}
for: group
when: cluster.has_state_from_metrics || !group.is_empty
require: "!group.is_far_behind"
# The values of the last message decide which groups share a finding, so it has the state.
message:
  - when: group.lacks_members
    text: >-
      Consumer {group.name:group|groups} {group.name} {has|have} no members and {is|are}
      {group.total_lag} {record|records} behind, mainly in {group.worst_topic}.
  - when: "!group.is_rebalancing"
    text: >-
      Consumer {group.name:group|groups} {group.name} {is|are} {group.total_lag} {record|records}
      behind, mainly in {group.worst_topic}.
  - >-
    Consumer {group.name:group|groups} {group.name} {is|are} rebalancing ({group.state}) and
    {group.total_lag} {record|records} behind, mainly in {group.worst_topic}.
guide: "7"
references:
  - https://kafka.apache.org/documentation/#basic_ops_consumer_lag
  - https://kafka.apache.org/documentation/#brokerconfigs_log.retention.ms
peers: [awesome-prometheus-alerts/KafkaConsumerGroupLag]
why: |
  If retention deletes records before the group has read them, the group misses them without an
  error. Until then, all systems downstream work with old data.
fix:
  summary:
    - when: group.lacks_members
      text: Start the group's consumers, or find in their logs why they stopped
    - when: group.is_rebalancing
      text: If the group keeps rebalancing, find the consumers that leave and rejoin it
    - when: cluster.has_state_from_metrics
      text: Check that the group has members and is stable, then find its lagging partitions
    - Find the lagging partitions, then fix their consumers or add more
  command: kafka-consumer-groups.sh --describe --group {group.name}
  note:
    - when: group.is_rebalancing && !group.lacks_members
      text: >-
        A consumer leaves when it restarts, misses heartbeats for session.timeout.ms or does not poll
        within max.poll.interval.ms. Each added consumer causes another rebalance.
    - when: "!group.is_rebalancing && !group.lacks_members"
      text: Consumers beyond the number of partitions stay idle.
ko:
  title: 컨슈머 그룹이 처리 속도를 따라가지 못합니다
  message:
    - >-
      {group.name} 그룹에 멤버가 없고 레코드 {group.total_lag}개만큼 뒤처져 있습니다(주요 토픽: {group.worst_topic}).
    - >-
      {group.name} 그룹이 레코드 {group.total_lag}개만큼 뒤처져 있습니다(주요 토픽: {group.worst_topic}).
    - >-
      {group.name} 그룹이 리밸런싱 중({group.state})이며 레코드 {group.total_lag}개만큼 뒤처져
      있습니다(주요 토픽: {group.worst_topic}).
  why: 그룹이 읽기 전에 보존 기간이 지나면 메시지가 오류 없이 삭제됩니다. 그전까지 후속 시스템은 모두 오래된 데이터로 동작합니다.
  fix:
    summary:
      - 그룹의 컨슈머를 시작하거나 로그에서 중지된 원인을 찾습니다
      - 리밸런싱이 계속되면 그룹을 떠났다가 다시 참여하는 컨슈머를 찾습니다
      - 그룹에 멤버가 있고 안정 상태인지 확인한 뒤 지연된 파티션을 찾습니다
      - 지연된 파티션을 찾아 해당 컨슈머를 고치거나 컨슈머를 늘립니다
    note:
      - >-
        컨슈머는 재시작하거나, session.timeout.ms 동안 하트비트를 보내지 못하거나, max.poll.interval.ms 안에
        poll하지 않으면 그룹을 떠납니다. 컨슈머를 추가할 때마다 리밸런싱이 다시 일어납니다.
      - 파티션 수를 넘는 컨슈머는 유휴 상태로 남습니다.
examples:
  - bad: snapshot.yaml
    finds: [group billing]
    text: |
      groups:
        - id: billing
          state: STABLE
          type: consumer
          members: [{id: billing-1}]
          offsets: [{topic: orders, partition: 0, committed: 1000, end: 51000, lag: 50000}]
  - bad: snapshot.yaml
    name: half of a small topic is unread
    finds: [group billing]
    text: |
      groups:
        - id: billing
          state: STABLE
          type: consumer
          members: [{id: billing-1}]
          offsets: [{topic: orders, partition: 0, committed: 0, end: 500, lag: 500}]
  - good: snapshot.yaml
    name: a short delay in a topic with billions of records
    text: |
      groups:
        - id: billing
          state: STABLE
          type: consumer
          members: [{id: billing-1}]
          offsets: [{topic: clicks, partition: 0, committed: 4999980000, end: 5000000000, lag: 20000}]
  - good: snapshot.yaml
    name: a few records in flight
    text: |
      groups:
        - id: billing
          state: STABLE
          type: consumer
          members: [{id: billing-1}]
          offsets: [{topic: orders, partition: 0, committed: 50900, end: 51000, lag: 100}]
  - good: snapshot.yaml
    name: a group without members is reported by another rule
    text: |
      groups:
        - id: billing
          state: EMPTY
          type: classic
          members: []
          offsets: [{topic: orders, partition: 0, committed: 1000, end: 51000, lag: 50000}]
  - undecided: snapshot.yaml
    name: the end offset of the partition is unknown
    text: |
      groups:
        - id: billing
          state: STABLE
          type: consumer
          members: [{id: billing-1}]
          offsets: [{topic: orders, partition: 0, committed: 1000}]
