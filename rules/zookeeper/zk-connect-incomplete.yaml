id: zk-connect-incomplete
title: zookeeper.connect is incomplete or inconsistent
impact: broken
severity: {production: high, test: medium, development: low}
about-files: true
for: broker
when: cluster.is_zookeeper_mode
check: zookeeper.connect_string
references:
  - https://kafka.apache.org/39/documentation.html#brokerconfigs_zookeeper.connect
why: |
  A broker that knows only one server of the ensemble loses its session when that server is down.
  Brokers with different chroots form separate clusters.
fix:
  summary: >-
    List every ZooKeeper server with its client port, followed once by the chroot, if any
  set:
    zookeeper.connect: "{broker.corrected_connect}"
  effect: rolling-restart
problems:
  chroot-repeated:
    title: zookeeper.connect repeats the chroot
    message: zookeeper.connect of {broker.name} has a chroot after more than one host.
    why: >-
      Everything after the first slash is parsed as the chroot, so the broker ignores the
      remaining servers.
    fix:
      summary: Write the chroot once, after the last server
      short: >-
        Write the chroot once, after the last server. Copy any existing metadata to that path first
      set:
        zookeeper.connect: "{broker.corrected_connect}"
      note: >-
        This changes the effective chroot. If the cluster already has data, stop the brokers
        and copy its metadata to the new path first.
  chroots-differ:
    title: Brokers use different ZooKeeper chroots
    severity: {production: high, test: medium, development: medium}
    message: >-
      The chroot in zookeeper.connect of {broker.name} differs from another broker's.
    fix:
      summary: Use the same chroot on all brokers of the cluster
      note: >-
        A broker that has run under another chroot has a different cluster ID, and cannot
        join with its existing data.
  server-unreachable:
    title: zookeeper.connect lists an unreachable server
    impact: outage
    severity: {production: medium, test: medium, development: low}
    message: "{broker.name} cannot reach {addresses} in zookeeper.connect."
  server-silent:
    title: A ZooKeeper server does not answer
    severity: {production: high, test: medium, development: medium}
    message: ZooKeeper at {item} does not answer, although another server is reachable.
    why: >-
      A server that is down does not protect the ensemble. Once two of three servers are down,
      Kafka cannot elect partition leaders.
    fix:
      summary: Start the server, or check its log and its firewall if it is running
  single-server:
    title: zookeeper.connect lists only one server
    impact: outage
    severity: {production: medium, test: medium, development: low}
    message: >-
      zookeeper.connect of {broker.name} lists only one of {count} ZooKeeper servers.
  single-address:
    title: zookeeper.connect has only one address
    impact: outage
    severity: {production: medium, test: low, development: off}
    message: zookeeper.connect of {broker.name} has only one address.
    why: >-
      Unless the address leads to several servers, Kafka cannot elect partition leaders while that
      one server is down.
    fix:
      summary: List the servers of an ensemble of at least 3 in `zookeeper.connect`
      effect: rolling-restart
ko:
  title: zookeeper.connect에 서버가 빠졌거나 브로커마다 값이 다릅니다
  why: 앙상블의 서버 하나만 아는 브로커는 그 서버가 내려가면 세션을 잃습니다. chroot가 서로 다른 브로커는 별개의 클러스터가 됩니다.
  fix: 모든 ZooKeeper 서버와 클라이언트 포트를 적고, chroot가 있으면 맨 끝에 한 번만 적습니다
  problems:
    chroot-repeated:
      title: zookeeper.connect에 chroot가 반복됩니다
      message: "{broker.name}의 zookeeper.connect에서 여러 호스트 뒤에 chroot가 있습니다."
      why: 첫 슬래시 뒤는 모두 chroot로 해석되므로 브로커가 나머지 서버를 무시합니다.
      fix:
        summary: chroot를 마지막 서버 뒤에 한 번만 적습니다
        short: chroot를 마지막 서버 뒤에 한 번만 씁니다. 기존 메타데이터가 있으면 먼저 그 경로로 복사합니다
        note: 실제 chroot가 바뀝니다. 데이터가 있는 클러스터라면 먼저 브로커를 중지하고 메타데이터를 새 경로로 복사하십시오.
    chroots-differ:
      title: 브로커마다 ZooKeeper chroot가 다릅니다
      message: "{broker.name}의 zookeeper.connect에 있는 chroot가 다른 브로커와 다릅니다."
      fix:
        summary: 클러스터의 모든 브로커에 같은 chroot를 사용합니다
        note: 다른 chroot로 실행된 적이 있는 브로커는 클러스터 ID가 달라 기존 데이터로는 참여할 수 없습니다.
    server-unreachable:
      title: zookeeper.connect에 연결할 수 없는 서버가 있습니다
      message: "{broker.name}에서 zookeeper.connect의 {addresses}에 연결할 수 없습니다."
    server-silent:
      title: ZooKeeper 서버가 응답하지 않습니다
      message: 다른 서버에는 연결되지만 {item}의 ZooKeeper는 응답하지 않습니다.
      why: 내려간 서버는 장애 대비에 도움이 되지 않습니다. 3대 중 2대에 장애가 나면 Kafka가 파티션 리더를 선출할 수 없습니다.
      fix: 서버를 시작하고, 이미 실행 중이면 로그와 방화벽을 확인합니다
    single-server:
      title: zookeeper.connect에 서버가 하나뿐입니다
      message: "{broker.name}의 zookeeper.connect에 ZooKeeper 서버 {count}대 중 한 대만 있습니다."
    single-address:
      title: zookeeper.connect에 주소가 하나뿐입니다
      message: "{broker.name}의 zookeeper.connect에 주소가 하나만 있습니다."
      why: 이 주소가 여러 서버로 연결되지 않는다면, 그 서버 한 대가 내려간 동안 Kafka가 파티션 리더를 선출할 수 없습니다.
      fix:
        summary: 3대 이상으로 구성된 앙상블의 서버를 `zookeeper.connect`에 모두 적습니다
examples:
  - bad: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      # finding: chroot-repeated
      zookeeper.connect=zk1:2181/kafka,zk2:2181/kafka,zk3:2181/kafka
  - bad: compose
    text: |
      x-zk: &zk {ZOO_SERVERS: "server.1=zk1:2888:3888;2181 server.2=zk2:2888:3888;2181 server.3=zk3:2888:3888;2181"}
      services:
        zk1: {image: "zookeeper:3.9", environment: {<<: *zk, ZOO_MY_ID: 1}}
        zk2: {image: "zookeeper:3.9", environment: {<<: *zk, ZOO_MY_ID: 2}}
        zk3: {image: "zookeeper:3.9", environment: {<<: *zk, ZOO_MY_ID: 3}}
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            # finding: single-server
            KAFKA_ZOOKEEPER_CONNECT: zk1:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
  - bad: compose
    name: the port of the machine instead of the container's
    text: |
      services:
        zk1:
          image: confluentinc/cp-zookeeper:7.6.1
          environment: &ensemble
            ZOOKEEPER_CLIENT_PORT: 2181
            ZOOKEEPER_SERVER_ID: 1
            ZOOKEEPER_SERVERS: zk1:2888:3888;zk2:2888:3888
        zk2:
          image: confluentinc/cp-zookeeper:7.6.1
          ports: ["127.0.0.1:2182:2181"]
          environment: {<<: *ensemble, ZOOKEEPER_SERVER_ID: 2}
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            # finding: server-unreachable
            KAFKA_ZOOKEEPER_CONNECT: zk1:2181,zk2:2182
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
  - bad: compose
    name: one broker lacks the chroot during a KRaft migration
    by-hand: the files do not show which chroot has the data
    text: |
      services:
        zk: {image: "zookeeper:3.9"}
        kafka-1:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_BROKER_ID: 1
            KAFKA_CONTROLLER_QUORUM_VOTERS: 9@controller:9093
            # finding: chroots-differ
            KAFKA_ZOOKEEPER_CONNECT: zk:2181/kafka
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-1:9092
        kafka-2:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_BROKER_ID: 2
            KAFKA_CONTROLLER_QUORUM_VOTERS: 9@controller:9093
            # finding: chroots-differ
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka-2:9092
  - bad: server.properties
    name: no file shows the servers behind the address
    by-hand: the files do not show the other servers
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      # finding: single-address
      zookeeper.connect=metadata.example.org:2181/kafka
  - good: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181/kafka
      zookeeper.ssl.client.enable=true
      zookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty
      zookeeper.set.acl=true
  - undecided: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=${ZK}
  - bad: snapshot.yaml
    name: one of three servers is down
    finds: ["kafka-3:2181 [server-silent]"]
    text: |
      brokers:
        - id: 1
          host: kafka-1
          configs:
            zookeeper.connect: {value: "kafka-1:2181,kafka-2:2181,kafka-3:2181", source: STATIC_BROKER_CONFIG}
      open_ports:
        - {host: kafka-1, port: 2181, service: zookeeper, answers: true}
        - {host: kafka-2, port: 2181, service: zookeeper, answers: true}
        - {host: kafka-3, port: 2181, service: zookeeper}
  - bad: snapshot.yaml
    name: two servers are down, so the third opens no session
    finds: ["kafka-2:2181 [server-silent]"]
    text: |
      brokers:
        - id: 1
          host: kafka-1
          configs:
            zookeeper.connect: {value: "kafka-1:2181,kafka-2:2181,kafka-3:2181", source: STATIC_BROKER_CONFIG}
      open_ports:
        - {host: kafka-1, port: 2181, service: zookeeper, answers: false}
        - {host: kafka-2, port: 2181, service: zookeeper}
        - {host: kafka-3, port: 2181, service: zookeeper}
