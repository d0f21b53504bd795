id: cannot-lose-one-zone
title: Cluster does not survive the loss of one zone
impact: outage
severity: {production: critical, test: medium, development: low}
for: cluster
when: size(cluster.brokers) > 0 && !cluster.is_on_one_machine && !cluster.spreads_itself && cluster.zone_count >= 2
check: availability.zone_loss
guide: "4"
references:
  - https://kafka.apache.org/documentation/#basic_ops_racks
  - https://kafka.apache.org/documentation/#kraft_deployment
why: >-
  A zone outage takes down all replicas in that zone at once. Producers fail while fewer than
  min.insync.replicas remain.
problems:
  writes-stop:
    waits-for:
      rule: broker-count-below-three
      step: 7
      when: cluster.shown_broker_count < 3
    title: Losing one zone stops writes
    message: >-
      Losing 1 of {cluster.zone_count} zones stops acks=all writes to {topic.name} with RF
      {topic.replication_factor} and min ISR {topic.min_isr}.
    fix:
      summary: >-
        Spread the brokers over three zones, and give every topic three replicas and
        min.insync.replicas=2
      short: Use 3 zones, give every topic 3 replicas, and only then set `min.insync.replicas=2`
      note:
        - when: count > 1
          text: Other topics are affected as well.
        - >-
          Brokers in two zones are enough if every topic has two replicas in each, and a third zone
          has a voter.
      platforms:
        msk:
          summary: >-
            Give every topic two replicas in each zone and min.insync.replicas=2, or migrate to a
            new cluster in three zones
          short: >-
            Use 3 zones, or 2 replicas in each zone with `min.insync.replicas=2`. Adding a zone
            needs a new cluster.
          note:
            - Do not change the zones in place, which can replace the cluster and delete its data.
        live:
          summary: >-
            Run brokers in three zones, then follow the steps from `kafkalint plan --out DIR`
  replicas-concentrated:
    title: One zone holds most replicas of a topic
    severity: {production: high, test: medium, development: low}
    message: >-
      One zone holds most of the {topic.replication_factor} replicas of {topic.name}.
    why: >-
      The replicas in that zone can be the only ones in sync, so its loss can take acknowledged
      records offline.
    fix:
      summary: Run the same number of brokers in each zone, and spread the replicas evenly over them
      note:
        - Existing partitions keep their replicas until they are reassigned.
  quorum-lost:
    title: Losing one zone stops the quorum
    message: Losing one zone leaves the quorum of {voters} {voter|voters} without a majority.
    why: >-
      Without a majority of the voters, no partition leader can be elected, and partitions whose
      leader failed stay offline.
    fix:
      summary: Spread the voters evenly over three zones
      short: Spread the voters over 3 zones. Move one voter at a time, with its data.
      note:
        - Move one voter at a time with its data, and wait until it has caught up.
ko:
  title: 영역 하나의 장애를 견디지 못합니다
  why: 영역 장애는 그 영역의 모든 복제본을 한꺼번에 중단시킵니다. 남은 복제본이 min.insync.replicas보다 적은 동안 프로듀서가 실패합니다.
  problems:
    writes-stop:
      title: 영역 하나의 장애로 쓰기가 중단됩니다
      message: >-
        가용 영역 {cluster.zone_count}곳 중 1곳 장애 시 복제 계수 {topic.replication_factor}, 최소 ISR
        {topic.min_isr}인 {topic.name}의 acks=all 쓰기가 중단됩니다.
      fix:
        summary: 브로커를 세 영역에 분산하고 모든 토픽에 복제본 세 개와 min.insync.replicas=2를 설정합니다
        short: >-
          영역 3개를 사용하고 모든 토픽에 복제본 3개를 둔 뒤 `min.insync.replicas=2`로 설정합니다
        note:
          - 다른 토픽도 영향을 받습니다.
          - 모든 토픽의 복제본이 영역마다 둘씩 있고 세 번째 영역에 투표자가 있으면 브로커는 두 영역으로도 충분합니다.
        platforms:
          msk:
            summary: 모든 토픽에 영역당 복제본 두 개와 min.insync.replicas=2를 설정하거나 세 영역의 새 클러스터로 옮깁니다
            short: >-
              영역 3개를 사용하거나, 영역마다 복제본 2개와 `min.insync.replicas=2`를 사용합니다.
              영역을 추가하려면 새 클러스터가 필요합니다.
            note:
              - 기존 클러스터의 영역을 직접 바꾸지 마십시오. 클러스터가 교체되어 데이터가 삭제될 수 있습니다.
          live:
            summary: >-
              브로커를 세 영역에서 실행한 뒤 `kafkalint plan --out DIR`의 절차를 따릅니다
    replicas-concentrated:
      title: 영역 하나에 토픽 복제본의 과반수가 있습니다
      message: "{topic.name}의 복제본 {topic.replication_factor}개 중 과반수가 한 가용 영역에 있습니다."
      why: 그 영역의 복제본만 동기화되어 있을 수 있으므로, 영역 장애로 이미 승인된 레코드가 오프라인이 될 수 있습니다.
      fix:
        summary: 영역마다 같은 수의 브로커를 실행하고 복제본을 고르게 분산합니다
        note:
          - 기존 파티션은 재할당할 때까지 복제본 배치를 유지합니다.
    quorum-lost:
      title: 영역 하나의 장애로 쿼럼이 중단됩니다
      message: 가용 영역 1곳 장애 시 투표자 {voters}대의 쿼럼이 과반수를 잃습니다.
      why: 투표자의 과반수가 없으면 파티션 리더를 선출할 수 없어 리더를 잃은 파티션이 오프라인으로 남습니다.
      fix:
        summary: 투표자를 세 영역에 고르게 분산합니다
        short: 투표자를 영역 3개에 분산합니다. 데이터와 함께 한 대씩 옮깁니다.
        note:
          - 투표자는 데이터와 함께 한 대씩 옮기고 동기화될 때까지 기다리십시오.
examples:
  - bad: files
    name: RF 3 over two zones leaves one replica
    files:
      a/server.properties: |
        process.roles=broker,controller
        node.id=1
        controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093,4@k4:9093
        # finding: writes-stop
        # finding: quorum-lost
        broker.rack=a
        default.replication.factor=3
        min.insync.replicas=2
      b/server.properties: |
        process.roles=broker,controller
        node.id=2
        controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093,4@k4:9093
        broker.rack=b
        default.replication.factor=3
        min.insync.replicas=2
      c/server.properties: |
        process.roles=broker,controller
        node.id=3
        controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093,4@k4:9093
        broker.rack=a
        default.replication.factor=3
        min.insync.replicas=2
      d/server.properties: |
        process.roles=broker,controller
        node.id=4
        controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093,4@k4:9093
        broker.rack=b
        default.replication.factor=3
        min.insync.replicas=2
  - good: files
    name: three zones, RF 3, min.insync.replicas 2
    files:
      a/server.properties: |
        process.roles=broker,controller
        node.id=1
        controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093
        broker.rack=a
        default.replication.factor=3
        min.insync.replicas=2
      b/server.properties: |
        process.roles=broker,controller
        node.id=2
        controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093
        broker.rack=b
        default.replication.factor=3
        min.insync.replicas=2
      c/server.properties: |
        process.roles=broker,controller
        node.id=3
        controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093
        broker.rack=c
        default.replication.factor=3
        min.insync.replicas=2
  - undecided: server.properties
    name: one file describes one broker, and there may be more
    text: |
      broker.id=1
      broker.rack=a
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      default.replication.factor=3
      min.insync.replicas=2
  - bad: files
    name: three of five replicas are in zone a
    files:
      kafka-1.properties: |
        process.roles=broker,controller
        node.id=1
        controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093
        # finding: replicas-concentrated
        broker.rack=a
        default.replication.factor=5
        min.insync.replicas=2
      kafka-2.properties: |
        process.roles=broker,controller
        node.id=2
        controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093
        broker.rack=b
        default.replication.factor=5
        min.insync.replicas=2
      kafka-3.properties: |
        process.roles=broker,controller
        node.id=3
        controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093
        broker.rack=c
        default.replication.factor=5
        min.insync.replicas=2
      kafka-4.properties: |
        process.roles=broker
        node.id=4
        controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093
        broker.rack=a
        default.replication.factor=5
        min.insync.replicas=2
      kafka-5.properties: |
        process.roles=broker
        node.id=5
        controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093
        broker.rack=a
        default.replication.factor=5
        min.insync.replicas=2
