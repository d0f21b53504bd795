"""Addresses that listeners bind, which have to be the container's own."""

from __future__ import annotations

from kafkalint.core.hosts import is_loopback
from kafkalint.core.regex import regex
from kafkalint.model import Listener, Node
from kafkalint.model.facts.listeners.published_ports import has_own_network
from kafkalint.model.facts.listeners.resolved_listeners import Endpoint

_ADDRESS = regex(r"\d{1,3}(?:\.\d{1,3}){3}\Z")
_OF_DOCKER = regex(r"172\.(?:1[6-9]|2\d|3[01])\.")
"""The addresses that Docker gives to containers by itself (and 192.168.0.0/16 when it runs out)."""


def is_balanced(node: Node, host: str) -> bool:
    """Whether the name leads to the address of a service, and not to the container's own."""
    return node.container is not None and host.lower() in node.container.virtual_names


def is_foreign(node: Node, point: Endpoint) -> bool:
    """Whether the host of a listener is one that other machines or containers have."""
    own = {name.lower() for name in node.container.names} if node.container else set()
    host = point.host.lower()
    if host in own or host == "0.0.0.0" or is_loopback(host):
        return is_balanced(node, host)
    if node.pod is not None:
        return False
    if not _ADDRESS.match(host):
        others = (each.container for each in node.cluster.nodes if each is not node)
        return any(host in map(str.lower, each.names) for each in others if each)
    ports = node.container.ports if node.container else ()
    is_published = point.port in {str(port.target.or_else("")) for port in ports}
    return is_published and not _OF_DOCKER.match(host)  # clients use the host's address, not Kafka


def is_published(listener: Listener) -> bool:
    """Whether a port of the host leads to the network of its container, and to its port there."""
    container, bound = listener.node.container, listener.port.or_else(None)
    ports = container.ports if container and has_own_network(container) else ()
    return bound is not None and any(port.target.or_else(None) == bound for port in ports)
