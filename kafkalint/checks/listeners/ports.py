"""Checks of the ports that containers publish."""

from collections.abc import Iterable
from ipaddress import ip_network

from kafkalint.checks import Problem, Problems, check
from kafkalint.checks.listeners.admin_consoles import admin_interface
from kafkalint.checks.listeners.repairs import internal_listener
from kafkalint.core.hosts import is_loopback
from kafkalint.core.phrases import phrase
from kafkalint.core.values import Value, all_of, any_of, collect, derive, known, unknown
from kafkalint.model import Cluster, Container, Entity, Node, RelatedService, platform_of
from kafkalint.model.entity import EntityIdentity
from kafkalint.model.facts import fact, subject
from kafkalint.model.facts.authentication import requires_authentication
from kafkalint.model.facts.encryption import uses_tls
from kafkalint.model.facts.listeners.container_ports import (
    INTERFACES,
    PublishedPort,
    advertised_listeners,
    has_own_machine,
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

_SHORTEST_PRIVATE_PREFIX = 8  # bits: no organisation owns a larger network
# Plaintext, TLS, SCRAM and IAM ("Port information" in the MSK Developer Guide).
_BROKER_PORTS = (9092, 9094, 9096, 9098)
_PUBLIC_PORTS = (9194, 9196, 9198)  # of MSK's public access; the others stay private
_ZOOKEEPER_PORTS = (2181, 2182)

_LAST_PORT = 65535


@check
def exposed_admin_port(port: PublishedPort) -> Problems:
    """Yield a problem if other machines can reach the administrative interface on the port."""
    if port.node is not None and has_own_machine(port.node):
        return  # It is as exposed as without Docker, and the machine's firewall is not read.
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
    accepts_connections = is_open(port)
    if accepts_connections.need():
        return
    port_listener = listener(port)
    if port_listener is not None and is_bound_to_loopback(port_listener).or_else(False):
        yield Problem("bound-to-loopback", accepts_connections.origins, answer=accepts_connections)
    elif is_advertised(port):
        yield Problem(
            "advertised-port-closed", accepts_connections.origins, answer=accepts_connections
        )
    else:
        yield Problem("no-listener", accepts_connections.origins, answer=accepts_connections)


@check
def ignored_ports(owner: HostContainer) -> Problems:
    """Yield a problem if a container on the host network publishes ports."""
    ports = owner.container.ports
    origins = (*(port.origin for port in ports), *owner.container.network_mode.origins)
    if remapped := [
        port.published.data
        for port in ports
        if port.target.is_known and port.published.or_else(0) not in (0, port.target.data)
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
    publishes_nothing = not container.ports and platform_of(node.cluster).is_single_host
    if local and publishes_nothing and len(advertised) > 1:
        origins = local.advertised_host.origins
        yield Problem("port-not-published", origins, local.name, listener=local)

    internal = internal_listener(node)
    if internal.get() is None:
        return
    host = internal.data.advertised_host
    name = host.or_else("") or container.hostname.or_else("")
    if host.or_else(None) == "":
        container.hostname.get()  # Kafka advertises it, and other machines may resolve it.
    if len(advertised) > 1:
        collect(port.target for port in container.ports).need()  # Another one may be published.
    if host.is_unknown:
        code = "container-ip"
    elif name:
        code = "internal-name"
    else:
        code = "container-id"
    unpublished = _unpublished_ports(node, container)
    yield Problem(code, internal.origins, internal.data.name, host=name, unpublished=unpublished)


def _unpublished_ports(node: Node, container: Container) -> list[int]:
    """Return the unpublished ports of listeners that advertise an external address."""
    if not all(port.target.is_known for port in container.ports):
        return []
    targets = {port.target.data for port in container.ports}
    names = {name.lower() for name in container.names}
    unpublished = []
    for candidate in advertised_listeners(node):
        bound = candidate.port.or_else(0)
        is_external = candidate.advertised_host.or_else("").lower() not in names
        if bound and bound not in targets and is_external:
            unpublished.append(bound)
    return unpublished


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
        is_listening = service_listens_on(port.related_service, number.data)
        return is_listening.at((port.port.origin, *is_listening.origins))
    assert node is not None
    port_listener = listener(port)
    if port_listener is not None and is_bound_to_loopback(port_listener).or_else(False):
        return known(False, *port_listener.host.origins, port.port.origin)
    is_listening = listens_on(node, number.data)
    origins = (
        (port.port.origin, *is_listening.origins) if is_listening.is_known else is_listening.origins
    )
    return is_listening.at(tuple(dict.fromkeys(origins)) or (port.anchor,))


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

    @property
    def identity(self) -> EntityIdentity:
        """Its service."""
        return EntityIdentity(owner=self.name)


@subject("host-container")
def host_containers(cluster: Cluster) -> Iterable[HostContainer]:
    """Yield the containers on the host's network, for which Docker Compose ignores `ports`."""
    if cluster.platform != "compose":
        return
    owners: list[Node | RelatedService] = [*cluster.nodes, *cluster.related_services]
    for owner in owners:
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
    port_listener = listener(port)
    if port_listener is None:
        return known(False, port.anchor)
    return all_of([uses_tls(port_listener), requires_authentication(port_listener)])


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
        return ip_network(network.strip(), strict=False).prefixlen < _SHORTEST_PRIVATE_PREFIX
    except ValueError:  # the name of a prefix list or of another group
        return False


@fact
def exposes_brokers(ingress: Ingress) -> Value[bool]:
    """Return whether the rule opens a port of brokers or of their ZooKeeper to any address."""
    exposes_zookeeper = all_of([_exposes(ingress, _ZOOKEEPER_PORTS), ingress.zookeeper.map(bool)])
    if ingress.zookeeper.is_absent:
        return _exposes(ingress, _BROKER_PORTS)
    return any_of([_exposes(ingress, _BROKER_PORTS), exposes_zookeeper])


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
