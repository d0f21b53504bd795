id: auto-create-topics-enabled
title: Topics are created automatically
impact: upkeep
severity: {production: low, test: low, development: off}
pedantic: true
for: broker
require: broker["auto.create.topics.enable"] == false
message: auto.create.topics.enable is true on {broker.name}.
references:
  - https://kafka.apache.org/documentation/#brokerconfigs_auto.create.topics.enable
peers: [conduktor/OPS-008, axonops/config.topics.auto_create, superstream/auto-topic-creation]
why: >-
  A misspelled topic name creates a topic with the broker defaults, and its records never reach
  the intended consumers. A deleted topic comes back as soon as a client requests it.
fix:
  summary: Set `auto.create.topics.enable=false`
  short: Create the topics that clients need, then set {assignment}
  set:
    auto.create.topics.enable: false
  effect: rolling-restart
  unsafe: true
  note: First create the topics that clients rely on. Existing topics are not affected.
ko:
  title: 토픽이 자동으로 생성됩니다
  message: "{broker.name}에 auto.create.topics.enable=true 설정이 적용됩니다."
  why: >-
    토픽 이름을 잘못 쓰면 브로커 기본값으로 새 토픽이 생기고, 레코드가 원래 컨슈머에 전달되지 않습니다. 삭제한 토픽도
    클라이언트가 요청하면 다시 생깁니다.
  fix:
    summary: "`auto.create.topics.enable=false`로 설정합니다"
    short: 클라이언트에 필요한 토픽을 먼저 만든 뒤 {assignment} 설정을 적용합니다
    note: 클라이언트에 필요한 토픽을 먼저 만드십시오. 기존 토픽은 영향을 받지 않습니다.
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
