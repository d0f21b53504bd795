id: image-refuses-to-start
title: The container exits before Kafka starts
impact: broken
severity: {production: critical, test: critical, development: critical}
for: node
when: node.is_containerised && !(node.follows_latest && node.is_past_zookeeper)
require: node.image_problem == ""
message: "{node.name} does not {node.image_problem.startsWith('without KAFKA_ADVERTISED_PORT') ? 'restart' : 'start'}: {node.is_past_zookeeper ? 'its image runs Kafka 4, which has no ZooKeeper mode, and ' : ''}{node.image_problem}"
references:
  - https://docs.confluent.io/platform/current/installation/docker/config-reference.html
  - https://github.com/apache/kafka/tree/trunk/docker
  - https://github.com/bitnami/containers/tree/main/bitnami/kafka
why: |
  The image's start script checks the environment variables and exits if one is missing or
  contradicts another. The container restarts again and again, and Kafka never runs.
fix:
  summary: '{node.is_past_zookeeper ? "Use " + node.image_with_zookeeper + ", the last release with ZooKeeper mode" : node.image_problem.contains("must not be set") ? "Remove the variables that the image refuses" : node.image_problem.contains("is not set") ? "Set the variables that the image requires" : node.image_problem.contains("is not in KAFKA_CFG_LISTENERS") ? "Add this listener to KAFKA_CFG_LISTENERS, on a port of its own that controller.quorum.voters names" : "Correct what the start script refuses"}'
  set:
    node.id: "{node.missing_node_id}"
    controller.listener.names: "{node.missing_controller_names}"
    controller.quorum.voters: '{environment == "production" ? "" : node.repaired_voters}'
    listeners: "{node.repaired_listeners}"
    listener.security.protocol.map: "{node.repaired_protocol_map}"
    zookeeper.connect: "{node.reachable_zookeeper}"
  service:
    image: '{node.is_past_zookeeper ? node.image_with_zookeeper : ""}'
    environment:
      ALLOW_PLAINTEXT_LISTENER: '{environment != "production" && node.image_problem.contains("ALLOW_PLAINTEXT_LISTENER") ? "yes" : ""}'
      ALLOW_ANONYMOUS_LOGIN: '{environment != "production" && node.image_problem.contains("ALLOW_ANONYMOUS_LOGIN") ? "yes" : ""}'
      ZOOKEEPER_SASL_ENABLED: '{node.image_problem.contains("ZOOKEEPER_SASL_ENABLED") ? "false" : ""}'
  effect: restart
  note: The container's log names the same variable.
examples:
  - bad: compose
    name: a release of Kafka 4
    environment: development
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:8.0.0
          environment:
            # finding:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
  - bad: compose
    name: an image that asks Docker for its port
    by-hand: the values have to be chosen
    environment: development
    text: |
      services:
        kafka:
          image: wurstmeister/kafka:2.12-2.5.0
          ports: ["9092:9092"]
          environment:
            KAFKA_ADVERTISED_HOST_NAME: 10.0.0.5
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
          # finding:
          volumes: ["/var/run/docker.sock:/var/run/docker.sock"]
  - bad: compose
    name: options without their dash
    by-hand: the values have to be chosen
    environment: development
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            # finding:
            KAFKA_HEAP_OPTS: Xmx2g
  - bad: compose
    name: advertised listeners on a controller
    by-hand: the values have to be chosen
    text: |
      services:
        controller:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            CLUSTER_ID: q1Sh-9_ISia_zwGINzRvyQ
            KAFKA_NODE_ID: 1
            KAFKA_PROCESS_ROLES: controller
            KAFKA_LISTENERS: CONTROLLER://:9093
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@controller:9093
            # finding:
            KAFKA_ADVERTISED_LISTENERS: CONTROLLER://controller:9093
  - bad: compose
    name: a missing variable
    by-hand: the values have to be chosen
    text: |
      services:
        # finding:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_BROKER_ID: 1
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
  - bad: compose
    name: a heap that starts larger than it may become
    by-hand: the values have to be chosen
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            # finding:
            KAFKA_HEAP_OPTS: -Xms2g -Xmx1024m
  - bad: compose
    name: a limit of the heap that another variable sets
    by-hand: it belongs in KAFKA_HEAP_OPTS
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            # finding:
            KAFKA_OPTS: -Xmx512m
  - bad: compose
    name: the image checks listener names, not protocols
    by-hand: the values have to be chosen
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.0
          environment:
            KAFKA_NODE_ID: 4
            KAFKA_PROCESS_ROLES: broker
            # finding:
            KAFKA_ADVERTISED_LISTENERS: SASL_PLAINTEXT://kafka:9092
            KAFKA_INTER_BROKER_LISTENER_NAME: SASL_PLAINTEXT
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@c1:9093,2@c2:9093,3@c3:9093
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: SASL_PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT
            KAFKA_LOG_DIRS: /var/lib/kafka/data
  - bad: compose
    name: the bitnami/kafka image requires its own form of the name
    text: |
      services:
        kafka:
          image: bitnami/kafka:3.7.0
          environment:
            # finding:
            KAFKA_CFG_PROCESS_ROLES: broker,controller
            KAFKA_CFG_NODE_ID: 1
            KAFKA_CFG_LISTENERS: PLAINTEXT://:9092,CONTROLLER://localhost:9093
            KAFKA_CFG_CONTROLLER_QUORUM_VOTERS: 1@localhost:9093
            KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT
  - bad: compose
    name: a file that the start script replaces
    by-hand: its settings have to become variables
    text: |
      services:
        kafka:
          image: wurstmeister/kafka:2.13-2.8.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_HOST_NAME: kafka.example.com
          volumes:
            # finding:
            - ./server.properties:/opt/kafka/config/server.properties
  - bad: compose
    name: a file that the image writes, mounted read-only
    by-hand: the image takes the file from another folder
    text: |
      services:
        kafka:
          image: apache/kafka:4.0.0
          environment:
            KAFKA_NODE_ID: 1
          volumes:
            # finding:
            - ./server.properties:/opt/kafka/config/server.properties:ro
  - bad: compose
    name: the id of a ZooKeeper server, written where the server does not look for it
    by-hand: the data lies in one of the folders
    files:
      compose.yml: |
        services:
          zookeeper:
            image: zookeeper:3.9.3
            environment:
              ZOO_MY_ID: 1
            volumes: ["./zoo.cfg:/conf/zoo.cfg"]
      zoo.cfg: |
        # finding:
        dataDir=/var/lib/zookeeper
        clientPort=2181
        initLimit=10
        syncLimit=5
        server.1=zookeeper:2888:3888
        server.2=zk2.example.com:2888:3888
        server.3=zk3.example.com:2888:3888
  - bad: compose
    name: servers in the format of a later ZooKeeper
    by-hand: a newer image reads them too
    text: |
      services:
        zookeeper:
          image: zookeeper:3.4.14
          environment:
            ZOO_MY_ID: 1
            # finding:
            ZOO_SERVERS: server.1=zookeeper:2888:3888;2181 server.2=zk2.example.com:2888:3888;2181
  - bad: compose
    name: a truststore that is not mounted
    by-hand: the file is not here
    text: |
      services:
        kafka:
          image: bitnami/kafka:3.1.0
          environment:
            KAFKA_CFG_ZOOKEEPER_CONNECT: zk.example.com:2181
            ALLOW_PLAINTEXT_LISTENER: "yes"
            # finding:
            KAFKA_ZOOKEEPER_PROTOCOL: SSL
  - bad: compose
    name: a keystore outside the only folder where the image looks
    by-hand: the file has to be mounted in that folder
    text: |
      services:
        kafka:
          image: bitnami/kafka:3.9
          environment:
            KAFKA_CFG_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_CFG_LISTENERS: SSL://:9093
            KAFKA_CFG_ADVERTISED_LISTENERS: SSL://kafka.example.com:9093
            KAFKA_CFG_INTER_BROKER_LISTENER_NAME: SSL
            # finding:
            KAFKA_CFG_SSL_KEYSTORE_LOCATION: /srv/tls/keystore.jks
          volumes:
            - kafka:/bitnami/kafka
            - ./tls:/srv/tls
      volumes:
        kafka: {}
  - bad: compose
    name: an early build that is not told which file is the truststore
    by-hand: the name of the file has to be chosen
    text: |
      services:
        kafka:
          image: bitnami/kafka:3.2.0
          environment:
            KAFKA_CFG_ZOOKEEPER_CONNECT: zk.example.com:2281
            ALLOW_PLAINTEXT_LISTENER: "yes"
            # finding:
            KAFKA_ZOOKEEPER_PROTOCOL: SSL
          volumes:
            - ./tls:/opt/bitnami/kafka/config/certs
  - bad: compose
    name: a file system that the image cannot write to
    by-hand: it needs a volume for its configuration, or a file system that it can write to
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          # finding:
          read_only: true
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
  - bad: compose
    name: a folder that the image writes to, mounted read-only
    by-hand: the folder has more than the image needs
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
          volumes:
            # finding:
            - ./config:/etc/kafka:ro
  - bad: compose
    name: a password where the image wants the name of a file
    by-hand: the password has to move into a file
    files:
      compose.yml: |
        services:
          kafka:
            image: confluentinc/cp-kafka:7.6.1
            volumes: ["./secrets:/etc/kafka/secrets"]
            environment:
              KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
              KAFKA_ADVERTISED_LISTENERS: SSL://kafka:9092
              KAFKA_SECURITY_INTER_BROKER_PROTOCOL: SSL
              KAFKA_SSL_KEYSTORE_FILENAME: kafka.p12
              KAFKA_SSL_KEYSTORE_CREDENTIALS: password.txt
              # finding:
              KAFKA_SSL_KEY_CREDENTIALS: Yz3d8
      secrets/kafka.p12: ""
      secrets/password.txt: Yz3d8
  - bad: compose
    name: the image's check of ZooKeeper wants a login that nobody configured
    files:
      compose.yml: |
        services:
          kafka:
            image: confluentinc/cp-kafka:7.6.1
            volumes: ["./jaas.conf:/etc/kafka/jaas.conf"]
            environment:
              KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
              KAFKA_ADVERTISED_LISTENERS: SASL_PLAINTEXT://kafka:9092
              KAFKA_SECURITY_INTER_BROKER_PROTOCOL: SASL_PLAINTEXT
              KAFKA_SASL_ENABLED_MECHANISMS: PLAIN
              KAFKA_SASL_MECHANISM_INTER_BROKER_PROTOCOL: PLAIN
              # finding:
              KAFKA_OPTS: -Djava.security.auth.login.config=/etc/kafka/jaas.conf
      jaas.conf: |
        KafkaServer {
          org.apache.kafka.common.security.plain.PlainLoginModule required
          username="broker" password="Yz3d8" user_broker="Yz3d8";
        };
  - good: compose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_BROKER_ID: 1
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
  - good: compose
    name: a custom script may set the missing variable
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          command: bash -c "source /run/secrets/kafka.env && /etc/confluent/docker/run"
          environment:
            KAFKA_BROKER_ID: 1
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
  - good: compose
    name: the check does not apply to other listener names
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_BROKER_ID: 1
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: CLIENTS://kafka:9092
            KAFKA_INTER_BROKER_LISTENER_NAME: CLIENTS
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CLIENTS:SASL_PLAINTEXT
