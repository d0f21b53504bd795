"""The ports of containers: what listens on them, and how they are published and advertised."""

from collections.abc import Iterable, Iterator
from functools import lru_cache
from ipaddress import IPv4Address, ip_network

from kafkalint.core.hosts import DOCKER_HOST, is_loopback, parsed_ip
from kafkalint.core.package_data import json_table
from kafkalint.core.phrases import NO_REASON, phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Provenance, Value, absent, all_origins, known, unknown
from kafkalint.knowledge import images
from kafkalint.model import (
    Cluster,
    Container,
    Entity,
    Listener,
    Node,
    Port,
    RelatedService,
    Variable,
    platform_of,
)
from kafkalint.model.addresses import port_of
from kafkalint.model.entity import EntityIdentity
from kafkalint.model.facts import fact, once, subject
from kafkalint.model.facts.listeners.resolution import Endpoint, endpoints, listeners
from kafkalint.model.facts.nodes import brokers, is_broker
from kafkalint.model.kinds import Exposure
from kafkalint.syntax.placeholders import placeholder
from kafkalint.syntax.scalar import whole_number

_PREDICTABLE = frozenset(
    "apache-kafka apache-kafka-native bitnami-kafka cp-kafka cp-enterprise-kafka cp-server"
    " wurstmeister-kafka cp-zookeeper zookeeper bitnami-zookeeper wurstmeister-zookeeper"
    " debezium-kafka debezium-zookeeper confluent-local".split()
)
"""Images that open only the ports in their settings and variables, and those in `_ALSO_OPEN`."""
_ALSO_OPEN = {"cp-server": frozenset({8090}), "confluent-local": frozenset({8082, 9101})}
_ZOOKEEPER = frozenset({2181, 2888, 3888})
_ADMINISTRATION = frozenset({7000, 8080})
"""ZooKeeper's metrics and AdminServer, which no setting needs to name."""

INTERFACES = json_table("images", "index.json")["interfaces"]
NUMBER = regex(r"(?<![\w.])\d{2,5}(?![\w.])")
# Deliberately broad: a port is reported as closed only if nothing may open it.
_PORT_VARIABLES = ("PORT", "LISTENER", "OPTS", "OPTIONS", "JMX", "ARGS", "JVM", "FLAGS")
_KEYS = ("listeners", "rest.port")
# A mounted configuration, script or agent may open any port.
_CONFIG = regex(r"conf|/etc/|\.(?:ya?ml|properties|json|toml|sh|jar)\Z")

_DOCKER_NETWORK = ip_network("172.16.0.0/12")
"""The addresses that Docker gives to containers by itself (and 192.168.0.0/16 when it runs out)."""


class PublishedPort(Entity):
    """A port of a node's or related service's container that the host opens, too."""

    service: str
    port: Port
    container: Container
    node: Node | None = None
    related_service: RelatedService | None = None

    @property
    def title(self) -> str:
        """The name of the port in messages."""
        return f"port {self.name} of {self.service}"

    @property
    def target(self) -> Value[int]:
        """The port number inside the container."""
        return self.port.target

    @property
    def published(self) -> Value[int]:
        """The port number on the host."""
        return self.port.published

    @property
    def mode(self) -> str:
        """The publishing mode: "host", or Swarm's default "ingress"."""
        return self.port.mode or "ingress"

    @property
    def identity(self) -> EntityIdentity:
        """Its number and its service."""
        return EntityIdentity(self.name, self.service)


@subject("port")
def all_ports(cluster: Cluster) -> Iterable[PublishedPort]:
    """Yield the published and host-network ports of all nodes and related services."""
    for node in cluster.nodes:
        yield from published_ports(node)
        yield from _host_ports(node)
    for related_service in cluster.related_services:
        yield from _ports(
            related_service.container, related_service.name, related_service=related_service
        )


@fact
def published_ports(node: Node) -> tuple[PublishedPort, ...]:
    """Return the published ports of the node; none if it uses the host's network."""
    return tuple(_ports(node.container, node.name, node))


def _ports(
    container: object,
    service: str,
    node: Node | None = None,
    related_service: RelatedService | None = None,
) -> Iterator[PublishedPort]:
    if not isinstance(container, Container) or not has_own_network(container):
        return
    for port in container.ports:
        number = port.published if port.published.is_known else port.target
        name = number.map(str).or_else("unknown")
        if port.protocol == "tcp":
            yield PublishedPort(name, port.origin, service, port, container, node, related_service)


def _host_ports(node: Node) -> Iterator[PublishedPort]:
    """Yield the listener ports of a container that uses the host's network."""
    container = node.container
    if container is None or not is_on_host_network(container):
        return
    origin = container.network_mode.origins[0]
    for node_listener in listeners(node):
        if node_listener.port.is_known and not is_bound_to_loopback(node_listener).or_else(True):
            port = Port(
                node_listener.port, node_listener.port, node_listener.host, origin, mode="host"
            )
            yield PublishedPort(
                str(node_listener.port.data), origin, node.name, port, container, node
            )


@fact
def listener(port: PublishedPort) -> Listener | None:
    """Return the node's listener on this port."""
    candidates = listeners(port.node) if port.node else ()
    return next((candidate for candidate in candidates if candidate.port.equals(port.target)), None)


@fact
def is_broker_port(port: PublishedPort) -> Value[bool]:
    """Return whether the port leads to a broker's listener, and not to a controller listener.

    A listener on the container's own loopback refuses what arrives through a published port.
    """
    node = port.node
    if node is None or node.software != "kafka" or not is_broker(node).or_else(True):
        return known(False, port.anchor)
    port_listener = listener(port)
    if port_listener is not None and is_bound_to_loopback(port_listener).or_else(False):
        return known(False, *port_listener.host.origins)
    if port_listener is not None:
        return port_listener.is_controller.map(lambda is_controller: not is_controller)
    for value in (port.target, *(candidate.port for candidate in listeners(node))):
        if value.is_unknown:
            return unknown(value.reason, *value.origins)
    return known(False, port.anchor)


def is_on_host_network(container: Container | None) -> bool:
    """Return whether the container has the addresses and ports of the host."""
    return container is not None and container.network_mode.or_else("") == "host"


def is_in_network_of_another(container: Container) -> bool:
    """Return whether the container has the addresses and ports of another one."""
    return container.network_mode.or_else("").startswith(("service:", "container:"))


def has_own_network(container: Container | None) -> bool:
    """Return whether localhost in the container is neither the host's nor another container's."""
    if container is None or container.network_mode.is_unknown:
        return False
    mode = container.network_mode.or_else("")
    return mode not in ("host", "none") and not mode.startswith(("service:", "container:", "pod:"))


@fact
def is_bound_to_loopback(listener: Listener) -> Value[bool]:
    """Return whether the listener binds a loopback address."""
    return listener.host.map(is_loopback)


@fact
def is_exempt_loopback(listener: Listener) -> bool:
    """Return whether the listener is on loopback, beside a broker listener that is not.

    Such a listener serves tools on the same machine, so it needs neither TLS nor authentication.
    If all broker listeners are on loopback, they serve all clients, and none is exempt.
    """
    if not is_bound_to_loopback(listener).is_true:
        return False
    return not _listens_only_on_loopback(listener.node.cluster)


@once
def _listens_only_on_loopback(cluster: Cluster) -> bool:
    has_loopback_listener = False
    for broker in brokers(cluster):
        for listener in listeners(broker):
            if listener.is_controller.is_true:
                continue
            is_on_loopback = is_bound_to_loopback(listener)
            if cluster.running is not None and not is_on_loopback.is_known:
                continue  # A broker that is down does not report its bind addresses.
            if not is_on_loopback.is_true:
                return False
            has_loopback_listener = True
    return has_loopback_listener


@fact
def exposure(listener: Listener) -> Value[Exposure]:
    """Return from where the listener can be reached."""
    is_on_loopback = is_bound_to_loopback(listener)
    if is_on_loopback.is_true:
        return known("loopback", *is_on_loopback.origins)
    if listener.name.endswith("_PUBLIC") and listener.node.cluster.managed is not None:
        return known("public", *listener.port.origins)
    if listener.is_external.or_else(False):
        return known("public", *listener.is_external.origins)
    container = listener.node.container
    if container is None:
        return is_on_loopback.map(lambda _: "network")
    spans_machines = platform_of(listener.node.cluster).has_scheduler
    if is_on_host_network(container):
        return is_on_loopback.map(lambda _: "public" if spans_machines else "network")
    if container.network_mode.is_unknown:
        return container.network_mode.propagate()
    if is_in_network_of_another(container):
        return unknown(phrase("port.other-container"), *container.network_mode.origins)
    reach = _port_exposure(listener.port, container, spans_machines)
    if has_own_machine(listener.node) and reach.or_else(None) == "public":
        return known("network", *reach.origins)  # like a listener of the machine itself
    return reach


def has_own_machine(node: Node) -> bool:
    """Return whether a stack or a playbook sets up the host of a node, as it may its firewall."""
    cluster = node.cluster
    is_set_up = platform_of(cluster).runs_on_hosts and cluster.source.reader != "compose"
    return node.machine is not None or is_set_up


def opened_listeners(base: Cluster, head: Cluster) -> list[Listener]:
    """Return the listeners that the platform kept private in `base`, and may expose in `head`."""
    before = [listener for node in base.nodes for listener in listeners(node)]
    private = {listener.name for listener in before if listener.is_external.is_false}
    after = (listener for node in head.nodes for listener in listeners(node))
    return [
        listener
        for listener in after
        if listener.name in private and not listener.is_external.is_false
    ]


def _port_exposure(
    number: Value[int], container: Container, spans_machines: bool
) -> Value[Exposure]:
    """Return from where a port in the container's own network can be reached."""
    if not number.is_known:
        return unknown(number.reason or phrase("port.missing"), *number.origins)
    for port in container.ports:
        if not port.target.is_known or not port.host_ip.is_known:
            return unknown(phrase("port.published-unknown"), port.origin)
        if port.target.data == number.data and not is_loopback(port.host_ip.data):
            return known("public", port.origin)
    return known("network" if spans_machines else "loopback", *number.origins)


def host_name(node: Node) -> str:
    """Return the node's unique container host name; "" for pods, which share their variables."""
    container = node.container
    if container is None or not container.names or node.pod is not None:
        return ""
    return container.names[0]


def taken_ports(cluster: Cluster) -> set[int]:
    """Return all ports that something listens on, or that are published."""
    ports = [
        port.or_else(None)
        for node in cluster.nodes
        for listener in listeners(node)
        for port in (listener.port, listener.advertised_port)
    ]
    containers = [node.container for node in cluster.nodes]
    for container in (*containers, *(service.container for service in cluster.related_services)):
        if isinstance(container, Container):
            for mapping in container.ports:
                ports += (mapping.target.or_else(None), mapping.published.or_else(None))
    return {port for port in ports if port}


@fact
def is_of_known_image(port: PublishedPort) -> bool:
    """Return whether the port belongs to a program that opens only known ports."""
    if port.related_service is not None:
        return _are_all_ports_closed(port, port.related_service)
    image = port.container.image
    return port.node is not None and image is not None and image.family in _PREDICTABLE


def _are_all_ports_closed(port: PublishedPort, related_service: RelatedService) -> bool:
    """Return whether all published ports are closed; a single closed one may be for a debugger."""
    return all(
        mapping.target.is_known
        and service_listens_on(related_service, mapping.target.data).is_false
        for mapping in port.container.ports
    )


def listens_on(node: Node, number: int) -> Value[bool]:
    """Return whether something in the node's container listens on a port."""
    container = node.container
    image = node.container.image if node.container else None
    if container is None or image is None or image.family not in _PREDICTABLE:
        return unknown(phrase("port.all-unknown"), node.anchor)
    if number in mentioned_ports(node):
        return known(True)
    if node.incomplete_reason:
        return unknown(node.incomplete_reason, node.anchor)
    if number in _ALSO_OPEN.get(image.family, ()) or _runs_scripts(container):
        return unknown(phrase("port.other-process", port=number))
    unresolved = _unresolved_port(node)
    if unresolved is not None:
        return unknown(
            unresolved.reason or phrase("unknown.no-value", name=phrase("part.port")),
            *unresolved.origins,
        )
    return known(
        False, *all_origins(bound.port for bound in listeners(node) if bound.port.is_known)
    )


def _runs_scripts(container: Container) -> bool:
    """Return whether a custom command, script or library may open other ports."""
    if not container.command.is_absent or not container.entrypoint.is_absent:
        return True
    targets = (mount.target.or_else("") for mount in container.mounts)
    scripts = (target for target in targets if not target.endswith("/docker.sock"))
    return any(target.endswith((".sh", ".jar")) or "docker" in target for target in scripts)


def _variables(node: Node) -> tuple[Variable, ...]:
    return node.container.variables if node.container else ()


def _texts(node: Node) -> Iterator[Value[str]]:
    """Yield the values that may name a port to listen on, without advertised addresses."""
    for variable in _variables(node):
        if may_name_port(variable.name) or node.software == "zookeeper":
            yield variable.value
    for key, value in node.settings.items():
        if may_name_port(key.upper()) or node.software == "zookeeper":
            yield value
    yield from node.jvm_options


def _unresolved_port(node: Node) -> Value[object] | None:
    """Return a value that may name a port and is not known."""
    keys = ("port", "clientPort", "secureClientPort")
    values: list[Value[object]] = [node.settings[key] for key in keys if key in node.settings]
    values += [bound.port for bound in listeners(node)]  # only the ports: a host may be unknown
    values += _listed_client_ports(node)
    for variable in _variables(node):
        if may_name_port(variable.name):
            values.append(variable.value)
    for value in (*values, *node.jvm_options):
        if value.is_unknown or (value.is_known and placeholder(str(value.data))):
            return value if value.is_unknown else unknown(NO_REASON, *value.origins)
    return None


def _listed_client_ports(node: Node) -> Iterator[Value[str]]:
    """Yield the last port of each `server.N` line, unless clientPort decides."""
    for key, line in node.settings.items():
        if key.startswith("server.") and "clientPort" not in node.settings:
            yield line.map(port_of)


@fact
def mentioned_ports(node: Node) -> frozenset[int]:
    """Return the numbers in settings and variables that may be ports."""
    ports: set[int] = {bound.port.data for bound in listeners(node) if bound.port.is_known}
    for value in _texts(node):
        if value.is_known:
            ports.update(int(number) for number in NUMBER.findall(str(value.data)))
    if node.software == "zookeeper":
        ports |= _ADMINISTRATION if _has_client_port(node) else _ADMINISTRATION | _ZOOKEEPER
    return frozenset(ports)


def _has_client_port(node: Node) -> bool:
    return "clientPort" in node.settings or any(
        key.startswith("server.") and ";" in value.or_else("")
        for key, value in node.settings.items()
    )


def default_port(related_service: RelatedService) -> int | None:
    """Return the default port of the service's API or console; None if that is not known."""
    container = related_service.container
    image = container.image if isinstance(container, Container) else None
    family = images.recognise(image.repository) if image and image.repository else None
    repository = family.repository if family else ""
    for part, port in INTERFACES["other_ports"].items():
        if part in repository:
            return int(port)
    api = INTERFACES["apis"].get(related_service.role)
    return int(api[1]) if api else None


def listening_ports(related_service: RelatedService) -> set[int | None] | None:
    """Return the ports in its settings; None if they are not known."""
    numbers: set[int | None] = set()
    for key in _KEYS:
        value = related_service.settings.get(key)
        if value is None or (value.is_known and not value.data.strip()):
            continue
        if value.is_unknown or "{" in value.data:
            return None
        ports = [endpoint.port for endpoint in endpoints(value.data)] or [value.data.strip()]
        numbers.update(number for port in ports if (number := whole_number(port)) is not None)
    return numbers


def service_listens_on(related_service: RelatedService, number: int) -> Value[bool]:
    """Return whether the program answers on a port of its container."""
    container = related_service.container
    default = default_port(related_service)
    if not isinstance(container, Container) or container.is_built or default is None:
        return unknown(phrase("port.all-unknown"), related_service.anchor)
    ports = listening_ports(related_service)
    if ports is None or _is_customized(container):
        return unknown(phrase("port.other-process", port=number), related_service.anchor)

    settings = related_service.settings
    listener_list = settings.get("listeners", absent())
    if _binds_loopback(listener_list, number):
        return known(False, *listener_list.origins)
    if number in (ports or {default}):
        return known(True)
    for variable in container.variables:
        if _may_open_port(variable, number):
            reason = phrase("port.variable", name=variable.name, port=number)
            return unknown(reason, *variable.value.origins)
    return known(False, *all_origins(settings[key] for key in _KEYS if key in settings))


def _is_customized(container: Container) -> bool:
    """Return whether it has a custom command, or a mounted configuration, script or agent."""
    if not container.command.is_absent or not container.entrypoint.is_absent:
        return True
    return any(_CONFIG.search(mount.target.or_else("conf")) for mount in container.mounts)


def _binds_loopback(listener_list: Value[str], number: int) -> bool:
    return any(
        endpoint.port == str(number) and is_loopback(endpoint.host)
        for endpoint in endpoints(listener_list.or_else(""))
    )


def _may_open_port(variable: Variable, number: int) -> bool:
    """Return whether a variable about ports contains this number, or is not resolved."""
    text = variable.value.or_else("${}")
    is_about_ports = may_name_port(variable.name) or "port:" in text
    return is_about_ports and ("{" in text or str(number) in NUMBER.findall(text))


@lru_cache(maxsize=4096)
def may_name_port(name: str) -> bool:
    """Return whether a variable or setting may hold a port to listen on."""
    return any(part in name for part in _PORT_VARIABLES) and "ADVERTISED" not in name


@fact
def advertised_listeners(node: Node) -> tuple[Listener, ...]:
    """Return the listeners advertised to clients and brokers, without controller listeners."""
    return tuple(
        listener
        for listener in listeners(node)
        if not listener.is_controller.is_true
        and not listener.advertised_host.is_absent
        and listener.name != "?"
    )


@fact
def is_advertised_on_loopback(listener: Listener) -> bool:
    """Return whether the listener advertises loopback, other than by an overridable default."""
    host = listener.advertised_host
    return host.is_known and is_loopback(host.data) and not is_overridable(host)


def is_overridable(value: Value[str]) -> bool:
    """Return whether a value is a default that no file overrides: `${HOST_IP:-127.0.0.1}`."""
    paths = {origin.path for origin in value.origins}
    return value.provenance is Provenance.SUPPLIED and len(paths) == 1


def misdirected_port(node: Node) -> Port | None:
    """Return a published port that one listener advertises but that maps to another."""
    advertised = advertised_listeners(node)
    container = node.container
    if container is None or any(not port.target.is_known for port in container.ports):
        return None
    targets = {port.target.data for port in container.ports}
    bound = {listener.port.data for listener in advertised if listener.port.is_known}
    for listener in advertised:
        host = listener.advertised_host.or_else("")
        is_unpublished = listener.port.is_known and listener.port.data not in targets
        if not is_unpublished or not is_published_host(host, container):
            continue
        for port in container.ports:
            number = port.published.or_else(None)
            if number == listener.advertised_port.or_else(0) and port.target.data in bound:
                return port
    return None


def is_published_host(host: str, container: Container) -> bool:
    """Return whether `host` refers to the Docker host, as localhost or a private address."""
    if is_loopback(host) or host.lower() in DOCKER_HOST:
        return True
    address = parsed_ip(host)
    return address is not None and address.is_private and host not in container.names


def is_virtual_host(node: Node, host: str) -> bool:
    """Return whether `host` resolves to a service's virtual IP instead of the container."""
    return node.container is not None and host.lower() in node.container.virtual_names


def binds_foreign_address(node: Node, endpoint: Endpoint) -> bool:
    """Return whether the listener binds an address of another machine or container."""
    if node.container is None:
        return False
    container_names = {name.lower() for name in node.container.names}
    host = endpoint.host.lower()
    if host in container_names or host == "0.0.0.0" or is_loopback(host):
        return is_virtual_host(node, host)
    if node.pod is not None or node.container.may_be_named(host):
        return False
    address = parsed_ip(host)
    if not isinstance(address, IPv4Address):
        others = (other.container for other in node.cluster.nodes if other is not node)
        return any(host in map(str.lower, container.names) for container in others if container)
    ports = node.container.ports
    is_published = endpoint.port in {port.target.map(str).or_else("") for port in ports}
    return is_published and address not in _DOCKER_NETWORK  # the host's address is for clients
