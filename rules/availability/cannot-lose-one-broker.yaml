id: cannot-lose-one-broker
title: Cluster does not survive the loss of one broker
impact: outage
severity: {production: critical, test: medium, development: off}
for: cluster
when: size(cluster.brokers) > 0
check: availability.broker_loss
yields-to:
  - replication-factor-below-two
  - replication-factor-below-three
  - min-isr-blocks-writes
  - internal-topic-durability
guide: "6"
references:
  - https://kafka.apache.org/documentation/#replication
  - https://kafka.apache.org/documentation/#topicconfigs_min.insync.replicas
peers: [karafka/topics-health]
why: >-
  Every upgrade, patch and crash takes a broker down. A partition accepts acks=all writes only while
  its remaining in-sync replicas reach min.insync.replicas.
problems:
  writes-stop:
    title: Losing one broker stops writes
    message: >-
      Losing one broker stops acks=all writes to {topic.name}, with replication factor
      {topic.replication_factor} and min.insync.replicas={topic.min_isr}.
    fix:
      summary: Give every topic three replicas and min.insync.replicas=2, on at least three brokers
      short:
        - when: cluster.proven_broker_count < 3
          text: >-
            Run 3 brokers, give every topic 3 replicas, and only then set `min.insync.replicas=2`
        - Give every topic 3 replicas, and only then set `min.insync.replicas=2`
      settings: |
        default.replication.factor=3
        min.insync.replicas=2
        offsets.topic.replication.factor=3
        transaction.state.log.replication.factor=3
        transaction.state.log.min.isr=2
      note:
        - when: count > 1
          text: Other topics are affected as well.
        - >-
          On a running cluster, first add replicas to existing topics with
          kafka-reassign-partitions. Keep or set min.insync.replicas=1 on topics with one replica
          until the new replicas are in sync, and raise it only then. Otherwise acks=all writes fail
          during the copy.
      platforms:
        live:
          summary: >-
            With at least three brokers in sync, run the steps from `kafkalint plan --out DIR`
ko:
  title: 브로커 한 대의 장애를 견디지 못합니다
  why: 업그레이드, 패치, 장애 때마다 브로커가 멈춥니다. 파티션은 남은 동기화 복제본이 min.insync.replicas 이상일 때만 acks=all 쓰기를 받습니다.
  problems:
    writes-stop:
      title: 브로커 한 대의 장애로 쓰기가 중단됩니다
      message: >-
        브로커 한 대가 멈추면 복제 계수 {topic.replication_factor},
        min.insync.replicas={topic.min_isr}인 {topic.name}의 acks=all 쓰기가
        중단됩니다.
      fix:
        summary: 브로커 세 대 이상에서 모든 토픽에 복제본 세 개와 min.insync.replicas=2를 설정합니다
        short:
          - >-
            브로커 3대를 실행하고 모든 토픽에 복제본 3개를 둔 뒤 `min.insync.replicas=2`로
            설정합니다
          - 모든 토픽에 복제본 3개를 둔 뒤 `min.insync.replicas=2`로 설정합니다
        note:
          - 다른 토픽도 영향을 받습니다.
          - >-
            운영 중인 클러스터에서는 먼저 kafka-reassign-partitions로 기존 토픽의 복제본을 늘립니다.
            복제본이 하나인 토픽은 새 복제본이 동기화될 때까지 min.insync.replicas=1로 두고 그 뒤에만
            높이십시오. 그러지 않으면 복사 중에 acks=all 쓰기가 실패합니다.
        platforms:
          live:
            summary: >-
              브로커 세 대 이상이 동기화된 상태에서 `kafkalint plan --out DIR`의 절차를 따릅니다
examples:
  - good: files
    name: RF 3, min.insync.replicas 2 and three voters survive any one
    files:
      kafka-1/server.properties: |
        process.roles=broker,controller
        node.id=1
        broker.rack=a
        controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093
        default.replication.factor=3
        min.insync.replicas=2
  - undecided: compose
    name: the replication factor is set outside the file
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.1
          environment:
            KAFKA_PROCESS_ROLES: broker,controller
            KAFKA_NODE_ID: 1
            KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@c1.example.com:9093,2@c2.example.com:9093,3@c3.example.com:9093
            KAFKA_DEFAULT_REPLICATION_FACTOR: ${REPLICAS}
            KAFKA_MIN_INSYNC_REPLICAS: 2
  - bad: compose
    name: the only broker holds the only replica of the offsets
    text: |
      services:
        zk: {image: "zookeeper:3.9"}
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            KAFKA_DEFAULT_REPLICATION_FACTOR: 3
            # finding: writes-stop
            KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
