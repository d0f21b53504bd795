id: sasl-over-plaintext
title: Clients log in over an unencrypted listener
impact: exposure
severity: {production: high, test: medium, development: low}
escalate:
  - when: listener.is_bound_to_loopback
    severity: {production: low, test: low, development: off}
  - when: '"PLAIN" in listener.mechanisms'
    severity: {production: critical, test: high, development: low}
  - when: listener.mechanisms == ["GSSAPI"]
    severity: {production: medium, test: low, development: off}
for: listener
when: listener.is_client
require: listener.protocol != "SASL_PLAINTEXT"
message: '{listener.node.name}: logins and records on listener {listener.name}{is_known(listener.mechanisms) ? " (SASL/" + join(listener.mechanisms, ", ") + ")" : ""} are unencrypted'
guide: "6"
references:
  - https://kafka.apache.org/documentation/#security_sasl_plain_production
  - https://kafka.apache.org/documentation/#security_sasl_scram_security
peers: [conduktor/AUTH-004, axonops/security.sasl.mechanism]
why: |
  PLAIN sends the password itself. SCRAM sends data from which a weak password can be guessed
  offline. With any mechanism, records can be read and modified on the network.
fix:
  summary: Move clients and brokers to listeners that use TLS and authenticate clients
  stages:
    - "{cluster.new_listeners_step}"
    - "{cluster.clients_step}"
    - "{cluster.replication_step}"
    - "{cluster.old_listeners_step}"
examples:
  - bad: compose
    text: |
      services:
        kafka:
          image: bitnamilegacy/kafka:3.9.0
          environment:
            KAFKA_CFG_NODE_ID: 0
            KAFKA_CFG_PROCESS_ROLES: controller,broker
            KAFKA_CFG_CONTROLLER_QUORUM_VOTERS: 0@kafka:9093
            KAFKA_CFG_LISTENERS: CLIENT://:9092,INTERNAL://:9094,CONTROLLER://:9093
            # finding: sasl-over-plaintext
            KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP: CLIENT:SASL_PLAINTEXT,INTERNAL:SSL,CONTROLLER:SSL
            KAFKA_CFG_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_CFG_INTER_BROKER_LISTENER_NAME: INTERNAL
  - bad: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      # finding: sasl-over-plaintext
      listeners=SASL_PLAINTEXT://:9092
      security.inter.broker.protocol=SASL_PLAINTEXT
      sasl.enabled.mechanisms=SCRAM-SHA-512
  - bad: swarm
    name: also reported in development
    environment: development
    text: |
      services:
        kafka:
          image: wurstmeister/kafka:2.13-2.8.1
          deploy: {mode: global}
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            # finding: sasl-over-plaintext
            KAFKA_LISTENERS: SASL_PLAINTEXT://:9092
            KAFKA_SECURITY_INTER_BROKER_PROTOCOL: SASL_PLAINTEXT
            KAFKA_SASL_ENABLED_MECHANISMS: PLAIN
  - good: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=SASL_SSL://:9092
      security.inter.broker.protocol=SASL_SSL
      sasl.enabled.mechanisms=PLAIN
  - good: compose
    name: a mechanism alone does not enable SASL
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: SSL://kafka:9092
            KAFKA_SECURITY_INTER_BROKER_PROTOCOL: SSL
            KAFKA_SASL_ENABLED_MECHANISMS: PLAIN
  - undecided: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=CLIENTS://:9092
      listener.security.protocol.map=CLIENTS:${PROTOCOL}
      inter.broker.listener.name=CLIENTS
