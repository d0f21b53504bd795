id: anonymous-may-administer
title: Clients without credentials can change the cluster
impact: exposure
severity: {production: critical, test: high, development: medium}
for: cluster
when: cluster.is_running && has(cluster.powers_of_anonymous)
require: size(cluster.powers_of_anonymous) == 0
message: User:ANONYMOUS is allowed {cluster.powers_of_anonymous} on the cluster.
anonymous-access: if-serious
yields-to: [super-users-unsafe]
guide: "6"
references:
  - https://kafka.apache.org/documentation/#security_authz
peers: [conduktor/AUTH-012]
why: >-
  Every client of a listener without authentication is User:ANONYMOUS. As a super user or with such
  ACLs, it can change topics, settings or permissions despite the authorizer.
fix:
  summary: Give the brokers credentials, then remove the permissions of `User:ANONYMOUS`
  new: Give the brokers credentials, and `User:ANONYMOUS` no permissions
  stages:
    - >-
      Add listeners with authentication, and add the nodes' new principals to super.users on every
      controller and broker. Restart one node at a time.
    - Give each client its ACLs, and move the nodes and the clients to the new listeners.
    - Remove User:ANONYMOUS from super.users and from the ACLs, and restart one node at a time.
  note: >-
    `kafkalint explain no-client-authentication PATH` prints every step, with the certificates,
    users and ACLs, for the configuration files at PATH.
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
  title: 인증하지 않은 클라이언트가 클러스터를 변경할 수 있습니다
  message: >-
    User:ANONYMOUS에 클러스터의 {cluster.powers_of_anonymous} 작업이
    허용되어 있습니다.
  why: >-
    인증이 없는 리스너의 클라이언트는 모두 User:ANONYMOUS입니다. 이 principal이 슈퍼 유저이거나 이런
    ACL을 가지면 인가자가 있어도 토픽, 설정, 권한을 바꿀 수 있습니다.
  fix:
    summary: 브로커에 인증 정보를 설정한 뒤 `User:ANONYMOUS`의 권한을 회수합니다
    new: 브로커에 인증 정보를 설정하고 `User:ANONYMOUS`에는 권한을 주지 않습니다
    stages:
      - >-
        인증이 있는 리스너를 추가하고, 모든 컨트롤러와 브로커의 super.users에 노드의 새 principal을
        추가합니다. 노드를 한 대씩 재시작합니다.
      - 클라이언트마다 ACL을 부여하고 노드와 클라이언트를 새 리스너로 옮깁니다.
      - super.users와 ACL에서 User:ANONYMOUS를 제거하고 노드를 한 대씩 재시작합니다.
    note: >-
      `kafkalint explain no-client-authentication PATH` 명령은 PATH의 설정 파일에
      맞춰 인증서, 사용자, ACL을 포함한 모든 단계를 출력합니다.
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
    finds: [cluster MkU3OEVBNTcwNTJENDM2Qg]
    text: |
      cluster_id: MkU3OEVBNTcwNTJENDM2Qg
      security_protocol: PLAINTEXT
      authorizer: true
      authorized_operations: [CREATE, ALTER, DESCRIBE, CLUSTER_ACTION]
      brokers: [{id: 1, host: kafka-1}]
  - bad: snapshot.yaml
    name: the audit logged in, and tested another listener without credentials
    finds: [broker 1 · PLAINTEXT]
    text: |
      cluster_id: MkU3OEVBNTcwNTJENDM2Qg
      security_protocol: SASL_SSL
      principal: admin
      authorizer: true
      authorized_operations: [CREATE, ALTER, DESCRIBE, CLUSTER_ACTION]
      brokers: [{id: 1, host: kafka-1}]
      probes: [{broker: 1, host: kafka-1, port: 9092, listener: PLAINTEXT, protocol: PLAINTEXT, accepts_unauthenticated: true, anonymous_operations: [CREATE, ALTER, DESCRIBE]}]
  - good: snapshot.yaml
    name: read-only access
    text: |
      cluster_id: MkU3OEVBNTcwNTJENDM2Qg
      security_protocol: PLAINTEXT
      authorizer: true
      authorized_operations: [DESCRIBE]
      brokers: [{id: 1, host: kafka-1}]
  - good: snapshot.yaml
    name: the audit logged in as an administrator
    text: |
      security_protocol: SASL_SSL
      principal: admin
      authorizer: true
      authorized_operations: [CREATE, ALTER, DESCRIBE, CLUSTER_ACTION]
      brokers: [{id: 1, host: kafka-1}]
