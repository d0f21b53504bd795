"""Administrative APIs and consoles of a cluster, and whether they require authentication.

Defaults: docs.confluent.io (Connect 8083, Schema Registry 8081, REST Proxy 8082, ksqlDB 8088),
the documentation of each console; none of those listed here requires a login by default.
"""

from __future__ import annotations

import re

from kafkalint.core.hosts import is_loopback
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Value, known, unknown
from kafkalint.knowledge import images
from kafkalint.model import Cluster, Container, Node, RelatedService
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
_LOGIN_VARIABLE = regex(
    r"AUTHENTICATION_(?:METHOD|ROLES|REALM)|REST_EXTENSION_CLASSES|RESOURCE_EXTENSION_CLASS"
    r"|SSL_CLIENT_AUTH|AUTH_TYPE|BASIC_AUTH|AUTH_ENABLED|AUTH_USER|LOGIN|OAUTH|LDAP|SECURITY_USER"
    r"|SPRING_SECURITY|MICRONAUT_SECURITY|AKHQ_SECURITY|JWT|REGISTRY_AUTH"
)
_CLIENT_VARIABLE = regex(r"\AKAFKA_CLUSTERS_|SASL|BASIC_AUTH_(?:USER_INFO|CREDENTIALS)")
"""Variables for its own connections to Kafka or to other services."""
_OFF = regex(r"(?i)\s*(?:disabled|none|false|no|)\s*\Z")
_CONFIG = regex(r"\.(?:ya?ml|conf|properties|json|toml|jaas)\Z")


def _admin_interface_of(
    related_service: RelatedService, container: Container, number: Value[int]
) -> Value[str]:
    """Return the unauthenticated administrative interface on port `number`, or "" if none.

    Unknown if a configuration file that is not parsed may require authentication.
    """
    interface = _interface(related_service, container, number)
    if not interface.or_else(""):
        return interface
    login = _requires_authentication(container)
    return interface if login.or_else(True) is False else login.map(lambda _: "")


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
        return unknown("its listeners have no value in these files", *number.origins)
    return known(
        role if number.data in (ports or {default_port(related_service)}) else "", *number.origins
    )


def _requires_authentication(container: Container) -> Value[bool]:
    for variable in container.variables:
        is_login = _LOGIN_VARIABLE.search(variable.name)
        if _CLIENT_VARIABLE.search(variable.name):
            is_login = None
        if is_login and not _OFF.match(str(variable.value.or_else("unknown"))):
            return known(True, *variable.value.origins)
        if variable.value.is_known and re.search(
            r"(?m)^\s*(?:security|login):", variable.value.data
        ):
            return known(True, *variable.value.origins)
    for mount in container.mounts:
        if _CONFIG.search(mount.target.or_else("") or ""):
            return unknown("its mounted configuration may require a login", mount.origin)
    return known(False)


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
    own = listener(port)
    if own is not None and own.is_controller.or_else(False):
        return known("controller", port.port.origin)
    connect = node.settings.get("zookeeper.connect")  # some images run both in one container
    host, _, client = (connect.or_else("") if connect else "").partition("/")[0].rpartition(":")
    if is_loopback(host) and number.is_known and client == str(number.data):
        return known("zookeeper-client", port.port.origin)
    return known("", port.anchor)


def _ports_of_clients(cluster: Cluster) -> set[str]:
    """Return the ports on which the brokers connect to ZooKeeper."""
    values = (node.settings.get("zookeeper.connect") for node in cluster.nodes)
    texts = (value.data.partition("/")[0] for value in values if value and value.is_known)
    addresses = (address.partition(":") for text in texts for address in text.split(","))
    return {port.strip() if colon else "2181" for _, colon, port in addresses}


def _zookeeper_interface(node: Node, number: Value[int]) -> Value[str]:
    if not number.is_known:
        return unknown(number.reason or phrase("port.unknown"), *number.origins)
    text = str(number.data)
    client = node.settings.get("clientPort")
    if client is not None and client.is_known and client.data.strip() == text:
        return known("zookeeper-client", *number.origins)
    if client is None and text in _ports_of_clients(node.cluster):
        return known("zookeeper-client", *number.origins)
    for key, value in node.settings.items():
        if not key.startswith("server.") or not value.is_known:
            continue
        peers, _, own = value.data.partition(";")
        if own.rpartition(":")[2].strip() == text:
            return known("zookeeper-client", *number.origins)
        if text in peers.split(":")[1:3]:
            return known("zookeeper-peer", *number.origins)
    return known("", *number.origins)
