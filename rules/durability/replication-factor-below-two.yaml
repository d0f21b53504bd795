id: replication-factor-below-two
title: Topics have a single replica
impact: data-loss
severity: {production: critical, test: high, development: off}
for: topic
when: topic.kind != "internal"
require: topic.replication_factor >= 2
message: "{topic.name}: the replication factor is {topic.replication_factor}, so losing one broker takes partitions offline and can lose records"
guide: "6"
references:
  - https://kafka.apache.org/documentation/#brokerconfigs_default.replication.factor
peers: [strimzi/KafkaDefaultReplicationFactor, axonops/topics.replication.rf_one, karafka/topics-health]
why: |
  With one replica there is no failover. Restarting the broker stops reads and writes of its
  partitions, and losing its disk loses their records for good.
fix:
  summary: Use replication factor 3 on three brokers, and min.insync.replicas=2
  set:
    "{topic.replication_keys}": "{topic.durable_replicas}"
    min.insync.replicas: "{topic.durable_min_isr}"
  effect: rolling-restart
  unsafe: true
  note: Raise existing topics first, with kafka-reassign-partitions. Before Kafka 3.7, topics with a single replica refuse acks=all writes if min.insync.replicas is 2.
examples:
  - bad: server.properties
    name: Kafka defaults to 1
    text: |
      # finding:
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
  - bad: compose
    name: a topic that the image creates with one replica
    by-hand: the only broker cannot hold a second copy
    text: |
      services:
        zk:
          image: zookeeper:3.9
        kafka:
          image: wurstmeister/kafka:2.13-2.8.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_DEFAULT_REPLICATION_FACTOR: 3
            # finding:
            KAFKA_CREATE_TOPICS: orders:6:1
  - good: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      default.replication.factor=3
  - undecided: compose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            KAFKA_DEFAULT_REPLICATION_FACTOR: ${REPLICAS}
  - good: controller.properties
    name: a controller without the broker role stores no topics
    text: |
      process.roles=controller
      node.id=1
      controller.quorum.voters=1@c1:9093
      listeners=CONTROLLER://:9093
      controller.listener.names=CONTROLLER
  - bad: snapshot.yaml
    name: the partition with the fewest replicas counts
    finds: [topic orders]
    text: |
      brokers:
        - {id: 1, host: kafka-1, configs: &configs {default.replication.factor: {value: "3", source: STATIC_BROKER_CONFIG}}}
        - {id: 2, host: kafka-2, configs: *configs}
        - {id: 3, host: kafka-3, configs: *configs}
      topics:
        - name: orders
          partitions:
            - {id: 0, leader: 1, replicas: [1, 2, 3], isr: [1, 2, 3]}
            - {id: 1, leader: 1, replicas: [1], isr: [1]}
  - good: snapshot.yaml
    name: a reassignment that is moving the second replica
    text: |
      brokers:
        - {id: 1, host: kafka-1, configs: &configs {default.replication.factor: {value: "3", source: STATIC_BROKER_CONFIG}}}
        - {id: 2, host: kafka-2, configs: *configs}
        - {id: 3, host: kafka-3, configs: *configs}
      topics:
        - name: orders
          partitions: [{id: 0, leader: 1, replicas: [1, 3, 2], isr: [1, 2]}]
      reassignments: [{topic: orders, partition: 0, replicas: [1, 3, 2], adding: [3], removing: [2]}]
