id: tls-weak-protocol
title: A listener accepts outdated TLS versions or weak ciphers
impact: exposure
severity: {production: high, test: medium, development: low}
for: listener
when: listener.uses_tls
require: size(listener.weak_tls) == 0
message: '{listener.node.name}: listener {listener.name} accepts outdated or weak TLS ({join(listener.weak_tls, ", ")}), which attackers could decrypt'
guide: "6"
references:
  - https://kafka.apache.org/documentation/#brokerconfigs_ssl.enabled.protocols
  - https://kafka.apache.org/documentation/#brokerconfigs_ssl.cipher.suites
  - https://datatracker.ietf.org/doc/html/rfc8996
peers: [conduktor/ENC-005, conduktor/ENC-010]
why: |
  TLS 1.0 and 1.1 are deprecated (RFC 8996), and SSL 3 is broken (RFC 7568). If a client still uses
  them, or a weak cipher, an attacker on the network may be able to decrypt the connection.
fix:
  summary: Accept only current TLS versions and ciphers
  set:
    ssl.enabled.protocols: "{listener.strong_tls_versions}"
    ssl.cipher.suites: "{listener.strong_cipher_suites}"
  effect: rolling-restart
  unsafe: true
examples:
  - bad: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=SSL://:9093
      # finding: tls-weak-protocol
      ssl.enabled.protocols=TLSv1.2,TLSv1.1,TLSv1
  - bad: compose
    name: the defaults of Kafka before 2.5
    text: |
      services:
        # finding: tls-weak-protocol
        kafka:
          image: confluentinc/cp-kafka:5.4.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: SASL_SSL://kafka:9093
            KAFKA_SECURITY_INTER_BROKER_PROTOCOL: SASL_SSL
  - bad: compose
    name: ciphers of a single listener
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.0
          environment:
            KAFKA_NODE_ID: 1
            KAFKA_PROCESS_ROLES: broker
            KAFKA_LISTENERS: OUT://:9092
            KAFKA_ADVERTISED_LISTENERS: OUT://kafka:9092
            KAFKA_INTER_BROKER_LISTENER_NAME: OUT
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: OUT:SSL,CONTROLLER:SSL
            KAFKA_CONTROLLER_QUORUM_VOTERS: 2@c2:9093
            # finding: tls-weak-protocol
            KAFKA_LISTENER_NAME_OUT_SSL_CIPHER_SUITES: TLS_AES_256_GCM_SHA384,SSL_RSA_WITH_RC4_128_SHA
  - good: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=SSL://:9093
      ssl.enabled.protocols=TLSv1.3,TLSv1.2
      ssl.protocol=TLS
      ssl.cipher.suites=TLS_AES_256_GCM_SHA384,TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384
  - good: server.properties
    name: no listener uses TLS
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=PLAINTEXT://:9092
      ssl.enabled.protocols=TLSv1
  - good: server.properties
    name: the listener's own setting takes precedence
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=SSL://:9093
      ssl.enabled.protocols=TLSv1
      listener.name.ssl.ssl.enabled.protocols=TLSv1.2
  - undecided: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=SSL://:9093
      ssl.enabled.protocols=${TLS_VERSIONS}
