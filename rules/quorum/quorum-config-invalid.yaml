id: quorum-config-invalid
title: The controller quorum configuration prevents startup or leader election
impact: broken
severity: {production: critical, test: critical, development: critical}
escalate:
  - when: node.quorum_problem.startsWith("this controller advertises")
    severity: {production: high, test: high, development: medium}
  - when: node.quorum_problem.contains("is listed twice")
    severity: {production: high, test: medium, development: low}
for: node
when: node.is_kraft || node.has_quorum_settings
require: node.quorum_problem == ""
message: "{node.name}: {node.quorum_problem}"
references:
  - https://kafka.apache.org/documentation/#brokerconfigs_controller.quorum.voters
  - https://kafka.apache.org/documentation/#kraft_voter
why: |
  Kafka compares its roles, its node ID and the voters when it starts, and exits if they contradict
  each other. Nodes with different voter lists may never elect a leader.
fix:
  summary: >-
    {node.quorum_problem.startsWith("node.id is not set") ? "Set node.id to the number that the voters give this node. A broker that is no voter needs one that no other node has" : "Give every node the same list of voters: ID, host and controller port of each controller, without nodes that are only brokers"}
  set:
    node.id: "{node.missing_node_id}"
    controller.quorum.voters: '{environment == "production" && node.quorum_problem.contains("neither") ? "" : node.repaired_voters}'
  effect: restart
  note: >-
    {node.quorum_problem.startsWith("node.id is not set") ? "" : "In a cluster that runs already, do not list more controllers than before: new ones have no data, and could elect a leader without your topics."}
examples:
  - bad: server.properties
    name: no node ID
    by-hand: the ID has to be chosen
    text: |
      # finding:
      process.roles=broker,controller
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      listeners=PLAINTEXT://:9092,CONTROLLER://:9093
      controller.listener.names=CONTROLLER
      log.dirs=/var/lib/kafka
  - bad: compose
    name: a voter by a name that Docker's own network does not have
    by-hand: the containers have to join a network of the project
    text: |
      services:
        kafka:
          image: bitnami/kafka:3.9
          network_mode: bridge
          environment:
            KAFKA_CFG_NODE_ID: 1
            KAFKA_CFG_PROCESS_ROLES: broker,controller
            KAFKA_CFG_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_CFG_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
            KAFKA_CFG_ADVERTISED_LISTENERS: PLAINTEXT://kafka.example.com:9092
            KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT
            # finding:
            KAFKA_CFG_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
  - bad: compose
    name: each node is a quorum of its own
    by-hand: which controllers have data is not in the file
    text: |
      services:
        kafka1:
          image: apache/kafka:4.1.0
          environment:
            CLUSTER_ID: q1Sh-9_ISia_zwGINzRvyQ
            KAFKA_NODE_ID: 1
            KAFKA_PROCESS_ROLES: broker,controller
            KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka1:9092
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            # finding:
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka1:9093
        kafka2:
          image: apache/kafka:4.1.0
          environment:
            CLUSTER_ID: q1Sh-9_ISia_zwGINzRvyQ
            KAFKA_NODE_ID: 2
            KAFKA_PROCESS_ROLES: broker,controller
            KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka2:9092
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            # finding:
            KAFKA_CONTROLLER_QUORUM_VOTERS: 2@kafka2:9093
  - bad: compose
    name: a controller that others seek on themselves
    by-hand: its address outside the project is not in the file
    text: |
      services:
        kafka1:
          image: apache/kafka:4.1.0
          environment:
            CLUSTER_ID: q1Sh-9_ISia_zwGINzRvyQ
            KAFKA_NODE_ID: 1
            KAFKA_PROCESS_ROLES: broker,controller
            KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
            # finding:
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka1:9092,CONTROLLER://localhost:9093
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka1:9093,2@kafka2:9093,3@kafka3:9093
        kafka2:
          image: apache/kafka:4.1.0
          environment:
            CLUSTER_ID: q1Sh-9_ISia_zwGINzRvyQ
            KAFKA_NODE_ID: 2
            KAFKA_PROCESS_ROLES: broker,controller
            KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka2:9092,CONTROLLER://kafka2:9093
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka1:9093,2@kafka2:9093,3@kafka3:9093
        kafka3:
          image: apache/kafka:4.1.0
          environment:
            CLUSTER_ID: q1Sh-9_ISia_zwGINzRvyQ
            KAFKA_NODE_ID: 3
            KAFKA_PROCESS_ROLES: broker,controller
            KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka3:9092,CONTROLLER://kafka3:9093
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka1:9093,2@kafka2:9093,3@kafka3:9093
  - bad: kubernetes
    name: the voter's Service lacks the port for controllers
    by-hand: the Service needs that port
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
                image: confluentinc/cp-kafka:7.6.1
                env:
                  - {name: CLUSTER_ID, value: q1Sh-9_ISia_zwGINzRvyQ}
                  - {name: KAFKA_NODE_ID, value: "1"}
                  - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
                  - {name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092,CONTROLLER://:9093"}
                  - {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://kafka-0.kafka:9092"}
                  - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
                  # finding:
                  - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "1@broker:9093"}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: broker}
      spec:
        selector: {app: kafka}
        ports: [{port: 9092}]
  - good: server.properties
    name: what another file completes has neither a node ID nor a data directory
    text: |
      process.roles=broker,controller
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      listeners=PLAINTEXT://:9092,CONTROLLER://:9093
      controller.listener.names=CONTROLLER
  - bad: compose
    name: a voter under a name that no container has
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.4
          environment:
            CLUSTER_ID: q1Sh-9_ISia_zwGINzRvyQ
            KAFKA_NODE_ID: 1
            KAFKA_PROCESS_ROLES: broker,controller
            # finding:
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@broker:9093
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
  - bad: compose
    name: the voters of two containers on localhost
    text: |
      services:
        kafka1:
          image: apache/kafka:4.1.1
          environment: &kafka
            KAFKA_PROCESS_ROLES: broker,controller
            KAFKA_NODE_ID: 1
            # finding:
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@localhost:9093,2@localhost:9094
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
        kafka2:
          image: apache/kafka:4.1.1
          environment:
            <<: *kafka
            KAFKA_NODE_ID: 2
            KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9094
  - bad: server.properties
    name: two voters behind one address
    by-hand: which controllers have data is not in the file
    text: |
      process.roles=broker,controller
      node.id=1
      # finding:
      controller.quorum.voters=1@c1:9093,2@c1:9093,3@c3:9093
      listeners=PLAINTEXT://:9092,CONTROLLER://:9093
      controller.listener.names=CONTROLLER
      log.dirs=/var/lib/kafka
  - good: compose
    name: each container is localhost to itself
    text: |
      services:
        kafka1:
          image: apache/kafka:4.1.1
          environment: &kafka
            KAFKA_PROCESS_ROLES: broker,controller
            KAFKA_NODE_ID: 1
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@localhost:9093,2@kafka2:9093
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
        kafka2:
          image: apache/kafka:4.1.1
          environment:
            <<: *kafka
            KAFKA_NODE_ID: 2
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka1:9093,2@localhost:9093
  - good: compose
    name: two containers with one ID are both there
    text: |
      services:
        kafka1: &kafka
          image: apache/kafka:4.1.1
          environment:
            KAFKA_PROCESS_ROLES: broker,controller
            KAFKA_NODE_ID: 1
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka1:9093
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
        kafka2: *kafka
  - good: compose
    name: a voter under a name that only this container resolves
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.4
          extra_hosts: ["broker:10.20.0.7"]
          environment:
            CLUSTER_ID: q1Sh-9_ISia_zwGINzRvyQ
            KAFKA_NODE_ID: 1
            KAFKA_PROCESS_ROLES: broker,controller
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@broker:9093
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
  - bad: server.properties
    name: a controller that is missing from the voters
    by-hand: which controllers have data is not in the file
    text: |
      process.roles=broker,controller
      # finding:
      node.id=4
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      listeners=PLAINTEXT://:9092,CONTROLLER://:9093
      controller.listener.names=CONTROLLER
  - bad: server.properties
    name: a broker that is listed as a voter
    by-hand: which controllers have data is not in the file
    text: |
      process.roles=broker
      # finding:
      node.id=1
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      listeners=PLAINTEXT://:9092
      controller.listener.names=CONTROLLER
  - bad: server.properties
    name: neither voters nor bootstrap servers are set
    by-hand: which controllers have data is not in the file
    text: |
      # finding:
      process.roles=broker,controller
      node.id=1
      listeners=PLAINTEXT://:9092,CONTROLLER://:9093
      controller.listener.names=CONTROLLER
  - bad: server.properties
    name: a voter that is not in the form id@host:port
    by-hand: which controllers have data is not in the file
    text: |
      process.roles=broker
      node.id=10
      # finding:
      controller.quorum.voters=c1:9093,c2:9093,c3:9093
      listeners=PLAINTEXT://:9092
      controller.listener.names=CONTROLLER
  - bad: server.properties
    name: the voter's port differs from the port of the controller listener
    by-hand: which controllers have data is not in the file
    text: |
      process.roles=broker,controller
      node.id=1
      # finding:
      controller.quorum.voters=1@c1:9094,2@c2:9094,3@c3:9094
      listeners=PLAINTEXT://:9092,CONTROLLER://:9093
      controller.listener.names=CONTROLLER
  - bad: server.properties
    name: a voter listed twice, so the quorum is smaller than it looks
    by-hand: which controllers have data is not in the file
    text: |
      process.roles=controller
      node.id=1
      # finding:
      controller.quorum.voters=1@c1:9093,1@c2:9093,3@c3:9093
      listeners=CONTROLLER://:9093
      controller.listener.names=CONTROLLER
  - bad: server.properties
    name: invalid voters in ZooKeeper mode, which Kafka still parses
    by-hand: which controllers have data is not in the file
    kafka-version: "3.9"
    text: |
      broker.id=1
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      # finding:
      controller.quorum.voters=c1:9093,c2:9093,c3:9093
  - bad: compose
    name: one node has another address for a voter
    text: |
      services:
        oak:
          image: &image apache/kafka:4.1.0
          environment: &kafka
            KAFKA_NODE_ID: 1
            KAFKA_PROCESS_ROLES: controller
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_LISTENERS: CONTROLLER://:9093
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@oak:9093,2@elm:9093,3@ash:9093
        elm:
          image: *image
          environment: {<<: *kafka, KAFKA_NODE_ID: 2}
        ash:
          image: *image
          environment:
            <<: *kafka
            KAFKA_NODE_ID: 3
            # finding:
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@oka:9093,2@elm:9093,3@ash:9093
  - good: server.properties
    name: the voter has a host name, and the listener binds all addresses
    text: |
      process.roles=broker,controller
      node.id=1
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      listeners=PLAINTEXT://0.0.0.0:9092,CONTROLLER://0.0.0.0:9093
      controller.listener.names=CONTROLLER
  - good: server.properties
    name: bootstrap servers instead of voters
    text: |
      process.roles=broker,controller
      node.id=1
      controller.quorum.bootstrap.servers=c1:9093,c2:9093,c3:9093
      listeners=PLAINTEXT://:9092,CONTROLLER://:9093
      controller.listener.names=CONTROLLER
  - undecided: server.properties
    text: |
      process.roles=broker,controller
      node.id=${ID}
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      listeners=PLAINTEXT://:9092,CONTROLLER://:9093
      controller.listener.names=CONTROLLER
