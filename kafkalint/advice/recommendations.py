"""The cheapest changes that let a running cluster survive the loss of a broker or a rack.

Changing a setting is cheaper than moving replicas, and moving is cheaper than adding. A change is
proposed only if the topic survives the loss afterwards by the formulas of `failure_formulas`.
min.insync.replicas is never lowered to 1, so that two replicas acknowledge each write.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple

from kafkalint.core.phrases import Reason, phrase
from kafkalint.model import Cluster, Topic
from kafkalint.model.facts import fact
from kafkalint.model.facts.availability import failure_formulas as failure
from kafkalint.model.facts.availability.failure_outcomes import votes_by_host
from kafkalint.model.facts.availability.racks import zone_sizes
from kafkalint.model.facts.health.partition_state import broker_id, is_impaired, worst_rack
from kafkalint.model.facts.nodes import brokers, controllers
from kafkalint.model.facts.quorum import quorum
from kafkalint.model.facts.topics import min_isr

DURABLE_REPLICAS = 3  # replicas with which a topic survives one loss and stays durable

_KINDS = (
    "heal",
    "lower-min-isr",
    "spread",
    "raise-replication",
    "add-voters",
    "add-brokers",
    "add-rack",
)
"""The kinds of fixes, cheapest first."""


class Recommendation(NamedTuple):
    """A change, and the losses that the cluster survives after it.

    `survives` are kinds of losses: "broker", "host", "rack". `moves` is how many replicas have to
    be copied.
    """

    kind: str
    text: Reason
    survives: tuple[str, ...]
    topics: tuple[str, ...] = ()
    partitions: int = 0
    moves: int = 0


class _Plan(NamedTuple):
    """A change for one topic, with the target number of replicas, racks or brokers."""

    kind: str
    target: int = 0
    in_sync: int = 0
    survives: tuple[str, ...] = ("broker",)


@fact
def remedies(cluster: Cluster) -> tuple[Recommendation, ...]:
    """Return the proposed changes, the cheapest first; empty if none is needed or possible."""
    if cluster.running is None or not brokers(cluster):
        return ()
    groups: dict[_Plan, list[tuple[Topic, int]]] = {}
    for topic in cluster.declared_topics:
        for plan, moves in _plan(topic):
            groups.setdefault(plan, []).append((topic, moves))
    changes = [*_for_quorum(cluster)]
    for plan, members in groups.items():
        names = tuple(topic.name for topic, _ in members)
        text = phrase(
            f"remedy.{plan.kind}",
            topics=phrase("count.topics", count=len(names))
            if len(names) > 1
            else phrase("subject.topic", name=names[0]),
            brokers=phrase("table.one-more-broker")
            if plan.target == 1
            else phrase("table.more-brokers", count=plan.target),
            target=plan.target,
            in_sync=plan.in_sync,
        )
        partitions = sum(topic.partitions.or_else(0) for topic, _ in members)
        moves = sum(moves for _, moves in members)
        changes.append(Recommendation(plan.kind, text, plan.survives, names, partitions, moves))
    return tuple(sorted(changes, key=_cheapest_first))


def _cheapest_first(change: Recommendation) -> tuple[int, int, tuple[str, ...]]:
    return _KINDS.index(change.kind), change.moves, change.topics


def _plan(topic: Topic) -> Iterator[tuple[_Plan, int]]:
    """Yield the cheapest change that works, with the replicas to copy.

    Empty if nothing has to change.
    """
    least: int | None = min_isr(topic).or_else(None)
    counts = [len(part.present) for part in topic.placement.or_else(())]
    if least is None or not counts:
        return
    if is_impaired(topic):
        yield _Plan("heal"), 0
        return
    sizes = [*zone_sizes(topic.cluster).or_else({}).values()]
    held = worst_rack(topic).or_else(()) if len(sizes) > 1 else ()
    rf = min(counts)
    there = len(brokers(topic.cluster))
    fails_broker = rf < 2 or not failure.writes_continue(rf, least, 1)
    fails_rack = not failure.writes_survive_zone(held, least)
    survives = ("broker",) * fails_broker + ("rack",) * fails_rack
    worst = max((spread.lost for spread in held), default=0)
    m = min(least, rf)

    def works(replicas: int, enforced: int) -> bool:
        lost = max(failure.predicted_spread(replicas, sizes).lost, 1) if fails_rack else 1
        return enforced >= 2 and failure.writes_continue(replicas, enforced, lost)

    if not survives:
        return
    for lower in range(m - 1, 1, -1):
        if works(rf, lower) and (not fails_rack or failure.writes_continue(rf, lower, worst)):
            yield _Plan("lower-min-isr", rf, lower, survives), 0
            return
    if fails_rack and works(rf, m):
        yield _Plan("spread", rf, m, survives), len(counts)  # one replica each, at least
        return
    for more in range(max(rf + 1, DURABLE_REPLICAS), there + 1):
        enforced = min(max(least, 2), more)
        if works(more, enforced):
            moves = sum(more - count for count in counts)
            yield _Plan("raise-replication", more, enforced, survives), moves
            return
    if fails_rack and len(sizes) < 3:
        yield _Plan("add-rack", 3, m, survives), 0
    elif there < DURABLE_REPLICAS:
        yield _Plan("add-brokers", DURABLE_REPLICAS - there, m, survives), 0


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
