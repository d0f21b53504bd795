id: inter-broker-principal-unauthorized
title: The authorizer rejects the brokers themselves
impact: broken
severity: {production: critical, test: critical, development: high}
escalate:
  - when: "!broker.is_kraft"
    severity: {production: high, test: high, development: medium}
for: broker
when: broker.shows_authorizer && broker.enforces_acls
require: broker.may_replicate
message: "super.users on {broker.name} does not include {broker.shown_principal}: other nodes reject this broker unless an ACL allows access"
guide: "6"
references:
  - https://kafka.apache.org/documentation/#security_authz
  - https://kafka.apache.org/documentation/#security_authz_primitives
why: |
  Brokers need the ClusterAction permission to replicate and, in KRaft mode, to register. If the
  broker's principal is neither a super user nor has this permission, replicas fall out of sync, and
  a KRaft broker never finishes starting. The log shows only CLUSTER_AUTHORIZATION_FAILED.
fix:
  summary: '{cluster.brokers_are_anonymous ? "Let the brokers log in, and add their new principal to super.users, never User:ANONYMOUS: every client would be a super user" : "Make the brokers super users, on every controller and broker"}'
  set:
    super.users: "{broker.super_users_with_broker}"
  effect: rolling-restart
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
            # finding: inter-broker-principal-unauthorized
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
      # finding: inter-broker-principal-unauthorized
      super.users=User:broker
  - bad: compose
    name: brokers without credentials are User:ANONYMOUS
    by-hand: as a super user, User:ANONYMOUS would let every client in
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            KAFKA_AUTHORIZER_CLASS_NAME: kafka.security.authorizer.AclAuthorizer
            # finding: inter-broker-principal-unauthorized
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
      # finding: inter-broker-principal-unauthorized
      authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
  - bad: server.properties
    name: another user than the one that the broker logs in as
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
      # finding: inter-broker-principal-unauthorized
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
    name: access is allowed without ACLs
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            KAFKA_AUTHORIZER_CLASS_NAME: kafka.security.authorizer.AclAuthorizer
            KAFKA_ALLOW_EVERYONE_IF_NO_ACL_FOUND: "true"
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
