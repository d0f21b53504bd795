id: msk-port-closed
title: Security group does not open a port that MSK serves
impact: broken
severity: {production: critical, test: critical, development: high}
about-files: true
for: cluster
when: cluster.platform in ["msk", "msk-serverless"] && is_known(cluster.managed.open_ports)
check: msk.ports
references:
  - https://docs.aws.amazon.com/msk/latest/developerguide/port-info.html
why: >-
  Connections to a closed port time out. MSK uses 9092 for plaintext, 9094 for TLS, 9096 for SASL/SCRAM
  and 9098 for IAM, and 9194, 9196 and 9198 for public access.
fix:
  summary: >-
    Open TCP {ports:port|ports} {ports} to the clients in the security group, and close unused ports
  effect: now
problems:
  client-ports-closed:
    title: Security group blocks all MSK clients
    message: >-
      Cluster {cluster.name} serves clients on {ports:port|ports} {ports}, which its security group
      does not open.
  public-ports-closed:
    title: Security group blocks public access to MSK
    message: >-
      Cluster {cluster.name} serves internet clients on {ports:port|ports} {ports}, which its
      security group does not open.
  mechanism-port-closed:
    title: Security group blocks an authentication method
    severity: {production: medium, test: medium, development: medium}
    pedantic: true
    message: >-
      Cluster {cluster.name} serves {item} clients on {ports:port|ports} {ports}, which its security
      group does not open.
ko:
  title: 보안 그룹이 MSK가 사용하는 포트를 열지 않습니다
  why: >-
    닫힌 포트로의 연결은 시간 초과됩니다. MSK는 평문에 9092, TLS에 9094, SASL/SCRAM에 9096, IAM에 9098, 퍼블릭 액세스에 9194, 9196,
    9198 포트를 사용합니다.
  fix: 보안 그룹에서 클라이언트에 TCP {ports} 포트를 열고 사용하지 않는 포트는 닫습니다
  problems:
    client-ports-closed:
      title: 보안 그룹이 모든 MSK 클라이언트를 차단합니다
      message: 클러스터 {cluster.name}의 클라이언트 포트({ports})가 보안 그룹에서 열려 있지 않습니다.
    public-ports-closed:
      title: 보안 그룹이 MSK 퍼블릭 액세스를 차단합니다
      message: 클러스터 {cluster.name}의 인터넷 클라이언트 포트({ports})가 보안 그룹에서 열려 있지 않습니다.
    mechanism-port-closed:
      title: 보안 그룹이 인증 방식 하나를 차단합니다
      message: 클러스터 {cluster.name}의 {item} 클라이언트 포트({ports})가 보안 그룹에서 열려 있지 않습니다.
examples:
  - bad: main.tf
    name: MSK Serverless has only the port for IAM
    text: |
      resource "aws_msk_serverless_cluster" "this" {
        cluster_name = "orders"
        vpc_config {
          subnet_ids         = ["subnet-1", "subnet-2"]
          security_group_ids = [aws_security_group.this.id]
        }
      }
      resource "aws_security_group" "this" {
        ingress {
          # finding: client-ports-closed
          from_port   = 9092
          to_port     = 9094
          protocol    = "tcp"
          cidr_blocks = ["10.0.0.0/16"]
        }
      }
  - bad: main.tf
    name: a rule of its own
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        broker_node_group_info {
          client_subnets  = ["subnet-1", "subnet-2", "subnet-3"]
          security_groups = [aws_security_group.this.id]
        }
      }
      resource "aws_security_group" "this" {
        name = "msk"
      }
      resource "aws_vpc_security_group_ingress_rule" "kafka" {
        security_group_id = aws_security_group.this.id
        cidr_ipv4         = "10.0.0.0/16"
        # finding: client-ports-closed
        from_port         = 9092
        to_port           = 9092
        ip_protocol       = "tcp"
      }
  - bad: main.tf
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        broker_node_group_info {
          client_subnets  = ["subnet-1", "subnet-2", "subnet-3"]
          security_groups = [aws_security_group.this.id]
        }
        client_authentication {
          sasl {
            scram = true
          }
        }
      }
      resource "aws_security_group" "this" {
        ingress {
          # finding: client-ports-closed
          from_port   = 9094
          to_port     = 9094
          protocol    = "tcp"
          cidr_blocks = ["10.0.0.0/16"]
        }
      }
  - bad: main.tf
    name: the internet has ports of its own
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        broker_node_group_info {
          client_subnets  = ["subnet-1", "subnet-2", "subnet-3"]
          security_groups = [aws_security_group.this.id]
          connectivity_info {
            public_access {
              type = "SERVICE_PROVIDED_EIPS"
            }
          }
        }
        client_authentication {
          sasl {
            scram = true
          }
        }
      }
      resource "aws_security_group" "this" {
        ingress {
          # finding: public-ports-closed
          from_port   = 9096
          to_port     = 9096
          protocol    = "tcp"
          cidr_blocks = ["10.0.0.0/16"]
        }
      }
  - bad: main.tf
    name: one of two ways to log in
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        broker_node_group_info {
          client_subnets  = ["subnet-1", "subnet-2", "subnet-3"]
          security_groups = [aws_security_group.this.id]
        }
        client_authentication {
          sasl {
            scram = true
            iam   = true
          }
        }
      }
      resource "aws_security_group" "this" {
        ingress {
          # finding: mechanism-port-closed
          from_port   = 9096
          to_port     = 9096
          protocol    = "tcp"
          cidr_blocks = ["10.0.0.0/16"]
        }
      }
  - good: main.tf
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        configuration_info {
          arn      = aws_msk_configuration.this.arn
          revision = aws_msk_configuration.this.latest_revision
        }
        broker_node_group_info {
          client_subnets  = ["subnet-1", "subnet-2", "subnet-3"]
          security_groups = [aws_security_group.this.id]
        }
        client_authentication {
          sasl {
            scram = true
          }
        }
      }
      resource "aws_security_group" "this" {
        ingress {
          from_port   = 9096
          to_port     = 9096
          protocol    = "tcp"
          cidr_blocks = ["10.0.0.0/16"]
        }
      }
      resource "aws_msk_configuration" "this" {
        name              = "orders"
        server_properties = <<-EOT
          unclean.leader.election.enable=false
          allow.everyone.if.no.acl.found=false
        EOT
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
  - good: main.tf
    name: a security group of another stack
    text: |
      variable "group" {}
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        storage_mode           = "TIERED"
        broker_node_group_info {
          client_subnets  = ["subnet-1", "subnet-2", "subnet-3"]
          security_groups = [var.group]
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
  - good: main.tf
    name: ZooKeeper's TLS port is optional
    text: |
      resource "aws_msk_cluster" "this" {
        cluster_name           = "orders"
        number_of_broker_nodes = 3
        kafka_version          = "3.9.x"
        storage_mode           = "TIERED"
        broker_node_group_info { security_groups = [aws_security_group.this.id] }
      }
      resource "aws_security_group" "this" {
        ingress {
          from_port   = 9094
          to_port     = 9094
          protocol    = "tcp"
          cidr_blocks = ["10.0.0.0/16"]
        }
        ingress {
          from_port   = 2181
          to_port     = 2181
          protocol    = "tcp"
          cidr_blocks = ["10.0.0.0/16"]
        }
      }
  - undecided: main.tf
    name: an unknown switch may enable the open port
    text: |
      resource "aws_msk_cluster" "this" {
        broker_node_group_info { security_groups = [aws_security_group.this.id] }
        client_authentication {
          sasl { iam = var.iam }
        }
      }
      resource "aws_security_group" "this" {
        ingress {
          from_port = 9098
          to_port   = 9098
        }
      }
