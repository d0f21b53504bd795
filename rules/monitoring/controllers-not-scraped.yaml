id: controllers-not-scraped
title: Metrics are collected from brokers but not from controllers
impact: upkeep
severity: {production: medium, test: off, development: off}
for: cluster
when: cluster.has_dedicated_controllers
require: size(cluster.unscraped_controllers) == 0
message: "no metrics are collected from {join(cluster.unscraped_controllers, ', ')}, so no alert fires when partitions go offline or no controller is active"
guide: "6"
references:
  - https://kafka.apache.org/documentation/#kraft_monitoring
why: |
  In KRaft, only controllers report the metrics of offline partitions and of the active controller.
  Alerts on them never fire if only brokers are scraped.
fix:
  summary: Collect the metrics of {join(cluster.unscraped_controllers, ", ")} as those of the brokers are collected
  effect: restart
  note: Mount the agent's jar and its configuration first, since Java does not start without them, and restart one controller at a time.
  by-hand: the agent has to be installed
examples:
  - bad: compose
    text: |
      services:
        # finding:
        controller:
          image: apache/kafka:4.1.1
          environment: {KAFKA_PROCESS_ROLES: controller, KAFKA_NODE_ID: 1, KAFKA_CONTROLLER_QUORUM_VOTERS: "1@controller:9093", KAFKA_LISTENERS: "CONTROLLER://:9093", KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER}
        kafka:
          image: apache/kafka:4.1.1
          environment:
            KAFKA_PROCESS_ROLES: broker
            KAFKA_NODE_ID: 2
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@controller:9093
            KAFKA_LISTENERS: PLAINTEXT://:9092
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_OPTS: -javaagent:/opt/jmx_prometheus_javaagent.jar=7071:/opt/kafka.yml
  - good: compose
    name: the metrics of a combined node cover both roles
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.1
          environment: {KAFKA_PROCESS_ROLES: "broker,controller", KAFKA_NODE_ID: 1, KAFKA_CONTROLLER_QUORUM_VOTERS: "1@kafka:9093", KAFKA_LISTENERS: "PLAINTEXT://:9092,CONTROLLER://:9093", KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER, KAFKA_OPTS: "-javaagent:/opt/jmx_prometheus_javaagent.jar=7071:/opt/kafka.yml"}
