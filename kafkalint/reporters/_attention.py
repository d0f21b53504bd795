"""The words for why a passing change needs a reviewer's attention."""

from collections.abc import Sequence

from kafkalint.engine import outcome
from kafkalint.engine.findings import Finding
from kafkalint.engine.outcome import Note
from kafkalint.engine.report import Report
from kafkalint.reporters.localization import listed, say


def harm(report: Report) -> str:
    """Return the clause for `Heading.HARM`: "this change may replace cluster orders"."""
    if effects := outcome.harmful_effects(report):
        return report.hide(_worst_effect(effects))
    return say("attention.serious-findings", count=len(outcome.serious_new_findings(report)))


def notes(report: Report) -> str:
    """Return the list for `Heading.NOTES`: "revoked access, a new suppression"."""
    return listed(_note(report, note) for note in outcome.notes(report))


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


def _note(report: Report, note: Note) -> str:
    if note is Note.MEDIUM_FINDINGS:
        count = len(outcome.medium_findings_in_production(report))
        return say("attention.medium-findings", count=count)
    return say(f"attention.{note}")
