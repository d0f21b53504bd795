id: certificate-expiring
title: Certificate has expired or expires soon
impact: outage
severity: {production: medium, test: low, development: off}
for: endpoint
when: has(endpoint.days_left)
check: encryption.tls.served_expiry
guide: "6"
references:
  - https://kafka.apache.org/documentation/#security_ssl
  - https://kafka.apache.org/documentation/#dynamicbrokerconfigs
peers: [conduktor/AUTH-007, conduktor/MON-004]
why: >-
  After a certificate or its CA expires, every new TLS connection fails. Clients cannot reconnect,
  and replication stops.
fix:
  summary:
    - when: endpoint.renewal_needs_restart
      text: >-
        Issue a new certificate for {endpoint.listener} of {endpoint.node_name}, put it in the
        keystore, and restart {endpoint.node_name}
    - >-
      Issue a new certificate for {endpoint.listener} of {endpoint.node_name}, and put it in the
      keystore
  note:
    - when: "!endpoint.renewal_needs_restart"
      text: >-
        To load it without a restart, set the listener's ssl.keystore.location again with
        kafka-configs.sh, even to the same path.
    - when: endpoint.renewal_needs_restart
      text: >-
        Restart one node at a time. kafka-configs.sh may report success, but it replaces neither an
        expired certificate of the inter-broker listener nor the one that a node uses for the quorum.
problems:
  expired:
    title: Certificate has expired
    impact: broken
    severity: {production: critical, test: critical, development: high}
    message: >-
      The certificate of {endpoint.listener} on {endpoint.node_name} ({endpoint.name}) has
      expired.
  expires-soon:
    title: Certificate expires soon
    escalate:
      - when: endpoint.days_left < 14
        severity: {production: high, test: medium, development: low}
    message: >-
      The certificate of {endpoint.listener} on {endpoint.node_name} ({endpoint.name}) expires
      in {endpoint.days_left} {day|days}.
ko:
  title: 인증서가 만료되었거나 곧 만료됩니다
  why: 인증서나 CA가 만료되면 새 TLS 연결이 모두 실패합니다. 클라이언트가 다시 연결할 수 없고 복제가 멈춥니다.
  fix:
    summary:
      - >-
        {endpoint.node_name}의 {endpoint.listener} 리스너용 인증서를 새로 발급해 키스토어에 넣고
        {endpoint.node_name} 노드를 재시작합니다
      - "{endpoint.node_name}의 {endpoint.listener} 리스너용 인증서를 새로 발급해 키스토어에 넣습니다"
    note:
      - 재시작 없이 적용하려면 경로가 같더라도 kafka-configs.sh로 리스너의 ssl.keystore.location을 다시 설정합니다.
      - >-
        노드를 한 대씩 재시작하십시오. kafka-configs.sh는 성공했다고 표시하더라도 브로커 간 리스너의 만료된 인증서나
        노드가 쿼럼에 사용하는 인증서를 교체하지 못합니다.
  problems:
    expired:
      title: 인증서가 만료되었습니다
      message: "{endpoint.node_name}({endpoint.name})의 {endpoint.listener} 인증서가 만료되었습니다."
    expires-soon:
      title: 인증서가 곧 만료됩니다
      message: >-
        {endpoint.node_name}({endpoint.name})의 {endpoint.listener} 인증서가
        {endpoint.days_left}일 후 만료됩니다.
examples:
  - bad: snapshot.yaml
    finds: ["broker 1 · CLIENTS [expires-soon]", "broker 2 · CLIENTS [expired]"]
    text: |
      taken_at: "2026-03-01T12:00:00Z"
      probes:
        - {broker: 1, host: kafka-1, port: 9093, listener: CLIENTS, chain: [{subject: CN=kafka-1, issuer: CN=ca, not_after: "2026-03-20T00:00:00Z"}]}
        - {broker: 2, host: kafka-2, port: 9093, listener: CLIENTS, chain: [{subject: CN=kafka-2, issuer: CN=ca, not_after: "2026-02-20T00:00:00Z"}]}
  - good: snapshot.yaml
    text: |
      taken_at: "2026-03-01T12:00:00Z"
      probes:
        - {broker: 1, host: kafka-1, port: 9093, listener: CLIENTS, chain: [{subject: CN=kafka-1, issuer: CN=ca, not_after: "2026-06-20T00:00:00Z"}]}
        - {broker: 1, host: kafka-1, port: 9092, listener: PLAINTEXT, protocol: PLAINTEXT}
