"""What the replicas of a running cluster take on its disks."""

from __future__ import annotations

from collections import Counter, defaultdict

from kafkalint.core.values import Value, known
from kafkalint.model import Cluster, Directory, Node, Topic
from kafkalint.model.facts import fact, once
from kafkalint.model.facts.health.broker_balance import free_percent
from kafkalint.model.facts.nodes.roles import brokers
from kafkalint.model.facts.storage.amounts import shown_bytes
from kafkalint.model.facts.storage.data_directories import directories
from kafkalint.model.facts.storage.retention import cleanup_policy
from kafkalint.model.facts.topics.topic_list import topic_setting

_SEGMENTS = 10
"""Of a replica with few keys: compaction leaves one or two, and the one that is written to."""
_TIMES = 3  # how much larger than elsewhere a replica is that is not compacted any more
_NAMED = 3


@fact
def uncompacted_replicas(node: Node) -> Value[tuple[str, ...]]:
    """Replicas that grow because compaction does not reach them: "__consumer_offsets-24 (9 GiB)".

    Kafka's own topics hold few keys. What others hold, only the other replicas tell: each broker
    compacts for itself.
    """
    topics = {topic.name: topic for topic in node.cluster.declared_topics}
    grown = {
        folder: size
        for directory in directories(node)
        for folder, size in directory.sizes.items()
        if _is_uncompacted(folder, size, topics.get(folder.rpartition("-")[0]))
    }
    largest = sorted(grown, key=grown.__getitem__, reverse=True)
    texts = tuple(f"{folder} ({shown_bytes(grown[folder])})" for folder in largest)
    return known(texts, node.anchor)


def _is_uncompacted(folder: str, size: int, topic: Topic | None) -> bool:
    if topic is None or "compact" not in (cleanup_policy(topic).or_else(None) or ()):
        return False
    if size <= _SEGMENTS * topic_setting(topic, "segment.bytes").or_else(size):
        return False
    return topic.kind == "internal" or size > _TIMES * min(_copies(topic.cluster)[folder])


@once
def _copies(cluster: Cluster) -> dict[str, list[int]]:
    """The sizes of each replica on all brokers."""
    copies = defaultdict[str, list[int]](list)
    for node in brokers(cluster):
        for directory in directories(node):
            for folder, size in directory.sizes.items():
                copies[folder].append(size)
    return copies


@fact
def largest_uncompacted(node: Node) -> Value[tuple[str, ...]]:
    """Return the three largest of `uncompacted_replicas`."""
    return uncompacted_replicas(node).map(lambda replicas: replicas[:_NAMED])


@fact
def largest_topics(directory: Directory) -> str:
    """The topics that take most of it: "clicks (420.0 GiB), orders (81.5 GiB)"; "" if unknown."""
    sizes = Counter[str]()
    for folder, size in directory.sizes.items():
        sizes[folder.rpartition("-")[0]] += size
    return ", ".join(f"{name} ({shown_bytes(size)})" for name, size in sizes.most_common(_NAMED))


@fact
def emptiest_percent(directory: Directory) -> Value[int]:
    """Free space in percent of the emptiest disk of its node, maybe its own."""
    free = [free_percent(each).or_else(0) for each in directories(directory.node)]
    return known(max(free, default=0), directory.anchor)
