"""Checks of the IDs of nodes and clusters."""

from base64 import urlsafe_b64decode, urlsafe_b64encode
from itertools import chain

from kafkalint.checks import Problem, Problems, check
from kafkalint.checks.quorum.voters import is_preview
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Undecided, Value, absent, all_of, all_origins, known
from kafkalint.knowledge import versions
from kafkalint.knowledge.images.configuration import RANDOM_ID
from kafkalint.model import Cluster, Node
from kafkalint.model.facts import fact, once
from kafkalint.model.facts.nodes import (
    copies,
    is_controller,
    is_kraft,
    kafka_nodes,
    may_run_together,
)
from kafkalint.model.facts.quorum import node_id
from kafkalint.model.facts.settings import effective, is_set, setting_text
from kafkalint.syntax.placeholders import placeholder

_ID_LIMIT = 1 << 31
"""A number above every node ID, which is a Java int."""

_UUID = regex(r"^[A-Za-z0-9_-]{22}(?:==)?$")
"""What kafka-storage.sh takes for a cluster id up to Kafka 3.6; later ones take any text."""
_EXAMPLE_CLUSTER_IDS = (
    "5L6g3nShT-eMCtK--X86sw",
    "4L6g3nShT-eMCtK--X86sw",
    "MkU3OEVBNTcwNTJENDM2Qk",
)
"""Defaults of the apache/kafka and confluent-local images and of Confluent's documentation."""


@check
def unique_node_id(node: Node) -> Problems:
    """Yield the problems of an ID that keep the node out of its cluster.

    Raises:
        Undecided: The number of processes that run with this ID is unknown.
    """
    conflict = _conflicting_ids(node)
    if conflict is not None:
        yield conflict
        return  # It is not clear which ID is meant.
    own_id = node_id(node)
    if own_id.is_known:
        yield from _reserved_id(node, own_id)
        yield from _shared_id(node, own_id)
    elif own_id.is_unknown and any(_may_clash(node, other) for other in node.cluster.nodes):
        yield own_id


def _conflicting_ids(node: Node) -> Problem | None:
    broker_text = setting_text(node, "broker.id")
    node_text = setting_text(node, "node.id")
    for text in (broker_text, node_text):
        if not text or placeholder(text):
            return None
    if broker_text.strip() == node_text.strip() or is_preview(node):
        return None
    origins = all_origins((node.settings["broker.id"], node.settings["node.id"]))
    return Problem("ids-differ", origins, broker_id=broker_text.strip(), node_id=node_text.strip())


def _reserved_id(node: Node, own_id: Value[str]) -> Problems:
    if node.software != "kafka" or not is_kraft(node).is_false:
        return
    highest = effective(node, "reserved.broker.max.id").or_else(_ID_LIMIT)
    generates_ids = effective(node, "broker.id.generation.enable").or_else(False)
    if generates_ids and int(own_id.data) > highest:
        yield Problem("id-reserved", own_id.origins, id=own_id.data, highest=highest)


def _shared_id(node: Node, own_id: Value[str]) -> Problems:
    origins = own_id.origins
    if own_id.is_default:
        # A default of the image has no line, so point at the setting that requires an ID.
        origins = is_kraft(node).origins

    nodes_by_id = _nodes_by_id(node.cluster)
    with_same_id = nodes_by_id.get(own_id.data, [])
    with_unknown_id = nodes_by_id.get(None, [])
    for other in chain(with_same_id, with_unknown_id):
        if not _may_clash(node, other):
            continue
        other_id = node_id(other)
        if other_id.is_known:
            yield Problem("id-shared", origins, id=own_id.data, other=other)
        else:
            yield other_id
        break

    replicas = copies(node).need()
    if replicas > 1:
        yield Problem("replicas-share-id", own_id.origins, id=own_id.data, count=replicas)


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
    """Return whether two different nodes of the same software can run at the same time."""
    if node is other or node.software != other.software:
        return False
    return may_run_together(node, other)


@check
def consistent_cluster_id(cluster: Cluster) -> Problems:
    """Yield the problems of cluster IDs that prevent the nodes from forming one cluster.

    Raises:
        Undecided: An ID is unknown, or its validity depends on an unknown Kafka version.
    """
    ids = _cluster_ids(cluster)
    generated = _generated_id(cluster, ids)
    if generated is not None:
        if len(cluster.nodes) > 1:
            yield Problem("id-missing", generated.origins)
        return

    distinct = {value.data.strip() for value in ids}
    stored = {stored_cluster_id(node) for node in cluster.nodes} - {""}
    if len(distinct) > 1 and len(stored) != 1:
        yield Problem("ids-differ", all_origins(ids), count=len(distinct))

    invalid = [value for value in ids if not _UUID.match(value.data.strip())]
    if not invalid:
        return
    origins = all_origins(invalid)
    accepts_any = all_of(map(has_literal_id, cluster.nodes))
    if not accepts_any.at(origins).need():
        yield Problem("id-invalid", origins, id=invalid[0], accepts_any=accepts_any)


@check
def own_cluster_id(cluster: Cluster) -> Problems:
    """Yield a problem if the cluster has the ID of a published example.

    Raises:
        Undecided: The cluster ID of a node is unknown.
    """
    ids = _cluster_ids(cluster)
    if _generated_id(cluster, ids) is not None:
        return
    distinct = {value.data.strip() for value in ids}
    if len(distinct) == 1 and distinct.issubset(_EXAMPLE_CLUSTER_IDS):
        yield Problem("example-id", all_origins(ids), id=ids[0])


def cluster_id(node: Node) -> Value[str]:
    """Return the ID with which a node formats its storage, or else that of its cluster."""
    metadata = node.cluster.metadata
    return metadata.get(f"cluster.id@{node.name}") or metadata.get("cluster.id", absent())


def stored_cluster_id(node: Node) -> str:
    """Return the cluster ID that a node's version writes to meta.properties; "" if unknown."""
    text = cluster_id(node).or_else("").strip()
    return canonical_id(text) if has_literal_id(node).is_false else text


def has_literal_id(node: Node) -> Value[bool]:
    """Return whether its kafka-storage.sh stores a cluster ID as written and compares that text."""
    return versions.at_least(node.version, "3.7")


def canonical_id(text: str) -> str:
    """Return a UUID without the four unused bits of its last character; other text unchanged.

    Up to Kafka 3.6, `StorageTool.buildMetadataProperties` decodes an ID and encodes it again.
    """
    if not _UUID.match(text):
        return text
    return urlsafe_b64encode(urlsafe_b64decode(f"{text}==")).decode().rstrip("=")


def _cluster_ids(cluster: Cluster) -> list[Value[str]]:
    """Return the cluster ID of each KRaft node that has one, or else the ID of the cluster."""
    kraft_names = {node.name for node in cluster.nodes if is_kraft(node).is_true}
    ids = []
    for key, value in cluster.metadata.items():
        if key.removeprefix("cluster.id@") in kraft_names:
            ids.append(value)
    if not ids:
        ids.append(cluster.metadata.get("cluster.id", absent()))
    return [value for value in ids if not value.is_absent]


def _generated_id(cluster: Cluster, ids: list[Value[str]]) -> Value[str] | None:
    """Return the first ID that a node generates at startup; raise Undecided at an unknown one."""
    anchors = {node.anchor for node in cluster.nodes}
    for value in ids:
        if value.is_unknown and (value.reason == RANDOM_ID or anchors.issuperset(value.origins)):
            return value
        if placeholder(value.need()):
            raise Undecided(
                phrase("unknown.no-value", name=phrase("part.cluster-id")), *value.origins
            )
    return None


@fact
def id_key(node: Node) -> str:
    """Return the key that sets the ID of a Kafka node."""
    return "broker.id" if is_set(node, "broker.id") else "node.id"


@fact
def unused_id(node: Node) -> Value[int]:
    """Return a free ID for a broker whose ID an earlier node has; absent for any other node.

    Absent for controllers as well, whose IDs the list of voters decides.
    """
    if node.software != "kafka" or not is_controller(node).is_false:
        return absent(node.anchor)

    used_ids = set()
    duplicates = []
    for other in kafka_nodes(node.cluster):
        other_id = node_id(other).need()
        if other_id in used_ids:
            duplicates.append(other)
        used_ids.add(other_id)

    free_id = 0
    for duplicate in duplicates:
        free_id += 1
        while str(free_id) in used_ids:
            free_id += 1
        if duplicate is node:
            return known(free_id, node.anchor)
    return absent(node.anchor)
