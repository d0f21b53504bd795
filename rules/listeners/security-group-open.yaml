id: security-group-open
title: Firewall opens the brokers to every address
impact: exposure
severity: {production: medium, test: low, development: off}
escalate:
  - when: cluster.is_public && ingress.exposes_public_listeners
    severity: {production: critical, test: high, development: high}
for: ingress
require: "!ingress.exposes_brokers && !(ingress.exposes_public_listeners && cluster.is_public)"
message: "{ingress.name} {allows|allow} traffic from {ingress.range} to port {ingress.port_range}."
guide: "5"
references:
  - https://docs.aws.amazon.com/msk/latest/developerguide/port-info.html
  - https://docs.aws.amazon.com/msk/latest/developerguide/change-security-group.html
peers: [prowler/ec2_securitygroup_allow_ingress_from_internet_to_tcp_port_kafka_9092]
why: >-
  Even a private cluster is then reachable from every connected network, through peering, VPNs or
  transit gateways. If ports 2181 or 2182 are included, ZooKeeper by default accepts changes without
  authentication.
fix:
  summary: Replace `{ingress.range}` with the clients' address range or security group
  effect: now
  note: >-
    Allow the clients and the other nodes before you remove the open rule, so that none is
    disconnected.
ko:
  title: 방화벽이 브로커를 모든 주소에 개방합니다
  message: "{ingress.name} 규칙이 {ingress.range}에서 {ingress.port_range} 포트로 오는 트래픽을 허용합니다."
  why: >-
    프라이빗 클러스터라도 피어링, VPN, 전송 게이트웨이로 연결된 모든 네트워크에서 접근할 수 있습니다. 2181이나 2182
    포트가 포함되면 ZooKeeper는 기본적으로 인증 없이 변경을 허용합니다.
  fix:
    summary: "`{ingress.range}` 대신 클라이언트의 주소 범위나 보안 그룹을 지정합니다"
    note: 연결이 끊기지 않도록, 열린 규칙을 제거하기 전에 클라이언트와 다른 노드를 먼저 허용하십시오.
examples:
  - bad: main.tf
    name: the ZooKeeper servers of MSK use the same security group
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        kafka_version          = "3.6.0"
        number_of_broker_nodes = 3
        broker_node_group_info {
          security_groups = [aws_security_group.msk.id]
        }
      }
      resource "aws_security_group" "msk" {
        ingress {
          from_port   = 2181
          to_port     = 2181
          protocol    = "tcp"
          # finding:
          cidr_blocks = ["0.0.0.0/1"]
        }
      }
  - bad: main.tf
    name: clients outside AWS use ports of their own
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        kafka_version          = "3.9.x"
        number_of_broker_nodes = 3
        broker_node_group_info {
          security_groups = [aws_security_group.msk.id]
          connectivity_info {
            public_access { type = "SERVICE_PROVIDED_EIPS" }
          }
        }
      }
      resource "aws_security_group" "msk" {
        ingress {
          from_port   = 9198
          to_port     = 9198
          protocol    = "tcp"
          # finding:
          cidr_blocks = ["0.0.0.0/0"]
        }
      }
  - good: main.tf
    name: KRaft clusters have no ZooKeeper
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        kafka_version          = "3.9.x.kraft"
        number_of_broker_nodes = 3
        broker_node_group_info {
          security_groups = [aws_security_group.msk.id]
        }
      }
      resource "aws_security_group" "msk" {
        ingress {
          from_port   = 2181
          to_port     = 2181
          protocol    = "tcp"
          cidr_blocks = ["0.0.0.0/0"]
        }
      }
  - bad: main.tf
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        broker_node_group_info {
          security_groups = [aws_security_group.msk.id]
        }
      }
      resource "aws_security_group" "msk" {
        ingress {
          from_port   = 9092
          to_port     = 9098
          protocol    = "tcp"
          # finding:
          cidr_blocks = ["0.0.0.0/0"]
        }
      }
  - bad: main.tf
    name: a separate rule for all protocols
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        broker_node_group_info {
          security_groups = [aws_security_group.msk.id]
        }
      }
      resource "aws_security_group" "msk" {}
      resource "aws_security_group_rule" "all" {
        type              = "ingress"
        from_port         = 0
        to_port           = 0
        protocol          = "-1"
        # finding:
        cidr_blocks       = ["0.0.0.0/0"]
        security_group_id = aws_security_group.msk.id
      }
  - good: main.tf
    name: another port, another group, and outgoing traffic
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        broker_node_group_info {
          security_groups = [aws_security_group.msk.id]
        }
      }
      resource "aws_security_group" "msk" {
        ingress {
          from_port   = 9098
          to_port     = 9098
          protocol    = "tcp"
          cidr_blocks = ["10.0.0.0/16"]
        }
        ingress {
          from_port   = 443
          to_port     = 443
          protocol    = "tcp"
          cidr_blocks = ["0.0.0.0/0"]
        }
        egress {
          from_port   = 0
          to_port     = 0
          protocol    = "-1"
          cidr_blocks = ["0.0.0.0/0"]
        }
      }
      resource "aws_security_group" "bastion" {
        ingress {
          from_port   = 0
          to_port     = 65535
          protocol    = "tcp"
          cidr_blocks = ["0.0.0.0/0"]
        }
      }
  - undecided: main.tf
    text: |
      variable "cidr" {}
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        broker_node_group_info {
          security_groups = [aws_security_group.msk.id]
        }
      }
      resource "aws_security_group" "msk" {
        ingress {
          from_port   = 9094
          to_port     = 9094
          protocol    = "tcp"
          cidr_blocks = [var.cidr]
        }
      }
