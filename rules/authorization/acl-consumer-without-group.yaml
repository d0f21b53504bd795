id: acl-consumer-without-group
title: Consumer lacks permission on its topics or its group
impact: broken
severity: {production: medium, test: medium, development: low}
for: principal
when: |
  (principal.reads_topics || principal.only_describes_topics)
  && !principal.is_replicator_or_monitor && cluster.is_authorizing != false
check: authorization.consumer_permissions
references:
  - https://kafka.apache.org/documentation/#operations_resources_and_protocols
  - https://kafka.apache.org/documentation/#security_authz_cli
peers: [conduktor/ACL-004]
why: >-
  A consumer needs Read on both its topics and its group. Otherwise it fails with
  TopicAuthorizationException or GroupAuthorizationException.
problems:
  topic-read-missing:
    title: Consumer may not read any topic
    severity: {production: medium, test: medium, development: medium}
    message: "{principal.name} can read a consumer group but no topic."
    fix:
      summary:
        - when: cluster.may_allow_everyone
          text: >-
            Allow {principal.name} the operation `Read` on those of its topics that already have
            ACLs. A first ACL can lock out the other clients.
        - Add an ACL that allows {principal.name} the operation `Read` on its topics.
  group-read-missing:
    title: Consumer has no ACL for a group
    impact: outage
    message: "{principal.name} {has|have} an ACL to read topics, but none to read a consumer group."
    why: A consumer that joins a group without Read on it fails with GroupAuthorizationException.
    fix:
      summary: >-
        Add an ACL that allows {principal.name} the operation `Read` on its group (`group.id`)
      note: A consumer that assigns partitions manually and stores its offsets outside Kafka needs no group.
ko:
  title: 컨슈머에 토픽이나 그룹 권한이 없습니다
  why: >-
    컨슈머에는 토픽과 그룹 모두의 Read 권한이 필요합니다. 없으면 TopicAuthorizationException이나
    GroupAuthorizationException으로 실패합니다.
  problems:
    topic-read-missing:
      title: 컨슈머가 어떤 토픽도 읽을 수 없습니다
      message: "{principal.name} 주체는 컨슈머 그룹은 읽을 수 있지만 토픽은 읽을 수 없습니다."
      fix:
        summary:
          - >-
            {principal.name}에 이미 ACL이 있는 토픽의 `Read`만 허용합니다. 첫 ACL은 다른
            클라이언트를 차단할 수 있습니다.
          - "{principal.name}에 해당 토픽의 `Read`를 허용하는 ACL을 추가합니다."
    group-read-missing:
      title: 컨슈머에 그룹 ACL이 없습니다
      message: "{principal.name} 주체에 토픽을 읽는 ACL은 있지만 컨슈머 그룹을 읽는 ACL은 없습니다."
      why: Read 권한이 없는 그룹에 참여하는 컨슈머는 GroupAuthorizationException으로 실패합니다.
      fix:
        summary: "{principal.name}에 해당 그룹(`group.id`)의 `Read`를 허용하는 ACL을 추가합니다"
        note: 파티션을 직접 할당하고 오프셋을 Kafka 밖에 저장하는 컨슈머에는 그룹이 필요 없습니다.
examples:
  - bad: snapshot.yaml
    name: a topic that it sees and may not read
    finds: ["ACL allow User:billing describe topic orders [topic-read-missing]"]
    text: |
      authorizer: true
      acls:
        - {resource_type: TOPIC, resource_name: orders, pattern_type: LITERAL, principal: "User:billing", host: "*", operation: DESCRIBE, permission: ALLOW}
        - {resource_type: GROUP, resource_name: billing, pattern_type: LITERAL, principal: "User:billing", host: "*", operation: READ, permission: ALLOW}
  - bad: snapshot.yaml
    finds: ["ACL allow User:billing read topic orders [group-read-missing]"]
    text: |
      authorizer: true
      brokers:
        - id: 1
          host: kafka-1
          configs:
            process.roles: {value: broker}
            authorizer.class.name: {value: org.apache.kafka.metadata.authorizer.StandardAuthorizer, source: STATIC_BROKER_CONFIG}
      acls:
        - {resource_type: TOPIC, resource_name: orders, pattern_type: LITERAL, principal: "User:billing", host: "*", operation: READ, permission: ALLOW}
        - {resource_type: GROUP, resource_name: audit, pattern_type: LITERAL, principal: "User:audit", host: "*", operation: READ, permission: ALLOW}
  - good: snapshot.yaml
    name: permissions on its own group, or through User:*
    text: |
      authorizer: true
      acls:
        - {resource_type: TOPIC, resource_name: orders, pattern_type: LITERAL, principal: "User:billing", host: "*", operation: READ, permission: ALLOW}
        - {resource_type: GROUP, resource_name: billing-, pattern_type: PREFIXED, principal: "User:billing", host: "*", operation: READ, permission: ALLOW}
        - {resource_type: TOPIC, resource_name: orders, pattern_type: LITERAL, principal: "User:shop", host: "*", operation: WRITE, permission: ALLOW}
        - {resource_type: TOPIC, resource_name: orders, pattern_type: LITERAL, principal: "User:mirror-maker", host: "*", operation: READ, permission: ALLOW}
  - undecided: main.tf
    name: the brokers are elsewhere, and may leave groups without ACLs open
    text: |
      provider "kafka" {
        bootstrap_servers = ["kafka-1:9093"]
      }
      resource "kafka_acl" "orders" {
        resource_name       = "orders"
        resource_type       = "Topic"
        acl_principal       = "User:app"
        acl_host            = "*"
        acl_operation       = "Read"
        acl_permission_type = "Allow"
      }
  - good: strimzi
    name: a super user needs no ACL
    text: |
      apiVersion: kafka.strimzi.io/v1
      kind: Kafka
      metadata: {name: main}
      spec:
        kafka:
          authorization: {type: simple, superUsers: [CN=ledger]}
          listeners:
            - {name: tls, port: 9093, type: internal, tls: true, authentication: {type: tls}}
        entityOperator: {userOperator: {}}
      ---
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaNodePool
      metadata: {name: nodes, labels: {strimzi.io/cluster: main}}
      spec: {replicas: 3, roles: [broker, controller], storage: {type: persistent-claim, size: 50Gi}}
      ---
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaUser
      metadata: {name: ledger, labels: {strimzi.io/cluster: main}}
      spec:
        authentication: {type: tls}
        authorization:
          type: simple
          acls:
            - {resource: {type: topic, name: payments}, operations: [Read]}
  - undecided: strimzi
    name: the consumer may be a super user
    text: |
      apiVersion: kafka.strimzi.io/v1
      kind: Kafka
      metadata: {name: main}
      spec:
        kafka:
          authorization: {type: simple, superUsers: ["${ADMIN}"]}
          listeners:
            - {name: tls, port: 9093, type: internal, tls: true, authentication: {type: tls}}
        entityOperator: {userOperator: {}}
      ---
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaNodePool
      metadata: {name: nodes, labels: {strimzi.io/cluster: main}}
      spec: {replicas: 3, roles: [broker, controller], storage: {type: persistent-claim, size: 50Gi}}
      ---
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaUser
      metadata: {name: ledger, labels: {strimzi.io/cluster: main}}
      spec:
        authentication: {type: tls}
        authorization:
          type: simple
          acls:
            - {resource: {type: topic, name: payments}, operations: [Describe]}
            - {resource: {type: group, name: payments}, operations: [Read]}
  - good: strimzi
    name: no group has an ACL, so all are open
    environment: development
    text: |
      apiVersion: kafka.strimzi.io/v1
      kind: Kafka
      metadata: {name: main}
      spec:
        kafka:
          authorization: {type: simple}
          config: {allow.everyone.if.no.acl.found: true}
          listeners:
            - {name: tls, port: 9093, type: internal, tls: true, authentication: {type: tls}}
        entityOperator: {userOperator: {}}
      ---
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaNodePool
      metadata: {name: nodes, labels: {strimzi.io/cluster: main}}
      spec: {replicas: 3, roles: [broker, controller], storage: {type: persistent-claim, size: 50Gi}}
      ---
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaUser
      metadata: {name: ledger, labels: {strimzi.io/cluster: main}}
      spec:
        authentication: {type: tls}
        authorization:
          type: simple
          acls:
            - {resource: {type: topic, name: payments}, operations: [Read]}
  - undecided: snapshot.yaml
    name: its group may be open
    text: |
      authorizer: true
      brokers:
        - id: 1
          host: kafka-1
          configs:
            process.roles: {value: broker}
            authorizer.class.name: {value: org.apache.kafka.metadata.authorizer.StandardAuthorizer, source: STATIC_BROKER_CONFIG}
            allow.everyone.if.no.acl.found: {value: null, source: STATIC_BROKER_CONFIG, sensitive: true}
      acls:
        - {resource_type: TOPIC, resource_name: orders, pattern_type: LITERAL, principal: "User:billing", host: "*", operation: READ, permission: ALLOW}
        - {resource_type: GROUP, resource_name: audit, pattern_type: LITERAL, principal: "User:audit", host: "*", operation: DESCRIBE, permission: ALLOW}
  - bad: snapshot.yaml
    name: an ACL on all groups closes them
    finds: ["ACL allow User:billing read topic orders [group-read-missing]"]
    text: |
      authorizer: true
      brokers:
        - id: 1
          host: kafka-1
          configs:
            process.roles: {value: broker}
            authorizer.class.name: {value: org.apache.kafka.metadata.authorizer.StandardAuthorizer, source: STATIC_BROKER_CONFIG}
            allow.everyone.if.no.acl.found: {value: null, source: STATIC_BROKER_CONFIG, sensitive: true}
      acls:
        - {resource_type: TOPIC, resource_name: orders, pattern_type: LITERAL, principal: "User:billing", host: "*", operation: READ, permission: ALLOW}
        - {resource_type: GROUP, resource_name: "*", pattern_type: LITERAL, principal: "User:audit", host: "*", operation: DESCRIBE, permission: ALLOW}
