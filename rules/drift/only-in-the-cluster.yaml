id: only-in-the-cluster
title: Resource or setting is missing from the files
impact: upkeep
severity: {production: low, test: low, development: off}
escalate:
  - when: difference.harm != ""
    severity: {production: medium, test: medium, development: off}
for: difference
when: difference.how == "only-in-the-cluster"
require: difference.is_consistent
message: >-
  {difference.name}{difference.running_value} {difference.name:is|are} in the cluster but not in the
  files.
references:
  - https://cwiki.apache.org/confluence/display/KAFKA/KIP-226+-+Dynamic+Broker+Configuration
  - https://kafka.apache.org/documentation/#dynamicbrokerconfigs
why: |
  What the files do not contain has not been reviewed, and is lost when the cluster is rebuilt from
  them.
fix:
  summary:
    - when: difference.wrong_side == "files"
      text: Do not deploy these files until the problems that `kafkalint check` reports are fixed
    - when: difference.wrong_side == "cluster"
      text: Correct {difference.name} in the cluster first, because its value is a finding too
    - when: difference.key == "allow.everyone.if.no.acl.found"
      text: Give every client its ACLs before the next restart, which denies access without one
    - when: difference.harm == "deletes-records"
      text: Add {difference.name} to the files, or the next restart can delete records
    - when: difference.harm == "rejects-requests"
      text: Add {difference.name} to the files, or the next restart can reject clients
    - when: difference.harm == "breaks-connections"
      text: Add {difference.name} to the files, or the next restart can lock clients or nodes out
    - when: difference.harm == "strands-remote-records"
      text: Add {difference.name} to the files, or the next restart breaks the tiered topics
    - Add {difference.name} to the files
  note:
    - when: difference.is_hidden
      text: >-
        Kafka hides its value, so look it up in the file with which the node started. Do that before
        the next restart, because clients or nodes may be locked out without it.
    - when: >-
        difference.kind == "broker-setting" && difference.wrong_side != "files"
        && !difference.is_hidden && difference.harm == ""
      text: If the setting is not needed, restart the broker without it instead.
    - when: difference.harm == "deletes-records"
      text: Without it, Kafka's default applies, which can delete records at once.
    - when: difference.kind == "node"
      text: If the broker is not needed, move its replicas and decommission it instead.
    - when: difference.kind in ["topic", "acl"]
      text: If no client needs it, delete it from the cluster instead.
ko:
  title: 리소스나 설정이 파일에 없습니다
  message: "{difference.name}{difference.running_value} 항목이 클러스터에는 있지만 파일에는 없습니다."
  why: 파일에 없는 항목은 검토를 거치지 않은 것이며, 파일로 클러스터를 다시 만들면 사라집니다.
  fix:
    summary:
      - "`kafkalint check`가 보고하는 문제를 고치기 전에는 이 파일을 배포하지 않습니다"
      - "{difference.name} 항목은 값 자체도 문제이므로 먼저 클러스터에서 바로잡습니다"
      - 다음 재시작부터 ACL이 없는 접근이 거부되므로 그 전에 모든 클라이언트에 ACL을 부여합니다
      - "{difference.name} 항목을 파일에 추가합니다. 그러지 않으면 다음 재시작 때 레코드가 삭제될 수 있습니다"
      - "{difference.name} 항목을 파일에 추가합니다. 그러지 않으면 다음 재시작 때 클라이언트의 요청이 거부될 수 있습니다"
      - "{difference.name} 항목을 파일에 추가합니다. 그러지 않으면 다음 재시작 때 클라이언트나 노드가 연결하지 못할 수 있습니다"
      - "{difference.name} 항목을 파일에 추가합니다. 그러지 않으면 다음 재시작 때 계층형 스토리지를 쓰는 토픽이 동작하지 않습니다"
      - "{difference.name} 항목을 파일에 추가합니다"
    note:
      - >-
        Kafka가 값을 숨기므로 노드가 시작할 때 사용한 파일에서 확인하십시오. 이 설정이 없으면 클라이언트나 노드가 차단될 수 있으니
        다음 재시작 전에 확인하십시오.
      - 필요 없는 설정이면 그 설정 없이 브로커를 재시작하십시오.
      - 이 설정이 없으면 Kafka 기본값이 적용되어 레코드가 즉시 삭제될 수 있습니다.
      - 필요 없는 브로커라면 복제본을 옮긴 뒤 제거하십시오.
      - 어떤 클라이언트에도 필요 없다면 클러스터에서 삭제하십시오.
examples:
  - bad: snapshot.yaml
    finds: [broker 1 · log.retention.hours]
    files:
      server.properties: |
        node.id=1
        process.roles=broker
        broker.rack=a
        min.insync.replicas=2
      snapshot.yaml: |
        brokers:
          - id: 1
            host: kafka-1
            rack: a
            configs:
              node.id: {value: "1", source: STATIC_BROKER_CONFIG}
              process.roles: {value: broker, source: STATIC_BROKER_CONFIG}
              log.retention.hours: {value: "24", source: STATIC_BROKER_CONFIG}
              min.insync.replicas: {value: "2", source: STATIC_BROKER_CONFIG}
  - good: snapshot.yaml
    name: a value that equals the default
    files:
      server.properties: |
        node.id=1
        process.roles=broker
        broker.rack=a
        min.insync.replicas=2
      snapshot.yaml: |
        brokers:
          - id: 1
            host: kafka-1
            rack: a
            configs:
              node.id: {value: "1", source: STATIC_BROKER_CONFIG}
              process.roles: {value: broker, source: STATIC_BROKER_CONFIG}
              log.retention.hours: {value: "168", source: STATIC_BROKER_CONFIG}
              min.insync.replicas: {value: "2", source: STATIC_BROKER_CONFIG}
