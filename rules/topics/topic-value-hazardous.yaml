id: topic-value-hazardous
title: Topic setting can slow the cluster or lose records
impact: outage
severity: {production: medium, test: low, development: off}
escalate:
  - when: is_minor
    severity: {production: low, test: off}
for: topic
check: topics.hazardous_values
references:
  - https://kafka.apache.org/documentation/#topicconfigs_segment.ms
  - https://kafka.apache.org/documentation/#topicconfigs_delete.retention.ms
why: >-
  Kafka accepts this value, and its effect often goes unnoticed until traffic grows or a host is
  briefly slow.
fix:
  summary: Set `{item}` to its default, or to a value close to it
  unset:
    - '{is_needed ? "" : item}'
  effect: now
  unsafe: true
problems:
  tombstones-expire:
    title: Tombstones are deleted too early
    pedantic: true
    message: >-
      {item}={value} on {topic.name:topic|topics} {topic.name} keeps tombstones for less than 10
      minutes.
    why: Consumers that need longer to read a compacted topic miss deletions.
  segment-below-batch:
    title: Segment is smaller than the largest batch
    severity: {production: medium, test: medium, development: low}
    message: >-
      {item}={value} on {topic.name:topic|topics} {topic.name} is lower than the maximum message
      size.
    why: Brokers reject batches that are larger than one segment.
  record-limit-low:
    title: Record size limit is too low
    severity: {production: medium, test: medium, development: low}
    message: >-
      {item}={value} on {topic.name:topic|topics} {topic.name} rejects batches of ordinary size.
    why: The limit is in bytes. Producers that exceed it fail with RecordTooLargeException.
  segments-small:
    title: Segments roll too often
    pedantic: true
    message: "{item}={value} on {topic.name:topic|topics} {topic.name} creates many small segments."
    why: >-
      Each segment needs open files and memory maps. Brokers start slowly, and crash when they run
      out of either.
  flush-frequent:
    title: Logs are flushed too often
    pedantic: true
    message: >-
      {item}={value} on {topic.name:topic|topics} {topic.name} forces frequent flushes to disk.
    why: Writes become many times slower. Kafka relies on replication for durability.
  future-timestamps:
    title: Topic accepts timestamps far in the future
    pedantic: true
    message: >-
      {item}={value} on {topic.name:topic|topics} {topic.name} accepts timestamps more than a year
      in the future.
    why: One such record stops time-based retention from deleting its segment and all later ones.
    fix:
      summary: Set `{item}` to `3600000`, unless producers use future timestamps on purpose
      unset:
        - '{is_needed ? "" : item}'
      effect: now
      unsafe: true
ko:
  title: 토픽 설정이 성능 저하나 레코드 유실을 일으킬 수 있습니다
  why: Kafka는 이 값을 허용하므로 트래픽이 늘거나 호스트가 잠시 느려질 때까지 영향이 드러나지 않는 경우가 많습니다.
  fix: "`{item}` 값을 기본값이나 그에 가까운 값으로 설정합니다"
  problems:
    tombstones-expire:
      title: 툼스톤이 너무 일찍 삭제됩니다
      message: "{topic.name} 토픽의 {item}={value} 설정은 툼스톤을 10분 미만으로 보관합니다."
      why: 컴팩션 토픽을 읽는 데 더 오래 걸리는 컨슈머는 삭제를 놓칩니다.
    segment-below-batch:
      title: 세그먼트가 최대 배치보다 작습니다
      message: "{topic.name} 토픽의 {item}={value} 값이 최대 메시지 크기보다 작습니다."
      why: 브로커는 세그먼트 하나보다 큰 배치를 거부합니다.
    record-limit-low:
      title: 레코드 크기 제한이 너무 낮습니다
      message: "{topic.name} 토픽의 {item}={value} 설정은 보통 크기의 배치도 거부합니다."
      why: 제한의 단위는 바이트입니다. 이를 넘는 프로듀서는 RecordTooLargeException으로 실패합니다.
    segments-small:
      title: 세그먼트가 너무 자주 교체됩니다
      message: "{topic.name} 토픽의 {item}={value} 설정은 작은 세그먼트를 많이 만듭니다."
      why: 세그먼트마다 열린 파일과 메모리 맵이 필요합니다. 브로커의 시작이 느려지고 둘 중 하나가 고갈되면 중단됩니다.
    flush-frequent:
      title: 로그를 너무 자주 플러시합니다
      message: "{topic.name} 토픽의 {item}={value} 설정은 디스크 플러시를 자주 강제합니다."
      why: 쓰기가 몇 배 느려집니다. Kafka는 복제로 내구성을 확보합니다.
    future-timestamps:
      title: 토픽이 먼 미래의 타임스탬프를 허용합니다
      message: "{topic.name} 토픽의 {item}={value} 설정은 1년 넘게 미래인 타임스탬프를 허용합니다."
      why: 그런 레코드 하나만 있어도 해당 세그먼트와 이후 세그먼트가 보존 기간에 따라 삭제되지 않습니다.
      fix: >-
        프로듀서가 의도적으로 미래 시각을 쓰는 경우가 아니면 `{item}` 값을 `3600000`으로 설정합니다
examples:
  - bad: main.tf
    name: values to watch compaction with
    text: |
      resource "kafka_topic" "customers" {
        name               = "customers"
        partitions         = 12
        replication_factor = 3
        config = {
          "cleanup.policy"            = "compact"
          # finding: tombstones-expire
          "delete.retention.ms"       = "100"
          # finding: segments-small
          "segment.ms"                = "100"
          "min.cleanable.dirty.ratio" = "0.01"
        }
      }
  - bad: main.tf
    name: a segment that is smaller than the largest batch
    text: |
      resource "kafka_topic" "documents" {
        name               = "documents"
        partitions         = 12
        replication_factor = 3
        config = {
          "max.message.bytes" = "20971520"
          # finding: segment-below-batch
          "segment.bytes"     = "16777216"
        }
      }
  - bad: strimzi
    text: |
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaTopic
      metadata:
        name: clicks
        labels: {strimzi.io/cluster: bus}
      spec:
        partitions: 12
        replicas: 3
        config:
          # finding: segments-small
          segment.bytes: 1048576
  - good: main.tf
    name: nothing is compacted
    text: |
      resource "kafka_topic" "clicks" {
        name               = "clicks"
        partitions         = 12
        replication_factor = 3
        config = {
          "cleanup.policy"      = "delete"
          "delete.retention.ms" = "100"
          "segment.ms"          = "3600000"
        }
      }
  - bad: main.tf
    name: any timestamp is accepted
    by-hand: producers may date their records ahead on purpose
    text: |
      resource "kafka_topic" "clicks" {
        name               = "clicks"
        partitions         = 12
        replication_factor = 3
        config = {
          # finding: future-timestamps
          "message.timestamp.after.max.ms" = "9223372036854775807"
        }
      }
  - bad: strimzi
    name: values far from their defaults
    text: |
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaTopic
      metadata: {name: orders, labels: {strimzi.io/cluster: events}}
      spec:
        partitions: 6
        replicas: 3
        config:
          cleanup.policy: compact
          # finding: flush-frequent
          flush.messages: 1
          file.delete.delay.ms: 86400000
          min.cleanable.dirty.ratio: 0.99
  - bad: strimzi
    name: sizes in the wrong unit or scope
    by-hand: the intended values are not in the file
    text: |
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaTopic
      metadata: {name: orders, labels: {strimzi.io/cluster: events}}
      spec:
        partitions: 6
        replicas: 3
        config:
          # finding: record-limit-low
          max.message.bytes: 1024
          retention.bytes: 900000000000
