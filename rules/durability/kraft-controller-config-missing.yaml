id: kraft-controller-config-missing
title: Controllers lack settings that the brokers have
impact: data-loss
severity: {production: high, test: medium, development: off}
for: cluster
when: cluster.has_dedicated_controllers && cluster.platform != "strimzi"
require: size(cluster.mismatched_on_controllers) == 0
message: Controllers and brokers have different values for {cluster.mismatched_on_controllers}.
references:
  - https://kafka.apache.org/documentation/#kraft_role
  - https://kafka.apache.org/documentation/#security_authz
why: >-
  In KRaft, the active controller creates topics and enforces policies with its own configuration.
  New topics can get one replica although the brokers default to three, a controller without an
  authorizer accepts every request, and one without tiered storage rejects topics that use it.
fix:
  summary: Set the same values on the controllers as on the brokers
  set:
    default.replication.factor: '{cluster.topic_defaults["default.replication.factor"]}'
    min.insync.replicas: '{cluster.topic_defaults["min.insync.replicas"]}'
    num.partitions: '{cluster.topic_defaults["num.partitions"]}'
    unclean.leader.election.enable: '{cluster.topic_defaults["unclean.leader.election.enable"]}'
    log.retention.ms: '{cluster.topic_defaults["log.retention.ms"]}'
    log.retention.hours: '{cluster.topic_defaults["log.retention.hours"]}'
    log.retention.bytes: '{cluster.topic_defaults["log.retention.bytes"]}'
    remote.log.storage.system.enable: '{cluster.topic_defaults["remote.log.storage.system.enable"]}'
  effect: rolling-restart
  note:
    - when: cluster.mismatched_on_controllers.exists(key, key.endsWith(".class.name"))
      text: >-
        Install the jar of a custom authorizer or policy on the controllers. Before you add an
        authorizer, authorize every node that connects to them.
ko:
  title: 브로커에 있는 설정이 컨트롤러에 없습니다
  message: 컨트롤러와 브로커의 {cluster.mismatched_on_controllers} 값이 다릅니다.
  why: >-
    KRaft에서는 활성 컨트롤러가 자신의 설정으로 토픽을 만들고 정책을 적용합니다. 브로커 기본값이 3이어도 새 토픽의 복제본이
    하나일 수 있고, 인가자가 없는 컨트롤러는 모든 요청을 허용하며, 계층형 스토리지가 꺼진 컨트롤러는 이를 사용하는 토픽을
    거부합니다.
  fix:
    summary: 컨트롤러에 브로커와 같은 값을 설정합니다
    note:
      - 사용자 정의 인가자나 정책의 jar를 컨트롤러에 설치합니다. 인가자를 추가하기 전에 컨트롤러에 연결하는 모든 노드에 권한을 부여하십시오.
examples:
  - bad: compose
    by-hand: the files do not show that enough brokers exist
    text: |
      services:
        controller:
          image: apache/kafka:4.1.1
          environment:
            KAFKA_PROCESS_ROLES: controller
            KAFKA_NODE_ID: 1
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@controller:9093
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_LISTENERS: CONTROLLER://:9093
        kafka:
          image: apache/kafka:4.1.1
          environment:
            KAFKA_PROCESS_ROLES: broker
            KAFKA_NODE_ID: 2
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@controller:9093
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_LISTENERS: PLAINTEXT://:9092
            # finding:
            KAFKA_DEFAULT_REPLICATION_FACTOR: 3
  - bad: server.properties
    name: tiered storage that only the broker enables
    files:
      controller.properties: &controller-without-tiering |
        process.roles=controller
        node.id=1
        controller.quorum.voters=1@controller:9093
        controller.listener.names=CONTROLLER
        listeners=CONTROLLER://:9093
      broker.properties: |
        process.roles=broker
        node.id=2
        controller.quorum.voters=1@controller:9093
        controller.listener.names=CONTROLLER
        # finding:
        remote.log.storage.system.enable=true
        remote.log.storage.manager.class.name=com.example.BucketManager
  - bad: server.properties
    name: an unknown value does not hide a known difference
    by-hand: the file does not show the intended value
    files:
      controller.properties: *controller-without-tiering
      broker.properties: |
        process.roles=broker
        node.id=2
        controller.quorum.voters=1@controller:9093
        controller.listener.names=CONTROLLER
        # finding:
        num.partitions=6
        remote.log.storage.system.enable=${TIERING}
  - undecided: compose
    text: |
      services:
        controller:
          image: apache/kafka:4.1.1
          environment:
            KAFKA_PROCESS_ROLES: controller
            KAFKA_NODE_ID: 1
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@controller:9093
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_LISTENERS: CONTROLLER://:9093
        kafka:
          image: apache/kafka:4.1.1
          environment:
            KAFKA_PROCESS_ROLES: broker
            KAFKA_NODE_ID: 2
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@controller:9093
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_LISTENERS: PLAINTEXT://:9092
            KAFKA_DEFAULT_REPLICATION_FACTOR: ${REPLICAS}
  - good: server.properties
    name: a combined node has one configuration for both roles
    text: |
      process.roles=broker,controller
      node.id=1
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      controller.listener.names=CONTROLLER
      default.replication.factor=3
      min.insync.replicas=2
