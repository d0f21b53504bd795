id: sasl-plain-static-users
title: Broker configuration contains users and passwords
impact: exposure
severity: {production: medium, test: low, development: off}
for: listener
when: listener.uses_sasl && "PLAIN" in listener.mechanisms
require: "!listener.lists_users_in_jaas"
message: >-
  The PLAIN users and passwords of listener {listener.name} on {listener.node.name} are in the JAAS
  configuration.
guide: "6"
references:
  - https://kafka.apache.org/documentation/#security_sasl_plain_production
  - https://kafka.apache.org/documentation/#security_sasl_scram
peers: [conduktor/AUTH-009]
why: >-
  Anyone with access to the configuration can read the passwords, and revoking a leaked one requires
  a restart of all brokers.
fix:
  summary: Replace PLAIN with SCRAM-SHA-512 for clients and brokers, and mutual TLS for controllers
  stages:
    - when: "!listener.is_controller"
      text: >-
        Enable SCRAM-SHA-512 in addition to PLAIN on listener {listener.name}, with its own JAAS
        configuration, and restart the brokers one at a time.
    - when: "!listener.is_controller"
      text: Create each user with kafka-configs.sh, and move the clients to SCRAM-SHA-512.
    - when: listener.is_inter_broker
      text: >-
        Create the brokers' user, set sasl.mechanism.inter.broker.protocol=SCRAM-SHA-512, and
        restart the brokers one at a time.
    - when: "!listener.is_controller"
      text: Remove PLAIN and its users, and restart the brokers one at a time.
  note:
    - when: listener.is_controller
      text: >-
        Do not use SCRAM on the controller listener, where it can prevent leader election. Keep
        PLAIN there, or use mutual TLS.
  platforms:
    bitnami-kafka:
      summary: Use SCRAM-SHA-512 for clients, and keep PLAIN for the chart's brokers and controllers
      code: |
        sasl:
          enabledMechanisms: PLAIN,SCRAM-SHA-512
      stages:
        - Create each user with kafka-configs.sh, and move the clients to SCRAM-SHA-512.
        - text: When no client uses PLAIN, disable it on the client listener.
          settings: listener.name.client.sasl.enabled.mechanisms=SCRAM-SHA-512
      note: []
ko:
  title: 브로커 설정에 사용자와 비밀번호가 들어 있습니다
  message: "{listener.node.name}의 {listener.name} 리스너의 PLAIN 사용자와 비밀번호가 JAAS 설정에 들어 있습니다."
  why: 설정에 접근하면 누구나 비밀번호를 읽을 수 있고, 유출된 비밀번호를 폐기하려면 모든 브로커를 재시작해야 합니다.
  fix:
    summary: PLAIN 대신 클라이언트와 브로커에는 SCRAM-SHA-512를, 컨트롤러에는 상호 TLS를 사용합니다
    stages:
      - >-
        {listener.name} 리스너에 PLAIN과 함께 SCRAM-SHA-512를 전용 JAAS 설정으로 활성화하고
        브로커를 한 대씩 재시작합니다.
      - kafka-configs.sh로 사용자를 만들고 클라이언트를 SCRAM-SHA-512로 옮깁니다.
      - >-
        브로커용 사용자를 만들고 sasl.mechanism.inter.broker.protocol=SCRAM-SHA-512로
        설정한 뒤 브로커를 한 대씩 재시작합니다.
      - PLAIN과 그 사용자를 제거하고 브로커를 한 대씩 재시작합니다.
    note:
      - 컨트롤러 리스너에는 SCRAM을 쓰지 마십시오. 리더 선출이 막힐 수 있습니다. PLAIN을 유지하거나 상호 TLS를 사용합니다.
    platforms:
      bitnami-kafka:
        summary: 클라이언트에는 SCRAM-SHA-512를 사용하고 차트의 브로커와 컨트롤러에는 PLAIN을 유지합니다
        stages:
          - kafka-configs.sh로 사용자를 만들고 클라이언트를 SCRAM-SHA-512로 옮깁니다.
          - PLAIN을 쓰는 클라이언트가 없으면 클라이언트 리스너에서 PLAIN을 끕니다.
examples:
  - bad: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=SASL_SSL://:9092
      security.inter.broker.protocol=SASL_SSL
      sasl.enabled.mechanisms=PLAIN
      # finding: sasl-plain-static-users
      listener.name.sasl_ssl.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required \
        username="admin" password="${file:/etc/kafka/x:a}" user_admin="Yz3d8" user_orders="Kq0p2";
  - bad: compose
    name: a JAAS file
    files:
      compose.yml: |
        services:
          kafka:
            image: confluentinc/cp-kafka:7.6.1
            volumes: ["./jaas.conf:/etc/kafka/jaas.conf"]
            environment:
              KAFKA_ZOOKEEPER_CONNECT: zk:2181
              KAFKA_ADVERTISED_LISTENERS: SASL_SSL://kafka:9092
              KAFKA_SECURITY_INTER_BROKER_PROTOCOL: SASL_SSL
              KAFKA_SASL_ENABLED_MECHANISMS: PLAIN
              # finding: sasl-plain-static-users
              KAFKA_OPTS: -Djava.security.auth.login.config=/etc/kafka/jaas.conf
      jaas.conf: |
        KafkaServer {
          org.apache.kafka.common.security.plain.PlainLoginModule required
          username="admin" password="Yz3d8"
          user_admin="Yz3d8"
          user_orders="Kq0p2";
        };
  - bad: compose
    name: the bitnami/kafka image creates the list
    text: |
      services:
        kafka:
          image: bitnamilegacy/kafka:3.9.0
          environment:
            KAFKA_CFG_NODE_ID: 0
            KAFKA_CFG_PROCESS_ROLES: broker
            KAFKA_CFG_CONTROLLER_QUORUM_VOTERS: 1@controller:9093
            KAFKA_CFG_LISTENERS: CLIENT://:9092
            KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP: CLIENT:SASL_SSL,CONTROLLER:SSL
            KAFKA_CFG_INTER_BROKER_LISTENER_NAME: CLIENT
            KAFKA_CFG_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_CFG_SASL_MECHANISM_INTER_BROKER_PROTOCOL: PLAIN
            # finding: sasl-plain-static-users
            KAFKA_CLIENT_USERS: orders
            KAFKA_CLIENT_PASSWORDS: Kq0p2
            KAFKA_INTER_BROKER_PASSWORD: Yz3d8
  - good: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=SASL_SSL://:9092
      security.inter.broker.protocol=SASL_SSL
      sasl.enabled.mechanisms=SCRAM-SHA-512
      listener.name.sasl_ssl.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;
      sasl.mechanism.inter.broker.protocol=SCRAM-SHA-512
  - good: server.properties
    name: a callback handler checks passwords
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=SASL_SSL://:9092
      security.inter.broker.protocol=SASL_SSL
      sasl.enabled.mechanisms=PLAIN
      listener.name.sasl_ssl.plain.sasl.server.callback.handler.class=com.example.LdapHandler
      listener.name.sasl_ssl.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username="a" password="b";
      sasl.mechanism.inter.broker.protocol=PLAIN
  - undecided: server.properties
    name: Java options that are not available may name a JAAS file
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=SASL_SSL://:9092
      security.inter.broker.protocol=SASL_SSL
      sasl.enabled.mechanisms=PLAIN
