id: health-check-always-fails
title: Health check can never pass
impact: broken
severity: {production: high, test: high, development: medium}
for: node
when: node.is_containerised
check: containers.startup.health_check
references:
  - https://docs.docker.com/reference/compose-file/services/#healthcheck
  - https://docs.docker.com/compose/how-tos/startup-order/
why: >-
  The container never becomes healthy. Services that wait for it do not start, and an orchestrator
  keeps replacing it.
problems:
  program-missing:
    title: Health check runs a missing program
    about-removal: true
    message: The health check of {node.name} runs {item}, which the image does not contain.
    fix:
      summary: Replace `{item}` with a tool that the image contains
      effect: restart
  tool-path-wrong:
    title: Health check uses the wrong path of a Kafka tool
    message: The health check of {node.name} runs {item}, but the image has only {path}.
    fix:
      summary: Replace `{item}` with `{path}`
      effect: restart
  port-in-use:
    title: Health check opens a port that the broker uses
    message: >-
      The health check of {node.name} inherits {item} and opens port {port}, which the broker
      already uses.
    fix:
      summary: Unset `{item}` in the health check command
      effect: restart
  command-not-allowed:
    title: ZooKeeper does not allow the health check command
    message: >-
      The health check of {node.name} sends {item}, which is not in 4lw.commands.whitelist.
    fix:
      summary: Add `{item}` to `4lw.commands.whitelist`, and keep `srvr` in the list
      effect: restart
  http-to-kafka:
    title: Health check sends HTTP to a Kafka listener
    message: The health check of {node.name} sends HTTP to Kafka port {item}.
    fix:
      summary: Check port {item} with a TCP connection or a Kafka tool
      effect: restart
  port-closed:
    title: Health check connects to a closed port
    message: The health check of {node.name} connects to {item}, where nothing listens.
    fix:
      summary: Use the address of a listener inside the container, not a published port
      effect: restart
  bound-elsewhere:
    title: Checked listener is not bound to localhost
    message: >-
      The health check of {node.name} connects to {item}, but {listener.name} listens only on
      {listener.host}.
    fix:
      summary: Connect to `{listener.host}:{listener.port}` in the health check
      effect: restart
  redirected:
    title: Health check is redirected to a closed port
    message: >-
      The health check of {node.name} uses {listener.name}, whose advertised address {listener.advertised_host}:{listener.advertised_port}
      is closed inside the container.
    fix:
      summary: Use a listener whose advertised address is reachable inside the container
      effect: restart
  voters-wait:
    title: Voters wait for a health check that needs their votes
    message: >-
      The health check of {node.name} needs an elected controller, but {waiting}
      {waiting:starts|start} only after it passes.
    why: >-
      A broker listener responds only after a majority of the voters has elected a controller, and
      Compose never starts that majority.
    fix: >-
      Replace the condition `service_healthy` with `service_started`, so that the voters start
      together
ko:
  title: 헬스 체크가 성공할 수 없습니다
  why: 컨테이너가 정상 상태가 되지 않습니다. 이를 기다리는 서비스는 시작되지 않고 오케스트레이터는 컨테이너를 계속 교체합니다.
  problems:
    program-missing:
      title: 헬스 체크가 없는 프로그램을 실행합니다
      message: "{node.name}의 헬스 체크가 이미지에 없는 {item} 프로그램을 실행합니다."
      fix: "`{item}` 대신 이미지에 있는 도구를 사용합니다"
    tool-path-wrong:
      title: 헬스 체크의 Kafka 도구 경로가 잘못되었습니다
      message: "{node.name}의 헬스 체크가 {item} 명령을 실행하지만 이미지에는 {path}만 있습니다."
      fix: "`{item}` 대신 `{path}` 명령을 사용합니다"
    port-in-use:
      title: 헬스 체크가 브로커가 사용 중인 포트를 엽니다
      message: "{node.name}의 헬스 체크가 {item} 변수를 상속해 브로커가 사용 중인 {port} 포트를 엽니다."
      fix: 헬스 체크 명령에서 `{item}` 변수를 해제합니다
    command-not-allowed:
      title: ZooKeeper가 헬스 체크 명령을 허용하지 않습니다
      message: "{node.name}의 헬스 체크가 4lw.commands.whitelist에 없는 {item} 명령을 보냅니다."
      fix: "`4lw.commands.whitelist`에 `srvr`을 유지한 채 `{item}` 명령을 추가합니다"
    http-to-kafka:
      title: 헬스 체크가 Kafka 리스너에 HTTP를 보냅니다
      message: "{node.name}의 헬스 체크가 Kafka 포트 {item}에 HTTP 요청을 보냅니다."
      fix: TCP 연결이나 Kafka 도구로 {item} 포트를 확인합니다
    port-closed:
      title: 헬스 체크가 닫힌 포트에 연결합니다
      message: "{node.name}의 헬스 체크가 리스너가 없는 {item}에 연결합니다."
      fix: 게시된 포트가 아닌 컨테이너 내부 리스너의 주소를 사용합니다
    bound-elsewhere:
      title: 검사 대상 리스너가 localhost에 바인딩되지 않았습니다
      message: >-
        {node.name}의 헬스 체크가 {item}에 연결하지만 {listener.name} 리스너는 {listener.host}에서만 수신합니다.
      fix: 헬스 체크에서 `{listener.host}:{listener.port}`에 연결합니다
    redirected:
      title: 헬스 체크가 닫힌 포트로 안내됩니다
      message: >-
        {node.name}의 헬스 체크가 사용하는 {listener.name} 리스너의 광고 주소({listener.advertised_host}:{listener.advertised_port})는
        컨테이너 안에서 닫혀 있습니다.
      fix: 컨테이너 안에서 광고 주소에 접근할 수 있는 리스너를 사용합니다
    voters-wait:
      title: 투표자가 자신의 투표가 필요한 헬스 체크를 기다립니다
      message: "{node.name}의 헬스 체크에는 선출된 컨트롤러가 필요하지만 {waiting} 노드는 이 헬스 체크가 성공한 뒤에만 시작됩니다."
      why: 브로커 리스너는 투표자 과반수가 컨트롤러를 선출한 뒤에만 응답하는데 Compose가 그 과반수를 시작하지 않습니다.
      fix: 투표자가 함께 시작되도록 `service_healthy` 조건을 `service_started`로 바꿉니다
examples:
  - bad: compose
    name: the name of another image's program
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
          healthcheck:
            # finding: tool-path-wrong
            test: kafka-topics.sh --bootstrap-server localhost:9092 --list
  - bad: compose
    name: a program that the image lacks
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:8.1.0
          environment:
            CLUSTER_ID: q1Sh-9_ISia_zwGINzRvyQ
            KAFKA_NODE_ID: 1
            KAFKA_PROCESS_ROLES: broker,controller
            KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
          healthcheck:
            # finding: program-missing
            test: nc -z localhost 9092 || exit 1
  - bad: compose
    name: HTTP
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
          healthcheck:
            # finding: http-to-kafka
            test: ["CMD", "curl", "-f", "http://localhost:9092"]
  - bad: compose
    name: a command that ZooKeeper does not answer by default
    text: |
      services:
        zookeeper:
          image: zookeeper:3.9
          healthcheck:
            # finding: command-not-allowed
            test: echo ruok | nc localhost 2181 | grep imok
  - bad: compose
    name: a listener that is bound to another address
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_LISTENERS: PLAINTEXT://kafka:9092
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
          healthcheck:
            # finding: bound-elsewhere
            test: ["CMD", "nc", "-z", "localhost", "9092"]
  - bad: compose
    name: an advertised port that only the host has
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.0
          ports: ["127.0.0.1:29092:9092"]
          environment:
            KAFKA_NODE_ID: 1
            KAFKA_PROCESS_ROLES: broker,controller
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@localhost:9093
            KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://localhost:29092
          healthcheck:
            # finding: redirected
            test: /opt/kafka/bin/kafka-topics.sh --bootstrap-server localhost:9092 --list
  - bad: compose
    name: the tool opens the broker's JMX port
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            JMX_PORT: 9999
          healthcheck:
            # finding: port-in-use
            test: kafka-topics --bootstrap-server kafka:9092 --list
  - bad: compose
    name: another container
    by-hand: the check is a command line
    text: |
      services:
        zookeeper:
          image: confluentinc/cp-zookeeper:7.6.1
          environment: {ZOOKEEPER_CLIENT_PORT: 2181}
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
          healthcheck:
            # finding: port-closed
            test: kafka-topics --bootstrap-server zookeeper:9092 --list
  - good: compose
    text: |
      services:
        kafka:
          image: bitnami/kafka:3.9
          environment:
            KAFKA_CFG_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_CFG_LISTENERS: PLAINTEXT://:9092
            KAFKA_CFG_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
          healthcheck:
            test: kafka-topics.sh --bootstrap-server localhost:9092 --list
  - undecided: compose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
          healthcheck:
            test: kafka-topics --bootstrap-server localhost:${PORT} --list
  - good: compose
    name: only the first argument of CMD-SHELL is the script
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.0
          healthcheck:
            test: [CMD-SHELL, "true", "nc -z localhost 1234"]
  - bad: values.yaml
    name: the chart sets JMX_PORT for its exporter
    files:
      Chart.yaml: |
        apiVersion: v2
        name: platform
        version: 1.0.0
        dependencies:
          - {name: kafka, version: 32.4.3, repository: "oci://registry-1.docker.io/bitnamicharts"}
      values.yaml: |
        kafka:
          controller:
            customReadinessProbe:
              exec:
                # finding: port-in-use
                command: [kafka-topics.sh, --bootstrap-server, "localhost:9092", --list]
          metrics: {jmx: {enabled: true}}
  - good: values.yaml
    name: a probe that unsets JMX_PORT
    files:
      Chart.yaml: |
        apiVersion: v2
        name: platform
        version: 1.0.0
        dependencies:
          - {name: kafka, version: 32.4.3, repository: "oci://registry-1.docker.io/bitnamicharts"}
      values.yaml: |
        kafka:
          controller:
            customReadinessProbe:
              exec:
                command: [sh, -c, "JMX_PORT= kafka-topics.sh --bootstrap-server localhost:9092 --list"]
          metrics: {jmx: {enabled: true}}
  - good: values.yaml
    name: a host with the name of a tool
    files:
      Chart.yaml: |
        apiVersion: v2
        name: platform
        version: 1.0.0
        dependencies:
          - {name: kafka, version: 32.4.3, repository: "oci://registry-1.docker.io/bitnamicharts"}
      values.yaml: |
        kafka:
          controller:
            customReadinessProbe:
              exec:
                command: [bash, -c, "echo > /dev/tcp/kafka-cluster/9092"]
          metrics: {jmx: {enabled: true}}
  - bad: kubernetes
    name: a probe inherits the exporter's agent
    text: |
      apiVersion: v1
      kind: Pod
      metadata: {name: kafka}
      spec:
        containers:
          - name: kafka
            image: confluentinc/cp-kafka:7.9.0
            env:
              - {name: KAFKA_ZOOKEEPER_CONNECT, value: "zk.example.com:2181"}
              - {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://kafka:9092"}
              - {name: KAFKA_OPTS, value: "-javaagent:/jmx/agent.jar=7071:/jmx/kafka.yml"}
            livenessProbe:
              exec:
                # finding: port-in-use
                command: [sh, -c, "kafka-broker-api-versions --bootstrap-server localhost:9092"]
  - bad: compose
    name: two of three voters wait for the first
    text: |
      x-settings: &settings
        KAFKA_PROCESS_ROLES: broker,controller
        KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka-1:9093,2@kafka-2:9093,3@kafka-3:9093
        KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
        KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      services:
        kafka-1:
          image: apache/kafka:4.1.0
          environment: {<<: *settings, KAFKA_NODE_ID: 1}
          healthcheck:
            test: nc -z localhost 9092
        kafka-2:
          image: apache/kafka:4.1.0
          environment: {<<: *settings, KAFKA_NODE_ID: 2}
          depends_on:
            kafka-1:
              # finding: voters-wait
              condition: service_healthy
        kafka-3:
          image: apache/kafka:4.1.0
          environment: {<<: *settings, KAFKA_NODE_ID: 3}
          depends_on: [kafka-2]
