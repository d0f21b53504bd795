id: client-listener-plaintext
title: A client listener does not use TLS
impact: exposure
severity: {production: high, test: medium, development: off}
escalate:
  - when: listener.is_bound_to_loopback
    severity: {production: low, test: low, development: off}
  - when: listener.exposure == "public"
    severity: {development: medium}
for: listener
when: listener.is_client || listener.has_unknown_purpose
require: listener.uses_tls
message: '{listener.node.name}: {listener.has_unknown_purpose ? "" : "client "}traffic on listener {listener.name} is unencrypted{listener.is_advertised_on_loopback ? "" : " and can be read or modified on the network"}'
yields-to: [sasl-over-plaintext]
guide: "6"
references:
  - https://kafka.apache.org/documentation/#security_ssl
  - https://kafka.apache.org/documentation/#brokerconfigs_listener.security.protocol.map
peers:
  - conduktor/ENC-002
  - conduktor/NET-004
  - axonops/security.listener.plaintext
  - checkov/CKV_AWS_81
  - trivy/AWS-0073
  - kics/6db52fa6-d4da-4608-908a-89f0c59e743e
  - prowler/kafka_cluster_in_transit_encryption_enabled
  - cloudsploit/mskClusterCBEncryption
why: |
  Without TLS, records, consumer offsets and topic names cross the network in clear text. Any
  machine or container on the way can read all of it, or impersonate the broker.
fix:
  summary: "{cluster.is_msk ? 'Accept only clients that use TLS and authenticate' : 'Move clients and brokers to listeners that use TLS and authenticate clients'}"
  stages:
    - "{cluster.msk_login_steps[0]}"
    - "{cluster.msk_login_steps[1]}"
    - "{cluster.msk_login_steps[2]}"
    - "{cluster.new_listeners_step}"
    - "{cluster.clients_step}"
    - "{cluster.replication_step}"
    - "{cluster.old_listeners_step}"
  effect: rolling-restart
  unsafe: true
examples:
  - bad: compose
    name: a listener for the host beside the inter-broker listener
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          ports: ["29092:29092"]
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: BROKERS://kafka:9092,HOST://kafka.example.com:29092
            # finding: client-listener-plaintext
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: BROKERS:SSL,HOST:PLAINTEXT
  - bad: compose
    name: the listeners are elsewhere, but the map has only one protocol
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: ${ADVERTISED}
            # finding:
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: BROKERS:PLAINTEXT
            KAFKA_INTER_BROKER_LISTENER_NAME: BROKERS
            KAFKA_SSL_KEYSTORE_LOCATION: /etc/kafka/secrets/kafka.p12
  - bad: compose
    name: brokers that share a line are one finding
    text: |
      x-kafka: &kafka
        KAFKA_ZOOKEEPER_CONNECT: zk:2181
        # finding: client-listener-plaintext
        KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: BROKERS:SSL,CLIENTS:PLAINTEXT
        KAFKA_INTER_BROKER_LISTENER_NAME: BROKERS
      services:
        kafka1:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            <<: *kafka
            KAFKA_BROKER_ID: 1
            KAFKA_ADVERTISED_LISTENERS: BROKERS://kafka1:9092,CLIENTS://kafka1:9093
        kafka2:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            <<: *kafka
            KAFKA_BROKER_ID: 2
            KAFKA_ADVERTISED_LISTENERS: BROKERS://kafka2:9092,CLIENTS://kafka2:9093
  - bad: compose
    name: the apache/kafka image
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.0
          environment:
            KAFKA_NODE_ID: 1
            KAFKA_PROCESS_ROLES: broker,controller
            # finding: client-listener-plaintext
            KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
  - bad: compose
    name: the bitnami/kafka image
    text: |
      services:
        kafka:
          image: bitnamilegacy/kafka:3.9.0
          environment:
            KAFKA_CFG_NODE_ID: 0
            KAFKA_CFG_PROCESS_ROLES: controller,broker
            KAFKA_CFG_CONTROLLER_QUORUM_VOTERS: 0@kafka:9093
            KAFKA_CFG_LISTENERS: CLIENT://:9092,CONTROLLER://:9093
            # finding: client-listener-plaintext
            KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP: CLIENT:PLAINTEXT,CONTROLLER:PLAINTEXT
            KAFKA_CFG_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_CFG_INTER_BROKER_LISTENER_NAME: CLIENT
  - bad: swarm
    text: |
      services:
        kafka:
          image: wurstmeister/kafka:2.13-2.8.1
          deploy: {mode: global}
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            # finding: client-listener-plaintext
            KAFKA_LISTENERS: PLAINTEXT://:9092
  - bad: server.properties
    name: Kafka listens on PLAINTEXT://:9092 by default
    text: |
      # finding: client-listener-plaintext
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
  - bad: server.properties
    name: host.name and port, which Kafka supported before 3.0
    kafka-version: "2.8"
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      # finding: client-listener-plaintext
      host.name=kafka0.example.com
      port=9095
  - bad: server.properties
    name: a listener on loopback is less severe
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=localhost:2181
      # finding: client-listener-plaintext
      listeners=PLAINTEXT://127.0.0.1:9092
  - bad: compose
    name: in development, only if the port is published
    environment: development
    text: |
      services:
        kafka:
          image: wurstmeister/kafka:2.13-2.8.1
          ports: ["9092:9092"]
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            # finding: client-listener-plaintext
            KAFKA_LISTENERS: PLAINTEXT://:9092
  - good: compose
    name: in development, published on loopback only
    environment: development
    text: |
      services:
        kafka:
          image: wurstmeister/kafka:2.13-2.8.1
          ports: ["127.0.0.1:9092:9092"]
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_LISTENERS: PLAINTEXT://:9092
  - good: server.properties
    name: the protocol map decides, not the listener name
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=INTERNAL://:9092,PLAINTEXT://:9093
      listener.security.protocol.map=INTERNAL:SSL,PLAINTEXT:SASL_SSL
      inter.broker.listener.name=INTERNAL
      ssl.keystore.location=/etc/kafka/kafka.p12
  - good: server.properties
    name: mapped protocols that no listener uses
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=SASL_SSL://:9093
      security.inter.broker.protocol=SASL_SSL
      listener.security.protocol.map=PLAINTEXT:PLAINTEXT,SASL_SSL:SASL_SSL
  - good: controller.properties
    name: clients do not connect to controllers
    text: |
      process.roles=controller
      node.id=1
      controller.quorum.voters=1@c1:9093
      listeners=CONTROLLER://:9093
      controller.listener.names=CONTROLLER
  - undecided: compose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: CLIENTS://kafka:9092
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CLIENTS:${CLIENT_PROTOCOL}
            KAFKA_INTER_BROKER_LISTENER_NAME: CLIENTS
  - undecided: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=${LISTENERS}
  - bad: main.tf
    name: MSK allows clients to choose
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        encryption_info {
          encryption_in_transit {
            # finding:
            client_broker = "TLS_PLAINTEXT"
          }
        }
      }
  - good: main.tf
    name: MSK uses TLS by default
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
      }
  - undecided: main.tf
    text: |
      variable "client_broker" {}
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        encryption_info {
          encryption_in_transit {
            client_broker = var.client_broker
          }
        }
      }
  - bad: template.yaml
    text: |
      Resources:
        Cluster:
          Type: AWS::MSK::Cluster
          Properties:
            ClusterName: orders
            KafkaVersion: 3.8.x
            NumberOfBrokerNodes: 3
            BrokerNodeGroupInfo:
              InstanceType: kafka.m7g.large
              ClientSubnets: [subnet-1, subnet-2, subnet-3]
            EncryptionInfo:
              EncryptionInTransit:
                # finding:
                ClientBroker: PLAINTEXT
