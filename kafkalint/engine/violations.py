"""Decides which requirements a failure violates, by `violated-by` in `requirements.yaml`."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass, field
from functools import cache

from kafkalint.core.environments import EnvironmentName
from kafkalint.core.phrases import Reason, phrase
from kafkalint.core.requirement_ids import RequirementId
from kafkalint.core.values import Value
from kafkalint.engine import requirements
from kafkalint.engine.expression.expression import Expression, reset_budget
from kafkalint.engine.expression.tree import Environment as ExpressionScope
from kafkalint.engine.findings import FOR_PRODUCTION
from kafkalint.engine.rules.problem_type import Severity
from kafkalint.model import Cluster, platform_of
from kafkalint.model.facts.nodes import brokers
from kafkalint.model.facts.racks import spreads_itself

_DECIDED_WITHOUT_BROKERS: tuple[RequirementId, ...] = ("quorum", "replication", "min-isr")
_OUT_OF_SERVICE = "cluster-unusable"
"""The problem of a managed cluster whose platform provides nothing at the moment."""


@dataclass(frozen=True)
class Violations:
    """The requirements that a failure violates, or all failures of a cluster.

    Attributes:
        certain: The ids of the violated requirements, in the order of the checklist.
        possible: Why it is unknown whether others are violated, by requirement id.
    """

    certain: tuple[RequirementId, ...] = ()
    possible: Mapping[RequirementId, Reason] = field(default_factory=dict)

    def unproven(self, reason: Reason) -> Violations:
        """Return the same violations for a failure that the inputs do not prove."""
        return Violations(possible=dict.fromkeys((*self.certain, *self.possible), reason))


def of_failure(rule_id: str, code: str, scope: ExpressionScope) -> Violations:
    """Return the violations of a rule's failure.

    Args:
        rule_id: The id of the rule.
        code: The problem code, or "" for a rule with `require`.
        scope: The cluster, the subject and the values of the problem.
    """
    certain = []
    possible = {}
    for requirement in requirements.of_rule(rule_id):
        condition = requirement.condition(rule_id, code)
        if condition is None:
            continue
        if code != _OUT_OF_SERVICE and not _is_decided_by_rules(requirement.id, scope["cluster"]):
            continue
        reset_budget(scope)
        result = _compiled(condition).run(scope)
        if result is True:
            certain.append(requirement.id)
        elif isinstance(result, Value):
            possible[requirement.id] = result.reason or phrase("unknown.not-set")
    return Violations(tuple(certain), possible)


def combine(failures: Iterable[Violations]) -> Violations:
    """Return the violations of several failures, with the first reason for each possible one."""
    certain: set[str] = set()
    possible: dict[RequirementId, Reason] = {}
    for failure in failures:
        certain.update(failure.certain)
        for name, reason in failure.possible.items():
            possible.setdefault(name, reason)
    return Violations(requirements.in_order(certain), possible)


def minimum_severity(environment_name: EnvironmentName) -> Severity:
    """Return the lowest severity of a violation, unless the user sets another."""
    return Severity.HIGH if environment_name in FOR_PRODUCTION else Severity.LOW


def hidden_while_running(cluster: Cluster) -> list[RequirementId]:
    """Return the ids of the requirements that a running cluster takes from its files."""
    hidden: list[RequirementId] = ["storage"]
    if not cluster.monitoring.alerts:
        hidden.append("monitoring")
    if spreads_itself(cluster):
        hidden.append("zones")
    return [name for name in hidden if _is_decided_by_rules(name, cluster)]


def lacks_brokers(requirement_id: RequirementId, cluster: Cluster) -> bool:
    """Return whether only brokers decide a requirement, and the inputs have none."""
    return not brokers(cluster) and requirement_id not in _DECIDED_WITHOUT_BROKERS


def is_provided(requirement_id: RequirementId, cluster: Cluster) -> bool:
    """Return whether the platform meets a requirement without being configured for it."""
    return bool(brokers(cluster)) and requirement_id in platform_of(cluster).provides


def _is_decided_by_rules(requirement_id: RequirementId, cluster: Cluster) -> bool:
    if not cluster.is_kafka or lacks_brokers(requirement_id, cluster):
        return False
    if requirement_id == "acls":
        return True  # A platform that always authorizes still grants what its user asks for.
    return not is_provided(requirement_id, cluster)


_compiled = cache(Expression)
