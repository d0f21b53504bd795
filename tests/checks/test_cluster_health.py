"""Health checks of a running cluster: partitions, quorum voters, consumer lag and balance."""

import pytest

from kafkalint.checks import health
from kafkalint.checks.encryption import probes
from kafkalint.checks.health import partition_health, voter_state
from kafkalint.checks.topics import shared_racks
from kafkalint.core.phrases import verbatim
from kafkalint.core.values import Origin, Value, absent, known, unknown
from kafkalint.engine.rules import vocabulary
from kafkalint.model import Cluster, ConsumerGroup, Member, Node, Partition, Topic
from kafkalint.model.facts.availability import failure_outcomes
from kafkalint.model.facts.health import partition_state, running_cluster
from kafkalint.model.facts.storage.amounts import format_bytes

vocabulary.load()

HERE = Origin("", None, "x")


def cluster(*placement: Partition, min_isr: int = 2, down: tuple[int, ...] = ()) -> Cluster:
    """Return a cluster with brokers 1 to 4 in racks a, b, c and a, and the topic "orders"."""
    nodes = tuple(
        Node(
            f"broker {number}",
            HERE,
            settings={
                "node.id": Value(str(number)),
                "process.roles": Value("broker"),
                "broker.rack": Value(rack),
            },
            is_up=known(number not in down, HERE),
        )
        for number, rack in {1: "a", 2: "b", 3: "c", 4: "a"}.items()
    )
    topic = Topic(
        "orders",
        HERE,
        partitions=known(len(placement)),
        replicas=known(3),
        settings={"min.insync.replicas": Value(str(min_isr))},
        placement=known(placement, HERE),
    )
    return Cluster("x", HERE, id="x", platform="live", nodes=nodes, declared_topics=(topic,))


def orders(*placement: Partition, min_isr: int = 2, down: tuple[int, ...] = ()) -> Topic:
    [topic] = cluster(*placement, min_isr=min_isr, down=down).declared_topics
    return topic


HEALTHY = Partition(0, 1, (1, 2, 3), (1, 2, 3))
LAGGING = Partition(1, 1, (1, 2, 3), (1, 2))
BELOW_MIN_ISR = Partition(2, 1, (1, 2, 3), (1,))
OFFLINE = Partition(3, -1, (1, 2, 3), (3,))


def topics_by_problem(
    *placement: Partition, min_isr: Value[str] | None = None, down: tuple[int, ...] = ()
) -> dict[str, Value[tuple[str, ...]]]:
    """Return the names of the affected topics for each partition problem, such as offline."""
    found = cluster(*placement, down=down)
    if min_isr is not None:
        found.declared_topics[0].settings["min.insync.replicas"] = min_isr
    return {
        problem.name: partition_state.topics_affected(problem)
        for problem in partition_state.partition_problems(found)
    }


def problem_names(*placement: Partition, down: tuple[int, ...] = ()) -> list[str]:
    """Return the names of the problems that these partitions have, most severe first."""
    return [
        name for name, topics in topics_by_problem(*placement, down=down).items() if topics.data
    ]


class TestPartitions:
    def test_partition_problems_are_distinguished(self) -> None:
        topic = orders(HEALTHY, LAGGING, BELOW_MIN_ISR, OFFLINE)

        assert partition_state.offline_partitions(topic).data == (3,)
        assert partition_state.refusing_partitions(topic).data == (2,)
        assert problem_names(HEALTHY, LAGGING, BELOW_MIN_ISR, OFFLINE) == [
            "offline",
            "refusing",
            "lagging",
        ]

    def test_problems_are_summed_up_with_their_topics(self) -> None:
        offline, _, lagging = partition_state.partition_problems(cluster(HEALTHY, LAGGING, OFFLINE))

        for state, code in ((offline, "offline"), (lagging, "under-replicated")):
            (problem,) = partition_health(state).problems
            assert problem.code == code
            assert problem.values == {"count": 1, "topics": ("orders (1/3)",)}
        assert health.missing_brokers(lagging) == ("broker 3",)

    def test_replicas_on_a_stopped_broker_are_not_reported_as_lagging(self) -> None:
        assert problem_names(LAGGING, down=(3,)) == []
        assert problem_names(BELOW_MIN_ISR, down=(2, 3)) == ["refusing"]

    def test_offline_disk_explains_missing_replicas(self) -> None:
        assert problem_names(LAGGING._replace(offline=(3,))) == []

    def test_replicas_being_added_are_not_expected_in_sync(self) -> None:
        assert problem_names(LAGGING._replace(reassigning=True, adding=(3,))) == []

    def test_lagging_replicas_are_reported_regardless_of_min_isr(self) -> None:
        hidden: Value[str] = unknown(verbatim("may not be read"), HERE)

        assert topics_by_problem(LAGGING, OFFLINE, min_isr=hidden)["lagging"].data == ("orders",)
        assert topics_by_problem(BELOW_MIN_ISR, min_isr=hidden, down=(2, 3))["refusing"].is_unknown
        assert topics_by_problem(HEALTHY, min_isr=hidden)["refusing"].data == ()

    def test_transient_partition_problem_is_ignored(self) -> None:
        assert problem_names(OFFLINE._replace(settled=False)) == []

    def test_a_replica_that_no_controller_removes_stops_writes(self) -> None:
        """Two replicas meet min ISR, but the leader waits for a dead one that stays in the ISR."""
        assert problem_names(LAGGING._replace(is_stuck=True), down=(3,)) == ["refusing"]

    def test_more_than_there_are_replicas_cannot_be_required(self) -> None:
        single_replica = Partition(0, 1, (1,), (1,))

        assert partition_state.refusing_partitions(orders(single_replica)).data == ()


class TestRacks:
    def test_replicas_share_a_rack_despite_an_unused_rack(self) -> None:
        topic = orders(HEALTHY, Partition(1, 1, (1, 4, 2), (1, 4, 2)))

        assert partition_state.partitions_sharing_racks(topic).data == (1,)
        assert shared_racks(topic).problems[0].values == {
            "partition": 1,
            "rack": "a",
            "shared": 2,
            "replicas": 3,
            "count": 1,
        }

    def test_replicas_being_removed_are_ignored(self) -> None:
        part = Partition(0, 1, (1, 4, 2, 3), (1, 2, 3), removing=(4,))

        assert partition_state.partitions_sharing_racks(orders(part)).data == ()

    def test_rack_loss_depends_on_replica_placement(self) -> None:
        spread, crowded = orders(HEALTHY), orders(Partition(0, 1, (1, 4, 2), (1, 4, 2)))

        assert failure_outcomes.writes_survive_zone_loss(spread).data is True
        assert failure_outcomes.writes_survive_zone_loss(crowded).data is False
        assert failure_outcomes.reads_survive_zone_loss(crowded).data is True
        [cause] = [
            str(outcome.cause)
            for outcome in failure_outcomes.outcomes(crowded.cluster)
            if (outcome.failure, str(outcome.subject)) == ("any zone", "topic orders")
        ]
        assert "replication factor 3 over 3 zones loses 2 of 3 replicas" in cause

    def test_one_replica_cannot_be_spread(self) -> None:
        assert (
            partition_state.partitions_sharing_racks(orders(Partition(0, 1, (1,), (1,)))).data == ()
        )


def member(
    silent: Value[float] | float,
    behind: float = 0.0,
    lag: Value[int] | None = None,
    leads: bool = False,
) -> Member:
    return Member(
        "102",
        HERE,
        id=102,
        is_leader=leads,
        silent=silent if isinstance(silent, Value) else known(silent, HERE),
        behind=known(behind, HERE),
        lag=known(0, HERE) if lag is None else lag,
    )


class TestVoters:
    @pytest.mark.parametrize(
        ("voter", "codes"),
        [
            (member(0.5), []),
            (member(10.0), []),
            (member(43.0), ["disconnected"]),
            (member(0.5, behind=31.0), ["lagging"]),
            (member(absent(HERE)), ["never-connected"]),
            (member(99.0, leads=True), []),
        ],
    )
    def test_detects_lagging_voters(self, voter: Member, codes: list[str]) -> None:
        assert voter_state(voter).codes == codes

    def test_voter_lag_uses_offsets_without_timestamps(self) -> None:
        older = unknown(verbatim("this version of Kafka does not tell"), HERE)

        assert running_cluster.is_lagging(member(older, lag=known(0, HERE))).data is False
        assert running_cluster.is_lagging(member(older, lag=known(3, HERE))).is_unknown
        assert voter_state(member(older, lag=known(20_000, HERE))).codes == ["lagging"]
        assert voter_state(member(older, lag=absent(HERE))).codes == ["never-connected"]


class TestGroups:
    @pytest.mark.parametrize(
        ("lag", "written", "expected"),
        [
            (0, 0, False),
            (99, 99, False),
            (100, 100, True),
            (400, 1000, False),
            (10_000, 1_000_000, True),
            (10_000, 100_000_000, False),
            (10_000_000, 10**12, True),
            (9_999, None, False),
            (10_000, None, True),
        ],
    )
    def test_lag_threshold_depends_on_the_topic(
        self, lag: int, written: int | None, expected: bool
    ) -> None:
        group = ConsumerGroup(
            "g",
            HERE,
            lag={"orders": known(lag, HERE)},
            written={} if written is None else {"orders": known(written, HERE)},
        )
        assert health.is_far_behind(group).data is expected

    def test_group_with_growing_lag_is_behind(self) -> None:
        group = ConsumerGroup("g", HERE, lag={"orders": known(5, HERE)}, growing=known(True, HERE))
        assert health.is_far_behind(group).data is True

    def test_lag_on_one_topic_marks_the_group_as_behind(self) -> None:
        lags = {
            "a": known(0, HERE),
            "b": known(20_000, HERE),
            "c": unknown(verbatim("no end"), HERE),
        }
        group = ConsumerGroup("g", HERE, lag=lags)

        assert health.is_far_behind(group).data is True
        assert running_cluster.total_lag(group).data == 20_000
        assert health.worst_topic(group) == "b"

    def test_a_group_that_reads_nothing_is_not_behind(self) -> None:
        assert health.is_far_behind(ConsumerGroup("g", HERE)).data is False


class TestBrokerBalance:
    def test_counts_lost_preferred_leaderships(self) -> None:
        strayed = Partition(0, 2, (1, 2, 3), (1, 2, 3))
        missing = Partition(1, 2, (1, 2, 3), (2, 3))
        found = cluster(strayed, missing, HEALTHY)

        assert running_cluster.preferred_leaders(found.nodes[0]).data == 3
        assert running_cluster.leaders_elsewhere(found.nodes[0]).data == 1

    def test_balanced_broker_has_half_to_twice_the_mean_replica_count(self) -> None:
        parts = [Partition(n, 1, (1, 2), (1, 2)) for n in range(40)]
        found = cluster(*parts)

        assert health.mean_replicas(found).data == 20
        assert [health.has_fair_share(node).data for node in found.nodes] == [
            True,
            True,
            False,
            False,
        ]

    @pytest.mark.parametrize(
        ("size", "text"),
        [(0, "0 bytes"), (1023, "1023 bytes"), (1536, "1.5 KiB"), (5 * 1024**4, "5.0 TiB")],
    )
    def test_sizes_are_human_readable(self, size: int, text: str) -> None:
        assert format_bytes(size) == text


@pytest.mark.parametrize(
    ("name", "expected"),
    [
        ("TLS_AES_256_GCM_SHA384", False),
        ("ECDHE-RSA-AES128-GCM-SHA256", False),
        ("AES256-SHA", False),
        ("NULL-SHA256", True),
        ("DES-CBC3-SHA", True),
        ("ADH-AES128-SHA", True),
        ("EXP-RC4-MD5", True),
        ("TLS_RSA_WITH_NULL_SHA", True),
        ("TLS_DH_anon_WITH_AES_128_CBC_SHA", True),
    ],
)
def test_a_weak_cipher_is_known_by_either_name(name: str, expected: bool) -> None:
    assert probes.is_weak_cipher(name) is expected
