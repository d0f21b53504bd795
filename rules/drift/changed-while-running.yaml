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
    - when: difference.is_kept && has(difference.written)
      text: >-
        Write the cluster's value into the files. This cluster keeps that value, but a rebuilt one
        gets `{difference.written}`
    - when: difference.is_kept
      text: >-
        Write the cluster's value into the files. This cluster keeps that value, but a rebuilt one
        gets the default
    - when: difference.harm == "weakens-durability" && difference.wrong_side != "cluster"
      text: Write the cluster's value into the script, or a rebuilt cluster is less durable
    - when: difference.wrong_side == "files"
      text: Do not deploy these files until the problems that `kafkalint check` reports are fixed
    - when: difference.harm == "needs-replicas"
      text: >-
        Write the value of the cluster into the files, or first give the topics more in-sync
        replicas. Reverting it now can stop writes
    - when: difference.wrong_side == "cluster"
      text: Correct the value in the cluster, because it is a finding too
    - when: difference.harm == "deletes-records"
      text: Write the value of the cluster into the files. Reverting it can delete records at once
    - when: difference.harm == "rejects-requests"
      text: Write the value of the cluster into the files. Reverting it can reject clients
    - when: difference.harm == "breaks-connections"
      text: >-
        Write the value of the cluster into the files. Reverting it can lock clients out, for
        example with an expired certificate
    - when: difference.kind == "partitions"
      text: Write the value of the cluster into the files
    - Write the value of the cluster into the files, or revert it if the change was not intended
  command: "{difference.alteration}"
  harm: "{difference.harm}"
  unsafe: true
  note:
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
    - when: difference.kind == "replicas" && difference.harm == "" && difference.wrong_side != "files"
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
      - 파일의 값을 고칩니다. 이 클러스터는 현재 값을 유지하지만, 다시 만든 클러스터에는 파일의 값(`{difference.written}`)이 적용됩니다
      - "파일에 값을 적습니다. 이 클러스터는 현재 값을 유지하지만, 다시 만든 클러스터에는 기본값이 적용됩니다"
      - "스크립트에 현재 값을 적습니다. 그러지 않으면 다시 만든 클러스터의 내구성이 낮아집니다"
      - "`kafkalint check`가 보고하는 문제를 고치기 전에는 이 파일을 배포하지 않습니다"
      - 클러스터의 값을 파일에 적거나, 먼저 토픽의 동기화된 복제본을 늘립니다. 지금 되돌리면 쓰기가 멈출 수 있습니다
      - 이 값 자체도 문제이므로 클러스터에서 바로잡습니다
      - 클러스터의 값을 파일에 적습니다. 되돌리면 레코드가 즉시 삭제될 수 있습니다
      - 클러스터의 값을 파일에 적습니다. 되돌리면 클라이언트의 요청이 거부될 수 있습니다
      - 클러스터의 값을 파일에 적습니다. 되돌리면 만료된 인증서 등으로 클라이언트가 연결하지 못할 수 있습니다
      - 클러스터의 값을 파일에 적습니다
      - 클러스터의 값을 파일에 적거나, 의도하지 않은 변경이면 되돌립니다
    note:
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
