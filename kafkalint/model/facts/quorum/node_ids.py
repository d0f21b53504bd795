"""IDs of nodes and of the cluster, and whether nodes still need ZooKeeper."""

from __future__ import annotations

from itertools import count, islice

from kafkalint.core.values import Value, absent, all_of, known, negate, unknown
from kafkalint.knowledge import versions
from kafkalint.model import Cluster, Node
from kafkalint.model.facts import fact
from kafkalint.model.facts.nodes.roles import is_controller, is_kraft, runs
from kafkalint.model.facts.settings.effective_settings import effective, is_set
from kafkalint.syntax.placeholders import placeholder


@fact
def node_id(node: Node) -> Value[str]:
    """Return node.id or broker.id of a Kafka node, myid of a ZooKeeper server.

    The result is absent if not set.
    """
    if node.software == "zookeeper":
        written = node.cluster.metadata.get(f"myid@{node.name}") or node.settings.get("myid")
        if written is None:
            return absent(node.anchor)
        if written.is_default and node.partial:
            return unknown(f"myid is not set here: {node.partial}", *written.origins)
        if gap := placeholder(written.or_else("")):
            return unknown(f"{gap} has no value in these files", *written.origins)
        return written
    for key in ("node.id", "broker.id"):
        if key in node.settings:
            value = effective(node, key)
            if not value.is_known or value.data != -1:
                return value.map(str)
    return absent(node.anchor)


@fact
def gets_id_from_zookeeper(node: Node) -> bool:
    """Return whether ZooKeeper gives the broker a new ID for each new directory of data.

    Operators give each pod the ID that is in its name.
    """
    is_old = node.software == "kafka" and is_kraft(node).or_else(True) is False
    return is_old and not (node.partial or runs(node)) and node_id(node).is_absent


@fact
def id_key(node: Node) -> str:
    """Return the key that sets the ID of a Kafka node."""
    return "broker.id" if is_set(node, "broker.id") else "node.id"


@fact
def unused_id(node: Node) -> Value[int]:
    """Return a free ID for a broker whose ID an earlier node has; absent for any other node.

    Absent for controllers as well, whose IDs the list of voters decides.
    """
    if node.software != "kafka" or is_controller(node).or_else(True):
        return absent(node.anchor)
    nodes = [other for other in node.cluster.nodes if other.software == "kafka"]
    texts = [str(node_id(other).need()) for other in nodes]
    late = [other for n, other in enumerate(nodes) if texts[n] in texts[:n]]
    if node not in late:
        return absent(node.anchor)
    free = (number for number in count(1) if str(number) not in texts)
    return known(next(islice(free, late.index(node), None)), node.anchor)


@fact
def has_kraft_nodes(cluster: Cluster) -> bool:
    """Return whether at least one node is known to run KRaft."""
    return any(is_kraft(node).or_else(False) for node in cluster.nodes)


@fact
def cannot_start_with_zookeeper(node: Node) -> Value[bool]:
    """Return whether the node needs ZooKeeper mode, which Kafka 4.0 removed."""
    return all_of([negate(is_kraft(node)), versions.at_least(node.version, "4.0")])
