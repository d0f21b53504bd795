"""Thousands of topics are read, and a small file that expands to as many is rejected."""

import json

import pytest
from invocation import Audit
from yaml import safe_dump

from kafkalint.core import limits
from kafkalint.engine.report import Report
from kafkalint.syntax import hcl, yaml
from kafkalint.syntax.text import Text

CLUSTER = """\
resource "aws_msk_cluster" "orders" {
  cluster_name           = "orders"
  kafka_version          = "3.9.x.kraft"
  number_of_broker_nodes = 3
}
provider "kafka" {
  bootstrap_servers = split(",", aws_msk_cluster.orders.bootstrap_brokers_tls)
}
variable "topics" {}
"""
STRIMZI = """\
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata: {name: orders, namespace: kafka}
spec:
  kafka:
    listeners:
      - {name: tls, port: 9093, type: internal, tls: true}
    config:
      default.replication.factor: 3
      min.insync.replicas: 2
  entityOperator: {topicOperator: {}}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata: {name: nodes, namespace: kafka, labels: {strimzi.io/cluster: orders}}
spec:
  replicas: 3
  roles: [broker, controller]
  storage: {type: persistent-claim, size: 100Gi}
"""
MANIFEST = """\
resource "kubernetes_manifest" "topic" {
  count = 900
  manifest = {
    apiVersion = "kafka.strimzi.io/v1"
    kind       = "KafkaTopic"
    metadata   = { name = "t${count.index}", labels = { "strimzi.io/cluster" = "orders" } }
  }
}
"""
FILLER = 'resource "aws_ssm_parameter" "flag" {\n  count = 4500\n}\n'


def topic(repetition: str, name: str = '"orders"', replicas: str = "3") -> str:
    return (
        f'resource "kafka_topic" "this" {{\n  {repetition}\n  name = {name}\n'
        f"  partitions = 6\n  replication_factor = {replicas}\n}}\n"
    )


def beyond_the_limit(module: str, directory: str = "") -> dict[str, str]:
    """Return the files of a root module that calls another one 900 times."""
    call = 'module "a" {\n  source = "./a"\n  count = 900\n}\n'
    return {f"{directory}topics.tf": call, f"{directory}a/main.tf": module}


def replicas_by_name(count: int) -> dict[str, int]:
    """Return topics of which only "unsafe", the last one, has a single replica."""
    names = (f"orders.fulfilment.shipment-updated.v{number}" for number in range(count - 1))
    return {**dict.fromkeys(names, 3), "unsafe": 1}


def reports_last_topic(report: Report) -> bool:
    return any(
        finding.rule.id == "replication-factor-below-two" and "unsafe" in finding.message
        for finding in report.findings
    )


def check(audit: Audit, files: dict[str, str]) -> Report:
    return audit(files, select=("replication-factor-below-two",))


@pytest.mark.slow
def test_lookup_in_a_large_map_is_evaluated_for_each_topic(audit: Audit) -> None:
    resource = topic("for_each = var.topics", "each.key", "lookup(var.topics, each.key)")
    values = json.dumps(replicas_by_name(2_000))

    report = check(audit, {"main.tf": CLUSTER + resource, "terraform.tfvars": f"topics = {values}"})

    assert reports_last_topic(report)
    assert not report.incomplete


@pytest.mark.slow
def test_each_topic_may_have_its_own_module_call(audit: Audit) -> None:
    calls = "".join(
        f'module "t{number}" {{\n  source = "./topic"\n  name = "{name}"\n  rf = {replicas}\n}}\n'
        for number, (name, replicas) in enumerate(replicas_by_name(600).items())
    )
    module = 'variable "name" {}\nvariable "rf" {}\n' + topic("", "var.name", "var.rf")

    report = check(audit, {"main.tf": CLUSTER + calls, "topic/main.tf": module})

    assert reports_last_topic(report)
    assert not report.incomplete


@pytest.mark.parametrize(
    ("source", "path", "form"),
    [
        ("var.topics", "terraform.tfvars", "topics = {}"),
        ("var.topics", "prod.tfvars", "topics = {}"),
        ("local.topics", "locals.tf", "locals {{\n  topics = {}\n}}"),
        ('yamldecode(file("topics.yaml"))', "topics.yaml", "{}"),
    ],
)
def test_the_limit_on_instances_grows_with_each_kind_of_file(
    audit: Audit, monkeypatch: pytest.MonkeyPatch, source: str, path: str, form: str
) -> None:
    monkeypatch.setattr(limits, "MAX_INSTANCES", 20)
    monkeypatch.setattr(limits, "SOURCE_PER_SHARE", 600)
    resource = topic(f"for_each = {source}", "each.key", "each.value")
    values = form.format(json.dumps(replicas_by_name(50)))

    report = check(audit, {"main.tf": CLUSTER + resource, path: values})

    assert reports_last_topic(report)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("files", "message"),
    [
        (beyond_the_limit(topic("count = 900")), "more than 5,000 resources and module calls"),
        (
            {
                "topics.tf": topic('for_each = try(yamldecode(file("topics.yaml")), {})'),
                "topics.yaml": "[" * 300 + "]" * 300,
            },
            "topics.yaml: nested more than 200 levels deep",
        ),
        (
            {
                "a.tf": 'provider "aws" {\n  region = kafka_topic.this[0].name\n}\n',
                "b.tf": FILLER,
                "topics.tf": topic("count = 900"),
            },
            "more than 5,000 resources and module calls",
        ),
    ],
    ids=["count of counts", "try around a limit", "first met in a provider"],
)
def test_module_beyond_a_limit_is_incomplete(
    audit: Audit, files: dict[str, str], message: str
) -> None:
    report = audit({"main.tf": CLUSTER, **files})

    assert report.incomplete
    assert not report.clusters
    assert message in report.notices[0].message


@pytest.mark.slow
def test_copies_of_a_large_value_are_limited(audit: Audit) -> None:
    doubling = "".join(f"  l{n + 1} = [local.l{n}, local.l{n}]\n" for n in range(14))
    source = f"locals {{\n  l0 = [1, 2]\n{doubling}}}\n" + topic("count = 1000", "local.l14")

    (notice,) = audit({"main.tf": CLUSTER + source}).notices

    assert "too many steps" in notice.message


@pytest.mark.slow
def test_yaml_of_thousands_of_topics_is_parsed() -> None:
    item = "- {" + ", ".join(f"key{number}: value" for number in range(37)) + "}\n"

    (document,) = yaml.read(Text("topics.yaml", item * 4_200))

    assert document.root is not None


@pytest.mark.slow
def test_hcl_of_thousands_of_topics_is_parsed() -> None:
    assert len(hcl.read(Text("topics.tf", topic("") * 5_500)).blocks) == 5_500


def test_old_versions_of_an_edited_file_are_not_kept(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(hcl.reader, "_MAX_CACHED_CHARACTERS", 1_000)
    versions = [Text("edited.tf", topic(f"count = {number}")) for number in range(20)]

    bodies = [hcl.read(version) for version in versions]

    assert hcl.read(versions[-1]) is bodies[-1]
    assert hcl.read(versions[0]) is not bodies[0]


def topic_statuses(report: Report) -> set[str]:
    (cluster,) = report.kafka_clusters
    checklist = report.checklist_of(cluster)
    return {checklist[name].status.value for name in ("replication", "min-isr")}


@pytest.mark.slow
def test_topics_beyond_a_limit_leave_the_cluster_of_another_module_unknown(audit: Audit) -> None:
    zones = 'broker_node_group_info {\n    client_subnets = ["a", "b", "c"]\n  }\n}'
    files = {"msk/main.tf": CLUSTER.replace("}", f"  {zones}", 1)}
    assert topic_statuses(audit(files)) == {"met"}

    report = audit(files | beyond_the_limit(topic("count = 900"), "topics/"))

    assert topic_statuses(report) == {"unknown"}
    assert len(report.notices) == 1


@pytest.mark.slow
@pytest.mark.parametrize("module", [topic("count = 900"), MANIFEST], ids=["provider", "manifest"])
def test_terraform_beyond_a_limit_leaves_a_strimzi_cluster_unknown(
    audit: Audit, module: str
) -> None:
    provider = 'provider "kafka" {\n  bootstrap_servers = ["orders-kafka-bootstrap:9093"]\n}\n'
    files = {"kafka.yaml": STRIMZI, "topics/main.tf": provider}

    report = audit(files | beyond_the_limit(module, "topics/"))

    assert topic_statuses(report) == {"unknown"}
    assert len(report.notices) == 1


def test_large_block_beyond_the_limit_leaves_the_others_checked(audit: Audit) -> None:
    unrelated = 'resource "aws_ssm_parameter" "flag" {\n  count = 1000000000\n}\n'

    report = check(audit, {"main.tf": CLUSTER + unrelated + topic("", '"unsafe"', "1")})

    assert reports_last_topic(report)
    assert not report.notices


def test_topics_beyond_the_limit_of_instances_leave_the_audit_incomplete(cli) -> None:
    files = {"main.tf": CLUSTER + topic("count = 70000", '"t${count.index}"', "3")}

    result = cli("check", "--select", "replication", files=files)

    assert result.status == 3
    assert "instances" in result.stdout


@pytest.mark.slow
def test_each_module_instance_may_get_all_topics(audit: Audit) -> None:
    call = """module "t" {
      source   = "./topic"
      for_each = var.topics
      name     = each.key
      topics   = var.topics
    }"""
    module = 'variable "name" {}\nvariable "topics" {\n  type = map(number)\n}\n'
    files = {
        "main.tf": CLUSTER + call,
        "topic/main.tf": module + topic("", "var.name", "var.topics[var.name]"),
        "terraform.tfvars": f"topics = {json.dumps(replicas_by_name(500))}",
    }

    assert reports_last_topic(check(audit, files))


@pytest.mark.parametrize("rest", ["[" * 300 + "]" * 300, "[}"], ids=["limit", "syntax"])
def test_unparsed_topic_in_json_leaves_its_cluster_unknown(audit: Audit, rest: str) -> None:
    manifest = (
        '{"apiVersion": "kafka.strimzi.io/v1", "kind": "KafkaTopic", "metadata": {"name": "a", '
        f'"labels": {{"strimzi.io/cluster": "orders"}}}}, "status": {rest}}}'
    )

    report = audit({"kafka.yaml": STRIMZI, "exported/topic.json": manifest})

    assert topic_statuses(report) == {"unknown"}
    assert len(report.notices) == 1


@pytest.mark.slow
@pytest.mark.usefixtures("low_size_limit")
@pytest.mark.parametrize("path", ["exported/topics.json", "exported/topics.yaml"])
def test_oversized_list_of_topics_leaves_its_cluster_unknown(audit: Audit, path: str) -> None:
    item = {
        "apiVersion": "kafka.strimzi.io/v1",
        "kind": "KafkaTopic",
        "metadata": {"name": "payments", "labels": {"strimzi.io/cluster": "orders"}},
    }
    dump = json.dumps if path.endswith(".json") else safe_dump
    listing = dump({"apiVersion": "v1", "items": [item], "kind": "List"})
    assert topic_statuses(audit({"kafka.yaml": STRIMZI})) == {"met"}

    report = audit({"kafka.yaml": STRIMZI, path: listing + " " * 1_000_000})

    assert topic_statuses(report) == {"unknown"}
    assert report.incomplete
