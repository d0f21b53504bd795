id: controller-listener-plaintext
title: Controller listener is not encrypted
impact: exposure
severity: {production: high, test: medium, development: low}
escalate:
  - when: listener.is_exempt_loopback
    severity: {production: low, test: off, development: off}
  - when: "!listener.serves_other_nodes"
    severity: {production: medium, test: off, development: off}
for: listener
when: listener.is_controller
require: listener.uses_tls
message: Controller {listener.name:listener|listeners} {listener.name} {is|are} not encrypted.
guide: "6"
references:
  - https://kafka.apache.org/documentation/#kraft
  - https://kafka.apache.org/documentation/#brokerconfigs_controller.listener.names
peers: [conduktor/KRAFT-001, conduktor/KRAFT-002]
why: >-
  The metadata log, including ACLs and SCRAM credentials, can be read on the network. If the
  listener does not authenticate either, anyone who reaches it can register brokers and change the
  cluster.
fix:
  summary: Move the controllers to a listener with mutual TLS
  new: Use mutual TLS for the controller listener
  short: >-
    Add a mutual TLS listener, move the nodes to it, then remove {listener.name:listener|listeners}
    {listener.name}
  settings: "{listener.node.secured_settings}"
  code: "{listener.node.certificate_mount}"
  stages:
    - >-
      Add the secure listeners with new names and ports. Changing a listener in place disconnects
      its clients and can stop replication.
    - Move the nodes and the clients to them, then remove the old listeners.
  note:
    - >-
      `kafkalint explain no-client-authentication PATH` prints every step, with the certificates,
      users and ACLs, for the configuration files at PATH.
    - when: cluster.platform == "vm" && !cluster.is_running
      text: For a new cluster, `kafkalint fix --new PATH` writes this and lists what you must supply.
    - when: cluster.platform == "compose" && !cluster.is_running && !cluster.has_template
      text: >-
        For a new cluster, `kafkalint fix --new --select tls,authentication,acls PATH` writes this
        and lists what you must supply.
  platforms:
    strimzi:
      summary: Remove the annotation `strimzi.io/internal-cluster-security` from the Kafka resource
      short: Remove the annotation `strimzi.io/internal-cluster-security`. That needs downtime
      stages: []
      note: &downtime >-
        Plan downtime, because nodes with different protocols cannot connect to each other.
    bitnami-kafka <24:
      summary: >-
        Set `auth.controllerProtocol` to `sasl_tls`, with a Secret of certificates for each broker
        in `auth.tls.existingSecrets`
      short: >-
        Set `auth.controllerProtocol` to `sasl_tls`, with `auth.tls.existingSecrets`. That needs
        downtime
      code: |
        auth:
          controllerProtocol: sasl_tls
      stages: []
      note: *downtime
    bitnami-kafka:
      summary: >-
        Use `SASL_SSL` for the listener in the chart's values, with certificates in
        `tls.existingSecret`
      short: >-
        Switch {listener.name:listener|listeners} {listener.name} to `SASL_SSL`, with certificates
        in `tls.existingSecret`. The switch needs downtime
      code: |
        listeners:
          controller:
            protocol: SASL_SSL
      stages: []
      note: *downtime
    cfk:
      summary: >-
        Enable TLS in the KRaftController resource, and under `spec.dependencies` of the Kafka
        resource
      short: >-
        Set `tls.enabled: true` on {listener.name:listener|listeners} {listener.name}. That needs
        downtime
      code: |
        spec:
          listeners:
            controller:
              tls:
                enabled: true
      stages: []
      note: *downtime
    koperator:
      summary: "Set `type: ssl` on the listener under `spec.listenersConfig`"
      short: >-
        Set `type: ssl` on {listener.name:listener|listeners} {listener.name}. That needs downtime
      stages: []
      note: *downtime
ko:
  title: 컨트롤러 리스너가 암호화되지 않았습니다
  message: 컨트롤러 리스너({listener.name})가 암호화되지 않았습니다.
  why: >-
    ACL과 SCRAM 인증 정보가 든 메타데이터 로그를 네트워크에서 읽을 수 있습니다. 리스너가 인증도 하지 않는다면 접속할
    수 있는 누구나 브로커를 등록하고 클러스터를 변경할 수 있습니다.
  fix:
    summary: 컨트롤러를 상호 TLS를 사용하는 리스너로 옮깁니다
    new: 컨트롤러 리스너에 상호 TLS를 사용합니다
    short: 상호 TLS 리스너를 추가하고 모든 노드를 옮긴 뒤 {listener.name} 리스너를 제거합니다
    stages:
      - >-
        보안 리스너를 새 이름과 포트로 추가합니다. 사용 중인 리스너를 직접 바꾸면 클라이언트 연결이 끊기고 복제가 멈출 수
        있습니다.
      - 노드와 클라이언트를 새 리스너로 옮긴 뒤 기존 리스너를 제거합니다.
    note:
      - >-
        `kafkalint explain no-client-authentication PATH` 명령은 PATH의 설정
        파일에 맞춰 인증서, 사용자, ACL을 포함한 모든 단계를 출력합니다.
      - >-
        새 클러스터라면 `kafkalint fix --new PATH`가 이 설정을 작성하고 직접 준비할 항목을
        알려 줍니다.
      - >-
        새 클러스터라면 `kafkalint fix --new --select tls,authentication,acls PATH`가 이 설정을
        작성하고 직접 준비할 항목을 알려 줍니다.
    platforms:
      strimzi:
        summary: Kafka 리소스에서 `strimzi.io/internal-cluster-security` 애너테이션을 제거합니다
        short: >-
          `strimzi.io/internal-cluster-security` 어노테이션을 제거합니다. 중단 시간이 필요합니다
        note: &ko-downtime 프로토콜이 다른 노드끼리는 연결할 수 없으므로 중단 시간을 계획하십시오.
      bitnami-kafka <24:
        summary: >-
          `auth.controllerProtocol` 값을 `sasl_tls`로 설정하고, 브로커별 인증서 Secret을
          `auth.tls.existingSecrets`에 지정합니다
        short: >-
          `auth.controllerProtocol: sasl_tls`와 `auth.tls.existingSecrets`를 설정합니다. 중단 시간이
          필요합니다
        note: *ko-downtime
      bitnami-kafka:
        summary: >-
          차트 values에서 리스너에 `SASL_SSL`을 사용하고 인증서는 `tls.existingSecret`에 지정합니다
        short: >-
          {listener.name} 리스너를 `SASL_SSL`로 전환하고 인증서는 `tls.existingSecret`에 지정합니다.
          중단 시간이 필요합니다
        note: *ko-downtime
      cfk:
        summary: KRaftController 리소스와 Kafka 리소스의 `spec.dependencies`에서 TLS를 켭니다
        short: >-
          {listener.name} 리스너에 `tls.enabled: true` 설정을 적용합니다. 중단 시간이 필요합니다
        note: *ko-downtime
      koperator:
        summary: "`spec.listenersConfig`의 리스너에 `type: ssl` 설정을 지정합니다"
        short: "{listener.name} 리스너에 `type: ssl` 설정을 적용합니다. 중단 시간이 필요합니다"
        note: *ko-downtime
examples:
  - bad: compose
    text: |
      services:
        controller:
          image: apache/kafka:4.1.0
          environment:
            KAFKA_NODE_ID: 1
            KAFKA_PROCESS_ROLES: controller
            KAFKA_LISTENERS: CONTROLLER://:9093
            # finding: controller-listener-plaintext
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CONTROLLER:PLAINTEXT,CLIENTS:SSL
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@controller:9093
        broker:
          image: apache/kafka:4.1.0
          environment:
            KAFKA_NODE_ID: 2
            KAFKA_PROCESS_ROLES: broker
            KAFKA_LISTENERS: CLIENTS://:9092
            KAFKA_ADVERTISED_LISTENERS: CLIENTS://broker:9092
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CONTROLLER:PLAINTEXT,CLIENTS:SSL
            KAFKA_INTER_BROKER_LISTENER_NAME: CLIENTS
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@controller:9093
  - bad: controller.properties
    name: KRaft maps the controller listener to PLAINTEXT by default
    text: |
      process.roles=controller
      node.id=1
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      # finding: controller-listener-plaintext
      listeners=CONTROLLER://:9093
      controller.listener.names=CONTROLLER
  - bad: server.properties
    name: SASL without TLS is not encrypted
    text: |
      process.roles=broker,controller
      node.id=1
      controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093
      listeners=SASL_SSL://:9092,CONTROLLER://:9093
      # finding: controller-listener-plaintext
      listener.security.protocol.map=SASL_SSL:SASL_SSL,CONTROLLER:SASL_PLAINTEXT
      security.inter.broker.protocol=SASL_SSL
      controller.listener.names=CONTROLLER
  - good: controller.properties
    text: |
      process.roles=controller
      node.id=1
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      listeners=CONTROLLER://:9093
      controller.listener.names=CONTROLLER
      listener.security.protocol.map=CONTROLLER:SSL
      ssl.client.auth=required
      ssl.keystore.location=/etc/kafka/kafka.p12
  - good: compose
    name: a single node on a developer's machine
    environment: test
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.0
          environment:
            KAFKA_NODE_ID: 1
            KAFKA_PROCESS_ROLES: broker,controller
            KAFKA_LISTENERS: CLIENTS://:9092,CONTROLLER://:9093
            KAFKA_ADVERTISED_LISTENERS: CLIENTS://kafka:9092
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CLIENTS:SSL,CONTROLLER:PLAINTEXT
            KAFKA_INTER_BROKER_LISTENER_NAME: CLIENTS
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
            KAFKA_SSL_KEYSTORE_LOCATION: /etc/kafka/secrets/kafka.p12
          volumes: [/srv/tls:/etc/kafka/secrets]
  - undecided: controller.properties
    text: |
      process.roles=controller
      node.id=1
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      listeners=CONTROLLER://:9093
      controller.listener.names=CONTROLLER
      listener.security.protocol.map=CONTROLLER:${CONTROLLER_PROTOCOL}
