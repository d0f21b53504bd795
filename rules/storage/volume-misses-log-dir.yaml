id: volume-misses-log-dir
title: The volume is not mounted at the data directory
impact: data-loss
severity: {production: critical, test: high, development: medium}
for: directory
require: directory.misplaced_mount == ""
message: "{directory.node.name}: data in {directory.path} is lost when the container is removed, because {directory.mount_problem}"
guide: "3"
references:
  - https://docs.docker.com/engine/storage/volumes/
why: |
  The broker writes to a directory outside the mounted volume, so its data is deleted with the
  container. The same happens if the image declares a volume below the mount, because that volume
  hides the mount.
fix:
  summary: First copy the data out of the container with `docker cp`. Then mount the volume where the broker writes its data
  set:
    log.dirs: "{directory.kept_path}"
  service:
    volumes:
      "{directory.misplaced_mount}": "{directory.mount_target}"
  effect: restart
  unsafe: true
  note: Without a copy, the data is lost when the container is recreated. Copy it into the volume before the broker starts again.
examples:
  - bad: compose
    name: apache/kafka configured by variables writes to /tmp/kafka-logs
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.1
          environment:
            KAFKA_PROCESS_ROLES: broker,controller
            KAFKA_NODE_ID: 1
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
            KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
          volumes:
            # finding:
            - kafka:/var/lib/kafka/data
      volumes: {kafka: {}}
  - bad: compose
    name: the image's own volume hides the mount above it
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
          volumes:
            # finding:
            - kafka:/var/lib/kafka
      volumes: {kafka: {}}
  - good: compose
    name: volumes for certificates and scripts
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
          volumes:
            - certs:/etc/kafka/secrets
            - ./jmx:/opt/jmx
      volumes: {certs: {}}
  - good: compose
    name: a folder that containers exchange files by is not for the broker's data
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
          volumes: ["./data-transfer:/data-transfer"]
        connect:
          image: confluentinc/cp-kafka-connect:7.9.0
          environment: {CONNECT_BOOTSTRAP_SERVERS: "kafka:9092"}
          volumes: ["./data-transfer:/data-transfer"]
  - good: compose
    text: |
      services:
        kafka:
          image: bitnamilegacy/kafka:3.9
          environment: {KAFKA_CFG_ZOOKEEPER_CONNECT: "zk.example.com:2181"}
          volumes: ["kafka:/bitnami"]
      volumes: {kafka: {}}
