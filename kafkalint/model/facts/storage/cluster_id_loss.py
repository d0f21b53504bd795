"""Brokers that fail to start after ZooKeeper loses the cluster ID."""

from __future__ import annotations

from kafkalint.knowledge import versions
from kafkalint.model import Cluster, Directory, Node
from kafkalint.model.facts import fact, once
from kafkalint.model.facts.nodes import brokers, copies, zookeepers
from kafkalint.model.facts.storage.data_directories import directories, storage_kind

_COMPARES_IDS = "2.4"
"""The first Kafka that compares the ID in meta.properties with ZooKeeper's (KAFKA-7335)."""
_LOST = ("anonymous", "container", "memory", "pod", "emptied")
_KEPT = ("volume", "host")


@fact
def locked_out_broker(directory: Directory) -> str:
    """Return a broker that fails to start once ZooKeeper loses this directory, or "" if none."""
    node = directory.node
    return (
        _broker_with_stored_id(node.cluster)
        if node.software == "zookeeper" and _loses_cluster_id(node)
        else ""
    )


def _loses_cluster_id(node: Node) -> bool:
    """Return whether recreating the container loses the only copy of ZooKeeper's data."""
    is_alone = len(zookeepers(node.cluster)) == 1 and copies(node).or_else(0) == 1
    snapshots = [directory for directory in directories(node) if directory.purpose == "snapshot"]
    return is_alone and any(storage_kind(directory).or_else("") in _LOST for directory in snapshots)


@once
def _broker_with_stored_id(cluster: Cluster) -> str:
    for node in brokers(cluster):
        kinds = [storage_kind(directory).or_else("") for directory in directories(node)]
        is_kept = bool(kinds) and all(kind in _KEPT for kind in kinds)
        if is_kept and versions.at_least(node.version, _COMPARES_IDS).or_else(True):
            return node.name
    return ""
