"""The example rule in docs/reference/rule-files.md is valid and behaves as described there."""

import re
from pathlib import Path

import pytest
import rule_examples as examples
from directories import Tree
from invocation import Cli

from kafkalint import __version__
from kafkalint.engine.expression.builtin_functions import FUNCTIONS, METHODS
from kafkalint.engine.rules import custom_rules
from kafkalint.engine.rules.rule import Rule
from kafkalint.syntax import checked_yaml

KEYS = list(checked_yaml.schema("rule")["properties"])
DOCUMENT = (Path(__file__).parents[2] / "docs/reference/rule-files.md").read_text(encoding="utf-8")


@pytest.fixture
def directory(tree: Tree) -> Path:
    block = re.search(r"```yaml\n(id: .*?)```", DOCUMENT, re.DOTALL)
    assert block
    name = block[1].split("\n")[0].removeprefix("id: ")
    return tree({f"{name}.yaml": block[1]})


@pytest.fixture
def rule(directory: Path) -> Rule:
    (rule,) = custom_rules.load([str(directory)])
    return rule


def test_documented_rule_passes_its_examples(rule: Rule, directory: Path) -> None:
    assert len(rule.examples) >= 2
    for example in rule.examples:
        assert examples.mismatches(rule, example, (str(directory),)) == []


def test_example_rule_has_its_keys_in_order(rule: Rule) -> None:
    assert list(rule.prose) == [key for key in KEYS if key in rule.prose]


def test_findings_of_a_new_rule_fail_no_check(cli: Cli, directory: Path) -> None:
    (file,) = directory.iterdir()
    Path("server.properties").write_text("broker.id=1\nzookeeper.connect=zk1:2181\n")
    check = ["check", "--rules", ".", "--select", file.stem, "--fail-on", "low"]
    assert cli(*check, "--env", "production").status == 1
    minor = __version__.rpartition(".")[0]
    file.write_text(file.read_text().replace("\nescalate:", f'\nsince: "{minor}"\nescalate:', 1))
    result = cli(*check, "--env", "production")
    assert result.status == 0
    assert f"· {file.name} · new rule, fails no check yet" in " ".join(result.stdout.split())


def test_every_key_is_documented(checkout: Path) -> None:
    pages = DOCUMENT + (checkout / "docs/dev/built-in-rules.md").read_text(encoding="utf-8")
    schema = checked_yaml.schema("rule")
    parts = (
        schema,
        schema["properties"]["problems"]["additionalProperties"],
        schema["$defs"]["fix"],
        schema["$defs"]["example"],
    )
    keys = {key for part in parts for key in part["properties"]}

    assert {key for key in keys if f"`{key}`" not in pages} == set()


@pytest.mark.parametrize("name", sorted({*FUNCTIONS, *METHODS}))
def test_every_function_is_documented(name: str) -> None:
    assert f"{name}(" in DOCUMENT
