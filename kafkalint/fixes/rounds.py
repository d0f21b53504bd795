"""Many findings fixed together: check, edit, and check again, until nothing more can be done."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import NamedTuple

from kafkalint.findings import Finding, Report, Severity
from kafkalint.fixes.changes import LISTS, Change, changes
from kafkalint.fixes.solver import Solver, edited, parts

Check = Callable[[Mapping[str, bytes]], Report]
"""The report on the files as some contents for them would make it."""

MOST_ROUNDS = 20
"""A project's own rule can ask for another change after each one."""

_Place = tuple[str, ...]


class Outcome(NamedTuple):
    """`contents` are the files that changed; `left` is the report on what they leave."""

    contents: Mapping[str, bytes]
    first: Report
    left: Report


def fix(check: Check, unsafe: bool) -> Outcome:
    """Make all changes that can be written, with `unsafe` also those that people have to agree to.

    Where findings of two rules change the same key, those of the more severe one are made first.
    Whether the others still stand shows in the next round, which undoes nothing for them.
    """
    contents: dict[str, bytes] = {}
    first = left = check(contents)
    written: dict[_Place, Severity] = {}
    for _ in range(MOST_ROUNDS):
        if not (edited := _round(left, unsafe, written)):
            break
        contents |= edited
        left = check(contents)
    return Outcome(contents, first, left)


def is_written(finding: Finding, unsafe: bool) -> bool:
    """Whether the change of a finding may be written as it is."""
    template = finding.rule.fix_template
    return not template.is_staged(finding.subjects) and (unsafe or not template.is_unsafe)


def _round(report: Report, unsafe: bool, written: dict[_Place, Severity]) -> dict[str, bytes]:
    """The files as one round of edits leaves them.

    `written` has what was tried before, and how severe the finding was.
    """
    changed: dict[str, bytes] = {}
    findings = [
        finding
        for finding in report.active
        if is_written(finding, unsafe)
        and all(written.get(_place(each), 0) < finding.severity for each in changes(finding))
    ]
    solver = findings[0].solver if findings else None
    if not isinstance(solver, Solver):
        return changed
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
        written |= {_place(change): chosen[change] for change in wanted}
    return changed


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
