id: acl-principal-without-type
title: ACL principal has no type
impact: broken
severity: {production: high, test: high, development: high}
for: acl
require: acl.principal.matches("^[A-Za-z]+:|\\$")
message: The ACL principal {acl.principal} does not start with a type such as "User:".
references:
  - https://kafka.apache.org/documentation/#security_authz_cli
  - https://registry.terraform.io/providers/Mongey/kafka/latest/docs/resources/acl
why: Kafka rejects an ACL for a bare name, including the distinguished name of a certificate.
fix:
  summary:
    - when: cluster.may_allow_everyone
      text: >-
        Change the principal to `User:{acl.principal}`, together with ACLs for the resource's other
        clients. A first ACL can lock them out
    - Change the principal to `User:{acl.principal}`
  effect: now
ko:
  title: ACL 주체에 유형이 없습니다
  message: ACL 주체({acl.principal})가 "User:" 같은 유형으로 시작하지 않습니다.
  why: Kafka는 인증서의 고유 이름을 포함해 유형 없는 이름의 ACL을 거부합니다.
  fix:
    summary:
      - >-
        주체를 `User:{acl.principal}` 형식으로 바꾸고 이 리소스의 다른 클라이언트에도 ACL을 함께
        만듭니다. 첫 ACL은 다른 클라이언트를 차단할 수 있습니다
      - 주체를 `User:{acl.principal}` 형식으로 바꿉니다
examples:
  - bad: main.tf
    name: a certificate's name
    text: |
      provider "kafka" {
        bootstrap_servers = ["kafka-1:9093"]
      }
      resource "kafka_acl" "orders" {
        resource_name       = "orders"
        resource_type       = "Topic"
        # finding:
        acl_principal       = "CN=app,O=Shop"
        acl_operation       = "Read"
        acl_permission_type = "Allow"
      }
  - good: main.tf
    text: |
      provider "kafka" {
        bootstrap_servers = ["kafka-1:9093"]
      }
      resource "kafka_acl" "orders" {
        resource_name       = "orders"
        resource_type       = "Topic"
        acl_principal       = "User:CN=app,O=Shop"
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
        acl_operation       = "Read"
        acl_permission_type = "Allow"
      }
