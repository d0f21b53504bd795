id: secret-in-plaintext
title: Secret is stored in plain text
impact: exposure
severity: {production: high, test: high, development: off}
escalate:
  - when: lower(secret.name).contains("truststore")
    severity: {production: low, test: low, development: off}
for: secret
when: secret.is_written
require: "!secret.is_written"
message: A secret of {secret.owner.name} is stored in plain text ({secret.name}).
yields-to: [default-credentials]
guide: "6"
references:
  - https://kafka.apache.org/documentation/#config_providers
  - https://cwiki.apache.org/confluence/display/KAFKA/KIP-297%3A+Externalizing+Secrets+for+Connect+Configurations
  - https://docs.docker.com/compose/how-tos/use-secrets/
peers: [conduktor/OPS-006, compose-lint/CL-0020, compose-lint/CL-0021]
why: >-
  Anyone with access to the repository, its backups or its CI can read the secret. Deleting the line
  is not enough, because the Git history keeps it.
fix:
  summary: Rotate the secret, and keep the new one outside the repository
  note:
    - when: secret.is_in_jaas_file
      text: >-
        Keep the whole JAAS file outside the repository, or move its entries to sasl.jaas.config.
        Config providers do not apply to a JAAS file.
    - when: secret.protects_store
      text: >-
        Change the password of the store or key itself first (keytool -storepasswd or -keypasswd),
        or it cannot be opened. Then restart one node at a time.
    - when: "!secret.protects_store"
      text: >-
        If brokers or clients authenticate with it, add a second user with the new password, move
        them to that user one at a time, then delete the old user.
  platforms:
    compose:
      summary: >-
        Replace the secret with a random value, supplied by a variable or a file that Git ignores
      code: |
        environment:
          {secret.variable}: {secret.variable_reference}
    kubernetes:
      summary: Replace the secret with a random value, stored in a Secret outside the repository
      code: |
        env:
          - name: {secret.variable}
            valueFrom:
              secretKeyRef:
                name: kafka-credentials
                key: {secret.variable}
    bitnami-kafka <12.12: Replace the secret with a random value in a Secret outside the repository
    bitnami-kafka <24:
      summary: >-
        Replace the secret with a random value, stored in a Secret outside the repository, as here for SASL
        passwords:
      short: Replace the secret with a random value in a Secret outside the repository
      code: |
        auth:
          sasl:
            jaas:
              existingSecret: kafka-credentials
    bitnami-kafka:
      summary: >-
        Replace the secret with a random value, stored in a Secret outside the repository, as here for SASL
        passwords:
      short: Replace the secret with a random value in a Secret outside the repository
      code: |
        sasl:
          existingSecret: kafka-credentials
    terraform: >-
      Replace the secret with a new value, supplied by a `sensitive` variable without a default or
      by a secret manager
    vm:
      summary: >-
        Replace the secret with a random value in a file outside the repository, which Kafka can read as
        ${file:PATH:KEY} with these settings:
      short: Replace the secret with a random value in a file outside the repository
      settings: |
        config.providers=file
        config.providers.file.class=org.apache.kafka.common.config.provider.FileConfigProvider
ko:
  title: 비밀 값이 평문으로 저장되어 있습니다
  message: "{secret.owner.name}의 비밀 값({secret.name})이 평문으로 저장되어 있습니다."
  why: 저장소, 백업, CI에 접근할 수 있으면 누구나 비밀 값을 읽을 수 있습니다. Git 기록에 남으므로 줄을 지우는 것만으로는 부족합니다.
  fix:
    summary: 비밀 값을 교체하고 새 값은 저장소 밖에 보관합니다
    note:
      - JAAS 파일 전체를 저장소 밖에 두거나 항목을 sasl.jaas.config로 옮기십시오. JAAS 파일에는 config provider가 적용되지 않습니다.
      - >-
        먼저 스토어나 키 자체의 비밀번호를 바꾸십시오(keytool -storepasswd 또는 -keypasswd). 그렇지
        않으면 열 수 없습니다. 그다음 노드를 한 대씩 재시작합니다.
      - 브로커나 클라이언트가 이 값으로 인증한다면 새 비밀번호의 사용자를 추가하고 하나씩 옮긴 뒤 기존 사용자를 삭제합니다.
    platforms:
      compose:
        summary: 비밀 값을 무작위 값으로 교체하고 변수나 Git이 무시하는 파일로 전달합니다
      kubernetes:
        summary: 비밀 값을 무작위 값으로 교체하고 저장소 밖의 Secret에 보관합니다
      bitnami-kafka <12.12: 비밀 값을 저장소 밖의 Secret에 둔 임의 값으로 바꿉니다
      bitnami-kafka <24:
        summary: "무작위 값으로 교체하고 저장소 밖의 Secret에 보관합니다. SASL 비밀번호의 예:"
        short: 비밀 값을 저장소 밖의 Secret에 둔 임의 값으로 바꿉니다
      bitnami-kafka:
        summary: "무작위 값으로 교체하고 저장소 밖의 Secret에 보관합니다. SASL 비밀번호의 예:"
        short: 비밀 값을 저장소 밖의 Secret에 둔 임의 값으로 바꿉니다
      terraform: 비밀 값을 새 값으로 교체하고 기본값 없는 `sensitive` 변수나 시크릿 관리자로 전달합니다
      vm:
        summary: >-
          무작위 값으로 교체해 저장소 밖의 파일에 둡니다. 다음 설정이 있으면 Kafka가 ${file:PATH:KEY}
          형식으로 읽을 수 있습니다.
        short: 비밀 값을 저장소 밖의 파일에 둔 임의 값으로 바꿉니다
examples:
  - bad: compose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: SASL_SSL://kafka:9092
            KAFKA_SASL_ENABLED_MECHANISMS: PLAIN
            # finding: secret-in-plaintext
            KAFKA_SSL_KEYSTORE_PASSWORD: Yz3d8fKq
            # finding: secret-in-plaintext
            KAFKA_LISTENER_NAME_SASL__SSL_PLAIN_SASL_JAAS_CONFIG: >-
              org.apache.kafka.common.security.plain.PlainLoginModule required
              username="broker" password="Kq0p2Zr7" user_broker="Kq0p2Zr7";
            # finding: secret-in-plaintext
            KAFKA_OPTS: -Xlog:gc -Djavax.net.ssl.trustStorePassword=mN4wq
  - bad: compose
    name: variables of the image itself, and of a service next to Kafka
    text: |
      services:
        kafka:
          image: bitnamilegacy/kafka:3.9.0
          environment:
            KAFKA_CFG_NODE_ID: 0
            KAFKA_CFG_PROCESS_ROLES: controller,broker
            KAFKA_CFG_CONTROLLER_QUORUM_VOTERS: 0@kafka:9093
            KAFKA_CFG_LISTENERS: SASL_SSL://:9092,CONTROLLER://:9093
            KAFKA_CFG_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_CLIENT_USERS: orders,billing
            # finding: secret-in-plaintext
            KAFKA_CLIENT_PASSWORDS: Kq0p2Zr7,Yz3d8fKq
        connect:
          image: confluentinc/cp-kafka-connect:7.6.1
          environment:
            CONNECT_BOOTSTRAP_SERVERS: kafka:9092
            # finding: secret-in-plaintext
            CONNECT_SASL_JAAS_CONFIG: org.apache.kafka.common.security.plain.PlainLoginModule required username="orders" password="Kq0p2Zr7";
  - bad: compose
    name: a job, a bridge and a command
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: SASL_SSL://kafka:9092
        users:
          image: confluentinc/cp-kafka:7.6.1
          # finding: secret-in-plaintext
          command: >-
            kafka-configs --bootstrap-server kafka:9092 --alter --entity-type users
            --entity-name orders --add-config 'SCRAM-SHA-512=[password=Kq0p2Zr7]'
        topics:
          image: confluentinc/cp-kafka:7.6.1
          command: kafka-topics --bootstrap-server kafka:9092 --create --topic orders
          environment:
            # finding: secret-in-plaintext
            KAFKA_SSL_KEYSTORE_PASSWORD: Yz3d8fKq
            POSTGRES_PASSWORD: mN4wqX
        bridge:
          image: confluentinc/cp-kafka-mqtt:7.6.1
          environment:
            KAFKA_MQTT_BOOTSTRAP_SERVERS: kafka:9092
            # finding: secret-in-plaintext
            KAFKA_MQTT_PRODUCER_SSL_KEY_PASSWORD: Yz3d8fKq
  - good: compose
    name: a command whose password comes from the shell
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: SASL_SSL://kafka:9092
        users:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            USERS_PASSWORD: ${USERS_PASSWORD}
          command: >-
            kafka-configs --bootstrap-server kafka:9092 --alter --entity-type users
            --entity-name orders --add-config "SCRAM-SHA-512=[password=$$USERS_PASSWORD]"
  - bad: compose
    name: an env file
    files:
      compose.yml: |
        services:
          kafka:
            image: bitnamilegacy/kafka:3.9.0
            env_file: kafka.env
      kafka.env: |
        KAFKA_CFG_NODE_ID=0
        KAFKA_CFG_PROCESS_ROLES=controller,broker
        # finding: secret-in-plaintext
        KAFKA_INTER_BROKER_PASSWORD=Kq0p2Zr7
  - bad: compose
    name: a JAAS file
    files:
      compose.yml: |
        services:
          kafka:
            image: wurstmeister/kafka:2.13-2.8.1
            volumes: ["./jaas.conf:/etc/kafka/jaas.conf"]
            environment:
              KAFKA_ZOOKEEPER_CONNECT: zk:2181
              KAFKA_LISTENERS: SASL_SSL://:9092
              KAFKA_OPTS: -Djava.security.auth.login.config=/etc/kafka/jaas.conf
      jaas.conf: |
        KafkaServer {
          org.apache.kafka.common.security.plain.PlainLoginModule required
          # finding: secret-in-plaintext
          username="broker" password="Kq0p2Zr7" user_broker="Kq0p2Zr7";
        };
  - good: compose
    name: a JAAS file with placeholders
    files:
      compose.yml: |
        services:
          kafka:
            image: wurstmeister/kafka:2.13-2.8.1
            volumes: ["./jaas.conf:/etc/kafka/jaas.conf"]
            environment:
              KAFKA_ZOOKEEPER_CONNECT: zk:2181
              KAFKA_LISTENERS: SASL_SSL://:9092
              KAFKA_OPTS: -Djava.security.auth.login.config=/etc/kafka/jaas.conf
      jaas.conf: |
        KafkaServer {
          org.apache.kafka.common.security.plain.PlainLoginModule required
          username="broker" password="${BROKER_PASSWORD}" user_broker="<password>";
        };
  - bad: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      # finding: secret-in-plaintext
      ssl.keystore.password=Yz3d8fKq
      # finding: secret-in-plaintext
      listener.name.sasl_ssl.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required \
        username="broker" password="${file:/run/secrets/k:p}" user_orders="Kq0p2Zr7";
  - bad: server.properties.j2
    name: a template with other values filled in later
    text: |
      broker.id={{ broker_id }}
      log.dirs=/var/lib/kafka
      zookeeper.connect={{ zookeeper }}
      # finding: secret-in-plaintext
      ssl.truststore.password=mN4wqX
      ssl.keystore.password={{ keystore_password }}
  - bad: compose
    name: ZooKeeper users
    text: |
      services:
        zk:
          image: bitnamilegacy/zookeeper:3.9
          environment:
            ZOO_ENABLE_AUTH: "yes"
            ZOO_SERVER_USERS: kafka
            # finding: secret-in-plaintext
            ZOO_SERVER_PASSWORDS: Kq0p2Zr7
  - good: compose
    name: file names, variables and settings that are not secrets
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: SSL://kafka:9092
            KAFKA_SSL_KEYSTORE_FILENAME: kafka.p12
            KAFKA_SSL_KEYSTORE_CREDENTIALS: keystore_creds
            KAFKA_SSL_KEY_CREDENTIALS: key_creds
            KAFKA_SSL_TRUSTSTORE_PASSWORD: ${TRUSTSTORE_PASSWORD:-none yet}
            KAFKA_CONFLUENT_LICENSE: dummy
            KAFKA_PASSWORD_ENCODER_SECRET: ""
            KAFKA_OPTS: -Djava.security.auth.login.config=/etc/kafka/jaas.conf
        postgres:
          image: postgres:16
          environment:
            POSTGRES_PASSWORD: Yz3d8fKq
  - good: compose
    name: read from a file
    text: |
      services:
        kafka:
          image: bitnamilegacy/kafka:3.9.0
          environment:
            KAFKA_CFG_NODE_ID: 0
            KAFKA_CFG_PROCESS_ROLES: controller,broker
            KAFKA_CLIENT_PASSWORDS_FILE: /run/secrets/client_passwords
  - good: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      ssl.keystore.password=${file:/run/secrets/kafka.properties:keystore.password}
      ssl.truststore.password=
      listener.name.sasl_ssl.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;
      config.providers=file
      config.providers.file.class=org.apache.kafka.common.config.provider.FileConfigProvider
  - bad: main.tf
    name: an MSK user's password
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
      }
      resource "aws_secretsmanager_secret" "app" {
        name = "AmazonMSK_app"
      }
      resource "aws_secretsmanager_secret_version" "app" {
        secret_id = aws_secretsmanager_secret.app.id
        secret_string = jsonencode({
          username = "app"
          # finding:
          password = "hunter2horse"
        })
      }
  - bad: main.tf
    name: credentials of Terraform providers
    text: |
      variable "password" {
        # finding:
        default = "hunter2horse"
      }
      provider "confluent" {
        cloud_api_key    = "ABCDEFGHIJKLMNOP"
        # finding:
        cloud_api_secret = "cflt0123456789abcdefghijklmnop"
      }
      resource "confluent_kafka_cluster" "orders" {
        display_name = "orders"
        availability = "MULTI_ZONE"
        standard {}
      }
      provider "kafka" {
        bootstrap_servers = ["kafka:9092"]
        sasl_username     = "terraform"
        sasl_password     = var.password
      }
      resource "kafka_topic" "orders" {
        name               = "orders"
        partitions         = 6
        replication_factor = 3
      }
  - good: main.tf
    name: providers that get their secrets at run time
    text: |
      variable "cloud_api_secret" {
        sensitive = true
      }
      provider "confluent" {
        cloud_api_key    = "ABCDEFGHIJKLMNOP"
        cloud_api_secret = var.cloud_api_secret
      }
      resource "confluent_kafka_cluster" "orders" {
        display_name = "orders"
        availability = "MULTI_ZONE"
        standard {}
      }
      provider "kafka" {
        bootstrap_servers = [confluent_kafka_cluster.orders.bootstrap_endpoint]
        sasl_username     = confluent_api_key.orders.id
        sasl_password     = confluent_api_key.orders.secret
      }
      resource "kafka_topic" "orders" {
        name               = "orders"
        partitions         = 6
        replication_factor = 3
      }
  - good: main.tf
    name: a generated password
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
      }
      resource "random_password" "app" { length = 32 }
      resource "aws_secretsmanager_secret" "app" {
        name = "AmazonMSK_app"
      }
      resource "aws_secretsmanager_secret_version" "app" {
        secret_id = aws_secretsmanager_secret.app.id
        secret_string = jsonencode({
          username = "app"
          password = random_password.app.result
        })
      }
