"""Addresses that listeners bind, which have to be the container's own."""

from __future__ import annotations

from kafkalint.facts.listeners.advertised_ports import advertised_listeners
from kafkalint.facts.listeners.published_ports import has_own_network
from kafkalint.facts.listeners.resolved_listeners import Endpoint, endpoints
from kafkalint.facts.nodes.node_roles import runs
from kafkalint.model import Listener, Node
from kafkalint.model.hosts import is_loopback
from kafkalint.regex import regex
from kafkalint.values import Value, all_origins, known

_ADDRESS = regex(r"\d{1,3}(?:\.\d{1,3}){3}\Z")
_OF_DOCKER = regex(r"172\.(?:1[6-9]|2\d|3[01])\.")
"""The addresses that Docker gives to containers by itself (and 192.168.0.0/16 when it runs out)."""


def foreign_address(node: Node) -> Value[str]:
    """A listener on an address of the host or of another node, which the container cannot bind."""
    written, container = node.settings.get("listeners"), node.container
    if written is None or not written.is_known or not has_own_network(container):
        return known("", node.anchor)
    for point in endpoints(written.data):
        if is_foreign(node, point):
            text = (
                f"{point.name} cannot bind {point.host}, which is not an address of the container"
            )
            return known(text, *written.origins)
    return known("", *written.origins)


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


def bound_to_itself(node: Node) -> Value[str]:
    """A listener that others are led to, but that only its own machine or container reaches."""
    for listener in advertised_listeners(node) if not runs(node) and node.pod is None else ():
        own, shown = listener.host, listener.advertised_host
        if not is_loopback(own.or_else("") or ""):
            continue
        if is_published(listener):
            continue  # the port is judged
        names = map(str.lower, node.container.names if node.container else ())
        if node.container is not None and str(shown.or_else("")).lower() not in names:
            continue  # another port may lead to it
        if listener.port.or_else(0) != listener.advertised_port.or_else(-1):
            continue  # something may pass the connections on
        if not is_loopback(shown.or_else("localhost")):
            text = (
                f"listener {listener.name} advertises {shown.data}, but listens on {own.data} only"
            )
            others = "other containers" if node.container else "other machines"
            return known(f"{text}: {others} cannot connect", *all_origins([own, shown]))
    return known("", node.anchor)


def is_published(listener: Listener) -> bool:
    """Whether a port of the host leads to the network of its container, and to its port there."""
    container, bound = listener.node.container, listener.port.or_else(None)
    ports = container.ports if container and has_own_network(container) else ()
    return bound is not None and any(port.target.or_else(None) == bound for port in ports)


def lost_docker(node: Node) -> Value[str]:
    """A command of wurstmeister/kafka that asks a Docker out of reach for the machine's name."""
    container = node.container
    for variable in container.variables if container else ():
        calls_docker = "docker " in str(variable.value.or_else(""))
        mounts = container.mounts if container else ()
        is_there = any("docker.sock" in str(each.target.or_else("docker.sock")) for each in mounts)
        if variable.name == "HOSTNAME_COMMAND" and calls_docker and not is_there:
            text = "HOSTNAME_COMMAND cannot get the name to advertise from Docker: "
            return known(f"{text}/var/run/docker.sock is not mounted", *variable.value.origins)
    return known("", node.anchor)
