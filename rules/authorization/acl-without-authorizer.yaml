id: acl-without-authorizer
title: ACLs are defined, but there is no authorizer
impact: exposure
ineffective: true
severity: {production: high, test: medium, development: medium}
for: cluster
when: size(cluster.acls) > 0 && cluster.nodes.exists(node, node.software == "kafka")
require: cluster.is_authorizing
message: The cluster defines ACLs, but has no authorizer (authorizer.class.name).
yields-to: [authorizer-missing]
guide: "6"
references:
  - https://kafka.apache.org/documentation/#security_authz
  - https://kafka.apache.org/documentation/#brokerconfigs_authorizer.class.name
why: Without an authorizer, Kafka cannot store ACLs and gives every client full access.
fix:
  summary: Enable the authorizer without locking out brokers or clients
  settings: authorizer.class.name={cluster.authorizer_class}
  stages:
    - when: cluster.brokers_are_anonymous
      text: >-
        Give brokers and clients credentials first, on the controller listener too. Without them,
        all are User:ANONYMOUS.
    - List all controllers, all brokers and one administrator in super.users, never User:ANONYMOUS.
    - >-
      Set the authorizer on every controller and broker, with allow.everyone.if.no.acl.found=true
      for now. Restart one node at a time.
    - Set kafka.authorizer.logger to DEBUG to find all clients.
    - Create all ACLs of a resource together, because the first one denies all other clients.
    - When all clients have ACLs, remove allow.everyone.if.no.acl.found (set it to false if a chart sets it) and restart one node at a time.
  platforms:
    strimzi:
      code: "{cluster.strimzi_target.authorization}"
      stages:
        - Move all clients to listeners with authentication, and give each a KafkaUser with its ACLs.
        - Enable authorization with allow.everyone.if.no.acl.found set to true in spec.kafka.config.
        - Remove that setting when all KafkaUsers are ready.
ko:
  title: ACL이 정의되어 있지만 인가자가 없습니다
  message: "클러스터에 ACL이 정의되어 있지만 인가자(authorizer.class.name)가 없습니다."
  why: 인가자가 없으면 Kafka는 ACL을 저장할 수 없고 모든 클라이언트에 전체 권한을 줍니다.
  fix:
    summary: 브로커와 클라이언트가 차단되지 않도록 인가자를 활성화합니다
    stages:
      - 먼저 컨트롤러 리스너를 포함해 브로커와 클라이언트에 자격 증명을 부여합니다. 없으면 모두 User:ANONYMOUS입니다.
      - super.users에 모든 컨트롤러와 브로커의 주체와 관리자 한 명을 적습니다. User:ANONYMOUS는 절대 넣지 마십시오.
      - >-
        모든 컨트롤러와 브로커에 인가자를 설정하고 우선 allow.everyone.if.no.acl.found=true로 둡니다.
        노드를 한 대씩 재시작합니다.
      - kafka.authorizer.logger를 DEBUG로 설정해 모든 클라이언트를 파악합니다.
      - 첫 ACL이 생기면 다른 클라이언트는 거부되므로 한 리소스의 ACL은 한꺼번에 만듭니다.
      - 모든 클라이언트에 ACL이 있으면 allow.everyone.if.no.acl.found를 제거하고(차트가 설정하면 false로 지정) 노드를 한 대씩 재시작합니다.
    platforms:
      strimzi:
        stages:
          - 모든 클라이언트를 인증이 있는 리스너로 옮기고 각각에 ACL이 있는 KafkaUser를 만듭니다.
          - spec.kafka.config의 allow.everyone.if.no.acl.found를 true로 둔 채 인가를 활성화합니다.
          - 모든 KafkaUser가 준비되면 이 설정을 제거합니다.
examples:
  - bad: snapshot.yaml
    environment: development
    finds: ["broker 1 · authorizer.class.name"]
    text: |
      authorizer: false
      brokers: [{id: 1, host: kafka-1, configs: {authorizer.class.name: {value: ""}}}]
      acls:
        - {resource_type: TOPIC, resource_name: orders, pattern_type: LITERAL, principal: "User:app", host: "*", operation: READ, permission: ALLOW}
  - good: snapshot.yaml
    environment: development
    text: |
      authorizer: true
      brokers: [{id: 1, host: kafka-1, configs: {authorizer.class.name: {value: kafka.security.authorizer.AclAuthorizer, source: STATIC_BROKER_CONFIG}}}]
      acls:
        - {resource_type: TOPIC, resource_name: orders, pattern_type: LITERAL, principal: "User:app", host: "*", operation: READ, permission: ALLOW}
