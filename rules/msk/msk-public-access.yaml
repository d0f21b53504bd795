id: msk-public-access
title: MSK brokers are reachable from the internet
impact: exposure
severity: {production: medium, test: medium, development: low}
escalate:
  - when: cluster.violates_public_access_rules
    severity: {production: critical, test: critical, development: high}
for: cluster
when: cluster.is_msk
require: "!cluster.is_public"
message: Cluster {cluster.name} has public access enabled.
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
why: >-
  One leaked credential can expose the records to the internet. MSK also rejects public access for
  a new cluster, and for one that lacks authentication, TLS, or ACLs for SCRAM and mTLS clients.
fix:
  summary: Disable public access
  short: Connect outside clients through PrivateLink or a VPN first, then disable public access
  argument:
    broker_node_group_info.connectivity_info.public_access.type: DISABLED
  unsafe: true
  note: >-
    Clients outside the VPC lose their connection. First connect them through PrivateLink (multi-VPC
    connectivity), VPC peering or a VPN.
ko:
  title: 인터넷에서 MSK 브로커에 접근할 수 있습니다
  message: 클러스터 {cluster.name}의 퍼블릭 액세스가 켜져 있습니다.
  why: >-
    자격 증명 하나만 유출되어도 레코드가 인터넷에 노출될 수 있습니다. 또한 MSK는 새 클러스터이거나 인증, TLS, SCRAM 및 mTLS 클라이언트용 ACL이 없으면
    퍼블릭 액세스를 거부합니다.
  fix:
    summary: 퍼블릭 액세스를 끕니다
    short: 먼저 외부 클라이언트를 PrivateLink나 VPN으로 연결한 뒤 퍼블릭 액세스를 끕니다
    note: VPC 밖의 클라이언트는 연결이 끊깁니다. 먼저 PrivateLink(다중 VPC 연결), VPC 피어링 또는 VPN으로 연결하십시오.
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
        broker_node_group_info { instance_type = "express.m7g.large" }
      }
  - good: main.tf
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        storage_mode           = "TIERED"
        broker_node_group_info {
          connectivity_info {
            public_access { type = "DISABLED" }
          }
        }
      }
      resource "aws_appautoscaling_target" "msk" {
        scalable_dimension = "kafka:broker-storage:VolumeSize"
        resource_id        = aws_msk_cluster.this.arn
        max_capacity       = 4000
      }
      resource "aws_appautoscaling_policy" "msk" {
        policy_type = "TargetTrackingScaling"
        resource_id = aws_appautoscaling_target.msk.resource_id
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
