id: quota-missing-for-some
title: Only some producers have a quota
impact: outage
severity: {production: low, test: off, development: off}
for: cluster
when: size(cluster.quotas) > 0
require: size(cluster.unlimited_writers) == 0
message: No producer quota applies to {cluster.unlimited_writers}, although other users have one.
references:
  - https://kafka.apache.org/documentation/#design_quotas
why: >-
  One client without a quota can saturate the brokers' network and disks, which slows all other
  clients and replication.
fix:
  summary: Set producer_byte_rate for these users, or as a default for all users
  platforms:
    strimzi: Set spec.quotas.producerByteRate in each of these KafkaUser resources
ko:
  title: 일부 프로듀서에만 쿼터가 있습니다
  message: 다른 사용자와 달리 {cluster.unlimited_writers}에는 프로듀서 쿼터가 없습니다.
  why: 쿼터가 없는 클라이언트 하나가 브로커의 네트워크와 디스크를 독점해 다른 클라이언트와 복제를 느리게 할 수 있습니다.
  fix:
    summary: 이 사용자들에게, 또는 모든 사용자의 기본값으로 producer_byte_rate를 설정합니다
    platforms:
      strimzi: 해당 KafkaUser 리소스마다 spec.quotas.producerByteRate를 설정합니다
examples:
  - bad: strimzi
    text: |
      apiVersion: kafka.strimzi.io/v1
      kind: Kafka
      metadata: {name: events}
      spec: {kafka: {version: 4.3.0, listeners: []}}
      ---
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaUser
      metadata: {name: app, labels: {strimzi.io/cluster: events}}
      spec:
        quotas: {producerByteRate: 1048576}
      ---
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaUser
      metadata: {name: audit, labels: {strimzi.io/cluster: events}}
      spec:
        authorization:
          type: simple
          acls:
            # finding:
            - resource: {type: topic, name: audit, patternType: literal}
              operations: [Write, Describe]
  - good: strimzi
    name: nobody has a quota
    text: |
      apiVersion: kafka.strimzi.io/v1
      kind: Kafka
      metadata: {name: events}
      spec: {kafka: {version: 4.3.0, listeners: []}}
      ---
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaUser
      metadata: {name: audit, labels: {strimzi.io/cluster: events}}
      spec:
        authorization:
          type: simple
          acls:
            - resource: {type: topic, name: audit, patternType: literal}
              operations: [Write, Describe]
  - bad: snapshot.yaml
    finds: ["ACL allow User:audit write topic audit"]
    text: |
      authorizer: true
      brokers: [{id: 1, host: kafka-1}]
      quotas: [{entity: [{type: user, name: app}], values: {producer_byte_rate: 1048576}}]
      acls:
        - {resource_type: TOPIC, resource_name: audit, pattern_type: LITERAL, principal: "User:audit", host: "*", operation: WRITE, permission: ALLOW}
  - good: snapshot.yaml
    name: a quota for all users
    text: |
      authorizer: true
      brokers: [{id: 1, host: kafka-1}]
      quotas: [{entity: [{type: user, name: null}], values: {producer_byte_rate: 1048576}}]
      acls:
        - {resource_type: TOPIC, resource_name: audit, pattern_type: LITERAL, principal: "User:audit", host: "*", operation: WRITE, permission: ALLOW}
