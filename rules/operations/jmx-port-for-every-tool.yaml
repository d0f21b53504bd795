id: jmx-port-for-every-tool
title: Kafka's tools fail in the container because they open the broker's port
impact: upkeep
severity: {production: low, test: low, development: low}
escalate:
  - when: environment == "development"
    severity: {production: low, test: low, development: low}
    impact: broken
for: variable
when: variable.name in ["JMX_PORT", "KAFKA_OPTS", "KAFKA_JMX_OPTS"]
require: variable.port_in_tools == ""
message: "{variable.node.name}: CLI tools fail in this container, because {variable.name} makes them open port {variable.port_in_tools}, which the broker already uses"
references:
  - https://github.com/apache/kafka/blob/trunk/bin/kafka-run-class.sh
  - https://github.com/bitnami/charts/issues/1522
  - https://github.com/wurstmeister/kafka-docker/issues/433
why: |
  Every script of Kafka reads JMX_PORT and KAFKA_OPTS, and opens the port of remote JMX or of an agent
  there. In the broker's container the broker holds it already, so kafka-topics.sh and the others,
  health checks among them, stop with "Port already in use" or "Address already in use".
fix:
  summary: '{variable.port_for_broker_alone == "" ? "Unset " + variable.name + " before running a tool in the container" : "Use " + variable.port_for_broker_alone + ", which only the broker reads"}'
  service:
    variables:
      JMX_PORT: "{variable.port_for_broker_alone}"
  note: '{variable.port_for_broker_alone == "" ? "" : "This takes effect when the container is recreated."}'
examples:
  - bad: compose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            # finding:
            JMX_PORT: 9999
  - bad: compose
    name: an image without a variable for the broker alone
    by-hand: the image hands its variables to every program
    text: |
      services:
        kafka:
          image: bitnami/kafka:3.9.0
          environment:
            KAFKA_CFG_ZOOKEEPER_CONNECT: zk.example.com:2181
            ALLOW_PLAINTEXT_LISTENER: "yes"
            # finding:
            JMX_PORT: 9999
  - bad: compose
    name: an agent for Prometheus in every program
    by-hand: the image hands its variables to every program
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            # finding:
            KAFKA_OPTS: -javaagent:/jmx/jmx_prometheus_javaagent.jar=7071:/jmx/kafka.yml
  - bad: kubernetes
    name: an image that starts Kafka by its own scripts
    by-hand: the image hands its variables to every program
    text: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: kafka}
      spec:
        serviceName: kafka
        selector: {matchLabels: {app: kafka}}
        template:
          metadata: {labels: {app: kafka}}
          spec:
            containers:
              - name: kafka
                image: solsson/kafka:2.4.1
                command: [./bin/kafka-server-start.sh, /etc/kafka/server.properties]
                env:
                  # finding:
                  - {name: JMX_PORT, value: "5555"}
  - good: compose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            KAFKA_JMX_PORT: 9999
