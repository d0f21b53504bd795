id: default-credentials
title: Password is a default or easy to guess
impact: exposure
severity: {production: critical, test: high, development: off}
escalate:
  - when: lower(secret.name).matches("(ssl[._](keystore|key|truststore)|certificate)[._]password$")
    severity: {production: high, test: medium, development: off}
for: secret
when: '!lower(secret.name).contains("truststore") && !secret.is_for_database'
require: "!secret.is_well_known"
message: A password of {secret.owner.name} is a default or easy to guess ({secret.name}).
guide: "6"
references:
  - https://kafka.apache.org/documentation/#security_sasl_plain
  - https://github.com/bitnami/containers/blob/main/bitnami/kafka/README.md
why: >-
  Attackers first try passwords from documentation, the defaults of images, and passwords derived
  from the user name.
fix:
  summary: Generate a password with `openssl rand -hex 24`, and keep it outside the repository
  note:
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
      summary: Replace the password with a random value, supplied by a variable or a file that Git ignores
      code: |
        environment:
          {secret.variable}: {secret.variable_reference}
    kubernetes:
      summary: Replace the password with a random value, stored in a Secret outside the repository
      code: |
        env:
          - name: {secret.variable}
            valueFrom:
              secretKeyRef:
                name: kafka-credentials
                key: {secret.variable}
    bitnami-kafka <12.12: Replace the password with a random value in a Secret outside the repository
    bitnami-kafka <24:
      summary: >-
        Replace the password with a random value, stored in a Secret outside the repository, as here for SASL
        passwords:
      short: Replace the password with a random value in a Secret outside the repository
      code: |
        auth:
          sasl:
            jaas:
              existingSecret: kafka-credentials
    bitnami-kafka:
      summary: >-
        Replace the password with a random value, stored in a Secret outside the repository, as here for SASL
        passwords:
      short: Replace the password with a random value in a Secret outside the repository
      code: |
        sasl:
          existingSecret: kafka-credentials
    terraform: >-
      Replace it with a new value, supplied by a sensitive variable without a default or by a secret
      manager
    vm:
      summary: >-
        Replace the password with a random value in a file outside the repository, which Kafka can read as
        ${file:PATH:KEY} with these settings:
      short: Replace the password with a random value in a file outside the repository
      settings: |
        config.providers=file
        config.providers.file.class=org.apache.kafka.common.config.provider.FileConfigProvider
ko:
  title: 비밀번호가 기본값이거나 추측하기 쉽습니다
  message: "{secret.owner.name}의 비밀번호({secret.name})가 기본값이거나 추측하기 쉽습니다."
  why: 공격자는 문서에 나온 비밀번호, 이미지의 기본값, 사용자 이름에서 따온 비밀번호부터 시도합니다.
  fix:
    summary: "`openssl rand -hex 24`로 비밀번호를 생성해 저장소 밖에 보관합니다"
    note:
      - >-
        먼저 스토어나 키 자체의 비밀번호를 바꾸십시오(keytool -storepasswd 또는 -keypasswd). 그렇지
        않으면 열 수 없습니다. 그다음 노드를 한 대씩 재시작합니다.
      - 브로커나 클라이언트가 이 값으로 인증한다면 새 비밀번호의 사용자를 추가하고 하나씩 옮긴 뒤 기존 사용자를 삭제합니다.
    platforms:
      compose:
        summary: 무작위 값으로 교체하고 변수나 Git이 무시하는 파일로 전달합니다
      kubernetes:
        summary: 무작위 값으로 교체하고 저장소 밖의 Secret에 보관합니다
      bitnami-kafka <12.12: 저장소 밖의 Secret에 둔 임의 값으로 바꿉니다
      bitnami-kafka <24:
        summary: "무작위 값으로 교체하고 저장소 밖의 Secret에 보관합니다. SASL 비밀번호의 예:"
        short: 저장소 밖의 Secret에 둔 임의 값으로 바꿉니다
      bitnami-kafka:
        summary: "무작위 값으로 교체하고 저장소 밖의 Secret에 보관합니다. SASL 비밀번호의 예:"
        short: 저장소 밖의 Secret에 둔 임의 값으로 바꿉니다
      terraform: 새 값으로 교체하고 기본값 없는 sensitive 변수나 시크릿 관리자로 전달합니다
      vm:
        summary: >-
          무작위 값으로 교체해 저장소 밖의 파일에 둡니다. 다음 설정이 있으면 Kafka가 ${file:PATH:KEY}
          형식으로 읽을 수 있습니다.
        short: 저장소 밖의 파일에 둔 임의 값으로 바꿉니다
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
      listeners=SSL://:9093
      security.inter.broker.protocol=SSL
      ssl.client.auth=required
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
  - good: compose
    name: the password of a database does not open the cluster
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: SSL://kafka:9092
            KAFKA_SSL_CLIENT_AUTH: required
        connect:
          image: confluentinc/cp-kafka-connect:7.6.1
          environment:
            CONNECT_BOOTSTRAP_SERVERS: kafka:9092
            CONNECT_DATABASE_PASSWORD: changeme
