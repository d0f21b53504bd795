id: cannot-lose-one-broker
title: The cluster does not survive the loss of one broker
impact: outage
severity: {production: critical, test: medium, development: off}
for: cluster
when: size(cluster.brokers) > 0
require: cluster.survives_broker_loss
message: "losing one broker causes an outage: {join(cluster.broker_loss_causes, '; ')}"
yields-to:
  - replication-factor-below-two
  - replication-factor-below-three
  - min-isr-blocks-writes
  - internal-topic-durability
guide: "6"
references:
  - https://kafka.apache.org/documentation/#replication
  - https://kafka.apache.org/documentation/#topicconfigs_min.insync.replicas
peers: [karafka/topics-health]
why: |
  Every upgrade, patch and crash takes a broker down for a while. A partition accepts acks=all
  writes only if the remaining in-sync replicas reach min.insync.replicas. If brokers are also
  controllers, the remaining ones must be a majority.
fix:
  summary: >-
    Run three brokers and three controllers or ZooKeeper servers. Give every topic, internal ones
    included, 3 replicas and min.insync.replicas=2
  note: >-
    Add voters one at a time: two empty ones would be a majority, and could elect a leader without your
    topics.
  by-hand: it sums up other findings, which have their own changes
examples:
  - good: files
    name: RF 3, min.insync.replicas 2 and three voters survive any one
    files:
      kafka-1/server.properties: |
        process.roles=broker,controller
        node.id=1
        controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093
        default.replication.factor=3
        min.insync.replicas=2
  - bad: server.properties
    name: losing the node loses half of the quorum
    text: |
      process.roles=broker,controller
      node.id=1
      # finding:
      controller.quorum.voters=1@kafka-1:9093,2@kafka-2:9093
      listeners=PLAINTEXT://:9092,CONTROLLER://:9093
      controller.listener.names=CONTROLLER
      default.replication.factor=3
      min.insync.replicas=2
  - undecided: compose
    name: the replication factor is set outside the file
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.1
          environment:
            KAFKA_PROCESS_ROLES: broker,controller
            KAFKA_NODE_ID: 1
            KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@c1.example.com:9093,2@c2.example.com:9093,3@c3.example.com:9093
            KAFKA_DEFAULT_REPLICATION_FACTOR: ${REPLICAS}
            KAFKA_MIN_INSYNC_REPLICAS: 2
