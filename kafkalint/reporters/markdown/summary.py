"""The summary of a report without a base revision: the checklist or the matrix."""

from collections.abc import Iterator

from kafkalint.engine.report import Report
from kafkalint.engine.requirements import Status
from kafkalint.model import Cluster
from kafkalint.model.facts.health.running_cluster import has_state
from kafkalint.reporters import _losses, _outline, _state, readiness
from kafkalint.reporters._outline import Outline
from kafkalint.reporters.localization import say
from kafkalint.reporters.markdown.escaping import escaped, escaped_prose
from kafkalint.reporters.readiness import MARKS

_MAX_CLUSTERS = 50
_MAX_NAME_LENGTH = 200


def states(report: Report, outline: Outline) -> Iterator[str]:
    """Yield the current state of every running cluster."""
    for cluster in report.clusters:
        if not has_state(cluster):
            continue
        yield f"\n| {say('state.title')} | {escaped(outline.names[cluster])} |\n|---|---|"
        for title, status, text in _state.rows(cluster):
            mark = f"{MARKS[status]} " if status else ""
            yield f"| {title} | {mark}{escaped(report.hide(text))} |"


def requirements(report: Report, outline: Outline) -> Iterator[str]:
    """Yield the heading, the rows and the risks of the only cluster, or else the matrix."""
    if outline.matrix or report.unread or (outline.cluster and outline.cluster.is_kafka):
        yield f"\n#### {say('heading.requirements')}"
    if outline.cluster:
        yield from _checklist(report, outline, outline.cluster)
        return
    yield from _matrix(report, outline)
    yield from (f"\n{escaped(report.hide(remark))}" for remark in outline.remarks)


def _checklist(report: Report, outline: Outline, cluster: Cluster) -> Iterator[str]:
    heading = " · ".join([outline.names[cluster], *_outline.description(report, cluster)])
    yield "\n" + "<br>".join(escaped(report.hide(line)) for line in (heading, *outline.remarks))
    yield ""
    for row in _outline.checklist(report, cluster):
        texts = (escaped_prose(report.hide(text)) for text in (row.sentence, row.hint) if text)
        yield f"- **{MARKS[row.status]} {row.label}**: {'<br>'.join(texts)}"
    if risks := list(_risks(report, cluster)):
        yield "\n" + "<br>".join(escaped(report.hide(risk)) for risk in risks)


def _risks(report: Report, cluster: Cluster) -> Iterator[str]:
    if not report.environment_of(cluster).is_production:
        return
    if exposure := _outline.exposed_listeners(cluster):
        yield exposure
    for label, _, effect in _losses.summary(report, cluster):
        yield f"{label}: {effect}"


def _matrix(report: Report, outline: Outline) -> Iterator[str]:
    """Yield a table for the clusters that were not audited, and one for each environment."""
    if report.unread:
        yield f"\n| {say('matrix.not-audited')} | state |\n|---|---|"
        yield from (f"| {escaped(unread.name)} | {unread.state} |" for unread in report.unread)
    titles = [item.abbreviation or item.title for item in readiness.all_requirements()]
    if outline.others:
        titles.append(say("matrix.other"))
    for group in outline.matrix:
        yield f"\n{escaped(report.hide(group.title))}"
        shown = group.clusters[:_MAX_CLUSTERS]
        if shown:
            yield f"\n| cluster | verdict | {' | '.join(titles)} |"
            yield "|---|---|" + ":-:|" * len(titles)
        for cluster in shown:
            name = escaped(report.hide(outline.names[cluster])[:_MAX_NAME_LENGTH])
            marks = [MARKS[row.status] for row in report.checklist_of(cluster).values()]
            if outline.others:
                marks.append(MARKS[Status.NOT_MET] if cluster in outline.others else "")
            yield f"| {name} | {readiness.verdict_words(report, cluster)} | {' | '.join(marks)} |"
        if hidden := group.folded + len(group.clusters) - len(shown):
            yield f"\n{say('matrix.folded', count=hidden)} not shown."
