"""Typical first drafts of an MSK cluster in Terraform, as input for `fix --new`."""

SUBNETS = '["subnet-1", "subnet-2", "subnet-3"]'
GROUP = 'resource "aws_security_group" "kafka" {\n  name = "kafka"\n%s}\n'
ATTACHED = """
  configuration_info {
    arn      = aws_msk_configuration.main.arn
    revision = aws_msk_configuration.main.latest_revision
  }
"""
SCRAM = "\n  client_authentication {\n    sasl { scram = true }\n  }\n"


def cluster(body: str = "", head: str = "", group: str = '"sg-1"') -> str:
    """Return an `aws_msk_cluster` with three brokers; `head` starts its block, `body` ends it."""
    return f"""\
resource "aws_msk_cluster" "main" {{
{head}  cluster_name  = "rides" # also in DNS
  kafka_version = "3.9.x"

  number_of_broker_nodes = 3

  broker_node_group_info {{
    instance_type   = "kafka.m5.large"
    client_subnets  = {SUBNETS}
    security_groups = [{group}]
  }}
{body}}}
"""


def configuration(properties: str) -> str:
    """Return an `aws_msk_configuration` whose `server_properties` is this HCL expression."""
    header = 'resource "aws_msk_configuration" "main" {\n  name = "rides"\n'
    return f"{header}\n  server_properties = {properties}\n}}\n"


def with_security_group(inline: str = "", standalone: str = "") -> dict[str, str]:
    """Return the Terraform files of a cluster and a security group with these ingress rules."""
    main = cluster(group="aws_security_group.kafka.id")
    return {"main.tf": main, "network.tf": GROUP % inline + standalone}


ENCRYPTION = """
  encryption_info {
    encryption_in_transit { client_broker = var.encryption }
  }
"""
ATTEMPTS: dict[str, dict[str, str]] = {
    "first-attempt": {
        "main.tf": """\
variable "env" { default = "prod" }
variable "vpc_id" {}
variable "subnets" { type = list(string) }
variable "kafka" {
  default = { brokers = 3, encryption = "TLS_PLAINTEXT" }
}

resource "aws_security_group" "msk" {
  vpc_id = var.vpc_id

  dynamic "ingress" {
    for_each = [9092, 2181]
    iterator = port
    content {
      from_port   = port.value
      to_port     = port.value
      protocol    = "tcp"
      cidr_blocks = ["10.0.0.0/16"]
    }
  }
}

resource "aws_msk_configuration" "kafka" {
  name              = "fleet-${var.env}"
  kafka_versions    = ["3.5.1"]
  server_properties = templatefile("${path.module}/server.tftpl", { replicas = 1 })
}

resource "aws_msk_cluster" "kafka" {
  cluster_name           = "fleet-${var.env}"
  kafka_version          = "3.5.1"
  number_of_broker_nodes = var.kafka.brokers

  broker_node_group_info {
    instance_type   = "kafka.t3.small"
    client_subnets  = var.subnets
    security_groups = [aws_security_group.msk.id]
  }

  configuration_info {
    arn      = aws_msk_configuration.kafka.arn
    revision = 1
  }

  client_authentication {
    unauthenticated = true
    sasl {
      scram = true
      iam   = false
    }
  }

  encryption_info {
    encryption_in_transit {
      client_broker = var.kafka.encryption
    }
  }
}

resource "aws_cloudwatch_metric_alarm" "offline" {
  alarm_name          = "offline"
  namespace           = "AWS/Kafka"
  metric_name         = "OfflinePartitionsCount"
  statistic           = "Maximum"
  comparison_operator = "GreaterThanThreshold"
  threshold           = 0
  period              = 60
  evaluation_periods  = 1
  dimensions          = { "Cluster Name" = aws_msk_cluster.kafka.cluster_name }
}
""",
        "server.tftpl": "default.replication.factor=${replicas}\nmin.insync.replicas=1\n",
    },
    "several-files": {
        "main.tf": cluster(ENCRYPTION + ATTACHED, group="aws_security_group.kafka.id"),
        "settings.tf": configuration(
            "<<EOT\ndefault.replication.factor=${local.copies}\n"
            "min.insync.replicas=${local.copies}\nEOT"
        )
        + 'locals {\n  copies = 1\n}\nvariable "encryption" {}\n',
        "terraform.tfvars": 'encryption = "PLAINTEXT" # for now\n',
        "network.tf": GROUP % ""
        + """
resource "aws_security_group_rule" "clients" {
  for_each = toset(["2181", "9092", "9094"])

  type              = "ingress"
  security_group_id = aws_security_group.kafka.id
  from_port         = each.value
  to_port           = each.value
  protocol          = "tcp"
  cidr_blocks = [
    "10.1.0.0/16",
  ]
}

output "servers" {
  value = aws_msk_cluster.main.bootstrap_brokers
}
""",
        "alarms.tf": """\
resource "aws_cloudwatch_metric_alarm" "replicas" {
  alarm_name          = "replicas"
  namespace           = "AWS/Kafka"
  metric_name         = "UnderReplicatedPartitions"
  statistic           = "Maximum"
  comparison_operator = "GreaterThanThreshold"
  threshold           = 0
  period              = 60
  evaluation_periods  = 5
  dimensions          = { "Cluster Name" = "rides", "Broker ID" = "1" }
}
""",
    },
    "variable": {
        "main.tf": cluster(ATTACHED)
        + configuration('"default.replication.factor=${var.copies}"')
        + 'variable "copies" { default = 1 }\n'
    },
    "count-crlf": {"main.tf": cluster(SCRAM, "  count = 1\n\n").replace("\n", "\r\n")},
    "for-each": {"main.tf": cluster(head='  for_each = toset(["eu"])\n\n')},
    "express": {"main.tf": cluster().replace("kafka.m5", "express.m7g")},
    "unattached": {"main.tf": cluster(SCRAM) + configuration(r'"min.insync.replicas=1\n"')},
    "file": {
        "main.tf": cluster(SCRAM + ATTACHED) + configuration('file("${path.module}/msk.conf")'),
        "msk.conf": "default.replication.factor=2",
    },
    "map": {
        "main.tf": cluster(SCRAM + ATTACHED)
        + configuration(r'join("\n", [for k, v in local.kafka : "${k}=${v}"])')
        + 'locals {\n  kafka = {\n    "min.insync.replicas" = "1"\n  }\n}\n'
    },
    "list": {
        "main.tf": cluster(SCRAM + ATTACHED)
        + configuration(r'join("\n", ["min.insync.replicas=3"])')
    },
    "switch": {
        "main.tf": 'variable "iam" { default = false }\n'
        + cluster("""
  dynamic "client_authentication" {
    for_each = var.iam ? [1] : []
    content {
      sasl { iam = true }
    }
  }
""")
    },
    "rule-per-source": with_security_group(
        standalone="""
resource "aws_vpc_security_group_ingress_rule" "apps" {
  for_each = toset(["sg-2", "sg-3"])

  security_group_id            = aws_security_group.kafka.id
  referenced_security_group_id = each.value
  ip_protocol                  = "tcp"
  from_port                    = 9094
  to_port                      = 9094
}
"""
    ),
    "rule-objects": with_security_group("""
  dynamic "ingress" {
    for_each = [{ first = 9094, last = 9094, from = "10.1.0.0/16" }]
    content {
      from_port   = ingress.value.first
      to_port     = ingress.value.last
      protocol    = "tcp"
      cidr_blocks = [ingress.value.from]
    }
  }
"""),
    "local-module": {
        "main.tf": 'module "kafka" {\n  source     = "./kafka"\n  encryption = "PLAINTEXT"\n}\n',
        "kafka/main.tf": cluster(ENCRYPTION) + 'variable "encryption" {}\n',
    },
    "serverless": {
        "main.tf": f"""\
resource "aws_msk_serverless_cluster" "main" {{
  cluster_name = "rides"
  vpc_config {{ subnet_ids = {SUBNETS} }}
  client_authentication {{
    sasl {{
      iam {{ enabled = true }}
    }}
  }}
}}
"""
    },
    "published-module": {
        "main.tf": f"""\
module "kafka" {{
  source = "terraform-aws-modules/msk-kafka-cluster/aws"

  name                                = "rides"
  kafka_version                       = "3.9.x"
  number_of_broker_nodes              = 3
  broker_node_instance_type           = "kafka.m5.large"
  broker_node_client_subnets          = {SUBNETS}
  encryption_in_transit_client_broker = "PLAINTEXT"
  client_authentication               = {{ unauthenticated = true }}
}}
"""
    },
}
