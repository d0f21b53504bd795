"""The edits that skip or reverse a step of the migration from ZooKeeper to KRaft.

Each gate looks for an edit, and asks whether the phase of the cluster permits it. It is true, with
the locations of the edit, if no possible phase does. It is unknown if only some do.
"""

from collections.abc import Callable, Sequence

from kafkalint.checks.changes.transitions import node_pairs, strimzi_kafka, working_pairs
from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.values import Origin, Value, all_origins, known, unknown
from kafkalint.knowledge import versions
from kafkalint.knowledge.upgrade_steps import PHASES, Phase, step
from kafkalint.model import Cluster, Node, Transition
from kafkalint.model.facts import fact, once
from kafkalint.model.facts.migration import is_migrating, migration_phase, zookeeper_brokers
from kafkalint.model.facts.nodes import (
    brokers,
    is_controller,
    is_kraft,
    is_operated,
    kafka_nodes,
    zookeepers,
)
from kafkalint.model.facts.settings import setting_text
from kafkalint.model.facts.upgrade import (
    has_outdated_protocol,
    names_quorum,
    newest_offered,
    next_step,
    route,
    step_title,
)
from kafkalint.model.kubernetes.strimzi import described_kafka

type Gate = Callable[[Transition], Value[bool]]

_MIGRATING: tuple[Phase, ...] = ("controllers-waiting", "hybrid", "dual-write")
_OPEN = known(False)


@fact
def due_step(transition: Transition) -> Reason:
    """Return the title of the deployed cluster's next step to Kafka 4; empty if it is unknown."""
    base = transition.base
    target = newest_offered(base)
    step_id = next_step(base, target).or_else(None)
    titles = (step_title(base, due, target) for due in route(base) if due.id == step_id)
    return next(titles, NO_REASON)


def runs_with_zookeeper(node: Node) -> bool:
    """Return whether a node is in ZooKeeper mode, and its release and operator support that."""
    kafka = strimzi_kafka(node.cluster)
    is_dropped = kafka is not None and kafka.operator.needs_node_pools
    return is_kraft(node).is_false and not is_dropped and not _has_kafka_4(node)


def _has_kafka_4(node: Node) -> bool:
    return versions.at_least(node.version, "4.0").is_true


def _possible_phases(cluster: Cluster) -> Sequence[Phase]:
    """Return the phases that the metadata may be in, also if the nodes are in conflict."""
    phase = migration_phase(cluster)
    if phase.is_absent:
        return ()
    if phase.or_else("conflict") != "conflict":
        return (phase.data,)
    if all(is_kraft(node).is_true for node in brokers(cluster)):
        return ("dual-write", "kraft")
    if not zookeeper_brokers(cluster) or strimzi_kafka(cluster):
        return PHASES
    is_unflagged = all(is_migrating(node).is_false for node in zookeeper_brokers(cluster))
    if is_unflagged and not is_operated(cluster):
        return ("zookeeper", "controllers-waiting")
    return ("zookeeper", "controllers-waiting", "hybrid")


def _refused(
    edits: Sequence[Origin], cluster: Cluster, is_wrong: Callable[[Phase], bool]
) -> Value[bool]:
    """Return whether there are edits, and the cluster is in a wrong phase for them."""
    answers = set(map(is_wrong, _possible_phases(cluster))) if edits else set()
    if answers == {True}:
        return known(True, *edits)
    if True in answers:
        return unknown(migration_phase(cluster).reason or phrase("migration.conflict"), *edits)
    return _OPEN


def _entered(transition: Transition, *phases: Phase) -> tuple[Origin, ...]:
    """Return the locations that put the head in one of `phases`, unless the base is in one too."""
    before = migration_phase(transition.base)
    after = migration_phase(transition.head)
    if after.or_else(None) not in phases or before.or_else(None) in phases:
        return ()
    return after.origins or (transition.anchor,)


def _gaining(transition: Transition, holds: Callable[[Node], bool]) -> list[Node]:
    """Return the Kafka nodes of the head with a property that is new, or that are new with it."""
    unchanged = {new for old, new in node_pairs(transition) if holds(old)}
    return [node for node in kafka_nodes(transition.head) if holds(node) and node not in unchanged]


def _switches_to_kraft(transition: Transition) -> tuple[Origin, ...]:
    """Return where brokers enter KRaft mode in a cluster that has working ZooKeeper brokers."""
    if not any(runs_with_zookeeper(old) for old, _ in working_pairs(transition)):
        return ()
    if strimzi_kafka(transition.head):  # The operator orders the steps within the migration.
        return _entered(transition, "kraft")
    switched = _gaining(transition, lambda node: is_kraft(node).is_true)
    return all_origins(is_kraft(node) for node in switched if node in brokers(transition.head))


@once
def finalizing_edits(transition: Transition) -> tuple[Origin, ...]:
    """Return where controllers leave migration mode; the first one to lead then finalizes."""
    flags = [
        is_migrating(new)
        for old, new in working_pairs(transition)
        if is_controller(new).is_true and is_migrating(old).is_true and is_migrating(new).is_false
    ]
    if flags or migration_phase(transition.base).or_else(None) not in _MIGRATING:
        return all_origins(flags)
    return _entered(transition, "kraft")


@once
def skips_copy(transition: Transition) -> Value[bool]:
    """Return whether a broker enters KRaft mode before the metadata is copied."""
    kafka = described_kafka(transition.head)
    if kafka and kafka.has_inline_brokers and (annotation := _entered(transition, "dual-write")):
        return known(True, *annotation)  # Strimzi migrates only node pools.
    edits = _switches_to_kraft(transition)
    if edits and not kafka and not all(map(names_quorum, zookeeper_brokers(transition.base))):
        return known(True, *edits)
    return _refused(edits, transition.base, step("brokers-to-kraft").is_early_in)


@once
def finalizes_early(transition: Transition) -> Value[bool]:
    """Return whether the migration ends before all brokers run in KRaft mode."""
    return _refused(finalizing_edits(transition), transition.base, step("finalize").is_early_in)


@once
def upgrades_early(transition: Transition) -> Value[bool]:
    """Return whether a node gets Kafka 4 before the migration is finalized."""
    edits = all_origins(node.version for node in _gaining(transition, _has_kafka_4))
    return _refused(edits, transition.base, step("release").is_early_in)


@once
def returns_to_zookeeper(transition: Transition) -> Value[bool]:
    """Return whether a node uses ZooKeeper again, although the migration is finalized."""
    if transition.base_state != "running":
        return _OPEN  # What still runs may be an earlier revision.
    returned = _gaining(transition, lambda node: not is_kraft(node).is_true)
    edits = all_origins(is_kraft(node) for node in returned if is_kraft(node).is_false)
    if migration_phase(transition.base).is_known:
        edits = _entered(transition, "zookeeper", "conflict", *_MIGRATING)
    return _refused(edits, transition.base, lambda phase: phase == "kraft")


@once
def enters_conflict(transition: Transition) -> Value[bool]:
    """Return whether the nodes get into a state that no migration passes through."""
    edits = _entered(transition, "conflict")
    return known(bool(edits), *edits)


@once
def removes_zookeeper_early(transition: Transition) -> Value[bool]:
    """Return whether all ZooKeeper servers are removed while a migration needs them."""
    head = transition.head
    if not transition.is_between_revisions or head.gaps.unread:
        return _OPEN  # The servers may be described elsewhere.
    if zookeepers(head) or not zookeepers(transition.base):
        return _OPEN
    if _zookeeper_addresses(head) - _zookeeper_addresses(transition.base):
        return _OPEN  # The ensemble has moved.
    edits = migration_phase(head).origins or (transition.anchor,)
    return _refused(edits, head, lambda phase: phase in _MIGRATING)


def _zookeeper_addresses(cluster: Cluster) -> set[str]:
    return {setting_text(node, "zookeeper.connect") for node in kafka_nodes(cluster)} - {""}


@once
def migrates_old_protocol(transition: Transition) -> Value[bool]:
    """Return whether brokers advance in the migration with a protocol older than their release."""
    head = transition.head
    flagged = _gaining(transition, lambda node: is_migrating(node).is_true)
    has_new_flag = any(node in zookeeper_brokers(head) for node in flagged)
    if has_new_flag or (strimzi_kafka(head) and _entered(transition, "dual-write")):
        return has_outdated_protocol(head)
    if edits := _switches_to_kraft(transition):
        is_outdated = has_outdated_protocol(transition.base)
        return known(True, *edits) if is_outdated.is_true else _OPEN
    return _OPEN


GATES: dict[str, Gate] = {
    "unmigrated": skips_copy,
    "upgraded-early": upgrades_early,
    "finalized-early": finalizes_early,
    "back-to-zookeeper": returns_to_zookeeper,
    "phases-conflict": enters_conflict,
    "zookeeper-removed": removes_zookeeper_early,
    "old-protocol": migrates_old_protocol,
}
"""The gates by their names as conditions of `changes/versions.json`."""
