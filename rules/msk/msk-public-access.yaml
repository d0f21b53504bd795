id: msk-public-access
title: MSK brokers are reachable from the internet
impact: exposure
severity: {production: high, test: high, development: medium}
escalate:
  - when: cluster.violates_public_access_rules
    severity: {production: critical, test: critical, development: high}
for: cluster
when: cluster.is_msk
require: "!cluster.is_public"
message: "MSK cluster {cluster.name} has public_access on: {cluster.is_running ? 'it is reachable from the internet' : 'this opens an existing cluster to the internet, and MSK refuses it for a new one'}"
guide: "5"
references:
  - https://docs.aws.amazon.com/msk/latest/developerguide/public-access.html
  - https://docs.aws.amazon.com/msk/latest/developerguide/aws-access-mult-vpc.html
peers:
  - checkov/CKV_AWS_291
  - kics/54378d69-dd7c-4b08-a43e-80d563396857
  - kics/0ce1ba20-8ba8-4364-836f-40c24b8cb0ab
  - prowler/kafka_cluster_is_public
  - cloudsploit/mskClusterPublicAccess
  - securityhub/MSK.4
why: |
  A single leaked credential or open security group can expose all records. Before MSK enables
  public access, it requires authentication, TLS, and ACLs for SCRAM and mTLS clients, and rejects
  clusters without them.
fix:
  summary: Turn public access off
  argument:
    broker_node_group_info.connectivity_info.public_access.type: DISABLED
  unsafe: true
  note: |
    Clients outside the VPC lose their connection. Connect them first through PrivateLink
    (multi-VPC connectivity), VPC peering or a VPN.
examples:
  - bad: main.tf
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        broker_node_group_info {
          connectivity_info {
            public_access {
              # finding:
              type = "SERVICE_PROVIDED_EIPS"
            }
          }
        }
      }
  - good: main.tf
    name: MSK clusters are private by default
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
      }
  - good: main.tf
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        broker_node_group_info {
          connectivity_info {
            public_access { type = "DISABLED" }
          }
        }
      }
  - undecided: main.tf
    text: |
      variable "access" {}
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        broker_node_group_info {
          connectivity_info {
            public_access { type = var.access }
          }
        }
      }
  - bad: template.yaml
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
              ConnectivityInfo:
                PublicAccess:
                  # finding:
                  Type: SERVICE_PROVIDED_EIPS
