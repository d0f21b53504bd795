"""Every rule file is whole, keeps the house rules, and does what its examples say."""

from __future__ import annotations

import ast
import re
from pathlib import Path

import pytest
import rule_examples as examples

from kafkalint import facts
from kafkalint.files.package_data import data_dir
from kafkalint.formats import checked_yaml
from kafkalint.rules import catalogue, rule_file
from kafkalint.rules.rule import Example, Rule

KEYS = list(checked_yaml.schema("rule")["properties"])
SEARCH = re.compile(r"""\.(?:contains|startsWith)\((["'])(.*?)\1\)""")
RULES = catalogue.built_in()
EXAMPLES = [
    pytest.param(rule, example, id=f"{rule.id}-{number}-{example.verdict}")
    for rule in RULES
    for number, example in enumerate(rule.examples, 1)
]


def each_rule() -> pytest.MarkDecorator:
    return pytest.mark.parametrize("rule", [pytest.param(rule, id=rule.id) for rule in RULES])


@pytest.mark.parametrize(("rule", "example"), EXAMPLES)
def test_rule_does_what_its_example_says(rule: Rule, example: Example) -> None:
    assert examples.faults(rule, example) == []


@each_rule()
def test_rule_fits_the_schema(rule: Rule) -> None:
    checked_yaml.validate(rule.path, source(rule), "rule")


@each_rule()
def test_expressions_fit_the_model(rule: Rule) -> None:
    facts.load()
    rule.check()


@each_rule()
def test_keys_are_in_order(rule: Rule) -> None:
    present = list(rule.prose)
    assert present == [key for key in KEYS if key in present]


@each_rule()
def test_rule_of_ours_says_its_impact(rule: Rule) -> None:
    assert "impact" in rule.prose


@each_rule()
def test_file_is_called_like_the_rule(rule: Rule) -> None:
    assert Path(rule.path).stem == rule.id


@each_rule()
def test_fix_ends_in_a_full_stop_or_in_lines_to_write(rule: Rule) -> None:
    last = rule.fix.rstrip().rsplit("\n", 1)[-1]
    assert last.endswith((".", "```", "}")) or last.startswith("    ")


@each_rule()
def test_commands_in_sentences_have_no_names_from_files(rule: Rule) -> None:
    """Nothing quotes them for the shell. Only the user of an image is kafkalint's own."""
    code = re.findall(r"`[^`]*`", rule.fix)
    names = {name for each in code for name in re.findall(r"(?<!\$)\{([a-z][^}]*)", each)}
    assert names <= {"directory.user_without_access"}


@each_rule()
def test_rules_that_it_yields_to_exist(rule: Rule) -> None:
    assert set(rule.yields_to) <= {other.id for other in RULES} - {rule.id}


@each_rule()
def test_keys_to_judge_by_stand_before_the_prose(rule: Rule) -> None:
    whole = checked_yaml.whole(rule.path, source(rule))
    prose = ("why", "fix", "examples")

    assert rule_file.head(source(rule)) == {key: whole[key] for key in whole if key not in prose}


def test_ids_are_unique() -> None:
    names = [rule.id for rule in RULES]
    assert sorted(names) == sorted(set(names))


def test_no_file_in_the_catalogue_is_overlooked() -> None:
    files = {path for path in data_dir("rules").rglob("*") if path.is_file()}
    rules = {data_dir("rules") / rule.group / f"{rule.id}.yaml" for rule in RULES}
    assert {path for path in files if path.suffix in (".yaml", ".yml")} == rules


def test_phrases_that_rules_look_for_are_still_written(checkout: Path) -> None:
    """Rules choose severities and fixes by words of a message: rewording it must not undo that."""
    modules = (checkout / "kafkalint").rglob("*.py")
    schemas = (path for path in data_dir("schemas").rglob("*") if path.is_file())
    texts = [literal for path in modules for literal in string_literals(path)]
    written = "\n".join([*texts, *(path.read_text(encoding="utf-8") for path in schemas)])
    sought = {(rule.id, phrase) for rule in RULES for phrase in sought_phrases(rule)}

    assert sought
    assert {(name, phrase) for name, phrase in sought if phrase not in written} == set()


def source(rule: Rule) -> str:
    return (data_dir("rules") / rule.group / Path(rule.path).name).read_text(encoding="utf-8")


def sought_phrases(rule: Rule) -> set[str]:
    """The literals of several words that its expressions look for in a text.

    A variable's name at their start is left out: messages get it from the deployment.
    """
    text = " ".join(source(rule).partition("\nexamples:")[0].split())
    phrases = (match[2] for match in SEARCH.finditer(text) if " " in match[2].strip())
    return {re.sub(r"^[A-Z_]+ ", "", phrase) for phrase in phrases}


def string_literals(path: Path) -> list[str]:
    """Those of a module, without docstrings."""
    nodes = list(ast.walk(ast.parse(path.read_text(encoding="utf-8"))))
    docstrings = {id(node.value) for node in nodes if isinstance(node, ast.Expr)}
    constants = (node for node in nodes if isinstance(node, ast.Constant))
    return [str(node.value) for node in constants if id(node) not in docstrings]
