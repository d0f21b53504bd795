"""The CI formats: GitHub annotations, GitLab Code Quality, JUnit XML and Markdown comments."""

import json
from dataclasses import replace
from pathlib import Path
from typing import Any
from xml.etree import ElementTree

import pytest
from hypothesis import given
from hypothesis import strategies as st

from kafkalint.core.notices import Notice
from kafkalint.engine.findings import Finding
from kafkalint.engine.report import Report
from kafkalint.engine.rules.problem_type import Severity
from kafkalint.reporters.markdown import escaping
from tests.reporters.reports import render, report, rule


def with_findings(number: int, severity: Severity = Severity.HIGH, **changes: Any) -> Report:
    """Return a report with `number` findings, each of a different rule."""
    whole = report()
    finding = whole.findings[1]._replace(severity=severity)
    findings = [
        finding._replace(rule=rule(f"rule-{index}"), identity=str(index), **changes)
        for index in range(number)
    ]
    return replace(whole, findings=tuple(findings))


def parse_annotation(line: str) -> tuple[str, dict[str, str], str]:
    """Parse a GitHub Actions workflow command into its name, properties and message."""
    _, head, data = line.split("::", 2)
    name, _, properties = head.partition(" ")
    values = dict(each.split("=", 1) for each in properties.split(","))
    for code, character in (("%0D", "\r"), ("%0A", "\n"), ("%3A", ":"), ("%2C", ","), ("%25", "%")):
        values = {key: value.replace(code, character) for key, value in values.items()}
        if character not in ":,":
            data = data.replace(code, character)
    return name, values, data


def test_new_rule_stops_no_merge(monkeypatch: pytest.MonkeyPatch) -> None:
    finding = report().findings[0]._replace(rule=rule("client-listener-plaintext", "encryption"))
    new = replace(report(), findings=(finding,), undecided=())
    monkeypatch.setattr(type(finding.rule), "is_preview", True)
    assert parse_annotation(render(report(), "github").splitlines()[0])[0] == "notice"
    assert "<failure" not in render(new, "junit")
    run = json.loads(render(new, "sarif"))["runs"][0]
    assert run["results"][0]["level"] == "note"
    assert float(run["tool"]["driver"]["rules"][0]["properties"]["security-severity"]) < 4


class TestGithub:
    def test_annotation_has_file_line_and_advice(self) -> None:
        name, properties, data = parse_annotation(render(report(), "github").splitlines()[0])
        assert name == "error"
        assert properties == {
            "file": "infra/compose.yml",
            "line": "6",
            "endLine": "6",
            "title": "client-listener-plaintext (critical)",
        }
        assert data.startswith("listener PLAINTEXT of kafka1 takes clients without TLS\n")

    @pytest.mark.slow
    @given(st.text(), st.text(alphabet="a%:,=\n\r#[]", min_size=1))
    def test_text_survives_the_escapes(self, message: str, path: str) -> None:
        origin = report().findings[0].locations[0]._replace(path=f"a/{path}")
        finding = report().findings[0]._replace(message=f"x{message}", locations=(origin,))
        lines = render(replace(report(), findings=(finding,)), "github").split("\n")
        assert len(lines) == 2
        _, properties, data = parse_annotation(lines[0])
        assert properties["line"] == "6"
        assert data[0] == "x"
        assert "\r" not in data

    @pytest.mark.parametrize(
        ("severity", "level"), [(Severity.HIGH, "error"), (Severity.MEDIUM, "warning")]
    )
    def test_no_more_than_github_shows(self, severity: Severity, level: str) -> None:
        lines = render(with_findings(13, severity), "github").splitlines()
        assert [parse_annotation(line)[0] for line in lines] == [level] * 10 + ["notice"]
        assert parse_annotation(lines[-1])[2].startswith("3 more findings")

    def test_findings_of_one_rule_share_an_annotation_where_room_is_short(self) -> None:
        whole = report()
        many = replace(whole, findings=tuple([whole.findings[1]] * 11))
        assert len(render(many, "github").splitlines()) == 1
        assert "(11 findings)" in render(many, "github")

    @pytest.mark.usefixtures("tree")
    def test_path_starts_from_the_repository(self, monkeypatch: pytest.MonkeyPatch) -> None:
        Path(".git").mkdir()
        Path("deploy").mkdir()
        monkeypatch.chdir("deploy")
        assert (
            parse_annotation(render(report(), "github").splitlines()[0])[1]["file"]
            == "deploy/infra/compose.yml"
        )


class TestGitlab:
    def test_issue_has_required_fields(self) -> None:
        first, *_ = issues = json.loads(render(report(), "gitlab"))
        assert len(issues) == 3
        assert first.pop("fingerprint")
        assert first == {
            "description": "listener PLAINTEXT of kafka1 takes clients without TLS",
            "check_name": "client-listener-plaintext",
            "severity": "critical",
            "location": {"path": "infra/compose.yml", "lines": {"begin": 6}},
        }

    @pytest.mark.parametrize(("is_in_baseline", "count"), [(False, 3), (True, 0)])
    def test_old_findings_are_listed_unless_a_baseline_accepts_them(
        self, is_in_baseline: bool, count: int
    ) -> None:
        old = (
            each._replace(new=False, is_in_baseline=is_in_baseline) for each in report().findings
        )
        assert len(json.loads(render(replace(report(), findings=tuple(old)), "gitlab"))) == count

    def test_equal_findings_are_all_shown(self) -> None:
        issues = json.loads(render(with_findings(3), "gitlab"))
        assert len({issue["fingerprint"] for issue in issues}) == 3


class TestJunit:
    def test_every_rule_is_a_test(self) -> None:
        (suite,) = [
            each
            for each in ElementTree.fromstring(render(report(), "junit"))
            if each.get("name") != "files"
        ]
        outcomes = {test.get("name"): [child.tag for child in test] for test in suite}
        assert outcomes == {
            "auto-create-topics-enabled": ["skipped"],
            "broker-rack-missing": ["skipped"],
            "client-listener-plaintext": ["failure"],
            "min-isr-blocks-writes": ["failure"],
            "quorum-even-size": [],
        }
        assert {key: suite.get(key) for key in ("tests", "failures", "errors", "skipped")} == {
            "tests": "5",
            "failures": "2",
            "errors": "0",
            "skipped": "2",
        }

    def test_unread_file_is_an_error(self) -> None:
        (error,) = ElementTree.fromstring(render(report(), "junit")).iter("error")
        assert error.get("message") == "is not UTF-8 text"

    @pytest.mark.slow
    @given(st.text())
    def test_any_text_is_valid_xml(self, text: str) -> None:
        finding = report().findings[0]._replace(message=text)
        notices = [Notice("bug", text, 0, text)]
        ElementTree.fromstring(
            render(replace(report(), findings=(finding,), notices=notices), "junit")
        )


class TestMarkdown:
    def test_findings_of_one_problem_are_one_row(self) -> None:
        rows = [
            line
            for line in render(report(), "markdown").splitlines()
            if line.startswith("- **high")
        ]
        (row,) = rows
        assert "<br>infra/compose.yml:8, infra/compose.yml:15 · `min-isr-blocks-writes`" in row
        assert f"**{len(report().active)} findings (" in render(report(), "markdown")

    def test_rows_keep_the_order_of_the_findings(self) -> None:
        critical, high = report().findings[:2]
        text = render(replace(report(), findings=(high, critical)), "markdown")
        assert text.index("- **high") < text.index("- **critical")

    @pytest.mark.slow
    def test_report_fits_comment_size_limit(self) -> None:
        finding = report().findings[0]
        rules = (rule(f"rule-{number}") for number in range(900))
        findings = tuple(finding._replace(rule=own) for own in rules)
        text = render(replace(report(), findings=findings), "markdown")
        assert len(text) < 65_536
        assert "**900 findings" in text
        assert "The rest is in the text report." in text

    @pytest.mark.parametrize(
        ("text", "escaped"),
        [
            ("https://evil.example", r"https:\//evil.example"),
            ("WWW.evil.example", r"WWW\.evil.example"),
            ("@ops help@evil.example", "@<!-- -->ops help@<!-- -->evil.example"),
            ("acme/shop#12 gh-12", r"acme/shop\#<!-- -->12 gh\-<!-- -->12"),
            ("a:rocket: $x$", "a:<!-- -->rocket: <span>$</span>x<span>$</span>"),
            ("[log in](https:evil.example)", r"\[log in\]\(https:evil.example\)"),
            ("<img src=x> `|\n# x", r"&lt;img src=x&gt; \`\| \# x"),
        ],
    )
    def test_text_becomes_no_markup(self, text: str, escaped: str) -> None:
        assert escaping.escaped(text) == escaped

    def test_long_text_does_not_use_up_the_room(self) -> None:
        assert len(escaping.escaped("x" * 1_000_000)) < 2000


@pytest.mark.parametrize("name", ["github", "markdown"])
def test_accepted_findings_are_left_out(name: str) -> None:
    findings: tuple[Finding, ...] = tuple(each._replace(new=False) for each in report().findings)
    text = render(replace(report(), findings=findings, known_from="accepted in a.json"), name)
    assert "kafka1" not in text
