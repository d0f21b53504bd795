id: debug-port-open
title: Java debug port accepts remote connections
impact: exposure
severity: {production: high, test: medium, development: low}
for: node
when: node.is_containerised
require: node.debug_port == 0 || !node.publishes_debug_port
message: Debug port {node.debug_port} of {node.name} listens on all interfaces.
anonymous-access: if-serious
references:
  - https://docs.oracle.com/en/java/javase/21/docs/specs/jpda/conninv.html
why: >-
  The Java debug protocol has no authentication. Anyone who reaches the port can read credentials
  from memory and run code in the container.
fix:
  summary: Remove the debug options, or bind the debugger to `localhost:{node.debug_port}`
  effect: restart
ko:
  title: Java 디버그 포트가 원격 연결을 받습니다
  message: "{node.name}의 디버그 포트({node.debug_port})가 모든 인터페이스에 열려 있습니다."
  why: Java 디버그 프로토콜에는 인증이 없습니다. 포트에 접근하면 누구나 메모리의 자격 증명을 읽고 컨테이너에서 코드를 실행할 수 있습니다.
  fix:
    summary: 디버그 옵션을 제거하거나 디버거를 `localhost:{node.debug_port}`에 바인딩합니다
examples:
  - bad: compose
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.0
          ports: ["9092:9092", "5005:5005"]
          environment:
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            # finding:
            KAFKA_OPTS: -agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=*:5005
  - bad: compose
    name: by the variables of Kafka's scripts
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.0
          ports: ["5005:5005"]
          environment:
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            KAFKA_DEBUG: "y"
            # finding:
            JAVA_DEBUG_PORT: "*:5005"
  - good: compose
    name: the port is not published
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.0
          environment:
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            KAFKA_DEBUG: "y"
            JAVA_DEBUG_PORT: "*:5005"
        kafka-exporter:
          image: danielqsj/kafka-exporter:v1.9.0
          command: --kafka.server=kafka:9092
  - good: compose
    name: only programs in the same container reach it
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.0
          environment:
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            KAFKA_DEBUG: "y"
        kafka-exporter:
          image: danielqsj/kafka-exporter:v1.9.0
          command: --kafka.server=kafka:9092
