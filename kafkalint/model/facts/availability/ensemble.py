"""The ZooKeeper servers of a running cluster: where they run, and which of them answer."""

from collections import defaultdict
from collections.abc import Collection, Iterable
from typing import NamedTuple

from kafkalint.core.hosts import is_loopback, is_same_host
from kafkalint.core.phrases import phrase
from kafkalint.core.values import Value, absent, known, unknown
from kafkalint.model import Cluster, Node, OpenPort, Running, addresses
from kafkalint.model.addresses import split_address
from kafkalint.model.facts import once
from kafkalint.model.facts.failure_formulas import majority
from kafkalint.model.facts.listeners.resolution import listeners
from kafkalint.model.facts.migration import zookeeper_brokers
from kafkalint.model.facts.nodes import broker_id, brokers
from kafkalint.model.facts.settings import setting_text

_CLIENT_PORT = "2181"


class _Server(NamedTuple):
    """A server in zookeeper.connect.

    Attributes:
        host: The name of its host as the brokers there have it, or else as it is listed.
    """

    host: str
    port: str

    def __str__(self) -> str:
        return f"{self.host}:{self.port}"


def needs_ensemble(cluster: Cluster) -> bool:
    """Return whether a broker uses a self-managed ZooKeeper, as in a migration some still do."""
    return cluster.managed is None and bool(zookeeper_brokers(cluster))


def silent_servers(cluster: Cluster) -> list[OpenPort]:
    """Return the probed servers that open no session, or accept no connection, while others do.

    If all behave alike, the cause may be a firewall or TLS, and the result is empty.
    """
    probes = _probes(cluster)
    # Without a majority, or with TLS, a running server accepts connections but opens no session.
    reachable = {_probed_server(probe) for probe in probes if probe.answers.is_known}
    alive = _answering_servers(cluster) or reachable
    if not alive:
        return []
    return [probe for probe in probes if _probed_server(probe) not in alive]


def ensemble_left(cluster: Cluster, lost_brokers: Collection[int]) -> Value[bool]:
    """Return whether a majority of the ensemble answers without the hosts of these brokers.

    The result is absent if no server is known to run on those hosts.
    """
    lost_nodes = [node for node in brokers(cluster) if broker_id(node) in lost_brokers]
    lost_hosts = {node.host.or_else("") for node in lost_nodes}
    listed = _servers_by_broker(cluster)
    servers = set().union(*listed.values())
    remaining = {server for server in servers if server.host not in lost_hosts}
    if remaining == servers:
        return absent(cluster.anchor)

    needed = majority(len(servers))
    if len(remaining) < needed:
        return known(False, cluster.anchor)
    answering = remaining & _answering_servers(cluster)
    if len(answering) < needed:
        silent = remaining.intersection(map(_probed_server, silent_servers(cluster)))
        if len(remaining - silent) < needed:
            return unknown(phrase("quorum.silent-zookeeper", servers=_names(silent)))
        unconfirmed = _names(remaining - answering)
        return unknown(phrase("quorum.unconfirmed-zookeeper", servers=unconfirmed))
    for number, broker_servers in listed.items():
        if number not in lost_brokers and broker_servers.isdisjoint(answering):
            return unknown(phrase("quorum.no-listed-zookeeper-left", id=number))
    return known(True, cluster.anchor)


def _names(servers: Iterable[_Server]) -> str:
    return ", ".join(map(str, sorted(servers)))


def _probes(cluster: Cluster) -> list[OpenPort]:
    running = cluster.running or Running()
    return [port for port in running.ports if port.service == "zookeeper"]


@once
def _answering_servers(cluster: Cluster) -> set[_Server]:
    return {_probed_server(probe) for probe in _probes(cluster) if probe.answers.is_true}


@once
def _probed_server(probe: OpenPort) -> _Server:
    host, port = split_address(probe.name.lower())
    for node in brokers(probe.cluster):
        if broker_id(node) == probe.broker and node.host.is_known:
            return _Server(node.host.data, port)
    return _Server(_broker_host(probe.cluster, host), port)


@once
def _servers_by_broker(cluster: Cluster) -> dict[int, set[_Server]]:
    if not needs_ensemble(cluster):
        return {}
    servers = defaultdict(set)
    for node in zookeeper_brokers(cluster):
        listed, _ = addresses.servers(setting_text(node, "zookeeper.connect"))
        for address in listed:
            servers[broker_id(node)].add(_listed_server(node, address))
    return dict(servers)


def _listed_server(node: Node, address: addresses.Address) -> _Server:
    host = address.host.strip("[]")
    port = address.port or _CLIENT_PORT
    if is_loopback(host):
        return _Server(node.host.or_else(host), port)
    for probe in _probes(node.cluster):
        if probe.name.lower() == f"{host}:{port}":
            return _probed_server(probe)
    return _Server(_broker_host(node.cluster, host), port)


def _broker_host(cluster: Cluster, name: str) -> str:
    """Return the host of the brokers that advertise a name, or the name if that is no one host."""
    hosts = set()
    for node in brokers(cluster):
        names = [node.host, *(listener.advertised_host for listener in listeners(node))]
        if any(is_same_host(name, other.or_else("")) for other in names):
            hosts.add(node.host.or_else(name))
    return hosts.pop() if len(hosts) == 1 else name
