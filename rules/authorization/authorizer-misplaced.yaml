id: authorizer-misplaced
title: Node has no authorizer, or one that cannot work
impact: broken
severity: {production: critical, test: critical, development: critical}
for: node
when: node.shows_authorizer
check: authorization.authorizer_placement
guide: "6"
references:
  - https://kafka.apache.org/documentation/#security_authz
  - https://cwiki.apache.org/confluence/display/KAFKA/KIP-801%3A+Implement+an+Authorizer+that+stores+metadata+in+__cluster_metadata
why: >-
  A node fails to start if its authorizer does not exist in its Kafka version or does not support
  its metadata mode.
fix:
  summary: Use the authorizer for the node's version and mode
  short:
    - when: &needs-migration is_known(node.cannot_start_with_zookeeper) && node.cannot_start_with_zookeeper
      text: Migrate to KRaft on Kafka 3.9 first, which switches to `StandardAuthorizer`
    - Use `{node.suitable_authorizer}`, with the nodes in `super.users`
  stages:
    - when: *needs-migration
      text: Stay on Kafka 3.9 and migrate to KRaft. Each broker switches to StandardAuthorizer with its mode.
  set:
    authorizer.class.name: "{node.suitable_authorizer}"
  effect: restart
  note: &brokers The brokers' principal must be in super.users, or the node rejects them.
problems:
  class-removed:
    title: Authorizer class was removed from Kafka
    message: The authorizer {authorizer} was removed in Kafka {version}.
  wrong-mode:
    title: Authorizer does not support the metadata mode
    message: The authorizer {authorizer} does not work in {mode} mode.
  missing-on-node:
    title: Only some nodes have an authorizer
    impact: exposure
    severity: {production: critical, test: medium, development: low}
    message: An authorizer is set on {other.name}, but not on {node.name}.
    why: A node without an authorizer gives every client full access, whatever the ACLs allow.
    fix:
      summary:
        - when: "!can_copy"
          text: >-
            Use `{node.suitable_authorizer}`, and copy `super.users` and
            `allow.everyone.if.no.acl.found` from {other.name}
        - >-
          Copy `authorizer.class.name`, `super.users` and `allow.everyone.if.no.acl.found` from
          {other.name}
      effect: restart
      note: *brokers
  missing-beside-unknown:
    title: Node has no authorizer
    impact: exposure
    severity: {production: critical, test: medium, development: low}
    message: No authorizer is set on {node.name}, and the setting of some other nodes is unknown.
    why: A node without an authorizer gives every client full access, whatever the ACLs allow.
    fix:
      summary: Give all nodes the same authorizer, once brokers and clients have credentials
      effect: restart
      note: *brokers
ko:
  title: 노드에 인가자가 없거나 동작할 수 없습니다
  why: 인가자가 해당 Kafka 버전에 없거나 메타데이터 모드를 지원하지 않으면 노드가 시작되지 않습니다.
  fix:
    summary: 노드의 버전과 모드에 맞는 인가자를 사용합니다
    short:
      - 먼저 Kafka 3.9에서 KRaft로 마이그레이션하면서 `StandardAuthorizer`로 전환합니다
      - 노드를 `super.users`에 넣고 `{node.suitable_authorizer}` 클래스를 사용합니다
    stages:
      - Kafka 3.9를 유지한 채 KRaft로 마이그레이션합니다. 각 브로커는 모드를 바꿀 때 StandardAuthorizer로 전환합니다.
    note: &ko-brokers 브로커의 주체가 super.users에 없으면 노드가 브로커를 거부합니다.
  problems:
    class-removed:
      title: Kafka에서 제거된 인가자 클래스입니다
      message: 인가자({authorizer})는 Kafka {version}에서 제거되었습니다.
    wrong-mode:
      title: 인가자가 메타데이터 모드를 지원하지 않습니다
      message: 인가자({authorizer})는 {mode} 모드에서 동작하지 않습니다.
    missing-on-node:
      title: 일부 노드에만 인가자가 있습니다
      message: "{other.name}에는 인가자가 있지만 {node.name}에는 없습니다."
      why: 인가자가 없는 노드는 ACL과 관계없이 모든 클라이언트에 전체 권한을 줍니다.
      fix:
        summary:
          - >-
            `{node.suitable_authorizer}` 클래스를 사용하고 {other.name}의 `super.users`와
            `allow.everyone.if.no.acl.found`를 복사합니다
          - >-
            {other.name}의 `authorizer.class.name`, `super.users`, `allow.everyone.if.no.acl.found`를
            복사합니다
        note: *ko-brokers
    missing-beside-unknown:
      title: 노드에 인가자가 없습니다
      message: "{node.name}에는 인가자가 없고, 다른 일부 노드의 설정은 알 수 없습니다."
      why: 인가자가 없는 노드는 ACL과 관계없이 모든 클라이언트에 전체 권한을 줍니다.
      fix:
        summary: 브로커와 클라이언트에 인증 정보를 설정한 뒤 모든 노드에 같은 인가자를 지정합니다
        note: *ko-brokers
examples:
  - bad: compose
    name: AclAuthorizer in KRaft mode
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            CLUSTER_ID: MkU3OEVBNTcwNTJENDM2Qk
            KAFKA_NODE_ID: 1
            KAFKA_PROCESS_ROLES: broker,controller
            KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
            # finding: wrong-mode
            KAFKA_AUTHORIZER_CLASS_NAME: kafka.security.authorizer.AclAuthorizer
  - bad: server.properties
    name: StandardAuthorizer in ZooKeeper mode
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      # finding: wrong-mode
      authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
  - bad: server.properties
    name: a class that no longer exists
    kafka-version: "3.4"
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      # finding: class-removed
      authorizer.class.name=kafka.security.auth.SimpleAclAuthorizer
  - bad: compose
    name: a controller without an authorizer
    by-hand: a first authorizer here would reject the broker, which is no super user
    text: |
      services:
        # finding: missing-on-node
        controller:
          image: apache/kafka:4.1.0
          environment:
            KAFKA_NODE_ID: 1
            KAFKA_PROCESS_ROLES: controller
            KAFKA_LISTENERS: CONTROLLER://:9093
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@controller:9093
        broker:
          image: apache/kafka:4.1.0
          environment:
            KAFKA_NODE_ID: 2
            KAFKA_PROCESS_ROLES: broker
            KAFKA_LISTENERS: PLAINTEXT://:9092
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://broker:9092
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@controller:9093
            KAFKA_AUTHORIZER_CLASS_NAME: org.apache.kafka.metadata.authorizer.StandardAuthorizer
  - good: compose
    name: the class still exists in 2.8
    text: |
      services:
        kafka:
          image: wurstmeister/kafka:2.13-2.8.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_LISTENERS: SSL://:9092
            KAFKA_AUTHORIZER_CLASS_NAME: kafka.security.auth.SimpleAclAuthorizer
            KAFKA_SECURITY_INTER_BROKER_PROTOCOL: SSL
            KAFKA_SSL_CLIENT_AUTH: required
            KAFKA_SUPER_USERS: User:CN=kafka
  - good: controller.properties
    text: |
      process.roles=controller
      node.id=1
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      listeners=CONTROLLER://:9093
      controller.listener.names=CONTROLLER
      authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
      super.users=User:CN=kafka
      listener.security.protocol.map=CONTROLLER:SSL
      ssl.client.auth=required
      ssl.keystore.location=/etc/kafka/kafka.jks
      ssl.truststore.location=/etc/kafka/trusted.jks
  - good: server.properties
    name: a third-party authorizer
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      authorizer.class.name=org.openpolicyagent.kafka.OpaAuthorizer
  - undecided: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      authorizer.class.name=${AUTHORIZER}
  - bad: compose
    name: one broker is open, whatever the other has
    text: |
      services:
        # finding: missing-beside-unknown
        kafka1:
          image: confluentinc/cp-kafka:7.9.0
          environment:
            KAFKA_BROKER_ID: 1
            KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka1:9092
        kafka2:
          image: confluentinc/cp-kafka:7.9.0
          environment:
            KAFKA_BROKER_ID: 2
            KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka2:9092
            KAFKA_AUTHORIZER_CLASS_NAME: ${AUTHORIZER}
