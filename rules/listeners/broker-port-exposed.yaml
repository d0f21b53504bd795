id: broker-port-exposed
title: Broker port is open on all host interfaces
impact: exposure
severity: {production: high, test: medium, development: low}
escalate:
  - when: port.is_secured
    severity: {production: low, test: low, development: off}
for: port
when: port.is_broker_port
require: "!port.is_public"
message: "{port.service} exposes port {port.name} on all host interfaces."
references:
  - https://docs.docker.com/engine/network/port-publishing/
  - https://docs.docker.com/engine/network/packet-filtering-firewalls/
why: >-
  Any machine that can reach the host can connect, and published ports usually bypass host firewalls
  such as ufw. Without TLS and authentication, it can read, write and delete every topic.
fix:
  summary: Bind the port to 127.0.0.1, or to a private address if other machines need it
  service:
    ports:
      "{port.published}": "{port.address_to_bind}"
  effect: restart
  unsafe: true
  note:
    - when: port.address_to_bind == "" && !port.uses_host_network
      text: "Other machines may depend on this port. Publish it on the private address that they use:"
      code: |
        ports:
          - "PRIVATE_IP:{port.name}:{port.target}"
    - when: port.uses_host_network
      text: On the host network, set the address in listeners, or restrict the port with a firewall.
    - when: "!port.uses_host_network"
      text: Containers in the same network do not need a published port.
    - when: port.misleads_others
      text: Advertising localhost does not keep attackers out.
  platforms:
    swarm:
      summary: Stop publishing the port, or restrict it with a firewall in front of every Swarm node
      note: >-
        Swarm ignores the host address of a published port. Services on the same overlay network do
        not need one.
    helm, kubernetes, strimzi, cfk, koperator:
      summary: Use a Service of type ClusterIP, without hostPort or hostNetwork
      note: >-
        Move clients outside Kubernetes first, to a listener with TLS, authentication and one
        address per broker.
ko:
  title: 브로커 포트가 호스트의 모든 인터페이스에 열려 있습니다
  message: "{port.service}의 {port.name} 포트가 호스트의 모든 인터페이스에 열려 있습니다."
  why: >-
    호스트에 접근할 수 있는 모든 서버가 연결할 수 있고, 게시된 포트는 대개 ufw 같은 호스트 방화벽을 우회합니다. TLS와
    인증이 없으면 모든 토픽을 읽고 쓰고 삭제할 수 있습니다.
  fix:
    summary: 포트를 127.0.0.1에 바인딩하고, 다른 서버에서 필요하면 사설 주소에 바인딩합니다
    note:
      - "다른 서버가 이 포트를 사용할 수 있습니다. 그 서버들이 사용하는 사설 주소에 게시합니다:"
      - 호스트 네트워크에서는 listeners에 주소를 지정하거나 방화벽으로 포트를 제한합니다.
      - 같은 네트워크의 컨테이너에는 포트 게시가 필요 없습니다.
      - localhost를 광고해도 공격자를 막을 수 없습니다.
    platforms:
      swarm:
        summary: 포트 게시를 중단하거나 모든 Swarm 노드 앞의 방화벽으로 포트를 제한합니다
        note: Swarm은 게시된 포트의 호스트 주소를 무시합니다. 같은 오버레이 네트워크의 서비스에는 포트 게시가 필요 없습니다.
      helm, kubernetes, strimzi, cfk, koperator:
        summary: hostPort나 hostNetwork 없이 ClusterIP 유형의 Service를 사용합니다
        note: Kubernetes 밖의 클라이언트는 먼저 TLS와 인증, 브로커별 주소를 갖춘 리스너로 옮기십시오.
examples:
  - bad: compose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          ports:
            # finding:
            - "9092:9092"
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
  - bad: compose
    name: the long syntax with a wildcard address
    text: |
      services:
        kafka:
          image: bitnami/kafka:3.7.0
          ports:
            # finding:
            - target: 9094
              published: 9092
              host_ip: 0.0.0.0
          environment:
            KAFKA_CFG_NODE_ID: 1
            KAFKA_CFG_PROCESS_ROLES: broker,controller
            KAFKA_CFG_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
            KAFKA_CFG_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_CFG_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093,EXTERNAL://:9094
            KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,EXTERNAL:PLAINTEXT
  - bad: swarm
    by-hand: Swarm publishes ports on every address
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.0
          ports:
            # finding:
            - "9092:9092"
          deploy: {placement: {constraints: [node.hostname == kafka1]}}
          environment:
            KAFKA_PROCESS_ROLES: broker,controller
            KAFKA_NODE_ID: 1
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
            KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka1.example.com:9092
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_LOG_DIRS: /var/lib/kafka/data
  - bad: compose
    name: a range of ports in one line
    by-hand: clients on other machines use kafka.example.com:9093
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          ports:
            # finding:
            - "9092-9093:9092-9093"
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092,EXTERNAL://kafka.example.com:9093
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,EXTERNAL:PLAINTEXT
  - bad: compose
    name: a listener on the host network
    by-hand: clients on other machines use kafka.example.com
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          # finding:
          network_mode: host
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka.example.com:9092
  - good: compose
    name: on loopback, and on one address
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          ports: ["127.0.0.1:9092:9092", "[::1]:9093:9092", "10.0.0.5:9094:9092"]
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
  - good: compose
    name: a port that is not a listener, and one that only containers reach
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          expose: ["9092"]
          ports: ["9101:9101"]
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            KAFKA_JMX_PORT: 9101
  - undecided: compose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          ports: ["${ADDRESS}:9092:9092"]
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
  - bad: kafka.yaml
    name: a pod on its node's network, where nothing has to publish a port
    by-hand: whether the pod needs the network of its node is a decision
    files:
      kafka.yaml: |
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: kafka}
        spec:
          replicas: 1
          template:
            spec:
              # finding:
              hostNetwork: true
              containers:
              - name: kafka
                image: apache/kafka:4.1.0
                env: [{name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092"}]
