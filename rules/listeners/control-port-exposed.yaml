id: control-port-exposed
title: Administrative port is reachable from other machines
impact: exposure
severity: {production: critical, test: high, development: off}
for: port
when: port.admin_interface != ""
check: listeners.ports.exposed_admin_port
anonymous-access: if-serious
references:
  - https://zookeeper.apache.org/doc/r3.9.3/zookeeperAdmin.html#sc_authOptions
  - https://docs.confluent.io/platform/current/security/authentication/http-basic-auth/overview.html
  - https://docs.docker.com/engine/network/port-publishing/
why: >-
  Administrative interfaces require no authentication by default. Anyone who reaches one can change
  the cluster and bypass the brokers' ACLs.
fix:
  summary: Bind the port to `127.0.0.1`, or to a private address if other machines must connect
  service:
    ports:
      "{port.published}": "{cluster.platform == 'compose' ? port.address_to_bind : ''}"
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
  platforms:
    swarm:
      summary: Stop publishing the port, or restrict it with a firewall in front of every Swarm node
      note: >-
        Swarm ignores the host address of a published port. Services on the same overlay network do
        not need one.
    helm, kubernetes, strimzi, cfk, koperator:
      summary: Use a Service of type `ClusterIP`, without `hostPort` or `hostNetwork`
      note: Administrators can reach the port with `kubectl port-forward`.
problems:
  zookeeper-client:
    title: ZooKeeper is reachable from other machines
    message: >-
      {port.service} {exposes|expose} ZooKeeper's client interface to other machines on port
      {port.name}.
    why: >-
      ZooKeeper requires no authentication by default. Anyone who reaches it can change ACLs and
      credentials, and delete topics.
  zookeeper-peer:
    title: ZooKeeper peer port is reachable from other machines
    message: >-
      {port.service} {exposes|expose} ZooKeeper's peer interface to other machines on port
      {port.name}.
    why: >-
      ZooKeeper does not authenticate peers by default. Anyone who reaches the port can pose as a
      server of the ensemble.
  controller:
    title: Controller listener is reachable from other machines
    escalate:
      - when: port.is_secured
        severity: {production: medium, test: low, development: off}
    message: >-
      {port.service} {exposes|expose} the controller listener to other machines on port {port.name}.
  rest-api:
    title: REST API is reachable without authentication
    escalate:
      - when: port.admin_interface == "schema-registry"
        severity: {production: high, test: medium, development: off}
    message: >-
      {port.service} {exposes|expose} the {product} API to other machines on port {port.name}.
    why: >-
      The API requires no authentication by default. Anyone who reaches it can control the service
      and use its access to Kafka.
  console:
    title: Web console is reachable without authentication
    message: >-
      {port.service} {exposes|expose} {its|their} web console to other machines on port {port.name}.
    why: >-
      The console requires no authentication by default. Anyone who reaches it can read, change and
      delete topics with its permissions.
ko:
  title: 관리용 포트에 다른 서버에서 접근할 수 있습니다
  why: 관리 인터페이스는 기본적으로 인증을 요구하지 않습니다. 접근할 수 있으면 누구나 브로커의 ACL을 우회해 클러스터를 변경할 수 있습니다.
  fix:
    summary: 포트를 `127.0.0.1`에 바인딩하고, 다른 서버에서 연결해야 하면 사설 주소에 바인딩합니다
    note:
      - "다른 서버가 이 포트를 사용할 수 있습니다. 그 서버들이 사용하는 사설 주소에 게시합니다:"
      - 호스트 네트워크에서는 listeners에 주소를 지정하거나 방화벽으로 포트를 제한합니다.
      - 같은 네트워크의 컨테이너에는 포트 게시가 필요 없습니다.
    platforms:
      swarm:
        summary: 포트 게시를 중단하거나 모든 Swarm 노드 앞의 방화벽으로 포트를 제한합니다
        note: Swarm은 게시된 포트의 호스트 주소를 무시합니다. 같은 오버레이 네트워크의 서비스에는 포트 게시가 필요 없습니다.
      helm, kubernetes, strimzi, cfk, koperator:
        summary: "`hostPort`나 `hostNetwork` 없이 `ClusterIP` 유형의 Service를 사용합니다"
        note: 관리자는 `kubectl port-forward`로 포트에 접근할 수 있습니다.
  problems:
    zookeeper-client:
      title: ZooKeeper에 다른 서버에서 접근할 수 있습니다
      message: "{port.service}의 ZooKeeper 클라이언트 인터페이스가 {port.name} 포트로 다른 서버에 노출됩니다."
      why: ZooKeeper는 기본적으로 인증을 요구하지 않습니다. 접근할 수 있으면 누구나 ACL과 자격 증명을 바꾸고 토픽을 삭제할 수 있습니다.
    zookeeper-peer:
      title: ZooKeeper 피어 포트에 다른 서버에서 접근할 수 있습니다
      message: "{port.service}의 ZooKeeper 피어 인터페이스가 {port.name} 포트로 다른 서버에 노출됩니다."
      why: ZooKeeper는 기본적으로 피어를 인증하지 않습니다. 포트에 접근할 수 있으면 누구나 앙상블의 서버로 위장할 수 있습니다.
    controller:
      title: 컨트롤러 리스너에 다른 서버에서 접근할 수 있습니다
      message: "{port.service}의 컨트롤러 리스너가 {port.name} 포트로 다른 서버에 노출됩니다."
    rest-api:
      title: REST API에 인증 없이 접근할 수 있습니다
      message: "{port.service}의 {product} API가 {port.name} 포트로 다른 서버에 노출됩니다."
      why: 이 API는 기본적으로 인증을 요구하지 않습니다. 접근할 수 있으면 누구나 서비스를 제어하고 그 Kafka 권한을 사용할 수 있습니다.
    console:
      title: 웹 콘솔에 인증 없이 접근할 수 있습니다
      message: "{port.service}의 웹 콘솔이 {port.name} 포트로 다른 서버에 노출됩니다."
      why: 이 콘솔은 기본적으로 인증을 요구하지 않습니다. 접근할 수 있으면 누구나 콘솔의 권한으로 토픽을 읽고 바꾸고 삭제할 수 있습니다.
examples:
  - bad: compose
    name: a console alone, whose brokers are described elsewhere
    by-hand: it may serve people on other machines
    text: |
      services:
        kafka-ui:
          image: kafbat/kafka-ui:v1.3.0
          # finding: console
          ports: ["8080:8080"]
          environment: {KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS: "kafka-1.example.net:9092"}
  - bad: compose
    name: ZooKeeper beside its only broker
    text: |
      services:
        zookeeper:
          image: confluentinc/cp-zookeeper:7.6.1
          ports:
            # finding: zookeeper-client
            - 2181:2181
          environment: {ZOOKEEPER_CLIENT_PORT: 2181}
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
  - bad: compose
    name: ZooKeeper in the broker's own container
    text: |
      services:
        kafka:
          image: spotify/kafka
          ports:
            # finding: zookeeper-client
            - 2181:2181
            - 9092:9092
          environment: {ADVERTISED_HOST: kafka, ADVERTISED_PORT: 9092}
  - bad: compose
    name: ZooKeeper on another port
    by-hand: its brokers are on other machines
    text: |
      services:
        zookeeper:
          image: confluentinc/cp-zookeeper:7.6.1
          ports:
            # finding: zookeeper-client
            - "2181:32181"
          environment: {ZOOKEEPER_CLIENT_PORT: 32181}
  - bad: compose
    name: ensemble and controller ports
    check: compose.yml
    by-hand: servers on other machines connect to them
    text: |
      services:
        zk1:
          image: zookeeper:3.9
          ports:
            # finding: zookeeper-peer
            - "2888:2888"
          environment: {ZOO_MY_ID: 1, ZOO_SERVERS: "server.1=zk1:2888:3888;2181 server.2=zk2.example.com:2888:3888;2181 server.3=zk3.example.com:2888:3888;2181"}
        controller:
          image: apache/kafka:4.1.0
          ports:
            # finding: controller
            - "9093:9093"
          environment:
            KAFKA_PROCESS_ROLES: controller
            KAFKA_NODE_ID: 1
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@controller:9093
            KAFKA_LISTENERS: CONTROLLER://:9093
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_LOG_DIRS: /var/lib/kafka/data
  - bad: compose
    name: services beside the brokers
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
        connect:
          image: confluentinc/cp-kafka-connect:7.6.1
          ports:
            # finding: rest-api
            - "8083:8083"
            - "9404:9404"
          environment: {CONNECT_BOOTSTRAP_SERVERS: "kafka:9092"}
        ui:
          image: provectuslabs/kafka-ui:v0.7.2
          ports:
            # finding: console
            - "80:8080"
          environment: {KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS: "kafka:9092"}
  - good: compose
    name: with a login
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
        ui:
          image: provectuslabs/kafka-ui:v0.7.2
          ports: ["8080:8080"]
          environment: {KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS: "kafka:9092", AUTH_TYPE: LOGIN_FORM}
        registry:
          image: confluentinc/cp-schema-registry:7.6.1
          ports: ["8081:8081"]
          environment: {SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS: "kafka:9092", SCHEMA_REGISTRY_AUTHENTICATION_METHOD: BASIC}
  - good: compose
    name: on loopback
    text: |
      services:
        zookeeper:
          image: zookeeper:3.9
          ports: ["127.0.0.1:2181:2181"]
  - good: compose
    name: the same port numbers with another purpose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          ports: ["10.0.0.5:9093:9093", "8081:8081"]
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092,EXTERNAL://kafka.example.com:9093
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: PLAINTEXT:PLAINTEXT,EXTERNAL:PLAINTEXT
  - undecided: compose
    name: the configuration file is not available
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
        ui:
          image: tchiotludo/akhq:0.25.1
          ports: ["8080:8080"]
          volumes: ["./application.yml:/app/application.yml"]
