"""Checks that writes and the quorum survive the loss of a broker or a zone."""

from collections.abc import Callable, Sequence

from kafkalint.checks import Problem, Problems, check
from kafkalint.core.phrases import phrase
from kafkalint.core.values import Value, all_of, unknown
from kafkalint.model import Cluster, Topic, platform_of
from kafkalint.model.facts import fact
from kafkalint.model.facts.availability.failure_outcomes import (
    spreads_over_zones,
    survives_voter_loss,
    survives_zone_loss,
    topics_surviving_broker_loss,
    unseen_topics,
    writes_survive_broker_loss,
    writes_survive_zone_loss,
)
from kafkalint.model.facts.availability.running_losses import DomainKind, losses
from kafkalint.model.facts.durability import two_zones_suffice
from kafkalint.model.facts.health.partition_state import is_placed, partitions_sharing_racks
from kafkalint.model.facts.nodes import brokers, described_process_count, has_one_broker
from kafkalint.model.facts.quorum import quorum
from kafkalint.model.facts.racks import (
    brokers_without_rack,
    is_on_one_machine,
    max_machines_by_address,
    zone_count,
)
from kafkalint.model.facts.topics import used_topics


@check
def broker_loss(cluster: Cluster) -> Problems:
    """Yield a problem if acks=all writes to a topic stop while one broker is down."""
    yield from _stopped_writes(used_topics(cluster), writes_survive_broker_loss)
    yield from _unconfirmed_survival(cluster, "broker", writes_survive_broker_loss)
    yield from unseen_topics(cluster)


@check
def zone_loss(cluster: Cluster) -> Problems:
    """Yield the problems that the loss of a zone causes, and the loss of one node does not.

    Raises:
        Undecided: The number or the zones of the voters are unknown.
    """
    yield from _stopped_writes(_zone_dependent_topics(cluster), writes_survive_zone_loss)
    yield from _concentrated_replicas(cluster)
    yield from _unconfirmed_survival(cluster, "rack", writes_survive_zone_loss)
    yield from unseen_topics(cluster)
    yield from _lost_quorum(cluster)


def _stopped_writes(topics: Sequence[Topic], survives: Callable[[Topic], Value[bool]]) -> Problems:
    all_survive = all_of(map(survives, topics))
    if all_survive.is_false:
        stopped = [topic for topic in topics if survives(topic).is_false]
        yield Problem("writes-stop", all_survive.origins, topic=stopped[0], count=len(stopped))
    elif all_survive.is_unknown:
        yield all_survive


def _concentrated_replicas(cluster: Cluster) -> Problems:
    """Yield a problem for the first topic that has most of its replicas in one zone."""
    if zone_count(cluster).or_else(0) == 2 and not two_zones_suffice(cluster):
        return  # Another rule reports too few zones.
    for topic in _zone_dependent_topics(cluster):
        if writes_survive_zone_loss(topic).is_false:
            return  # This is reported as "writes-stop".
    for topic in used_topics(cluster):
        is_spread = spreads_over_zones(topic)
        if is_spread.is_false and not _has_unused_rack(topic):
            yield Problem("replicas-concentrated", is_spread.origins, topic=topic)
            return


def _has_unused_rack(topic: Topic) -> bool:
    return is_placed(topic) and bool(partitions_sharing_racks(topic).or_else(()))


def _unconfirmed_survival(
    cluster: Cluster, kind: DomainKind, survives: Callable[[Topic], Value[bool]]
) -> Problems:
    """Yield an unknown if the layout survives such a loss, but the current replicas may not."""
    if not _has_partitions_at_risk(cluster, kind):
        return
    if all(survives(topic).is_true for topic in used_topics(cluster)):
        yield unknown(phrase("unknown.spare-replicas"), cluster.anchor)


def _has_partitions_at_risk(cluster: Cluster, kind: DomainKind) -> bool:
    for loss in losses(cluster):
        if loss.kind == kind and (loss.offline or loss.refusing or loss.uncounted):
            return True
    return False


def _lost_quorum(cluster: Cluster) -> Problems:
    cluster_quorum = quorum(cluster)
    if cluster_quorum is None or survives_voter_loss(cluster_quorum).is_false:
        return
    survives = survives_zone_loss(cluster_quorum)
    if not survives.need():
        yield Problem("quorum-lost", survives.origins, voters=cluster_quorum.size)


def _zone_dependent_topics(cluster: Cluster) -> list[Topic]:
    """Return the topics whose fate in a zone outage depends on the layout of the zones.

    The others fail with a single broker already, or have replicas that a reassignment can spread.
    Rules of their own report them.
    """
    return [topic for topic in topics_surviving_broker_loss(cluster) if not _has_unused_rack(topic)]


@fact
def needs_racks(cluster: Cluster) -> bool:
    """Return whether racks matter: false for one broker, or one machine without racks."""
    if has_one_broker(cluster):
        return False
    is_one_docker_host = platform_of(cluster).is_single_host and is_on_one_machine(cluster)
    if is_one_docker_host or max_machines_by_address(cluster).or_else(None) == 1:
        without_rack = brokers_without_rack(cluster).or_else(0)
        return without_rack != described_process_count(brokers(cluster))
    return True


@fact
def sizes_itself(cluster: Cluster) -> bool:
    """Return whether the platform decides on the number of brokers."""
    return cluster.managed is not None and cluster.managed.brokers.is_absent
