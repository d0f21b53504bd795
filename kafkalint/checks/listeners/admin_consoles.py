"""Administrative APIs and consoles of a cluster, and whether they require authentication.

Defaults: docs.confluent.io (Connect 8083, Schema Registry 8081, REST Proxy 8082, ksqlDB 8088),
the documentation of each console; none of those listed here requires a login by default.
"""

from kafkalint.core.hosts import is_loopback
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Value, absent, known, unknown
from kafkalint.knowledge import images
from kafkalint.model import Cluster, Container, Node, RelatedService, Variable
from kafkalint.model.addresses import split_address, zookeeper_server
from kafkalint.model.clients import has_unknown_options
from kafkalint.model.facts import fact
from kafkalint.model.facts.listeners.container_ports import (
    INTERFACES,
    PublishedPort,
    default_port,
    listener,
    listening_ports,
)

# Each console names its authentication settings differently. The list is deliberately broad, so
# that a protected console is not reported as exposed.
_AUTHENTICATION_VARIABLE = regex(
    r"AUTHENTICATION_(?:METHOD|ROLES|REALM)|REST_EXTENSION_CLASSES|RESOURCE_EXTENSION_CLASS"
    r"|SSL_CLIENT_AUTH|AUTH_TYPE|BASIC_AUTH|AUTH_ENABLED|AUTH_USER|LOGIN|OAUTH|LDAP|SECURITY_USER"
    r"|SPRING_SECURITY|MICRONAUT_SECURITY|AKHQ_SECURITY|JWT|REGISTRY_AUTH"
)
_CLIENT_VARIABLE = regex(r"\AKAFKA_CLUSTERS_|SASL|BASIC_AUTH_(?:USER_INFO|CREDENTIALS)")
"""Variables for its own connections to Kafka or to other services."""
_DISABLED = regex(r"(?i)\s*(?:disabled|none|false|no|)\s*\Z")
_SECURITY_SECTION = regex(r"(?m)^[^\S\n]*(?:security|login):")
"""The start of an authentication section in a variable that holds YAML."""
_CONFIGURATION_FILE = regex(r"\.(?:ya?ml|conf|properties|json|toml|jaas)\Z")


def _admin_interface_of(
    related_service: RelatedService, container: Container, number: Value[int]
) -> Value[str]:
    """Return the unauthenticated administrative interface on port `number`, or "" if none.

    Unknown if a configuration file that is not parsed may require authentication.
    """
    interface = _interface(related_service, container, number)
    if not interface.or_else(""):
        return interface
    is_protected = _requires_authentication(container)
    if is_protected.is_false:
        return interface
    return is_protected.map(lambda _: "")


def _interface(
    related_service: RelatedService, container: Container, number: Value[int]
) -> Value[str]:
    image = container.image
    role = related_service.role
    family = images.recognise(image.repository) if image and image.repository else None
    name = family.name if family else ""
    if role not in INTERFACES["apis"]:
        is_open = role == "ui" and name in INTERFACES["open_consoles"]
        return known("console" if is_open else "", *number.origins)
    if not number.is_known:
        return unknown(number.reason or phrase("port.unknown"), *number.origins)
    ports = listening_ports(related_service)
    if ports is None:
        return unknown(phrase("listener.console-unresolved"), *number.origins)
    api_ports = ports or {default_port(related_service)}
    return known(role if number.data in api_ports else "", *number.origins)


def _requires_authentication(container: Container) -> Value[bool]:
    for variable in container.variables:
        if _enables_authentication(variable):
            return known(True, *variable.value.origins)
    for mount in container.mounts:
        if not mount.target.is_known or _CONFIGURATION_FILE.search(mount.target.data):
            return unknown(phrase("listener.console-configuration"), mount.origin)
    if has_unknown_options(container):
        return unknown(phrase("listener.console-configuration"))
    return known(False)


def _enables_authentication(variable: Variable) -> bool:
    value = variable.value
    if _SECURITY_SECTION.search(value.or_else("")):
        return True
    if not _AUTHENTICATION_VARIABLE.search(variable.name) or _CLIENT_VARIABLE.search(variable.name):
        return False
    return not value.is_known or not _DISABLED.match(value.data)


@fact
def admin_interface(port: PublishedPort) -> Value[str]:
    """Return the kind of administrative interface on this port; "" if there is none.

    One of "zookeeper-client", "zookeeper-peer", "controller", "console", or the role of a service.
    """
    if port.related_service is not None:
        return _admin_interface_of(port.related_service, port.container, port.target)
    node = port.node
    number = port.target
    if node is None:
        return known("", port.anchor)
    if node.software == "zookeeper":
        return _zookeeper_interface(node, number)
    port_listener = listener(port)
    if port_listener is not None and port_listener.is_controller.is_true:
        return known("controller", port.port.origin)
    # Some images run Kafka and ZooKeeper in one container.
    connect = node.settings.get("zookeeper.connect", absent()).or_else("")
    servers, _, _ = connect.partition("/")
    host, client_port = split_address(servers)
    if is_loopback(host) and number.is_known and client_port == str(number.data):
        return known("zookeeper-client", port.port.origin)
    return known("", port.anchor)


def _zookeeper_ports_in_use(cluster: Cluster) -> set[str]:
    """Return the ports on which the brokers connect to ZooKeeper."""
    ports = set()
    for node in cluster.nodes:
        connect = node.settings.get("zookeeper.connect")
        if connect is None or not connect.is_known:
            continue
        servers, _, _ = connect.data.partition("/")
        for address in servers.split(","):
            _, port = split_address(address)
            ports.add(port.strip() or "2181")
    return ports


def _zookeeper_interface(node: Node, number: Value[int]) -> Value[str]:
    if not number.is_known:
        return unknown(number.reason or phrase("port.unknown"), *number.origins)
    port = str(number.data)
    client_port = node.settings.get("clientPort")
    if client_port is not None and client_port.is_known and client_port.data.strip() == port:
        return known("zookeeper-client", *number.origins)
    if client_port is None and port in _zookeeper_ports_in_use(node.cluster):
        return known("zookeeper-client", *number.origins)
    for key, value in node.settings.items():
        if not key.startswith("server.") or not value.is_known:
            continue
        server = zookeeper_server(value.data)
        if port == server.client_port:
            return known("zookeeper-client", *number.origins)
        if port in (server.quorum_port, server.election_port):
            return known("zookeeper-peer", *number.origins)
    return known("", *number.origins)
