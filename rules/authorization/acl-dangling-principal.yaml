id: acl-dangling-principal
title: ACL refers to a user that does not exist
impact: exposure
severity: {production: low, test: low, development: off}
for: principal
when: cluster.is_running
require: principal.has_credentials
message: "{principal.name} has ACLs but no credentials for SCRAM, the only mechanism for clients."
references:
  - https://kafka.apache.org/documentation/#security_sasl_scram_credentials
  - https://kafka.apache.org/documentation/#security_authz_cli
why: >-
  If the name is misspelt, the intended service is denied access. If the user was deleted, a new
  user with that name inherits its permissions.
fix:
  summary: Remove the ACLs of {principal.name}, or create the user if a service needs it
  command: '{join(principal.removals, "\n")}'
  effect: now
ko:
  title: ACL이 존재하지 않는 사용자를 가리킵니다
  message: "{principal.name}에 ACL은 있지만 유일한 클라이언트 인증 방식인 SCRAM의 자격 증명이 없습니다."
  why: 이름이 오타라면 의도한 서비스의 접근이 거부됩니다. 삭제된 사용자라면 같은 이름의 새 사용자가 권한을 물려받습니다.
  fix:
    summary: "{principal.name}의 ACL을 제거하거나, 서비스에 필요하면 사용자를 만듭니다"
examples:
  - bad: snapshot.yaml
    finds: ["ACL allow User:gone read topic orders"]
    text: |
      authorizer: true
      scram_users: [{name: billing}]
      brokers: &brokers
        - id: 1
          host: kafka-1
          configs:
            node.id: {value: "1", source: STATIC_BROKER_CONFIG}
            listeners: {value: "SASL_SSL://:9092", source: STATIC_BROKER_CONFIG}
            listener.security.protocol.map: {value: "SASL_SSL:SASL_SSL"}
            inter.broker.listener.name: {value: SASL_SSL, source: STATIC_BROKER_CONFIG}
            controller.listener.names: {value: ""}
            process.roles: {value: "broker", source: STATIC_BROKER_CONFIG}
            sasl.enabled.mechanisms: {value: SCRAM-SHA-512, source: STATIC_BROKER_CONFIG}
      acls:
        - {resource_type: TOPIC, resource_name: orders, pattern_type: LITERAL, principal: "User:billing", host: "*", operation: READ, permission: ALLOW}
        - {resource_type: TOPIC, resource_name: orders, pattern_type: LITERAL, principal: "User:gone", host: "*", operation: READ, permission: ALLOW}
  - good: snapshot.yaml
    name: the name in a certificate needs no credentials
    text: |
      authorizer: true
      scram_users: []
      acls:
        - {resource_type: TOPIC, resource_name: orders, pattern_type: LITERAL, principal: "User:CN=billing,O=Example", host: "*", operation: READ, permission: ALLOW}
  - undecided: snapshot.yaml
    name: the user may log in with PLAIN
    text: |
      authorizer: true
      scram_users: []
      brokers:
        - id: 1
          host: kafka-1
          configs:
            node.id: {value: "1", source: STATIC_BROKER_CONFIG}
            listeners: {value: "SASL_SSL://:9092", source: STATIC_BROKER_CONFIG}
            listener.security.protocol.map: {value: "SASL_SSL:SASL_SSL"}
            inter.broker.listener.name: {value: SASL_SSL, source: STATIC_BROKER_CONFIG}
            controller.listener.names: {value: ""}
            process.roles: {value: "broker", source: STATIC_BROKER_CONFIG}
            sasl.enabled.mechanisms: {value: "SCRAM-SHA-512,PLAIN", source: STATIC_BROKER_CONFIG}
      acls:
        - {resource_type: TOPIC, resource_name: orders, pattern_type: LITERAL, principal: "User:app", host: "*", operation: READ, permission: ALLOW}
