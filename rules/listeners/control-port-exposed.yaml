id: control-port-exposed
title: An administrative port is reachable from other machines
impact: exposure
severity: {production: critical, test: high, development: medium}
escalate:
  - when: port.is_secured
    severity: {production: medium, test: low, development: off}
  - when: port.admin_interface == "the Schema Registry's API"
    severity: {production: high, test: medium, development: low}
for: port
when: port.admin_interface != ""
require: "!port.is_reachable_from_network"
message: '{port.service}: other machines can reach {port.admin_interface} ({port.published_as}){is_known(port.is_secured) && !port.is_secured ? ", which requires no login by default" : ""}'
references:
  - https://zookeeper.apache.org/doc/r3.9.3/zookeeperAdmin.html#sc_authOptions
  - https://docs.confluent.io/platform/current/security/authentication/http-basic-auth/overview.html
  - https://docs.docker.com/engine/network/port-publishing/
why: |
  Any machine that reaches a console such as Kafka UI can read, change and delete topics with its
  permissions. Kafka Connect runs any connector that it is sent, and changes in ZooKeeper or on a
  controller bypass the brokers' ACLs. None of them requires a login by default.
fix:
  summary: "{port.address_to_bind == '' ? 'Allow the port only for the servers that need it, with a firewall, or publish it on a private address of the host' : 'Publish the port on 127.0.0.1, so that only this machine can use it'}"
  service:
    ports:
      "{port.published}": "{cluster.platform == 'compose' ? port.address_to_bind : ''}"
  effect: restart
  unsafe: true
  note: Containers in the same network do not need a published port.
examples:
  - bad: compose
    name: a console alone, whose brokers are described elsewhere
    by-hand: it may serve people on other machines
    text: |
      services:
        kafka-ui:
          image: kafbat/kafka-ui:v1.3.0
          # finding:
          ports: ["8080:8080"]
          environment: {KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS: "kafka-1.example.net:9092"}
  - bad: compose
    name: ZooKeeper beside its only broker
    text: |
      services:
        zookeeper:
          image: confluentinc/cp-zookeeper:7.6.1
          ports:
            # finding:
            - 2181:2181
          environment: {ZOOKEEPER_CLIENT_PORT: 2181}
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
  - bad: compose
    name: ZooKeeper in the broker's own container
    text: |
      services:
        kafka:
          image: spotify/kafka
          ports:
            # finding:
            - 2181:2181
            - 9092:9092
          environment: {ADVERTISED_HOST: kafka, ADVERTISED_PORT: 9092}
  - bad: compose
    name: ZooKeeper on another port
    by-hand: its brokers are on other machines
    text: |
      services:
        zookeeper:
          image: confluentinc/cp-zookeeper:7.6.1
          ports:
            # finding:
            - "2181:32181"
          environment: {ZOOKEEPER_CLIENT_PORT: 32181}
  - bad: compose
    name: ensemble and controller ports
    by-hand: servers on other machines connect to them
    text: |
      services:
        zk1:
          image: zookeeper:3.9
          ports:
            # finding:
            - "2888:2888"
          environment: {ZOO_MY_ID: 1, ZOO_SERVERS: "server.1=zk1:2888:3888;2181 server.2=zk2.example.com:2888:3888;2181 server.3=zk3.example.com:2888:3888;2181"}
        controller:
          image: apache/kafka:4.1.0
          ports:
            # finding:
            - "9093:9093"
          environment:
            KAFKA_PROCESS_ROLES: controller
            KAFKA_NODE_ID: 1
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@controller:9093
            KAFKA_LISTENERS: CONTROLLER://:9093
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_LOG_DIRS: /var/lib/kafka/data
  - bad: compose
    name: services beside the brokers
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
        connect:
          image: confluentinc/cp-kafka-connect:7.6.1
          ports:
            # finding:
            - "8083:8083"
            - "9404:9404"
          environment: {CONNECT_BOOTSTRAP_SERVERS: "kafka:9092"}
        ui:
          image: provectuslabs/kafka-ui:v0.7.2
          ports:
            # finding:
            - "80:8080"
          environment: {KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS: "kafka:9092"}
  - good: compose
    name: with a login
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
        ui:
          image: provectuslabs/kafka-ui:v0.7.2
          ports: ["8080:8080"]
          environment: {KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS: "kafka:9092", AUTH_TYPE: LOGIN_FORM}
        registry:
          image: confluentinc/cp-schema-registry:7.6.1
          ports: ["8081:8081"]
          environment: {SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS: "kafka:9092", SCHEMA_REGISTRY_AUTHENTICATION_METHOD: BASIC}
  - good: compose
    name: on loopback
    text: |
      services:
        zookeeper:
          image: zookeeper:3.9
          ports: ["127.0.0.1:2181:2181"]
  - good: compose
    name: the same port numbers with another purpose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          ports: ["9093:9093", "8081:8081"]
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092,EXTERNAL://kafka.example.com:9093
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,EXTERNAL:PLAINTEXT
  - undecided: compose
    name: the configuration file is not available
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
        ui:
          image: tchiotludo/akhq:0.25.1
          ports: ["8080:8080"]
          volumes: ["./application.yml:/app/application.yml"]
