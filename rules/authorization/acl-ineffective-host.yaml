id: acl-ineffective-host
title: ACL host never matches a client
impact: broken
severity: {production: medium, test: medium, development: medium}
for: acl
require: acl.host_works
message: The host {acl.host} in an ACL of {acl.principal} is not a single, fully written IP address.
references:
  - https://kafka.apache.org/documentation/#security_authz_cli
  - https://docs.confluent.io/platform/current/security/authorization/acls/overview.html
why: >-
  Kafka compares the host literally with the client's IP address. With a name, or a range before
  Kafka 4.4, an allow entry grants nothing and a deny entry blocks nothing.
fix:
  summary: Add an ACL for each IP address of the client, then remove this one
  command: "{acl.removal}"
  harm: opens-resource
  effect: now
  note: Write all eight groups of an IPv6 address, without "::".
ko:
  title: ACL의 호스트가 어떤 클라이언트와도 일치하지 않습니다
  message: "{acl.principal}의 ACL에 있는 호스트({acl.host})가 완전한 형태의 단일 IP 주소가 아닙니다."
  why: Kafka는 호스트를 클라이언트 IP 주소와 문자 그대로 비교합니다. 이름이나 범위(Kafka 4.4 미만)를 쓰면 허용도 거부도 적용되지 않습니다.
  fix:
    summary: 클라이언트의 IP 주소마다 ACL을 추가한 뒤 이 ACL을 제거합니다
    note: IPv6 주소는 "::" 없이 여덟 그룹을 모두 적습니다.
examples:
  - bad: snapshot.yaml
    name: a range, a host name, and a shortened IPv6 address
    finds:
      - ACL allow User:app read topic orders from 10.0.0.0/8
      - ACL allow User:app read topic orders from app.example.com
      - "ACL deny User:app read topic orders from ::1"
    text: |
      authorizer: true
      acls:
        - {resource_type: TOPIC, resource_name: orders, pattern_type: LITERAL, principal: "User:app", host: 10.0.0.0/8, operation: READ, permission: ALLOW}
        - {resource_type: TOPIC, resource_name: orders, pattern_type: LITERAL, principal: "User:app", host: app.example.com, operation: READ, permission: ALLOW}
        - {resource_type: TOPIC, resource_name: orders, pattern_type: LITERAL, principal: "User:app", host: "::1", operation: READ, permission: DENY}
  - good: snapshot.yaml
    text: |
      authorizer: true
      acls:
        - {resource_type: TOPIC, resource_name: orders, pattern_type: LITERAL, principal: "User:app", host: "*", operation: READ, permission: ALLOW}
        - {resource_type: TOPIC, resource_name: orders, pattern_type: LITERAL, principal: "User:app", host: 10.0.0.17, operation: READ, permission: ALLOW}
        - {resource_type: TOPIC, resource_name: orders, pattern_type: LITERAL, principal: "User:app", host: "0:0:0:0:0:0:0:1", operation: READ, permission: ALLOW}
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
        # finding:
        acl_host            = "10.0.0.0/8"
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
        acl_principal       = "User:app"
        acl_host            = var.given
        acl_operation       = "Read"
        acl_permission_type = "Allow"
      }
