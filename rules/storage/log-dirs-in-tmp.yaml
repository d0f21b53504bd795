id: log-dirs-in-tmp
title: Data is in a temporary directory
impact: data-loss
severity: {production: critical, test: high, development: low}
escalate:
  - when: directory.is_mounted
    severity: {production: high, test: low}
for: directory
require: "!directory.is_temporary"
message:
  - when: directory.node.software == "zookeeper"
    text: ZooKeeper stores its data in {directory.temporary_path}.
  - Kafka stores its data in {directory.temporary_path}.
references:
  - https://kafka.apache.org/documentation/#brokerconfigs_log.dirs
why: >-
  Temporary files are deleted at a reboot, after some days without access, or with their
  container. The node then loses its replicas and metadata.
fix:
  summary: Copy the data to a persistent disk or volume, and use that as the data directory
  short:
    - &outranked
      when: has(directory.outranked_path)
      text: >-
        Copy the data into the volume, then set {assignment}. Kafka prefers `log.dirs` to `log.dir`.
      set: {log.dirs: "{directory.outranked_path}"}
    - text: Copy the data to a volume, then set {assignment}
      set: {log.dirs: "{directory.kept_path}"}
  set:
    log.dirs: "{directory.kept_path}"
  service:
    volumes: "{directory.new_mount}"
  effect: rolling-restart
  unsafe: true
  note: >-
    The new directory starts empty. Move one node at a time. Stop it, copy its data there, and
    start it with the new path.
  platforms:
    vm, live:
      summary: Move the data to a persistent directory, such as `{directory.usual_path}`
      short:
        - when: directory.node.software == "kafka" && size(directory.node.directories) == 1
          text: Copy the data to a subdirectory of a persistent disk, then set {assignment}
          set: {log.dirs: "{directory.usual_path}"}
    strimzi:
      summary:
        - when: cluster.lacks_node_pools
          text: Use a volume of type persistent-claim under spec.kafka.storage
        - Give the KafkaNodePool a volume of type persistent-claim under spec.storage
      short: Copy the data out, then set the storage type to `persistent-claim`
      note: &strimzi-note >-
        First copy data that has no other replica out of the pods. Then change one pod at a time,
        and wait each time until it has replicated its data from the others.
    kubernetes, helm, cfk, koperator:
      summary: Keep the data in a subdirectory of a persistent volume
      short:
        - *outranked
        - Copy the data out, then use a subdirectory of a persistent volume
      note: *strimzi-note
ko:
  title: 데이터가 임시 디렉터리에 있습니다
  message:
    - ZooKeeper가 데이터를 {directory.temporary_path}에 저장합니다.
    - Kafka가 데이터를 {directory.temporary_path}에 저장합니다.
  why: 임시 파일은 재부팅할 때, 며칠간 접근이 없을 때, 또는 컨테이너와 함께 삭제됩니다. 그러면 노드가 복제본과 메타데이터를 잃습니다.
  fix:
    summary: 데이터를 영구 디스크나 볼륨에 복사하고 그곳을 데이터 디렉터리로 사용합니다
    short:
      - &ko-outranked >-
        데이터를 볼륨에 복사한 뒤 {assignment} 설정을 적용합니다. Kafka는 `log.dir`보다 `log.dirs`를
        우선합니다.
      - 데이터를 볼륨에 복사한 뒤 {assignment} 설정을 적용합니다
    note: 새 디렉터리는 비어 있습니다. 노드를 한 대씩 중지하고 데이터를 복사한 뒤 새 경로로 시작합니다.
    platforms:
      vm, live:
        summary: 데이터를 `{directory.usual_path}` 같은 영구 디렉터리로 옮깁니다
        short:
          - 데이터를 영구 디스크의 하위 디렉터리로 복사한 뒤 {assignment} 설정을 적용합니다
      strimzi:
        summary:
          - spec.kafka.storage에 persistent-claim 유형의 볼륨을 지정합니다
          - KafkaNodePool의 spec.storage에 persistent-claim 유형의 볼륨을 지정합니다
        short: 데이터를 복사해 둔 뒤 스토리지 유형을 `persistent-claim`으로 설정합니다
        note: &ko-strimzi-note >-
          먼저 다른 복제본이 없는 데이터를 파드 밖으로 복사합니다. 그런 다음 파드를 하나씩 바꾸고, 매번 다른
          파드에서 복제를 마칠 때까지 기다립니다.
      kubernetes, helm, cfk, koperator:
        summary: 데이터를 영구 볼륨의 하위 디렉터리에 보관합니다
        short:
          - *ko-outranked
          - 데이터를 복사해 둔 뒤 영구 볼륨의 하위 디렉터리를 사용합니다
        note: *ko-strimzi-note
examples:
  - bad: compose
    name: a temporary directory of the machine
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
          volumes:
            # finding:
            - /tmp/kafka:/var/lib/kafka/data
  - bad: server.properties
    by-hand: which disk there is, no file says
    text: |
      broker.id=0
      # finding:
      log.dirs=/tmp/kafka-logs
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
  - bad: server.properties
    name: Kafka defaults to /tmp/kafka-logs
    by-hand: which disk there is, no file says
    text: |
      # finding:
      broker.id=0
      listeners=PLAINTEXT://:9092
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
  - bad: compose
    name: apache/kafka drops the log.dirs of its own file if any variable is set
    text: |
      services:
        # finding:
        kafka:
          image: apache/kafka:4.1.1
          environment:
            KAFKA_PROCESS_ROLES: broker,controller
            KAFKA_NODE_ID: 1
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
            KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
  - bad: zoo.cfg
    by-hand: which disk there is, no file says
    text: |
      tickTime=2000
      # finding:
      dataDir=/tmp/zookeeper
      clientPort=2181
  - good: compose
    name: cp-kafka uses /var/lib/kafka/data by default
    text: |
      services:
        zk: {image: "zookeeper:3.9", volumes: ["./zk/data:/data", "./zk/log:/datalog"]}
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
          volumes: ["kafka:/var/lib/kafka/data"]
      volumes: {kafka: {}}
  - good: server.properties
    name: log.dirs overrides log.dir
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      log.dir=/tmp/kafka-logs
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
  - undecided: server.properties
    text: |
      broker.id=0
      log.dirs=${DATA}
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
