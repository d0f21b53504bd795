"""The worst thing that is known about a change that passes the check."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import Literal

from kafkalint.core.problems import Effect
from kafkalint.engine.findings import Finding, Report
from kafkalint.engine.rules.problem_type import Severity
from kafkalint.reporters._language import listed, say

Level = Literal["harm", "unchecked", "note", "none"]


@dataclass(frozen=True)
class Attention:
    """How much attention a change needs from its reviewer.

    Attributes:
        reason: For "harm", a clause: "this change may replace cluster orders". For "note", a list:
            "revoked access, a new suppression". Otherwise "".
    """

    level: Level
    reason: str = ""


def attention(report: Report) -> Attention:
    """Return the first level that applies to the report of a change."""
    if effects := list(filter(_is_open_harm, report.changes)):
        return Attention("harm", report.hide(_worst_effect(effects)))
    if count := sum(finding.severity >= Severity.HIGH for finding in report.active):
        return Attention("harm", say("attention.serious-findings", count=count))
    if report.incomplete or report.has_unchecked_edits:
        return Attention("unchecked")
    if notes := listed(_notes(report)):
        return Attention("note", notes)
    return Attention("none")


def _is_open_harm(change: Finding) -> bool:
    """Return whether an effect, even a possible one, harms production and is not accepted."""
    if change.suppressed or change.is_revocation:
        return False
    environment = change.comparison.environment
    is_production = environment is None or environment.is_production
    return is_production and change.effect is not None and change.effect.is_harmful


def _worst_effect(effects: Sequence[Finding]) -> str:
    """Describe the first certain effect, or else the first possible one."""
    worst = min(effects, key=lambda effect: effect.is_possible)
    action = "replaces" if worst.replaces_cluster else worst.effect
    # A new name may be the reason for a replacement, and the item has the former one.
    name = worst.item if worst.replaces_cluster else worst.cluster.label
    cluster = say("harm.named-cluster", name=name)
    if worst.cluster.is_unnamed:
        cluster = say("harm.unnamed-cluster", path=worst.cluster.path)
    text = say(
        f"possible-harm.{action}" if worst.is_possible else f"harm.{action}", cluster=cluster
    )
    if others := len({effect.cluster.id for effect in effects}) - 1:
        return say("attention.other-clusters", effect=text, count=others)
    return text


def _notes(report: Report) -> Iterator[str]:
    yield from filter(None, map(_note, report.changes))
    if any(notice.is_ignored_edit for notice in report.notices):
        yield say("attention.ignored-edit")
    if any(gap.is_accepted for gap in report.gaps):
        yield say("attention.accepted-gap")
    if any(finding.comparison.is_accepted and not finding.effect for finding in report.findings):
        yield say("attention.accepted-finding")
    elif any(notice.is_added_suppression for notice in report.notices):
        yield say("attention.added-suppression")
    if count := sum(_is_medium_in_production(finding, report) for finding in report.active):
        yield say("attention.medium-findings", count=count)
    if any(finding.comparison.repeating_subjects for finding in report.findings):
        yield say("attention.repeated-problem")


def _is_medium_in_production(finding: Finding, report: Report) -> bool:
    if finding.effect or finding.severity is not Severity.MEDIUM:
        return False
    return any(report.environment_of(cluster).is_production for cluster in finding.clusters)


def _note(change: Finding) -> str:
    if change.suppressed:
        return say("attention.accepted-effect")
    if change.is_revocation:
        return say("attention.revoked")
    if change.effect is Effect.IRREVERSIBLE:
        return say("attention.irreversible")
    if change.effect is Effect.UNCHECKED:
        return say("attention.unchecked")
    if change.effect is Effect.RESTARTS:
        return ""
    return say("attention.outside-production")
