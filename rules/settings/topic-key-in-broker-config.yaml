id: topic-key-in-broker-config
title: Topic setting is in the broker configuration
impact: broken
about-key: true
severity: {production: medium, test: medium, development: low}
for: invalid-setting
check: settings.keys.topic_key
references:
  - https://kafka.apache.org/documentation/#topicconfigs
  - https://kafka.apache.org/documentation/#brokerconfigs
why: >-
  Brokers ignore topic settings without an error. The intended retention, size limit or cleanup
  policy is not applied, which can fill a disk or delete records early.
problems:
  broker-name-differs:
    message: >-
      The topic setting {item} has no effect on {invalid_setting.node.name}, which {reads|read}
      {invalid_setting.broker_key} instead.
    fix:
      summary: >-
        Rename `{item}` to `{invalid_setting.broker_key}` to apply it to all topics, or set it on
        individual topics
      set:
        "{invalid_setting.replacing_keys}": "{invalid_setting.replacing_value}"
      unset:
        - "{invalid_setting.removable_key}"
      effect: rolling-restart
      unsafe: true
  no-broker-default:
    title: Topic setting has no broker equivalent
    message: The topic setting {item} has no effect on {invalid_setting.node.name}.
    fix:
      summary: Move `{item}` to the topics that need it
      set:
        "{invalid_setting.replacing_keys}": "{invalid_setting.replacing_value}"
      unset:
        - "{invalid_setting.removable_key}"
      effect: rolling-restart
      unsafe: true
ko:
  title: 브로커 설정에 토픽 설정이 있습니다
  why: 브로커는 토픽 설정을 오류 없이 무시합니다. 의도한 보존 기간, 크기 제한, 정리 정책이 적용되지 않아 디스크가 차거나 레코드가 일찍 삭제될 수 있습니다.
  problems:
    broker-name-differs:
      message: >-
        {invalid_setting.node.name}에서는 {invalid_setting.broker_key} 설정을
        읽으므로 토픽용 {item} 설정은 적용되지 않습니다.
      fix: 모든 토픽에 적용하려면 `{item}` 대신 `{invalid_setting.broker_key}` 설정을 사용하고, 아니면 개별 토픽에 설정합니다
    no-broker-default:
      title: 브로커에는 대응하는 설정이 없는 토픽 설정입니다
      message: 토픽용 {item} 설정은 {invalid_setting.node.name}에 적용되지 않습니다.
      fix: "`{item}` 설정을 필요한 토픽으로 옮깁니다"
examples:
  - bad: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      # finding: broker-name-differs
      retention.ms=604800000
      # finding: broker-name-differs
      max.message.bytes=1048588
  - bad: compose
    by-hand: as the default it would compact topics that nobody meant
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            # finding: broker-name-differs
            KAFKA_CLEANUP_POLICY: compact
  - good: server.properties
    name: a setting that topics and brokers both have
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      min.insync.replicas=2
      compression.type=producer
      unclean.leader.election.enable=false
      log.retention.ms=604800000
  - good: compose
    name: a variable that the image does not map to a setting
    text: |
      services:
        kafka:
          image: bitnamilegacy/kafka:3.9.0
          environment:
            KAFKA_CFG_NODE_ID: 0
            KAFKA_CFG_PROCESS_ROLES: controller,broker
            KAFKA_CFG_LOG_RETENTION_MS: 604800000
            KAFKA_RETENTION_MS: 604800000
  - bad: server.properties
    name: a setting without a broker default
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      # finding: no-broker-default
      remote.storage.enable=true
