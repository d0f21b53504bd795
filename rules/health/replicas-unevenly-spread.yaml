id: replicas-unevenly-spread
title: Replicas are unevenly distributed over the brokers
impact: upkeep
severity: {production: low, test: off, development: off}
for: broker
when: broker.is_observed && broker.is_up && cluster.mean_replicas >= 20
require: broker.has_fair_share
message: >-
  {broker.name} has {broker.replica_count} replicas, while the average is {cluster.mean_replicas}.
guide: "7"
references:
  - https://kafka.apache.org/documentation/#basic_ops_cluster_expansion
peers: [superstream/replica-distribution]
why: |
  Kafka does not move existing replicas by itself. A new broker stays empty, and the others keep
  their load and their full disks.
fix:
  summary: Move replicas with kafka-reassign-partitions.sh or Cruise Control
  note: >-
    Limit the rate with --throttle, because replication competes with clients for disk and
    network.
ko:
  title: 복제본이 브로커에 고르게 분산되어 있지 않습니다
  message: "{broker.name}의 복제본은 {broker.replica_count}개이고 평균은 {cluster.mean_replicas}개입니다."
  why: Kafka는 이미 배치한 복제본을 스스로 옮기지 않습니다. 새 브로커는 비어 있고, 기존 브로커의 부하와 디스크 사용량은 줄지 않습니다.
  fix:
    summary: kafka-reassign-partitions.sh나 Cruise Control로 복제본을 옮깁니다
    note: 복제가 클라이언트와 디스크 및 네트워크를 함께 쓰므로 --throttle로 속도를 제한하십시오.
examples:
  - bad: snapshot.yaml
    name: a new broker without replicas
    finds: [broker 3]
    text: |
      brokers: [{id: 1, host: kafka-1}, {id: 2, host: kafka-2}, {id: 3, host: kafka-3}]
      topics:
        - &orders
          name: orders
          partitions:
            - {id: 0, leader: 1, replicas: [1, 2], isr: [1, 2]}
            - {id: 1, leader: 1, replicas: [1, 2], isr: [1, 2]}
            - {id: 2, leader: 2, replicas: [2, 1], isr: [1, 2]}
            - {id: 3, leader: 2, replicas: [2, 1], isr: [1, 2]}
            - {id: 4, leader: 1, replicas: [1, 2], isr: [1, 2]}
            - {id: 5, leader: 1, replicas: [1, 2], isr: [1, 2]}
            - {id: 6, leader: 2, replicas: [2, 1], isr: [1, 2]}
            - {id: 7, leader: 2, replicas: [2, 1], isr: [1, 2]}
        - {<<: *orders, name: invoices}
        - {<<: *orders, name: payments}
        - {<<: *orders, name: returns}
  - good: snapshot.yaml
    name: too few replicas to judge
    text: |
      brokers: [{id: 1, host: kafka-1}, {id: 2, host: kafka-2}]
      topics:
        - name: orders
          partitions: [{id: 0, leader: 1, replicas: [1], isr: [1]}]
