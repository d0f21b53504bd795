id: ssl-client-auth-ignored
title: ssl.client.auth has no effect on SASL_SSL listeners
impact: exposure
severity: {production: medium, test: medium, development: low}
for: node
when: node.software == "kafka"
require: "!node.ignores_client_auth"
message: "{node.name}: ssl.client.auth is ignored because there are only SASL_SSL listeners, so clients need no certificate"
guide: "6"
references:
  - https://kafka.apache.org/documentation/#brokerconfigs_ssl.client.auth
why: |
  Kafka applies ssl.client.auth only to SSL listeners. For SASL_SSL listeners, it logs a warning and
  ignores the setting unless the key has the listener's prefix. Clients can then log in without a
  certificate.
fix:
  summary: Remove the setting, as it has no effect
  unset: [ssl.client.auth]
  effect: rolling-restart
  note: To require certificates in addition to SASL, set listener.name.NAME.ssl.client.auth=required.
examples:
  - bad: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=SASL_SSL://:9092
      security.inter.broker.protocol=SASL_SSL
      # finding: ssl-client-auth-ignored
      ssl.client.auth=required
  - bad: compose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: IN://kafka:9091,OUT://kafka:9092
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: IN:PLAINTEXT,OUT:SASL_SSL
            KAFKA_INTER_BROKER_LISTENER_NAME: IN
            # finding: ssl-client-auth-ignored
            KAFKA_SSL_CLIENT_AUTH: requested
  - good: server.properties
    name: an SSL listener uses the setting
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=SASL_SSL://:9092,SSL://:9093
      security.inter.broker.protocol=SSL
      ssl.client.auth=required
  - good: server.properties
    name: with the listener's prefix
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=SASL_SSL://:9092
      security.inter.broker.protocol=SASL_SSL
      ssl.client.auth=required
      listener.name.sasl_ssl.ssl.client.auth=required
  - good: compose
    name: a default of the bitnami/kafka image
    text: |
      services:
        kafka:
          image: bitnamilegacy/kafka:3.9.0
          environment:
            KAFKA_CFG_NODE_ID: 0
            KAFKA_CFG_PROCESS_ROLES: broker
            KAFKA_CFG_CONTROLLER_QUORUM_VOTERS: 1@controller:9093
            KAFKA_CFG_LISTENERS: CLIENT://:9092
            KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP: CLIENT:SASL_SSL,CONTROLLER:PLAINTEXT
            KAFKA_CFG_INTER_BROKER_LISTENER_NAME: CLIENT
            KAFKA_CFG_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_CFG_SASL_MECHANISM_INTER_BROKER_PROTOCOL: PLAIN
  - undecided: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=SASL_SSL://:9092
      security.inter.broker.protocol=SASL_SSL
      ssl.client.auth=${CLIENT_AUTH}
