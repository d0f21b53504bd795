id: invalid-value
title: Kafka rejects the value of a setting
impact: broken
severity: {production: critical, test: critical, development: critical}
for: invalid-setting
check: settings.values.invalid_value
references:
  - https://kafka.apache.org/documentation/#brokerconfigs
peers: [strimzi/KafkaConfiguration]
why: >-
  Kafka does not start with an invalid setting, and a managed service rejects the configuration. A
  node that still runs with an earlier configuration fails at its next restart.
fix:
  summary: Set `{item}` to a value that Kafka accepts
  short: Set {assignment}
  set:
    "{item}": "{intended}"
  effect: restart
  note:
    - when: intended != ""
      text: The intended value is probably {intended}.
    - when: intended == ""
      text: "`kafkalint explain KEY` shows the type and bounds of a setting."
problems:
  not-number:
    title: Value is not a valid number
    message: "{item}={value} on {invalid_setting.node.name} is not a number of type {expected}."
  out-of-range:
    title: Value is out of range
    message: >-
      {item}={value} on {invalid_setting.node.name} is outside the accepted range ({expected}).
  not-allowed:
    title: Value is not one of the accepted values
    message: >-
      {item}={value} on {invalid_setting.node.name} does not match the accepted values ({expected}).
  empty:
    title: Value or list entry is empty
    message: "{item}={value} on {invalid_setting.node.name} is empty or has an empty entry."
  not-class-name:
    title: Value is not a class name
    message: "{item}={value} on {invalid_setting.node.name} is not a fully qualified class name."
  entry-missing:
    title: List lacks a required entry
    message: "{item}={value} on {invalid_setting.node.name} lacks the required entry {expected}."
    fix: Add `{expected}` to `{item}`
  trailing-comment:
    title: Comment is part of the value
    message: >-
      {item}={value} on {invalid_setting.node.name} is invalid because the comment is part of the
      value.
    fix:
      summary: Remove the comment from `{item}`, or move it to its own line
      set:
        "{item}": "{intended}"
      effect: restart
  special-space:
    title: Value has a space that Kafka does not trim
    message: >-
      {item}={value} on {invalid_setting.node.name} has the character {expected}, which is part of
      the value.
    fix:
      summary: Remove that character from `{item}`
      set:
        "{item}": "{intended}"
      effect: restart
  quoted:
    title: Quotes are part of the value
    message: >-
      {item}={value} on {invalid_setting.node.name} has quotes, which become part of the address.
    fix:
      summary: Remove the quotes from the value of `{item}`
      set:
        "{item}": "{intended}"
      effect: restart
  wrong-separator:
    title: Servers are not separated by commas
    message: "{item}={value} on {invalid_setting.node.name} has no commas between its servers."
    fix:
      summary: Separate the servers in `{item}` with commas
      set:
        "{item}": "{intended}"
      effect: restart
  too-high-for-setting:
    title: Value conflicts with another setting
    message: "{item}={value} on {invalid_setting.node.name} is too high for {expected}."
    fix: Lower `{item}` to fit `{expected}`, or raise that setting
  setting-required:
    title: Value requires another setting
    message: "{item}={value} on {invalid_setting.node.name} requires {expected}, which is not set."
    fix: Set `{expected}`, or remove `{item}`
  cleaner-buffer-small:
    title: Log cleaner buffer is too small for its threads
    message: "{item}={value} on {invalid_setting.node.name} is too small for {expected}."
    fix: Raise `{item}` above 1 MiB per cleaner thread (the default is 128 MiB)
  inside-log-directory:
    title: Metadata directory is inside a log directory
    message: "{item}={value} on {invalid_setting.node.name} is inside the log directory {expected}."
    why: Kafka treats every subdirectory of a log directory as a partition, and fails to start.
    fix: Move the directory to persistent storage outside `{expected}`, and set `{item}` to it
ko:
  title: Kafka가 설정 값을 거부합니다
  why: 설정이 잘못되면 Kafka가 시작되지 않으며 관리형 서비스는 구성을 거부합니다. 이전 설정으로 실행 중인 노드도 다음 재시작 때 실패합니다.
  fix:
    summary: "`{item}` 설정을 Kafka가 허용하는 값으로 바꿉니다"
    short: "{assignment} 설정을 적용합니다"
    note:
      - 의도한 값은 아마 {intended}입니다.
      - "`kafkalint explain KEY`로 설정의 타입과 범위를 확인할 수 있습니다."
  problems:
    not-number:
      title: 값이 올바른 숫자가 아닙니다
      message: "{invalid_setting.node.name}의 {item}={value} 값은 {expected} 타입의 숫자가 아닙니다."
    out-of-range:
      title: 값이 허용 범위를 벗어납니다
      message: "{invalid_setting.node.name}의 {item}={value} 값은 허용 범위({expected})를 벗어납니다."
    not-allowed:
      title: 허용되지 않는 값입니다
      message: "{invalid_setting.node.name}의 {item}={value} 값은 허용되는 값({expected})에 해당하지 않습니다."
    empty:
      title: 값이나 목록 항목이 비어 있습니다
      message: "{invalid_setting.node.name}의 {item}={value} 값이 비어 있거나 빈 항목을 포함합니다."
    not-class-name:
      title: 값이 클래스 이름이 아닙니다
      message: "{invalid_setting.node.name}의 {item}={value} 값은 패키지를 포함한 클래스 이름이 아닙니다."
    entry-missing:
      title: 목록에 필수 항목이 없습니다
      message: "{invalid_setting.node.name}의 {item}={value} 값에 필수 항목({expected})이 없습니다."
      fix: "`{item}`에 `{expected}` 항목을 추가합니다"
    trailing-comment:
      title: 주석이 값에 포함됩니다
      message: "{invalid_setting.node.name}의 {item}={value} 값은 주석까지 값에 포함되어 올바르지 않습니다."
      fix: "`{item}`의 주석을 지우거나 별도의 줄로 옮깁니다"
    special-space:
      title: Kafka가 제거하지 않는 공백이 값에 있습니다
      message: "{invalid_setting.node.name}의 {item}={value} 값에 {expected} 문자가 포함되어 있습니다."
      fix: "`{item}`에서 그 문자를 제거합니다"
    quoted:
      title: 따옴표가 값에 포함됩니다
      message: "{invalid_setting.node.name}의 {item}={value} 값의 따옴표가 주소에 포함됩니다."
      fix: "`{item}` 값에서 따옴표를 제거합니다"
    wrong-separator:
      title: 서버가 쉼표로 구분되어 있지 않습니다
      message: "{invalid_setting.node.name}의 {item}={value} 값의 서버 사이에 쉼표가 없습니다."
      fix: "`{item}`의 서버를 쉼표로 구분합니다"
    too-high-for-setting:
      title: 값이 다른 설정과 충돌합니다
      message: "{invalid_setting.node.name}의 {item}={value} 값이 {expected} 설정에 비해 너무 큽니다."
      fix: "`{item}` 값을 `{expected}` 설정에 맞게 낮추거나 그 설정을 높입니다"
    setting-required:
      title: 다른 설정이 함께 필요합니다
      message: "{invalid_setting.node.name}의 {item}={value} 설정에 필요한 {expected} 설정이 없습니다."
      fix: "`{expected}` 설정을 추가하거나 `{item}` 설정을 제거합니다"
    cleaner-buffer-small:
      title: 로그 클리너 버퍼가 스레드 수에 비해 작습니다
      message: "{invalid_setting.node.name}의 {item}={value} 값이 {expected} 설정에 비해 너무 작습니다."
      fix: "`{item}` 값(기본값 128 MiB)을 클리너 스레드당 1 MiB보다 크게 설정합니다"
    inside-log-directory:
      title: 메타데이터 디렉터리가 로그 디렉터리 안에 있습니다
      message: "{invalid_setting.node.name}의 {item}={value} 경로가 로그 디렉터리({expected}) 안에 있습니다."
      why: Kafka는 로그 디렉터리의 모든 하위 디렉터리를 파티션으로 취급하므로 시작에 실패합니다.
      fix: 디렉터리를 `{expected}` 밖의 영구 스토리지로 옮기고 `{item}`에 그 경로를 설정합니다
examples:
  - bad: server.properties
    name: records in a format that the protocol between brokers cannot carry
    by-hand: the upgrade is not finished
    kafka-version: "2.8"
    text: |
      broker.id=1
      zookeeper.connect=zk.example.com:2181
      # finding: too-high-for-setting
      inter.broker.protocol.version=0.10.2
  - bad: server.properties
    text: |
      process.roles=broker
      node.id=10
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      controller.listener.names=CONTROLLER
      # finding: trailing-comment
      min.insync.replicas=2   # of three
      # finding: not-number
      log.retention.bytes=10GB
      # finding: not-allowed
      auto.create.topics.enable=no
      # finding: not-allowed
      ssl.client.auth=Required
      default.replication.factor=3
  - bad: server.properties
    name: a no-break space after a number
    by-hand: it is written as an escape here, to be visible
    text: |
      process.roles=broker
      node.id=10
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      controller.listener.names=CONTROLLER
      # finding: special-space
      num.partitions=6\u00a0
  - bad: server.properties
    name: an empty value
    by-hand: what was intended is not in the file
    text: |
      process.roles=broker
      node.id=10
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      controller.listener.names=CONTROLLER
      # finding: not-number
      default.replication.factor=
      # finding: not-number
      num.partitions=three
  - bad: compose
    name: semicolons between ZooKeeper's servers
    by-hand: with its ZooKeeper, the broker may be part of another cluster
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            # finding: wrong-separator
            KAFKA_ZOOKEEPER_CONNECT: zk1.example.com:2181;zk2.example.com:2181
  - bad: compose
    name: quotes that belong to the value
    by-hand: with its ZooKeeper, the broker may be part of another cluster
    text: |
      services:
        kafka:
          image: wurstmeister/kafka:2.13-2.8.1
          environment:
            - KAFKA_ADVERTISED_HOST_NAME=kafka
            # finding: quoted
            - KAFKA_ZOOKEEPER_CONNECT="zk.example.com:2181"
  - bad: server.properties
    name: settings that contradict each other or a default
    by-hand: which of the two is wrong is not in the file
    text: |
      process.roles=broker
      node.id=10
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      controller.listener.names=CONTROLLER
      # finding: too-high-for-setting
      replica.fetch.wait.max.ms=20000
      replica.lag.time.max.ms=10000
      # finding: too-high-for-setting
      queued.max.request.bytes=1048576
  - bad: compose
    by-hand: 512 KiB is too small as well, and no policy is called "retain"
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.0
          environment:
            KAFKA_PROCESS_ROLES: broker
            KAFKA_NODE_ID: 10
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@c1:9093,2@c2:9093,3@c3:9093
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_LISTENERS: PLAINTEXT://:9092
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            # finding: not-number
            KAFKA_LOG_SEGMENT_BYTES: 512kB
            # finding: not-allowed
            KAFKA_LOG_CLEANUP_POLICY: retain
  - good: server.properties
    text: |
      process.roles=broker
      node.id=10
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      controller.listener.names=CONTROLLER
      # three of them
      num.partitions=3
      log.retention.ms=-1
      auto.create.topics.enable=FALSE
      log.cleanup.policy=compact, delete
      queued.max.request.bytes=-1
      my.reporter.interval=often
  - good: compose
    name: the minimum of log.segment.bytes before Kafka 4.0
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            KAFKA_LOG_SEGMENT_BYTES: 524288
            KAFKA_MESSAGE_MAX_BYTES: 262144
  - undecided: server.properties
    name: a value that Kafka rejects only since 4.0
    text: |
      process.roles=broker
      node.id=10
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      controller.listener.names=CONTROLLER
      log.segment.bytes=524288
  - undecided: server.properties
    text: |
      process.roles=broker
      node.id=10
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      controller.listener.names=CONTROLLER
      num.partitions=${PARTITIONS}
  - undecided: compose
    name: the start script of an image of one's own may work the number out
    text: |
      services:
        kafka:
          image: example/kafka:3.6
          environment:
            KAFKA_NODE_ID: podnameSuffix
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
  - bad: server.properties
    name: too large in every version that has the setting
    by-hand: the intended time is not known
    text: |
      process.roles=broker
      node.id=10
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      controller.listener.names=CONTROLLER
      # finding: out-of-range
      producer.id.expiration.ms=2592000000
  - undecided: server.properties
    name: newer versions ignore the setting
    text: |
      process.roles=broker
      node.id=10
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      controller.listener.names=CONTROLLER
      advertised.port=kafka
  - bad: server.properties
    name: incomplete values
    by-hand: the intended values are not in the file
    kafka-version: "4.2"
    text: |
      process.roles=broker
      node.id=10
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      controller.listener.names=CONTROLLER
      # finding: empty
      log.dirs=
      # finding: not-class-name
      authorizer.class.name=StandardAuthorizer
      # finding: entry-missing
      group.coordinator.rebalance.protocols=consumer
      # finding: setting-required
      max.connections.per.ip=0
      # finding: cleaner-buffer-small
      log.cleaner.dedupe.buffer.size=128
  - bad: server.properties
    name: metadata below the log directory
    by-hand: the directory must be moved
    text: |
      process.roles=broker
      node.id=4
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      log.dirs=/var/lib/kafka
      # finding: inside-log-directory
      metadata.log.dir=/var/lib/kafka/metadata
