id: quorum-too-small
title: The quorum has fewer than three voters
impact: outage
severity: {production: critical, test: medium, development: off}
escalate:
  - when: quorum.size == 2
    severity: {production: critical, test: high, development: off}
for: quorum
require: quorum.size >= 3
message: '{quorum.name} has {quorum.size} {quorum.kind == "zookeeper" ? "server" : "voter"}{quorum.size == 1 ? ": if it fails" : "s: if one fails"}, Kafka can neither elect leaders nor change topics'
guide: "4"
references:
  - https://kafka.apache.org/documentation/#kraft_deployment
  - https://zookeeper.apache.org/doc/r3.9.3/zookeeperAdmin.html#sc_zkMulitServerSetup
peers: [conduktor/KRAFT-004, strimzi/KafkaKRaftControllerNodeCount]
why: |
  A majority of the voters must agree on every leader election, topic change and configuration
  change. The majority of one is one and of two is two, so neither quorum survives the loss of a
  voter.
fix:
  summary: Run three voters (five in large clusters), each in a zone of its own
  stages:
    - >-
      {quorum.kind == "zookeeper" ? "" : "Look up kraft.version with `kafka-features.sh
      --bootstrap-server HOST:9092 describe`. If it is 0, upgrade Kafka to 4.1 or later, and run
      `kafka-features.sh --bootstrap-server HOST:9092 upgrade --feature kraft.version=1`. Then replace
      controller.quorum.voters by controller.quorum.bootstrap.servers on every node."}
    - >-
      {quorum.kind == "zookeeper" ? "" : "Format a new controller with `kafka-storage.sh format
      --cluster-id ID --no-initial-controllers --config FILE`, and start it. Wait until
      `kafka-metadata-quorum.sh --bootstrap-server HOST:9092 describe --replication` shows no lag for
      it."}
    - >-
      {quorum.kind == "zookeeper" ? "" : "Make it a voter with `kafka-metadata-quorum.sh
      --bootstrap-server HOST:9092 --command-config FILE add-controller`, where FILE is its own
      configuration. Then add the next controller in the same way."}
    - >-
      {quorum.kind == "zookeeper" && quorum.size == 1 ? "Add one new, empty server: list both servers
      on both, and restart the old one. The server with the data then becomes the leader." : ""}
    - >-
      {quorum.kind == "zookeeper" ? "Add the third server to the list on all three, and restart them
      one at a time, the leader last. Then put all three into zookeeper.connect of the brokers." : ""}
  note: >-
    Add voters one at a time: two empty ones would be a majority, and could elect a leader without your
    topics.
examples:
  - bad: server.properties
    text: |
      process.roles=broker,controller
      node.id=1
      # finding:
      controller.quorum.voters=1@kafka-1:9093
      listeners=PLAINTEXT://:9092,CONTROLLER://:9093
      controller.listener.names=CONTROLLER
  - bad: zoo.cfg
    name: ZooKeeper without server.N lines runs standalone
    text: |
      # finding:
      tickTime=2000
      dataDir=/var/lib/zookeeper
      clientPort=2181
  - bad: compose
    text: |
      services:
        # finding:
        zookeeper:
          image: confluentinc/cp-zookeeper:7.6.1
          environment: {ZOOKEEPER_CLIENT_PORT: 2181}
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zookeeper:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
  - bad: compose
    name: one ZooKeeper service is one server, whatever its image is
    text: |
      services:
        # finding:
        zookeeper:
          image: registry.example.com/platform/zookeeper:4.1
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zookeeper:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
  - good: server.properties
    name: one file lists all three voters
    text: |
      process.roles=broker,controller
      node.id=1
      controller.quorum.voters=1@kafka-1:9093,2@kafka-2:9093,3@kafka-3:9093
      listeners=PLAINTEXT://:9092,CONTROLLER://:9093
      controller.listener.names=CONTROLLER
  - bad: zoo.cfg
    name: observers do not vote
    text: |
      tickTime=2000
      dataDir=/var/lib/zookeeper
      clientPort=2181
      initLimit=5
      syncLimit=2
      # finding:
      server.1=zk1:2888:3888
      server.2=zk2:2888:3888
      server.3=zk3:2888:3888:observer
  - undecided: compose
    name: a variable may list the whole ensemble
    text: |
      services:
        zk:
          image: confluentinc/cp-zookeeper:7.9.0
          environment: {ZOOKEEPER_SERVER_ID: 1, ZOOKEEPER_CLIENT_PORT: 2181, ZOOKEEPER_SERVERS: "${SERVERS}"}
  - undecided: server.properties
    name: bootstrap servers are addresses, not voters
    text: |
      process.roles=broker
      node.id=1
      controller.quorum.bootstrap.servers=controllers.example.com:9093
      listeners=PLAINTEXT://:9092
      controller.listener.names=CONTROLLER
  - bad: snapshot.yaml
    name: the running quorum reports its own voters
    finds: [controller quorum]
    text: |
      brokers: [{id: 1, host: kafka-1}]
      quorum: {leader: 101, epoch: 1, high_watermark: 9, voters: [{id: 101, log_end_offset: 9, lag: 0}]}
  - undecided: compose
    name: the command works the list of servers out
    text: |
      services:
        zk:
          image: confluentinc/cp-zookeeper:7.9.0
          command: bash -c "ZOOKEEPER_SERVER_ID=1 ZOOKEEPER_SERVERS=`cat /run/servers` /etc/confluent/docker/run"
          environment: {ZOOKEEPER_CLIENT_PORT: 2181}
