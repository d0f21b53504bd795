"""All fixes at once, written into deployments as people have them."""

from __future__ import annotations

import shutil
from pathlib import Path

import compose_loader
import pytest
from solved_reports import audit_with_edits

from kafkalint import audit
from kafkalint.cli import run
from kafkalint.engine.findings import Report
from kafkalint.engine.rules.problem_type import Severity
from kafkalint.fixes import rounds
from kafkalint.fixes.rounds import Consent

from .deployments import EVERYTHING

pytestmark = pytest.mark.conformance

CHECKOUT = Path(__file__).parents[2]
DEPLOYMENTS = [
    *sorted((CHECKOUT / "tests" / "deployments").iterdir()),
    CHECKOUT / "examples" / "webshop",
]


def check() -> Report:
    """The report on the working directory."""
    return audit_with_edits(["."], audit.Options(environment="production"))


@pytest.mark.parametrize("deployment", DEPLOYMENTS, ids=lambda path: path.name)
def test_nothing_fixable_is_left(
    deployment: Path,
    tmp_path: Path,
    monkeypatch: pytest.MonkeyPatch,
    capsys: pytest.CaptureFixture[str],
) -> None:
    shutil.copytree(deployment, tmp_path / "project")
    monkeypatch.chdir(tmp_path / "project")
    findings = check().active
    before = {finding.rule.id for finding in findings}
    has_edits = any(finding.solution.edits for finding in findings)

    run(["fix", "--write", "--unsafe", "--env", "production"])

    assert ("fixed " in capsys.readouterr().out) == has_edits
    after = check()
    assert after.crashes == []
    fixable = [each for each in after.active if Consent(unsafe=True).allows(each, each.solution)]
    assert [each.message for each in fixable if each.solution.edits] == []
    new = [each for each in after.active if each.rule.id not in before]
    assert [each.message for each in new if each.severity > Severity.LOW] == []
    if (project := Path("compose.yml").absolute()).exists():
        assert compose_loader.refusals([[project]]) == [""]


def test_fixing_one_broker_file_causes_no_drift(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    shutil.copytree(CHECKOUT / "tests" / "deployments" / "zookeeper", tmp_path / "project")
    monkeypatch.chdir(tmp_path / "project")

    run(["fix", "--write", "--unsafe", "--env", "production", "broker-1.properties"])

    assert "auto.create.topics.enable" not in Path("broker-1.properties").read_text()
    for number in (1, 2, 3):
        assert "\nmin.insync.replicas = 2\n" in Path(f"broker-{number}.properties").read_text()


def test_clusters_of_one_file_are_fixed_with_few_readings(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.chdir(tmp_path)
    broker = """\
  kafka{0}:
    image: apache/kafka:4.3.0
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka{0}:9093
"""
    Path("compose.yml").write_text("services:\n" + "".join(map(broker.format, range(8))))
    readings = []
    read = audit.pipeline.read
    monkeypatch.setattr(
        audit.pipeline, "read", lambda *arguments: readings.append(1) or read(*arguments)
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
    assert len(readings) < 12 + 3 * len(rules)  # reviews are per rule, not per cluster
