id: env-file-not-passed
title: Settings in .env do not reach the container
impact: broken
severity: {production: medium, test: medium, development: medium}
for: node
when: node.is_containerised
require: size(node.unpassed_settings) == 0
message: Compose does not pass {node.unpassed_settings} from .env to {node.name}.
references:
  - https://docs.docker.com/compose/how-tos/environment-variables/variable-interpolation/
why: >-
  Docker Compose uses .env only to interpolate its own files. Kafka runs without the settings
  that appear only there.
fix:
  summary: >-
    List {node.unpassed_settings} under environment of the service, or load the file with env_file
  effect: restart
  note: Check the value first, because Kafka has not used it so far.
ko:
  title: .env의 설정이 컨테이너에 전달되지 않습니다
  message: Compose가 .env의 {node.unpassed_settings} 변수를 {node.name}에 전달하지 않습니다.
  why: Docker Compose는 .env를 자체 파일의 변수 치환에만 사용합니다. 그 파일에만 있는 설정은 Kafka에 적용되지 않습니다.
  fix:
    summary: 서비스의 environment에 {node.unpassed_settings} 변수를 적거나 env_file로 파일을 지정합니다
    note: 지금까지 Kafka가 사용하지 않던 값이므로 먼저 값을 확인합니다.
examples:
  - bad: compose.yml
    files:
      compose.yml: |
        services:
          kafka:
            image: confluentinc/cp-kafka:7.9.0
            environment:
              KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
              KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
      .env: |
        TAG=7.9.0
        # finding:
        KAFKA_LOG_RETENTION_BYTES=53687091200
  - good: compose.yml
    name: a service that gets the file
    files:
      compose.yml: |
        services:
          kafka:
            image: confluentinc/cp-kafka:7.9.0
            env_file: .env
            environment:
              KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
              KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
      .env: |
        KAFKA_LOG_RETENTION_BYTES=53687091200
  - good: compose.yml
    name: a service that names the variable
    files:
      compose.yml: |
        services:
          kafka:
            image: confluentinc/cp-kafka:7.9.0
            environment:
              KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
              KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
              KAFKA_LOG_RETENTION_BYTES: ${KAFKA_LOG_RETENTION_BYTES}
      .env: |
        KAFKA_LOG_RETENTION_BYTES=53687091200
