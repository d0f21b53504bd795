"""The ensemble, node IDs and addresses that identify a cluster, whether in files or running.

In ZooKeeper mode, nodes with the same ensemble and chroot form a cluster. Only fully known
values count, because placeholders are identical in every environment. A blank for a person to fill
in, such as `<zookeeper host>`, may be the same host as any other blank.
"""

from collections.abc import Iterator
from typing import NamedTuple

from kafkalint.core.phrases import Reason, phrase
from kafkalint.core.values import absent
from kafkalint.model import Cluster, Node
from kafkalint.model.addresses import QUORUM_KEYS, Address, servers, voters, zookeeper_server
from kafkalint.model.facts.quorum import SERVER
from kafkalint.syntax.placeholders import blank_to_fill_in, placeholder

_THIS_MACHINE = frozenset({"localhost", "127.0.0.1", "::1", "0.0.0.0", "::", ""})
_ANY_BLANK = "<host>"
_CLIENT_PORT = "2181"  # for an address without one (ConnectStringParser)


class EnsembleMembership(NamedTuple):
    """The ZooKeeper ensemble that a group of brokers joins, and their IDs and addresses in it.

    `ensemble` holds the host and port of each ZooKeeper server, `ids` the broker IDs, and
    `addresses` the host:port of listeners with a host. `is_whole` is true if every node has a
    distinct ID.
    """

    ensemble: frozenset[tuple[str, str]]
    chroot: str
    ids: frozenset[str]
    addresses: frozenset[str]
    is_whole: bool

    @property
    def ensemble_hosts(self) -> frozenset[str]:
        """The ZooKeeper hosts, with "" for localhost."""
        return frozenset(_unless_local(host) for host, _ in self.ensemble)

    @property
    def has_blank_ensemble(self) -> bool:
        """Whether a ZooKeeper host is yet to be filled in."""
        return _ANY_BLANK in self.ensemble_hosts

    @property
    def hosts(self) -> frozenset[str]:
        """The hosts in the listener addresses."""
        return frozenset(map(_host, self.addresses))


def ensemble_membership(cluster: Cluster) -> EnsembleMembership | None:
    """Return the brokers' membership, or None unless they share a known zookeeper.connect."""
    nodes = [node for node in cluster.nodes if node.software == "kafka"]
    connects = set(map(_connect, nodes))
    if len(connects) != 1:
        return None
    ensemble, chroot = connects.pop()
    if not ensemble:
        return None
    ids = {_text(node, "broker.id") or _text(node, "node.id") for node in nodes}
    ids = {text for text in ids if text.isdigit()}
    addresses = frozenset(address for node in nodes for address in listener_addresses(node))
    return EnsembleMembership(ensemble, chroot, frozenset(ids), addresses, len(ids) == len(nodes))


def _connect(node: Node) -> tuple[frozenset[tuple[str, str]], str]:
    """Return the servers of zookeeper.connect, whose order has no meaning, and its chroot."""
    listed, chroot = servers(_text(node, "zookeeper.connect").lower())
    return frozenset((_comparable(server.host), server.port) for server in listed), chroot


def chroots(cluster: Cluster) -> frozenset[str]:
    """Return the chroots in zookeeper.connect of the brokers, with "" for none."""
    texts = (_text(node, "zookeeper.connect") for node in cluster.nodes if node.software == "kafka")
    return frozenset(servers(text)[1].rstrip("/") for text in texts)


def _comparable(host: str) -> str:
    return _ANY_BLANK if blank_to_fill_in(host) else host


def quorum(cluster: Cluster) -> tuple[Address, ...]:
    """Return the literal voters or quorum bootstrap servers that all nodes agree on."""
    texts = {_text(node, key) for node in cluster.nodes for key in QUORUM_KEYS} - {""}
    quorums = {tuple(sorted(voters(text))) for text in texts}
    addresses = quorums.pop() if len(quorums) == 1 else ()
    return addresses if all(address.is_literal for address in addresses) else ()


def number(node: Node) -> str:
    """Return the node ID, or "" if it is unknown."""
    return _text(node, "node.id") or _text(node, "broker.id")


def zookeeper_addresses(cluster: Cluster) -> frozenset[Address]:
    """Return the known servers in zookeeper.connect of any node, with "" for localhost."""
    addresses = set()
    texts = [_text(node, "zookeeper.connect") for node in cluster.nodes]
    resolved = [text for text in texts if text and not placeholder(text)]
    for text in resolved or texts:  # The nodes of a cluster use one ensemble.
        listed, _ = servers(text.lower())
        for server in listed:
            addresses.add(Address(_unless_local(server.host), server.port or _CLIENT_PORT))
    return frozenset(addresses)


def ensemble_hosts(ensemble: Cluster) -> frozenset[str]:
    """Return the host names of the ZooKeeper servers, or an empty set if any is unknown."""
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
    """Return the names of the cluster's nodes in their container network."""
    return frozenset(
        name.lower() for node in cluster.nodes if node.container for name in node.container.names
    )


def _host(entry: str) -> str:
    """Return the host of an address such as "zk1:2888:3888", or "" for localhost."""
    return _unless_local(zookeeper_server(entry).bare_host)


def _unless_local(host: str) -> str:
    return "" if host in _THIS_MACHINE else host


def listener_addresses(node: Node) -> Iterator[str]:
    """Yield host:port for each of the node's listeners that has a non-local host."""
    text = _text(node, "advertised.listeners") or _text(node, "listeners")
    addresses = (listener.strip().partition("://")[2] for listener in text.lower().split(","))
    return (address for address in addresses if _host(address) and not blank_to_fill_in(address))


def _text(node: Node, key: str) -> str:
    return node.settings.get(key, absent()).or_else("").strip()


def external_ensemble_reason(host: str) -> Reason:
    """Return the message that an external ZooKeeper server may serve more brokers."""
    if blank := placeholder(host):
        return phrase("quorum.zookeeper-anywhere", host=blank)
    return phrase("quorum.zookeeper-missing", host=host)
