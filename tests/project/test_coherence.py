"""The checklist, the findings, all output formats and the exit status agree with each other."""

import json
from collections.abc import Sequence
from pathlib import Path

import pytest
import yaml
from directories import CHECKOUT, Tree

from kafkalint.audit.examples import SNAPSHOT, without_markers
from kafkalint.cli import run
from kafkalint.engine import requirements
from kafkalint.engine.rules import catalogue
from kafkalint.engine.rules.rule import Example
from kafkalint.readers.live import snapshot
from maintenance import coherence

DIRECTORIES = [
    path.relative_to(CHECKOUT).as_posix()
    for pattern in ("examples", "examples/*", "tests/deployments/*")
    for path in sorted(CHECKOUT.glob(pattern))
    if path.is_dir()
]


def command(*arguments: str) -> coherence.Command:
    return lambda options: run([*arguments, *options])


def contradictions(audit: coherence.Command) -> list[str]:
    return [str(found) for found in coherence.contradictions(audit, coherence.audit(audit))]


@pytest.mark.slow
@pytest.mark.parametrize("environment", ["auto", "development"])
@pytest.mark.parametrize("directory", DIRECTORIES)
def test_deployment(directory: str, environment: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.chdir(CHECKOUT / directory)
    assert contradictions(command("check", f"--env={environment}")) == []


def failing_examples() -> list[object]:
    """Return the examples in the rule files that must produce a finding, as pytest parameters.

    An example is included if its rule decides a readiness requirement or its input is a snapshot
    of a running cluster. Only the first example of a rule that decides a requirement or reports
    an outage runs by default; all remaining examples are marked `conformance`.
    """
    cases = []
    for rule in catalogue.built_in():
        can_violate = bool(requirements.of_rule(rule.id))
        examples = [example for example in rule.examples if example.verdict == "bad"]
        for number, example in enumerate(examples, 1):
            if can_violate or SNAPSHOT in example.files:
                is_fast = number == 1 and (can_violate or rule.impact == "broken")
                marks = () if is_fast else pytest.mark.conformance
                cases.append(pytest.param(example, id=f"{rule.id}-{number}", marks=marks))
    return cases


@pytest.mark.slow
@pytest.mark.parametrize("example", failing_examples())
def test_rule_example(example: Example, tree: Tree, tmp_path: Path) -> None:
    files = {path: without_markers(text)[0] for path, text in example.files.items()}
    running = files.pop(SNAPSHOT, "")
    tree(files)
    arguments = ["check", example.check or "."]
    if running:
        data = {"version": snapshot.VERSION, "complete": True} | yaml.safe_load(running)
        path = tmp_path / "snapshot.json"
        path.write_text(json.dumps(data))
        arguments = ["live", f"--from-snapshot={path}", *(["--against=."] if files else [])]

    assert contradictions(command(*arguments, "--env=production")) == []


@pytest.mark.slow
def test_suppressed_violation_needs_no_sarif_result(tree: Tree) -> None:
    comment = "# kafkalint: ignore-file[tls] the network is private\n"
    tree({"server.properties": f"{comment}broker.id=1\nzookeeper.connect=zk:2181\n"})
    found = contradictions(command("check"))
    assert [text for text in found if "sarif" in text.lower()] == []


class TestPropertiesDetectContradictions:
    @pytest.fixture(autouse=True)
    def broker(self, tree: Tree) -> None:
        tree({"server.properties": "broker.id=1\nzookeeper.connect=zk:2181\n"})

    @pytest.mark.slow
    @pytest.mark.parametrize(
        ("output", "old", "new", "broken"),
        [
            ("json", '"unknown"', '"not-met"', "backed"),
            ("json", '"not-met"', '"met"', "unmet"),
            ("json", '"high"', '"medium"', "floor"),
            ("json", '"line"', '"row"', "located"),
            ("json", '"unknown"', '"met"', "statuses"),
            ("sarif", '"tls"', '"other"', "sarif"),
            ("markdown", "findings", "remarks", "total"),
            ("text", "findings", "remarks", "total"),
            ("text", "server.properties:", "line ", "shown"),
        ],
    )
    def test_altered_output(self, output: str, old: str, new: str, broken: str) -> None:
        whole = coherence.audit(command("check"))
        outputs = {**whole.outputs, output: whole.outputs[output].replace(old, new)}
        found = coherence.contradictions(command("check"), coherence.Audit(whole.status, outputs))
        assert broken in {contradiction.name for contradiction in found}

    def test_command_that_never_fails_and_drops_its_options(self) -> None:
        def audit(options: Sequence[str]) -> int:
            formats = [option for option in options if option.startswith("--format")]
            return run(["check", "--fail-on=never", *formats])

        names = {text.partition(":")[0] for text in contradictions(audit)}
        assert names == {"exit", "select", "ignore"}
