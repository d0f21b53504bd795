id: min-isr-too-low
title: One replica is enough to acknowledge a write
impact: data-loss
severity: {production: high, test: medium, development: low}
escalate:
  - when: "!topic.is_used"
    severity: {production: low, test: low, development: off}
for: topic
when: >-
  topic.kind != "internal" || !is_known(topic.replication_factor) || topic.replication_factor != 1
require: topic.min_isr >= cluster.required_min_isr
message:
  - when: topic.kind == "default" || (topic.kind == "internal" && !cluster.is_running)
    text: min.insync.replicas is {topic.min_isr}.
  - Min ISR is {topic.min_isr} for {topic.name}.
yields-to:
  - rf-exceeds-brokers
  - internal-topic-durability
  - replication-factor-below-two
  - replication-factor-below-three
yields-unless: topic.has_written_default_min_isr
waits-for:
  rule: broker-count-below-three
  step: 6
  when: >-
    cluster.shown_broker_count < 3
    && (!is_known(topic.replication_factor) || topic.replication_factor >= cluster.shown_broker_count)
guide: "6"
references:
  - https://kafka.apache.org/documentation/#topicconfigs_min.insync.replicas
peers: [strimzi/KafkaMinInsyncReplicas, axonops/topics.replication.min_isr_weak, conduktor/AVAIL-001]
why: >-
  An acks=all write is acknowledged even if the leader is the only in-sync replica. If that broker
  is lost before the others catch up, acknowledged records are lost.
fix:
  summary: Set min.insync.replicas to 2
  short:
    - text: Set {assignment} once the topics have 3 in-sync replicas
      set: {min.insync.replicas: 2}
    - Set `min.insync.replicas` to 2 once the topics have 3 in-sync replicas
  set:
    min.insync.replicas: "{topic.durable_min_isr}"
  effect: rolling-restart
  stages:
    - when: size(topic.topics_to_copy_first) > 0
      text: >-
        Raise the replication factor to 3 for {topic.topics_to_copy_first} and any other topic with
        fewer replicas, in the configuration and with kafka-reassign-partitions. Otherwise they can
        reject acks=all writes after the next step.
    - when: size(topic.topics_to_copy_first) > 0
      text: When the new replicas are in sync, set min.insync.replicas to 2.
  note:
    - when: cluster.platform == "helm" && topic.kind != "declared"
      text: >-
        Set it in the chart's values:
      settings: |
        min.insync.replicas=2
    - when: size(topic.topics_to_copy_first) == 0
      text: >-
        On a running cluster, first give existing topics three replicas with
        kafka-reassign-partitions, and wait until they are in sync. With fewer replicas,
        min.insync.replicas=2 stops acks=all writes whenever a broker restarts.
  platforms:
    confluent-cloud:
      summary: Set `min.insync.replicas` to 2 on the topic
      short: Set {assignment}
      stages: []
      note: []
    msk-serverless:
      summary: Remove `min.insync.replicas` from the topic, because MSK Serverless always uses 2
      set: {}
      unset: [min.insync.replicas]
      stages: []
      note: []
    aiven:
      summary: Set min_insync_replicas to 2
      short:
        - text: Set {assignment} once the topics have 3 in-sync replicas
          set: {min.insync.replicas: 2}
        - Set `min_insync_replicas` to 2 once the topics have 3 in-sync replicas
      stages:
        - when: size(topic.topics_to_copy_first) > 0
          text: >-
            Set replication to 3 on {topic.topics_to_copy_first} and any other topic with fewer
            replicas. Otherwise they can reject acks=all writes after the next step.
        - when: size(topic.topics_to_copy_first) > 0
          text: When the new replicas are in sync, set min_insync_replicas to 2.
      note:
        - when: size(topic.topics_to_copy_first) == 0
          text: >-
            On a running cluster, first set replication to 3 on existing topics, and wait until the
            replicas are in sync. With fewer, acks=all writes stop whenever a broker restarts.
    live:
      summary: Set `min.insync.replicas` to 2 with the steps from `kafkalint plan --out DIR`
ko:
  title: 복제본 하나만으로 쓰기가 승인됩니다
  message:
    - min.insync.replicas가 {topic.min_isr}입니다.
    - "{topic.name}의 최소 ISR이 {topic.min_isr}입니다."
  why: 리더만 동기화된 상태에서도 acks=all 쓰기가 승인됩니다. 다른 복제본이 따라잡기 전에 그 브로커에 장애가 나면 승인된 레코드가 유실됩니다.
  fix:
    summary: min.insync.replicas를 2로 설정합니다
    short:
      - 토픽의 복제본 3개가 동기화된 뒤 {assignment} 설정을 적용합니다
      - 토픽의 복제본 3개가 동기화된 뒤 `min.insync.replicas`를 2로 설정합니다
    stages:
      - >-
        {topic.topics_to_copy_first} 등 복제본이 부족한 모든 토픽의 복제 계수를 설정과
        kafka-reassign-partitions에서 3으로 높입니다. 그러지 않으면 다음 단계 후 acks=all 쓰기가
        거부될 수 있습니다.
      - 새 복제본이 동기화되면 min.insync.replicas를 2로 설정합니다.
    note:
      - "차트의 values에 설정합니다:"
      - >-
        운영 중인 클러스터에서는 먼저 kafka-reassign-partitions로 기존 토픽의 복제본을 셋으로 늘리고
        동기화를 기다립니다. 복제본이 더 적으면 min.insync.replicas=2에서 브로커를 재시작할 때마다
        acks=all 쓰기가 멈춥니다.
    platforms:
      confluent-cloud:
        summary: 토픽의 `min.insync.replicas`를 2로 설정합니다
        short: "{assignment} 설정을 적용합니다"
      msk-serverless:
        summary: MSK Serverless는 항상 2를 사용하므로 토픽에서 `min.insync.replicas`를 삭제합니다
      aiven:
        summary: min_insync_replicas를 2로 설정합니다
        short:
          - 토픽의 복제본 3개가 동기화된 뒤 {assignment} 설정을 적용합니다
          - 토픽의 복제본 3개가 동기화된 뒤 `min_insync_replicas`를 2로 설정합니다
        stages:
          - >-
            {topic.topics_to_copy_first} 등 복제본이 부족한 모든 토픽의 replication을 3으로 설정합니다.
            그러지 않으면 다음 단계 후 acks=all 쓰기가 거부될 수 있습니다.
          - 새 복제본이 동기화되면 min_insync_replicas를 2로 설정합니다.
        note:
          - >-
            운영 중인 클러스터에서는 먼저 기존 토픽의 replication을 3으로 설정하고 동기화를 기다립니다.
            복제본이 더 적으면 브로커를 재시작할 때마다 acks=all 쓰기가 멈춥니다.
      live:
        summary: "`kafkalint plan --out DIR`의 절차에 따라 `min.insync.replicas`를 2로 설정합니다"
examples:
  - bad: server.properties
    name: Kafka defaults to 1
    text: |
      # finding:
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      default.replication.factor=3
  - bad: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      default.replication.factor=3
      # finding:
      min.insync.replicas=1
  - bad: server.properties
    name: more replicas would not change a written value
    by-hand: the topics need more replicas first
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      default.replication.factor=1
      # finding:
      min.insync.replicas=1
  - undecided: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      default.replication.factor=3
      min.insync.replicas=${MIN_ISR}
  - good: server.properties
    name: two of three replicas acknowledge a write
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      default.replication.factor=3
      min.insync.replicas=2
