id: certificate-file-expiring
title: Certificate file has expired or expires soon
impact: outage
severity: {production: medium, test: low, development: off}
escalate:
  - when: certificate.days_left < 0
    severity: {production: high, test: medium, development: medium}
    impact: broken
  - when: certificate.days_left < 14
    severity: {test: medium, development: low}
for: certificate
require: certificate.days_left >= 30
message: >-
  The certificate in {certificate.name} of {certificate.node.name} expired or will expire on
  {certificate.last_day}.
guide: "6"
references:
  - https://kafka.apache.org/documentation/#security_ssl
why: >-
  After a certificate or its CA expires, every new TLS connection fails. Clients cannot reconnect,
  and replication stops.
fix:
  summary: Issue a new certificate
  note: >-
    If it is a CA, make all nodes and clients trust both the old and the new one until every
    certificate is replaced.
ko:
  title: 인증서 파일이 만료되었거나 곧 만료됩니다
  message: >-
    {certificate.node.name}의 {certificate.name}에 있는 인증서의 만료일은
    {certificate.last_day}입니다.
  why: 인증서나 CA가 만료되면 새 TLS 연결이 모두 실패합니다. 클라이언트가 다시 연결할 수 없고 복제가 멈춥니다.
  fix:
    summary: 새 인증서를 발급합니다
    note: CA 인증서라면 모든 인증서를 교체할 때까지 모든 노드와 클라이언트가 기존 CA와 새 CA를 함께 신뢰하게 합니다.
examples:
  - bad: server.properties
    name: the authority that all nodes trust
    files:
      server.properties: |
        process.roles=broker
        node.id=1
        controller.quorum.voters=9@c:9093
        controller.listener.names=CONTROLLER
        ssl.truststore.type=PEM
        # finding:
        ssl.truststore.location=/etc/kafka/ca.pem
      ca.pem: |
        -----BEGIN CERTIFICATE-----
        MIIBBTCBraADAgECAgEHMAoGCCqGSM49BAMCMA0xCzAJBgNVBAMMAmNhMB4XDTI0
        MDEwMTAwMDAwMFoXDTI1MDEwMTAwMDAwMFowDTELMAkGA1UEAwwCY2EwWTATBgcq
        hkjOPQIBBggqhkjOPQMBBwNCAATTwe+M4FLpjOpEWP5oayAHdZN24ElosZIlVWuN
        e82ThaBehqTBgEemyDPJRu4dMfo1iYDyzCS0LKUOdkHYkSLQMAoGCCqGSM49BAMC
        A0cAMEQCIEcPdEMtyW3nPRE+Kv+Hd+7gamJDaB2RrWYgxlB6lmTTAiBNI/e37nyh
        1eiIPitHP+pviGJIObAMaRgGwGpioIhLtQ==
        -----END CERTIFICATE-----
  - bad: compose
    files:
      compose.yml: |
        services:
          kafka:
            image: confluentinc/cp-kafka:7.9.0
            environment:
              KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
              KAFKA_ADVERTISED_LISTENERS: SSL://kafka:9092
              KAFKA_SSL_TRUSTSTORE_TYPE: PEM
              # finding:
              KAFKA_SSL_TRUSTSTORE_LOCATION: /certs/ca.pem
            volumes: ["./ca.pem:/certs/ca.pem"]
      ca.pem: |
        -----BEGIN CERTIFICATE-----
        MIIBBTCBraADAgECAgEHMAoGCCqGSM49BAMCMA0xCzAJBgNVBAMMAmNhMB4XDTI0
        MDEwMTAwMDAwMFoXDTI1MDEwMTAwMDAwMFowDTELMAkGA1UEAwwCY2EwWTATBgcq
        hkjOPQIBBggqhkjOPQMBBwNCAATTwe+M4FLpjOpEWP5oayAHdZN24ElosZIlVWuN
        e82ThaBehqTBgEemyDPJRu4dMfo1iYDyzCS0LKUOdkHYkSLQMAoGCCqGSM49BAMC
        A0cAMEQCIEcPdEMtyW3nPRE+Kv+Hd+7gamJDaB2RrWYgxlB6lmTTAiBNI/e37nyh
        1eiIPitHP+pviGJIObAMaRgGwGpioIhLtQ==
        -----END CERTIFICATE-----
  - good: server.properties
    name: an expired authority beside a new one, while certificates are replaced
    files:
      server.properties: |
        process.roles=broker
        node.id=1
        controller.quorum.voters=9@c:9093
        controller.listener.names=CONTROLLER
        listeners=SSL://:9093
        security.inter.broker.protocol=SSL
        ssl.client.auth=required
        listener.security.protocol.map=SSL:SSL,CONTROLLER:SSL
        ssl.keystore.location=/etc/kafka/kafka.p12
        ssl.truststore.type=PEM
        ssl.truststore.location=ca.pem
      ca.pem: |
        -----BEGIN CERTIFICATE-----
        MIIBBTCBraADAgECAgEHMAoGCCqGSM49BAMCMA0xCzAJBgNVBAMMAmNhMB4XDTI0
        MDEwMTAwMDAwMFoXDTI1MDEwMTAwMDAwMFowDTELMAkGA1UEAwwCY2EwWTATBgcq
        hkjOPQIBBggqhkjOPQMBBwNCAATTwe+M4FLpjOpEWP5oayAHdZN24ElosZIlVWuN
        e82ThaBehqTBgEemyDPJRu4dMfo1iYDyzCS0LKUOdkHYkSLQMAoGCCqGSM49BAMC
        A0cAMEQCIEcPdEMtyW3nPRE+Kv+Hd+7gamJDaB2RrWYgxlB6lmTTAiBNI/e37nyh
        1eiIPitHP+pviGJIObAMaRgGwGpioIhLtQ==
        -----END CERTIFICATE-----
        -----BEGIN CERTIFICATE-----
        MIIBBzCBr6ADAgECAgEHMAoGCCqGSM49BAMCMA0xCzAJBgNVBAMMAmNhMCAXDTI0
        MDEwMTAwMDAwMFoYDzIxMjQwMTAxMDAwMDAwWjANMQswCQYDVQQDDAJjYTBZMBMG
        ByqGSM49AgEGCCqGSM49AwEHA0IABBjsxusLSYp1MjhNpmBxTwZzIERuTGTWnlpv
        DJPZ/TGPbr3CdKOr9Aw/8HSYQDwkzP6clbI7bapK+L2KgRwH4hkwCgYIKoZIzj0E
        AwIDRwAwRAIgEGmHs0XYaw2u/M7F5tTA8Y9Q6jatiGt6qJ0jHTESVF4CIGabWNAd
        9a5n+Q4LstGhdvxURlWhbw1mmq3mP854RzQA
        -----END CERTIFICATE-----
