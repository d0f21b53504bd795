id: mounted-file-missing
title: Mount source does not exist
impact: outage
severity: {production: medium, test: medium, development: medium}
for: mount
require: size(mount.intended_source) == 0
message: >-
  {mount.name} mounts {mount.source_name} at {mount.target_path}, but only {mount.intended_source}
  exists.
references:
  - https://docs.docker.com/engine/storage/bind-mounts/
why: >-
  Docker creates an empty directory for a missing host path. The container then fails to start
  or runs with its defaults.
fix:
  summary: >-
    Mount {mount.intended_source}, and delete the empty directory that Docker created
  effect: restart
ko:
  title: 마운트 원본이 존재하지 않습니다
  message: >-
    {mount.name}의 {mount.target_path}에 마운트할 {mount.source_name} 경로는 없고 {mount.intended_source}만
    있습니다.
  why: 호스트 경로가 없으면 Docker가 빈 디렉터리를 만듭니다. 컨테이너는 시작에 실패하거나 기본값으로 실행됩니다.
  fix: "{mount.intended_source} 경로를 마운트하고 Docker가 만든 빈 디렉터리를 삭제합니다"
examples:
  - bad: compose
    name: a JAAS file with a dash
    files:
      compose.yml: |
        services:
          kafka:
            image: confluentinc/cp-kafka:7.9.0
            environment:
              KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
              KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
              KAFKA_OPTS: -Djava.security.auth.login.config=/etc/kafka/jaas.conf
            volumes:
              # finding:
              - ./kafka-jaas.conf:/etc/kafka/jaas.conf
      kafka_jaas.conf: |
        Client {
          org.apache.zookeeper.server.auth.DigestLoginModule required username="kafka" password="Yz3d8";
        };
  - bad: compose
    name: settings in another folder
    files:
      compose.yml: |
        services:
          kafka:
            image: apache/kafka:4.1.0
            volumes:
              # finding:
              - ./conf:/mnt/shared/config
      config/server.properties: |
        num.partitions=6
  - good: compose
    files:
      compose.yml: |
        services:
          kafka:
            image: apache/kafka:4.1.0
            volumes:
              - ./config:/mnt/shared/config
      config/server.properties: |
        process.roles=broker,controller
        node.id=1
        listeners=PLAINTEXT://:9092,CONTROLLER://:9093
        controller.listener.names=CONTROLLER
        controller.quorum.voters=1@kafka:9093
        num.partitions=6
  - good: compose
    name: a file that may be made before the start
    files:
      compose.yml: |
        services:
          kafka:
            image: apache/kafka:4.1.0
            volumes:
              - ./kafka-2.p12:/etc/kafka/secrets/kafka.p12
      kafka-1.p12: ""
