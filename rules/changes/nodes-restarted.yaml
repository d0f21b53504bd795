id: nodes-restarted
title: Change restarts nodes
impact: upkeep
severity: {production: low, test: low, development: low}
for: transition
check: changes.nodes.restarts
effect: restarts
possible: is_possible
references:
  - https://kafka.apache.org/documentation/#dynamicbrokerconfigs
why: Leaders move and clients reconnect. Partitions without another in-sync replica are offline meanwhile.
fix: Restart one node at a time, and wait until all replicas are in sync before the next.
problems:
  brokers:
    title: Change restarts several brokers
    message: Changing {field} restarts {count} {broker|brokers}.
    outcome: restarts {count} {broker|brokers}
  nodes:
    message: Changing {field} restarts {names}.
    outcome: restarts {names}
  machines-stopped:
    title: Change stops machines at the same time
    impact: outage
    severity: {production: high, test: medium, development: "off"}
    effect: stops-clients
    message: Changing {field} stops {names} at once.
    why: The provisioning tool does not wait for Kafka, so partitions are offline until the machines are back.
    outcome: stops the machines at once
    fix: Apply the change to one machine at a time, and wait until all replicas are in sync before the next.
ko:
  title: 변경으로 노드가 재시작됩니다
  why: 리더가 이동하고 클라이언트가 다시 연결합니다. 그동안 동기화된 다른 복제본이 없는 파티션은 오프라인이 됩니다.
  fix: 노드를 하나씩 재시작하고, 모든 복제본이 동기화된 뒤에 다음 노드로 넘어갑니다.
  problems:
    brokers:
      title: 변경으로 여러 브로커가 재시작됩니다
      message: "{field} 변경으로 브로커 {count}개가 재시작됩니다."
      outcome: 브로커 {count}개 재시작
    nodes:
      message: "{field} 변경으로 {names} 노드가 재시작됩니다."
      outcome: "{names} 재시작"
    machines-stopped:
      title: 변경으로 머신이 동시에 중지됩니다
      message: "{field} 변경으로 {names} 머신이 한꺼번에 중지됩니다."
      why: 프로비저닝 도구는 Kafka를 기다리지 않으므로 머신이 돌아올 때까지 파티션이 오프라인이 됩니다.
      outcome: 머신 동시 중지
      fix: 머신 한 대씩 변경을 적용하고, 모든 복제본이 동기화된 뒤에 다음 머신으로 넘어갑니다.
examples:
  - bad: kafka.yaml
    name: a read-only setting
    files:
      before/kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: orders}
        spec:
          kafka:
            replicas: 3
            listeners: [{name: tls, port: 9093, type: internal, tls: true}]
            config: {num.io.threads: 8}
            storage: {type: persistent-claim, size: 2Gi, class: fast}
      kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: orders}
        spec:
          kafka:
            replicas: 3
            listeners: [{name: tls, port: 9093, type: internal, tls: true}]
            # finding: brokers
            config: {num.io.threads: 8, auto.create.topics.enable: false}
            storage: {type: persistent-claim, size: 2Gi, class: fast}
  - bad: compose.yml
    name: a new image
    files:
      before/compose.yml: |
        services:
          kafka:
            image: apache/kafka:4.1.0
            volumes: ["kafka:/data"]
            environment: {KAFKA_LOG_DIRS: /data/logs, KAFKA_NODE_ID: 1}
        volumes: {kafka: }
      compose.yml: |
        services:
          kafka:
            # finding: nodes
            image: apache/kafka:4.1.1
            volumes: ["kafka:/data"]
            environment: {KAFKA_LOG_DIRS: /data/logs, KAFKA_NODE_ID: 1}
        volumes: {kafka: }
  - good: kafka.yaml
    name: a setting that the operator changes dynamically
    files:
      before/kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: orders}
        spec:
          kafka:
            replicas: 3
            listeners: [{name: tls, port: 9093, type: internal, tls: true}]
            config: {num.io.threads: 8}
            storage: {type: persistent-claim, size: 2Gi, class: fast}
      kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: orders}
        spec:
          kafka:
            replicas: 3
            listeners: [{name: tls, port: 9093, type: internal, tls: true}]
            config: {num.io.threads: 16}
            storage: {type: persistent-claim, size: 2Gi, class: fast}
  - good: compose.yml
    name: the same variables as a list
    files:
      before/compose.yml: |
        services:
          kafka:
            image: apache/kafka:4.1.0
            volumes: ["kafka:/data"]
            environment: {KAFKA_LOG_DIRS: /data/logs, KAFKA_NODE_ID: 1}
        volumes: {kafka: }
      compose.yml: |
        services:
          kafka:
            image: apache/kafka:4.1.0
            volumes: ["kafka:/data"]
            environment: [KAFKA_NODE_ID=1, "KAFKA_LOG_DIRS=${LOGS:-/data/logs}"]
        volumes: {kafka: }
  - good: server.properties
    name: the same retention in another unit
    files:
      before/server.properties: |
        node.id=1
        process.roles=broker
        listeners=PLAINTEXT://:9092
        log.dirs=/data/a,/data/b
        log.retention.hours=1
      server.properties: |
        node.id=1
        process.roles=broker
        listeners=PLAINTEXT://:9092
        log.dirs=/data/a,/data/b
        log.retention.minutes=60
  - bad: main.tf
    name: another instance type
    files:
      before/main.tf: |
        resource "aws_instance" "kafka" {
          count = 3
          instance_type = "m7i.large"
          user_data = <<-BOOT
            echo "zookeeper.connect=zk:2181" > /etc/kafka/server.properties
            kafka-server-start.sh /etc/kafka/server.properties
          BOOT
        }
      main.tf: |
        resource "aws_instance" "kafka" {
          count = 3
          # finding: machines-stopped
          instance_type = "m7i.xlarge"
          user_data = <<-BOOT
            echo "zookeeper.connect=zk:2181" > /etc/kafka/server.properties
            kafka-server-start.sh /etc/kafka/server.properties
          BOOT
        }
