id: config-provider-missing
title: Config provider is not defined
impact: broken
severity: {production: critical, test: critical, development: critical}
for: config-reference
check: settings.values.undefined_provider
references:
  - https://kafka.apache.org/documentation/#config_providers
  - https://cwiki.apache.org/confluence/display/KAFKA/KIP-421%3A+Automatically+resolve+external+configurations
why: >-
  Kafka uses an unresolved reference as the literal value, such as a password that opens no
  keystore. The process then fails to start.
fix:
  summary: >-
    List `{config_reference.name}` in `config.providers`, and set `config.providers.{item}.class`
  set:
    config.providers: "{config_reference.needed_providers}"
    config.providers.{config_reference.name}.class: "{config_reference.provider_class}"
  effect: restart
problems:
  not-listed:
    message: >-
      {config_reference.keys} on {config_reference.owner.name} {config_reference.keys:refers|refer}
      to the provider {config_reference.name}, which is not in config.providers.
  class-missing:
    title: Config provider has no class
    message: >-
      {config_reference.keys} on {config_reference.owner.name} {config_reference.keys:refers|refer}
      to the provider {config_reference.name}, but config.providers.{item}.class is not set.
ko:
  title: 설정 공급자가 정의되어 있지 않습니다
  why: Kafka는 해석되지 않은 참조를 문자 그대로 값으로 사용합니다. 예를 들어 키스토어 비밀번호가 틀리게 되어 프로세스가 시작되지 않습니다.
  fix: "`config.providers`에 `{config_reference.name}` 항목을 넣고 `config.providers.{item}.class`를 설정합니다"
  problems:
    not-listed:
      message: >-
        {config_reference.owner.name}의 {config_reference.keys} 설정이
        config.providers에 없는 {config_reference.name} 공급자를 참조합니다.
    class-missing:
      title: 설정 공급자의 클래스가 없습니다
      message: >-
        {config_reference.owner.name}의 {config_reference.keys} 설정이
        {config_reference.name} 공급자를 참조하지만 config.providers.{item}.class가
        없습니다.
examples:
  - bad: server.properties
    name: no provider at all
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=SSL://:9093
      security.inter.broker.protocol=SSL
      ssl.keystore.location=/etc/kafka/kafka.p12
      # finding: not-listed
      ssl.keystore.password=${file:/etc/kafka/secrets.properties:keystore}
  - bad: server.properties
    name: one of two providers, and a class that is missing
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      config.providers=file
      # finding: class-missing
      ssl.keystore.password=${file:/etc/kafka/secrets.properties:keystore}
      # finding: not-listed
      ssl.truststore.password=${directory:/run/secrets:truststore}
  - bad: server.properties
    name: a provider that Kafka does not have
    by-hand: the class of the provider is not in the file
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      # finding: not-listed
      ssl.keystore.password=${securepass:/etc/kafka/secrets.properties:server.properties/ssl.keystore.password}
  - bad: compose
    name: a broker and a worker of Connect
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: SSL://kafka:9092
            KAFKA_SECURITY_INTER_BROKER_PROTOCOL: SSL
            # finding: not-listed
            KAFKA_SSL_KEYSTORE_PASSWORD: $${env:KEYSTORE_PASSWORD}
        connect:
          image: confluentinc/cp-kafka-connect:7.6.1
          environment:
            CONNECT_BOOTSTRAP_SERVERS: kafka:9092
            # finding: not-listed
            CONNECT_SSL_TRUSTSTORE_PASSWORD: $${file:/run/secrets/connect.properties:truststore}
  - good: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      config.providers=file
      config.providers.file.class=org.apache.kafka.common.config.provider.FileConfigProvider
      ssl.keystore.password=${file:/etc/kafka/secrets.properties:keystore}
  - good: server.properties
    name: placeholders of other tools
    text: |
      broker.id=${file}
      log.dirs=${LOG_DIRS:-/var/lib/kafka:/var/lib/more}
      zookeeper.connect=${zookeeper:zk1:2181}
      num.partitions=${partitions:3}
      ssl.keystore.password=${keystore.password}
  - undecided: compose
    name: an image of one's own may define the provider
    text: |
      services:
        kafka:
          image: example/kafka:3.6
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_SSL_KEYSTORE_PASSWORD: $${file:/run/secrets/kafka.properties:keystore}
