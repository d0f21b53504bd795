id: acl-overbroad-resource
title: An ACL grants more than one service needs
impact: exposure
severity: {production: high, test: medium, development: off}
escalate:
  - when: acl.resource_type == "group" && acl.operation != "all"
    severity: {production: medium, test: low, development: off}
  - when: "!acl.is_for_all_resources"
    severity: {production: low, test: low, development: off}
for: acl
when: acl.permission == "allow" && acl.principal != "User:*"
require: "!acl.is_overbroad"
message: "{acl.principal} is allowed to {acl.permitted_action}"
guide: "6"
references:
  - https://kafka.apache.org/documentation/#security_authz
  - https://cwiki.apache.org/confluence/display/KAFKA/KIP-290%3A+Support+for+Prefixed+ACLs
peers: [conduktor/ACL-003, conduktor/ACL-005]
why: |
  With such permissions, a bug or a leaked password of one service affects the whole cluster: topics
  of other services can be read, overwritten or deleted.
fix:
  summary: Replace this ACL by narrower ones
  stages:
    - Allow {acl.principal} the operations that it uses, on its own topics and groups or on their common prefix.
    - |-
      Remove this ACL{cluster.is_running ? ", with --bootstrap-server added:" : "."}

          {has(acl.removal) ? acl.removal : ""}
    - Watch kafka.authorizer.logger for clients that are denied.
examples:
  - bad: snapshot.yaml
    finds: ["ACL allow User:app write topic *", "ACL allow User:web all topic orders", "ACL allow User:app read topic prefix o"]
    text: |
      authorizer: true
      acls:
        - {resource_type: TOPIC, resource_name: "*", pattern_type: LITERAL, principal: "User:app", host: "*", operation: WRITE, permission: ALLOW}
        - {resource_type: TOPIC, resource_name: o, pattern_type: PREFIXED, principal: "User:app", host: "*", operation: READ, permission: ALLOW}
        - {resource_type: TOPIC, resource_name: orders, pattern_type: LITERAL, principal: "User:web", host: "*", operation: ALL, permission: ALLOW}
  - good: snapshot.yaml
    name: a single topic, a prefix, an administrator, a mirror
    text: |
      authorizer: true
      acls:
        - {resource_type: TOPIC, resource_name: orders, pattern_type: LITERAL, principal: "User:app", host: "*", operation: WRITE, permission: ALLOW}
        - {resource_type: TOPIC, resource_name: orders-, pattern_type: PREFIXED, principal: "User:app", host: "*", operation: READ, permission: ALLOW}
        - {resource_type: CLUSTER, resource_name: kafka-cluster, pattern_type: LITERAL, principal: "User:kafka-admin", host: "*", operation: ALL, permission: ALLOW}
        - {resource_type: TOPIC, resource_name: "*", pattern_type: LITERAL, principal: "User:mirror-maker", host: "*", operation: READ, permission: ALLOW}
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
        # finding:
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
