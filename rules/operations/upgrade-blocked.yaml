id: upgrade-blocked
title: A step of the upgrade to Kafka 4 would fail
impact: upkeep
severity: {production: medium, test: medium, development: medium}
since: "0.3"
for: cluster
when: cluster.upgrade_target != ""
check: operations.upgrade.blockers
references:
  - https://kafka.apache.org/39/operations/kraft/
  - https://kafka.apache.org/44/getting-started/upgrade/
  - https://docs.aws.amazon.com/msk/latest/developerguide/zk-to-kraft-migration.html
why: >-
  The cluster works today, but a node or the platform rejects a later step. Only `kafkalint upgrade`
  reports this.
fix: Resolve it before the step that `kafkalint upgrade` lists it under
problems:
  topic-setting:
    title: Topic has segments that Kafka 4.1 rejects
    message: Topic {item} has segment.bytes={size}, and brokers from Kafka 4.1 on do not start below 1 MiB.
    fix: Set `segment.bytes` of topic {item} to 1048576 or more
  java:
    title: Java is too old for Kafka 4
    message: Kafka 4 needs Java 17, but JAVA_HOME is that of Java {java}.
    fix: Install Java 17 or later, and set `JAVA_HOME` to it
  operator:
    title: Operator does not run the release
    message: Strimzi {operator} does not run Kafka {wanted}.
    fix: Upgrade the operator and Kafka in turns
  not-offered:
    title: Image or chart does not have the release
    message: The image or chart gets no new releases, and does not have Kafka {wanted}.
    fix: Move to a maintained image, chart or operator
  generated-id:
    title: Broker ID is generated
    message: ZooKeeper generates the broker IDs, but a broker in migration mode needs its own in broker.id.
    fix: Set `broker.id` on each broker to the ID in its `meta.properties`, and `broker.id.generation.enable=false`
  old-protocol:
    title: Protocol is too old for the migration
    message: A broker's protocol version is older than a node's release, so the controllers may have copied no metadata.
    why: >-
      Controllers reject brokers with an older protocol. A broker that switches to KRaft without
      the copy renames all its partitions to `-stray`.
    fix: Run the controllers' release on the brokers, raise `inter.broker.protocol.version` to it, and wait until `ZkMigrationState` is 1
  phases-conflict:
    title: Nodes are in phases that do not fit together
    message: Some brokers use ZooKeeper, but other nodes run in KRaft mode outside the migration.
    why: The nodes do not share their metadata. Controllers need Kafka 3, migration mode and the brokers' ZooKeeper path.
    fix: Restore the last settings that worked. If no metadata was copied yet, start the controllers again from empty directories
  broker-type:
    title: MSK does not migrate this broker type
    message: MSK does not migrate kafka.t3.small brokers to KRaft.
    fix: Change to a larger broker type first
  two-zones:
    title: MSK migrates only clusters in three zones
    message: The cluster is in 2 zones, and MSK migrates only clusters in 3.
    fix: Create a KRaft cluster in 3 zones, and copy the topics with MSK Replicator or MirrorMaker 2
  public-monitoring:
    title: MSK does not migrate public, monitored clusters
    message: MSK does not migrate a cluster with both public access and open monitoring.
    fix: Turn public access or open monitoring off until the migration is done
ko:
  title: Kafka 4 업그레이드의 한 단계가 실패합니다
  why: 클러스터가 지금은 동작하지만 노드나 플랫폼이 이후 단계를 거부합니다. `kafkalint upgrade`만 이 문제를 보고합니다.
  fix: "`kafkalint upgrade`가 표시한 단계 전에 해결합니다"
  problems:
    topic-setting:
      title: Kafka 4.1이 거부하는 세그먼트 크기입니다
      message: 토픽 {item}의 설정이 segment.bytes={size}입니다. Kafka 4.1부터 1 MiB 미만이면 브로커가 시작되지 않습니다.
      fix: 토픽 {item}의 `segment.bytes`를 1048576 이상으로 설정합니다
    java:
      title: Kafka 4에는 너무 오래된 Java입니다
      message: Kafka 4에는 Java 17이 필요하지만 JAVA_HOME이 Java {java}의 경로입니다.
      fix: Java 17 이상을 설치하고 `JAVA_HOME`을 그 경로로 설정합니다
    operator:
      title: 오퍼레이터가 이 릴리스를 실행하지 못합니다
      message: Strimzi {operator} 버전은 Kafka {wanted} 버전을 실행하지 못합니다.
      fix: 오퍼레이터와 Kafka를 번갈아 업그레이드합니다
    not-offered:
      title: 이미지나 차트에 이 릴리스가 없습니다
      message: 이미지나 차트가 더 이상 갱신되지 않아 Kafka {wanted} 버전이 없습니다.
      fix: 유지보수되는 이미지, 차트 또는 오퍼레이터로 이전합니다
    generated-id:
      title: 브로커 ID가 자동 생성됩니다
      message: ZooKeeper가 브로커 ID를 생성하지만 마이그레이션 모드의 브로커에는 broker.id가 필요합니다.
      fix: 각 브로커의 `broker.id`를 `meta.properties`에 있는 ID로 설정하고 `broker.id.generation.enable=false`를 추가합니다
    old-protocol:
      title: 마이그레이션하기에는 프로토콜 버전이 낮습니다
      message: 브로커의 프로토콜 버전이 노드의 릴리스보다 낮아 컨트롤러가 메타데이터를 복사하지 못했을 수 있습니다.
      why: >-
        컨트롤러는 프로토콜 버전이 낮은 브로커를 거부합니다. 복사 없이 KRaft로 전환한 브로커는 모든 파티션의 이름을 `-stray`로 바꿉니다.
      fix: "브로커에서 컨트롤러와 같은 릴리스를 실행하고 `inter.broker.protocol.version`을 그에 맞게 올린 뒤 `ZkMigrationState`가 1이 될 때까지 기다립니다"
    phases-conflict:
      title: 노드의 마이그레이션 상태가 서로 맞지 않습니다
      message: 일부 브로커는 ZooKeeper를 사용하지만 다른 노드는 마이그레이션 없이 KRaft 모드로 실행됩니다.
      why: 노드가 메타데이터를 공유하지 않습니다. 컨트롤러에는 Kafka 3, 마이그레이션 모드, 브로커와 같은 ZooKeeper 경로가 필요합니다.
      fix: 마지막으로 동작한 설정으로 되돌립니다. 메타데이터를 아직 복사하지 않았다면 컨트롤러를 빈 디렉터리로 다시 시작합니다
    broker-type:
      title: MSK는 이 브로커 유형을 마이그레이션하지 않습니다
      message: MSK는 kafka.t3.small 브로커를 KRaft로 마이그레이션하지 않습니다.
      fix: 먼저 더 큰 브로커 유형으로 변경합니다
    two-zones:
      title: MSK는 3개 가용 영역의 클러스터만 마이그레이션합니다
      message: 클러스터가 2개 가용 영역에 있지만 MSK는 3개 가용 영역의 클러스터만 마이그레이션합니다.
      fix: 3개 가용 영역에 KRaft 클러스터를 만들고 MSK Replicator나 MirrorMaker 2로 토픽을 복사합니다
    public-monitoring:
      title: 퍼블릭 액세스와 오픈 모니터링이 마이그레이션을 막습니다
      message: MSK는 퍼블릭 액세스와 오픈 모니터링을 모두 사용하는 클러스터를 마이그레이션하지 않습니다.
      fix: 마이그레이션이 끝날 때까지 퍼블릭 액세스나 오픈 모니터링을 끕니다
examples:
  - bad: compose
    name: an image without Kafka 3.9
    upgrade-to: "4.4"
    by-hand: the image has to be replaced
    text: |
      services:
        # finding: generated-id
        kafka:
          # finding: not-offered
          image: wurstmeister/kafka:2.13-2.8.1
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_HOST_NAME: kafka.example.com}
  - bad: kafka.yaml
    upgrade-to: "4.3"
    by-hand: the operator is upgraded in turns with Kafka
    text: |
      apiVersion: kafka.strimzi.io/v1beta2
      kind: Kafka
      metadata: {name: orders}
      spec:
        # finding: operator
        kafka:
          version: 3.9.0
          listeners: [{name: tls, port: 9093, type: internal, tls: true}]
      ---
      apiVersion: kafka.strimzi.io/v1beta2
      kind: KafkaNodePool
      metadata: {name: nodes, labels: {strimzi.io/cluster: orders}}
      spec: {replicas: 3, roles: [broker, controller], storage: {type: ephemeral}}
      ---
      apiVersion: kafka.strimzi.io/v1beta2
      kind: KafkaTopic
      metadata: {name: sessions, labels: {strimzi.io/cluster: orders}}
      spec:
        config:
          # finding: topic-setting
          segment.bytes: 65536
  - bad: server.properties
    upgrade-to: "4.4"
    kafka-version: "3.9"
    by-hand: Java has to be installed
    files:
      server.properties: |
        broker.id=1
        zookeeper.connect=zk:2181
        zookeeper.metadata.migration.enable=true
        # finding: old-protocol
        inter.broker.protocol.version=3.6
      kafka.service: |
        [Service]
        # finding: java
        Environment=JAVA_HOME=/usr/lib/jvm/java-11-openjdk-amd64
        ExecStart=/opt/kafka/bin/kafka-server-start.sh /etc/kafka/server.properties
  - bad: compose
    name: a controller outside the migration
    upgrade-to: "4.4"
    by-hand: the controller has to be formatted again
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.2
          environment:
            KAFKA_BROKER_ID: 1
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ZOOKEEPER_METADATA_MIGRATION_ENABLE: "true"
            KAFKA_CONTROLLER_QUORUM_VOTERS: 3000@controller:9093
        # finding: phases-conflict
        controller:
          image: confluentinc/cp-kafka:7.9.2
          environment:
            KAFKA_PROCESS_ROLES: controller
            KAFKA_NODE_ID: 3000
            KAFKA_CONTROLLER_QUORUM_VOTERS: 3000@controller:9093
  - bad: main.tf
    upgrade-to: "4.1"
    by-hand: the cluster has to be replaced
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        kafka_version          = "3.9.x"
        number_of_broker_nodes = 2
        broker_node_group_info {
          # finding: broker-type
          instance_type = "kafka.t3.small"
          # finding: two-zones
          client_subnets = ["subnet-a", "subnet-b"]
          connectivity_info {
            # finding: public-monitoring
            public_access { type = "SERVICE_PROVIDED_EIPS" }
          }
        }
        open_monitoring {
          prometheus {
            jmx_exporter { enabled_in_broker = true }
          }
        }
      }
  - good: server.properties
    upgrade-to: "4.4"
    kafka-version: "3.9"
    text: |
      broker.id=1
      zookeeper.connect=zk:2181
  - good: compose
    name: no other command reports it
    environment: test
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.2
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181"}
  - good: main.tf
    upgrade-to: "4.1"
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        kafka_version          = "3.9.x.kraft"
        number_of_broker_nodes = 3
      }
  - good: kafka.yaml
    upgrade-to: "4.1"
    text: |
      apiVersion: kafka.strimzi.io/v1
      kind: Kafka
      metadata: {name: orders}
      spec:
        kafka:
          version: 4.1.0
          listeners: [{name: tls, port: 9093, type: internal, tls: true}]
      ---
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaNodePool
      metadata: {name: nodes, labels: {strimzi.io/cluster: orders}}
      spec: {replicas: 3, roles: [broker, controller], storage: {type: ephemeral}}
  - undecided: main.tf
    name: a release that MSK is not known to offer
    upgrade-to: "4.4"
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        kafka_version          = "3.9.x.kraft"
        number_of_broker_nodes = 3
      }
