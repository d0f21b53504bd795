id: kraft-controller-config-missing
title: Controllers lack settings that the brokers have
impact: data-loss
severity: {production: high, test: medium, development: off}
for: cluster
when: cluster.has_dedicated_controllers && cluster.platform != "strimzi"
require: size(cluster.mismatched_on_controllers) == 0
message: "controllers and brokers have different values for {join(cluster.mismatched_on_controllers, ', ')}: new topics get the controllers' values"
references:
  - https://kafka.apache.org/documentation/#kraft_role
  - https://kafka.apache.org/documentation/#security_authz
why: |
  In KRaft, the active controller creates topics and enforces policies by its own configuration. A
  topic created without a replication factor gets the controller's default of 1 even if the brokers
  have 3, and a controller without an authorizer accepts every request.
fix:
  summary: Set the same values on the controllers as on the brokers
  set:
    default.replication.factor: '{cluster.topic_defaults["default.replication.factor"]}'
    min.insync.replicas: '{cluster.topic_defaults["min.insync.replicas"]}'
    num.partitions: '{cluster.topic_defaults["num.partitions"]}'
    unclean.leader.election.enable: '{cluster.topic_defaults["unclean.leader.election.enable"]}'
    log.retention.ms: '{cluster.topic_defaults["log.retention.ms"]}'
    log.retention.hours: '{cluster.topic_defaults["log.retention.hours"]}'
    log.retention.bytes: '{cluster.topic_defaults["log.retention.bytes"]}'
  effect: rolling-restart
  note: >-
    An authorizer or policy of your own needs its jar on the controllers. Before you add an
    authorizer, allow everything that connects to them.
examples:
  - bad: compose
    text: |
      services:
        controller:
          image: apache/kafka:4.1.1
          environment:
            KAFKA_PROCESS_ROLES: controller
            KAFKA_NODE_ID: 1
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@controller:9093
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_LISTENERS: CONTROLLER://:9093
        kafka:
          image: apache/kafka:4.1.1
          environment:
            KAFKA_PROCESS_ROLES: broker
            KAFKA_NODE_ID: 2
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@controller:9093
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_LISTENERS: PLAINTEXT://:9092
            # finding:
            KAFKA_DEFAULT_REPLICATION_FACTOR: 3
  - good: compose
    name: a combined node has one configuration for both roles
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.1
          environment:
            KAFKA_PROCESS_ROLES: broker,controller
            KAFKA_NODE_ID: 1
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
            KAFKA_DEFAULT_REPLICATION_FACTOR: 3
  - undecided: compose
    text: |
      services:
        controller:
          image: apache/kafka:4.1.1
          environment:
            KAFKA_PROCESS_ROLES: controller
            KAFKA_NODE_ID: 1
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@controller:9093
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_LISTENERS: CONTROLLER://:9093
        kafka:
          image: apache/kafka:4.1.1
          environment:
            KAFKA_PROCESS_ROLES: broker
            KAFKA_NODE_ID: 2
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@controller:9093
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_LISTENERS: PLAINTEXT://:9092
            KAFKA_DEFAULT_REPLICATION_FACTOR: ${REPLICAS}
