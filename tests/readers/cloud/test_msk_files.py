"""What the files around an MSK cluster prove, and the advice that they get."""

import pytest

STACK = """\
resource "aws_msk_configuration" "orders" {
  server_properties = "default.replication.factor=3\\nmin.insync.replicas=2\\nlog.retention.hours=2"
}
resource "aws_msk_configuration" "other" {
  server_properties = "default.replication.factor=3"
}
resource "aws_msk_cluster" "orders" {
  cluster_name           = "orders"
  kafka_version          = "3.9.x"
  number_of_broker_nodes = 3
  configuration_info {
    arn      = aws_msk_configuration.orders.arn
    revision = aws_msk_configuration.orders.latest_revision
  }
  client_authentication {
    sasl {
      iam   = true
      scram = true
    }
  }
}
"""
LATEST = "aws_msk_configuration.orders.latest_revision"
TOPIC = """\
provider "kafka" {
  bootstrap_servers = split(",", aws_msk_cluster.orders.bootstrap_brokers_tls)
}
resource "kafka_topic" "clicks" {
  name               = "clicks"
  partitions         = 3
  replication_factor = 1
}
"""
SETTINGS = "auto.create.topics.enable=false\nlog.retention.hours=72\n"


def findings(cli, rule: str, files: dict[str, str]) -> list[dict]:
    return cli("check", "--select", rule, "--format", "json", files=files).json["findings"]


@pytest.mark.parametrize(
    ("revision", "status"),
    [
        (LATEST, "met"),
        (f"try({LATEST}, 1)", "met"),
        (f"{LATEST} - 1", "unknown"),
        (f"min({LATEST}, 3)", "unknown"),
        ("aws_msk_configuration.other.latest_revision", "unknown"),
        ("data.aws_ssm_parameter.revision.value", "unknown"),
    ],
)
def test_only_the_latest_revision_has_the_settings_in_the_files(audit, revision, status) -> None:
    report = audit({"main.tf": STACK.replace(LATEST, revision)})

    (cluster,) = report.kafka_clusters
    assert report.checklist_of(cluster)["replication"].status.value == status


@pytest.mark.parametrize(
    ("path", "settings", "clusters"),
    [
        ("msk/kafka-config", SETTINGS, 1),
        ("msk/config/server.properties", SETTINGS, 1),
        ("notes/server.properties", SETTINGS, 2),
        ("msk/kafka-config", f"{SETTINGS}broker.id=1\nzookeeper.connect=zk:2181\n", 2),
    ],
)
def test_settings_that_msk_accepts_are_no_broker(audit, path, settings, clusters) -> None:
    assert len(audit({"msk/main.tf": STACK, path: settings}).kafka_clusters) == clusters


@pytest.mark.parametrize(("key", "expected"), [("retention", 7_200_000), ("segment", 604_800_000)])
def test_topic_inherits_a_duration_in_milliseconds(cli, key, expected) -> None:
    rule = f"""\
id: ours
title: Ours
severity: high
for: topic
when: topic.kind == "declared"
require: topic["{key}.ms"] != {expected}
message: It has that value.
why: Our convention.
fix: Ask us.
"""
    files = {"main.tf": STACK + TOPIC, "ours/ours.yaml": rule, ".kafkalint.yaml": "rules: [ours]"}

    assert len(findings(cli, "ours", files)) == 1


@pytest.mark.parametrize(("min_isr", "restarts"), [("2", False), ("1", True)])
def test_only_a_change_of_the_configuration_restarts_brokers(cli, min_isr, restarts) -> None:
    files = {"main.tf": STACK.replace("replicas=2", f"replicas={min_isr}") + TOPIC}

    result = cli("check", "--select", "replication-factor-below-two", "--full", files=files)

    assert ("restarts the brokers" in " ".join(result.stdout.split())) is restarts


def test_missing_connect_names_an_action_of_the_brokers(cli) -> None:
    policy = """\
resource "aws_iam_policy" "cleanup" {
  policy = jsonencode({Statement = [
    {Effect = "Allow", Action = ["s3:GetObject", "kafka-cluster:DeleteTopic"], Resource = "*"}
  ]})
}
"""
    (finding,) = findings(cli, "msk-iam-permission-missing", {"main.tf": STACK + policy})

    assert "allow kafka-cluster:DeleteTopic," in finding["message"]


@pytest.mark.parametrize("argument", ["secret_string", "secret_string_wo"])
def test_literal_password_of_a_secret_is_reported(audit, argument) -> None:
    secret = f"""\
resource "aws_secretsmanager_secret" "app" {{
  name = "AmazonMSK_app"
}}
resource "aws_secretsmanager_secret_version" "app" {{
  secret_id = aws_secretsmanager_secret.app.id
  {argument} = jsonencode({{username = "app", password = "hunter2horse"}})
}}
"""
    report = audit({"main.tf": STACK + secret})

    assert any("secret" in finding.rule.id for finding in report.findings)


def test_module_that_always_sets_storage_has_nothing_to_remove(cli) -> None:
    call = """\
module "kafka" {
  source               = "cloudposse/msk-apache-kafka-cluster/aws"
  version              = "2.4.0"
  kafka_version        = "3.8.x"
  broker_instance_type = "express.m7g.large"
}
"""
    result = cli("check", "--select", "msk-express-conflict", files={"main.tf": call})

    assert "Set `broker_instance_type` to a Standard type" in result.stdout
