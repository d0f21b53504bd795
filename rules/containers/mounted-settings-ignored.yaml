id: mounted-settings-ignored
title: Image ignores a mounted configuration file
impact: broken
severity: {production: medium, test: medium, development: medium}
for: mount
check: containers.startup.mounted_settings
references:
  - https://docs.confluent.io/platform/current/installation/docker/config-reference.html
  - https://github.com/apache/kafka/tree/trunk/docker
why: >-
  The start script generates its own configuration, so the server runs without the settings in
  this file.
problems:
  variables-only:
    title: Image takes its settings only from variables
    message: "{mount.name} {mounts|mount} {mount.target_path}, which {image} does not read."
    fix:
      summary: Move the settings to environment variables of the container
      effect: restart
      note: >-
        Review the settings first, especially data directories and IDs, because the server has
        not used them so far.
  wrong-path:
    title: Configuration file is mounted at the wrong path
    message: "{mount.name} {mounts|mount} {mount.target_path}, which {image} does not read."
    fix:
      summary: Mount the file at `{path}`
      effect: restart
      note: >-
        Review the settings first, especially data directories and IDs, because the server has
        not used them so far.
  logging-overwritten:
    title: Image overwrites the Log4j configuration
    severity: {production: medium, test: low, development: low}
    pedantic: true
    message: "{mount.name} {mounts|mount} {mount.target_path}, which {image} overwrites at startup."
    fix:
      summary: >-
        Set KAFKA_LOG4J_ROOT_LOGLEVEL and KAFKA_LOG4J_LOGGERS, or mount the file elsewhere and
        refer to it in KAFKA_LOG4J_OPTS
      short: Mount the file elsewhere, and refer to it in `KAFKA_LOG4J_OPTS`
      effect: restart
ko:
  title: 이미지가 마운트된 설정 파일을 무시합니다
  why: 시작 스크립트가 자체 설정을 생성하므로 서버는 이 파일의 설정 없이 실행됩니다.
  problems:
    variables-only:
      title: 이미지가 변수에서만 설정을 읽습니다
      message: "{mount.name}에 마운트된 {mount.target_path} 파일은 {image}에서 읽지 않습니다."
      fix:
        summary: 설정을 컨테이너의 환경 변수로 옮깁니다
        note: 지금까지 서버가 사용하지 않던 설정이므로 데이터 디렉터리와 ID를 비롯한 값을 먼저 검토합니다.
    wrong-path:
      title: 설정 파일이 잘못된 경로에 마운트되었습니다
      message: "{mount.name}에 마운트된 {mount.target_path} 파일은 {image}에서 읽지 않습니다."
      fix:
        summary: 파일을 `{path}`에 마운트합니다
        note: 지금까지 서버가 사용하지 않던 설정이므로 데이터 디렉터리와 ID를 비롯한 값을 먼저 검토합니다.
    logging-overwritten:
      title: 이미지가 Log4j 설정을 덮어씁니다
      message: "{mount.name}에 마운트된 {mount.target_path} 파일은 {image} 시작 시 덮어써집니다."
      fix:
        summary: >-
          KAFKA_LOG4J_ROOT_LOGLEVEL과 KAFKA_LOG4J_LOGGERS를 설정하거나 파일을 다른 곳에 마운트해 KAFKA_LOG4J_OPTS에
          지정합니다
        short: 파일을 다른 경로에 마운트하고 `KAFKA_LOG4J_OPTS`에서 참조합니다
examples:
  - bad: compose
    name: an image that only reads variables
    files:
      compose.yml: |
        services:
          kafka:
            image: confluentinc/cp-kafka:7.9.0
            environment:
              KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
              KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            volumes:
              # finding: variables-only
              - ./server.properties:/etc/kafka/server.properties
      server.properties: |
        num.partitions=6
  - bad: compose
    name: another path than the one that the image reads
    files:
      compose.yml: |
        services:
          kafka:
            image: apache/kafka:4.1.0
            volumes:
              # finding: wrong-path
              - ./server.properties:/etc/kafka/server.properties
      server.properties: |
        num.partitions=6
  - bad: compose
    name: the image writes its own Log4j configuration at each start
    files:
      compose.yml: |
        services:
          kafka:
            image: confluentinc/cp-kafka:7.9.0
            environment:
              KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
              KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            volumes:
              # finding: logging-overwritten
              - ./log4j.properties:/etc/kafka/log4j.properties
      log4j.properties: |
        log4j.rootLogger=WARN, stdout
  - good: compose
    files:
      compose.yml: |
        services:
          kafka:
            image: apache/kafka:4.1.0
            volumes:
              - ./server.properties:/mnt/shared/config/server.properties
      server.properties: |
        process.roles=broker,controller
        node.id=1
        listeners=PLAINTEXT://:9092,CONTROLLER://:9093
        controller.listener.names=CONTROLLER
        controller.quorum.voters=1@kafka:9093
        num.partitions=6
  - good: compose
    name: a command that names the file
    files:
      compose.yml: |
        services:
          kafka:
            image: confluentinc/cp-kafka:7.9.0
            command: kafka-server-start /etc/kafka/server.properties
            volumes:
              - ./server.properties:/etc/kafka/server.properties
      server.properties: |
        num.partitions=6
