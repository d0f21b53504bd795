"""Annotations of GitHub Actions: workflow commands that show findings beside the changed lines.

GitHub shows ten errors, ten warnings and ten notices of a step. Where there are more findings of
one kind, those of one rule and code are one annotation, and the worst come first.
"""

from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from typing import TextIO

from kafkalint.core.visible import visible
from kafkalint.engine.findings import Finding
from kafkalint.engine.report import Report
from kafkalint.engine.rules.problem_type import Severity
from kafkalint.reporters import PLAIN, Style, _changes, acceptance
from kafkalint.reporters._conclusion import required_readiness
from kafkalint.reporters._entries import Entry, entries
from kafkalint.reporters._locations import Repository, address, origins
from kafkalint.reporters.localization import listed, plural

MOST = 10
_LEVELS = {
    Severity.CRITICAL: "error",
    Severity.HIGH: "error",
    Severity.MEDIUM: "warning",
    Severity.LOW: "notice",
}
_DATA = str.maketrans({"%": "%25", "\r": "%0D", "\n": "%0A"})
_PROPERTY = {**_DATA, **str.maketrans({":": "%3A", ",": "%2C"})}


def write(report: Report, stream: TextIO, style: Style = PLAIN) -> None:
    """Write the annotations that GitHub shows, and how many findings have none."""
    used = Counter({"notice": 1})  # reserved for the number of findings without an annotation
    for level, title, text in _run_annotations(report, style):
        stream.write(_command(level, {"title": title}, text))
        used[level] += 1

    problems = style.problems(report.active)
    by_level: defaultdict[str, list[Finding]] = defaultdict(list)
    for finding in problems:
        by_level[_LEVELS[finding.alarm]].append(finding)
    repository = Repository()
    omitted = len(problems)
    for level, findings in by_level.items():
        for entry in _chosen(findings, room=MOST - used[level]):
            stream.write(_annotation(level, entry, repository, report))
            omitted -= len(entry.findings)
    if omitted:
        text = f"{plural(omitted, 'more finding')}: GitHub shows {MOST} annotations of each kind."
        stream.write(_command("notice", {"title": "kafkalint"}, text))


def _run_annotations(report: Report, style: Style) -> Iterator[tuple[str, str, str]]:
    """Yield the level, title and text of the annotations that are about no single finding."""
    for title, lines in _incompleteness(report):
        yield "error", title, _as_text(lines)
    is_comparison = report.affected is not None
    if is_comparison and (verdict := required_readiness(report, style)):
        yield "error", "Readiness is required", visible(verdict)
    if lines := [f"{change.cluster.id}: {change.message}" for change in _changes.remarks(report)]:
        yield "notice", _changes.title(report), _as_text(lines)


def _incompleteness(report: Report) -> Iterator[tuple[str, list[str]]]:
    """Yield the title and the lines for each kind of reason why the check is incomplete."""
    for kind in ("base", "mandatory"):
        if lines := [notice.message for notice in report.notices if notice.kind == kind]:
            yield "The check is incomplete", lines
    if report.unread:
        yield "Clusters not audited", [f"{each.name}: {each.reason}" for each in report.unread]
    if unchecked_parts := [part for part in report.unchecked_parts if part.trailer]:
        lines = [": ".join(filter(None, (part.path, str(part.text)))) for part in unchecked_parts]
        yield "The check is incomplete", [*lines, *acceptance.lines(report, unchecked_parts)]


def _as_text(lines: Sequence[str]) -> str:
    return "\n".join(map(visible, lines))


def _chosen(findings: Sequence[Finding], room: int) -> Sequence[Entry]:
    """Return at most `room` entries, grouping the findings only if they do not fit."""
    if len(findings) <= room:
        return [entry for finding in findings for entry in entries([finding])]
    return entries(findings)[:room]


def _annotation(level: str, entry: Entry, repository: Repository, report: Report) -> str:
    finding = entry.findings[0]
    number = len(entry.findings)
    origin = origins(finding)[0]
    properties = {"title": f"{finding.rule.id} ({entry.severity.word})"}
    if origin.path and (path := repository.path(origin.path)):
        line = str(origin.line or 1)
        end = str(origin.span.end_line if origin.span else line)
        properties = {"file": path, "line": line, "endLine": end, **properties}
    message = finding.message + (f" ({number} findings)" if number > 1 else "")
    if resource := address(origin):
        message = f"{resource}: {message}"
    if report.is_fleet:
        message = f"{listed(member.cluster.label for member in entry.findings)}: {message}"
    if source := finding.rule.written_in:
        message = f"{source}: {message}"
    advice = acceptance.lines(report, entry.findings)
    text = "\n".join(filter(None, (message, finding.short_fix or finding.fix, *advice)))
    return _command(level, properties, visible(text, keep="\n"))


def _command(name: str, properties: dict[str, str], data: str) -> str:
    parameters = ",".join(
        f"{key}={visible(value).translate(_PROPERTY)}" for key, value in properties.items()
    )
    return f"::{name} {parameters}::{data.translate(_DATA)}\n"
