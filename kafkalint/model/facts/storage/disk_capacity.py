"""Disk capacity of a broker compared with the maximum size of its topics."""

from __future__ import annotations

from typing import Any, NamedTuple

from kafkalint.core.values import Value, absent, all_origins, derive, known, unknown
from kafkalint.model import Directory, Node, Topic
from kafkalint.model.facts import fact, once
from kafkalint.model.facts.health.partition_state import broker_id
from kafkalint.model.facts.nodes import broker_count
from kafkalint.model.facts.storage.data_directories import directories, mount_of
from kafkalint.model.facts.storage.retention import (
    cleanup_policy,
    deletes_in_time,
    retention_bytes,
    retention_ms,
)
from kafkalint.model.facts.topics.resolution import (
    common_broker_value,
    partition_count,
    replication_factor,
    topic_setting,
    topics,
)

_MIN_WRITE_RATE = 50_000
"""Minimum write rate assumed for a production broker, in bytes per second."""
_BUSY_PARTITION_COUNT = 10
"""Partition count from which the assumed write rate doubles."""
_WEEK = 7 * 86_400
_LONG_TERM_WRITE_RATE = 5_000
"""Write rate assumed for retention beyond a week, in bytes per second."""


class _Share(NamedTuple):
    """Replicas of a topic on one broker, and how large each may become."""

    replicas: Value[int]
    size: Value[int]


@fact
def retained_bytes(node: Node) -> Value[int]:
    """Return the maximum bytes of size-limited replicas, plus one other topic's open segments.

    Absent if there are none.
    """
    shares = [share for share in _shares(node) if not share.size.is_absent]
    if not shares or node.replicas.or_else(1) == 0:
        return absent(node.anchor)
    parts = [derive(lambda number, size: number * size, *share) for share in shares]
    total = derive(lambda *sizes: sum(sizes), *parts)
    places = all_origins([share.size for share in shares])[:3]
    is_running = node.cluster.running is not None
    if not total.is_known:  # the number of brokers, perhaps: then one replica may be too much
        alone = max((share.size for share in shares), key=lambda size: size.or_else(0))
        return alone if alone.or_else(0) > (disk_bytes(node).data or alone.data or 0) else total
    return known(total.data, *((node.anchor, *places) if is_running else places))


@fact
def needed_bytes(node: Node) -> Value[int]:
    """Return the larger of `retained_bytes` and the bytes retained at a low write rate.

    The second is for topics without a size limit.
    """
    retained, kept = retained_bytes(node), longest_retention(node)
    if not kept.is_known:
        return retained
    partitions = (_replicas(x, node).or_else(0) or 0 for x in topics(node.cluster) if x.partitions)
    slow = _MIN_WRITE_RATE if sum(partitions) < _BUSY_PARTITION_COUNT else 2 * _MIN_WRITE_RATE
    streamed = kept.map(
        lambda age: max(slow * min(age // 1000, _WEEK), _LONG_TERM_WRITE_RATE * (age // 1000))
    )
    return streamed if retained.or_else(0) < streamed.data else retained


def longest_retention(node: Node) -> Value[int]:
    """Return the longest retention in ms among topics without a size limit; absent if none."""
    longest: Value[int] = absent(node.anchor)
    if node.cluster.running is not None or node.replicas.or_else(1) == 0:
        return longest
    for topic in topics(node.cluster):
        age, is_limited = retention_ms(topic), retention_bytes(topic).or_else(0) >= 0
        if topic.kind == "internal" or is_limited or not deletes_in_time(topic).or_else(False):
            continue
        if "delete" in cleanup_policy(topic).or_else(()):
            longest = max(longest, age, key=lambda x: (x.or_else(-1), not x.is_default))
    return longest


@fact
def disk_bytes(node: Node) -> Value[int]:
    """Return the total size of the disks with its log directories; absent if one has none."""
    managed = node.cluster.managed
    if managed is not None:
        return managed.storage_size
    disks = [_disk(directory) for directory in directories(node) if directory.purpose == "log"]
    if not disks or any(size.is_absent for size in disks):
        return absent(node.anchor)
    return derive(lambda *sizes: sum(sizes), *disks)


def _disk(directory: Directory) -> Value[int]:
    mount = mount_of(directory) if directory.total.is_absent else None
    return mount.size if mount else directory.total


@once
def _shares(node: Node) -> list[_Share]:
    """Return the replica count and maximum replica size of each topic on the broker."""
    shares = []
    for topic in topics(node.cluster):
        replicas = _replicas(topic, node)
        if replicas.or_else(1):
            shares.append(_Share(replicas, _bytes_of_a_replica(topic)))
    return shares


def _replicas(topic: Topic, node: Node) -> Value[int]:
    """Return the replicas on one broker: placed ones, else its equal share."""
    if topic.placement.is_known:
        mine = [part for part in topic.placement.data if broker_id(node) in part.replicas]
        return known(len(mine), topic.anchor)
    return derive(
        lambda partitions, copies, members: partitions * copies // members if members else 0,
        partition_count(topic),
        replication_factor(topic),
        broker_count(node.cluster),
    )


def _bytes_of_a_replica(topic: Topic) -> Value[Any]:
    """Return retention.bytes plus one segment, only the segment if compacted, or absent.

    Compaction leaves the open segment alone, and one group that commits often fills it.
    """
    if topic.name == "__consumer_offsets" and topic.placement.is_absent:
        return common_broker_value(topic.cluster, "offsets.topic.segment.bytes")
    if topic.kind == "internal" or (topic.kind == "default" and topic.cluster.running is not None):
        return absent(topic.anchor)
    policy, kept = cleanup_policy(topic), retention_bytes(topic)
    for value in (policy, kept):
        if not value.is_known:
            return unknown(value.reason or "not set", *value.origins)
    segment = topic_setting(topic, "segment.bytes")
    if "delete" not in policy.data and topic.placement.is_absent:
        return segment.at(segment.origins if not segment.is_default else policy.origins)
    if "delete" not in policy.data or kept.data < 0:
        return segment if topic.kind == "default" else absent(*kept.origins)
    return derive(lambda size, segment: size + segment, kept, segment)
