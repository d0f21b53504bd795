id: jmx-port-unusable
title: JMX clients outside Docker are sent to an address that they cannot reach
impact: upkeep
severity: {production: low, test: low, development: low}
escalate:
  - when: environment == "development"
    severity: {production: low, test: low, development: low}
    impact: broken
for: port
when: is_known(port.jmx_detour)
require: port.jmx_detour == ""
message: "{port.service}: remote JMX clients cannot connect, because the JMX server redirects them to {port.jmx_detour}"
references:
  - https://kafka.apache.org/documentation/#remote_jmx
  - https://issues.apache.org/jira/browse/KAFKA-14430
why: |
  The JMX port only answers with the host and port of the metrics. Before Kafka 3.4, that second port
  is random by default. Later it has the number of the port in the container, whatever Docker
  publishes it as.
fix:
  summary: Publish the JMX port under the same number, and set com.sun.management.jmxremote.rmi.port to it and java.rmi.server.hostname to the machine's name in KAFKA_JMX_OPTS
  effect: restart
  by-hand: the name of the machine is not in the file
  note: Any client that reaches the port controls the broker. A metrics collector in the same network needs no published port.
examples:
  - bad: compose
    name: a second port that nobody chose
    text: |
      services:
        kafka:
          image: wurstmeister/kafka:2.13-2.8.1
          ports:
            - "127.0.0.1:9092:9092"
            # finding:
            - "127.0.0.1:9999:9999"
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_HOST_NAME: localhost
            JMX_PORT: 9999
  - bad: compose
    name: another number on the machine
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          ports:
            # finding:
            - "127.0.0.1:19999:9999"
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            KAFKA_JMX_PORT: 9999
  - bad: compose
    name: the name of the container
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          ports:
            # finding:
            - "127.0.0.1:9999:9999"
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            KAFKA_JMX_PORT: 9999
            KAFKA_JMX_HOSTNAME: kafka
  - bad: compose
    name: the address of the container by default
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          ports:
            # finding:
            - "127.0.0.1:9999:9999"
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            KAFKA_JMX_PORT: 9999
  - good: compose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          ports: ["127.0.0.1:9999:9999"]
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            KAFKA_JMX_PORT: 9999
            KAFKA_JMX_HOSTNAME: localhost
