"""A pull request comment's heading and a text report's last line state a change's worst effect."""

from pathlib import Path

import pytest
from directories import Tree, commit, git
from invocation import run_cli

CLUSTER = """\
resource "aws_msk_cluster" "orders" {
  cluster_name           = "orders"
  kafka_version          = "3.9.x"
  number_of_broker_nodes = 3
  broker_node_group_info {
    instance_type  = "kafka.m5.large"
    client_subnets = ["subnet-a", "subnet-b", "subnet-c"]
  }
}
provider "kafka" {
  bootstrap_servers = split(",", aws_msk_cluster.orders.bootstrap_brokers_tls)
}
resource "kafka_topic" "payments" {
  name               = "payments"
  partitions         = 6
  replication_factor = 3
}
resource "kafka_acl" "readers" {
  for_each            = toset(["billing", "audit"])
  resource_name       = "payments"
  resource_type       = "Topic"
  acl_principal       = "User:${each.key}"
  acl_host            = "*"
  acl_operation       = "Read"
  acl_permission_type = "Allow"
}
"""
RENAMED = CLUSTER.replace('= "orders"', '= "shop"')
UNREPLICATED_TOPIC = """\
resource "kafka_topic" "clicks" {
  name               = "clicks"
  partitions         = 6
  replication_factor = 1
  config             = { "min.insync.replicas" = "1" }
}
"""


@pytest.fixture(autouse=True)
def repository(tree: Tree) -> None:
    tree({"main.tf": CLUSTER})
    commit()


def check_edit(text: str, *arguments: str, message: str = "Change") -> tuple[str, str]:
    """Commit a new `main.tf`, and return the comment and the text report's last paragraph."""
    Path("main.tf").write_text(text)
    git("commit", "-am", message)
    formats = ("--format=text", "--format=markdown=comment.md")
    result = run_cli("check", "--since", "HEAD~", "--env=production", *formats, *arguments)
    last_lines = result.stdout.split("\n\n")[-1]
    return Path("comment.md").read_text(encoding="utf-8"), " ".join(last_lines.split())


@pytest.mark.slow
@pytest.mark.parametrize(
    ("text", "arguments", "words"),
    [
        (CLUSTER.replace('"subnet-c"', "var.subnet"), [], "may replace cluster orders"),
        (RENAMED, ["--fail-on=never"], "replaces cluster orders"),
        (CLUSTER + UNREPLICATED_TOPIC, ["--fail-on=never"], "has 1 new high or critical finding"),
    ],
    ids=["possible effect", "tolerated effect", "tolerated finding"],
)
def test_harm_that_passes_is_a_warning(text: str, arguments: list[str], words: str) -> None:
    comment, conclusion = check_edit(text, *arguments)
    assert comment.startswith(f"### ⚠️ kafkalint: this change {words}\n")
    assert f"WARNING: this change {words}" in conclusion


@pytest.mark.slow
@pytest.mark.parametrize(
    ("text", "arguments", "words"),
    [
        (CLUSTER.replace(', "audit"', ""), [], "revoked access"),
        (CLUSTER.replace("= 6", "= 12"), [], "a step that cannot be undone"),
        (RENAMED, ["--env=development"], "a harmful effect outside production"),
    ],
    ids=["revoked", "irreversible", "development"],
)
def test_what_deserves_a_look_is_named(text: str, arguments: list[str], words: str) -> None:
    comment, conclusion = check_edit(text, *arguments)
    assert f"kafkalint: passed, with {words}" in comment.splitlines()[0]
    assert f"PASSED: with {words}" in conclusion


def test_accepted_effect_is_no_warning() -> None:
    comment, _ = check_edit(
        RENAMED, message="Kafkalint-Accept: deletes-data cluster orders: it is empty"
    )
    assert "passed, with an accepted effect" in comment.splitlines()[0]


def test_restart_gets_a_tick_and_no_verdict() -> None:
    comment, conclusion = check_edit(CLUSTER.replace("m5.large", "m5.xlarge"))
    assert comment.startswith("### ✅")
    assert "not ready" not in comment + conclusion


def test_verdict_explains_a_failure_that_only_require_ready_causes() -> None:
    comment, conclusion = check_edit(CLUSTER.replace("m5.large", "m5.xlarge"), "--require-ready")
    assert "after the change, not ready" in comment
    assert "FAILED: after the change, not ready" in conclusion


@pytest.mark.slow
@pytest.mark.parametrize("is_required", [True, False])
def test_annotation_explains_a_failure_that_only_require_ready_causes(is_required: bool) -> None:
    options = ["--require-ready"] if is_required else []
    check_edit(
        CLUSTER.replace("m5.large", "m5.xlarge"), "--format", "github=commands.txt", *options
    )
    annotation = "::error title=Readiness is required::after the change, not ready"
    assert (annotation in Path("commands.txt").read_text()) is is_required


def test_no_all_clear_stands_above_a_finding_of_data_loss() -> None:
    comment, _ = check_edit(CLUSTER + UNREPLICATED_TOPIC)
    assert "replication-factor-below-two" in comment
    assert "no data loss" not in comment
