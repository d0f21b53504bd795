id: tls-material-missing
title: TLS listener has unusable stores or settings
impact: broken
severity: {production: critical, test: critical, development: medium}
about-files: true
for: listener
when: listener.uses_tls
check: encryption.tls.tls_stores
yields-to: [image-refuses-to-start]
guide: "6"
references:
  - https://kafka.apache.org/documentation/#brokerconfigs_ssl.keystore.location
  - https://cwiki.apache.org/confluence/display/KAFKA/KIP-651+-+Support+PEM+format+for+SSL+certificates+and+private+key
peers: [conduktor/ENC-007]
why: Without usable stores, the node fails to start or every TLS handshake on the listener fails.
problems:
  keystore-missing:
    title: TLS listener has no keystore
    message: >-
      No keystore (ssl.keystore.location) is configured for TLS {listener.name:listener|listeners}
      {listener.name} on {listener.node.name}.
    fix: &keystore
      summary: >-
        Set ssl.keystore.location and ssl.keystore.password for a keystore with the node's private
        key and certificate
      short: Set `ssl.keystore.location` and `ssl.keystore.password`
      effect: restart
  keystore-not-mounted:
    title: Keystore is not mounted
    message: >-
      No volume provides the keystore {path} for {listener.name:listener|listeners} {listener.name}
      on {listener.node.name}.
    fix:
      summary: Mount the keystore at `{path}`
      effect: restart
  keystore-password-missing:
    title: Keystore has no password
    message: >-
      ssl.keystore.password is not set for {listener.name:listener|listeners} {listener.name} on
      {listener.node.name}.
    fix:
      summary: Set `ssl.keystore.password` from a secret
      effect: restart
  store-type-wrong:
    title: Store type does not match the file
    message: >-
      {file} is a {actual} file, but {item}.type of {listener.name:listener|listeners}
      {listener.name} on {listener.node.name} is {configured}.
    fix:
      summary: Set `{item}.type` to `{actual}`
      effect: restart
      note:
        - when: actual == "PEM"
          text: A PEM store must have no {item}.password.
  pem-with-password:
    title: PEM store has a password
    message: >-
      {item}.password is set for the PEM store of {listener.name:listener|listeners} {listener.name}
      on {listener.node.name}.
    fix:
      summary:
        - when: is_set_by_image
          text: >-
            Convert the store to PKCS12, or rename each listener whose name ends in `SSL` and set
            the stores with `KAFKA_SSL_*STORE_LOCATION`
        - Remove `{item}.password`, or convert the store to PKCS12
      effect: restart
  truststore-ignored:
    title: Image ignores the truststore
    severity: {production: medium, test: medium, development: medium}
    message: >-
      The image of {listener.node.name} ignores KAFKA_SSL_TRUSTSTORE_FILENAME unless
      KAFKA_SSL_CLIENT_AUTH is "requested" or "required".
    why: &public-only >-
      Without a truststore, Java trusts only public CAs and rejects certificates from a private CA.
    fix:
      summary: >-
        Set KAFKA_SSL_TRUSTSTORE_LOCATION and KAFKA_SSL_TRUSTSTORE_PASSWORD, or set
        KAFKA_SSL_CLIENT_AUTH to requested
      short: Set `KAFKA_SSL_TRUSTSTORE_LOCATION` and `KAFKA_SSL_TRUSTSTORE_PASSWORD`
      effect: restart
  truststore-missing:
    title: Listener requires certificates but has no truststore
    impact: outage
    severity: {production: medium, test: medium, development: low}
    message: >-
      Client certificates are required on {listener.name:listener|listeners} {listener.name} on
      {listener.node.name}, but ssl.truststore.location is not set.
    why: *public-only
    fix:
      summary: Set `ssl.truststore.location` to a truststore with the CA of the clients
      effect: restart
  key-usage-missing:
    title: Certificate lacks a required key usage
    message: >-
      The certificate for {listener.name:listener|listeners} {listener.name} on {listener.node.name}
      lacks the extended key usage {item}.
    why: >-
      Java rejects a certificate that is used for another purpose. With mutual TLS, nodes also present
      their certificate to each other as clients.
    fix: Issue the certificate again with the extended key usages `serverAuth` and `clientAuth`.
  value-quoted:
    title: Quotes are part of a TLS setting
    message: "{item} on {listener.node.name} has quotes, which are part of its value."
    why: &rejected Java rejects the value, so the node fails to start or its TLS handshakes fail.
    fix:
      summary: Remove the quotes from the value of `{item}`
      short:
        - when: item.endsWith("identification.algorithm")
          text: >-
            Write `https` without quotes. An empty value turns off the verification of host names
        - text: Remove the quotes from the value of `{item}`
      effect: restart
  value-commented:
    title: Comment is part of a TLS setting
    message: "{item} on {listener.node.name} has a comment, which is part of its value."
    why: *rejected
    fix:
      summary: Move the comment after `{item}` to its own line
      effect: restart
  name-misspelt:
    title: Java does not know a name in a TLS setting
    message: "{item} on {listener.node.name} has a name that Java does not know."
    why: *rejected
    fix:
      summary: Use Java's spelling, as in `{example}`
      effect: restart
  path-instead-of-pem:
    title: Setting needs PEM text instead of a path
    message: "{item} on {listener.node.name} is a path, but Kafka expects the PEM text itself."
    fix:
      summary: >-
        Use `ssl.keystore.location` (one file with key and chain) or `ssl.truststore.location`
        instead
      effect: restart
ko:
  title: TLS 리스너의 스토어나 설정을 사용할 수 없습니다
  why: 사용할 수 있는 스토어가 없으면 노드가 시작되지 않거나 리스너의 모든 TLS 핸드셰이크가 실패합니다.
  problems:
    keystore-missing:
      title: TLS 리스너에 키스토어가 없습니다
      message: >-
        {listener.node.name}의 {listener.name} 리스너에
        키스토어(ssl.keystore.location)가 없습니다.
      fix: &ko-keystore
        summary: >-
          노드의 개인 키와 인증서가 든 키스토어를 ssl.keystore.location과
          ssl.keystore.password에 설정합니다
        short: "`ssl.keystore.location`과 `ssl.keystore.password`를 설정합니다"
    keystore-not-mounted:
      title: 키스토어가 마운트되지 않았습니다
      message: "{listener.node.name}의 {listener.name} 리스너의 키스토어({path})를 제공하는 볼륨이 없습니다."
      fix:
        summary: 키스토어를 `{path}` 경로에 마운트합니다
    keystore-password-missing:
      title: 키스토어 비밀번호가 없습니다
      message: "{listener.node.name}의 {listener.name} 리스너에 ssl.keystore.password가 없습니다."
      fix:
        summary: "`ssl.keystore.password`를 시크릿에서 가져와 설정합니다"
    store-type-wrong:
      title: 스토어 유형이 파일과 다릅니다
      message: >-
        {file} 파일은 {actual} 형식이지만 {listener.node.name}의 {listener.name} 리스너의
        {item}.type은 {configured}입니다.
      fix:
        summary: "`{item}.type={actual}` 설정을 사용합니다"
        note:
          - PEM 스토어에는 {item}.password가 없어야 합니다.
    pem-with-password:
      title: PEM 스토어에 비밀번호가 설정되어 있습니다
      message: >-
        {listener.node.name}의 {listener.name} 리스너의 PEM 스토어에 {item}.password가
        설정되어 있습니다.
      fix:
        summary:
          - >-
            스토어를 PKCS12로 변환하거나, 이름이 `SSL`로 끝나는 리스너의 이름을 바꾸고
            `KAFKA_SSL_*STORE_LOCATION`으로 스토어를 지정합니다
          - "`{item}.password`를 제거하거나 스토어를 PKCS12로 변환합니다"
    truststore-ignored:
      title: 이미지가 트러스트스토어를 무시합니다
      message: >-
        {listener.node.name}의 이미지는 KAFKA_SSL_CLIENT_AUTH가 "requested"나
        "required"가 아니면 KAFKA_SSL_TRUSTSTORE_FILENAME을 무시합니다.
      why: &ko-public-only 트러스트스토어가 없으면 Java는 공인 CA만 신뢰하고 사설 CA의 인증서를 거부합니다.
      fix:
        summary: >-
          KAFKA_SSL_TRUSTSTORE_LOCATION과 KAFKA_SSL_TRUSTSTORE_PASSWORD를
          설정하거나 KAFKA_SSL_CLIENT_AUTH를 requested로 설정합니다
        short: "`KAFKA_SSL_TRUSTSTORE_LOCATION`과 `KAFKA_SSL_TRUSTSTORE_PASSWORD`를 설정합니다"
    truststore-missing:
      title: 리스너가 인증서를 요구하지만 트러스트스토어가 없습니다
      message: >-
        {listener.node.name}의 {listener.name} 리스너가 클라이언트 인증서를 요구하지만
        ssl.truststore.location이 없습니다.
      why: *ko-public-only
      fix:
        summary: 클라이언트의 CA가 든 트러스트스토어를 `ssl.truststore.location`에 설정합니다
    key-usage-missing:
      title: 인증서에 필요한 키 용도가 없습니다
      message: "{listener.node.name}의 {listener.name} 리스너 인증서에 확장 키 용도({item})가 없습니다."
      why: Java는 용도가 다른 인증서를 거부합니다. 상호 TLS에서는 노드끼리도 클라이언트로서 인증서를 제시합니다.
      fix: 확장 키 용도에 `serverAuth`와 `clientAuth`를 넣어 인증서를 다시 발급합니다.
    value-quoted:
      title: 따옴표가 TLS 설정 값에 포함됩니다
      message: "{listener.node.name}의 {item} 설정에서 따옴표가 값에 포함됩니다."
      why: &ko-rejected Java가 이 값을 거부하므로 노드가 시작되지 않거나 TLS 핸드셰이크가 실패합니다.
      fix:
        summary: "`{item}` 값에서 따옴표를 제거합니다"
        short:
          - 따옴표 없이 `https`로 적습니다. 빈 값은 호스트 이름 검증을 끕니다
          - "`{item}` 값에서 따옴표를 제거합니다"
    value-commented:
      title: 주석이 TLS 설정 값에 포함됩니다
      message: "{listener.node.name}의 {item} 설정에서 주석이 값에 포함됩니다."
      why: *ko-rejected
      fix: "`{item}` 뒤의 주석을 별도의 줄로 옮깁니다"
    name-misspelt:
      title: TLS 설정에 Java가 모르는 이름이 있습니다
      message: "{listener.node.name}의 {item} 설정에 Java가 모르는 이름이 있습니다."
      why: *ko-rejected
      fix: "`{example}`처럼 Java의 표기를 사용합니다"
    path-instead-of-pem:
      title: 경로가 아닌 PEM 텍스트가 필요한 설정입니다
      message: "{listener.node.name}의 {item} 값은 경로이지만 Kafka에는 PEM 텍스트 자체가 필요합니다."
      fix: >-
        대신 `ssl.keystore.location`(키와 체인을 합친 파일)이나 `ssl.truststore.location`을
        사용합니다
examples:
  - bad: server.properties
    name: certificates in PEM, which is not the default
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=SSL://:9093
      security.inter.broker.protocol=SSL
      # finding: store-type-wrong
      ssl.keystore.location=/etc/kafka/kafka.pem
      # finding: store-type-wrong
      ssl.truststore.location=/etc/kafka/ca.pem
  - bad: server.properties
    name: a keystore without its password
    by-hand: the password is a secret
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=SSL://:9093
      security.inter.broker.protocol=SSL
      # finding: keystore-password-missing
      ssl.keystore.location=/etc/kafka/kafka.jks
      ssl.truststore.location=/etc/kafka/trusted.jks
      ssl.truststore.password=${file:/run/secrets/kafka:truststore}
  - bad: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      # finding: keystore-missing
      listeners=SASL_SSL://:9093
      security.inter.broker.protocol=SASL_SSL
  - bad: compose
    name: the keystore is set for another listener
    text: |
      services:
        kafka:
          image: apache/kafka:4.1.0
          volumes: ["./secrets:/etc/kafka/secrets"]
          environment:
            KAFKA_NODE_ID: 1
            KAFKA_PROCESS_ROLES: broker
            KAFKA_LISTENERS: IN://:9092,OUT://:9093
            KAFKA_ADVERTISED_LISTENERS: IN://kafka:9092,OUT://kafka.example.com:9093
            KAFKA_INTER_BROKER_LISTENER_NAME: IN
            KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
            # finding: keystore-missing
            KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: IN:SSL,OUT:SSL,CONTROLLER:SSL
            KAFKA_CONTROLLER_QUORUM_VOTERS: 2@c2:9093
            KAFKA_LISTENER_NAME_IN_SSL_KEYSTORE_LOCATION: /etc/kafka/secrets/kafka.p12
            KAFKA_LISTENER_NAME_IN_SSL_KEYSTORE_PASSWORD: ${PASSWORD}
  - bad: compose
    name: no volume provides the keystore
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          volumes: ["data:/var/lib/kafka/data"]
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: SSL://kafka:9093
            KAFKA_SECURITY_INTER_BROKER_PROTOCOL: SSL
            # finding: keystore-not-mounted
            KAFKA_SSL_KEYSTORE_FILENAME: kafka.p12
            KAFKA_SSL_KEYSTORE_CREDENTIALS: keystore_creds
            KAFKA_SSL_KEY_CREDENTIALS: key_creds
      volumes:
        data:
  - bad: compose
    name: a truststore that the image does not read
    by-hand: certificates of clients may be wanted or not
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.0
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: SSL://kafka:9093
            KAFKA_SECURITY_INTER_BROKER_PROTOCOL: SSL
            KAFKA_SSL_KEYSTORE_FILENAME: kafka.jks
            KAFKA_SSL_KEYSTORE_CREDENTIALS: credentials
            KAFKA_SSL_KEY_CREDENTIALS: credentials
            # finding: truststore-ignored
            KAFKA_SSL_TRUSTSTORE_FILENAME: trusted.jks
            KAFKA_SSL_TRUSTSTORE_CREDENTIALS: credentials
          volumes: ["./secrets:/etc/kafka/secrets"]
  - bad: compose
    name: client certificates are required, but there is no truststore
    text: |
      services:
        kafka:
          image: wurstmeister/kafka:2.13-2.8.1
          volumes: ["./pki:/pki"]
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_LISTENERS: SSL://:9093
            KAFKA_SECURITY_INTER_BROKER_PROTOCOL: SSL
            KAFKA_SSL_KEYSTORE_LOCATION: /pki/kafka.p12
            KAFKA_SSL_KEYSTORE_PASSWORD: ${PASSWORD}
            # finding: truststore-missing
            KAFKA_SSL_CLIENT_AUTH: required
  - good: server.properties
    name: passwords are added where the file is installed
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=SSL://:9093
      security.inter.broker.protocol=SSL
      ssl.keystore.location=/etc/kafka/kafka.jks
      ssl.truststore.location=/etc/kafka/trusted.jks
  - good: compose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          volumes: ["./secrets:/etc/kafka/secrets:ro"]
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: SSL://kafka:9093
            KAFKA_SECURITY_INTER_BROKER_PROTOCOL: SSL
            KAFKA_SSL_KEYSTORE_FILENAME: kafka.p12
            KAFKA_SSL_KEYSTORE_CREDENTIALS: keystore_creds
            KAFKA_SSL_KEY_CREDENTIALS: key_creds
  - good: compose
    name: the bitnami/kafka image has a default keystore path
    text: |
      services:
        kafka:
          image: bitnamilegacy/kafka:3.9.0
          volumes: ["./kafka.keystore.jks:/opt/bitnami/kafka/config/certs/kafka.keystore.jks:ro"]
          environment:
            KAFKA_CFG_NODE_ID: 0
            KAFKA_CERTIFICATE_PASSWORD: ${PASSWORD}
            KAFKA_CFG_PROCESS_ROLES: broker
            KAFKA_CFG_CONTROLLER_QUORUM_VOTERS: 1@controller:9093
            KAFKA_CFG_LISTENERS: SSL://:9092
            KAFKA_CFG_SECURITY_INTER_BROKER_PROTOCOL: SSL
            KAFKA_CFG_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP: SSL:SSL,CONTROLLER:SSL
  - good: compose
    name: a command in a variable may download the keystore
    text: |
      services:
        kafka:
          image: wurstmeister/kafka:2.13-2.8.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_LISTENERS: SSL://:9093
            KAFKA_SECURITY_INTER_BROKER_PROTOCOL: SSL
            KAFKA_SSL_KEYSTORE_LOCATION: /tmp/kafka.p12
            KAFKA_SSL_KEYSTORE_PASSWORD: ${PASSWORD}
            RACK_COMMAND: curl -sf https://pki.example.com/kafka.p12 -o /tmp/kafka.p12
  - good: server.properties
    name: the certificate is in the configuration (PEM)
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=SSL://:9093
      ssl.keystore.type=PEM
      ssl.keystore.key=${file:/etc/kafka/tls.properties:key}
      ssl.keystore.certificate.chain=${file:/etc/kafka/tls.properties:chain}
  - good: server.properties
    name: a custom SSL engine
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=SSL://:9093
      ssl.engine.factory.class=com.example.SpiffeSslEngineFactory
  - good: server.properties
    name: one-way TLS needs no truststore
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=SSL://:9093
      ssl.keystore.location=/etc/kafka/kafka.p12
      ssl.keystore.password=${file:/run/secrets/kafka:keystore}
  - undecided: server.properties
    name: the listeners are not known
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=CLIENTS://:9093
      listener.security.protocol.map=CLIENTS:${PROTOCOL}
  - bad: server.properties
    name: a password for a PEM keystore
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=SSL://:9093
      security.inter.broker.protocol=SSL
      ssl.keystore.type=PEM
      ssl.keystore.location=/etc/kafka/kafka.pem
      # finding: pem-with-password
      ssl.keystore.password=Yz3d8fKq
  - bad: server.properties
    name: a server certificate is used for mutual TLS between brokers
    files:
      server.properties: |
        broker.id=1
        zookeeper.connect=zk1:2181
        listeners=SSL://:9093
        security.inter.broker.protocol=SSL
        ssl.client.auth=required
        ssl.truststore.location=/etc/kafka/ca.jks
        ssl.keystore.type=PEM
        # finding: key-usage-missing
        ssl.keystore.location=/etc/kafka/broker.pem
      broker.pem: |
        -----BEGIN CERTIFICATE-----
        MIIBizCCATKgAwIBAgIUIdlUl2LVn59c7wExITLMmChFhO4wCgYIKoZIzj0EAwIw
        EDEOMAwGA1UEAwwFa2Fma2EwIBcNMjYxMjI3MDczOTEwWhgPMjEyNjEyMDMwNzM5
        MTBaMBAxDjAMBgNVBAMMBWthZmthMFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAE
        VH+KhovXVTZqFs2OGFgKWAmISCPG0x3Vmu3LI2yeYQLEhSV9RL6GsRB2O32c7GFl
        IA4cv8qxXKYdHQEgjBs0WqNoMGYwHQYDVR0OBBYEFIE5suEesAw8LgdQHpVCu3fd
        PDcxMB8GA1UdIwQYMBaAFIE5suEesAw8LgdQHpVCu3fdPDcxMA8GA1UdEwEB/wQF
        MAMBAf8wEwYDVR0lBAwwCgYIKwYBBQUHAwEwCgYIKoZIzj0EAwIDRwAwRAIgRMMH
        GPIMP5gS5k5+vrN8fz2hgN/lxFIZ4GOYhSMjz4gCIHT/eviktZr23NfLcXqWW9Pl
        Ar537mPL2lfvJlBPDFtv
        -----END CERTIFICATE-----
  - bad: server.properties
    name: values that Java rejects
    text: |
      broker.id=0
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=SSL://:9093
      security.inter.broker.protocol=SSL
      ssl.keystore.type=PEM
      # finding: value-commented
      ssl.keystore.location=/etc/kafka/kafka.pem # key and chain
      ssl.truststore.type=PEM
      # finding: path-instead-of-pem
      ssl.truststore.certificates=/etc/kafka/ca.pem
      # finding: name-misspelt
      ssl.enabled.protocols=TLS1.3
      # finding: value-quoted
      ssl.endpoint.identification.algorithm=""
