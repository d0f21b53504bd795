"""The brokers and listeners that the addresses of a client lead to."""

from __future__ import annotations

from kafkalint.core.hosts import DOCKER_HOST, is_loopback
from kafkalint.model import Cluster, Container, Listener, Node, Port, RelatedService
from kafkalint.model.addresses import Address, servers
from kafkalint.model.facts.listeners.advertised_ports import advertised_listeners
from kafkalint.model.facts.listeners.named_addresses import named_addresses
from kafkalint.model.facts.listeners.published_ports import has_own_network
from kafkalint.model.facts.listeners.resolution import listeners
from kafkalint.model.facts.nodes import is_broker
from kafkalint.syntax.numbers import whole_number


def reached_listeners(related_service: RelatedService) -> list[Listener]:
    """Return the listeners at the addresses that a container names."""
    if not isinstance(related_service.container, Container):
        return []
    return [
        listener
        for *_, listed in named_addresses(related_service.container)
        for listener in listeners_at(servers(listed)[0], related_service.cluster)
    ]


def listeners_at(addresses: list[Address], cluster: Cluster) -> list[Listener]:
    """Return the listeners that containers reach at these addresses."""
    return [
        listener
        for address in addresses
        if (node := broker_by_host(address.host, cluster)) is not None
        for listener in listeners(node)
        if listener.port.or_else(None) == whole_number(address.port)
    ]


def is_address_of(address: Address, node: Node) -> bool:
    """Return whether the address is the node's container name, advertised address or host port."""
    port = whole_number(address.port)
    if address.host in container_names(node):
        return True
    if is_loopback(address.host) or address.host in DOCKER_HOST:
        published = [mapping.published.or_else(None) for mapping in _ports(node)]
        return port in (*published, *(listener.port.or_else(None) for listener in listeners(node)))
    return any(
        (listener.advertised_host.or_else(None), listener.advertised_port.or_else(None))
        == (address.host, port)
        for listener in advertised_listeners(node)
    )


def _ports(node: Node) -> tuple[Port, ...]:
    return node.container.ports if node.container else ()


def container_names(node: Node) -> list[str]:
    """Return the host names of the node's container, in lower case."""
    return [name.lower() for name in node.container.names] if node.container else []


def broker_by_host(host: str, cluster: Cluster) -> Node | None:
    """Return the broker with its own network that has this host name."""
    for node in cluster.nodes:
        if is_broker(node).or_else(False) and host in container_names(node):
            return node if has_own_network(node.container) else None
    return None


def broker_on_host_port(port: str, cluster: Cluster) -> tuple[Node | None, int | None]:
    """Return the broker that clients on the host reach on this port, and the port in its container.

    Falls back to a broker that listens on this port, which a client using localhost likely intends.
    """
    meant = None
    for node in cluster.nodes:
        if has_own_network(node.container) and is_broker(node).or_else(False):
            for mapping in _ports(node):
                if str(mapping.published.or_else("")) == port:
                    return node, mapping.target.or_else(None)
            if any(str(listener.port.or_else("")) == port for listener in listeners(node)):
                meant = meant or node
    return meant, None
