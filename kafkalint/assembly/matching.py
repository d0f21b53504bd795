"""The files that describe a running cluster: those of its brokers, its topics and its ACLs."""

from collections.abc import Mapping, Sequence
from functools import reduce
from itertools import filterfalse
from typing import NamedTuple

from kafkalint.core.errors import UsageError
from kafkalint.core.hosts import is_loopback
from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.values import absent
from kafkalint.core.visible import visible
from kafkalint.model import Cluster
from kafkalint.model.addresses import Address, find_addresses
from kafkalint.model.facts.drift import numeric_node_id
from kafkalint.model.facts.listeners.container_ports import advertised_listeners
from kafkalint.model.facts.nodes import brokers
from kafkalint.model.owners import PROVIDER_PREFIX, with_part

_MAX_LISTED_CLUSTERS = 5


class Match(NamedTuple):
    """The description of a running cluster, and why each other cluster is not a part of it."""

    described: Cluster
    left_out: Mapping[Cluster, Reason]


class _Similarity(NamedTuple):
    """What two clusters share, the strongest evidence first."""

    has_same_id: bool = False
    addresses: int = 0
    names: int = 0  # node IDs and topics, which other environments repeat


class _BrokerAddresses(NamedTuple):
    """Where a running cluster can be reached.

    Attributes:
        hosts: The brokers of a managed service, which hides the ports of its other listeners.
    """

    known: frozenset[Address]
    hosts: frozenset[str]

    def includes(self, address: Address) -> bool:
        return address in self.known or address.host in self.hosts


def match_files(clusters: Sequence[Cluster], running: Cluster) -> Match:
    """Return what `clusters` describe of a running cluster.

    It is matched among the clusters that have Kafka nodes. Topics, ACLs and users belong to it too
    if they are sent to one of its brokers, or if that is unknown and there is no other cluster.

    Raises:
        UsageError: Nothing describes it, or several clusters match equally well.
    """
    candidates = [cluster for cluster in clusters if _has_kafka_nodes(cluster)]
    with_nodes = [_most_similar(candidates, running)] if candidates else []
    left_out = _left_out(clusters, with_nodes, running)
    taken = [cluster for cluster in clusters if cluster not in left_out]
    parts = list(dict.fromkeys((*with_nodes, *taken)))
    if not parts:
        raise _no_match_error(left_out)
    return Match(reduce(with_part, parts), left_out)


def is_recognised(described: Cluster, running: Cluster) -> bool:
    """Return whether the clusters share an ID, address, node ID or topic."""
    return _similarity(described, running) > _Similarity()


def _has_kafka_nodes(cluster: Cluster) -> bool:
    return any(node.software == "kafka" for node in cluster.nodes)


def _most_similar(candidates: Sequence[Cluster], running: Cluster) -> Cluster:
    if len(candidates) == 1:
        _reject_other_id(candidates[0], running)
        return candidates[0]

    similarities = {cluster: _similarity(cluster, running) for cluster in candidates}
    highest = max(similarities.values())
    most_similar = [cluster for cluster in candidates if similarities[cluster] == highest]
    if len(most_similar) == 1 and highest > _Similarity():
        return most_similar[0]
    names = ", ".join(cluster.id for cluster in most_similar[:_MAX_LISTED_CLUSTERS])
    raise UsageError(
        f"these files describe {len(candidates)} clusters, and none clearly matches the running "
        f"one: {names}",
        remedy="pass only that cluster's files: --against PATH",
    )


def _left_out(
    clusters: Sequence[Cluster], with_nodes: Sequence[Cluster], running: Cluster
) -> dict[Cluster, Reason]:
    """Return why clusters are not compared. `with_nodes` has the matching one, if there is any."""
    addresses = _broker_addresses(running, with_nodes)
    tied = [*with_nodes, *(part for part in clusters if _connects_only_to(addresses, part))]
    untied = [cluster for cluster in clusters if cluster not in tied]
    reasons = {}
    for cluster in untied:
        has_rival = _has_rival(cluster, untied, tied)
        if cluster.configured.declaration and not (with_nodes or has_rival):
            continue  # Its owner has declared that it is this cluster.
        if reason := _mismatch(cluster, with_nodes, running, addresses):
            reasons[cluster] = reason
        elif has_rival:
            reasons[cluster] = phrase("drift.unknown-owner")
    return reasons


def _mismatch(
    part: Cluster, with_nodes: Sequence[Cluster], running: Cluster, addresses: _BrokerAddresses
) -> Reason:
    """Return what shows that a part belongs to another cluster, or NO_REASON."""
    if not _declares_resources(part):
        return phrase("drift.other-cluster")
    foreign = [server for server in _provider_addresses(part) if not addresses.includes(server)]
    if foreign:
        listed = sorted(f"{address.host}:{address.port}" for address in foreign)
        return phrase("drift.other-address", addresses=visible(", ".join(listed)))
    if any(_is_known_to_differ(part, cluster, running) for cluster in with_nodes):
        return phrase("drift.other-cluster")
    return NO_REASON


def _has_rival(part: Cluster, untied: Sequence[Cluster], tied: Sequence[Cluster]) -> bool:
    """Return whether the files describe a further cluster, to which a part may belong."""
    if any(other is not part and _is_separate_cluster(other) for other in untied):
        return True
    # Two stacks do not manage the same topic of one cluster.
    return any(_managed_topics(part) & _managed_topics(other) for other in tied)


def _managed_topics(cluster: Cluster) -> set[str]:
    return {topic.name for topic in cluster.declared_topics if topic.manager}


def _is_known_to_differ(part: Cluster, described: Cluster, running: Cluster) -> bool:
    if part.platform == "kafka":
        return False  # Its tool works with any platform.
    # The reader of a stack has already attached the resources that name its cluster.
    is_same_stack = part.entry_point == described.entry_point
    return is_same_stack or part.platform != running.platform


def _declares_resources(cluster: Cluster) -> bool:
    """Return whether it has no nodes, but can have topics, ACLs or users."""
    if cluster.nodes:
        return False
    has_resources = bool(cluster.declared_topics or cluster.acls)
    return has_resources or cluster.platform == "kafka" or cluster.managed is not None


def _is_separate_cluster(cluster: Cluster) -> bool:
    return cluster.is_kafka or bool(_provider_addresses(cluster))


def _connects_only_to(addresses: _BrokerAddresses, part: Cluster) -> bool:
    """Return whether every provider of some topics, ACLs or users is known to use an address."""
    if not _declares_resources(part):
        return False
    lists = provider_lists(part)
    return bool(lists) and all(any(map(addresses.includes, servers)) for servers in lists)


def _provider_addresses(part: Cluster) -> set[Address]:
    return set().union(*provider_lists(part))


def provider_lists(part: Cluster) -> list[set[Address]]:
    """Return the bootstrap servers of each provider; an empty set where they are unknown."""
    lists = []
    for service in part.related_services:
        if service.name.startswith(PROVIDER_PREFIX):
            servers = service.settings.get("bootstrap.servers", absent())
            lists.append(set(find_addresses(servers.or_else(""))))
    return lists


def _broker_addresses(running: Cluster, with_nodes: Sequence[Cluster]) -> _BrokerAddresses:
    known = _bootstrap_addresses(running).union(*map(_bootstrap_addresses, with_nodes))
    hosts = {node.host.or_else("") for node in brokers(running) if running.managed}
    return _BrokerAddresses(frozenset(known), frozenset(filterfalse(is_loopback, hosts)))


def _bootstrap_addresses(cluster: Cluster) -> set[Address]:
    """Return the addresses that its brokers advertise, and those through which it was read."""
    dialled = cluster.running.bootstrap if cluster.running else ()
    addresses = set(find_addresses(",".join(dialled)))
    for node in brokers(cluster):
        for listener in advertised_listeners(node):
            host = listener.advertised_host.or_else("")
            port = listener.advertised_port.or_else(None)
            if host and port:
                addresses.add(Address(host.lower(), str(port)))
    return addresses


def _no_match_error(left_out: Mapping[Cluster, Reason]) -> UsageError:
    message = "these files describe no Kafka cluster to compare with the running one"
    for cluster, reason in left_out.items():
        if _declares_resources(cluster):
            return UsageError(message, remedy=f"{visible(cluster.anchor.path)} {reason}")
    return UsageError(message)


def _reject_other_id(described: Cluster, running: Cluster) -> None:
    described_id = _cluster_id(described)
    running_id = _cluster_id(running)
    if described_id and running_id and described_id != running_id:
        raise UsageError(
            f"these files describe cluster {described_id}, but the running cluster is {running_id}",
            remedy="pass the files of the running cluster: --against PATH",
        )


def _cluster_id(cluster: Cluster) -> str:
    return cluster.metadata.get("cluster.id", absent()).or_else("")


def _similarity(cluster: Cluster, running: Cluster) -> _Similarity:
    cluster_id = _cluster_id(cluster)
    addresses = _bootstrap_addresses(cluster) | _provider_addresses(cluster)
    return _Similarity(
        has_same_id=bool(cluster_id) and cluster_id == _cluster_id(running),
        addresses=len(addresses & _bootstrap_addresses(running)),
        names=len(_names(cluster) & _names(running)),
    )


def _names(cluster: Cluster) -> set[str]:
    names = {f"topic {topic.name}" for topic in cluster.declared_topics}
    for node in cluster.nodes:
        names.add(f"node {numeric_node_id(node)}")
        for key in ("advertised.listeners", "listeners"):
            listeners = node.settings.get(key, absent()).or_else("")
            names.update(listener.strip() for listener in listeners.split(","))
    return names - {"node None", ""}
