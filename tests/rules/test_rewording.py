"""Rewording kafkalint's messages changes no finding's fingerprint, severity, location or edits."""

import re
from pathlib import Path
from typing import Any

import pytest
import yaml
from rewording import reword
from test_rule_wording import TEXT_KEYS

from kafkalint.audit import examples
from kafkalint.engine.expression import Template
from kafkalint.engine.report import Report
from kafkalint.engine.rules import catalogue
from kafkalint.engine.rules.rule import Rule

pytestmark = pytest.mark.conformance


def nonsense(value: Any, is_named_by_rule: bool = False) -> Any:
    """Return a parsed rule file with every text replaced by nonsense, keeping its placeholders."""
    if isinstance(value, str):
        return "Xyzzy" + "".join(f" {{{part.text}}}" for part, _ in Template(value).expressions)
    if isinstance(value, list):
        return [nonsense(item) for item in value]
    mappings = ("problems", "platforms")
    return {
        key: nonsense(item, key in mappings)
        if is_named_by_rule or key in (*TEXT_KEYS, *mappings)
        else item
        for key, item in value.items()
    }


def behaviour(report: Report) -> list[object]:
    return [
        (f.fingerprint, f.severity, f.impact, f.locations, f.solution.lines(), f.solution.is_safe)
        for f in report.findings
    ]


@pytest.mark.parametrize("rule", catalogue.built_in(), ids=lambda rule: rule.id)
def test_nonsense_texts_give_the_same_findings_severities_and_edits(
    rule: Rule, tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    text = yaml.dump(nonsense(rule.prose), Dumper=yaml.CSafeDumper, sort_keys=False)
    reworded = Rule(rule.path, rule.group, text)
    audited = []
    for code in rule.codes:
        example = examples.failing_example(rule, code)
        assert example is not None
        if example in audited:
            continue
        audited.append(example)
        (tmp_path / code).mkdir()
        monkeypatch.chdir(tmp_path / code)

        with monkeypatch.context() as patch:
            reword(patch)
            actual = examples.audit_example(example, [reworded], edits=True)

        assert all(re.match("Xyzzy", finding.message) for finding in actual.findings)
        assert behaviour(actual) == behaviour(examples.audit_example(example, [rule], edits=True))
