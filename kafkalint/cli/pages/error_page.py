"""What `kafkalint why` shows: what an error means, its causes that are present, and the others."""

from __future__ import annotations

import re
from collections.abc import Iterator, Mapping, Sequence
from typing import NamedTuple

from kafkalint.core.regex import regex
from kafkalint.core.values import HIDDEN
from kafkalint.core.visible import visible, visible_name
from kafkalint.engine.findings import Finding, Report
from kafkalint.engine.known_errors import KnownError, PossibleCause, Text
from kafkalint.engine.rules.problem_type import Severity
from kafkalint.knowledge.secrets.key_names import is_sensitive
from kafkalint.model.facts.listeners.container_ports import advertised_listeners
from kafkalint.reporters import _language
from kafkalint.reporters._entries import added_assignments, by_problem, safe_command
from kafkalint.reporters._language import say
from kafkalint.reporters._locations import location
from kafkalint.reporters.redaction import without_credentials
from kafkalint.reporters.text.paint import Paint, fitted

_WORD = regex(r"[\w.-]{3,100}")
_COLOUR = regex(r"\x1b\[[\d;]{0,20}m")
_HARMLESS_PHRASES = regex(
    r"(?i)username or password|invalid credentials|password (?:was|is) incorrect"
)
"""Phrases in error messages that mention credentials without containing any."""

_MAX_ENTRIES = 5  # findings shown for one cause
_MAX_FIX_LINES = 5  # lines of a fix that are shown as they would be written


def lines(
    errors: Mapping[KnownError, str], reports: Sequence[Report], paint: Paint
) -> Iterator[str]:
    """Yield the explanation and causes of the first error, then the titles of the others."""
    (error, line), *others = errors.items()
    yield from paint.wrap(paint.text(error.title, "bold"), 0)
    yield _quoted(error, line, paint)
    yield from paint.wrap(error.meaning, 2)

    causes = _classify_causes(error, line, reports, paint)
    unlinked = [finding for finding in broken(reports) if finding.identity not in causes.shown]
    yield from paint.titled(say("why.found"), causes.present)
    yield from paint.titled(say("why.broken"), [*_finding_lines(unlinked, paint)])
    title = say("why.also-possible") if causes.present or unlinked else say("why.possible")
    yield from paint.titled(title, causes.possible)
    yield from paint.titled(say("why.excluded"), causes.excluded)
    yield from paint.titled(say("why.other-errors"), [f"  {other.title}" for other, _ in others])
    yield from _coverage(reports, paint)


class _Causes(NamedTuple):
    """The lines about the causes of an error, by section.

    Attributes:
        shown: The identities of the findings in `present`. Several causes may share a finding.
    """

    present: list[str]
    possible: list[str]
    excluded: list[str]
    shown: set[str]


def _classify_causes(
    error: KnownError, line: str, reports: Sequence[Report], paint: Paint
) -> _Causes:
    causes = _Causes(present=[], possible=[], excluded=[], shown=set())
    all_findings = [finding for report in reports for finding in report.findings]
    for cause in error.causes:
        if findings := [finding for finding in all_findings if cause.is_shown_by(finding, line)]:
            unshown = [finding for finding in findings if finding.identity not in causes.shown]
            causes.present.extend(_finding_lines(unshown, paint))
            causes.shown.update(finding.identity for finding in findings)
        elif cause.is_advertised and (listeners := [*_advertised(line, reports, paint)]):
            causes.present.extend([*listeners, *_advice(cause, paint)])
        elif cause.advice:
            causes.possible.extend([*paint.wrap(cause.text, 2), *_advice(cause, paint)])
        elif _is_excluded(cause, reports):
            causes.excluded.extend(paint.wrap(f"✓ {cause.text}", 2, 4))
        else:
            causes.possible.extend(paint.wrap(cause.text, 2))
    return causes


def _advice(cause: PossibleCause, paint: Paint) -> list[str]:
    return paint.wrap(f"→ {cause.advice}", 4, 6)


def shown_findings(errors: Mapping[KnownError, str], report: Report) -> list[Finding]:
    """Return the findings that the page lists: the first error's causes, and what is broken."""
    shown = {finding.identity: finding for finding in broken([report])}
    if errors:
        error, line = next(iter(errors.items()))
        for finding in report.findings:
            if any(cause.is_shown_by(finding, line) for cause in error.causes):
                shown[finding.identity] = finding
    return list(shown.values())


def broken(reports: Sequence[Report]) -> list[Finding]:
    """Return the findings about something that does not work now, except for low ones."""
    findings = (finding for report in reports for finding in report.findings)
    return [
        finding
        for finding in findings
        if finding.impact == "broken" and finding.severity > Severity.LOW
    ]


def _coverage(reports: Sequence[Report], paint: Paint) -> Iterator[str]:
    unchecked = [
        line
        for report in reports
        for notice in report.notices
        if notice.kind in ("unreadable", "permission", "bug")
        for line in paint.wrap(f"{visible_name(notice.path)}  {notice.message}".strip(), 2, 4)
    ]
    yield from paint.titled(say("why.not-checked"), unchecked)
    if not unchecked and not any(report.clusters for report in reports):
        yield ""
        yield from paint.wrap(say("why.no-deployment"), 0)


def unknown_error(reports: Sequence[Report], paint: Paint) -> Iterator[str]:
    """Yield the page for an unknown error: what is broken in the deployment."""
    yield say("why.unknown-error")
    yield from paint.titled(say("why.broken"), [*_finding_lines(broken(reports), paint)])


def _finding_lines(findings: Sequence[Finding], paint: Paint) -> Iterator[str]:
    """Yield the location, message and fix of each group of findings."""
    listed = by_problem(findings)
    for entry in listed[:_MAX_ENTRIES]:
        finding = entry.findings[0]
        origin = finding.locations[0]
        position = f"{origin.path}:{origin.line}" if origin.line else origin.path or origin.logical
        yield from paint.wrap(f"{visible_name(position)}  {finding.message}", 2, 4)
        origins = (other for member in entry.findings for other in member.locations)
        other_locations = (location(other) for other in origins if other != origin)
        if related := _language.listed(other_locations, 3):
            yield from paint.wrap(
                paint.text(say("finding.see-also", locations=related), "dim"), 4, 6
            )
        new_lines = added_assignments(finding)
        if 0 < len(new_lines) <= _MAX_FIX_LINES:
            yield from (f"    → {visible(line)}" for line in new_lines)
        elif command := safe_command(finding):
            yield f"    → $ {visible(command)}"  # wrapping would split the command
        elif finding.short_fix:
            yield from paint.wrap(f"→ {finding.short_fix}", 4, 6)
    if len(listed) > _MAX_ENTRIES:
        yield f"  {say('why.more', count=len(listed) - _MAX_ENTRIES)}: kafkalint check"


def _quoted(error: KnownError, line: str, paint: Paint) -> str:
    """Return the redacted log line, cropped around the error if it is long."""
    line = _COLOUR.sub("", line)  # which some loggers put between a key and its value
    if any(is_sensitive(word) for word in _WORD.findall(_HARMLESS_PHRASES.sub("", line))):
        line = f"{HIDDEN} (the line names a secret)"
    text = visible(without_credentials(line.strip()))
    start = error.place_in(Text(text)) - paint.page // 3 if len(text) > paint.page - 2 else 0
    return paint(fitted(f"  …{text[start:]}" if start > 0 else f"  {text}", paint.page), "dim")


def _advertised(line: str, reports: Sequence[Report], paint: Paint) -> Iterator[str]:
    """Yield the locations of listeners that advertise the address in a log line."""
    nodes = [node for report in reports for cluster in report.clusters for node in cluster.nodes]
    for listener in (listener for node in nodes for listener in advertised_listeners(node)):
        host = listener.advertised_host
        port = listener.advertised_port.or_else(0)
        if host.or_else("") and _mentions_address(line, str(host.data), port):
            origin = host.origins[0]
            text = f"{listener.node.name} advertises {host.data}:{port} on {listener.name}"
            yield from paint.wrap(f"{visible_name(origin.path)}:{origin.line}  {text}", 2, 4)


def _mentions_address(line: str, host: str, port: int) -> bool:
    """Return whether the line contains the address or a DNS failure for the host."""
    name = rf"(?<![\w.-]){re.escape(host)}(?![\w.-])"
    unresolved = r"(?:UnknownHostException:|ENOTFOUND|EAI_AGAIN|lookup) "
    return re.search(rf"{name}(?:/[\d.]+)?:{port}\b|{unresolved}{name}", line) is not None


def _is_excluded(cause: PossibleCause, reports: Sequence[Report]) -> bool:
    """Return whether a rule for the cause passed and none is undecided or implied."""
    undecided = {undecided.rule.id for report in reports for undecided in report.undecided}
    passed = {passed.rule.id for report in reports for passed in report.passed}
    rules = {name.partition("/")[0] for name in cause.rules}
    implied = (finding for report in reports for finding in report.implied)
    is_implied = any(finding.matches(cause.rules) for finding in implied)
    return bool(passed & rules) and undecided.isdisjoint(rules) and not is_implied
