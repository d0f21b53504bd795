id: inter-broker-listener-invalid
title: Inter-broker listener is invalid
impact: broken
severity: {production: critical, test: critical, development: critical}
for: node
when: node.software == "kafka"
check: listeners.startup.inter_broker_config
yields-to: [image-refuses-to-start]
references:
  - https://kafka.apache.org/documentation/#brokerconfigs_inter.broker.listener.name
  - https://kafka.apache.org/documentation/#brokerconfigs_security.inter.broker.protocol
why: >-
  Brokers replicate through the inter-broker listener. Kafka exits at startup unless its settings
  select exactly one advertised listener with a security protocol.
fix:
  summary: >-
    Set `inter.broker.listener.name` to a broker listener that is advertised and has a security
    protocol
  short: Set {assignment}
  set:
    inter.broker.listener.name: "{new_name}"
    advertised.listeners: "{new_advertised}"
  unset:
    - '{node.is_broker ? "" : "inter.broker.listener.name"}'
  effect: restart
  note:
    - when: "!node.is_broker"
      text: On a dedicated controller, remove the setting instead.
problems:
  name-and-protocol:
    title: Inter-broker listener is selected twice
    message: >-
      Kafka cannot start on {node.name} because inter.broker.listener.name and
      security.inter.broker.protocol are both set.
    fix:
      summary: Remove `security.inter.broker.protocol`
      unset:
        - security.inter.broker.protocol
      effect: restart
  name-missing:
    title: Default inter-broker listener does not exist
    message: >-
      Kafka cannot start on {node.name} because inter.broker.listener.name defaults to {name}, which
      is not in {key}.
  name-empty:
    title: Inter-broker listener name is empty
    message: Kafka cannot start on {node.name} because inter.broker.listener.name is empty.
  not-advertised:
    title: Inter-broker listener is not advertised
    message: Kafka cannot start on {node.name} because inter-broker listener {name} is not in {key}.
  controller-listener:
    title: Inter-broker listener is a controller listener
    message: >-
      Kafka cannot start on {node.name} because inter.broker.listener.name is {name}, which is a
      controller listener.
  protocol-missing:
    title: Inter-broker listener has no security protocol
    message: >-
      Kafka cannot start on {node.name} because inter.broker.listener.name is {name}, which has no
      security protocol.
  protocol-mismatch:
    title: Brokers connect to each other with the wrong protocol
    about-files: true
    message: >-
      Brokers use the protocol {name} for listener {name} on {node.name}, but
      listener.security.protocol.map maps it to {protocol}.
    why: >-
      Without inter.broker.listener.name, brokers use security.inter.broker.protocol as both the
      listener name and the protocol. The handshake fails, and no partition is replicated.
    fix:
      summary: Select the listener with `inter.broker.listener.name={name}`, not by its protocol
      set:
        inter.broker.listener.name: "{name}"
      unset:
        - '{is_set(node["security.inter.broker.protocol"]) ? "security.inter.broker.protocol" : ""}'
      effect: restart
  peer-listener-missing:
    title: Broker lacks the listener that another one uses
    about-files: true
    message: "{source} replicates through listener {item}, which is missing on {target}."
    why: These brokers cannot replicate from each other, so writes with acks=all can fail.
    fix:
      summary: Give all brokers listener {item} first, then the same `inter.broker.listener.name`
      effect: restart
  peer-protocol-differs:
    title: Nodes use different protocols for a listener
    about-files: true
    message: Listener {item} uses {protocol} on {node.name}, but {expected} on {peer}.
    why: A node connects to its peers with its own protocol for the listener, so every handshake fails.
    fix:
      summary: >-
        Give listener {item} the same protocol in `listener.security.protocol.map` on all nodes
      effect: restart
      note: To change the protocol of a running cluster, add a second listener to all nodes first.
ko:
  title: 브로커 간 리스너가 올바르지 않습니다
  why: 브로커는 브로커 간 리스너로 복제합니다. 보안 프로토콜이 있는 광고된 리스너 하나가 정확히 지정되지 않으면 Kafka가 시작 중에 종료됩니다.
  fix:
    summary: "`inter.broker.listener.name`을 보안 프로토콜이 있고 광고되는 브로커 리스너로 설정합니다"
    short: "{assignment} 설정을 적용합니다"
    note:
      - 전용 컨트롤러에서는 대신 이 설정을 제거합니다.
  problems:
    name-and-protocol:
      title: 브로커 간 리스너가 이중으로 지정되었습니다
      message: >-
        inter.broker.listener.name과 security.inter.broker.protocol이 모두 설정되어
        {node.name}에서 Kafka가 시작되지 않습니다.
      fix: "`security.inter.broker.protocol`을 제거합니다"
    name-missing:
      title: 기본 브로커 간 리스너가 없습니다
      message: inter.broker.listener.name의 기본값({name})이 {key}에 없어 {node.name}에서 Kafka가 시작되지 않습니다.
    name-empty:
      title: 브로커 간 리스너 이름이 비어 있습니다
      message: inter.broker.listener.name이 비어 있어 {node.name}에서 Kafka가 시작되지 않습니다.
    not-advertised:
      title: 브로커 간 리스너가 광고되지 않습니다
      message: 브로커 간 리스너({name})가 {key}에 없어 {node.name}에서 Kafka가 시작되지 않습니다.
    controller-listener:
      title: 브로커 간 리스너가 컨트롤러 리스너입니다
      message: inter.broker.listener.name의 값({name})이 컨트롤러 리스너여서 {node.name}에서 Kafka가 시작되지 않습니다.
    protocol-missing:
      title: 브로커 간 리스너에 보안 프로토콜이 없습니다
      message: inter.broker.listener.name의 값({name})에 보안 프로토콜이 없어 {node.name}에서 Kafka가 시작되지 않습니다.
    protocol-mismatch:
      title: 브로커가 서로 잘못된 프로토콜로 연결합니다
      message: >-
        브로커는 {node.name}의 {name} 리스너에 {name} 프로토콜로 연결하지만
        listener.security.protocol.map의 프로토콜은 {protocol}입니다.
      why: >-
        inter.broker.listener.name이 없으면 브로커는 security.inter.broker.protocol을
        리스너 이름이자 프로토콜로 사용합니다. 핸드셰이크가 실패하여 파티션이 복제되지 않습니다.
      fix: 프로토콜 대신 `inter.broker.listener.name={name}` 설정으로 리스너를 지정합니다
    peer-listener-missing:
      title: 다른 브로커가 사용하는 리스너가 없습니다
      message: "{source}에서 복제에 사용하는 {item} 리스너가 {target}에 없습니다."
      why: 이 브로커들은 서로 복제할 수 없어 acks=all 쓰기가 실패할 수 있습니다.
      fix: 먼저 모든 브로커에 {item} 리스너를 추가한 뒤 `inter.broker.listener.name`을 같게 설정합니다
    peer-protocol-differs:
      title: 노드마다 리스너의 프로토콜이 다릅니다
      message: "{item} 리스너의 프로토콜이 {node.name}에서는 {protocol}, {peer}에서는 {expected}입니다."
      why: 노드는 자신에게 설정된 리스너 프로토콜로 다른 노드에 연결하므로 모든 핸드셰이크가 실패합니다.
      fix:
        summary: 모든 노드의 `listener.security.protocol.map`에서 {item}의 프로토콜을 같게 설정합니다
        note: 운영 중인 클러스터의 프로토콜을 바꾸려면 먼저 모든 노드에 두 번째 리스너를 추가하십시오.
examples:
  - bad: server.properties
    name: name and protocol are both set
    text: |
      broker.id=1
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=INTERNAL://kafka1:9092
      listener.security.protocol.map=INTERNAL:SSL
      # finding: name-and-protocol
      inter.broker.listener.name=INTERNAL
      security.inter.broker.protocol=SSL
  - bad: server.properties
    name: only TLS listeners, while the inter-broker protocol defaults to PLAINTEXT
    text: |
      broker.id=1
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      # finding: name-missing
      listeners=SASL_SSL://kafka1:9093
      sasl.enabled.mechanisms=SCRAM-SHA-512
      sasl.mechanism.inter.broker.protocol=SCRAM-SHA-512
  - bad: compose
    name: the listener is not advertised
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_BROKER_ID: 1
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_LISTENERS: INTERNAL://:29092,CLIENTS://:9092
            KAFKA_ADVERTISED_LISTENERS: CLIENTS://kafka.example.com:9092
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: INTERNAL:PLAINTEXT,CLIENTS:PLAINTEXT
            # finding: not-advertised
            KAFKA_INTER_BROKER_LISTENER_NAME: INTERNAL
  - bad: compose
    name: a controller also needs a protocol for the listener name
    text: |
      services:
        controller:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            CLUSTER_ID: q1Sh-9_ISia_zwGINzRvyQ
            KAFKA_NODE_ID: 1
            KAFKA_PROCESS_ROLES: controller
            KAFKA_LISTENERS: CONTROLLER://controller:9093
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@controller:9093
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CONTROLLER:PLAINTEXT
            # finding: protocol-missing
            KAFKA_INTER_BROKER_LISTENER_NAME: BROKERS
  - bad: server.properties
    name: the listener that is called PLAINTEXT expects TLS
    text: |
      broker.id=1
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=PLAINTEXT://kafka1:9092,CLIENTS://kafka1:9093
      # finding: protocol-mismatch
      listener.security.protocol.map=PLAINTEXT:SSL,CLIENTS:SSL
      ssl.keystore.location=/etc/kafka/kafka.p12
      ssl.truststore.location=/etc/kafka/ca.p12
  - bad: server.properties
    name: the listener that is called SSL asks for a login
    text: |
      broker.id=1
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=SSL://kafka1:9092
      # finding: protocol-mismatch
      listener.security.protocol.map=SSL:SASL_SSL
      security.inter.broker.protocol=SSL
      sasl.enabled.mechanisms=PLAIN
      sasl.mechanism.inter.broker.protocol=PLAIN
      listener.name.ssl.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username="b" password="${PASSWORD}" user_b="${PASSWORD}";
      ssl.keystore.location=/etc/kafka/kafka.p12
      ssl.truststore.location=/etc/kafka/ca.p12
  - bad: server.properties
    name: an empty name
    by-hand: the empty value is not replaced automatically
    text: |
      broker.id=1
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=PLAINTEXT://:9092
      # finding: name-empty
      inter.broker.listener.name=
  - bad: server.properties
    name: the controller listener
    by-hand: the edit would move replication to an unencrypted listener
    kafka-version: "4.1"
    text: |
      process.roles=broker,controller
      node.id=1
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      controller.listener.names=CONTROLLER
      listeners=PLAINTEXT://:9092,CONTROLLER://:9093
      # finding: controller-listener
      inter.broker.listener.name=CONTROLLER
  - good: server.properties
    name: the protocol is the listener name
    text: |
      broker.id=1
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=SSL://kafka1:9093
      security.inter.broker.protocol=SSL
  - good: compose
    name: listeners derived from the advertised ones
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_BROKER_ID: 1
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: INTERNAL://kafka:29092,CLIENTS://kafka.example.com:9092
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: INTERNAL:PLAINTEXT,CLIENTS:PLAINTEXT
            KAFKA_INTER_BROKER_LISTENER_NAME: INTERNAL
  - good: controller.properties
    name: a dedicated controller does not replicate topics
    text: |
      process.roles=controller
      node.id=1
      controller.quorum.voters=1@controller1:9093
      listeners=CONTROLLER://:9093
      controller.listener.names=CONTROLLER
  - undecided: server.properties
    text: |
      broker.id=1
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=${LISTENERS}
  - bad: compose
    name: brokers that disagree on their listener
    text: |
      services:
        kafka-1:
          image: confluentinc/cp-kafka:7.9.0
          environment:
            KAFKA_BROKER_ID: 1
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: BROKERS://kafka-1:9092
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: BROKERS:SSL
            KAFKA_INTER_BROKER_LISTENER_NAME: BROKERS
        kafka-2:
          image: confluentinc/cp-kafka:7.9.0
          environment:
            KAFKA_BROKER_ID: 2
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: INTERNAL://kafka-2:9092
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: INTERNAL:SSL
            # finding: peer-listener-missing
            KAFKA_INTER_BROKER_LISTENER_NAME: INTERNAL
        kafka-3:
          image: confluentinc/cp-kafka:7.9.0
          environment:
            KAFKA_BROKER_ID: 3
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: BROKERS://kafka-3:9092
            # finding: peer-protocol-differs
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: BROKERS:PLAINTEXT
            KAFKA_INTER_BROKER_LISTENER_NAME: BROKERS
