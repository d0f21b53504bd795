id: replicas-unevenly-spread
title: Replicas or leaders are unevenly distributed
impact: upkeep
severity: {production: low, test: off, development: off}
pedantic: true
for: broker
when: broker.is_observed && broker.is_up
check: health.broker_share
guide: "7"
references:
  - https://kafka.apache.org/documentation/#basic_ops_cluster_expansion
peers: [superstream/replica-distribution]
why: |
  Kafka does not move existing replicas by itself. A new broker stays empty, and the others keep
  their load and their full disks.
fix:
  summary: Move replicas with `kafka-reassign-partitions.sh` or Cruise Control
  note: >-
    Limit the rate with --throttle, because replication competes with clients for disk and
    network.
problems:
  replicas:
    title: Replicas are unevenly distributed over the brokers
    message: >-
      {broker.name} {has|have} {broker.replica_count} {replica|replicas}, while the average is
      {cluster.mean_replicas}.
  leaders:
    title: Broker leads far more partitions than the others
    severity: {production: medium, test: off, development: off}
    message: >-
      {broker.name} {is|are} the preferred leader of {count} {partition|partitions}, while the
      average is {mean}.
    why: >-
      The leader handles every write to a partition. A leader election alone does not help, because
      it chooses the first broker of each replica list.
    fix:
      summary: >-
        Reorder the replica lists with `kafka-reassign-partitions.sh`, then elect the preferred
        leaders
      note: Put every broker first equally often. Changing only the order copies no data.
ko:
  title: 복제본이나 리더가 고르게 분산되어 있지 않습니다
  why: Kafka는 이미 배치한 복제본을 스스로 옮기지 않습니다. 새 브로커는 비어 있고, 기존 브로커의 부하와 디스크 사용량은 줄지 않습니다.
  fix:
    summary: "`kafka-reassign-partitions.sh`나 Cruise Control로 복제본을 옮깁니다"
    note: 복제가 클라이언트와 디스크 및 네트워크를 함께 쓰므로 --throttle로 속도를 제한하십시오.
  problems:
    replicas:
      title: 복제본이 브로커에 고르게 분산되어 있지 않습니다
      message: "{broker.name}의 복제본은 {broker.replica_count}개이고 평균은 {cluster.mean_replicas}개입니다."
    leaders:
      title: 리더가 일부 브로커에 몰려 있습니다
      message: 선호 리더가 {broker.name}인 파티션은 {count}개이고 평균은 {mean}개입니다.
      why: 파티션의 모든 쓰기는 리더가 처리합니다. 리더 선출은 복제본 목록의 첫 브로커를 고르므로 선출만으로는 해결되지 않습니다.
      fix:
        summary: "`kafka-reassign-partitions.sh`로 복제본 순서를 바꾼 뒤 선호 리더 선출을 실행합니다"
        note: 모든 브로커가 고르게 맨 앞에 오도록 하십시오. 순서만 바꾸면 데이터는 복사되지 않습니다.
examples:
  - bad: snapshot.yaml
    name: a new broker without replicas
    finds: ["broker 3 [replicas]"]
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
  - bad: snapshot.yaml
    name: one broker is first in every replica list
    finds: ["broker 1 [leaders]"]
    text: |
      brokers: [{id: 1, host: kafka-1}, {id: 2, host: kafka-2}]
      topics:
        - name: orders
          partitions: &partitions
            - {id: 0, leader: 1, replicas: [1, 2], isr: [1, 2]}
            - {id: 1, leader: 1, replicas: [1, 2], isr: [1, 2]}
            - {id: 2, leader: 1, replicas: [1, 2], isr: [1, 2]}
            - {id: 3, leader: 1, replicas: [1, 2], isr: [1, 2]}
            - {id: 4, leader: 1, replicas: [1, 2], isr: [1, 2]}
        - {name: invoices, partitions: *partitions}
        - {name: payments, partitions: *partitions}
        - {name: returns, partitions: *partitions}
  - good: snapshot.yaml
    name: too few replicas to judge
    text: |
      brokers: [{id: 1, host: kafka-1}, {id: 2, host: kafka-2}]
      topics:
        - name: orders
          partitions: [{id: 0, leader: 1, replicas: [1], isr: [1]}]
