"""The answers for one cluster, and the caveat for inputs with which they would differ."""

from dataclasses import replace
from typing import NamedTuple

from kafkalint.audit.options import Options
from kafkalint.core.phrases import NO_REASON
from kafkalint.core.requirement_ids import REQUIREMENT_IDS, RequirementId
from kafkalint.engine import environments, readiness, violations
from kafkalint.engine.evaluation.evaluator import ClusterEvaluator
from kafkalint.engine.findings import AUTO, FOR_PRODUCTION, Environment
from kafkalint.engine.requirements import Status
from kafkalint.engine.rules import catalogue
from kafkalint.engine.rules.problem_type import Severity
from kafkalint.model import Cluster
from kafkalint.model.facts.monitoring import exporters
from kafkalint.model.inputs import Caveat

_PRODUCTION = Environment("production", NO_REASON)


class Answers(NamedTuple):
    """The results for a cluster alone. A problem is the ID of a rule with a code."""

    statuses: dict[str, Status]
    problems: frozenset[tuple[str, str]]
    serious_problems: frozenset[tuple[str, str]]
    monitoring_problems: frozenset[tuple[str, str]]
    exporters: frozenset[str]
    scrape_target_count: int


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
        frozenset(exporters(cluster)),
        len(cluster.monitoring.scrape_targets),
    )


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
    if _may_lose_monitoring(own, other):
        changed.add("monitoring")
    if not changed and other.serious_problems - own.serious_problems:
        return REQUIREMENT_IDS  # The cluster may not work at all.
    return tuple(key for key in REQUIREMENT_IDS if key in changed)


def _may_lose_monitoring(own: Answers, other: Answers) -> bool:
    """Return whether alerts outside the checked files may have less to rely on."""
    if other.monitoring_problems - own.monitoring_problems:
        return True
    if own.statuses["monitoring"] is Status.MET:
        return False  # The statuses show a loss.
    loses_target = other.scrape_target_count < own.scrape_target_count
    return loses_target or not own.exporters <= other.exporters


def is_production(cluster: Cluster, options: Options) -> bool:
    """Return whether the requirements of production apply to a cluster."""
    if options.environment != AUTO:
        return options.environment in FOR_PRODUCTION
    configured = options.configuration.environment
    choice = environments.choose([cluster], configured, options.inputs.env_files)
    return choice.by_cluster[cluster].is_production


def withdrawing(caveat: Caveat, cluster: Cluster) -> Caveat:
    """Return a caveat as one that withdraws a high or critical finding of a production cluster."""
    return replace(caveat, kind="withdrawing", audited_file=cluster.anchor.path)
