id: published-port-mismatch
title: Nothing listens on a published port
impact: broken
severity: {production: medium, test: low, development: low}
for: port
when: port.is_of_known_image
check: listeners.ports.closed_port
references:
  - https://docs.docker.com/reference/compose-file/services/#ports
  - https://kafka.apache.org/documentation/#brokerconfigs_listeners
why: >-
  The port is published even if nothing in the container accepts its connections. Clients that use
  it are disconnected at once.
problems:
  no-listener:
    title: Published port has no listener
    pedantic: true
    message: >-
      {port.service} {publishes|publish} container port {port.target}, on which nothing listens.
    fix: &remap
      summary: Map the published port to one that the container listens on, or remove it
      service:
        ports:
          "{port.published}": "{port.port_to_lead_to}"
      effect: restart
      platforms:
        helm, kubernetes:
          summary: Set `targetPort` of the Service to a port that the container listens on
          effect: now
  advertised-port-closed:
    title: Advertised port leads to no listener
    severity: {production: high, test: high, development: high}
    message: >-
      {port.service} {maps|map} an advertised port to container port {port.target}, on which nothing
      listens.
    fix: *remap
  bound-to-loopback:
    title: Published listener is bound to loopback
    severity: {production: medium, test: medium, development: medium}
    escalate:
      - when: port.is_advertised
        severity: {production: high, test: high, development: high}
    message: >-
      {port.service} {publishes|publish} port {port.target}, but listener {port.listener.name}
      listens only on {port.listener.host} inside the container.
    fix:
      summary: >-
        Remove `{port.listener.host}` from this entry of `listeners` to bind all addresses of the
        container
      set:
        listeners: '{port.is_reachable_from_network && !port.is_secured ? "" : port.opened_listeners}'
      effect: restart
      note:
        - when: port.is_reachable_from_network && !port.is_secured
          text: >-
            Other machines can then use the listener. Restrict the published port first, or enable
            TLS and authentication.
ko:
  title: 게시된 포트에서 수신하는 프로세스가 없습니다
  why: 컨테이너에서 연결을 받는 프로세스가 없어도 포트는 게시됩니다. 이 포트를 사용하는 클라이언트는 연결이 바로 끊깁니다.
  problems:
    no-listener:
      title: 게시된 포트에 리스너가 없습니다
      message: "{port.service}에서 게시한 컨테이너의 {port.target} 포트에서 수신하는 프로세스가 없습니다."
      fix: &remap-ko
        summary: 게시된 포트를 컨테이너가 수신하는 포트에 매핑하거나 제거합니다
        platforms:
          helm, kubernetes: Service의 `targetPort`를 컨테이너가 수신하는 포트로 설정합니다
    advertised-port-closed:
      title: 광고된 포트에 리스너가 없습니다
      message: "{port.service}에서 광고한 포트가 수신하는 프로세스가 없는 컨테이너의 {port.target} 포트에 매핑됩니다."
      fix: *remap-ko
    bound-to-loopback:
      title: 게시된 리스너가 루프백에 바인딩됩니다
      message: >-
        {port.service}에서 {port.target} 포트를 게시하지만 {port.listener.name} 리스너는
        컨테이너 안의 {port.listener.host}에서만 수신합니다.
      fix:
        summary: 컨테이너의 모든 주소에 바인딩하도록 `listeners`의 이 항목에서 `{port.listener.host}` 부분을 제거합니다
        note:
          - 이후 다른 서버도 리스너를 사용할 수 있습니다. 먼저 게시된 포트를 제한하거나 TLS와 인증을 활성화하십시오.
examples:
  - bad: compose
    name: a published port does not lead to localhost in the container
    by-hand: other machines can then use the listener without a login
    environment: development
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.0
          ports: ["9092:9092"]
          environment:
            KAFKA_NODE_ID: 1
            KAFKA_PROCESS_ROLES: broker,controller
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@localhost:9093
            # finding: bound-to-loopback
            KAFKA_LISTENERS: PLAINTEXT://localhost:9092,CONTROLLER://localhost:9093
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://localhost:9092
  - bad: compose
    name: the port is advertised
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          ports:
            # finding: advertised-port-closed
            - "127.0.0.1:9092:9092"
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_LISTENERS: INTERNAL://:29092,EXTERNAL://:39092
            KAFKA_ADVERTISED_LISTENERS: INTERNAL://kafka:29092,EXTERNAL://localhost:9092
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: INTERNAL:PLAINTEXT,EXTERNAL:PLAINTEXT
            KAFKA_INTER_BROKER_LISTENER_NAME: INTERNAL
  - bad: compose
    name: ZooKeeper listens on another port
    text: |
      services:
        zookeeper:
          image: confluentinc/cp-zookeeper:7.6.1
          ports:
            # finding: no-listener
            - "127.0.0.1:2181:2181"
          environment: {ZOOKEEPER_CLIENT_PORT: 32181}
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zookeeper:32181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
  - bad: compose
    name: JMX listens on another port
    by-hand: JMX clients need the same port outside, and it should not be open
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          ports:
            # finding: no-listener
            - "9999:9999"
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            KAFKA_JMX_PORT: 9001
  - bad: compose
    name: a registry on its usual port
    by-hand: which of the two ports is meant is not in the file
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
        registry:
          image: confluentinc/cp-schema-registry:7.6.1
          ports:
            # finding: no-listener
            - "127.0.0.1:8085:8085"
          environment:
            SCHEMA_REGISTRY_HOST_NAME: registry
            SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS: kafka:9092
  - good: compose
    name: different ports on the host
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          ports: ["127.0.0.1:19092:9092", "9101:9101", "7071:7071"]
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            KAFKA_JMX_PORT: 9101
            KAFKA_OPTS: -javaagent:/opt/jmx_exporter.jar=7071:/opt/kafka.yml
  - good: compose
    name: no ports are published in the host's network
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          network_mode: host
          ports: ["9999:9999"]
          environment:
            KAFKA_LISTENERS: PLAINTEXT://10.0.0.5:9092
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
  - good: compose
    name: the ports of an unknown image are unknown
    text: |
      services:
        kafka:
          image: example/kafka:1.0
          ports: ["9999:9999"]
          environment: {KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
  - undecided: compose
    name: the port is set elsewhere
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          ports: ["9999:9999"]
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            KAFKA_JMX_PORT: ${JMX_PORT}
