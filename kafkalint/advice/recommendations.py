"""The cheapest changes that let a running cluster survive the loss of a broker or a rack.

Changing a setting is cheaper than moving replicas, and moving is cheaper than adding. A change is
proposed only if the topic survives the loss afterwards by the formulas of `failure_formulas`.
min.insync.replicas is never lowered to 1, so that two replicas acknowledge each write.
"""

from collections.abc import Iterator
from typing import Literal, NamedTuple, get_args

from kafkalint.core.phrases import Reason, phrase
from kafkalint.model import Cluster, Topic
from kafkalint.model.facts import fact
from kafkalint.model.facts import failure_formulas as failure
from kafkalint.model.facts.availability.failure_outcomes import votes_by_host
from kafkalint.model.facts.health.partition_state import is_impaired, worst_rack
from kafkalint.model.facts.nodes import broker_id, brokers, controllers
from kafkalint.model.facts.quorum import quorum
from kafkalint.model.facts.racks import zone_sizes
from kafkalint.model.facts.topics import min_isr

DURABLE_REPLICAS = 3  # replicas with which a topic survives one loss and stays durable

RecommendationKind = Literal[
    "heal",
    "lower-min-isr",
    "spread",
    "raise-replication",
    "add-voters",
    "add-brokers",
    "add-rack",
]
"""The kinds of fixes, cheapest first."""
_KINDS = get_args(RecommendationKind)

type Loss = Literal["broker", "host", "rack"]


class Recommendation(NamedTuple):
    """A change, and the losses that the cluster survives after it.

    `moves` is the number of replicas that have to be copied.
    """

    kind: RecommendationKind
    text: Reason
    survives: tuple[Loss, ...]
    topics: tuple[str, ...] = ()
    partitions: int = 0
    moves: int = 0


class _Plan(NamedTuple):
    """A change for one topic, with the target number of replicas, racks or brokers."""

    kind: RecommendationKind
    target: int = 0
    in_sync: int = 0
    survives: tuple[Loss, ...] = ("broker",)


@fact
def remedies(cluster: Cluster) -> tuple[Recommendation, ...]:
    """Return the proposed changes, the cheapest first; empty if none is needed or possible."""
    if cluster.running is None or not brokers(cluster):
        return ()
    groups: dict[_Plan, list[tuple[Topic, int]]] = {}
    for topic in cluster.declared_topics:
        if proposal := _proposal(topic):
            groups.setdefault(proposal.plan, []).append((topic, proposal.moves))
    changes = [*_for_quorum(cluster)]
    for plan, members in groups.items():
        names = tuple(topic.name for topic, _ in members)
        text = _describe(plan, names)
        partitions = sum(topic.partitions.or_else(0) for topic, _ in members)
        moves = sum(moves for _, moves in members)
        changes.append(Recommendation(plan.kind, text, plan.survives, names, partitions, moves))
    return tuple(sorted(changes, key=_cheapest_first))


def _describe(plan: _Plan, topic_names: tuple[str, ...]) -> Reason:
    if len(topic_names) > 1:
        topics = phrase("count.topics", count=len(topic_names))
    else:
        topics = phrase("subject.topic", name=topic_names[0])
    if plan.target == 1:
        added_brokers = phrase("table.one-more-broker")
    else:
        added_brokers = phrase("table.more-brokers", count=plan.target)
    return phrase(
        f"remedy.{plan.kind}",
        topics=topics,
        brokers=added_brokers,
        target=plan.target,
        in_sync=plan.in_sync,
    )


def _cheapest_first(change: Recommendation) -> tuple[int, int, tuple[str, ...]]:
    return _KINDS.index(change.kind), change.moves, change.topics


class _Proposal(NamedTuple):
    """The plan for a topic, with the number of replicas to copy."""

    plan: _Plan
    moves: int = 0


class _Exposure(NamedTuple):
    """The replicas of a topic, and the losses that stop its writes.

    Attributes:
        replica_counts: The number of replicas of each partition.
        rack_sizes: The number of brokers in each rack.
        most_in_one_rack: The highest number of replicas that a partition has in one rack.
    """

    min_isr: int
    replica_counts: list[int]
    broker_count: int
    rack_sizes: list[int]
    most_in_one_rack: int
    fatal_losses: tuple[Loss, ...]

    @property
    def replicas(self) -> int:
        return min(self.replica_counts)

    @property
    def enforced_min_isr(self) -> int:
        return min(self.min_isr, self.replicas)

    @property
    def fails_with_rack(self) -> bool:
        return "rack" in self.fatal_losses

    def is_fixed_by(self, replicas: int, in_sync: int) -> bool:
        """Return whether these counts survive the losses, given rack-aware placement."""
        lost = 1
        if self.fails_with_rack:
            lost = max(failure.predicted_spread(replicas, self.rack_sizes).lost, 1)
        return in_sync >= 2 and failure.writes_continue(replicas, in_sync, lost)


def _proposal(topic: Topic) -> _Proposal | None:
    """Return the cheapest change that works, or None if none is needed or possible."""
    in_sync = min_isr(topic).or_else(None)
    replica_counts = [len(partition.present) for partition in topic.placement.or_else(())]
    if in_sync is None or not replica_counts:
        return None
    if is_impaired(topic):
        return _Proposal(_Plan("heal"))

    exposure = _exposure(topic, in_sync, replica_counts)
    if not exposure.fatal_losses:
        return None
    return (
        _lower_min_isr(exposure)
        or _spread_replicas(exposure)
        or _raise_replication(exposure)
        or _add_capacity(exposure)
    )


def _exposure(topic: Topic, in_sync: int, replica_counts: list[int]) -> _Exposure:
    rack_sizes = list(zone_sizes(topic.cluster).or_else({}).values())
    spreads = worst_rack(topic).or_else(()) if len(rack_sizes) > 1 else ()
    replicas = min(replica_counts)
    fatal_losses: list[Loss] = []
    if replicas < 2 or not failure.writes_continue(replicas, in_sync, 1):
        fatal_losses.append("broker")
    if not failure.writes_survive_zone(spreads, in_sync):
        fatal_losses.append("rack")
    return _Exposure(
        min_isr=in_sync,
        replica_counts=replica_counts,
        broker_count=len(brokers(topic.cluster)),
        rack_sizes=rack_sizes,
        most_in_one_rack=max((spread.lost for spread in spreads), default=0),
        fatal_losses=tuple(fatal_losses),
    )


def _lower_min_isr(exposure: _Exposure) -> _Proposal | None:
    replicas = exposure.replicas
    for in_sync in range(exposure.enforced_min_isr - 1, 1, -1):
        if not exposure.is_fixed_by(replicas, in_sync):
            continue
        # No replica moves, so the present placement must survive too.
        survives_rack = failure.writes_continue(replicas, in_sync, exposure.most_in_one_rack)
        if survives_rack or not exposure.fails_with_rack:
            return _Proposal(_Plan("lower-min-isr", replicas, in_sync, exposure.fatal_losses))
    return None


def _spread_replicas(exposure: _Exposure) -> _Proposal | None:
    replicas = exposure.replicas
    in_sync = exposure.enforced_min_isr
    if not exposure.fails_with_rack or not exposure.is_fixed_by(replicas, in_sync):
        return None
    plan = _Plan("spread", replicas, in_sync, exposure.fatal_losses)
    return _Proposal(plan, moves=len(exposure.replica_counts))  # at least one for each partition


def _raise_replication(exposure: _Exposure) -> _Proposal | None:
    fewest = max(exposure.replicas + 1, DURABLE_REPLICAS)
    for replicas in range(fewest, exposure.broker_count + 1):
        in_sync = min(max(exposure.min_isr, 2), replicas)
        if exposure.is_fixed_by(replicas, in_sync):
            plan = _Plan("raise-replication", replicas, in_sync, exposure.fatal_losses)
            return _Proposal(plan, moves=sum(replicas - count for count in exposure.replica_counts))
    return None


def _add_capacity(exposure: _Exposure) -> _Proposal | None:
    in_sync = exposure.enforced_min_isr
    if exposure.fails_with_rack and len(exposure.rack_sizes) < 3:
        return _Proposal(_Plan("add-rack", 3, in_sync, exposure.fatal_losses))
    missing_brokers = DURABLE_REPLICAS - exposure.broker_count
    if missing_brokers > 0:
        return _Proposal(_Plan("add-brokers", missing_brokers, in_sync, exposure.fatal_losses))
    return None


def _for_quorum(cluster: Cluster) -> Iterator[Recommendation]:
    votes = quorum(cluster)
    if votes is None or not votes.size.is_known:
        return
    if not failure.quorum_continues(votes.size.data, 1):
        ids = {broker_id(node) for node in brokers(cluster)}
        is_combined = any(broker_id(node) in ids for node in controllers(cluster))
        text = phrase("table.add-voters", count=3 - votes.size.data)
        yield Recommendation("add-voters", text, ("broker" if is_combined else "host",))
    elif not failure.quorum_survives_domain_loss([*votes_by_host(votes).or_else({}).values()]):
        text = phrase("table.separate-voters")
        yield Recommendation("add-voters", text, ("host",))
