id: log-directory-offline
title: A log directory is offline
impact: broken
severity: {production: critical, test: high, development: medium}
for: directory
when: cluster.is_running && has(directory.is_online)
require: directory.is_online
message: >-
  Log {directory.path:directory|directories} {directory.path} on {directory.node.name}
  {directory.path:is|are} offline.
guide: "7"
references:
  - https://kafka.apache.org/documentation/#basic_ops_decommissioning_brokers_and_log_directories
  - https://cwiki.apache.org/confluence/display/KAFKA/KIP-112%3A+Handle+disk+failure+for+JBOD
peers: [cruise-control/DISK_FAILURE]
why: |
  After an I/O error, a broker stops using the log directory and continues with the others, so it
  still looks healthy. Partitions with a replica in that directory have one copy less, and those
  without another replica are offline.
fix:
  summary: >-
    Look for `KafkaStorageException` in the broker's log, repair or replace the disk, and restart
    the broker
  note:
    - when: size(directory.affected_topics) > 0
      text: The topics with the most offline replicas are {directory.affected_topics}.
    - >-
      Only a restart brings the directory back online. An empty directory is refilled from
      the other replicas, if there are any.
ko:
  title: 로그 디렉터리가 오프라인입니다
  message: "{directory.node.name}의 로그 디렉터리({directory.path})가 오프라인입니다."
  why: >-
    I/O 오류가 나면 브로커는 해당 로그 디렉터리만 사용을 멈추고 나머지로 계속 동작하므로 겉으로는 정상으로 보입니다. 이 디렉터리에 복제본이 있는 파티션은
    복제본이 하나 부족하고, 다른 복제본이 없는 파티션은 오프라인입니다.
  fix:
    summary: 브로커 로그에서 `KafkaStorageException`을 확인하고 디스크를 수리하거나 교체한 뒤 브로커를 재시작합니다
    note:
      - 오프라인 복제본이 가장 많은 토픽은 {directory.affected_topics}입니다.
      - 디렉터리는 재시작해야만 온라인이 됩니다. 빈 디렉터리는 다른 복제본이 있으면 그 데이터로 다시 채워집니다.
examples:
  - bad: snapshot.yaml
    finds: ["broker 1 · /var/lib/kafka/b"]
    text: |
      brokers:
        - id: 1
          host: kafka-1
          configs: {node.id: {value: "1", source: STATIC_BROKER_CONFIG}}
          log_dirs:
            - {path: /var/lib/kafka/a, total: 1000, usable: 500}
            - {path: /var/lib/kafka/b, error: KAFKA_STORAGE_ERROR}
  - good: snapshot.yaml
    text: |
      brokers:
        - id: 1
          host: kafka-1
          configs: {node.id: {value: "1", source: STATIC_BROKER_CONFIG}}
          log_dirs: [{path: /var/lib/kafka/a, total: 1000, usable: 500}]
