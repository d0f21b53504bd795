id: replication-throttle-left
title: A replication throttle is left over from a reassignment
impact: outage
severity: {production: low, test: low, development: off}
escalate:
  - when: cluster.is_replication_slowed
    severity: {production: medium, test: low, development: off}
for: cluster
when: cluster.is_running
require: size(cluster.leftover_throttles) == 0
message: >-
  Replication is throttled on {cluster.leftover_throttles}, although no reassignment is running.
references:
  - https://kafka.apache.org/documentation/#rep-throttle
why: |
  kafka-reassign-partitions.sh removes its throttle only when it is run with --verify after the
  reassignment. Until then, a replica that was down catches up only at the throttled rate, or never.
fix:
  summary: Remove the throttle
  command: "{cluster.throttle_removal}"
  effect: now
ko:
  title: 파티션 재할당 때 건 복제 속도 제한이 남아 있습니다
  message: 진행 중인 재할당이 없는데도 {cluster.leftover_throttles}의 복제 속도가 제한되어 있습니다.
  why: >-
    kafka-reassign-partitions.sh는 재할당이 끝난 뒤 --verify로 실행해야만 속도 제한을 해제합니다. 그전까지는 내려갔던 복제본이
    제한된 속도로만 따라잡거나 영영 따라잡지 못합니다.
  fix: 복제 속도 제한을 제거합니다
examples:
  - bad: snapshot.yaml
    finds: ["broker 1 · leader.replication.throttled.rate"]
    text: |
      brokers:
        - id: 1
          host: kafka-1
          configs:
            node.id: {value: "1", source: STATIC_BROKER_CONFIG}
            leader.replication.throttled.rate: {value: "1000000", source: DYNAMIC_BROKER_CONFIG}
      topics:
        - name: orders
          configs:
            leader.replication.throttled.replicas: {value: "0:1", source: DYNAMIC_TOPIC_CONFIG}
          partitions: [{id: 0, leader: 1, replicas: [1], isr: [1]}]
      reassignments: []
  - good: snapshot.yaml
    name: the reassignment is still running
    text: |
      brokers:
        - id: 1
          host: kafka-1
          configs:
            node.id: {value: "1", source: STATIC_BROKER_CONFIG}
            leader.replication.throttled.rate: {value: "1000000", source: DYNAMIC_BROKER_CONFIG}
      reassignments: [{topic: orders, partition: 0, replicas: [1, 2], adding: [2]}]
  - undecided: snapshot.yaml
    name: reassignments could not be read
    text: |
      brokers: [{id: 1, host: kafka-1}]
      refusals:
        - {call: ListPartitionReassignments, scope: cluster, kind: permission, error: refused, needs: Describe on the cluster}
