id: oauthbearer-unsecured
title: OAuth tokens are not verified
impact: exposure
severity: {production: critical, test: high, development: low}
for: listener
when: listener.uses_sasl && !has(cluster.managed) && "OAUTHBEARER" in listener.mechanisms
check: authentication.token_verification
guide: "6"
references:
  - https://kafka.apache.org/documentation/#security_sasl_oauthbearer
  - https://cwiki.apache.org/confluence/pages/viewpage.action?pageId=186877575
  - https://kafka.apache.org/cve-list
why: >-
  Kafka's default OAUTHBEARER handler is meant for tests. Any client can create an unsigned token
  for any user, including a super user.
problems:
  unsigned-tokens:
    title: Listener accepts unsigned OAuth tokens
    message: >-
      {listener.shown_name:Listener|Listeners} {listener.shown_name} {accepts|accept} unsigned
      OAUTHBEARER tokens.
    fix:
      summary: >-
        Set the listener's oauthbearer.sasl.server.callback.handler.class to Kafka's
        OAuthBearerValidatorCallbackHandler, and sasl.oauthbearer.jwks.endpoint.url to your identity
        provider's keys
      short: >-
        Give the clients signed tokens, then validate tokens with
        `OAuthBearerValidatorCallbackHandler`
      effect: rolling-restart
      note: >-
        The handler needs Kafka 3.1 and rejects clients without signed tokens, so migrate them
        through a second listener. From Kafka 4.0, also list the URL in the system property
        org.apache.kafka.sasl.oauthbearer.allowed.urls. From 4.1, set
        sasl.oauthbearer.jwt.validator.class to Kafka's BrokerJwtValidator. From 4.4, set
        sasl.oauthbearer.expected.issuer and sasl.oauthbearer.expected.audience.
  signing-keys-ignored:
    title: Kafka release ignores the OAuth signing keys
    message: >-
      {listener.shown_name:Listener|Listeners} {listener.shown_name} {accepts|accept} unsigned
      OAUTHBEARER tokens on Kafka {release} (CVE-2026-33557).
    why: >-
      The default validator of Kafka 4.1.0 and 4.1.1 verifies no signature, even with a JWKS URL.
      Any client can create a token for any user, including a super user.
    fix:
      summary: >-
        Set sasl.oauthbearer.jwt.validator.class to
        org.apache.kafka.common.security.oauthbearer.BrokerJwtValidator
      short: Set `sasl.oauthbearer.jwt.validator.class` to `BrokerJwtValidator`
      effect: rolling-restart
      note:
        - >-
          The validator needs the JWKS URL in the system property
          org.apache.kafka.sasl.oauthbearer.allowed.urls. It rejects tokens whose audience is not
          in sasl.oauthbearer.expected.audience.
        - &in-listener-config
          when: cluster.platform == "strimzi"
          text: Put the sasl.oauthbearer settings in the listener's authentication.listenerConfig.
  signing-keys-missing:
    title: Listener has no keys to verify OAuth tokens
    message: >-
      {listener.shown_name:Listener|Listeners} {listener.shown_name} {has|have} no JWKS URL, so
      Kafka {release} accepts unsigned OAUTHBEARER tokens (CVE-2026-110985).
    why: >-
      Without a JWKS URL, the default validator of this release verifies no signature. Any client
      can create a token for any user, including a super user.
    fix:
      summary: >-
        Set sasl.oauthbearer.jwks.endpoint.url to your identity provider's keys, and
        sasl.oauthbearer.jwt.validator.class to
        org.apache.kafka.common.security.oauthbearer.BrokerJwtValidator
      short: Set `sasl.oauthbearer.jwks.endpoint.url`, and use `BrokerJwtValidator`
      effect: rolling-restart
      note:
        - >-
          Also list the URL in the system property org.apache.kafka.sasl.oauthbearer.allowed.urls.
          The validator rejects unsigned tokens, and tokens whose audience is not in
          sasl.oauthbearer.expected.audience.
        - *in-listener-config
  client-validator:
    title: Listener uses the OAuth validator for clients
    message: >-
      {listener.shown_name:Listener|Listeners} {listener.shown_name} {uses|use} ClientJwtValidator,
      which accepts unsigned OAUTHBEARER tokens.
    why: >-
      ClientJwtValidator only checks the structure of a token. Any client can create a token for any
      user, including a super user.
    fix:
      summary: >-
        Set sasl.oauthbearer.jwt.validator.class to
        org.apache.kafka.common.security.oauthbearer.BrokerJwtValidator
      short: Set `sasl.oauthbearer.jwt.validator.class` to `BrokerJwtValidator`
      effect: rolling-restart
      note:
        - >-
          The validator needs sasl.oauthbearer.jwks.endpoint.url, and that URL in the system
          property org.apache.kafka.sasl.oauthbearer.allowed.urls. From Kafka 4.4, it also needs
          sasl.oauthbearer.expected.issuer and sasl.oauthbearer.expected.audience.
        - *in-listener-config
  settings-missing:
    title: OAuth validator lacks required settings
    impact: broken
    severity: {production: critical, test: critical, development: critical}
    message: >-
      Kafka cannot start on {listener.node.name} because {listener.shown_name:listener|listeners}
      {listener.shown_name} {needs|need} {keys}.
    why: >-
      Kafka's OAuth validator fails to start without a JWKS URL. From Kafka 4.4, it also needs the
      expected issuer and audience, so that tokens for other services are rejected.
    fix:
      summary: Set {keys} to the values of your identity provider
      short: Set `{keys}`
      effect: restart
      note:
        - >-
          Kafka 4.4 also starts if sasl.oauthbearer.allow.unverified.issuer or
          sasl.oauthbearer.allow.unverified.audience waives that check, but then accepts tokens
          with any value of the claim.
        - *in-listener-config
  handler-removed:
    title: OAuth handler class was removed from Kafka
    impact: broken
    severity: {production: critical, test: critical, development: critical}
    message: >-
      Kafka cannot start on {listener.node.name} because the OAuth handler of
      {listener.shown_name:listener|listeners} {listener.shown_name} was removed in Kafka 4.0.
    why: Kafka 4.0 removed the package oauthbearer.secured, and fails to start with its classes.
    fix:
      summary: >-
        Set the listener's oauthbearer.sasl.server.callback.handler.class to
        org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallbackHandler
      short: Remove `.secured` from the class name of the handler
      effect: restart
  jwks-url-not-allowed:
    title: URL of the OAuth signing keys is not allowed
    impact: broken
    severity: {production: critical, test: critical, development: critical}
    message: >-
      The JWKS URL of {listener.shown_name:listener|listeners} {listener.shown_name} on
      {listener.node.name} is not in org.apache.kafka.sasl.oauthbearer.allowed.urls.
    why: >-
      Kafka 4.0 and later fetch signing keys only from allowed URLs. Without the keys, the listener
      cannot verify any token.
    fix:
      summary: >-
        Add -Dorg.apache.kafka.sasl.oauthbearer.allowed.urls to KAFKA_OPTS, with the value of
        sasl.oauthbearer.jwks.endpoint.url
      short: Add `-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=JWKS_URL` to `KAFKA_OPTS`
      effect: restart
ko:
  title: OAuth 토큰을 검증하지 않습니다
  why: Kafka의 기본 OAUTHBEARER 핸들러는 테스트용입니다. 누구나 슈퍼 유저를 포함한 임의 사용자의 서명 없는 토큰을 만들 수 있습니다.
  problems:
    unsigned-tokens:
      title: 리스너가 서명 없는 OAuth 토큰을 받습니다
      message: "{listener.shown_name} 리스너가 서명 없는 OAUTHBEARER 토큰을 받습니다."
      fix:
        summary: >-
          리스너의 oauthbearer.sasl.server.callback.handler.class를 Kafka의
          OAuthBearerValidatorCallbackHandler로,
          sasl.oauthbearer.jwks.endpoint.url을 ID 공급자의 키 주소로 설정합니다
        short: >-
          클라이언트에 서명된 토큰을 발급한 뒤 `OAuthBearerValidatorCallbackHandler`로 토큰을
          검증합니다
        note: >-
          이 핸들러는 Kafka 3.1 이상이 필요하고 서명된 토큰이 없는 클라이언트를 거부하므로 별도 리스너를 거쳐
          옮기십시오. Kafka 4.0부터는 시스템 속성
          org.apache.kafka.sasl.oauthbearer.allowed.urls에도 URL을 적어야 합니다. 4.1부터는
          sasl.oauthbearer.jwt.validator.class를 Kafka의 BrokerJwtValidator로 설정하십시오. 4.4부터는
          sasl.oauthbearer.expected.issuer와 sasl.oauthbearer.expected.audience도 설정하십시오.
    signing-keys-ignored:
      title: 이 Kafka 릴리스는 OAuth 서명 키를 무시합니다
      message: >-
        Kafka {release}에서 {listener.shown_name} 리스너가 서명 없는 OAUTHBEARER 토큰을 받습니다
        (CVE-2026-33557).
      why: >-
        Kafka 4.1.0과 4.1.1의 기본 검증기는 JWKS URL이 있어도 서명을 검증하지 않습니다. 누구나 슈퍼 유저를 포함한
        임의 사용자의 토큰을 만들 수 있습니다.
      fix:
        summary: >-
          sasl.oauthbearer.jwt.validator.class를
          org.apache.kafka.common.security.oauthbearer.BrokerJwtValidator로 설정합니다
        short: "`sasl.oauthbearer.jwt.validator.class`를 `BrokerJwtValidator`로 설정합니다"
        note:
          - >-
            이 검증기를 쓰려면 시스템 속성 org.apache.kafka.sasl.oauthbearer.allowed.urls에
            JWKS URL이 있어야 합니다. audience가 sasl.oauthbearer.expected.audience에
            없는 토큰은 거부됩니다.
          - &ko-in-listener-config sasl.oauthbearer 설정은 리스너의 authentication.listenerConfig에 둡니다.
    signing-keys-missing:
      title: 리스너에 OAuth 토큰을 검증할 키가 없습니다
      message: >-
        {listener.shown_name} 리스너에 JWKS URL이 없어 Kafka {release}에서 서명 없는 OAUTHBEARER 토큰을 받습니다
        (CVE-2026-110985).
      why: >-
        이 릴리스의 기본 검증기는 JWKS URL이 없으면 서명을 검증하지 않습니다. 누구나 슈퍼 유저를 포함한 임의 사용자의
        토큰을 만들 수 있습니다.
      fix:
        summary: >-
          sasl.oauthbearer.jwks.endpoint.url을 ID 공급자의 키 주소로, sasl.oauthbearer.jwt.validator.class를
          org.apache.kafka.common.security.oauthbearer.BrokerJwtValidator로 설정합니다
        short: "`sasl.oauthbearer.jwks.endpoint.url`과 `BrokerJwtValidator`를 설정합니다"
        note:
          - >-
            시스템 속성 org.apache.kafka.sasl.oauthbearer.allowed.urls에도 URL을
            적으십시오. 서명이 없거나 audience가 sasl.oauthbearer.expected.audience에 없는
            토큰은 거부됩니다.
          - *ko-in-listener-config
    client-validator:
      title: 리스너가 클라이언트용 OAuth 검증기를 사용합니다
      message: "{listener.shown_name} 리스너가 서명 없는 OAUTHBEARER 토큰을 받는 ClientJwtValidator를 사용합니다."
      why: >-
        ClientJwtValidator는 토큰의 구조만 확인합니다. 누구나 슈퍼 유저를 포함한 임의 사용자의 토큰을 만들 수
        있습니다.
      fix:
        summary: >-
          sasl.oauthbearer.jwt.validator.class를
          org.apache.kafka.common.security.oauthbearer.BrokerJwtValidator로 설정합니다
        short: "`sasl.oauthbearer.jwt.validator.class`를 `BrokerJwtValidator`로 설정합니다"
        note:
          - >-
            이 검증기를 쓰려면 sasl.oauthbearer.jwks.endpoint.url을 설정하고 시스템 속성
            org.apache.kafka.sasl.oauthbearer.allowed.urls에도 그 URL을 적어야 합니다.
            Kafka 4.4부터는 sasl.oauthbearer.expected.issuer와
            sasl.oauthbearer.expected.audience도 필요합니다.
          - *ko-in-listener-config
    settings-missing:
      title: OAuth 검증기에 필수 설정이 없습니다
      message: "{listener.shown_name} 리스너에 {keys} 설정이 없어 {listener.node.name}에서 Kafka가 시작되지 않습니다."
      why: >-
        Kafka의 OAuth 검증기는 JWKS URL이 없으면 시작되지 않습니다. Kafka 4.4부터는 다른 서비스용 토큰을 거부하기
        위해 기대하는 issuer와 audience도 필요합니다.
      fix:
        summary: "{keys} 설정에 ID 공급자의 값을 지정합니다"
        short: "`{keys}` 설정을 추가합니다"
        note:
          - >-
            Kafka 4.4는 sasl.oauthbearer.allow.unverified.issuer나
            sasl.oauthbearer.allow.unverified.audience로 해당 검사를 생략해도 시작되지만, 그러면
            그 클레임의 값과 상관없이 토큰을 받습니다.
          - *ko-in-listener-config
    handler-removed:
      title: Kafka에서 제거된 OAuth 핸들러 클래스입니다
      message: >-
        {listener.shown_name} 리스너의 OAuth 핸들러가 Kafka 4.0에서 제거되어 {listener.node.name}에서 Kafka가
        시작되지 않습니다.
      why: Kafka 4.0은 oauthbearer.secured 패키지를 제거했으며, 그 클래스를 지정하면 시작되지 않습니다.
      fix:
        summary: >-
          리스너의 oauthbearer.sasl.server.callback.handler.class를
          org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallbackHandler로 설정합니다
        short: 핸들러의 클래스 이름에서 `.secured`를 제거합니다
    jwks-url-not-allowed:
      title: OAuth 서명 키의 URL이 허용되지 않았습니다
      message: >-
        {listener.node.name}의 {listener.shown_name} 리스너가 쓰는 JWKS URL이
        org.apache.kafka.sasl.oauthbearer.allowed.urls에 없습니다.
      why: Kafka 4.0부터는 허용된 URL에서만 서명 키를 가져옵니다. 키가 없으면 리스너가 토큰을 검증할 수 없습니다.
      fix:
        summary: >-
          KAFKA_OPTS에 -Dorg.apache.kafka.sasl.oauthbearer.allowed.urls를 추가하고
          sasl.oauthbearer.jwks.endpoint.url의 값을 지정합니다
        short: >-
          `KAFKA_OPTS`에 `-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=JWKS_URL` 옵션을
          추가합니다
examples:
  - bad: server.properties
    name: Kafka accepts unsigned tokens by default
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=SASL_SSL://:9092
      security.inter.broker.protocol=SASL_SSL
      # finding: unsigned-tokens
      sasl.enabled.mechanisms=OAUTHBEARER
  - bad: server.properties
    name: the handler for tests, set explicitly
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=SASL_SSL://:9092
      security.inter.broker.protocol=SASL_SSL
      sasl.enabled.mechanisms=OAUTHBEARER
      # finding: unsigned-tokens
      listener.name.sasl_ssl.oauthbearer.sasl.server.callback.handler.class=org.apache.kafka.common.security.oauthbearer.internals.unsecured.OAuthBearerUnsecuredValidatorCallbackHandler
  - bad: compose
    name: a handler without the mechanism in its key is ignored
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: CLIENTS://kafka:9092
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CLIENTS:SASL_SSL
            KAFKA_INTER_BROKER_LISTENER_NAME: CLIENTS
            # finding: unsigned-tokens
            KAFKA_SASL_ENABLED_MECHANISMS: OAUTHBEARER
            KAFKA_SASL_SERVER_CALLBACK_HANDLER_CLASS: org.apache.kafka.common.security.oauthbearer.secured.OAuthBearerValidatorCallbackHandler
  - bad: compose
    name: Kafka 4 fetches keys only from allowed URLs
    text: |
      services:
        kafka:
          image: apache/kafka:4.3.2
          environment:
            KAFKA_NODE_ID: 1
            KAFKA_PROCESS_ROLES: broker
            KAFKA_LISTENERS: OUT://:9092
            KAFKA_ADVERTISED_LISTENERS: OUT://kafka:9092
            KAFKA_INTER_BROKER_LISTENER_NAME: OUT
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: OUT:SASL_SSL,CONTROLLER:SSL
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_CONTROLLER_QUORUM_VOTERS: 2@c2:9093
            KAFKA_SASL_ENABLED_MECHANISMS: OAUTHBEARER
            KAFKA_LISTENER_NAME_OUT_OAUTHBEARER_SASL_SERVER_CALLBACK_HANDLER_CLASS: org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallbackHandler
            # finding: jwks-url-not-allowed
            KAFKA_SASL_OAUTHBEARER_JWKS_ENDPOINT_URL: https://idp.example.com/jwks
  - bad: server.properties
    name: the default validator of Kafka 4.1.1 ignores the keys
    kafka-version: "4.1.1"
    text: |
      process.roles=broker
      node.id=10
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      controller.listener.names=CONTROLLER
      listeners=SASL_SSL://:9092
      listener.security.protocol.map=SASL_SSL:SASL_SSL,CONTROLLER:SSL
      security.inter.broker.protocol=SASL_SSL
      sasl.enabled.mechanisms=OAUTHBEARER
      sasl.oauthbearer.jwks.endpoint.url=https://idp.example.com/jwks
      # finding: signing-keys-ignored
      listener.name.sasl_ssl.oauthbearer.sasl.server.callback.handler.class=org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallbackHandler
  - bad: server.properties
    name: Kafka 4.2.1 starts without keys
    kafka-version: "4.2.1"
    text: |
      process.roles=broker
      node.id=10
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      controller.listener.names=CONTROLLER
      listeners=SASL_SSL://:9092
      listener.security.protocol.map=SASL_SSL:SASL_SSL,CONTROLLER:SSL
      security.inter.broker.protocol=SASL_SSL
      sasl.enabled.mechanisms=OAUTHBEARER
      # finding: signing-keys-missing
      listener.name.sasl_ssl.oauthbearer.sasl.server.callback.handler.class=org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallbackHandler
  - bad: server.properties
    name: the validator for clients
    kafka-version: "4.4"
    text: |
      process.roles=broker
      node.id=10
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      controller.listener.names=CONTROLLER
      listeners=SASL_SSL://:9092
      listener.security.protocol.map=SASL_SSL:SASL_SSL,CONTROLLER:SSL
      security.inter.broker.protocol=SASL_SSL
      sasl.enabled.mechanisms=OAUTHBEARER
      listener.name.sasl_ssl.oauthbearer.sasl.server.callback.handler.class=org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallbackHandler
      # finding: client-validator
      sasl.oauthbearer.jwt.validator.class=org.apache.kafka.common.security.oauthbearer.ClientJwtValidator
  - bad: server.properties
    name: Kafka 4.4 needs the expected issuer and audience
    kafka-version: "4.4"
    text: |
      process.roles=broker
      node.id=10
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      controller.listener.names=CONTROLLER
      listeners=SASL_SSL://:9092
      listener.security.protocol.map=SASL_SSL:SASL_SSL,CONTROLLER:SSL
      security.inter.broker.protocol=SASL_SSL
      sasl.enabled.mechanisms=OAUTHBEARER
      sasl.oauthbearer.jwks.endpoint.url=https://idp.example.com/jwks
      # finding: settings-missing
      listener.name.sasl_ssl.oauthbearer.sasl.server.callback.handler.class=org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallbackHandler
  - bad: server.properties
    name: the handler's class name of Kafka 3.1
    kafka-version: "4.0"
    text: |
      process.roles=broker
      node.id=10
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      controller.listener.names=CONTROLLER
      listeners=SASL_SSL://:9092
      listener.security.protocol.map=SASL_SSL:SASL_SSL,CONTROLLER:SSL
      security.inter.broker.protocol=SASL_SSL
      sasl.enabled.mechanisms=OAUTHBEARER
      sasl.oauthbearer.jwks.endpoint.url=https://idp.example.com/jwks
      # finding: handler-removed
      listener.name.sasl_ssl.oauthbearer.sasl.server.callback.handler.class=org.apache.kafka.common.security.oauthbearer.secured.OAuthBearerValidatorCallbackHandler
  - good: compose
    text: |
      services:
        kafka:
          image: apache/kafka:4.3.2
          environment:
            KAFKA_NODE_ID: 1
            KAFKA_PROCESS_ROLES: broker
            KAFKA_LISTENERS: OUT://:9092
            KAFKA_ADVERTISED_LISTENERS: OUT://kafka:9092
            KAFKA_INTER_BROKER_LISTENER_NAME: OUT
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: OUT:SASL_SSL,CONTROLLER:SSL
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_CONTROLLER_QUORUM_VOTERS: 2@c2:9093
            KAFKA_SASL_ENABLED_MECHANISMS: OAUTHBEARER
            KAFKA_LISTENER_NAME_OUT_OAUTHBEARER_SASL_SERVER_CALLBACK_HANDLER_CLASS: org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallbackHandler
            KAFKA_SASL_OAUTHBEARER_JWKS_ENDPOINT_URL: https://idp.example.com/jwks
            KAFKA_OPTS: -Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=https://idp.example.com/jwks
            KAFKA_SASL_MECHANISM_INTER_BROKER_PROTOCOL: OAUTHBEARER
            KAFKA_LISTENER_NAME_OUT_OAUTHBEARER_SASL_JAAS_CONFIG: ${OAUTH_JAAS_CONFIG}
  - good: server.properties
    name: a third-party handler
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=SASL_SSL://:9092
      security.inter.broker.protocol=SASL_SSL
      sasl.enabled.mechanisms=OAUTHBEARER
      listener.name.sasl_ssl.oauthbearer.sasl.server.callback.handler.class=io.strimzi.kafka.oauth.server.JaasServerOauthValidatorCallbackHandler
      sasl.mechanism.inter.broker.protocol=OAUTHBEARER
  - good: server.properties
    name: the mechanism is enabled, but no listener uses SASL
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=SSL://:9092
      security.inter.broker.protocol=SSL
      sasl.enabled.mechanisms=OAUTHBEARER
      ssl.client.auth=required
  - undecided: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=SASL_SSL://:9092
      security.inter.broker.protocol=SASL_SSL
      sasl.enabled.mechanisms=OAUTHBEARER
      listener.name.sasl_ssl.oauthbearer.sasl.server.callback.handler.class=${HANDLER}
  - undecided: server.properties
    name: only some patch releases of Kafka 4.1 verify signatures
    kafka-version: "4.1"
    text: |
      process.roles=broker
      node.id=10
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      controller.listener.names=CONTROLLER
      listeners=SASL_SSL://:9092
      listener.security.protocol.map=SASL_SSL:SASL_SSL,CONTROLLER:SSL
      security.inter.broker.protocol=SASL_SSL
      sasl.enabled.mechanisms=OAUTHBEARER
      sasl.oauthbearer.jwks.endpoint.url=https://idp.example.com/jwks
      listener.name.sasl_ssl.oauthbearer.sasl.server.callback.handler.class=org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallbackHandler
