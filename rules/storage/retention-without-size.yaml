id: retention-without-size
title: Retention has no size limit on a shared disk
impact: outage
severity: {production: low, test: off, development: off}
pedantic: true
for: topic
when: topic.kind == "default" && cluster.platform == "compose" && "delete" in topic.cleanup_policy && topic.deletes_in_time && topic.retention_ms >= 86400000
require: topic.size_limit != -1
message: Records are kept for {topic.retention_time} without a size limit.
references:
  - https://kafka.apache.org/documentation/#brokerconfigs_log.retention.bytes
why: >-
  Containers on one host share its disk. A traffic peak can fill it, which stops Kafka and the
  other services on that host.
fix:
  summary: >-
    Set `log.retention.bytes` below the available disk space divided by the number of replicas on
    the host
  settings: log.retention.bytes=BYTES_PER_PARTITION
  effect: rolling-restart
  note: >-
    A partition above the limit loses its oldest records, even if they have not been consumed.
    Leave room for one more segment per replica (1 GiB by default).
ko:
  title: 공유 디스크에서 보존 크기에 제한이 없습니다
  message: 레코드가 크기 제한 없이 {topic.retention_time} 동안 보존됩니다.
  why: 한 호스트의 컨테이너는 디스크를 공유합니다. 트래픽이 급증해 디스크가 차면 Kafka와 그 호스트의 다른 서비스가 함께 중단됩니다.
  fix:
    summary: >-
      `log.retention.bytes`를 사용 가능한 디스크 공간을 호스트의 복제본 수로 나눈 값보다 작게
      설정합니다
    note: >-
      제한을 넘은 파티션에서는 아직 소비하지 않은 레코드라도 오래된 것부터 삭제됩니다. 복제본마다 세그먼트 하나(기본 1
      GiB)만큼 여유를 두십시오.
examples:
  - bad: compose
    text: |
      services:
        # finding:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
  - bad: compose
    name: a day can be too much, too
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            # finding:
            KAFKA_LOG_RETENTION_HOURS: 24
  - good: compose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            KAFKA_LOG_RETENTION_BYTES: 1073741824
          volumes: ["kafka:/var/lib/kafka/data"]
      volumes: {kafka: {}}
