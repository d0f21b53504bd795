id: change-never-applied
title: Change in the files is not applied to the cluster
impact: broken
severity: {production: medium, test: medium, development: low}
for: difference
when: difference.how == "never-applied"
require: difference.is_consistent
message: >-
  {difference.name} {is|are} {difference.written} in the files but still {difference.running} in the
  cluster.
advises-deploying: true
references:
  - https://cwiki.apache.org/confluence/display/KAFKA/KIP-226+-+Dynamic+Broker+Configuration
  - https://kafka.apache.org/documentation/#dynamicbrokerconfigs
why: |
  A broker reads its file only when it starts. A change without a restart is not active now, and
  takes effect unexpectedly at the next restart.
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
        Apply it only once the topics have more than {difference.written} in-sync replicas, or
        writes can stop
    - when: difference.harm == "deletes-records"
      text: Correct the files, or apply the change to the cluster, which can delete records at once
    - when: difference.harm == "rejects-requests"
      text: Correct the files, or apply the stricter limit to the cluster, which can reject clients
    - when: difference.harm == "breaks-connections"
      text: Correct the files, or apply the change to the cluster, which can lock clients out
    - when: difference.wrong_side == "cluster"
      text: Change the value in the cluster, because it is a finding too
    - Apply the change to the cluster, or correct the files
  command: "{difference.alteration}"
  harm: "{difference.harm}"
  note:
    - when: difference.tool == "terraform"
      text: To update the cluster, apply the Terraform configuration.
    - when: difference.tool == "strimzi"
      text: To update the cluster, apply the manifest.
    - when: difference.tool == "stack"
      text: To update the cluster, deploy the stack.
    - when: difference.tool == "process"
      text: Restart one broker at a time to load the changed file.
    - when: difference.tool == "container"
      text: Recreate one broker container at a time. A restart keeps the old environment.
    - when: difference.kind == "broker-count" && !has(cluster.managed) && difference.wrong_side != "files"
      text: >-
        Apply the resources, and check their status for the reason why the operator has not
        scaled the cluster.
    - when: difference.kind == "stored-min-isr"
      text: >-
        With eligible leader replicas, Kafka stores min.insync.replicas in the cluster, and
        a restart does not change it.
    - when: difference.kind == "partitions"
      text: >-
        Kafka can add partitions but not remove them, and recreating the topic loses its records.
        If the topic has more partitions than the files, correct the files.
    - when: difference.kind == "replicas" && difference.harm == "" && difference.wrong_side != "files"
      text: To change the replication factor, use kafka-reassign-partitions.sh.
    - when: difference.source == "default"
      text: The running value is the brokers' default.
ko:
  title: 파일의 변경이 클러스터에 적용되지 않았습니다
  message: >-
    {difference.name} 값이 파일에서는 {difference.written}이지만 클러스터에서는 아직 {difference.running}입니다.
  why: 브로커는 시작할 때만 설정 파일을 읽습니다. 재시작하지 않은 변경은 지금 적용되지 않으며, 다음에 재시작할 때 예기치 않게 적용됩니다.
  fix:
    summary:
      - 파일의 값을 고칩니다. 이 클러스터는 현재 값을 유지하지만, 다시 만든 클러스터에는 파일의 값(`{difference.written}`)이 적용됩니다
      - "파일에 값을 적습니다. 이 클러스터는 현재 값을 유지하지만, 다시 만든 클러스터에는 기본값이 적용됩니다"
      - "스크립트에 현재 값을 적습니다. 그러지 않으면 다시 만든 클러스터의 내구성이 낮아집니다"
      - "`kafkalint check`가 보고하는 문제를 고치기 전에는 이 파일을 배포하지 않습니다"
      - 토픽의 동기화된 복제본이 {difference.written}개보다 많아진 뒤에 적용합니다. 그러지 않으면 쓰기가 멈출 수 있습니다
      - 파일을 고치거나 변경을 클러스터에 적용합니다. 적용하면 레코드가 즉시 삭제될 수 있습니다
      - 파일을 고치거나 더 엄격한 제한을 클러스터에 적용합니다. 적용하면 클라이언트의 요청이 거부될 수 있습니다
      - 파일을 고치거나 변경을 클러스터에 적용합니다. 적용하면 클라이언트가 연결하지 못할 수 있습니다
      - 이 값 자체도 문제이므로 클러스터에서 변경합니다
      - 변경을 클러스터에 적용하거나 파일을 고칩니다
    note:
      - 클러스터에 반영하려면 Terraform 구성을 적용하십시오.
      - 클러스터에 반영하려면 매니페스트를 적용하십시오.
      - 클러스터에 반영하려면 스택을 배포하십시오.
      - 바뀐 파일을 읽도록 브로커를 한 대씩 재시작하십시오.
      - 브로커 컨테이너를 하나씩 다시 만드십시오. 재시작만 하면 이전 환경 변수가 유지됩니다.
      - 리소스를 적용하고, 오퍼레이터가 브로커 수를 바꾸지 않은 이유를 status에서 확인하십시오.
      - >-
        ELR(eligible leader replicas)을 사용하면 min.insync.replicas가 클러스터에 저장되어 재시작해도 바뀌지 않습니다.
      - 파티션은 늘릴 수만 있고 토픽을 다시 만들면 레코드를 잃습니다. 토픽의 파티션이 파일보다 많다면 파일을 고치십시오.
      - 복제 계수를 바꾸려면 kafka-reassign-partitions.sh를 사용하십시오.
      - 현재 값은 브로커의 기본값입니다.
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
              log.retention.hours: {value: "24", source: STATIC_BROKER_CONFIG}
              min.insync.replicas: {value: "2", source: STATIC_BROKER_CONFIG}
  - good: snapshot.yaml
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
              log.retention.hours: {value: "168", source: STATIC_BROKER_CONFIG}
              min.insync.replicas: {value: "2", source: STATIC_BROKER_CONFIG}
  - good: snapshot.yaml
    name: the same number written differently
    files:
      server.properties: |
        node.id=1
        process.roles=broker
        min.insync.replicas=2
        log.retention.hours=0168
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
