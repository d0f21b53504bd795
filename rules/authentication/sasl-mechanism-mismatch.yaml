id: sasl-mechanism-mismatch
title: SASL configuration prevents authentication
impact: broken
severity: {production: critical, test: critical, development: critical}
about-files: true
for: listener
when: listener.uses_sasl
check: authentication.sasl_config
guide: "6"
references:
  - https://kafka.apache.org/documentation/#brokerconfigs_sasl.mechanism.inter.broker.protocol
  - https://kafka.apache.org/documentation/#security_jaas_broker
why: >-
  Every mechanism in use must be enabled and have a valid JAAS configuration. Otherwise the node
  fails to start or rejects every connection.
problems:
  mechanism-unknown:
    title: SASL mechanism does not exist
    message: >-
      {listener.name:Listener|Listeners} {listener.name} on {listener.node.name}
      {listener.name:enables|enable} the unknown SASL mechanism {mechanism}.
    fix:
      summary: >-
        Replace `{mechanism}` with `SCRAM-SHA-512`, `SCRAM-SHA-256`, `PLAIN`, `OAUTHBEARER` or
        `GSSAPI`
      set: &matching
        "listener.name.{lower(listener.name)}.sasl.enabled.mechanisms": "{for_listener}"
        sasl.enabled.mechanisms: "{for_node}"
        sasl.mechanism.inter.broker.protocol: "{for_brokers}"
      effect: restart
  mechanism-not-enabled:
    title: Nodes use a SASL mechanism that is not enabled
    message: >-
      {listener.name:Listener|Listeners} {listener.name} on {listener.node.name}
      {listener.name:enables|enable} {listener.mechanisms}, but {item} is {mechanism}.
    fix:
      summary: Use the mechanism of the JAAS configuration in both {item} and sasl.enabled.mechanisms
      short: Enable the mechanism of the JAAS configuration, and use it between the nodes
      set: *matching
      effect: restart
  jaas-mechanism-differs:
    title: JAAS configuration is for another mechanism
    message: >-
      {listener.name:Listener|Listeners} {listener.name} on {listener.node.name}
      {listener.name:has|have} a JAAS configuration for {mechanism}, but sasl.enabled.mechanisms is
      {listener.mechanisms}.
    fix:
      summary: Enable the mechanism of the JAAS configuration
      set: *matching
      effect: restart
  jaas-missing:
    title: SASL mechanism has no JAAS configuration
    message: >-
      {listener.name:Listener|Listeners} {listener.name} on {listener.node.name}
      {listener.name:has|have} no JAAS configuration for {item}.
    fix:
      summary: Set `{key}`, or set `sasl.enabled.mechanisms` without `{item}`
      effect: restart
  jaas-section-missing:
    title: JAAS file has no KafkaServer section
    message: >-
      The JAAS file of {listener.node.name} has {sections}, but no KafkaServer section for
      {listener.name:listener|listeners} {listener.name}.
    fix:
      summary: Put the broker's login module in a section named `KafkaServer`
      effect: restart
  jaas-invalid:
    title: JAAS configuration has a syntax error
    message: The JAAS configuration {item} of {listener.node.name} cannot be parsed.
    fix:
      summary: >-
        Write the login module class, a flag such as "required", the options, and one semicolon
        after the last option
      short: >-
        Write the login module class, a flag such as `required`, the options and one final semicolon
      effect: restart
  controller-scram:
    title: Controllers cannot authenticate with SCRAM
    message: >-
      {listener.name:Listener|Listeners} {listener.name} on {listener.node.name}
      {listener.name:uses|use} {mechanism} between controllers (sasl.mechanism.controller.protocol).
    why: >-
      SCRAM credentials are in the metadata log, which controllers receive only from an elected
      leader. They cannot authenticate to elect one.
    fix:
      summary: Use `PLAIN` over TLS, or mutual TLS, on the controller listener of all nodes
      settings: |
        sasl.mechanism.controller.protocol=PLAIN
        listener.name.{lower(listener.name)}.sasl.enabled.mechanisms=PLAIN
      effect: restart
      note: >-
        Also set listener.name.{lower(listener.name)}.plain.sasl.jaas.config to a PlainLoginModule
        with username, password and a matching user_NAME option. Other listeners can keep SCRAM.
      platforms:
        bitnami-kafka <24: Use `PLAIN` over TLS, or mutual TLS, between the controllers
        bitnami-kafka:
          summary: Use PLAIN between the controllers, over TLS
          short: "Set `sasl.controllerMechanism: PLAIN`. Keep `PLAIN` in `sasl.enabledMechanisms`"
          code: |
            sasl:
              controllerMechanism: PLAIN
          note: >-
            Keep PLAIN in sasl.enabledMechanisms, and remove any override of
            sasl.mechanism.controller.protocol. Clients and brokers can keep SCRAM.
  scram-unsupported:
    title: SCRAM in KRaft mode needs Kafka 3.5
    message: >-
      {listener.name:Listener|Listeners} {listener.name} on {listener.node.name}
      {listener.name:uses|use} {mechanism} with Kafka {version} in KRaft mode.
    why: Before 3.5, KRaft cannot store SCRAM credentials, and every authentication fails.
    fix: Upgrade to {cluster.version_names["3.5"]} or later, or use `PLAIN` over TLS.
  scram-user-missing:
    title: New cluster has no SCRAM user
    message: >-
      All client listeners of {listener.node.name} require SCRAM, but the image formats the storage
      without users.
    why: No client can authenticate, not even to create the first user.
    fix:
      summary: Create the first user with `kafka-storage format --add-scram` before the first start
      note: >-
        Do not reformat storage that holds data. Enable PLAIN temporarily instead, and create the
        user with kafka-configs.
  plain-users-missing:
    title: JAAS configuration lists no PLAIN users
    message: >-
      {listener.name:Listener|Listeners} {listener.name} on {listener.node.name}
      {listener.name:uses|use} PLAIN, but {listener.name:its|their} JAAS configuration has no
      user_NAME option.
    why: >-
      The listener rejects everyone. The options username and password are only the credentials that
      the broker itself sends.
    fix:
      summary: >-
        Add a `user_NAME` option with the password of each broker and client to the JAAS
        configuration
      effect: restart
  broker-user-rejected:
    title: Listener rejects the credentials of the brokers
    message: >-
      {listener.name:Listener|Listeners} {listener.name} on {listener.node.name}
      {listener.name:rejects|reject} the PLAIN credentials of the inter-broker user {user}.
    why: Brokers that cannot authenticate to each other cannot replicate partitions.
    fix:
      summary: >-
        Set the option `user_{user}` in the listener's JAAS configuration to the password that this
        user sends
      effect: restart
      note:
        - when: is_listed
          text: >-
            The option exists with a different password. If other clients rely on it, correct the
            sender's password instead.
  jaas-key-ignored:
    title: Kafka ignores the key of a JAAS configuration
    severity: {production: medium, test: medium, development: medium}
    message: >-
      Kafka ignores {item} on {listener.node.name}, and listener {listener.name} has no other JAAS
      configuration in these files.
    why: >-
      The key must have the names of a listener and of a mechanism, both in lower case. Without such
      a key or a JAAS file, the node fails to start.
    fix:
      summary: Rename the key to {key}, unless the node starts with a JAAS file
      short: Without a JAAS file, rename the key to `{key}`
      effect: restart
      note: The renamed entry would override a JAAS file, with its users. If there is one, remove the key instead.
ko:
  title: SASL 설정 때문에 인증할 수 없습니다
  why: 사용하는 메커니즘은 모두 활성화되어 있고 올바른 JAAS 설정이 있어야 합니다. 그렇지 않으면 노드가 시작되지 않거나 모든 연결을 거부합니다.
  problems:
    mechanism-unknown:
      title: 존재하지 않는 SASL 메커니즘입니다
      message: >-
        {listener.node.name}의 {listener.name} 리스너에 알 수 없는 SASL
        메커니즘({mechanism})이 설정되어 있습니다.
      fix:
        summary: >-
          `{mechanism}` 값을 `SCRAM-SHA-512`, `SCRAM-SHA-256`, `PLAIN`, `OAUTHBEARER`, `GSSAPI` 중
          하나로 바꿉니다
    mechanism-not-enabled:
      title: 노드가 활성화되지 않은 SASL 메커니즘을 사용합니다
      message: >-
        {listener.node.name}의 {listener.name} 리스너의 메커니즘은
        {listener.mechanisms}이지만 {item} 값은 {mechanism}입니다.
      fix:
        summary: "{item} 설정과 sasl.enabled.mechanisms 모두에 JAAS 설정의 메커니즘을 사용합니다"
        short: JAAS 설정의 메커니즘을 켜고 노드 간에도 사용합니다
    jaas-mechanism-differs:
      title: JAAS 설정이 다른 메커니즘용입니다
      message: >-
        {listener.node.name}의 {listener.name} 리스너의 JAAS 설정은 {mechanism}용이지만
        sasl.enabled.mechanisms는 {listener.mechanisms}입니다.
      fix:
        summary: JAAS 설정에 맞는 메커니즘을 활성화합니다
    jaas-missing:
      title: SASL 메커니즘에 JAAS 설정이 없습니다
      message: "{listener.node.name}의 {listener.name} 리스너에 {item}용 JAAS 설정이 없습니다."
      fix:
        summary: "`{key}` 설정을 추가하거나 `sasl.enabled.mechanisms`를 `{item}` 없이 설정합니다"
    jaas-section-missing:
      title: JAAS 파일에 KafkaServer 섹션이 없습니다
      message: >-
        {listener.node.name}의 JAAS 파일에 {sections} 섹션만 있고 {listener.name}
        리스너용 KafkaServer 섹션이 없습니다.
      fix:
        summary: 브로커의 로그인 모듈을 `KafkaServer` 섹션에 넣습니다
    jaas-invalid:
      title: JAAS 설정에 구문 오류가 있습니다
      message: "{listener.node.name}의 JAAS 설정({item})을 해석할 수 없습니다."
      fix:
        summary: 로그인 모듈 클래스, "required" 같은 플래그, 옵션을 차례로 적고 마지막 옵션 뒤에만 세미콜론을 붙입니다
        short: 로그인 모듈 클래스, `required` 등의 플래그, 옵션, 마지막 세미콜론 순서로 씁니다
    controller-scram:
      title: 컨트롤러끼리는 SCRAM으로 인증할 수 없습니다
      message: >-
        {listener.node.name}의 {listener.name} 리스너가 컨트롤러 간 인증에 {mechanism}
        메커니즘을 사용합니다(sasl.mechanism.controller.protocol).
      why: SCRAM 자격 증명은 선출된 리더에게서만 받는 메타데이터 로그에 있습니다. 따라서 컨트롤러가 리더 선출을 위해 서로 인증할 수 없습니다.
      fix:
        summary: 모든 노드의 컨트롤러 리스너에 TLS 위의 `PLAIN`이나 상호 TLS를 사용합니다
        note: >-
          listener.name.{lower(listener.name)}.plain.sasl.jaas.config에도
          username, password와 이에 맞는 user_NAME 옵션이 있는 PlainLoginModule을
          설정합니다. 다른 리스너는 SCRAM을 계속 쓸 수 있습니다.
        platforms:
          bitnami-kafka <24: 컨트롤러 간에 TLS 위의 `PLAIN`이나 상호 TLS를 사용합니다
          bitnami-kafka:
            summary: 컨트롤러 간에 TLS 위의 PLAIN을 사용합니다
            short: >-
              `sasl.controllerMechanism: PLAIN` 설정을 적용합니다. `sasl.enabledMechanisms`에는
              `PLAIN`을 유지합니다
            note: >-
              sasl.enabledMechanisms에 PLAIN을 유지하고 sasl.mechanism.controller.protocol을
              재정의했다면 제거합니다. 클라이언트와 브로커는 SCRAM을 계속 쓸 수 있습니다.
    scram-unsupported:
      title: KRaft 모드의 SCRAM에는 Kafka 3.5가 필요합니다
      message: >-
        {listener.node.name}의 {listener.name} 리스너가 KRaft 모드의 Kafka
        {version}에서 {mechanism} 메커니즘을 사용합니다.
      why: 3.5 이전의 KRaft는 SCRAM 자격 증명을 저장할 수 없어 모든 인증이 실패합니다.
      fix: >-
        {cluster.version_names["3.5"]} 이상으로 업그레이드하거나 TLS 위의 `PLAIN`을 사용합니다.
    scram-user-missing:
      title: 새 클러스터에 SCRAM 사용자가 없습니다
      message: "{listener.node.name}의 모든 클라이언트 리스너가 SCRAM을 요구하지만 이미지는 사용자 없이 스토리지를 포맷합니다."
      why: 아무도 인증할 수 없으므로 첫 사용자도 만들 수 없습니다.
      fix:
        summary: 처음 시작하기 전에 `kafka-storage format --add-scram`으로 첫 사용자를 만듭니다
        note: 데이터가 있는 스토리지는 다시 포맷하지 마십시오. 대신 PLAIN을 잠시 활성화하고 kafka-configs로 사용자를 만듭니다.
    plain-users-missing:
      title: JAAS 설정에 PLAIN 사용자가 없습니다
      message: >-
        {listener.node.name}의 {listener.name} 리스너가 PLAIN을 사용하지만 JAAS 설정에
        user_NAME 옵션이 없습니다.
      why: 리스너가 모든 사용자를 거부합니다. username과 password 옵션은 브로커 자신이 보내는 자격 증명일 뿐입니다.
      fix:
        summary: 브로커와 클라이언트마다 비밀번호를 담은 `user_NAME` 옵션을 JAAS 설정에 추가합니다
    broker-user-rejected:
      title: 리스너가 브로커의 자격 증명을 거부합니다
      message: >-
        {listener.node.name}의 {listener.name} 리스너가 브로커 간 사용자({user})의 PLAIN
        자격 증명을 거부합니다.
      why: 브로커끼리 인증하지 못하면 파티션을 복제할 수 없습니다.
      fix:
        summary: 리스너 JAAS 설정의 `user_{user}` 옵션을 이 사용자가 보내는 비밀번호로 설정합니다
        note:
          - 이 옵션은 다른 비밀번호로 이미 있습니다. 다른 클라이언트가 사용 중이면 보내는 쪽의 비밀번호를 고치십시오.
    jaas-key-ignored:
      title: Kafka가 JAAS 설정의 키를 무시합니다
      message: "{listener.node.name}의 {item} 키는 무시되며 이 파일들에는 {listener.name} 리스너의 다른 JAAS 설정이 없습니다."
      why: 키에는 리스너와 메커니즘의 이름이 소문자로 들어가야 합니다. 그런 키도 JAAS 파일도 없으면 노드가 시작되지 않습니다.
      fix:
        summary: 노드가 JAAS 파일 없이 시작된다면 {key} 키로 바꿉니다
        short: JAAS 파일이 없다면 `{key}` 키로 바꿉니다
        note: 바꾼 항목은 JAAS 파일과 그 안의 사용자보다 우선합니다. JAAS 파일이 있다면 대신 이 키를 제거하십시오.
examples:
  - bad: server.properties
    name: a login for SCRAM, and Kerberos by default
    text: |
      process.roles=broker
      node.id=5
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      controller.listener.names=CONTROLLER
      listeners=CLIENTS://:9092,BROKERS://:9094
      listener.security.protocol.map=CLIENTS:SASL_SSL,BROKERS:SSL,CONTROLLER:SSL
      inter.broker.listener.name=BROKERS
      # finding: jaas-mechanism-differs
      listener.name.clients.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;
  - bad: server.properties
    name: the listener enables another mechanism than that of its login
    text: |
      process.roles=broker
      node.id=5
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      controller.listener.names=CONTROLLER
      listeners=CLIENTS://:9092,BROKERS://:9094
      listener.security.protocol.map=CLIENTS:SASL_SSL,BROKERS:SSL,CONTROLLER:SSL
      inter.broker.listener.name=BROKERS
      listener.name.clients.sasl.enabled.mechanisms=SCRAM-SHA-512
      # finding: jaas-mechanism-differs
      listener.name.clients.oauthbearer.sasl.jaas.config=org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required;
      listener.name.clients.oauthbearer.sasl.server.callback.handler.class=com.example.Validator
  - bad: compose
    name: a new cluster without a first user
    by-hand: the storage has to be formatted with a user
    files:
      compose.yml: |
        services:
          kafka:
            image: apache/kafka:4.1.0
            volumes: ["./jaas.conf:/etc/kafka/jaas.conf"]
            environment:
              KAFKA_NODE_ID: 1
              KAFKA_PROCESS_ROLES: broker,controller
              KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
              KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
              KAFKA_LISTENERS: SASL_PLAINTEXT://:9092,CONTROLLER://:9093
              KAFKA_ADVERTISED_LISTENERS: SASL_PLAINTEXT://kafka:9092
              KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: SASL_PLAINTEXT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT
              KAFKA_INTER_BROKER_LISTENER_NAME: SASL_PLAINTEXT
              # finding: scram-user-missing
              KAFKA_SASL_ENABLED_MECHANISMS: SCRAM-SHA-512
              KAFKA_SASL_MECHANISM_INTER_BROKER_PROTOCOL: SCRAM-SHA-512
              KAFKA_OPTS: -Djava.security.auth.login.config=/etc/kafka/jaas.conf
      jaas.conf: |
        KafkaServer {
          org.apache.kafka.common.security.scram.ScramLoginModule required username="broker" password="Yz3d8";
        };
  - bad: server.properties
    name: a login that lists no users
    by-hand: names and passwords have to be chosen
    text: |
      process.roles=broker
      node.id=5
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      controller.listener.names=CONTROLLER
      listeners=CLIENTS://:9092,BROKERS://:9094
      listener.security.protocol.map=CLIENTS:SASL_SSL,BROKERS:SSL,CONTROLLER:SSL
      inter.broker.listener.name=BROKERS
      listener.name.clients.sasl.enabled.mechanisms=PLAIN
      # finding: plain-users-missing
      listener.name.clients.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username="orders" password="Yz3d8";
  - bad: server.properties
    name: a login without its semicolon
    by-hand: the login has to be written correctly
    text: |
      process.roles=broker,controller
      node.id=1
      controller.quorum.voters=1@kafka-1:9093
      controller.listener.names=CONTROLLER
      listeners=CLIENT://:9092,CONTROLLER://:9093
      listener.security.protocol.map=CLIENT:SASL_SSL,CONTROLLER:SSL
      inter.broker.listener.name=CLIENT
      sasl.enabled.mechanisms=PLAIN
      sasl.mechanism.inter.broker.protocol=PLAIN
      # finding: jaas-invalid
      listener.name.client.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username="a" password="b" user_a="b"
  - bad: server.properties
    name: options after the semicolon
    by-hand: the login has to be written correctly
    text: |
      process.roles=broker,controller
      node.id=1
      controller.quorum.voters=1@kafka-1:9093
      controller.listener.names=CONTROLLER
      listeners=CLIENT://:9092,CONTROLLER://:9093
      listener.security.protocol.map=CLIENT:SASL_SSL,CONTROLLER:SSL
      inter.broker.listener.name=CLIENT
      sasl.enabled.mechanisms=PLAIN
      sasl.mechanism.inter.broker.protocol=PLAIN
      # finding: jaas-invalid
      listener.name.client.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username="a" password="b"; user_a="b";
  - bad: server.properties
    name: SCRAM between controllers
    by-hand: another mechanism needs credentials
    kafka-version: "3.9"
    text: |
      process.roles=broker,controller
      node.id=1
      controller.quorum.voters=1@kafka-1:9093,2@kafka-2:9093,3@kafka-3:9093
      controller.listener.names=CONTROLLER
      listeners=CLIENT://:9092,CONTROLLER://:9093
      listener.security.protocol.map=CLIENT:SSL,CONTROLLER:SASL_SSL
      inter.broker.listener.name=CLIENT
      sasl.enabled.mechanisms=SCRAM-SHA-512
      # finding: controller-scram
      sasl.mechanism.controller.protocol=SCRAM-SHA-512
      listener.name.controller.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="a" password="b";
  - bad: server.properties
    name: a login for PLAIN, and Kerberos by default
    by-hand: which mechanism was meant is not in the file
    text: |
      # finding: jaas-mechanism-differs
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=SSL://:9092,SASL_SSL://:9093
      security.inter.broker.protocol=SSL
      listener.name.sasl_ssl.gssapi.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username="b" password="${file:/etc/kafka/login:b}";
  - bad: server.properties
    name: KRaft before 3.5 has no place for SCRAM credentials
    by-hand: another mechanism needs credentials
    kafka-version: "3.4"
    text: |
      process.roles=broker
      node.id=4
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      controller.listener.names=CONTROLLER
      listener.security.protocol.map=CONTROLLER:SSL,SASL_SSL:SASL_SSL
      listeners=SASL_SSL://:9092
      security.inter.broker.protocol=SASL_SSL
      # finding: scram-unsupported
      sasl.enabled.mechanisms=SCRAM-SHA-512
      sasl.mechanism.inter.broker.protocol=SCRAM-SHA-512
      listener.name.sasl_ssl.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="b" password="${file:/etc/kafka/login:b}";
  - bad: server.properties
    name: brokers log in with GSSAPI by default
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=SASL_SSL://:9092
      security.inter.broker.protocol=SASL_SSL
      # finding: mechanism-not-enabled
      sasl.enabled.mechanisms=SCRAM-SHA-512
      listener.name.sasl_ssl.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;
  - bad: server.properties
    name: the listener offers fewer mechanisms than the broker
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=SASL_SSL://:9092
      security.inter.broker.protocol=SASL_SSL
      sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-512
      # finding: mechanism-not-enabled
      sasl.mechanism.inter.broker.protocol=PLAIN
      listener.name.sasl_ssl.sasl.enabled.mechanisms=SCRAM-SHA-512
      listener.name.sasl_ssl.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;
  - bad: compose
    name: no login is configured, and the key without a mechanism is ignored
    by-hand: the listener has no login
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: CLIENTS://kafka:9092
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CLIENTS:SASL_SSL
            KAFKA_INTER_BROKER_LISTENER_NAME: CLIENTS
            # finding: jaas-missing
            KAFKA_SASL_ENABLED_MECHANISMS: PLAIN
            KAFKA_SASL_MECHANISM_INTER_BROKER_PROTOCOL: PLAIN
            KAFKA_SASL_JAAS_CONFIG: org.apache.kafka.common.security.plain.PlainLoginModule required username="a" password="b";
  - bad: compose
    name: a misspelt mechanism
    by-hand: the listener has no login
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.0
          environment:
            KAFKA_NODE_ID: 1
            KAFKA_PROCESS_ROLES: broker
            KAFKA_LISTENERS: SASL_SSL://:9092
            KAFKA_ADVERTISED_LISTENERS: SASL_SSL://kafka:9092
            KAFKA_SECURITY_INTER_BROKER_PROTOCOL: SASL_SSL
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: SASL_SSL:SASL_SSL,CONTROLLER:SSL
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_CONTROLLER_QUORUM_VOTERS: 2@c2:9093
            # finding: mechanism-unknown
            KAFKA_SASL_ENABLED_MECHANISMS: SCRAM-SHA512
            KAFKA_SASL_MECHANISM_INTER_BROKER_PROTOCOL: SCRAM-SHA512
            KAFKA_OPTS: -Djava.security.auth.login.config=/etc/kafka/jaas.conf
  - bad: controller.properties
    name: controllers log in with GSSAPI by default
    by-hand: the listener has no login
    text: |
      process.roles=controller
      node.id=1
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      listeners=CONTROLLER://:9093
      controller.listener.names=CONTROLLER
      listener.security.protocol.map=CONTROLLER:SASL_SSL
      # finding: mechanism-not-enabled
      sasl.enabled.mechanisms=PLAIN
  - good: compose
    name: one mechanism, with the escapes that the image requires
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: CLIENTS://kafka:9092
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CLIENTS:SASL_SSL
            KAFKA_INTER_BROKER_LISTENER_NAME: CLIENTS
            KAFKA_SASL_ENABLED_MECHANISMS: SCRAM-SHA-256
            KAFKA_SASL_MECHANISM_INTER_BROKER_PROTOCOL: SCRAM-SHA-256
            KAFKA_LISTENER_NAME_CLIENTS_SCRAM___SHA___256_SASL_JAAS_CONFIG: org.apache.kafka.common.security.scram.ScramLoginModule required username="broker" password="${BROKER_PASSWORD}";
  - good: compose
    name: a JAAS file
    files:
      compose.yml: |
        services:
          kafka:
            image: wurstmeister/kafka:2.13-2.8.1
            volumes: ["./jaas.conf:/etc/kafka/jaas.conf"]
            environment:
              KAFKA_ZOOKEEPER_CONNECT: zk:2181
              KAFKA_LISTENERS: SASL_SSL://:9092
              KAFKA_SECURITY_INTER_BROKER_PROTOCOL: SASL_SSL
              KAFKA_SASL_ENABLED_MECHANISMS: PLAIN
              KAFKA_SASL_MECHANISM_INTER_BROKER_PROTOCOL: PLAIN
              KAFKA_OPTS: "-Xlog:gc -Djava.security.auth.login.config=/etc/kafka/jaas.conf"
      jaas.conf: |
        // brokers and clients
        sasl_ssl.KafkaServer {
          org.apache.kafka.common.security.plain.PlainLoginModule required
          username="broker" password="Yz3d8" user_broker="Yz3d8";
        };
  - good: compose
    name: the bitnami/kafka image configures logins by default
    text: |
      services:
        kafka:
          image: bitnamilegacy/kafka:3.9.0
          environment:
            KAFKA_CFG_NODE_ID: 0
            KAFKA_CFG_PROCESS_ROLES: broker
            KAFKA_CFG_CONTROLLER_QUORUM_VOTERS: 1@controller:9093
            KAFKA_CFG_LISTENERS: CLIENT://:9092
            KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP: CLIENT:SASL_SSL,CONTROLLER:SSL
            KAFKA_CFG_INTER_BROKER_LISTENER_NAME: CLIENT
            KAFKA_CFG_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_CFG_SASL_MECHANISM_INTER_BROKER_PROTOCOL: PLAIN
            KAFKA_CLIENT_USERS: orders
            KAFKA_CLIENT_PASSWORDS: ${ORDERS_PASSWORD}
  - good: server.properties
    name: the mechanism of a plugin
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=SASL_SSL://:9092,SSL://:9093
      security.inter.broker.protocol=SSL
      sasl.enabled.mechanisms=AWS_MSK_IAM
      listener.name.sasl_ssl.aws_msk_iam.sasl.jaas.config=software.amazon.msk.auth.iam.IAMLoginModule required;
      ssl.client.auth=required
  - undecided: server.properties
    name: Kerberos beside another login may have a JAAS file
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=SASL_SSL://:9092,SSL://:9093
      security.inter.broker.protocol=SSL
      sasl.enabled.mechanisms=GSSAPI
      listener.name.sasl_ssl.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required;
  - undecided: server.properties
    name: Java options that are not available may name a JAAS file
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=SASL_SSL://:9092
      security.inter.broker.protocol=SASL_SSL
      sasl.enabled.mechanisms=PLAIN
      sasl.mechanism.inter.broker.protocol=PLAIN
  - undecided: compose
    name: the image writes the logins
    text: |
      services:
        kafka:
          image: bitnami/kafka:2.6.0
          environment:
            KAFKA_CFG_ZOOKEEPER_CONNECT: zk.example.com:2181
            KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP: INTERNAL:PLAINTEXT,CLIENT:SASL_PLAINTEXT
            KAFKA_CFG_LISTENERS: INTERNAL://:9093,CLIENT://:9092
            KAFKA_CFG_ADVERTISED_LISTENERS: INTERNAL://kafka:9093,CLIENT://kafka:9092
            KAFKA_CFG_SASL_ENABLED_MECHANISMS: PLAIN
            KAFKA_INTER_BROKER_LISTENER_NAME: INTERNAL
            KAFKA_CLIENT_USERS: orders
            KAFKA_CLIENT_PASSWORDS: ${PASSWORD}
  - bad: compose
    by-hand: the right password is not known
    name: the brokers send a different password
    files:
      compose.yml: |
        services:
          kafka:
            image: wurstmeister/kafka:2.13-2.8.1
            volumes: ["./jaas.conf:/etc/kafka/jaas.conf"]
            environment:
              KAFKA_ZOOKEEPER_CONNECT: zk:2181
              KAFKA_LISTENERS: SASL_SSL://:9092
              KAFKA_SECURITY_INTER_BROKER_PROTOCOL: SASL_SSL
              KAFKA_SASL_ENABLED_MECHANISMS: PLAIN
              KAFKA_SASL_MECHANISM_INTER_BROKER_PROTOCOL: PLAIN
              # finding: broker-user-rejected
              KAFKA_OPTS: "-Xlog:gc -Djava.security.auth.login.config=/etc/kafka/jaas.conf"
      jaas.conf: |
        // brokers and clients
        sasl_ssl.KafkaServer {
          org.apache.kafka.common.security.plain.PlainLoginModule required
          username="broker" password="Yz3d8" user_broker="Kq9w2";
        };
  - bad: compose
    by-hand: the JAAS file is not edited
    name: a JAAS file for clients only
    files:
      compose.yml: |
        services:
          kafka:
            image: wurstmeister/kafka:2.13-2.8.1
            volumes: ["./jaas.conf:/etc/kafka/jaas.conf"]
            environment:
              KAFKA_ZOOKEEPER_CONNECT: zk:2181
              KAFKA_LISTENERS: SASL_SSL://:9092
              KAFKA_SECURITY_INTER_BROKER_PROTOCOL: SASL_SSL
              KAFKA_SASL_ENABLED_MECHANISMS: PLAIN
              KAFKA_SASL_MECHANISM_INTER_BROKER_PROTOCOL: PLAIN
              # finding: jaas-section-missing
              KAFKA_OPTS: "-Xlog:gc -Djava.security.auth.login.config=/etc/kafka/jaas.conf"
      jaas.conf: |
        KafkaClient {
          org.apache.kafka.common.security.plain.PlainLoginModule required
          username="broker" password="Yz3d8" user_broker="Yz3d8";
        };
  - bad: server.properties
    name: the key of a client
    text: |
      broker.id=0
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=SSL://:9093,SASL_SSL://:9094
      security.inter.broker.protocol=SSL
      sasl.enabled.mechanisms=SCRAM-SHA-512
      # finding: jaas-key-ignored
      sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;
