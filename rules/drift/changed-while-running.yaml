id: changed-while-running
title: A setting was changed in the cluster but not in its file
impact: upkeep
severity: {production: medium, test: medium, development: low}
for: difference
when: difference.how == "changed-while-running"
require: difference.is_consistent
message: >-
  {difference.name} {is|are} {difference.written} in the files but {difference.name:was|were}
  changed to {difference.running} in the cluster.
references:
  - https://cwiki.apache.org/confluence/display/KAFKA/KIP-226+-+Dynamic+Broker+Configuration
  - https://kafka.apache.org/documentation/#dynamicbrokerconfigs
why: |
  A setting changed at run time overrides the broker's file and survives restarts. The file is
  misleading from then on, and a cluster rebuilt from it behaves differently.
fix:
  summary:
    - when: difference.wrong_side == "files"
      text: Do not deploy these files until the problems that `kafkalint check` reports are fixed
    - when: difference.wrong_side == "cluster"
      text: Correct the value in the cluster, because it is a finding too
    - Write the value of the cluster into the files to keep it
  command: "{difference.alteration}"
  unsafe: true
  note:
    - when: difference.kind != "partitions" && difference.wrong_side == ""
      text: If the change was not intended, revert it in the cluster.
    - when: difference.harm == "deletes-records"
      text: Reverting it can delete records at once, and that cannot be undone.
    - when: difference.harm == "rejects-requests"
      text: Reverting it makes a limit stricter, so requests that succeed today can be rejected.
    - when: difference.harm == "needs-replicas"
      text: >-
        Reverting it can stop writes. First give the topics more in-sync replicas than the new
        min.insync.replicas.
    - when: difference.tool == "terraform"
      text: To update the cluster, apply the Terraform configuration.
    - when: difference.tool == "strimzi"
      text: To update the cluster, apply the manifest.
    - when: difference.tool == "stack"
      text: To update the cluster, deploy the stack.
    - when: difference.kind == "partitions"
      text: >-
        Kafka can add partitions but not remove them, and recreating the topic loses its records.
        If the topic has more partitions than the files, correct the files.
    - when: difference.kind == "replicas"
      text: To change the replication factor, use kafka-reassign-partitions.sh.
ko:
  title: 클러스터에서 바꾼 설정이 파일에 반영되지 않았습니다
  message: >-
    {difference.name} 값이 파일에서는 {difference.written}이지만 클러스터에서 변경되어 지금은 {difference.running}입니다.
  why: >-
    실행 중에 바꾼 설정은 브로커의 설정 파일보다 우선하며 재시작해도 유지됩니다. 이때부터 파일은 실제 상태와 다르고, 파일로 클러스터를 다시 만들면 다르게
    동작합니다.
  fix:
    summary:
      - "`kafkalint check`가 보고하는 문제를 고치기 전에는 이 파일을 배포하지 않습니다"
      - 이 값 자체도 문제이므로 클러스터에서 바로잡습니다
      - 클러스터의 값을 유지하려면 파일에 적습니다
    note:
      - 의도하지 않은 변경이면 클러스터에서 되돌리십시오.
      - 되돌리면 레코드가 즉시 삭제될 수 있으며 복구할 수 없습니다.
      - 되돌리면 제한이 엄격해져 지금은 성공하는 요청이 거부될 수 있습니다.
      - 되돌리면 쓰기가 멈출 수 있습니다. 먼저 토픽의 동기화된 복제본을 새 min.insync.replicas보다 많게 하십시오.
      - 클러스터에 반영하려면 Terraform 구성을 적용하십시오.
      - 클러스터에 반영하려면 매니페스트를 적용하십시오.
      - 클러스터에 반영하려면 스택을 배포하십시오.
      - 파티션은 늘릴 수만 있고 토픽을 다시 만들면 레코드를 잃습니다. 토픽의 파티션이 파일보다 많다면 파일을 고치십시오.
      - 복제 계수를 바꾸려면 kafka-reassign-partitions.sh를 사용하십시오.
examples:
  - bad: snapshot.yaml
    files:
      server.properties: |
        node.id=1
        process.roles=broker
        min.insync.replicas=2
        # finding:
        log.retention.hours=168
      snapshot.yaml: |
        brokers:
          - id: 1
            host: kafka-1
            rack: a
            configs:
              node.id: {value: "1", source: STATIC_BROKER_CONFIG}
              process.roles: {value: broker, source: STATIC_BROKER_CONFIG}
              log.retention.hours: {value: "24", source: DYNAMIC_DEFAULT_BROKER_CONFIG}
              min.insync.replicas: {value: "2", source: STATIC_BROKER_CONFIG}
  - good: snapshot.yaml
    name: changed to the value in the file
    files:
      server.properties: |
        node.id=1
        process.roles=broker
        min.insync.replicas=2
        log.retention.hours=168
      snapshot.yaml: |
        brokers:
          - id: 1
            host: kafka-1
            rack: a
            configs:
              node.id: {value: "1", source: STATIC_BROKER_CONFIG}
              process.roles: {value: broker, source: STATIC_BROKER_CONFIG}
              log.retention.hours: {value: "168", source: DYNAMIC_BROKER_CONFIG}
              min.insync.replicas: {value: "2", source: STATIC_BROKER_CONFIG}
  - good: snapshot.yaml
    name: a value that the file does not contain
    files:
      server.properties: |
        node.id=1
        process.roles=broker
        min.insync.replicas=2
        log.retention.hours=${RETENTION}
      snapshot.yaml: |
        brokers:
          - id: 1
            host: kafka-1
            rack: a
            configs:
              node.id: {value: "1", source: STATIC_BROKER_CONFIG}
              process.roles: {value: broker, source: STATIC_BROKER_CONFIG}
              log.retention.hours: {value: "24", source: DYNAMIC_BROKER_CONFIG}
              min.insync.replicas: {value: "2", source: STATIC_BROKER_CONFIG}
