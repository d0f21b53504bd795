id: kraft-jbod-unsupported
title: Several log directories in KRaft need Kafka 3.8
impact: outage
severity: {production: medium, test: medium, development: low}
for: broker
when: broker.is_kraft
require: broker.log_directory_count == 1 || at_least(broker.version, "3.8")
message: >-
  {broker.name} has {broker.log_directory_count} log directories in KRaft mode on Kafka
  {broker.version}.
references:
  - https://cwiki.apache.org/confluence/display/KAFKA/KIP-858%3A+Handle+JBOD+broker+disk+failure+in+KRaft
why: >-
  Before Kafka 3.7, a KRaft broker cannot report a failed log directory, so its partitions can
  stay without a leader. In 3.7, the feature is in early access.
fix:
  summary: Upgrade to Kafka 3.8 or later, or use one directory on a RAID or LVM volume
  effect: restart
  note: Before you remove a directory, move its partitions with kafka-reassign-partitions.sh.
  platforms:
    strimzi: >-
      Raise spec.kafka.version and then metadataVersion to 3.8 or later, or use one volume in the
      KafkaNodePool
ko:
  title: KRaft에서 여러 로그 디렉터리를 쓰려면 Kafka 3.8이 필요합니다
  message: >-
    {broker.name}에서 Kafka {broker.version} KRaft 모드로 로그 디렉터리
    {broker.log_directory_count}개를 사용합니다.
  why: >-
    Kafka 3.7 이전의 KRaft 브로커는 로그 디렉터리 장애를 보고할 수 없어 파티션이 리더 없이 남을 수
    있습니다. 3.7에서는 얼리 액세스 기능입니다.
  fix:
    summary: Kafka 3.8 이상으로 업그레이드하거나 RAID 또는 LVM 볼륨의 디렉터리 하나를 사용합니다
    note: 디렉터리를 제거하기 전에 kafka-reassign-partitions.sh로 파티션을 옮기십시오.
    platforms:
      strimzi: >-
        spec.kafka.version과 metadataVersion을 차례로 3.8 이상으로 올리거나
        KafkaNodePool에서 볼륨을 하나만 사용합니다
examples:
  - bad: compose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.5.0
          environment:
            CLUSTER_ID: q1Sh-9_ISia_zwGINzRvyQ
            KAFKA_PROCESS_ROLES: broker,controller
            KAFKA_NODE_ID: 1
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
            KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            # finding:
            KAFKA_LOG_DIRS: /data/1,/data/2
  - good: compose
    name: ZooKeeper mode supports several log directories
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.5.0
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            KAFKA_LOG_DIRS: /data/1,/data/2
          volumes: ["/mnt/disk1/kafka:/data/1", "/mnt/disk2/kafka:/data/2"]
  - undecided: server.properties
    text: |
      process.roles=broker
      node.id=1
      controller.quorum.voters=9@c:9093
      controller.listener.names=CONTROLLER
      log.dirs=/data/1,/data/2
