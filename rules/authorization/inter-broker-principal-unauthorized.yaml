id: inter-broker-principal-unauthorized
title: Authorizer rejects the brokers themselves
impact: broken
severity: {production: critical, test: critical, development: high}
about-files: true
for: node
when: node.shows_authorizer && (node.authorizes_votes || node.enforces_acls)
check: authorization.broker_access
guide: "6"
references:
  - https://kafka.apache.org/documentation/#security_authz
  - https://kafka.apache.org/documentation/#security_authz_primitives
why: >-
  A broker that is neither a super user nor allowed ClusterAction by an ACL cannot replicate, and in
  KRaft mode it never finishes starting. Controllers elect a leader only if they are super users,
  even with allow.everyone.if.no.acl.found=true.
problems:
  not-listed:
    title: Broker principal is not a super user
    message: >-
      super.users on {node.name} does not include {item}, the principal of brokers on
      {listener.name:listener|listeners} {listener.name}.
    fix:
      summary: Add `{item}` to `super.users` on every controller and broker
      set: {super.users: "{repaired}"}
      effect: rolling-restart
      unsafe: true
  anonymous:
    title: Authorizer rejects brokers without credentials
    message: >-
      {listener.name:Listener|Listeners} {listener.name} on {node.name}
      {listener.name:identifies|identify} brokers as User:ANONYMOUS, which is not in super.users.
    fix:
      summary: >-
        Enable authentication on {listener.name:listener|listeners} {listener.name}, and add the
        brokers' new principal to `super.users`
      effect: rolling-restart
      note: Never add User:ANONYMOUS, which makes every client without credentials a super user.
  no-super-users:
    title: Authorizer has no super users
    message: "{node.name} {has|have} an authorizer in KRaft mode, but no super.users."
    fix:
      summary: List the principals of all nodes in `super.users` on every controller and broker
      effect: rolling-restart
      note: >-
        With mutual TLS, a principal is "User:" followed by the certificate's subject. Never add
        User:ANONYMOUS.
  no-valid-super-users:
    title: No super user matches a principal
    message: No entry of super.users on {node.name} matches a principal, so the nodes are rejected.
    fix:
      summary: List the principals of all nodes in `super.users`, separated by semicolons
      effect: rolling-restart
      note: Kafka does not split super.users at commas, and has no wildcards there.
  no-subject:
    title: No super user can match a node's certificate
    message: >-
      Listener {listener.name} on {node.name} identifies nodes by certificate, but no entry of
      super.users has the form of a subject.
    fix:
      summary: >-
        Add each node's certificate subject to `super.users`, as in `User:CN=kafka-1,O=Example`. Put
        no space after a comma
      effect: rolling-restart
      note: "`openssl x509 -noout -subject -nameopt RFC2253 -in CERTIFICATE` prints a subject in this form."
  subject-quoted:
    title: Quotes are part of the super users
    message: >-
      super.users on {node.name} is in quotes, so its first and last entries match no certificate on
      listener {listener.name}.
    fix:
      summary: Remove the quotes around `super.users`
      effect: rolling-restart
  subject-rewritten:
    title: Mapping rules rewrite the nodes' subjects
    message: >-
      super.users on {node.name} lists full subjects, but ssl.principal.mapping.rules rewrites them
      on listener {listener.name}.
    fix:
      summary: Replace the subjects in `super.users` with their mapped names (`{names}`)
      effect: rolling-restart
  needs-acl:
    title: Inter-broker user is not a super user
    severity: {production: medium, test: medium, development: medium}
    message: super.users on {node.name} does not include the inter-broker user {item}.
    why: >-
      Brokers can replicate only if an ACL allows this user ClusterAction. A new cluster has no ACLs,
      so writes with acks=all fail.
    fix:
      summary: Add `{item}` to `super.users` on every node, unless an ACL allows it `ClusterAction`
      effect: rolling-restart
  broker-needs-acl:
    title: Controllers reject the brokers
    severity: {production: high, test: high, development: medium}
    message: super.users on {node.name} does not include {item}, which brokers log in as.
    why: >-
      A broker registers at the controllers, and exits unless they allow its user ClusterAction. A
      new cluster has no ACLs, so its brokers never start.
    fix:
      summary: >-
        Add `{item}` to `super.users` on every controller, unless an ACL allows it `ClusterAction`
      effect: rolling-restart
  subject-malformed:
    title: Subject in super.users matches no certificate
    severity: {production: medium, test: medium, development: low}
    escalate:
      - when: excludes_node
        severity: {production: critical, test: critical, development: high}
    message: super.users on {node.name} has a subject in a form that matches no certificate.
    why: Kafka compares the exact text. A node with that certificate cannot join the quorum.
    fix:
      summary: >-
        Write each subject as in `User:CN=kafka-1,O=Example`, without quotes or a space after a
        comma
      effect: rolling-restart
ko:
  title: 인가자가 브로커 자신을 거부합니다
  why: >-
    슈퍼 유저도 아니고 ClusterAction ACL도 없는 브로커는 복제할 수 없고 KRaft 모드에서는 시작도 끝나지
    않습니다. allow.everyone.if.no.acl.found=true여도 컨트롤러는 슈퍼 유저여야만 리더를 선출합니다.
  problems:
    not-listed:
      title: 브로커 주체가 슈퍼 유저가 아닙니다
      message: "{node.name}의 super.users에 {listener.name} 리스너의 브로커 주체({item})가 없습니다."
      fix:
        summary: 모든 컨트롤러와 브로커의 `super.users`에 `{item}` 주체를 추가합니다
    anonymous:
      title: 인가자가 자격 증명 없는 브로커를 거부합니다
      message: >-
        {node.name}의 {listener.name} 리스너에서 브로커는 super.users에 없는
        User:ANONYMOUS로 식별됩니다.
      fix:
        summary: >-
          {listener.name} 리스너에 인증을 활성화하고 브로커의 새 주체를 `super.users`에 추가합니다
        note: User:ANONYMOUS는 절대 추가하지 마십시오. 자격 증명 없는 모든 클라이언트가 슈퍼 유저가 됩니다.
    no-super-users:
      title: 인가자에 슈퍼 유저가 없습니다
      message: "{node.name}에 KRaft 모드의 인가자가 있지만 super.users가 없습니다."
      fix:
        summary: 모든 컨트롤러와 브로커의 `super.users`에 모든 노드의 주체를 적습니다
        note: >-
          상호 TLS에서 주체는 "User:" 뒤에 인증서의 subject를 붙인 값입니다. User:ANONYMOUS는 절대
          추가하지 마십시오.
    no-valid-super-users:
      title: 어떤 주체와도 일치하는 슈퍼 유저가 없습니다
      message: "{node.name}의 super.users에 주체와 일치하는 항목이 없어 노드가 거부됩니다."
      fix:
        summary: "`super.users`에 모든 노드의 주체를 세미콜론으로 구분해 적습니다"
        note: Kafka는 super.users를 쉼표로 나누지 않으며 와일드카드도 지원하지 않습니다.
    no-subject:
      title: 노드의 인증서와 일치할 수 있는 슈퍼 유저가 없습니다
      message: "{node.name}의 {listener.name} 리스너는 인증서로 노드를 식별하지만 super.users에 subject 형식의 항목이 없습니다."
      fix:
        summary: >-
          각 노드의 인증서 subject를 `User:CN=kafka-1,O=Example`처럼 `super.users`에 추가합니다.
          쉼표 뒤에는 공백을 넣지 않습니다
        note: "`openssl x509 -noout -subject -nameopt RFC2253 -in CERTIFICATE` 명령이 이 형식으로 출력합니다."
    subject-quoted:
      title: 따옴표가 슈퍼 유저 이름에 포함됩니다
      message: "{node.name}의 super.users가 따옴표로 묶여 있어 첫 항목과 마지막 항목이 {listener.name} 리스너의 인증서와 일치하지 않습니다."
      fix: "`super.users`를 묶은 따옴표를 제거합니다"
    subject-rewritten:
      title: 매핑 규칙이 노드의 subject를 바꿉니다
      message: "{node.name}의 super.users에는 subject 전체가 있지만 {listener.name} 리스너에서 ssl.principal.mapping.rules가 이를 바꿉니다."
      fix: "`super.users`의 subject를 매핑된 이름(`{names}`)으로 바꿉니다"
    needs-acl:
      title: 브로커 간 사용자가 슈퍼 유저가 아닙니다
      message: "{node.name}의 super.users에 브로커 간 사용자({item})가 없습니다."
      why: 이 사용자에게 ClusterAction을 허용하는 ACL이 있어야만 복제할 수 있습니다. 새 클러스터에는 ACL이 없어 acks=all 쓰기가 실패합니다.
      fix: "`ClusterAction` ACL이 없다면 모든 노드의 `super.users`에 `{item}` 주체를 추가합니다"
    broker-needs-acl:
      title: 컨트롤러가 브로커를 거부합니다
      message: "{node.name}의 super.users에 브로커가 로그인하는 주체({item})가 없습니다."
      why: >-
        브로커는 컨트롤러에 등록하며, 그 사용자에게 ClusterAction이 허용되지 않으면 종료됩니다. 새
        클러스터에는 ACL이 없으므로 브로커가 시작되지 않습니다.
      fix: "`ClusterAction` ACL이 없다면 모든 컨트롤러의 `super.users`에 `{item}` 주체를 추가합니다"
    subject-malformed:
      title: super.users의 subject가 어떤 인증서와도 일치하지 않습니다
      message: "{node.name}의 super.users에 어떤 인증서와도 일치하지 않는 형식의 subject가 있습니다."
      why: Kafka는 문자열을 그대로 비교합니다. 그 인증서를 쓰는 노드는 쿼럼에 참여할 수 없습니다.
      fix: 각 subject를 `User:CN=kafka-1,O=Example`처럼 따옴표와 쉼표 뒤 공백 없이 적습니다
examples:
  - bad: compose
    name: a controller listener without credentials
    by-hand: as a super user, User:ANONYMOUS would let every client in
    text: |
      services:
        kafka:
          image: bitnami/kafka:3.9.0
          environment:
            KAFKA_CFG_NODE_ID: 1
            KAFKA_CFG_PROCESS_ROLES: broker,controller
            KAFKA_CFG_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
            KAFKA_CFG_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_CFG_LISTENERS: CLIENT://:9092,CONTROLLER://:9093
            KAFKA_CFG_LISTENER_SECURITY_PROTOCOL_MAP: CLIENT:SASL_PLAINTEXT,CONTROLLER:PLAINTEXT
            KAFKA_CFG_INTER_BROKER_LISTENER_NAME: CLIENT
            KAFKA_CFG_SASL_MECHANISM_INTER_BROKER_PROTOCOL: PLAIN
            KAFKA_INTER_BROKER_USER: ops
            KAFKA_INTER_BROKER_PASSWORD: ${OPS_PASSWORD}
            KAFKA_CFG_AUTHORIZER_CLASS_NAME: org.apache.kafka.metadata.authorizer.StandardAuthorizer
            # finding: anonymous
            KAFKA_CFG_SUPER_USERS: User:ops
  - bad: server.properties
    name: another user than the one that nodes log in to controllers as
    text: |
      process.roles=broker,controller
      node.id=1
      controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093
      listeners=SASL_SSL://:9092,CONTROLLER://:9093
      security.inter.broker.protocol=SASL_SSL
      listener.security.protocol.map=SASL_SSL:SASL_SSL,CONTROLLER:SASL_SSL
      controller.listener.names=CONTROLLER
      sasl.enabled.mechanisms=PLAIN
      sasl.mechanism.inter.broker.protocol=PLAIN
      sasl.mechanism.controller.protocol=PLAIN
      listener.name.sasl_ssl.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username="broker" password="${file:/run/secrets/kafka:broker}";
      listener.name.controller.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username="controller" password="${file:/run/secrets/kafka:controller}";
      authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
      # finding: not-listed
      super.users=User:broker
  - bad: controller.properties
    name: only the controllers are super users on the controller
    by-hand: an ACL may allow the brokers
    files:
      controller.properties: |
        process.roles=controller
        node.id=1
        controller.quorum.voters=1@c1:9093
        listeners=CONTROLLER://:9093
        listener.security.protocol.map=CONTROLLER:SASL_SSL
        controller.listener.names=CONTROLLER
        sasl.enabled.mechanisms=PLAIN
        sasl.mechanism.controller.protocol=PLAIN
        listener.name.controller.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username="controller" password="${file:/run/secrets/kafka:controller}";
        authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
        # finding: broker-needs-acl
        super.users=User:controller
      broker.properties: |
        process.roles=broker
        node.id=2
        controller.quorum.voters=1@c1:9093
        listeners=SASL_SSL://:9092
        listener.security.protocol.map=SASL_SSL:SASL_SSL,CONTROLLER:SASL_SSL
        controller.listener.names=CONTROLLER
        sasl.mechanism.controller.protocol=PLAIN
        listener.name.controller.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username="broker" password="${file:/run/secrets/kafka:broker}";
  - undecided: compose
    name: an ACL may allow User:ANONYMOUS
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            KAFKA_AUTHORIZER_CLASS_NAME: kafka.security.authorizer.AclAuthorizer
            KAFKA_SUPER_USERS: User:admin
  - bad: server.properties
    name: there are no super users by default
    by-hand: the name in the broker's certificate is not in the file
    text: |
      process.roles=broker,controller
      node.id=1
      controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093
      listeners=SSL://:9092,CONTROLLER://:9093
      security.inter.broker.protocol=SSL
      ssl.client.auth=required
      listener.security.protocol.map=SSL:SSL,CONTROLLER:SSL
      controller.listener.names=CONTROLLER
      # finding: no-super-users
      authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
  - bad: server.properties
    name: commas join all super users into one name
    by-hand: the name in the broker's certificate is not in the file
    text: |
      process.roles=broker,controller
      node.id=1
      controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093
      listeners=SSL://:9092,CONTROLLER://:9093
      security.inter.broker.protocol=SSL
      ssl.client.auth=required
      listener.security.protocol.map=SSL:SSL,CONTROLLER:SSL
      controller.listener.names=CONTROLLER
      authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
      # finding: no-valid-super-users
      super.users=User:CN=k1,O=Shop, User:CN=k2,O=Shop, User:CN=k3,O=Shop
  - bad: server.properties
    name: only an ACL can allow the broker's user
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=SASL_SSL://:9092
      security.inter.broker.protocol=SASL_SSL
      sasl.enabled.mechanisms=SCRAM-SHA-512
      sasl.mechanism.inter.broker.protocol=SCRAM-SHA-512
      listener.name.sasl_ssl.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="broker" password="${file:/run/secrets/kafka:broker}";
      authorizer.class.name=kafka.security.authorizer.AclAuthorizer
      # finding: needs-acl
      super.users=User:admin
  - good: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=SASL_SSL://:9092
      security.inter.broker.protocol=SASL_SSL
      sasl.enabled.mechanisms=SCRAM-SHA-512
      sasl.mechanism.inter.broker.protocol=SCRAM-SHA-512
      listener.name.sasl_ssl.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username="broker" password="${file:/run/secrets/kafka:broker}";
      authorizer.class.name=kafka.security.authorizer.AclAuthorizer
      super.users=User:admin;User:broker
  - good: compose
    name: a third-party authorizer has its own rules
    text: |
      services:
        kafka:
          image: confluentinc/cp-server:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            KAFKA_AUTHORIZER_CLASS_NAME: io.confluent.kafka.security.authorizer.ConfluentServerAuthorizer
  - undecided: server.properties
    name: the broker's certificate is not available
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      listeners=SSL://:9092
      security.inter.broker.protocol=SSL
      ssl.client.auth=required
      authorizer.class.name=kafka.security.authorizer.AclAuthorizer
      super.users=User:CN=kafka-0
  - bad: server.properties
    name: a subject with spaces, as keytool prints it
    text: |
      process.roles=controller
      node.id=1
      controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093
      listeners=CONTROLLER://:9093
      listener.security.protocol.map=CONTROLLER:SSL
      controller.listener.names=CONTROLLER
      ssl.client.auth=required
      authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
      # finding: no-subject
      super.users=User:CN=kafka, O=Shop;User:admin
  - bad: server.properties
    name: a list in quotes
    text: |
      process.roles=controller
      node.id=1
      controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093
      listeners=CONTROLLER://:9093
      listener.security.protocol.map=CONTROLLER:SSL
      controller.listener.names=CONTROLLER
      ssl.client.auth=required
      authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
      # finding: subject-quoted
      super.users="User:CN=kafka;User:admin"
  - bad: server.properties
    name: only one subject has spaces
    text: |
      process.roles=controller
      node.id=1
      controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093
      listeners=CONTROLLER://:9093
      listener.security.protocol.map=CONTROLLER:SSL
      controller.listener.names=CONTROLLER
      ssl.client.auth=required
      authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
      # finding: subject-malformed
      super.users=User:CN=kafka, O=Shop;User:CN=admin
  - bad: server.properties
    name: allowing everyone does not help voters
    text: |
      process.roles=controller
      node.id=1
      controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093
      listeners=CONTROLLER://:9093
      controller.listener.names=CONTROLLER
      authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
      allow.everyone.if.no.acl.found=true
      # finding: anonymous
      super.users=User:admin
  - bad: server.properties
    name: full subjects beside rules that shorten them
    text: |
      process.roles=controller
      node.id=1
      controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093
      listeners=CONTROLLER://:9093
      controller.listener.names=CONTROLLER
      authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
      listener.security.protocol.map=CONTROLLER:SSL
      ssl.client.auth=required
      ssl.principal.mapping.rules=RULE:^CN=(.*?),.*$/$1/,DEFAULT
      # finding: subject-rewritten
      super.users=User:CN=kafka,O=Shop
  - good: server.properties
    name: mapped names
    text: |
      process.roles=controller
      node.id=1
      controller.quorum.voters=1@k1:9093,2@k2:9093,3@k3:9093
      listeners=CONTROLLER://:9093
      controller.listener.names=CONTROLLER
      authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
      listener.security.protocol.map=CONTROLLER:SSL
      ssl.client.auth=required
      ssl.principal.mapping.rules=RULE:^CN=(.*?),.*$/$1/,DEFAULT
      super.users=User:kafka
