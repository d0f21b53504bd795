id: last-topics-deleted
title: Change deletes all declared topics
impact: data-loss
severity: {production: critical, test: medium, development: "off"}
for: removal
check: changes.topics.last_declarations
effect: deletes-data
references:
  - https://strimzi.io/docs/operators/latest/deploying#using-the-topic-operator-str
  - https://kafka.apache.org/documentation/#basic_ops_modify_topic
why: Deleting a topic deletes its records and the offsets of its consumers.
subject: topic {item}
outcome: deletes topic {item}
fix:
  summary: >-
    Keep the declaration until no client needs the records. To stop managing the topic, first
    configure its tool to retain it.
  short: Keep the declaration, or first configure its tool to retain the topic
problems:
  deleted:
    possible: is_possible
    title: Change deletes a topic
    message: Topic {item} is no longer declared, so the tool that manages it deletes it.
  retargeted:
    possible: is_possible
    title: Change moves a topic to another cluster
    message:
      - when: is_possible
        text: The change to {key} deletes topic {item} if the resulting value differs.
      - The change to {key} deletes topic {item} and declares an empty one elsewhere.
    outcome: deletes topic {item} by changing its `{key}`
    fix: Keep the value of {key}. To migrate, declare a second topic, and move the data and clients first.
ko:
  title: 변경으로 선언된 모든 토픽이 삭제됩니다
  why: 토픽을 삭제하면 레코드와 컨슈머 오프셋도 삭제됩니다.
  outcome: "{item} 토픽 삭제"
  fix:
    summary: 레코드가 필요한 클라이언트가 없어질 때까지 선언을 유지합니다. 관리만 중단하려면 먼저 도구가 토픽을 보존하도록 설정합니다.
    short: 선언을 유지하거나, 먼저 도구가 토픽을 보존하도록 설정합니다
  problems:
    deleted:
      title: 변경으로 토픽이 삭제됩니다
      message: "{item} 토픽의 선언이 없어져 관리 도구가 토픽을 삭제합니다."
    retargeted:
      title: 변경으로 토픽이 다른 클러스터로 옮겨집니다
      message:
        - "{key} 변경의 결과 값이 다르면 {item} 토픽이 삭제됩니다."
        - "{key} 변경으로 {item} 토픽이 삭제되고 다른 곳에 빈 토픽이 선언됩니다."
      outcome: "`{key}` 변경으로 {item} 토픽 삭제"
      fix: 기존 {key} 값을 유지합니다. 이전하려면 먼저 두 번째 토픽을 선언하고 데이터와 클라이언트를 옮깁니다.
examples:
  - bad: topics.yaml
    name: the only topic
    files:
      before/topics.yaml: |
        # finding: deleted
        apiVersion: kafka.strimzi.io/v1
        kind: KafkaTopic
        metadata: {name: orders, labels: {strimzi.io/cluster: main}}
        spec: {partitions: 6}
      topics.yaml: ""
  - bad: main.tf
    name: the only topic of an external cluster selects one of the stack
    files:
      before/main.tf: |
        resource "aiven_kafka" "main" { service_name = "main" }
        resource "aiven_kafka_topic" "orders" {
          topic_name   = "orders"
          service_name = "legacy"
        }
      main.tf: |
        resource "aiven_kafka" "main" { service_name = "main" }
        resource "aiven_kafka_topic" "orders" {
          topic_name   = "orders"
          # finding: retargeted
          service_name = "main"
        }
  - good: topics.yaml
    name: a resource that Helm keeps
    files:
      before/topics.yaml: |
        apiVersion: kafka.strimzi.io/v1
        kind: KafkaTopic
        metadata: {name: orders, labels: {strimzi.io/cluster: main}, annotations: {helm.sh/resource-policy: keep}}
        spec: {partitions: 6}
      topics.yaml: ""
