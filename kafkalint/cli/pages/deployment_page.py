"""The page of `kafkalint explain RULE PATH`: a rule's runbook or fixes for each cluster."""

from __future__ import annotations

from collections.abc import Iterator

from kafkalint.engine import runbook
from kafkalint.engine.findings import Report
from kafkalint.engine.rule import Rule
from kafkalint.reporters import _language
from kafkalint.reporters.text.paint import Paint


def lines(rule: Rule, report: Report, paint: Paint) -> Iterator[str]:
    """Yield the page for a report of this rule alone."""
    yield paint(rule.id, "bold")
    for part in _language.localized(report).by_cluster():
        [cluster] = part.clusters
        yield paint.rule()
        path = "" if cluster.anchor.path in cluster.name else cluster.anchor.path
        yield from paint.wrap(paint.text(cluster.name, "bold") + paint.note(path), 0)
        steps = list(runbook.steps(rule, cluster, _language.current()))
        for number, step in enumerate(steps, 1):
            yield from ("", paint(f"{number}. {step.title}", "bold"))
            for paragraph in step.paragraphs:
                yield from ("", *paint.prose(report.hide(paragraph), 2))
        if not steps:
            yield from _fixes(part, paint)


def _fixes(report: Report, paint: Paint) -> Iterator[str]:
    messages: dict[tuple[str, str], list[str]] = {}
    for finding in report.findings:
        messages.setdefault((finding.problem.why, finding.fix), []).append(finding.message)
    for (why, fix), texts in messages.items():
        yield ""
        for text in texts:
            yield from paint.wrap(text, 0)
        yield from paint.titled("Why", paint.prose(why, 2))
        yield from paint.titled("Fix", paint.prose(fix, 2))
    for reason in dict.fromkeys(undecided.reason for undecided in report.undecided):
        yield from paint.titled("Unknown", paint.wrap(reason, 2))
    if not (messages or report.undecided):
        yield from ("", *paint.prose("This rule reports nothing for this cluster.", 0))
