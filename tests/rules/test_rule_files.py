"""Every built-in rule file is valid, follows the conventions, and passes its examples."""

from collections.abc import Iterator
from pathlib import Path

import pytest
import rule_examples as examples

from kafkalint.core.package_data import data_dir
from kafkalint.engine.rules import catalogue, rule_file, rule_validation
from kafkalint.engine.rules.rule import Example, Rule
from kafkalint.syntax import checked_yaml

KEYS = list(checked_yaml.schema("rule")["properties"])
RULES = catalogue.built_in()


def all_examples() -> Iterator[object]:
    """Yield the examples in all rule files as test parameters.

    A rule's first example of each kind (such as `good` or `bad`) has no mark; the rest are `slow`.
    """
    for rule in RULES:
        verdicts = set()
        for number, example in enumerate(rule.examples, 1):
            marks = pytest.mark.slow if example.verdict in verdicts else ()
            verdicts.add(example.verdict)
            name = f"{rule.group}/{rule.id}-{number}-{example.verdict}"
            yield pytest.param(rule, example, id=name, marks=marks)


def each_rule() -> pytest.MarkDecorator:
    return pytest.mark.parametrize(
        "rule", [pytest.param(rule, id=f"{rule.group}/{rule.id}") for rule in RULES]
    )


@pytest.mark.parametrize(("rule", "example"), list(all_examples()))
def test_rule_passes_its_example(rule: Rule, example: Example) -> None:
    assert examples.mismatches(rule, example) == []


@pytest.mark.slow
@each_rule()
def test_rule_fits_the_schema(rule: Rule) -> None:
    checked_yaml.validate(rule.path, source(rule), "rule")


@pytest.mark.slow
@each_rule()
def test_expressions_fit_the_model(rule: Rule) -> None:
    rule_validation.validate(rule)


@pytest.mark.slow
@each_rule()
def test_keys_are_in_order(rule: Rule) -> None:
    present = list(rule.prose)
    assert present == [key for key in KEYS if key in present]


@pytest.mark.slow
@each_rule()
def test_built_in_rule_declares_impact(rule: Rule) -> None:
    assert "impact" in rule.prose


@pytest.mark.slow
@each_rule()
def test_file_is_called_like_the_rule(rule: Rule) -> None:
    assert Path(rule.path).stem == rule.prose["id"]


@pytest.mark.slow
@each_rule()
def test_rules_that_it_yields_to_exist(rule: Rule) -> None:
    assert set(rule.yields_to) <= {other.id for other in RULES} - {rule.id}


@pytest.mark.slow
@each_rule()
def test_partial_parsing_agrees_with_the_whole_file(rule: Rule) -> None:
    whole = checked_yaml.load_mapping(rule.path, source(rule))
    prose = ("why", "subject", "outcome", "fix", "problems", "runbook", "ko", "examples")

    assert rule_file.head(source(rule)) == {key: whole[key] for key in whole if key not in prose}


def test_keys_can_have_any_order() -> None:
    text = "examples: []\nko:\n  why: 이유\nwhy: |\n  Reason.\nfor: broker\n"

    assert rule_file.head(text) == {"for": "broker"}
    assert rule_file.body(text) == {"why": "Reason.\n", "for": "broker"}


def test_ids_are_unique() -> None:
    names = [rule.id for rule in RULES]
    assert sorted(names) == sorted(set(names))


def test_no_file_in_the_catalogue_is_overlooked() -> None:
    files = {path for path in data_dir("rules").rglob("*") if path.is_file()}
    rules = {data_dir("rules") / rule.group / f"{rule.id}.yaml" for rule in RULES}
    assert {path for path in files if path.suffix in (".yaml", ".yml")} == rules


def source(rule: Rule) -> str:
    return (data_dir("rules") / rule.group / Path(rule.path).name).read_text(encoding="utf-8")
