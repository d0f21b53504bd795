"""Conversion of topics, consumer groups and ACLs."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from functools import partial
from typing import Never, TypeVar

from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.record import replace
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

T = TypeVar("T")


INTERNAL = frozenset({"__consumer_offsets", "__transaction_state", "__share_group_state"})
TOPIC_CALLS = ("DescribeTopicPartitions", "Metadata")
Key = tuple[str, int]


def topics(snapshot: Snapshot, liveness: Liveness) -> tuple[Topic, ...]:
    """Build the topics, using the latest sample of their partition health."""
    moves = {(move.topic, move.partition): move for move in snapshot.reassignments or ()}
    second = snapshot.second_look
    again = {(seen.topic, seen.partition): seen for seen in second.partitions} if second else {}
    looked_twice = second is not None
    newest = _newest(snapshot)
    gone = liveness.unfenced_down if liveness.is_quorum_lost else frozenset()
    result = []
    for seen in snapshot.topics or ():
        topic = _topic(seen, snapshot, moves, again, looked_twice)
        if topic.name in newest:
            topic = replace(topic, newest=known(newest[topic.name], topic.anchor))
        if gone:
            topic = replace(topic, placement=topic.placement.map(partial(_without, gone)))
        result.append(topic)
    return tuple(result)


def _without(gone: frozenset[int], parts: tuple[Partition, ...]) -> tuple[Partition, ...]:
    """Return the partitions with the brokers in `gone` marked offline."""
    return tuple(
        part._replace(
            leader=-1 if part.leader in gone else part.leader,
            in_sync=tuple(n for n in part.in_sync if n not in gone),
            offline=tuple(n for n in part.replicas if n in gone or n in part.offline),
            is_stuck=not gone.isdisjoint(part.in_sync),
        )
        for part in parts
    )


def unknown_topics_reason(snapshot: Snapshot) -> Reason:
    """Return why the topic list may be incomplete, or NO_REASON."""
    refusals = (running_state.refusal(snapshot, call, "topics") for call in TOPIC_CALLS)
    if (reason := next(filter(None, refusals), NO_REASON)) or snapshot.topics is not None:
        return reason or hidden_topics_reason(snapshot)
    return phrase("unknown.topics")


def _topic(
    seen: SeenTopic,
    snapshot: Snapshot,
    moves: dict[Key, Reassignment],
    again: dict[Key, PartitionHealth],
    looked_twice: bool,
) -> Topic:
    owner = f"topic {seen.name}"
    anchor = logical_origin(owner)
    parts = tuple(
        [
            _partition(
                part, moves.get((seen.name, part.id)), again.get((seen.name, part.id)), looked_twice
            )
            for part in seen.partitions
        ]
    )
    configs = seen.configs
    return Topic(
        seen.name,
        anchor,
        partitions=known(len(parts), anchor) if parts else _unseen(snapshot, owner),
        replicas=_replication_factor(owner, parts) if parts else _unseen(snapshot, owner),
        settings=live_settings.values(owner, live_settings.topic_overrides(configs or {})),
        kind="internal" if seen.name in INTERNAL else "declared",
        placement=Value(parts, (anchor,)) if parts else _unseen(snapshot, owner),
        defaults=live_settings.Defaults(owner, "Kafka", configs) if configs is not None else None,
        partial=_unread_settings_reason(snapshot, owner) if configs is None else NO_REASON,
    )


def _replication_factor(owner: str, parts: Sequence[Partition]) -> Value[int]:
    """Return the lowest replication factor, at the partitions that have it if others have more."""
    lowest = min([part.replication_factor for part in parts])
    weakest = [part.id for part in parts if part.replication_factor == lowest]
    if len(weakest) == len(parts):
        return known(lowest, logical_origin(owner))
    origin = logical_origin(owner, f"partition {weakest[0]}")
    topic = owner.removeprefix("topic ")
    if len(weakest) == 1:
        reason = phrase("live.weakest-partition", topic=topic, id=weakest[0])
    else:
        reason = phrase("live.weakest-partitions", topic=topic, id=weakest[0], count=len(weakest))
    return known(lowest, origin, reason=reason)


def _unread_settings_reason(snapshot: Snapshot, owner: str) -> Reason:
    calls = ("DescribeConfigs", "topic settings")  # the request, and the task if time ran out
    return next(
        filter(None, (running_state.refusal(snapshot, call, owner) for call in calls)), NO_REASON
    )


def _unseen(snapshot: Snapshot, owner: str) -> Value[Never]:
    refusals = (running_state.refusal(snapshot, call, owner) for call in TOPIC_CALLS)
    reason = next(filter(None, refusals), phrase("live.partitions"))
    return unknown(reason, logical_origin(owner))


def _partition(
    seen: SeenPartition,
    move: Reassignment | None,
    later: PartitionHealth | None,
    looked_twice: bool,
) -> Partition:
    """Build a partition, marking it settled if both health samples agree."""
    if not (move or later) and seen.leader != -1 and {*seen.isr}.issuperset(seen.replicas):
        return Partition(
            seen.id, seen.leader, seen.replicas, seen.isr, seen.elr or (), seen.offline
        )
    adding = move.adding if move else ()
    awaited = {*seen.replicas}.difference(adding)
    unwell = (seen.leader == -1, not awaited.issubset(seen.isr))
    leader, isr = (later.leader, later.isr) if later else (seen.leader, seen.isr)
    then = (leader == -1, not awaited.issubset(isr)) if later else (False, False)
    return Partition(
        seen.id,
        leader,
        seen.replicas,
        isr,
        eligible=seen.elr or (),
        offline=seen.offline,
        reassigning=move is not None,
        settled=unwell == then or not looked_twice,
        adding=adding,
        removing=move.removing if move else (),
    )


def groups(snapshot: Snapshot) -> tuple[ConsumerGroup, ...]:
    """Build the consumer groups, excluding other groups such as Connect workers."""
    return tuple(_group(group) for group in snapshot.groups or () if _reads(group))


def _reads(group: Group) -> bool:
    return group.protocol_type in ("", "consumer", "share", "streams") or bool(group.offsets)


def _group(group: Group) -> ConsumerGroup:
    anchor = logical_origin(f"group {group.id}")

    def or_unknown(data: T | None, what: str) -> Value[T]:
        return unknown(f"{what} not read", anchor) if data is None else known(data, anchor)

    offsets = group.offsets or ()
    return ConsumerGroup(
        group.id,
        anchor,
        state=or_unknown(group.state.lower() or None, "its state was"),
        protocol=or_unknown(group.type.lower() or None, "its type was"),
        members=or_unknown(
            None if group.members is None else len(group.members), "its members were"
        ),
        lag=_sums(anchor, [(o.topic, o.lag) for o in offsets]),
        written=_sums(anchor, [(o.topic, o.end) for o in offsets]),
        near_start=_sums(
            anchor, [(o.topic, _retained_lag(o)) for o in offsets if _is_near_start(o)]
        ),
        partial=phrase("unknown.committed-offsets") if group.offsets is None else NO_REASON,
    )


def _retained_lag(offset: Offset) -> int | None:
    return None if offset.end is None else offset.end - max(offset.committed, offset.start or 0)


def _is_near_start(offset: Offset) -> bool:
    """Return whether the group is in the oldest quarter of a partition that deletes records."""
    if offset.end is None or not offset.start or offset.committed >= offset.end:
        return False
    return (offset.committed - offset.start) * 4 < offset.end - offset.start


def _newest(snapshot: Snapshot) -> dict[str, float]:
    """Return the latest timestamps in the topics that groups read."""
    newest: dict[str, float] = {}
    for group in snapshot.groups or ():
        for offset in group.offsets or ():
            if offset.newest_ms is not None:
                seconds = offset.newest_ms / 1000
                newest[offset.topic] = max(seconds, newest.get(offset.topic, 0.0))
    return newest


def _sums(anchor: Origin, numbers: Iterable[tuple[str, int | None]]) -> dict[str, Value[int]]:
    """Sum record counts by topic; a missing count makes the sum unknown."""
    sums: dict[str, int | None] = {}
    for topic, number in numbers:
        before = sums.get(topic, 0)
        sums[topic] = None if number is None or before is None else before + max(number, 0)
    unread = unknown(phrase("unknown.end-offset"), anchor)
    return {name: unread if n is None else known(n, anchor) for name, n in sorted(sums.items())}


def acls(snapshot: Snapshot) -> tuple[Acl, ...]:
    """Convert the snapshot's ACLs to the model."""
    return tuple(_acl(seen) for seen in snapshot.acls or ())


def _acl(seen: SeenAcl) -> Acl:
    words = {
        "principal": seen.principal,
        "permission": seen.permission.lower(),
        "operation": seen.operation.lower(),
        "resource_type": seen.resource_type.lower(),
        "resource_name": seen.resource_name,
        "pattern": seen.pattern_type.lower(),
        "host": seen.host,
    }
    prefix = "prefix " if words["pattern"] == "prefixed" else ""
    name = (
        f"{words['permission']} {seen.principal} {words['operation']} "
        f"{words['resource_type']} {prefix}{seen.resource_name}"
    )
    if seen.host != "*":
        name += f" from {seen.host}"
    anchor = logical_origin(f"ACL {name}")
    return Acl(
        name, anchor, provisioned=None, **{key: known(text, anchor) for key, text in words.items()}
    )
