id: acl-wildcard-principal
title: An ACL applies to every client
impact: exposure
severity: {production: high, test: medium, development: low}
escalate:
  - when: acl.operation in ["all", "alter", "alter_configs", "cluster_action", "delete"] && acl.is_for_all_resources
    severity: {production: critical, test: high, development: medium}
for: acl
when: acl.permission == "allow" && acl.operation != "describe"
require: acl.principal != "User:*"
message: "every client is allowed to {acl.permitted_action}, even without credentials ({acl.principal})"
guide: "6"
references:
  - https://kafka.apache.org/documentation/#security_authz
  - https://kafka.apache.org/documentation/#security_authz_cli
peers: [conduktor/ACL-013]
why: |
  User:* matches every principal, including User:ANONYMOUS. Every client that reaches a listener
  gets this access, with or without credentials.
fix:
  summary: Replace this ACL by one for each service
  stages:
    - Give each service an ACL of its own, for only what it needs.
    - |-
      Remove this ACL{cluster.is_running ? ", with --bootstrap-server added:" : "."}

          {has(acl.removal) ? acl.removal : ""}
    - Watch kafka.authorizer.logger for clients that are denied.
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
