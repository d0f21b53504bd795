id: client-listener-plaintext
title: Client listener is not encrypted
impact: exposure
severity: {production: high, test: medium, development: low}
escalate:
  - when: listener.is_exempt_loopback
    severity: {production: low, test: low, development: off}
  - when: listener.exposure == "public"
    severity: {development: medium}
for: listener
when: listener.is_client || listener.has_unknown_purpose
require: listener.uses_tls
message:
  - when: cluster.is_msk
    text: Clients may connect without encryption.
  - "{listener.shown_name:Listener|Listeners} {listener.shown_name} {is|are} not encrypted."
yields-to: [sasl-over-plaintext]
guide: "6"
references:
  - https://kafka.apache.org/documentation/#security_ssl
  - https://kafka.apache.org/documentation/#brokerconfigs_listener.security.protocol.map
peers:
  - conduktor/ENC-002
  - conduktor/NET-004
  - axonops/security.listener.plaintext
  - checkov/CKV_AWS_81
  - trivy/AWS-0073
  - kics/6db52fa6-d4da-4608-908a-89f0c59e743e
  - prowler/kafka_cluster_in_transit_encryption_enabled
  - cloudsploit/mskClusterCBEncryption
why: >-
  Without TLS, anyone on the network path can read and modify records, or impersonate the broker.
fix:
  summary: Move clients and brokers to SASL_SSL or mutual TLS
  new: Use `SASL_SSL` or mutual TLS for the new listener, or do not add it
  short:
    - when: >-
        environment == "development" && cluster.platform == "compose"
        && is_known(listener.exposure) && listener.exposure == "public"
      text: >-
        Publish the port on `127.0.0.1` if only this machine connects; otherwise use TLS and
        credentials
    - when: "!cluster.can_use_scram && !listener.node.encrypts_replication"
      text: >-
        Add a mutual TLS listener, move clients and brokers to it, then remove
        {listener.shown_name:listener|listeners} {listener.shown_name}
    - when: "!cluster.can_use_scram"
      text: >-
        Add a mutual TLS listener, move clients to it, then remove
        {listener.shown_name:listener|listeners} {listener.shown_name}
    - when: "!listener.node.encrypts_replication"
      text: >-
        Add a `SASL_SSL` listener, move clients and brokers to it, then remove
        {listener.shown_name:listener|listeners} {listener.shown_name}
    - >-
      Add a `SASL_SSL` listener, move clients to it, then remove
      {listener.shown_name:listener|listeners} {listener.shown_name}
  settings: "{listener.node.secured_settings}"
  code: "{listener.node.certificate_mount}"
  stages:
    - >-
      Add the secure listeners with new names and ports. Changing a listener in place disconnects
      its clients and can stop replication.
    - Move the nodes and the clients to them, then remove the old listeners.
  note:
    - when: "!cluster.can_use_scram"
      text: >-
        Clients without SASL get mutual TLS instead of SCRAM, because the brokers need their SCRAM
        user before they first start, and most images and old Kafka versions cannot create it then.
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
    development local-clients:
      summary: "Publish the port only on this machine: `{listener.loopback_ports}`"
      settings: ""
      stages: []
      note: >-
        Its clients use localhost or a container's name, so they keep working. Recreating the
        container deletes any data that is not on a volume.
    # These platforms always create their standard listeners.
    bitnami-kafka with-secure-listener, cfk with-secure-listener:
      summary: >-
        Move the clients to {listener.secure_alternative.shown_name:listener|listeners}
        {listener.secure_alternative.shown_name}, then give
        {listener.shown_name:listener|listeners} {listener.shown_name} the same TLS and
        authentication settings
      settings: ""
      stages: []
      note: []
    with-secure-listener:
      summary:
        - when: listener.is_inter_broker
          text: >-
            Move the clients and the brokers to {listener.secure_alternative.shown_name:listener|listeners}
            {listener.secure_alternative.shown_name},
            then remove {listener.shown_name:listener|listeners} {listener.shown_name}
        - >-
          Move the clients to {listener.secure_alternative.shown_name:listener|listeners}
          {listener.secure_alternative.shown_name}, then remove
          {listener.shown_name:listener|listeners} {listener.shown_name}
      new: >-
        Let the clients use listener {listener.secure_alternative.shown_name} instead of a new
        listener
      settings: ""
      stages:
        - >-
          Give each client credentials for {listener.secure_alternative.shown_name}, the certificate
          of the brokers' CA and, if there is an authorizer, ACLs. Then switch it to port
          {listener.secure_alternative.client_port}.
        - when: listener.is_inter_broker
          text: >-
            The brokers replicate through {listener.shown_name}, so move them too. `kafkalint
            explain no-client-authentication PATH` prints the steps.
        - Remove {listener.shown_name} once it has no connections.
      note: []
    msk terraform:
      summary: &msk-summary Turn off unauthenticated access and accept only TLS
      new: &msk-new Accept only TLS from clients
      short: &msk-short
        - text: Move clients to TLS, then set {assignment}
          argument: {encryption_info.encryption_in_transit.client_broker: TLS}
        - Move clients to TLS, then accept only TLS
      code: "{cluster.msk_target.client_access}"
      stages: &msk-stages
        - when: "!cluster.has_authentication"
          text: >-
            Enable IAM beside unauthenticated access, and open port 9098 in the security group. IAM
            needs TLS, so change PLAINTEXT to TLS_PLAINTEXT if it is set.
        - >-
          Give every client credentials and permissions, and move it to the bootstrap brokers of its
          authentication method.
        - >-
          Turn off unauthenticated and plaintext access. Keep every authentication method that
          clients use.
      note: []
    msk cloudformation:
      summary: *msk-summary
      new: *msk-new
      short: *msk-short
      code: |
        ClientAuthentication:
          Unauthenticated:
            Enabled: false
          Sasl:
            Iam:
              Enabled: true
        EncryptionInfo:
          EncryptionInTransit:
            ClientBroker: TLS
      stages: *msk-stages
      note: []
    msk pulumi:
      summary: *msk-summary
      new: *msk-new
      short: *msk-short
      code: |
        clientAuthentication:
          unauthenticated: false
          sasl:
            iam: true
        encryptionInfo:
          encryptionInTransit:
            clientBroker: TLS
      stages: *msk-stages
      note: []
    msk:
      summary: *msk-summary
      new: *msk-new
      short: *msk-short
      stages: *msk-stages
      note: []
    strimzi:
      summary: Replace the listener with one that uses TLS and SCRAM in the Kafka resource
      short: >-
        Add a listener with `tls: true` and authentication, move clients to it, then remove
        {listener.shown_name:listener|listeners} {listener.shown_name}
      code: "{cluster.strimzi_target.listener}"
      stages:
        - >-
          Add this listener beside the current one, with the same type, an unused name and a free
          port.
        - text: >-
            Create a KafkaUser for each application. This needs spec.entityOperator.userOperator,
            and ACLs if authorization is enabled.
          code: "{cluster.strimzi_target.user_authentication}"
        - >-
          Move the clients to the new port with SASL_SSL, their KafkaUser's Secret and the cluster
          CA certificate, then remove the old listener.
      note: []
    cp-helm-charts:
      note: []
    bitnami-kafka <15.1:
      summary: >-
        Upgrade the chart to 15.1, then set `auth.{listener.chart_protocol}` to `sasl_tls`, with
        each broker's certificate Secret in `auth.tls.existingSecrets`
      short: >-
        Upgrade the chart to 15.1, then set `auth.{listener.chart_protocol}` to `sasl_tls`. That
        disconnects the listener's clients
      code: |
        auth:
          {listener.chart_protocol}: sasl_tls
      stages: []
      note: &interruption >-
        Clients of this listener are disconnected until they have credentials and the CA
        certificate. To avoid that, add a second listener and move them to it first.
    bitnami-kafka <24:
      summary: >-
        Set `auth.{listener.chart_protocol}` to `sasl_tls`, with a Secret of certificates for each
        broker in `auth.tls.existingSecrets`
      short: >-
        Set `auth.{listener.chart_protocol}` to `sasl_tls`, with `auth.tls.existingSecrets`. That
        disconnects the listener's clients
      code: |
        auth:
          {listener.chart_protocol}: sasl_tls
      stages: []
      note: *interruption
    bitnami-kafka:
      summary: >-
        Use `SASL_SSL` for the listener in the chart's values, with certificates in
        `tls.existingSecret`
      short: >-
        Move clients to a second listener, then switch {listener.shown_name:listener|listeners}
        {listener.shown_name} to `SASL_SSL`, with certificates in `tls.existingSecret`
      code: |
        listeners:
          {listener.name == "EXTERNAL" ? "external" : "client"}:
            protocol: SASL_SSL
      stages: []
      note: *interruption
    cfk:
      summary: Enable TLS for the listener in the Kafka resource, with certificates under `spec.tls`
      short: >-
        Move clients to a second listener, then set `tls.enabled: true` and authentication on
        {listener.shown_name:listener|listeners} {listener.shown_name}
      code: |
        spec:
          listeners:
            {lower(listener.name)}:  # for a custom listener, its entry under custom
              tls:
                enabled: true
      stages: []
      note: *interruption
    koperator:
      summary: "Set `type: ssl` on the listener under `spec.listenersConfig`"
      short:
        - when: listener.is_inter_broker
          text: >-
            Move clients and brokers to a second listener, then set `type: ssl` on
            {listener.shown_name:listener|listeners} {listener.shown_name}
        - >-
          Move clients to a second listener, then set `type: ssl` on
          {listener.shown_name:listener|listeners} {listener.shown_name}
      stages: []
      note: *interruption
ko:
  title: 클라이언트 리스너가 암호화되지 않았습니다
  message:
    - 클라이언트가 암호화 없이 접속할 수 있습니다.
    - "{listener.shown_name} 리스너가 암호화되지 않았습니다."
  why: TLS가 없으면 네트워크 경로에 있는 누구나 메시지를 읽고 변조하거나 브로커를 사칭할 수 있습니다.
  fix:
    summary: 클라이언트와 브로커를 SASL_SSL 또는 상호 TLS로 옮깁니다
    new: 새 리스너에 `SASL_SSL` 또는 상호 TLS를 사용하거나 리스너를 추가하지 않습니다
    short:
      - 이 머신에서만 접속한다면 포트를 `127.0.0.1`에 공개하고, 아니면 TLS와 인증을 사용합니다
      - >-
        상호 TLS 리스너를 추가하고 클라이언트와 브로커를 옮긴 뒤 {listener.shown_name} 리스너를
        제거합니다
      - 상호 TLS 리스너를 추가하고 클라이언트를 옮긴 뒤 {listener.shown_name} 리스너를 제거합니다
      - >-
        `SASL_SSL` 리스너를 추가하고 클라이언트와 브로커를 옮긴 뒤 {listener.shown_name} 리스너를
        제거합니다
      - >-
        `SASL_SSL` 리스너를 추가하고 클라이언트를 옮긴 뒤 {listener.shown_name} 리스너를 제거합니다
    stages:
      - >-
        보안 리스너를 새 이름과 포트로 추가합니다. 사용 중인 리스너를 직접 바꾸면 클라이언트 연결이 끊기고 복제가 멈출 수
        있습니다.
      - 노드와 클라이언트를 새 리스너로 옮긴 뒤 기존 리스너를 제거합니다.
    note:
      - >-
        SASL을 쓰지 않는 클라이언트에는 SCRAM 대신 상호 TLS를 적용합니다. 브로커의 SCRAM 사용자는 첫 시작 전에 있어야
        하는데, 대부분의 이미지와 오래된 Kafka 버전은 그 시점에 사용자를 만들 수 없기 때문입니다.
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
      development local-clients:
        summary: 포트를 `{listener.loopback_ports}` 형식으로 이 머신에만 공개합니다
        note: >-
          클라이언트가 localhost나 컨테이너 이름을 사용하므로 계속 동작합니다. 컨테이너를 다시 만들면 볼륨에 없는 데이터는 삭제됩니다.
      bitnami-kafka with-secure-listener, cfk with-secure-listener:
        summary: >-
          클라이언트를 {listener.secure_alternative.shown_name} 리스너로 옮긴 뒤 {listener.shown_name} 리스너에도 같은
          TLS와 인증 설정을 적용합니다
      with-secure-listener:
        summary:
          - >-
            클라이언트와 브로커를 {listener.secure_alternative.shown_name} 리스너로 옮긴 뒤 {listener.shown_name}
            리스너를 제거합니다
          - >-
            클라이언트를 {listener.secure_alternative.shown_name} 리스너로 옮긴 뒤 {listener.shown_name} 리스너를
            제거합니다
        new: 새 리스너 대신 {listener.secure_alternative.shown_name} 리스너를 사용합니다
        stages:
          - >-
            각 클라이언트에 {listener.secure_alternative.shown_name} 리스너의 인증 정보와 브로커 CA 인증서를 주고,
            인가자가 있다면 ACL도 부여합니다. 그다음 {listener.secure_alternative.client_port} 포트로 전환합니다.
          - >-
            브로커가 {listener.shown_name} 리스너로 복제하므로 브로커도 옮깁니다. 절차는 `kafkalint explain
            no-client-authentication PATH` 명령이 출력합니다.
          - 연결이 없어지면 {listener.shown_name} 리스너를 제거합니다.
      msk terraform:
        summary: &ko-msk-summary 인증 없는 접근을 끄고 TLS만 허용합니다
        new: &ko-msk-new 클라이언트에 TLS만 허용합니다
        short: &ko-msk-short
          - 클라이언트를 TLS로 옮긴 뒤 {assignment} 설정을 적용합니다
          - 클라이언트를 TLS로 옮긴 뒤 TLS만 허용합니다
        stages: &ko-msk-stages
          - >-
            인증 없는 접근을 둔 채 IAM을 켜고 보안 그룹에서 9098 포트를 엽니다. IAM에는 TLS가 필요하므로
            PLAINTEXT로 설정되어 있다면 TLS_PLAINTEXT로 바꿉니다.
          - 모든 클라이언트에 인증 정보와 권한을 주고, 해당 인증 방식의 부트스트랩 브로커로 옮깁니다.
          - 인증 없는 접근과 평문 접근을 끕니다. 클라이언트가 사용하는 인증 방식은 모두 유지합니다.
      msk cloudformation:
        summary: *ko-msk-summary
        new: *ko-msk-new
        short: *ko-msk-short
        stages: *ko-msk-stages
      msk pulumi:
        summary: *ko-msk-summary
        new: *ko-msk-new
        short: *ko-msk-short
        stages: *ko-msk-stages
      msk:
        summary: *ko-msk-summary
        new: *ko-msk-new
        short: *ko-msk-short
        stages: *ko-msk-stages
      strimzi:
        summary: Kafka 리소스에서 리스너를 TLS와 SCRAM을 사용하는 리스너로 교체합니다
        short: >-
          `tls: true`와 인증을 설정한 리스너를 추가하고 클라이언트를 옮긴 뒤 {listener.shown_name}
          리스너를 제거합니다
        stages:
          - 기존 리스너 옆에 같은 type, 사용하지 않는 이름과 포트로 이 리스너를 추가합니다.
          - >-
            애플리케이션마다 KafkaUser를 만듭니다. spec.entityOperator.userOperator가
            필요하며, 인가가 켜져 있다면 ACL도 필요합니다.
          - >-
            클라이언트에 SASL_SSL, KafkaUser의 Secret, 클러스터 CA 인증서를 설정해 새 포트로
            옮긴 뒤 기존 리스너를 제거합니다.
      bitnami-kafka <15.1:
        summary: >-
          차트를 15.1로 업그레이드한 뒤 `auth.{listener.chart_protocol}` 값을 `sasl_tls`로 설정하고,
          브로커별 인증서 Secret을 `auth.tls.existingSecrets`에 지정합니다
        short: >-
          차트를 15.1로 업그레이드한 뒤 `auth.{listener.chart_protocol}: sasl_tls`와
          `auth.tls.existingSecrets`를 설정합니다. 이 리스너의 클라이언트는 연결이 끊깁니다
        note: &ko-interruption >-
          이 리스너의 클라이언트는 인증 정보와 CA 인증서를 설정할 때까지 연결이 끊깁니다. 이를 피하려면 먼저 리스너를
          하나 더 추가해 클라이언트를 옮기십시오.
      bitnami-kafka <24:
        summary: >-
          `auth.{listener.chart_protocol}` 값을 `sasl_tls`로 설정하고, 브로커별 인증서 Secret을
          `auth.tls.existingSecrets`에 지정합니다
        short: >-
          `auth.{listener.chart_protocol}: sasl_tls`와 `auth.tls.existingSecrets`를 설정합니다. 이
          리스너의 클라이언트는 연결이 끊깁니다
        note: *ko-interruption
      bitnami-kafka:
        summary: >-
          차트 values에서 리스너에 `SASL_SSL`을 사용하고 인증서는 `tls.existingSecret`에 지정합니다
        short: >-
          클라이언트를 다른 리스너로 옮긴 뒤 {listener.shown_name} 리스너를 `SASL_SSL`로 전환하고
          인증서는 `tls.existingSecret`에 지정합니다
        note: *ko-interruption
      cfk:
        summary: Kafka 리소스에서 리스너의 TLS를 켜고 인증서는 `spec.tls`에 지정합니다
        short: >-
          클라이언트를 다른 리스너로 옮긴 뒤 {listener.shown_name} 리스너에 `tls.enabled: true` 및
          인증 설정을 적용합니다
        note: *ko-interruption
      koperator:
        summary: "`spec.listenersConfig`의 리스너에 `type: ssl` 설정을 지정합니다"
        short:
          - >-
            클라이언트와 브로커를 다른 리스너로 옮긴 뒤 {listener.shown_name} 리스너에 `type: ssl`
            설정을 적용합니다
          - >-
            클라이언트를 다른 리스너로 옮긴 뒤 {listener.shown_name} 리스너에 `type: ssl` 설정을
            적용합니다
        note: *ko-interruption
examples:
  - bad: compose
    name: a listener for the host beside the inter-broker listener
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          ports: ["29092:29092"]
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: BROKERS://kafka:9092,HOST://kafka.example.com:29092
            # finding: client-listener-plaintext
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: BROKERS:SSL,HOST:PLAINTEXT
  - bad: compose
    name: the listeners are elsewhere, but the map has only one protocol
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: ${ADVERTISED}
            # finding:
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: BROKERS:PLAINTEXT
            KAFKA_INTER_BROKER_LISTENER_NAME: BROKERS
            KAFKA_SSL_KEYSTORE_LOCATION: /etc/kafka/secrets/kafka.p12
  - bad: compose
    name: brokers that share a line are one finding
    text: |
      x-kafka: &kafka
        KAFKA_ZOOKEEPER_CONNECT: zk:2181
        # finding: client-listener-plaintext
        KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: BROKERS:SSL,CLIENTS:PLAINTEXT
        KAFKA_INTER_BROKER_LISTENER_NAME: BROKERS
      services:
        kafka1:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            <<: *kafka
            KAFKA_BROKER_ID: 1
            KAFKA_ADVERTISED_LISTENERS: BROKERS://kafka1:9092,CLIENTS://kafka1:9093
        kafka2:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            <<: *kafka
            KAFKA_BROKER_ID: 2
            KAFKA_ADVERTISED_LISTENERS: BROKERS://kafka2:9092,CLIENTS://kafka2:9093
  - bad: compose
    name: the apache/kafka image
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.0
          environment:
            KAFKA_NODE_ID: 1
            KAFKA_PROCESS_ROLES: broker,controller
            # finding: client-listener-plaintext
            KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
  - bad: compose
    name: the bitnami/kafka image
    text: |
      services:
        kafka:
          image: bitnamilegacy/kafka:3.9.0
          environment:
            KAFKA_CFG_NODE_ID: 0
            KAFKA_CFG_PROCESS_ROLES: controller,broker
            KAFKA_CFG_CONTROLLER_QUORUM_VOTERS: 0@kafka:9093
            KAFKA_CFG_LISTENERS: CLIENT://:9092,CONTROLLER://:9093
            # finding: client-listener-plaintext
            KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP: CLIENT:PLAINTEXT,CONTROLLER:PLAINTEXT
            KAFKA_CFG_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_CFG_INTER_BROKER_LISTENER_NAME: CLIENT
  - bad: swarm
    text: |
      services:
        kafka:
          image: wurstmeister/kafka:2.13-2.8.1
          deploy: {mode: global}
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            # finding: client-listener-plaintext
            KAFKA_LISTENERS: PLAINTEXT://:9092
  - bad: server.properties
    name: Kafka listens on PLAINTEXT://:9092 by default
    text: |
      # finding: client-listener-plaintext
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
  - bad: server.properties
    name: host.name and port, which Kafka supported before 3.0
    kafka-version: "2.8"
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      # finding: client-listener-plaintext
      host.name=kafka0.example.com
      port=9095
  - bad: server.properties
    name: the only listener is on loopback
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=localhost:2181
      # finding: client-listener-plaintext
      listeners=PLAINTEXT://127.0.0.1:9092
  - bad: compose
    name: a published port in development
    environment: development
    text: |
      services:
        kafka:
          image: wurstmeister/kafka:2.13-2.8.1
          ports: ["9092:9092"]
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            # finding: client-listener-plaintext
            KAFKA_LISTENERS: PLAINTEXT://:9092
  - good: server.properties
    name: the protocol map decides, not the listener name
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=INTERNAL://:9092,PLAINTEXT://:9093
      listener.security.protocol.map=INTERNAL:SSL,PLAINTEXT:SASL_SSL
      inter.broker.listener.name=INTERNAL
      ssl.keystore.location=/etc/kafka/kafka.p12
  - good: server.properties
    name: mapped protocols that no listener uses
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=SASL_SSL://:9093
      security.inter.broker.protocol=SASL_SSL
      listener.security.protocol.map=PLAINTEXT:PLAINTEXT,SASL_SSL:SASL_SSL
      ssl.keystore.location=/etc/kafka/kafka.p12
  - undecided: compose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: CLIENTS://kafka:9092
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CLIENTS:${CLIENT_PROTOCOL}
            KAFKA_INTER_BROKER_LISTENER_NAME: CLIENTS
  - undecided: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=${LISTENERS}
  - bad: main.tf
    name: MSK allows clients to choose
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        encryption_info {
          encryption_in_transit {
            # finding:
            client_broker = "TLS_PLAINTEXT"
          }
        }
      }
  - good: main.tf
    name: MSK uses TLS by default
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
      }
  - undecided: main.tf
    text: |
      variable "client_broker" {}
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        encryption_info {
          encryption_in_transit {
            client_broker = var.client_broker
          }
        }
      }
  - bad: template.yaml
    text: |
      Resources:
        Cluster:
          Type: AWS::MSK::Cluster
          Properties:
            ClusterName: orders
            KafkaVersion: 3.8.x
            NumberOfBrokerNodes: 3
            BrokerNodeGroupInfo:
              InstanceType: kafka.m7g.large
              ClientSubnets: [subnet-1, subnet-2, subnet-3]
            EncryptionInfo:
              EncryptionInTransit:
                # finding:
                ClientBroker: PLAINTEXT
