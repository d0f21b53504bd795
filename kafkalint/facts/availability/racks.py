"""Racks (zones) and machines of the brokers."""

from __future__ import annotations

from collections import Counter
from fnmatch import fnmatchcase

from kafkalint.facts import fact
from kafkalint.facts.nodes.node_roles import broker_count, brokers, copies, described, is_confined
from kafkalint.facts.settings.effective_settings import effective
from kafkalint.model import Cluster, Node
from kafkalint.values import (
    Provenance,
    Undecided,
    Value,
    absent,
    all_origins,
    derive,
    known,
    unknown,
)

_ENOUGH = 1000
"""More brokers than any topic has replicas."""
_PROVENANCES = (Provenance.KAFKA, Provenance.DERIVED)


@fact
def rack(node: Node) -> Value[str]:
    """broker.rack, by which Kafka spreads replicas; absent if not set."""
    value = effective(node, "broker.rack")
    if value.is_known and not str(value.data).strip():
        return absent(*value.origins)
    return value


def zone_of_host(cluster: Cluster, host: str) -> str | None:
    """The zone of a machine as the user's configuration names it."""
    return next((cluster.zones[name] for name in cluster.zones if fnmatchcase(host, name)), None)


@fact
def zone(node: Node) -> Value[str]:
    """The zone of its machine, from the configuration or else from broker.rack."""
    named = zone_of_host(node.cluster, node.host.data) if node.host.is_known else None
    if named is not None:
        return known(named, *node.host.origins)
    return rack(node) if node.software == "kafka" else absent(node.anchor)


@fact
def brokers_with_rack(cluster: Cluster) -> Value[int]:
    """Number of described brokers with a rack; on a managed platform, all of them."""
    members = brokers(cluster)
    if cluster.managed is not None:
        return known(described(members), *(node.anchor for node in members))
    with_rack = [node for node in members if "broker.rack" in node.supplied or rack(node).get()]
    places = all_origins([rack(node) for node in with_rack or members])
    return Value(described(with_rack), places, _PROVENANCES[bool(with_rack)])


@fact
def zone_sizes(cluster: Cluster) -> Value[dict[str, int]]:
    """Number of brokers by zone; unknown unless every broker is described and has a rack."""
    members, managed = brokers(cluster), cluster.managed
    if managed is not None and managed.zones.is_absent:
        raise Undecided("the platform chooses the zones", *managed.zones.origins)
    if managed is not None:
        managed.zones.need()
    broker_count(cluster).need()
    sizes: Counter[str] = Counter()
    for node in members:
        if rack(node).is_absent:
            raise Undecided(f"broker.rack is not set on {node.name}", *rack(node).origins)
        sizes[rack(node).need()] += copies(node).need()
    return known(dict(sizes), *all_origins(map(rack, members)))


@fact
def zone_count(cluster: Cluster) -> Value[int]:
    """Number of zones with brokers; unknown if a rack is.

    Three files of brokers or more count as all of the cluster.
    """
    if cluster.managed is not None and not cluster.managed.zones.is_absent:
        return cluster.managed.zones
    racks = [zone(node) for node in brokers(cluster)]
    if cluster.managed is None and len(racks) >= 3 and all(value.is_known for value in racks):
        return known(len({value.data for value in racks}), *all_origins(racks))
    return zone_sizes(cluster).map(len)


@fact
def zones_possible(cluster: Cluster) -> int:
    """Number of zones that the brokers could cover, with one broker in each."""
    return broker_count(cluster).or_else(_ENOUGH) or _ENOUGH


@fact
def room_by_zone(cluster: Cluster) -> Value[dict[str, int]]:
    """`zone_sizes`, or enough brokers in each zone if a platform balances an unknown number."""
    sizes, managed = zone_sizes(cluster), cluster.managed
    if sizes.is_known or managed is None or not managed.zones.is_known:
        return sizes
    return managed.zones.map(lambda count: {str(number): _ENOUGH for number in range(count)})


@fact
def host_count(cluster: Cluster) -> Value[int]:
    """Number of machines that run brokers; a Compose project runs on one."""
    members = brokers(cluster)
    if not members:
        return absent(cluster.anchor)
    for node in members:
        if not node.host.is_known:
            reason = node.host.reason or "these files do not say which machine runs each broker"
            return unknown(reason, *node.host.origins)
    hosts = [node.host for node in members]
    if cluster.unknown_nodes_reason and not is_confined(cluster):
        return unknown(cluster.unknown_nodes_reason, *all_origins(hosts))
    places = dict.fromkeys((*all_origins(hosts), *(node.anchor for node in members)))
    return derive(lambda *names: len({*names}), *hosts).at(tuple(places))
