id: no-restart-or-healthcheck
title: The node does not restart after a crash
impact: outage
severity: {production: medium, test: low, development: off}
for: node
when: has(node.restarts)
require: node.restarts
message: "{node.name} is not restarted automatically after a crash{node.is_containerised ? ' or a host reboot' : ''}"
guide: "3"
references:
  - https://docs.docker.com/reference/compose-file/services/#restart
why: |
  If Kafka runs out of memory or the machine reboots, the node stays down until it is started by
  hand. Its replicas fall behind, and the next failure can take partitions offline.
fix:
  summary: '{node.is_containerised ? "Let Docker restart the container after a crash or a reboot" : "Set Restart=on-failure in its systemd unit"}'
  service:
    restart: unless-stopped
examples:
  - bad: server.properties
    name: systemd does not restart services by default
    by-hand: the unit is no file of Kafka's own
    files:
      server.properties: |
        broker.id=0
        log.dirs=/var/lib/kafka
        zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      kafka.service: |
        [Service]
        # finding:
        ExecStart=/opt/kafka/bin/kafka-server-start.sh /etc/kafka/server.properties
        LimitNOFILE=100000
  - bad: compose
    name: Docker does not restart containers by default
    text: |
      services:
        # finding:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
  - good: compose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          restart: unless-stopped
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
  - good: swarm
    name: Swarm restarts tasks by default
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
          deploy: {placement: {constraints: [node.hostname == kafka-a]}}
  - undecided: compose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          restart: ${RESTART}
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk.example.com:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
