"""Pedantic rules and problem codes only run on request."""

from __future__ import annotations

import json
from pathlib import Path

import pytest

from kafkalint.cli import run
from kafkalint.engine import requirements
from kafkalint.engine.rules import catalogue

BROKER = """\
node.id=1
process.roles=broker
controller.quorum.voters=9@controller.example.com:9093
controller.listener.names=CONTROLLER
listeners=PLAINTEXT://kafka-1.example.com:9092
log.dirs=/var/lib/kafka
auto.create.topics.enable=true
min.insync.replica=2
log.cleaner.favourite.colour=blue
"""
RULE = "auto-create-topics-enabled"
CODE = "unrecognized"
Capture = pytest.CaptureFixture[str]


@pytest.fixture(autouse=True)
def deployment(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(tmp_path)
    Path("server.properties").write_text(BROKER)


def output(capsys: Capture, command: str) -> str:
    run(command.split())
    return capsys.readouterr().out


@pytest.mark.parametrize(
    ("options", "configuration", "expected"),
    [
        ("", "", set()),
        ("--pedantic", "", {RULE, CODE}),
        (f"--pedantic --ignore {RULE}", "", {CODE}),
        (f"--select {RULE}", "", {RULE}),
        ("--select unknown-key", "", {CODE}),
        (f"--select unknown-key/{CODE}", "", {CODE}),
        ("--select settings,operations", "", set()),
        ("--select settings --pedantic", "", {CODE}),
        ("", "pedantic: true", {RULE, CODE}),
        ("", "pedantic: false", set()),
        ("", f"select: [{RULE}]", {RULE}),
        ("", f"mandatory: [{RULE}]", {RULE}),
        ("", f"severity: {{unknown-key/{CODE}: high}}", {CODE}),
        ("", "severity: {settings: high}", set()),
    ],
)
def test_selection(capsys: Capture, options: str, configuration: str, expected: set[str]) -> None:
    if configuration:
        Path(".kafkalint.yaml").write_text(configuration)
    report = json.loads(output(capsys, f"check --format json {options}"))
    assert {finding["problem"] for finding in report["findings"]} & {RULE, CODE} == expected


def test_default_code_of_a_rule_with_pedantic_codes_is_reported(capsys: Capture) -> None:
    assert "unknown-key" in output(capsys, "check --format concise")


@pytest.mark.parametrize("selector", [RULE, "hazardous-value", "topics"])
def test_suppression_that_only_pedantic_runs_may_need_gets_no_notice(
    capsys: Capture, selector: str
) -> None:
    Path("server.properties").write_text(f"# kafkalint: ignore-file[{selector}] wanted\n{BROKER}")
    assert json.loads(output(capsys, "check --format json"))["notices"] == []


def test_accepted_finding_that_is_not_looked_for_is_not_called_fixed(capsys: Capture) -> None:
    output(capsys, "check --pedantic --write-baseline accepted.json")
    report = json.loads(output(capsys, "check --baseline accepted.json --format json"))
    assert report["notices"] == []


@pytest.mark.slow
def test_fix_follows_the_selection(capsys: Capture) -> None:
    edit = "+auto.create.topics.enable=false"
    assert edit not in output(capsys, "fix --new")
    assert edit in output(capsys, "fix --new --pedantic")


def test_explain_runs_a_pedantic_rule(capsys: Capture) -> None:
    assert "auto.create.topics.enable" in output(capsys, f"explain {RULE} .")


def test_list_of_rules_shows_the_tier(capsys: Capture) -> None:
    lines = output(capsys, "rules").splitlines()
    pedantic = [line.split()[0] for line in lines if line.endswith(" pedantic")]
    assert RULE in pedantic
    assert "unknown-key" not in pedantic


def test_no_requirement_or_default_rule_depends_on_a_pedantic_rule() -> None:
    rules = catalogue.built_in()
    needed = {name for rule in rules if not rule.is_pedantic for name in rule.yields_to}
    for requirement in requirements.load().values():
        needed.update(requirement.rules)
    assert [rule.id for rule in rules if rule.is_pedantic and rule.id in needed] == []
