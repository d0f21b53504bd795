"""Whole audits of Terraform directories: their clusters, findings and notices."""

import pytest
from directories import git
from invocation import Audit

from kafkalint.engine.report import Report

MODULE = """\
resource "aws_msk_cluster" "this" {
  cluster_name           = var.name
  kafka_version          = "3.8.x"
  number_of_broker_nodes = var.brokers
  broker_node_group_info {
    instance_type  = "kafka.m7g.large"
    client_subnets = ["subnet-1", "subnet-2", "subnet-3"]
  }
  configuration_info {
    arn      = aws_msk_configuration.this.arn
    revision = aws_msk_configuration.this.latest_revision
  }
}
resource "aws_msk_configuration" "this" {
  name              = "brokers"
  server_properties = file("${path.module}/server.properties")
}
"""
FILES = {
    "live/main.tf": 'module "kafka" {\n  source  = "../msk"\n  name    = "orders"\n}\n',
    "msk/main.tf": MODULE,
    "msk/variables.tf": 'variable "name" {}\nvariable "brokers" {\n  default = 2\n}\n',
    "msk/server.properties": "auto.create.topics.enable=true\n",
    "network/main.tf": 'resource "aws_vpc" "x" {\n  cidr_block = = 1\n}\n',
}


def rule_ids(report: Report) -> set[str]:
    return {finding.rule.id for finding in report.findings}


def test_directory_is_read_with_its_modules(audit: Audit) -> None:
    report = audit(FILES, pedantic=True)
    (cluster,) = report.clusters

    assert cluster.name == "orders"
    assert {"live/main.tf", "msk/main.tf", "msk/server.properties"} <= set(cluster.files)
    assert {"broker-count-below-three", "auto-create-topics-enabled"} <= rule_ids(report)
    assert not report.notices  # The syntax error is in a directory without Kafka.


def test_properties_used_by_terraform_are_not_a_separate_broker(audit: Audit) -> None:
    report = audit(FILES, pedantic=True)
    (finding,) = (f for f in report.findings if f.rule.id == "auto-create-topics-enabled")

    assert [cluster.platform for cluster in report.clusters] == ["msk"]
    assert [(o.path, o.line) for o in finding.locations][:1] == [("msk/server.properties", 1)]


@pytest.mark.parametrize(
    ("provider", "rule"),
    [
        ('provider "kafka" {\n  sasl_password = "hunter2horse"\n}\n', "secret-in-plaintext"),
        ('provider "confluent" {\n  cloud_api_secret = "hunter2horse"\n}\n', "secret-in-plaintext"),
        ('provider "kafka" {\n  sasl_password = var.secret\n}\n', ""),
    ],
)
def test_secret_of_a_provider_counts_without_a_cluster(
    audit: Audit, provider: str, rule: str
) -> None:
    assert rule_ids(audit({"providers.tf": provider}, pedantic=True)) == ({rule} if rule else set())


def test_selected_workspace_is_known(audit: Audit) -> None:
    text = (
        'resource "aws_msk_cluster" "this" {\n  cluster_name = terraform.workspace\n'
        "  number_of_broker_nodes = 3\n}\n"
    )
    report = audit({"main.tf": text, ".terraform/environment": "preview"}, pedantic=True)
    assert report.clusters[0].name == "preview"


@pytest.mark.parametrize(("ignored", "is_found"), [("*.tfvars", False), ("*.log", True)])
def test_a_secret_in_a_file_that_git_ignores_stays_on_this_machine(
    audit: Audit, ignored: str, is_found: bool
) -> None:
    git("init", "-q")
    files = {
        ".gitignore": f"{ignored}\n",
        "terraform.tfvars": 'secret = "hunter2horse"\nname = "orders"\n',
        "main.tf": (
            'variable "secret" {}\nvariable "name" {}\n'
            'provider "confluent" {\n  cloud_api_secret = var.secret\n}\n'
            'resource "confluent_kafka_cluster" "this" {\n  display_name = var.name\n}\n'
            'resource "confluent_kafka_topic" "this" {\n  topic_name = "orders"\n'
            "  credentials {\n    secret = var.secret\n  }\n}\n"
        ),
    }

    report = audit(files, pedantic=True)

    assert report.clusters[0].name == "orders"
    assert ("secret-in-plaintext" in rule_ids(report)) is is_found


API_KEY = 'credentials {\n key = "K4TQ"\n secret = "cfltW9rb27Hd0qLx"\n}\n'


@pytest.mark.parametrize(
    ("kind", "body"),
    [
        ("confluent_kafka_topic", API_KEY),
        ("confluent_kafka_acl", API_KEY),
        ("confluent_schema", API_KEY),
        ("confluent_cluster_link", f"source_kafka_cluster {{\n{API_KEY}}}\n"),
        ("confluent_connector", 'config_sensitive = {"kafka.api.secret" = "cfltW9rb27Hd0qLx"}\n'),
    ],
)
def test_literal_api_secret_is_high_and_names_its_resource(
    audit: Audit, kind: str, body: str
) -> None:
    report = audit({"main.tf": f'resource "{kind}" "orders" {{\n{body}}}\n'}, pedantic=True)

    (finding,) = (item for item in report.findings if item.rule.id == "secret-in-plaintext")
    assert finding.severity.name == "HIGH"
    assert finding.message.startswith(f"A secret of {kind}.orders is stored in plain text")
    assert "hidden" not in finding.message
    assert "cflt" not in finding.message


def test_a_finding_names_the_variable_and_the_call_too(audit: Audit) -> None:
    report = audit(FILES, pedantic=True)
    (finding,) = (f for f in report.findings if f.rule.id == "broker-count-below-three")

    assert [(o.path, o.line) for o in finding.locations] == [
        ("msk/variables.tf", 3), ("msk/main.tf", 4), ("live/main.tf", 1),
    ]  # fmt: skip


@pytest.mark.parametrize("path", ["live/main.tf", "msk/main.tf", "msk", "live"])
def test_a_file_that_is_named_brings_the_rest_of_its_directory(path: str, audit: Audit) -> None:
    report = audit({**FILES, ".git/HEAD": ""}, paths=[path], pedantic=True)

    assert len(report.clusters) == 1
    assert "broker-count-below-three" in rule_ids(report)


def test_a_file_of_variables_that_is_named_has_only_its_own_findings(audit: Audit) -> None:
    report = audit(FILES, paths=["msk/variables.tf"], pedantic=True)

    assert len(report.clusters) == 1
    assert "broker-count-below-three" in rule_ids(report)
    assert all(
        any(origin.path != "msk/main.tf" for origin in finding.locations)
        for finding in report.findings
        if not finding.requirements
    )


def test_malformed_file_makes_the_audit_incomplete_and_the_rest_is_checked(audit: Audit) -> None:
    report = audit({**FILES, "msk/broken.tf": "locals {\n  a = = 1\n}\n"}, pedantic=True)

    assert [(n.kind, n.path, n.line) for n in report.notices] == [
        ("unreadable", "msk/broken.tf", 2)
    ]
    assert report.incomplete
    assert "broker-count-below-three" in rule_ids(report)


@pytest.mark.slow
def test_directory_exceeding_limits_is_reported(audit: Audit) -> None:
    loops = "[for a in range(999) : [for b in range(999) : [for c in range(999) : a]]]"
    report = audit(
        {"main.tf": f'resource "aws_msk_cluster" "x" {{\n  tags = {loops}\n}}\n'}, pedantic=True
    )

    assert report.incomplete and not report.clusters
    assert [(n.kind, n.path) for n in report.notices] == [("unreadable", "main.tf")]
    assert "too many" in report.notices[0].message


def test_stdin_is_evaluated_with_sibling_files(audit: Audit) -> None:
    files = {
        "variables.tf": 'variable "name" {}\nvariable "brokers" {}\n',
        "server.properties": "",
        "terraform.tfvars": "brokers = 1\n",
    }

    report = audit(files, paths=["-"], stdin=MODULE.encode(), stdin_filename="main.tf")

    assert "broker-count-below-three" in rule_ids(report)


SUBNETS = """\
resource "aws_subnet" "kafka" {
  count             = 3
  availability_zone = ["eu-west-1a", "eu-west-1b", "eu-west-1c"][count.index]
}
"""
DIRECT = """\
resource "aws_msk_cluster" "orders" {
  cluster_name           = "orders"
  kafka_version          = "3.8.x"
  number_of_broker_nodes = 3
  broker_node_group_info {
    instance_type  = "kafka.m7g.large"
    client_subnets = aws_subnet.kafka[*].id
    storage_info {
      ebs_storage_info {
        volume_size = 100
      }
    }
  }
  client_authentication {
    sasl {
      iam = true
    }
  }
  encryption_info {
    encryption_in_transit {
      client_broker = "TLS_PLAINTEXT"
    }
  }
  configuration_info {
    arn      = aws_msk_configuration.orders.arn
    revision = aws_msk_configuration.orders.latest_revision
  }
  open_monitoring {
    prometheus {
      jmx_exporter {
        enabled_in_broker = true
      }
      node_exporter {
        enabled_in_broker = false
      }
    }
  }
}
resource "aws_msk_configuration" "orders" {
  name              = "orders"
  kafka_versions    = ["3.8.x"]
  server_properties = <<-EOT
    auto.create.topics.enable = true
    default.replication.factor = 3
  EOT
}
resource "aws_appautoscaling_target" "orders" {
  max_capacity       = 250
  min_capacity       = 1
  resource_id        = aws_msk_cluster.orders.arn
  scalable_dimension = "kafka:broker-storage:VolumeSize"
  service_namespace  = "kafka"
}
resource "aws_appautoscaling_policy" "orders" {
  name               = "orders-broker-storage-scaling"
  policy_type        = "TargetTrackingScaling"
  resource_id        = aws_msk_cluster.orders.arn
  scalable_dimension = "kafka:broker-storage:VolumeSize"
  service_namespace  = "kafka"
  target_tracking_scaling_policy_configuration {
    target_value = 70
    predefined_metric_specification {
      predefined_metric_type = "KafkaBrokerStorageUtilization"
    }
  }
}
"""
COMMUNITY = """\
module "orders" {
  source                     = "terraform-aws-modules/msk-kafka-cluster/aws"
  name                       = "orders"
  kafka_version              = "3.8.x"
  number_of_broker_nodes     = 3
  broker_node_client_subnets = aws_subnet.kafka[*].id
  broker_node_instance_type  = "kafka.m7g.large"
  broker_node_storage_info   = { ebs_storage_info = { volume_size = 100 } }
  client_authentication      = { sasl = { iam = true } }
  jmx_exporter_enabled       = true

  encryption_in_transit_client_broker = "TLS_PLAINTEXT"
  configuration_server_properties = {
    "auto.create.topics.enable"  = true
    "default.replication.factor" = 3
  }
}
"""
CLOUDPOSSE = """\
module "orders" {
  source                  = "cloudposse/msk-apache-kafka-cluster/aws"
  name                    = "orders"
  kafka_version           = "3.8.x"
  subnet_ids              = aws_subnet.kafka[*].id
  broker_instance_type    = "kafka.m7g.large"
  broker_volume_size      = 100

  storage_autoscaling_max_capacity = 250

  create_security_group   = false
  client_broker           = "TLS_PLAINTEXT"
  client_sasl_iam_enabled = true
  jmx_exporter_enabled    = true
  properties = {
    "auto.create.topics.enable"  = true
    "default.replication.factor" = 3
  }
}
"""


@pytest.mark.parametrize("called", [COMMUNITY, CLOUDPOSSE], ids=["community", "cloudposse"])
def test_published_modules_get_findings_of_their_resources(audit: Audit, called: str) -> None:
    def findings_and_undecided(content: str) -> tuple[set[tuple[str, str]], set[str]]:
        report = audit({"main.tf": SUBNETS + content}, pedantic=True)
        return (
            {(finding.rule.id, finding.subject) for finding in report.findings},
            {undecided.rule.id for undecided in report.undecided},
        )

    direct = findings_and_undecided(DIRECT)

    assert ("auto-create-topics-enabled", "brokers 1, 2 and 3") in direct[0]
    if called == COMMUNITY:  # it has the volume size in ignore_changes
        direct[0].remove(("msk-storage-size-reset", "cluster orders"))
    assert findings_and_undecided(called) == direct


SIZED = 'variable "brokers" {}\n' + MODULE.replace("var.name", '"orders"')


@pytest.mark.parametrize(
    "files",
    [
        {"terraform.tfvars": "brokers = 3\n", "dev.tfvars": "brokers = 6\n"},
        {"prod.tfvars": "brokers = 3\n", "dev.tfvars": "brokers = 6\n"},
        {"prod.tfvars": "size = 6\n"},
        {},
    ],
)
def test_unrelated_variable_files_are_ignored(audit: Audit, files: dict[str, str]) -> None:
    assert not audit({"main.tf": SIZED, "server.properties": "", **files}, pedantic=True).notices


WANTED = 'variable "wanted" {\n  default = false\n}\n'
SWITCHED = 'resource "aws_msk_cluster" "this" {\n  count = var.wanted ? 1 : 0\n}\n'
EACH = 'resource "confluent_kafka_cluster" "this" {\n  for_each = var.wanted ? ["a"] : []\n}\n'
PUBLISHED = """\
module "kafka" {
  source = "terraform-aws-modules/msk-kafka-cluster/aws"
  count  = var.wanted ? 1 : 0
}
"""


@pytest.mark.parametrize(
    ("files", "line", "message"),
    [
        ({"main.tf": WANTED + SWITCHED}, 4, "aws_msk_cluster.this creates no cluster: its count"),
        (
            {"main.tf": WANTED + EACH},
            4,
            "confluent_kafka_cluster.this creates no cluster: its for_each",
        ),
        ({"main.tf": WANTED + PUBLISHED}, 4, "module.kafka creates no cluster: its count"),
        (
            {
                "main.tf": WANTED + 'module "kafka" {\n  source = "./msk"\n  count  = 0\n}\n',
                "msk/main.tf": SWITCHED.replace("var.wanted ? 1 : 0", "1"),
            },
            4,
            "module.kafka creates no cluster: its count",
        ),
    ],
)
def test_disabled_cluster_is_reported(
    audit: Audit, files: dict[str, str], line: int, message: str
) -> None:
    report = audit(
        {**files, "terraform.tfvars": "wanted = false"}, paths=["main.tf"], pedantic=True
    )

    assert not report.clusters
    (notice,) = report.notices
    assert (notice.kind, notice.path, notice.line) == ("skipped", "main.tf", line)
    assert notice.message.startswith(message)


@pytest.mark.parametrize(
    "content",
    [
        SWITCHED.replace("var.wanted", "true") + EACH,
        SWITCHED.replace("aws_msk_cluster", "aws_msk_topic"),
        PUBLISHED.replace("count  = var.wanted ? 1 : 0\n", "number_of_broker_nodes = 3\n"),
        'module "site" {\n  source = "./site"\n  count  = 0\n}\n# kafka\n',
    ],
    ids=["one is on", "no cluster", "what a module leaves out itself", "no module of Kafka's"],
)
def test_other_disabled_resources_are_not_reported(audit: Audit, content: str) -> None:
    assert not audit({"main.tf": WANTED + content, "site/main.tf": ""}, pedantic=True).notices


def test_notice_identifies_the_input_that_disables_a_cluster(audit: Audit) -> None:
    call = 'module "kafka" {\n  source = "../msk"\n  wanted = false\n}\n'
    report = audit({"dev/main.tf": call, "msk/main.tf": WANTED + SWITCHED}, pedantic=True)

    (notice,) = report.notices
    assert (notice.path, notice.line) == ("msk/main.tf", 4)
    assert notice.message.startswith("aws_msk_cluster.this creates no cluster for dev: its count")


def test_json_syntax_is_reported_as_unreadable(audit: Audit) -> None:
    report = audit({"main.tf.json": '{"resource": {"aws_msk_cluster": {"x": {}}}}'}, pedantic=True)

    (notice,) = report.notices
    assert (notice.kind, notice.path) == ("unreadable", "main.tf.json")
    assert "terraform show -json tfplan) | kafkalint check -" in notice.message
    assert not report.findings


COMPONENT = """\
module "kafka" {
  source        = "cloudposse/msk-apache-kafka-cluster/aws"
  kafka_version = "3.8.x"
  subnet_ids    = ["subnet-1", "subnet-2", "subnet-3"]
}
"""


def test_label_without_parts_is_an_unknown_name(audit: Audit) -> None:
    (cluster,) = audit({"main.tf": COMPONENT}, pedantic=True).clusters

    assert cluster.managed.name.is_unknown
    assert cluster.managed.configuration_name.is_unknown


def test_disabling_every_access_method_does_not_prove_authentication(audit: Audit) -> None:
    (cluster,) = audit({"main.tf": COMPONENT}, pedantic=True).clusters

    assert cluster.managed.authentication["unauthenticated"].is_unknown
