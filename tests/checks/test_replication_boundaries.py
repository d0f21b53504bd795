"""Durability and availability rules do not repeat each other's findings."""

from pathlib import Path
from typing import Any

import pytest
import rule_examples
import yaml

from kafkalint.engine.rules import catalogue
from kafkalint.engine.rules.rule import _example

CASES = yaml.safe_load(Path(__file__).with_name("replication_boundaries.yaml").read_text())


@pytest.mark.parametrize("case", CASES, ids=lambda case: f"{case['rule']}: {case['name']}")
def test_rule_passes_on_the_problem_of_another_rule(case: dict[str, Any]) -> None:
    [rule] = (rule for rule in catalogue.built_in() if rule.id == case["rule"])
    # Only good examples have to satisfy the other rules of their group.
    assert rule_examples.run(rule, _example(case)._replace(verdict="bad")) == ([], [], [])
