"""Findings, statuses and the exit status do not depend on the wording of any message."""

import contextlib
import re
import tempfile
from collections.abc import Callable
from functools import partial
from pathlib import Path

import pytest
from invocation import Audit
from rewording import reword

from kafkalint.audit import Options, audit_paths
from kafkalint.audit.examples import audit_example
from kafkalint.core.phrases import Reason
from kafkalint.engine.comparison import Comparison
from kafkalint.engine.comparison.transitions import cluster_changes
from kafkalint.engine.outcome import PassConditions, exit_status
from kafkalint.engine.report import Report
from kafkalint.engine.rules import catalogue
from kafkalint.engine.rules.rule import Example, Rule

DEPLOYMENTS = Path(__file__).parents[1] / "deployments"

MSK = """\
variable "subnets" {}
variable "unclean" {}

resource "aws_msk_configuration" "orders" {
  name              = "orders"
  server_properties = "unclean.leader.election.enable=${var.unclean}"
}

resource "aws_msk_cluster" "orders" {
  cluster_name           = "orders"
  kafka_version          = "3.9.x"
  number_of_broker_nodes = 3
  broker_node_group_info {
    instance_type  = "kafka.m5.large"
    client_subnets = var.subnets
  }
  configuration_info {
    arn      = aws_msk_configuration.orders.arn
    revision = aws_msk_configuration.orders.latest_revision
  }
}

output "brokers" {
  value = split(",", aws_msk_cluster.orders.bootstrap_brokers)
}
"""
DEBEZIUM = """\
services:
  kafka:
    image: quay.io/debezium/kafka:2.7
    ports: ["9092:9092"]
    environment:
      ZOOKEEPER_CONNECT: zookeeper:2181
"""
PROJECTS = {
    "unknown default": {"main.tf": MSK},
    "undocumented default": {"main.tf": MSK.replace("var.subnets", '["subnet-0a1"]')},
    "container address": {"compose.yaml": DEBEZIUM},
    "notice with a command": {
        "Pulumi.yaml": "name: orders\nruntime: python\n",
        "__main__.py": 'import pulumi_aws as aws\n\naws.msk.Cluster("orders")\n',
    },
}


def results(report: Report) -> dict[str, object]:
    statuses = []
    for cluster in report.clusters:
        for name, assessment in report.checklist_of(cluster).items():
            statuses.append((cluster.id, name, assessment.status, assessment.hint))
    return {
        "statuses": statuses,
        "findings": [
            (finding.name, finding.severity, finding.locations, finding.fingerprint)
            for finding in report.findings
        ],
        "changes": [(change.name, change.effect, change.is_possible) for change in report.changes],
        "unknown": [(check.rule.id, check.subject, check.locations) for check in report.undecided],
        "notices": sorted((note.kind, note.path, note.line) for note in report.notices_and_hints),
        "exit status": exit_status(report, PassConditions()),
    }


def assert_independent_of_wording(run: Callable[[], Report]) -> None:
    original = run()
    assert not original.crashes
    with pytest.MonkeyPatch.context() as patch:
        reword(patch)
        reworded = results(run())
    assert reworded == results(original), "the wording changed a result"


def audit_directory(directory: Path) -> Report:
    with contextlib.chdir(directory):
        return audit_paths(["."], Options("production"))


def audit_with_rule(example: Example, rule: Rule) -> Report:
    with tempfile.TemporaryDirectory() as directory, contextlib.chdir(directory):
        return audit_example(example, [rule])


@pytest.mark.slow
@pytest.mark.parametrize("directory", sorted(DEPLOYMENTS.iterdir()), ids=lambda path: path.name)
def test_deployments_have_the_same_results(directory: Path) -> None:
    assert_independent_of_wording(partial(audit_directory, directory))


@pytest.mark.slow
@pytest.mark.parametrize("name", PROJECTS)
def test_decisions_that_need_a_reason_have_the_same_results(audit: Audit, name: str) -> None:
    assert_independent_of_wording(partial(audit, PROJECTS[name]))


@pytest.mark.conformance
@pytest.mark.parametrize("rule", catalogue.built_in(), ids=lambda rule: rule.id)
def test_undecided_examples_have_the_same_results(rule: Rule) -> None:
    """Rewording messages changes no result for a rule's example files whose outcome is unknown.

    tests/rules/test_rewording.py covers the example files that violate a rule.
    """
    for example in rule.examples:
        if example.verdict == "undecided":
            assert_independent_of_wording(partial(audit_with_rule, example, rule))


def test_cluster_that_is_switched_off_still_counts_as_removed(
    audit: Audit, monkeypatch: pytest.MonkeyPatch
) -> None:
    base = audit({"main.tf": MSK})
    reword(monkeypatch)
    head = audit({"main.tf": MSK.replace("  cluster_name", "  count = 0\n  cluster_name")})

    [(removal, _)] = cluster_changes(Comparison(base, head, "main", {"main.tf": "main.tf"}))

    assert head.notices
    assert not removal.head.nodes


def test_every_reason_in_a_report_is_reworded(
    audit: Audit, monkeypatch: pytest.MonkeyPatch
) -> None:
    report = audit({"main.tf": MSK})
    reword(monkeypatch)
    assert report.undecided
    assert all(re.fullmatch(r"xyzzy\d+", str(check.reason)) for check in report.undecided)


def test_decision_by_wording_is_detected(audit: Audit, monkeypatch: pytest.MonkeyPatch) -> None:
    def by_wording(reason: Reason, key: str) -> bool:
        return str(reason).startswith(f"{key}: ")

    monkeypatch.setattr("kafkalint.model.facts.managed.is_about", by_wording)
    with pytest.raises(AssertionError, match="the wording changed a result"):
        assert_independent_of_wording(partial(audit, PROJECTS["unknown default"]))
