id: controller-not-voting
title: A controller is only an observer
impact: broken
severity: {production: medium, test: low, development: low}
for: observer
require: observer.is_only_broker
message: >-
  {observer.name:Controller|Controllers} {observer.name} {observes|observe} the quorum without a
  vote.
guide: "4"
references:
  - https://kafka.apache.org/documentation/#kraft_reconfig
  - https://cwiki.apache.org/confluence/display/KAFKA/KIP-853%3A+KRaft+Controller+Membership+Changes
why: |
  In a dynamic quorum, a new controller stays an observer until it is added as a voter. If only one
  of three controllers votes, losing it stops the cluster.
fix:
  summary: "Make it a voter. Run this on its host, where server.properties is its configuration:"
  short: Run `kafka-metadata-quorum.sh add-controller` on the controller's host
  code: "{cluster.add_controller_command}"
  note: Wait until the controller has caught up, and add one controller at a time.
ko:
  title: 컨트롤러가 투표권 없는 observer입니다
  message: "{observer.name} 컨트롤러는 쿼럼의 투표자가 아닌 옵저버입니다."
  why: >-
    동적 쿼럼에서 새 컨트롤러는 투표자로 추가할 때까지 observer로 남습니다. 컨트롤러 세 대 중 한 대만 투표자라면, 그 한 대를 잃는 순간 클러스터가
    멈춥니다.
  fix:
    summary: "투표자로 추가합니다. 그 컨트롤러의 호스트에서 실행하며, server.properties는 그 설정 파일입니다:"
    short: 컨트롤러의 호스트에서 `kafka-metadata-quorum.sh add-controller`를 실행합니다
    note: 컨트롤러가 따라잡을 때까지 기다린 뒤 한 번에 하나씩 추가하십시오.
examples:
  - bad: snapshot.yaml
    finds: [observer 102]
    text: |
      brokers: [{id: 1, host: kafka-1}]
      quorum:
        leader: 101
        epoch: 4
        high_watermark: 900
        voters: [{id: 101, log_end_offset: 900, lag: 0}]
        observers: [{id: 1, log_end_offset: 900, lag: 0}, {id: 102, log_end_offset: 900, lag: 0}]
  - good: snapshot.yaml
    name: brokers are always observers
    text: |
      brokers: [{id: 1, host: kafka-1}, {id: 2, host: kafka-2}]
      quorum:
        leader: 101
        epoch: 4
        high_watermark: 900
        voters: [{id: 101, log_end_offset: 900, lag: 0}]
        observers: [{id: 1, log_end_offset: 900, lag: 0}, {id: 2, log_end_offset: 900, lag: 0}]
  - bad: snapshot.yaml
    name: a combined node with a new disk has not been added again
    finds: [observer 2]
    text: |
      brokers:
        - {id: 1, host: kafka-1}
        - id: 2
          host: kafka-2
          configs:
            process.roles: {value: "broker,controller", source: STATIC_BROKER_CONFIG}
      quorum:
        leader: 1
        epoch: 4
        high_watermark: 900
        voters: [{id: 1, log_end_offset: 900, last_fetch_ms: 1700000060000}]
        observers:
          - {id: 2, directory_id: 3cfc302e-aa24-8b37-4521-f2c19a8da0b0, log_end_offset: 900, last_fetch_ms: 1700000060000}
          - {id: 2, directory_id: d3b4796a-61e6-477d-950c-0ea31e419b4c, log_end_offset: 850, last_fetch_ms: 1700000055000}
  - good: snapshot.yaml
    name: the leader still lists a former disk and a removed controller
    text: |
      brokers: [{id: 1, host: kafka-1}]
      quorum:
        leader: 101
        epoch: 4
        high_watermark: 900
        voters:
          - {id: 101, log_end_offset: 900, last_fetch_ms: 1700000060000}
          - {id: 102, directory_id: 3cfc302e-aa24-8b37-4521-f2c19a8da0b0, log_end_offset: 900, last_fetch_ms: 1700000060000}
        observers:
          - {id: 1, log_end_offset: 900, last_fetch_ms: 1700000060000}
          - {id: 102, directory_id: d3b4796a-61e6-477d-950c-0ea31e419b4c, log_end_offset: 850, last_fetch_ms: 1700000055000}
          - {id: 103, log_end_offset: 800, last_fetch_ms: 1700000000000}
