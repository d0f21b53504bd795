id: controller-listener-plaintext
title: A controller listener does not use TLS
impact: exposure
severity: {production: high, test: medium, development: off}
escalate:
  - when: listener.is_bound_to_loopback
    severity: {production: low, test: off, development: off}
  - when: cluster.is_single_node
    severity: {test: off}
for: listener
when: listener.is_controller
require: listener.uses_tls
message: "{listener.node.name}: controller traffic on listener {listener.name} is unencrypted and exposes ACLs and credentials on the network"
guide: "6"
references:
  - https://kafka.apache.org/documentation/#kraft
  - https://kafka.apache.org/documentation/#brokerconfigs_controller.listener.names
peers: [conduktor/KRAFT-001, conduktor/KRAFT-002]
why: |
  The metadata log contains topics, ACLs, SCRAM credentials and partition leaders. Without TLS, all
  of it can be read on the network. If the listener does not authenticate its clients either, any of
  them can register brokers and change the cluster.
fix:
  summary: Move controllers to a listener with TLS, beside the old one
  stages:
    - Give every node a keystore and a truststore.
    - Add {listener.name}_SSL with its own port to `listeners` on the controllers. On every node, add it with protocol SSL to `listener.security.protocol.map`, which must contain all listeners, and after {listener.name} to `controller.listener.names`. Restart the nodes one at a time.
    - On every node, put {listener.name}_SSL first in `controller.listener.names`, and use its port in the addresses of the controllers. Restart the controllers one at a time, then the brokers.
    - Remove {listener.name} from all settings. Restart the nodes one at a time.
examples:
  - bad: compose
    text: |
      services:
        controller:
          image: apache/kafka:4.1.0
          environment:
            KAFKA_NODE_ID: 1
            KAFKA_PROCESS_ROLES: controller
            KAFKA_LISTENERS: CONTROLLER://:9093
            # finding: controller-listener-plaintext
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CONTROLLER:PLAINTEXT,CLIENTS:SSL
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@controller:9093
        broker:
          image: apache/kafka:4.1.0
          environment:
            KAFKA_NODE_ID: 2
            KAFKA_PROCESS_ROLES: broker
            KAFKA_LISTENERS: CLIENTS://:9092
            KAFKA_ADVERTISED_LISTENERS: CLIENTS://broker:9092
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CONTROLLER:PLAINTEXT,CLIENTS:SSL
            KAFKA_INTER_BROKER_LISTENER_NAME: CLIENTS
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@controller:9093
  - bad: controller.properties
    name: KRaft maps the controller listener to PLAINTEXT by default
    text: |
      process.roles=controller
      node.id=1
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      # finding: controller-listener-plaintext
      listeners=CONTROLLER://:9093
      controller.listener.names=CONTROLLER
  - bad: server.properties
    name: SASL without TLS is not encrypted
    text: |
      process.roles=broker,controller
      node.id=1
      controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093
      listeners=SASL_SSL://:9092,CONTROLLER://:9093
      # finding: controller-listener-plaintext
      listener.security.protocol.map=SASL_SSL:SASL_SSL,CONTROLLER:SASL_PLAINTEXT
      security.inter.broker.protocol=SASL_SSL
      controller.listener.names=CONTROLLER
  - good: controller.properties
    text: |
      process.roles=controller
      node.id=1
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      listeners=CONTROLLER://:9093
      controller.listener.names=CONTROLLER
      listener.security.protocol.map=CONTROLLER:SSL
      ssl.client.auth=required
  - good: compose
    name: a ZooKeeper cluster has no controller listener, whatever the name
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: CONTROLLER://kafka:9092
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CONTROLLER:PLAINTEXT
            KAFKA_INTER_BROKER_LISTENER_NAME: CONTROLLER
  - good: compose
    name: a single node on a developer's machine
    environment: test
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.0
          environment:
            KAFKA_NODE_ID: 1
            KAFKA_PROCESS_ROLES: broker,controller
            KAFKA_LISTENERS: SSL://:9092,CONTROLLER://:9093
            KAFKA_ADVERTISED_LISTENERS: SSL://kafka:9092
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: SSL:SSL,CONTROLLER:PLAINTEXT
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
  - undecided: controller.properties
    text: |
      process.roles=controller
      node.id=1
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      listeners=CONTROLLER://:9093
      controller.listener.names=CONTROLLER
      listener.security.protocol.map=CONTROLLER:${CONTROLLER_PROTOCOL}
