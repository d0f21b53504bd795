"""Local charts get the same findings as their output from `helm template`."""

import shutil
import subprocess
from pathlib import Path
from typing import Any

import pytest
import yaml
from directories import Tree
from invocation import Audit
from reports_with_edits import audit_with_edits
from tools import require

from kafkalint.audit import Options
from kafkalint.engine.report import Report

CHART = Path(__file__).parent / "orders"
RENDERED = CHART.with_suffix(".yaml")
"""The recorded output of `helm template` for the chart."""
VARIABLE = 'KAFKA_AUTO_CREATE_TOPICS_ENABLE: "true"'


@pytest.fixture
def report(tree: Tree) -> Report:
    shutil.copytree(CHART, "orders")
    return audit_with_edits(["orders"], Options(pedantic=True))


def findings(report: Report) -> set[tuple[str, str, str]]:
    return {(each.rule.id, each.severity.value, each.subject) for each in report.findings}


@pytest.mark.slow
def test_findings_are_those_of_the_rendered_chart(audit: Audit, report: Report) -> None:
    content = RENDERED.read_bytes()
    rendered = audit(paths=["-"], stdin=content, stdin_filename="rendered.yaml", pedantic=True)

    assert len(findings(report)) > 10
    assert findings(report) == findings(rendered)


@pytest.mark.slow
def test_findings_point_at_the_values_or_at_the_template(report: Report) -> None:
    lines = set()
    for finding in report.findings:
        path, span, *_ = finding.locations[0]
        if span is not None:
            line = Path(path).read_text(encoding="utf-8").splitlines()[span.line - 1]
            lines.add((finding.rule.id, path.removeprefix("orders/"), line.strip()))

    assert ("data-not-persistent", "templates/audit.yaml", "storage: {type: ephemeral}") in lines
    assert ("replication-factor-below-two", "values.yaml", "default.replication.factor: 1") in lines
    assert ("auto-create-topics-enabled", "values.yaml", VARIABLE) in lines


@pytest.mark.slow
def test_fixes_edit_the_values_and_add_only_text_to_a_config_map(report: Report) -> None:
    edits = [edit for finding in report.findings for edit in finding.solution.edits]
    lines = {(edit.path.removeprefix("orders/"), *edit.new) for edit in edits}

    assert ("values.yaml", '  KAFKA_AUTO_CREATE_TOPICS_ENABLE: "false"') in lines
    assert ("templates/settings.yaml", '  KAFKA_MIN_INSYNC_REPLICAS: "2"') in lines


def test_hidden_files_are_not_templates(audit: Audit) -> None:
    chart = shutil.copytree(CHART, Path("chart"))
    (chart / "Chart.yaml").write_text("apiVersion: v2\nname: kafka\nversion: 1.0.0\n")
    (chart / "templates" / ".DS_Store").write_bytes(b"\x00\x80{{")

    report = audit(paths=["chart"])
    assert report.findings
    assert not report.notices


@pytest.mark.conformance
def test_recorded_output_matches_helm() -> None:
    require("helm")
    command = ["helm", "template", str(CHART)]
    done = subprocess.run(command, capture_output=True, text=True, check=True)

    assert [*yaml.safe_load_all(done.stdout)] == [*yaml.safe_load_all(RENDERED.read_text())]


@pytest.mark.slow
@pytest.mark.parametrize("path", ["orders/values-prod.yaml", "kafka.yaml"])
def test_values_for_production_are_rendered(audit: Audit, path: str) -> None:
    shutil.copytree(CHART, "orders")
    before = findings(audit(pedantic=True))
    layer: dict[str, Any] = {"environment": {"KAFKA_AUTO_CREATE_TOPICS_ENABLE": "false"}}
    if path == "kafka.yaml":
        source = {"path": "orders", "helm": {"valuesObject": layer}}
        layer = {"apiVersion": "v1", "kind": "Application", "spec": {"source": source}}
    Path(path).write_text(yaml.safe_dump(layer), encoding="utf-8")
    after = findings(audit(pedantic=True))
    assert {rule for rule, _, _ in before - after} == {"auto-create-topics-enabled"}
