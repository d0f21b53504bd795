"""Effects of losing each broker, machine and rack of a running cluster, by its current replicas.

A partition stays online while an in-sync replica (or an eligible one, KIP-966) is left, and accepts
acks=all writes while min.insync.replicas of them are. With unclean leader election any replica can
take over. Partitions that are already offline or below min.insync.replicas count as such.
"""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Mapping
from typing import Literal, NamedTuple

from kafkalint.core.phrases import Reason, phrase
from kafkalint.core.values import Value, absent, known, unknown
from kafkalint.knowledge import versions
from kafkalint.knowledge.definitions import settings
from kafkalint.model import Cluster, Partition, Running, Topic, platform_of
from kafkalint.model.facts import fact, failure_formulas, once, once_per_key
from kafkalint.model.facts.availability.controller_discovery import discovery_doubt
from kafkalint.model.facts.availability.ensemble import ensemble_left
from kafkalint.model.facts.failure_formulas import FINE, OFFLINE, REFUSES
from kafkalint.model.facts.health import migration
from kafkalint.model.facts.health.partition_state import brokers_down
from kafkalint.model.facts.health.running_cluster import (
    broker_load,
    has_active_controller,
    is_following,
    is_lagging,
)
from kafkalint.model.facts.nodes import broker_id, brokers, controllers, is_kraft
from kafkalint.model.facts.racks import rack, spreads_itself
from kafkalint.model.facts.topics import min_isr, unclean_election

MAX_LISTED_TOPICS = 10
_MIN_ISR = "min.insync.replicas"

_NONE: frozenset[int] = frozenset()

type DomainKind = Literal["broker", "host", "rack"]
"""The extent of a failure."""


class PartitionId(NamedTuple):
    """A topic name and a partition number."""

    topic: str
    partition: int


class AffectedTopic(NamedTuple):
    """A topic with the number of partitions that are offline or reject acks=all after a loss."""

    topic: str
    partitions: int
    offline: int
    refusing: int


class Loss(NamedTuple):
    """The state after the loss of a broker, host or rack (`kind`) called `name`.

    `offline` and `refusing` count partitions out of `partitions`; `uncounted` are those whose
    state is unknown. `quorum` is whether a majority of the voters remains.
    `worst` are up to ten topics with the most affected partitions.
    """

    kind: DomainKind
    name: str
    brokers: tuple[int, ...]
    partitions: int
    offline: int
    refusing: int
    uncounted: int
    quorum: Value[bool]
    worst: tuple[AffectedTopic, ...]

    @property
    def is_harmless(self) -> bool:
        """Whether nothing is known to fail."""
        return not (self.offline or self.refusing) and not self.quorum.is_false


class _Domain(NamedTuple):
    """Brokers and voters that fail together. The `unlocated_voters` may fail with them."""

    kind: DomainKind
    name: str
    brokers: frozenset[int]
    voters: frozenset[int]
    unlocated_voters: frozenset[int] = _NONE


class UnavailablePartitions(NamedTuple):
    """Number of partitions that are offline or reject acks=all without any further loss."""

    offline: int
    refusing: int


class PartitionGroup(NamedTuple):
    """Partitions on which every loss has the same effect; `part` is the first of them."""

    part: Partition
    least: int | None
    unclean: bool
    is_capped: bool
    members: list[PartitionId]

    def state(self, lost: frozenset[int] = _NONE) -> int | None:
        """Return their state after losing the brokers `lost`."""
        return state(self.part, self.least, self.unclean, lost, self.is_capped)


@once
def _groups(cluster: Cluster) -> list[PartitionGroup]:
    groups: dict[object, PartitionGroup] = {}
    recent = {versions.at_least(node.version, "3.7").or_else(None) for node in brokers(cluster)}
    is_capped = True in recent or False not in recent
    for topic in cluster.declared_topics:
        required_isr = enforced_min_isr(topic)
        unclean = unclean_election(topic).or_else(False)
        for partition in topic.placement.or_else(()):
            replicas = tuple(sorted(partition.replicas))
            in_sync = tuple(sorted(partition.in_sync))
            key = (
                replicas,
                in_sync,
                partition.eligible,
                partition.offline,
                partition.leader == -1,
                required_isr,
                unclean,
            )
            if (group := groups.get(key)) is None:
                group = groups[key] = PartitionGroup(
                    partition, required_isr, unclean, is_capped, []
                )
            group.members.append(PartitionId(topic.name, partition.id))
    return [*groups.values()]


@once
def _group_indexes(cluster: Cluster) -> defaultdict[int, list[int]]:
    by_broker = defaultdict(list)
    for index, group in enumerate(_groups(cluster)):
        for number in {*group.part.replicas, *group.part.in_sync}:
            by_broker[number].append(index)
    return by_broker


def _groups_on(cluster: Cluster, ids: Iterable[int]) -> list[PartitionGroup]:
    """Return the groups with a replica on any of these brokers, in the order of the topics."""
    groups = _groups(cluster)
    indexes = _group_indexes(cluster)
    selected = {index for number in ids for index in indexes[number]}
    return [groups[index] for index in sorted(selected)]


class Impact(NamedTuple):
    """The state of partitions before and after a loss, and why it may be worse than that."""

    group: PartitionGroup
    before: int | None
    after: int | None
    doubts: tuple[Reason, ...]
    is_unclean: bool


def impacts(cluster: Cluster, stopped: frozenset[int]) -> Iterator[Impact]:
    """Yield the effect of losing these brokers on the partitions that they serve now."""
    down = brokers_down(cluster)
    leaving = stopped - down
    lost = stopped | down
    doubtful = doubtful_brokers(cluster)
    suspect = frozenset(doubtful) - lost
    for group in _groups_on(cluster, leaving):
        if group.part.leader == -1 or leaving.isdisjoint(group.part.in_sync):
            continue
        before = group.state(down)
        after = group.state(lost)
        doubts = []
        if after is None:
            doubts = [phrase("loss.min-isr-unknown")]
        elif before == after and _may_depend_on(group, suspect, lost):
            holders = sorted(suspect.intersection(group.part.replicas))
            doubts = [doubtful[number] for number in holders]
        is_unclean = group.unclean and after != group._replace(unclean=False).state(lost)
        yield Impact(group, before, after, tuple(doubts), is_unclean)


def _may_depend_on(group: PartitionGroup, brokers: frozenset[int], lost: frozenset[int]) -> bool:
    """Return whether the partitions need one of these brokers after a loss, or it may lead them."""
    if not brokers:
        return False
    if not brokers.isdisjoint(group.part.in_sync):
        return True
    return group.state(lost) != group.state(lost | brokers)


@once
def doubtful_brokers(cluster: Cluster) -> dict[int, Reason]:
    """Return the brokers that count as up without proof that they work, and why.

    One that hangs or has just crashed stays in the ISR until its session expires. One with a wrong
    address or certificate for clients stays there for good, and can be elected leader.
    """
    running = cluster.running or Running()
    down = brokers_down(cluster)
    silent = running.unreachable.union(running.unresponsive) - down
    reasons = {number: phrase("loss.broker-unreachable", id=number) for number in sorted(silent)}
    unconfirmed = sorted(running.unconfirmed - silent - down)
    stale = phrase("loss.metadata-unconfirmed", ids=", ".join(map(str, unconfirmed)))
    return reasons | dict.fromkeys(unconfirmed, stale)


def controller_doubt(cluster: Cluster) -> Reason:
    """Return why no controller may be able to elect leaders; NO_REASON if it cannot be asked."""
    answer = (cluster.running or Running()).controller_answered
    if answer.is_unknown:
        return phrase("loss.controller-silent", cause=answer.reason)
    return migration.former_leader_doubt(cluster)


def enforced_min_isr(topic: Topic) -> int | None:
    """Return the topic's override, else the highest default, since any broker may become leader."""
    configured: int | None = min_isr(topic).or_else(None)
    if _MIN_ISR in topic.settings:
        return configured
    if topic.defaults is None:  # its settings were not read, and may have an override
        return None
    texts = (topic.defaults.get(_MIN_ISR, absent()), *_distinct_min_isr(topic.cluster))
    values = [settings.parse(_MIN_ISR, text, "topic") for text in texts]
    return max((int(value.data) for value in values if value.is_known), default=configured)


@once
def _distinct_min_isr(cluster: Cluster) -> Iterable[Value[str]]:
    texts = (node.settings.get(_MIN_ISR, absent()) for node in brokers(cluster))
    return {text.known_part: text for text in texts}.values()


@once
def _current_states(cluster: Cluster) -> dict[int | None, Counter[str]]:
    """Return the number of partitions of each topic, by their state."""
    down = brokers_down(cluster)
    topics: dict[int | None, list[str]] = {FINE: [], REFUSES: [], OFFLINE: [], None: []}
    for group in _groups(cluster):
        topics[group.state(down)] += [member.topic for member in group.members]
    return {partition_state: Counter(names) for partition_state, names in topics.items()}


@fact
def unavailable_now(cluster: Cluster) -> UnavailablePartitions:
    """Return the partitions that are already offline or reject acks=all."""
    return UnavailablePartitions(
        _current_states(cluster)[OFFLINE].total(), _current_states(cluster)[REFUSES].total()
    )


@fact
def losses(cluster: Cluster) -> tuple[Loss, ...]:
    """Return the losses of brokers, then machines, then racks.

    The result is empty if the cluster is not running.
    """
    if cluster.running is None or not brokers(cluster):
        return ()
    return tuple(
        _partition_loss(cluster, domain.brokers)._replace(
            kind=domain.kind,
            name=domain.name,
            quorum=_quorum_without(cluster, domain),
        )
        for domain in _domains(cluster)
    )


def _quorum_without(cluster: Cluster, domain: _Domain) -> Value[bool]:
    quorum = quorum_left(cluster, domain.voters | domain.brokers, domain.unlocated_voters)
    if quorum.is_absent and domain.kind != "broker":
        return ensemble_left(cluster, domain.brokers)
    return quorum


@once_per_key
def _partition_loss(cluster: Cluster, lost: frozenset[int]) -> Loss:
    """Return the loss of these brokers. The caller sets its kind, name and quorum."""
    changes: defaultdict[int | None, Counter[str]] = defaultdict(Counter)
    uncounted = 0
    for group, before, after, doubts, _ in impacts(cluster, lost):
        if doubts:
            uncounted += len(group.members)
        elif after != before:
            for member in group.members:
                changes[before][member.topic] -= 1
                changes[after][member.topic] += 1
    unavailable = unavailable_now(cluster)
    return Loss(
        kind="broker",
        name="",
        brokers=tuple(sorted(lost)),
        partitions=broker_load(cluster).leaders.total(),  # offline ones count for the leader -1
        offline=unavailable.offline + changes[OFFLINE].total(),
        refusing=unavailable.refusing + changes[REFUSES].total(),
        uncounted=uncounted,
        quorum=absent(),
        worst=_worst_after(cluster, changes[OFFLINE], changes[REFUSES]),
    )


def _worst_after(
    cluster: Cluster, added_offline: Counter[str], added_refusing: Counter[str]
) -> tuple[AffectedTopic, ...]:
    """Return the most affected topics, given the changes of their partition counts."""
    current = _current_states(cluster)
    affected = []
    # No topic recovers by a loss, so an unchanged topic cannot enter the list of the worst.
    for name in {*added_offline, *added_refusing, *_worst_now(cluster)}:
        partitions = sum(counts[name] for counts in current.values())
        offline = current[OFFLINE][name] + added_offline[name]
        refusing = current[REFUSES][name] + added_refusing[name]
        affected.append(AffectedTopic(name, partitions, offline, refusing))
    affected.sort(key=lambda entry: (-entry.offline, -entry.refusing, entry.topic))
    return tuple(affected[:MAX_LISTED_TOPICS])


@once
def _worst_now(cluster: Cluster) -> list[str]:
    offline = _current_states(cluster)[OFFLINE]
    refusing = _current_states(cluster)[REFUSES]
    names = sorted(offline + refusing, key=lambda name: (-offline[name], -refusing[name], name))
    return names[:MAX_LISTED_TOPICS]


def state(
    part: Partition, least: int | None, unclean: bool, lost: frozenset[int], is_capped: bool = True
) -> int | None:
    """Return FINE, REFUSES or OFFLINE after losing the brokers `lost`, or None if unknown.

    `least` is min.insync.replicas, None if unknown.

    `unclean` is unclean.leader.election.enable. `is_capped` limits `least` to the number of
    replicas, as Kafka does since 3.7.
    """
    has_leader = part.leader != -1
    left = [number for number in part.in_sync if number not in lost] if has_leader else []
    if not left:
        electable = set(part.replicas).difference(lost, part.offline)
        if not (unclean and has_leader):
            # Brokers that a reassignment removed can stay listed as eligible, but have no copy.
            electable.intersection_update(part.eligible)
        left = sorted(electable)[:1]
    if left and least is None:
        return None
    return failure_formulas.state(len({*part.replicas}), least or 1, len(left), is_capped)


def _domains(cluster: Cluster) -> Iterator[_Domain]:
    """Yield the failure domains, without machines or racks if that of any broker is unknown."""
    by_id = {broker_id(node): node for node in brokers(cluster)}
    members = cluster.running.members if cluster.running else ()
    voters = frozenset(member.id for member in members if member.is_voter)
    for number, node in by_id.items():
        if node.is_up.or_else(True):  # any other one is already lost
            yield _Domain("broker", str(number), frozenset({number}), voters & {number})

    broker_ids = frozenset(by_id)
    hosts = {broker_id(node): node.host for node in (*controllers(cluster), *by_id.values())}
    yield from _shared_domains("host", hosts, broker_ids, voters)
    if not spreads_itself(cluster):  # The racks of such a platform need not be zones.
        racks = {number: rack(node) for number, node in by_id.items()}
        yield from _shared_domains("rack", racks, broker_ids, voters)


def _shared_domains(
    kind: DomainKind,
    locations: Mapping[int, Value[str]],
    broker_ids: frozenset[int],
    voters: frozenset[int],
) -> Iterator[_Domain]:
    """Yield a domain for each host or rack with a broker, given the locations by node ID."""
    names = {number: str(value.data) for number, value in locations.items() if value.is_known}
    if not broker_ids.issubset(names):
        return
    unlocated_voters = voters.difference(names)
    for name in sorted({names[number] for number in broker_ids}):
        node_ids = frozenset(number for number in names if names[number] == name)
        yield _Domain(kind, name, node_ids & broker_ids, node_ids & voters, unlocated_voters)


def quorum_left(
    cluster: Cluster, lost: frozenset[int], unlocated_voters: frozenset[int] = _NONE
) -> Value[bool]:
    """Return whether a majority of caught-up voters remains; absent if ZooKeeper responds.

    The location of the `unlocated_voters` is unknown, so they may fail with the nodes `lost`.
    The result is also unknown if a remaining broker may not find that majority.
    """
    if has_active_controller(cluster).is_false:
        return known(False, cluster.anchor)
    running = cluster.running
    if running is None or not running.has_quorum:
        return _unreported_quorum(cluster, lost)

    voters = [member for member in running.members if member.is_voter]
    majority = failure_formulas.majority(len(voters))
    caught_up = {voter.id for voter in voters if not is_lagging(voter).is_true} - lost
    if len(caught_up) < majority:
        return known(False, cluster.anchor)
    following = caught_up & {voter.id for voter in voters if is_following(voter)}
    if len(following) < majority:
        return unknown(phrase("quorum.doubtful-voter"), cluster.anchor)
    if doubt := discovery_doubt(cluster, lost, following):
        return unknown(doubt, cluster.anchor)
    if len(following - unlocated_voters) < majority:
        return unknown(phrase("placement.controllers"), cluster.anchor)
    return known(True, cluster.anchor)


def _unreported_quorum(cluster: Cluster, lost: frozenset[int]) -> Value[bool]:
    listed = migration.migration_voters(cluster)
    if lost & listed:
        if not failure_formulas.quorum_continues(len(listed), len(lost & listed)):
            return known(False, cluster.anchor)
        return unknown(phrase("quorum.unread-in-migration"), cluster.anchor)
    if migration.migrating_brokers(cluster) and (doubt := controller_doubt(cluster)):
        return unknown(doubt, cluster.anchor)
    if cluster.running is not None and cluster.running.zookeeper_error:
        return unknown(cluster.running.zookeeper_error, cluster.anchor)
    if _may_have_kraft_quorum(cluster):
        return unknown(phrase("quorum.unread"))
    return absent(cluster.anchor)


def _may_have_kraft_quorum(cluster: Cluster) -> bool:
    """Return whether a cluster that reported no quorum may still have one."""
    if migration.migrating_brokers(cluster):
        return False  # The voters that they list have been counted.
    # The controllers of a migration have zookeeper.connect too, and a KRaft broker may keep it.
    has_kraft_brokers = any(is_kraft(node).is_true for node in brokers(cluster))
    lists_zookeeper = any("zookeeper.connect" in node.settings for node in cluster.nodes)
    if lists_zookeeper and not has_kraft_brokers:
        return False
    if cluster.running is None:
        return True
    if cluster.managed is not None and not platform_of(cluster).hides_settings:
        return cluster.running.is_controller_silent  # The service runs it apart from the brokers.
    # Without an error, the brokers do not offer DescribeQuorum: the quorum is not among them.
    return bool(cluster.running.quorum_error or controllers(cluster))
