id: zookeeper-not-reached
title: Broker cannot reach ZooKeeper
impact: broken
severity: {production: critical, test: critical, development: critical}
about-files: true
for: broker
check: zookeeper.reachability
references:
  - https://docs.docker.com/compose/how-tos/networking/
  - https://kafka.apache.org/documentation/#brokerconfigs_zookeeper.connect
why: |
  In a container, localhost is the container itself. Other containers are reached by the name of their
  service and the port inside, not by the port that is published on the host. A broker that does not
  find ZooKeeper stops after zookeeper.connection.timeout.ms.
fix:
  summary: Set `zookeeper.connect` to ZooKeeper's service name and client port
  set:
    zookeeper.connect: "{broker.reachable_zookeeper}"
  effect: restart
problems:
  loopback:
    title: zookeeper.connect points to the broker's own container
    message: >-
      zookeeper.connect of {broker.name} uses {host}, which is the broker's own container.
  wrong-port:
    title: zookeeper.connect has the wrong port
    message: >-
      zookeeper.connect of {broker.name} uses port {port}, on which {server.name} does not
      listen.
  unknown-host:
    title: ZooKeeper host name does not resolve
    message: >-
      zookeeper.connect of {broker.name} uses the host "{host}", but no container on its networks
      has that name.
    fix:
      summary: Use ZooKeeper's service name, on a network that both containers share
      set:
        zookeeper.connect: "{broker.reachable_zookeeper}"
      effect: restart
      note:
        - when: size(suggestion) > 0
          text: The closest name is {suggestion}.
  service-mismatch:
    title: Service does not route to ZooKeeper
    message: >-
      zookeeper.connect of {broker.name} uses Service {host}, which does not route to ZooKeeper.
    why: >-
      A broker that cannot reach ZooKeeper stops after zookeeper.connection.timeout.ms.
    fix:
      summary: >-
        Match the Service's namespace and port in `zookeeper.connect`, and check that it selects the
        ZooKeeper pods
      set:
        zookeeper.connect: "{broker.reachable_zookeeper}"
      effect: restart
  protocol-prefix:
    title: zookeeper.connect contains a protocol
    message: >-
      {broker.name} {has|have} a protocol prefix in zookeeper.connect={broker["zookeeper.connect"]}.
    why: The ZooKeeper client cannot parse a URL, so the broker fails to start.
    fix:
      summary: List the servers as `host:port`, without a protocol
      set:
        zookeeper.connect: "{broker.reachable_zookeeper}"
      effect: restart
ko:
  title: 브로커가 ZooKeeper에 연결할 수 없습니다
  why: >-
    컨테이너 안에서 localhost는 그 컨테이너 자신입니다. 다른 컨테이너에는 호스트에 공개한 포트가 아니라 서비스 이름과 컨테이너 내부 포트로 접속해야
    합니다. ZooKeeper를 찾지 못한 브로커는 zookeeper.connection.timeout.ms가 지나면 종료됩니다.
  fix: "`zookeeper.connect`를 ZooKeeper의 서비스 이름과 클라이언트 포트로 설정합니다"
  problems:
    loopback:
      title: zookeeper.connect가 브로커 자신의 컨테이너를 가리킵니다
      message: "{broker.name}의 zookeeper.connect에 있는 {host} 주소는 브로커 자신의 컨테이너입니다."
    wrong-port:
      title: zookeeper.connect의 포트가 잘못되었습니다
      message: "{broker.name}의 zookeeper.connect에 있는 {port} 포트는 {server.name}에서 열려 있지 않습니다."
    unknown-host:
      title: ZooKeeper 호스트 이름을 찾을 수 없습니다
      message: '{broker.name}의 zookeeper.connect에 있는 "{host}" 이름의 컨테이너가 같은 네트워크에 없습니다.'
      fix:
        summary: 두 컨테이너를 같은 네트워크에 두고 ZooKeeper의 서비스 이름을 사용합니다
        note:
          - 가장 비슷한 이름은 {suggestion}입니다.
    service-mismatch:
      title: Service가 ZooKeeper로 연결되지 않습니다
      message: "{broker.name}의 zookeeper.connect에 있는 Service({host})가 ZooKeeper로 연결되지 않습니다."
      why: ZooKeeper에 연결하지 못한 브로커는 zookeeper.connection.timeout.ms가 지나면 종료됩니다.
      fix: "`zookeeper.connect`를 Service의 네임스페이스와 포트에 맞추고, Service가 ZooKeeper 파드를 선택하는지 확인합니다"
    protocol-prefix:
      title: zookeeper.connect에 프로토콜이 있습니다
      message: >-
        {broker.name}의 zookeeper.connect={broker["zookeeper.connect"]} 설정에 프로토콜 접두사가 있습니다.
      why: ZooKeeper 클라이언트는 URL을 해석하지 못하므로 브로커가 시작되지 않습니다.
      fix: 서버를 프로토콜 없이 `host:port` 형식으로 적습니다
examples:
  - bad: compose
    name: localhost is the broker's own container
    by-hand: nothing says that this ZooKeeper is the broker's
    text: |
      services:
        zookeeper:
          image: confluentinc/cp-zookeeper:7.6.1
          environment: {ZOOKEEPER_CLIENT_PORT: 2181}
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            # finding: loopback
            KAFKA_ZOOKEEPER_CONNECT: localhost:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
  - bad: compose
    name: the published port instead of the one in the container
    text: |
      services:
        zookeeper:
          image: confluentinc/cp-zookeeper:7.6.1
          ports: ["127.0.0.1:22181:2181"]
          environment: {ZOOKEEPER_CLIENT_PORT: 2181}
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            # finding: wrong-port
            KAFKA_ZOOKEEPER_CONNECT: zookeeper:22181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
  - bad: compose
    name: a letter too few
    text: |
      services:
        zookeeper:
          image: confluentinc/cp-zookeeper:7.6.1
          environment: {ZOOKEEPER_CLIENT_PORT: 2181}
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            # finding: unknown-host
            KAFKA_ZOOKEEPER_CONNECT: zookeper:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
  - bad: server.properties
    name: a URL instead of an address
    by-hand: the servers are described elsewhere
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      # finding: protocol-prefix
      zookeeper.connect=tcp://zk1:2181
  - bad: manifest.yaml
    name: the Service lacks the client port
    by-hand: the Service needs another port
    text: |
      apiVersion: v1
      kind: Service
      metadata: {name: zookeeper}
      spec:
        selector: {app: zookeeper}
        ports: [{port: 2888}]
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: zookeeper, labels: {app: zookeeper}}
      spec:
        containers: [{name: zookeeper, image: "zookeeper:3.9"}]
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: kafka}
      spec:
        containers:
          - name: kafka
            image: confluentinc/cp-kafka:7.6.1
            env:
              # finding: service-mismatch
              - {name: KAFKA_ZOOKEEPER_CONNECT, value: "zookeeper:2181"}
              - {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://kafka:9092"}
  - good: compose
    text: |
      services:
        zookeeper:
          image: confluentinc/cp-zookeeper:7.6.1
          ports: ["127.0.0.1:22181:2181"]
          environment:
            ZOOKEEPER_CLIENT_PORT: 2181
            ZOOKEEPER_SECURE_CLIENT_PORT: 2182
            KAFKA_OPTS: -Djava.security.auth.login.config=/etc/kafka/zookeeper.jaas
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zookeeper:2182
            KAFKA_ZOOKEEPER_SSL_CLIENT_ENABLE: "true"
            KAFKA_ZOOKEEPER_CLIENT_CNXN_SOCKET: org.apache.zookeeper.ClientCnxnSocketNetty
            KAFKA_ZOOKEEPER_SET_ACL: "true"
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
  - good: compose
    name: on the host's network, localhost is the host
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          network_mode: host
          environment:
            KAFKA_ZOOKEEPER_CONNECT: localhost:2181
            KAFKA_ZOOKEEPER_SSL_CLIENT_ENABLE: "true"
            KAFKA_ZOOKEEPER_CLIENT_CNXN_SOCKET: org.apache.zookeeper.ClientCnxnSocketNetty
            KAFKA_ZOOKEEPER_SET_ACL: "true"
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka.example.com:9092
