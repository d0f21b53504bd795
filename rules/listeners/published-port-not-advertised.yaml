id: published-port-not-advertised
title: Clients outside the container network cannot connect
impact: broken
severity: {production: medium, test: medium, development: medium}
about-files: true
for: broker
check: listeners.ports.external_access
references:
  - https://kafka.apache.org/documentation/#brokerconfigs_advertised.listeners
  - https://docs.docker.com/compose/how-tos/networking/
why: >-
  Clients use the published port only to fetch metadata, and then connect to the advertised address.
  Outside the container network, they fail with UnknownHostException or a timeout.
fix:
  summary: Add a listener that advertises the host's address, and publish that listener's port
  set:
    advertised.listeners: '{environment == "production" ? "" : broker.split_advertised}'
    listeners: '{environment == "production" ? "" : broker.split_listeners}'
    listener.security.protocol.map: '{environment == "production" ? "" : broker.split_protocol_map}'
  service:
    ports:
      "{broker.split_port}": '{environment == "production" ? "" : broker.port_of_host_listener}'
  effect: restart
  unsafe: true
  note:
    - when: size(unpublished) > 0
      text: The listener on port {unpublished} advertises another address, but is not published.
    - If all clients run in containers, stop publishing the port instead.
  platforms:
    helm, kubernetes: Add a listener that advertises this broker's own node port or load balancer
problems:
  internal-name:
    title: Published listener advertises an internal name
    message: >-
      Listener {item} on {broker.name} is published, but advertises the host name {host}, which only
      containers can resolve.
  container-id:
    title: Published listener advertises the container ID
    message: >-
      Listener {item} on {broker.name} is published, but advertises the container ID, which only
      containers can resolve.
  container-ip:
    title: Published listener advertises the container's IP
    message: >-
      Listener {item} on {broker.name} is published, but advertises the container's IP address,
      which only containers and a Linux host can reach.
  port-not-published:
    title: Listener for the host is not published
    pedantic: true
    message: >-
      Listener {item} on {broker.name} advertises
      {listener.advertised_host}:{listener.advertised_port}, but no port is published.
    why: Clients on the host find nothing on this port of localhost.
    fix:
      summary: Publish the port, or remove the listener if no client runs on the host
      code: |
        ports:
          - "127.0.0.1:{listener.advertised_port}:{listener.port}"
      effect: restart
ko:
  title: 컨테이너 네트워크 밖의 클라이언트가 연결할 수 없습니다
  why: 클라이언트는 게시된 포트로 메타데이터만 가져온 뒤 광고된 주소로 연결합니다. 컨테이너 네트워크 밖에서는 UnknownHostException이나 시간 초과로 실패합니다.
  fix:
    summary: 호스트의 주소를 광고하는 리스너를 추가하고 그 리스너의 포트를 게시합니다
    note:
      - "{unpublished} 포트의 리스너는 다른 주소를 광고하지만 게시되어 있지 않습니다."
      - 모든 클라이언트가 컨테이너에서 실행된다면 대신 포트 게시를 중단합니다.
    platforms:
      helm, kubernetes: 이 브로커 전용 노드 포트나 로드 밸런서를 광고하는 리스너를 추가합니다
  problems:
    internal-name:
      title: 게시된 리스너가 내부 이름을 광고합니다
      message: "{broker.name}의 {item} 리스너는 게시되어 있지만 컨테이너에서만 찾을 수 있는 호스트 이름({host})을 광고합니다."
    container-id:
      title: 게시된 리스너가 컨테이너 ID를 광고합니다
      message: "{broker.name}의 {item} 리스너는 게시되어 있지만 컨테이너에서만 찾을 수 있는 컨테이너 ID를 광고합니다."
    container-ip:
      title: 게시된 리스너가 컨테이너 IP를 광고합니다
      message: "{broker.name}의 {item} 리스너는 게시되어 있지만 컨테이너와 Linux 호스트에서만 접근할 수 있는 컨테이너 IP 주소를 광고합니다."
    port-not-published:
      title: 호스트용 리스너가 게시되지 않았습니다
      message: >-
        {broker.name}의 {item} 리스너가
        {listener.advertised_host}:{listener.advertised_port} 주소를 광고하지만 게시된
        포트가 없습니다.
      why: 호스트의 클라이언트가 localhost의 이 포트에 연결할 수 없습니다.
      fix: 포트를 게시하거나, 호스트에 클라이언트가 없으면 리스너를 제거합니다
examples:
  - bad: compose
    name: a listener for the host without a port of the host
    by-hand: the port has to be published
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            # finding: port-not-published
            KAFKA_ADVERTISED_LISTENERS: INSIDE://kafka:29092,HOST://localhost:9092
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: INSIDE:PLAINTEXT,HOST:PLAINTEXT
            KAFKA_INTER_BROKER_LISTENER_NAME: INSIDE
  - bad: compose
    environment: development
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          ports:
            # finding: internal-name
            - "127.0.0.1:9092:9092"
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
  - bad: compose
    name: the port for others is not published
    by-hand: who connects from outside is not in the file
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          ports:
            # finding: internal-name
            - "9092:9092"
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092,HOST://203.0.113.7:29092
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,HOST:PLAINTEXT
  - bad: compose
    name: without a host, the broker advertises its container's
    by-hand: who connects from outside is not in the file
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          # finding: container-id
          ports: ["9092:9092"]
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://:9092
  - good: compose
    name: the host has a listener of its own
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          ports: ["127.0.0.1:9092:9092", "127.0.0.1:29092:29092"]
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092,HOST://localhost:29092
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,HOST:PLAINTEXT
  - undecided: compose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          ports: ["127.0.0.1:9092:9092"]
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://${HOST}:9092
  - bad: kubernetes
    name: a Service for clients outside, which get the name of a pod
    by-hand: who connects from outside is not in the file
    text: |
      apiVersion: v1
      kind: Service
      metadata: {name: outside}
      spec:
        type: NodePort
        selector: {app: kafka}
        ports:
          # finding: internal-name
          - {port: 9092, nodePort: 30092}
      ---
      apiVersion: v1
      kind: Service
      metadata: {name: brokers}
      spec:
        clusterIP: None
        selector: {app: kafka}
        ports: [{port: 9092}]
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: kafka}
      spec:
        serviceName: brokers
        replicas: 1
        selector: {matchLabels: {app: kafka}}
        template:
          metadata: {labels: {app: kafka}}
          spec:
            containers:
              - name: kafka
                image: confluentinc/cp-kafka:7.9.0
                env:
                  - {name: KAFKA_ZOOKEEPER_CONNECT, value: "zookeeper:2181"}
                  - {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://kafka-0.brokers:9092"}
  - bad: compose
    name: the default of Debezium's image
    by-hand: the file does not show the intended value
    text: |
      services:
        kafka:
          image: debezium/kafka:2.7
          # finding: container-ip
          ports: ["9092:9092"]
          environment:
            ZOOKEEPER_CONNECT: zk.example.com:2181
