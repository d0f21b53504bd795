id: msk-implicit-default-config
title: The cluster uses unsafe defaults of MSK
impact: data-loss
severity: {production: high, test: low, development: off}
for: cluster
when: cluster.platform == "msk" && cluster.is_msk
require: size(cluster.risky_msk_defaults) == 0
message: >-
  {join(cluster.msk_default_risks, "; ")}
guide: "5"
references:
  - https://docs.aws.amazon.com/msk/latest/developerguide/msk-default-configuration.html
  - https://docs.aws.amazon.com/msk/latest/developerguide/msk-configuration-properties.html
why: |
  The defaults of MSK differ from those of Kafka. With unclean.leader.election.enable=true, an
  out-of-sync replica can become leader after a failure, and acknowledged records are lost. With
  allow.everyone.if.no.acl.found=true, every SCRAM or TLS client can use topics without ACLs.
fix:
  summary: Give the cluster its own configuration, and override the unsafe defaults in it
  set:
    unclean.leader.election.enable: false
  stages:
    - '{"allow.everyone.if.no.acl.found=true" in cluster.risky_msk_defaults ? "Set unclean.leader.election.enable=false." : ""}'
    - '{"allow.everyone.if.no.acl.found=true" in cluster.risky_msk_defaults ? "Create ACLs for every client that does not use IAM and for the brokers: without them, they lose access." : ""}'
    - '{"allow.everyone.if.no.acl.found=true" in cluster.risky_msk_defaults ? "Set allow.everyone.if.no.acl.found=false." : ""}'
  note: MSK restarts one broker at a time when the cluster names the new revision.
examples:
  - bad: main.tf
    name: no configuration
    by-hand: the cluster has no configuration yet
    text: |
      # finding:
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        kafka_version          = "3.8.x"
        number_of_broker_nodes = 3
        client_authentication {
          sasl { iam = true }
        }
      }
  - bad: main.tf
    name: a configuration without the setting
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        configuration_info {
          arn      = aws_msk_configuration.this.arn
          revision = 1
        }
      }
      resource "aws_msk_configuration" "this" {
        name              = "orders"
        # finding:
        server_properties = <<-EOT
          min.insync.replicas=2
          allow.everyone.if.no.acl.found=false
        EOT
      }
  - good: main.tf
    name: with IAM only, Kafka's ACLs do not apply
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        configuration_info {
          arn      = aws_msk_configuration.this.arn
          revision = aws_msk_configuration.this.latest_revision
        }
        client_authentication {
          sasl { iam = true }
        }
      }
      resource "aws_msk_configuration" "this" {
        name              = "orders"
        server_properties = <<-EOT
          unclean.leader.election.enable = false
        EOT
      }
  - good: main.tf
    name: without authentication, ACLs cannot tell clients apart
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
          unclean.leader.election.enable = false
        EOT
      }
  - bad: main.tf
    name: clients that log in with SCRAM
    by-hand: the ACLs that clients and brokers need first are not in a file
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        configuration_info {
          arn      = aws_msk_configuration.this.arn
          revision = aws_msk_configuration.this.latest_revision
        }
        client_authentication {
          sasl { scram = true }
        }
      }
      resource "aws_msk_configuration" "this" {
        name              = "orders"
        # finding:
        server_properties = <<-EOT
          unclean.leader.election.enable = false
        EOT
      }
  - good: main.tf
    name: Express brokers have a fixed value
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        broker_node_group_info {
          instance_type  = "express.m7g.large"
          client_subnets = ["subnet-1", "subnet-2", "subnet-3"]
        }
        client_authentication {
          sasl { iam = true }
        }
      }
  - good: main.tf
    name: with tiered storage, MSK disables unclean leader election
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        storage_mode           = "TIERED"
        client_authentication {
          sasl { iam = true }
        }
      }
  - undecided: main.tf
    text: |
      variable "configuration_arn" {}
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        configuration_info {
          arn      = var.configuration_arn
          revision = 1
        }
      }
  - bad: template.yaml
    by-hand: the cluster has no configuration yet
    text: |
      Resources:
        # finding:
        Cluster:
          Type: AWS::MSK::Cluster
          Properties:
            ClusterName: orders
            KafkaVersion: 3.8.x
            NumberOfBrokerNodes: 3
            BrokerNodeGroupInfo:
              InstanceType: kafka.m7g.large
              ClientSubnets: [subnet-1, subnet-2, subnet-3]
  - good: template.yaml
    text: |
      Resources:
        Cluster:
          Type: AWS::MSK::Cluster
          Properties:
            ClusterName: orders
            KafkaVersion: 3.8.x
            NumberOfBrokerNodes: 3
            BrokerNodeGroupInfo:
              InstanceType: kafka.m7g.large
              ClientSubnets: [subnet-1, subnet-2, subnet-3]
            ConfigurationInfo:
              Arn: !Ref Configuration
              Revision: 1
            ClientAuthentication:
              Sasl:
                Iam:
                  Enabled: true
        Configuration:
          Type: AWS::MSK::Configuration
          Properties:
            Name: orders
            ServerProperties: |
              unclean.leader.election.enable=false
