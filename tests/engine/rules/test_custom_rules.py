"""A custom rule needs only four keys, and one run reports all errors in its file."""

import json
from contextlib import suppress
from pathlib import Path

import pytest
import rule_examples
from directories import Tree, write
from invocation import Cli
from transcripts import output_of

from kafkalint.core.errors import FileError, FileErrors
from kafkalint.engine.rules import custom_rules
from kafkalint.syntax import checked_yaml

RULE_PATH = "house/few-partitions.yaml"
REQUIRE = 'broker["num.partitions"] >= 3'
RULE = f"""\
id: few-partitions
for: broker
require: {REQUIRE}
message: Too few.
"""
BROKER = "process.roles=broker,controller\nnode.id=1\nnum.partitions=2\n"
SELECTED = "--rules house --select few-partitions"


@pytest.fixture(autouse=True)
def project(tree: Tree) -> None:
    tree({RULE_PATH: RULE, "server.properties": BROKER})


def add_to_rule(text: str) -> None:
    write(Path(), {RULE_PATH: RULE + text})


def only_finding(options: str = "") -> dict[str, object]:
    (finding,) = json.loads(output_of(f"check {SELECTED} --format json {options}"))["findings"]
    return finding


def load_errors(*directories: str) -> list[FileError]:
    with pytest.raises(FileError) as raised:
        custom_rules.load(directories or ["house"])
    if isinstance(raised.value, FileErrors):
        return list(raised.value.errors)
    return [raised.value]


class TestMinimalRule:
    @pytest.mark.parametrize("environment", ["production", "development"])
    def test_is_reported_by_default(self, environment: str) -> None:
        assert "medium[few-partitions]" in output_of(f"check --rules house --env {environment}")

    @pytest.mark.parametrize("environment", ["production", "test", "development", "large-scale"])
    def test_one_severity_applies_everywhere(self, cli: Cli, environment: str) -> None:
        add_to_rule("severity: high\n")

        assert cli("check", *SELECTED.split(), "--env", environment).status == 1

    def test_escalation_takes_one_severity(self) -> None:
        add_to_rule("escalate: [{when: 'true', severity: critical}]\n")

        assert only_finding()["severity"] == "critical"

    def test_has_no_fix(self) -> None:
        assert only_finding()["fix"] == ""

    @pytest.mark.slow
    @pytest.mark.parametrize("name", ["text", "text --lang ko", "markdown", "html", "junit"])
    def test_report_has_no_empty_sections(self, name: str) -> None:
        report = output_of(f"check {SELECTED} --full --format {name}")

        assert "Too few." in report
        for label in ("why:", "fix:", "Fix:", ">Why<", "조치:"):
            assert label not in report

    def test_title_describes_it_in_sarif(self) -> None:
        log = json.loads(output_of(f"check {SELECTED} --format sarif"))

        (rule,) = log["runs"][0]["tool"]["driver"]["rules"]
        assert rule["fullDescription"] == {"text": "Few partitions."}
        assert rule["help"] == {"text": "Few partitions.", "markdown": "Few partitions."}

    def test_is_listed_with_its_id_in_words(self) -> None:
        assert "Few partitions" in output_of(f"rules {SELECTED}")

    def test_explain_shows_its_condition(self) -> None:
        assert REQUIRE in output_of("explain few-partitions --rules house")

    def test_fix_lists_its_finding(self) -> None:
        assert "Too few." in output_of(f"fix {SELECTED}")

    def test_comment_suppresses_it(self) -> None:
        comment = "# kafkalint: ignore[few-partitions] little traffic\n"
        write(Path(), {"server.properties": BROKER.replace("num.", f"{comment}num.")})

        assert only_finding()["suppressed"] == "little traffic"

    def test_short_texts_and_one_example_are_enough(self) -> None:
        text = json.dumps(BROKER.replace("num.", "# finding:\nnum."))
        add_to_rule(f"why: Slow.\nfix: Add.\nexamples: [{{bad: server.properties, text: {text}}}]")

        (rule,) = custom_rules.load(["house"])

        assert rule_examples.mismatches(rule, rule.examples[0], ("house",)) == []


class TestErrors:
    def test_schema_expressions_and_placeholders_are_checked_together(self) -> None:
        lines = [
            "id: few-partitions",
            "for: topics",
            "severity: error",
            "when: topic.name = 'orders'",
            "require: topic.partitons > 2 && topic.min_isr == '2'",
            "message: Topic {a b} has {count} partitions.",
            "fix: {summary: 'Add {a b}', note: '{topic.nam}', platforms: {mks: Add.}}",
            "ko: {message: '{topic.nam}'}",
        ]
        write(Path(), {RULE_PATH: "\n".join(lines)})

        assert [error.line for error in load_errors()] == [2, 3, 4, 5, 5, 6, 6, 7, 7, 7, 8]

    def test_all_files_of_all_directories_are_checked(self) -> None:
        write(Path(), {"house/a.yaml": "id: [", "team/few-partitions.yaml": RULE})
        add_to_rule("yields-to: [a, b]\n")

        paths = [Path(error.path).as_posix() for error in load_errors("house", "team")]

        assert paths == ["house/a.yaml", RULE_PATH, "team/few-partitions.yaml"]

    def test_each_missing_key_has_an_example(self) -> None:
        write(Path(), {RULE_PATH: "severity: high\n"})

        errors = load_errors()

        assert len(errors) == 4
        assert all(error.remedy.startswith("For example") for error in errors)

    @pytest.mark.parametrize(
        ("correct", "wrong", "advice"),
        [
            ("message:", "mesage:", "did you mean 'message'?"),
            ("for: broker", "for: Brokers", "did you mean 'broker'?"),
            ("Too few.", "{broker.name} has too few.", "in single quotes"),
            ("Too few.", "Error: too few.", "Quote the value"),
            (REQUIRE, "!broker.is_up", "in single quotes"),
            (REQUIRE, "not broker.is_up", "! for not"),
            (REQUIRE, "broker.num.partitions >= 3", 'A setting is written as broker["'),
            (">= 3", '>= "3"', "not numbers"),
            (" >= 3", "", "Write a condition"),
        ],
    )
    def test_common_error_is_reported_once_with_advice(
        self, correct: str, wrong: str, advice: str
    ) -> None:
        write(Path(), {RULE_PATH: RULE.replace(correct, wrong)})

        (error,) = load_errors()

        assert advice in str(error)

    @pytest.mark.slow
    @pytest.mark.parametrize("key", checked_yaml.schema("rule")["properties"])
    def test_value_of_any_type_causes_no_crash(self, key: str) -> None:
        rule = checked_yaml.load_mapping(RULE_PATH, RULE)
        for value in ("", "x", "..", "a.b", [], [["x"]], [{"when": []}], {"x": "y"}, {"x": {}}):
            write(Path(), {RULE_PATH: json.dumps({"ko": {}, **rule, key: value})})
            with suppress(FileError):
                custom_rules.load(["house"])
