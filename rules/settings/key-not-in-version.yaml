id: key-not-in-version
title: Setting does not exist in this Kafka version
impact: broken
about-key: true
severity: {production: medium, test: medium, development: medium}
escalate:
  - when: invalid_setting.is_harmless_leftover
    severity: {production: low, test: low, development: low}
  - when: invalid_setting.is_of_minor_importance
    severity: {production: medium, test: medium, development: low}
for: invalid-setting
check: settings.keys.missing_in_version
references:
  - https://kafka.apache.org/documentation/#upgrade
  - https://kafka.apache.org/documentation/#brokerconfigs
why: >-
  Kafka ignores settings that its version does not have, without an error. The intended address,
  quota or security setting is not in effect.
problems:
  removed:
    title: Setting was removed from Kafka
    about-removal: true
    message: >-
      {invalid_setting.written_as} has no effect on {invalid_setting.node.name} because it was
      removed in Kafka {version}.
    fix:
      summary: Remove `{item}`
      set:
        "{invalid_setting.replacing_keys}": "{invalid_setting.replacing_value}"
      unset:
        - "{invalid_setting.removable_key}"
      effect: rolling-restart
      unsafe: true
      note:
        - when: has_alternative
          text: First set up its replacement, which `kafkalint explain KEY` describes.
  replaced:
    title: Setting was replaced by another one
    about-removal: true
    message: >-
      {invalid_setting.written_as} has no effect on {invalid_setting.node.name} because it was
      removed in Kafka {version}.
    fix:
      summary: Replace `{item}` with `{successors}`
      set:
        "{invalid_setting.replacing_keys}": "{invalid_setting.replacing_value}"
      unset:
        - "{invalid_setting.removable_key}"
      effect: rolling-restart
      unsafe: true
      note:
        - when: item.startsWith("advertised.") && !invalid_setting.is_harmless_leftover
          text: >-
            Until then, the broker advertises its own host name and the port that it listens on.
  too-new:
    title: Setting requires a newer Kafka version
    message: >-
      {invalid_setting.written_as} has no effect on {invalid_setting.node.name} because it needs
      Kafka {since} or later, not {version}.
    fix:
      summary:
        - when: cluster.needs_zookeeper && at_least(since, '4.0')
          text: Remove `{item}`, or finish migrating to KRaft and then upgrade to Kafka {since} or later
        - when: operator != ""
          text: Remove `{item}`, or upgrade to Strimzi {operator} and then to Kafka {target}
        - when: target != ""
          text: Remove `{item}`, or upgrade to {product} {target}
        - Remove `{item}`, or move to a chart, operator or image with a newer Kafka
      set:
        "{invalid_setting.replacing_keys}": "{invalid_setting.replacing_value}"
      unset:
        - "{invalid_setting.removable_key}"
      effect: rolling-restart
      unsafe: true
      note:
        - when: size(successors) > 0
          text: In Kafka {version}, use {successors} instead.
        - when: needs_conversion
          text: >-
            Before Strimzi 1.0, convert the manifests to v1, and run `v1-api-conversion.sh
            convert-resource --all-namespaces` and `v1-api-conversion.sh crd-upgrade` on 0.49 to 0.51.
ko:
  title: 이 Kafka 버전에 없는 설정입니다
  why: Kafka는 해당 버전에 없는 설정을 오류 없이 무시합니다. 의도한 주소, 쿼터, 보안 설정이 적용되지 않습니다.
  problems:
    removed:
      title: Kafka에서 제거된 설정입니다
      message: >-
        {invalid_setting.written_as} 설정은 Kafka {version}에서 제거되어
        {invalid_setting.node.name}에 적용되지 않습니다.
      fix:
        summary: "`{item}` 설정을 제거합니다"
        note:
          - 먼저 `kafkalint explain KEY`에 나오는 대체 수단을 적용하십시오.
    replaced:
      title: 다른 설정으로 대체된 설정입니다
      message: >-
        {invalid_setting.written_as} 설정은 Kafka {version}에서 제거되어
        {invalid_setting.node.name}에 적용되지 않습니다.
      fix:
        summary: "`{item}` 대신 `{successors}` 설정을 사용합니다"
        note:
          - 그 전까지 브로커는 자신의 호스트 이름과 수신 포트를 알립니다.
    too-new:
      title: 더 새로운 Kafka 버전이 필요한 설정입니다
      message: >-
        {invalid_setting.written_as} 설정은 Kafka {since} 이상이 필요하여 {version}
        버전인 {invalid_setting.node.name}에 적용되지 않습니다.
      fix:
        summary:
          - "`{item}` 설정을 제거하거나 KRaft 마이그레이션을 마친 뒤 Kafka {since} 이상으로 업그레이드합니다"
          - "`{item}` 설정을 제거하거나 Strimzi {operator}, Kafka {target} 순서로 업그레이드합니다"
          - "`{item}` 설정을 제거하거나 {product} {target} 버전으로 업그레이드합니다"
          - "`{item}` 설정을 제거하거나 더 새로운 Kafka가 있는 차트, 오퍼레이터 또는 이미지로 이전합니다"
        note:
          - Kafka {version}에서는 대신 {successors} 설정을 사용합니다.
          - >-
            Strimzi 1.0으로 올리기 전에 0.49~0.51에서 매니페스트를 v1로 변환하고 `v1-api-conversion.sh convert-resource
            --all-namespaces`와 `v1-api-conversion.sh crd-upgrade`를 실행합니다.
examples:
  - bad: server.properties
    kafka-version: "4.1"
    text: |
      process.roles=broker
      node.id=10
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      controller.listener.names=CONTROLLER
      # finding: removed
      log.message.format.version=2.8
      # finding: replaced
      log.message.timestamp.difference.max.ms=86400000
      # finding: removed
      zookeeper.connect=zk1:2181
      # finding: replaced
      advertised.host.name=k1.example.com
  - bad: compose
    name: a setting newer than the image
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.4.0
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            # finding: too-new
            KAFKA_LOG_MESSAGE_TIMESTAMP_BEFORE_MAX_MS: 86400000
  - bad: server.properties
    name: a setting that no supported version has
    text: |
      broker.id=1
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      # finding: replaced
      log.cleanup.interval.mins=1
  - good: server.properties
    kafka-version: "3.9"
    text: |
      broker.id=1
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      zookeeper.set.acl=true
      inter.broker.protocol.version=3.8
      log.message.timestamp.before.max.ms=86400000
  - good: server.properties
    name: ZooKeeper mode implies Kafka 3.9 or earlier
    text: |
      broker.id=1
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      config.providers=file
      config.providers.file.class=org.apache.kafka.common.config.provider.FileConfigProvider
      password.encoder.secret=${file:/run/secrets/kafka.properties:encoder}
      offsets.commit.required.acks=-1
  - good: server.properties
    name: a broker that cannot start without ZooKeeper is reported by another rule
    kafka-version: "4.1"
    text: |
      broker.id=1
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
  - undecided: server.properties
    text: |
      process.roles=broker
      node.id=10
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      controller.listener.names=CONTROLLER
      inter.broker.protocol.version=3.8
