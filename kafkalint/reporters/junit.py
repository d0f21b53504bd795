"""JUnit's XML: a test suite for each cluster, in which every requirement and rule is a test."""

from collections import defaultdict
from collections.abc import Sequence
from typing import Literal, TextIO
from xml.etree import ElementTree

from kafkalint.core.notices import Notice, NoticeKind
from kafkalint.core.visible import visible
from kafkalint.engine.cluster_names import display_names
from kafkalint.engine.findings import Finding
from kafkalint.engine.report import Report
from kafkalint.engine.requirements import Status
from kafkalint.model import Cluster
from kafkalint.reporters import PLAIN, Style, _changes, acceptance, readiness
from kafkalint.reporters._locations import address

type _Outcome = Literal["", "failure", "error", "skipped"]
_NOT_READ: tuple[NoticeKind, ...] = ("bug", "unreadable", "permission", "mandatory")


def write(report: Report, stream: TextIO, style: Style = PLAIN) -> None:
    """Write the whole report; what could not be checked is an error."""
    root = ElementTree.Element("testsuites", name="kafkalint")
    parts = dict(zip(report.clusters, report.by_cluster(), strict=True))
    names = display_names(report.all_clusters)
    for cluster in report.all_clusters:
        root.append(_suite(parts.get(cluster, report), cluster, names[cluster], style))
    problems = [notice for notice in report.notices if notice.kind in _NOT_READ]
    if problems or not report.all_clusters:
        root.append(_files_suite(report, problems))
    ElementTree.indent(root)
    text = ElementTree.tostring(root, encoding="unicode")
    stream.write(f'<?xml version="1.0" encoding="UTF-8"?>\n{text}\n')


def _files_suite(report: Report, problems: Sequence[Notice]) -> ElementTree.Element:
    suite = ElementTree.Element("testsuite", name="files")
    for notice in problems:
        unchecked_parts = [part for part in report.unchecked_parts if part.notice == notice]
        advice = "\n".join(acceptance.lines(report, unchecked_parts))
        _test(suite, notice.path or notice.kind, "error", notice.message, advice)
    if not problems:
        _test(suite, "clusters", "error", "no file describes a Kafka cluster")
    _count(suite)
    return suite


def _suite(report: Report, cluster: Cluster, name: str, style: Style) -> ElementTree.Element:
    suite = ElementTree.Element("testsuite", name=visible(name))
    for row in readiness.rows(report, cluster):
        _requirement_test(suite, row)
    for change in _changes.remarks(report):
        if change.cluster is cluster and change.effect:
            _test(suite, f"effect: {change.comparison.outcome}", "skipped", change.message)
    _rule_tests(suite, report, cluster, style)
    _count(suite)
    return suite


def _rule_tests(suite: ElementTree.Element, report: Report, cluster: Cluster, style: Style) -> None:
    findings: defaultdict[str, list[Finding]] = defaultdict(list)
    for finding in report.findings_of(cluster):
        findings[finding.rule.id].append(finding)
    undecided = {
        check.rule.id: check.reason for check in report.undecided if check.cluster is cluster
    }
    passed = {check.rule.id for check in report.passed if check.cluster is cluster}

    for rule_id in sorted({*findings, *undecided, *passed}):
        if rule_id in findings:
            _findings_test(suite, report, findings[rule_id], style)
        elif rule_id in undecided:
            _test(suite, rule_id, "skipped", f"unknown: {undecided[rule_id]}")
        else:
            _test(suite, rule_id)


def _findings_test(
    suite: ElementTree.Element, report: Report, findings: Sequence[Finding], style: Style
) -> None:
    """Add the test of a rule that has findings. It fails only if one of them counts."""
    rule_id = findings[0].rule.id
    active = [finding for finding in findings if finding.is_active]
    if not active:
        reasons = {finding.suppressed or str(report.known_from) for finding in findings}
        _test(suite, rule_id, "skipped", "; ".join(sorted(reasons)))
        return
    first = active[0]
    if first.rule.is_preview:
        _test(suite, rule_id, "skipped", f"new in this version: {first.message}")
    elif not style.problems(active):
        _test(suite, rule_id, "skipped", f"low: {first.message}")
    else:
        lines = "\n".join(["", *map(_line, active), *acceptance.lines(report, active)])
        _test(suite, rule_id, "failure", first.message, lines, first.severity.word)


def _requirement_test(suite: ElementTree.Element, row: readiness.Row) -> None:
    name = f"requirement: {row.requirement.id}"
    if row.status is Status.MET:
        _test(suite, name)
    elif row.status is Status.UNKNOWN:
        _test(suite, name, "skipped", f"unknown: {row.evidence}; to decide: {row.hint}")
    elif row.is_tolerated or not row.is_required:
        reason = "accepted" if row.is_accepted else "no new finding"
        reason = reason if row.is_required else "not required in this environment"
        _test(suite, name, "skipped", f"not met ({reason}): {row.evidence}")
    else:
        _test(suite, name, "failure", f"not met: {row.evidence}", ", ".join(row.rules))


def _line(finding: Finding) -> str:
    origin = finding.locations[0]
    position = f"{origin.path}:{origin.line}" if origin.path else origin.logical
    return visible(f"{address(origin) or position}: {finding.message}")


def _test(
    suite: ElementTree.Element,
    name: str,
    outcome: _Outcome = "",
    message: str = "",
    text: str = "",
    severity: str = "",
) -> None:
    """Add a test case to the suite; an empty `outcome` means that it passed."""
    classname = suite.get("name", "")
    test = ElementTree.SubElement(suite, "testcase", name=visible(name), classname=classname)
    if outcome:
        element = ElementTree.SubElement(test, outcome, message=visible(" ".join(message.split())))
        element.text = visible(text, keep="\n") or None
        if severity:
            element.set("type", severity)


def _count(suite: ElementTree.Element) -> None:
    tags = {"tests": "testcase", "failures": "failure", "errors": "error", "skipped": "skipped"}
    for name, tag in tags.items():
        suite.set(name, str(len([*suite.iter(tag)])))
