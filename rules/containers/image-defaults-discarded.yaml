id: image-defaults-discarded
title: The image's default configuration is replaced by an incomplete one
impact: broken
severity: {production: critical, test: critical, development: critical}
for: node
when: node.discards_defaults
require: node.missing_essentials == []
message: "Kafka cannot start on {node.name}: your settings replace all of the image's defaults, but do not include {node.missing_essentials}"
references:
  - https://github.com/apache/kafka/blob/trunk/docker/examples/README.md
  - https://kafka.apache.org/documentation/#brokerconfigs_process.roles
why: |
  The apache/kafka image has a complete default configuration. A single variable that becomes a
  setting, or a mounted server.properties, replaces all of it. Roles, node ID, listeners and quorum
  are then missing, and Kafka does not start.
fix:
  summary: "Set what the image no longer supplies: {join(node.missing_essentials, ', ')}"
  set:
    process.roles: '{environment != "production" && node.is_missing_all ? "broker,controller" : ""}'
    node.id: '{environment != "production" && node.is_missing_all ? "1" : ""}'
    controller.listener.names: '{environment != "production" && node.is_missing_all ? "CONTROLLER" : ""}'
    controller.quorum.voters: '{environment == "production" ? "" : node.own_vote}'
    listeners: '{environment == "production" ? "" : node.listeners_with_controller}'
    listener.security.protocol.map: '{environment == "production" ? "" : node.protocols_with_controller}'
    offsets.topic.replication.factor,transaction.state.log.replication.factor,transaction.state.log.min.isr: '{environment != "production" && node.is_missing_all ? "1" : ""}'
  effect: restart
  note: To use the image's defaults instead, remove all KAFKA_ variables that are settings, and any mounted server.properties.
examples:
  - bad: compose
    environment: development
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.0
          environment:
            # finding:
            KAFKA_NUM_PARTITIONS: 3
  - bad: compose
    name: a variable for the JMX port is enough
    environment: development
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.0
          environment:
            # finding:
            KAFKA_JMX_PORT: 9101
  - bad: compose
    name: a file with only some of the settings
    environment: development
    files:
      compose.yml: |
        services:
          kafka:
            image: apache/kafka:4.1.0
            volumes:
              # finding:
              - ./server.properties:/mnt/shared/config/server.properties
      server.properties: |
        num.partitions=3
        min.insync.replicas=1
        log.dirs=/var/lib/kafka/data
  - good: compose
    name: the default configuration applies
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.0
          environment:
            KAFKA_HEAP_OPTS: -Xmx2g -Xms2g
            KAFKA_LOG4J_ROOT_LOGLEVEL: WARN
            KAFKA_JMX_HOSTNAME: kafka
  - good: compose
    name: all required settings are present
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.0
          environment:
            KAFKA_PROCESS_ROLES: broker,controller
            KAFKA_NODE_ID: 1
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
            KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_LOG_DIRS: /var/lib/kafka/data
  - good: compose
    name: other images keep their defaults
    text: |
      services:
        kafka:
          image: bitnami/kafka:3.7.0
          environment:
            KAFKA_CFG_NUM_PARTITIONS: 3
  - undecided: compose
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.0
          env_file: kafka.env
          environment:
            KAFKA_NUM_PARTITIONS: 3
