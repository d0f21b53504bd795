"""Connections of services beside the brokers, followed to the address that a listener advertises.

A client asks its bootstrap address for the cluster's metadata, and then connects to what the
listener that answered advertises. Both addresses have to work from the client's container.
"""

from __future__ import annotations

from collections.abc import Iterator

from kafkalint.containers import client_secrets
from kafkalint.containers.addresses import Address, places, servers
from kafkalint.containers.related_services import unsecured_connectors
from kafkalint.facts import fact, once
from kafkalint.facts.encryption.provider_connections import refused_provider
from kafkalint.facts.listeners.advertised_addresses import redirects_containers
from kafkalint.facts.listeners.advertised_ports import advertised_listeners, is_overridable
from kafkalint.facts.listeners.client_logins import own_setting, refused_login
from kafkalint.facts.listeners.container_ports import listens_on
from kafkalint.facts.listeners.named_addresses import (
    SCHEME,
    lost_service,
    named_addresses,
    starts_broker,
)
from kafkalint.facts.listeners.published_ports import has_own_network, is_on_host_network
from kafkalint.facts.listeners.resolved_listeners import listeners
from kafkalint.facts.listeners.security_protocols import PROTOCOLS
from kafkalint.facts.listeners.service_urls import Failure, misled
from kafkalint.facts.nodes.node_roles import is_broker
from kafkalint.formats.numbers import whole_number
from kafkalint.model import Cluster, Container, Listener, Node, Port, RelatedService
from kafkalint.model.hosts import DOCKER_HOST, is_loopback, misspelt
from kafkalint.sentences import quoted_name
from kafkalint.values import Provenance, Value, absent, all_origins, known, unknown

_OF_CONFLUENT = frozenset(
    "CONNECT_BOOTSTRAP_SERVERS KAFKA_REST_BOOTSTRAP_SERVERS KSQL_BOOTSTRAP_SERVERS"
    " SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS".split()
)
"""Variables of programs that use PLAINTEXT unless another variable names a protocol."""
_IN_GO = ("redpandadata/console", "cloudhut/kowl", "danielqsj/kafka-exporter", "kminion")
_REMEDIES = {
    "tls_enabled": "Set tls_enabled to what the port needs: true for TLS",
    "sasl_mechanism": "Use the port that Amazon MSK has for this login, or the login of this port",
    "semicolon": "End the login with a semicolon",
    "Debezium 2": "Rename the connector's settings for Debezium 2",
    "in base64": "Give the file's content as base64 -w0 prints it",
    "its container": "Mount the file",
    "is a folder": "Name the file in it",
    "selects none": "Give the Service the labels of the broker's pods as its selector",
    "has no port": "Connect to a port of the Service, or add this one to it",
    "no truststore": "Mount a truststore with the brokers' authority, and name it in the variables",
    "the client logs in": "Log in with a mechanism that the listener offers",
    " user ": "Log in as a user that the listener knows, with its password",
    "without it (KRaft)": "Replace CMAK with a console that connects to the brokers, as Kafka UI",
    "on Linux": "Add host.docker.internal:host-gateway to extra_hosts of the service",
    "the client uses": "Use the protocol of the listener and the login that it needs",
    "their own": "Use the name of the service that runs it, or of its machine",
    "its own pod": "Connect to the Service of the brokers",
    "only for the worker": "Repeat its TLS and login for producer.* and consumer.*",
    "other containers resolve": "Remove network_mode from the service, or use a listener that "
    "advertises an address of the host",
}
"""What cures a failure whose reason has such words, where no other address does."""
SPRING = "spring.kafka.bootstrap-servers"


@fact
def connection_problem(related_service: RelatedService) -> Value[str]:
    """To what the service cannot connect, and why: "Kafka at kafka:9092: …"; "" if it can."""
    failure = _failure(related_service)
    if failure is None:
        return known("", related_service.anchor)
    server = quoted_name(failure.server) if failure.server.islower() else failure.server
    return known(f"{server}{failure.reason}", *failure.origins)


@fact
def stranded_client(related_service: RelatedService) -> str:
    """What cannot connect: the service itself, or the connectors that it runs."""
    failure = _failure(related_service)
    return failure.client if failure is not None else related_service.name


@fact
def is_optional_connection(related_service: RelatedService) -> bool:
    """Whether the service may never need what it cannot connect to."""
    failure = _failure(related_service)
    return failure is not None and failure.is_optional


@fact
def connection_remedy(related_service: RelatedService) -> str:
    """What to change, in a sentence."""
    failure = _failure(related_service)
    if failure is None:
        return ""
    for part, remedy in _REMEDIES.items():
        if part in failure.reason:
            return remedy
    if failure.address and failure.variable == SPRING:
        return f"Set SPRING_KAFKA_BOOTSTRAP_SERVERS to {failure.address} in the service"
    if failure.server != "Kafka":
        return f"Connect to {failure.address}"
    if failure.address:
        return f"Connect to the listener for containers, {failure.address}"
    if not related_service.cluster.nodes:
        return (
            "Name the machine that runs Kafka as it advertises itself; host.docker.internal is this"
        )
    return "Give the broker a listener that advertises the name of its service, and connect to that"


@fact
def failing_variable(related_service: RelatedService) -> str:
    """The variable with an address that does not work and can be replaced; "" without one."""
    failure = _failure(related_service)
    name = failure.variable if failure is not None and failure.remedy else ""
    is_in_file = name.startswith(("spring.", "connector.", "program."))
    return "" if is_in_file else name


@fact
def repaired_variable(related_service: RelatedService) -> str:
    """The text of that variable with an address that works; "" without one."""
    failure = _failure(related_service)
    return failure.remedy if failure is not None else ""


@once
def _failure(related_service: RelatedService) -> Failure | None:
    container, cluster = related_service.container, related_service.cluster
    if "tls_enabled" in related_service.settings:
        return refused_provider(related_service)
    if not isinstance(container, Container):
        return _unsecured(related_service)
    for fault, written in client_secrets.faults(container):
        return Failure(related_service.name, f": {fault}", written.origins)
    is_followed = has_own_network(container) or is_on_host_network(container)
    is_followed = is_followed and cluster.platform in ("compose", "swarm")
    if starts_broker(container):
        return None
    unmapped: Failure | None = None
    for name, value, match, listed in named_addresses(container):
        addresses = servers(listed)[0]
        homes = [container.sent_home.get(address.host) for address in addresses]
        if has_own_network(container) and homes and all(homes) and (home := homes[0]):
            reason = f" at {match['servers']}: extra_hosts sends {addresses[0].host} to itself"
            return Failure(related_service.name, reason, (*home.origins, *value.origins))
        extra_hosts = {*container.other_hosts} - DOCKER_HOST
        if any(address.host in extra_hosts for address in addresses):
            continue
        if listed != match["servers"] and _takes_no_scheme(container):
            reason = f" at {match['servers']}: the address must be host:port, without a protocol"
            remedy = value.data.replace(match["servers"], listed) if name else ""
            return Failure(related_service.name, reason, value.origins, name, remedy, listed)
        lost = [lost_service(address, container) for address in addresses]
        is_sure = bool(cluster.nodes) or all(is_loopback(each.host) for each in addresses)
        if is_sure and all(each.or_else("") for each in lost):
            reason = f" at {match['servers']}: {lost[0].data}"
            return Failure(related_service.name, reason, (*value.origins, *all_origins(lost)))
        is_default = value.provenance is Provenance.SUPPLIED  # the environment may replace it
        if not is_followed or (is_default and _is_lost(related_service, addresses)):
            continue
        protocol = _protocol(name, name[: match.start()], container)
        answers = [connect(address, related_service, protocol) for address in addresses]
        if not all(answer.or_else("") for answer in answers):
            for listener in _listeners_at(addresses, cluster):
                if refused := refused_login(container, name[: match.start()], listener):
                    reason = f" at {match['servers']}: {refused.data}"
                    return Failure(related_service.name, reason, refused.origins)
            if has_own_network(container) and _is_unmapped(addresses, container):
                reason = f" at {match['servers']}: on Linux, this name needs an extra_hosts entry"
                unmapped = unmapped or Failure(
                    related_service.name, reason, value.origins, is_optional=True
                )
            continue
        reason = f" at {match['servers']}: {answers[0].data}"
        origins = (*places(value, match, "servers"), *all_origins(answers))
        address = next(_working_addresses(related_service, addresses[0], protocol), "")
        scheme = SCHEME.match(match["servers"])
        new = f"{scheme[0] if scheme else ''}{address}"
        is_there = bool(name and address) and match["servers"] in value.data
        remedy = value.data.replace(match["servers"], new) if is_there else ""
        return Failure(related_service.name, reason, origins, name, remedy, address)
    others = misled(related_service) if is_followed else None
    return _unsecured(related_service) or others or unmapped


def _is_unmapped(addresses: list[Address], container: Container) -> bool:
    """Whether a name of the host is among them that only Docker Desktop gives to containers."""
    return any(each.host in DOCKER_HOST - {*container.other_hosts} for each in addresses)


def _unsecured(related_service: RelatedService) -> Failure | None:
    """A Connect worker whose connectors do not connect as it does itself."""
    if (own := unsecured_connectors(related_service)) is None:
        return None
    servers = related_service.settings.get("bootstrap.servers", absent()).or_else("")
    reason = f"{' at ' if servers else ''}{servers}: {own.data} is set only for the worker"
    reason += "; connectors need it under consumer.* and producer.* too"
    return Failure(f"connectors of {related_service}", reason, own.origins)


def reached_listeners(related_service: RelatedService) -> list[Listener]:
    """The listeners at the addresses that a container names."""
    if not isinstance(related_service.container, Container):
        return []
    return [
        listener
        for *_, listed in named_addresses(related_service.container)
        for listener in _listeners_at(servers(listed)[0], related_service.cluster)
    ]


def _listeners_at(addresses: list[Address], cluster: Cluster) -> list[Listener]:
    return [
        listener
        for address in addresses
        if (node := _node_called(address.host, cluster)) is not None
        for listener in listeners(node)
        if listener.port.or_else(None) == whole_number(address.port)
    ]


def leads_to(address: Address, node: Node) -> bool:
    """Whether the address is the node's: by its name, as it is advertised, or through the host."""
    port = whole_number(address.port)
    if address.host in _names(node):
        return True
    if is_loopback(address.host) or address.host in DOCKER_HOST:
        published = [each.published.or_else(None) for each in _ports(node)]
        return port in (*published, *(each.port.or_else(None) for each in listeners(node)))
    return any(
        (each.advertised_host.or_else(None), each.advertised_port.or_else(None))
        == (address.host, port)
        for each in advertised_listeners(node)
    )


def _ports(node: Node) -> tuple[Port, ...]:
    return node.container.ports if node.container else ()


def _takes_no_scheme(container: Container) -> bool:
    """Java's clients skip a protocol before the host; those in Go look it up as a host."""
    return container.image is not None and container.image.repository.endswith(_IN_GO)


def _protocol(name: str, prefix: str, container: Container) -> Value[str]:
    """The protocol of the connection whose address is in the variable; unknown where a file says.

    Confluent's images write the whole configuration from their variables.
    """
    if prefix and (written := own_setting(container, prefix, "SECURITY_PROTOCOL")):
        return written.map(lambda text: text.strip().upper())
    image = container.image
    is_confluents = image is not None and image.repository.startswith("confluentinc/cp-")
    is_own_start = container.command.is_absent and container.entrypoint.is_absent
    if client_secrets.is_unsecured(container):
        return known("PLAINTEXT")
    if name not in _OF_CONFLUENT or not (is_confluents and is_own_start):
        return unknown("its protocol may be set in a file")
    if any("security.protocol" in str(v.value.or_else("")) for v in container.variables):
        return unknown("a Java option sets its protocol")
    return known("PLAINTEXT")


def connect(address: Address, client: RelatedService, protocol: Value[str]) -> Value[str]:
    """Why the client's container cannot use Kafka at `address`; "" if it can."""
    cluster, port = client.cluster, whole_number(address.port)
    is_on_host = isinstance(client.container, Container) and is_on_host_network(client.container)
    if is_loopback(address.host):
        node, target = _published(address.port, cluster)
        if node is None and (is_on_host or cluster.nodes):
            return unknown(f"nothing here is published as {address.host}:{address.port}")
        if not is_on_host:
            return known(f"{address.host} is its own container, where there is no broker")
        port = target
    elif address.host in DOCKER_HOST:
        node, port = _published(address.port, cluster)
    else:
        node = _node_called(address.host, cluster)
        if node is not None and is_on_host:
            return known(
                "only other containers resolve this name, but the client is on the host network"
            )
        if node is not None and _is_unknown_to(client, address.host):
            return known(f"{node.name} is on another network, so this name does not resolve")
    if node is None and _is_zookeeper(address.host, cluster):
        return known("this is ZooKeeper, not a broker")
    if node is None:
        names = [name for each in cluster.nodes if each.container for name in each.container.names]
        if meant := misspelt(address.host, names):
            return known(f"no container is called {address.host}; the service is {meant}")
        if names and _is_unknown_to(client, address.host):
            return known(f'no container in its networks has the host name "{address.host}"')
    if node is None or port is None:
        return unknown(f"{address.host} is not described here")
    for listener in listeners(node):
        if listener.port.or_else(None) == port:
            return _answer(listener, protocol, is_on_host)
    is_open = listens_on(node, port)
    if is_open.or_else(True):
        return unknown(is_open.reason, *is_open.origins)
    return known(f"nothing in {node} listens on this port", *is_open.origins)


def _is_unknown_to(client: RelatedService, host: str) -> bool:
    """Whether it is no container's name for the client; names with dots may be in the DNS."""
    container = client.container
    resolves = container.resolves if isinstance(container, Container) else None
    return resolves is not None and "." not in host and host not in resolves


def _is_lost(client: RelatedService, addresses: list[Address]) -> bool:
    return any(_is_unknown_to(client, address.host) for address in addresses)


def _answer(listener: Listener, protocol: Value[str], is_on_host: bool) -> Value[str]:
    """Why a client in another container cannot use a listener that it has reached."""
    if listener.is_controller.or_else(False):
        text = f"{listener.name} on {listener.node} is a controller listener, not for clients"
        return known(text, *listener.port.origins)
    spoken = listener.protocol
    if protocol.or_else("") in PROTOCOLS and spoken.or_else(protocol.data) != protocol.data:
        text = f"listener {listener.name} on {listener.node} needs {spoken.data}"
        text = f"{text}, but the client uses {protocol.data}"
        return known(text, *protocol.origins, *spoken.origins)
    host, end = listener.advertised_host, ""
    if is_on_host and str(host.or_else("")).lower() in _names(listener.node):
        end = f"{host.data}, which only other containers resolve"
    is_lost = not is_on_host and host.is_known and is_loopback(host.data)
    shown = [str(each.advertised_host.or_else("")) for each in listeners(listener.node)]
    may_be_replaced = is_overridable(host) and not set(shown) & set(_names(listener.node))
    if is_lost and not may_be_replaced and not redirects_containers(listener.node):
        end = str(host.data)  # otherwise the listener is at fault, not the client
    text = f"listener {listener.name} on {listener.node} redirects clients to {end}"
    return known(text if end else "", *host.origins)


def _names(node: Node) -> list[str]:
    return [name.lower() for name in node.container.names] if node.container else []


def _node_called(host: str, cluster: Cluster) -> Node | None:
    for node in cluster.nodes:
        if is_broker(node).or_else(False) and host in _names(node):
            return node if has_own_network(node.container) else None
    return None


def _is_zookeeper(host: str, cluster: Cluster) -> bool:
    servers = (node.container for node in cluster.nodes if node.software == "zookeeper")
    return any(host in map(str.lower, each.names) for each in servers if each)


def _published(port: str, cluster: Cluster) -> tuple[Node | None, int | None]:
    """The broker that clients on the host reach on this port, and the port in its container.

    Else one that listens on this port: it is what a client means that looks for it on localhost.
    """
    meant = None
    for node in cluster.nodes:
        if has_own_network(node.container) and is_broker(node).or_else(False):
            for each in _ports(node):
                if str(each.published.or_else("")) == port:
                    return node, each.target.or_else(None)
            if any(str(each.port.or_else("")) == port for each in listeners(node)):
                meant = meant or node
    return meant, None


def _working_addresses(
    client: RelatedService, meant: Address, protocol: Value[str]
) -> Iterator[str]:
    """Addresses that work from the client's container, those of the node that was meant first."""
    preferred = _published(meant.port, client.cluster)[0]

    def is_other(node: Node) -> bool:
        return node is not preferred and meant.host not in _names(node)

    for node in sorted(client.cluster.nodes, key=is_other):
        for listener in advertised_listeners(node) if is_broker(node).or_else(False) else ():
            if listener.protocol.or_else("") != protocol.or_else(listener.protocol.data):
                continue
            shown = f"{listener.advertised_host.data}:{listener.advertised_port.data}"
            for text in (shown, *(f"{name}:{listener.port.data}" for name in _names(node)[:1])):
                if connect(servers(text)[0][0], client, protocol).data == "":
                    yield text
