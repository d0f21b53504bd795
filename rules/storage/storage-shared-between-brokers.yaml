id: storage-shared-between-brokers
title: Nodes use the same data directory
impact: broken
severity: {production: critical, test: critical, development: critical}
about-files: true
for: directory
check: storage.exclusive_use
references:
  - https://kafka.apache.org/documentation/#brokerconfigs_log.dirs
why: >-
  Kafka locks its data directory, so the second node fails to start. Without working locks, both
  nodes write to the same files and corrupt them.
fix:
  summary: Give each node its own volume or directory
  short: Give each node its own volume or directory. The node that has data in this one keeps it.
  service:
    volumes: "{directory.unshared_mount}"
  effect: restart
  unsafe: true
  note: The node whose data is in the shared directory has to keep it. The others start empty.
  platforms:
    kubernetes: >-
      Run the nodes as a StatefulSet with `volumeClaimTemplates`, which gives each pod its own
      volume
    bitnami-kafka: Remove `persistence.existingClaim`, so that each pod gets its own volume
problems:
  shared-directory:
    message: >-
      {directory.node.name} {has|have} the same data directory ({directory.path}) as {other}.
  shared-claim:
    title: Pods use the same volume claim
    message: All pods of {directory.node.name} use the claim {claim} for {directory.path}.
ko:
  title: 여러 노드가 같은 데이터 디렉터리를 사용합니다
  why: >-
    Kafka는 데이터 디렉터리를 잠그므로 두 번째 노드가 시작되지 않습니다. 잠금이 동작하지 않으면 두 노드가 같은
    파일에 써서 데이터가 손상됩니다.
  fix:
    summary: 노드마다 별도의 볼륨이나 디렉터리를 할당합니다
    short: 노드마다 별도의 볼륨이나 디렉터리를 줍니다. 데이터가 있는 노드는 현재 것을 유지합니다.
    note: 공유 디렉터리에 데이터가 있는 노드는 그 디렉터리를 계속 사용해야 합니다. 나머지 노드는 빈 상태로 시작됩니다.
    platforms:
      kubernetes: >-
        파드마다 볼륨이 생기도록 `volumeClaimTemplates`가 있는 StatefulSet으로 노드를 실행합니다
      bitnami-kafka: 파드마다 볼륨이 생기도록 `persistence.existingClaim`을 제거합니다
  problems:
    shared-directory:
      message: "{directory.node.name}의 데이터 디렉터리({directory.path})를 {other}에서도 사용합니다."
    shared-claim:
      title: 여러 파드가 같은 볼륨 클레임을 사용합니다
      message: >-
        {directory.node.name}의 모든 파드가 {directory.path}에 같은
        클레임({claim})을 사용합니다.
examples:
  - bad: compose
    text: |
      services:
        zk: {image: "zookeeper:3.9", volumes: ["zk:/data", "zklog:/datalog"]}
        kafka1:
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka1:9092"}
          volumes:
            # finding: shared-directory
            - kafka:/var/lib/kafka/data
        kafka2:
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka2:9092"}
          volumes:
            # finding: shared-directory
            - kafka:/var/lib/kafka/data
      volumes: {kafka: {}, zk: {}, zklog: {}}
  - good: swarm
    name: the same directory on two machines
    text: |
      x-kafka: &kafka {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181"}
      services:
        kafka1:
          image: confluentinc/cp-kafka:7.9.0
          environment: {<<: *kafka, KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka1:9092"}
          volumes: ["/srv/kafka:/var/lib/kafka/data"]
          deploy: {placement: {constraints: [node.hostname == one]}}
        kafka2:
          image: confluentinc/cp-kafka:7.9.0
          environment: {<<: *kafka, KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka2:9092"}
          volumes: ["/srv/kafka:/var/lib/kafka/data"]
          deploy: {placement: {constraints: [node.hostname == two]}}
  - good: compose
    name: one host directory with a subdirectory for each broker
    text: |
      services:
        zk: {image: "zookeeper:3.9", volumes: ["./data/zk:/data", "./data/zklog:/datalog"]}
        kafka1:
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka1:9092"}
          volumes: ["./data/kafka1:/var/lib/kafka/data"]
        kafka2:
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka2:9092"}
          volumes: ["./data/kafka2:/var/lib/kafka/data"]
  - bad: values.yaml
    by-hand: one pod has to keep the existing data
    text: |
      image: {repository: bitnamilegacy/kafka}
      listeners: {client: {protocol: SASL_PLAINTEXT}}
      controller:
        replicaCount: 3
        persistence:
          # finding: shared-claim
          existingClaim: kafka-data
  - undecided: compose
    name: separate projects may run on different hosts
    files:
      host1/compose.yml: |
        services:
          kafka1:
            image: confluentinc/cp-kafka:7.9.0
            environment:
              KAFKA_BROKER_ID: 1
              KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
              KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka1.example.com:9092
            volumes: ["/srv/kafka:/var/lib/kafka/data"]
      host2/compose.yml: |
        services:
          kafka2:
            image: confluentinc/cp-kafka:7.9.0
            environment:
              KAFKA_BROKER_ID: 2
              KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
              KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka2.example.com:9092
            volumes: ["/srv/kafka:/var/lib/kafka/data"]
