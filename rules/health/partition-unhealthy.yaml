id: partition-unhealthy
title: Partitions are offline or lack in-sync replicas
impact: broken
severity: {production: high, test: medium, development: low}
escalate:
  - when: partition_problem.name != "lagging"
    severity: {production: critical, test: high, development: medium}
for: partition-problem
when: cluster.has_state
check: health.partition_health
guide: "7"
references:
  - https://kafka.apache.org/documentation/#monitoring
  - https://kafka.apache.org/documentation/#replication
peers: [kafka-utils/replica_unavailability, kafka-utils/offline, kafka-utils/min_isr, karafka/topics-health, conduktor/MON-006]
why: |
  A partition without a leader can be neither read nor written. One with fewer in-sync replicas than
  min.insync.replicas rejects acks=all writes. A replica that does not keep up brings both one
  failure closer. Problems that disappear within seconds, as during a restart, are not reported.
fix:
  summary: Restore the replicas on {partition_problem.missing_brokers}
  command: kafka-topics.sh --describe {partition_problem.listing_option}
  note: >-
    Start brokers that are down, and repair failed disks. If a broker is running, check its
    log for replication errors.
  platforms:
    aiven: &service
      summary: Check the service for maintenance, and contact its support if this persists
      note: The service restarts and replaces its nodes itself.
    confluent-cloud: *service
    msk: *service
problems:
  offline:
    title: Partitions are offline
    message: The cluster has {count} offline {partition|partitions}, affecting {topics}.
    why: A partition without a reachable leader can be neither read nor written.
  under-min-isr:
    title: Partitions reject acks=all writes
    message: >-
      The cluster has {count} {partition|partitions} below min.insync.replicas, affecting {topics}.
    why: Writes with acks=all fail until enough replicas are in sync again.
  reassigning:
    title: A reassignment blocks acks=all writes
    message: >-
      A running reassignment leaves {count} {partition|partitions} below min.insync.replicas,
      affecting {topics}.
    why: >-
      Kafka caps min.insync.replicas at the number of assigned replicas. New replicas raise that cap
      immediately, but are in sync only when the copy is complete.
    fix:
      summary: Lower `min.insync.replicas` on these topics until the reassignment is complete
      note: >-
        Use the number of replicas that are in sync: min.insync.replicas=1 if there was one replica.
        Restore the value when `kafka-reassign-partitions.sh --list` no longer shows the topic.
  under-replicated:
    title: Partitions are under-replicated
    message: The cluster has {count} under-replicated {partition|partitions}, affecting {topics}.
    why: >-
      A lagging replica cannot become the leader, so the partition tolerates fewer failures.
  offline-metric:
    title: Metrics show offline partitions
    message: "{source} reports {count} offline {partition|partitions}."
    why: A partition without a reachable leader can be neither read nor written.
    fix:
      summary: Run `kafkalint live` inside the VPC to find the topics and brokers
  under-min-isr-metric:
    title: Metrics show partitions under min ISR
    message: "{source} reports {count} {partition|partitions} below min.insync.replicas."
    why: Writes with acks=all fail until enough replicas are in sync again.
    fix:
      summary: Run `kafkalint live` inside the VPC to find the topics and brokers
  under-replicated-metric:
    title: Metrics show under-replicated partitions
    message: "{source} reports {count} under-replicated {partition|partitions}."
    why: A lagging replica cannot become the leader, so the partition tolerates fewer failures.
    fix:
      summary: Run `kafkalint live` inside the VPC to find the topics and brokers
ko:
  title: 파티션이 오프라인이거나 ISR이 부족합니다
  why: >-
    리더가 없는 파티션은 읽을 수도 쓸 수도 없습니다. ISR이 min.insync.replicas보다 적은 파티션은 acks=all 쓰기를 거부합니다. 복제본
    하나가 뒤처져 있으면 다음 장애 때 이런 상태가 될 수 있습니다. 재시작할 때처럼 몇 초 안에 사라지는 문제는 보고하지 않습니다.
  fix:
    summary: "{partition_problem.missing_brokers}의 복제본을 복구합니다"
    note: 다운된 브로커를 시작하고 고장 난 디스크를 수리하십시오. 실행 중인 브로커는 로그에서 복제 오류를 확인하십시오.
    platforms:
      aiven: &ko-service
        summary: 서비스의 유지 보수 여부를 확인하고, 문제가 계속되면 지원팀에 문의합니다
        note: 노드는 서비스가 직접 재시작하거나 교체합니다.
      confluent-cloud: *ko-service
      msk: *ko-service
  problems:
    offline:
      title: 파티션이 오프라인입니다
      message: "{topics} 등 파티션 {count}개가 오프라인입니다."
      why: 리더에 연결할 수 없는 파티션은 읽을 수도 쓸 수도 없습니다.
    under-min-isr:
      title: 파티션이 acks=all 쓰기를 거부합니다
      message: "{topics} 등 파티션 {count}개의 동기화된 복제본 수가 min.insync.replicas보다 적습니다."
      why: 복제본이 충분히 동기화될 때까지 acks=all 쓰기가 실패합니다.
    reassigning:
      title: 재할당 때문에 acks=all 쓰기가 거부됩니다
      message: 진행 중인 재할당으로 {topics} 등 파티션 {count}개의 ISR이 min.insync.replicas보다 적습니다.
      why: Kafka는 min.insync.replicas를 할당된 복제본 수로 제한합니다. 새 복제본은 이 상한을 바로 높이지만 복사가 끝나야 동기화됩니다.
      fix:
        summary: 재할당이 끝날 때까지 해당 토픽의 `min.insync.replicas`를 낮춥니다
        note: >-
          동기화된 복제본 수에 맞추십시오. 복제본이 하나였다면 min.insync.replicas=1입니다.
          `kafka-reassign-partitions.sh --list`에 토픽이 더 이상 없으면 값을 되돌리십시오.
    under-replicated:
      title: 파티션의 복제본이 부족합니다
      message: "{topics} 등 파티션 {count}개에 뒤처진 복제본이 있습니다."
      why: 뒤처진 복제본은 리더가 될 수 없어 파티션이 견딜 수 있는 장애 수가 줄어듭니다.
    offline-metric:
      title: 메트릭상 파티션이 오프라인입니다
      message: "{source} 메트릭에 따르면 파티션 {count}개가 오프라인입니다."
      why: 리더에 연결할 수 없는 파티션은 읽을 수도 쓸 수도 없습니다.
      fix:
        summary: VPC 안에서 `kafkalint live`를 실행해 해당 토픽과 브로커를 찾습니다
    under-min-isr-metric:
      title: 메트릭상 파티션이 acks=all 쓰기를 거부합니다
      message: "{source} 메트릭에 따르면 파티션 {count}개의 ISR이 min.insync.replicas보다 적습니다."
      why: 복제본이 충분히 동기화될 때까지 acks=all 쓰기가 실패합니다.
      fix:
        summary: VPC 안에서 `kafkalint live`를 실행해 해당 토픽과 브로커를 찾습니다
    under-replicated-metric:
      title: 메트릭상 파티션의 복제본이 부족합니다
      message: "{source} 메트릭에 따르면 파티션 {count}개에 뒤처진 복제본이 있습니다."
      why: 뒤처진 복제본은 리더가 될 수 없어 파티션이 견딜 수 있는 장애 수가 줄어듭니다.
      fix:
        summary: VPC 안에서 `kafkalint live`를 실행해 해당 토픽과 브로커를 찾습니다
examples:
  - bad: snapshot.yaml
    name: one partition is offline, another rejects writes
    finds: ["topic orders [offline]", "topic orders [under-min-isr]"]
    text: |
      brokers: [{id: 1, host: kafka-1}, {id: 2, host: kafka-2}, {id: 3, host: kafka-3}]
      topics:
        - name: orders
          configs: {min.insync.replicas: {value: "2", source: DYNAMIC_TOPIC_CONFIG}}
          partitions:
            - {id: 0, leader: -1, replicas: [1, 2, 3], isr: [1]}
            - {id: 1, leader: 2, replicas: [2, 3, 1], isr: [2]}
      second_look:
        seconds: 2
        partitions:
          - {topic: orders, partition: 0, leader: -1, isr: [1]}
          - {topic: orders, partition: 1, leader: 2, isr: [2]}
  - bad: snapshot.yaml
    name: a single replica is being copied to two more brokers
    finds: ["topic orders [reassigning]"]
    text: |
      brokers: [{id: 1, host: kafka-1}, {id: 2, host: kafka-2}, {id: 3, host: kafka-3}]
      topics:
        - name: orders
          configs: {min.insync.replicas: {value: "2", source: DYNAMIC_TOPIC_CONFIG}}
          partitions: [{id: 0, leader: 1, replicas: [1, 2, 3], isr: [1]}]
      reassignments: [{topic: orders, partition: 0, replicas: [1, 2, 3], adding: [2, 3]}]
  - good: snapshot.yaml
    name: a short problem that is over at the second check
    text: |
      brokers: [{id: 1, host: kafka-1}, {id: 2, host: kafka-2}, {id: 3, host: kafka-3}]
      topics:
        - name: orders
          configs: {min.insync.replicas: {value: "2", source: DYNAMIC_TOPIC_CONFIG}}
          partitions: [{id: 0, leader: 2, replicas: [2, 3, 1], isr: [2, 3]}]
      second_look:
        seconds: 2
        partitions: [{topic: orders, partition: 0, leader: 2, isr: [2, 3, 1]}]
  - good: snapshot.yaml
    name: a reassignment is still copying the third replica
    text: |
      brokers: [{id: 1, host: kafka-1}, {id: 2, host: kafka-2}, {id: 3, host: kafka-3}]
      topics:
        - name: orders
          configs: {min.insync.replicas: {value: "2", source: DYNAMIC_TOPIC_CONFIG}}
          partitions: [{id: 0, leader: 1, replicas: [1, 2, 3], isr: [1, 2]}]
      reassignments: [{topic: orders, partition: 0, replicas: [1, 2, 3], adding: [3]}]
      second_look: {seconds: 2, partitions: [{topic: orders, partition: 0, leader: 1, isr: [1, 2]}]}
  - bad: snapshot.yaml
    name: a lagging replica with unknown min.insync.replicas
    finds: ["topic orders [under-replicated]"]
    text: |
      brokers: [{id: 1, host: kafka-1}, {id: 2, host: kafka-2}]
      topics:
        - name: orders
          partitions: [{id: 0, leader: 1, replicas: [1, 2], isr: [1]}]
  - undecided: snapshot.yaml
    name: a replica on a broker that is down, with unknown min.insync.replicas
    text: |
      brokers: [{id: 1, host: kafka-1}]
      topics:
        - name: orders
          partitions: [{id: 0, leader: 1, replicas: [1, 2], isr: [1]}]
  - bad: snapshot.yaml
    name: the metrics of an MSK cluster
    finds:
      - CloudWatch OfflinePartitionsCount [offline-metric]
      - CloudWatch UnderMinIsrPartitionCount [under-min-isr-metric]
      - CloudWatch UnderReplicatedPartitions [under-replicated-metric]
    text: |
      taken_at: "2026-01-01T00:02:00Z"
      cloudwatch:
        cluster: orders
        brokers: 3
        series:
          - {metric: OfflinePartitionsCount, points: {1767225600000: 2}}
          - {metric: UnderMinIsrPartitionCount, broker: 1, points: {1767225600000: 4}}
          - {metric: UnderReplicatedPartitions, broker: 1, points: {1767225600000: 9}}
