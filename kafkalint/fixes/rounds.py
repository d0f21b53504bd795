"""The fix loop: check, edit and check again until no edit remains."""

from __future__ import annotations

from collections.abc import Callable, Mapping
from typing import NamedTuple

from kafkalint.engine.findings import Finding, Report, Severity
from kafkalint.fixes.changes import LISTS, Change, changes
from kafkalint.fixes.risk import Consent
from kafkalint.fixes.solver import Solver, apply_replacements, flatten_edits

Check = Callable[[Mapping[str, bytes]], Report]
"""A function that audits the project with the given file contents substituted."""

MAX_ROUNDS = 20
"""The iteration limit; a custom rule could request changes forever."""

_ChangeKey = tuple[str, ...]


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

    If two rules change the same key, the more severe finding is fixed first. The other is
    checked again in the next round, which does not undo the first edit.
    """
    contents: dict[str, bytes] = {}
    first = left = check(contents)
    written: dict[_ChangeKey, Severity] = {}
    edited_findings: list[Finding] = []
    for _ in range(MAX_ROUNDS):
        changed, findings = _round(left, consent, written)
        if not changed:
            break
        contents |= changed
        edited_findings += findings
        left = check(contents)
    return Outcome(contents, first, left, tuple(edited_findings))


def _round(
    report: Report, consent: Consent, written: dict[_ChangeKey, Severity]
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
        and all(
            written.get(_change_key(change), 0) < finding.severity for change in changes(finding)
        )
    ]
    solver = findings[0].solver if findings else None
    if not isinstance(solver, Solver):
        return changed, edited_findings
    for prover, group in solver.provers(findings):
        proven = {change for finding in group for change in prover.edits_for(finding)}
        chosen = _select_changes(group)
        wanted = [change for change in chosen if change in proven]
        # Renaming variables can alter a cluster's other findings, so it comes first.
        renamed = {change.cluster for change in wanted if change.key == "variables"}
        wanted = [
            change
            for change in wanted
            if change.key == "variables" or change.cluster not in renamed
        ]
        wanted = [*prover.together(wanted)]
        changed |= (
            apply_replacements(
                flatten_edits(prover.ways[change] for change in wanted), solver.source
            )
            or {}
        )
        if not renamed:  # Do not retry changes that failed verification.
            written |= {
                _change_key(change): Severity.CRITICAL for change in chosen if change not in proven
            }
        # Only a serious finding may overwrite an earlier edit.
        written |= {_change_key(change): max(chosen[change], Severity.MEDIUM) for change in wanted}
        edited_findings += [
            finding for finding in group if not {*wanted}.isdisjoint(changes(finding))
        ]
    return changed, edited_findings


def _change_key(change: Change) -> _ChangeKey:
    """Identify a change by names, since line numbers move between rounds."""
    element = change.new or "" if change.key in LISTS else ""
    return change.target, change.cluster, change.name, change.key, change.old, element


def _select_changes(findings: list[Finding]) -> dict[Change, Severity]:
    """Select, for each key of a cluster, the changes of the most severe finding's rule."""
    rules: dict[tuple[str, str, str], str] = {}
    taken: dict[_ChangeKey, tuple[Change, Severity]] = {}
    for finding in sorted(findings, key=lambda finding: -finding.severity):
        for change in changes(finding):
            what = (change.cluster, change.target, change.key)
            if rules.setdefault(what, finding.rule.id) == finding.rule.id:
                taken.setdefault(_change_key(change), (change, finding.severity))
    return dict(taken.values())
