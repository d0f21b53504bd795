id: image-defaults-discarded
title: Incomplete settings replace the image's defaults
impact: broken
severity: {production: critical, test: critical, development: critical}
for: node
when: node.discards_defaults
require: node.missing_essentials == []
message: >-
  The settings of {node.name} replace all of the image's defaults but omit {node.missing_essentials}.
references:
  - https://github.com/apache/kafka/blob/trunk/docker/examples/README.md
  - https://kafka.apache.org/documentation/#brokerconfigs_process.roles
why: >-
  The apache/kafka image discards its whole default configuration as soon as one variable or a
  mounted file supplies a setting. Kafka fails to start without roles, a node ID and a quorum.
fix:
  summary: >-
    Set `{node.missing_essentials}`. On a controller, `listeners` must include the controller
    listener
  set:
    process.roles: >-
      {environment != "production" && node.is_missing_all ? "broker,controller" : ""}
    node.id: '{environment != "production" && node.is_missing_all ? "1" : ""}'
    controller.listener.names: '{environment != "production" && node.is_missing_all ? "CONTROLLER"
      : ""}'
    controller.quorum.voters: '{environment == "production" ? "" : node.own_vote}'
    listeners: '{environment == "production" ? "" : node.listeners_with_controller}'
    advertised.listeners: '{environment == "production" ? "" : node.advertised_for_host}'
    listener.security.protocol.map: '{environment == "production" ? "" : node.protocols_with_controller}'
    "offsets.topic.replication.factor,transaction.state.log.replication.factor,transaction.state.log.min.isr": '{environment
      != "production" && node.is_missing_all ? "1" : ""}'
  effect: restart
  note: >-
    To use the image's defaults instead, remove all KAFKA_ variables that are settings, and any
    mounted server.properties.
ko:
  title: 불완전한 설정이 이미지 기본값을 대체합니다
  message: "{node.name}의 설정이 이미지 기본값 전체를 대체하지만 {node.missing_essentials} 설정이 없습니다."
  why: >-
    apache/kafka 이미지는 변수나 마운트된 파일로 설정을 하나라도 지정하면 기본 설정 전체를 버립니다. 역할, 노드 ID, 쿼럼이 없으면 Kafka가 시작되지
    않습니다.
  fix:
    summary: "`{node.missing_essentials}` 설정을 추가합니다. 컨트롤러의 `listeners`에는 컨트롤러 리스너가 있어야 합니다"
    note: 이미지 기본값을 쓰려면 설정에 해당하는 KAFKA_ 변수와 마운트된 server.properties를 모두 제거합니다.
examples:
  - bad: compose
    environment: development
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.0
          environment:
            # finding:
            KAFKA_NUM_PARTITIONS: 3
  - bad: compose
    name: a variable for the JMX port is enough
    environment: development
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.0
          environment:
            # finding:
            KAFKA_JMX_PORT: 9101
  - bad: compose
    name: a file with only some of the settings
    environment: development
    files:
      compose.yml: |
        services:
          kafka:
            image: apache/kafka:4.1.0
            volumes:
              # finding:
              - ./server.properties:/mnt/shared/config/server.properties
      server.properties: |
        num.partitions=3
        min.insync.replicas=1
        log.dirs=/var/lib/kafka/data
  - good: compose
    name: the default configuration applies
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.0
          environment:
            KAFKA_HEAP_OPTS: -Xmx2g -Xms2g
            KAFKA_LOG4J_ROOT_LOGLEVEL: WARN
            KAFKA_JMX_HOSTNAME: kafka
  - good: compose
    name: all required settings are present
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.0
          environment:
            KAFKA_PROCESS_ROLES: broker,controller
            KAFKA_NODE_ID: 1
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
            KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_LOG_DIRS: /var/lib/kafka/data
  - good: compose
    name: other images keep their defaults
    text: |
      services:
        kafka:
          image: bitnami/kafka:3.7.0
          environment:
            KAFKA_CFG_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_CFG_NUM_PARTITIONS: 3
  - undecided: compose
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.0
          env_file: kafka.env
          environment:
            KAFKA_NUM_PARTITIONS: 3
