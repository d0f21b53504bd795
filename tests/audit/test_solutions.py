"""Suggested edits are verified before a report is written, and only if the report shows them."""

import io
import json
from pathlib import Path
from unittest import mock

import pytest
from directories import Tree
from invocation import Cli
from reports_with_edits import audit_with_edits

from kafkalint import reporters
from kafkalint.audit import Options, pipeline
from kafkalint.engine.solutions import combined_solution

SERVICE = """\
  kafka{0}:
    image: confluentinc/cp-kafka:7.9.1
    environment:
      KAFKA_BROKER_ID: {0}
      KAFKA_ZOOKEEPER_CONNECT: zk.example.com:2181
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka{0}:9092
"""


@pytest.fixture(autouse=True)
def _project(tree: Tree) -> None:
    tree({"compose.yml": "services:\n" + "".join(map(SERVICE.format, (1, 2, 3)))})


@pytest.mark.slow
@pytest.mark.parametrize("name", sorted({*reporters.FORMATS} - {"html", "text"}))
def test_report_that_offers_no_edit_reads_the_deployment_once(cli: Cli, name: str) -> None:
    with mock.patch.object(pipeline, "read", wraps=pipeline.read) as read:
        assert cli("check", "--format", name).status == 1
    assert read.call_count == 1


@pytest.mark.slow
def test_writing_a_report_with_edits_reads_nothing() -> None:
    report = audit_with_edits(["."], Options())
    with mock.patch.object(pipeline, "read") as read:
        for name in reporters.FORMATS:
            reporters.load(name).write(report, io.StringIO(), reporters.Style(full=True))
    read.assert_not_called()


@pytest.mark.slow
@pytest.mark.parametrize(("option", "has_edits"), [("--full", False), ("--edits", True)])
def test_json_has_edits_only_on_request(cli: Cli, option: str, has_edits: bool) -> None:
    cli("check", option, "--format", "text", "--format", "json=report.json")
    findings = json.loads(Path("report.json").read_text())["findings"]
    assert any(finding["edits"] for finding in findings) is has_edits


def test_findings_of_one_rule_add_a_shared_heading_once() -> None:
    findings = audit_with_edits(["."], Options(select=("data-not-persistent",))).findings
    assert [finding.solution.lines().count("+ volumes:") for finding in findings] == [1, 1, 1]
    assert combined_solution(findings).lines().count("+ volumes:") == 1
