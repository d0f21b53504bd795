id: listener-change-stops-clients
title: Listener change disconnects its clients
impact: outage
severity: {production: high, test: medium, development: "off"}
for: transition
check: changes.listeners.connections
effect: stops-clients
references:
  - https://kafka.apache.org/documentation/#security_rolling_upgrade
  - https://strimzi.io/docs/operators/latest/deploying
why: Clients and other nodes keep their address and security settings, so they cannot reconnect after the restart.
fix:
  summary: >-
    Keep {item} as it is, add a listener on another port, and move all clients before you remove the
    old one.
  short: Keep {item} until all clients have moved to a new listener on another port
problems:
  listener-removed:
    title: Change removes a listener
    subject: listener {item}
    message: The listener {item} is removed.
    outcome: removes listener {item}
    fix: Move all clients of {item} to another listener first.
  port-changed:
    title: Listener moves to another port
    subject: listener {item}
    message: The listener {item} moves from port {before} to {after}.
    outcome: closes port {before}
  port-unpublished:
    title: Port of a listener is no longer published
    subject: listener {item}
    message: Port {number} of the host no longer leads to the listener {item}.
    outcome: closes port {number}
    fix: Keep publishing port {number} until no client uses it.
  access-restricted:
    title: Remote clients lose access to a listener
    subject: listener {item}
    message: The listener {item} is no longer reachable from outside.
    outcome: closes listener {item} to remote clients
  bound-to-loopback:
    title: Remote users lose access to a service
    possible: "true"
    subject: port {number} of {service}
    message: Port {number} of {service} is no longer reachable from other machines.
    why: A port that is published on a loopback address accepts connections only from its own host.
    outcome: closes port {number} of {service} to remote users
    fix: First give the remote users of {service} another route, such as an SSH tunnel or a proxy.
  address-changed:
    title: Advertised address changes
    possible: "true"
    subject: listener {item}
    message: The listener {item} advertises {after} instead of {before}.
    why: Clients that cannot resolve or reach the new address fail.
    outcome: redirects clients to {after}
    fix: Make sure that all clients can reach `{after}`, and keep their bootstrap address working.
  type-changed:
    title: Listener type changes
    subject: listener {item}
    message: The type of the listener {item} changes from {before} to {after}, which changes its address.
    outcome: changes the address of listener {item}
  protocol-changed:
    title: Listener changes its protocol in one step
    subject: listener {item}
    message: The listener {item} changes from {before} to {after} in one step.
    outcome: switches listener {item} to {after}
  mechanism-removed:
    title: Change removes a SASL mechanism
    subject: listener {item}
    message: The listener {item} no longer accepts logins with {names}.
    outcome: disables {names} on listener {item}
  certificate-required:
    title: Listener starts to require client certificates
    possible: before == "requested"
    subject: listener {item}
    message: The listener {item} now rejects clients without a certificate.
    outcome: requires certificates on listener {item}
  certificate-ignored:
    title: Clients lose their certificate identity
    subject: listener {item}
    message: The listener {item} no longer requests client certificates.
    why: Its clients become User:ANONYMOUS, so their ACLs no longer apply.
    outcome: makes the clients of listener {item} anonymous
  tls-restricted:
    title: Change removes TLS versions or cipher suites
    possible: "true"
    subject: listener {item}
    message: The listener {item} no longer accepts {names}.
    outcome: disables {names} on listener {item}
    fix: First upgrade the clients that depend on `{names}`.
  truststore-removed:
    title: Listener loses its truststore
    possible: is_possible
    subject: listener {item}
    message: The listener {item} no longer has a truststore (ssl.truststore.location).
    why: >-
      A restarted node trusts only the JVM's public CAs, so its TLS handshakes fail with the nodes
      and clients that have a certificate of a private one.
    outcome: removes the truststore of listener {item}
    fix: Keep `ssl.truststore.location`, with its type and password, in the files.
  peers-not-ready:
    title: Traffic between nodes switches in one step
    subject: listener {item}
    message: Nodes connect to each other with {needed}, which the same change introduces.
    why: Restarted nodes cannot reach those that still have the old configuration.
    outcome: disconnects nodes during the restart
    fix: Add {needed} to all nodes first, and switch to it in a second change.
ko:
  title: 리스너 변경으로 클라이언트 연결이 끊깁니다
  why: 클라이언트와 다른 노드는 기존 주소와 보안 설정을 계속 사용하므로 재시작 후 다시 연결할 수 없습니다.
  fix:
    summary: "{item} 리스너를 유지한 채 다른 포트에 리스너를 추가하고, 모든 클라이언트를 옮긴 뒤 기존 리스너를 제거합니다."
    short: 모든 클라이언트를 다른 포트의 새 리스너로 옮길 때까지 {item} 리스너를 유지합니다
  problems:
    listener-removed:
      title: 변경으로 리스너가 제거됩니다
      message: "{item} 리스너가 제거됩니다."
      outcome: "{item} 리스너 제거"
      fix: 먼저 {item}의 모든 클라이언트를 다른 리스너로 옮깁니다.
    port-changed:
      title: 리스너의 포트가 바뀝니다
      message: "{item} 리스너의 포트가 {before}번에서 {after}번으로 바뀝니다."
      outcome: "{before}번 포트 닫힘"
    port-unpublished:
      title: 리스너의 포트가 더 이상 게시되지 않습니다
      message: 호스트의 {number}번 포트가 더 이상 {item} 리스너로 연결되지 않습니다.
      outcome: "{number}번 포트 닫힘"
      fix: 사용하는 클라이언트가 없어질 때까지 {number}번 포트를 계속 게시합니다.
    access-restricted:
      title: 원격 클라이언트가 리스너에 접근할 수 없게 됩니다
      message: "{item} 리스너에 더 이상 외부에서 접근할 수 없습니다."
      outcome: "{item} 리스너의 원격 접근 차단"
    bound-to-loopback:
      title: 원격 사용자가 서비스에 접근할 수 없게 됩니다
      message: "{service}의 {number}번 포트에 더 이상 다른 서버에서 접근할 수 없습니다."
      why: 루프백 주소에 게시된 포트는 같은 호스트의 연결만 받습니다.
      outcome: "{service} {number}번 포트의 원격 접근 차단"
      fix: 먼저 {service}의 원격 사용자에게 SSH 터널이나 프록시 같은 다른 경로를 제공합니다.
    address-changed:
      title: 클라이언트에 알리는 주소가 바뀝니다
      message: "{item} 리스너가 {before} 대신 {after} 주소를 알립니다."
      why: 새 주소에 접근할 수 없는 클라이언트는 실패합니다.
      outcome: 클라이언트를 {after} 주소로 안내
      fix: 모든 클라이언트가 `{after}` 주소에 접근할 수 있는지 확인하고 기존 부트스트랩 주소를 유지합니다.
    type-changed:
      title: 리스너 유형이 바뀝니다
      message: "{item} 리스너의 유형이 {before}에서 {after} 유형으로 바뀌어 주소가 달라집니다."
      outcome: "{item} 리스너 주소 변경"
    protocol-changed:
      title: 리스너 프로토콜이 한 번에 바뀝니다
      message: "{item} 리스너가 {before}에서 {after} 프로토콜로 한 번에 바뀝니다."
      outcome: "{item} 리스너를 {after} 프로토콜로 전환"
    mechanism-removed:
      title: 변경으로 SASL 메커니즘이 제거됩니다
      message: "{item} 리스너가 더 이상 {names} 로그인을 허용하지 않습니다."
      outcome: "{item} 리스너에서 {names} 비활성화"
    certificate-required:
      title: 리스너가 클라이언트 인증서를 요구하게 됩니다
      message: "{item} 리스너가 인증서 없는 클라이언트를 거부하게 됩니다."
      outcome: "{item} 리스너에서 인증서 요구"
    certificate-ignored:
      title: 클라이언트가 인증서로 식별되지 않게 됩니다
      message: "{item} 리스너가 더 이상 클라이언트 인증서를 요청하지 않습니다."
      why: 클라이언트가 User:ANONYMOUS가 되어 기존 ACL이 적용되지 않습니다.
      outcome: "{item} 리스너의 클라이언트를 익명으로 처리"
    tls-restricted:
      title: 변경으로 TLS 버전이나 암호 스위트가 제거됩니다
      message: "{item} 리스너가 더 이상 {names} 연결을 허용하지 않습니다."
      outcome: "{item} 리스너에서 {names} 비활성화"
      fix: 먼저 `{names}`에 의존하는 클라이언트를 업그레이드합니다.
    truststore-removed:
      title: 리스너의 트러스트스토어가 사라집니다
      message: "{item} 리스너에 더 이상 트러스트스토어(ssl.truststore.location)가 없습니다."
      why: 재시작한 노드는 JVM의 공인 CA만 신뢰하므로 사설 CA 인증서를 쓰는 노드, 클라이언트와의 TLS 핸드셰이크가 실패합니다.
      outcome: "{item} 리스너의 트러스트스토어 제거"
      fix: "`ssl.truststore.location`과 그 유형, 비밀번호를 파일에 유지합니다."
    peers-not-ready:
      title: 노드 간 통신 방식이 한 번에 바뀝니다
      message: 노드 간 연결에 같은 변경에서 처음 추가되는 {needed} 설정을 사용합니다.
      why: 재시작한 노드는 기존 설정으로 실행 중인 노드에 연결할 수 없습니다.
      outcome: 재시작 중 노드 간 연결 끊김
      fix: 먼저 모든 노드에 {needed} 설정을 추가하고 다음 변경에서 전환합니다.
examples:
  - bad: server.properties
    name: one listener fewer
    files:
      before/server.properties: |
        broker.id=1
        log.dirs=/data
        zookeeper.connect=zk:2181
        listeners=PLAINTEXT://:9092,SSL://:9093
      server.properties: |
        broker.id=1
        log.dirs=/data
        zookeeper.connect=zk:2181
        # finding: listener-removed
        listeners=PLAINTEXT://:9092
  - bad: server.properties
    name: another port
    files:
      before/server.properties: |
        broker.id=1
        log.dirs=/data
        zookeeper.connect=zk:2181
        listeners=PLAINTEXT://:9092
      server.properties: |
        broker.id=1
        log.dirs=/data
        zookeeper.connect=zk:2181
        # finding: port-changed
        listeners=PLAINTEXT://:9094
  - bad: compose.yml
    name: a console on loopback
    files:
      before/compose.yml: |
        services:
          kafka:
            image: apache/kafka:4.1.0
          console:
            image: kafbat/kafka-ui:v1.3.0
            ports: ["8080:8080"]
            environment: {KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS: "kafka:9092"}
      compose.yml: |
        services:
          kafka:
            image: apache/kafka:4.1.0
          console:
            image: kafbat/kafka-ui:v1.3.0
            # finding: bound-to-loopback
            ports: ["127.0.0.1:8080:8080"]
            environment: {KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS: "kafka:9092"}
  - bad: compose.yml
    name: another port of the host
    files:
      before/compose.yml: |
        services:
          kafka:
            image: confluentinc/cp-kafka:7.9.0
            ports: ["9092:9092"]
            environment:
              KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
              KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka.example.com:9092
      compose.yml: |
        services:
          kafka:
            image: confluentinc/cp-kafka:7.9.0
            # finding: port-unpublished
            ports: ["19092:9092"]
            environment:
              KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
              KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka.example.com:9092
  - bad: compose.yml
    name: published on loopback only
    files:
      before/compose.yml: |
        services:
          kafka:
            image: confluentinc/cp-kafka:7.9.0
            ports: ["9092:9092"]
            environment:
              KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
              KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka.example.com:9092
      compose.yml: |
        services:
          kafka:
            image: confluentinc/cp-kafka:7.9.0
            # finding: access-restricted
            ports: ["127.0.0.1:9092:9092"]
            environment:
              KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
              KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka.example.com:9092
  - bad: server.properties
    name: another host name
    files:
      before/server.properties: |
        broker.id=1
        log.dirs=/data
        zookeeper.connect=zk:2181
        advertised.listeners=PLAINTEXT://a.example.com:9092
      server.properties: |
        broker.id=1
        log.dirs=/data
        zookeeper.connect=zk:2181
        # finding: address-changed
        advertised.listeners=PLAINTEXT://b.example.com:9092
  - bad: kafka.yaml
    name: a load balancer becomes internal
    files:
      before/kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: orders}
        spec:
          kafka:
            listeners: [{name: apps, port: 9094, type: loadbalancer, tls: true}]
      kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: orders}
        spec:
          kafka:
            # finding: type-changed
            listeners: [{name: apps, port: 9094, type: internal, tls: true}]
  - bad: kafka.yaml
    name: TLS on the same port
    files:
      before/kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: orders}
        spec:
          kafka:
            listeners: [{name: apps, port: 9094, type: internal, tls: false}]
      kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: orders}
        spec:
          kafka:
            # finding: protocol-changed
            listeners: [{name: apps, port: 9094, type: internal, tls: true}]
  - bad: server.properties
    name: SCRAM replaces PLAIN
    files:
      before/server.properties: |
        broker.id=1
        log.dirs=/data
        zookeeper.connect=zk:2181
        listeners=PLAINTEXT://:9092,SASL_SSL://:9093
        sasl.enabled.mechanisms=PLAIN
      server.properties: |
        broker.id=1
        log.dirs=/data
        zookeeper.connect=zk:2181
        listeners=PLAINTEXT://:9092,SASL_SSL://:9093
        # finding: mechanism-removed
        sasl.enabled.mechanisms=SCRAM-SHA-512
  - bad: server.properties
    name: mutual TLS
    files:
      before/server.properties: |
        broker.id=1
        log.dirs=/data
        zookeeper.connect=zk:2181
        listeners=PLAINTEXT://:9092,SSL://:9093
      server.properties: |
        broker.id=1
        log.dirs=/data
        zookeeper.connect=zk:2181
        listeners=PLAINTEXT://:9092,SSL://:9093
        # finding: certificate-required
        ssl.client.auth=required
  - bad: server.properties
    name: ACLs without identities
    files:
      before/server.properties: |
        broker.id=1
        log.dirs=/data
        zookeeper.connect=zk:2181
        listeners=PLAINTEXT://:9092,SSL://:9093
        authorizer.class.name=kafka.security.authorizer.AclAuthorizer
        ssl.client.auth=required
      server.properties: |
        broker.id=1
        log.dirs=/data
        zookeeper.connect=zk:2181
        listeners=PLAINTEXT://:9092,SSL://:9093
        authorizer.class.name=kafka.security.authorizer.AclAuthorizer
        # finding: certificate-ignored
        ssl.client.auth=none
  - bad: server.properties
    name: only the newest TLS version
    files:
      before/server.properties: |
        broker.id=1
        log.dirs=/data
        zookeeper.connect=zk:2181
        listeners=PLAINTEXT://:9092,SSL://:9093
        ssl.enabled.protocols=TLSv1.2,TLSv1.3
      server.properties: |
        broker.id=1
        log.dirs=/data
        zookeeper.connect=zk:2181
        listeners=PLAINTEXT://:9092,SSL://:9093
        # finding: tls-restricted
        ssl.enabled.protocols=TLSv1.3
  - bad: server.properties
    name: brokers use a new listener at once
    files:
      before/server.properties: |
        broker.id=1
        log.dirs=/data
        zookeeper.connect=zk:2181
        listeners=PLAINTEXT://:9092
      server.properties: |
        broker.id=1
        log.dirs=/data
        zookeeper.connect=zk:2181
        # finding: peers-not-ready
        listeners=PLAINTEXT://:9092,SSL://:9093
        inter.broker.listener.name=SSL
  - good: server.properties
    name: brokers switch to an existing listener
    files:
      before/server.properties: |
        broker.id=1
        log.dirs=/data
        zookeeper.connect=zk:2181
        listeners=PLAINTEXT://:9092,SSL://:9093
      server.properties: |
        broker.id=1
        log.dirs=/data
        zookeeper.connect=zk:2181
        listeners=PLAINTEXT://:9092,SSL://:9093
        inter.broker.listener.name=SSL
  - bad: snapshot.yaml
    name: files that lost the truststore of a running broker
    files:
      server.properties: |
        broker.id=1
        zookeeper.connect=zk:2181
        # finding: truststore-removed
        listeners=SSL://:9093
        ssl.client.auth=required
      snapshot.yaml: |
        brokers:
          - id: 1
            configs:
              broker.id: {value: "1", source: STATIC_BROKER_CONFIG}
              zookeeper.connect: {value: "zk:2181", source: STATIC_BROKER_CONFIG}
              listeners: {value: "SSL://:9093", source: STATIC_BROKER_CONFIG}
              ssl.client.auth: {value: required, source: STATIC_BROKER_CONFIG}
              ssl.truststore.location: {value: /etc/kafka/ca.jks, source: STATIC_BROKER_CONFIG}
  - good: kafka.yaml
    name: a renamed listener
    files:
      before/kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: orders}
        spec:
          kafka:
            replicas: 3
            storage: {type: persistent-claim, size: 100Gi}
            listeners: [{name: apps, port: 9094, type: internal, tls: true}]
      kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: orders}
        spec:
          kafka:
            replicas: 3
            storage: {type: persistent-claim, size: 100Gi}
            listeners: [{name: tls, port: 9094, type: internal, tls: true}]
  - good: server.properties
    name: unknown listeners
    files:
      before/server.properties: |
        broker.id=1
        log.dirs=/data
        zookeeper.connect=zk:2181
        listeners=PLAINTEXT://:9092,SSL://:9093
      server.properties: |
        broker.id=1
        log.dirs=/data
        zookeeper.connect=zk:2181
        listeners=${LISTENERS}
  - good: server.properties
    name: a broker that could not start is repaired
    files:
      before/server.properties: |
        broker.id=1
        log.dirs=/data
        zookeeper.connect=zk:2181
        listeners=PLAINTEXT://:9092,SSL://:9092
      server.properties: |
        broker.id=1
        log.dirs=/data
        zookeeper.connect=zk:2181
        listeners=PLAINTEXT://:9092
