"""Checks of the ports that containers publish."""

from __future__ import annotations

from collections.abc import Iterable
from ipaddress import ip_network

from kafkalint.checks import Problem, Problems, check
from kafkalint.checks.listeners.admin_consoles import admin_interface
from kafkalint.checks.listeners.repairs import internal_listener
from kafkalint.core.hosts import is_loopback
from kafkalint.core.phrases import phrase
from kafkalint.core.values import Value, all_of, any_of, derive, known, unknown
from kafkalint.model import Cluster, Container, Entity, Node, RelatedService, platform_of
from kafkalint.model.facts import fact, subject
from kafkalint.model.facts.authentication import requires_authentication
from kafkalint.model.facts.encryption import uses_tls
from kafkalint.model.facts.listeners.container_ports import (
    INTERFACES,
    PublishedPort,
    advertised_listeners,
    has_own_network,
    is_advertised_on_loopback,
    is_bound_to_loopback,
    is_of_known_image,
    is_on_host_network,
    listener,
    listens_on,
    service_listens_on,
)
from kafkalint.model.managed import Ingress

_SMALLEST_NETWORK = 8  # bits: no organisation owns a larger network
# Plaintext, TLS, SCRAM and IAM ("Port information" in the MSK Developer Guide).
_BROKER_PORTS = (9092, 9094, 9096, 9098)
_PUBLIC_PORTS = (9194, 9196, 9198)  # of MSK's public access; the others stay private
_ZOOKEEPER_PORTS = (2181, 2182)

_LAST_PORT = 65535


@check
def exposed_admin_port(port: PublishedPort) -> Problems:
    """Yield a problem if other machines can reach the administrative interface on the port."""
    reachable = is_reachable_from_network(port)
    if not reachable.need():
        return
    kind = admin_interface(port).need()
    if api := INTERFACES["apis"].get(kind):
        yield Problem("rest-api", reachable.origins, reachable=reachable, product=api[0])
    elif kind:
        yield Problem(kind, reachable.origins, reachable=reachable)


@check
def closed_port(port: PublishedPort) -> Problems:
    """Yield a problem if nothing in the container accepts connections from the port."""
    answer = is_open(port)
    if answer.need():
        return
    own = listener(port)
    if own is not None and is_bound_to_loopback(own).or_else(False):
        yield Problem("bound-to-loopback", answer.origins, answer=answer)
    elif is_advertised(port):
        yield Problem("advertised-port-closed", answer.origins, answer=answer)
    else:
        yield Problem("no-listener", answer.origins, answer=answer)


@check
def ignored_ports(owner: HostContainer) -> Problems:
    """Yield a problem if a container on the host network publishes ports."""
    ports = owner.container.ports
    origins = (*(port.origin for port in ports), *owner.container.network_mode.origins)
    if remapped := [
        port.published.data
        for port in ports
        if port.published.or_else(0) not in (0, port.target.or_else(0))
    ]:
        yield Problem("remapped", origins, ports=remapped)
    elif ports:
        yield Problem("redundant", origins)


@check
def external_access(node: Node) -> Problems:
    """Yield the listeners that are meant for clients outside the container network, but fail."""
    container = node.container
    advertised = advertised_listeners(node)
    if container is None or not has_own_network(container):
        return
    local = next(filter(is_advertised_on_loopback, advertised), None)
    if (
        local
        and not container.ports
        and platform_of(node.cluster).is_single_host
        and len(advertised) > 1
    ):
        yield Problem(
            "port-not-published", local.advertised_host.origins, local.name, listener=local
        )
    internal = internal_listener(node)
    if own := internal.get():
        host = own.advertised_host
        name = host.or_else("") or container.hostname.or_else("")
        code = "container-ip" if host.is_unknown else "internal-name" if name else "container-id"
        yield Problem(
            code,
            internal.origins,
            own.name,
            host=name,
            unpublished=_unpublished_ports(node, container),
        )


def _unpublished_ports(node: Node, container: Container) -> list[int]:
    """Return the unpublished ports of listeners that advertise an external address."""
    targets = {port.target.or_else(None) for port in container.ports}
    names = {name.lower() for name in container.names}
    return [
        own.port.data
        for own in advertised_listeners(node)
        if own.port.or_else(0)
        and targets.isdisjoint((None, own.port.data))
        and own.advertised_host.or_else("").lower() not in names
    ]


@fact
def is_open(port: PublishedPort) -> Value[bool]:
    """Return whether something in the container listens on the port."""
    node = port.node
    number = port.target
    if not is_of_known_image(port):
        return unknown(phrase("port.all-unknown"), port.anchor)
    if not number.is_known:
        return unknown(number.reason or phrase("port.unknown"), *number.origins)
    if port.related_service is not None:
        answer = service_listens_on(port.related_service, number.data)
        return answer.at((port.port.origin, *answer.origins))
    assert node is not None
    own = listener(port)
    if own is not None and is_bound_to_loopback(own).or_else(False):
        return known(False, *own.host.origins, port.port.origin)
    answer = listens_on(node, number.data)
    origins = (port.port.origin, *answer.origins) if answer.is_known else answer.origins
    return answer.at(tuple(dict.fromkeys(origins)) or (port.anchor,))


@fact
def is_advertised(port: PublishedPort) -> bool:
    """Return whether the broker advertises the published port, or the container's port."""
    if port.node is None:
        return False
    advertised = {
        candidate.advertised_port.or_else(None) for candidate in advertised_listeners(port.node)
    }
    return bool({port.published.or_else(-1), port.target.or_else(-1)} & advertised)


@fact
def uses_host_network(port: PublishedPort) -> bool:
    """Return whether the container opens it directly on the host, without publishing it."""
    return is_on_host_network(port.container)


class HostContainer(Entity):
    """The container of a node or related service that uses the host's network."""

    container: Container


@subject("host-container")
def host_containers(cluster: Cluster) -> Iterable[HostContainer]:
    """Yield the containers on the host's network, for which Docker Compose ignores `ports`."""
    owners: list[Node | RelatedService] = [*cluster.nodes, *cluster.related_services]
    for owner in owners if cluster.platform == "compose" else ():
        container = owner.container
        if isinstance(container, Container) and is_on_host_network(container):
            yield HostContainer(owner.name, owner.anchor, container)


@fact
def is_reachable_from_network(port: PublishedPort) -> Value[bool]:
    """Return whether the port is published on more than loopback."""
    return port.port.host_ip.map(lambda address: not is_loopback(address)).at((port.port.origin,))


@fact
def is_secured(port: PublishedPort) -> Value[bool]:
    """Return whether the listener on this port uses TLS and requires authentication."""
    own = listener(port)
    if own is None:
        return known(False, port.anchor)
    return all_of([uses_tls(own), requires_authentication(own)])


def _exposes(ingress: Ingress, ports: Iterable[int]) -> Value[bool]:
    """Return whether it opens one of the ports to any address."""
    is_open = derive(
        lambda first, last: any(first <= port <= last for port in ports),
        ingress.from_port,
        ingress.to_port,
    )
    return all_of([ingress.range.map(_is_internet_range), is_open])


def _is_internet_range(network: str) -> bool:
    """Return whether it is the internet, or a part of it such as 0.0.0.0/1."""
    try:
        return ip_network(network.strip(), strict=False).prefixlen < _SMALLEST_NETWORK
    except ValueError:  # the name of a prefix list or of another group
        return False


@fact
def exposes_brokers(ingress: Ingress) -> Value[bool]:
    """Return whether the rule opens a port of brokers or of their ZooKeeper to any address."""
    of_zookeeper = all_of([_exposes(ingress, _ZOOKEEPER_PORTS), ingress.zookeeper.map(bool)])
    if ingress.zookeeper.is_absent:
        return _exposes(ingress, _BROKER_PORTS)
    return any_of([_exposes(ingress, _BROKER_PORTS), of_zookeeper])


@fact
def exposes_public_listeners(ingress: Ingress) -> Value[bool]:
    """Return whether it opens a port to any address on which MSK serves clients outside AWS."""
    return _exposes(ingress, _PUBLIC_PORTS)


@fact
def port_range(ingress: Ingress) -> str:
    """Return the opened ports: "9094" or "9092-9098"."""
    first = ingress.from_port.or_else(0)
    last = ingress.to_port.or_else(_LAST_PORT)
    return str(first) if first == last else f"{first}-{last}"
