"""The rule that the documentation shows is a rule, and does what it says."""

from __future__ import annotations

import re
from pathlib import Path

import pytest
import rule_examples as examples

from kafkalint import __version__
from kafkalint.cli import run
from kafkalint.engine.expression.builtin_functions import FUNCTIONS, METHODS
from kafkalint.engine.rules import custom_rules
from kafkalint.engine.rules.rule import Rule
from kafkalint.syntax import checked_yaml

KEYS = list(checked_yaml.schema("rule")["properties"])
DOCUMENT = (Path(__file__).parents[2] / "docs/reference/rule-files.md").read_text(encoding="utf-8")


@pytest.fixture
def directory(tmp_path: Path) -> Path:
    written = re.search(r"```yaml\n(id: .*?)```", DOCUMENT, re.DOTALL)
    assert written
    name = written[1].split("\n")[0].removeprefix("id: ")
    (tmp_path / f"{name}.yaml").write_text(written[1], encoding="utf-8")
    return tmp_path


@pytest.fixture
def rule(directory: Path) -> Rule:
    (rule,) = custom_rules.load([str(directory)])
    return rule


def test_documented_rule_passes_its_examples(rule: Rule, directory: Path) -> None:
    assert len(rule.examples) >= 2
    for example in rule.examples:
        assert examples.faults(rule, example, (str(directory),)) == []


def test_example_rule_has_its_keys_in_order(rule: Rule) -> None:
    assert list(rule.prose) == [key for key in KEYS if key in rule.prose]


def test_findings_of_a_new_rule_fail_no_check(
    directory: Path, monkeypatch: pytest.MonkeyPatch, capsys: pytest.CaptureFixture[str]
) -> None:
    (file,) = directory.iterdir()
    monkeypatch.chdir(directory)
    Path("server.properties").write_text("broker.id=1\nzookeeper.connect=zk1:2181\n")
    check = ["check", "--rules", ".", "--select", file.stem, "--fail-on", "low"]
    assert run([*check, "--env", "production"]) == 1
    minor = __version__.rpartition(".")[0]
    file.write_text(file.read_text().replace("\nescalate:", f'\nsince: "{minor}"\nescalate:', 1))
    assert run([*check, "--env", "production"]) == 0
    written = capsys.readouterr().out
    assert f"· {file.name} · new rule, fails no check yet" in " ".join(written.split())


def test_order_of_keys_is_documented() -> None:
    assert " ".join(KEYS) in " ".join(DOCUMENT.split())


@pytest.mark.parametrize("name", sorted({*FUNCTIONS, *METHODS}))
def test_every_function_is_documented(name: str) -> None:
    assert f"{name}(" in DOCUMENT
