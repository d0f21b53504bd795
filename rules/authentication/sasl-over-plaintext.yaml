id: sasl-over-plaintext
title: Clients authenticate over an unencrypted listener
impact: exposure
severity: {production: high, test: medium, development: low}
escalate:
  - when: listener.is_exempt_loopback
    severity: {production: low, test: low, development: off}
  - when: '"PLAIN" in listener.mechanisms'
    severity: {production: critical, test: high, development: low}
  - when: listener.mechanisms == ["GSSAPI"]
    severity: {production: high, test: low}
for: listener
when: listener.is_client
require: listener.protocol != "SASL_PLAINTEXT"
message: >-
  {listener.shown_name:Listener|Listeners} {listener.shown_name} {uses|use}
  {is_known(listener.mechanisms) ? "SASL/" + join(listener.mechanisms, "/") : "SASL"} without TLS.
guide: "6"
references:
  - https://kafka.apache.org/documentation/#security_sasl_plain_production
  - https://kafka.apache.org/documentation/#security_sasl_scram_security
peers: [conduktor/AUTH-004, axonops/security.sasl.mechanism]
why: >-
  PLAIN sends the password itself, and SCRAM sends data from which a weak password can be guessed
  offline. With any mechanism, records can be read and modified on the network.
fix:
  summary: Move clients and brokers to SASL_SSL or mutual TLS
  new: Use `SASL_SSL` for the new listener, or do not add it
  short:
    - when: "!cluster.can_use_scram && !listener.node.encrypts_replication"
      text: >-
        Add a `SASL_SSL` or mutual TLS listener, move clients and brokers to it, then remove
        {listener.shown_name:listener|listeners} {listener.shown_name}
    - when: "!cluster.can_use_scram"
      text: >-
        Add a `SASL_SSL` or mutual TLS listener, move clients to it, then remove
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
    strimzi:
      summary: Replace the listener with one that uses TLS and SCRAM in the Kafka resource
      short: >-
        Add a listener with `tls: true`, move clients to it, then remove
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
        Move clients to a second listener, then set `tls.enabled: true` on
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
      summary: "Set `type: sasl_ssl` on the listener under `spec.listenersConfig`"
      short:
        - when: listener.is_inter_broker
          text: >-
            Move clients and brokers to a second listener, then set `type: sasl_ssl` on
            {listener.shown_name:listener|listeners} {listener.shown_name}
        - >-
          Move clients to a second listener, then set `type: sasl_ssl` on
          {listener.shown_name:listener|listeners} {listener.shown_name}
      stages: []
      note: *interruption
ko:
  title: 암호화되지 않은 리스너로 인증합니다
  message: >-
    {listener.shown_name} 리스너가 TLS 없이
    {is_known(listener.mechanisms) ? "SASL/" + join(listener.mechanisms, "/") : "SASL"} 인증을 사용합니다.
  why: >-
    PLAIN은 비밀번호를 그대로 전송하고, SCRAM도 약한 비밀번호라면 전송된 데이터로 오프라인에서 알아낼 수 있습니다.
    어떤 메커니즘이든 네트워크에서 메시지를 읽거나 변조할 수 있습니다.
  fix:
    summary: 클라이언트와 브로커를 SASL_SSL 또는 상호 TLS로 옮깁니다
    new: 새 리스너에 `SASL_SSL`을 사용하거나 리스너를 추가하지 않습니다
    short:
      - >-
        `SASL_SSL` 또는 상호 TLS 리스너를 추가하고 클라이언트와 브로커를 옮긴 뒤
        {listener.shown_name} 리스너를 제거합니다
      - >-
        `SASL_SSL` 또는 상호 TLS 리스너를 추가하고 클라이언트를 옮긴 뒤 {listener.shown_name}
        리스너를 제거합니다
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
        `kafkalint explain no-client-authentication PATH` 명령은 PATH의 설정
        파일에 맞춰 인증서, 사용자, ACL을 포함한 모든 단계를 출력합니다.
      - >-
        새 클러스터라면 `kafkalint fix --new PATH`가 이 설정을 작성하고 직접 준비할 항목을
        알려 줍니다.
      - >-
        새 클러스터라면 `kafkalint fix --new --select tls,authentication,acls PATH`가 이 설정을
        작성하고 직접 준비할 항목을 알려 줍니다.
    platforms:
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
      strimzi:
        summary: Kafka 리소스에서 리스너를 TLS와 SCRAM을 사용하는 리스너로 교체합니다
        short: >-
          `tls: true`인 리스너를 추가하고 클라이언트를 옮긴 뒤 {listener.shown_name} 리스너를
          제거합니다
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
          클라이언트를 다른 리스너로 옮긴 뒤 {listener.shown_name} 리스너에 `tls.enabled: true`
          설정을 적용합니다
        note: *ko-interruption
      koperator:
        summary: "`spec.listenersConfig`의 리스너에 `type: sasl_ssl` 설정을 지정합니다"
        short:
          - >-
            클라이언트와 브로커를 다른 리스너로 옮긴 뒤 {listener.shown_name} 리스너에
            `type: sasl_ssl` 설정을 적용합니다
          - >-
            클라이언트를 다른 리스너로 옮긴 뒤 {listener.shown_name} 리스너에 `type: sasl_ssl`
            설정을 적용합니다
        note: *ko-interruption
examples:
  - bad: compose
    text: |
      services:
        kafka:
          image: bitnamilegacy/kafka:3.9.0
          environment:
            KAFKA_CFG_NODE_ID: 0
            KAFKA_CFG_PROCESS_ROLES: controller,broker
            KAFKA_CFG_CONTROLLER_QUORUM_VOTERS: 0@kafka:9093
            KAFKA_CFG_LISTENERS: CLIENT://:9092,INTERNAL://:9094,CONTROLLER://:9093
            # finding: sasl-over-plaintext
            KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP: CLIENT:SASL_PLAINTEXT,INTERNAL:SSL,CONTROLLER:SSL
            KAFKA_CFG_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_CFG_INTER_BROKER_LISTENER_NAME: INTERNAL
  - bad: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      # finding: sasl-over-plaintext
      listeners=SASL_PLAINTEXT://:9092
      security.inter.broker.protocol=SASL_PLAINTEXT
      sasl.enabled.mechanisms=SCRAM-SHA-512
  - bad: swarm
    name: also reported in development
    environment: development
    text: |
      services:
        kafka:
          image: wurstmeister/kafka:2.13-2.8.1
          deploy: {mode: global}
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            # finding: sasl-over-plaintext
            KAFKA_LISTENERS: SASL_PLAINTEXT://:9092
            KAFKA_SECURITY_INTER_BROKER_PROTOCOL: SASL_PLAINTEXT
            KAFKA_SASL_ENABLED_MECHANISMS: PLAIN
  - good: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=SASL_SSL://:9092
      security.inter.broker.protocol=SASL_SSL
      sasl.enabled.mechanisms=PLAIN
      sasl.mechanism.inter.broker.protocol=PLAIN
  - good: compose
    name: a mechanism alone does not enable SASL
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: SSL://kafka:9092
            KAFKA_SECURITY_INTER_BROKER_PROTOCOL: SSL
            KAFKA_SASL_ENABLED_MECHANISMS: PLAIN
            KAFKA_SSL_CLIENT_AUTH: required
  - undecided: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=CLIENTS://:9092
      listener.security.protocol.map=CLIENTS:${PROTOCOL}
      inter.broker.listener.name=CLIENTS
