"""The effects of losing a broker, host or rack of a running cluster, and the proposed fixes."""

from collections.abc import Iterator, Mapping, Sequence

import pytest
from hypothesis import given
from hypothesis import strategies as st

from kafkalint.advice.recommendations import Recommendation, remedies
from kafkalint.engine.rules import vocabulary
from kafkalint.model import Cluster, Partition
from kafkalint.model.facts import failure_formulas
from kafkalint.model.facts.availability.running_losses import AffectedTopic, Loss, losses, state
from kafkalint.model.facts.failure_formulas import FINE, OFFLINE, REFUSES
from kafkalint.readers.live import model
from kafkalint.readers.live import snapshot as seen
from kafkalint.readers.live.model.settings import logical_origin

RACKS = {1: "a", 2: "b", 3: "c", 4: "a", 5: "b", 6: "c"}
NONE: frozenset[int] = frozenset()

type Topics = Mapping[str, tuple[int, Sequence[tuple[int, ...]]]]
"""By topic name: its min.insync.replicas, and the replicas of each of its partitions."""


@pytest.fixture(autouse=True, scope="module")
def _load_vocabulary() -> None:
    vocabulary.load()


def cluster(
    topics: Topics,
    racks: Mapping[int, str] = RACKS,
    voters: int = 0,
    silent: tuple[int, ...] = (),
) -> Cluster:
    """Return a running cluster with these topics and all replicas in sync."""
    now = 1_700_000_060_000
    members = tuple(
        seen.QuorumMember(n, "", 9, 0, now - 60_000 * (n in silent), now)
        for n in range(1, voters + 1)
    )
    return model.cluster(
        seen.Snapshot(
            complete=True,
            cluster_id="x",
            brokers=tuple(
                seen.Broker(
                    number,
                    f"kafka-{number}",
                    9092,
                    rack,
                    False,
                    {
                        "node.id": seen.Config(str(number), "STATIC_BROKER_CONFIG"),
                        "process.roles": seen.Config(
                            "broker,controller" if number <= voters else "broker",
                            "STATIC_BROKER_CONFIG",
                        ),
                    },
                )
                for number, rack in racks.items()
            ),
            quorum=seen.Quorum(members[-1].id, 1, 9, members) if members else None,
            topics=tuple(
                seen.Topic(
                    name,
                    partitions=tuple(
                        seen.Partition(i, replicas[0], replicas, replicas)
                        for i, replicas in enumerate(placement)
                    ),
                    configs={"min.insync.replicas": seen.Config(str(m), "DYNAMIC_TOPIC_CONFIG")},
                )
                for name, (m, placement) in topics.items()
            ),
        )
    )


def loss_of(found: Cluster, kind: str, name: str) -> Loss:
    [loss] = [each for each in losses(found) if (each.kind, each.name) == (kind, name)]
    return loss


class TestAPartition:
    def part(self, *in_sync: int, leader: int = 1, eligible: tuple[int, ...] = ()) -> Partition:
        return Partition(0, leader, (1, 2, 3), in_sync, eligible)

    @pytest.mark.parametrize(
        ("in_sync", "lost", "ends"),
        [
            ((1, 2, 3), {3}, FINE),
            ((1, 2, 3), {2, 3}, REFUSES),
            ((1, 2, 3), {1, 2, 3}, OFFLINE),
            ((1, 2), {2}, REFUSES),
            ((1, 2), {3}, FINE),
            ((1,), {1}, OFFLINE),
        ],
    )
    def test_outcome_depends_on_in_sync_replicas(
        self, in_sync: tuple[int, ...], lost: set[int], ends: int
    ) -> None:
        assert state(self.part(*in_sync), 2, False, frozenset(lost)) == ends

    def test_an_eligible_replica_may_lead(self) -> None:
        assert state(self.part(1, eligible=(2,)), 2, False, frozenset({1})) == REFUSES

    def test_unclean_election_keeps_it_going(self) -> None:
        assert state(self.part(1), 1, True, frozenset({1})) == FINE

    def test_without_a_leader_it_is_offline_already(self) -> None:
        assert state(self.part(1, leader=-1), 1, False, NONE) == OFFLINE

    def test_more_than_there_are_cannot_be_required(self) -> None:
        assert state(Partition(0, 1, (1,), (1,)), 2, False, NONE) == FINE

    def test_unknown_min_isr(self) -> None:
        assert state(self.part(1, 2), None, False, frozenset({2})) is None
        assert state(self.part(1), None, False, frozenset({1})) == OFFLINE


TOPICS: Topics = {
    "one": (1, [(1,), (2,)]),
    "two": (2, [(1, 2)]),
    "safe": (2, [(1, 2, 3), (4, 5, 6)]),
    "crowded": (2, [(1, 4, 2)]),
}


class TestLosses:
    def test_a_broker(self) -> None:
        loss = loss_of(cluster(TOPICS), "broker", "1")

        assert (loss.partitions, loss.offline, loss.refusing) == (6, 1, 1)
        assert loss.worst == (AffectedTopic("one", 2, 1, 0), AffectedTopic("two", 1, 0, 1))

    def test_a_rack_takes_all_of_its_brokers(self) -> None:
        loss = loss_of(cluster(TOPICS), "rack", "a")

        assert loss.brokers == (1, 4)
        assert (loss.offline, loss.refusing) == (1, 2)

    def test_host_loss_equals_broker_loss_on_dedicated_hosts(self) -> None:
        found = cluster(TOPICS)

        assert loss_of(found, "host", "kafka-1").offline == loss_of(found, "broker", "1").offline

    def test_already_unhealthy_partitions_are_counted(self) -> None:
        ill = seen.Partition(0, -1, (1, 2), (2,))
        found = model.cluster(
            seen.Snapshot(
                brokers=(seen.Broker(1, "a"), seen.Broker(3, "b")),
                topics=(seen.Topic("ill", partitions=(ill,)),),
            )
        )
        assert loss_of(found, "broker", "3").offline == 1

    def test_existing_losses_are_excluded(self) -> None:
        part = seen.Partition(0, 1, (1, 2), (1,), offline=(2,))
        found = model.cluster(
            seen.Snapshot(
                brokers=(seen.Broker(1, "a"),), topics=(seen.Topic("t", partitions=(part,)),)
            )
        )
        assert [loss.name for loss in losses(found) if loss.kind == "broker"] == ["1"]

    def test_losing_voters_loses_the_quorum(self) -> None:
        assert loss_of(cluster(TOPICS, voters=3), "broker", "1").quorum.data is True
        assert loss_of(cluster(TOPICS, voters=1), "broker", "1").quorum.data is False
        assert loss_of(cluster(TOPICS, voters=3), "rack", "a").quorum.data is True

    def test_a_voter_that_is_missing_already_makes_the_next_one_fatal(self) -> None:
        found = cluster(TOPICS, voters=3, silent=(2,))

        assert loss_of(found, "broker", "1").quorum.data is False
        assert loss_of(found, "broker", "4").quorum.data is True

    def test_racks_are_left_out_where_one_is_not_known(self) -> None:
        found = cluster(TOPICS, {1: "a", 2: "b", 3: "c", 4: "a", 5: "b", 6: ""})

        assert {loss.kind for loss in losses(found)} == {"broker", "host"}

    def test_at_most_ten_topics_are_named(self) -> None:
        topics = {f"t{n}": (1, [(1,)]) for n in range(15)}

        assert len(loss_of(cluster(topics), "broker", "1").worst) == 10

    @pytest.mark.slow
    @given(
        st.lists(
            st.tuples(st.integers(1, 4), st.permutations([1, 2, 3, 4, 5, 6]), st.integers(1, 6)),
            max_size=6,
        )
    )
    def test_counts_match_per_partition_evaluation(
        self, drawn: list[tuple[int, list[int], int]]
    ) -> None:
        topics = {
            f"t{index}": (m, [tuple(order[:rf])]) for index, (m, order, rf) in enumerate(drawn)
        }
        found = cluster(topics)
        for loss in losses(found):
            ends = [
                state(part, m, False, frozenset(loss.brokers))
                for topic, (m, _) in zip(found.declared_topics, topics.values(), strict=True)
                for part in topic.placement.data
            ]
            assert (ends.count(OFFLINE), ends.count(REFUSES)) == (loss.offline, loss.refusing)


class TestRemedies:
    def only(self, found: Cluster) -> Recommendation:
        [remedy] = remedies(found)
        return remedy

    def test_tolerated_loss_needs_no_change(self) -> None:
        assert remedies(cluster({"safe": (2, [(1, 2, 3)])}, voters=3)) == ()

    def test_single_replica_proposes_three(self) -> None:
        remedy = self.only(cluster({"one": (1, [(1,), (2,)])}))

        assert (remedy.kind, remedy.moves, remedy.survives) == (
            "raise-replication",
            4,
            ("broker", "rack"),
        )
        assert str(remedy.text) == (
            "raise the replication factor of topic one to 3, with min.insync.replicas at 2"
        )

    def test_a_setting_is_cheaper_than_replicas(self) -> None:
        remedy = self.only(cluster({"strict": (3, [(1, 2, 3)])}, {1: "a", 2: "a", 3: "a"}))

        assert (remedy.kind, remedy.moves) == ("lower-min-isr", 0)

    def test_replicas_that_share_a_rack_are_spread(self) -> None:
        remedy = self.only(cluster({"crowded": (2, [(1, 4, 2)])}))

        assert (remedy.kind, remedy.survives) == ("spread", ("rack",))

    def test_two_racks_are_not_enough_for_three_replicas(self) -> None:
        remedy = self.only(cluster({"orders": (2, [(1, 2, 4)])}, {1: "a", 2: "b", 4: "a"}))

        assert remedy.kind == "add-rack"

    def test_four_replicas_survive_one_of_two_racks(self) -> None:
        racks = {1: "a", 2: "b", 4: "a", 5: "b"}
        remedy = self.only(cluster({"orders": (2, [(1, 2, 4)])}, racks))

        assert (remedy.kind, remedy.moves) == ("raise-replication", 1)

    def test_single_voter_proposes_two_more(self) -> None:
        found = remedies(cluster({"safe": (2, [(1, 2, 3)])}, voters=1))

        assert [str(each.text) for each in found] == [
            "add 2 controllers: three voters survive the loss of one"
        ]

    def test_too_few_brokers_proposes_more(self) -> None:
        remedy = self.only(cluster({"one": (1, [(1,)])}, {1: "a", 2: "a"}))

        assert (remedy.kind, str(remedy.text)) == (
            "add-brokers",
            "add one more broker for topic one",
        )

    def test_topics_that_need_the_same_are_one_change(self) -> None:
        remedy = self.only(cluster({"a": (1, [(1,)]), "b": (1, [(2,), (3,)])}))

        assert (remedy.topics, remedy.partitions) == (("a", "b"), 3)

    def test_changes_of_equal_cost_are_ordered_by_topic(self) -> None:
        topics = {"payments": (2, [(1, 4, 2)]), "orders": (2, [(1, 4, 2, 7)])}
        racks = {1: "a", 2: "b", 3: "c", 4: "a", 7: "a"}

        found = remedies(cluster(topics, racks))

        assert [(change.kind, change.moves, change.topics) for change in found] == [
            ("spread", 1, ("orders",)),
            ("spread", 1, ("payments",)),
        ]

    def test_files_alone_produce_no_proposals(self) -> None:
        bare = Cluster("x", logical_origin("x"), id="x")

        assert (losses(bare), remedies(bare)) == ((), ())

    @pytest.mark.slow
    @given(st.integers(1, 4), st.permutations([1, 2, 3, 4, 5, 6]), st.integers(1, 5))
    def test_proposed_change_has_its_predicted_effect(
        self, m: int, order: list[int], rf: int
    ) -> None:
        for remedy in remedies(cluster({"t": (m, [tuple(order[:rf])])})):
            for replicas, enforced in proposed_replication(remedy, rf, m):
                assert failure_formulas.writes_continue(replicas, enforced, 1)
                assert (
                    failure_formulas.writes_continue(
                        replicas,
                        enforced,
                        failure_formulas.predicted_spread(replicas, [2, 2, 2]).lost,
                    )
                    or "rack" not in remedy.survives
                )


def proposed_replication(remedy: Recommendation, rf: int, m: int) -> Iterator[tuple[int, int]]:
    """Yield the replication factor and effective min ISR that a recommendation proposes."""
    numbers = [
        int(word.strip(",")) for word in str(remedy.text).split() if word.strip(",").isdigit()
    ]
    if remedy.kind == "lower-min-isr":
        yield rf, numbers[-1]
    elif remedy.kind == "raise-replication":
        yield numbers[0], numbers[1]
    elif remedy.kind == "spread":
        yield rf, min(m, rf)
