"""The current state of a running cluster: quorum, features, brokers and consumer groups."""

from collections import Counter
from collections.abc import Callable, Iterable
from dataclasses import dataclass
from itertools import chain
from typing import NamedTuple

from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.values import Value, absent, derive, known, unknown
from kafkalint.model import Cluster, ConsumerGroup, Directory, Member, Node, Partition, Running
from kafkalint.model.facts import fact, once, subject
from kafkalint.model.facts.authorization import ANONYMOUS
from kafkalint.model.facts.failure_formulas import quorum_continues
from kafkalint.model.facts.health.migration import answering_voters, former_leader_doubt
from kafkalint.model.facts.health.partition_state import (
    brokers_down,
    is_refusing,
    stale_metadata_reason,
)
from kafkalint.model.facts.nodes import broker_id, brokers
from kafkalint.model.facts.storage.retention import cleanup_policy, retention_bytes, retention_ms
from kafkalint.model.facts.topics import min_isr, topics_by_name
from kafkalint.model.kinds import BrokerStatus
from kafkalint.model.running import Metrics

SILENT_SECONDS = 10  # five times controller.quorum.fetch.timeout.ms
# Our choices, as Kafka defines no lag limit for voters. The time equals the default limit for
# partition replicas (replica.lag.time.max.ms); the count allows for a burst of metadata changes.
BEHIND_SECONDS = 30
BEHIND_RECORDS = 10_000
FETCH_TIMEOUT_SECONDS = 2  # the default of controller.quorum.fetch.timeout.ms
_DANGEROUS = ("all", "alter", "alter_configs", "cluster_action", "create", "delete")
"""Operations that change the cluster (kafka.server.KafkaApis, ControllerApis)."""

SMALL_LAG, LARGE_LAG, EXTREME_LAG = 100, 10_000, 10_000_000
"""Records: in flight at any time, written to a busy topic within seconds, and within hours.

The values are our estimates, because a single reading of the offsets shows no write rate.
"""

_PURGED_TOPIC_SUFFIX = "-repartition"
"""Kafka Streams deletes the records of such a topic as soon as it has read them."""


@fact
def has_state(cluster: Cluster) -> bool:
    """Return whether its current state was requested, from its brokers or from metrics."""
    return cluster.running is not None or has_state_from_metrics(cluster)


@fact
def has_state_from_metrics(cluster: Cluster) -> bool:
    """Return whether its current state comes from its platform's metrics, not from its brokers."""
    return cluster.published_metrics is not None


@subject("voter")
def voters(cluster: Cluster) -> Iterable[Member]:
    """Return the voters of the quorum of a running cluster."""
    members = cluster.running.members if cluster.running else ()
    return (member for member in members if member.is_voter)


def is_lagging(member: Member) -> Value[bool]:
    """Return whether a quorum member is disconnected from the leader or far behind it."""
    silent = member.silent
    lag = member.lag
    if member.is_leader:
        return known(False, member.anchor)
    if silent.is_known:
        is_behind = member.behind.or_else(0) > BEHIND_SECONDS
        return known(is_behind or silent.data > SILENT_SECONDS, member.anchor)
    # Before Kafka 3.5, the leader reports offsets but no fetch times.
    if silent.is_absent or not lag.is_known or lag.data > BEHIND_RECORDS:
        return known(True, member.anchor)
    return known(False, member.anchor) if lag.data == 0 else unknown(silent.reason, member.anchor)


@fact
def has_active_controller(cluster: Cluster) -> Value[bool]:
    """Return whether a controller answers the brokers and leads a majority of the voters."""
    if (running := cluster.running) is None:
        return absent(cluster.anchor)
    if members := [*voters(cluster)]:
        lost = sum(is_lagging(member).or_else(False) for member in members)
        if running.active_controller == -1 or not quorum_continues(len(members), lost):
            return known(False, cluster.anchor)
    if running.quorum_error and running.has_controller.or_else(True):
        return unknown(running.quorum_error, cluster.anchor)
    if running.has_controller.is_true and (doubt := former_leader_doubt(cluster)):
        return unknown(doubt, cluster.anchor)
    return running.has_controller


def is_following(member: Member) -> bool:
    """Return whether a voter certainly works; one that has just stopped is not lagging yet."""
    running = member.cluster.running or Running()
    is_unconfirmed = member.id in running.unreachable and not member.silent.is_known
    return not (
        is_lagging(member).or_else(False)
        or member.id in brokers_down(member.cluster)
        or is_unconfirmed
        or member.silent.or_else(0) > FETCH_TIMEOUT_SECONDS
        or member.lag.or_else(0) > BEHIND_RECORDS
    )


@once
def working_nodes(cluster: Cluster) -> frozenset[int]:
    """Return the IDs of the brokers and voters that are not already counted as lost."""
    serving = frozenset(broker_id(node) for node in brokers(cluster) if node.is_up.or_else(True))
    following = {voter.id for voter in voters(cluster) if is_following(voter)}
    return serving | following | answering_voters(cluster)


@fact
def metadata_level(cluster: Cluster) -> Value[int]:
    """Return the finalized metadata.version, as a level."""
    return _level(cluster, "finalized")


@fact
def metadata_level_possible(cluster: Cluster) -> Value[int]:
    """Return the newest metadata.version that the nodes support, as a level."""
    return _level(cluster, "newest")


def _level(cluster: Cluster, which: str) -> Value[int]:
    features = cluster.running.features if cluster.running else {}
    feature = features.get("metadata.version")
    level = getattr(feature, which) if feature else None
    return absent(cluster.anchor) if level is None else known(level, cluster.anchor)


def uses_eligible_replicas(cluster: Cluster) -> bool:
    """Return whether eligible leader replicas are enabled (KIP-966).

    Kafka then keeps one min.insync.replicas for all brokers itself and refuses to delete it.
    """
    return _has_feature(cluster, "eligible.leader.replicas.version")


def has_dynamic_quorum(cluster: Cluster) -> bool:
    """Return whether voters can be added to a running cluster without a restart (KIP-853)."""
    return _has_feature(cluster, "kraft.version")


def _has_feature(cluster: Cluster, name: str) -> bool:
    feature = cluster.running.features.get(name) if cluster.running else None
    return feature is not None and bool(feature.finalized)


@fact
def powers_of_anonymous(cluster: Cluster) -> Value[tuple[str, ...]]:
    """Return the administrative operations that the authorizer allows without credentials.

    Known if kafkalint connected without any or found a listener that serves such clients; absent
    otherwise.
    """
    running = cluster.running
    if running is None or not running.authorizer.or_else(False):
        return absent(cluster.anchor)
    allowed = [endpoint.anonymous_operations for endpoint in running.endpoints]
    if ANONYMOUS in (running.principal, _implied_principal(running.protocol)):
        allowed.insert(0, running.operations)
    known_ones = [value for value in allowed if value.is_known]
    if not known_ones:
        return next((value for value in allowed if value.is_unknown), absent(cluster.anchor))
    widest = max(known_ones, key=lambda value: len(value.data))
    return widest.map(lambda names: tuple(name.upper() for name in names if name in _DANGEROUS))


def _implied_principal(protocol: str) -> str:
    """Return the principal of clients on a listener without authentication.

    The result is "" for other protocols.
    """
    return ANONYMOUS if protocol == "PLAINTEXT" else ""


class BrokerLoad(NamedTuple):
    """By broker: replicas, preferred leaderships, those of them led elsewhere, and leaders."""

    replicas: Counter[int]
    preferred: Counter[int]
    led_elsewhere: Counter[int]
    leaders: Counter[int]


@once
def broker_load(cluster: Cluster) -> BrokerLoad:
    """Count the replicas and leaders of each broker; empty if no placement is known."""
    topics = [topic.placement.or_else(None) or () for topic in cluster.declared_topics]
    replicas = chain.from_iterable(part.replicas for parts in topics for part in parts)
    leaders = Counter(part.leader for parts in topics for part in parts)
    counts = BrokerLoad(Counter(replicas), Counter(), Counter(), leaders)
    for parts in topics:
        for part in parts:
            if not part.replicas or part.reassigning:
                continue
            first = part.replicas[0]
            counts.preferred[first] += 1
            if part.leader not in (first, -1) and first in part.in_sync and part.settled:
                counts.led_elsewhere[first] += 1
    return counts


@once
def unread_placement_reason(cluster: Cluster) -> Reason:
    """Return why some partitions of a running cluster are unknown, or NO_REASON."""
    reasons = (t.placement.reason for t in cluster.declared_topics if t.placement.is_unknown)
    return cluster.gaps.unknown_topics_reason or next(reasons, NO_REASON)


def _share(node: Node, counts: Counter[int]) -> Value[int]:
    reason = unread_placement_reason(node.cluster)
    return unknown(reason, node.anchor) if reason else known(counts[broker_id(node)], node.anchor)


def leader_count(node: Node) -> Value[int]:
    """Return the number of partitions that it leads now."""
    return _share(node, broker_load(node.cluster).leaders)


def leads_too_many(count: int, mean: float) -> bool:
    """Return whether a number of leaders exceeds the average by half, and by at least ten.

    Both limits are our choice; the second ignores the uneven shares of small clusters. `count` is
    for one broker, and `mean` is the average per broker.
    """
    return count > 1.5 * mean and count >= mean + 10


def broker_status(node: Node) -> BrokerStatus:
    """Return the state of a broker, which is "unknown" unless its cluster was queried."""
    if node.cluster.running is None or not node.is_up.is_known:
        return "unknown"
    if node.is_up.data:
        is_cut_off = broker_id(node) in node.cluster.running.cut_off
        status: BrokerStatus = "unknown" if is_cut_off else "up"
        return node.cluster.running.unresponsive.get(broker_id(node), status)
    if broker_id(node) in node.cluster.running.unfenced_down:
        return "down"
    can_fence = node.cluster.running.has_controller.or_else(True)
    return "fenced" if can_fence and is_fenced(node) else "down"


def has_outage(cluster: Cluster) -> bool:
    """Return whether the quorum does not respond, or a broker with replicas is down or hangs."""
    if cluster.published_metrics and cluster.published_metrics.unusable_state:
        return True
    if has_active_controller(cluster).is_false or stale_metadata_reason(cluster):
        return True
    failed = (
        node for node in brokers(cluster) if broker_status(node) in ("down", "fenced", "hung")
    )
    return any(unneeded_id(node).is_absent for node in failed)


@fact
def replica_count(node: Node) -> Value[int]:
    """Return the number of replicas assigned to it."""
    if not node.is_up.is_known:
        return absent(node.anchor)
    return _share(node, broker_load(node.cluster).replicas)


@fact
def leaders_elsewhere(node: Node) -> Value[int]:
    """Count the partitions that prefer this broker as leader but are led by another."""
    return _share(node, broker_load(node.cluster).led_elsewhere)


@fact
def preferred_leaders(node: Node) -> Value[int]:
    """Return the number of partitions with it as preferred leader."""
    return _share(node, broker_load(node.cluster).preferred)


@fact
def is_fenced(node: Node) -> bool:
    """Return whether the node is registered but fenced, so that it serves no clients."""
    return node.is_up.is_false and (not node.host.is_absent or node.defaults is not None)


@fact
def unneeded_id(node: Node) -> Value[int]:
    """Return the node's ID if it is registered but down and has no replicas; absent otherwise."""
    if node.cluster.managed is not None:
        return absent(node.anchor)  # The service removes its brokers.
    is_unneeded = is_fenced(node) and replica_count(node).or_else(1) == 0
    return known(broker_id(node), node.anchor) if is_unneeded else absent(node.anchor)


def count_partitions(cluster: Cluster, matches: Callable[[Partition], bool]) -> Counter[str]:
    """Count the matching partitions by topic."""
    return Counter(
        topic.name
        for topic in cluster.declared_topics
        for part in topic.placement.or_else(None) or ()
        if matches(part)
    )


@fact
def free_percent(directory: Directory) -> Value[int]:
    """Return the free space of its disk in percent; unknown if the broker does not report it."""
    return derive(_percent, directory.usable, directory.total)


def _percent(usable: int, total: int) -> int:
    return usable * 100 // total if total else 100


@fact
def is_online(directory: Directory) -> Value[bool]:
    """Return whether a running broker uses the log directory; absent if it cannot report that."""
    node = directory.node
    is_serving = node.is_up.or_else(False) and node in brokers(node.cluster)
    if is_serving and node.explicit_directories is None:
        return unknown(phrase("live.log-dirs"), node.anchor)
    return directory.is_offline.map(lambda is_offline: not is_offline)


@fact
def total_lag(group: ConsumerGroup) -> Value[int]:
    """Return the number of uncommitted records in all topics with a known lag."""
    return _lower_bound(group, sum(lag.or_else(0) for lag in group.lag.values()))


def unread_lag_reason(group: ConsumerGroup) -> Reason:
    """Return why the lag of some of its partitions is unknown, or NO_REASON."""
    return next(
        (lag.reason for lag in group.lag.values() if lag.is_unknown), group.incomplete_reason
    )


def _lower_bound(group: ConsumerGroup, count: int) -> Value[int]:
    reason = NO_REASON if count else unread_lag_reason(group)
    return unknown(reason, group.anchor) if reason else known(count, group.anchor)


@fact
def endangered(group: ConsumerGroup) -> Value[int]:
    """Count the unread records that retention is about to delete."""
    if has_state_from_metrics(group.cluster):
        return unknown(phrase("metrics.needs-brokers"), group.anchor)
    return _lower_bound(group, sum(_expiring(group).values()))


@fact
def most_endangered(group: ConsumerGroup) -> str:
    """Return the topic with the most unread records that retention is about to delete."""
    counts = _expiring(group)
    return max(counts, key=lambda topic: counts[topic], default="")


@fact
def lifted_limits(group: ConsumerGroup) -> str:
    """Return the settings that stop retention in its most endangered topic."""
    return ",".join(f"{key}=-1" for key in _limits(group.cluster, most_endangered(group)))


def _expiring(group: ConsumerGroup) -> dict[str, int]:
    return {
        topic: count.data
        for topic, count in group.near_start.items()
        if not topic.endswith(_PURGED_TOPIC_SUFFIX)
        and count.or_else(0) >= SMALL_LAG
        and _limits(group.cluster, topic)
    }


def _limits(cluster: Cluster, name: str) -> list[str]:
    """Return the keys that limit a topic's retention. By default, only time does."""
    if (topic := topics_by_name(cluster).get(name)) is None:
        return ["retention.ms"]
    age = retention_ms(topic).or_else(0)
    size = retention_bytes(topic).or_else(-1)
    deletes = "delete" in cleanup_policy(topic).or_else(("delete",))
    limits = {"retention.ms": age, "retention.bytes": size}
    return [key for key, limit in limits.items() if deletes and limit >= 0]


@dataclass(frozen=True)
class BrokerState:
    """A broker, with the usage of its fullest disk."""

    id: int
    status: BrokerStatus
    leaders: int | None
    disk_used_percent: int | None
    offline_disks: int | None


@dataclass(frozen=True)
class ControllerState:
    """The controllers; `missing` are the voters that are down or behind. None is unknown."""

    has_active: bool | None
    active: int | None
    voters: list[int]
    missing: list[int]


@dataclass(frozen=True)
class State:
    """The `state` of schemas/report.schema.json. None is unknown.

    Attributes:
        incomplete: Why a part could not be read in full. Its numbers are then lower bounds.
        source: "brokers", or the service that supplied metrics.
        age_seconds: The age of the oldest metric in use when the cluster was read.
    """

    brokers: list[BrokerState]
    controllers: ControllerState
    partitions: int | None
    offline: int | None
    under_min_isr: int | None
    under_replicated: int | None
    worst_lag: int | None
    worst_lag_group: str | None
    reassignments: int | None
    incomplete: dict[str, Reason]
    source: str = "brokers"
    age_seconds: int | None = None


@once
def current_state(cluster: Cluster) -> State:
    """Summarize a running cluster from the latest sample of its partitions."""
    if cluster.published_metrics:
        return _state_from_metrics(cluster, cluster.published_metrics)
    running = cluster.running or Running()
    gaps = _gaps(cluster)
    parts = [(p, topic) for topic in cluster.declared_topics for p in topic.placement.or_else(())]
    short = [(p, min_isr(t)) for p, t in parts if p.leader != -1 and {*p.replicas} - {*p.in_sync}]
    if any(not least.is_known for _, least in short):
        gaps["min_isr"] = phrase("unknown.min-isr")
    refusing = sum(is_refusing(part, least.or_else(1)) for part, least in short)
    lagging = sum(not {*part.in_sync, *part.adding}.issuperset(part.replicas) for part, _ in short)
    lag, name = _worst_lag(cluster)

    def proven(count: int, *sources: str) -> int | None:
        return count if count or gaps.keys().isdisjoint(sources) else None

    return State(
        brokers=[broker_state(node) for node in sorted(brokers(cluster), key=broker_id)],
        controllers=_controller_state(cluster, running),
        partitions=proven(len(parts), "partitions"),
        offline=proven(sum(part.leader == -1 for part, _ in parts), "partitions"),
        under_min_isr=proven(refusing, "partitions", "min_isr"),
        under_replicated=proven(lagging, "partitions"),
        worst_lag=proven(lag, "lag"),
        worst_lag_group=name if lag else None,
        reassignments=running.moving.or_else(None),
        incomplete=gaps,
    )


def _worst_lag(cluster: Cluster) -> tuple[int, str | None]:
    lags = ((total_lag(group).or_else(0), group.name) for group in cluster.consumer_groups)
    return max(lags, default=(0, None))


def _state_from_metrics(cluster: Cluster, metrics: Metrics) -> State:
    lag, group = _worst_lag(cluster)
    unread = dict.fromkeys(("brokers", "reassignments"), phrase("metrics.needs-brokers"))
    age = None
    if metrics.measured_at is not None:
        age = max(0, round(metrics.read_at - metrics.measured_at))
    return State(
        brokers=[
            BrokerState(number, "unknown", None, percent, None)
            for number, percent in sorted(metrics.disk_used_percent.items())
        ],
        controllers=ControllerState(metrics.has_controller.or_else(None), None, [], []),
        partitions=metrics.partitions.or_else(None),
        offline=metrics.offline.or_else(None),
        under_min_isr=metrics.under_min_isr.or_else(None),
        under_replicated=metrics.under_replicated.or_else(None),
        worst_lag=lag if lag or "lag" not in metrics.incomplete else None,
        worst_lag_group=group if lag else None,
        reassignments=None,
        incomplete=unread | metrics.incomplete,
        source=metrics.source,
        age_seconds=age,
    )


def broker_state(node: Node) -> BrokerState:
    """Summarize a broker of a running cluster."""
    disks = node.explicit_directories or ()
    used = [100 - free.data for free in map(free_percent, disks) if free.is_known]
    offline = sum(disk.is_offline.or_else(False) for disk in disks) if disks else None
    status = broker_status(node)
    leaders = leader_count(node).or_else(None)
    return BrokerState(broker_id(node), status, leaders, max(used, default=None), offline)


def _controller_state(cluster: Cluster, running: Running) -> ControllerState:
    has_active = has_active_controller(cluster).or_else(None)
    return ControllerState(
        has_active,
        running.active_controller if has_active else None,
        sorted(voter.id for voter in voters(cluster)),
        sorted(voter.id for voter in voters(cluster) if not is_following(voter)),
    )


def _gaps(cluster: Cluster) -> dict[str, Reason]:
    running = cluster.running or Running()
    stale = stale_metadata_reason(cluster)
    usages = [broker_state(node).disk_used_percent for node in brokers(cluster)]
    unread_lags = filter(None, map(unread_lag_reason, cluster.consumer_groups))
    gaps = {
        "brokers": cluster.gaps.unknown_nodes_reason,
        "controllers": has_active_controller(cluster).reason,
        "partitions": unread_placement_reason(cluster) or stale,
        "disks": NO_REASON if usages and None not in usages else phrase("unknown.some-brokers"),
        "lag": running.unknown_groups_reason or next(unread_lags, NO_REASON),
        "reassignments": running.moving.reason,
    }
    return {part: reason for part, reason in gaps.items() if reason}
