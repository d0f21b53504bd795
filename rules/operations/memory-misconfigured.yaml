id: memory-misconfigured
title: Heap size or memory limit does not suit a broker
impact: outage
severity: {production: high, test: medium, development: low}
escalate:
  - when: broker.memory_problem.contains("needs more than") || broker.memory_problem.contains("cannot start")
    severity: {production: critical, test: critical, development: high}
    impact: broken
  - when: broker.memory_problem.contains("no memory is requested") || broker.memory_problem.contains("bursts")
    severity: {production: medium, test: low, development: off}
for: broker
when: broker.is_containerised || (size(broker.jvm_options) > 0 && is_known(broker.memory_problem))
require: broker.memory_problem == ""
message: "{broker.name}: {broker.memory_problem}"
references:
  - https://kafka.apache.org/documentation/#java
why: |
  Kafka serves reads from the page cache, which uses the memory that the heap leaves free, and Java
  needs several hundred MiB besides its heap. A container limit close to the heap size gets the
  broker killed for lack of memory. A very small heap causes constant garbage collection. Kubernetes
  keeps no memory free for pods that request none, and kills them before all others.
fix:
  summary: Give Java a heap of 4 to 6 GiB (1 GiB for a small load), and the container at least twice as much memory
  service:
    environment:
      KAFKA_HEAP_OPTS: "{broker.suitable_heap}"
    mem_limit: "{broker.suitable_memory_limit}"
  unset:
    - '{broker.memory_problem.contains("socket.request.max.bytes") ? "socket.request.max.bytes" : ""}'
  effect: restart
  note: The machine needs that much memory to spare.
examples:
  - bad: compose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            # finding:
            KAFKA_HEAP_OPTS: -Xmx256M -Xms256M
  - bad: server.properties
    name: threads for much load, and Kafka's default heap
    by-hand: the machine has to have the memory
    files:
      server.properties: |
        broker.id=0
        log.dirs=/var/lib/kafka
        zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
        num.io.threads=16
      kafka.service: |
        [Service]
        # finding:
        Environment="KAFKA_HEAP_OPTS=-Xms1g -Xmx1g"
        ExecStart=/opt/kafka/bin/kafka-server-start.sh /etc/kafka/server.properties
        Restart=on-failure
  - bad: server.properties
    name: Kafka's default heap on a machine of its own
    by-hand: the machine has to have the memory
    files:
      server.properties: |
        broker.id=0
        log.dirs=/var/lib/kafka
        zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      kafka.service: |
        [Service]
        # finding:
        Environment="KAFKA_HEAP_OPTS=-Xms1g -Xmx1g"
        ExecStart=/opt/kafka/bin/kafka-server-start.sh /etc/kafka/server.properties
        Restart=on-failure
  - bad: compose
    name: the default heap of 1 GiB with a limit of 1 GiB
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
          # finding:
          mem_limit: 1g
  - bad: compose
    name: a health check that starts Java beside the broker
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
          healthcheck: {test: "kafka-topics --bootstrap-server kafka:9092 --list"}
          # finding:
          mem_limit: 1500m
  - bad: compose
    name: a few requests fill the heap
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            # finding:
            KAFKA_SOCKET_REQUEST_MAX_BYTES: 524288000
  - bad: kubernetes
    text: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: kafka}
      spec:
        replicas: 3
        serviceName: kafka
        selector: {matchLabels: {app: kafka}}
        template:
          metadata: {labels: {app: kafka}}
          spec:
            containers:
              - name: kafka
                image: confluentinc/cp-kafka:7.9.0
                resources:
                  limits:
                    # finding:
                    memory: 1100Mi
                env:
                  - {name: KAFKA_ZOOKEEPER_CONNECT, value: "zk.example.com:2181"}
                  - {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://kafka:9092"}
  - bad: strimzi
    name: the heap is as large as the pod's memory
    by-hand: Strimzi has fields of its own for a pod's memory
    text: |
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaNodePool
      metadata: {name: brokers, labels: {strimzi.io/cluster: events}}
      spec:
        replicas: 3
        roles: [broker, controller]
        storage: {type: persistent-claim, size: 100Gi}
        # finding:
        resources: {limits: {memory: 4Gi}}
        jvmOptions: {-Xmx: 4g}
      ---
      apiVersion: kafka.strimzi.io/v1
      kind: Kafka
      metadata: {name: events}
      spec: {kafka: {version: 4.3.0, listeners: []}}
  - bad: strimzi
    name: no memory is requested
    by-hand: Strimzi has fields of its own for a pod's memory
    text: |
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaNodePool
      metadata: {name: brokers, labels: {strimzi.io/cluster: events}}
      # finding:
      spec:
        replicas: 3
        roles: [broker, controller]
        storage: {type: persistent-claim, size: 100Gi}
      ---
      apiVersion: kafka.strimzi.io/v1
      kind: Kafka
      metadata: {name: events}
      spec: {kafka: {version: 4.3.0, listeners: []}}
  - bad: server.properties
    name: the heap of a systemd unit
    by-hand: a unit has no service to change
    files:
      server.properties: |
        broker.id=0
        log.dirs=/var/lib/kafka
        zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      kafka.service: |
        [Service]
        # finding:
        Environment="KAFKA_HEAP_OPTS=-Xmx256m -Xms256m"
        ExecStart=/opt/kafka/bin/kafka-server-start.sh /etc/kafka/server.properties
  - bad: server.properties
    name: a systemd unit with less memory than the heap
    by-hand: a unit has no service to change
    files:
      server.properties: |
        broker.id=0
        log.dirs=/var/lib/kafka
        zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      kafka.service: |
        [Service]
        Environment="KAFKA_HEAP_OPTS=-Xmx6g -Xms6g"
        # finding:
        MemoryMax=4G
        ExecStart=/opt/kafka/bin/kafka-server-start.sh /etc/kafka/server.properties
  - good: compose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092", KAFKA_HEAP_OPTS: "-Xmx4G -Xms4G"}
          mem_limit: 10g
  - undecided: compose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092", KAFKA_HEAP_OPTS: "${HEAP}"}
  - bad: server.properties
    name: a unit that leaves the heap at the default of the start script
    by-hand: the unit needs an Environment line, and the machine the memory
    files:
      server.properties: |
        broker.id=0
        log.dirs=/var/lib/kafka
        zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      kafka.service: |
        [Service]
        # finding:
        ExecStart=/opt/kafka/bin/kafka-server-start.sh /etc/kafka/server.properties
  - good: server.properties
    name: a unit whose environment is elsewhere
    files:
      server.properties: |
        broker.id=0
        log.dirs=/var/lib/kafka
        zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      kafka.service: |
        [Service]
        EnvironmentFile=/etc/default/broker
        ExecStart=/opt/kafka/bin/kafka-server-start.sh /etc/kafka/server.properties
