id: broker-rack-missing
title: Brokers have no rack
impact: outage
severity: {production: high, test: medium, development: off}
escalate:
  - when: cluster.brokers_without_rack < cluster.described_brokers
    severity: {production: high, test: high, development: low}
for: cluster
when: size(cluster.brokers) > 0 && !has(cluster.managed) && cluster.needs_racks
require: cluster.brokers_without_rack == 0
message: "broker.rack is missing on {cluster.brokers_without_rack} of {cluster.described_brokers} broker{cluster.described_brokers == 1 ? '' : 's'}: all replicas of a partition can land in one zone and fail together"
guide: "4"
references:
  - https://kafka.apache.org/documentation/#basic_ops_racks
  - https://kafka.apache.org/documentation/#brokerconfigs_broker.rack
peers: [axonops/infra.rack.missing, superstream/rack-awareness]
why: |
  Without racks, Kafka ignores zones when it places replicas, so all copies of a partition can be in
  one zone. If only some brokers have a rack, ZooKeeper mode refuses to create topics, and KRaft
  treats the brokers without one as a rack of their own.
fix:
  summary: On every broker, set broker.rack to its zone
  effect: rolling-restart
  note: Replicas that exist already stay where they are until kafka-reassign-partitions moves them.
  by-hand: which zone each machine is in is not in the file
examples:
  - bad: files
    name: two brokers without a rack
    files:
      kafka-1/server.properties: |
        # finding:
        process.roles=broker,controller
        node.id=1
        controller.quorum.voters=1@k1:9093,2@k2:9093
      kafka-2/server.properties: |
        process.roles=broker,controller
        node.id=2
        controller.quorum.voters=1@k1:9093,2@k2:9093
  - good: compose
    name: a single Docker host is one zone
    text: |
      services:
        zk:
          image: confluentinc/cp-zookeeper:7.6.1
          environment: {ZOOKEEPER_CLIENT_PORT: 2181}
        kafka1:
          image: confluentinc/cp-kafka:7.6.1
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk:2181", KAFKA_BROKER_ID: 1, KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka1:9092"}
        kafka2:
          image: confluentinc/cp-kafka:7.6.1
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk:2181", KAFKA_BROKER_ID: 2, KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka2:9092"}
  - bad: compose
    name: one broker has a rack and the other has none
    text: |
      services:
        zk:
          image: confluentinc/cp-zookeeper:7.6.1
          environment: {ZOOKEEPER_CLIENT_PORT: 2181}
        kafka1:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: "zk:2181"
            KAFKA_BROKER_ID: 1
            KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka1:9092"
            KAFKA_BROKER_RACK: a
        # finding:
        kafka2:
          image: confluentinc/cp-kafka:7.6.1
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk:2181", KAFKA_BROKER_ID: 2, KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka2:9092"}
  - bad: server.properties
    name: one file of a cluster is enough to show it
    text: |
      # finding:
      broker.id=1
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
  - undecided: server.properties
    name: the rack is set at the start
    text: |
      broker.id=1
      broker.rack=${RACK}
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
  - bad: snapshot.yaml
    name: the metadata of a running cluster contains the racks
    finds: ["broker 2 · broker.rack"]
    text: |
      brokers: [{id: 1, host: kafka-1, rack: a}, {id: 2, host: kafka-2}]
