"""The readiness checklist marks a requirement as not met if and only if a finding violates it."""

import contextlib
from pathlib import Path

import pytest

from kafkalint.audit.examples import audit_example
from kafkalint.engine.requirements import Status
from kafkalint.engine.rules import catalogue
from kafkalint.engine.rules.rule import Rule

RULES = catalogue.load(select=["guide"])


@pytest.mark.slow
@pytest.mark.parametrize("rule", catalogue.built_in(), ids=lambda rule: rule.id)
def test_requirement_is_not_met_exactly_if_it_is_violated(rule: Rule, tmp_path: Path) -> None:
    for number, example in enumerate(rule.examples, 1):
        directory = tmp_path / str(number)
        directory.mkdir()
        with contextlib.chdir(directory):
            report = audit_example(example, RULES)

        assert not report.crashes, f"example {number}"
        for cluster in report.kafka_clusters:
            checklist = report.checklist_of(cluster)
            not_met = {name for name in checklist if checklist[name].status is Status.NOT_MET}
            findings = report.findings_of(cluster)
            violated = {name for finding in findings for name in finding.requirements}
            assert violated == not_met, f"example {number}"
