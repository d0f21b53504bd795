"""The parts of a pull request comment: effects, unchecked parts and acceptance."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass

from kafkalint.core.exit_status import ExitStatus
from kafkalint.engine.outcome import exit_status
from kafkalint.engine.report import Report
from kafkalint.engine.requirements import Status
from kafkalint.engine.rules.problem_type import Impact
from kafkalint.model import Cluster
from kafkalint.reporters import Style, _changes, acceptance, readiness
from kafkalint.reporters._changes import EffectGroup
from kafkalint.reporters._outline import Outline
from kafkalint.reporters.localization import listed, plural, say
from kafkalint.reporters.markdown.escaping import (
    escaped,
    escaped_notice,
    escaped_prose,
    escaped_with_links,
)
from kafkalint.reporters.markdown.findings import sublist
from kafkalint.reporters.notices import notice_location

_MAX_NAMES = 2
_HARMFUL_IMPACTS: tuple[Impact, ...] = ("broken", "data-loss", "outage")


@dataclass(frozen=True)
class _Statement:
    """What a change does, in Markdown, with the clusters and outcomes as plain text."""

    markdown: str
    clusters: tuple[str, ...]
    outcomes: tuple[str, ...] = ()


def unchecked_parts(report: Report) -> Iterator[str]:
    """Yield the cause and the fix of everything that makes a comparison incomplete."""
    items = []
    for part in report.unchecked_parts:
        if part.is_accepted:
            continue
        if part.fix:
            cause = escaped_notice(str(part.cause))
            items.append(f"- {cause}.<br>Fix: {escaped_prose(str(part.fix))}.")
        else:  # the message of a reader includes its advice
            texts = (notice_location(part.notice), str(part.cause))
            items.append(f"- {escaped_notice(': '.join(filter(None, texts)))}")
    if report.incomplete and not (items or report.all_clusters):
        items.append("- No file describes a Kafka cluster.<br>Fix: correct the checked paths.")
    if items:
        yield from ("", "#### Why the check is incomplete", "", *dict.fromkeys(items))


def assumptions(report: Report, names: Mapping[Cluster, str], style: Style) -> Iterator[str]:
    """Yield the assumed environments that may decide the result, and how to change them."""
    passes = exit_status(report, style.conditions) is ExitStatus.OK
    assumed = []
    for cluster in report.kafka_clusters:
        environment = report.environment_of(cluster)
        if not environment.is_assumed or cluster.running is not None:
            continue
        if report.affected is not None and cluster not in report.affected:
            continue
        if not (environment.is_production and passes):  # That would pass in any environment.
            assumed.append(cluster)

    changeable = [cluster for cluster in assumed if _may_get_environment(report, cluster)]
    if lines := _assumption_lines(report, changeable, names):
        yield from ("", "<br>".join([*lines, say("detection.how-to-change")]))
    others = [cluster for cluster in assumed if cluster not in changeable]
    if lines := _assumption_lines(report, others, names):
        yield from ("", "<br>".join(lines))


def _may_get_environment(report: Report, cluster: Cluster) -> bool:
    """Return whether to offer `environments`, which must never be the way past a finding."""
    environment = report.environment_of(cluster)
    if not environment.is_production:
        return True
    if environment.is_compose_default and _is_added(report, cluster):
        return False  # Its declaration is offered, which needs no earlier merge.
    return environment.is_fallback and not report.register.policy


def _assumption_lines(
    report: Report, clusters: Sequence[Cluster], names: Mapping[Cluster, str]
) -> list[str]:
    names_by_reason: dict[str, list[str]] = {}
    for cluster in clusters:
        reason = readiness.environment_reason(report.environment_of(cluster))
        names_by_reason.setdefault(reason, []).append(names[cluster])
    lines = []
    for reason, group in names_by_reason.items():
        subject = plural(len(group), "cluster") if len(group) > _MAX_NAMES else listed(group)
        lines.append(escaped(report.hide(f"{subject}: {reason}")))
    return lines


def effects(report: Report, outline: Outline) -> Iterator[str]:
    """Yield each effect and each changed status once, with the clusters that it applies to."""
    groups = _changes.effect_groups(report, outline.names)
    statements = list(map(_effect, groups))
    statements += _other_statements(report, outline)
    if not statements:
        return
    first = statements[0].clusters
    has_one_cluster = len(first) == 1 and all(item.clusters == first for item in statements)
    suffix = f" to {escaped(first[0])}" if has_one_cluster else ""
    yield f"\n#### {_changes.title(report)}{suffix}\n"
    for statement in statements:
        clusters = "" if has_one_cluster else _clusters(statement.clusters)
        yield f"- {statement.markdown}{clusters}{sublist(statement.outcomes, 'change')}"


def _other_statements(report: Report, outline: Outline) -> list[_Statement]:
    """Return the changed statuses, the added clusters and those without an effect."""
    with_effects = {change.cluster for change in report.changes}
    by_statement: dict[str, list[str]] = {}
    for cluster in report.affected or ():
        statements = list(_status_changes(report, cluster))
        is_described = cluster in with_effects or _is_added(report, cluster)
        if not is_described and not _has_harmful_finding(report, cluster):
            statements.append(_without_effects(report, cluster))
        name = _changes.cluster_title(report, cluster, outline.names)
        for statement in statements:
            by_statement.setdefault(statement, []).append(name)
    return [_Statement(text, tuple(names)) for text, names in by_statement.items()]


def _effect(group: EffectGroup) -> _Statement:
    text = escaped_with_links(group.title)
    if group.is_harmful:
        text = f"**{text}**"
    if group.note:
        text += f" ({escaped(group.note)})"
    assumptions = map(escaped_prose, group.assumptions)
    return _Statement("<br>".join([text, *assumptions]), group.clusters, group.outcomes)


def _clusters(names: Sequence[str]) -> str:
    if len(names) > _MAX_NAMES:
        return sublist(names, "cluster", max_unfolded=_MAX_NAMES)
    return "".join(f"<br>Cluster: {escaped(name)}" for name in names)


def _is_added(report: Report, cluster: Cluster) -> bool:
    return report.affected is not None and report.affected[cluster] is None


def _status_changes(report: Report, cluster: Cluster) -> Iterator[str]:
    if _is_added(report, cluster):
        yield f"new cluster: {readiness.verdict_words(report, cluster)}"
    before = (report.affected or {})[cluster]
    if not before:
        return
    for row in readiness.rows(report, cluster):
        status = before[row.requirement.id].status
        if status is row.status:
            continue
        text = f"{row.mark} {row.requirement.id}: {say(f'status.{status}')} → **{row.status_word}**"
        yield f"{text} ({escaped_prose(row.evidence)})" if row.status is Status.UNKNOWN else text


def _has_harmful_finding(report: Report, cluster: Cluster) -> bool:
    """Return whether a new finding, even an accepted one, means data loss or an outage."""
    for finding in report.findings_of(cluster):
        is_new = finding.is_active or finding.comparison.is_accepted
        if is_new and finding.impact in _HARMFUL_IMPACTS:
            return True
    return False


def _without_effects(report: Report, cluster: Cluster) -> str:
    if any(part.cluster and part.cluster.id == cluster.id for part in report.unchecked_parts):
        return "unknown, because the check is incomplete"
    if any(notice.is_about_edit and notice.path == cluster.path for notice in report.notices):
        return "unknown, because it was not fully compared"
    if cluster in report.clusters and any(stack.is_plan for stack in cluster.source.stacks):
        return "no data loss, outage or restart was found in the plan"
    if cluster in report.clusters:
        return "no data loss, outage or restart was found"
    return "the cluster is no longer found"


def acceptance_steps(report: Report) -> Iterator[str]:
    """Yield the instructions that accept the results."""
    for text, code in acceptance.steps(report, acceptance.failing_results(report)):
        # Indented, because a name could close a fence.
        block = "".join(f"\n    {line}" for line in code)
        yield f"\n{text}\n{block}".rstrip()
