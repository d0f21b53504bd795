id: no-metrics-pipeline
title: The cluster has no metrics
impact: upkeep
severity: {production: high, test: medium, development: off}
for: cluster
when: size(cluster.brokers) > 0
require: cluster.has_metrics_pipeline
message: "no metrics exporter, agent or reporter is configured: offline partitions and consumer lag go unnoticed"
guide: "6"
references:
  - https://kafka.apache.org/documentation/#monitoring
peers: [superstream/metrics, conduktor/MON-006]
why: |
  A partition that lost a replica keeps working until it loses the next one. Without metrics, the
  first sign of trouble is the outage.
fix:
  summary: Run an exporter such as danielqsj/kafka-exporter in a container of its own
  note: |
    It connects to the brokers like any client, and reports under-replicated partitions and consumer
    lag. The brokers stay as they are.

    The JMX exporter shows more, as a Java agent in the broker. Mount its jar first, or the broker does
    not start, and run Kafka's tools in that container with KAFKA_OPTS empty.
  by-hand: a service that collects metrics has to be chosen
examples:
  - bad: compose
    name: no metrics are set up
    text: |
      services:
        # finding:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
  - good: compose
    text: |
      services:
        zk: {image: "zookeeper:3.9"}
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
        kafka-exporter:
          image: danielqsj/kafka-exporter:v1.9.0
          command: --kafka.server=kafka:9092
  - good: compose
    name: JMX is enabled and may be scraped
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092", KAFKA_JMX_PORT: 9101}
  - undecided: server.properties
    name: a Java agent does not show in a property file
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
  - good: main.tf
    name: MSK reports its metrics to CloudWatch
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
      }
