"""The caveats for values that may be passed to a local chart, and that would change its answers."""

import posixpath
from dataclasses import replace
from functools import cache, partial
from typing import NamedTuple

from kafkalint.audit.linking import Linked, link
from kafkalint.audit.options import Inputs, Options
from kafkalint.audit.reading import read
from kafkalint.audit.units import AuditUnit
from kafkalint.core import crashes, log
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import NO_REASON, joined, phrase
from kafkalint.core.requirement_ids import REQUIREMENT_IDS, RequirementId
from kafkalint.core.visible import visible
from kafkalint.engine import environments, readiness, violations
from kafkalint.engine.evaluation.evaluator import ClusterEvaluator
from kafkalint.engine.findings import AUTO, FOR_PRODUCTION, Environment
from kafkalint.engine.requirements import Status
from kafkalint.engine.rules import catalogue
from kafkalint.engine.rules.problem_type import Severity
from kafkalint.model import Cluster
from kafkalint.model.inputs import Caveat, Override
from kafkalint.workspace.tracked_files import TrackedFiles

_VALUES_FILE = "possible-values.yaml"
_PRODUCTION = Environment("production", NO_REASON)


class Answers(NamedTuple):
    """The results for a cluster alone. A problem is the ID of a rule with a code."""

    statuses: dict[str, Status]
    problems: frozenset[tuple[str, str]]
    serious_problems: frozenset[tuple[str, str]]
    monitoring_problems: frozenset[tuple[str, str]]


def with_overrides(linked: Linked, options: Options) -> Linked:
    """Check each chart with and without its overrides, and make the answers that differ unknown.

    The audit is incomplete if the known installation of a release changes them, or if an override
    withdraws a high or critical finding in production.
    """
    clusters = []
    notices = list(linked.notices)
    tracked = TrackedFiles()
    for cluster in linked.clusters:
        overrides = cluster.gaps.overrides
        if not overrides:
            clusters.append(cluster)
            continue
        caveats = [override.caveat for override in overrides if override.is_open]
        overrides = tuple(override for override in overrides if not override.is_open)
        with crashes.contained(notices, "checking it with other values", cluster.anchor.path):
            answers = cache(partial(_answers, cluster, options=options, tracked=tracked))
            for override in overrides:
                own = answers(overrides[0]._replace(values=overrides[0].own_values))
                caveat = _caveat(override, own, answers(override))
                if caveat is None:
                    continue
                caveats.append(caveat)
                if override.is_deployed:
                    notices.append(_notice(caveat, override))
                elif (
                    own
                    and own.serious_problems & caveat.problems
                    and is_production(cluster, options)
                ):
                    notices.append(withdrawal_notice(cluster, caveat))
        without_overrides = replace(cluster, gaps=replace(cluster.gaps, overrides=()))
        clusters.append(without_overrides.with_caveats(caveats))
    return linked._replace(clusters=tuple(clusters), notices=tuple(dict.fromkeys(notices)))


def is_production(cluster: Cluster, options: Options) -> bool:
    """Return whether the requirements of production apply to a cluster."""
    if options.environment != AUTO:
        return options.environment in FOR_PRODUCTION
    configured = options.configuration.environment
    choice = environments.choose([cluster], configured, options.inputs.env_files)
    return choice.by_cluster[cluster].is_production


def withdrawal_notice(cluster: Cluster, caveat: Caveat) -> Notice:
    """Return the notice for a caveat that withdraws a high or critical finding."""
    reason = phrase("command.withdraws-finding", cause=caveat.reason)
    message = joined("; ", (reason, caveat.advice or phrase("advice.declare-variables")))
    return Notice("unreadable", cluster.anchor.path, 0, message, is_partial=True).sanitized(visible)


def _notice(caveat: Caveat, override: Override) -> Notice:
    chart_file = posixpath.normpath(posixpath.join(override.chart, "Chart.yaml"))
    path = override.files[-1] if override.files else chart_file
    message = joined("; ", (caveat.reason, caveat.advice))
    notice = Notice("unreadable", path, 0, message, is_partial=True)
    return notice.sanitized(visible)


def _caveat(override: Override, own: Answers | None, other: Answers | None) -> Caveat | None:
    """Return the caveat of an override for only the answers that it changes, if there are any."""
    if other is None and override.values is not None and not override.is_certain:
        return None  # Values with which the chart has no such cluster are for another one.
    return narrowed_caveat(override.caveat, own, other)


def narrowed_caveat(caveat: Caveat, own: Answers | None, other: Answers | None) -> Caveat | None:
    """Return a caveat for only the answers that differ with its values; None if none does."""
    if own is None or other is None:
        return replace(caveat, problems=own.problems if own else frozenset())

    requirements = _changed_requirements(own, other)
    problems = own.problems - other.problems
    if not requirements and not problems:
        return None
    return replace(caveat, requirements=requirements, problems=problems)


def _changed_requirements(own: Answers, other: Answers) -> tuple[RequirementId, ...]:
    changed = {key for key in REQUIREMENT_IDS if own.statuses[key] != other.statuses[key]}
    if other.monitoring_problems - own.monitoring_problems:
        changed.add("monitoring")  # Its alerts may lie outside the chart.
    if not changed and other.serious_problems - own.serious_problems:
        return REQUIREMENT_IDS  # The cluster may not work at all.
    return tuple(key for key in REQUIREMENT_IDS if key in changed)


def _answers(
    cluster: Cluster, override: Override, options: Options, tracked: TrackedFiles
) -> Answers | None:
    """Check a chart with further values, as --values does; None if that shows no such cluster."""
    if override.values is None:
        return None
    path = posixpath.normpath(posixpath.join(override.chart, _VALUES_FILE))
    unit = AuditUnit(
        paths=(override.chart,),
        inputs=Inputs(values=(*override.files, path)),
        contents={path: override.values.encode()},
        areas=(override.chart, *override.files),
    )
    with log.muted():
        linked = link([read(unit, options, tracked)], options)
    clusters = []
    for other in linked.clusters:
        if other.is_kafka and other.nodes and other.entry_point == override.chart:
            clusters.append(other)
    namesakes = [other for other in clusters if other.name == cluster.name] or clusters
    return answers_of(namesakes[0]) if len(namesakes) == 1 else None


def answers_of(cluster: Cluster) -> Answers:
    """Check a cluster for production with the default rules."""
    evaluator = ClusterEvaluator(cluster, _PRODUCTION, [])
    rules = [rule for rule in catalogue.built_in() if not rule.is_pedantic]
    evaluator.evaluate_all(catalogue.with_requirement_rules(rules))
    checklist = readiness.checklist(cluster, violations.combine(evaluator.violations), {}, [])
    failures = {(failure.rule.id, failure.code): failure for failure in evaluator.failures}
    serious = (key for key, item in failures.items() if item.severity >= Severity.HIGH)
    return Answers(
        {key: assessment.status for key, assessment in checklist.items()},
        frozenset(failures),
        frozenset(serious),
        frozenset(key for key, item in failures.items() if item.rule.group == "monitoring"),
    )
