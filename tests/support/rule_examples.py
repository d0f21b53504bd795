"""Run the examples in a rule's file, and compare the findings with the expected ones."""

from pathlib import Path
from typing import NamedTuple

from empty_values import texts_with_gaps

from kafkalint import audit
from kafkalint.audit import examples
from kafkalint.audit.examples import BEFORE, SNAPSHOT, results, without_markers
from kafkalint.core.errors import raise_all
from kafkalint.engine.expression import checker
from kafkalint.engine.findings import Finding
from kafkalint.engine.report import Report
from kafkalint.engine.rules import rule_validation, vocabulary
from kafkalint.engine.rules.problem_type import Severity
from kafkalint.engine.rules.rule import Example, Rule


class Location(NamedTuple):
    """The location of a finding, and its key under `problems` in the rule file.

    Lines start at 1, and are counted without the `finding:` marker comments. For a running cluster,
    `path` identifies an object, such as a broker or a topic, and `line` is 0.
    """

    path: str
    line: int
    code: str = ""

    def __str__(self) -> str:
        text = f"{self.path}:{self.line}" if self.line else self.path
        return f"{text} [{self.code}]" if self.code else text


class Outcome(NamedTuple):
    """The findings, reasons for unknown results and errors from auditing a rule's example."""

    findings: list[Location]
    undecided: list[str]
    problems: list[str]


def mismatches(rule: Rule, example: Example, rules_dirs: tuple[str, ...] = ()) -> list[str]:
    """Return each difference between the rule's results and those that the example expects."""
    outcome = run(rule, example, rules_dirs)
    expected_findings = expected_locations(rule, example)
    problems = list(outcome.problems)
    if example.verdict == "bad" and not expected_findings:
        how = "lists under `finds`" if SNAPSHOT in example.files else "marks"
        where = "" if SNAPSHOT in example.files else " with a comment 'finding:' above them"
        problems.append(f"a bad example {how} its findings{where}")
    if example.verdict != "bad" and expected_findings:
        problems.append("only bad examples have markers")
    missing = _difference(expected_findings, outcome.findings)
    unexpected = _difference(outcome.findings, expected_findings)
    problems += [f"no finding at {location}" for location in missing]
    problems += [f"unexpected finding at {location}" for location in unexpected]
    if example.verdict == "good":
        problems += [f"undecided: {reason}" for reason in outcome.undecided]
    if example.verdict == "undecided" and not outcome.undecided:
        problems.append("no check was undecided")
    return problems


def _difference(locations: list[Location], others: list[Location]) -> list[Location]:
    """Return `locations` minus `others`, as a multiset difference."""
    unmatched = list(others)
    missing = []
    for location in locations:
        if location in unmatched:
            unmatched.remove(location)
        else:
            missing.append(location)
    return missing


def expected_locations(rule: Rule, example: Example) -> list[Location]:
    """Return the sorted locations where the example expects a finding of `rule`."""
    marked = [
        Location(
            path.removeprefix(BEFORE),
            1 if path.startswith(BEFORE) else line,  # a removed part has no line in the head
            name if name in rule.codes and rule.check else "",
        )
        for path, text in example.files.items()
        for line, name in without_markers(text)[1]
        if name in ("", rule.id, *rule.codes)
    ]
    logical = (entry.removesuffix("]").partition(" [") for entry in example.finds)
    return sorted([*marked, *(Location(path, 0, code) for path, _, code in logical)])


def run(rule: Rule, example: Example, rules_dirs: tuple[str, ...] = ()) -> Outcome:
    """Audit the files of `example` with `rule` and the rules in its `yields_to`."""
    is_strict = example.verdict == "good" and rule.built_in
    expects_finding = any(without_markers(text)[1] for text in example.files.values())
    replacing = examples.replacing_rule_ids(rule, expects_finding=expects_finding)
    options = audit.Options(
        environment=example.environment,
        select=(rule.group if is_strict else rule.id, *replacing),
        pedantic=True,
        kafka_version=example.kafka_version or None,
        rules_dirs=tuple(str(Path(directory).resolve()) for directory in rules_dirs),
    )
    report = examples.audit_in_temporary_directory(example, audit.load_rules(options))
    outcome = _outcome(rule, report)
    for finding in results(report):
        if finding.rule.id == rule.id:
            _validate_templates(rule, finding)
        elif is_strict and finding.rule.group == rule.group and finding.severity >= Severity.HIGH:
            outcome.problems.append(f"a good example has {finding.name}: {finding.message}")
    return outcome


def _validate_templates(rule: Rule, finding: Finding) -> None:
    """Raise if any wording or translation of the finding's texts uses an undefined placeholder."""
    vocabulary.load()
    scope = dict.fromkeys(finding.subjects[0], checker.ANY)
    scope.update(checker.scope(rule.kind, rule.variable) or {})
    raise_all(rule_validation._problem_errors(rule, finding.problem.code, scope))


def _outcome(rule: Rule, report: Report) -> Outcome:
    problems = [
        f"{notice.path}: {notice.message}"
        for notice in report.notices
        if notice.kind in ("bug", "unreadable")
    ]
    problems += [f"a value is missing in: {text}" for text in texts_with_gaps(report)]
    if examples.verdict(rule, report) == examples.NO_CLUSTER:
        problems.append("no cluster was found")
    return Outcome(
        sorted(_location(finding) for finding in results(report) if finding.rule.id == rule.id),
        [str(undecided.reason) for undecided in report.undecided if undecided.rule.id == rule.id],
        problems,
    )


def _location(finding: Finding) -> Location:
    origin = finding.locations[0]
    if not origin.path:
        return Location(origin.logical, 0, finding.code)
    return Location(origin.path, origin.line or 1, finding.code)
