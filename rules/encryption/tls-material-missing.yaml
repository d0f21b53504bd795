id: tls-material-missing
title: A TLS listener has no usable certificate
impact: broken
severity: {production: critical, test: critical, development: medium}
for: listener
when: listener.uses_tls
require: listener.tls_gap == ""
message: "TLS on listener {listener.name} of {listener.node.name} does not work: {listener.tls_gap}"
yields-to: [image-refuses-to-start]
guide: "6"
references:
  - https://kafka.apache.org/documentation/#brokerconfigs_ssl.keystore.location
  - https://cwiki.apache.org/confluence/display/KAFKA/KIP-651+-+Support+PEM+format+for+SSL+certificates+and+private+key
peers: [conduktor/ENC-007]
why: |
  Without a certificate, a listener cannot complete a TLS handshake. If brokers use the listener,
  the node fails at startup. Otherwise, every client connection fails.
fix:
  summary: '{listener.tls_gap.contains("has no truststore") ? "Set KAFKA_SSL_CLIENT_AUTH to requested, or name the file in KAFKA_SSL_TRUSTSTORE_LOCATION and set KAFKA_SSL_TRUSTSTORE_PASSWORD" : listener.tls_gap.contains("the format") || listener.tls_gap.contains("in PEM") ? "Set the type to PEM for files in PEM, without a password of the store, and to JKS or PKCS12 for others" : "Configure a keystore that has the broker''s certificate, and a truststore if clients need certificates"}'
  effect: restart
  by-hand: a certificate has to be issued
examples:
  - bad: server.properties
    name: the truststore in place of the keystore
    by-hand: the keystore's name is not in the file
    text: |
      process.roles=broker
      node.id=5
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      controller.listener.names=CONTROLLER
      listeners=SSL://:9092
      # finding:
      ssl.keystore.location=/etc/kafka/kafka.truststore.jks
      ssl.keystore.password=${file:/etc/kafka/secrets.properties:password}
      ssl.truststore.location=/etc/kafka/kafka.truststore.jks
  - bad: server.properties
    name: certificates in PEM, which is not the default
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=SSL://:9093
      security.inter.broker.protocol=SSL
      # finding:
      ssl.keystore.location=/etc/kafka/kafka.pem
      ssl.truststore.location=/etc/kafka/ca.pem
  - bad: server.properties
    name: a keystore without its password
    by-hand: the password is a secret
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=SSL://:9093
      security.inter.broker.protocol=SSL
      # finding:
      ssl.keystore.location=/etc/kafka/kafka.jks
      ssl.truststore.location=/etc/kafka/trusted.jks
      ssl.truststore.password=${file:/run/secrets/kafka:truststore}
  - bad: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      # finding: tls-material-missing
      listeners=SASL_SSL://:9093
      security.inter.broker.protocol=SASL_SSL
  - bad: compose
    name: the keystore is set for another listener
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.0
          volumes: ["./secrets:/etc/kafka/secrets"]
          environment:
            KAFKA_NODE_ID: 1
            KAFKA_PROCESS_ROLES: broker
            KAFKA_LISTENERS: IN://:9092,OUT://:9093
            KAFKA_ADVERTISED_LISTENERS: IN://kafka:9092,OUT://kafka.example.com:9093
            KAFKA_INTER_BROKER_LISTENER_NAME: IN
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            # finding: tls-material-missing
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: IN:SSL,OUT:SSL,CONTROLLER:SSL
            KAFKA_CONTROLLER_QUORUM_VOTERS: 2@c2:9093
            KAFKA_LISTENER_NAME_IN_SSL_KEYSTORE_LOCATION: /etc/kafka/secrets/kafka.p12
            KAFKA_LISTENER_NAME_IN_SSL_KEYSTORE_PASSWORD: ${PASSWORD}
  - bad: compose
    name: no volume provides the keystore
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          volumes: ["data:/var/lib/kafka/data"]
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: SSL://kafka:9093
            KAFKA_SECURITY_INTER_BROKER_PROTOCOL: SSL
            # finding: tls-material-missing
            KAFKA_SSL_KEYSTORE_FILENAME: kafka.p12
            KAFKA_SSL_KEYSTORE_CREDENTIALS: keystore_creds
            KAFKA_SSL_KEY_CREDENTIALS: key_creds
      volumes:
        data:
  - bad: compose
    name: a truststore that the image does not read
    by-hand: certificates of clients may be wanted or not
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: SSL://kafka:9093
            KAFKA_SECURITY_INTER_BROKER_PROTOCOL: SSL
            KAFKA_SSL_KEYSTORE_FILENAME: kafka.jks
            KAFKA_SSL_KEYSTORE_CREDENTIALS: credentials
            KAFKA_SSL_KEY_CREDENTIALS: credentials
            # finding:
            KAFKA_SSL_TRUSTSTORE_FILENAME: trusted.jks
            KAFKA_SSL_TRUSTSTORE_CREDENTIALS: credentials
          volumes: ["./secrets:/etc/kafka/secrets"]
  - bad: compose
    name: client certificates are required, but there is no truststore
    text: |
      services:
        kafka:
          image: wurstmeister/kafka:2.13-2.8.1
          volumes: ["./pki:/pki"]
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_LISTENERS: SSL://:9093
            KAFKA_SECURITY_INTER_BROKER_PROTOCOL: SSL
            KAFKA_SSL_KEYSTORE_LOCATION: /pki/kafka.p12
            KAFKA_SSL_KEYSTORE_PASSWORD: ${PASSWORD}
            # finding: tls-material-missing
            KAFKA_SSL_CLIENT_AUTH: required
  - good: server.properties
    name: passwords are added where the file is installed
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=SSL://:9093
      security.inter.broker.protocol=SSL
      ssl.keystore.location=/etc/kafka/kafka.jks
      ssl.truststore.location=/etc/kafka/trusted.jks
  - good: compose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          volumes: ["./secrets:/etc/kafka/secrets:ro"]
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: SSL://kafka:9093
            KAFKA_SECURITY_INTER_BROKER_PROTOCOL: SSL
            KAFKA_SSL_KEYSTORE_FILENAME: kafka.p12
            KAFKA_SSL_KEYSTORE_CREDENTIALS: keystore_creds
            KAFKA_SSL_KEY_CREDENTIALS: key_creds
  - good: compose
    name: the bitnami/kafka image has a default keystore path
    text: |
      services:
        kafka:
          image: bitnamilegacy/kafka:3.9.0
          volumes: ["./kafka.keystore.jks:/opt/bitnami/kafka/config/certs/kafka.keystore.jks:ro"]
          environment:
            KAFKA_CFG_NODE_ID: 0
            KAFKA_CERTIFICATE_PASSWORD: ${PASSWORD}
            KAFKA_CFG_PROCESS_ROLES: broker
            KAFKA_CFG_CONTROLLER_QUORUM_VOTERS: 1@controller:9093
            KAFKA_CFG_LISTENERS: SSL://:9092
            KAFKA_CFG_SECURITY_INTER_BROKER_PROTOCOL: SSL
            KAFKA_CFG_CONTROLLER_LISTENER_NAMES: CONTROLLER
  - good: compose
    name: a command in a variable may download the keystore
    text: |
      services:
        kafka:
          image: wurstmeister/kafka:2.13-2.8.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_LISTENERS: SSL://:9093
            KAFKA_SECURITY_INTER_BROKER_PROTOCOL: SSL
            KAFKA_SSL_KEYSTORE_LOCATION: /tmp/kafka.p12
            KAFKA_SSL_KEYSTORE_PASSWORD: ${PASSWORD}
            RACK_COMMAND: curl -sf https://pki.example.com/kafka.p12 -o /tmp/kafka.p12
  - good: server.properties
    name: the certificate is in the configuration (PEM)
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=SSL://:9093
      ssl.keystore.type=PEM
      ssl.keystore.key=${file:/etc/kafka/tls.properties:key}
      ssl.keystore.certificate.chain=${file:/etc/kafka/tls.properties:chain}
  - good: server.properties
    name: a custom SSL engine
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=SSL://:9093
      ssl.engine.factory.class=com.example.SpiffeSslEngineFactory
  - good: server.properties
    name: one-way TLS needs no truststore
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=SSL://:9093
      ssl.keystore.location=/etc/kafka/kafka.p12
      ssl.keystore.password=${file:/run/secrets/kafka:keystore}
  - undecided: server.properties
    name: the listeners are not known
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=CLIENTS://:9093
      listener.security.protocol.map=CLIENTS:${PROTOCOL}
