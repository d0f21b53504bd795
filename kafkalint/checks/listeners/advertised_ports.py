"""Advertised ports that do not lead to their listener."""

from __future__ import annotations

from kafkalint.checks import Problem, Problems
from kafkalint.core.hosts import is_loopback
from kafkalint.core.values import all_origins
from kafkalint.model import Container, Listener, Node, Port
from kafkalint.model.facts.listeners.advertised_ports import (
    advertised_listeners,
    is_advertised_on_loopback,
    is_published_host,
    misdirected_port,
)
from kafkalint.model.facts.listeners.published_ports import has_own_network
from kafkalint.model.facts.listeners.resolution import listeners

_ADVERTISING = ("KAFKA_ADVERTISED_PORT", "KAFKA_LISTENERS", "KAFKA_ADVERTISED_LISTENERS")


def advertised_port(listener: Listener) -> Problems:
    """Yield a problem if Docker does not forward the advertised port to the listener."""
    node, container = listener.node, listener.node.container
    host, number, bound = listener.advertised_host, listener.advertised_port, listener.port
    if not (container and has_own_network(container) and number.is_known and bound.is_known):
        return
    if host.is_known and not is_published_host(host.data, container):
        if _is_unheard(listener, container):
            yield Problem("port-not-bound", all_origins((number, bound)), listener.name)
        return
    others = [other.port.data for other in listeners(node) if other is not listener]
    if host.is_unknown and number.data not in others:  # a proxy may forward it
        return
    if node.pod is not None and is_loopback(host.or_else("")):  # for kubectl port-forward
        return
    if any(not port.target.is_known for port in container.ports):
        return
    if published := [port for port in container.ports if port.target.data == bound.data]:
        yield from _published_port(listener, published, container)
    elif (stray := misdirected_port(node)) and stray.published.data == number.data:
        yield Problem(
            "port-of-other-listener",
            (*number.origins, stray.origin),
            listener.name,
            target=stray.target.data,
        )
    elif _is_closed(node):
        yield Problem("port-not-published", number.origins, listener.name)


def _published_port(listener: Listener, published: list[Port], container: Container) -> Problems:
    host, number = listener.advertised_host.or_else(""), listener.advertised_port
    matching = [port for port in published if _may_be(port, number.data, container)]
    origins = (*number.origins, *(port.origin for port in matching or published))
    if not matching:
        if fixed := [port.published.data for port in published if port.published.data]:
            yield Problem("port-mismatch", origins, listener.name, published=fixed)
        else:
            yield Problem("port-random", origins, listener.name)
    elif is_loopback(host):
        if any(port.published.is_absent for port in matching):
            yield Problem("port-random", origins, listener.name)
    elif host[:1].isdecimal() and all(is_loopback(port.host_ip.or_else("")) for port in matching):
        yield Problem("port-on-loopback", origins, listener.name, bound=matching[0].host_ip.data)


def _is_unheard(listener: Listener, container: Container) -> bool:
    """Whether it is advertised by a name of its container and a port that nothing there has.

    On the host, the name may lead to a published port.
    """
    number, node = listener.advertised_port.data, listener.node
    open_ports = [other.port for other in listeners(node)]
    open_ports += [end for port in container.ports for end in (port.published, port.target)]
    names = map(str.lower, container.names if node.pod is None else ())
    is_own = str(listener.advertised_host.data).lower() in names
    return is_own and all(other.is_known and other.data != number for other in open_ports)


def _is_closed(node: Node) -> bool:
    """Whether it advertises nothing but localhost, and neither the host nor others share that."""
    container = node.container
    return (
        container is not None
        and not container.ports
        and node.pod is None
        and all(map(is_advertised_on_loopback, advertised_listeners(node)))
        and not container.is_network_joined
    )


def _may_be(port: Port, number: int, container: Container) -> bool:
    """Whether the host's port may be this one; images find out a picked one by Docker's socket.

    They do that where no variable gives them the port (start-kafka.sh of wurstmeister/kafka).
    """
    if port.published.is_absent:
        is_advertised = any(variable.name in _ADVERTISING for variable in container.variables)
        return not is_advertised and any(
            "docker.sock" in str(x.target.data) for x in container.mounts
        )
    return bool(port.published.or_else(number) == number)
