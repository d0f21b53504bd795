id: node-id-duplicate
title: Node ID is duplicated or invalid
impact: broken
severity: {production: critical, test: critical, development: critical}
for: node
check: quorum.unique_node_id
references:
  - https://kafka.apache.org/documentation/#brokerconfigs_node.id
  - https://zookeeper.apache.org/doc/r3.9.3/zookeeperAdmin.html#sc_configuration
why: Only one node can register with each ID. The others cannot join the cluster.
problems:
  id-shared:
    title: Nodes have the same ID
    message: Node ID {id} of {node.name} is also used by {other.name}.
    fix:
      summary: Give each node its own ID
      short: Give each node its own ID. A node with data must keep its ID.
      set:
        "{node.id_key}": "{node.unused_id}"
      effect: restart
      unsafe: true
      note: &id-shared-note >-
        Do not change the ID of a Kafka node that has data: it starts only with the ID in its
        meta.properties.
  replicas-share-id:
    title: All replicas of a service have the same node ID
    message: All {count} replicas of {node.name} have node ID {id}.
    fix:
      summary: Define one service per node, each with its own ID and volume
      note: *id-shared-note
      platforms:
        helm, kubernetes: Derive the ID from the pod's ordinal in a StatefulSet
  ids-differ:
    title: broker.id and node.id differ
    message: "{node.name} {has|have} broker.id={broker_id}, but node.id={node_id}."
    why: Both settings identify the same node. Kafka fails to start if they differ.
    fix:
      summary: Set both to the same ID, or keep only one of them
      set:
        node.id: '{is_set(node["node.id"]) ? "" : broker_id}'
      unset:
        - '{node.is_kraft && is_set(node["node.id"]) ? "broker.id" : ""}'
      effect: restart
      unsafe: true
      note: *id-shared-note
  id-reserved:
    title: Broker ID is in the range for generated IDs
    message: >-
      {node.name} {has|have} broker.id={id}, which is above reserved.broker.max.id={highest}.
    why: Higher IDs are generated through ZooKeeper. Kafka fails to start if one is set explicitly.
    fix:
      summary: Use an ID of at most {highest}, or raise `reserved.broker.max.id` on every broker
      effect: restart
      note: *id-shared-note
ko:
  title: 노드 ID가 중복되거나 올바르지 않습니다
  why: ID 하나에는 노드 하나만 등록할 수 있습니다. 나머지 노드는 클러스터에 참여하지 못합니다.
  problems:
    id-shared:
      title: 여러 노드의 ID가 같습니다
      message: "{node.name}의 노드 ID({id})를 {other.name}에서도 사용합니다."
      fix:
        summary: 노드마다 고유한 ID를 지정합니다
        short: 노드마다 고유한 ID를 지정합니다. 데이터가 있는 노드는 ID를 유지해야 합니다.
        note: &ko-id-shared-note 데이터가 있는 Kafka 노드의 ID는 바꾸지 마십시오. meta.properties에 있는 ID로만 시작됩니다.
    replicas-share-id:
      title: 서비스의 모든 레플리카가 같은 노드 ID를 사용합니다
      message: "{node.name}의 레플리카 {count}개가 모두 같은 노드 ID({id})를 사용합니다."
      fix:
        summary: 노드마다 고유한 ID와 볼륨을 가진 서비스를 따로 정의합니다
        note: *ko-id-shared-note
        platforms:
          helm, kubernetes: StatefulSet의 파드 순번에서 ID를 정합니다
    ids-differ:
      title: broker.id와 node.id가 다릅니다
      message: "{node.name}의 broker.id={broker_id} 값과 node.id={node_id} 값이 다릅니다."
      why: 두 설정은 같은 노드를 식별합니다. 값이 다르면 Kafka가 시작되지 않습니다.
      fix:
        summary: 두 설정에 같은 ID를 지정하거나 하나만 남깁니다
        note: *ko-id-shared-note
    id-reserved:
      title: 브로커 ID가 자동 생성용 범위에 있습니다
      message: "{node.name}의 broker.id={id} 값이 reserved.broker.max.id={highest} 값보다 큽니다."
      why: 이보다 큰 ID는 ZooKeeper를 통해 자동 생성됩니다. 직접 지정하면 Kafka가 시작되지 않습니다.
      fix:
        summary: >-
          {highest} 이하의 ID를 사용하거나 모든 브로커에서 `reserved.broker.max.id`를 높입니다
        note: *ko-id-shared-note
examples:
  - bad: server.properties
    name: copies on one machine
    files:
      config/server.properties: |
        # finding: id-shared
        broker.id=0
        listeners=PLAINTEXT://:9092
        log.dirs=/var/lib/kafka-0
        zookeeper.connect=localhost:2181
      config/server-1.properties: |
        # finding: id-shared
        broker.id=0
        listeners=PLAINTEXT://:9093
        log.dirs=/var/lib/kafka-1
        zookeeper.connect=localhost:2181
  - bad: server.properties
    name: a copy for another host
    files:
      broker1/server.properties: |
        # finding: id-shared
        broker.id=1
        listeners=PLAINTEXT://kafka1:9092
        zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      broker2/server.properties: |
        # finding: id-shared
        broker.id=1
        listeners=PLAINTEXT://kafka2:9092
        zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
  - bad: compose
    text: |
      services:
        zk: {image: "zookeeper:3.9"}
        kafka1:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            # finding: id-shared
            KAFKA_BROKER_ID: 1
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka1:9092
        kafka2:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            # finding: id-shared
            KAFKA_BROKER_ID: 1
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka2:9092
  - bad: server.properties
    name: broker.id and node.id differ
    text: |
      process.roles=broker
      # finding: ids-differ
      broker.id=1
      node.id=2
      controller.quorum.voters=9@c1:9093
      controller.listener.names=CONTROLLER
  - bad: compose
    name: the image's own file has a node.id as well
    text: |
      services:
        kafka:
          image: bitnamilegacy/kafka:3.4.0
          environment:
            ALLOW_PLAINTEXT_LISTENER: "yes"
            KAFKA_ENABLE_KRAFT: "yes"
            # finding: ids-differ
            KAFKA_CFG_BROKER_ID: 2
            KAFKA_CFG_PROCESS_ROLES: broker,controller
            KAFKA_CFG_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_CFG_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
            KAFKA_CFG_CONTROLLER_QUORUM_VOTERS: 2@kafka:9093
  - bad: compose
    name: a scaled service
    by-hand: the file does not show the intended value
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          deploy: {replicas: 3}
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            # finding: replicas-share-id
            KAFKA_BROKER_ID: 1
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://:9092
  - bad: server.properties
    name: an ID above 1000
    by-hand: the file does not show the intended value
    text: |
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=PLAINTEXT://:9092
      # finding: id-reserved
      broker.id=1001
  - good: compose
    name: ZooKeeper mode generates missing IDs
    text: |
      services:
        kafka1: {image: "confluentinc/cp-kafka:7.6.1", environment: {KAFKA_ZOOKEEPER_CONNECT: "zk1:2181,zk2:2181,zk3:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka1:9092"}}
        kafka2: {image: "confluentinc/cp-kafka:7.6.1", environment: {KAFKA_ZOOKEEPER_CONNECT: "zk1:2181,zk2:2181,zk3:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka2:9092"}}
  - good: compose
    name: two profiles that never run together
    text: |
      services:
        kafka-plain: {image: "confluentinc/cp-kafka:7.6.1", profiles: [plain], environment: {KAFKA_BROKER_ID: 1, KAFKA_ZOOKEEPER_CONNECT: "zk1:2181,zk2:2181,zk3:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka-plain:9092"}}
        kafka-tls: {image: "confluentinc/cp-kafka:7.6.1", profiles: [tls], environment: {KAFKA_BROKER_ID: 1, KAFKA_ZOOKEEPER_CONNECT: "zk1:2181,zk2:2181,zk3:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka-tls:9092"}}
  - undecided: compose
    text: |
      services:
        zk: {image: "zookeeper:3.9"}
        kafka1: {image: "confluentinc/cp-kafka:7.6.1", environment: {KAFKA_BROKER_ID: "${ID}", KAFKA_ZOOKEEPER_CONNECT: "zk:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka1:9092"}}
        kafka2: {image: "confluentinc/cp-kafka:7.6.1", environment: {KAFKA_BROKER_ID: 2, KAFKA_ZOOKEEPER_CONNECT: "zk:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka2:9092"}}
  - undecided: compose
    name: an image of one's own may take the ID from any variable
    files:
      compose.yml: |
        services:
          kafka: {image: "confluentinc/cp-kafka:7.9.0", environment: {KAFKA_ZOOKEEPER_CONNECT: "zookeeper1:2181,zookeeper2:2181"}}
          zookeeper1: {build: zookeeper, environment: {ID: 1}}
          zookeeper2: {build: zookeeper, environment: {ID: 2}}
      zookeeper/Dockerfile: |
        FROM zookeeper:3.9
        COPY start.sh /
        ENTRYPOINT ["/start.sh"]
  - good: compose
    name: jobs that share the broker's env file are not brokers
    files:
      compose.yml: |
        services:
          kafka: {image: "confluentinc/cp-kafka:7.6.1", env_file: kafka.env}
          notifier: {image: "acme/notifier:2", env_file: kafka.env, entrypoint: notify subscribe}
          topics: {image: "confluentinc/cp-kafka:7.6.1", env_file: kafka.env, command: /create-topics.sh}
      kafka.env: |
        KAFKA_BROKER_ID=1
        KAFKA_ZOOKEEPER_CONNECT=zk.example.com:2181
        KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://kafka:9092
