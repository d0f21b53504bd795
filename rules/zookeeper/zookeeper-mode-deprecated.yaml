id: zookeeper-mode-deprecated
title: Brokers use ZooKeeper, which Kafka 4.0 does not support
impact: upkeep
severity: {production: medium, test: low, development: off}
escalate:
  - when: cluster.brokers.exists(broker, broker.cannot_start_with_zookeeper)
    severity: {production: critical, test: critical, development: critical}
for: cluster
when: size(cluster.brokers) > 0
require: "!cluster.is_zookeeper_mode"
message: "the brokers run in ZooKeeper mode, which is deprecated since Kafka 3.5 and unsupported in 4.0"
references:
  - https://kafka.apache.org/documentation/#zk2kraft
  - https://kafka.apache.org/40/documentation/zk2kraft.html
why: |
  Kafka 3.9 is the last release that supports ZooKeeper. A cluster has to be migrated to KRaft
  before it can be upgraded to 4.0. Brokers of 4.0 or later do not start with a ZooKeeper
  configuration.
fix:
  summary: Migrate the cluster to KRaft, without stopping it
  stages:
    - Upgrade the brokers to Kafka 3.9 with the old inter.broker.protocol.version, and set it to 3.9 when all of them run 3.9.
    - Start three new KRaft controllers with the same cluster ID and zookeeper.metadata.migration.enable=true.
    - Enable the migration on the brokers too, restart one at a time, and wait until the controller logs that the migration is complete.
    - Restart the brokers one at a time in KRaft mode, without their ZooKeeper settings.
    - Take the controllers out of migration mode. From then on there is no way back to ZooKeeper.
  note: If you can do without the data, create a new cluster in KRaft mode instead.
examples:
  - bad: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      # finding:
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
  - bad: compose
    name: Kafka 4 does not start
    environment: development
    text: |
      services:
        zk: {image: "zookeeper:3.9"}
        kafka:
          image: confluentinc/cp-kafka:8.0.0
          environment:
            # finding:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
  - good: server.properties
    text: |
      process.roles=broker,controller
      node.id=1
      controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093
      listeners=PLAINTEXT://:9092,CONTROLLER://:9093
      controller.listener.names=CONTROLLER
  - good: zoo.cfg
    name: ZooKeeper without Kafka
    text: |
      tickTime=2000
      dataDir=/var/lib/zookeeper
      clientPort=2181
  - good: main.tf
    name: MSK manages the metadata
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        kafka_version          = "3.8.x"
        number_of_broker_nodes = 3
      }
