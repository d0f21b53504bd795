"""Reporting the changes between two snapshots of a running cluster."""

from dataclasses import astuple
from typing import Any

import pytest
from msgspec.structs import replace

from kafkalint.core.values import HIDDEN
from kafkalint.readers.live.model.settings import OF_TOPIC, STATIC
from kafkalint.readers.live.snapshot import (
    Acl,
    Broker,
    Config,
    Group,
    Offset,
    Partition,
    Reassignment,
    Refusal,
    Snapshot,
    Topic,
)
from kafkalint.readers.live.snapshot_comparison import compare

ONE, TWO = Partition(0, 1, (1,), (1,)), Partition(1, 1, (1,), (1,))
WIDER = {"partitions": (replace(ONE, replicas=(1, 2)),)}
ACL = Acl("TOPIC", "a", "PREFIXED", "User:x", "*", "READ", "DENY")


def snapshot(topic: dict[str, Any] | None = None, **fields: Any) -> Snapshot:
    plain = Topic("a", "id", partitions=(ONE,), configs={}, end_offsets={0: 9})
    topics, brokers = (replace(plain, **topic or {}),), (Broker(1, configs={}),)
    return replace(Snapshot(topics=topics, brokers=brokers, groups=(), acls=()), **fields)


def committed(offset: int) -> tuple[Group, ...]:
    return (Group("g", offsets=(Offset("a", 0, offset, 9),)),)


@pytest.mark.parametrize(
    ("head", "expected"),
    [
        (snapshot({"name": "b"}), ["removed topic a", "added topic b"]),
        (snapshot({"id": "new"}), ["recreated topic a"]),
        (snapshot({"id": ""}), []),
        (snapshot({"partitions": (ONE, TWO)}), ["changed topic a partitions 1 2"]),
        (snapshot(WIDER), ["changed topic a replication factor 1 2"]),
        (snapshot(WIDER, reassignments=(Reassignment("a", 0, (1, 2), (2,), (1,)),)), []),
        (
            snapshot({"configs": {"flush.ms": Config("5", OF_TOPIC)}}),
            ["changed topic a flush.ms 5"],
        ),
        (snapshot({"configs": {"flush.ms": Config("5", STATIC)}}), []),
        (
            snapshot(brokers=(Broker(1, configs={"ssl.key.password": Config("Xu7", STATIC)}),)),
            [f"changed broker 1 ssl.key.password {HIDDEN}"],
        ),
        (snapshot(acls=(ACL,)), ["added ACL DENY User:x READ on PREFIXED TOPIC a from *"]),
    ],
)
def test_differences(head: Snapshot, expected: list[str]) -> None:
    differences = compare(snapshot(), head).differences
    assert [" ".join(filter(None, astuple(x))) for x in differences] == expected


def test_unread_data_is_not_a_difference() -> None:
    whole, refusal = snapshot(acls=(ACL,)), Refusal("Metadata", "topics", "permission", "")
    partial = snapshot(topics=(), acls=None, brokers=(Broker(1),), refusals=(refusal,))
    for history in (compare(whole, partial), compare(partial, whole)):
        assert not history.differences
        assert history.not_compared == ("ACLs", "topics", "settings of broker 1")


@pytest.mark.parametrize(
    ("head", "expected"),
    [
        (snapshot(groups=committed(3)), "idle"),
        (snapshot(), "idle"),
        (snapshot({"end_offsets": None}, groups=committed(3)), "idle"),
        (snapshot(groups=committed(4)), "used"),
        (snapshot({"end_offsets": {0: 10}}, groups=None), "used"),
        (snapshot({"partitions": (ONE, TWO), "end_offsets": {0: 9, 1: 1}}), "used"),
        (snapshot({"partitions": (ONE, TWO)}), "unknown"),
        (snapshot({"end_offsets": None}), "unknown"),
        (snapshot(groups=None), "unknown"),
        (snapshot(groups=(Group("g", protocol_type="share"),)), "unknown"),
        (snapshot(refusals=(Refusal("ListGroups", "broker 2", "timeout", ""),)), "unknown"),
    ],
)
def test_activity(head: Snapshot, expected: str) -> None:
    history = compare(snapshot(groups=committed(3)), head)
    assert bool(history.idle_topics) == (expected == "idle")
    assert bool(history.unknown_activity) == (expected == "unknown")
