id: platform-not-recommended
title: Platform does not suit this environment
impact: upkeep
severity: {production: low, test: low, development: off}
escalate:
  - when: cluster.platform == "compose"
    severity: {production: medium}
about-files: true
for: cluster
when: size(cluster.brokers) > 0
require: cluster.platform != "compose" && cluster.platform != "swarm"
message: The cluster runs on {cluster.platform_title}.
yields-to: [single-host-deployment]
guide: "7"
references:
  - https://docs.docker.com/compose/
  - https://kafka.apache.org/documentation/#hwandos
why: >-
  When a host fails, this platform does not by itself bring the broker back on another host
  together with its data.
fix:
  summary: >-
    In production, use a managed service such as Amazon MSK, Strimzi on Kubernetes, or one VM per
    broker under configuration management.
  short: In production, use Amazon MSK, Strimzi on Kubernetes, or one VM per broker
ko:
  title: 이 환경에 적합하지 않은 플랫폼입니다
  message: 클러스터가 {cluster.platform_title}에서 실행됩니다.
  why: 이 플랫폼만으로는 호스트 장애 시 브로커를 데이터와 함께 다른 호스트에서 복구할 수 없습니다.
  fix:
    summary: 운영 환경에서는 Amazon MSK 같은 관리형 서비스, Kubernetes의 Strimzi, 또는 구성 관리 도구로 관리하는 브로커별 VM을 사용합니다.
    short: 운영 환경에서는 Amazon MSK, Kubernetes의 Strimzi 또는 브로커별 VM을 사용합니다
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
