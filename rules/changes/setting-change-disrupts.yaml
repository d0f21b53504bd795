id: setting-change-disrupts
title: Changed setting affects existing records or clients
impact: data-loss
severity: {production: critical, test: medium, development: "off"}
for: transition
check: changes.topics.settings
effect: deletes-data
references:
  - https://kafka.apache.org/documentation/#topicconfigs
  - https://kafka.apache.org/documentation/#dynamicbrokerconfigs
why: The new value also applies to existing records, and reverting it does not restore them.
subject: "{target}"
outcome: deletes old records of {target}
fix:
  summary: >-
    Check that no consumer needs the older records, and set the previous value on the topics that
    must keep them.
  short: Set the previous value on the topics whose older records are still needed
problems:
  retention-shortened:
    possible: is_possible
    title: Shorter retention deletes records
    message: "{key} changes from {before} to {after} for {target}."
  compaction-enabled:
    possible: is_possible
    title: Enabling compaction deletes records
    message: "{key} changes from {before} to {after} for {target}."
    why: Compaction keeps only the latest record of each key, and brokers reject records without a key.
    fix: Add a new compacted topic and copy the records to it.
  expiry-enabled:
    possible: is_possible
    title: Compacted records start to expire
    message: "{key} changes from {before} to {after} for {target}."
  cleaner-enabled:
    possible: "true"
    title: Enabling the log cleaner starts compaction
    message: "{key} changes from {before} to {after} for {target}."
    outcome: deletes superseded records of compacted topics
    fix: Check that no consumer needs the history of a compacted topic.
  offsets-expire:
    possible: "true"
    title: Offsets of idle groups expire sooner
    message: "{key} changes from {before} to {after} for {target}."
    why: A group that loses its offsets skips or repeats records.
    outcome: deletes the offsets of idle groups
    fix: Keep offsets for longer than any consumer group stays idle.
  remote-data-deleted:
    title: Disabling tiered storage deletes remote records
    message: "{key} changes from {before} to {after} for {target}."
    fix:
      summary: >-
        Keep remote.storage.enable=true. Since Kafka 3.9, a topic can stop uploading and keep its
        remote segments (KIP-950).
      short: Keep `remote.storage.enable=true`
  remote-storage-required:
    impact: broken
    severity: {production: high, test: medium, development: "off"}
    effect: refused
    title: Tiered storage cannot be disabled this way
    message: "{key} changes from {before} to {after} for {target}."
    why: Kafka rejects the change unless it is allowed to delete the remote records.
    outcome: fails to disable tiered storage for {target}
    fix:
      summary: >-
        Keep remote.storage.enable=true. Since Kafka 3.9, a topic can stop uploading and keep its
        remote segments (KIP-950).
      short: Keep `remote.storage.enable=true`
  tiered-storage-in-use:
    impact: outage
    severity: {production: high, test: medium, development: "off"}
    effect: stops-clients
    title: Tiered storage is switched off while topics use it
    message: "{key} is switched off, but {names} {names:has|have} remote.storage.enable=true."
    why: A restarted broker cannot serve the remote records of these topics, and may fail to start.
    outcome: switches off the tiered storage of {names}
    fix: Keep `{key}=true` until no topic uses tiered storage.
  min-isr-reaches-replicas:
    impact: outage
    severity: {production: high, test: medium, development: "off"}
    effect: stops-clients
    possible: is_possible
    title: Change leaves no replica to spare
    message: >-
      After the change, min.insync.replicas is {after} for {target}, and existing partitions have
      replication factor {replicas}.
    why: A partition without a spare replica rejects acks=all writes whenever one of its brokers restarts.
    outcome: stops writes to {target} when a broker restarts
    fix:
      summary: >-
        First reassign the partitions of every affected topic to more than {after}
        {replica|replicas}, or keep min.insync.replicas below the replication factor.
      short: First reassign every affected topic to more than {after} {replica|replicas}
  min-isr-raised:
    impact: outage
    severity: {production: high, test: medium, development: "off"}
    effect: stops-clients
    possible: "true"
    title: Higher min ISR also applies to existing topics
    message: "{key} changes from {before} to {after} for {target}."
    why: A partition without a spare replica rejects acks=all writes whenever one of its brokers restarts.
    outcome: stops writes to topics with at most {after} {replica|replicas}
    fix:
      summary: First reassign existing topics to more than {after} {replica|replicas}
      note: A cluster created with Kafka 4.1 or later stores a cluster-wide value that overrides the file; change that with kafka-configs.sh too.
      platforms:
        strimzi:
          note: The operator applies the value to the whole cluster.
  replicas-above-brokers:
    impact: outage
    severity: {production: high, test: medium, development: "off"}
    effect: stops-clients
    possible: "true"
    title: New topics need more brokers than exist
    message: "{key} rises to {after}, but the broker count is {count}."
    why: Kafka cannot create a topic with more replicas than brokers.
    outcome: stops the creation of topics
    fix: Add the brokers first.
  limit-lowered:
    impact: outage
    severity: {production: high, test: medium, development: "off"}
    effect: stops-clients
    possible: "true"
    title: Stricter limit can reject existing clients
    message: "{key} changes from {before} to {after} for {target}."
    why: Brokers reject or throttle clients that are outside the new limit.
    outcome: tightens {key} for {target}
    fix: Bring all clients within the new limit first.
  auto-creation-disabled:
    impact: outage
    severity: {production: high, test: medium, development: "off"}
    effect: stops-clients
    possible: "true"
    title: Topics are no longer created on first use
    message: "{key} changes from {before} to {after} for {target}."
    why: Clients that rely on automatic creation fail when they use a new topic.
    outcome: stops clients that rely on automatic topic creation
    fix: Create the topics that clients rely on first.
  min-isr-stored:
    impact: broken
    severity: {production: high, test: medium, development: "off"}
    effect: refused
    possible: "true"
    subject: setting {item}
    title: Stored min ISR overrides the file
    message: "{key} stays {before} if the cluster was created with Kafka 4.1 or later."
    why: Such a cluster stores its first min ISR as a dynamic default, which overrides the file.
    outcome: leaves {item} unchanged
    fix:
      summary: >-
        Once all topics have more than {after} {replica|replicas}, also set {key} with
        `kafka-configs.sh --alter --entity-type brokers --entity-default`.
      short: >-
        Once all topics have more than {after} {replica|replicas}, set it with
        `kafka-configs.sh` too
ko:
  title: 설정 변경이 기존 레코드나 클라이언트에 영향을 줍니다
  why: 새 값은 기존 레코드에도 적용되며, 값을 되돌려도 레코드는 복구되지 않습니다.
  outcome: "{target}의 오래된 레코드 삭제"
  fix:
    summary: 오래된 레코드가 필요한 컨슈머가 없는지 확인하고, 보존해야 하는 토픽에는 기존 값을 설정합니다.
    short: 오래된 레코드가 필요한 토픽에는 이전 값을 설정합니다
  problems:
    retention-shortened:
      title: 보존 한도를 줄이면 레코드가 삭제됩니다
      message: "{target}의 {key} 값이 바뀝니다({before} → {after})."
    compaction-enabled:
      title: 컴팩션을 켜면 레코드가 삭제됩니다
      message: "{target}의 {key} 값이 바뀝니다({before} → {after})."
      why: 컴팩션은 키별 최신 레코드만 남기며, 브로커는 키 없는 레코드를 거부합니다.
      fix: 컴팩션 토픽을 새로 추가하고 레코드를 복사합니다.
    expiry-enabled:
      title: 컴팩션된 레코드가 만료되기 시작합니다
      message: "{target}의 {key} 값이 바뀝니다({before} → {after})."
    cleaner-enabled:
      title: 로그 클리너를 켜면 컴팩션이 시작됩니다
      message: "{target}의 {key} 값이 바뀝니다({before} → {after})."
      outcome: 컴팩션 토픽의 이전 레코드 삭제
      fix: 컴팩션 토픽의 이력이 필요한 컨슈머가 없는지 확인합니다.
    offsets-expire:
      title: 유휴 그룹의 오프셋이 더 일찍 만료됩니다
      message: "{target}의 {key} 값이 바뀝니다({before} → {after})."
      why: 오프셋을 잃은 그룹은 레코드를 건너뛰거나 다시 처리합니다.
      outcome: 유휴 그룹의 오프셋 삭제
      fix: 컨슈머 그룹의 최대 유휴 시간보다 오래 오프셋을 보존합니다.
    remote-data-deleted:
      title: 계층형 스토리지를 끄면 원격 레코드가 삭제됩니다
      message: "{target}의 {key} 값이 바뀝니다({before} → {after})."
      fix:
        summary: >-
          remote.storage.enable=true를 유지합니다. Kafka 3.9부터는 원격 세그먼트를 유지한 채 업로드만 중단할 수 있습니다(KIP-950).
        short: "`remote.storage.enable=true`를 유지합니다"
    remote-storage-required:
      title: 이 방법으로는 계층형 스토리지를 끌 수 없습니다
      message: "{target}의 {key} 값이 바뀝니다({before} → {after})."
      why: 원격 레코드 삭제를 허용하지 않으면 Kafka가 변경을 거부합니다.
      outcome: "{target}의 계층형 스토리지 해제 실패"
      fix:
        summary: >-
          remote.storage.enable=true를 유지합니다. Kafka 3.9부터는 원격 세그먼트를 유지한 채 업로드만 중단할 수 있습니다(KIP-950).
        short: "`remote.storage.enable=true`를 유지합니다"
    tiered-storage-in-use:
      title: 토픽이 사용 중인 계층형 스토리지를 끕니다
      message: "{key} 설정을 끄지만 {names} 토픽은 remote.storage.enable=true입니다."
      why: 재시작한 브로커는 이 토픽의 원격 레코드를 제공할 수 없고, 시작하지 못할 수도 있습니다.
      outcome: "{names}의 계층형 스토리지 해제"
      fix: 계층형 스토리지를 쓰는 토픽이 없어질 때까지 `{key}=true`를 유지합니다.
    min-isr-reaches-replicas:
      title: 변경 후 여유 복제본이 없습니다
      message: 변경 후 {target}의 min.insync.replicas 값은 {after}, 기존 파티션의 복제 계수는 {replicas}입니다.
      why: 여유 복제본이 없는 파티션은 브로커 하나가 재시작할 때마다 acks=all 쓰기를 거부합니다.
      outcome: 브로커 재시작 시 {target} 쓰기 중단
      fix:
        summary: >-
          먼저 영향을 받는 모든 토픽의 파티션을 {after}개보다 많은 복제본으로 재할당하거나, min.insync.replicas를 복제 계수보다 낮게 유지합니다.
        short: 먼저 해당 토픽의 복제본을 {after}개보다 많게 재할당합니다
    min-isr-raised:
      title: 높아진 min ISR은 기존 토픽에도 적용됩니다
      message: "{target}의 {key} 값이 바뀝니다({before} → {after})."
      why: 여유 복제본이 없는 파티션은 브로커 하나가 재시작할 때마다 acks=all 쓰기를 거부합니다.
      outcome: 복제본이 {after}개 이하인 토픽의 쓰기 중단
      fix:
        summary: 먼저 기존 토픽을 {after}개보다 많은 복제본으로 재할당합니다
        note: Kafka 4.1 이상으로 만든 클러스터는 파일보다 우선하는 값을 저장하므로, kafka-configs.sh로 그 값도 바꿉니다.
        platforms:
          strimzi:
            note: 오퍼레이터가 이 값을 클러스터 전체에 적용합니다.
    replicas-above-brokers:
      title: 새 토픽에 필요한 브로커가 부족합니다
      message: "{key} 값({after})이 브로커 수({count})보다 커집니다."
      why: Kafka는 브로커보다 복제본이 많은 토픽을 만들 수 없습니다.
      outcome: 토픽 생성 중단
      fix: 먼저 브로커를 추가합니다.
    limit-lowered:
      title: 엄격해진 한도가 기존 클라이언트를 거부할 수 있습니다
      message: "{target}의 {key} 값이 바뀝니다({before} → {after})."
      why: 브로커는 새 한도를 벗어난 클라이언트를 거부하거나 속도를 제한합니다.
      outcome: "{target}의 {key} 한도 강화"
      fix: 먼저 모든 클라이언트를 새 한도에 맞춥니다.
    auto-creation-disabled:
      title: 토픽이 더 이상 자동 생성되지 않습니다
      message: "{target}의 {key} 값이 바뀝니다({before} → {after})."
      why: 자동 생성에 의존하는 클라이언트는 새 토픽을 사용할 때 실패합니다.
      outcome: 토픽 자동 생성에 의존하는 클라이언트 중단
      fix: 클라이언트가 사용하는 토픽을 먼저 생성합니다.
    min-isr-stored:
      title: 저장된 min ISR이 파일보다 우선합니다
      message: Kafka 4.1 이상으로 만든 클러스터에서는 {key} 값({before})이 바뀌지 않습니다.
      why: 이러한 클러스터는 처음의 min ISR을 동적 기본값으로 저장하며, 그 값이 파일보다 우선합니다.
      outcome: "{item} 값이 바뀌지 않음"
      fix:
        summary: >-
          모든 토픽의 복제본이 {after}개보다 많아진 뒤 `kafka-configs.sh --alter --entity-type brokers
          --entity-default` 명령으로도 {key} 값을 설정합니다.
        short: 모든 토픽의 복제본이 {after}개보다 많아지면 `kafka-configs.sh`로도 설정합니다
examples:
  - bad: server.properties
    name: a shorter default retention
    files:
      before/server.properties: |
        process.roles=broker,controller
        node.id=1
        log.retention.hours=168
      server.properties: |
        process.roles=broker,controller
        node.id=1
        # finding: retention-shortened
        log.retention.hours=24
  - bad: topics.yaml
    name: the end of unlimited retention
    files:
      before/topics.yaml: |
        apiVersion: kafka.strimzi.io/v1
        kind: KafkaTopic
        metadata: {name: orders, labels: {strimzi.io/cluster: main}}
        spec: {replicas: 3, config: {retention.ms: -1}}
      topics.yaml: |
        apiVersion: kafka.strimzi.io/v1
        kind: KafkaTopic
        metadata: {name: orders, labels: {strimzi.io/cluster: main}}
        # finding: retention-shortened
        spec: {replicas: 3, config: {retention.ms: 86400000}}
  - bad: topics.yaml
    name: compaction
    files:
      before/topics.yaml: |
        apiVersion: kafka.strimzi.io/v1
        kind: KafkaTopic
        metadata: {name: orders, labels: {strimzi.io/cluster: main}}
        spec: {replicas: 3, config: {}}
      topics.yaml: |
        apiVersion: kafka.strimzi.io/v1
        kind: KafkaTopic
        metadata: {name: orders, labels: {strimzi.io/cluster: main}}
        # finding: compaction-enabled
        spec: {replicas: 3, config: {cleanup.policy: compact}}
  - bad: topics.yaml
    name: expiry of a compacted topic
    files:
      before/topics.yaml: |
        apiVersion: kafka.strimzi.io/v1
        kind: KafkaTopic
        metadata: {name: orders, labels: {strimzi.io/cluster: main}}
        spec: {replicas: 3, config: {cleanup.policy: compact}}
      topics.yaml: |
        apiVersion: kafka.strimzi.io/v1
        kind: KafkaTopic
        metadata: {name: orders, labels: {strimzi.io/cluster: main}}
        # finding: expiry-enabled
        spec: {replicas: 3, config: {cleanup.policy: delete}}
  - bad: server.properties
    name: the log cleaner
    files:
      before/server.properties: |
        process.roles=broker,controller
        node.id=1
        log.cleaner.enable=false
      server.properties: |
        process.roles=broker,controller
        node.id=1
        # finding: cleaner-enabled
        log.cleaner.enable=true
  - bad: server.properties
    name: a shorter offset retention
    files:
      before/server.properties: |
        process.roles=broker,controller
        node.id=1
        offsets.retention.minutes=10080
      server.properties: |
        process.roles=broker,controller
        node.id=1
        # finding: offsets-expire
        offsets.retention.minutes=60
  - bad: topics.yaml
    name: tiered storage disabled with deletion
    files:
      before/topics.yaml: |
        apiVersion: kafka.strimzi.io/v1
        kind: KafkaTopic
        metadata: {name: orders, labels: {strimzi.io/cluster: main}}
        spec: {replicas: 3, config: {remote.storage.enable: true}}
      topics.yaml: |
        apiVersion: kafka.strimzi.io/v1
        kind: KafkaTopic
        metadata: {name: orders, labels: {strimzi.io/cluster: main}}
        # finding: remote-data-deleted
        spec: {replicas: 3, config: {remote.storage.enable: false, remote.log.delete.on.disable: true}}
  - bad: topics.yaml
    name: tiered storage disabled
    files:
      before/topics.yaml: |
        apiVersion: kafka.strimzi.io/v1
        kind: KafkaTopic
        metadata: {name: orders, labels: {strimzi.io/cluster: main}}
        spec: {replicas: 3, config: {remote.storage.enable: true}}
      topics.yaml: |
        apiVersion: kafka.strimzi.io/v1
        kind: KafkaTopic
        metadata: {name: orders, labels: {strimzi.io/cluster: main}}
        # finding: remote-storage-required
        spec: {replicas: 3, config: {remote.storage.enable: false}}
  - bad: topics.yaml
    name: all replicas required
    files:
      before/topics.yaml: |
        apiVersion: kafka.strimzi.io/v1
        kind: KafkaTopic
        metadata: {name: orders, labels: {strimzi.io/cluster: main}}
        spec: {replicas: 3, config: {min.insync.replicas: 2}}
      topics.yaml: |
        apiVersion: kafka.strimzi.io/v1
        kind: KafkaTopic
        metadata: {name: orders, labels: {strimzi.io/cluster: main}}
        # finding: min-isr-reaches-replicas
        spec: {replicas: 3, config: {min.insync.replicas: 3}}
  - bad: server.properties
    name: a higher default min ISR
    files:
      before/server.properties: |
        process.roles=broker,controller
        node.id=1
        min.insync.replicas=1
      server.properties: |
        process.roles=broker,controller
        node.id=1
        # finding: min-isr-raised
        min.insync.replicas=2
  - bad: compose.yml
    name: another min ISR on Kafka 4.1
    files:
      before/compose.yml: |
        services:
          kafka:
            image: apache/kafka:4.1.0
            environment:
              KAFKA_NODE_ID: 1
              KAFKA_PROCESS_ROLES: broker,controller
              KAFKA_MIN_INSYNC_REPLICAS: 3
      compose.yml: |
        services:
          kafka:
            image: apache/kafka:4.1.0
            environment:
              KAFKA_NODE_ID: 1
              KAFKA_PROCESS_ROLES: broker,controller
              # finding: min-isr-stored
              KAFKA_MIN_INSYNC_REPLICAS: 2
  - bad: compose.yml
    name: three replicas on one broker
    files:
      before/compose.yml: |
        services:
          kafka:
            image: apache/kafka:4.1.0
            environment:
              KAFKA_NODE_ID: 1
              KAFKA_PROCESS_ROLES: broker,controller
              KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
      compose.yml: |
        services:
          kafka:
            image: apache/kafka:4.1.0
            environment:
              KAFKA_NODE_ID: 1
              KAFKA_PROCESS_ROLES: broker,controller
              KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
              # finding: replicas-above-brokers
              KAFKA_DEFAULT_REPLICATION_FACTOR: 3
  - bad: server.properties
    name: smaller records
    files:
      before/server.properties: |
        process.roles=broker,controller
        node.id=1
        message.max.bytes=10485760
      server.properties: |
        process.roles=broker,controller
        node.id=1
        # finding: limit-lowered
        message.max.bytes=1048576
  - bad: server.properties
    name: no automatic creation
    files:
      before/server.properties: |
        process.roles=broker,controller
        node.id=1
        auto.create.topics.enable=true
      server.properties: |
        process.roles=broker,controller
        node.id=1
        # finding: auto-creation-disabled
        auto.create.topics.enable=false
  - good: server.properties
    name: the same retention in another unit
    files:
      before/server.properties: |
        process.roles=broker,controller
        node.id=1
        log.retention.hours=24
      server.properties: |
        process.roles=broker,controller
        node.id=1
        log.retention.ms=86400000
  - good: server.properties
    name: unlimited retention
    files:
      before/server.properties: |
        process.roles=broker,controller
        node.id=1
        log.retention.hours=24
      server.properties: |
        process.roles=broker,controller
        node.id=1
        log.retention.hours=-1
  - bad: snapshot.yaml
    name: tiered storage that a running topic uses
    files:
      server.properties: |
        process.roles=broker,controller
        node.id=1
        # finding: tiered-storage-in-use
        remote.log.storage.system.enable=false
      snapshot.yaml: |
        brokers:
          - id: 1
            configs:
              node.id: {value: "1", source: STATIC_BROKER_CONFIG}
              process.roles: {value: "broker,controller", source: STATIC_BROKER_CONFIG}
              remote.log.storage.system.enable: {value: "true", source: STATIC_BROKER_CONFIG}
        topics:
          - name: archive
            partitions: [{id: 0, leader: 1, replicas: [1], isr: [1]}]
            configs: {remote.storage.enable: {value: "true", source: DYNAMIC_TOPIC_CONFIG}}
  - good: server.properties
    name: an unknown retention
    files:
      before/server.properties: |
        process.roles=broker,controller
        node.id=1
        log.retention.hours=720
      server.properties: |
        process.roles=broker,controller
        node.id=1
        log.retention.hours=${HOURS}
  - good: topics.yaml
    name: the retention of a compacted topic
    files:
      before/topics.yaml: |
        apiVersion: kafka.strimzi.io/v1
        kind: KafkaTopic
        metadata: {name: orders, labels: {strimzi.io/cluster: main}}
        spec: {replicas: 3, config: {cleanup.policy: compact, retention.ms: -1}}
      topics.yaml: |
        apiVersion: kafka.strimzi.io/v1
        kind: KafkaTopic
        metadata: {name: orders, labels: {strimzi.io/cluster: main}}
        spec: {replicas: 3, config: {cleanup.policy: compact, retention.ms: 1000}}
  - good: snapshot.yaml
    name: a stored retention that overrides a shorter one in the file
    files:
      server.properties: |
        process.roles=broker,controller
        node.id=1
        log.retention.hours=1
      snapshot.yaml: |
        brokers:
          - id: 1
            configs:
              node.id: {value: "1", source: STATIC_BROKER_CONFIG}
              process.roles: {value: "broker,controller", source: STATIC_BROKER_CONFIG}
              log.retention.ms: {value: "86400000", source: DYNAMIC_DEFAULT_BROKER_CONFIG}
