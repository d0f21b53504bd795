"""JUnit's XML: a test suite for each cluster, in which every requirement and rule is a test."""

from __future__ import annotations

from collections import defaultdict
from typing import TextIO
from xml.etree import ElementTree

from kafkalint.core.notices import NoticeKind
from kafkalint.core.visible import visible
from kafkalint.engine.cluster_names import display_names
from kafkalint.engine.findings import Finding, Report
from kafkalint.engine.requirements import Status
from kafkalint.model import Cluster
from kafkalint.reporters import PLAIN, Style, _changes, _readiness
from kafkalint.reporters._locations import address

_NOT_READ: tuple[NoticeKind, ...] = ("bug", "unreadable", "permission")


def write(report: Report, stream: TextIO, style: Style = PLAIN) -> None:
    """Write the whole report; what could not be checked is an error."""
    root = ElementTree.Element("testsuites", name="kafkalint")
    parts = dict(zip(report.clusters, report.by_cluster(), strict=True))
    names = display_names(report.all_clusters)
    for cluster in report.all_clusters:
        root.append(_suite(parts.get(cluster, report), cluster, names[cluster], style))
    problems = [notice for notice in report.notices if notice.kind in _NOT_READ]
    if problems or not report.all_clusters:
        suite = ElementTree.SubElement(root, "testsuite", name="files")
        for notice in problems:
            advice = _changes.acceptance_lines(
                report, [x for x in report.gaps if x.notice == notice]
            )
            _test(suite, notice.path or notice.kind, "error", notice.message, "\n".join(advice))
        if not problems:
            _test(suite, "clusters", "error", "no file describes a Kafka cluster")
        _count(suite)
    ElementTree.indent(root)
    text = ElementTree.tostring(root, encoding="unicode")
    stream.write(f'<?xml version="1.0" encoding="UTF-8"?>\n{text}\n')


def _suite(report: Report, cluster: Cluster, name: str, style: Style) -> ElementTree.Element:
    findings: defaultdict[str, list[Finding]] = defaultdict(list)
    for finding in report.findings_of(cluster):
        findings[finding.rule.id].append(finding)
    open_rules = {
        check.rule.id: check.reason for check in report.undecided if check.cluster is cluster
    }
    passed = {check.rule.id for check in report.passed if check.cluster is cluster}
    suite = ElementTree.Element("testsuite", name=visible(name))
    for row in _readiness.rows(report, cluster):
        _requirement_test(suite, row)
    for change in _changes.remarks(report):
        if change.cluster is cluster and change.effect:
            _test(suite, f"effect: {change.outcome}", "skipped", change.message)
    for rule in sorted({*findings, *open_rules, *passed}):
        active = [f for f in findings[rule] if f.suppressed is None and f.new]
        if active and active[0].rule.is_preview:
            _test(suite, rule, "skipped", f"new in this version: {active[0].message}")
        elif active and not style.problems(active):
            _test(suite, rule, "skipped", f"low: {active[0].message}")
        elif active:
            lines = "\n".join(["", *map(_line, active), *_changes.acceptance_lines(report, active)])
            _test(suite, rule, "failure", active[0].message, lines, active[0].severity.word)
        elif findings[rule]:
            reasons = {finding.suppressed or str(report.known_from) for finding in findings[rule]}
            _test(suite, rule, "skipped", "; ".join(sorted(reasons)))
        elif rule in open_rules:
            _test(suite, rule, "skipped", f"unknown: {open_rules[rule]}")
        else:
            _test(suite, rule)
    _count(suite)
    return suite


def _requirement_test(suite: ElementTree.Element, row: _readiness.Row) -> None:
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
    place = finding.locations[0]
    where = f"{place.path}:{place.line}" if place.path else place.logical
    return visible(f"{address(place) or where}: {finding.message}")


def _test(
    suite: ElementTree.Element,
    name: str,
    outcome: str = "",
    message: str = "",
    text: str = "",
    kind: str = "",
) -> None:
    """Add a test case to the suite; an empty `outcome` means that it passed."""
    classname = suite.get("name", "")
    test = ElementTree.SubElement(suite, "testcase", name=visible(name), classname=classname)
    if outcome:
        element = ElementTree.SubElement(test, outcome, message=visible(" ".join(message.split())))
        element.text = visible(text, keep="\n") or None
        if kind:
            element.set("type", kind)


def _count(suite: ElementTree.Element) -> None:
    tags = {"tests": "testcase", "failures": "failure", "errors": "error", "skipped": "skipped"}
    for name, tag in tags.items():
        suite.set(name, str(len([*suite.iter(tag)])))
