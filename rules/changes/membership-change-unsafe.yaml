id: membership-change-unsafe
title: Change disrupts the quorum or removes brokers in use
impact: outage
severity: {production: high, test: medium, development: "off"}
for: transition
check: changes.nodes.lost_members
effect: stops-clients
references:
  - https://kafka.apache.org/documentation/#kraft
  - https://kafka.apache.org/documentation/#basic_ops_decommissioning_brokers
  - https://strimzi.io/docs/operators/latest/deploying
  - https://github.com/strimzi/strimzi-kafka-operator/issues/9429
why: Without a majority of its voters, the cluster cannot elect leaders or register brokers.
fix: Keep the voters. Only ZooKeeper and a dynamic KRaft quorum can change them, one member at a time.
problems:
  majority-removed:
    title: Change removes the majority of the quorum
    message: The change keeps only {after} of the {before} voters.
    outcome: removes the majority of the quorum
  voters-changed:
    title: Voters of a static quorum change
    possible: "!is_proven"
    message:
      - when: is_proven && adds_majority
        text: >-
          The new, empty controllers are {added} of the {after} voters of a static quorum, so they
          can elect a leader without the metadata, and every topic can be lost.
      - The set of voters in the controller quorum changes.
    why: A static quorum does not support this. Controllers can fail to start or elect a leader that lacks the metadata.
    outcome: changes the voters of the quorum
  chroot-changed:
    title: ZooKeeper chroot changes
    message: The ZooKeeper chroot changes from {before} to {after}.
    why: Brokers do not start if ZooKeeper lacks the metadata and the ID of their cluster.
    outcome: separates brokers from their metadata
    fix: Keep the chroot `{before}`.
  ensemble-changed:
    title: All ZooKeeper addresses change
    possible: "true"
    message: The setting zookeeper.connect keeps none of its addresses.
    why: Brokers do not start if ZooKeeper lacks the metadata and the ID of their cluster.
    outcome: points brokers at other ZooKeeper servers
    fix: Make sure that the new addresses belong to the same ensemble.
  brokers-removed:
    title: Change removes brokers
    possible: "!is_proven"
    message: The change keeps only {after} of the {before} brokers.
    why: Kafka does not move the replicas of a removed broker. Writes fail below min.insync.replicas, and topics cannot be created with more replicas than brokers.
    outcome: keeps {after} of {before} brokers
    fix:
      summary: >-
        Reassign all replicas to the remaining brokers first, and keep at least as many brokers as
        the replication factor.
      short: >-
        First reassign all replicas to the remaining brokers, without lowering the replication
        factor
  brokers-stopped:
    title: Change stops all brokers
    message: The change scales the brokers of {cluster.name} to 0.
    why: No client can read or write until the brokers are started again.
    outcome: stops all brokers
    fix: Keep the replicas, or accept the outage if it is planned.
  scale-down-blocked:
    title: Strimzi blocks the removal of brokers in use
    effect: refused
    possible: "!is_proven"
    message: Strimzi does not scale from {before} brokers to {after} while the removed ones hold replicas.
    why: The operator keeps the brokers, so the cluster no longer matches these files.
    outcome: fails to remove brokers
    fix:
      summary: >-
        Reassign all replicas to the remaining brokers first, and keep at least as many brokers as
        the replication factor.
      short: >-
        First reassign all replicas to the remaining brokers, without lowering the replication
        factor
ko:
  title: 변경으로 쿼럼이 깨지거나 사용 중인 브로커가 제거됩니다
  why: 투표자 과반수가 없으면 리더를 선출하거나 브로커를 등록할 수 없습니다.
  fix: 투표자를 유지합니다. ZooKeeper와 동적 KRaft 쿼럼에서만 한 번에 하나씩 변경할 수 있습니다.
  problems:
    majority-removed:
      title: 변경으로 쿼럼 과반수가 제거됩니다
      message: 투표자 {before}개 중 {after}개만 남습니다.
      outcome: 쿼럼 과반수 제거
    voters-changed:
      title: 정적 쿼럼의 투표자가 바뀝니다
      message:
        - 비어 있는 새 컨트롤러가 정적 쿼럼의 투표자 {after}개 중 {added}개이므로, 메타데이터가 없는 리더가 선출되어 모든 토픽이 유실될 수 있습니다.
        - 컨트롤러 쿼럼의 투표자 구성이 바뀝니다.
      why: 정적 쿼럼은 이를 지원하지 않습니다. 컨트롤러가 시작되지 않거나 메타데이터가 없는 리더가 선출될 수 있습니다.
      outcome: 쿼럼 투표자 변경
    chroot-changed:
      title: ZooKeeper chroot가 바뀝니다
      message: ZooKeeper chroot가 {before}에서 {after} 경로로 바뀝니다.
      why: ZooKeeper에 기존 클러스터의 메타데이터와 ID가 없으면 브로커가 시작되지 않습니다.
      outcome: 브로커와 메타데이터 분리
      fix: 기존 chroot(`{before}`)를 유지합니다.
    ensemble-changed:
      title: 모든 ZooKeeper 주소가 바뀝니다
      message: zookeeper.connect에 기존 주소가 하나도 남지 않습니다.
      why: ZooKeeper에 기존 클러스터의 메타데이터와 ID가 없으면 브로커가 시작되지 않습니다.
      outcome: 브로커를 다른 ZooKeeper 서버에 연결
      fix: 새 주소가 같은 앙상블에 속하는지 확인합니다.
    brokers-removed:
      title: 변경으로 브로커가 제거됩니다
      message: 브로커 {before}개 중 {after}개만 남습니다.
      why: Kafka는 제거된 브로커의 레플리카를 옮기지 않습니다. min.insync.replicas에 미달하면 쓰기가 실패하고, 브로커보다 레플리카가 많은 토픽은 만들 수 없습니다.
      outcome: 브로커 {before}개 중 {after}개만 유지
      fix:
        summary: 먼저 모든 레플리카를 남는 브로커로 재할당하고, 브로커 수를 복제 계수 이상으로 유지합니다.
        short: 복제 계수를 낮추지 말고 먼저 모든 복제본을 남는 브로커로 재할당합니다
    brokers-stopped:
      title: 변경으로 모든 브로커가 중지됩니다
      message: "{cluster.name} 클러스터의 브로커가 0대로 줄어듭니다."
      why: 브로커를 다시 시작할 때까지 어떤 클라이언트도 읽거나 쓸 수 없습니다.
      outcome: 모든 브로커 중지
      fix: 레플리카 수를 유지하거나, 계획된 중단이라면 이를 수락합니다.
    scale-down-blocked:
      title: Strimzi가 사용 중인 브로커의 제거를 막습니다
      message: 제거할 브로커에 레플리카가 있으면 Strimzi는 브로커를 {before}개에서 {after}개로 줄이지 않습니다.
      why: 오퍼레이터가 브로커를 유지하므로 클러스터가 파일과 달라집니다.
      outcome: 브로커 제거 실패
      fix:
        summary: 먼저 모든 레플리카를 남는 브로커로 재할당하고, 브로커 수를 복제 계수 이상으로 유지합니다.
        short: 복제 계수를 낮추지 말고 먼저 모든 복제본을 남는 브로커로 재할당합니다
examples:
  - bad: kafka.yaml
    name: one of three controllers remains
    files:
      before/kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: orders}
        spec:
          kafka:
            listeners: [{name: tls, port: 9093, type: internal, tls: true, authentication: {type: tls}}]
            config: {default.replication.factor: 3}
        ---
        apiVersion: kafka.strimzi.io/v1beta2
        kind: KafkaNodePool
        metadata: {name: broker, labels: {strimzi.io/cluster: orders}}
        spec: {roles: [broker], replicas: 3}
        ---
        apiVersion: kafka.strimzi.io/v1beta2
        kind: KafkaNodePool
        metadata: {name: controller, labels: {strimzi.io/cluster: orders}}
        spec: {roles: [controller], replicas: 3}
      kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: orders}
        spec:
          kafka:
            listeners: [{name: tls, port: 9093, type: internal, tls: true, authentication: {type: tls}}]
            config: {default.replication.factor: 3}
        ---
        apiVersion: kafka.strimzi.io/v1beta2
        kind: KafkaNodePool
        metadata: {name: broker, labels: {strimzi.io/cluster: orders}}
        spec: {roles: [broker], replicas: 3}
        ---
        apiVersion: kafka.strimzi.io/v1beta2
        kind: KafkaNodePool
        metadata: {name: controller, labels: {strimzi.io/cluster: orders}}
        # finding: majority-removed
        spec: {roles: [controller], replicas: 1}
  - bad: kafka.yaml
    name: more controllers
    files:
      before/kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: orders}
        spec:
          kafka:
            listeners: [{name: tls, port: 9093, type: internal, tls: true, authentication: {type: tls}}]
            config: {default.replication.factor: 3}
        ---
        apiVersion: kafka.strimzi.io/v1beta2
        kind: KafkaNodePool
        metadata: {name: broker, labels: {strimzi.io/cluster: orders}}
        spec: {roles: [broker], replicas: 3}
        ---
        apiVersion: kafka.strimzi.io/v1beta2
        kind: KafkaNodePool
        metadata: {name: controller, labels: {strimzi.io/cluster: orders}}
        spec: {roles: [controller], replicas: 3}
      kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: orders}
        spec:
          kafka:
            listeners: [{name: tls, port: 9093, type: internal, tls: true, authentication: {type: tls}}]
            config: {default.replication.factor: 3}
        ---
        apiVersion: kafka.strimzi.io/v1beta2
        kind: KafkaNodePool
        metadata: {name: broker, labels: {strimzi.io/cluster: orders}}
        spec: {roles: [broker], replicas: 3}
        ---
        apiVersion: kafka.strimzi.io/v1beta2
        kind: KafkaNodePool
        metadata: {name: controller, labels: {strimzi.io/cluster: orders}}
        # finding: voters-changed
        spec: {roles: [controller], replicas: 5}
  - bad: server.properties
    name: a chroot is added
    files:
      before/server.properties: |
        broker.id=1
        log.dirs=/data
        zookeeper.connect=zk:2181
      server.properties: |
        broker.id=1
        log.dirs=/data
        # finding: chroot-changed
        zookeeper.connect=zk:2181/kafka
  - bad: server.properties
    name: another server
    files:
      before/server.properties: |
        broker.id=1
        log.dirs=/data
        zookeeper.connect=zk:2181
      server.properties: |
        broker.id=1
        log.dirs=/data
        # finding: ensemble-changed
        zookeeper.connect=other:2181
  - bad: kafka.yaml
    name: fewer brokers than replicas
    files:
      before/kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: orders}
        spec:
          kafka:
            listeners: [{name: tls, port: 9093, type: internal, tls: true, authentication: {type: tls}}]
            config: {default.replication.factor: 3}
        ---
        apiVersion: kafka.strimzi.io/v1beta2
        kind: KafkaNodePool
        metadata: {name: broker, labels: {strimzi.io/cluster: orders}}
        spec: {roles: [broker], replicas: 3}
        ---
        apiVersion: kafka.strimzi.io/v1beta2
        kind: KafkaNodePool
        metadata: {name: controller, labels: {strimzi.io/cluster: orders}}
        spec: {roles: [controller], replicas: 3}
      kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: orders}
        spec:
          kafka:
            listeners: [{name: tls, port: 9093, type: internal, tls: true, authentication: {type: tls}}]
            config: {default.replication.factor: 3}
        ---
        apiVersion: kafka.strimzi.io/v1beta2
        kind: KafkaNodePool
        metadata: {name: broker, labels: {strimzi.io/cluster: orders}}
        # finding: scale-down-blocked
        spec: {roles: [broker], replicas: 2}
        ---
        apiVersion: kafka.strimzi.io/v1beta2
        kind: KafkaNodePool
        metadata: {name: controller, labels: {strimzi.io/cluster: orders}}
        spec: {roles: [controller], replicas: 3}
  - bad: kafka.yaml
    name: the check of the operator is skipped
    files:
      before/kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: orders, annotations: {strimzi.io/skip-broker-scaledown-check: "true"}}
        spec:
          kafka:
            listeners: [{name: tls, port: 9093, type: internal, tls: true, authentication: {type: tls}}]
            config: {default.replication.factor: 3}
        ---
        apiVersion: kafka.strimzi.io/v1beta2
        kind: KafkaNodePool
        metadata: {name: broker, labels: {strimzi.io/cluster: orders}}
        spec: {roles: [broker], replicas: 3}
        ---
        apiVersion: kafka.strimzi.io/v1beta2
        kind: KafkaNodePool
        metadata: {name: controller, labels: {strimzi.io/cluster: orders}}
        spec: {roles: [controller], replicas: 3}
      kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: orders, annotations: {strimzi.io/skip-broker-scaledown-check: "true"}}
        spec:
          kafka:
            listeners: [{name: tls, port: 9093, type: internal, tls: true, authentication: {type: tls}}]
            config: {default.replication.factor: 3}
        ---
        apiVersion: kafka.strimzi.io/v1beta2
        kind: KafkaNodePool
        metadata: {name: broker, labels: {strimzi.io/cluster: orders}}
        # finding: brokers-removed
        spec: {roles: [broker], replicas: 1}
        ---
        apiVersion: kafka.strimzi.io/v1beta2
        kind: KafkaNodePool
        metadata: {name: controller, labels: {strimzi.io/cluster: orders}}
        spec: {roles: [controller], replicas: 3}
  - bad: compose.yml
    name: no replicas
    files:
      before/compose.yml: |
        services:
          kafka:
            image: apache/kafka:4.1.0
            deploy: {replicas: 1}
      compose.yml: |
        services:
          kafka:
            image: apache/kafka:4.1.0
            # finding: brokers-stopped
            deploy: {replicas: 0}
  - good: kafka.yaml
    name: more brokers
    files:
      before/kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: orders}
        spec:
          kafka:
            listeners: [{name: tls, port: 9093, type: internal, tls: true, authentication: {type: tls}}]
            config: {default.replication.factor: 3}
        ---
        apiVersion: kafka.strimzi.io/v1beta2
        kind: KafkaNodePool
        metadata: {name: broker, labels: {strimzi.io/cluster: orders}}
        spec: {roles: [broker], replicas: 3}
        ---
        apiVersion: kafka.strimzi.io/v1beta2
        kind: KafkaNodePool
        metadata: {name: controller, labels: {strimzi.io/cluster: orders}}
        spec: {roles: [controller], replicas: 3}
      kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: orders}
        spec:
          kafka:
            listeners: [{name: tls, port: 9093, type: internal, tls: true, authentication: {type: tls}}]
            config: {default.replication.factor: 3}
        ---
        apiVersion: kafka.strimzi.io/v1beta2
        kind: KafkaNodePool
        metadata: {name: broker, labels: {strimzi.io/cluster: orders}}
        spec: {roles: [broker], replicas: 4}
        ---
        apiVersion: kafka.strimzi.io/v1beta2
        kind: KafkaNodePool
        metadata: {name: controller, labels: {strimzi.io/cluster: orders}}
        spec: {roles: [controller], replicas: 3}
  - good: server.properties
    name: one more ZooKeeper address
    files:
      before/server.properties: |
        broker.id=1
        log.dirs=/data
        zookeeper.connect=zk:2181/kafka
      server.properties: |
        broker.id=1
        log.dirs=/data
        zookeeper.connect=zk:2181,zk2:2181/kafka
  - bad: compose.yml
    name: a removed node is still a voter
    files:
      before/compose.yml: |
        services:
          k1:
            image: apache/kafka:4.1.0
            environment:
              KAFKA_NODE_ID: 1
              KAFKA_PROCESS_ROLES: broker,controller
              KAFKA_CONTROLLER_QUORUM_VOTERS: 1@k1:9093,2@k2:9093
              KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
              KAFKA_LISTENERS: PLAINTEXT://k1:9092,CONTROLLER://k1:9093
          k2:
            image: apache/kafka:4.1.0
            environment:
              KAFKA_NODE_ID: 2
              KAFKA_PROCESS_ROLES: broker,controller
              KAFKA_CONTROLLER_QUORUM_VOTERS: 1@k1:9093,2@k2:9093
              KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
              KAFKA_LISTENERS: PLAINTEXT://k2:9092,CONTROLLER://k2:9093
      compose.yml: |
        services:
          # finding: majority-removed
          k1:
            image: apache/kafka:4.1.0
            environment:
              KAFKA_NODE_ID: 1
              KAFKA_PROCESS_ROLES: broker,controller
              KAFKA_CONTROLLER_QUORUM_VOTERS: 1@k1:9093,2@k2:9093
              KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
              KAFKA_LISTENERS: PLAINTEXT://k1:9092,CONTROLLER://k1:9093
  - good: compose.yml
    name: a voter moves to another file
    files:
      before/compose.yml: |
        services:
          k1:
            image: apache/kafka:4.1.0
            environment:
              KAFKA_NODE_ID: 1
              KAFKA_PROCESS_ROLES: broker,controller
              KAFKA_CONTROLLER_QUORUM_VOTERS: 1@k1:9093,2@k2:9093
              KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
              KAFKA_LISTENERS: PLAINTEXT://k1:9092,CONTROLLER://k1:9093
          k2:
            image: apache/kafka:4.1.0
            volumes: [/srv/k2:/tmp/kafka-logs]
            environment:
              KAFKA_NODE_ID: 2
              KAFKA_PROCESS_ROLES: broker,controller
              KAFKA_CONTROLLER_QUORUM_VOTERS: 1@k1:9093,2@k2:9093
              KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
              KAFKA_LISTENERS: PLAINTEXT://k2:9092,CONTROLLER://k2:9093
      compose.yml: |
        services:
          k1:
            image: apache/kafka:4.1.0
            environment:
              KAFKA_NODE_ID: 1
              KAFKA_PROCESS_ROLES: broker,controller
              KAFKA_CONTROLLER_QUORUM_VOTERS: 1@k1:9093,2@k2:9093
              KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
              KAFKA_LISTENERS: PLAINTEXT://k1:9092,CONTROLLER://k1:9093
      second/compose.yml: |
        services:
          k2:
            image: apache/kafka:4.1.0
            volumes: [/srv/k2:/tmp/kafka-logs]
            environment:
              KAFKA_NODE_ID: 2
              KAFKA_PROCESS_ROLES: broker,controller
              KAFKA_CONTROLLER_QUORUM_VOTERS: 1@k1:9093,2@k2:9093
              KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
              KAFKA_LISTENERS: PLAINTEXT://k2:9092,CONTROLLER://k2:9093
