id: inter-broker-plaintext
title: Inter-broker traffic does not use TLS
impact: exposure
severity: {production: high, test: medium, development: off}
escalate:
  - when: listener.is_bound_to_loopback
    severity: {production: low, test: off}
  - when: cluster.broker_count == 1
    severity: {test: off}
for: listener
when: listener.is_inter_broker && (listener.is_chosen_for_brokers || !(is_known(cluster.broker_count) && cluster.broker_count == 1))
require: listener.uses_tls
message: '{listener.node.name}: the inter-broker listener {listener.name} is unencrypted, so {is_known(cluster.broker_count) && cluster.broker_count == 1 ? "replication will be in plaintext if you add a broker" : "replication traffic can be read or modified on the network"}'
guide: "6"
references:
  - https://kafka.apache.org/documentation/#brokerconfigs_inter.broker.listener.name
  - https://kafka.apache.org/documentation/#security_ssl
peers:
  - conduktor/ENC-001
  - axonops/security.inter_broker_protocol
  - checkov/CKV_AWS_81
  - prowler/kafka_cluster_in_transit_encryption_enabled
  - cloudsploit/mskClusterEncryptionInTransit
  - securityhub/MSK.1
why: |
  Replication carries every record of every topic. TLS for clients does not help if the same records
  cross the network again between brokers in clear text.
fix:
  summary: "{cluster.is_msk ? 'MSK cannot turn this on later: create a new cluster with encryption between brokers, mirror the data, and move the clients' : 'Move clients and brokers to listeners that use TLS and authenticate clients'}"
  stages:
    - "{cluster.new_listeners_step}"
    - "{cluster.clients_step}"
    - "{cluster.replication_step}"
    - "{cluster.old_listeners_step}"
examples:
  - bad: compose
    name: two brokers with a separate inter-broker listener
    text: |
      services:
        kafka1:
          image: confluentinc/cp-kafka:7.6.1
          environment: &kafka
            KAFKA_BROKER_ID: 1
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: INTERNAL://kafka1:9092,CLIENTS://kafka1:9093
            # finding: inter-broker-plaintext
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: INTERNAL:PLAINTEXT,CLIENTS:SSL
            KAFKA_INTER_BROKER_LISTENER_NAME: INTERNAL
        kafka2:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            <<: *kafka
            KAFKA_BROKER_ID: 2
            KAFKA_ADVERTISED_LISTENERS: INTERNAL://kafka2:9092,CLIENTS://kafka2:9093
  - good: compose
    name: a single broker replicates nothing
    text: |
      services:
        kafka:
          image: bitnamilegacy/kafka:3.9.0
          environment:
            KAFKA_CFG_NODE_ID: 0
            KAFKA_CFG_PROCESS_ROLES: controller,broker
            KAFKA_CFG_CONTROLLER_QUORUM_VOTERS: 0@kafka:9093
            KAFKA_CFG_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
            KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP: CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT
            KAFKA_CFG_CONTROLLER_LISTENER_NAMES: CONTROLLER
  - bad: compose
    name: a single broker with a listener for others to come
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_BROKER_ID: 1
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: INTERNAL://kafka:9092,CLIENTS://kafka:9093
            # finding:
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: INTERNAL:PLAINTEXT,CLIENTS:SASL_SSL
            KAFKA_INTER_BROKER_LISTENER_NAME: INTERNAL
  - bad: swarm
    text: |
      services:
        kafka:
          image: wurstmeister/kafka:2.13-2.8.1
          deploy: {mode: global}
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_LISTENERS: INSIDE://:9092,OUTSIDE://:9094
            # finding: inter-broker-plaintext
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: INSIDE:SASL_PLAINTEXT,OUTSIDE:SASL_SSL
            KAFKA_INTER_BROKER_LISTENER_NAME: INSIDE
  - bad: server.properties
    name: brokers use the listener PLAINTEXT by default
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      # finding: inter-broker-plaintext
      listeners=PLAINTEXT://:9092,SSL://:9093
  - good: server.properties
    name: a listener called PLAINTEXT that uses TLS
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=PLAINTEXT://:9092
      listener.security.protocol.map=PLAINTEXT:SSL
  - good: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=SSL://:9093,PLAINTEXT://127.0.0.1:9092
      security.inter.broker.protocol=SSL
  - good: controller.properties
    name: controllers do not replicate topics
    text: |
      process.roles=controller
      node.id=1
      controller.quorum.voters=1@c1:9093
      listeners=PLAINTEXT://:9093
      controller.listener.names=PLAINTEXT
  - good: compose
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.0
          environment:
            KAFKA_NODE_ID: 1
            KAFKA_PROCESS_ROLES: broker
            KAFKA_LISTENERS: INTERNAL://:9092
            KAFKA_ADVERTISED_LISTENERS: INTERNAL://kafka:9092
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: INTERNAL:SSL,CONTROLLER:SSL
            KAFKA_INTER_BROKER_LISTENER_NAME: INTERNAL
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_CONTROLLER_QUORUM_VOTERS: 2@c2:9093
  - undecided: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=INTERNAL://:9092,CLIENTS://:9093
      listener.security.protocol.map=INTERNAL:PLAINTEXT,CLIENTS:SASL_SSL
      inter.broker.listener.name=${INTER_BROKER}
  - bad: main.tf
    name: MSK with in-cluster encryption disabled
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        encryption_info {
          encryption_in_transit {
            # finding:
            in_cluster = false
          }
        }
      }
  - good: main.tf
    name: MSK encrypts inter-broker traffic by default
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        encryption_info {
          encryption_in_transit {
            client_broker = "PLAINTEXT"
          }
        }
      }
