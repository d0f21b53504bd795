id: cc-user-owned-api-key
title: API key belongs to a user account
impact: exposure
severity: {production: medium, test: low, development: off}
for: credential
when: credential.kind == "api-key"
require: credential.owner_kind != "User"
message: API key {credential.name} is owned by a user instead of a service account.
guide: "6"
references:
  - https://docs.confluent.io/cloud/current/security/authenticate/workload-identities/service-accounts/overview.html
why: >-
  The key has all permissions of that person, and applications that use it fail when the account is
  deleted.
fix:
  summary: Create a key for a service account, move the application to it, then delete this key
  note: Changing the owner replaces the key at once and locks out every client that uses the old secret.
ko:
  title: API 키가 사용자 계정 소유입니다
  message: API 키 {credential.name}의 소유자가 서비스 계정이 아닌 사용자입니다.
  why: 키가 그 사용자의 모든 권한을 가지며 계정이 삭제되면 키를 쓰는 애플리케이션이 실패합니다.
  fix:
    summary: 서비스 계정의 키를 만들어 애플리케이션을 전환한 뒤 이 키를 삭제합니다
    note: 소유자를 바꾸면 키가 즉시 교체되어 기존 시크릿을 쓰는 모든 클라이언트가 차단됩니다.
examples:
  - bad: main.tf
    text: |
      resource "confluent_api_key" "orders" {
        display_name = "orders"
        owner {
          id   = "u-abc123"
          # finding:
          kind = "User"
        }
      }
  - good: main.tf
    text: |
      resource "confluent_service_account" "orders" {
        display_name = "orders"
      }
      resource "confluent_api_key" "orders" {
        display_name = "orders"
        owner {
          id   = confluent_service_account.orders.id
          kind = confluent_service_account.orders.kind
        }
      }
  - undecided: main.tf
    text: |
      variable "kind" {}
      resource "confluent_api_key" "orders" {
        display_name = "orders"
        owner {
          id   = "u-abc123"
          kind = var.kind
        }
      }
