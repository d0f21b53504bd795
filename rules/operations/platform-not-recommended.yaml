id: platform-not-recommended
title: The platform does not suit this environment
impact: outage
severity: {production: critical, test: medium, development: off}
escalate:
  - when: cluster.platform == "swarm"
    severity: {production: medium, test: low, large-scale: high}
    impact: upkeep
for: cluster
when: size(cluster.brokers) > 0
require: cluster.platform != "compose" && cluster.platform != "swarm"
message: 'the cluster runs on {cluster.platform_title}, which {cluster.platform == "compose" ? "does not reschedule a broker when its host fails" : "can move a broker to another host; the data stays behind unless a volume driver moves it"}'
yields-to: [single-host-deployment]
guide: "7"
references:
  - https://docs.docker.com/compose/
  - https://kafka.apache.org/documentation/#hwandos
why: |
  Docker Compose manages a single machine. Used on several servers, it does not move a broker when
  its server fails. Docker Swarm does, but the data stays behind, unless a volume driver moves that.
fix:
  summary: In production, use a managed service, Strimzi on Kubernetes, or one machine for each broker under configuration management
  by-hand: another platform is needed
examples:
  - bad: compose
    name: one Compose file on each of three servers
    text: |
      services:
        # finding:
        kafka1:
          image: confluentinc/cp-kafka:7.9.0
          network_mode: host
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk-a.example.com:2181,zk-b.example.com:2181,zk-c.example.com:2181
            KAFKA_BROKER_ID: 1
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-a.example.com:9092
  - good: compose
    name: Compose is suitable for development
    environment: development
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment: {KAFKA_ZOOKEEPER_CONNECT: "zk:2181", KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://kafka:9092"}
        zk: {image: "zookeeper:3.9"}
  - good: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
