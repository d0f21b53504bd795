id: retention-without-size
title: Records can fill the disk that Kafka shares with other services
impact: outage
severity: {production: low, test: off, development: off}
for: topic
when: topic.kind == "default" && cluster.platform == "compose" && "delete" in topic.cleanup_policy && topic.deletes_in_time && topic.retention_ms >= 86400000
require: topic.size_limit != -1
message: "records are kept for {topic.retention_time} without a size limit: if Kafka fills the disk, other services on the host can fail too"
references:
  - https://kafka.apache.org/documentation/#brokerconfigs_log.retention.bytes
why: |
  Kafka limits the age of records by default, and not their size. Containers of one machine share its
  disk: a few days with more records than usual fill it, and databases beside Kafka stop as well. Kafka
  cannot start again until there is room.
fix:
  summary: Limit the size of each partition as well, to less than the free disk space divided by the number of partitions
  by-hand: the size depends on the disk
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
