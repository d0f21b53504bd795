id: upgrade-unfinished
title: Broker upgrade was not finished
impact: outage
severity: {production: low, test: off, development: off}
pedantic: true
for: broker
when: cluster.is_zookeeper_mode
check: operations.releases.unfinished_upgrade
references:
  - https://kafka.apache.org/39/documentation.html#upgrade
why: Fixes and features of the new release stay disabled until the protocol version is raised.
fix:
  summary: When all brokers run {broker.version}, raise `inter.broker.protocol.version` to it
  set:
    inter.broker.protocol.version: "{broker.version}"
  effect: rolling-restart
  unsafe: true
  note: You cannot downgrade to the older release after that.
problems:
  protocol-outdated:
    message: Kafka {broker.version} on {broker.name} still uses inter.broker.protocol.version={protocol}.
ko:
  title: 브로커 업그레이드가 마무리되지 않았습니다
  why: 프로토콜 버전을 올릴 때까지 새 릴리스의 수정 사항과 기능이 비활성 상태로 남습니다.
  fix:
    summary: 모든 브로커가 {broker.version} 버전으로 실행되면 `inter.broker.protocol.version`을 그 버전으로 올립니다
    note: 그 뒤에는 이전 릴리스로 되돌릴 수 없습니다.
  problems:
    protocol-outdated:
      message: >-
        {broker.name}의 Kafka {broker.version}에서 아직
        inter.broker.protocol.version={protocol} 설정을 사용합니다.
examples:
  - bad: compose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.0
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            # finding: protocol-outdated
            KAFKA_INTER_BROKER_PROTOCOL_VERSION: "3.4"
  - good: swarm
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.0
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            KAFKA_INTER_BROKER_PROTOCOL_VERSION: "3.6"
          deploy: {placement: {constraints: [node.hostname == kafka-a]}}
