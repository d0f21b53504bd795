id: zookeeper-mode-deprecated
title: Brokers use ZooKeeper, which Kafka 4.0 does not support
impact: upkeep
severity: {production: medium, test: low, development: off}
escalate:
  - when: cluster.brokers.exists(broker, broker.cannot_start_with_zookeeper)
    impact: broken
    severity: {production: critical, test: critical, development: critical}
for: cluster
when: size(cluster.brokers) > 0
require: "!cluster.is_zookeeper_mode"
message: The cluster runs in ZooKeeper mode, which Kafka 4.0 removed.
references:
  - https://kafka.apache.org/documentation/#zk2kraft
  - https://kafka.apache.org/40/documentation/zk2kraft.html
why: |
  Kafka 3.9 is the last release that supports ZooKeeper. A cluster has to be migrated to KRaft
  before it can be upgraded to 4.0. Brokers of 4.0 or later do not start with a ZooKeeper
  configuration.
fix:
  summary: Migrate the cluster to KRaft
  platforms:
    cfk:
      stages:
        - Create a KRaftController, and let a KRaftMigrationJob run the migration.
        - Finalize the job once the cluster works in dual-write mode. After this, you cannot roll back.
    bitnami-kafka <31: Upgrade the chart to 31, which has Kafka 3.9, and then migrate to KRaft
    strimzi <0.45: Upgrade to Strimzi 0.45, the last release that supports ZooKeeper, and migrate to KRaft
    strimzi: Migrate to KRaft with Strimzi 0.45, the last release that supports ZooKeeper
  note:
    - "`kafkalint upgrade` shows the remaining steps, what blocks them, and the next edit."
    - If you do not need the data, create a new KRaft cluster instead.
ko:
  title: 브로커가 Kafka 4.0에서 지원하지 않는 ZooKeeper를 사용합니다
  message: Kafka 4.0에서 제거된 ZooKeeper 모드로 실행됩니다.
  why: >-
    ZooKeeper를 지원하는 마지막 릴리스는 Kafka 3.9입니다. 4.0으로 업그레이드하려면 먼저 KRaft로 전환해야 합니다. 4.0 이상의 브로커는
    ZooKeeper 설정으로 시작하지 못합니다.
  fix:
    summary: 클러스터를 KRaft로 마이그레이션합니다
    platforms:
      cfk:
        stages:
          - KRaftController를 만들고 KRaftMigrationJob으로 마이그레이션을 실행합니다.
          - 이중 쓰기 모드에서 정상 동작을 확인한 뒤 작업을 확정합니다. 이후에는 되돌릴 수 없습니다.
      bitnami-kafka <31: Kafka 3.9가 포함된 차트 31로 업그레이드한 뒤 KRaft로 마이그레이션합니다
      strimzi <0.45: ZooKeeper를 지원하는 마지막 릴리스인 Strimzi 0.45로 업그레이드한 뒤 KRaft로 마이그레이션합니다
      strimzi: ZooKeeper를 지원하는 마지막 릴리스인 Strimzi 0.45에서 KRaft로 마이그레이션합니다
    note:
      - "`kafkalint upgrade` 명령으로 남은 단계와 차단 요인, 다음 수정 내용을 볼 수 있습니다."
      - 데이터가 필요 없다면 새 KRaft 클러스터를 만드십시오.
examples:
  - bad: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      # finding:
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
  - bad: compose
    name: Kafka 4 does not start
    environment: development
    text: |
      services:
        zk: {image: "zookeeper:3.9"}
        kafka:
          image: confluentinc/cp-kafka:8.0.0
          environment:
            # finding:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
  - good: server.properties
    text: |
      process.roles=broker,controller
      node.id=1
      controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093
      listeners=PLAINTEXT://:9092,CONTROLLER://:9093
      controller.listener.names=CONTROLLER
  - good: zoo.cfg
    name: ZooKeeper without Kafka
    text: |
      tickTime=2000
      dataDir=/var/lib/zookeeper
      clientPort=2181
      authProvider.sasl=org.apache.zookeeper.server.auth.SASLAuthenticationProvider
  - good: main.tf
    name: MSK manages the metadata
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        kafka_version          = "3.8.x"
        number_of_broker_nodes = 3
      }
