id: config-drift
title: Setting differs between brokers
impact: outage
severity: {production: medium, test: medium, development: low}
for: config-mismatch
check: settings.values.config_drift
references:
  - https://kafka.apache.org/documentation/#brokerconfigs
  - https://kafka.apache.org/documentation/#dynamicbrokerconfigs
why: >-
  Topic defaults and client permissions depend on which broker handles a request. The difference
  often shows only after a failover moves partition leaders.
fix:
  summary:
    - when: config_mismatch.is_of_one_mode
      text: Set `{item}` to the same value on these brokers. Those in the other metadata mode need no change
    - when: >-
        item == "zookeeper.connect" && is_known(cluster.migration_phase) &&
        cluster.migration_phase == "conflict"
      text: Correct the migration from ZooKeeper, in which the brokers are in phases that conflict
    - Set `{item}` to the same value on all brokers
  set:
    "{config_mismatch.name}": "{config_mismatch.common_value}"
  effect: rolling-restart
  unsafe: true
problems:
  values-differ:
    message: >-
      {item} differs between brokers, with {value} on {nodes} and {other_values} on {other_nodes}.
ko:
  title: 브로커마다 설정이 다릅니다
  why: 요청을 처리하는 브로커에 따라 토픽 기본값과 클라이언트 권한이 달라집니다. 이 차이는 장애 조치로 리더가 바뀐 뒤에야 드러나는 경우가 많습니다.
  fix:
    summary:
      - 이 브로커들에서 `{item}` 값을 같게 설정합니다. 메타데이터 모드가 다른 브로커는 바꾸지 않습니다
      - 브로커들의 단계가 서로 충돌하는 ZooKeeper 마이그레이션을 바로잡습니다
      - 모든 브로커에서 `{item}` 값을 같게 설정합니다
  problems:
    values-differ:
      message: "{item} 값이 {nodes}에서는 {value}, {other_nodes}에서는 {other_values}입니다."
examples:
  - bad: compose
    text: |
      x-kafka: &kafka
        image: confluentinc/cp-kafka:7.6.1
      services:
        kafka-1:
          <<: *kafka
          environment:
            KAFKA_BROKER_ID: 1
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-1:9092
            KAFKA_DEFAULT_REPLICATION_FACTOR: 3
            # finding: values-differ
            KAFKA_MIN_INSYNC_REPLICAS: 1
        kafka-2:
          <<: *kafka
          environment:
            KAFKA_BROKER_ID: 2
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-2:9092
            KAFKA_DEFAULT_REPLICATION_FACTOR: 3
            KAFKA_MIN_INSYNC_REPLICAS: 2
        kafka-3:
          <<: *kafka
          environment:
            KAFKA_BROKER_ID: 3
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-3:9092
            KAFKA_DEFAULT_REPLICATION_FACTOR: 3
            KAFKA_MIN_INSYNC_REPLICAS: 2
  - bad: compose
    name: one broker sets a value and the other keeps the default
    text: |
      services:
        kafka-1:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_BROKER_ID: 1
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-1:9092
            # finding: values-differ
            KAFKA_MESSAGE_MAX_BYTES: 4000000
        kafka-2:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_BROKER_ID: 2
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-2:9092
  - bad: server.properties
    name: one broker connects to other ZooKeeper servers
    by-hand: which ensemble is the right one, no file says
    files:
      kafka-1/server.properties: |
        broker.id=1
        log.dirs=/var/lib/kafka
        # finding: values-differ
        zookeeper.connect=zk-1.example.net:2181,zk-2.example.net:2181,zk-3.example.net:2181
      kafka-2/server.properties: |
        broker.id=2
        log.dirs=/var/lib/kafka
        zookeeper.connect=zk-4.example.net:2181,zk-5.example.net:2181,zk-6.example.net:2181
  - good: compose
    name: settings of single nodes, and lists in another order
    text: |
      services:
        kafka-1:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_BROKER_ID: 1
            KAFKA_BROKER_RACK: a
            KAFKA_ZOOKEEPER_CONNECT: zk1.example.com:2181,zk2.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-1:9092
            KAFKA_NUM_IO_THREADS: 8
            KAFKA_LOG_CLEANUP_POLICY: delete
        kafka-2:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_BROKER_ID: 2
            KAFKA_BROKER_RACK: b
            KAFKA_ZOOKEEPER_CONNECT: zk2.example.com:2181,zk1.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-2:9092
            KAFKA_NUM_IO_THREADS: 16
  - good: compose
    name: a value that is set outside the file
    text: |
      services:
        kafka-1:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_BROKER_ID: 1
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-1:9092
            KAFKA_MIN_INSYNC_REPLICAS: ${MIN_ISR}
        kafka-2:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_BROKER_ID: 2
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-2:9092
            KAFKA_MIN_INSYNC_REPLICAS: 2
