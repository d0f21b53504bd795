id: env-var-not-mapped
title: Variable does not become a Kafka setting
impact: broken
about-key: true
severity: {production: medium, test: medium, development: medium}
escalate:
  - when: variable.is_harmless
    severity: {production: low, test: low, development: low}
for: variable
when: variable.looks_like_setting
check: containers.variables.variable_mapping
references:
  - https://docs.confluent.io/platform/current/installation/docker/config-reference.html
  - https://github.com/apache/kafka/blob/trunk/docker/examples/README.md
  - https://github.com/bitnami/containers/tree/main/bitnami/kafka
why: >-
  Each image has its own naming rules for variables and silently ignores other names. The setting
  appears to be applied, but the server runs without it.
fix:
  summary: Rename the variable to `{variable.correct_name}`
  service:
    variables:
      "{variable.name}": "{variable.name_to_take}"
  unsafe: true
  effect: restart
  note: Check the value first, because Kafka has not used it so far.
problems:
  ignored:
    title: Image expects another name for the variable
    message: "{variable.name} on {variable.node.name} has no effect in {image}."
  unsupported:
    title: Image has no variable for the setting
    pedantic: true
    message: >-
      {variable.name} on {variable.node.name} has no effect and no equivalent in {image}.
    fix:
      summary: Remove `{variable.name}`
      effect: restart
      note:
        - when: variable.name == "KAFKA_CREATE_TOPICS"
          text: Create the topics with kafka-topics --create in a separate container.
        - when: variable.name != "KAFKA_CREATE_TOPICS"
          text: >-
            If you need the setting and this version has it, put it in the configuration file
            of the server.
  wrong-key:
    title: Variable maps to a key that Kafka ignores
    message: >-
      {variable.name} on {variable.node.name} has no effect because {image} maps it to {key}.
  producer-setting:
    title: Size limit applies only to the console producer
    message: >-
      {variable.name} on {variable.node.name} configures the image's console producer, not the
      broker's message.max.bytes.
  trailing-space:
    title: Variable name ends in a space
    message: >-
      {variable.correct_name} on {variable.node.name} has a space at the end of its name.
  colon-separator:
    title: Variable has a colon instead of an equals sign
    message: >-
      {variable.correct_name} on {variable.node.name} has a colon instead of = before its value.
    fix:
      summary: Replace the colon after `{variable.correct_name}` with an equals sign
      effect: restart
      note: Check the value first, because Kafka has not used it so far.
  file-takes-precedence:
    title: Configuration file replaces the variables
    message: >-
      {variable.name} on {variable.node.name} has no effect because Kafka reads a configuration
      file instead.
    why: >-
      With a mounted file or a custom command, the image does not convert variables to settings.
    fix:
      summary: Set `{key}` in the configuration file, and remove `{variable.name}`
      effect: restart
      note: Check the value first, because Kafka has not used it so far.
ko:
  title: 변수가 Kafka 설정으로 변환되지 않습니다
  why: >-
    이미지마다 변수 이름 규칙이 다르며 규칙에 맞지 않는 변수는 경고 없이 무시됩니다. 설정이 적용된 것처럼 보이지만 서버는 그 설정 없이 실행됩니다.
  fix:
    summary: 변수 이름을 `{variable.correct_name}` 형태로 바꿉니다
    note: 지금까지 Kafka가 사용하지 않던 값이므로 먼저 값을 확인합니다.
  problems:
    ignored:
      title: 이미지가 다른 변수 이름을 사용합니다
      message: "{variable.node.name}의 {variable.name} 변수는 {image}에서 효과가 없습니다."
    unsupported:
      title: 이미지에 이 설정을 위한 변수가 없습니다
      message: "{variable.node.name}의 {variable.name} 변수는 {image}에서 효과가 없고 대응하는 변수도 없습니다."
      fix:
        summary: "`{variable.name}` 변수를 제거합니다"
        note:
          - 토픽은 별도 컨테이너에서 kafka-topics --create로 만듭니다.
          - 필요한 설정이고 이 버전이 지원한다면 서버의 설정 파일에 적습니다.
    wrong-key:
      title: 변수가 Kafka가 무시하는 키로 변환됩니다
      message: "{variable.node.name}의 {variable.name} 변수는 {image}에서 {key} 키로 변환되어 효과가 없습니다."
    producer-setting:
      title: 크기 제한이 콘솔 프로듀서에만 적용됩니다
      message: >-
        {variable.node.name}의 {variable.name} 변수는 브로커의 message.max.bytes가 아닌 콘솔 프로듀서를 설정합니다.
    trailing-space:
      title: 변수 이름이 공백으로 끝납니다
      message: "{variable.node.name}의 {variable.correct_name} 이름 끝에 공백이 있습니다."
    colon-separator:
      title: 변수에 등호 대신 콜론이 있습니다
      message: "{variable.node.name}의 {variable.correct_name} 값 앞에 = 대신 콜론이 있습니다."
      fix:
        summary: "`{variable.correct_name}` 뒤의 콜론을 등호로 바꿉니다"
        note: 지금까지 Kafka가 사용하지 않던 값이므로 먼저 값을 확인합니다.
    file-takes-precedence:
      title: 설정 파일이 변수를 대체합니다
      message: Kafka가 설정 파일을 읽으므로 {variable.node.name}의 {variable.name} 변수는 효과가 없습니다.
      why: 파일을 마운트하거나 명령을 직접 지정하면 이미지가 변수를 설정으로 변환하지 않습니다.
      fix:
        summary: 설정 파일에 `{key}` 값을 적고 `{variable.name}` 변수를 제거합니다
        note: 지금까지 Kafka가 사용하지 않던 값이므로 먼저 값을 확인합니다.
examples:
  - bad: compose
    name: an image that only passes on certain variables
    by-hand: the image has no variable for this setting
    text: |
      services:
        kafka:
          image: ches/kafka:0.10.2.1
          environment:
            ZOOKEEPER_IP: zk.example.com
            # finding: unsupported
            KAFKA_MESSAGE_MAX_BYTES: 10485760
  - bad: compose
    name: the bitnami/kafka image ignores it
    by-hand: the authorizer would lock the broker out, and one copy cannot be two in sync
    text: |
      services:
        kafka:
          image: bitnami/kafka:3.7.0
          environment:
            KAFKA_CFG_NODE_ID: 1
            KAFKA_CFG_PROCESS_ROLES: broker,controller
            KAFKA_CFG_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
            KAFKA_CFG_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_CFG_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
            # finding: ignored
            KAFKA_MIN_INSYNC_REPLICAS: 2
            # finding: ignored
            KAFKA_AUTHORIZER_CLASS_NAME: org.apache.kafka.metadata.authorizer.StandardAuthorizer
  - bad: compose
    name: a colon in a list
    by-hand: the value is in the name
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            - KAFKA_ZOOKEEPER_CONNECT=zk.example.com:2181
            - KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://kafka:9092
            # finding: colon-separator
            - KAFKA_NUM_PARTITIONS:6
  - bad: compose
    name: another image creates topics
    by-hand: a command has to create the topic
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            # finding: unsupported
            KAFKA_CREATE_TOPICS: orders:6:3
  - good: compose
    name: this image creates topics
    text: |
      services:
        kafka:
          image: wurstmeister/kafka:2.13-2.8.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_HOST_NAME: kafka
            KAFKA_CREATE_TOPICS: orders:6:3
  - bad: compose
    name: a variable for bitnami/kafka on a Confluent image
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            # finding: wrong-key
            KAFKA_CFG_NUM_PARTITIONS: 3
  - bad: compose
    name: the size of records, for producers alone
    text: |
      services:
        kafka:
          image: bitnami/kafka:3.7.0
          environment:
            KAFKA_CFG_ZOOKEEPER_CONNECT: zk.example.com:2181
            ALLOW_PLAINTEXT_LISTENER: "yes"
            # finding: producer-setting
            KAFKA_CFG_MAX_REQUEST_SIZE: 5000000
  - bad: compose
    name: a letter too few
    text: |
      services:
        kafka:
          image: bitnami/kafka:3.6.1
          environment:
            # finding: ignored
            KAFKA_RAFT_CLUSTER_ID: Q0xVU1RFUi1JRC0xMjM0NQ
            KAFKA_CFG_NODE_ID: 0
            KAFKA_CFG_PROCESS_ROLES: controller,broker
            KAFKA_CFG_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_CFG_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
            KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT
            KAFKA_CFG_CONTROLLER_QUORUM_VOTERS: 0@kafka:9093
  - bad: compose
    name: the variables of another image of ZooKeeper
    text: |
      services:
        zookeeper:
          image: confluentinc/cp-zookeeper:7.6.1
          environment:
            ZOOKEEPER_CLIENT_PORT: 2181
            # finding: ignored
            ZOO_MAX_CLIENT_CNXNS: 200
  - good: compose
    name: the size of records, for the broker and for producers
    text: |
      services:
        kafka:
          image: bitnami/kafka:3.7.0
          environment:
            KAFKA_CFG_ZOOKEEPER_CONNECT: zk.example.com:2181
            ALLOW_PLAINTEXT_LISTENER: "yes"
            KAFKA_CFG_MAX_REQUEST_SIZE: 5000000
            KAFKA_CFG_MESSAGE_MAX_BYTES: 5000000
  - bad: compose
    name: without the image's prefix
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            # finding: ignored
            MESSAGE_MAX_BYTES: 5000000
  - bad: compose
    name: small letters, and the listeners without the image's prefix
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            # finding: ignored
            LISTENERS: PLAINTEXT://0.0.0.0:9092
            # finding: ignored
            kafka_message_max_bytes: 5000000
  - good: compose
    name: a command may read the variable
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          command: sh -c 'KAFKA_MESSAGE_MAX_BYTES=$$MESSAGE_MAX_BYTES /etc/confluent/docker/run'
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            MESSAGE_MAX_BYTES: 5000000
  - bad: compose
    name: an underscore and a dash in names
    by-hand: which clients it then refuses is not in the file
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.0
          environment:
            KAFKA_NODE_ID: 4
            KAFKA_PROCESS_ROLES: broker
            KAFKA_LISTENERS: SASL_SSL://:9092
            KAFKA_ADVERTISED_LISTENERS: SASL_SSL://kafka:9092
            KAFKA_INTER_BROKER_LISTENER_NAME: SASL_SSL
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@c1:9093,2@c2:9093,3@c3:9093
            KAFKA_LOG_DIRS: /var/lib/kafka/data
            # finding: wrong-key
            KAFKA_LISTENER_NAME_SASL_SSL_SSL_CLIENT_AUTH: required
            # finding: wrong-key
            KAFKA_LISTENER_NAME_SASL__SSL_SCRAM_SHA_512_SASL_JAAS_CONFIG: org.apache.kafka.common.security.scram.ScramLoginModule required;
  - bad: compose
    name: a mounted file replaces all variables
    by-hand: the mounted file has to take the settings
    files:
      compose.yml: |
        services:
          kafka:
            image: bitnami/kafka:3.7.0
            volumes:
              # finding: file-takes-precedence
              - ./server.properties:/opt/bitnami/kafka/config/server.properties
            environment:
              KAFKA_CFG_MIN_INSYNC_REPLICAS: 2
              KAFKA_CFG_NUM_PARTITIONS: 3
      server.properties: |
        process.roles=broker,controller
        node.id=1
        controller.quorum.voters=1@kafka:9093
        listeners=PLAINTEXT://:9092,CONTROLLER://:9093
        controller.listener.names=CONTROLLER
        num.partitions=3
  - bad: compose
    by-hand: names with spaces are not renamed automatically
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            # finding: trailing-space
            "KAFKA_NUM_PARTITIONS ": 6
  - good: compose
    name: older names that bitnami/kafka still supports
    text: |
      services:
        kafka:
          image: bitnami/kafka:3.7.0
          environment:
            KAFKA_CFG_NODE_ID: 1
            KAFKA_PROCESS_ROLES: broker,controller
            KAFKA_CFG_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
            KAFKA_CFG_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_CFG_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
            KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
            KAFKA_NUM_PARTITIONS: 3
  - good: compose
    name: variables that the images themselves use
    text: |
      services:
        broker1:
          image: bitnami/kafka:3.7.0
          environment:
            KAFKA_CFG_NODE_ID: 1
            KAFKA_CFG_PROCESS_ROLES: broker,controller
            KAFKA_CFG_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
            KAFKA_CFG_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_CFG_CONTROLLER_QUORUM_VOTERS: 1@broker1:9093
            KAFKA_KRAFT_CLUSTER_ID: q1Sh-9_ISia_zwGINzRvyQ
            KAFKA_ENABLE_KRAFT: "yes"
            KAFKA_HEAP_OPTS: -Xmx1g
            KAFKA_CLIENT_USERS: app
            KAFKA_INTER_BROKER_USER: broker
            ALLOW_PLAINTEXT_LISTENER: "yes"
        broker2:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://broker2:9092
            KAFKA_JMX_HOSTNAME: broker2
            KAFKA_JMX_PORT: 9101
            KAFKA_OPTS: -Dfile.encoding=UTF-8
            KAFKA_LOG4J_ROOT_LOGLEVEL: WARN
  - good: compose
    name: variables for the scripts of other images
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
        ui:
          image: provectuslabs/kafka-ui:v0.7.2
          environment: {KAFKA_CLUSTERS_0_NAME: local, KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS: "kafka:9092"}
  - good: compose
    name: correct escapes
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_LISTENERS: SASL_PLAINTEXT://:9092,INTERNAL://:9093
            KAFKA_ADVERTISED_LISTENERS: SASL_PLAINTEXT://kafka:9092,INTERNAL://kafka:9093
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: SASL_PLAINTEXT:SASL_PLAINTEXT,INTERNAL:SASL_PLAINTEXT
            KAFKA_INTER_BROKER_LISTENER_NAME: INTERNAL
            KAFKA_OPTS: -Dzookeeper.sasl.client=false
            KAFKA_LISTENER_NAME_SASL__PLAINTEXT_SCRAM___SHA___256_SASL_JAAS_CONFIG: org.apache.kafka.common.security.scram.ScramLoginModule required;
            KAFKA_LISTENER_NAME_INTERNAL_PLAIN_SASL_JAAS_CONFIG: org.apache.kafka.common.security.plain.PlainLoginModule required;
