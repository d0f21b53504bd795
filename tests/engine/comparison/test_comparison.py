"""Comparison of the reports of two revisions."""

import pytest
from checked_changes import CheckChange

from kafkalint.audit import Options, audit_paths
from kafkalint.engine.comparison import Comparison
from kafkalint.engine.comparison.coverage import lost_coverage
from kafkalint.engine.comparison.matching import FindingMatcher
from kafkalint.engine.report import Report
from kafkalint.engine.rules.problem_type import Severity

pytestmark = pytest.mark.usefixtures("tree")

BROKER = """\
  {name}:
    image: apache/kafka:4.1.0
    environment:
      KAFKA_NODE_ID: {number}
      KAFKA_PROCESS_ROLES: broker
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@controller:9093
      KAFKA_LISTENERS: CLIENTS://:9092
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: CLIENTS:{protocol}
      KAFKA_LOG_DIRS: {directory}/kafka
"""


def audit_compose(
    path: str = "compose.yml",
    env: str = "production",
    protocol: str = "PLAINTEXT",
    **directories: str,
) -> Report:
    """Audit a Compose file of brokers. `directories` maps each name to its data directory."""
    text = "services:\n" + "".join(
        BROKER.format(name=name, number=ord(name), directory=directory, protocol=protocol)
        for name, directory in directories.items()
    )
    options = Options(env, select=("log-dirs-in-tmp",), stdin=text.encode(), stdin_filename=path)
    return audit_paths(["-"], options)


def has_new_findings(base: Report, head: Report, changes: dict[str, str] | None = None) -> bool:
    assert head.findings
    is_old = FindingMatcher(Comparison(base, head, "main", changes or {}), base.findings).matches
    return not all(map(is_old, head.findings))


def coverage_notices(base: Report, head: Report) -> str:
    return "".join(str(part.text) for part in lost_coverage(Comparison(base, head, "main", {})))


def test_findings_follow_renamed_files() -> None:
    base, head = (
        audit_compose("old/compose.yml", a="/tmp"),
        audit_compose("new/compose.yml", a="/tmp"),
    )
    assert has_new_findings(base, head)
    assert not has_new_findings(base, head, {"new/compose.yml": "old/compose.yml"})


@pytest.mark.parametrize(("peer", "is_new"), [("/tmp", False), ("/data", True)])
def test_added_node_may_repeat_a_problem_of_all_peers(peer: str, is_new: bool) -> None:
    base, head = audit_compose(b="/tmp", c=peer), audit_compose(a="/tmp", b="/tmp", c=peer)
    assert has_new_findings(base, head) is is_new


def test_finding_is_new_if_its_severity_rose() -> None:
    report = audit_compose(a="/tmp")
    (severe,) = report.findings
    mild = severe._replace(severity=Severity.LOW)
    comparison = Comparison(report, report, "main", {})
    assert not FindingMatcher(comparison, [mild]).matches(severe)
    assert FindingMatcher(comparison, [severe]).matches(mild)


def test_removed_cluster_is_reported_only_for_production() -> None:
    assert "no longer found" in coverage_notices(audit_compose(a="/data"), audit_compose())
    assert not coverage_notices(audit_compose(env="development", a="/data"), audit_compose())


def test_demoted_cluster_is_reported() -> None:
    assert "now checked for test" in coverage_notices(
        audit_compose(a="/data"), audit_compose(env="test", a="/data")
    )


def test_requirement_is_reported_only_if_it_was_met_and_is_unknown() -> None:
    unknown = audit_compose(protocol="${PROTOCOL}", a="/data")
    assert "can no longer be decided" in coverage_notices(
        audit_compose(protocol="SASL_SSL", a="/data"), unknown
    )
    assert not coverage_notices(audit_compose(protocol="PLAINTEXT", a="/data"), unknown)
    assert not coverage_notices(unknown, unknown)


@pytest.mark.parametrize(("policy", "status"), [('"delete"', 1), ("var.policy", 0)])
def test_shorter_retention_is_certain_only_with_a_known_policy(
    check_change: CheckChange, policy: str, status: int
) -> None:
    config = f'{{ "cleanup.policy" = {policy}, "retention.ms" = 864000000 }}'
    topic = f'resource "kafka_topic" "orders" {{\n  name = "orders"\n  config = {config}\n}}\n'

    result = check_change({"main.tf": topic}, {"main.tf": topic.replace("864", "432")})

    assert (result.effects, result.status) == ([("deletes-data", "topic orders")], status)
