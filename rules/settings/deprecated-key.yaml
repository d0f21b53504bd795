id: deprecated-key
title: The setting is deprecated
impact: upkeep
severity: {production: low, test: low, development: low}
for: invalid-setting
require: invalid_setting.deprecation == ""
message: "{invalid_setting.node.name}: {invalid_setting.written_as} is deprecated since Kafka {invalid_setting.deprecation}, so a newer release may ignore or reject the setting"
references:
  - https://kafka.apache.org/documentation/#upgrade
  - https://kafka.apache.org/documentation/#brokerconfigs
why: |
  A deprecated setting works until a major release removes it. After that upgrade Kafka ignores it
  and starts without an error.
fix:
  summary: '{invalid_setting.successor == "" ? "Remove the setting: it needs no replacement" : "Set "}{invalid_setting.successor}{invalid_setting.successor == "" ? "" : " instead"}'
  set:
    "{invalid_setting.replacing_keys}": "{invalid_setting.replacing_value}"
  unset: ["{invalid_setting.removable_key}"]
  effect: rolling-restart
examples:
  - bad: server.properties
    kafka-version: "3.9"
    text: |
      broker.id=1
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      # finding: deprecated-key
      log.message.format.version=2.8
      # finding: deprecated-key
      log.message.timestamp.difference.max.ms=86400000
  - bad: compose
    text: |
      services:
        kafka:
          image: apache/kafka:4.4.0
          environment:
            KAFKA_PROCESS_ROLES: broker
            # finding: deprecated-key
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
