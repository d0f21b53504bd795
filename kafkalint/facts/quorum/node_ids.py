"""IDs of nodes and of the cluster, and whether nodes still need ZooKeeper."""

from __future__ import annotations

from itertools import count, islice

from kafkalint.facts import Problems, fact, once, problem
from kafkalint.facts.nodes.node_roles import (
    copies,
    is_controller,
    is_kraft,
    is_preview,
    may_run_together,
    runs,
)
from kafkalint.facts.settings.effective_settings import effective, is_set
from kafkalint.formats.placeholders import placeholder
from kafkalint.kafka import versions
from kafkalint.kafka.images.image_configuration import RANDOM_ID
from kafkalint.model import Cluster, Node
from kafkalint.regex import regex
from kafkalint.values import Value, absent, all_of, all_origins, known, negate, unknown

_UUID = regex(r"^[A-Za-z0-9_-]{22}$")
"""What kafka-storage.sh takes for a cluster id up to Kafka 3.8; later ones take any text."""

_SAMPLES = ("5L6g3nShT-eMCtK--X86sw", "4L6g3nShT-eMCtK--X86sw", "MkU3OEVBNTcwNTJENDM2Qk")
"""Defaults of the apache/kafka and confluent-local images and of Confluent's documentation."""


@fact
def node_id(node: Node) -> Value[str]:
    """node.id or broker.id of a Kafka node, myid of a ZooKeeper server; absent if not set."""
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
    """Whether ZooKeeper gives the broker a new ID for each new folder of data.

    Operators give each pod the ID that is in its name.
    """
    is_old = node.software == "kafka" and is_kraft(node).or_else(True) is False
    return is_old and not (node.partial or runs(node)) and node_id(node).is_absent


@problem
def id_problem(node: Node) -> Problems:
    """Why the ID keeps the node out of the cluster; "" if it does not."""
    both = [node.settings[key] for key in ("broker.id", "node.id") if key in node.settings]
    texts = [text.strip() for each in both if (text := each.or_else("")) and not placeholder(text)]
    if len(texts) == 2 and texts[0] != texts[1] and not is_preview(node):
        text = f"broker.id={texts[0]} and node.id={texts[1]} differ, so Kafka does not start"
        yield known(text, *all_origins(both))
    mine = node_id(node)
    if mine.is_absent:
        return
    if mine.is_unknown:
        if any(_may_clash(node, other) for other in node.cluster.nodes):
            yield mine
        return
    if node.software == "kafka" and is_kraft(node).or_else(True) is False:
        highest = effective(node, "reserved.broker.max.id")
        assigns = effective(node, "broker.id.generation.enable").or_else(False)
        if assigns and int(mine.data) > highest.or_else(1 << 31):
            text = f"Kafka rejects broker.id={mine.data}: ZooKeeper assigns the IDs above"
            yield known(f"{text} {highest.data} (reserved.broker.max.id)", *mine.origins)
    by_id = _nodes_by_id(node.cluster)
    for other in by_id.get(mine.data, ()):
        if _may_clash(node, other):
            # where the image sets it, what asks for an ID is the closest line
            places = is_kraft(node).origins if mine.is_default else mine.origins
            text = f"node ID {mine.data} is also used by node {other}, so only one of them can join"
            yield known(text, *places)
    for other in by_id.get(None, ()):
        if _may_clash(node, other):
            yield node_id(other)
    if copies(node).need() > 1:
        yield known(f"its copies all have the ID {mine.data}, so only one can join", *mine.origins)


@fact
def id_key(node: Node) -> str:
    """The key that sets the ID of a Kafka node."""
    return "broker.id" if is_set(node, "broker.id") else "node.id"


@fact
def unused_id(node: Node) -> Value[int]:
    """A free ID for a broker whose ID an earlier node has; absent for any other node.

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


@once
def _nodes_by_id(cluster: Cluster) -> dict[str | None, list[Node]]:
    """Nodes by ID, with unknown IDs under None."""
    nodes: dict[str | None, list[Node]] = {}
    for node in cluster.nodes:
        value = node_id(node)
        if not value.is_absent:
            nodes.setdefault(value.or_else(None), []).append(node)
    return nodes


def _may_clash(node: Node, other: Node) -> bool:
    """Whether both are Kafka or ZooKeeper nodes that can run at the same time."""
    is_another = node is not other and node.software == other.software
    return is_another and may_run_together(node, other)


@fact
def has_kraft_nodes(cluster: Cluster) -> bool:
    """Whether at least one node is known to run KRaft."""
    return any(is_kraft(node).or_else(False) for node in cluster.nodes)


@fact
def cluster_id_problem(cluster: Cluster) -> Value[str]:
    """ "differs", "invalid", "random" or "sample"; "" if the cluster has one ID of its own."""
    kraft = {node.name for node in cluster.nodes if is_kraft(node).or_else(False)}
    written = cluster.metadata
    own = [value for key, value in written.items() if key.removeprefix("cluster.id@") in kraft]
    ids = [each for each in own or [written.get("cluster.id", absent())] if not each.is_absent]
    if not ids:
        return known("", cluster.anchor)
    anchors = {node.anchor for node in cluster.nodes}
    for value in ids:
        is_random = value.reason == RANDOM_ID or anchors.issuperset(value.origins)
        if value.is_unknown and is_random:  # no place sets it, or a command generates one
            several = len(cluster.nodes) > 1
            return known("random" if several else "", *(value.origins or (cluster.anchor,)))
        if placeholder(value.need()):
            return unknown("the cluster ID has no value in these files", *value.origins)
    texts, places = {value.data.strip() for value in ids}, all_origins(ids)
    if len(texts) > 1:
        return known("differs", *places)
    if texts.issubset(_SAMPLES):
        return known("sample", *places, reason=ids[0].reason)
    if all(map(_UUID.match, texts)):
        return known("", *places)
    takes_any = all_of(versions.at_least(node.version, "3.9") for node in cluster.nodes)
    return takes_any.map(lambda taken: "" if taken else "invalid").at(places)


@fact
def cluster_id_message(cluster: Cluster) -> str:
    """The problem with the cluster ID, and its consequence."""
    is_default = any(x.is_default for key, x in cluster.metadata.items() if "cluster.id" in key)
    origin = "is not unique" if is_default else "is copied from an example"
    return {
        "differs": "the nodes have different cluster IDs: they cannot form one cluster",
        "invalid": "the cluster ID is not a UUID (22 characters of URL-safe base64): up to Kafka "
        "3.8 no node can format its storage with it",
        "random": "the cluster ID is not set: each node generates its own, and no cluster forms",
        "sample": f"the cluster ID {origin}: a node could join another cluster with the same ID",
    }.get(cluster_id_problem(cluster).or_else(""), "")


@fact
def cannot_start_with_zookeeper(node: Node) -> Value[bool]:
    """Whether it needs ZooKeeper mode, which Kafka 4.0 removed."""
    return all_of([negate(is_kraft(node)), versions.at_least(node.version, "4.0")])
