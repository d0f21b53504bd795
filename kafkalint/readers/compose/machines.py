"""Compose files that hold the brokers of several machines, each of which starts its own service."""

from dataclasses import replace

from kafkalint.core.hosts import is_local
from kafkalint.core.phrases import phrase
from kafkalint.core.values import Value, known, unknown
from kafkalint.model import Cluster, Node
from kafkalint.model.addresses import voter_host
from kafkalint.model.identity import (
    container_names,
    listener_addresses,
    quorum,
    zookeeper_addresses,
)
from kafkalint.syntax.placeholders import placeholder

_ADVERTISED = "advertised.listeners"


def with_advertised_machines(cluster: Cluster) -> Cluster:
    """Return the cluster without its common host if its brokers advertise different machines."""
    names = container_names(cluster)
    advertised = {node: _advertised_hosts(node) for node in cluster.nodes}
    machines: dict[Node, list[str]] = {}
    for node, hosts in advertised.items():
        machines[node] = [host for host in hosts if host not in names and _is_machine(host, node)]
    machine_sets = [set(hosts) for hosts in machines.values() if hosts]
    if not machine_sets or set.intersection(*machine_sets):
        return cluster

    # Containers that use each other's names may share a host that has several addresses.
    used_hosts = {address.host for address in (*quorum(cluster), *zookeeper_addresses(cluster))}
    uses_names = not names.isdisjoint(used_hosts.union(*advertised.values()))
    nodes = []
    for node in cluster.nodes:
        candidates = [] if uses_names else machines[node]
        nodes.append(replace(node, host=_host(node, candidates)))
    return replace(cluster, nodes=tuple(nodes))


def _advertised_hosts(node: Node) -> list[str]:
    if _ADVERTISED not in node.settings:
        return []
    return [voter_host(address) for address in listener_addresses(node)]


def _is_machine(host: str, node: Node) -> bool:
    """Return whether a host that is no container's name is a machine, rather than a misspelling."""
    if is_local(host) or node.container is None:
        return False
    uses_host_network = node.container.network_mode.or_else("") == "host"
    is_resolved = uses_host_network or host in node.container.other_hosts
    return "." in host or is_resolved or placeholder(host) is not None


def _host(node: Node, machines: list[str]) -> Value[str]:
    setting = node.settings.get(_ADVERTISED)
    origins = setting.origins if setting else (node.anchor,)
    if machines and placeholder(machines[0]) is None:
        return known(machines[0], *origins)
    return unknown(phrase("placement.advertised-machines"), *origins)
