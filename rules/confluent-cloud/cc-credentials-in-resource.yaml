id: cc-credentials-in-resource
title: Resource contains an API secret
impact: exposure
severity: {production: medium, test: medium, development: low}
for: credential
when: credential.kind == "inline"
require: "!credential.has_readable_secret"
message: The {credential.name} contain an API secret in plain text.
guide: "6"
references:
  - https://registry.terraform.io/providers/confluentinc/confluent/latest/docs
why: Anyone with a copy of the file or the repository's history gets all permissions of the API key.
fix:
  summary: Read the secret from a sensitive variable, the API key resource or the provider's environment
  note: Then rotate the key, because the old secret remains in the history.
ko:
  title: 리소스에 API 시크릿이 들어 있습니다
  message: "{credential.name}에 API 시크릿이 평문으로 들어 있습니다."
  why: 파일 사본이나 저장소 이력을 가진 누구나 API 키의 모든 권한을 얻습니다.
  fix:
    summary: 시크릿을 민감한 변수, API 키 리소스 또는 프로바이더의 환경 변수에서 읽습니다
    note: 기존 시크릿이 이력에 남으므로 키도 교체하십시오.
examples:
  - bad: main.tf
    text: |
      resource "confluent_kafka_topic" "orders" {
        topic_name = "orders"
        credentials {
          key    = "ABCDEF0123456789"
          # finding:
          secret = "cfltabcdefghijklmnopqrstuvwxyz"
        }
      }
  - good: main.tf
    text: |
      variable "secret" { sensitive = true }
      resource "confluent_kafka_topic" "orders" {
        topic_name = "orders"
        credentials {
          key    = confluent_api_key.manager.id
          secret = confluent_api_key.manager.secret
        }
      }
      resource "confluent_kafka_topic" "others" {
        topic_name = "others"
        credentials {
          key    = "ABCDEF0123456789"
          secret = var.secret
        }
      }
