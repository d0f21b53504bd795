id: related-service-misconfigured
title: Related service is misconfigured
impact: broken
severity: {production: high, test: high, development: high}
for: related-service
check: containers.related_services.service_config
references:
  - https://kafka.apache.org/documentation/#connect_running
  - >-
    https://docs.confluent.io/platform/current/installation/docker/config-reference.html
why: The service cannot connect to Kafka with this configuration.
problems:
  rest-port-ignored:
    title: Kafka Connect ignores CONNECT_REST_PORT
    severity: {production: medium, test: medium, development: medium}
    message: >-
      {related_service.name} {sets|set} CONNECT_REST_PORT={port} but
      {related_service.name:listens|listen} on port 8083.
    why: Kafka Connect 3.0 removed rest.port, so requests to the configured port fail.
    fix:
      summary: Replace `CONNECT_REST_PORT` with `CONNECT_LISTENERS=http://0.0.0.0:{port}`
      effect: restart
      note: Update any clients that use port 8083 today.
  client-prefix-missing:
    title: Worker setting does not reach the connectors
    severity: {production: medium, test: medium, development: medium}
    message: >-
      {related_service.name} {sets|set} {item}, but {related_service.name:its|their} connectors read
      {client}.{item}.
    why: >-
      The producers and consumers of connectors inherit only prefixed worker settings.
    fix:
      summary: Set `{client}.{item}` as well
      effect: restart
  group-id-shared:
    title: Connect clusters share a group ID
    message: "{related_service.name} {has|have} the same group.id={group} as {item}."
    why: The workers form one cluster and are assigned each other's connectors.
    fix:
      summary: >-
        Give each Connect cluster its own `group.id` and its own config, offset and status topics
      effect: restart
      note: Copy the offsets of source connectors first, or they lose their position.
  namespace-missing:
    title: Bootstrap address omits the namespace
    message: >-
      {related_service.name} {connects|connect} to {item}, which resolves only in namespace
      {qualifier}.
    fix:
      summary: Connect to `{item}.{qualifier}.svc`
      effect: restart
  port-without-listener:
    title: Bootstrap port has no internal listener
    message: >-
      {related_service.name} {connects|connect} to {item}:{port}, where there is no internal
      listener.
    fix:
      summary: Use the port of a listener of type `internal`
      effect: restart
      note:
        - when: size(ports) > 0
          text: "Internal ports: {ports}."
  security-missing:
    title: Client lacks the security that its listener requires
    message: >-
      {related_service.name} {connects|connect} to {item}:{port} without {required}, which the
      listener requires.
    fix:
      summary: Configure {required} in the client
      effect: restart
ko:
  title: 관련 서비스의 설정이 잘못되었습니다
  why: 이 설정으로는 서비스가 Kafka에 연결할 수 없습니다.
  problems:
    rest-port-ignored:
      title: Kafka Connect가 CONNECT_REST_PORT를 무시합니다
      message: "{related_service.name} 서비스는 CONNECT_REST_PORT={port} 설정에도 8083 포트에서 수신합니다."
      why: Kafka Connect 3.0에서 rest.port가 제거되어 설정한 포트로 보낸 요청이 실패합니다.
      fix:
        summary: "`CONNECT_REST_PORT` 대신 `CONNECT_LISTENERS=http://0.0.0.0:{port}` 설정을 사용합니다"
        note: 현재 8083 포트를 사용하는 클라이언트도 함께 변경합니다.
    client-prefix-missing:
      title: 워커 설정이 커넥터에 전달되지 않습니다
      message: "{related_service.name}에 {item} 설정이 있지만 커넥터는 {client}.{item} 설정을 읽습니다."
      why: 커넥터의 프로듀서와 컨슈머는 접두사가 붙은 워커 설정만 상속합니다.
      fix: "`{client}.{item}` 설정도 추가합니다"
    group-id-shared:
      title: Connect 클러스터들의 그룹 ID가 같습니다
      message: "{related_service.name}의 group.id={group} 설정이 {item} 클러스터와 같습니다."
      why: 워커들이 하나의 클러스터를 이루어 서로의 커넥터를 할당받습니다.
      fix:
        summary: Connect 클러스터마다 `group.id`와 설정, 오프셋, 상태 토픽을 따로 지정합니다
        note: 소스 커넥터가 읽던 위치를 잃지 않도록 먼저 오프셋을 복사합니다.
    namespace-missing:
      title: 부트스트랩 주소에 네임스페이스가 없습니다
      message: "{related_service.name}에서 사용하는 {item} 이름은 {qualifier} 네임스페이스에서만 해석됩니다."
      fix: "`{item}.{qualifier}.svc`에 연결합니다"
    port-without-listener:
      title: 부트스트랩 포트에 내부 리스너가 없습니다
      message: "{related_service.name}에서 연결하는 {item}:{port}에 내부 리스너가 없습니다."
      fix:
        summary: "`internal` 유형 리스너의 포트를 사용합니다"
        note:
          - "내부 포트: {ports}."
    security-missing:
      title: 리스너가 요구하는 보안 설정이 클라이언트에 없습니다
      message: "{related_service.name}에서 리스너가 요구하는 {required} 없이 {item}:{port}에 연결합니다."
      fix: 클라이언트에 {required} 설정을 추가합니다
examples:
  - bad: compose
    name: the worker keeps its producers' setting to itself
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.0
        connect:
          image: debezium/connect:2.7
          environment:
            BOOTSTRAP_SERVERS: kafka:9092
            GROUP_ID: connect
            CONFIG_STORAGE_TOPIC: connect-configs
            OFFSET_STORAGE_TOPIC: connect-offsets
            # finding: client-prefix-missing
            CONNECT_MAX_REQUEST_SIZE: 5242880
  - bad: strimzi
    name: a Service of another namespace by its short name
    text: |
      apiVersion: kafka.strimzi.io/v1
      kind: Kafka
      metadata: {name: orders, namespace: kafka}
      spec:
        kafka:
          listeners:
            - {name: plain, port: 9092, type: internal, tls: false}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: shop, namespace: shop}
      spec:
        template:
          spec:
            containers:
              - name: shop
                image: redpandadata/console:v3.1.0
                env:
                  # finding: namespace-missing
                  - {name: KAFKA_BROKERS, value: "orders-kafka-bootstrap:9092"}
  - bad: strimzi
    name: two Connect clusters whose workers form one
    text: |
      apiVersion: kafka.strimzi.io/v1beta2
      kind: Kafka
      metadata: {name: orders}
      spec:
        kafka:
          listeners:
            - {name: plain, port: 9092, type: internal, tls: false}
      ---
      apiVersion: kafka.strimzi.io/v1beta2
      kind: KafkaConnect
      metadata: {name: sources}
      spec: {bootstrapServers: "orders-kafka-bootstrap:9092"}
      ---
      apiVersion: kafka.strimzi.io/v1beta2
      kind: KafkaConnect
      metadata:
        # finding: group-id-shared
        name: sinks
      spec: {bootstrapServers: "orders-kafka-bootstrap:9092"}
  - bad: strimzi
    text: |
      apiVersion: kafka.strimzi.io/v1
      kind: Kafka
      metadata: {name: orders}
      spec:
        kafka:
          listeners:
            - {name: tls, port: 9093, type: internal, tls: true}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: ui}
      spec:
        containers:
          - name: ui
            image: kafbat/kafka-ui:v1.3.0
            env:
              # finding: port-without-listener
              - {name: KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS, value: "orders-kafka-bootstrap:9092"}
  - bad: strimzi
    text: |
      apiVersion: kafka.strimzi.io/v1
      kind: Kafka
      metadata: {name: orders}
      spec:
        kafka:
          listeners:
            - {name: tls, port: 9093, type: internal, tls: true}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: ui}
      spec:
        containers:
          - name: ui
            image: kafbat/kafka-ui:v1.3.0
            env:
              # finding: security-missing
              - {name: KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS, value: "orders-kafka-bootstrap:9093"}
  - bad: compose
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.0
        connect:
          image: confluentinc/cp-kafka-connect:7.6.1
          environment:
            CONNECT_BOOTSTRAP_SERVERS: kafka:9092
            # finding: rest-port-ignored
            CONNECT_REST_PORT: 28083
  - good: strimzi
    text: |
      apiVersion: kafka.strimzi.io/v1
      kind: Kafka
      metadata: {name: orders}
      spec:
        kafka:
          listeners:
            - {name: tls, port: 9093, type: internal, tls: true}
      ---
      apiVersion: kafka.strimzi.io/v1
      kind: KafkaConnect
      metadata: {name: orders}
      spec:
        bootstrapServers: orders-kafka-bootstrap:9093
        tls: {trustedCertificates: []}
        config: {producer.max.request.size: 5242880}
  - good: compose
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.0
        ui:
          image: kafbat/kafka-ui:v1.3.0
          environment:
            KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS: kafka:9092
            KAFKA_CLUSTERS_0_PROPERTIES_CLIENT_ID: ui
