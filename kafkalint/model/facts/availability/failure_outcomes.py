"""Whether topics and quorum survive the loss of one broker, machine or zone.

Writes are acks=all writes, with all replicas in sync before the failure. Below Kafka 3.7
min.insync.replicas above the replication factor blocks every write (KAFKA-15583), as
"rf - lost >= m" gives as well.
"""

from __future__ import annotations

from collections import Counter
from typing import NamedTuple

from kafkalint.core.hosts import is_loopback
from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.values import Undecided, Value, all_of, all_origins, derive, known, unknown
from kafkalint.model import Cluster, Node, Quorum, Topic
from kafkalint.model.facts import fact, once
from kafkalint.model.facts.availability import failure_formulas as failure
from kafkalint.model.facts.availability.racks import (
    are_spread,
    host_count,
    possible_zones,
    room_by_zone,
    zone,
    zone_of_host,
)
from kafkalint.model.facts.health.partition_state import rack_names, worst_rack
from kafkalint.model.facts.nodes import (
    broker_count,
    brokers,
    controllers,
    copies,
    described_process_count,
    is_combined,
    zookeepers,
)
from kafkalint.model.facts.quorum import quorum
from kafkalint.model.facts.topics import (
    brokers_at_least,
    effective_min_isr,
    min_isr,
    replication_factor,
    unclean_election,
    used_topics,
)
from kafkalint.syntax.placeholders import placeholder


@fact
def is_writable(topic: Topic) -> Value[bool]:
    """Return whether acks=all writes can succeed; before Kafka 3.7, min ISR must not exceed RF.

    Raises:
        Undecided: The result depends on the version, and the files define no broker.
    """
    rf, m = replication_factor(topic), min_isr(topic)
    fits = derive(lambda replicas, least: replicas >= least, rf, m)
    if fits.or_else(False) or not fits.is_known:
        return fits
    if not brokers(topic.cluster):
        raise Undecided("no broker of this cluster is described here", topic.cluster.anchor)
    capped = brokers_at_least(topic.cluster, "3.7")
    return capped.at(all_origins([m, rf])) if capped.is_known else capped


@fact
def writes_survive_broker_loss(topic: Topic) -> Value[bool]:
    """Return whether acks=all writes continue while any one broker is down."""
    return derive(
        lambda rf, m: failure.writes_continue(rf, m, 1),
        replication_factor(topic),
        effective_min_isr(topic),
    )


@fact
def reads_survive_broker_loss(topic: Topic) -> Value[bool]:
    """Return whether every partition keeps a leader while any one broker is down."""
    return replication_factor(topic).map(lambda rf: failure.reads_continue(rf, 1))


@fact
def is_durable(topic: Topic) -> Value[bool]:
    """Return whether acknowledged records survive the loss of any one disk."""
    return derive(
        failure.is_durable, replication_factor(topic), min_isr(topic), unclean_election(topic)
    )


def _broker_loss_cause(topic: Topic) -> Value[Reason]:
    """Return why the topic does not survive the loss of one broker; "" if it does."""
    return derive(_cause, replication_factor(topic), min_isr(topic), unclean_election(topic))


def _cause(rf: int, m: int, unclean: bool) -> Reason:
    if rf < 2:
        return phrase("loss.one-replica", replicas=rf)
    if m >= rf:
        return phrase("loss.no-spare-replica", replicas=rf, min_isr=m)
    if unclean:
        return phrase("loss.unclean-election")
    if m < 2:
        return phrase("loss.low-min-isr", replicas=rf, min_isr=m)
    return NO_REASON


@fact
def survives_broker_loss(cluster: Cluster) -> Value[bool]:
    """Return whether writes to all topics and the quorum continue while any one broker is down."""
    parts = [writes_survive_broker_loss(topic) for topic in used_topics(cluster)]
    parts += unseen_topics(cluster)
    votes = quorum_of_brokers(cluster)
    if votes is not None:
        parts.append(survives_voter_loss(votes))
    return all_of(parts)


def topics_surviving_broker_loss(cluster: Cluster) -> list[Topic]:
    """Return the used topics, without those whose writes stop with a single broker."""
    topics = used_topics(cluster)
    return [topic for topic in topics if writes_survive_broker_loss(topic).or_else(True)]


def unseen_topics(cluster: Cluster) -> list[Value[bool]]:
    """Return an unknown value if a running cluster did not show all its topics."""
    reason = cluster.gaps.unknown_topics_reason
    return [unknown(reason, cluster.anchor)] if reason else []


def quorum_of_brokers(cluster: Cluster) -> Quorum | None:
    """Return the quorum if brokers are also controllers, so that it loses a vote with a broker."""
    if any(is_combined(node).or_else(False) for node in brokers(cluster)):
        return quorum(cluster)
    return None


@fact
def survives_voter_loss(quorum: Quorum) -> Value[bool]:
    """Return whether a majority is left when any one voter is down."""
    return quorum.size.map(lambda voters: failure.quorum_continues(voters, 1))


@fact
def writes_survive_zone_loss(topic: Topic) -> Value[bool]:
    """Return whether acks=all writes continue while any one zone is down; unknown if zones are."""
    return derive(failure.writes_survive_zone, _zone_concentration(topic), min_isr(topic))


@fact
def spreads_over_zones(topic: Topic) -> Value[bool]:
    """Return whether no zone holds a majority of a partition's replicas, if there are several."""
    return _zone_concentration(topic).map(
        lambda held: all(rf == 1 or lost < failure.majority(rf) for rf, lost, _ in held)
    )


@fact
def stays_replicated_after_zone_loss(topic: Topic) -> Value[bool]:
    """Return whether two replicas, and min.insync.replicas, are left when any one zone is down."""
    return derive(
        lambda held, least: all(spread.survivors >= max(2, least) for spread in held),
        _zone_concentration(topic),
        min_isr(topic),
    )


@fact
def reads_survive_zone_loss(topic: Topic) -> Value[bool]:
    """Return whether every partition keeps a leader while any one zone is down."""
    return _zone_concentration(topic).map(
        lambda held: all(failure.reads_continue(rf, lost) for rf, lost, _ in held)
    )


@once
def _zone_concentration(topic: Topic) -> Value[tuple[failure.ZoneSpread, ...]]:
    """Return the actual or predicted spreads of the topic's partitions."""
    if topic.placement.is_known:
        return worst_rack(topic)
    zones, replicas = room_by_zone(topic.cluster), replication_factor(topic)
    sizes, rf = list(zones.need().values()), replicas.need()
    if sum(sizes) < rf:
        raise Undecided("there are fewer brokers than replicas", *all_origins((zones, replicas)))
    return known((failure.predicted_spread(rf, sizes),), *all_origins((zones, replicas)))


@fact
def votes_by_zone(quorum: Quorum) -> Value[dict[str, int]]:
    """Return the number of voters by zone.

    The result is unknown unless every voter is described and has a rack.
    """
    named = [zone_of_host(quorum.cluster, voter.host) for voter in quorum.voters]
    if named and len(named) == quorum.size.or_else(0) and None not in named:
        return known(dict(Counter(filter(None, named))), *(voter.origin for voter in quorum.voters))
    members = _voting_nodes(quorum)
    if not members:
        return unknown(phrase("unknown.voters"), quorum.anchor)
    votes: Counter[str] = Counter()
    for member in members:
        if not (value := zone(member)).is_known:
            return unknown(phrase("unknown.zone", node=member.name), *value.origins)
        votes[value.data] += copies(member).need()
    fullest_first = sorted(map(zone, members), key=lambda value: -votes[value.data])
    return known(dict(votes), *all_origins(fullest_first))


def _voting_nodes(quorum: Quorum) -> tuple[Node, ...]:
    """Return the nodes of the quorum, or none unless all of them are described."""
    members = (zookeepers if quorum.kind == "zookeeper" else controllers)(quorum.cluster)
    return members if quorum.size.or_else(None) == described_process_count(members) else ()


@fact
def votes_by_host(quorum: Quorum) -> Value[dict[str, int]]:
    """Return the number of voters by machine; one host with several ports is one machine."""
    for node in controllers(quorum.cluster) if quorum.kind == "kraft-running" else ():
        node.host.need()  # the address of a voter may belong to a tunnel
    hosts = Counter(voter.host.lower() for voter in quorum.voters)
    if quorum.cluster.running and quorum.kind == "kraft-static" and any(map(is_loopback, hosts)):
        return unknown("the voters are on loopback, possibly through tunnels", quorum.anchor)
    is_filled_in = any(count > 1 and placeholder(host) for host, count in hosts.items())
    if is_filled_in or len(quorum.voters) != quorum.size.or_else(None):
        return unknown("these files do not say which machine runs each voter", quorum.anchor)
    return known(dict(hosts), *dict.fromkeys(voter.origin for voter in quorum.voters))


@fact
def survives_zone_loss(quorum: Quorum) -> Value[bool]:
    """Return whether a majority is left when any one zone is down; never true with two zones."""
    if are_spread(_voting_nodes(quorum)):
        return quorum.size.map(lambda voters: failure.quorum_continues(voters, -(-voters // 3)))
    confined = possible_zones(_voting_nodes(quorum))
    if len(confined.or_else(())) in (1, 2):
        return confined.with_data(False)
    return votes_by_zone(quorum).map(
        lambda zones: failure.quorum_survives_domain_loss([*zones.values()])
    )


@fact
def is_concentrated(quorum: Quorum) -> bool:
    """Return whether the loss of one zone or machine certainly leaves no majority of the voters."""
    hosts = [*votes_by_host(quorum).or_else({}).values()]
    return not (
        survives_zone_loss(quorum).or_else(True) and failure.quorum_survives_domain_loss(hosts)
    )


class Outcome(NamedTuple):
    """The effect of one failure on a topic or on the quorum."""

    failure: str  # "any broker", "any voter", "the machine", "any zone"
    subject: Reason  # "topic orders", "the controller quorum"
    writes: Value[bool]
    reads: Value[bool]
    durable: Value[bool]
    cause: Reason
    topic: Topic | None = None


@fact
def outcomes(cluster: Cluster) -> tuple[Outcome, ...]:
    """Return the effects of all failures for reports, by failure and then by subject."""
    result = []
    possible = {
        _subject(topic): topic for topic in used_topics(cluster) if not _lacks_brokers(topic)
    }
    for name, topic in possible.items():
        writes, cause = (
            writes_survive_broker_loss(topic),
            _broker_loss_cause(topic).or_else(NO_REASON),
        )
        reads, durable = reads_survive_broker_loss(topic), is_durable(topic)
        result.append(Outcome("any broker", name, writes, reads, durable, cause, topic))
    votes = quorum(cluster)
    if votes is not None:
        voter = "any broker" if quorum_of_brokers(cluster) else "any voter"
        result.append(_quorum_outcome(votes, voter, survives_voter_loss(votes)))
    hosts = host_count(cluster)
    if hosts.or_else(0) == 1 and broker_count(cluster).or_else(1):
        nothing, cause = known(False, *hosts.origins), phrase("loss.one-machine")
        result.append(
            Outcome("the machine", phrase("subject.cluster"), nothing, nothing, nothing, cause)
        )
    for name, topic in possible.items():
        writes, reads = writes_survive_zone_loss(topic), reads_survive_zone_loss(topic)
        cause = _zone_loss_cause(topic) if writes.or_else(True) is False else NO_REASON
        result.append(Outcome("any zone", name, writes, reads, is_durable(topic), cause, topic))
    if votes is not None and brokers(cluster):
        result.append(_quorum_outcome(votes, "any zone", survives_zone_loss(votes)))
    return tuple(result)


def _subject(topic: Topic) -> Reason:
    if topic.kind == "default":
        return phrase("subject.default-topics")
    return phrase("subject.topic", name=topic.name)


def _lacks_brokers(topic: Topic) -> bool:
    """Return whether it needs more brokers than there are, so that Kafka never creates it."""
    needed, present = replication_factor(topic).or_else(0), broker_count(topic.cluster).or_else(0)
    return topic.cluster.running is None and needed > present > 0


def _zone_loss_cause(topic: Topic) -> Reason:
    rf, lost, _ = min(_zone_concentration(topic).data, key=lambda spread: spread.survivors)
    zones = room_by_zone(topic.cluster).or_else({})
    there = len(rack_names(topic.cluster) if topic.placement.is_known else zones)
    return phrase(
        "loss.crowded-zone",
        replicas=rf,
        zones=there,
        lost=lost,
        min_isr=effective_min_isr(topic).data,
    )


def _quorum_outcome(votes: Quorum, what: str, survives: Value[bool]) -> Outcome:
    size, cause = votes.size.or_else(0), NO_REASON
    if survives.or_else(True) is False:
        cause = phrase("loss.too-few-voters", majority=failure.majority(size), total=size)
        cause = phrase("loss.only-voter") if size == 1 else cause
    name = phrase("subject.zookeeper" if votes.kind == "zookeeper" else "subject.controllers")
    return Outcome(what, name, survives, survives, survives, cause)
