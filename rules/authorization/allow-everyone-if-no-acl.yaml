id: allow-everyone-if-no-acl
title: Topics without ACLs are open to every client
impact: exposure
severity: {production: critical, test: high, development: off}
escalate:
  - when: cluster.authenticates_only_by_iam
    severity: {production: low, test: low, development: off}
  - when: "!node.sets_allow_everyone"
    severity: {production: high, test: medium}
for: node
when: (node.sets_allow_everyone || (cluster.is_msk && cluster.has_authentication && !cluster.authenticates_only_by_iam)) && (node.has_authorizer || !is_known(node.has_authorizer))
require: "!node.allows_everyone"
message: "{node.name}: topics without ACLs are open to every client (allow.everyone.if.no.acl.found=true)"
guide: "6"
references:
  - https://kafka.apache.org/documentation/#security_authz
peers: [conduktor/ACL-006]
why: |
  New topics have no ACLs, so every client can read and write them until ACLs are added. The
  authorizer protects only what already has an ACL.
fix:
  summary: Add the missing ACLs, then deny access to topics without ACLs
  stages:
    - '{has(cluster.managed) ? "" : cluster.brokers_are_anonymous ? "Give the brokers credentials and make their principal a super user: they are User:ANONYMOUS now and would be locked out." : "Check that the brokers are super users: " + cluster.broker_principals + "."}'
    - Let kafka.authorizer.logger log at DEBUG for a while, so that it names every client and what it does.
    - Add the ACLs of all these clients. Once a topic, a group or the cluster has an ACL, clients without one are denied, so add all of its ACLs together.
    - 'Set allow.everyone.if.no.acl.found=false{has(cluster.managed) ? " in the configuration of the cluster, which then restarts its brokers one at a time" : " on every controller and broker, and restart one node at a time"}.'
examples:
  - bad: compose
    text: |
      services:
        kafka:
          image: confluentinc/cp-kafka:7.6.1
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zk:2181
            KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
            KAFKA_AUTHORIZER_CLASS_NAME: kafka.security.authorizer.AclAuthorizer
            # finding: allow-everyone-if-no-acl
            KAFKA_ALLOW_EVERYONE_IF_NO_ACL_FOUND: "true"
  - bad: controller.properties
    text: |
      process.roles=controller
      node.id=1
      controller.quorum.voters=1@c1:9093,2@c2:9093,3@c3:9093
      listeners=CONTROLLER://:9093
      controller.listener.names=CONTROLLER
      authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
      # finding: allow-everyone-if-no-acl
      allow.everyone.if.no.acl.found=true
  - good: server.properties
    name: Kafka denies access by default
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      authorizer.class.name=kafka.security.authorizer.AclAuthorizer
  - good: server.properties
    name: without an authorizer, the setting has no effect
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      allow.everyone.if.no.acl.found=true
  - good: compose
    text: |
      services:
        kafka:
          image: bitnamilegacy/kafka:3.9.0
          environment:
            KAFKA_CFG_NODE_ID: 0
            KAFKA_CFG_PROCESS_ROLES: controller,broker
            KAFKA_CFG_CONTROLLER_QUORUM_VOTERS: 0@kafka:9093
            KAFKA_CFG_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
            KAFKA_CFG_CONTROLLER_LISTENER_NAMES: CONTROLLER
            KAFKA_CFG_AUTHORIZER_CLASS_NAME: org.apache.kafka.metadata.authorizer.StandardAuthorizer
            KAFKA_CFG_ALLOW_EVERYONE_IF_NO_ACL_FOUND: "false"
  - undecided: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      authorizer.class.name=kafka.security.authorizer.AclAuthorizer
      allow.everyone.if.no.acl.found=${OPEN}
  - bad: main.tf
    name: in an MSK configuration
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        configuration_info {
          arn      = aws_msk_configuration.this.arn
          revision = 1
        }
        client_authentication {
          sasl { scram = true }
        }
      }
      resource "aws_msk_configuration" "this" {
        name              = "orders"
        server_properties = <<-EOT
          auto.create.topics.enable = false
          # finding:
          allow.everyone.if.no.acl.found = true
        EOT
      }
  - bad: main.tf
    name: MSK allows everyone by default, which matters for clients without IAM
    text: |
      # finding:
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        client_authentication {
          sasl { scram = true }
        }
      }
