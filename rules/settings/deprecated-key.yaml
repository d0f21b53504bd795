id: deprecated-key
title: Setting is deprecated
impact: upkeep
about-key: true
severity: {production: low, test: low, development: low}
pedantic: true
for: invalid-setting
check: settings.keys.deprecated_key
references:
  - https://kafka.apache.org/documentation/#upgrade
  - https://kafka.apache.org/documentation/#brokerconfigs
why: >-
  A deprecated setting works until a major release removes it. After that upgrade, Kafka ignores it
  without an error.
problems:
  obsolete:
    message: >-
      {invalid_setting.written_as} on {invalid_setting.node.name} is deprecated since Kafka {since}.
    fix:
      summary: Remove `{item}`
      set:
        "{invalid_setting.replacing_keys}": "{invalid_setting.replacing_value}"
      unset:
        - "{invalid_setting.removable_key}"
      effect: rolling-restart
      note:
        - when: has_alternative
          text: First set up its replacement, which `kafkalint explain KEY` describes.
        - when: removed != ""
          text: Kafka {removed} and later ignore this setting.
  superseded:
    title: Setting is deprecated and has a replacement
    message: >-
      {invalid_setting.written_as} on {invalid_setting.node.name} is deprecated since Kafka {since}.
    fix:
      summary: Replace `{item}` with `{successors}`
      set:
        "{invalid_setting.replacing_keys}": "{invalid_setting.replacing_value}"
      unset:
        - "{invalid_setting.removable_key}"
      effect: rolling-restart
      note:
        - when: removed != ""
          text: Kafka {removed} and later ignore this setting.
ko:
  title: 지원 중단 예정인 설정입니다
  why: 지원 중단 예정 설정은 메이저 릴리스에서 제거될 때까지만 동작합니다. 그 버전으로 업그레이드하면 Kafka가 오류 없이 무시합니다.
  problems:
    obsolete:
      message: >-
        {invalid_setting.node.name}의 {invalid_setting.written_as} 설정은
        Kafka {since}부터 지원 중단 예정입니다.
      fix:
        summary: "`{item}` 설정을 제거합니다"
        note:
          - 먼저 `kafkalint explain KEY`에 나오는 대체 수단을 적용하십시오.
          - Kafka {removed} 이상에서는 이 설정을 무시합니다.
    superseded:
      title: 지원 중단 예정이며 대체 설정이 있습니다
      message: >-
        {invalid_setting.node.name}의 {invalid_setting.written_as} 설정은
        Kafka {since}부터 지원 중단 예정입니다.
      fix:
        summary: "`{item}` 대신 `{successors}` 설정을 사용합니다"
        note:
          - Kafka {removed} 이상에서는 이 설정을 무시합니다.
examples:
  - bad: server.properties
    kafka-version: "3.9"
    text: |
      broker.id=1
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      # finding: obsolete
      log.message.format.version=2.8
      # finding: superseded
      log.message.timestamp.difference.max.ms=86400000
  - bad: compose
    text: |
      services:
        kafka:
          image: apache/kafka:4.4.0
          environment:
            KAFKA_PROCESS_ROLES: broker
            # finding: superseded
            KAFKA_BROKER_ID: 10
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@c1:9093,2@c2:9093,3@c3:9093
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_LISTENERS: PLAINTEXT://:9092
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
  - good: server.properties
    kafka-version: "4.1"
    text: |
      process.roles=broker
      broker.id=10
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      controller.listener.names=CONTROLLER
      log.message.timestamp.before.max.ms=86400000
  - good: server.properties
    name: already removed, which key-not-in-version reports
    kafka-version: "4.1"
    text: |
      process.roles=broker
      node.id=10
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      controller.listener.names=CONTROLLER
      log.message.format.version=2.8
  - undecided: server.properties
    text: |
      broker.id=1
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      log.message.timestamp.difference.max.ms=86400000
