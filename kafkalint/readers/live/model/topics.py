"""Conversion of topics, consumer groups and ACLs."""

from collections.abc import Iterable, Sequence
from dataclasses import replace
from functools import partial
from typing import NamedTuple, Never

from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.values import Origin, Value, known, unknown
from kafkalint.model import Acl, ConsumerGroup, Partition, Topic
from kafkalint.readers.live.model import running_state
from kafkalint.readers.live.model import settings as live_settings
from kafkalint.readers.live.model.liveness import Liveness
from kafkalint.readers.live.model.settings import logical_origin
from kafkalint.readers.live.permissions import hidden_topics_reason
from kafkalint.readers.live.snapshot import Acl as SeenAcl
from kafkalint.readers.live.snapshot import Group, Offset, PartitionHealth, Reassignment, Snapshot
from kafkalint.readers.live.snapshot import Partition as SeenPartition
from kafkalint.readers.live.snapshot import Topic as SeenTopic

INTERNAL = frozenset({"__consumer_offsets", "__transaction_state", "__share_group_state"})
TOPIC_CALLS = ("DescribeTopicPartitions", "Metadata")
type _PartitionKey = tuple[str, int]


class _PartitionChanges(NamedTuple):
    """The reassignments and the results of the health recheck, by topic and partition."""

    reassignments: dict[_PartitionKey, Reassignment]
    rechecks: dict[_PartitionKey, PartitionHealth]
    was_rechecked: bool


def topics(snapshot: Snapshot, liveness: Liveness) -> tuple[Topic, ...]:
    """Build the topics, using the latest sample of their partition health."""
    changes = _partition_changes(snapshot)
    newest = _newest_timestamps(snapshot)
    offline = liveness.unfenced_down if liveness.is_quorum_lost else frozenset()
    result = []
    for seen in snapshot.topics or ():
        topic = _topic(seen, snapshot, changes)
        if topic.name in newest:
            topic = replace(topic, newest=known(newest[topic.name], topic.anchor))
        if offline:
            placement = topic.placement.map(partial(_with_offline_brokers, offline))
            topic = replace(topic, placement=placement)
        result.append(topic)
    return tuple(result)


def _partition_changes(snapshot: Snapshot) -> _PartitionChanges:
    reassignments = {(move.topic, move.partition): move for move in snapshot.reassignments or ()}
    recheck = snapshot.second_look
    if recheck is None:
        return _PartitionChanges(reassignments, {}, was_rechecked=False)
    rechecks = {(health.topic, health.partition): health for health in recheck.partitions}
    return _PartitionChanges(reassignments, rechecks, was_rechecked=True)


def _with_offline_brokers(
    offline: frozenset[int], partitions: tuple[Partition, ...]
) -> tuple[Partition, ...]:
    result = []
    for partition in partitions:
        offline_replicas = offline.union(partition.offline)
        updated = partition._replace(
            leader=-1 if partition.leader in offline else partition.leader,
            in_sync=tuple(broker for broker in partition.in_sync if broker not in offline),
            offline=tuple(broker for broker in partition.replicas if broker in offline_replicas),
            is_stuck=not offline.isdisjoint(partition.in_sync),
        )
        result.append(updated)
    return tuple(result)


def unknown_topics_reason(snapshot: Snapshot) -> Reason:
    """Return why the topic list may be incomplete, or NO_REASON."""
    if reason := _first_refusal(snapshot, TOPIC_CALLS, "topics"):
        return reason
    if snapshot.topics is None:
        return phrase("unknown.topics")
    return hidden_topics_reason(snapshot)


def _first_refusal(snapshot: Snapshot, calls: Iterable[str], scope: str) -> Reason:
    for call in calls:
        if reason := running_state.refusal(snapshot, call, scope):
            return reason
    return NO_REASON


def _topic(seen: SeenTopic, snapshot: Snapshot, changes: _PartitionChanges) -> Topic:
    owner = f"topic {seen.name}"
    anchor = logical_origin(owner)
    partitions = tuple([_partition(seen.name, partition, changes) for partition in seen.partitions])
    if partitions:
        partition_count = known(len(partitions), anchor)
        replicas = _replication_factor(seen.name, partitions)
        placement = Value(partitions, (anchor,))
    else:
        partition_count = replicas = placement = _unknown_partitions(snapshot, owner)

    configs = seen.configs
    return Topic(
        seen.name,
        anchor,
        partitions=partition_count,
        replicas=replicas,
        settings=live_settings.values(owner, live_settings.topic_overrides(configs or {})),
        kind="internal" if seen.name in INTERNAL else "declared",
        placement=placement,
        defaults=live_settings.Defaults(owner, "Kafka", configs) if configs is not None else None,
        incomplete_reason=_unread_settings_reason(snapshot, owner)
        if configs is None
        else NO_REASON,
    )


def _replication_factor(topic: str, partitions: Sequence[Partition]) -> Value[int]:
    """Return the lowest replication factor, at the partitions that have it if others have more."""
    owner = f"topic {topic}"
    lowest = min([partition.replication_factor for partition in partitions])
    weakest = [partition.id for partition in partitions if partition.replication_factor == lowest]
    if len(weakest) == len(partitions):
        return known(lowest, logical_origin(owner))
    origin = logical_origin(owner, f"partition {weakest[0]}")
    if len(weakest) == 1:
        reason = phrase("live.weakest-partition", topic=topic, id=weakest[0])
    else:
        reason = phrase("live.weakest-partitions", topic=topic, id=weakest[0], count=len(weakest))
    return known(lowest, origin, reason=reason)


def _unread_settings_reason(snapshot: Snapshot, owner: str) -> Reason:
    calls = ("DescribeConfigs", "topic settings")  # the request, and the task if time ran out
    return _first_refusal(snapshot, calls, owner)


def _unknown_partitions(snapshot: Snapshot, owner: str) -> Value[Never]:
    reason = _first_refusal(snapshot, TOPIC_CALLS, owner) or phrase("live.partitions")
    return unknown(reason, logical_origin(owner))


def _partition(topic: str, seen: SeenPartition, changes: _PartitionChanges) -> Partition:
    """Build a partition, marking it settled if both health samples agree."""
    move = changes.reassignments.get((topic, seen.id))
    recheck = changes.rechecks.get((topic, seen.id))
    if not (move or recheck) and seen.leader != -1 and {*seen.isr}.issuperset(seen.replicas):
        return Partition(
            seen.id, seen.leader, seen.replicas, seen.isr, seen.elr or (), seen.offline
        )

    adding = move.adding if move else ()
    expected_isr = {*seen.replicas}.difference(adding)
    first_symptoms = _symptoms(seen, expected_isr)
    second_symptoms = _symptoms(recheck, expected_isr) if recheck else _HEALTHY
    latest = recheck or seen
    return Partition(
        seen.id,
        latest.leader,
        seen.replicas,
        latest.isr,
        eligible=seen.elr or (),
        offline=seen.offline,
        reassigning=move is not None,
        settled=first_symptoms == second_symptoms or not changes.was_rechecked,
        adding=adding,
        removing=move.removing if move else (),
    )


class _Symptoms(NamedTuple):
    is_leaderless: bool
    is_under_replicated: bool


_HEALTHY = _Symptoms(is_leaderless=False, is_under_replicated=False)


def _symptoms(sample: SeenPartition | PartitionHealth, expected_isr: set[int]) -> _Symptoms:
    return _Symptoms(sample.leader == -1, not expected_isr.issubset(sample.isr))


def groups(snapshot: Snapshot) -> tuple[ConsumerGroup, ...]:
    """Build the consumer groups, excluding other groups such as Connect workers."""
    return tuple(_group(group) for group in snapshot.groups or () if _is_consumer_group(group))


def _is_consumer_group(group: Group) -> bool:
    if group.type == "share":  # It commits no offsets.
        return False
    return group.protocol_type in ("", "consumer", "streams") or bool(group.offsets)


def _group(group: Group) -> ConsumerGroup:
    anchor = logical_origin(f"group {group.id}")

    def or_unknown[T](data: T | None, reason: Reason) -> Value[T]:
        return unknown(reason, anchor) if data is None else known(data, anchor)

    offsets = group.offsets or ()
    return ConsumerGroup(
        group.id,
        anchor,
        state=or_unknown(group.state.lower() or None, phrase("live.group-state")),
        protocol=or_unknown(group.type.lower() or None, phrase("live.group-type")),
        members=or_unknown(
            None if group.members is None else len(group.members), phrase("live.group-members")
        ),
        lag=_sums_by_topic(anchor, [(offset.topic, offset.lag) for offset in offsets]),
        written=_sums_by_topic(anchor, [(offset.topic, offset.end) for offset in offsets]),
        near_start=_sums_by_topic(
            anchor,
            [(offset.topic, _retained_lag(offset)) for offset in offsets if _is_near_start(offset)],
        ),
        incomplete_reason=phrase("unknown.committed-offsets")
        if group.offsets is None
        else NO_REASON,
    )


def _retained_lag(offset: Offset) -> int | None:
    return None if offset.end is None else offset.end - max(offset.committed, offset.start or 0)


def _is_near_start(offset: Offset) -> bool:
    """Return whether the group is in the oldest quarter of a partition that deletes records."""
    if offset.end is None or not offset.start or offset.committed >= offset.end:
        return False
    return (offset.committed - offset.start) * 4 < offset.end - offset.start


def _newest_timestamps(snapshot: Snapshot) -> dict[str, float]:
    """Return the latest timestamps in the topics that groups read."""
    newest: dict[str, float] = {}
    for group in snapshot.groups or ():
        for offset in group.offsets or ():
            if offset.newest_ms is not None:
                seconds = offset.newest_ms / 1000
                newest[offset.topic] = max(seconds, newest.get(offset.topic, 0.0))
    return newest


def _sums_by_topic(
    anchor: Origin, counts: Iterable[tuple[str, int | None]]
) -> dict[str, Value[int]]:
    """Sum record counts by topic; a missing count makes the sum unknown."""
    totals: dict[str, int] = {}
    incomplete_topics = set()
    for topic, count in counts:
        totals[topic] = totals.get(topic, 0) + max(count or 0, 0)
        if count is None:
            incomplete_topics.add(topic)

    sums: dict[str, Value[int]] = {}
    for topic, total in sorted(totals.items()):
        if topic in incomplete_topics:
            sums[topic] = unknown(phrase("unknown.end-offset"), anchor)
        else:
            sums[topic] = known(total, anchor)
    return sums


def acls(snapshot: Snapshot) -> tuple[Acl, ...]:
    """Convert the snapshot's ACLs to the model."""
    return tuple(_acl(seen) for seen in snapshot.acls or ())


def _acl(acl: SeenAcl) -> Acl:
    fields = {
        "principal": acl.principal,
        "permission": acl.permission.lower(),
        "operation": acl.operation.lower(),
        "resource_type": acl.resource_type.lower(),
        "resource_name": acl.resource_name,
        "pattern": acl.pattern_type.lower(),
        "host": acl.host,
    }
    prefix = "prefix " if fields["pattern"] == "prefixed" else ""
    name = (
        f"{fields['permission']} {acl.principal} {fields['operation']} "
        f"{fields['resource_type']} {prefix}{acl.resource_name}"
    )
    if acl.host != "*":
        name += f" from {acl.host}"
    anchor = logical_origin(f"ACL {name}")
    return Acl(
        name,
        anchor,
        provisioned=None,
        target=(),
        **{key: known(text, anchor) for key, text in fields.items()},
    )
