id: ssl-client-auth-ignored
title: ssl.client.auth has no effect on SASL_SSL listeners
impact: exposure
ineffective: true
severity: {production: medium, test: medium, development: low}
for: node
when: node.software == "kafka"
require: "!node.ignores_client_auth"
message: ssl.client.auth is set on {node.name}, whose TLS listeners all use SASL_SSL.
guide: "6"
references:
  - https://kafka.apache.org/documentation/#brokerconfigs_ssl.client.auth
why: >-
  SASL_SSL listeners ignore this setting unless it has the listener's prefix. Clients can connect
  without a certificate.
fix:
  summary: Remove `ssl.client.auth`
  unset: [ssl.client.auth]
  effect: rolling-restart
  note: >-
    To require certificates in addition to SASL, issue them to all clients first, then set
    listener.name.NAME.ssl.client.auth=required.
ko:
  title: ssl.client.auth는 SASL_SSL 리스너에 적용되지 않습니다
  message: "{node.name}에 ssl.client.auth가 설정되어 있지만 TLS 리스너는 모두 SASL_SSL입니다."
  why: SASL_SSL 리스너는 리스너 접두사가 없는 이 설정을 무시합니다. 클라이언트는 인증서 없이 연결할 수 있습니다.
  fix:
    summary: "`ssl.client.auth`를 제거합니다"
    note: >-
      SASL에 더해 인증서도 요구하려면 먼저 모든 클라이언트에 인증서를 발급한 뒤
      listener.name.NAME.ssl.client.auth=required를 설정합니다.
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
            KAFKA_CLIENT_PASSWORDS: ${CLIENT_PASSWORDS}
            KAFKA_INTER_BROKER_PASSWORD: ${BROKER_PASSWORD}
  - undecided: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=SASL_SSL://:9092
      security.inter.broker.protocol=SASL_SSL
      ssl.client.auth=${CLIENT_AUTH}
