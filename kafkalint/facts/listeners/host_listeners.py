"""A second listener for brokers in Docker whose only one suits either containers or the host.

Containers keep the present port, now advertised by the container's name. Clients on the host keep
localhost and the published port, which then leads to a listener of its own.
"""

from __future__ import annotations

from typing import NamedTuple

from kafkalint.facts import fact, once
from kafkalint.facts.listeners.advertised_addresses import redirects_containers
from kafkalint.facts.listeners.advertised_ports import (
    advertised_listeners,
    is_advertised_on_loopback,
    misdirected_port,
)
from kafkalint.facts.listeners.controller_listeners import ADVERTISED
from kafkalint.facts.listeners.listener_migration import protocol_map, taken_ports
from kafkalint.facts.listeners.published_ports import has_own_network
from kafkalint.facts.listeners.resolved_listeners import listeners
from kafkalint.facts.settings.effective_settings import is_set
from kafkalint.kafka.images.image_configuration import CONTAINER_ADDRESS
from kafkalint.model import Listener, Node
from kafkalint.values import Value, all_origins, known, unknown

_FIRST_PORT = 29092
_FORMER = ("advertised.host.name", "host.name")
"""Kafka looks at them only where there are no listeners."""
_IP_ADDRESS = "the container's IP address"
_OLD_DOCKER_HOST = "docker.for."
"""The beginning of names for the machine that Docker Desktop only ever gave to containers."""


class Split(NamedTuple):
    """A listener and the one that takes over its clients on the host, where they find it."""

    present: Listener
    name: str
    port: int
    address: str


def host_name(node: Node) -> str:
    """A name by which containers find this node alone; "" for pods, which share their variables."""
    container = node.container
    has_own = container is not None and container.names and node.pod is None
    return container.names[0] if container is not None and has_own else ""


@fact
def unresolvable_name(node: Node) -> Value[str]:
    """What a published port leads clients to, and only containers can reach: "host name kafka".

    "" if a published listener has an address for others, or if none is published.
    """
    container, names = node.container, []
    if container is None or not has_own_network(container):
        return known("", node.anchor)
    published = {port.target.or_else(None): port for port in container.ports}
    inside = {name.lower() for name in container.names}
    for listener in advertised_listeners(node):
        bound = listener.port if listener.port.is_known else listener.advertised_port
        port, host = published.get(bound.or_else(-1)), listener.advertised_host
        if port is None:
            continue
        if CONTAINER_ADDRESS in host.reason:
            names.append(known(_IP_ADDRESS, port.origin, *host.origins))
            continue
        if not host.is_known:
            return unknown(host.reason, *host.origins)
        name = host.data or container.hostname.or_else("") or ""
        is_inside = not host.data or name.lower() in inside
        is_inside = is_inside and ("." not in name or node.pod is not None)
        if not is_inside and not name.lower().startswith(_OLD_DOCKER_HOST):
            return known("", *host.origins)
        meant = [node.settings[key] for key in _FORMER if key in node.settings]
        shown = f"host name {name}" if name else "the container ID"
        names.append(known(shown, port.origin, *host.origins, *all_origins(meant)))
    return names[0] if names else known("", node.anchor)


@fact
def closed_listener(node: Node) -> Value[str]:
    """The listener for programs on the host, where no port is published; "" without one."""
    container, shown = node.container, advertised_listeners(node)
    is_reachable = container is None or bool(container.ports) or not has_own_network(container)
    if not is_reachable and node.cluster.platform == "compose" and len(shown) > 1:
        for listener in filter(is_advertised_on_loopback, shown):
            return known(listener.name, *listener.advertised_host.origins)
    return known("", node.anchor)


@fact
def barrier_outside(node: Node) -> str:
    """Why clients outside Docker or Kubernetes cannot connect, in a sentence."""
    if closed := closed_listener(node).or_else(""):
        text = f"clients on the host cannot connect, because listener {closed} advertises localhost"
        return f"{text} with a port that is not published"
    name, other = unresolvable_name(node).or_else(""), _unpublished_listener(node)
    where, inside = ("Kubernetes", "pods") if node.pod else ("Docker", "containers")
    text = f"clients outside {where} that use the published port are redirected to"
    if name == _IP_ADDRESS:
        return f"{text} {name}, which only containers and, on Linux, the Docker host can reach"
    text = f"{text} {name}, which only {inside} can resolve"
    return f"{text}, and {other} is not published" if other else text


def _unpublished_listener(node: Node) -> str:
    """A listener that is advertised by an address outside, and its port, which is not published."""
    container = node.container
    targets = {port.target.or_else(None) for port in container.ports} if container else {None}
    names = {name.lower() for name in container.names} if container else set()
    for listener in advertised_listeners(node):
        host, port = listener.advertised_host.or_else(""), listener.port.or_else(None)
        if port and port not in targets and None not in targets and host.lower() not in names:
            return f"port {port} of listener {listener.name}"
    return ""


@once
def split(node: Node) -> Split | None:
    """How the broker's only listener can be split; None where that is not needed or not clear."""
    shown, container = advertised_listeners(node), node.container
    is_inside = bool(unresolvable_name(node).or_else(""))
    if container is None or not host_name(node) or not (is_inside or redirects_containers(node)):
        return None
    present = shown[0]
    bound = present.port.or_else(None)
    published = [port for port in container.ports if port.target.or_else(None) == bound]
    is_clear = len(shown) == len(published) == 1 and is_set(node, ADVERTISED)
    if not is_clear or published[0].published.or_else(None) != present.advertised_port.or_else(0):
        return None
    taken = taken_ports(node.cluster)
    port = next(number for number in range(_FIRST_PORT, 65536) if number not in taken)
    host = "localhost" if is_inside else present.advertised_host.data
    address = f"{host}:{present.advertised_port.data}"
    return Split(present, f"{present.name}_HOST", port, address)


def split_advertised(node: Node) -> str:
    """advertised.listeners with a listener for containers and one for the host."""
    parts = split(node)
    if parts is None:
        return ""
    old = parts.present
    return f"{old.name}://{host_name(node)}:{old.port.data},{parts.name}://{parts.address}"


def split_listeners(node: Node) -> str:
    """`listeners` with one more for clients on the host."""
    parts = split(node)
    if parts is None:
        return ""
    written = node.settings.get("listeners")
    present = (written.or_else("") or "") if written is not None else ""
    own = present or ",".join(f"{each.name}://:{each.port.or_else('')}" for each in listeners(node))
    return f"{own},{parts.name}://:{parts.port}"


@fact
def split_protocol_map(node: Node) -> str:
    """listener.security.protocol.map with the new listener; "" without one."""
    parts = split(node)
    if parts is None:
        return ""
    return protocol_map(node, {parts.name: parts.present.protocol.or_else("") or "PLAINTEXT"})


@fact
def split_port(node: Node) -> str:
    """The port on the host that has to lead to another listener; "" without one."""
    parts, stray = split(node), misdirected_port(node)
    if parts is not None:
        return str(parts.present.advertised_port.data)
    return str(stray.published.data) if stray is not None else ""


@fact
def port_of_host_listener(node: Node) -> str:
    """The port in the container where clients on the host connect then; "" without one."""
    parts, stray = split(node), misdirected_port(node)
    if parts is not None:
        return str(parts.port)
    if stray is None:
        return ""
    shown = advertised_listeners(node)
    meant = (each for each in shown if each.advertised_port.or_else(0) == stray.published.data)
    return next((str(each.port.data) for each in meant), "")
