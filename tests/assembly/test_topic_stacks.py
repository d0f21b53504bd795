"""Topics that Terraform creates apart from their cluster are attached, or withhold its ticks."""

import re

import pytest
from directories import Tree
from invocation import Cli
from ready_clusters import DURABILITY_UNKNOWN, example, unmet_requirements

pytestmark = pytest.mark.slow

OWN_BROKER = '["kafka-1.example.com:9092"]'
REMOTE_STATE = 'split(",", data.terraform_remote_state.bus.outputs.servers)'
MANIFEST = """\
resource "kubernetes_manifest" "receipts" {
  manifest = {
    apiVersion = "kafka.strimzi.io/v1"
    kind       = "KafkaTopic"
    metadata   = { name = "receipts", labels = { "strimzi.io/cluster" = "events" } }
    spec       = { partitions = 3, replicas = var.copies }
  }
}
"""
YAML_BODY = """\
resource "kubectl_manifest" "receipts" {
  yaml_body = <<-END
    apiVersion: kafka.strimzi.io/v1
    kind: KafkaTopic
    metadata: {name: receipts}
    spec:
      replicas: ${var.copies}
  END
}
"""
JOB = """\
resource "kubernetes_job" "topics" {
  spec {
    template {
      spec {
        container {
          command = ["kafka-topics.sh", "--create", "--topic", "a"]
          args    = ["--replication-factor", var.copies]
        }
      }
    }
  }
}
"""


def topics(servers: str, copies: object = 1) -> str:
    return f"""\
provider "kafka" {{
  bootstrap_servers = {servers}
}}
resource "kafka_topic" "receipts" {{
  name               = "receipts"
  partitions         = 3
  replication_factor = {copies}
}}
"""


@pytest.mark.parametrize(
    ("servers", "status"),
    [
        (OWN_BROKER, "not-met"),
        ('["localhost:9092"]', "unknown"),
        (REMOTE_STATE, "unknown"),
        ('["sandbox.example.net:9092"]', None),
    ],
)
def test_address_decides_whose_topics_they_are(tree: Tree, servers: str, status: str) -> None:
    tree({**example("vms", "vms"), "topics/main.tf": topics(servers)})

    assert unmet_requirements("vms").get("replication") == status


@pytest.mark.parametrize(
    ("host", "status"), [("kafka-2.example.com", "not-met"), ("sandbox.example.net", "unknown")]
)
def test_every_provider_must_name_the_cluster(tree: Tree, host: str, status: str) -> None:
    second = f'provider "kafka" {{\n  alias = "b"\n  bootstrap_servers = ["{host}:9092"]\n}}\n'
    tree({**example("vms", "vms"), "topics/main.tf": topics(OWN_BROKER) + second})

    assert unmet_requirements("vms")["replication"] == status


def test_stack_without_a_provider_names_no_cluster(tree: Tree) -> None:
    stack = topics(OWN_BROKER)
    tree({**example("vms", "vms"), "topics/main.tf": stack[stack.index("resource") :]})

    assert unmet_requirements("vms")["replication"] == "unknown"


def test_address_of_two_clusters_names_neither(tree: Tree) -> None:
    tree({**example("vms", "east"), **example("vms", "west"), "topics/main.tf": topics(OWN_BROKER)})

    assert unmet_requirements("east")["replication"] == "unknown"
    assert unmet_requirements("west")["replication"] == "unknown"


@pytest.mark.parametrize(
    ("path", "copies", "expected"),
    [
        ("topics/main.tf", 1, DURABILITY_UNKNOWN),
        ("topics/main.tf", "data.external.size.result.copies", DURABILITY_UNKNOWN),
        ("topics/main.tf", 3, {}),
        ("topics/dev/main.tf", 1, {}),
    ],
)
def test_only_a_harmful_topic_withholds_a_tick(
    tree: Tree, path: str, copies: object, expected: dict[str, str]
) -> None:
    tree({**example("msk", "bus"), path: topics(REMOTE_STATE, copies)})

    assert unmet_requirements("bus") == expected


def test_hint_declares_them_as_one(tree: Tree, cli: Cli) -> None:
    tree({**example("msk", "bus"), "topics/main.tf": topics(REMOTE_STATE)})
    entry = "clusters: {NAME: {path: [bus, topics]}}"
    assert cli("check", "--full").stdout.count(entry) == 2

    tree({".kafkalint.yaml": entry})

    assert "✗ replication" in cli("check").stdout


def test_hint_lists_the_files_of_all_nodes(tree: Tree, cli: Cli) -> None:
    tree({**example("vms", "vms"), "topics/main.tf": topics(REMOTE_STATE)})
    (entry,) = set(re.findall(r"`(clusters: [^`]+)`", cli("check", "--full").stdout))

    tree({".kafkalint.yaml": entry})

    report = cli("check").stdout
    assert "✗ replication" in report
    assert "✓ quorum" in report


@pytest.mark.parametrize("copies", [1, 3])
@pytest.mark.parametrize("resource", [MANIFEST, YAML_BODY, JOB], ids=["manifest", "body", "job"])
def test_kubernetes_objects_of_a_module_count(tree: Tree, resource: str, copies: int) -> None:
    call = f'module "topics" {{\n  source = "./topics"\n  copies = {copies}\n}}\n'
    module = f'variable "copies" {{}}\n{resource}'
    tree({**example("strimzi", "bus"), "stack/main.tf": call, "stack/topics/main.tf": module})

    assert unmet_requirements("bus") == (DURABILITY_UNKNOWN if copies == 1 else {})


def test_manifest_for_another_cluster_changes_nothing(tree: Tree) -> None:
    manifest = MANIFEST.replace("var.copies", "1").replace('"events"', '"audit"')
    tree({**example("strimzi", "bus"), "stack/main.tf": manifest})

    assert unmet_requirements("bus") == {}
