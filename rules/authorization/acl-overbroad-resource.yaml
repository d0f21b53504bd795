id: acl-overbroad-resource
title: ACL grants more than one service needs
impact: exposure
severity: {production: medium, test: low, development: off}
for: acl
when: acl.permission == "allow" && acl.principal != "User:*"
check: authorization.breadth
guide: "6"
references:
  - https://kafka.apache.org/documentation/#security_authz
  - https://cwiki.apache.org/confluence/display/KAFKA/KIP-290%3A+Support+for+Prefixed+ACLs
peers: [conduktor/ACL-003, conduktor/ACL-005]
why: >-
  A bug or a leaked password in one service can read, overwrite or delete data that the service does
  not need.
fix:
  summary: Replace this ACL with narrower ones
  stages:
    - >-
      Allow {acl.principal} the operations that it uses, on its own topics and groups or on their
      common prefix.
    - when: has(acl.removal)
      text: |-
        Remove this ACL:

            {acl.connected_removal}
    - when: "!has(acl.removal)"
      text: Remove this ACL.
    - Watch the logs for clients that are denied.
  note:
    - when: cluster.may_allow_everyone
      text: >-
        With allow.everyone.if.no.acl.found=true, removing the last ACL of a resource opens it to everyone.
  platforms:
    strimzi <0.32:
      summary: "Limit the ACLs of the KafkaUser to the topics and operations that it needs, for example:"
      short: Limit the ACLs of the KafkaUser to the topics and operations that it needs
      code: |
        spec:
          authorization:
            type: simple
            acls:
              - resource:
                  type: topic
                  name: orders-
                  patternType: prefix
                operation: Read  # producers: Write
    strimzi:
      summary: "Limit the ACLs of the KafkaUser to the topics and operations that it needs, for example:"
      short: Limit the ACLs of the KafkaUser to the topics and operations that it needs
      code: |
        spec:
          authorization:
            type: simple
            acls:
              - resource:
                  type: topic
                  name: orders-
                  patternType: prefix
                operations: [Read, Describe]  # producers: [Write, Describe]
problems:
  wide-access:
    title: ACL gives access to every topic
    message: An ACL grants {acl.principal} the permission "{acl.operation}" on all topics.
  more-than-needed:
    pedantic: true
    escalate:
      - when: "!acl.is_for_all_resources"
        severity: {production: low}
    message: >-
      An ACL grants {acl.principal} the permission "{acl.operation}" on {acl.resource_type}
      {acl.resource_pattern}.
  cluster-alter:
    title: ACL lets a service grant itself any permission
    pedantic: true
    message: An ACL grants {acl.principal} the permission "{acl.operation}" on the cluster.
    why: Alter on the cluster allows creating and deleting ACLs, so no other ACL limits this principal.
ko:
  title: ACL이 서비스에 필요한 것보다 많은 권한을 줍니다
  why: 서비스 하나의 버그나 비밀번호 유출로 그 서비스에 필요 없는 데이터까지 읽히거나 변경, 삭제될 수 있습니다.
  fix:
    summary: 이 ACL을 범위가 더 좁은 ACL로 바꿉니다
    stages:
      - "{acl.principal}에 자신의 토픽과 그룹 또는 그 공통 접두사에서 실제로 쓰는 작업만 허용합니다."
      - |-
        이 ACL을 제거합니다.

            {acl.connected_removal}
      - 이 ACL을 제거합니다.
      - 거부되는 클라이언트가 있는지 로그를 확인합니다.
    note:
      - allow.everyone.if.no.acl.found=true이면 리소스의 마지막 ACL을 제거할 때 그 리소스가 모두에게 열립니다.
    platforms:
      strimzi <0.32:
        summary: "KafkaUser의 ACL을 필요한 토픽과 작업으로 제한합니다. 예:"
        short: KafkaUser의 ACL을 필요한 토픽과 작업으로 제한합니다
      strimzi:
        summary: "KafkaUser의 ACL을 필요한 토픽과 작업으로 제한합니다. 예:"
        short: KafkaUser의 ACL을 필요한 토픽과 작업으로 제한합니다
  problems:
    wide-access:
      title: ACL이 모든 토픽에 대한 접근을 허용합니다
      message: ACL이 {acl.principal}에 모든 토픽의 "{acl.operation}" 권한을 줍니다.
    more-than-needed:
      message: >-
        ACL이 {acl.principal}에 {acl.resource_type} {acl.resource_pattern} 리소스의
        "{acl.operation}" 권한을 줍니다.
    cluster-alter:
      title: 서비스가 스스로 모든 권한을 부여할 수 있습니다
      message: ACL이 {acl.principal}에 클러스터의 "{acl.operation}" 권한을 줍니다.
      why: 클러스터의 Alter 권한으로 ACL을 만들고 삭제할 수 있으므로 다른 ACL로는 이 주체를 제한할 수 없습니다.
examples:
  - bad: snapshot.yaml
    finds: ["ACL allow User:app write topic * [wide-access]", "ACL allow User:web all topic orders [more-than-needed]", "ACL allow User:app read topic prefix o [more-than-needed]"]
    text: |
      authorizer: true
      acls:
        - {resource_type: TOPIC, resource_name: "*", pattern_type: LITERAL, principal: "User:app", host: "*", operation: WRITE, permission: ALLOW}
        - {resource_type: TOPIC, resource_name: o, pattern_type: PREFIXED, principal: "User:app", host: "*", operation: READ, permission: ALLOW}
        - {resource_type: TOPIC, resource_name: orders, pattern_type: LITERAL, principal: "User:web", host: "*", operation: ALL, permission: ALLOW}
  - bad: snapshot.yaml
    name: Alter on the cluster
    finds: ["ACL allow User:app alter cluster kafka-cluster [cluster-alter]"]
    text: |
      authorizer: true
      acls:
        - {resource_type: CLUSTER, resource_name: kafka-cluster, pattern_type: LITERAL, principal: "User:app", host: "*", operation: ALTER, permission: ALLOW}
  - good: snapshot.yaml
    name: a single topic, a prefix, and Describe on the cluster
    text: |
      authorizer: true
      acls:
        - {resource_type: TOPIC, resource_name: orders, pattern_type: LITERAL, principal: "User:app", host: "*", operation: WRITE, permission: ALLOW}
        - {resource_type: TOPIC, resource_name: orders-, pattern_type: PREFIXED, principal: "User:app", host: "*", operation: READ, permission: ALLOW}
        - {resource_type: CLUSTER, resource_name: kafka-cluster, pattern_type: LITERAL, principal: "User:auditor", host: "*", operation: DESCRIBE, permission: ALLOW}
  - bad: main.tf
    name: in Terraform
    text: |
      provider "kafka" {
        bootstrap_servers = ["kafka-1:9093"]
      }
      resource "kafka_acl" "orders" {
        resource_name       = "orders"
        resource_type       = "Topic"
        acl_principal       = "User:app"
        acl_host            = "*"
        # finding: more-than-needed
        acl_operation       = "All"
        acl_permission_type = "Allow"
      }
  - undecided: main.tf
    name: a variable without a value
    text: |
      provider "kafka" {
        bootstrap_servers = ["kafka-1:9093"]
      }
      variable "given" {}
      resource "kafka_acl" "orders" {
        resource_name       = "orders"
        resource_type       = "Topic"
        acl_principal       = "User:app"
        acl_host            = "*"
        acl_operation       = var.given
        acl_permission_type = "Allow"
      }
  - bad: snapshot.yaml
    name: everything on every topic, whatever the name of the principal
    finds: ["ACL allow User:shop-admin all topic * [wide-access]"]
    text: |
      authorizer: true
      acls:
        - {resource_type: TOPIC, resource_name: "*", pattern_type: LITERAL, principal: "User:shop-admin", host: "*", operation: ALL, permission: ALLOW}
  - bad: snapshot.yaml
    name: a mirror that reads every topic
    finds: ["ACL allow User:mirror-maker read topic * [more-than-needed]"]
    text: |
      authorizer: true
      acls:
        - {resource_type: TOPIC, resource_name: "*", pattern_type: LITERAL, principal: "User:mirror-maker", host: "*", operation: READ, permission: ALLOW}
