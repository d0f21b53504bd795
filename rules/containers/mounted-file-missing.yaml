id: mounted-file-missing
title: A mounted file does not exist under this name
impact: broken
severity: {production: high, test: high, development: high}
for: mount
require: mount.intended_source == ""
message: "{mount.name} gets an empty folder at {mount.target_path}: the mount source {mount.source_name} does not exist, but {mount.intended_source} does"
references:
  - https://docs.docker.com/engine/storage/bind-mounts/
why: |
  Docker creates an empty folder for a path of the host that does not exist. Where the container needs a
  file, it does not start. Where it looks for settings in a folder, it runs with its defaults.
fix:
  summary: Mount {mount.intended_source}, and delete the empty folder that Docker has created
  effect: restart
  by-hand: the file may also have to be renamed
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
