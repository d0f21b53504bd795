"""Whether topics and quorum survive the loss of one broker, machine or zone.

Writes are acks=all writes, with all replicas in sync before the failure. Below Kafka 3.7
min.insync.replicas above the replication factor blocks every write (KAFKA-15583).
"""

from collections import Counter
from typing import NamedTuple

from kafkalint.core.hosts import is_loopback
from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.values import Value, all_origins, derive, known, unknown
from kafkalint.model import Cluster, Node, Quorum, Topic
from kafkalint.model.facts import fact, once
from kafkalint.model.facts import failure_formulas as failure
from kafkalint.model.facts.availability.controller_discovery import single_voter_doubt
from kafkalint.model.facts.health.partition_state import rack_names, worst_rack
from kafkalint.model.facts.health.running_cluster import voters
from kafkalint.model.facts.nodes import (
    broker_count,
    broker_id,
    brokers,
    controllers,
    copies,
    described_process_count,
    is_combined,
    zookeepers,
)
from kafkalint.model.facts.quorum import quorum
from kafkalint.model.facts.racks import (
    REQUIRED_ZONES,
    are_spread,
    host_count,
    possible_zones,
    room_by_zone,
    zone,
    zone_of_host,
)
from kafkalint.model.facts.topics import (
    brokers_at_least,
    effective_min_isr,
    min_isr,
    replication_factor,
    used_topics,
)
from kafkalint.syntax.placeholders import placeholder


@fact
def is_writable(topic: Topic) -> Value[bool]:
    """Return whether acks=all writes can succeed; before Kafka 3.7, min ISR must not exceed RF.

    The result is unknown if it depends on the version, and the files define no broker.
    """
    replicas = replication_factor(topic)
    required = min_isr(topic)
    has_enough_replicas = derive(lambda count, minimum: count >= minimum, replicas, required)
    if not has_enough_replicas.is_false:
        return has_enough_replicas
    if not brokers(topic.cluster):
        return unknown(phrase("unknown.no-broker-of-cluster"), topic.cluster.anchor)
    is_capped = brokers_at_least(topic.cluster, "3.7")
    if not is_capped.is_known:
        return is_capped
    return is_capped.at(all_origins([required, replicas]))


@fact
def writes_survive_broker_loss(topic: Topic) -> Value[bool]:
    """Return whether acks=all writes continue while any one broker is down."""
    return derive(
        lambda replicas, required: failure.writes_continue(replicas, required, lost=1),
        replication_factor(topic),
        effective_min_isr(topic),
    )


@fact
def reads_survive_broker_loss(topic: Topic) -> Value[bool]:
    """Return whether every partition keeps a leader while any one broker is down."""
    return replication_factor(topic).map(lambda replicas: failure.reads_continue(replicas, lost=1))


@fact
def is_durable(topic: Topic) -> Value[bool]:
    """Return whether acknowledged records survive the loss of any one disk."""
    return derive(failure.is_durable, replication_factor(topic), min_isr(topic))


def _broker_loss_cause(topic: Topic) -> Reason:
    """Return why the topic does not survive the loss of one broker, if that is certain."""
    replicas = replication_factor(topic).or_else(None)
    required = min_isr(topic).or_else(None)
    if replicas is None or required is None:
        return NO_REASON
    if replicas < failure.DURABLE_COPIES:
        return phrase("loss.one-replica", replicas=replicas)
    if required >= replicas:
        return phrase("loss.no-spare-replica", replicas=replicas, min_isr=required)
    if required < failure.DURABLE_COPIES:
        return phrase("loss.low-min-isr", replicas=replicas, min_isr=required)
    return NO_REASON


def topics_surviving_broker_loss(cluster: Cluster) -> list[Topic]:
    """Return the used topics, without those whose writes stop with a single broker."""
    topics = used_topics(cluster)
    return [topic for topic in topics if not writes_survive_broker_loss(topic).is_false]


def unseen_topics(cluster: Cluster) -> list[Value[bool]]:
    """Return an unknown value if a running cluster did not show all its topics."""
    if cluster.platform == "msk-serverless":  # No topic can override its replication.
        return []
    if cluster.gaps.unknown_topics_reason:
        return [unknown(cluster.gaps.unknown_topics_reason, cluster.anchor)]
    return []


def quorum_of_brokers(cluster: Cluster) -> Quorum | None:
    """Return the quorum if brokers are also controllers, so that it loses a vote with a broker."""
    if any(is_combined(node).is_true for node in brokers(cluster)):
        return quorum(cluster)
    return None


@fact
def survives_voter_loss(quorum: Quorum) -> Value[bool]:
    """Return whether a majority is left when any one voter is down."""
    return quorum.size.map(lambda voters: failure.quorum_continues(voters, 1))


@fact
def writes_survive_zone_loss(topic: Topic) -> Value[bool]:
    """Return whether acks=all writes continue while any one zone is down; unknown if zones are."""
    return derive(failure.writes_survive_zone, _zone_spreads(topic), min_isr(topic))


@fact
def spreads_over_zones(topic: Topic) -> Value[bool]:
    """Return whether no zone holds a majority of a partition's replicas, if there are several."""
    return _zone_spreads(topic).map(_has_no_majority_zone)


def _has_no_majority_zone(spreads: tuple[failure.ZoneSpread, ...]) -> bool:
    for spread in spreads:
        if spread.replicas != 1 and spread.lost >= failure.majority(spread.replicas):
            return False
    return True


@fact
def stays_replicated_after_zone_loss(topic: Topic) -> Value[bool]:
    """Return whether two replicas, and min.insync.replicas, are left when any one zone is down."""
    return derive(_stay_replicated, _zone_spreads(topic), min_isr(topic))


def _stay_replicated(spreads: tuple[failure.ZoneSpread, ...], min_in_sync: int) -> bool:
    required = max(failure.DURABLE_COPIES, min_in_sync)
    return all(spread.survivors >= required for spread in spreads)


@fact
def reads_survive_zone_loss(topic: Topic) -> Value[bool]:
    """Return whether every partition keeps a leader while any one zone is down."""
    return _zone_spreads(topic).map(_stay_readable)


def _stay_readable(spreads: tuple[failure.ZoneSpread, ...]) -> bool:
    return all(failure.reads_continue(spread.replicas, spread.lost) for spread in spreads)


@once
def _zone_spreads(topic: Topic) -> Value[tuple[failure.ZoneSpread, ...]]:
    """Return the actual or predicted spreads of the topic's partitions."""
    if topic.placement.is_known:
        return worst_rack(topic)
    zones = room_by_zone(topic.cluster)
    replicas = replication_factor(topic)
    brokers_by_zone = list(zones.need().values())
    origins = all_origins((zones, replicas))
    if sum(brokers_by_zone) < replicas.need():
        return unknown(phrase("placement.too-few-brokers"), *origins)
    spread = failure.predicted_spread(replicas.data, brokers_by_zone)
    return known((spread,), *origins)


@fact
def votes_by_zone(quorum: Quorum) -> Value[dict[str, int]]:
    """Return the number of voters by zone.

    The result is unknown unless every voter is described and has a rack.
    """
    configured = _votes_by_configured_zone(quorum)
    if configured is not None:
        return configured
    members = _voting_nodes(quorum)
    if not members:
        return unknown(phrase("unknown.voters"), quorum.anchor)

    votes: Counter[str] = Counter()
    for member in members:
        member_zone = zone(member)
        if not member_zone.is_known:
            return unknown(phrase("unknown.zone", node=member.name), *member_zone.origins)
        votes[member_zone.data] += copies(member).need()
    fullest_first = sorted(map(zone, members), key=lambda value: votes[value.data], reverse=True)
    return known(dict(votes), *all_origins(fullest_first))


def _votes_by_configured_zone(quorum: Quorum) -> Value[dict[str, int]] | None:
    """Count the voters by the zones in the user's configuration; None unless all have one."""
    if not quorum.voters or len(quorum.voters) != quorum.size.or_else(0):
        return None
    votes: Counter[str] = Counter()
    origins = []
    for voter in quorum.voters:
        name = zone_of_host(quorum.cluster, voter.host)
        if name is None:
            return None
        if name:
            votes[name] += 1
        origins.append(voter.origin)
    return known(dict(votes), *origins)


def _voting_nodes(quorum: Quorum) -> tuple[Node, ...]:
    """Return the nodes of the quorum, or none unless all of them are described."""
    members = controllers(quorum.cluster)
    if quorum.kind == "zookeeper":
        members = zookeepers(quorum.cluster)
    elif quorum.kind == "kraft-running":  # A controller may be only an observer.
        voter_ids = {voter.id for voter in voters(quorum.cluster)}
        members = tuple(node for node in members if broker_id(node) in voter_ids)
    if quorum.size.or_else(None) != described_process_count(members):
        return ()
    return members


@fact
def votes_by_host(quorum: Quorum) -> Value[dict[str, int]]:
    """Return the number of voters by machine; one host with several ports is one machine."""
    if quorum.kind == "kraft-running":
        for controller in controllers(quorum.cluster):
            controller.host.need()  # The address of a voter may belong to a tunnel.
    votes = Counter(voter.host.lower() for voter in quorum.voters)
    if quorum.cluster.running and quorum.kind == "kraft-static" and any(map(is_loopback, votes)):
        return unknown(phrase("placement.voters-on-loopback"), quorum.anchor)

    # A placeholder that several voters share may stand for a different host each time.
    shared_hosts = [host for host, count in votes.items() if count > 1]
    lists_all_voters = len(quorum.voters) == quorum.size.or_else(None)
    if "" in shared_hosts or any(map(placeholder, shared_hosts)) or not lists_all_voters:
        return unknown(phrase("placement.voter-hosts"), quorum.anchor)
    origins = dict.fromkeys(voter.origin for voter in quorum.voters)
    return known(dict(votes), *origins)


@fact
def survives_zone_loss(quorum: Quorum) -> Value[bool]:
    """Return whether a majority is left when any one zone is down; never true with two zones."""
    members = _voting_nodes(quorum)
    if are_spread(members):
        return quorum.size.map(_survives_when_evenly_spread)
    zones = possible_zones(members)
    if zones.is_known and 0 < len(zones.data) < REQUIRED_ZONES:
        return zones.with_data(False)
    return votes_by_zone(quorum).map(_survives_domain_loss)


def _survives_when_evenly_spread(voters: int) -> bool:
    in_fullest_zone = (voters + REQUIRED_ZONES - 1) // REQUIRED_ZONES  # rounded up
    return failure.quorum_continues(voters, lost=in_fullest_zone)


def _survives_domain_loss(votes_by_domain: dict[str, int]) -> bool:
    return failure.quorum_survives_domain_loss(list(votes_by_domain.values()))


@fact
def is_concentrated(quorum: Quorum) -> bool:
    """Return whether the loss of one zone or machine certainly leaves no majority of the voters."""
    survives_host_loss = votes_by_host(quorum).map(_survives_domain_loss)
    return survives_host_loss.is_false or survives_zone_loss(quorum).is_false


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
    topics_by_label = {}
    for topic in used_topics(cluster):
        if not _lacks_brokers(topic):
            topics_by_label[_topic_label(topic)] = topic
    cluster_quorum = quorum(cluster)

    result = []
    for label, topic in topics_by_label.items():
        result.append(_broker_loss_outcome(topic, label))
    if cluster_quorum is not None:
        survives = survives_voter_loss(cluster_quorum)
        if survives.is_true and (doubt := single_voter_doubt(cluster)):
            survives = unknown(doubt, cluster_quorum.anchor)
        if quorum_of_brokers(cluster):
            result.append(_quorum_outcome(cluster_quorum, "any broker", survives))
        else:
            result.append(_quorum_outcome(cluster_quorum, "any voter", survives))

    hosts = host_count(cluster)
    if hosts.or_else(None) == 1 and broker_count(cluster).or_else(None) != 0:
        result.append(_machine_loss_outcome(hosts))

    for label, topic in topics_by_label.items():
        result.append(_zone_loss_outcome(topic, label))
    if cluster_quorum is not None and brokers(cluster):
        survives = survives_zone_loss(cluster_quorum)
        result.append(_quorum_outcome(cluster_quorum, "any zone", survives))
    return tuple(result)


def _broker_loss_outcome(topic: Topic, label: Reason) -> Outcome:
    return Outcome(
        failure="any broker",
        subject=label,
        writes=writes_survive_broker_loss(topic),
        reads=reads_survive_broker_loss(topic),
        durable=is_durable(topic),
        cause=_broker_loss_cause(topic),
        topic=topic,
    )


def _machine_loss_outcome(hosts: Value[int]) -> Outcome:
    survives = known(False, *hosts.origins)
    return Outcome(
        failure="the machine",
        subject=phrase("subject.cluster"),
        writes=survives,
        reads=survives,
        durable=survives,
        cause=phrase("loss.one-machine"),
    )


def _zone_loss_outcome(topic: Topic, label: Reason) -> Outcome:
    return Outcome(
        failure="any zone",
        subject=label,
        writes=writes_survive_zone_loss(topic),
        reads=reads_survive_zone_loss(topic),
        durable=is_durable(topic),
        cause=_zone_loss_cause(topic),
        topic=topic,
    )


def _topic_label(topic: Topic) -> Reason:
    if topic.kind == "default":
        return phrase("subject.default-topics")
    if topic.kind == "connector":
        return phrase("subject.connector-topics")
    return phrase("subject.topic", name=topic.name)


def _lacks_brokers(topic: Topic) -> bool:
    """Return whether it needs more brokers than there are, so that Kafka never creates it."""
    if topic.cluster.running is not None:
        return False
    needed = replication_factor(topic).or_else(0)
    available = broker_count(topic.cluster).or_else(0)
    return 0 < available < needed


def _zone_loss_cause(topic: Topic) -> Reason:
    """Return why writes to the topic stop while a zone is down, if that is certain."""
    if not writes_survive_zone_loss(topic).is_false:
        return NO_REASON
    worst = min(_zone_spreads(topic).data, key=lambda spread: spread.survivors)
    if topic.placement.is_known:
        zones = len(rack_names(topic.cluster))
    else:
        zones = len(room_by_zone(topic.cluster).data)
    return phrase(
        "loss.crowded-zone",
        replicas=worst.replicas,
        zones=zones,
        lost=worst.lost,
        min_isr=effective_min_isr(topic).data,
    )


def _quorum_outcome(quorum: Quorum, failed: str, survives: Value[bool]) -> Outcome:
    size = quorum.size.or_else(0)
    if not survives.is_false:
        cause = NO_REASON
    elif size == 1:
        cause = phrase("loss.only-voter")
    else:
        cause = phrase("loss.too-few-voters", majority=failure.majority(size), total=size)
    label = phrase("subject.zookeeper" if quorum.kind == "zookeeper" else "subject.controllers")
    return Outcome(failed, label, writes=survives, reads=survives, durable=survives, cause=cause)
