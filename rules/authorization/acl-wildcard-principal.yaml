id: acl-wildcard-principal
title: ACL applies to every client
impact: exposure
severity: {production: high, test: medium, development: low}
escalate:
  - when: acl.operation in ["all", "alter", "alter_configs", "cluster_action", "delete"] && acl.is_for_all_resources
    severity: {production: critical, test: high, development: medium}
for: acl
when: acl.permission == "allow" && acl.operation != "describe"
require: acl.principal != "User:*"
message: >-
  An ACL grants everyone ({acl.principal}) "{acl.operation}" on {acl.resource_type}
  {acl.resource_pattern}.
guide: "6"
references:
  - https://kafka.apache.org/documentation/#security_authz
  - https://kafka.apache.org/documentation/#security_authz_cli
peers: [conduktor/ACL-013]
why: >-
  User:* matches every principal, including User:ANONYMOUS. Every client that can connect gets this
  access.
fix:
  summary: Replace this ACL with one for each service
  short: Give each service its own ACLs, then remove this one
  stages:
    - Give each service its own ACLs, limited to what it needs.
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
    strimzi: Give each client its own KafkaUser with the ACLs that it needs
ko:
  title: ACL이 모든 클라이언트에 적용됩니다
  message: >-
    ACL이 모든 클라이언트({acl.principal})에 {acl.resource_type}
    {acl.resource_pattern} 리소스의 "{acl.operation}" 권한을 줍니다.
  why: User:*는 User:ANONYMOUS를 포함한 모든 주체와 일치합니다. 연결할 수 있는 모든 클라이언트가 이 권한을 얻습니다.
  fix:
    summary: 이 ACL을 서비스별 ACL로 바꿉니다
    short: 서비스마다 ACL을 만든 뒤 이 ACL을 제거합니다
    stages:
      - 서비스마다 필요한 범위의 ACL을 따로 부여합니다.
      - |-
        이 ACL을 제거합니다.

            {acl.connected_removal}
      - 이 ACL을 제거합니다.
      - 거부되는 클라이언트가 있는지 로그를 확인합니다.
    note:
      - allow.everyone.if.no.acl.found=true이면 리소스의 마지막 ACL을 제거할 때 그 리소스가 모두에게 열립니다.
    platforms:
      strimzi: 클라이언트마다 필요한 ACL을 가진 KafkaUser를 만듭니다
examples:
  - bad: snapshot.yaml
    finds: ["ACL allow User:* read topic orders"]
    text: |
      authorizer: true
      acls:
        - {resource_type: TOPIC, resource_name: orders, pattern_type: LITERAL, principal: "User:*", host: "*", operation: READ, permission: ALLOW}
  - good: snapshot.yaml
    name: denying access or describing topics is fine for every client
    text: |
      authorizer: true
      acls:
        - {resource_type: TOPIC, resource_name: orders, pattern_type: LITERAL, principal: "User:*", host: 10.0.0.1, operation: WRITE, permission: DENY}
        - {resource_type: TOPIC, resource_name: orders, pattern_type: LITERAL, principal: "User:*", host: "*", operation: DESCRIBE, permission: ALLOW}
        - {resource_type: TOPIC, resource_name: orders, pattern_type: LITERAL, principal: "User:billing", host: "*", operation: READ, permission: ALLOW}
  - bad: main.tf
    name: in Terraform
    text: |
      provider "kafka" {
        bootstrap_servers = ["kafka-1:9093"]
      }
      resource "kafka_acl" "orders" {
        resource_name       = "orders"
        resource_type       = "Topic"
        # finding:
        acl_principal       = "User:*"
        acl_host            = "*"
        acl_operation       = "Read"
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
        acl_principal       = var.given
        acl_host            = "*"
        acl_operation       = "Read"
        acl_permission_type = "Allow"
      }
