id: auto-create-topics-enabled
title: Topics are created automatically
impact: upkeep
severity: {production: low, test: low, development: off}
for: broker
require: broker["auto.create.topics.enable"] == false
message: "{broker.name}: auto.create.topics.enable is true, so a misspelled topic name creates a new topic"
references:
  - https://kafka.apache.org/documentation/#brokerconfigs_auto.create.topics.enable
peers: [conduktor/OPS-008, axonops/config.topics.auto_create, superstream/auto-topic-creation]
why: |
  A misspelled topic name creates a topic with the broker defaults, and its records never reach the
  intended consumers. A deleted topic also comes back as soon as a client requests it.
fix:
  summary: Disable the automatic creation of topics
  set:
    auto.create.topics.enable: false
  effect: rolling-restart
  unsafe: true
  note: First create the topics that clients rely on.
examples:
  - bad: server.properties
    name: Kafka defaults to true
    text: |
      # finding:
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
  - bad: compose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            # finding:
            KAFKA_AUTO_CREATE_TOPICS_ENABLE: "true"
  - good: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      auto.create.topics.enable=false
  - undecided: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      auto.create.topics.enable=${AUTO_CREATE}
  - good: main.tf
    name: MSK defaults to false
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
      }
