id: producer-ids-accumulating
title: Brokers keep too many producer IDs in memory
impact: outage
severity: {production: medium, test: low, development: low}
for: topic
when: has(topic.producer_ids)
require: topic.producer_ids < 100000
message: The brokers keep {topic.producer_ids} producer IDs for topic {topic.name}.
references:
  - https://cwiki.apache.org/confluence/display/KAFKA/KIP-936%3A+Throttle+number+of+active+PIDs
  - https://kafka.apache.org/documentation/#brokerconfigs_producer.id.expiration.ms
why: |
  Each new idempotent producer gets an ID, and Java's producers are idempotent by default since
  Kafka 3.0. Every replica keeps the state of that ID in its heap for a day (7 days before Kafka 3.4).
  An application that creates a producer for each request fills the heap of all replicas at once,
  and a restart loads the same state again.

  kafkalint counts the IDs only in topics on which its user has the Read permission.
fix:
  summary: Change the application to create one producer per process and reuse it
  note: >-
    Since Kafka 3.4, a lower producer.id.expiration.ms frees memory sooner. Keep it above
    the producers' delivery.timeout.ms.
ko:
  title: 브로커가 너무 많은 프로듀서 ID를 메모리에 보관합니다
  message: 브로커가 {topic.name} 토픽의 프로듀서 ID {topic.producer_ids}개를 보관하고 있습니다.
  why: >-
    브로커는 멱등 프로듀서마다 상태를 힙에 보관합니다. 요청이나 레코드마다 프로듀서를 새로 만드는 애플리케이션이 있으면 이 상태가 쌓여 모든 레플리카의 힙이
    가득 찹니다.
  fix:
    summary: 프로세스마다 프로듀서를 하나만 만들어 재사용하도록 애플리케이션을 고칩니다
    note: >-
      Kafka 3.4부터는 producer.id.expiration.ms를 낮추면 메모리가 더 빨리 해제됩니다. 프로듀서의 delivery.timeout.ms보다는
      크게 유지하십시오.
examples:
  - bad: snapshot.yaml
    finds: [topic orders]
    text: |
      topics: [{name: orders, readable: true, producer_ids: 340000}]
  - good: snapshot.yaml
    text: |
      topics: [{name: orders, readable: true, producer_ids: 1200}]
  - good: snapshot.yaml
    name: the user may not read the topic
    text: |
      topics: [{name: orders}]
