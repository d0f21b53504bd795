"""Check that the checklist, the findings, the formats and the exit status give one answer.

The properties compare kafkalint's outputs with each other, so they need no expected results. They
hold for any input whose configuration has no selection, severities, baseline or `fail-on`. The
tests and `ecosystem.py` both use them.
"""

import json
import re
import tempfile
from collections import Counter
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass
from functools import cached_property
from pathlib import Path

import msgspec

from kafkalint.engine.rules import catalogue

type Command = Callable[[Sequence[str]], int]
"""Audits one input with additional options, and returns the exit status."""

FORMATS = ("json", "sarif", "text", "markdown")
RULES = Path(__file__).resolve().parent.parent / "rules"
MAX_SARIF_RESULTS = 5000
FOLLOWER = re.compile(r"^ +also: .*(?:\n {8,}(?!also: ).*)*", re.MULTILINE)
NEARBY_LINES = 5
"""The most lines between a rule's id and its location, or between the total and the end."""


class AuditError(Exception):
    """kafkalint crashed, rejected its options or wrote no report."""


class Location(msgspec.Struct, frozen=True):
    path: str | None = None
    line: int | None = None
    logical: str | None = None


class Finding(msgspec.Struct, frozen=True):
    rule: str
    severity: str
    cluster: str
    locations: tuple[Location, ...]
    problem: str | None = None
    requirements: tuple[str, ...] = ()
    also_in: tuple[str, ...] = ()
    suppressed: str | None = None

    @property
    def clusters(self) -> tuple[str, ...]:
        return (self.cluster, *self.also_in)

    @property
    def fails(self) -> bool:
        rule = catalogue.find(self.rule, catalogue.built_in())
        is_preview = rule is not None and rule.is_preview
        return self.severity in ("high", "critical") and not is_preview

    @property
    def lines(self) -> list[str]:
        return [f"{at.path}:{at.line}" for at in self.locations if at.path and at.line]

    @property
    def name(self) -> str:
        return f"{self.rule}/{self.problem}" if self.problem else self.rule

    def __str__(self) -> str:
        return f"{self.name} at {self.lines[0] if self.lines else self.cluster}"


class Requirement(msgspec.Struct, frozen=True):
    id: str
    status: str
    required: bool


class Cluster(msgspec.Struct, frozen=True):
    id: str
    verdict: str | None
    requirements: tuple[Requirement, ...]


class Notice(msgspec.Struct, frozen=True):
    kind: str
    message: str


class Report(msgspec.Struct, frozen=True):
    clusters: tuple[Cluster, ...]
    findings: tuple[Finding, ...]
    notices: tuple[Notice, ...]

    @property
    def active(self) -> list[Finding]:
        return [finding for finding in self.findings if finding.suppressed is None]

    def unmet(self) -> Iterator[tuple[Cluster, Requirement]]:
        for cluster in self.clusters:
            for requirement in cluster.requirements:
                if requirement.status == "not-met":
                    yield cluster, requirement

    def violations(self, cluster: Cluster, requirement: Requirement) -> list[Finding]:
        own = (finding for finding in self.findings if cluster.id in finding.clusters)
        return [finding for finding in own if requirement.id in finding.requirements]


@dataclass(frozen=True)
class Audit:
    """The exit status of one run, and its output by format."""

    status: int
    outputs: Mapping[str, str]

    @cached_property
    def report(self) -> Report:
        return parse(self.outputs["json"])


@dataclass(frozen=True)
class Contradiction:
    """The name of a property that does not hold, and the evidence."""

    name: str
    evidence: str

    def __str__(self) -> str:
        return f"{self.name}: {self.evidence}"


def parse(text: str) -> Report:
    """Parse a JSON report."""
    return msgspec.convert(json.loads(text), Report)


def audit(command: Command, *options: str, formats: Sequence[str] = FORMATS) -> Audit:
    """Run the command once for all formats. Raises AuditError."""
    with tempfile.TemporaryDirectory() as directory:
        paths = {name: Path(directory, name) for name in formats}
        status = command([*options, *(f"--format={name}={path}" for name, path in paths.items())])
        missing = [name for name, path in paths.items() if not path.exists()]
        if missing or status not in (0, 1, 3):
            raise AuditError(f"exit status {status} with {options}; missing reports: {missing}")
        return Audit(status, {name: path.read_text("utf-8") for name, path in paths.items()})


def contradictions(command: Command, whole: Audit) -> Iterator[Contradiction]:
    """Check all properties. `whole` is the command's audit without options. Raises AuditError."""
    yield from check_checklist(whole.report)
    yield from check_formats(whole.report, whole.outputs)
    yield from _check_exit_status(whole)
    yield from _check_select(command, whole.report)
    yield from _check_ignore(command, whole.report)


def check_checklist(report: Report) -> Iterator[Contradiction]:
    """Check that a requirement is not met exactly when a located finding violates it."""
    for notice in report.notices:
        if notice.kind == "bug":
            yield Contradiction("runs", notice.message)
    yield from _check_unmet_requirements(report)
    yield from _check_findings(report)


def _check_unmet_requirements(report: Report) -> Iterator[Contradiction]:
    for cluster, requirement in report.unmet():
        violations = report.violations(cluster, requirement)
        if not violations:
            yield Contradiction("backed", f"nothing violates {requirement.id} of {cluster.id}")
        for finding in violations:
            if requirement.required and not finding.fails:
                yield Contradiction("floor", f"{finding} is a {finding.severity} violation")


def _check_findings(report: Report) -> Iterator[Contradiction]:
    unmet = {(cluster.id, requirement.id) for cluster, requirement in report.unmet()}
    with_checklist = {cluster.id for cluster in report.clusters if cluster.verdict}
    for finding in report.findings:
        needs_location = finding.requirements or finding.severity != "low"
        if needs_location and not _is_located(finding):
            yield Contradiction("located", f"{finding} has no location")
        if not with_checklist.issuperset(finding.clusters):
            continue
        for name in finding.requirements:
            if unmet.isdisjoint((cluster, name) for cluster in finding.clusters):
                yield Contradiction("unmet", f"no checklist shows that {finding} violates {name}")


def _is_located(finding: Finding) -> bool:
    """Return whether a finding has a line, or else is about a part of a running cluster."""
    return bool(finding.lines) or any(at.logical and not at.path for at in finding.locations)


def check_formats(report: Report, outputs: Mapping[str, str]) -> Iterator[Contradiction]:
    """Check that SARIF, Markdown and the text show the findings of the JSON report."""
    if len(report.findings) <= MAX_SARIF_RESULTS:
        yield from _check_sarif(report, outputs["sarif"])

    lines = outputs["text"].strip().splitlines()
    yield from _check_shown(report, lines)

    total = len(report.active)
    if not total and not any(cluster.verdict for cluster in report.clusters):
        return
    numbers = f"{total}|{total:,}" if total else "0|no"
    stated_total = re.compile(
        rf"(?<![\w,])(?:{numbers})[\s*]+(?:finding|problem)s?\b", re.IGNORECASE
    )
    if not stated_total.search("\n".join(lines[-NEARBY_LINES:])):
        yield Contradiction("total", f"the text does not end with {total} findings")
    if not stated_total.search(outputs["markdown"]):
        yield Contradiction("total", f"Markdown does not state {total} findings")


def _check_sarif(report: Report, text: str) -> Iterator[Contradiction]:
    (run,) = json.loads(text)["runs"]
    results = run.get("results", ())
    count = len(results)
    violated: set[str] = set()
    for result in results:
        violated.update(result["properties"].get("requirements", ()))
    if count != len(report.active):
        yield Contradiction("total", f"SARIF has {count} results, JSON {len(report.active)}")
    for cluster, requirement in report.unmet():
        violations = report.violations(cluster, requirement)
        if violations and all(finding.suppressed is not None for finding in violations):
            continue
        if requirement.id not in violated:
            yield Contradiction("sarif", f"no result violates {requirement.id} of {cluster.id}")


def _check_shown(report: Report, lines: Sequence[str]) -> Iterator[Contradiction]:
    by_name: dict[str, list[Finding]] = {}
    for finding in report.active:
        if finding.severity != "low":
            by_name.setdefault(finding.name, []).append(finding)
    for name, findings in by_name.items():
        passages = list(_passages_about(findings[0].rule, lines))
        is_located = any(_shows(passage, finding) for passage in passages for finding in findings)
        if not is_located and not _follows_entry(findings, lines):
            yield Contradiction("shown", f"the text does not have {name} with a location")


def _follows_entry(findings: Sequence[Finding], lines: Sequence[str]) -> bool:
    """Return whether another entry has the rule in `also:`, which has no location."""
    tag = re.compile(rf" \[{re.escape(findings[0].rule)}(?:/[\w-]+)?\]")
    passages = (" ".join(match[0].split()) for match in FOLLOWER.finditer("\n".join(lines)))
    return any(map(tag.search, passages))


def _passages_about(rule: str, lines: Sequence[str]) -> Iterator[str]:
    """Yield the lines around each mention of a rule, without their indentation."""
    for number, line in enumerate(lines):
        if rule in re.findall(r"[\w-]+", line):
            nearby = lines[max(0, number - NEARBY_LINES) : number + NEARBY_LINES + 1]
            yield "\n".join(map(str.strip, nearby))


def _shows(passage: str, finding: Finding) -> bool:
    if not finding.lines:
        return True  # The parts of a running cluster have no fixed notation.
    unwrapped = passage.replace("\n", "")
    patterns = (rf"{re.escape(location)}(?!\d)" for location in finding.lines)
    return any(re.search(pattern, f"{passage}\n{unwrapped}") for pattern in patterns)


def _check_exit_status(result: Audit) -> Iterator[Contradiction]:
    failing = [finding for finding in result.report.active if finding.fails]
    if bool(failing) != (result.status == 1):
        yield Contradiction("exit", f"status {result.status} with {len(failing)} failing findings")


def _check_select(command: Command, whole: Report) -> Iterator[Contradiction]:
    """Check that selecting one failing requirement reports exactly its violations."""
    failing = set()
    for cluster, requirement in whole.unmet():
        violations = whole.violations(cluster, requirement)
        if requirement.required and all(finding.suppressed is None for finding in violations):
            failing.add(requirement.id)
    if not failing:
        return
    # Each choice costs an audit. This one is repeatable, but differs between inputs.
    name = sorted(failing)[len(whole.findings) % len(failing)]
    selected = audit(command, f"--select={name}", formats=["json"])
    if selected.status != 1:
        yield Contradiction("select", f"{name} gives status {selected.status}")
    expected = [finding for finding in whole.active if name in finding.requirements]
    actual = selected.report.active
    if (RULES / name).is_dir():  # The name also selects a group of rules.
        actual = [finding for finding in actual if name in finding.requirements]
    for difference in _differences(expected, actual):
        yield Contradiction("select", f"{name} {difference}")
    yield from _check_narrowed(whole, selected)


def _check_ignore(command: Command, whole: Report) -> Iterator[Contradiction]:
    """Check that ignoring the guide removes the violations, and changes nothing else."""
    if not any(whole.unmet()):
        return
    ignored = audit(command, "--ignore=guide", formats=["json"])
    expected = [finding for finding in whole.active if not finding.requirements]
    # A shared violation remains for those of its clusters in which it violates nothing.
    shared = {str(finding) for finding in whole.active if finding.also_in and finding.requirements}
    shared.difference_update(map(str, expected))
    actual = [
        finding
        for finding in ignored.report.active
        if finding.requirements or str(finding) not in shared
    ]
    for difference in _differences(expected, actual):
        yield Contradiction("ignore", f"guide {difference}")
    yield from _check_narrowed(whole, ignored)


def _differences(expected: Sequence[Finding], actual: Sequence[Finding]) -> Iterator[str]:
    before = Counter(map(str, expected))
    after = Counter(map(str, actual))
    yield from (f"loses {finding}" for finding in before - after)
    yield from (f"adds {finding}" for finding in after - before)


def _check_narrowed(whole: Report, narrowed: Audit) -> Iterator[Contradiction]:
    checklists = {cluster.id: cluster.requirements for cluster in narrowed.report.clusters}
    for cluster in whole.clusters:
        if cluster.requirements != checklists.get(cluster.id, ()):
            yield Contradiction("statuses", f"the selection changes the checklist of {cluster.id}")
    yield from _check_exit_status(narrowed)
