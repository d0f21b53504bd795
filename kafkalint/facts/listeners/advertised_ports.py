"""Advertised listeners, and whether Docker publishes their ports as they are advertised."""

from __future__ import annotations

from kafkalint.facts import fact
from kafkalint.facts.listeners.published_ports import has_own_network
from kafkalint.facts.listeners.resolved_listeners import listeners
from kafkalint.facts.nodes.node_roles import brokers
from kafkalint.model import Container, Listener, Node, Port
from kafkalint.model.hosts import DOCKER_HOST, is_loopback, is_private
from kafkalint.regex import regex
from kafkalint.values import Provenance, Value, known

_ADVERTISING = ("KAFKA_ADVERTISED_PORT", "KAFKA_LISTENERS", "KAFKA_ADVERTISED_LISTENERS")
_NAME_WITH_DOMAIN = regex(r"[\w-]+\.[\w.-]*[a-z]")


@fact
def advertised_listeners(node: Node) -> tuple[Listener, ...]:
    """Listeners advertised to clients and brokers, without controller listeners."""
    return tuple(
        listener
        for listener in listeners(node)
        if listener.is_controller.or_else(False) is False
        and not listener.advertised_host.is_absent
        and listener.name != "?"
    )


@fact
def is_advertised_on_loopback(listener: Listener) -> bool:
    """Whether it is advertised on loopback, and not by a default that is meant to be overridden."""
    host = listener.advertised_host
    return host.is_known and is_loopback(host.data) and not is_overridable(host)


def is_overridable(host: Value[str]) -> bool:
    """Whether the host is a default that no file overrides, such as `${HOST_IP:-127.0.0.1}`."""
    return host.provenance is Provenance.SUPPLIED and len({o.path for o in host.origins}) == 1


def wrong_port(node: Node) -> Value[str]:
    """A listener whose advertised port is not the one that Docker publishes."""
    container = node.container
    if container is None or not has_own_network(container):
        return known("", node.anchor)
    for listener in advertised_listeners(node):
        host, number, bound = listener.advertised_host, listener.advertised_port, listener.port
        if not (number.is_known and bound.is_known):
            continue
        if host.is_known and not _is_published_host(host.data, container):
            if _is_unheard(listener, container):
                text = (
                    f"listener {listener.name} advertises {host.data}:{number.data}, but it listens"
                )
                return known(f"{text} on {bound.data}", *number.origins, *bound.origins)
            continue
        others = [each.port.data for each in listeners(node) if each is not listener]
        if host.is_unknown and number.data not in others:  # else it is meant for that one
            continue
        if node.pod is not None and is_loopback(host.or_else("")):  # for kubectl port-forward
            continue
        if any(not port.target.is_known for port in container.ports):
            continue
        published = [port for port in container.ports if port.target.data == bound.data]
        if not published:
            stray = misdirected_port(node)
            if stray is not None and stray.published.data == number.data:
                text = (
                    f"listener {listener.name} advertises {host.data}:{number.data}, but this port"
                )
                text = (
                    f"{text} maps to container port {stray.target.data}, which is another listener"
                )
                return known(text, *number.origins, stray.origin)
            if _is_closed(node):
                text = (
                    f"listener {listener.name} advertises {host.data}:{number.data}, but no port is"
                )
                text = f"{text} published: only programs in its container can connect"
                return known(text, *number.origins)
            continue
        leading = [port for port in published if _may_be(port, number.data, container)]
        if leading:
            picked = [port.origin for port in leading if port.published.is_absent]
            if picked and is_loopback(host.or_else("")):
                text = f"listener {listener.name} advertises {host.data} with the port that Docker"
                text = f"{text} assigns, but nothing in the container listens on that port"
                return known(text, *host.origins, *picked)
            is_address = host.or_else("")[:1].isdecimal() and not is_loopback(host.data)
            if is_address and all(is_loopback(port.host_ip.or_else("")) for port in leading):
                text = (
                    f"listener {listener.name} advertises {host.data}:{number.data}, but this port"
                )
                text = f"{text} is published only on {leading[0].host_ip.data}"
                return known(text, *number.origins, *(port.origin for port in leading))
            continue
        shown = ", ".join(
            f"port {port.published.data}" if port.published.data else "a random port"
            for port in published
        )
        shown_as = f"{host.data}:{number.data}" if host.is_known else f"port {number.data}"
        text = f"listener {listener.name} advertises {shown_as}"
        text = f"{text}, but container port {bound.data} is published as {shown}"
        return known(text, *number.origins, *(port.origin for port in published))
    return known("", node.anchor)


def _is_unheard(listener: Listener, container: Container) -> bool:
    """Whether it is advertised by a name of its container and a port that nothing there has.

    On the host, the name may lead to a published port.
    """
    number, node = listener.advertised_port.data, listener.node
    open_ports = [each.port for each in listeners(node)]
    open_ports += [end for port in container.ports for end in (port.published, port.target)]
    names = map(str.lower, container.names if node.pod is None else ())
    is_own = str(listener.advertised_host.data).lower() in names
    return is_own and all(each.is_known and each.data != number for each in open_ports)


def _is_closed(node: Node) -> bool:
    """Whether it advertises nothing but localhost, and neither the host nor others share that."""
    container, others = node.container, node.cluster.related_services
    containers = [each.container for each in others if isinstance(each.container, Container)]
    return (
        container is not None
        and not container.ports
        and node.pod is None
        and all(map(is_advertised_on_loopback, advertised_listeners(node)))
        and all(has_own_network(each) for each in containers)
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


def misdirected_port(node: Node) -> Port | None:
    """A published port by which a listener is advertised, but which leads to another listener."""
    shown, container = advertised_listeners(node), node.container
    if container is None or any(not port.target.is_known for port in container.ports):
        return None
    targets = {port.target.data for port in container.ports}
    bound = {each.port.data for each in shown if each.port.is_known}
    for listener in shown:
        host = str(listener.advertised_host.or_else("") or "")
        if not _is_published_host(host, container) or listener.port.or_else(None) in {
            *targets,
            None,
        }:
            continue
        for port in container.ports:
            number = port.published.or_else(None)
            if number == listener.advertised_port.or_else(0) and port.target.data in bound:
                return port
    return None


def _is_published_host(host: str, container: Container) -> bool:
    """Whether `host` stands for the Docker host: localhost, or one of its private addresses."""
    if is_loopback(host) or host.lower() in DOCKER_HOST:
        return True
    if not host[:1].isdecimal() and ":" not in host:
        return False
    import ipaddress  # most hosts have names

    try:
        address = ipaddress.ip_address(host)
    except ValueError:
        return False
    return address.is_private and host not in container.names


def private_name(node: Node) -> Value[str]:
    """A name of its own network, where all other brokers have one that is known elsewhere."""
    for listener in advertised_listeners(node):
        host = listener.advertised_host
        others = [
            str(each.advertised_host.or_else("") or "localhost")
            for other in brokers(node.cluster)
            for each in (advertised_listeners(other) if other is not node else ())
            if each.name == listener.name
        ]
        is_name = _NAME_WITH_DOMAIN.fullmatch(host.or_else("") or "")
        if (
            is_name
            and is_private(host.data)
            and len(others) > 1
            and not any(map(is_private, others))
        ):
            text = f"listener {listener.name} advertises {host.data}, which other networks cannot"
            return known(
                f"{text} resolve (the other brokers advertise public names)", *host.origins
            )
    return known("", node.anchor)
