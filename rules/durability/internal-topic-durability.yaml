id: internal-topic-durability
title: Kafka's internal topics have too few replicas
impact: data-loss
severity: {production: high, test: medium, development: off}
escalate:
  - when: "!topic.is_used"
    severity: {production: low, test: low, development: off}
  - when: topic.replication_factor == cluster.broker_count && cluster.broker_count < 3
    severity: {production: low, test: low}
    impact: upkeep
for: topic
when: topic.kind == "internal" && !(topic.replication_factor == 2 && is_known(topic.min_isr) && topic.min_isr == 2)
require: topic.replication_factor > cluster.required_min_isr && !topic.has_low_own_min_isr
message: "{topic.name}: {topic.replication_summary}, so one broker failure {is_known(topic.replication_factor) && topic.replication_factor == 2 ? 'leaves only one copy of' : 'can lose'} {topic.internal_contents}"
guide: "6"
references:
  - https://kafka.apache.org/documentation/#brokerconfigs_offsets.topic.replication.factor
  - https://kafka.apache.org/documentation/#brokerconfigs_transaction.state.log.replication.factor
peers: [axonops/config.txn.log_rf, axonops/config.txn.log_min_isr]
why: |
  Committed offsets, open transactions and share-group state are stored in internal topics. With one
  replica, losing its broker stops the consumer groups and transactions that depend on it, and
  losing its disk loses their state. Changing the settings does not change topics that already
  exist.
fix:
  summary: Use replication factor 3 for {topic.name}, on three brokers
  set:
    "{topic.replication_keys}": "{topic.durable_replicas}"
    min.insync.replicas: "{topic.durable_min_isr}"
  effect: rolling-restart
  unsafe: true
  note: This applies when {topic.name} is created. If it exists already, first give it more replicas with kafka-reassign-partitions.
examples:
  - bad: compose
    name: the file lowers Kafka's default of 3 to 1
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            # finding:
            KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
  - bad: compose
    name: the bitnami image starts with Kafka's sample file, which sets 1 twice
    text: |
      services:
        # finding:
        # finding:
        kafka:
          image: bitnamilegacy/kafka:3.9
          environment:
            KAFKA_CFG_ZOOKEEPER_CONNECT: zk:2181
  - good: compose
    name: cp-kafka has no file of its own and uses Kafka's default of 3
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
  - good: server.properties
    name: if both copies are required, a lost broker stops writes and loses nothing
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      offsets.topic.replication.factor=2
      min.insync.replicas=2
  - good: controller.properties
    name: the setting has no effect on a controller
    text: |
      process.roles=controller
      node.id=1
      controller.quorum.voters=1@c1:9093
      listeners=CONTROLLER://:9093
      controller.listener.names=CONTROLLER
      offsets.topic.replication.factor=1
  - undecided: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      offsets.topic.replication.factor=${REPLICAS}
  - bad: snapshot.yaml
    name: an existing topic counts as it is, not as the brokers would create it
    finds: [topic __consumer_offsets]
    text: |
      brokers:
        - id: 1
          host: kafka-1
          configs:
            offsets.topic.replication.factor: {value: "3"}
            transaction.state.log.replication.factor: {value: "3"}
            transaction.state.log.min.isr: {value: "2"}
            min.insync.replicas: {value: "2", source: STATIC_BROKER_CONFIG}
      topics:
        - name: __consumer_offsets
          internal: true
          partitions: [{id: 0, leader: 1, replicas: [1], isr: [1]}]
