id: default-credentials
title: A default or easily guessed password is in use
impact: exposure
severity: {production: critical, test: high, development: medium}
escalate:
  - when: lower(secret.name).matches("(ssl[._](keystore|key|truststore)|certificate)[._]password$")
    severity: {production: high, test: medium, development: low}
for: secret
when: '!lower(secret.name).contains("truststore")'
require: "!secret.is_well_known"
message: '{secret.owner.name}: the password{secret.name == "password" ? "" : " in " + secret.name} is a default or easily guessed, and attackers try such passwords first'
guide: "6"
references:
  - https://kafka.apache.org/documentation/#security_sasl_plain
  - https://github.com/bitnami/containers/blob/main/bitnami/kafka/README.md
why: |
  Attackers first try passwords from documentation, the default passwords of images, and passwords
  derived from the user name.
fix:
  summary: Use a long random password, and keep it in a secret instead of the file
  effect: rolling-restart
  unsafe: true
  note: '{lower(secret.name).matches("keystore|truststore|key.password") ? "First change the password of the keystore itself, with keytool -storepasswd. Otherwise the broker does not start." : "Where brokers or clients log in with it, add a second user with the new password, move them to it, and then delete the old user."}'
  by-hand: a password has to be made up, and given to the clients
examples:
  - bad: compose
    name: the default user of the bitnami/kafka image
    text: |
      services:
        # finding: default-credentials
        kafka:
          image: bitnamilegacy/kafka:3.9.0
          environment:
            KAFKA_CFG_NODE_ID: 0
            KAFKA_CFG_PROCESS_ROLES: controller,broker
            KAFKA_CFG_CONTROLLER_QUORUM_VOTERS: 0@kafka:9093
            KAFKA_CFG_LISTENERS: CLIENT://:9092,INTERNAL://:9094,CONTROLLER://:9093
            KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP: CLIENT:SASL_SSL,INTERNAL:PLAINTEXT,CONTROLLER:PLAINTEXT
            KAFKA_CFG_INTER_BROKER_LISTENER_NAME: INTERNAL
            KAFKA_CFG_CONTROLLER_LISTENER_NAMES: CONTROLLER
  - bad: compose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: SASL_SSL://kafka:9092
            # finding: default-credentials
            KAFKA_SSL_KEYSTORE_PASSWORD: confluent
            # finding: default-credentials
            KAFKA_LISTENER_NAME_SASL__SSL_PLAIN_SASL_JAAS_CONFIG: org.apache.kafka.common.security.plain.PlainLoginModule required username="mds" password="mds-secret";
  - bad: compose
    name: in a JAAS file
    files:
      compose.yml: |
        services:
          kafka:
            image: wurstmeister/kafka:2.13-2.8.1
            volumes: ["./jaas.conf:/etc/kafka/jaas.conf"]
            environment:
              KAFKA_ZOOKEEPER_CONNECT: zk:2181
              KAFKA_LISTENERS: SASL_SSL://:9092
              # finding: default-credentials
              KAFKA_OPTS: -Djava.security.auth.login.config=/etc/kafka/jaas.conf
      jaas.conf: |
        KafkaServer {
          org.apache.kafka.common.security.plain.PlainLoginModule required
          username="admin" password="admin-secret"
          user_admin="admin-secret"
          user_alice="alice-secret";
        };
  - bad: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      # finding: default-credentials
      ssl.key.password=test1234
  - good: server.properties
    name: only the whole password counts
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      ssl.key.password=confluent-Yz3d8fKq
  - good: compose
    name: a reference to a secret, and settings that are not secret
    text: |
      services:
        kafka:
          image: bitnamilegacy/kafka:3.9.0
          environment:
            KAFKA_CFG_NODE_ID: 0
            KAFKA_CFG_PROCESS_ROLES: controller,broker
            KAFKA_CFG_CONTROLLER_QUORUM_VOTERS: 0@kafka:9093
            KAFKA_CFG_LISTENERS: CLIENT://:9092,CONTROLLER://:9093
            KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP: CLIENT:SASL_SSL,CONTROLLER:PLAINTEXT
            KAFKA_CFG_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_CFG_INTER_BROKER_LISTENER_NAME: CLIENT
            KAFKA_CFG_SASL_MECHANISM_INTER_BROKER_PROTOCOL: PLAIN
            KAFKA_CFG_SSL_TRUSTSTORE_PASSWORD: changeit
            KAFKA_CLIENT_PASSWORDS: ${CLIENT_PASSWORDS}
            KAFKA_INTER_BROKER_PASSWORD_FILE: /run/secrets/inter_broker
