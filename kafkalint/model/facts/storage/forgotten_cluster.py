"""What the loss of a directory means for the next start: another broker, or another cluster."""

from __future__ import annotations

from kafkalint.knowledge import versions
from kafkalint.model import Cluster, Directory, Node
from kafkalint.model.facts import fact, once
from kafkalint.model.facts.nodes.roles import brokers, copies, zookeepers
from kafkalint.model.facts.storage.data_directories import directories, storage_kind

_COMPARES_IDS = "2.4"
"""The first Kafka that compares the ID in meta.properties with ZooKeeper's (KAFKA-7335)."""
_LOST = ("anonymous", "container", "memory", "pod", "emptied")
_KEPT = ("volume", "host")


@fact
def locked_out_broker(directory: Directory) -> str:
    """A broker that refuses to start once ZooKeeper has lost this directory; "" for none."""
    node = directory.node
    return _keeper_of_id(node.cluster) if node.software == "zookeeper" and _forgets(node) else ""


def _forgets(node: Node) -> bool:
    """Whether no server knows the cluster any more when the containers are made anew."""
    is_alone = len(zookeepers(node.cluster)) == 1 and copies(node).or_else(0) == 1
    snapshots = [each for each in directories(node) if each.purpose == "snapshot"]
    return is_alone and any(storage_kind(each).or_else("") in _LOST for each in snapshots)


@once
def _keeper_of_id(cluster: Cluster) -> str:
    for node in brokers(cluster):
        kinds = [storage_kind(each).or_else("") for each in directories(node)]
        is_kept = bool(kinds) and all(kind in _KEPT for kind in kinds)
        if is_kept and versions.at_least(node.version, _COMPARES_IDS).or_else(True):
            return node.name
    return ""
