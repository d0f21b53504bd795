id: allow-everyone-if-no-acl
title: Topics without ACLs are open to every client
impact: exposure
severity: {production: critical, test: high, development: low}
escalate:
  - when: cluster.authenticates_only_by_iam
    severity: {production: low, test: low, development: off}
  - when: "!node.sets_allow_everyone"
    severity: {production: high, test: medium}
for: node
when: (node.sets_allow_everyone || (cluster.is_msk && !cluster.authenticates_only_by_iam)) && (node.has_authorizer || !is_known(node.has_authorizer))
require: "!node.allows_everyone"
message: Topics without ACLs are open to everyone.
guide: "6"
references:
  - https://kafka.apache.org/documentation/#security_authz
peers: [conduktor/ACL-006]
why: >-
  The authorizer protects only resources that have an ACL. Every client can read, write and delete
  all other topics, including new ones.
fix:
  summary: Add the missing ACLs, then deny access to resources without ACLs
  new: Set `allow.everyone.if.no.acl.found=false`, and create ACLs
  short:
    - when: cluster.brokers_are_anonymous || !cluster.authenticates_clients
      text: Give clients credentials and ACLs, then set {assignment}
      set: {allow.everyone.if.no.acl.found: false}
    - text: Add ACLs, then set {assignment}
      set: {allow.everyone.if.no.acl.found: false}
  settings: allow.everyone.if.no.acl.found=false
  stages:
    - when: cluster.brokers_are_anonymous || !cluster.authenticates_clients
      text: >-
        Give brokers and clients credentials first, on the controller listener too. An authorizer
        cannot distinguish them while they are User:ANONYMOUS.
    - Check that all brokers and controllers are super users, or they lock each other out.
    - &acls >-
      Create the ACLs of every client. The first ACL of a resource denies all other clients, so
      create all of its ACLs together.
    - >-
      Remove allow.everyone.if.no.acl.found from every controller and broker, and restart one node
      at a time. If a chart sets it, set it to false, which `kafkalint live` cannot confirm.
  note: >-
    `kafkalint explain no-client-authentication PATH` prints every step, with the certificates,
    users and ACLs, for the configuration files at PATH.
  platforms:
    msk:
      stages:
        - when: "!cluster.authenticates_clients"
          text: >-
            Give all clients credentials first. ACLs cannot distinguish them while they are
            User:ANONYMOUS.
        - *acls
        - >-
          Apply a revision of the MSK configuration with this setting. MSK restarts the brokers one
          at a time.
      note: []
    strimzi:
      stages:
        - >-
          Give every client its ACLs in a KafkaUser. The first ACL of a resource denies all other
          clients, so create all of its ACLs together.
        - Change the setting in the Kafka resource.
      note: []
    helm, cfk, koperator:
      note: []
ko:
  title: ACL이 없는 토픽이 모든 클라이언트에 열려 있습니다
  message: ACL이 없는 토픽은 누구나 접근할 수 있습니다.
  why: >-
    인가자는 ACL이 있는 리소스만 보호합니다. 새 토픽을 포함한 나머지 토픽은 모든 클라이언트가 읽고 쓰고
    삭제할 수 있습니다.
  fix:
    summary: 빠진 ACL을 추가한 다음 ACL이 없는 리소스에 대한 접근을 거부합니다
    new: "`allow.everyone.if.no.acl.found=false`로 설정하고 ACL을 만듭니다"
    short:
      - 클라이언트에 인증 정보와 ACL을 부여한 뒤 {assignment} 설정을 적용합니다
      - ACL을 추가한 뒤 {assignment} 설정을 적용합니다
    stages:
      - >-
        먼저 컨트롤러 리스너를 포함해 브로커와 클라이언트에 인증 정보를 설정합니다. User:ANONYMOUS인 동안에는
        인가자가 이들을 구분할 수 없습니다.
      - 모든 브로커와 컨트롤러가 슈퍼 유저인지 확인합니다. 그렇지 않으면 서로를 차단합니다.
      - &ko-acls >-
        모든 클라이언트의 ACL을 만듭니다. 리소스에 첫 ACL이 생기면 다른 클라이언트는 모두 거부되므로 그 리소스의
        ACL은 한꺼번에 만드십시오.
      - >-
        모든 컨트롤러와 브로커에서 allow.everyone.if.no.acl.found를 제거하고 노드를 한
        대씩 재시작합니다. 차트가 설정하는 경우에는 false로 지정하며, 이 값은 `kafkalint live`로 확인할 수 없습니다.
    note: >-
      `kafkalint explain no-client-authentication PATH` 명령은 PATH의 설정 파일에
      맞춰 인증서, 사용자, ACL을 포함한 모든 단계를 출력합니다.
    platforms:
      msk:
        stages:
          - 먼저 모든 클라이언트에 인증 정보를 설정합니다. User:ANONYMOUS인 동안에는 ACL이 이들을 구분할 수 없습니다.
          - *ko-acls
          - 이 설정을 넣은 MSK 구성 리비전을 적용합니다. MSK가 브로커를 한 대씩 재시작합니다.
      strimzi:
        stages:
          - >-
            모든 클라이언트의 ACL을 KafkaUser에 지정합니다. 리소스에 첫 ACL이 생기면 다른 클라이언트는
            모두 거부되므로 그 리소스의 ACL은 한꺼번에 만드십시오.
          - Kafka 리소스에서 설정을 변경합니다.
examples:
  - bad: compose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            KAFKA_AUTHORIZER_CLASS_NAME: kafka.security.authorizer.AclAuthorizer
            # finding: allow-everyone-if-no-acl
            KAFKA_ALLOW_EVERYONE_IF_NO_ACL_FOUND: "true"
  - bad: controller.properties
    text: |
      process.roles=controller
      node.id=1
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      listeners=CONTROLLER://:9093
      controller.listener.names=CONTROLLER
      authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
      # finding: allow-everyone-if-no-acl
      allow.everyone.if.no.acl.found=true
  - good: server.properties
    name: Kafka denies access by default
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
    text: |
      services:
        kafka:
          image: bitnamilegacy/kafka:3.9.0
          environment:
            KAFKA_CFG_NODE_ID: 0
            KAFKA_CFG_PROCESS_ROLES: controller,broker
            KAFKA_CFG_CONTROLLER_QUORUM_VOTERS: 0@kafka:9093
            KAFKA_CFG_LISTENERS: SSL://:9092,CONTROLLER://:9093
            KAFKA_CFG_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_CFG_AUTHORIZER_CLASS_NAME: org.apache.kafka.metadata.authorizer.StandardAuthorizer
            KAFKA_CFG_ALLOW_EVERYONE_IF_NO_ACL_FOUND: "false"
            KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP: SSL:SSL,CONTROLLER:SSL
            KAFKA_CFG_INTER_BROKER_LISTENER_NAME: SSL
            KAFKA_CFG_SUPER_USERS: User:CN=kafka-node
  - undecided: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      authorizer.class.name=kafka.security.authorizer.AclAuthorizer
      allow.everyone.if.no.acl.found=${OPEN}
  - bad: main.tf
    name: in an MSK configuration
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        configuration_info {
          arn      = aws_msk_configuration.this.arn
          revision = 1
        }
        client_authentication {
          sasl { scram = true }
        }
      }
      resource "aws_msk_configuration" "this" {
        name              = "orders"
        server_properties = <<-EOT
          auto.create.topics.enable = false
          # finding:
          allow.everyone.if.no.acl.found = true
        EOT
      }
  - bad: main.tf
    name: MSK allows everyone by default, which matters for clients without IAM
    text: |
      # finding:
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        client_authentication {
          sasl { scram = true }
        }
      }
