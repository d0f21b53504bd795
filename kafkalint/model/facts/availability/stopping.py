"""Whether nodes of a running cluster can be stopped now, and in which order."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass
from fnmatch import fnmatchcase

from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.values import Value
from kafkalint.model import Cluster, Endpoint, Node, Running
from kafkalint.model.facts.availability import running_losses
from kafkalint.model.facts.availability.controller_discovery import omits_voters, voter_ids
from kafkalint.model.facts.availability.ensemble import ensemble_left
from kafkalint.model.facts.availability.running_losses import PartitionId
from kafkalint.model.facts.failure_formulas import OFFLINE, REFUSES
from kafkalint.model.facts.listeners.resolution import inter_broker_listener
from kafkalint.model.facts.nodes import broker_id, brokers, is_zookeeper_mode, kafka_nodes
from kafkalint.model.facts.racks import zone
from kafkalint.model.facts.settings import effective

ZONE = "zone:"
_EXPIRED_ERROR = "certificate has expired"  # OpenSSL's X509_V_ERR_CERT_HAS_EXPIRED


@dataclass(frozen=True)
class Stop:
    """The damage that stopping some nodes would add.

    Attributes:
        unclean: Partitions that stay online only by an unclean election, which loses records.
        unknown: The reasons why there may be more damage.
        excepted: The topics whose partitions are listed but do not count.
        is_zookeeper_unchecked: Whether there is an ensemble, but no server is known on these hosts.
        host_warning: Why the brokers' hosts must stay up for ZooKeeper. It does not affect
            `is_safe`, which is about the brokers' processes.
    """

    offline: tuple[PartitionId, ...] = ()
    refusing: tuple[PartitionId, ...] = ()
    unclean: tuple[PartitionId, ...] = ()
    quorum_lost: bool = False
    unknown: tuple[str, ...] = ()
    excepted: frozenset[str] = frozenset()
    is_zookeeper_unchecked: bool = False
    host_warning: str = ""

    def counts(self, partitions: Collection[PartitionId]) -> bool:
        """Return whether any of the partitions belongs to a topic that is not excepted."""
        return any(partition.topic not in self.excepted for partition in partitions)

    @property
    def is_safe(self) -> bool | None:
        """Whether the stop is safe; None if no damage is proven but data is missing."""
        if self.counts(self.offline + self.refusing + self.unclean) or self.quorum_lost:
            return False
        return None if self.unknown else True


def targets(cluster: Cluster) -> dict[str, set[int]]:
    """Return the node IDs of each valid target, such as "3" or "zone:a"."""
    members = cluster.running.members if cluster.running else ()
    numbers = {*map(broker_id, cluster.nodes), *(member.id for member in members)}
    result = {str(number): {number} for number in sorted(numbers)}
    for node in cluster.nodes:
        if name := zone(node).or_else(""):
            result.setdefault(ZONE + name, set()).add(broker_id(node))
    return result


def restart_order(cluster: Cluster) -> list[Node]:
    """Return stopped nodes, standby controllers, brokers by zone, then the active controller.

    Brokers that list only some voters precede the voters, which cannot stop until that is fixed.
    """
    active = cluster.running.active_controller if cluster.running else None
    broker_ids = set(map(broker_id, brokers(cluster)))
    voters = voter_ids(cluster)

    def rank(node: Node) -> tuple[bool, bool, bool, bool, str, int]:
        number = broker_id(node)
        is_up = node.is_up.or_else(True)
        finds_leader = number in voters or not omits_voters(node)
        is_broker = number in broker_ids
        return number == active, is_up, finds_leader, is_broker, zone(node).or_else(""), number

    return sorted(kafka_nodes(cluster), key=rank)


def evaluate(cluster: Cluster, names: Collection[str], except_topics: Collection[str] = ()) -> Stop:
    """Return the damage of stopping the targets `names` together; `except_topics` are globs."""
    excepted = _matching_topics(cluster, except_topics)
    valid_targets = targets(cluster)
    stopped = _node_ids(valid_targets, names)
    quorum = _quorum_left(cluster, names)
    ensemble = ensemble_left(cluster, stopped)

    reasons = list(_missing_data(cluster, names, excepted))
    if quorum.is_unknown:
        reasons.append(quorum.reason)
    for name in names:
        if name not in valid_targets:
            reasons.append(phrase("loss.node-not-read", node=name))

    for number in sorted(running_losses.silent_brokers(cluster) - stopped):
        reasons.append(phrase("loss.broker-unreachable", id=number))
    reasons += _expired_peer_certificates(cluster)

    added: dict[int, list[PartitionId]] = {OFFLINE: [], REFUSES: []}
    unclean: list[PartitionId] = []
    for group, before, after, doubts, is_unclean in running_losses.impacts(cluster, stopped):
        if any(partition.topic not in excepted for partition in group.members):
            reasons += doubts
        if after is not None and after != before:
            added[after] += group.members
        if is_unclean:
            unclean += group.members
    return Stop(
        offline=tuple(sorted(added[OFFLINE])),
        refusing=tuple(sorted(added[REFUSES])),
        unclean=tuple(sorted(unclean)),
        quorum_lost=quorum.is_false,
        unknown=tuple(dict.fromkeys(str(reason) for reason in reasons if reason)),
        excepted=excepted,
        is_zookeeper_unchecked=ensemble.is_absent and is_zookeeper_mode(cluster).is_true,
        host_warning=str(_host_warning(cluster, names, ensemble)),
    )


def _expired_peer_certificates(cluster: Cluster) -> Iterator[Reason]:
    """Yield each expired certificate that a restarted node would have to accept.

    Open connections outlive a certificate, so the cluster looks healthy until a node reconnects.
    """
    running = cluster.running or Running()
    for endpoint in running.endpoints:
        if _has_expired(endpoint, running) and _connects_nodes(endpoint):
            yield phrase(
                "loss.peer-certificate-expired", listener=endpoint.listener, node=endpoint.node_name
            )


def _has_expired(endpoint: Endpoint, running: Running) -> bool:
    ends = [certificate.not_after for certificate in endpoint.chain.or_else(None) or ()]
    if not ends:
        return endpoint.trust_error == _EXPIRED_ERROR
    return any(end < (running.taken_at or 0) for end in ends if end is not None)


def _connects_nodes(endpoint: Endpoint) -> bool:
    if endpoint.is_quorum:
        return True
    for node in brokers(endpoint.cluster):
        if broker_id(node) == endpoint.broker:
            names = (inter_broker_listener(node), effective(node, "control.plane.listener.name"))
            return endpoint.listener.upper() in [str(name.or_else("")).upper() for name in names]
    return False


def _host_warning(cluster: Cluster, names: Collection[str], ensemble: Value[bool]) -> Reason:
    """Return why the hosts of the brokers among `names` must stay up, if ZooKeeper needs them."""
    if ensemble.is_absent or ensemble.is_true:
        return NO_REASON
    named = (node for node in brokers(cluster) if str(broker_id(node)) in names)
    hosts = ", ".join(sorted({node.host.or_else(node.name) for node in named}))
    if not hosts:
        return NO_REASON  # A zone stops with its hosts, so its result includes ZooKeeper.
    cause = ensemble.reason if ensemble.is_unknown else phrase("quorum.zookeeper-majority-lost")
    return phrase("quorum.keep-zookeeper-hosts", hosts=hosts, cause=cause)


def _quorum_left(cluster: Cluster, names: Collection[str]) -> Value[bool]:
    valid_targets = targets(cluster)
    quorum = running_losses.quorum_left(cluster, _node_ids(valid_targets, names))
    if not quorum.is_absent:
        return quorum
    # A zone stops with its hosts, but a node stops alone.
    zones = [name for name in names if name.startswith(ZONE)]
    return ensemble_left(cluster, _node_ids(valid_targets, zones))


def _node_ids(valid_targets: Mapping[str, set[int]], names: Collection[str]) -> frozenset[int]:
    return frozenset(number for name in names for number in valid_targets.get(name, ()))


def _matching_topics(cluster: Cluster, patterns: Collection[str]) -> frozenset[str]:
    return frozenset(
        topic.name
        for pattern in patterns
        for topic in cluster.declared_topics
        if fnmatchcase(topic.name, pattern)
    )


def _missing_data(
    cluster: Cluster, names: Collection[str], excepted: Collection[str]
) -> Iterator[Reason]:
    yield cluster.gaps.unknown_nodes_reason
    yield cluster.gaps.unknown_topics_reason
    if not all(
        topic.placement.is_known or topic.name in excepted for topic in cluster.declared_topics
    ):
        yield phrase("loss.partitions-not-read")
    if any(name.startswith(ZONE) for name in names):
        yield from _missing_zone_data(cluster)


def _missing_zone_data(cluster: Cluster) -> Iterator[Reason]:
    is_kraft = any(
        "process.roles" in node.settings for node in cluster.nodes if not node.incomplete_reason
    )
    has_quorum = cluster.running is not None and cluster.running.has_quorum
    if is_kraft and not has_quorum and cluster.managed is None:
        yield phrase("loss.controller-zones-unknown")
    alive = (node for node in cluster.nodes if node.is_up.or_else(True))
    if without_zone := ", ".join(node.name for node in alive if not zone(node).is_known):
        yield phrase("loss.zones-unknown", nodes=without_zone)
