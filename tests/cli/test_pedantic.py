"""Pedantic checks run only with `--pedantic`, or if options or configuration ask for them."""

from pathlib import Path

import pytest
from directories import Tree
from invocation import Cli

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


@pytest.fixture(autouse=True)
def deployment(tree: Tree) -> None:
    tree({"server.properties": BROKER})


@pytest.mark.slow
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
def test_selection(cli: Cli, options: str, configuration: str, expected: set[str]) -> None:
    if configuration:
        Path(".kafkalint.yaml").write_text(configuration)
    report = cli("check", "--format", "json", *options.split()).json
    assert {finding["problem"] for finding in report["findings"]} & {RULE, CODE} == expected


def test_default_code_of_a_rule_with_pedantic_codes_is_reported(cli: Cli) -> None:
    assert "unknown-key" in cli("check", "--format", "concise").stdout


@pytest.mark.parametrize("selector", [RULE, "hazardous-value", "topics"])
def test_suppression_that_only_pedantic_runs_may_need_gets_no_notice(
    cli: Cli, selector: str
) -> None:
    Path("server.properties").write_text(f"# kafkalint: ignore-file[{selector}] wanted\n{BROKER}")
    assert cli("check", "--format", "json").json["notices"] == []


def test_accepted_finding_that_is_not_looked_for_is_not_called_fixed(cli: Cli) -> None:
    cli("check", "--pedantic", "--write-baseline", "accepted.json")
    report = cli("check", "--baseline", "accepted.json", "--format", "json").json
    assert report["notices"] == []


@pytest.mark.slow
def test_fix_follows_the_selection(cli: Cli) -> None:
    edit = "+auto.create.topics.enable=false"
    assert edit not in cli("fix", "--new").stdout
    assert edit in cli("fix", "--new", "--pedantic").stdout


def test_explain_runs_a_pedantic_rule(cli: Cli) -> None:
    assert "auto.create.topics.enable" in cli("explain", RULE, ".").stdout


def test_list_of_rules_shows_the_tier(cli: Cli) -> None:
    lines = cli("rules").stdout.splitlines()
    pedantic = [line.split()[0] for line in lines if line.endswith(" pedantic")]
    assert RULE in pedantic
    assert "unknown-key" not in pedantic


def test_no_requirement_or_default_rule_depends_on_a_pedantic_rule() -> None:
    rules = catalogue.built_in()
    needed = {name for rule in rules if not rule.is_pedantic for name in rule.yields_to}
    for requirement in requirements.load().values():
        needed.update(requirement.rules)
    assert [rule.id for rule in rules if rule.is_pedantic and rule.id in needed] == []
