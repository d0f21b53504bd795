id: broker-down
title: A broker is down
impact: broken
severity: {production: high, test: medium, development: medium}
escalate:
  - when: broker.replica_count == 0 && !broker.is_up
    severity: {production: low, test: low, development: off}
for: broker
when: broker.is_observed
check: health.broker_state
guide: "7"
references:
  - https://kafka.apache.org/documentation/#replication
  - https://kafka.apache.org/documentation/#kraft
peers: [cruise-control/BROKER_FAILURE]
why: |
  Partitions with a replica on this broker have one copy less, and the next failure can take them
  offline or block acks=all writes. A broker that was removed for good is still counted until its
  replicas are moved and it is unregistered.
fix:
  summary: Start {broker.name} again
  note: >-
    If a broker was removed permanently, move its replicas with kafka-reassign-partitions.sh
    before you unregister it.
  platforms: &services
    aiven: &service
      summary: Check the service for maintenance, and contact its support if this persists
      note: The service restarts and replaces its nodes itself.
    confluent-cloud: *service
    msk: *service
problems:
  with-replicas:
    title: Broker is down
    message: >-
      {broker.name} {is|are} down, leaving {count} {partition|partitions} short of a replica, mainly
      in {topics}.
  whole-rack:
    title: All brokers of a rack are down
    message: >-
      Rack {rack} ({names}) is down, leaving {count} {partition|partitions} short of a replica,
      mainly in {topics}.
    fix:
      summary: Restore the hosts and network of rack {rack}, then start its brokers
      platforms: *services
  without-replicas:
    title: Broker without replicas is down
    message: "{broker.name} {is|are} down, with no replicas assigned."
    why: A removed broker stays registered and can block upgrades of metadata.version.
    fix:
      summary: Start the broker again, or unregister it if it was removed permanently
      command: kafka-cluster.sh unregister --id {broker.unneeded_id}
      harm: removes-broker
      unsafe: true
      platforms: *services
  replicas-unknown:
    title: Broker with unknown replicas is down
    message: "{broker.name} {is|are} down, and {its|their} replicas could not be listed."
  hung:
    title: Broker does not respond
    message: "{broker.name} {accepts|accept} connections but {does|do} not respond to requests."
    why: >-
      Until the controller removes the broker, it keeps its leaderships, and requests for those
      partitions time out.
    fix:
      summary: Check {broker.name} for long garbage collection pauses and stalled disks
      note: >-
        Also check any proxy in front of it. Take a thread dump before you restart it, and stop no
        other broker until it is in sync again.
      platforms: *services
  cut-off:
    title: Broker is cut off from the controllers
    message: "{broker.name} {answers|answer} clients, but {does|do} not follow the metadata log."
    why: >-
      The controllers fence a broker that they do not hear from, and it cannot know that. It keeps
      reporting its old leaders and in-sync replicas, to clients and to this audit.
    fix:
      summary: Restore the connection from {broker.name} to the controllers
      note: >-
        Check the network, its list of controllers, and the certificates and credentials of the
        controller listener. Stop no other broker until it is in sync again.
      platforms: *services
ko:
  title: 브로커가 다운되었습니다
  why: >-
    이 브로커에 복제본이 있는 파티션은 복제본이 하나 부족한 상태이며, 장애가 한 번 더 나면 오프라인이 되거나 acks=all 쓰기가 막힐 수 있습니다. 영구히
    제거한 브로커도 복제본을 옮기고 등록을 해제할 때까지는 계속 집계됩니다.
  fix:
    summary: 브로커({broker.name})를 다시 시작합니다
    note: 영구히 제거한 브로커라면 kafka-reassign-partitions.sh로 복제본을 옮긴 뒤에 등록을 해제하십시오.
    platforms: &ko-services
      aiven: &ko-service
        summary: 서비스의 유지 보수 여부를 확인하고, 문제가 계속되면 지원팀에 문의합니다
        note: 노드는 서비스가 직접 재시작하거나 교체합니다.
      confluent-cloud: *ko-service
      msk: *ko-service
  problems:
    with-replicas:
      title: 브로커가 다운되었습니다
      message: "{broker.name} 다운으로 파티션 {count}개의 복제본이 부족합니다(주요 토픽: {topics})."
    whole-rack:
      title: 랙의 모든 브로커가 다운되었습니다
      message: "{rack} 랙({names}) 다운으로 파티션 {count}개의 복제본이 부족합니다(주요 토픽: {topics})."
      fix:
        summary: "{rack} 랙의 호스트와 네트워크를 복구한 뒤 브로커를 시작합니다"
        platforms: *ko-services
    without-replicas:
      title: 복제본이 없는 브로커가 다운되었습니다
      message: 할당된 복제본이 없는 브로커({broker.name})가 다운되었습니다.
      why: 제거한 브로커도 등록된 채로 남아 metadata.version 업그레이드를 막을 수 있습니다.
      fix:
        summary: 브로커를 다시 시작하거나, 영구히 제거했다면 등록을 해제합니다
        platforms: *ko-services
    replicas-unknown:
      title: 복제본을 알 수 없는 브로커가 다운되었습니다
      message: 브로커({broker.name})가 다운되었고 복제본 목록은 읽지 못했습니다.
    hung:
      title: 브로커가 응답하지 않습니다
      message: 브로커({broker.name})가 연결은 받지만 요청에 응답하지 않습니다.
      why: 컨트롤러가 제외하기 전까지 이 브로커가 리더로 남아 해당 파티션의 요청이 시간 초과됩니다.
      fix:
        summary: "{broker.name}에 긴 GC 중단이나 디스크 지연이 있는지 확인합니다"
        note: 앞단의 프록시도 확인하십시오. 재시작 전에 스레드 덤프를 남기고, 다시 동기화될 때까지 다른 브로커를 멈추지 마십시오.
        platforms: *ko-services
    cut-off:
      title: 브로커와 컨트롤러의 연결이 끊겼습니다
      message: 브로커({broker.name})가 클라이언트에는 응답하지만 메타데이터 로그를 따라가지 않습니다.
      why: >-
        컨트롤러는 응답이 없는 브로커를 펜싱하지만 브로커는 이를 알 수 없습니다. 클라이언트와 이 점검에 예전 리더와 ISR을 계속 알려 줍니다.
      fix:
        summary: "{broker.name}에서 컨트롤러로 가는 연결을 복구합니다"
        note: 네트워크, 컨트롤러 목록, 컨트롤러 리스너의 인증서와 자격 증명을 확인하십시오. 다시 동기화될 때까지 다른 브로커를 멈추지 마십시오.
        platforms: *ko-services
examples:
  - bad: snapshot.yaml
    name: partitions refer to a broker that is not registered
    finds: ["broker 3 [with-replicas]"]
    text: |
      brokers: [{id: 1, host: kafka-1}, {id: 2, host: kafka-2}]
      topics:
        - name: orders
          partitions: [{id: 0, leader: 1, replicas: [1, 2, 3], isr: [1, 2], offline: [3]}]
  - bad: snapshot.yaml
    name: registered but fenced
    finds: ["broker 2 [without-replicas]"]
    text: |
      brokers: [{id: 1, host: kafka-1, fenced: false}, {id: 2, host: kafka-2, fenced: true}]
      topics: []
  - bad: snapshot.yaml
    name: fenced, and the topics were not read
    finds: ["broker 2 [replicas-unknown]"]
    text: |
      brokers: [{id: 1, host: kafka-1, fenced: false}, {id: 2, host: kafka-2, fenced: true}]
  - bad: snapshot.yaml
    name: connected but silent
    finds: ["broker 2 [hung]"]
    text: |
      brokers: [{id: 1, host: kafka-1}, {id: 2, host: kafka-2}]
      refusals:
        - {call: Connect, scope: broker 2, kind: timeout, error: accepts connections but does not answer}
  - bad: snapshot.yaml
    name: the last fetch from the quorum was two minutes ago
    finds: ["broker 2 [cut-off]"]
    text: |
      brokers: [{id: 1, host: kafka-1}, {id: 2, host: kafka-2}]
      quorum:
        leader: 101
        epoch: 4
        high_watermark: 900
        voters: [{id: 101, last_fetch_ms: 1700000120000}]
        observers: [{id: 1, last_fetch_ms: 1700000120000}, {id: 2, last_fetch_ms: 1700000000000}]
  - undecided: snapshot.yaml
    name: a firewall may drop the connection
    text: |
      brokers: [{id: 1, host: kafka-1}, {id: 2, host: kafka-2}]
      refusals: [{call: Connect, scope: broker 2, kind: timeout, error: connection timed out}]
  - bad: snapshot.yaml
    name: both brokers of a rack
    finds: ["broker 2 [whole-rack]"]
    text: |
      brokers:
        - {id: 1, host: kafka-1, rack: a, fenced: false}
        - {id: 2, host: kafka-2, rack: b, fenced: true}
        - {id: 3, host: kafka-3, rack: b, fenced: true}
      topics:
        - name: orders
          partitions: [{id: 0, leader: 1, replicas: [1, 2, 3], isr: [1]}]
  - good: snapshot.yaml
    name: all brokers of the partitions are up
    text: |
      brokers: [{id: 1, host: kafka-1, fenced: false}, {id: 2, host: kafka-2, fenced: false}]
      topics:
        - name: orders
          partitions: [{id: 0, leader: 1, replicas: [1, 2], isr: [1, 2]}]
