id: authorizer-missing
title: No authorizer restricts clients
impact: exposure
severity: {production: critical, test: high, development: low}
escalate:
  - when: cluster.authenticates_clients
    severity: {production: high, test: medium}
for: cluster
when: cluster.nodes.exists(node, node.software == "kafka")
require: cluster.is_authorizing
message: No authorizer is configured.
guide: "6"
references:
  - https://kafka.apache.org/documentation/#security_authz
  - https://kafka.apache.org/documentation/#brokerconfigs_authorizer.class.name
peers: [conduktor/ACL-006, conduktor/ACL-010, axonops/security.authorizer.enabled]
why: >-
  Without an authorizer there are no ACLs. One faulty or compromised client can read and delete
  every topic, and change the cluster's settings.
fix:
  summary: Enable an authorizer, and give each application its ACLs
  new: Authenticate nodes and clients, enable an authorizer, and create ACLs
  short:
    - when: cluster.brokers_are_anonymous || !cluster.authenticates_clients
      text: Give nodes and clients credentials, then add an authorizer and ACLs
    - Add an authorizer and `super.users`; allow everyone until ACLs exist
  settings: "{cluster.authorizer_settings}"
  stages:
    - when: cluster.brokers_are_anonymous || !cluster.authenticates_clients
      text: >-
        Give brokers and clients credentials first, on the controller listener too. An authorizer
        cannot distinguish them while they are User:ANONYMOUS.
    - >-
      Enable the authorizer on every controller and broker with allow.everyone.if.no.acl.found=true
      for now, and with all nodes and one administrator as super users. Restart one node at a time.
    - >-
      Create the ACLs of every client. The first ACL of a resource denies all other clients, so
      create all of its ACLs together.
    - >-
      Remove allow.everyone.if.no.acl.found from every controller and broker, and restart one node
      at a time. If a chart sets it, set it to false, which `kafkalint live` cannot confirm.
  note: >-
    `kafkalint explain no-client-authentication PATH` prints every step, with the certificates,
    users and ACLs, for the configuration files at PATH.
  platforms:
    strimzi:
      summary: Enable authorization in the Kafka resource
      short: >-
        Set `spec.kafka.authorization.type: simple`. Kafka then denies clients that have no ACLs
      code: "{cluster.strimzi_target.authorization}"
      stages:
        - when: "!cluster.authenticates_clients"
          text: Move all clients to listeners with authentication.
        - >-
          Enable authorization together with allow.everyone.if.no.acl.found: true in
          spec.kafka.config.
        - >-
          Give every client its ACLs in a KafkaUser. The first ACL of a resource denies all other
          clients, so create all of its ACLs together.
        - Remove allow.everyone.if.no.acl.found from spec.kafka.config.
      note: []
    cfk:
      code: |
        spec:
          authorization:
            type: simple
            superUsers:
              - User:<broker-principal>
              - User:<administrator>
      note: []
    helm, koperator:
      note: []
ko:
  title: 클라이언트를 제한하는 인가자가 없습니다
  message: 인가자가 설정되지 않았습니다.
  why: >-
    인가자가 없으면 ACL도 없습니다. 버그가 있거나 탈취된 클라이언트 하나가 모든 토픽을 읽고 삭제하며 클러스터
    설정을 바꿀 수 있습니다.
  fix:
    new: 노드와 클라이언트를 인증하고 인가자를 켠 뒤 ACL을 만듭니다
    summary: 인가자를 켜고 애플리케이션마다 ACL을 부여합니다
    short:
      - 노드와 클라이언트에 인증 정보를 준 뒤 인가자와 ACL을 추가합니다
      - 인가자와 `super.users`를 설정하고, ACL을 만들 때까지는 모두 허용합니다
    stages:
      - >-
        먼저 컨트롤러 리스너를 포함해 브로커와 클라이언트에 인증 정보를 설정합니다. User:ANONYMOUS인 동안에는
        인가자가 이들을 구분할 수 없습니다.
      - >-
        모든 컨트롤러와 브로커에서 우선 allow.everyone.if.no.acl.found=true로
        인가자를 켜고, 모든 노드와 관리자 한 명을 슈퍼 유저로 지정합니다. 노드를 한 대씩 재시작합니다.
      - >-
        모든 클라이언트의 ACL을 만듭니다. 리소스에 첫 ACL이 생기면 다른 클라이언트는 모두 거부되므로 그 리소스의
        ACL은 한꺼번에 만드십시오.
      - >-
        모든 컨트롤러와 브로커에서 allow.everyone.if.no.acl.found를 제거하고 노드를 한
        대씩 재시작합니다. 차트가 설정하는 경우에는 false로 지정하며, 이 값은 `kafkalint live`로 확인할 수 없습니다.
    note: >-
      `kafkalint explain no-client-authentication PATH` 명령은 PATH의 설정 파일에
      맞춰 인증서, 사용자, ACL을 포함한 모든 단계를 출력합니다.
    platforms:
      strimzi:
        summary: Kafka 리소스에서 인가를 켭니다
        short: >-
          `spec.kafka.authorization.type: simple` 설정을 적용합니다. 그러면 ACL이 없는 클라이언트는
          거부됩니다
        stages:
          - 모든 클라이언트를 인증이 있는 리스너로 옮깁니다.
          - >-
            spec.kafka.config에 allow.everyone.if.no.acl.found: true를
            설정하면서 인가를 켭니다.
          - >-
            모든 클라이언트의 ACL을 KafkaUser에 지정합니다. 리소스에 첫 ACL이 생기면 다른 클라이언트는
            모두 거부되므로 그 리소스의 ACL은 한꺼번에 만드십시오.
          - spec.kafka.config에서 allow.everyone.if.no.acl.found를 제거합니다.
examples:
  - bad: compose
    name: Kafka has no authorizer by default
    text: |
      services:
        # finding: authorizer-missing
        kafka1:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_BROKER_ID: 1
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka1:9092
        kafka2:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_BROKER_ID: 2
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka2:9092
  - bad: swarm
    text: |
      services:
        # finding: authorizer-missing
        kafka:
          image: wurstmeister/kafka:2.13-2.8.1
          deploy: {mode: global}
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_LISTENERS: SASL_SSL://:9092
  - bad: server.properties
    name: an empty value
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      # finding: authorizer-missing
      authorizer.class.name=
  - bad: controller.properties
    text: |
      # finding: authorizer-missing
      process.roles=controller
      node.id=1
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      listeners=CONTROLLER://:9093
      controller.listener.names=CONTROLLER
  - bad: compose
    name: the image ignores the older variable without CFG
    text: |
      services:
        # finding: authorizer-missing
        kafka:
          image: bitnamilegacy/kafka:3.9.0
          environment:
            KAFKA_CFG_NODE_ID: 0
            KAFKA_CFG_PROCESS_ROLES: controller,broker
            KAFKA_CFG_CONTROLLER_QUORUM_VOTERS: 0@kafka:9093
            KAFKA_CFG_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
            KAFKA_CFG_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_AUTHORIZER_CLASS_NAME: org.apache.kafka.metadata.authorizer.StandardAuthorizer
  - good: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      authorizer.class.name=kafka.security.authorizer.AclAuthorizer
      listeners=SSL://:9092
      security.inter.broker.protocol=SSL
      ssl.client.auth=required
      super.users=User:CN=kafka-node
  - good: compose
    name: a third-party authorizer
    text: |
      services:
        kafka:
          image: confluentinc/cp-server:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            KAFKA_AUTHORIZER_CLASS_NAME: io.confluent.kafka.security.authorizer.ConfluentServerAuthorizer
  - good: zoo.cfg
    name: ZooKeeper alone
    text: |
      tickTime=2000
      dataDir=/var/lib/zookeeper
      clientPort=2181
  - undecided: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      authorizer.class.name=${AUTHORIZER}
  - good: main.tf
    name: MSK always has an authorizer
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        client_authentication {
          sasl { iam = true }
        }
      }
