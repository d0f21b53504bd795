id: host-port-conflict
title: Several containers need the same host port
impact: broken
severity: {production: critical, test: critical, development: high}
about-files: true
for: cluster
check: containers.startup.port_conflict
references:
  - https://docs.docker.com/engine/network/port-publishing/
  - https://zookeeper.apache.org/doc/r3.9.3/zookeeperAdmin.html#sc_adminserver_config
why: >-
  Only one process can bind a host port. The others fail with "port is already allocated" or "Address
  already in use".
problems:
  shared-by-services:
    title: Services need the same host port
    message: "{first.name} and {second.name} both need port {item} of the host."
    fix:
      summary: >-
        Give each service its own host port, and update the advertised addresses to match
  admin-server:
    title: ZooKeeper's AdminServer takes the port of another service
    message: >-
      {second.name} and the AdminServer of {first.name} both need port {item} of the host.
    fix:
      summary: Set `admin.enableServer=false`, or choose another port with `admin.serverPort`
  shared-by-replicas:
    title: Replicas need the same host port
    message: All {count} replicas of {service.name} need port {item} of the host.
    fix:
      summary: Define one service for each replica, with its own host port
ko:
  title: 여러 컨테이너가 같은 호스트 포트를 사용합니다
  why: >-
    호스트 포트는 한 프로세스만 바인딩할 수 있습니다. 나머지는 "port is already allocated" 또는 "Address already in use"
    오류로 실패합니다.
  problems:
    shared-by-services:
      title: 여러 서비스가 같은 호스트 포트를 사용합니다
      message: "{first.name}, {second.name} 서비스가 모두 호스트의 {item} 포트를 사용합니다."
      fix: 서비스마다 다른 호스트 포트를 지정하고 광고 주소도 맞춥니다
    admin-server:
      title: ZooKeeper AdminServer의 포트가 다른 서비스와 겹칩니다
      message: "{second.name} 서비스와 {first.name}의 AdminServer가 모두 호스트의 {item} 포트를 사용합니다."
      fix: "`admin.enableServer=false`를 설정하거나 `admin.serverPort`로 다른 포트를 지정합니다"
    shared-by-replicas:
      title: 레플리카들이 같은 호스트 포트를 사용합니다
      message: "{service.name}의 레플리카 {count}개가 모두 호스트의 {item} 포트를 사용합니다."
      fix: 레플리카마다 서비스를 따로 정의하고 다른 호스트 포트를 지정합니다
examples:
  - bad: compose
    name: a port that is published twice
    text: |
      services:
        kafka1:
          image: confluentinc/cp-kafka:7.6.1
          ports:
            - "9092:9092"
          environment:
            KAFKA_BROKER_ID: 1
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka1:9092
        kafka2:
          image: confluentinc/cp-kafka:7.6.1
          ports:
            # finding: shared-by-services
            - "9092:9092"
          environment:
            KAFKA_BROKER_ID: 2
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka2:9092
  - bad: compose
    name: ZooKeeper's AdminServer on the host's network
    text: |
      services:
        zookeeper:
          image: zookeeper:3.9
          network_mode: host
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          network_mode: host
          environment:
            KAFKA_ZOOKEEPER_CONNECT: localhost:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka.example.com:9092
        console:
          image: kafbat/kafka-ui:v1.3.0
          network_mode: host
          environment:
            # finding: admin-server
            SERVER_PORT: 8080
            KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS: localhost:9092
  - bad: compose
    name: a console's usual port on the host's network
    text: |
      services:
        zookeeper:
          image: zookeeper:3.9
          network_mode: host
        ui:
          image: ghcr.io/kafbat/kafka-ui:v1.3.0
          # finding: admin-server
          network_mode: host
          environment: {KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS: "kafka.example.com:9092"}
  - bad: compose
    name: copies of one service
    by-hand: which ports the copies should have is not in the file
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          scale: 2
          ports:
            # finding: shared-by-replicas
            - "9092:9092"
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://${HOST}:9092
  - good: compose
    name: services of different profiles
    text: |
      services:
        kafka1:
          image: confluentinc/cp-kafka:7.6.1
          profiles: [old]
          ports: ["9092:9092"]
          environment:
            KAFKA_BROKER_ID: 1
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka1:9092
        kafka2:
          image: confluentinc/cp-kafka:7.6.1
          profiles: [new]
          ports: ["9092:9092"]
          environment:
            KAFKA_BROKER_ID: 2
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka2:9092
