id: certificate-renewal-unnoticed
title: Brokers do not load renewed certificates
impact: outage
severity: {production: medium, test: low, development: off}
for: node
when: has(node.pod)
require: is_absent(node.pod.renewed)
message: >-
  cert-manager renews the certificate in Secret {node.pod.renewed}, but nothing reloads it on
  {node.name}.
references:
  - https://kafka.apache.org/documentation/#dynamicbrokerconfigs
  - https://cert-manager.io/docs/usage/certificate/
why: >-
  Kafka does not watch its keystore. When the old certificate expires, new connections fail on all
  brokers at about the same time.
fix:
  summary: >-
    Trigger a rolling restart when the Secret changes, for example with Reloader and this annotation
    on the StatefulSet:
  code: |
    metadata:
      annotations:
        secret.reloader.stakater.com/reload: {node.pod.renewed}
ko:
  title: 브로커가 갱신된 인증서를 불러오지 않습니다
  message: >-
    cert-manager가 {node.pod.renewed} Secret의 인증서를 갱신하지만 {node.name}에서는 다시
    불러오지 않습니다.
  why: Kafka는 키스토어의 변경을 감지하지 않습니다. 기존 인증서가 만료되면 모든 브로커에서 거의 동시에 새 연결이 실패합니다.
  fix:
    summary: Secret이 바뀌면 순차 재시작되게 합니다. 예를 들어 Reloader와 StatefulSet의 다음 어노테이션을 사용합니다.
examples:
  - bad: manifest.yaml
    text: |
      apiVersion: cert-manager.io/v1
      kind: Certificate
      metadata: {name: kafka}
      spec: {secretName: kafka-tls, dnsNames: ["*.kafka"], issuerRef: {name: ca}}
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: kafka
      spec:
        serviceName: kafka
        replicas: 1
        selector: {matchLabels: {app: kafka}}
        template:
          metadata: {labels: {app: kafka}}
          spec:
            containers:
              - name: kafka
                image: apache/kafka:4.4.0
                env: [{name: KAFKA_SSL_KEYSTORE_LOCATION, value: /certs/keystore.p12}]
                volumeMounts: [{name: certs, mountPath: /certs}]
            volumes:
              - name: certs
                # finding:
                secret: {secretName: kafka-tls}
  - good: manifest.yaml
    name: something restarts it
    text: |
      apiVersion: cert-manager.io/v1
      kind: Certificate
      metadata: {name: kafka}
      spec: {secretName: kafka-tls, dnsNames: ["*.kafka"], issuerRef: {name: ca}}
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: kafka
        annotations: {reloader.stakater.com/auto: "true"}
      spec:
        serviceName: kafka
        replicas: 1
        selector: {matchLabels: {app: kafka}}
        template:
          metadata: {labels: {app: kafka}}
          spec:
            containers:
              - name: kafka
                image: apache/kafka:4.4.0
                env:
                  - {name: KAFKA_LISTENERS, value: "SSL://:9093"}
                  - {name: KAFKA_SECURITY_INTER_BROKER_PROTOCOL, value: SSL}
                  - {name: KAFKA_SSL_KEYSTORE_LOCATION, value: /certs/keystore.p12}
                volumeMounts: [{name: certs, mountPath: /certs}]
            volumes:
              - name: certs
                secret: {secretName: kafka-tls}
