id: anonymous-client-served
title: Listener accepted a client without credentials
impact: exposure
severity: {production: critical, test: high, development: medium}
for: endpoint
when: has(endpoint.serves_anonymous) && !endpoint.allows_anonymous_by_settings
require: "!endpoint.serves_anonymous"
message: Broker {endpoint.broker} accepted a client without credentials on {endpoint.name}.
anonymous-access: if-serious
guide: "6"
references:
  - https://kafka.apache.org/documentation/#security_overview
  - https://kafka.apache.org/documentation/#security_sasl
peers: [conduktor/AUTH-001]
why: >-
  Anyone who reaches this listener can connect. Only an authorizer, if there is one, limits what
  they can do.
fix:
  summary: Move the clients of listener {endpoint.listener} to a `SASL_SSL` listener with SCRAM
  stages:
    - >-
      Add the new listeners beside the current ones. Changing a listener in place disconnects its
      clients and can stop replication.
    - Move the nodes and the clients to them, then remove the old listeners.
  note:
    - >-
      `kafkalint explain no-client-authentication PATH` prints every step, with the certificates,
      users and ACLs, for the configuration files at PATH.
    - >-
      If ssl.client.auth was set dynamically, put it in the broker's file and restart the broker.
      If the listener requires authentication there, look for a proxy that authenticates on behalf
      of its clients.
  platforms:
    msk:
      summary: Turn off unauthenticated access and accept only TLS
      short: Move the clients to IAM or SCRAM, then turn off unauthenticated access
      stages:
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
ko:
  title: 리스너가 인증 정보 없는 접속을 허용했습니다
  message: >-
    {endpoint.broker}번 브로커가 {endpoint.name}에서 인증 정보 없는 클라이언트를 받아들였습니다.
  why: >-
    이 리스너에 닿을 수 있는 누구나 접속할 수 있습니다. 인가자가 있을 때만 할 수 있는 작업이 제한됩니다.
  fix:
    summary: >-
      {endpoint.listener} 리스너의 클라이언트를 SCRAM을 사용하는 `SASL_SSL` 리스너로 옮깁니다
    stages:
      - >-
        기존 리스너 옆에 새 리스너를 추가합니다. 사용 중인 리스너를 직접 바꾸면 클라이언트 연결이 끊기고 복제가 멈출 수
        있습니다.
      - 노드와 클라이언트를 새 리스너로 옮긴 뒤 기존 리스너를 제거합니다.
    note:
      - >-
        `kafkalint explain no-client-authentication PATH` 명령은 PATH의 설정
        파일에 맞춰 인증서, 사용자, ACL을 포함한 모든 단계를 출력합니다.
      - >-
        ssl.client.auth를 동적으로 설정했다면 브로커의 설정 파일에 적고 브로커를 재시작하십시오. 파일에서 이미 인증을
        요구한다면 클라이언트 대신 인증하는 프록시가 있는지 확인하십시오.
    platforms:
      msk:
        summary: 인증 없는 접근을 끄고 TLS만 허용합니다
        short: 클라이언트를 IAM 또는 SCRAM으로 옮긴 뒤 인증 없는 접근을 끕니다
        stages:
          - >-
            인증 없는 접근을 둔 채 IAM을 켜고 보안 그룹에서 9098 포트를 엽니다. IAM에는 TLS가 필요하므로
            PLAINTEXT로 설정되어 있다면 TLS_PLAINTEXT로 바꿉니다.
          - 모든 클라이언트에 인증 정보와 권한을 주고, 해당 인증 방식의 부트스트랩 브로커로 옮깁니다.
          - 인증 없는 접근과 평문 접근을 끕니다. 클라이언트가 사용하는 인증 방식은 모두 유지합니다.
examples:
  - bad: snapshot.yaml
    name: the broker does not show its settings
    finds: [broker 1 · PLAINTEXT]
    text: |
      authorizer: true
      brokers: [{id: 1, host: kafka-1, port: 9092}]
      probes: [{broker: 1, host: kafka-1, port: 9092, listener: PLAINTEXT, protocol: PLAINTEXT, accepts_unauthenticated: true}]
  - bad: snapshot.yaml
    name: the settings require authentication, but something in between does not
    finds: [broker 1 · CLIENTS]
    text: |
      authorizer: true
      brokers: [{id: 1, host: kafka-1, port: 9093, configs: {listeners: {value: "CLIENTS://:9093"}, listener.security.protocol.map: {value: "CLIENTS:SASL_SSL"}, inter.broker.listener.name: {value: CLIENTS}, process.roles: {value: broker}, controller.listener.names: {value: CONTROLLER}}}]
      probes: [{broker: 1, host: kafka-1, port: 9093, listener: CLIENTS, protocol: SASL_SSL, accepts_unauthenticated: true}]
  - good: snapshot.yaml
    name: the client was rejected
    text: |
      brokers: [{id: 1, host: kafka-1, port: 9093}]
      probes: [{broker: 1, host: kafka-1, port: 9093, listener: CLIENTS, protocol: SASL_SSL, accepts_unauthenticated: false}]
  - good: snapshot.yaml
    name: the broker's settings already show it
    environment: development
    text: |
      brokers: [{id: 1, host: kafka-1, port: 9092, configs: {listeners: {value: "PLAINTEXT://:9092"}, listener.security.protocol.map: {value: "PLAINTEXT:PLAINTEXT"}, inter.broker.listener.name: {value: PLAINTEXT}, process.roles: {value: broker}, controller.listener.names: {value: CONTROLLER}}}]
      probes: [{broker: 1, host: kafka-1, port: 9092, listener: PLAINTEXT, protocol: PLAINTEXT, accepts_unauthenticated: true}]
