id: setting-outranked
title: Setting is overridden by another one
impact: broken
about-key: true
severity: {production: medium, test: medium, development: low}
for: node
check: settings.values.outranked_settings
references:
  - https://kafka.apache.org/documentation/#brokerconfigs_log.retention.ms
  - https://kafka.apache.org/documentation/#brokerconfigs_log.roll.ms
why: >-
  Kafka uses the last value of a key, and --override takes precedence over the file. The other value
  is ignored without a warning.
problems:
  set-twice:
    title: Setting is defined twice
    about-files: true
    message: >-
      {item}={value} has no effect on {node.name} because it is set again later, to {winner}.
    fix:
      summary: Keep only the intended value of `{item}`
      effect: rolling-restart
  finer-unit-set:
    title: Duration is also set in a finer unit
    about-files: true
    message: >-
      {item}={value} has no effect on {node.name} because {other}={winner} takes precedence.
    why: >-
      Milliseconds take precedence over minutes, and minutes over hours. Records are deleted earlier
      or later than the ignored setting suggests.
    fix:
      summary: Remove `{item}`, and set `{other}` to the intended duration
      effect: rolling-restart
  sasl-unused:
    title: SASL mechanisms are set, but no listener uses SASL
    pedantic: true
    message: >-
      sasl.enabled.mechanisms={value} has no effect on {node.name} because no listener uses SASL_SSL
      or SASL_PLAINTEXT.
    why: >-
      Clients connect without SASL authentication, although the configuration appears to require it.
    fix:
      summary: >-
        Add a `SASL_SSL` listener and move the clients to it, or remove `sasl.enabled.mechanisms`
      effect: rolling-restart
ko:
  title: 다른 설정 때문에 적용되지 않는 설정입니다
  why: Kafka는 같은 키의 마지막 값을 사용하며 --override가 파일보다 우선합니다. 다른 값은 경고 없이 무시됩니다.
  problems:
    set-twice:
      title: 설정이 두 번 정의되어 있습니다
      message: "{node.name}의 {item}={value} 설정은 뒤에서 다른 값({winner})으로 다시 설정되어 적용되지 않습니다."
      fix: "`{item}` 설정은 의도한 값 하나만 남깁니다"
    finer-unit-set:
      title: 같은 시간이 더 작은 단위로도 설정되어 있습니다
      message: "{node.name}의 {item}={value} 설정은 {other}={winner} 설정이 우선하여 적용되지 않습니다."
      why: 밀리초가 분보다, 분이 시간보다 우선합니다. 레코드가 무시된 설정보다 일찍 또는 늦게 삭제됩니다.
      fix: "`{item}` 설정을 제거하고 `{other}` 값을 의도한 시간으로 설정합니다"
    sasl-unused:
      title: SASL 메커니즘이 있지만 SASL 리스너가 없습니다
      message: >-
        {node.name}에 SASL_SSL이나 SASL_PLAINTEXT 리스너가 없어
        sasl.enabled.mechanisms={value} 설정이 적용되지 않습니다.
      why: 설정상으로는 필요해 보이지만 클라이언트는 SASL 인증 없이 연결합니다.
      fix: "`SASL_SSL` 리스너를 추가해 클라이언트를 옮기거나 `sasl.enabled.mechanisms`를 제거합니다"
examples:
  - bad: server.properties
    name: a login that no listener asks for
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=PLAINTEXT://:9092
      # finding: sasl-unused
      sasl.enabled.mechanisms=SCRAM-SHA-512
  - bad: server.properties
    name: the same setting twice
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      # finding: set-twice
      num.partitions=12
      num.partitions=1
  - bad: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      # finding: finer-unit-set
      log.retention.hours=720
      log.retention.ms=86400000
  - bad: compose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_BROKER_ID: 1
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            # finding: finer-unit-set
            KAFKA_LOG_ROLL_HOURS: 1
            KAFKA_LOG_ROLL_MS: 604800000
  - good: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      log.retention.hours=24
      log.retention.ms=86400000
