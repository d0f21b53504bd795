id: log-dirs-in-tmp
title: Data is in a temporary directory
impact: data-loss
severity: {production: critical, test: high, development: low}
escalate:
  - when: directory.is_mounted
    severity: {production: high, test: low, development: off}
for: directory
require: "!directory.is_temporary"
message: '{directory.node.name}: data is in {directory.temporary_path}, {is_known(directory.storage_kind) && directory.storage_kind in ["container", "anonymous"] ? "and is lost when the container is removed" : "where the operating system can delete it"}'
references:
  - https://kafka.apache.org/documentation/#brokerconfigs_log.dirs
why: |
  The system deletes files in /tmp at a reboot or after some days without access. A broker that
  starts with an empty directory has lost its replicas, and in KRaft also its cluster ID and its
  votes.
fix:
  summary: Copy the data to a disk or volume of its own, and keep it there
  set:
    log.dirs: "{directory.kept_path}"
  service:
    volumes: "{directory.new_mount}"
  effect: restart
  unsafe: true
  note: |
    The new directory starts empty. Move one node at a time: stop it, copy its data there, and start it with
    the change.
examples:
  - bad: compose
    name: a temporary directory of the machine
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
          volumes:
            # finding:
            - /tmp/kafka:/var/lib/kafka/data
  - bad: server.properties
    by-hand: which disk there is, no file says
    text: |
      broker.id=0
      # finding:
      log.dirs=/tmp/kafka-logs
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
  - bad: server.properties
    name: Kafka defaults to /tmp/kafka-logs
    by-hand: which disk there is, no file says
    text: |
      # finding:
      broker.id=0
      listeners=PLAINTEXT://:9092
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
  - bad: compose
    name: apache/kafka drops the log.dirs of its own file if any variable is set
    text: |
      services:
        # finding:
        kafka:
          image: apache/kafka:4.1.1
          environment:
            KAFKA_PROCESS_ROLES: broker,controller
            KAFKA_NODE_ID: 1
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
            KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
  - bad: zoo.cfg
    by-hand: which disk there is, no file says
    text: |
      tickTime=2000
      # finding:
      dataDir=/tmp/zookeeper
      clientPort=2181
  - good: compose
    name: cp-kafka uses /var/lib/kafka/data by default
    text: |
      services:
        zk: {image: "zookeeper:3.9"}
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
  - good: server.properties
    name: log.dirs overrides log.dir
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      log.dir=/tmp/kafka-logs
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
  - undecided: server.properties
    text: |
      broker.id=0
      log.dirs=${DATA}
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
