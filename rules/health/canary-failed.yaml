id: canary-failed
title: Canary record was not written or read back
impact: broken
severity: {production: high, test: high, development: high}
for: cluster
when: cluster.has_canary
check: health.round_trips
references:
  - https://kafka.apache.org/documentation/#producerconfigs_acks
why: |
  The canary writes and reads as an application does. Applications with the same network and
  settings are likely to fail in the same way.
fix: Check the log, disks and followers of the broker
problems:
  unreachable:
    title: Canary cannot reach a broker
    message: "Broker {item} leads a partition of {name} but is unreachable from this machine: {error}."
    fix: >-
      Check that broker {item} responds, and that clients can reach its address in
      `advertised.listeners`
  handshake:
    title: Canary fails TLS or authentication on a broker
    message: "The TLS or SASL handshake with broker {item} failed: {error}."
    fix: "Compare the certificate and SASL settings of broker {item} with those of the other brokers"
  denied:
    title: Canary is not authorized for its topic
    impact: upkeep
    message: "Broker {item} denied the canary access to topic {name}."
    why: The canary cannot test the brokers without these permissions.
    fix: Grant the user `Write` and `Read` on topic {name}
  no-leader:
    title: Canary partition has no leader
    message: "The canary could not write to a partition of {name} that has no leader."
    fix: "Start the brokers that hold the replicas of {name}"
  not-enough-replicas:
    title: Canary write lacks in-sync replicas
    message: "Broker {item} rejected an acks=all write to {name} because too few replicas are in sync."
    fix: Bring at least `min.insync.replicas` replicas of {name} in sync
  not-written:
    title: Canary write is not acknowledged
    message: "Broker {item} did not acknowledge a write to {name}: {error}."
  not-read:
    title: Canary record cannot be read back
    message: "Broker {item} acknowledged a record in {name} but did not return it: {error}."
ko:
  title: 카나리 레코드를 쓰거나 다시 읽지 못했습니다
  why: 카나리는 애플리케이션과 같은 방식으로 쓰고 읽습니다. 네트워크와 설정이 같은 애플리케이션도 똑같이 실패할 가능성이 높습니다.
  fix: 브로커의 로그, 디스크, 팔로워를 확인합니다
  problems:
    unreachable:
      title: 카나리가 브로커에 연결할 수 없습니다
      message: "{name} 토픽의 파티션 리더인 {item}번 브로커에 이 서버에서 연결할 수 없습니다: {error}."
      fix: "{item}번 브로커가 응답하는지, 클라이언트가 `advertised.listeners`의 주소에 연결할 수 있는지 확인합니다"
    handshake:
      title: 카나리의 TLS 연결 또는 인증이 실패합니다
      message: "{item}번 브로커와의 TLS 또는 SASL 핸드셰이크가 실패했습니다: {error}."
      fix: "{item}번 브로커의 인증서와 SASL 설정을 다른 브로커와 비교합니다"
    denied:
      title: 카나리에 토픽 권한이 없습니다
      message: "{item}번 브로커가 카나리의 {name} 토픽 접근을 거부했습니다."
      why: 이 권한이 없으면 카나리가 브로커를 테스트할 수 없습니다.
      fix: 사용자에게 {name} 토픽의 `Write`와 `Read` 권한을 부여합니다
    no-leader:
      title: 카나리 파티션에 리더가 없습니다
      message: "카나리가 {name} 토픽의 리더 없는 파티션에 쓰지 못했습니다."
      fix: "{name} 토픽의 복제본이 있는 브로커를 시작합니다"
    not-enough-replicas:
      title: 카나리 쓰기에 필요한 동기화 복제본이 부족합니다
      message: "동기화된 복제본이 부족해 {item}번 브로커가 {name} 토픽의 acks=all 쓰기를 거부했습니다."
      fix: "{name} 토픽의 복제본을 `min.insync.replicas`개 이상 동기화합니다"
    not-written:
      title: 카나리 쓰기가 확인되지 않았습니다
      message: "{item}번 브로커가 {name} 토픽 쓰기를 확인하지 않았습니다: {error}."
    not-read:
      title: 카나리 레코드를 다시 읽을 수 없습니다
      message: "{item}번 브로커가 {name} 토픽에 기록한 레코드를 반환하지 않았습니다: {error}."
examples:
  - bad: snapshot.yaml
    name: unreachable
    finds: ["cluster main [unreachable]"]
    text: |
      cluster_id: main
      brokers: [{id: 1, host: kafka-1}]
      canary:
        topic: heartbeat
        records: [{partition: 0, broker: 1, cause: unreachable, error: "kafka-1:9092 refuses connections"}]
  - bad: snapshot.yaml
    name: handshake
    finds: ["cluster main [handshake]"]
    text: |
      cluster_id: main
      brokers: [{id: 1, host: kafka-1}]
      canary:
        topic: heartbeat
        records: [{partition: 0, broker: 1, cause: handshake, error: "certificate verify failed"}]
  - bad: snapshot.yaml
    name: denied
    finds: ["cluster main [denied]"]
    text: |
      cluster_id: main
      brokers: [{id: 1, host: kafka-1}]
      canary:
        topic: heartbeat
        records: [{partition: 0, broker: 1, cause: denied, error: "Topic authorization failed"}]
  - bad: snapshot.yaml
    name: no leader
    finds: ["cluster main [no-leader]"]
    text: |
      cluster_id: main
      brokers: [{id: 1, host: kafka-1}]
      canary:
        topic: heartbeat
        records: [{partition: 0, broker: -1, cause: no-leader, error: "Message timed out"}]
  - bad: snapshot.yaml
    name: not enough replicas
    finds: ["cluster main [not-enough-replicas]"]
    text: |
      cluster_id: main
      brokers: [{id: 1, host: kafka-1}]
      canary:
        topic: heartbeat
        records: [{partition: 0, broker: 1, cause: not-enough-replicas, error: "Not enough in-sync replicas"}]
  - bad: snapshot.yaml
    name: not written
    finds: ["cluster main [not-written]"]
    text: |
      cluster_id: main
      brokers: [{id: 1, host: kafka-1}]
      canary:
        topic: heartbeat
        records: [{partition: 0, broker: 1, cause: not-written, error: "Message timed out"}]
  - bad: snapshot.yaml
    name: not read
    finds: ["cluster main [not-read]"]
    text: |
      cluster_id: main
      brokers: [{id: 1, host: kafka-1}]
      canary:
        topic: heartbeat
        records: [{partition: 0, broker: 1, cause: not-read, error: "timed out"}]
  - good: snapshot.yaml
    name: written and read back
    text: |
      cluster_id: main
      brokers: [{id: 1, host: kafka-1}]
      canary:
        topic: heartbeat
        records: [{partition: 0, broker: 1, offset: 0, latency_ms: 4.2, read: true}]
