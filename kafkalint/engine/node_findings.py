"""The findings of `live` that stand against stopping a node.

Every built-in rule counts if it reports a working node, or the quorum, as broken with high or
critical severity in production. The user's selection, suppressions and baseline do not apply: they
accept a finding for a report, not for a restart.
"""

from collections import defaultdict
from collections.abc import Collection, Iterator, Sequence
from functools import cache

from kafkalint.core.notices import Notice
from kafkalint.core.phrases import NO_REASON
from kafkalint.engine.evaluation.evaluator import ClusterEvaluator
from kafkalint.engine.evaluation.outcomes import Failure
from kafkalint.engine.findings import Environment
from kafkalint.engine.rules import catalogue
from kafkalint.engine.rules.problem_type import Severity
from kafkalint.engine.rules.rule import Rule
from kafkalint.model import Cluster, Endpoint, Entity, Member, Node
from kafkalint.model.entity import owning_node
from kafkalint.model.facts.availability.stopping import NodeFinding
from kafkalint.model.facts.health.running_cluster import is_following, working_nodes
from kafkalint.model.facts.listeners.resolution import inter_broker_listener
from kafkalint.model.facts.nodes import broker_id, brokers
from kafkalint.model.facts.settings import effective

_STATE_GROUPS = ("health", "quorum")
"""Of the rules about a whole cluster, only these are about its nodes."""
_EXPIRED = "certificate-expiring/expired"
_SILENT_ZOOKEEPER = "zk-connect-incomplete/server-silent"
_WRONG_NAME = "certificate-host-mismatch"


def find(cluster: Cluster, crashes: list[Notice]) -> list[NodeFinding]:
    """Return what is broken about the working nodes. `crashes` receives a notice for each crash."""

    def is_subject(entity: Entity) -> bool:
        return entity is cluster or _node_id(entity) is not None

    evaluator = ClusterEvaluator(cluster, Environment("production", NO_REASON), crashes)
    evaluator.evaluate_all(_rules(), is_subject)
    broken = list(filter(_is_broken, evaluator.failures))
    findings = map(_finding, _without_harmless(broken, cluster))
    return list(dict.fromkeys(findings))


def validate(names: Collection[str]) -> None:
    """Raise UsageError unless each name is "rule" or "rule/code" of a built-in rule."""
    if not names:
        return
    rules = catalogue.built_in()
    known = {name for name in catalogue.selectors(rules, names) if "/" in name}
    known.update(rule.id for rule in rules)
    for name in names:
        if name not in known:
            raise catalogue.unknown_selector(name, known)


@cache
def _rules() -> Sequence[Rule]:
    # Searching the text keeps the other rules unparsed.
    rules = (rule for rule in catalogue.load(pedantic=False) if "impact: broken" in rule.text)
    return [rule for rule in rules if rule.kind != "cluster" or rule.group in _STATE_GROUPS]


def _is_broken(failure: Failure) -> bool:
    is_serious = failure.is_reported and failure.severity >= Severity.HIGH
    return is_serious and failure.impact == "broken"


def _node_id(entity: Entity) -> int | None:
    match owning_node(entity) or entity:
        case Node() as node:
            return broker_id(node)
        case Endpoint(broker=number) | Member(id=number):
            return number
    return None


def _name(failure: Failure) -> str:
    return f"{failure.rule.id}/{failure.code}" if failure.code else failure.rule.id


def _finding(failure: Failure) -> NodeFinding:
    entity = failure.subject.entity
    name = _name(failure)
    subject = failure.subject.name
    prevents_rejoining = False
    if isinstance(entity, Endpoint):
        subject = f"{entity.listener} on {entity.node_name}"
        prevents_rejoining = name == _EXPIRED and _connects_nodes(entity)
    title = failure.problem_type.title
    return NodeFinding(_node_id(entity), name, subject, title, prevents_rejoining)


def _connects_nodes(endpoint: Endpoint) -> bool:
    if endpoint.is_quorum:
        return True
    for node in brokers(endpoint.cluster):
        if broker_id(node) == endpoint.broker:
            names = (inter_broker_listener(node), effective(node, "control.plane.listener.name"))
            return endpoint.listener.upper() in [str(name.or_else("")).upper() for name in names]
    return False


def _without_harmless(failures: Sequence[Failure], cluster: Cluster) -> Iterator[Failure]:
    """Leave out what is already counted as lost, and what a stop cannot make worse."""
    relied_on = {None, *working_nodes(cluster)}
    unverified = _listeners_without_names(failures, cluster)
    for failure in failures:
        entity = failure.subject.entity
        if _node_id(entity) not in relied_on or _name(failure) == _SILENT_ZOOKEEPER:
            continue
        if isinstance(entity, Member) and not is_following(entity):
            continue  # Its broker may work, but its vote is not counted.
        is_unverified = isinstance(entity, Endpoint) and entity.listener in unverified
        if not (is_unverified and _name(failure) == _WRONG_NAME):
            yield failure


def _listeners_without_names(failures: Sequence[Failure], cluster: Cluster) -> set[str]:
    """Return the listeners on which no broker has its name. Their clients cannot verify names."""
    serving = {broker_id(node) for node in brokers(cluster) if node.is_up.or_else(True)}
    misnamed: defaultdict[str, set[int]] = defaultdict(set)
    for failure in failures:
        entity = failure.subject.entity
        if _name(failure) == _WRONG_NAME and isinstance(entity, Endpoint):
            misnamed[entity.listener].add(entity.broker)
    return {listener for listener, numbers in misnamed.items() if numbers >= serving}
