id: tls-hostname-verification-disabled
title: TLS host name verification between nodes is disabled
impact: exposure
severity: {production: medium, test: low, development: low}
pedantic: true
for: node
when: node.software == "kafka"
require: node.checks_host_names
message: ssl.endpoint.identification.algorithm is empty on {node.name}.
guide: "6"
references:
  - https://kafka.apache.org/documentation/#brokerconfigs_ssl.endpoint.identification.algorithm
  - https://kafka.apache.org/documentation/#security_confighostname
peers: [conduktor/ENC-008]
why: >-
  Any host with a certificate from a trusted CA can impersonate a broker or controller and intercept
  the traffic between nodes.
fix:
  summary: >-
    Check that the certificates contain the advertised host names, then restore
    ssl.endpoint.identification.algorithm to https
  short: Restore the value `https`, once the certificates contain the advertised host names
  set:
    ssl.endpoint.identification.algorithm: "{node.disabled_host_check == '' ? 'https' : ''}"
  unset: ["{node.disabled_host_check}"]
  effect: rolling-restart
  unsafe: true
  note: Nodes cannot connect to each other if a certificate lacks the name.
ko:
  title: 노드 간 TLS 호스트 이름 검증이 꺼져 있습니다
  message: "{node.name}의 ssl.endpoint.identification.algorithm이 비어 있습니다."
  why: 신뢰하는 CA의 인증서만 있으면 어떤 호스트든 브로커나 컨트롤러를 사칭해 노드 간 트래픽을 가로챌 수 있습니다.
  fix:
    summary: >-
      인증서에 광고된 호스트 이름이 있는지 확인한 뒤 ssl.endpoint.identification.algorithm을
      https로 되돌립니다
    short: 인증서에 광고된 호스트 이름이 있는지 확인한 뒤 값을 `https`로 되돌립니다
    note: 인증서에 이름이 없으면 노드끼리 연결할 수 없습니다.
examples:
  - bad: compose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: SSL://kafka:9093
            KAFKA_SECURITY_INTER_BROKER_PROTOCOL: SSL
            KAFKA_SSL_KEYSTORE_FILENAME: kafka.p12
            KAFKA_SSL_KEYSTORE_CREDENTIALS: keystore_creds
            KAFKA_SSL_KEY_CREDENTIALS: key_creds
            # finding: tls-hostname-verification-disabled
            KAFKA_SSL_ENDPOINT_IDENTIFICATION_ALGORITHM: " "
  - bad: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=SSL://:9093
      security.inter.broker.protocol=SSL
      # finding: tls-hostname-verification-disabled
      ssl.endpoint.identification.algorithm=
  - bad: server.properties
    name: only for the inter-broker listener
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=INTERNAL://:9093
      listener.security.protocol.map=INTERNAL:SASL_SSL
      inter.broker.listener.name=INTERNAL
      # finding: tls-hostname-verification-disabled
      listener.name.internal.ssl.endpoint.identification.algorithm=
  - bad: server.properties
    name: before 2.0, Kafka did not verify host names by default
    kafka-version: "1.1"
    text: |
      # finding: tls-hostname-verification-disabled
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=SSL://:9093
      security.inter.broker.protocol=SSL
  - bad: controller.properties
    text: |
      process.roles=controller
      node.id=1
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      listeners=CONTROLLER://:9093
      controller.listener.names=CONTROLLER
      listener.security.protocol.map=CONTROLLER:SSL
      # finding: tls-hostname-verification-disabled
      ssl.endpoint.identification.algorithm=
  - good: compose
    name: the default is https
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.0
          environment:
            KAFKA_NODE_ID: 1
            KAFKA_PROCESS_ROLES: broker
            KAFKA_LISTENERS: SSL://:9092
            KAFKA_ADVERTISED_LISTENERS: SSL://kafka:9092
            KAFKA_SECURITY_INTER_BROKER_PROTOCOL: SSL
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: SSL:SSL,CONTROLLER:SSL
            KAFKA_CONTROLLER_QUORUM_VOTERS: 2@c2:9093
            KAFKA_SSL_KEYSTORE_FILENAME: kafka.p12
            KAFKA_SSL_KEYSTORE_CREDENTIALS: keystore_creds
            KAFKA_SSL_KEY_CREDENTIALS: key_creds
          volumes: ["./secrets:/etc/kafka/secrets:ro"]
  - undecided: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=SSL://:9093
      security.inter.broker.protocol=SSL
      ssl.endpoint.identification.algorithm=${VERIFY}
