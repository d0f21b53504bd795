id: broker-port-exposed
title: A broker port is published on every address of the host
impact: exposure
severity: {production: high, test: medium, development: low}
escalate:
  - when: port.is_secured
    severity: {production: low, test: low, development: off}
for: port
when: port.is_broker_port
require: "!port.is_public"
message: "{port.service} {port.verb} {port.published_as} on all host interfaces: any machine that can reach the host can connect{port.misleads_others && port.verb == 'publishes' ? '. Advertising localhost does not keep attackers out' : ''}"
references:
  - https://docs.docker.com/engine/network/port-publishing/
  - https://docs.docker.com/engine/network/packet-filtering-firewalls/
why: |
  Docker publishes a port without an address on all addresses of the host, public ones included, and
  bypasses firewall rules that were added by hand. On the host network (`network_mode: host`), every
  listener without an address is open in the same way. Without TLS and authentication, nothing else
  protects the broker.
fix:
  summary: "{port.address_to_bind == '' ? 'Publish the port on a private address of the host, or let a firewall outside the host allow it only for clients and other brokers' : 'Publish the port on 127.0.0.1, so that only this machine can use it'}"
  service:
    ports:
      "{port.published}": "{port.address_to_bind}"
  effect: restart
  unsafe: true
  note: Containers in the same network do not need a published port.
examples:
  - bad: compose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          ports:
            # finding:
            - "9092:9092"
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
  - bad: compose
    name: the long syntax with a wildcard address
    text: |
      services:
        kafka:
          image: bitnami/kafka:3.7.0
          ports:
            # finding:
            - target: 9094
              published: 9092
              host_ip: 0.0.0.0
          environment:
            KAFKA_CFG_NODE_ID: 1
            KAFKA_CFG_PROCESS_ROLES: broker,controller
            KAFKA_CFG_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
            KAFKA_CFG_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_CFG_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093,EXTERNAL://:9094
            KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,EXTERNAL:PLAINTEXT
  - bad: swarm
    by-hand: Swarm publishes ports on every address
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.0
          ports:
            # finding:
            - "9092:9092"
          deploy: {placement: {constraints: [node.hostname == kafka1]}}
          environment:
            KAFKA_PROCESS_ROLES: broker,controller
            KAFKA_NODE_ID: 1
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
            KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka1.example.com:9092
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_LOG_DIRS: /var/lib/kafka/data
  - bad: compose
    name: a range of ports in one line
    by-hand: clients on other machines use kafka.example.com:9093
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          ports:
            # finding:
            - "9092-9093:9092-9093"
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092,EXTERNAL://kafka.example.com:9093
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,EXTERNAL:PLAINTEXT
  - bad: compose
    name: a listener on the host network
    by-hand: clients on other machines use kafka.example.com
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          # finding:
          network_mode: host
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka.example.com:9092
  - good: compose
    name: on loopback, and on one address
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          ports: ["127.0.0.1:9092:9092", "[::1]:9093:9092", "10.0.0.5:9094:9092"]
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
  - good: compose
    name: a port that is not a listener, and one that only containers reach
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          expose: ["9092"]
          ports: ["9101:9101"]
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            KAFKA_JMX_PORT: 9101
  - undecided: compose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          ports: ["${ADDRESS}:9092:9092"]
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
  - bad: kafka.yaml
    name: a pod on its node's network, where nothing has to publish a port
    by-hand: whether the pod needs the network of its node is a decision
    files:
      kafka.yaml: |
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: kafka}
        spec:
          replicas: 1
          template:
            spec:
              # finding:
              hostNetwork: true
              containers:
              - name: kafka
                image: apache/kafka:4.1.0
                env: [{name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092"}]
