"""Acceptance of intended effects by trailers in the commit messages of a change."""

from __future__ import annotations

from collections.abc import Container

from kafkalint.core import shell_words
from kafkalint.core.notices import Notice
from kafkalint.core.record import replace
from kafkalint.core.regex import regex
from kafkalint.core.visible import visible
from kafkalint.engine.findings import Finding, Report
from kafkalint.engine.suppression import invalid_reason
from kafkalint.syntax.placeholders import REASON

_KEY = "Kafkalint-Accept"
_TRAILER = regex(rf"(?im)^[ \t*-]*+{_KEY}:(.*)")  # squashing indents messages or lists them


def with_trailers(report: Report, messages: str, mandatory: Container[str]) -> Report:
    """Return the report with the effects accepted that the trailers in commit messages name.

    The other effects get the command that accepts them, unless their rule is `mandatory`.
    """
    trailers = dict.fromkeys(" ".join(text.split()) for text in _TRAILER.findall(messages))
    ignored = dict.fromkeys(trailers, "it matches no `EFFECT SUBJECT: reason` of this change")
    is_ambiguous = len(report.all_clusters) > 1

    def decide(change: Finding) -> Finding:
        if change.effect is None:
            return change
        labels, reason = _labels(change), change.suppressed
        refusal = f"{change.rule.id} is mandatory" if change.matches(mandatory) else ""
        for trailer in trailers:
            if label := next(filter(f"{trailer} ".startswith, labels), None):
                text = trailer[len(label) :]
                is_valid = not invalid_reason(text)
                ignored[trailer] = refusal or ("" if is_valid else "it has no valid reason")
                reason = reason if ignored[trailer] else reason or text
        line = shell_words.quote(f"{_KEY}: {labels[is_ambiguous]}{REASON}")
        command = f"git commit --allow-empty -m 'Accept the effect' --trailer {line}"
        acceptance = "" if reason or refusal else command
        return report.hide_finding(change._replace(suppressed=reason, acceptance=acceptance))

    findings, changes = tuple(map(decide, report.findings)), tuple(map(decide, report.changes))
    notices = [
        Notice("suppression", "", 0, f"{_KEY} ignored: {why} ({visible(report.hide(text))[:200]})")
        for text, why in ignored.items()
        if why
    ]
    return replace(report, findings=findings, changes=changes, notices=report.notices + notices)


def _labels(change: Finding) -> list[str]:
    """Return how its trailer may start: without the cluster, with its ID and with its name."""
    scopes = ("", f"in {change.cluster.id}", f"in {change.cluster.name}")
    texts = (f"{change.effect} {change.subject} {scope}" for scope in scopes)
    return [visible(" ".join(text.split())) + ": " for text in texts]
