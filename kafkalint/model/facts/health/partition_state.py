"""Partitions of a running cluster: leaders, in-sync replicas, racks and their problems.

Partitions that changed between two checks are left out, since a restart causes such changes.
Replicas that a reassignment is still copying count neither as missing nor as present.
"""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import field

from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.values import Origin, Value, all_origins, known, unknown
from kafkalint.model import Cluster, Entity, Partition, Topic
from kafkalint.model.facts import fact, once, once_per_key, subject
from kafkalint.model.facts.failure_formulas import FINE, ZoneSpread, state
from kafkalint.model.facts.nodes import broker_id, brokers
from kafkalint.model.facts.racks import rack
from kafkalint.model.facts.topics import min_isr


@fact
def is_placed(topic: Topic) -> bool:
    """Return whether the placement of its replicas is known from a running cluster."""
    return topic.placement.is_known


@fact
def offline_partitions(topic: Topic) -> Value[tuple[int, ...]]:
    """Return the partitions without a leader, which can be neither read nor written."""
    return _ids(topic, lambda partition: partition.leader == -1)


@fact
def refusing_partitions(topic: Topic) -> Value[tuple[int, ...]]:
    """Return the partitions with a leader but too few in-sync replicas for acks=all."""
    least = min_isr(topic)
    if not least.is_known and doubtful_partitions(topic).map(bool).or_else(True):
        return unknown(least.reason, *least.origins)
    return _ids(topic, lambda partition: is_refusing(partition, least.data))


def is_refusing(partition: Partition, least: int) -> bool:
    """Return whether it has a leader but rejects acks=all; min.insync.replicas is capped (3.7).

    `least` is the topic's min.insync.replicas.
    """
    now = state(len({*partition.replicas}), least, len(partition.in_sync))
    return partition.leader != -1 and (partition.is_stuck or now != FINE)


@fact
def lagging_partitions(topic: Topic) -> Value[tuple[int, ...]]:
    """Return the partitions with a lagging replica whose broker and disk are healthy."""
    down = brokers_down(topic.cluster)

    def lags(partition: Partition) -> bool:
        exempt = {*partition.in_sync, *partition.adding, *partition.offline} | down
        return any(number not in exempt for number in partition.replicas)

    return _ids(topic, lags)


def _ids(topic: Topic, concerned: Callable[[Partition], bool]) -> Value[tuple[int, ...]]:
    return doubtful_partitions(topic).map(
        lambda parts: tuple(part.id for part in parts if concerned(part))
    )


@fact
def doubtful_partitions(topic: Topic) -> Value[tuple[Partition, ...]]:
    """Return the partitions that persistently lack a leader or have a replica out of sync."""
    return topic.placement.map(
        lambda parts: tuple(
            part
            for part in parts
            if part.settled and (part.leader == -1 or not set(part.replicas).issubset(part.in_sync))
        )
    )


@once
def brokers_down(cluster: Cluster) -> frozenset[int]:
    """Return the IDs of brokers that are known to be down."""
    down = (node for node in brokers(cluster) if node.is_up.is_false)
    return frozenset(broker_id(node) for node in down)


def stale_metadata_reason(cluster: Cluster) -> Reason:
    """Return why more partitions may have a problem than the metadata shows, or NO_REASON."""
    is_stale = cluster.running is not None and cluster.running.is_metadata_stale
    return phrase("unknown.stale-metadata") if is_stale else NO_REASON


@fact
def partitions_sharing_racks(topic: Topic) -> Value[tuple[int, ...]]:
    """Return the partitions whose replicas share racks although other racks have none."""
    by_broker = racks(topic.cluster)
    if not by_broker.is_known or not topic.placement.is_known:
        unclear = by_broker if not by_broker.is_known else topic.placement
        return unknown(unclear.reason, *unclear.origins)
    spreads = zip(topic.placement.data, _spreads(topic), strict=True)
    count = len(rack_names(topic.cluster) - {None})
    sharing = [
        part.id for part, spread in spreads if spread and spread.zones < min(spread.replicas, count)
    ]
    names = by_broker.data
    if not sharing and None in rack_names(topic.cluster) and _is_unclear(topic, names):
        return unknown(phrase("placement.rack-of-down-broker"), topic.anchor)
    return known(tuple(sharing), *topic.placement.origins)


def _is_unclear(topic: Topic, names: dict[int, str | None]) -> bool:
    parts = topic.placement.data
    return any(names.get(number) is None for part in parts for number in part.replicas)


@once
def _spreads(topic: Topic) -> list[ZoneSpread | None]:
    """Return the spread of each partition over the racks; None if a rack is unknown."""
    names = racks(topic.cluster).data
    kept = (part.present for part in topic.placement.data)
    return [_spread(topic.cluster, tuple(map(names.get, replicas))) for replicas in kept]


@once_per_key
def _spread(cluster: Cluster, used: tuple[str | None, ...]) -> ZoneSpread | None:
    return None if None in used else ZoneSpread.of(used)


@once
def rack_names(cluster: Cluster) -> set[str | None]:
    """Return the distinct values of `racks`, which must be known."""
    return {*racks(cluster).data.values()}


@fact
def worst_rack(topic: Topic) -> Value[tuple[ZoneSpread, ...]]:
    """Return the distinct spreads of the topic's partitions over racks; unknown if a rack is."""
    by_broker = racks(topic.cluster)
    placement = topic.placement
    for value in (by_broker, placement):
        if not value.is_known:
            return unknown(value.reason, *value.origins)
    spreads = dict.fromkeys(_spreads(topic))
    if None in spreads:
        return unknown(phrase("placement.rack-of-down-broker"), topic.anchor)
    return known(tuple(filter(None, spreads)), *placement.origins)


@fact
def racks(cluster: Cluster) -> Value[dict[int, str | None]]:
    """Return the rack by broker, None if it is not known.

    The result is unknown if broker.rack is not set on all.
    """
    by_broker: dict[int, str | None] = {}
    for node in brokers(cluster):
        value = rack(node)
        if value.is_absent:
            return unknown(phrase("unknown.rack", node=node.name), *value.origins)
        by_broker[broker_id(node)] = value.data if value.is_known else None
    return known(by_broker, cluster.anchor)


_PROBLEMS = {
    "offline": offline_partitions,
    "refusing": refusing_partitions,
    "lagging": lagging_partitions,
}


class PartitionProblem(Entity):
    """Something that is wrong with partitions: `name` is "offline", "refusing" or "lagging"."""

    cluster: Cluster = field(kw_only=True)

    @property
    def title(self) -> str:
        """The name of the problem in messages."""
        return f"{self.name} partitions"


@subject("partition-problem")
def partition_problems(cluster: Cluster) -> Iterable[PartitionProblem]:
    """Return one subject per kind of partition problem, worst first, even if it does not occur."""
    here = Origin("", None, "partitions")
    return [PartitionProblem(name, here, cluster=cluster) for name in _PROBLEMS]


@fact
def topics_affected(partition_problem: PartitionProblem) -> Value[tuple[str, ...]]:
    """Return the topics that have this problem; unknown if not all could be checked."""
    cluster = partition_problem.cluster
    topics = [topic for topic, _ in affected_partitions(partition_problem)]
    if topics:
        return known(tuple(topic.name for topic in topics), *(topic.anchor for topic in topics))
    answers = [_PROBLEMS[partition_problem.name](topic) for topic in cluster.declared_topics]
    doubtful = [answer for answer in answers if answer.is_unknown]
    if doubtful:
        return unknown(doubtful[0].reason, *all_origins(doubtful))
    if reason := cluster.gaps.unknown_topics_reason or stale_metadata_reason(cluster):
        return unknown(reason, partition_problem.anchor)
    return known((), partition_problem.anchor)


def is_impaired(topic: Topic) -> bool:
    """Return whether any of its partitions is known to have a problem."""
    return any(find(topic).or_else(()) for find in _PROBLEMS.values())


def affected_partitions(problem: PartitionProblem) -> Iterator[tuple[Topic, tuple[Partition, ...]]]:
    """Yield the topics with this problem and the partitions that have it, and no worse one."""
    worse = [*_PROBLEMS][: [*_PROBLEMS].index(problem.name)]
    for topic in problem.cluster.declared_topics:
        ids = set(_PROBLEMS[problem.name](topic).or_else(()))
        for name in worse:
            ids.difference_update(_PROBLEMS[name](topic).or_else(()))
        if ids:
            yield topic, tuple(part for part in topic.placement.data if part.id in ids)
