"""kafkalint audits each deployment of a module, such as a tfvars file, with its own inputs."""

import pytest
from directories import Tree, git
from invocation import Audit, audit_files

from kafkalint.audit import Options, audit_clusters
from kafkalint.engine.requirements import Checklist
from kafkalint.model import Cluster, Unit

MODULE = """\
variable "environment" { default = "dev" }
variable "brokers" {}
resource "aws_msk_cluster" "this" {
  cluster_name           = "events"
  number_of_broker_nodes = var.brokers
}
"""
TOPIC = """\
provider "kafka" { bootstrap_servers = ["%s:9094"] }
resource "kafka_topic" "this" {
  name   = "%s"
  config = { %s }
}
"""
MSK = "b-1.events.abc123.c2.kafka.eu-west-1.amazonaws.com"


def checklist(cluster: Cluster) -> Checklist:
    report = audit_clusters([cluster], (), Options())
    return report.checklist_of(report.clusters[0])


def units(path: str = ".") -> list[Unit]:
    return [cluster.unit for cluster in audit_files(paths=[path]).clusters if cluster.unit]


def rule_ids() -> set[str]:
    return {finding.rule.id for finding in audit_files(pedantic=True).findings}


@pytest.mark.slow
@pytest.mark.parametrize("directory", ["stacks/msk/env", "stacks/vars", "environments"])
def test_each_variable_file_is_a_unit_that_can_be_checked_alone(tree: Tree, directory: str) -> None:
    east, west = (f"{directory}/{name}/terraform.tfvars" for name in ("east", "west"))
    tree(
        {
            "stacks/msk/main.tf": MODULE,
            east: "brokers = 2",
            west: 'brokers = 3\nenvironment = "prod"',
        }
    )

    git("init", "-q")

    assert [(unit.path, unit.environment) for unit in units()] == [(east, "dev"), (west, "prod")]
    assert units(west) == units(f"{directory}/west") == units("stacks/msk")[1:]


def test_only_an_unused_module_uses_defaults(tree: Tree) -> None:
    call = 'module "a" {\n  source = "../modules/used"\n  environment = "prod"\n}\n'
    tree({"modules/used/main.tf": MODULE, "modules/spare/main.tf": MODULE, "eu/main.tf": call})

    assert units() == [
        Unit("eu", "eu", (), "prod"),
        Unit("modules/spare", "modules/spare", (), "dev", uses_defaults=True, has_defaults=True),
    ]


@pytest.mark.parametrize(
    ("host", "other", "topic", "count"),
    [
        ("kafka.internal", "prod/dev-tools", "builds", 1),
        ("kafka.internal", "dev/tools", "builds", 2),
        ("kafka.internal", "prod/us", "sales", 2),
        ("localhost", "prod/tools", "builds", 2),
        (MSK, "tools", "builds", 1),
    ],
)
def test_stacks_of_one_cluster_are_joined(
    audit: Audit, host: str, other: str, topic: str, count: int
) -> None:
    files = {
        "prod/shop/main.tf": TOPIC % (host, "sales", ""),
        f"{other}/main.tf": TOPIC % (host, topic, ""),
    }
    clusters = audit(files).clusters

    assert len(clusters) == count
    assert sum(len(cluster.declared_topics) for cluster in clusters) == 2


@pytest.mark.parametrize(
    ("path", "form"),
    [
        ("main.tf", 'module "events" {\n  source = "%s"\n  %s\n}\n'),
        ("terragrunt.hcl", 'terraform { source = "%s" }\ninputs = { %s }\n'),
    ],
)
def test_remote_module_is_not_checked_except_for_broker_settings(
    audit: Audit, path: str, form: str
) -> None:
    source = "git::https://git.example/modules.git//"
    report = audit(
        {
            f"a/{path}": form % (f"{source}kafka", 'config = { "default.replication.factor" = 1 }'),
            f"b/{path}": form % (f"{source}kafka-connect", 'kafka_brokers = "a:9092"'),
        }
    )
    (cluster,) = report.clusters
    statuses = {name: result.status.value for name, result in checklist(cluster).items()}

    assert [(notice.kind, notice.path) for notice in report.notices] == [
        ("unreadable", f"a/{path}")
    ]
    assert "replication-factor-below-two" in rule_ids()
    assert {name for name in statuses if statuses[name] != "unknown"} == {"replication", "min-isr"}


def test_terragrunt_unit_of_a_published_module_is_evaluated(tree: Tree) -> None:
    unit = """\
terraform { source = "tfr:///terraform-aws-modules/msk-kafka-cluster/aws?version=3.1.0" }
locals {
  account = yamldecode(file(find_in_parent_folders("account.yaml")))
  env     = local.account.name
}
inputs = { number_of_broker_nodes = local.account.brokers }
"""
    tree({"eu/events/terragrunt.hcl": unit, "eu/account.yaml": "name: prod\nbrokers: 2\n"})

    assert [(unit.name, unit.environment) for unit in units()] == [("eu/events", "prod")]
    assert "broker-count-below-three" in rule_ids()


@pytest.mark.parametrize(("local", "is_reported"), [(3_600_000, False), (-2, True)])
def test_tiered_topic_needs_only_a_local_limit(tree: Tree, local: int, is_reported: bool) -> None:
    config = (
        '"cleanup.policy" = "delete", "retention.ms" = -1, "retention.bytes" = -1, '
        '"remote.storage.enable" = true, "local.retention.bytes" = -2, '
        f'"local.retention.ms" = {local}'
    )
    tree({"main.tf": TOPIC % (MSK, "audit", config)})

    assert ("retention-unbounded" in rule_ids()) == is_reported


def test_parameters_and_pulumi_variables_declare_the_environment(tree: Tree) -> None:
    tree(
        {
            "a/msk.yaml": "Parameters:\n  EnvType: {Type: String, Default: qa}\n"
            "Resources:\n  Events:\n    Type: AWS::MSK::Cluster\n",
            "b/Pulumi.yaml": "name: b\nruntime: yaml\nvariables: {stage: uat}\n"
            "resources:\n  events:\n    type: aws:msk:Cluster\n",
        }
    )

    assert {unit.environment for unit in units()} == {"qa", "uat"}


@pytest.mark.parametrize(
    "resource",
    [
        '"confluentcloud_kafka_cluster" "this" { availability = "HIGH" }',
        '"aws_msk_cluster" "this" {\n  client_authentication { unauthenticated = var.open }\n}',
    ],
)
def test_tls_is_met_if_no_input_can_disable_it(audit: Audit, resource: str) -> None:
    (cluster,) = audit({"main.tf": f'variable "open" {{}}\nresource {resource}\n'}).clusters

    assert checklist(cluster)["tls"].status.value == "met"


@pytest.mark.parametrize(("key", "is_known"), [('"shop"', True), ("var.team", False)])
def test_principal_with_an_unknown_key_is_unknown(audit: Audit, key: str, is_known: bool) -> None:
    text = (
        'variable "team" {}\n'
        'resource "confluent_service_account" "app" { for_each = toset(["shop", "crm"]) }\n'
        'resource "kafka_acl" "read" {\n'
        '  acl_principal = "User:${confluent_service_account.app[KEY].id}"\n}\n'
    )
    (cluster,) = audit({"main.tf": text.replace("KEY", key)}).clusters

    assert cluster.acls[0].principal.is_known == is_known
