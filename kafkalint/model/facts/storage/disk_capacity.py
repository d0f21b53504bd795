"""Disk capacity of a broker compared with the maximum size of its topics."""

from collections import Counter, defaultdict
from operator import mul
from typing import NamedTuple

from kafkalint.core.phrases import phrase
from kafkalint.core.values import Origin, Value, absent, collect, derive, known, unknown
from kafkalint.model import Cluster, Directory, Node, Topic
from kafkalint.model.facts import fact, once
from kafkalint.model.facts.nodes import broker_count, broker_id
from kafkalint.model.facts.storage.data_directories import directories, mount_of
from kafkalint.model.facts.storage.retention import (
    cleanup_policy,
    deletes_in_time,
    retention_bytes,
    retention_ms,
)
from kafkalint.model.facts.topics import (
    common_broker_value,
    partition_count,
    replication_factor,
    topic_setting,
    topics,
)

_MIN_WRITE_RATE = 50_000
"""Minimum write rate assumed for a production broker, in bytes per second.

Files do not show traffic. The rates are our choice, and deliberately low (this one is about 4 GB a
day), so that only a disk too small for light use is reported.
"""
_BUSY_PARTITION_COUNT = 10
"""Partition count from which the assumed write rate doubles."""
_MAX_LOCATIONS = 3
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
    shares = _shares(node.cluster)[broker_id(node)]
    if not shares or node.replicas.or_else(1) == 0:
        return absent(node.anchor)
    total = 0
    places = dict[Origin, None]()
    for replicas, size in shares:
        if not (replicas.is_known and size.is_known):  # one replica may already be too much
            alone = max((share.size for share in shares), key=lambda size: size.or_else(0))
            is_too_large = alone.or_else(0) > (disk_bytes(node).or_else(0) or alone.or_else(0))
            return alone if is_too_large else derive(mul, replicas, size)
        total += replicas.data * size.data
        if len(places) < _MAX_LOCATIONS:
            places |= dict.fromkeys(size.origins)
    node_origins = [node.anchor] if node.cluster.running else []
    return known(total, *node_origins, *[*places][:_MAX_LOCATIONS])


@fact
def needed_bytes(node: Node) -> Value[int]:
    """Return the larger of `retained_bytes` and the bytes retained at a low write rate.

    The second is for topics without a size limit.
    """
    retained = retained_bytes(node)
    kept = longest_retention(node)
    if not kept.is_known:
        return retained
    partitions = (_equal_share(topic).or_else(0) for topic in topics(node.cluster))
    slow = _MIN_WRITE_RATE if sum(partitions) < _BUSY_PARTITION_COUNT else 2 * _MIN_WRITE_RATE
    streamed = kept.map(
        lambda age: max(slow * min(age // 1000, _WEEK), _LONG_TERM_WRITE_RATE * (age // 1000))
    )
    return streamed if retained.or_else(0) < streamed.data else retained


@once
def has_size_limits(cluster: Cluster) -> bool:
    """Return whether a topic or the brokers' defaults set retention.bytes."""
    limits = map(retention_bytes, topics(cluster))
    return any(limit.is_known and limit.data >= 0 for limit in limits)


def longest_retention(node: Node) -> Value[int]:
    """Return the longest retention in ms among topics without a size limit; absent if none."""
    longest: Value[int] = absent(node.anchor)
    if node.cluster.running is not None or node.replicas.or_else(1) == 0:
        return longest
    for topic in topics(node.cluster):
        age = retention_ms(topic)
        is_limited = retention_bytes(topic).or_else(0) >= 0
        if topic.kind == "internal" or is_limited or not deletes_in_time(topic).or_else(False):
            continue
        if "delete" in cleanup_policy(topic).or_else(()):
            longest = max(
                longest, age, key=lambda duration: (duration.or_else(-1), not duration.is_default)
            )
    return longest


@fact
def disk_bytes(node: Node) -> Value[int]:
    """Return the total bytes of the disks with its log directories; absent if one has no size."""
    managed = node.cluster.managed
    if managed is not None:
        return managed.storage_size
    disks = [_disk(directory) for directory in directories(node) if directory.purpose == "log"]
    if not disks or any(size.is_absent for size in disks):
        return absent(node.anchor)
    return collect(disks).map(sum)


def _disk(directory: Directory) -> Value[int]:
    mount = mount_of(directory) if directory.total.is_absent else None
    return mount.size if mount else directory.total


@once
def _shares(cluster: Cluster) -> defaultdict[int, list[_Share]]:
    """Return the shares of the topics with a size limit, by broker ID."""
    shares = defaultdict(list)
    ids = {*map(broker_id, cluster.nodes)}
    for topic in topics(cluster):
        if (size := _bytes_of_a_replica(topic)).is_absent:
            continue
        if topic.placement.is_known:
            replicas_by_broker = Counter(
                number for part in topic.placement.data for number in {*part.replicas}
            )
            by_count = {
                count: _Share(known(count), size) for count in {*replicas_by_broker.values()}
            }
            for number, count in replicas_by_broker.items():
                shares[number].append(by_count[count])
        elif (replicas := _equal_share(topic)).or_else(1):
            for number in ids:
                shares[number].append(_Share(replicas, size))
    return shares


@once
def _equal_share(topic: Topic) -> Value[int]:
    """Return the replicas on each broker if they are spread evenly."""
    return derive(
        lambda partitions, copies, members: partitions * copies // members if members else 0,
        partition_count(topic),
        replication_factor(topic),
        broker_count(topic.cluster),
    )


def _bytes_of_a_replica(topic: Topic) -> Value[int]:
    """Return retention.bytes plus one segment, only the segment if compacted, or absent.

    Compaction leaves the open segment alone, and one group that commits often fills it.
    """
    if topic.name == "__consumer_offsets" and topic.placement.is_absent:
        return common_broker_value(topic.cluster, "offsets.topic.segment.bytes")
    if topic.kind == "internal" or (topic.kind == "default" and topic.cluster.running is not None):
        return absent(topic.anchor)
    policy = cleanup_policy(topic)
    kept = retention_bytes(topic)
    for value in (policy, kept):
        if not value.is_known:
            return unknown(value.reason or phrase("unknown.not-set"), *value.origins)
    segment = topic_setting(topic, "segment.bytes")
    if "delete" not in policy.data and topic.placement.is_absent:
        return segment.at(segment.origins if not segment.is_default else policy.origins)
    if "delete" not in policy.data or kept.data < 0:
        return segment if topic.kind == "default" else absent(*kept.origins)
    return derive(lambda size, segment: size + segment, kept, segment)
