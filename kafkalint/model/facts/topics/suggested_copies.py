"""How many copies a topic can have on these brokers, for fixes: never more than there are."""

from __future__ import annotations

from kafkalint.core.hosts import is_loopback
from kafkalint.core.values import Value, absent, known
from kafkalint.knowledge import versions
from kafkalint.model import Cluster, Topic
from kafkalint.model.facts import fact, once
from kafkalint.model.facts.nodes.roles import OPERATORS, broker_count, brokers
from kafkalint.model.facts.topics.topic_list import (
    min_isr,
    min_isr_key,
    replication_factor,
    replication_key,
    topics,
)

DURABLE = 3
"""Replicas with which one broker may be down and another one fail, without loss."""
_SHARED = "min.insync.replicas"
"""What all topics take from the brokers but those with a value of their own."""
_MOST_NAMED = 3


@fact
def durable_replicas(topic: Topic) -> Value[int]:
    """Three replicas, or as many more as it has; absent where there may be too few brokers."""
    present = replication_factor(topic)
    wanted = present.or_else(DURABLE)
    # An operator refuses a cluster with fewer brokers than replicas.
    least = wanted if topic.cluster.platform in OPERATORS else DURABLE
    count = broker_count(topic.cluster).or_else(1 if _is_on_one_machine(topic.cluster) else least)
    if count < DURABLE or present.is_unknown:
        return absent(topic.anchor)
    return known(max(DURABLE, min(wanted, count)), topic.anchor)


def _is_on_one_machine(cluster: Cluster) -> bool:
    """Whether the only broker described here finds ZooKeeper on its own machine."""
    servers = [node.settings.get("zookeeper.connect", absent()) for node in brokers(cluster)]
    hosts = [
        each.partition(":")[0] for text in servers for each in (text.or_else("") or "").split(",")
    ]
    return len(servers) == 1 and all(map(is_loopback, hosts))


@fact
def possible_replicas(topic: Topic) -> int:
    """The same, and where brokers are few, as many replicas as they can hold."""
    wanted = replication_factor(topic).or_else(DURABLE)
    most = broker_count(topic.cluster).or_else(wanted)
    durable: int = durable_replicas(topic).or_else(max(1, min(wanted, most)))
    return durable


@fact
def possible_min_isr(topic: Topic) -> int:
    """min.insync.replicas that leaves one of `possible_replicas` to spare, close to today's."""
    replicas: int = possible_replicas(topic)
    present: int = min_isr(topic).or_else(1)
    if 2 <= present < replicas:
        return present
    wanted = max(1, min(replicas - 1, (replicas + 1) // 2))
    return present if wanted > present and _blocked_by(wanted, topic) else wanted


@fact
def durable_min_isr(topic: Topic) -> Value[int]:
    """Two replicas in sync, or as many more as it asks for; absent without `durable_replicas`."""
    replicas, present = durable_replicas(topic), min_isr(topic).or_else(1)
    return replicas.map(lambda most: max(2, min(present, most - 1)))


@fact
def replication_keys(topic: Topic) -> str:
    """Its replication factor, and those of the topics that `durable_min_isr` would block."""
    blocked = _blocked_by(durable_min_isr(topic).or_else(0), topic)
    return ", ".join(dict.fromkeys(["replication.factor", *(key for key, _ in blocked)]))


@fact
def topics_to_copy_first(topic: Topic) -> tuple[str, ...]:
    """Up to three topics with too few replicas for `durable_min_isr`, which applies to them too."""
    groups = [others for _, others in _blocked_by(durable_min_isr(topic).or_else(0), topic)]
    return tuple(other.name for others in groups for other in others[:_MOST_NAMED])[:_MOST_NAMED]


def _blocked_by(least: int, topic: Topic) -> list[tuple[str, list[Topic]]]:
    """Other topics that would refuse writes with the new min.insync.replicas of this one.

    They take it from the same place, and have fewer replicas, or none to spare. Each group of them
    comes with the key of its replication factor, and may have `topic` among others.
    """
    if not _shares_min_isr(topic):
        return []
    is_capped = all(
        versions.at_least(node.version, "3.7").or_else(False) for node in brokers(topic.cluster)
    )
    return [
        (key, others)
        for (replicas, key), others in _sharing_by_replicas(topic.cluster).items()
        if replicas <= least and not (replicas == 1 and is_capped) and others != [topic]
    ]


def _shares_min_isr(topic: Topic) -> bool:
    return min_isr_key(topic) == _SHARED and _SHARED not in topic.settings


@once
def _sharing_by_replicas(cluster: Cluster) -> dict[tuple[int, str], list[Topic]]:
    """The topics that take min.insync.replicas from the brokers, by how many replicas they have.

    There can be many thousands, which no fact of one of them may go through.
    """
    groups: dict[tuple[int, str], list[Topic]] = {}
    for topic in topics(cluster):
        if _shares_min_isr(topic):
            kind = (replication_factor(topic).or_else(DURABLE), replication_key(topic))
            groups.setdefault(kind, []).append(topic)
    return groups
