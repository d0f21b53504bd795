"""The subjects of the rules for changes, their corresponding parts, and the nodes that worked."""

from collections.abc import Callable, Hashable, Mapping

from kafkalint.checks.listeners.startup import inter_broker_config, listener_config
from kafkalint.core.sentences import ALL_BROKERS
from kafkalint.core.values import Value
from kafkalint.model import Cluster, Node, Transition
from kafkalint.model.container import flatten
from kafkalint.model.facts import once, subject
from kafkalint.model.facts.nodes import brokers, described_process_count, is_operated, runs
from kafkalint.model.facts.quorum import cannot_start_with_zookeeper, node_id
from kafkalint.model.kubernetes.resources import HelmRelease
from kafkalint.model.kubernetes.strimzi import StrimziKafka


@subject("transition")
def transitions(cluster: Cluster) -> tuple[Transition, ...]:
    """Return the step from the deployed version of a cluster to the new one, in comparisons."""
    return ()


@subject("removal")
def removals(cluster: Cluster) -> tuple[Transition, ...]:
    """Return a deployed cluster that the new version no longer has, in comparisons."""
    return ()


@once
def node_pairs(transition: Transition) -> tuple[tuple[Node, Node], ...]:
    """Return the base and head version of every node that both have.

    Nodes are matched by name, pool and then node ID. If the head describes all brokers at once, as
    a pool or a managed cluster does, that description matches each broker of a running cluster.
    """
    base = transition.base
    head = transition.head
    pairs: dict[Node, Node] = {}
    keys: tuple[Callable[[Node], Hashable], ...] = (
        lambda node: (node.software, node.name),
        _strimzi_pool,
        lambda node: (node.software, node_id(node).or_else(None) or node),
    )
    for key in keys:
        unmatched = {key(node): node for node in head.nodes if node not in pairs.values()}
        for node in base.nodes:
            if node not in pairs and key(node) in unmatched:
                pairs[node] = unmatched.pop(key(node))
    is_shared = len(brokers(head)) == 1 or (brokers(head) and is_operated(head))
    if base.running is not None and is_shared and pairs.keys().isdisjoint(brokers(base)):
        pairs |= dict.fromkeys(brokers(base), brokers(head)[0])
    return tuple(pairs.items())


def _strimzi_pool(node: Node) -> Hashable:
    """Return the name of a node's pool, or the node if it has none.

    Strimzi treats the brokers of `spec.kafka` as a pool named "kafka", and compares the storage of
    a pool of that name with theirs (`NodePoolUtils.createKafkaPools` in 0.45).
    """
    if node.name == ALL_BROKERS and node.cluster.platform == "strimzi":
        return "kafka"
    return node.node_pool or node


@once
def broker_pairs(transition: Transition) -> tuple[tuple[Node, Node], ...]:
    """Return the pairs of `node_pairs` that are brokers in both versions."""
    before = brokers(transition.base)
    after = brokers(transition.head)
    return tuple(
        (old, new) for old, new in node_pairs(transition) if old in before and new in after
    )


@once
def working_pairs(transition: Transition) -> tuple[tuple[Node, Node], ...]:
    """Return both versions of the Kafka nodes that have no known start-up error in the base."""
    pairs = node_pairs(transition)
    if is_operated(transition.head) and not broker_pairs(transition):
        # All pools share their listeners, settings and version.
        pairs += tuple(zip(brokers(transition.base), brokers(transition.head), strict=False))
    return tuple((old, new) for old, new in pairs if old.software == "kafka" and can_start(old))


@once
def can_start(node: Node) -> bool:
    """Return whether a node has no known start-up error."""
    if node.software != "kafka":
        return not node.refusals
    if runs(node) or node.cluster.managed is not None:
        return True
    return not (
        node.refusals
        or cannot_start_with_zookeeper(node).or_else(False)
        or listener_config(node).problems
        or inter_broker_config(node).problems
    )


def strimzi_kafka(cluster: Cluster) -> StrimziKafka | None:
    """Return the `Kafka` resource of a cluster, if it has one."""
    return next((item for item in cluster.resources if isinstance(item, StrimziKafka)), None)


@once
def adds_nodes(transition: Transition) -> bool:
    """Return whether the head describes more processes than the base."""
    before = described_process_count(transition.base.nodes)
    return described_process_count(transition.head.nodes) > before


@once
def chart_values(cluster: Cluster) -> Mapping[str, Value[str]]:
    """Return the values that the files pass to the chart of a cluster, by dotted path."""
    fields: dict[str, Value[str]] = {}
    for resource in cluster.resources:
        if isinstance(resource, HelmRelease):
            fields |= flatten(resource.values.node)
    return fields
