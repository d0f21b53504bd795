id: unclean-leader-election-enabled
title: Out-of-sync replica can become leader
impact: data-loss
severity: {production: high, test: medium, development: off}
for: topic
when: topic.kind != "internal" && !topic.uses_platform_leader_election
require: "!topic.unclean_election"
message:
  - when: topic.kind == "default"
    text: Unclean leader election is on by default.
  - Unclean leader election is on for {topic.name}.
guide: "6"
references:
  - https://kafka.apache.org/documentation/#brokerconfigs_unclean.leader.election.enable
peers: [axonops/config.election.unclean, conduktor/OPS-002, superstream/unclean]
why: >-
  If all in-sync replicas are down, Kafka elects one that has fallen behind. The records that it
  lacks are lost without an error, even if they were acknowledged.
fix:
  summary: Disable unclean leader election
  short: Set {assignment}
  set:
    unclean.leader.election.enable: false
ko:
  title: 동기화되지 않은 복제본이 리더가 될 수 있습니다
  message:
    - 언클린 리더 선출이 기본으로 켜져 있습니다.
    - "{topic.name}에 언클린 리더 선출이 켜져 있습니다."
  why: 동기화된 복제본이 모두 멈추면 Kafka가 뒤처진 복제본을 리더로 선출합니다. 그 복제본에 없는 레코드는 승인되었더라도 오류 없이 유실됩니다.
  fix:
    summary: 언클린 리더 선출을 끕니다
    short: "{assignment} 설정을 적용합니다"
examples:
  - bad: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      # finding:
      unclean.leader.election.enable=true
  - bad: compose
    text: |
      services:
        kafka:
          image: bitnamilegacy/kafka:3.9
          environment:
            KAFKA_CFG_ZOOKEEPER_CONNECT: zk:2181
            # finding:
            KAFKA_CFG_UNCLEAN_LEADER_ELECTION_ENABLE: "true"
  - good: server.properties
    name: Kafka defaults to false
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      default.replication.factor=3
      min.insync.replicas=2
  - undecided: server.properties
    text: |
      broker.id=0
      log.dirs=/var/lib/kafka
      zookeeper.connect=zk1:2181,zk2:2181,zk3:2181
      unclean.leader.election.enable=${UNCLEAN}
  - bad: main.tf
    name: set in an MSK configuration
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        configuration_info {
          arn      = aws_msk_configuration.this.arn
          revision = aws_msk_configuration.this.latest_revision
        }
      }
      resource "aws_msk_configuration" "this" {
        name              = "orders"
        server_properties = <<-EOT
          # finding:
          unclean.leader.election.enable = true
        EOT
      }
  - good: main.tf
    name: MSK's own default is reported by another rule
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
      }
  - bad: snapshot.yaml
    name: set for all brokers of a running cluster
    finds: ["all brokers · unclean.leader.election.enable"]
    text: |
      brokers:
        - id: 1
          host: kafka-1
          configs: {unclean.leader.election.enable: {value: "true", source: DYNAMIC_DEFAULT_BROKER_CONFIG}}
      topics:
        - {name: orders, partitions: [{id: 0, leader: 1, replicas: [1], isr: [1]}]}
  - undecided: snapshot.yaml
    name: controllers decide it, and their settings are not requested
    text: |
      brokers:
        - id: 1
          host: kafka-1
          configs:
            process.roles: {value: broker, source: STATIC_BROKER_CONFIG}
            unclean.leader.election.enable: {value: "false"}
      quorum: {leader: 101, epoch: 1, high_watermark: 9, voters: [{id: 101, log_end_offset: 9, lag: 0}]}
      topics:
        - {name: orders, partitions: [{id: 0, leader: 1, replicas: [1], isr: [1]}]}
