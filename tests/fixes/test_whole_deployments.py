"""`fix --write` applies all fixes at once to complete, realistic deployments."""

import shutil
from pathlib import Path

import compose_loader
import pytest
from directories import CHECKOUT
from invocation import Cli
from reports_with_edits import audit_with_edits

from kafkalint import audit
from kafkalint.engine.report import Report
from kafkalint.engine.rules.problem_type import Severity
from kafkalint.fixes import rounds
from kafkalint.fixes.rounds import Consent

from .deployments import EVERYTHING

pytestmark = [pytest.mark.conformance, pytest.mark.usefixtures("tree")]

DEPLOYMENTS = [
    *sorted((CHECKOUT / "tests" / "deployments").iterdir()),
    CHECKOUT / "examples" / "webshop",
]


def report_with_edits() -> Report:
    return audit_with_edits(["."], audit.Options(environment="production"))


@pytest.mark.parametrize("deployment", DEPLOYMENTS, ids=lambda path: path.name)
def test_nothing_fixable_is_left(cli: Cli, deployment: Path) -> None:
    shutil.copytree(deployment, ".", dirs_exist_ok=True)
    findings = report_with_edits().active
    before = {finding.rule.id for finding in findings}
    has_edits = any(finding.solution.edits for finding in findings)

    result = cli("fix", "--write", "--unsafe", "--env", "production")

    assert ("fixed " in result.stdout) == has_edits
    after = report_with_edits()
    assert after.crashes == []
    consent = Consent(unsafe=True)
    fixable = [finding for finding in after.active if consent.allows(finding, finding.solution)]
    assert [finding.message for finding in fixable if finding.solution.edits] == []
    new = [finding for finding in after.active if finding.rule.id not in before]
    assert [finding.message for finding in new if finding.severity > Severity.LOW] == []
    if (project := Path("compose.yml").absolute()).exists():
        assert compose_loader.load_errors([[project]]) == [""]


def test_fixing_one_broker_file_causes_no_drift(cli: Cli) -> None:
    shutil.copytree(CHECKOUT / "tests" / "deployments" / "zookeeper", ".", dirs_exist_ok=True)

    cli("fix", "--write", "--unsafe", "--env", "production", "broker-1.properties")

    assert "auto.create.topics.enable" not in Path("broker-1.properties").read_text()
    for number in (1, 2, 3):
        assert "\nmin.insync.replicas = 2\n" in Path(f"broker-{number}.properties").read_text()


def test_clusters_of_one_file_are_fixed_with_few_readings(monkeypatch: pytest.MonkeyPatch) -> None:
    broker = """\
  kafka{0}:
    image: apache/kafka:4.3.0
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka{0}:9093
"""
    Path("compose.yml").write_text("services:\n" + "".join(map(broker.format, range(8))))
    parse_calls = []
    read = audit.pipeline.read
    monkeypatch.setattr(
        audit.pipeline, "read", lambda *arguments: parse_calls.append(1) or read(*arguments)
    )

    fixed = rounds.fix(
        lambda contents: audit.audit_with_sources(
            ["."], audit.Options(contents=contents, writes=True)
        ),
        EVERYTHING,
    )

    assert len(fixed.first.clusters) == 8
    assert fixed.contents
    rules = {edit.finding.rule.id for edit in fixed.edited}
    assert len(parse_calls) < 12 + 3 * len(rules)  # reviews are per rule, not per cluster
