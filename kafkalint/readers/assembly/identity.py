"""What identifies the cluster of a description: its ensemble, its IDs, its addresses.

Every Kafka node in ZooKeeper mode names the ensemble that keeps its metadata, and a cluster
is the nodes that name the same part of the same one. That is evidence only where nothing of
it is unknown: names with placeholders are the same in every environment.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import NamedTuple

from kafkalint.core.values import absent
from kafkalint.model import Cluster, Node
from kafkalint.model.addresses import QUORUM_KEYS, Address, servers, voters
from kafkalint.model.facts.quorum import SERVER

_THIS_MACHINE = frozenset({"localhost", "127.0.0.1", "::1", "0.0.0.0", "::", ""})


class Identity(NamedTuple):
    """What the Kafka nodes of one description agree on.

    `ensemble`: the servers that they connect to (host and port), and `chroot` the part of it
    that they use; `ids`: their broker ids; `addresses`: host:port of every listener that
    names its host; `is_whole` where every node has an id.
    """

    ensemble: frozenset[tuple[str, str]]
    chroot: str
    ids: frozenset[str]
    addresses: frozenset[str]
    is_whole: bool

    @property
    def ensemble_hosts(self) -> frozenset[str]:
        """The machines or containers of the ensemble; "" is the one that asks."""
        return frozenset("" if host in _THIS_MACHINE else host for host, _ in self.ensemble)

    @property
    def hosts(self) -> frozenset[str]:
        """The machines that the nodes say they listen on."""
        return frozenset(map(_host, self.addresses))


def identify(cluster: Cluster) -> Identity | None:
    """What the Kafka nodes of `cluster` agree on; None without ZooKeeper or certainty."""
    nodes = [node for node in cluster.nodes if node.software == "kafka"]
    connects = {_text(node, "zookeeper.connect").lower() for node in nodes}
    if len(connects) != 1 or not (connect := connects.pop()):
        return None
    listed, chroot = servers(connect)
    ids = {_text(node, "broker.id") or _text(node, "node.id") for node in nodes}
    ids = {text for text in ids if text.isdigit()}
    addresses = frozenset(address for node in nodes for address in listener_addresses(node))
    ensemble = frozenset((each.host, each.port) for each in listed)
    return Identity(ensemble, chroot, frozenset(ids), addresses, len(ids) == len(nodes))


def quorum(cluster: Cluster) -> tuple[Address, ...]:
    """The voters that all nodes name alike, if they do; bootstrap servers where those are named."""
    texts = {_text(node, key) for node in cluster.nodes for key in QUORUM_KEYS} - {""}
    named = {tuple(sorted(voters(text))) for text in texts}
    addresses = named.pop() if len(named) == 1 else ()
    return addresses if all(address.is_literal for address in addresses) else ()


def number(node: Node) -> str:
    """The id of a node; "" where it is not known."""
    return _text(node, "node.id") or _text(node, "broker.id")


def ensemble_hosts(ensemble: Cluster) -> frozenset[str]:
    """The names of the ZooKeeper servers of `ensemble`; empty where one of them is unknown."""
    lines = [
        value
        for node in ensemble.nodes
        for key, value in node.settings.items()
        if SERVER.match(key)
    ]
    if not all(line.is_known for line in lines):
        return frozenset()
    return container_names(ensemble).union(_host(line.data.lower()) for line in lines)


def container_names(cluster: Cluster) -> frozenset[str]:
    """The names by which the nodes of `cluster` reach each other in their Docker network."""
    return frozenset(
        name.lower() for node in cluster.nodes if node.container for name in node.container.names
    )


def _host(entry: str) -> str:
    """The host of "zk1:2181", "zk1" or "zk1:2888:3888"; "" for this machine."""
    bracketed = entry.startswith("[")
    name = entry[1:].partition("]")[0] if bracketed else entry.partition(":")[0]
    return "" if name in _THIS_MACHINE else name


def listener_addresses(node: Node) -> Iterator[str]:
    """host:port of every listener of the node that names its host."""
    text = _text(node, "advertised.listeners") or _text(node, "listeners")
    addresses = (listener.strip().partition("://")[2] for listener in text.lower().split(","))
    return filter(_host, addresses)


def _text(node: Node, key: str) -> str:
    return (node.settings.get(key, absent()).or_else("") or "").strip()
