"""The heading of a comment and the last line of the text report say the worst that is known."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from pathlib import Path

import pytest
from directories import commit, git

from kafkalint.cli import run

Check = Callable[..., tuple[str, str]]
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


@pytest.fixture
def check(tree: Callable[[Mapping[str, str]], Path], capsys: pytest.CaptureFixture[str]) -> Check:
    """Return a function that commits a version of the cluster, and gives the comment and text."""
    tree({"main.tf": CLUSTER})
    base = commit()

    def check(text: str, *arguments: str, message: str = "Change") -> tuple[str, str]:
        Path("main.tf").write_text(text)
        git("commit", "-am", message)
        formats = ("--format=text", "--format=markdown=comment.md")
        run(["check", "--since", base, "--env=production", *formats, *arguments])
        last_lines = capsys.readouterr().out.split("\n\n")[-1]
        return Path("comment.md").read_text(encoding="utf-8"), " ".join(last_lines.split())

    return check


@pytest.mark.parametrize(
    ("text", "arguments", "words"),
    [
        (CLUSTER.replace('"subnet-c"', "var.subnet"), [], "may replace cluster orders"),
        (RENAMED, ["--fail-on=never"], "replaces cluster orders"),
        (CLUSTER + UNREPLICATED_TOPIC, ["--fail-on=never"], "has 1 new high or critical finding"),
    ],
    ids=["possible effect", "tolerated effect", "tolerated finding"],
)
def test_harm_that_passes_is_a_warning(
    check: Check, text: str, arguments: list[str], words: str
) -> None:
    comment, conclusion = check(text, *arguments)
    assert comment.startswith(f"### ⚠️ kafkalint: this change {words}\n")
    assert f"WARNING: this change {words}" in conclusion


@pytest.mark.parametrize(
    ("text", "arguments", "words"),
    [
        (CLUSTER.replace(', "audit"', ""), [], "revoked access"),
        (CLUSTER.replace("= 6", "= 12"), [], "a step that cannot be undone"),
        (RENAMED, ["--env=development"], "a harmful effect outside production"),
    ],
    ids=["revoked", "irreversible", "development"],
)
def test_what_deserves_a_look_is_named(
    check: Check, text: str, arguments: list[str], words: str
) -> None:
    comment, conclusion = check(text, *arguments)
    assert f"kafkalint: passed, with {words}" in comment.splitlines()[0]
    assert f"PASSED: with {words}" in conclusion


def test_accepted_effect_is_no_warning(check: Check) -> None:
    comment, _ = check(
        RENAMED, message="Kafkalint-Accept: deletes-data cluster orders: it is empty"
    )
    assert "passed, with an accepted effect" in comment.splitlines()[0]


def test_restart_gets_a_tick_and_no_verdict(check: Check) -> None:
    comment, conclusion = check(CLUSTER.replace("m5.large", "m5.xlarge"))
    assert comment.startswith("### ✅")
    assert "not ready" not in comment + conclusion


def test_verdict_explains_a_failure_that_only_require_ready_causes(check: Check) -> None:
    comment, conclusion = check(CLUSTER.replace("m5.large", "m5.xlarge"), "--require-ready")
    assert "after the change, not ready" in comment
    assert "FAILED: after the change, not ready" in conclusion


@pytest.mark.parametrize("is_required", [True, False])
def test_annotation_explains_a_failure_that_only_require_ready_causes(
    check: Check, is_required: bool
) -> None:
    options = ["--require-ready"] if is_required else []
    check(CLUSTER.replace("m5.large", "m5.xlarge"), "--format", "github=commands.txt", *options)
    annotation = "::error title=Readiness is required::after the change, not ready"
    assert (annotation in Path("commands.txt").read_text()) is is_required


def test_no_all_clear_stands_above_a_finding_of_data_loss(check: Check) -> None:
    comment, _ = check(CLUSTER + UNREPLICATED_TOPIC)
    assert "replication-factor-below-two" in comment
    assert "no data loss" not in comment
