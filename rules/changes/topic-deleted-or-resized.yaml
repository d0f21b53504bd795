id: topic-deleted-or-resized
title: Change deletes or resizes a topic
impact: data-loss
severity: {production: critical, test: medium, development: "off"}
for: transition
check: changes.topics.declarations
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
  deleted-by-command:
    possible: "true"
    title: Added command deletes a topic
    message: The deployment gets a command that deletes topic {item} whenever it runs.
    fix: Remove the command. Once no client needs the records, delete the topic manually.
  retargeted:
    possible: is_possible
    title: Change moves a topic to another cluster
    message:
      - when: is_possible
        text: The change to {key} deletes topic {item} if the resulting value differs.
      - The change to {key} deletes topic {item} and declares an empty one elsewhere.
    outcome: deletes topic {item} by changing its `{key}`
    fix: Keep the value of {key}. To migrate, declare a second topic, and move the data and clients first.
  replaced:
    title: Change deletes and recreates a topic
    message: Changing the {key} of topic {item} from {before} to {after} replaces the topic.
    outcome: deletes and recreates topic {item}
    fix: Keep the {key} at {before}, or add a new topic and move the clients to it.
  resource-renamed:
    title: Renaming a KafkaTopic deletes its topic
    message: The operator deletes topic {item} together with {before}, although another resource declares it.
    fix:
      summary: Keep the name of the resource
      platforms:
        strimzi:
          note: You can rename it after deploying the annotation strimzi.io/managed=false.
  deletion-blocked:
    impact: broken
    severity: {production: high, test: medium, development: "off"}
    effect: refused
    possible: is_possible
    title: Change needs to delete a protected topic
    message: The change needs to delete topic {item}, which is protected against deletion.
    why: Deletion protection or delete.topic.enable=false keeps the topic as it is.
    outcome: fails to delete topic {item}
    fix: Revert the change, or lift the protection first if the records are no longer needed.
  rejected:
    impact: broken
    severity: {production: high, test: medium, development: "off"}
    effect: refused
    possible: is_possible
    title: Change cannot be applied to an existing topic
    message: The {key} of topic {item} cannot be changed from {before} to {after} this way.
    why: Kafka cannot rename a topic or remove partitions. A new replication factor needs enough brokers and a reassignment, which Strimzi only performs with Cruise Control.
    outcome: fails to change the {key} of topic {item}
    fix:
      summary: >-
        For another name or fewer partitions, add a new topic and move the clients to it. For
        another replication factor, reassign the partitions first.
      short: >-
        Move the clients to a new topic; for another replication factor, reassign the partitions
        first
  partitions-added:
    impact: upkeep
    severity: {production: low, test: low, development: low}
    effect: irreversible
    title: Added partitions cannot be removed
    message: Topic {item} grows from {before} to {after} {partition|partitions}.
    why: Kafka cannot remove partitions, and keys map to different partitions afterwards.
    outcome: adds partitions to topic {item}
    fix: If consumers rely on the order of each key, stop the producers until the consumers have caught up.
ko:
  title: 변경으로 토픽이 삭제되거나 크기가 바뀝니다
  why: 토픽을 삭제하면 레코드와 컨슈머 오프셋도 삭제됩니다.
  outcome: "{item} 토픽 삭제"
  fix:
    summary: 레코드가 필요한 클라이언트가 없어질 때까지 선언을 유지합니다. 관리만 중단하려면 먼저 도구가 토픽을 보존하도록 설정합니다.
    short: 선언을 유지하거나, 먼저 도구가 토픽을 보존하도록 설정합니다
  problems:
    deleted:
      title: 변경으로 토픽이 삭제됩니다
      message: "{item} 토픽의 선언이 없어져 관리 도구가 토픽을 삭제합니다."
    deleted-by-command:
      title: 추가된 명령이 토픽을 삭제합니다
      message: 실행될 때마다 {item} 토픽을 삭제하는 명령이 배포에 추가됩니다.
      fix: 명령을 제거합니다. 레코드가 필요한 클라이언트가 없어지면 토픽을 직접 삭제합니다.
    retargeted:
      title: 변경으로 토픽이 다른 클러스터로 옮겨집니다
      message:
        - "{key} 변경의 결과 값이 다르면 {item} 토픽이 삭제됩니다."
        - "{key} 변경으로 {item} 토픽이 삭제되고 다른 곳에 빈 토픽이 선언됩니다."
      outcome: "`{key}` 변경으로 {item} 토픽 삭제"
      fix: 기존 {key} 값을 유지합니다. 이전하려면 먼저 두 번째 토픽을 선언하고 데이터와 클라이언트를 옮깁니다.
    replaced:
      title: 변경으로 토픽이 삭제된 뒤 다시 생성됩니다
      message: "{item} 토픽의 {key} 변경({before} → {after})으로 토픽이 교체됩니다."
      outcome: "{item} 토픽 삭제 후 재생성"
      fix: 기존 {key} 값({before})을 유지하거나, 새 토픽을 추가하고 클라이언트를 옮깁니다.
    resource-renamed:
      title: KafkaTopic 이름을 바꾸면 토픽이 삭제됩니다
      message: 다른 리소스가 선언하더라도 오퍼레이터는 {before} 리소스와 함께 {item} 토픽을 삭제합니다.
      fix:
        summary: 리소스 이름을 유지합니다
        platforms:
          strimzi:
            note: strimzi.io/managed=false 어노테이션을 배포한 뒤 이름을 바꿀 수 있습니다.
    deletion-blocked:
      title: 변경하려면 보호된 토픽을 삭제해야 합니다
      message: 변경하려면 삭제가 금지된 {item} 토픽을 삭제해야 합니다.
      why: 삭제 보호 또는 delete.topic.enable=false 때문에 토픽이 그대로 남습니다.
      outcome: "{item} 토픽 삭제 실패"
      fix: 변경을 되돌리거나, 레코드가 더 필요하지 않으면 먼저 보호를 해제합니다.
    rejected:
      title: 기존 토픽에 적용할 수 없는 변경입니다
      message: "{item} 토픽의 {key} 변경({before} → {after})은 이 방법으로 적용할 수 없습니다."
      why: Kafka는 토픽 이름 변경과 파티션 제거를 지원하지 않습니다. 복제 계수를 바꾸려면 충분한 브로커와 재할당이 필요하며, Strimzi는 Cruise Control이 있어야 재할당합니다.
      outcome: "{item} 토픽의 {key} 변경 실패"
      fix:
        summary: 이름을 바꾸거나 파티션을 줄이려면 새 토픽을 추가하고 클라이언트를 옮깁니다. 복제 계수를 바꾸려면 먼저 파티션을 재할당합니다.
        short: 클라이언트를 새 토픽으로 옮깁니다. 복제 계수 변경은 먼저 파티션을 재할당합니다
    partitions-added:
      title: 추가한 파티션은 제거할 수 없습니다
      message: "{item} 토픽의 파티션이 {before}개에서 {after}개로 늘어납니다."
      why: Kafka는 파티션을 제거할 수 없고, 이후 키가 다른 파티션에 배정됩니다.
      outcome: "{item} 토픽에 파티션 추가"
      fix: 컨슈머가 키별 순서에 의존하면 컨슈머가 따라잡을 때까지 프로듀서를 멈춥니다.
examples:
  - bad: main.tf
    name: a removed resource
    files:
      before/main.tf: |
        # finding: deleted
        resource "kafka_topic" "orders" {
          name               = "orders"
          replication_factor = 3
          partitions         = 6
        }
        resource "kafka_topic" "audit" {
          name               = "audit"
          replication_factor = 3
          partitions         = 6
        }
      main.tf: |
        resource "kafka_topic" "audit" {
          name               = "audit"
          replication_factor = 3
          partitions         = 6
        }
  - bad: main.tf
    name: another cluster ID
    files:
      before/main.tf: |
        resource "confluent_kafka_topic" "orders" {
          topic_name = "orders"
          kafka_cluster { id = "lkc-111111" }
        }
      main.tf: |
        resource "confluent_kafka_topic" "orders" {
          topic_name = "orders"
          # finding: retargeted
          kafka_cluster { id = "lkc-222222" }
        }
  - bad: main.tf
    name: fewer partitions in Terraform
    files:
      before/main.tf: |
        resource "kafka_topic" "orders" {
          name               = "orders"
          replication_factor = 3
          partitions         = 6
        }
      main.tf: |
        resource "kafka_topic" "orders" {
          name               = "orders"
          replication_factor = 3
          # finding: replaced
          partitions         = 3
        }
  - bad: main.tf
    name: fewer partitions of a protected topic
    files:
      before/main.tf: |
        resource "kafka_topic" "orders" {
          name               = "orders"
          replication_factor = 3
          partitions         = 6
          lifecycle { prevent_destroy = true }
        }
      main.tf: |
        resource "kafka_topic" "orders" {
          name               = "orders"
          replication_factor = 3
          # finding: deletion-blocked
          partitions         = 3
          lifecycle { prevent_destroy = true }
        }
  - bad: main.tf
    name: more partitions
    files:
      before/main.tf: |
        resource "kafka_topic" "orders" {
          name               = "orders"
          replication_factor = 3
          partitions         = 6
        }
      main.tf: |
        resource "kafka_topic" "orders" {
          name               = "orders"
          replication_factor = 3
          # finding: partitions-added
          partitions         = 12
        }
  - bad: topics.yaml
    name: fewer partitions in Strimzi
    files:
      before/topics.yaml: |
        apiVersion: kafka.strimzi.io/v1
        kind: KafkaTopic
        metadata: {name: orders, labels: {strimzi.io/cluster: main}}
        spec: {partitions: 6}
      topics.yaml: |
        apiVersion: kafka.strimzi.io/v1
        kind: KafkaTopic
        metadata: {name: orders, labels: {strimzi.io/cluster: main}}
        # finding: rejected
        spec: {partitions: 3}
  - bad: topics.yaml
    name: another resource for the same topic
    files:
      before/topics.yaml: |
        apiVersion: kafka.strimzi.io/v1
        kind: KafkaTopic
        metadata: {name: orders, labels: {strimzi.io/cluster: main}}
        spec: {partitions: 6}
      topics.yaml: |
        apiVersion: kafka.strimzi.io/v1
        kind: KafkaTopic
        # finding: resource-renamed
        metadata: {name: shop, labels: {strimzi.io/cluster: main}}
        spec: {topicName: orders, partitions: 6}
  - good: main.tf
    name: an ignored argument
    files:
      before/main.tf: |
        resource "kafka_topic" "orders" {
          name               = "orders"
          replication_factor = 3
          partitions         = 6
        }
      main.tf: |
        resource "kafka_topic" "orders" {
          name               = "orders"
          replication_factor = 3
          partitions         = 3
          lifecycle { ignore_changes = [partitions] }
        }
  - good: topics.yaml
    name: a topic that is no longer managed
    files:
      before/topics.yaml: |
        apiVersion: kafka.strimzi.io/v1
        kind: KafkaTopic
        metadata: {name: orders, labels: {strimzi.io/cluster: main}}
        spec: {partitions: 6}
      topics.yaml: |
        apiVersion: kafka.strimzi.io/v1
        kind: KafkaTopic
        metadata: {name: orders, labels: {strimzi.io/cluster: main}, annotations: {strimzi.io/managed: "false"}}
        spec: {partitions: 6}
  - bad: kustomization.yaml
    name: the kustomization no longer lists the file
    files:
      before/kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: shop}
        spec:
          kafka:
            replicas: 3
            listeners: [{name: tls, port: 9093, type: internal, tls: true}]
          entityOperator: {topicOperator: {}}
      before/topic.yaml: |
        # finding: deleted
        apiVersion: kafka.strimzi.io/v1beta2
        kind: KafkaTopic
        metadata: {name: orders, labels: {strimzi.io/cluster: shop}}
        spec: {partitions: 1}
      before/kustomization.yaml: |
        resources: [kafka.yaml, topic.yaml]
      kustomization.yaml: |
        resources: [kafka.yaml]
  - bad: compose.yml
    name: an init service that deletes a topic
    files:
      before/compose.yml: |
        services:
          kafka:
            image: apache/kafka:4.1.0
      compose.yml: |
        services:
          kafka:
            image: apache/kafka:4.1.0
          init:
            image: apache/kafka:4.1.0
            # finding: deleted-by-command
            command: /opt/kafka/bin/kafka-topics.sh --bootstrap-server kafka:9092 --delete --topic orders
