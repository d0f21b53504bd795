"""Addresses that listeners bind, which have to be the container's own."""

from __future__ import annotations

from kafkalint.core.hosts import is_loopback
from kafkalint.core.regex import regex
from kafkalint.model import Listener, Node
from kafkalint.model.facts.listeners.published_ports import has_own_network
from kafkalint.model.facts.listeners.resolution import Endpoint

_ADDRESS = regex(r"\d{1,3}(?:\.\d{1,3}){3}\Z")
_DOCKER_ADDRESS = regex(r"172\.(?:1[6-9]|2\d|3[01])\.")
"""The addresses that Docker gives to containers by itself (and 192.168.0.0/16 when it runs out)."""


def is_virtual_host(node: Node, host: str) -> bool:
    """Return whether `host` resolves to a service's virtual IP instead of the container."""
    return node.container is not None and host.lower() in node.container.virtual_names


def binds_foreign_address(node: Node, point: Endpoint) -> bool:
    """Return whether the listener binds an address of another machine or container."""
    own = {name.lower() for name in node.container.names} if node.container else set()
    host = point.host.lower()
    if host in own or host == "0.0.0.0" or is_loopback(host):
        return is_virtual_host(node, host)
    if node.pod is not None:
        return False
    if not _ADDRESS.match(host):
        others = (other.container for other in node.cluster.nodes if other is not node)
        return any(host in map(str.lower, container.names) for container in others if container)
    ports = node.container.ports if node.container else ()
    is_published = point.port in {str(port.target.or_else("")) for port in ports}
    return is_published and not _DOCKER_ADDRESS.match(host)  # the host's address is for clients


def is_published(listener: Listener) -> bool:
    """Return whether the listener's container port is published on the host."""
    container, bound = listener.node.container, listener.port.or_else(None)
    ports = container.ports if container and has_own_network(container) else ()
    return bound is not None and any(port.target.or_else(None) == bound for port in ports)
