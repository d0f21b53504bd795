"""Many findings fixed together: check, edit, and check again, until nothing more can be done."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import NamedTuple

from kafkalint.engine.findings import Finding, Report, Severity
from kafkalint.fixes.changes import LISTS, Change, changes
from kafkalint.fixes.risk import Consent
from kafkalint.fixes.solver import Solver, edited, parts

Check = Callable[[Mapping[str, bytes]], Report]
"""The report on the files as some contents for them would make it."""

MOST_ROUNDS = 20
"""A project's own rule can ask for another change after each one."""

_Place = tuple[str, ...]


class Outcome(NamedTuple):
    """The result of fixing.

    Attributes:
        contents: The new content of each changed file, by path.
        first: The report before any edit.
        left: The report after all edits.
        edited: The findings for which an edit was made.
    """

    contents: Mapping[str, bytes]
    first: Report
    left: Report
    edited: tuple[Finding, ...]


def fix(check: Check, consent: Consent) -> Outcome:
    """Make all edits that can be verified and that `consent` allows.

    Where findings of two rules change the same key, those of the more severe one are made first.
    Whether the others still stand shows in the next round, which undoes nothing for them.
    """
    contents: dict[str, bytes] = {}
    first = left = check(contents)
    written: dict[_Place, Severity] = {}
    edited_findings: list[Finding] = []
    for _ in range(MOST_ROUNDS):
        changed, findings = _round(left, consent, written)
        if not changed:
            break
        contents |= changed
        edited_findings += findings
        left = check(contents)
    return Outcome(contents, first, left, tuple(edited_findings))


def _round(
    report: Report, consent: Consent, written: dict[_Place, Severity]
) -> tuple[dict[str, bytes], list[Finding]]:
    """Return the files as one round of edits leaves them, and the findings that were edited.

    `written` has what was tried before, and how severe the finding was.
    """
    changed: dict[str, bytes] = {}
    edited_findings: list[Finding] = []
    findings = [
        finding
        for finding in report.active
        if changes(finding)
        and consent.allows(finding)
        and all(written.get(_place(each), 0) < finding.severity for each in changes(finding))
    ]
    solver = findings[0].solver if findings else None
    if not isinstance(solver, Solver):
        return changed, edited_findings
    for prover, group in solver.provers(findings):
        proven = {change for finding in group for change in prover.ways_for(finding)}
        chosen = _chosen(group)
        wanted = [change for change in chosen if change in proven]
        # What else a cluster needs shows when its variables have the right names.
        renamed = {change.cluster for change in wanted if change.key == "variables"}
        wanted = [each for each in wanted if each.key == "variables" or each.cluster not in renamed]
        wanted = [*prover.together(wanted)]
        changed |= edited(parts(prover.ways[change] for change in wanted), solver.source) or {}
        if not renamed:  # what cannot be written now needs no second try
            written |= {_place(each): Severity.CRITICAL for each in chosen if each not in proven}
        # Only a serious finding may overwrite an earlier edit.
        written |= {_place(change): max(chosen[change], Severity.MEDIUM) for change in wanted}
        edited_findings += [each for each in group if not {*wanted}.isdisjoint(changes(each))]
    return changed, edited_findings


def _place(change: Change) -> _Place:
    """What is changed, identified by names: its lines move from round to round."""
    element = change.new or "" if change.key in LISTS else ""
    return change.target, change.cluster, change.name, change.key, change.old, element


def _chosen(findings: list[Finding]) -> dict[Change, Severity]:
    """For each key of a cluster the changes of the rule with the most severe finding."""
    rules: dict[tuple[str, str, str], str] = {}
    taken: dict[_Place, tuple[Change, Severity]] = {}
    for finding in sorted(findings, key=lambda finding: -finding.severity):
        for change in changes(finding):
            what = (change.cluster, change.target, change.key)
            if rules.setdefault(what, finding.rule.id) == finding.rule.id:
                taken.setdefault(_place(change), (change, finding.severity))
    return dict(taken.values())
