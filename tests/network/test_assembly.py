"""Merging partial snapshots in any order keeps every known value."""

import itertools

from kafkalint.network.cluster_reading import merge_snapshots
from kafkalint.readers.live.permissions import with_incomplete_lists
from kafkalint.readers.live.snapshot import (
    Broker,
    Config,
    Group,
    LogDir,
    Member,
    Offset,
    Partition,
    Refusal,
    Snapshot,
    Topic,
)

PIECES = (
    Snapshot(brokers=(Broker(1, "a", 9092, "r1", False), Broker(2, "b", 9092)), cluster_id="x"),
    Snapshot(brokers=(Broker(2, configs={"k": Config("v")}),)),
    Snapshot(brokers=(Broker(2, log_dirs=(LogDir("/data"),)),)),
    Snapshot(topics=(Topic("t", "id", partitions=(Partition(0, 1, (1,), (1,)),)),)),
    Snapshot(topics=(Topic("t", configs={"k": Config("v")}),)),
    Snapshot(groups=(Group("g", "STABLE", "classic"),)),
    Snapshot(groups=(Group("g", members=(Member("m"),)),)),
    Snapshot(groups=(Group("g", offsets=(Offset("t", 0, 1),)),)),
    Snapshot(refusals=(Refusal("Call", "cluster", "error", "x"),)),
)


def assembled(pieces: tuple[Snapshot, ...]) -> Snapshot:
    return merge_snapshots((Snapshot(tool="t"), *pieces))


def test_the_order_of_pieces_makes_no_difference() -> None:
    first = assembled(PIECES)

    assert first.tool == "t"
    assert first.brokers == (
        Broker(1, "a", 9092, "r1", False),
        Broker(2, "b", 9092, configs={"k": Config("v")}, log_dirs=(LogDir("/data"),)),
    )
    (topic,) = first.topics or ()
    assert topic.partitions and topic.configs
    (group,) = first.groups or ()
    assert group.state and group.members and group.offsets
    for shuffled in itertools.islice(itertools.permutations(PIECES), 0, None, 9973):
        assert assembled(shuffled) == first


def test_uncollected_data_stays_unknown() -> None:
    nothing = assembled(())
    assert nothing.brokers is None
    assert nothing.topics is None
    assert nothing.groups is None


def test_empty_result_is_known() -> None:
    merged = assembled((Snapshot(topics=(), acls=(), authorizer=False),))
    assert (merged.topics, merged.acls, merged.authorizer) == ((), (), False)


def test_denials_are_deduplicated_in_order() -> None:
    refusals = [Refusal("B", "broker 2", "error", ""), Refusal("A", "broker 1", "error", "")]
    merged = assembled(tuple(Snapshot(refusals=(each,)) for each in (*refusals, *refusals)))
    assert merged.refusals == tuple(reversed(refusals))


class TestVisibility:
    TOPICS = (Topic("t"),)

    def test_without_an_authorizer_all_is_seen(self) -> None:
        snapshot = Snapshot(topics=(), groups=(), authorizer=False)
        assert with_incomplete_lists(snapshot) is snapshot

    def test_empty_list_is_conclusive_for_administrator(self) -> None:
        operations = ("ALTER", "DESCRIBE")
        snapshot = Snapshot(topics=(), groups=(), authorizer=True, authorized_operations=operations)
        assert with_incomplete_lists(snapshot) is snapshot

    def test_cluster_describe_permission_may_still_hide_topics(self) -> None:
        merged = with_incomplete_lists(
            Snapshot(topics=(), groups=(), authorizer=True, authorized_operations=("DESCRIBE",))
        )
        assert merged.topics is None
        assert merged.groups == ()
        assert [(r.call, r.needs) for r in merged.refusals] == [
            ("Metadata", "Describe on the topics")
        ]

    def test_missing_describe_permission_warns_of_incomplete_lists(self) -> None:
        merged = with_incomplete_lists(Snapshot(topics=self.TOPICS, groups=(), authorizer=True))
        assert merged.topics == self.TOPICS
        assert merged.groups is None
        assert {r.call for r in merged.refusals} == {"Metadata", "ListGroups"}
