id: unknown-key
title: Kafka has no such setting
impact: upkeep
about-key: true
severity: {production: low, test: low, development: low}
for: invalid-setting
when: invalid_setting.is_unknown_key
check: settings.keys.unknown_key
references:
  - https://kafka.apache.org/documentation/#brokerconfigs
peers: [strimzi/KafkaConfiguration]
why: >-
  Kafka ignores unknown settings without an error. The intended setting keeps its default, although
  the configuration looks correct.
problems:
  misspelled:
    title: Setting is misspelled
    impact: broken
    severity: {production: medium, test: medium, development: low}
    message: >-
      {invalid_setting.written_as} has no effect on {invalid_setting.node.name} and probably means
      {intended}.
    fix:
      summary: Replace `{item}` with `{intended}`
      set:
        "{invalid_setting.replacing_keys}": "{invalid_setting.replacing_value}"
      unset:
        - "{invalid_setting.removable_key}"
      effect: rolling-restart
      unsafe: true
  command-line-option:
    title: Command-line option is in a properties file
    impact: broken
    severity: {production: medium, test: medium, development: low}
    message: >-
      {invalid_setting.written_as} has no effect on {invalid_setting.node.name} because it is a
      command-line option.
    fix:
      summary: Write the setting as `key=value`, without the option
      set:
        "{invalid_setting.replacing_keys}": "{invalid_setting.replacing_value}"
      unset:
        - "{invalid_setting.removable_key}"
      effect: rolling-restart
      unsafe: true
  client-setting:
    title: Client setting is in the broker configuration
    escalate:
      - when: is_needed
        impact: broken
        severity: {production: medium, test: medium, development: low}
      - when: environment == "development"
        impact: broken
        severity: {development: low}
    message: >-
      {invalid_setting.written_as} has no effect on {invalid_setting.node.name} because it is a
      setting for clients.
    fix:
      summary: Move `{item}` to the configuration of the clients
      set:
        "{invalid_setting.replacing_keys}": "{invalid_setting.replacing_value}"
      unset:
        - "{invalid_setting.removable_key}"
      effect: rolling-restart
      unsafe: true
      note:
        - when: size(broker_keys) > 0
          text: On brokers, use {broker_keys}.
  unrecognized:
    pedantic: true
    message: >-
      {invalid_setting.written_as} has no effect on {invalid_setting.node.name} because brokers have
      no such setting.
    fix:
      summary: Remove `{item}`, or move it to the program that reads it
      set:
        "{invalid_setting.replacing_keys}": "{invalid_setting.replacing_value}"
      unset:
        - "{invalid_setting.removable_key}"
      effect: rolling-restart
      unsafe: true
ko:
  title: Kafka에 없는 설정입니다
  why: Kafka는 알 수 없는 설정을 오류 없이 무시합니다. 설정이 올바르게 보여도 의도한 항목은 기본값으로 남습니다.
  problems:
    misspelled:
      title: 설정 이름에 오타가 있습니다
      message: >-
        {invalid_setting.node.name}의 {invalid_setting.written_as} 설정은 적용되지
        않으며 {intended}의 오타로 보입니다.
      fix: "`{item}` 대신 `{intended}` 설정을 사용합니다"
    command-line-option:
      title: properties 파일에 명령줄 옵션이 있습니다
      message: "{invalid_setting.written_as} 항목은 명령줄 옵션이므로 {invalid_setting.node.name}에 적용되지 않습니다."
      fix: 옵션 없이 `key=value` 형식으로 적습니다
    client-setting:
      title: 브로커 설정에 클라이언트 설정이 있습니다
      message: "{invalid_setting.written_as} 설정은 클라이언트용이므로 {invalid_setting.node.name}에 적용되지 않습니다."
      fix:
        summary: "`{item}` 설정을 클라이언트 설정으로 옮깁니다"
        note:
          - 브로커에서는 {broker_keys} 설정을 사용합니다.
    unrecognized:
      message: >-
        {invalid_setting.written_as} 설정은 브로커에 없는 설정이므로
        {invalid_setting.node.name}에 적용되지 않습니다.
      fix: "`{item}` 설정을 제거하거나 이를 읽는 프로그램으로 옮깁니다"
examples:
  - bad: server.properties
    text: |
      process.roles=broker
      node.id=10
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      controller.listener.names=CONTROLLER
      # finding: misspelled
      min.insync.replica=2
      # finding: misspelled
      default_replication_factor=3
      # finding: misspelled
      auto.create.topics.enabled=false
      # finding: misspelled
      listener.name.client.ssl.client.atuh=required
      # finding: client-setting
      security.protocol=SSL
      # finding: unrecognized
      broker.colour=blue
      offsets.topic.replication.factor=3
  - bad: server.properties
    name: an option of kafka-server-start.sh
    by-hand: the setting behind the option has to stand alone
    text: |
      process.roles=broker
      node.id=10
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      controller.listener.names=CONTROLLER
      # finding: command-line-option
      --override log.dirs=/var/lib/kafka
  - bad: compose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            # finding: misspelled
            KAFKA_OFFSET_TOPIC_REPLICATION_FACTOR: 3
            # finding: client-setting
            KAFKA_MAX_REQUEST_SIZE: 2000000
  - good: server.properties
    name: settings of Kafka, of its plug-ins and images, and of topics
    text: |
      process.roles=broker
      node.id=10
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      controller.listener.names=CONTROLLER
      min.insync.replicas=2
      super.users=User:admin
      allow.everyone.if.no.acl.found=false
      listener.name.sasl_ssl.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;
      listener.name.client.oauth.jwks.endpoint.uri=https://keycloak/certs
      rsm.config.storage.s3.bucket.name=tiered
      rlmm.config.remote.log.metadata.topic.replication.factor=3
      config.providers.file.class=org.apache.kafka.common.config.provider.FileConfigProvider
      confluent.support.metrics.enable=false
      cruise.control.metrics.topic=__CruiseControlMetrics
      retention.ms=1000
      advertised.host.name=k1
  - good: compose
    name: a variable that the image reads itself
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: SSL://kafka:9092
            KAFKA_SSL_KEYSTORE_FILENAME: kafka.p12
            KAFKA_SSL_KEYSTORE_CREDENTIALS: keystore_creds
            KAFKA_JMX_PORT: 9999
  - undecided: server.properties
    name: a plug-in may read any setting
    text: |
      process.roles=broker
      node.id=10
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      controller.listener.names=CONTROLLER
      authorizer.class.name=com.example.HouseAuthorizer
      house.rules=strict
  - undecided: compose
    name: a script in the container may read the variable
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            KAFKA_SEED_FILE: /seed/orders.json
