id: swarm-ingress-port
title: Broker port uses Swarm's routing mesh
impact: broken
severity: {production: high, test: high, development: medium}
for: port
when: cluster.platform == "swarm" && port.is_broker_port && port.node.has_many_copies
require: port.mode == "host"
message: "{port.service} {publishes|publish} container port {port.target} in ingress mode."
references:
  - https://docs.docker.com/engine/swarm/ingress/
  - https://docs.docker.com/engine/swarm/services/#publish-a-services-ports-directly-on-the-swarm-node
why: >-
  The routing mesh sends each connection to any replica of the service, but clients must reach the
  leader of a partition.
fix:
  summary: Publish port {port.target} in `host` mode
  code: |
    ports:
      - target: {port.target}
        published: {port.published}
        mode: host
  effect: restart
  note: >-
    The port is then open only on the host of the broker. Advertise that host and add it to the
    bootstrap servers of clients first.
ko:
  title: 브로커 포트가 Swarm 라우팅 메시를 사용합니다
  message: "{port.service} 서비스가 컨테이너 포트 {port.target}번을 ingress 모드로 게시합니다."
  why: 라우팅 메시는 연결을 서비스의 임의의 레플리카로 보내지만, 클라이언트는 파티션 리더에 연결해야 합니다.
  fix:
    summary: "{port.target} 포트를 `host` 모드로 게시합니다"
    note: 이후에는 브로커가 있는 호스트에서만 포트가 열립니다. 먼저 그 호스트를 광고하고 클라이언트의 부트스트랩 서버에 추가합니다.
examples:
  - good: swarm
    name: the mesh leads to the only replica
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          ports:
            - "9092:9092"
          deploy: {placement: {constraints: [node.hostname == kafka1]}}
          environment:
            KAFKA_BROKER_ID: 1
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka1.example.com:9092
  - bad: swarm
    name: ingress mode set explicitly
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          ports:
            # finding:
            - target: 9092
              published: 9092
              mode: ingress
          deploy: {replicas: 3}
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: "PLAINTEXT://{{.Node.Hostname}}:9092"
  - good: swarm
    text: |
      services:
        zk:
          image: zookeeper:3.9
          ports: ["2181:2181"]
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          ports: [{target: 9092, published: 9092, mode: host}]
          deploy: {placement: {constraints: [node.hostname == kafka1]}}
          environment:
            KAFKA_BROKER_ID: 1
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka1.example.com:9092
  - good: compose
    name: Compose has no routing mesh
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          ports: ["9092:9092"]
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka.example.com:9092
  - undecided: swarm
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          ports: ["9092:${PORT}"]
          deploy: {replicas: 3}
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka1.example.com:9092
