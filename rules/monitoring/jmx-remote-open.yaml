id: jmx-remote-open
title: Remote JMX has no authentication
impact: exposure
severity: {production: low, test: low, development: off}
escalate:
  - when: node.publishes_open_jmx
    severity: {production: high, test: medium, development: low}
for: node
when: node.is_containerised
require: node.open_jmx_port == 0
message: "{node.name}: JMX port {node.open_jmx_port} has no authentication, so any client that reaches it can run code in the broker"
references:
  - https://kafka.apache.org/documentation/#remote_jmx
peers: [conduktor/JMX-001]
why: |
  If a JMX port is set, Kafka's scripts disable authentication and TLS for it. Any client that
  reaches the port can load code into the broker's Java process.
fix:
  summary: '{node.publishes_open_jmx ? "Stop publishing the JMX port, so that only containers of the same network reach it" : "Keep the JMX port within the container network, or require a password and TLS for it"}'
  note: The metrics collector has to run in the same network. A password needs a JMX password file in the container, and com.sun.management.jmxremote.authenticate=true in KAFKA_JMX_OPTS.
  by-hand: who reads the metrics, and from where, is not in the file
examples:
  - bad: compose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          ports: ["9101:9101"]
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            # finding:
            KAFKA_JMX_PORT: 9101
  - good: compose
    name: remote JMX is disabled by default
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
  - undecided: compose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092", KAFKA_JMX_PORT: "${JMX_PORT}"}
