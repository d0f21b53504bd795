id: advertised-listener-unusable
title: A broker advertises an address that clients cannot use
impact: broken
severity: {production: critical, test: critical, development: high}
escalate:
  - when: broker.advertised_problem.contains("when Swarm starts")
    severity: {production: high, test: medium, development: low}
  - when: broker.is_on_docker_machine
    severity: {production: low, test: low, development: low}
  - when: broker.redirects_known_clients
    severity: {production: high, test: high, development: medium}
  - when: broker.is_advertised_locally && broker.is_advertised_by_default
    severity: {production: low, test: off, development: off}
  - when: broker.is_advertised_locally
    severity: {production: high, test: medium, development: off}
for: broker
require: broker.advertised_problem == ""
message: "{broker.name}: {broker.advertised_problem}"
yields-to: [image-refuses-to-start, image-defaults-discarded]
references:
  - https://kafka.apache.org/documentation/#brokerconfigs_advertised.listeners
  - https://docs.confluent.io/platform/current/kafka/multi-node.html
  - https://docs.docker.com/engine/network/port-publishing/
peers: [conduktor/NET-003]
why: |
  Clients use the bootstrap address only to fetch the cluster's metadata. After that, they connect
  to the addresses that the brokers advertise. If an advertised address is localhost, or has the
  wrong port, the first connection succeeds and every request after it fails.
fix:
  summary: '{broker.advertised_problem.contains("docker.sock") ? "Advertise the name of the machine itself instead of _{HOSTNAME_COMMAND}, or mount the socket" : "Advertise a name and port of this broker that clients and other brokers can reach"}'
  set:
    advertised.listeners: "{broker.repaired_advertised_listeners}"
    listeners: "{broker.listeners_beside_repaired_advertised}"
    listener.security.protocol.map: "{broker.split_protocol_map}"
  service:
    ports:
      "{broker.split_port}": "{broker.port_of_host_listener}"
  effect: rolling-restart
  unsafe: true
  note: Clients in containers and clients outside Docker need separate listeners, each with its own port.
examples:
  - bad: swarm
    name: Swarm gives every new container another name
    text: |
      services:
        kafka:
          image: wurstmeister/kafka:2.13-2.8.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_LISTENERS: INSIDE://:9092,OUTSIDE://:9094
            # finding:
            KAFKA_ADVERTISED_LISTENERS: INSIDE://:9092,OUTSIDE://kafka.example.com:9094
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: INSIDE:PLAINTEXT,OUTSIDE:PLAINTEXT
            KAFKA_INTER_BROKER_LISTENER_NAME: INSIDE
          deploy: {placement: {constraints: [node.hostname == one]}}
  - bad: compose
    name: a command that asks a Docker out of reach
    by-hand: the name of the machine is not in the file
    text: |
      services:
        kafka:
          image: wurstmeister/kafka:2.13-2.8.1
          ports: ["9094:9094"]
          environment:
            # finding:
            HOSTNAME_COMMAND: "docker info | grep ^Name: | cut -d' ' -f 2"
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_LISTENERS: INSIDE://:9092,OUTSIDE://:9094
            KAFKA_ADVERTISED_LISTENERS: INSIDE://kafka:9092,OUTSIDE://_{HOSTNAME_COMMAND}:9094
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: INSIDE:PLAINTEXT,OUTSIDE:PLAINTEXT
            KAFKA_INTER_BROKER_LISTENER_NAME: INSIDE
  - bad: compose
    name: a program on another machine is sent to itself
    by-hand: other machines can then use the listener without a login
    files:
      compose.yml: |
        services:
          kafka:
            image: confluentinc/cp-kafka:7.6.1
            ports: ["9091:9091"]
            environment:
              KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
              # finding:
              KAFKA_ADVERTISED_LISTENERS: INSIDE://kafka:19091,OUTSIDE://${DOCKER_HOST_IP:-127.0.0.1}:9091
              KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: INSIDE:PLAINTEXT,OUTSIDE:PLAINTEXT
              KAFKA_INTER_BROKER_LISTENER_NAME: INSIDE
      shop/application.properties: |
        spring.kafka.bootstrap-servers=10.0.4.12:9091
  - bad: server.properties
    name: a program knows the machine by its address alone
    by-hand: other machines can then use the listener without a login
    files:
      server.properties: |
        broker.id=0
        # finding:
        listeners=PLAINTEXT://:9092
        zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      thingsboard.conf: |
        export TB_KAFKA_SERVERS=10.10.10.10:9092
  - bad: server.properties
    name: a name that clients in other domains do not resolve
    by-hand: other machines can then use the listener without a login
    files:
      server.properties: |
        broker.id=0
        listeners=PLAINTEXT://:9092
        # finding:
        advertised.listeners=PLAINTEXT://kafka1:9092
        zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      application.yml: |
        spring:
          kafka:
            bootstrap-servers:
              - kafka1.eu.example.com:9092
  - bad: server.properties
    name: a private address for clients outside
    by-hand: other machines can then use the listener without a login
    files:
      server.properties: |
        broker.id=0
        listeners=PLAINTEXT://:9092
        # finding:
        advertised.listeners=PLAINTEXT://172.31.4.7:9092
        zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      .env: |
        KAFKA_BROKERS=ec2-203-0-113-25.eu-west-1.compute.amazonaws.com:9092
  - good: server.properties
    name: clients that mean another cluster or listener
    files:
      server.properties: |
        broker.id=0
        listeners=PLAINTEXT://:9092
        advertised.listeners=PLAINTEXT://kafka1:9092
        zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      application.yml: |
        spring.kafka.bootstrap-servers: kafka.example.com:9092
      application-prod.yml: |
        spring.kafka.bootstrap-servers: kafka1.eu.example.com:9092
      worker.env: |
        KAFKA_BROKERS=kafka1.eu.example.com:9094
  - bad: compose
    name: the image advertises the port that Docker picks
    by-hand: nobody has chosen a port of the host
    environment: development
    text: |
      services:
        kafka:
          image: wurstmeister/kafka:2.13-2.8.1
          ports: ["9092"]
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            # finding:
            KAFKA_ADVERTISED_HOST_NAME: localhost
          volumes: ["/var/run/docker.sock:/var/run/docker.sock"]
  - bad: compose
    name: no certificate has the ID of a container
    by-hand: the name in the certificate is not in the file
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.0
          environment:
            KAFKA_NODE_ID: 1
            KAFKA_PROCESS_ROLES: broker
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_CONTROLLER_QUORUM_VOTERS: 9@controller.example.com:9093
            KAFKA_LISTENERS: SSL://:9092
            # finding:
            KAFKA_ADVERTISED_LISTENERS: SSL://:9092
            KAFKA_INTER_BROKER_LISTENER_NAME: SSL
            KAFKA_SSL_KEYSTORE_FILENAME: kafka.jks
            KAFKA_SSL_KEYSTORE_CREDENTIALS: password
            KAFKA_SSL_KEY_CREDENTIALS: password
  - bad: compose
    name: a name that no container has
    text: |
      services:
        broker:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            # finding:
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
  - bad: kubernetes
    name: a name that no Service has
    by-hand: the pod may be reached through another Service
    text: |
      apiVersion: v1
      kind: Service
      metadata: {name: kafka-service}
      spec: {selector: {app: kafka}, ports: [{port: 9092}]}
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: kafka}
      spec:
        serviceName: kafka-service
        selector: {matchLabels: {app: kafka}}
        template:
          metadata: {labels: {app: kafka}}
          spec:
            containers:
              - name: kafka
                image: confluentinc/cp-kafka:7.6.1
                env:
                  - {name: KAFKA_ZOOKEEPER_CONNECT, value: "zk.example.com:2181"}
                  # finding:
                  - {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://kafka-broker:9092"}
  - bad: compose
    name: the controller does not find the broker in its own container
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          ports: ["127.0.0.1:9093:9092"]
          environment:
            KAFKA_BROKER_ID: 1
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_LISTENERS: PLAINTEXT://0.0.0.0:9092
            # finding:
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://localhost:9093
  - bad: server.properties
    name: every listener on localhost
    by-hand: the name of the machine is not in the file
    text: |
      process.roles=broker,controller
      node.id=1
      controller.quorum.voters=1@localhost:9093
      controller.listener.names=CONTROLLER
      listeners=PLAINTEXT://:9092,CONTROLLER://:9093
      # finding:
      advertised.listeners=PLAINTEXT://localhost:9092,CONTROLLER://localhost:9093
  - bad: compose
    name: a registry that learns the address from ZooKeeper
    by-hand: no port is published for clients that would keep localhost
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:5.5.0
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            # finding:
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://localhost:9092
        registry:
          image: confluentinc/cp-schema-registry:5.5.0
          environment:
            SCHEMA_REGISTRY_HOST_NAME: registry
            SCHEMA_REGISTRY_KAFKASTORE_CONNECTION_URL: zk.example.com:2181
  - bad: server.properties
    name: a listener that is left out
    by-hand: its address is not in the file
    text: |
      process.roles=broker
      node.id=5
      controller.quorum.voters=1@c1.example.com:9093,2@c2.example.com:9093,3@c3.example.com:9093
      controller.listener.names=CONTROLLER
      listeners=PLAINTEXT://:9092,SSL://:9094
      # finding:
      advertised.listeners=PLAINTEXT://b5.example.com:9092
  - bad: server.properties
    name: a link-local address
    by-hand: the name of the machine is not in the file
    text: |
      process.roles=broker
      node.id=5
      controller.quorum.voters=1@c1.example.com:9093,2@c2.example.com:9093,3@c3.example.com:9093
      controller.listener.names=CONTROLLER
      listeners=PLAINTEXT://:9092
      # finding:
      advertised.listeners=PLAINTEXT://169.254.18.7:9092
  - bad: compose
    name: the Docker bridge, which has this address on every machine
    by-hand: the name of the machine is not in the file
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          ports: ["9092:9092"]
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            # finding:
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://172.17.0.1:9092
  - bad: server.properties
    name: the wildcard address
    text: |
      broker.id=1
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      # finding:
      listeners=PLAINTEXT://0.0.0.0:9092
  - bad: compose
    name: several brokers that advertise localhost to each other
    environment: development
    text: |
      services:
        kafka1:
          image: confluentinc/cp-kafka:7.6.1
          ports: ["19092:19092"]
          environment:
            KAFKA_BROKER_ID: 1
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            # finding:
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://localhost:19092
        kafka2:
          image: confluentinc/cp-kafka:7.6.1
          ports: ["29092:29092"]
          environment:
            KAFKA_BROKER_ID: 2
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            # finding:
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://localhost:29092
  - bad: compose
    name: another container is redirected to localhost
    environment: development
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          ports: ["9092:9092"]
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            # finding:
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://localhost:9092
        registry:
          image: confluentinc/cp-schema-registry:7.6.1
          environment: {SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS: "kafka:9092"}
  - bad: compose
    name: the advertised port is not the published one
    environment: development
    text: |
      services:
        kafka:
          image: bitnami/kafka:3.7.0
          ports:
            - "19092:9094"
          environment:
            KAFKA_CFG_NODE_ID: 1
            KAFKA_CFG_PROCESS_ROLES: broker,controller
            KAFKA_CFG_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
            KAFKA_CFG_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_CFG_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093,EXTERNAL://:9094
            # finding:
            KAFKA_CFG_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092,EXTERNAL://localhost:9094
            KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,EXTERNAL:PLAINTEXT
  - bad: compose
    name: Docker picks the published port
    environment: development
    by-hand: the port has to be published as 29092:29092
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          ports: ["29092"]
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            # finding:
            KAFKA_ADVERTISED_LISTENERS: INSIDE://kafka:9092,HOST://localhost:29092
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: INSIDE:PLAINTEXT,HOST:PLAINTEXT
            KAFKA_INTER_BROKER_LISTENER_NAME: INSIDE
  - bad: compose
    name: two ports after the host
    by-hand: nothing says which of the two ports is right
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            # finding:
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka.example.com:9092:9092
  - bad: compose
    name: the advertised port leads to the listener for containers
    environment: development
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          ports: ["19092:9092"]
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            # finding:
            KAFKA_ADVERTISED_LISTENERS: INSIDE://kafka:9092,HOST://localhost:19092
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: INSIDE:PLAINTEXT,HOST:PLAINTEXT
            KAFKA_INTER_BROKER_LISTENER_NAME: INSIDE
  - bad: compose
    name: the port of another listener
    by-hand: nothing says which of the two ports is right
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          ports: ["7092:7092"]
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_LISTENERS: INSIDE://:9092,HOST://:7092
            # finding:
            KAFKA_ADVERTISED_LISTENERS: INSIDE://kafka:9092,HOST://${HOST}:9092
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: INSIDE:PLAINTEXT,HOST:PLAINTEXT
            KAFKA_INTER_BROKER_LISTENER_NAME: INSIDE
  - bad: compose
    name: two brokers with the same address
    text: |
      services:
        kafka1:
          image: confluentinc/cp-kafka:7.6.1
          ports: ["19092:9092"]
          environment:
            KAFKA_BROKER_ID: 1
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            # finding:
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka.example.com:9092
        kafka2:
          image: confluentinc/cp-kafka:7.6.1
          ports: ["29092:9092"]
          environment:
            KAFKA_BROKER_ID: 2
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            # finding:
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka.example.com:9092
  - bad: compose
    name: a copied service that advertises the port of the first
    environment: development
    text: |
      services:
        kafka1:
          image: confluentinc/cp-kafka:7.6.1
          ports: ["19092:19092"]
          environment:
            KAFKA_BROKER_ID: 1
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka1:9092,HOST://localhost:19092
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,HOST:PLAINTEXT
        kafka2:
          image: confluentinc/cp-kafka:7.6.1
          ports: ["19093:19092"]
          environment:
            KAFKA_BROKER_ID: 2
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            # finding:
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka2:9092,HOST://localhost:19092
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,HOST:PLAINTEXT
  - bad: compose
    name: the client listener of several brokers is on localhost
    by-hand: the name of the machine is not in the file
    text: |
      services:
        kafka1:
          image: confluentinc/cp-kafka:7.6.1
          ports: ["19092:9092"]
          environment:
            KAFKA_BROKER_ID: 1
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_LISTENERS: INTERNAL://:29092,CLIENTS://:9092
            # finding:
            KAFKA_ADVERTISED_LISTENERS: INTERNAL://kafka1:29092,CLIENTS://localhost:19092
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: INTERNAL:PLAINTEXT,CLIENTS:PLAINTEXT
            KAFKA_INTER_BROKER_LISTENER_NAME: INTERNAL
        kafka2:
          image: confluentinc/cp-kafka:7.6.1
          ports: ["29092:9092"]
          environment:
            KAFKA_BROKER_ID: 2
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_LISTENERS: INTERNAL://:29092,CLIENTS://:9092
            # finding:
            KAFKA_ADVERTISED_LISTENERS: INTERNAL://kafka2:29092,CLIENTS://localhost:29092
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: INTERNAL:PLAINTEXT,CLIENTS:PLAINTEXT
            KAFKA_INTER_BROKER_LISTENER_NAME: INTERNAL
  - bad: server.properties
    name: a broker on the machine that containers look for there
    by-hand: the name of the machine is not in the file
    files:
      server.properties: |
        process.roles=broker,controller
        node.id=1
        controller.quorum.voters=1@localhost:9093
        controller.listener.names=CONTROLLER
        listeners=PLAINTEXT://:9092,CONTROLLER://:9093
        # finding:
        advertised.listeners=PLAINTEXT://localhost:9092
      compose.yml: |
        services:
          ui:
            image: provectuslabs/kafka-ui:v0.7.2
            environment: {KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS: "host.docker.internal:9092"}
    environment: development
  - good: compose
    name: separate listeners for containers and for the host
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          ports: ["127.0.0.1:29092:29092"]
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092,PLAINTEXT_HOST://localhost:29092
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT
  - good: compose
    name: localhost is enough for development
    environment: development
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          ports: ["127.0.0.1:9092:9092"]
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://localhost:9092
  - bad: compose
    name: clients elsewhere need another address than the default
    by-hand: the address of the machine is not in the file
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          ports: ["9092:9092"]
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            # finding:
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://${DOCKER_HOST_IP:-127.0.0.1}:9092
  - good: compose
    name: brokers in the host's network reach each other on localhost
    environment: development
    text: |
      services:
        kafka1:
          image: confluentinc/cp-kafka:7.6.1
          network_mode: host
          environment:
            KAFKA_BROKER_ID: 1
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://localhost:19092
        kafka2:
          image: confluentinc/cp-kafka:7.6.1
          network_mode: host
          environment:
            KAFKA_BROKER_ID: 2
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://localhost:29092
  - bad: server.properties
    name: one broker has the name that its machine was given at first
    by-hand: which name it has in the domain of the others is not in the files
    files:
      kafka-1/server.properties: |
        broker.id=1
        zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
        listeners=PLAINTEXT://:9092
        advertised.listeners=PLAINTEXT://kafka-1.example.com:9092
      kafka-2/server.properties: |
        broker.id=2
        zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
        listeners=PLAINTEXT://:9092
        advertised.listeners=PLAINTEXT://kafka-2.example.com:9092
      kafka-3/server.properties: |
        broker.id=3
        zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
        listeners=PLAINTEXT://:9092
        # finding:
        advertised.listeners=PLAINTEXT://kafka-3.localdomain:9092
  - good: server.properties
    name: without a host, the machine's name is advertised
    text: |
      broker.id=1
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=PLAINTEXT://:9092
  - good: controller.properties
    name: clients do not connect to controllers
    text: |
      process.roles=controller
      node.id=1
      controller.quorum.bootstrap.servers=localhost:9093
      controller.listener.names=CONTROLLER
      listeners=CONTROLLER://:9093
      advertised.listeners=CONTROLLER://localhost:9093
  - undecided: server.properties
    text: |
      broker.id=1
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=PLAINTEXT://:9092
      advertised.listeners=PLAINTEXT://${HOST}:9092
