"""Checks of a running cluster's brokers, disks, partitions, voters, consumer groups and canary."""

import math
from collections import Counter, defaultdict
from collections.abc import Iterable
from dataclasses import field

from kafkalint.checks import Problem, Problems, check
from kafkalint.core import shell_words
from kafkalint.core.phrases import phrase
from kafkalint.core.values import Origin, Value, absent, all_origins, any_of, derive, known, unknown
from kafkalint.core.visible import visible
from kafkalint.knowledge.config_commands import THROTTLE_RATE_KEYS, THROTTLED_REPLICA_KEYS
from kafkalint.model import (
    Cluster,
    ConsumerGroup,
    Directory,
    Entity,
    Member,
    Node,
    Partition,
    Topic,
)
from kafkalint.model.facts import fact, once_per_key, subject
from kafkalint.model.facts.failure_formulas import quorum_continues
from kafkalint.model.facts.health import running_cluster
from kafkalint.model.facts.health.partition_state import (
    PartitionProblem,
    affected_partitions,
    brokers_down,
    topics_affected,
)
from kafkalint.model.facts.health.running_cluster import (
    EXTREME_LAG,
    LARGE_LAG,
    SILENT_SECONDS,
    SMALL_LAG,
    broker_load,
    count_partitions,
    has_active_controller,
    is_lagging,
    replica_count,
    total_lag,
)
from kafkalint.model.facts.nodes import broker_id, brokers, controllers, is_controller
from kafkalint.model.facts.quorum import quorum
from kafkalint.model.facts.racks import rack
from kafkalint.model.facts.storage.amounts import format_bytes
from kafkalint.model.facts.storage.data_directories import all_directories
from kafkalint.model.facts.storage.disk_capacity import (
    disk_bytes,
    has_size_limits,
    longest_retention,
    needed_bytes,
    retained_bytes,
)
from kafkalint.model.running import Metrics

# Our choice: with fewer replicas per broker, a single topic can skew the shares.
_MIN_MEAN_REPLICAS = 20

_HOUR_MS = 3_600_000

_MAX_TOPICS = 5
_CODES = {"offline": "offline", "refusing": "under-min-isr", "lagging": "under-replicated"}

_MAX_LISTED_TOPICS = 3  # topics in a message
_LAG_SHARE_DIVISOR = 1000  # a lag above this fraction of all records is more than a short delay
_LISTING_OPTIONS = {
    "offline": "--unavailable-partitions",
    "refusing": "--under-min-isr-partitions",
    "lagging": "--under-replicated-partitions",
}

_REBALANCING_STATES = ("preparing_rebalance", "completing_rebalance", "assigning", "reconciling")
"""Kafka's GroupState: two states of the classic protocol, and two of KIP-848."""


@check
def broker_state(node: Node) -> Problems:
    """Yield a problem if the broker hangs, is cut off, or is down alone or with its whole rack."""
    status = running_cluster.broker_status(node)
    if status == "hung":
        yield Problem("hung", node.is_up.origins)
    elif status == "unreachable":
        yield unknown(phrase("live.unreachable"), node.anchor)
    elif node.cluster.running and broker_id(node) in node.cluster.running.cut_off:
        yield Problem("cut-off", node.is_up.origins)
    if node.is_up.need():
        return
    down = _down_together(node)
    counts = _partitions_on(node.cluster, frozenset(map(broker_id, down)))
    origins = node.is_up.origins
    count = counts.total()
    topics = _top_topics(counts)
    if not counts:
        is_empty = running_cluster.replica_count(node).is_known
        yield Problem("without-replicas" if is_empty else "replicas-unknown", origins)
    elif len(down) > 1:
        names = tuple(broker.name for broker in down)
        yield Problem(
            "whole-rack", origins, rack=rack(node).data, names=names, count=count, topics=topics
        )
    else:
        yield Problem("with-replicas", origins, count=count, topics=topics)


@check
def broker_share(node: Node) -> Problems:
    """Yield a problem if its number of replicas or preferred leaders is far from the average."""
    cluster = node.cluster
    count = running_cluster.preferred_leaders(node).need()
    mean = running_cluster.broker_load(cluster).preferred.total() / len(brokers(cluster))
    has_many = mean_replicas(cluster).need() >= _MIN_MEAN_REPLICAS
    if has_many and not has_fair_share(node).need():
        yield Problem("replicas")
    elif running_cluster.leads_too_many(count, mean):
        yield Problem("leaders", count=count, mean=round(mean))


def _down_together(node: Node) -> list[Node]:
    """Return all brokers of its rack if none of them is up, and others are; else just the node."""
    up = [broker for broker in brokers(node.cluster) if broker.is_up.or_else(True)]
    rack_name = rack(node).or_else("")
    neighbours = [
        broker for broker in brokers(node.cluster) if rack(broker).or_else("") == rack_name
    ]
    is_rack_down = rack_name and up and not any(broker in up for broker in neighbours)
    return neighbours if is_rack_down else [node]


@check
def round_trips(cluster: Cluster) -> Problems:
    """Yield a problem for each broker and cause of failure."""
    if cluster.running and (canary := cluster.running.canary):
        for broker in canary.brokers:
            for cause, error in broker.errors.items():
                yield Problem(
                    cause, (cluster.anchor,), item=str(broker.id), name=canary.topic, error=error
                )


@check
def disk_capacity(node: Node) -> Problems:
    """Yield a problem if the broker's disks can fill up before retention deletes anything."""
    disk = disk_bytes(node)
    needed = needed_bytes(node)
    if disk.need() >= needed.need():
        return
    retained = retained_bytes(node)
    if has_size_limits(node.cluster) and retained.or_else(0) > disk.data:
        needed = retained  # The configured limits prove it without an assumed write rate.
    origins = all_origins([disk, needed])
    size = disk.map(format_bytes)
    if needed.data <= retained.or_else(0):
        yield Problem("size-limits-too-high", origins, disk=size, needed=needed.map(format_bytes))
    else:
        age = longest_retention(node)
        hours = age.map(lambda millis: f"{round(millis / _HOUR_MS, 2):.10g}")
        rate = format_bytes(disk.data * 1000 // age.data)
        yield Problem("no-size-limit", origins, disk=size, hours=hours, rate=rate)


@check
def partition_health(state: PartitionProblem) -> Problems:
    """Yield one problem for all partitions that are in this state for the same reason."""
    if metrics := state.cluster.published_metrics:
        yield from _partition_metric(state, metrics)
        return
    topics_affected(state).need()
    by_code: defaultdict[str, Counter[Topic]] = defaultdict(Counter)
    for topic, parts in affected_partitions(state):
        for part in parts:
            is_copying = state.name == "refusing" and _lacks_only_new_replicas(topic, part)
            by_code["reassigning" if is_copying else _CODES[state.name]][topic] += 1
    for code, counts in by_code.items():
        shares = [
            f"{topic.name} ({count}/{topic.partitions.or_else(count)})"
            for topic, count in counts.items()
        ]
        origins = tuple(topic.anchor for topic in counts)
        yield Problem(code, origins, count=counts.total(), topics=tuple(shares[:_MAX_TOPICS]))


def _partition_metric(state: PartitionProblem, metrics: Metrics) -> Problems:
    counts = {
        "offline": metrics.offline,
        "refusing": metrics.under_min_isr,
        "lagging": metrics.under_replicated,
    }
    count = counts[state.name]
    if count.need():
        code = f"{_CODES[state.name]}-metric"
        yield Problem(code, count.origins, count=count.data, source=metrics.source)


def _lacks_only_new_replicas(topic: Topic, part: Partition) -> bool:
    copying = {*part.adding}.difference(brokers_down(topic.cluster), part.offline)
    return copying.union(part.in_sync).issuperset(part.replicas)


@check
def voter_state(member: Member) -> Problems:
    """Yield a problem if the voter is disconnected or far behind, or its node has a new disk."""
    if _has_successor(member):
        yield Problem("disk-replaced")
        return
    if not is_lagging(member).need():
        return
    silent = member.silent
    if silent.or_else(0) > SILENT_SECONDS:
        yield Problem("disconnected", seconds=round(silent.data))
    elif silent.is_known or (silent.is_unknown and member.lag.is_known):
        yield Problem("lagging", records=member.lag)
    else:
        yield Problem("never-connected")


def _has_successor(member: Member) -> bool:
    """Return whether its node has fetched from another directory since it last did."""
    if not member.directory_id or member.is_leader:
        return False
    for other in _other_disks(member):
        if other.silent.or_else(math.inf) < member.silent.or_else(math.inf):
            return True
    return False


def _other_disks(member: Member) -> list[Member]:
    members = member.cluster.running.members if member.cluster.running else ()
    with_same_id = [other for other in members if other.id == member.id]
    return [other for other in with_same_id if other.directory_id != member.directory_id]


@check
def active_controller(cluster: Cluster) -> Problems:
    """Yield a problem if no controller responds or leads a majority.

    Raises:
        Undecided: Neither the cluster nor its published metrics show the controller's state.
    """
    metrics = cluster.published_metrics
    if metrics is not None:
        if state := metrics.unusable_state:
            yield Problem("cluster-unusable", (cluster.anchor,), state=state)
        elif not metrics.has_controller.need():
            yield Problem("none-reported", metrics.has_controller.origins, source=metrics.source)
        return
    is_active = has_active_controller(cluster)
    if is_active.is_unknown and cluster.running and cluster.running.is_controller_silent:
        yield Problem("requests-time-out", is_active.origins)
        return
    if is_active.need():
        return
    if cluster.running and cluster.running.has_quorum:
        yield Problem("no-majority", is_active.origins)
        return

    voter_count = len(controllers(cluster))
    cluster_quorum = quorum(cluster)
    if cluster_quorum is not None:
        voter_count = max(voter_count, cluster_quorum.size.or_else(0))
    down = voters_down(cluster)
    if down and not quorum_continues(voter_count, lost=len(down)):
        yield Problem("voters-down", is_active.origins, down=down, count=voter_count)
    else:
        yield Problem("no-response", is_active.origins)


@fact
def has_fair_share(node: Node) -> Value[bool]:
    """Return whether the node's number of replicas is between half and twice the average."""
    # Our choice: a factor of two tolerates the skew of ordinary replica assignment.
    return derive(
        lambda count, mean: mean <= 2 * count and count <= 2 * mean,
        replica_count(node),
        mean_replicas(node.cluster),
    )


@fact
def mean_replicas(cluster: Cluster) -> Value[int]:
    """Return the average number of replicas of the brokers that are up, rounded."""
    up = [node for node in brokers(cluster) if node.is_up.or_else(False)]
    if not up:
        return absent(cluster.anchor)
    total = sum(broker_load(cluster).replicas[broker_id(node)] for node in up)
    return known(round(total / len(up)), cluster.anchor)


@fact
def affected_topics(directory: Directory) -> tuple[str, ...]:
    """Return the topics with the most offline replicas on its broker."""
    broker = broker_id(directory.node)
    return _top_topics(
        count_partitions(directory.node.cluster, lambda part: broker in part.offline)
    )


def _top_topics(counts: Counter[str]) -> tuple[str, ...]:
    """Return the few topics with the highest counts."""
    return tuple(name for name, _ in counts.most_common(_MAX_LISTED_TOPICS))


@once_per_key
def _partitions_on(cluster: Cluster, ids: frozenset[int]) -> Counter[str]:
    """Count the partitions with a replica on any of these brokers, by topic."""
    return count_partitions(cluster, lambda part: not ids.isdisjoint(part.replicas))


class Disk(Entity):
    """The disk of a log `directory`, or a broker's data volume as the metrics of `source` show."""

    node: Entity = field(kw_only=True)
    free_percent: Value[int] = absent()
    directory: Directory | None = None
    source: str = ""

    @property
    def title(self) -> str:
        """Its name in reports and baselines."""
        kind = "directory " if self.directory and self.directory.path.is_known else ""
        return f"{kind}{self.name} of {self.node.name}"


@subject("disk")
def disks(cluster: Cluster) -> Iterable[Disk]:
    """Yield the disks that the brokers of a running cluster use."""
    if cluster.published_metrics:
        yield from _measured_disks(cluster, cluster.published_metrics)
        return
    if not cluster.running:
        return
    for directory in all_directories(cluster):
        is_online = running_cluster.is_online(directory)
        if is_online.is_unknown:
            free: Value[int] = unknown(is_online.reason, *is_online.origins)
        elif is_online.or_else(False):
            free = running_cluster.free_percent(directory)
        else:
            continue
        yield Disk(directory.name, directory.anchor, free, directory, node=directory.node)


def _measured_disks(cluster: Cluster, metrics: Metrics) -> Iterable[Disk]:
    for number, used in metrics.disk_used_percent.items():
        name = f"broker {number}"
        origin = Origin("", None, name)
        free = known(100 - used, origin)
        yield Disk("storage", origin, free, source=metrics.source, node=Entity(name, origin))
    if reason := metrics.incomplete.get("disks"):
        yield Disk("disks", cluster.anchor, unknown(reason, cluster.anchor), node=cluster)


@fact
def free_space(directory: Directory) -> str:
    """Return the free space of the directory's disk as text: "12.3 GiB"."""
    return format_bytes(directory.usable.or_else(0))


@fact
def worst_topic(group: ConsumerGroup) -> str:
    """Return the topic with the highest lag."""
    lags = {topic: lag.data for topic, lag in group.lag.items() if lag.is_known}
    return max(lags, key=lambda topic: lags[topic], default="")


@fact
def is_empty(group: ConsumerGroup) -> Value[bool]:
    """Return whether the group has no members, by its state or their number."""
    is_inactive = group.state.map(lambda state: state in ("empty", "dead"))
    has_no_members = group.members.map(lambda members: members == 0)
    return is_inactive if is_inactive.is_known else any_of([is_inactive, has_no_members])


@fact
def lacks_members(group: ConsumerGroup) -> bool:
    """Return whether the group is known to have no members, which a rebalance can leave behind."""
    return group.members.or_else(None) == 0


@fact
def is_rebalancing(group: ConsumerGroup) -> bool:
    """Return whether the group is known to be assigning its partitions anew."""
    return group.state.or_else("") in _REBALANCING_STATES


@fact
def is_far_behind(group: ConsumerGroup) -> Value[bool]:
    """Return whether the group's members do not keep up with a topic: its lag grows or is large.

    A lag is large if it is half of all records ever written to the topic, or at least ten thousand
    records and a thousandth of them.
    """
    if group.growing.or_else(False) or not group.lag:
        return total_lag(group).map(lambda lag: lag > 0)
    return any_of([_has_large_lag(group, topic) for topic in group.lag])


def _has_large_lag(group: ConsumerGroup, topic: str) -> Value[bool]:
    record_count: int | None = (
        group.written[topic].or_else(None) if topic in group.written else None
    )

    def decide(lag: int) -> bool:
        if lag < SMALL_LAG or lag >= EXTREME_LAG:
            return lag >= EXTREME_LAG
        if record_count is None:
            return lag >= LARGE_LAG
        # On a quiet topic, a lag of half of all records is large whatever its size.
        return lag * 2 >= record_count or (
            lag >= LARGE_LAG and lag * _LAG_SHARE_DIVISOR >= record_count
        )

    return group.lag[topic].map(decide)


@fact
def missing_brokers(partition_problem: PartitionProblem) -> tuple[str, ...]:
    """Return the brokers whose replicas of these partitions are offline or lagging."""
    down = brokers_down(partition_problem.cluster)
    lacking: set[int] = set()
    for _, parts in affected_partitions(partition_problem):
        for part in parts:
            gone = down.union(part.offline).intersection(part.replicas)
            exempt = () if part.leader == -1 else part.in_sync
            lacking |= gone or {*part.replicas}.difference(exempt, part.adding)
    members = brokers(partition_problem.cluster)
    return tuple(node.name for node in members if broker_id(node) in lacking)


@fact
def listing_option(partition_problem: PartitionProblem) -> str:
    """Return the option of kafka-topics.sh --describe that lists these partitions."""
    return _LISTING_OPTIONS[partition_problem.name]


@fact
def leftover_throttles(cluster: Cluster) -> Value[tuple[str, ...]]:
    """Return the brokers and topics with throttled replication though no reassignment runs."""
    moving: Value[int] = cluster.running.moving if cluster.running else absent()
    if moving.is_unknown:
        return unknown(moving.reason, *moving.origins)
    throttled = [] if moving.or_else(0) else _throttled(cluster)
    owners: list[Node | Topic] = [*brokers(cluster), *cluster.declared_topics]
    unread = next(
        (part.incomplete_reason for part in owners if part.incomplete_reason),
        cluster.gaps.unknown_topics_reason,
    )
    if unread and not (throttled or moving.or_else(0)):
        return unknown(unread, cluster.anchor)
    settings = [owner.settings[key] for owner, keys in throttled for key in keys]
    return known(
        tuple(owner.name for owner, _ in throttled), *(all_origins(settings) or [cluster.anchor])
    )


def _throttled(cluster: Cluster) -> list[tuple[Node | Topic, list[str]]]:
    """Return the throttled brokers and topics, each with its throttle keys."""
    owners: list[Node | Topic] = [*brokers(cluster), *cluster.declared_topics]
    throttled = []
    for owner in owners:
        candidates = THROTTLED_REPLICA_KEYS if isinstance(owner, Topic) else THROTTLE_RATE_KEYS
        settings = owner.settings
        keys = [key for key in candidates if key in settings and settings[key].or_else("")]
        if keys:
            throttled.append((owner, keys))
    return throttled


@fact
def is_replication_slowed(cluster: Cluster) -> bool:
    """Return whether both a broker throttle rate and throttled topic replicas are left over."""
    if not leftover_throttles(cluster).or_else(()):
        return False
    owners = [owner for owner, _ in _throttled(cluster)]
    has_rate = any(isinstance(owner, Node) for owner in owners)
    return has_rate and any(isinstance(owner, Topic) for owner in owners)


@fact
def throttle_removal(cluster: Cluster) -> str:
    """Return the commands that remove the leftover limits, one a line."""
    if not leftover_throttles(cluster).or_else(()):
        return ""
    lines = []
    for owner, keys in _throttled(cluster):
        if isinstance(owner, Topic):
            kind = "topics"
            name = owner.name
        else:
            kind = "brokers"
            name = str(broker_id(owner))
        lines.append(
            f"kafka-configs.sh --entity-type {kind} --entity-name {shell_words.quote(name)} "
            f"--alter --delete-config {','.join(keys)}"
        )
    return "\n".join(map(visible, lines))


@fact
def has_canary(cluster: Cluster) -> bool:
    """Return whether the canary completed or failed on any partition."""
    canary = cluster.running.canary if cluster.running else None
    return canary is not None and any(broker.read or broker.errors for broker in canary.brokers)


@subject("observer")
def observers(cluster: Cluster) -> Iterable[Member]:
    """Yield the observers of the quorum: brokers, and controllers not yet added as voters.

    The leader keeps listing those that have left, and the former disk of a node. They are omitted,
    as is the new disk of a node whose former one is still a voter.
    """
    if cluster.running is None:
        return
    for member in cluster.running.members:
        has_left = member.silent.or_else(0) > SILENT_SECONDS or _has_successor(member)
        has_voter = any(other.is_voter for other in _other_disks(member))
        if not (member.is_voter or has_left or has_voter):
            yield member


@fact
def is_only_broker(member: Member) -> Value[bool]:
    """Return whether the member is a broker without the controller role, as observers should be."""
    nodes = [node for node in brokers(member.cluster) if broker_id(node) == member.id]
    if not nodes and member.cluster.gaps.unknown_nodes_reason:
        return unknown(member.cluster.gaps.unknown_nodes_reason, member.anchor)
    return known(bool(nodes) and not is_controller(nodes[0]).is_true, member.anchor)


@fact
def voters_down(cluster: Cluster) -> tuple[str, ...]:
    """Return the names of the voters that are known to be down."""
    return tuple(node.name for node in controllers(cluster) if node.is_up.is_false)


@fact
def days_ahead(topic: Topic) -> Value[int]:
    """Return how many days its latest timestamp is after the audit; absent if that was not read."""
    running = topic.cluster.running
    if running is None or running.taken_at is None:
        return absent(topic.anchor)
    now = running.taken_at
    return topic.newest.map(lambda newest: max(0, int(newest - now) // 86_400))
