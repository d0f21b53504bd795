id: access-revoked
title: Change locks out existing clients
impact: outage
severity: {production: high, test: medium, development: "off"}
for: transition
check: changes.access.revocations
effect: stops-clients
references:
  - https://kafka.apache.org/documentation/#security_authz
  - https://strimzi.io/docs/operators/latest/deploying
why: Applications that depend on this access fail with authentication or authorization errors.
fix: First stop the applications that use this access, or move them to other credentials and permissions.
problems:
  authorizer-enabled:
    title: Authorizer is enabled before ACLs exist
    possible: "!is_proven"
    message: The authorizer is enabled before all clients have ACLs.
    outcome: denies clients without ACLs
    fix: >-
      Declare ACLs for every client, or set `allow.everyone.if.no.acl.found=true` until they exist.
  default-access-removed:
    title: Access without ACLs is turned off
    possible: "!is_proven"
    message: Topics and groups without ACLs are no longer open to clients.
    outcome: denies clients without ACLs
    fix: Create ACLs for every client before you turn off `allow.everyone.if.no.acl.found`.
  super-user-removed:
    title: Change removes a super user
    possible: "!is_proven"
    subject: user {item}
    message: "{item} is no longer a super user."
    outcome: removes super user {item}
    fix: First create the ACLs that {item} needs.
  nodes-unauthorized:
    title: Change locks out the nodes
    possible: "!is_proven"
    subject: user {item}
    message: With these files, nodes authenticate as {item}, which is not in super.users.
    why: >-
      A restarted node rejects the requests of its peers, so that it can neither replicate nor take
      part in the quorum.
    outcome: locks out the nodes that are {item}
    fix: Before you deploy these files, add `{item}` to `super.users` on every controller and broker.
  node-certificate-unmapped:
    title: No mapping rule matches a node's certificate
    subject: certificate {item}
    message: No rule of ssl.principal.mapping.rules matches the node certificate {item}.
    why: Kafka rejects a certificate that no rule matches, so a restarted node locks out its peers.
    outcome: rejects the node certificate {item}
    fix: Add `DEFAULT` as the last rule of `ssl.principal.mapping.rules`, to keep all other subjects.
  user-removed:
    title: Change removes a user
    possible: "!is_proven"
    subject: user {item}
    message: The credentials of {item} are removed.
    outcome: removes user {item}
  passwords-regenerated:
    title: Chart replaces the passwords of all clients
    possible: "!is_proven"
    message: The number of users changes, so the chart generates a new password for every user.
    outcome: replaces the passwords of all clients
    fix: >-
      First copy the current passwords to your own Secret, and name it in
      `sasl.existingSecret` (`auth.sasl.jaas.existingSecret` before chart 24).
  authentication-changed:
    title: Authentication type of a user changes
    subject: user {item}
    message: The user {item} loses its {before} credentials.
    outcome: removes the credentials of {item}
    fix: Add a second user with the new authentication type, and move the clients to it first.
  role-removed:
    title: Change revokes a role
    possible: "!is_proven"
    subject: role binding {item}
    message: The role binding {item} is removed or narrowed.
    outcome: revokes role binding {item}
  acl-removed:
    title: Change removes an ACL
    possible: "!is_proven"
    subject: ACL {item}
    message: The ACL "{item}" is removed, and no other declared ACL covers it.
    outcome: removes ACL "{item}"
  deny-added:
    title: New ACL denies existing access
    possible: "!is_proven"
    subject: ACL {item}
    message: The new ACL "{item}" overrides every ACL that allows this access.
    outcome: adds ACL "{item}"
  first-acl:
    title: First ACL closes a resource to its other clients
    possible: "true"
    subject: ACLs of {item}
    message: The first ACL on {item} locks out every client that has none for it.
    why: allow.everyone.if.no.acl.found opens only the resources that no ACL matches.
    outcome: closes {item} to its other clients
    fix: In the same change, add ACLs for every client that uses {item}.
  no-credentials-left:
    title: Change removes the last credentials
    possible: "true"
    message: Every listener requires credentials, and the files no longer declare any.
    outcome: leaves clients no way to authenticate
    fix: Keep the credentials, or first give the clients another way to authenticate.
ko:
  title: 변경으로 기존 클라이언트의 접근이 차단됩니다
  why: 이 접근 권한에 의존하는 애플리케이션은 인증 또는 인가 오류로 실패합니다.
  fix: 먼저 이 권한을 사용하는 애플리케이션을 중지하거나 다른 자격 증명과 권한으로 옮깁니다.
  problems:
    authorizer-enabled:
      title: ACL 없이 인가자가 활성화됩니다
      message: 모든 클라이언트에 ACL이 생기기 전에 인가자가 활성화됩니다.
      outcome: ACL 없는 클라이언트 거부
      fix: 모든 클라이언트의 ACL을 선언하거나, ACL을 만들 때까지 `allow.everyone.if.no.acl.found=true`로 설정합니다.
    default-access-removed:
      title: ACL 없는 접근이 차단됩니다
      message: ACL이 없는 토픽과 그룹에 더 이상 클라이언트가 접근할 수 없습니다.
      outcome: ACL 없는 클라이언트 거부
      fix: "`allow.everyone.if.no.acl.found`를 끄기 전에 모든 클라이언트의 ACL을 만듭니다."
    super-user-removed:
      title: 변경으로 슈퍼 유저가 제거됩니다
      message: "{item} 사용자가 슈퍼 유저에서 제외됩니다."
      outcome: 슈퍼 유저 {item} 제거
      fix: 먼저 {item}에 필요한 ACL을 만듭니다.
    nodes-unauthorized:
      title: 변경으로 노드의 접근이 차단됩니다
      message: 이 파일을 배포하면 노드가 super.users에 없는 {item} 주체로 인증됩니다.
      why: 재시작한 노드가 다른 노드의 요청을 거부하므로 복제도 쿼럼 참여도 할 수 없습니다.
      outcome: "{item} 주체인 노드 차단"
      fix: 이 파일을 배포하기 전에 모든 컨트롤러와 브로커의 `super.users`에 `{item}` 주체를 추가합니다.
    node-certificate-unmapped:
      title: 노드의 인증서와 일치하는 매핑 규칙이 없습니다
      message: ssl.principal.mapping.rules에 노드 인증서({item})와 일치하는 규칙이 없습니다.
      why: Kafka는 일치하는 규칙이 없는 인증서를 거부하므로 재시작한 노드가 다른 노드를 차단합니다.
      outcome: 노드 인증서 {item} 거부
      fix: "`ssl.principal.mapping.rules`의 끝에 나머지 subject를 그대로 유지하는 `DEFAULT`를 추가합니다."
    user-removed:
      title: 변경으로 사용자가 제거됩니다
      message: "{item}의 자격 증명이 제거됩니다."
      outcome: "{item} 사용자 제거"
    passwords-regenerated:
      title: 차트가 모든 클라이언트의 비밀번호를 교체합니다
      message: 사용자 수가 바뀌므로 차트가 모든 사용자의 비밀번호를 새로 생성합니다.
      outcome: 모든 클라이언트의 비밀번호 교체
      fix: >-
        먼저 현재 비밀번호를 직접 관리하는 Secret에 복사하고 `sasl.existingSecret`(차트 24 이전에는
        `auth.sasl.jaas.existingSecret`)에 지정합니다.
    authentication-changed:
      title: 사용자의 인증 방식이 바뀝니다
      message: "{item} 사용자의 {before} 자격 증명이 제거됩니다."
      outcome: "{item}의 자격 증명 제거"
      fix: 새 인증 방식의 사용자를 추가하고 먼저 클라이언트를 옮깁니다.
    role-removed:
      title: 변경으로 역할이 회수됩니다
      message: "{item} 역할 바인딩이 제거되거나 축소됩니다."
      outcome: "{item} 역할 바인딩 회수"
    acl-removed:
      title: 변경으로 ACL이 제거됩니다
      message: ACL "{item}" 항목이 제거되며 이를 대신하는 ACL이 선언되어 있지 않습니다.
      outcome: ACL "{item}" 제거
    deny-added:
      title: 새 ACL이 기존 접근을 거부합니다
      message: 새 ACL "{item}" 항목이 이 접근을 허용하는 모든 ACL보다 우선합니다.
      outcome: ACL "{item}" 추가
    first-acl:
      title: 첫 ACL이 다른 클라이언트의 접근을 차단합니다
      message: "{item}에 첫 ACL이 생기면 ACL이 없는 모든 클라이언트가 차단됩니다."
      why: allow.everyone.if.no.acl.found는 일치하는 ACL이 없는 리소스만 개방합니다.
      outcome: 다른 클라이언트의 {item} 접근 차단
      fix: 같은 변경에서 {item} 리소스를 사용하는 모든 클라이언트의 ACL을 추가합니다.
    no-credentials-left:
      title: 변경으로 마지막 자격 증명이 제거됩니다
      message: 모든 리스너에 자격 증명이 필요하지만 파일에 선언된 자격 증명이 남지 않습니다.
      outcome: 클라이언트의 인증 수단이 모두 사라짐
      fix: 자격 증명을 유지하거나, 먼저 클라이언트에 다른 인증 수단을 제공합니다.
examples:
  - bad: server.properties
    name: no ACLs yet
    files:
      before/server.properties: |
        broker.id=1
        log.dirs=/data
        zookeeper.connect=zk:2181
      server.properties: |
        broker.id=1
        log.dirs=/data
        zookeeper.connect=zk:2181
        # finding: authorizer-enabled
        authorizer.class.name=kafka.security.authorizer.AclAuthorizer
  - good: server.properties
    name: resources without ACLs stay open
    files:
      before/server.properties: |
        broker.id=1
        log.dirs=/data
        zookeeper.connect=zk:2181
      server.properties: |
        broker.id=1
        log.dirs=/data
        zookeeper.connect=zk:2181
        authorizer.class.name=kafka.security.authorizer.AclAuthorizer
        allow.everyone.if.no.acl.found=true
  - good: kafka.yaml
    name: every user has ACLs
    files:
      before/kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: orders}
        spec:
          kafka:
            replicas: 3
            storage: {type: persistent-claim, size: 100Gi}
            listeners: [{name: tls, port: 9093, type: internal, tls: true, authentication: {type: tls}}]
        ---
        apiVersion: kafka.strimzi.io/v1beta2
        kind: KafkaUser
        metadata: {name: shop, labels: {strimzi.io/cluster: orders}}
        spec:
          authentication: {type: tls}
          authorization:
            type: simple
            acls:
              - {resource: {type: topic, name: orders}, operations: [Write]}
      kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: orders}
        spec:
          kafka:
            replicas: 3
            storage: {type: persistent-claim, size: 100Gi}
            listeners: [{name: tls, port: 9093, type: internal, tls: true, authentication: {type: tls}}]
            authorization: {type: simple}
        ---
        apiVersion: kafka.strimzi.io/v1beta2
        kind: KafkaUser
        metadata: {name: shop, labels: {strimzi.io/cluster: orders}}
        spec:
          authentication: {type: tls}
          authorization:
            type: simple
            acls:
              - {resource: {type: topic, name: orders}, operations: [Write]}
  - bad: server.properties
    name: access is denied by default
    files:
      before/server.properties: |
        broker.id=1
        log.dirs=/data
        zookeeper.connect=zk:2181
        authorizer.class.name=kafka.security.authorizer.AclAuthorizer
        allow.everyone.if.no.acl.found=true
      server.properties: |
        broker.id=1
        log.dirs=/data
        zookeeper.connect=zk:2181
        authorizer.class.name=kafka.security.authorizer.AclAuthorizer
        # finding: default-access-removed
        allow.everyone.if.no.acl.found=false
  - bad: server.properties
    name: one super user fewer
    files:
      before/server.properties: |
        broker.id=1
        log.dirs=/data
        zookeeper.connect=zk:2181
        authorizer.class.name=kafka.security.authorizer.AclAuthorizer
        super.users=User:broker;User:shop
      server.properties: |
        broker.id=1
        log.dirs=/data
        zookeeper.connect=zk:2181
        authorizer.class.name=kafka.security.authorizer.AclAuthorizer
        # finding: super-user-removed
        super.users=User:broker
  - bad: server.properties
    name: a JAAS user
    files:
      before/server.properties: |
        broker.id=1
        log.dirs=/data
        zookeeper.connect=zk:2181
        listeners=PLAINTEXT://:9092,SASL_SSL://:9093
        sasl.enabled.mechanisms=PLAIN
        listener.name.sasl_ssl.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required user_admin="Xq81vTz0" user_shop="Lp47wRk2";
      server.properties: |
        broker.id=1
        log.dirs=/data
        zookeeper.connect=zk:2181
        listeners=PLAINTEXT://:9092,SASL_SSL://:9093
        sasl.enabled.mechanisms=PLAIN
        # finding: user-removed
        listener.name.sasl_ssl.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required user_admin="Xq81vTz0";
  - bad: values.yaml
    name: a user of a chart
    files:
      before/values.yaml: |
        image: {repository: bitnami/kafka, tag: 3.9.0}
        kraft: {enabled: true}
        controller:
          replicaCount: 3
        externalAccess: {enabled: false}
        listeners: {client: {protocol: SASL_SSL}}
        sasl: {existingSecret: users, client: {users: [admin, shop]}}
      values.yaml: |
        image: {repository: bitnami/kafka, tag: 3.9.0}
        kraft: {enabled: true}
        controller:
          replicaCount: 3
        externalAccess: {enabled: false}
        listeners: {client: {protocol: SASL_SSL}}
        # finding: user-removed
        sasl: {existingSecret: users, client: {users: [admin]}}
  - bad: values.yaml
    name: a further user of a chart that generates the passwords
    files:
      before/values.yaml: |
        image: {repository: bitnami/kafka, tag: 3.9.0}
        kraft: {enabled: true}
        controller:
          replicaCount: 3
        externalAccess: {enabled: false}
        sasl: {client: {users: [shop]}}
      values.yaml: |
        image: {repository: bitnami/kafka, tag: 3.9.0}
        kraft: {enabled: true}
        controller:
          replicaCount: 3
        externalAccess: {enabled: false}
        # finding: passwords-regenerated
        sasl: {client: {users: [shop, billing]}}
  - bad: main.tf
    name: an API key
    files:
      before/main.tf: |
        resource "confluent_kafka_cluster" "orders" {
          display_name = "orders"
          standard {}
        }
        # finding: user-removed
        resource "confluent_api_key" "shop" {
          managed_resource { id = confluent_kafka_cluster.orders.id }
        }
      main.tf: |
        resource "confluent_kafka_cluster" "orders" {
          display_name = "orders"
          standard {}
        }
  - bad: user.yaml
    name: SCRAM replaces a certificate
    files:
      before/user.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: KafkaUser
        metadata: {name: shop, labels: {strimzi.io/cluster: orders}}
        spec:
          authentication: {type: tls}
      user.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: KafkaUser
        metadata: {name: shop, labels: {strimzi.io/cluster: orders}}
        spec:
          # finding: authentication-changed
          authentication: {type: scram-sha-512}
  - bad: main.tf
    name: a role binding
    files:
      before/main.tf: |
        resource "confluent_kafka_cluster" "orders" {
          display_name = "orders"
          standard {}
        }
        # finding: role-removed
        resource "confluent_role_binding" "shop" {
          principal   = "User:sa-1"
          role_name   = "CloudClusterAdmin"
          crn_pattern = confluent_kafka_cluster.orders.rbac_crn
        }
      main.tf: |
        resource "confluent_kafka_cluster" "orders" {
          display_name = "orders"
          standard {}
        }
  - bad: user.yaml
    name: one operation fewer
    files:
      before/user.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: KafkaUser
        metadata: {name: shop, labels: {strimzi.io/cluster: orders}}
        spec:
          authentication: {type: tls}
          authorization:
            type: simple
            acls:
              # finding: acl-removed
              - {resource: {type: topic, name: orders}, operations: [Read, Write]}
      user.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: KafkaUser
        metadata: {name: shop, labels: {strimzi.io/cluster: orders}}
        spec:
          authentication: {type: tls}
          authorization:
            type: simple
            acls:
              - {resource: {type: topic, name: orders}, operations: [Read]}
  - good: user.yaml
    name: a prefix and an implied operation cover the ACLs
    files:
      before/user.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: KafkaUser
        metadata: {name: shop, labels: {strimzi.io/cluster: orders}}
        spec:
          authentication: {type: tls}
          authorization:
            type: simple
            acls:
              - {resource: {type: topic, name: orders}, operations: [Read, Describe]}
      user.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: KafkaUser
        metadata: {name: shop, labels: {strimzi.io/cluster: orders}}
        spec:
          authentication: {type: tls}
          authorization:
            type: simple
            acls:
              - {resource: {type: topic, name: ord, patternType: prefix}, operations: [Read]}
  - bad: user.yaml
    name: writes are denied
    files:
      before/user.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: KafkaUser
        metadata: {name: shop, labels: {strimzi.io/cluster: orders}}
        spec:
          authentication: {type: tls}
          authorization:
            type: simple
            acls:
              - {resource: {type: topic, name: orders}, operations: [All]}
      user.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: KafkaUser
        metadata: {name: shop, labels: {strimzi.io/cluster: orders}}
        spec:
          authentication: {type: tls}
          authorization:
            type: simple
            acls:
              - {resource: {type: topic, name: orders}, operations: [All]}
              # finding: deny-added
              - {resource: {type: topic, name: orders}, operations: [Write], type: deny}
  - good: kafka.yaml
    name: a range covers the address
    files:
      before/kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: orders}
        spec:
          kafka:
            version: 4.4.0
            replicas: 3
            storage: {type: persistent-claim, size: 100Gi}
            listeners: [{name: tls, port: 9093, type: internal, tls: true, authentication: {type: tls}}]
            authorization: {type: simple}
        ---
        apiVersion: kafka.strimzi.io/v1beta2
        kind: KafkaUser
        metadata: {name: shop, labels: {strimzi.io/cluster: orders}}
        spec:
          authorization:
            type: simple
            acls:
              - {resource: {type: topic, name: orders}, operations: [Read], host: 10.0.0.5}
      kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: orders}
        spec:
          kafka:
            version: 4.4.0
            replicas: 3
            storage: {type: persistent-claim, size: 100Gi}
            listeners: [{name: tls, port: 9093, type: internal, tls: true, authentication: {type: tls}}]
            authorization: {type: simple}
        ---
        apiVersion: kafka.strimzi.io/v1beta2
        kind: KafkaUser
        metadata: {name: shop, labels: {strimzi.io/cluster: orders}}
        spec:
          authorization:
            type: simple
            acls:
              - {resource: {type: topic, name: orders}, operations: [Read], host: 10.0.0.0/24}
  - good: kafka.yaml
    name: a Deny ACL does not apply to a super user
    files:
      before/kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1
        kind: Kafka
        metadata: {name: main}
        spec:
          kafka:
            authorization: {type: simple, superUsers: [CN=ledger]}
            listeners:
              - {name: tls, port: 9093, type: internal, tls: true, authentication: {type: tls}}
          entityOperator: {userOperator: {}}
        ---
        apiVersion: kafka.strimzi.io/v1
        kind: KafkaNodePool
        metadata: {name: nodes, labels: {strimzi.io/cluster: main}}
        spec: {replicas: 3, roles: [broker, controller], storage: {type: persistent-claim, size: 50Gi}}
        ---
        apiVersion: kafka.strimzi.io/v1
        kind: KafkaUser
        metadata: {name: ledger, labels: {strimzi.io/cluster: main}}
        spec:
          authentication: {type: tls}
          authorization:
            type: simple
            acls:
              - {resource: {type: topic, name: payments}, operations: [Read]}
      kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1
        kind: Kafka
        metadata: {name: main}
        spec:
          kafka:
            authorization: {type: simple, superUsers: [CN=ledger]}
            listeners:
              - {name: tls, port: 9093, type: internal, tls: true, authentication: {type: tls}}
          entityOperator: {userOperator: {}}
        ---
        apiVersion: kafka.strimzi.io/v1
        kind: KafkaNodePool
        metadata: {name: nodes, labels: {strimzi.io/cluster: main}}
        spec: {replicas: 3, roles: [broker, controller], storage: {type: persistent-claim, size: 50Gi}}
        ---
        apiVersion: kafka.strimzi.io/v1
        kind: KafkaUser
        metadata: {name: ledger, labels: {strimzi.io/cluster: main}}
        spec:
          authentication: {type: tls}
          authorization:
            type: simple
            acls:
              - {resource: {type: topic, name: payments}, operations: [Read]}
              - {resource: {type: topic, name: payments}, operations: [Read], type: deny}
  - bad: .
    name: the last user
    files:
      before/kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: orders, namespace: streams}
        spec:
          kafka:
            replicas: 3
            listeners: [{name: tls, port: 9093, type: internal, tls: true, authentication: {type: tls}}]
            storage: {type: persistent-claim, size: 100Gi}
          zookeeper: {replicas: 3, storage: {type: persistent-claim, size: 10Gi}}
      before/user.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: KafkaUser
        # finding: user-removed
        metadata: {name: shop, namespace: streams, labels: {strimzi.io/cluster: orders}}
        spec: {authentication: {type: tls}}
      user.yaml: ""
      kafka.yaml: |
        apiVersion: kafka.strimzi.io/v1beta2
        kind: Kafka
        metadata: {name: orders, namespace: streams}
        spec:
          # finding: no-credentials-left
          kafka:
            replicas: 3
            listeners: [{name: tls, port: 9093, type: internal, tls: true, authentication: {type: tls}}]
            storage: {type: persistent-claim, size: 100Gi}
          zookeeper: {replicas: 3, storage: {type: persistent-claim, size: 10Gi}}
  - bad: main.tf
    name: MSK allows everyone on a topic without ACLs
    files:
      before/main.tf: &open-msk |
        resource "aws_msk_cluster" "orders" {
          cluster_name           = "orders"
          number_of_broker_nodes = 3
        }
        provider "kafka" {
          bootstrap_servers = [aws_msk_cluster.orders.bootstrap_brokers_tls]
        }
      main.tf: *open-msk
      acls.tf: |
        # finding: first-acl
        resource "kafka_acl" "search" {
          resource_name       = "orders"
          resource_type       = "Topic"
          acl_principal       = "User:search"
          acl_host            = "*"
          acl_operation       = "Read"
          acl_permission_type = "Allow"
        }
  - bad: snapshot.yaml
    name: a mapping rule renames the certificate of the running nodes
    files:
      server.properties: |
        broker.id=1
        log.dirs=/data
        zookeeper.connect=zk:2181
        listeners=SSL://kafka-1:9093
        inter.broker.listener.name=SSL
        ssl.client.auth=required
        authorizer.class.name=kafka.security.authorizer.AclAuthorizer
        # finding: nodes-unauthorized
        super.users=User:CN=kafka;User:admin
        ssl.principal.mapping.rules=RULE:^CN=([^,]*).*$/$1/,DEFAULT
      snapshot.yaml: |
        acls: []
        brokers:
          - id: 1
            host: kafka-1
            port: 9093
            configs:
              broker.id: {value: "1", source: STATIC_BROKER_CONFIG}
              log.dirs: {value: /data, source: STATIC_BROKER_CONFIG}
              zookeeper.connect: {value: "zk:2181", source: STATIC_BROKER_CONFIG}
              listeners: {value: "SSL://kafka-1:9093", source: STATIC_BROKER_CONFIG}
              inter.broker.listener.name: {value: SSL, source: STATIC_BROKER_CONFIG}
              ssl.client.auth: {value: required, source: STATIC_BROKER_CONFIG}
              authorizer.class.name: {value: kafka.security.authorizer.AclAuthorizer, source: STATIC_BROKER_CONFIG}
        probes:
          - {broker: 1, host: kafka-1, port: 9093, listener: SSL, chain: [{subject: CN=kafka, issuer: CN=ca}]}
  - bad: snapshot.yaml
    name: the mapping rules cover only the clients
    files:
      server.properties: |
        broker.id=1
        log.dirs=/data
        zookeeper.connect=zk:2181
        listeners=SSL://kafka-1:9093
        inter.broker.listener.name=SSL
        ssl.client.auth=required
        authorizer.class.name=kafka.security.authorizer.AclAuthorizer
        super.users=User:CN=kafka;User:admin
        # finding: node-certificate-unmapped
        ssl.principal.mapping.rules=RULE:^CN=([^,]*),OU=apps$/$1/
      snapshot.yaml: |
        acls: []
        brokers:
          - id: 1
            host: kafka-1
            port: 9093
            configs:
              broker.id: {value: "1", source: STATIC_BROKER_CONFIG}
              log.dirs: {value: /data, source: STATIC_BROKER_CONFIG}
              zookeeper.connect: {value: "zk:2181", source: STATIC_BROKER_CONFIG}
              listeners: {value: "SSL://kafka-1:9093", source: STATIC_BROKER_CONFIG}
              inter.broker.listener.name: {value: SSL, source: STATIC_BROKER_CONFIG}
              ssl.client.auth: {value: required, source: STATIC_BROKER_CONFIG}
              authorizer.class.name: {value: kafka.security.authorizer.AclAuthorizer, source: STATIC_BROKER_CONFIG}
        probes:
          - {broker: 1, host: kafka-1, port: 9093, listener: SSL, chain: [{subject: CN=kafka, issuer: CN=ca}]}
