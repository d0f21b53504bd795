"""The addresses that clients are given, and the brokers and listeners that these lead to."""

import re
from collections.abc import Iterable, Iterator
from re import Match

from kafkalint.core.hosts import DOCKER_HOST, IPV6_HOST, SERVERS, is_loopback
from kafkalint.core.regex import regex
from kafkalint.core.values import Value, absent, known
from kafkalint.model import Cluster, Container, Listener, Node, Port, RelatedService, platform_of
from kafkalint.model.addresses import Address, find_addresses, servers
from kafkalint.model.facts import once
from kafkalint.model.facts.listeners.container_ports import (
    advertised_listeners,
    has_own_network,
    is_advertised_on_loopback,
)
from kafkalint.model.facts.listeners.resolution import listeners
from kafkalint.model.facts.nodes import brokers, is_broker, is_kraft, may_run_together
from kafkalint.syntax.scalar import whole_number

# Clients have no standard variable for their bootstrap servers, so the name has to indicate it.
_NAMES_KAFKA = regex(r"(?i)kafka|broker|bootstrap")
# Names such as KAFKA_ZOOKEEPER_CONNECT mention Kafka but hold no bootstrap servers.
_NAMES_ANOTHER = regex(
    r"(?i)zoo|zk|registry|connect|rest|ksql|_ui|jmx|metric|listener|topic|group|proxy|exporter|url_"
)
_ADDRESS = rf"(?:[A-Za-z][\w.-]*|{IPV6_HOST}):\d+"
_ADDRESS_LIST = regex(rf"(?P<servers>{_ADDRESS}(?:,\s*{_ADDRESS})*)")
"""Matches a value that consists only of host:port addresses."""
_FOR_OTHERS = regex(r"(?i)(?:\A|_)(?:external|public|advertised|outside|host|local)_")
"""Variables that a program shows to people or passes on."""
SCHEME = regex(r"\A\s*[A-Za-z_]+://")
_ZOOKEEPER_INSTEAD = {
    "SCHEMA_REGISTRY_KAFKASTORE_CONNECTION_URL": "SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS",
    "KAFKA_REST_ZOOKEEPER_CONNECT": "KAFKA_REST_BOOTSTRAP_SERVERS",
}
"""ZooKeeper address variables, mapped to the bootstrap variables that take precedence."""


def discovers_through_zookeeper(container: Container) -> bool:
    """Return whether the program learns from ZooKeeper what the brokers advertise."""
    names = {variable.name for variable in container.variables}
    return any(name in names and first not in names for name, first in _ZOOKEEPER_INSTEAD.items())


def named_addresses(container: Container) -> Iterator[tuple[str, Value[str], Match[str], str]]:
    """Yield the Kafka address lists in a container's variables and command.

    Each item is the variable's name, its value, the match, and the list without protocol prefixes.
    """
    texts = [(v.name, v.value) for v in container.variables if not _FOR_OTHERS.search(v.name)]
    for name, value in (*texts, ("", container.command)):
        text = value.data if value.is_known else ""
        matches = list(SERVERS.finditer(f"{name}={text}"))
        if not matches and _NAMES_KAFKA.search(name) and not _NAMES_ANOTHER.search(name):
            alone = _ADDRESS_LIST.fullmatch(text.strip())
            matches = [alone] if alone else []
        for match in matches:
            listed = (SCHEME.sub("", part) for part in match["servers"].split(","))
            yield name, value, match, ",".join(listed)


def service_defect(address: Address, container: Container | None) -> Value[str]:
    """Return the reason why a Kubernetes Service does not lead to a server.

    Returns:
        "service-in-other-namespace", "service-without-pods", "service-port-missing" or "localhost";
        absent if the address works or is not a Service in these files.
    """
    ports = container.service_ports.get(address.host) if container else None
    if ports is None:
        return absent()
    if ports.is_absent:
        return known("service-in-other-namespace", *ports.origins) if ports.reason else absent()
    if is_loopback(address.host):
        return known("localhost")
    if not ports.data:
        return known("service-without-pods", *ports.origins)
    number = whole_number(address.port)
    is_open = number is None or number in ports.data
    return absent() if is_open else known("service-port-missing", *ports.origins)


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


def mentions_broker(text: str, cluster: Cluster) -> bool:
    """Return whether a text contains the host and port of a broker's listener."""
    for address in find_addresses(text):
        port = whole_number(address.port)
        for broker in brokers(cluster):
            is_listener_port = port is None or any(
                port in (listener.port.or_else(None), listener.advertised_port.or_else(None))
                for listener in listeners(broker)
            )
            if is_listener_port and is_address_of(address, broker):
                return True
    return False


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
                if mapping.published.map(str).or_else("") == port:
                    return node, mapping.target.or_else(None)
            if any(listener.port.map(str).or_else("") == port for listener in listeners(node)):
                meant = meant or node
    return meant, None


@once
def redirects_containers(node: Node) -> bool:
    """Return whether localhost is advertised to brokers or clients in containers."""
    return bool(redirected_containers(node).or_else(None)) or any(
        redirects_brokers(listener) or is_unreachable_for_controller(listener)
        for listener in advertised_listeners(node)
    )


def redirects_brokers(listener: Listener) -> bool:
    """Return whether the listener advertises localhost to brokers in other containers."""
    node = listener.node
    return (
        bool(listener.is_inter_broker.or_else(False))
        and is_advertised_on_loopback(listener)
        and has_own_network(node.container)
        and any(
            other is not node and may_run_together(node, other) and has_own_network(other.container)
            for other in brokers(node.cluster)
        )
    )


def is_unreachable_for_controller(listener: Listener) -> bool:
    """Return whether a ZooKeeper-mode controller finds its own broker's advertised port closed."""
    node = listener.node
    container = listener.node.container
    if container is None or not has_own_network(container) or is_kraft(node).or_else(True):
        return False
    host = listener.advertised_host.or_else("")
    port = listener.advertised_port
    bound = {other.port.or_else(None) for other in listeners(node)}
    is_open = not port.is_known or None in bound or port.data in bound
    is_own = is_loopback(host) or host in container.names
    return is_own and not is_open and bool(listener.is_inter_broker.or_else(False))


@once
def redirected_containers(node: Node) -> Value[tuple[str, ...]]:
    """Return the names of the containers that use a broker which advertises only localhost."""
    advertised = advertised_listeners(node)
    container = node.container
    is_on_machine = container is None and platform_of(node.cluster).runs_on_hosts
    is_local = advertised and all(map(is_advertised_on_loopback, advertised))
    if not is_local or not (is_on_machine or has_own_network(container)):
        return known(())
    clients = [
        service
        for service in node.cluster.related_services
        if connects_to(service, node, advertised)
    ]
    return known(tuple(client.name for client in clients), *(client.anchor for client in clients))


def connects_to(related_service: RelatedService, node: Node, bound: Iterable[Listener]) -> bool:
    """Return whether a service with its own network connects to one of the `bound` listeners."""
    container = related_service.container
    if not isinstance(container, Container) or not has_own_network(container):
        return False
    ports = {str(listener.port.data) for listener in bound if listener.port.is_known}
    names = node.container.names if node.container else DOCKER_HOST
    addresses = {f"{name}:{port}".lower() for name in names for port in ports}
    values = (*(variable.value for variable in container.variables), container.command)
    return discovers_through_zookeeper(container) or any(
        _mentions(value.data.lower(), addresses) for value in values if value.is_known
    )


def _mentions(text: str, addresses: set[str]) -> bool:
    return any(
        re.search(rf"(?<![\w.-]){re.escape(address)}(?!\d)", text)
        for address in addresses
        if address in text
    )
