id: jmx-port-for-every-tool
title: Kafka's CLI tools fail in the broker's container
impact: upkeep
about-key: true
severity: {production: low, test: low, development: low}
pedantic: true
escalate:
  - when: environment == "development"
    severity: {production: low, test: low, development: low}
    impact: broken
for: variable
when: variable.name in ["JMX_PORT", "KAFKA_OPTS", "KAFKA_JMX_OPTS"]
require: size(variable.port_in_tools) == 0
message: >-
  {variable.name} on {variable.node.name} makes CLI tools open port {variable.port_in_tools},
  which the broker already uses.
references:
  - https://github.com/apache/kafka/blob/trunk/bin/kafka-run-class.sh
  - https://github.com/bitnami/charts/issues/1522
  - https://github.com/wurstmeister/kafka-docker/issues/433
why: >-
  Every Kafka script reads this variable. In the broker's container, kafka-topics.sh and health
  checks that use it fail with "Port already in use" or "Address already in use".
fix:
  summary: Keep `{variable.name}` out of the environment of CLI tools
  service:
    variables:
      JMX_PORT: "{variable.port_for_broker_alone}"
  note:
    - when: variable.port_for_broker_alone == ""
      text: Unset the variable before you run a tool in the container, also in health checks.
    - when: variable.port_for_broker_alone != ""
      text: >-
        Rename it to {variable.port_for_broker_alone}, which only the broker reads, and recreate
        the container.
ko:
  title: 브로커 컨테이너에서 Kafka CLI 도구가 실패합니다
  message: >-
    {variable.node.name}의 {variable.name} 때문에 CLI 도구가 브로커에서 사용 중인
    {variable.port_in_tools} 포트를 열려고 합니다.
  why: >-
    Kafka의 모든 스크립트가 이 변수를 읽습니다. 브로커 컨테이너에서 kafka-topics.sh와 이를 쓰는 헬스
    체크가 "Port already in use" 또는 "Address already in use" 오류로 실패합니다.
  fix:
    summary: CLI 도구의 환경에서 `{variable.name}` 변수를 제외합니다
    note:
      - 헬스 체크를 포함해 컨테이너에서 도구를 실행하기 전에 이 변수를 해제합니다.
      - 브로커만 읽는 {variable.port_for_broker_alone} 변수로 바꾸고 컨테이너를 다시 만듭니다.
examples:
  - bad: compose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            # finding:
            JMX_PORT: 9999
  - bad: compose
    name: an image without a variable for the broker alone
    by-hand: the image hands its variables to every program
    text: |
      services:
        kafka:
          image: bitnami/kafka:3.9.0
          environment:
            KAFKA_CFG_ZOOKEEPER_CONNECT: zk.example.com:2181
            ALLOW_PLAINTEXT_LISTENER: "yes"
            # finding:
            JMX_PORT: 9999
  - bad: compose
    name: an agent for Prometheus in every program
    by-hand: the image hands its variables to every program
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            # finding:
            KAFKA_OPTS: -javaagent:/jmx/jmx_prometheus_javaagent.jar=7071:/jmx/kafka.yml
  - bad: kubernetes
    name: an image that starts Kafka by its own scripts
    by-hand: the image hands its variables to every program
    text: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: kafka}
      spec:
        serviceName: kafka
        selector: {matchLabels: {app: kafka}}
        template:
          metadata: {labels: {app: kafka}}
          spec:
            containers:
              - name: kafka
                image: solsson/kafka:2.4.1
                command: [./bin/kafka-server-start.sh, /etc/kafka/server.properties]
                env:
                  # finding:
                  - {name: JMX_PORT, value: "5555"}
  - good: compose
    environment: test
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            KAFKA_JMX_PORT: 9999
