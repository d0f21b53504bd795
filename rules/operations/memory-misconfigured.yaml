id: memory-misconfigured
title: Heap size or memory limit does not suit a broker
impact: outage
severity: {production: medium, test: low, development: low}
for: broker
when: >-
  broker.is_containerised || (size(broker.jvm_options) > 0 && is_known(broker.heap_bytes))
  || (is_known(broker.reserves_memory) && has(broker.reserves_memory) && !broker.reserves_memory)
check: operations.runtime.memory
references:
  - https://kafka.apache.org/documentation/#java
why: >-
  Java needs several hundred MiB besides its heap, and Kafka serves reads from the page cache. A
  broker that reaches its memory limit is killed.
fix:
  summary: Give the broker a heap of `{xmx}` and `{memory}` of memory
  service:
    environment:
      KAFKA_HEAP_OPTS: "{new_heap_options}"
    mem_limit: "{new_limit}"
  effect: restart
  unsafe: true
  note: >-
    The host needs that much free memory. A busy broker needs a heap of 4 to 6 GiB, and at least
    twice as much memory.
  platforms:
    strimzi:
      code: |
        # {cluster.lacks_node_pools ? "spec.kafka" : "spec of the KafkaNodePool"}
        resources:
          requests:
            memory: {memory}
          limits:
            memory: {memory}
        jvmOptions:
          -Xms: {xmx}
          -Xmx: {xmx}
    cp-helm-charts:
      code: |
        cp-kafka:
          heapOptions: -Xms{xmx} -Xmx{xmx}
          resources:
            limits:
              memory: {memory}
    bitnami-kafka <24:
      code: |
        heapOpts: -Xms{xmx} -Xmx{xmx}
        resources:
          limits:
            memory: {memory}
    bitnami-kafka:
      code: |
        controller:  # and broker
          heapOpts: -Xms{xmx} -Xmx{xmx}
          resources:
            limits:
              memory: {memory}
    vm:
      code: KAFKA_HEAP_OPTS="-Xms{xmx} -Xmx{xmx}"
problems:
  memory-not-requested:
    title: Broker pod requests no memory
    severity: {production: medium, test: low, development: off}
    pedantic: true
    message: No memory is requested for {broker.name} in resources.requests.
    why: Kubernetes reserves no memory for the pod, and evicts it first when the node runs out of memory.
  limit-too-small:
    title: Memory limit is too small to start Java
    impact: broken
    severity: {production: critical, test: critical, development: critical}
    message:
      - when: other != ""
        text: "{other} has a memory limit of only {limit}."
      - "{broker.name} {has|have} a memory limit of only {limit}."
    why: >-
      The process is killed before it starts. A number without a unit is in bytes, and in Kubernetes
      the unit m is a thousandth of a byte.
    fix:
      summary: Correct the unit of the memory limit, as in `{example}`
      effect: restart
      by-hand: Only the author knows which amount was meant.
      note: In Kubernetes, correct the unit of resources.requests.memory too.
  heap-exceeds-limit:
    title: Heap does not fit in the memory limit
    message: &heap-exceeds-limit-message >-
      {broker.name} {has|have} a heap of {heap} and a memory limit of only {limit}.
  limit-close-to-heap:
    title: Memory limit leaves too little room beside the heap
    pedantic: true
    message: *heap-exceeds-limit-message
  healthcheck-inherits-heap:
    title: Health check inherits the broker's heap size
    message: >-
      The health check of {broker.name} starts a second JVM with the broker's heap of {heap}, within
      a memory limit of {limit}.
    why: >-
      Kafka's tools also read KAFKA_HEAP_OPTS. If both JVMs together reach the memory limit, the
      broker is killed.
    fix:
      summary: >-
        Check the port with a TCP connection, or run the tool with `env KAFKA_HEAP_OPTS=-Xmx256m`
      effect: restart
      note: Both heaps together should take at most 80% of the memory limit.
  heap-below-cleaner-buffer:
    title: Heap cannot hold the log cleaner's buffer
    impact: broken
    severity: {production: critical, test: critical, development: high}
    message: >-
      {broker.name} {has|have} a heap of {heap}, and log.cleaner.dedupe.buffer.size takes {buffer}.
    why: Kafka allocates the buffer at startup, and exits with an OutOfMemoryError.
  heap-too-small:
    title: Heap is too small for a broker
    pedantic: true
    message: "{broker.name} {has|have} a heap of only {heap}."
    why: Under load, a small heap causes constant garbage collection or an OutOfMemoryError.
ko:
  title: 힙 크기나 메모리 제한이 브로커에 맞지 않습니다
  why: >-
    Java는 힙 외에도 수백 MiB가 필요하고 Kafka는 페이지 캐시로 읽기를 처리합니다. 메모리 제한에 도달한
    브로커는 강제 종료됩니다.
  fix:
    summary: 브로커에 힙 `{xmx}`, 메모리 `{memory}` 용량을 할당합니다
    note: 호스트에 그만큼의 여유 메모리가 있어야 합니다. 부하가 큰 브로커에는 4~6 GiB의 힙과 그 두 배 이상의 메모리가 필요합니다.
  problems:
    memory-not-requested:
      title: 브로커 파드에 메모리 요청이 없습니다
      message: "{broker.name}의 resources.requests에 메모리 요청이 없습니다."
      why: Kubernetes가 이 파드의 메모리를 예약하지 않으며, 노드의 메모리가 부족하면 가장 먼저 축출합니다.
    limit-too-small:
      title: 메모리 제한이 너무 작아 Java가 시작되지 않습니다
      message:
        - "{other}의 메모리 제한이 {limit}에 불과합니다."
        - "{broker.name}의 메모리 제한이 {limit}에 불과합니다."
      why: 프로세스가 시작되기 전에 강제 종료됩니다. 단위가 없는 숫자는 바이트이며, Kubernetes에서 단위 m은 1000분의 1바이트입니다.
      fix:
        summary: 메모리 제한의 단위를 `{example}` 형식으로 고칩니다
        note: Kubernetes에서는 resources.requests.memory의 단위도 고치십시오.
    heap-exceeds-limit:
      title: 힙이 메모리 제한에 들어가지 않습니다
      message: "{broker.name}의 힙은 {heap}인데 메모리 제한은 {limit}입니다."
    limit-close-to-heap:
      title: 메모리 제한에 힙 외의 여유가 부족합니다
      message: "{broker.name}의 힙은 {heap}인데 메모리 제한은 {limit}입니다."
    healthcheck-inherits-heap:
      title: 헬스 체크가 브로커의 힙 크기를 상속합니다
      message: "{broker.name}의 헬스 체크가 메모리 제한({limit}) 안에서 브로커와 같은 힙({heap})으로 JVM을 하나 더 시작합니다."
      why: Kafka 도구도 KAFKA_HEAP_OPTS를 읽습니다. 두 JVM의 메모리 합계가 제한에 도달하면 브로커가 강제 종료됩니다.
      fix:
        summary: TCP 연결로 포트를 확인하거나 `env KAFKA_HEAP_OPTS=-Xmx256m`으로 도구를 실행합니다
        note: 두 힙의 합계는 메모리 제한의 80% 이하여야 합니다.
    heap-below-cleaner-buffer:
      title: 힙에 로그 클리너 버퍼가 들어가지 않습니다
      message: >-
        {broker.name}의 힙은 {heap}인데 log.cleaner.dedupe.buffer.size가
        {buffer}입니다.
      why: Kafka가 시작할 때 이 버퍼를 할당하다가 OutOfMemoryError로 종료됩니다.
    heap-too-small:
      title: 브로커의 힙이 너무 작습니다
      message: "{broker.name}의 힙이 {heap}에 불과합니다."
      why: 부하가 걸리면 작은 힙 때문에 GC가 계속 실행되거나 OutOfMemoryError가 발생합니다.
examples:
  - bad: strimzi
    name: Java's unit in a Kubernetes quantity
    text: |
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaNodePool
      metadata: {name: brokers, labels: {strimzi.io/cluster: events}}
      spec:
        replicas: 3
        roles: [broker, controller]
        resources:
          # finding: limit-too-small
          limits: {memory: 8192m}
      ---
      apiVersion: kafka.strimzi.io/v1
      kind: Kafka
      metadata: {name: events}
      spec:
        kafka:
          listeners: [{name: tls, port: 9093, type: internal, tls: true}]
  - bad: compose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            # finding: heap-too-small
            KAFKA_HEAP_OPTS: -Xmx256M -Xms256M
  - bad: compose
    name: the default heap of 1 GiB with a limit of 1 GiB
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
          # finding: heap-exceeds-limit
          mem_limit: 1g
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
                    # finding: limit-close-to-heap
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
        # finding: heap-exceeds-limit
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
      # finding: memory-not-requested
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
        # finding: heap-too-small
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
        # finding: heap-exceeds-limit
        MemoryMax=4G
        ExecStart=/opt/kafka/bin/kafka-server-start.sh /etc/kafka/server.properties
  - good: compose
    environment: test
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
  - bad: compose
    name: a small heap and a small limit are separate problems
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          # finding: limit-close-to-heap
          mem_limit: 150m
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            # finding: heap-below-cleaner-buffer
            KAFKA_HEAP_OPTS: -Xmx128M
  - bad: compose
    name: a health check with the broker's heap
    environment: test
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092", KAFKA_HEAP_OPTS: "-Xmx4G -Xms4G"}
          mem_limit: 6g
          # finding: healthcheck-inherits-heap
          healthcheck: {test: "kafka-topics --bootstrap-server kafka:9092 --list"}
  - good: compose
    name: a health check with a small heap
    environment: test
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092", KAFKA_HEAP_OPTS: "-Xmx4G -Xms4G"}
          mem_limit: 6g
          healthcheck: {test: "env KAFKA_HEAP_OPTS=-Xmx256m kafka-topics --bootstrap-server kafka:9092 --list"}
  - bad: values.yaml
    name: a probe with the chart's heap of 75% of the limit
    files:
      Chart.yaml: |
        apiVersion: v2
        name: platform
        version: 1.0.0
        dependencies:
          - {name: kafka, version: 32.4.3, repository: "oci://registry-1.docker.io/bitnamicharts"}
      values.yaml: |
        kafka:
          controller:
            customReadinessProbe:
              exec:
                # finding: healthcheck-inherits-heap
                command: [kafka-topics.sh, --bootstrap-server, "localhost:9092", --list]
            resources: {limits: {memory: 8Gi}}
