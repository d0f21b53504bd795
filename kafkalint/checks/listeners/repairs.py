"""Corrected listener settings for fixes, inferred from the rest of the deployment.

A correction is the complete new value of a setting, or "" if there is none.

A broker whose only listener suits either containers or the host gets a second one. Containers keep
the present port, now advertised by the container's name. Clients on the host keep localhost and the
published port, which then leads to a listener of its own.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import NamedTuple

from kafkalint.checks.listeners.admin_consoles import admin_interface
from kafkalint.core.hosts import is_loopback
from kafkalint.core.values import Value, absent, all_origins, known, unknown
from kafkalint.knowledge.images.configuration import CONTAINER_ADDRESS_INPUT
from kafkalint.model import Cluster, Container, Listener, Node, platform_of
from kafkalint.model.facts import fact, once
from kafkalint.model.facts.listeners.client_connections import redirects_containers
from kafkalint.model.facts.listeners.container_ports import (
    PublishedPort,
    advertised_listeners,
    binds_foreign_address,
    has_own_network,
    host_name,
    is_on_host_network,
    is_overridable,
    listener,
    misdirected_port,
    published_ports,
    taken_ports,
)
from kafkalint.model.facts.listeners.resolution import (
    ADVERTISED,
    PROTOCOL_MAP,
    PROTOCOLS,
    controller_listener_names,
    endpoints,
    extended_protocol_map,
    listeners,
    mapped_names,
    protocol_map,
    rejected_wildcards,
    voter_listener_names,
    voter_ports,
)
from kafkalint.model.facts.nodes import brokers, is_controller
from kafkalint.model.facts.settings import is_set

_DEFAULT_CONTROLLER_PORT = "9093"
"""The controller port in Kafka's sample configuration."""
_BY_NAME = ("SASL_SSL", "SASL_PLAINTEXT", "SSL", "PLAINTEXT")

_LOOPBACK = "127.0.0.1"

# The customary port of a second listener in Compose files; any free port works.
_FIRST_PORT = 29092
_LEGACY_HOST_KEYS = ("advertised.host.name", "host.name")
"""Legacy keys that Kafka uses only if no listeners are set."""
_OLD_DOCKER_HOST = "docker.for."
"""Prefix of Docker Desktop's legacy host names, which resolve only in containers."""


def written_text(node: Node, key: str) -> str:
    """Return the text that the files set for `key`, or "" if it is not set or unknown."""
    value = node.settings.get(key)
    return (value.or_else("") or "") if value is not None and is_set(node, key) else ""


@fact
def repaired_listeners(node: Node) -> str:
    """Return `listeners` with a missing controller listener added and invalid entries fixed."""
    names = controller_listener_names(node)
    written = written_text(node, "listeners")
    if not names.is_known or not written:
        return ""
    kept = []
    for entry in written.split(","):
        name = entry.partition("://")[0].strip().upper()
        if name in names.data and not is_controller(node).or_else(True):
            continue
        is_refused = name in rejected_wildcards(node)
        entry = entry.replace("://0.0.0.0:", "://:") if is_refused else entry
        foreign = [point for point in endpoints(entry) if binds_foreign_address(node, point)]
        is_bound = has_own_network(node.container) and foreign
        kept.append(entry.replace(f"://{foreign[0].host}:", "://:") if is_bound else entry)
    opened = {point.name: point.port for point in endpoints(written)}
    missing = [name for name in names.data if name not in opened]
    ports = (voter_ports(node).data or {_DEFAULT_CONTROLLER_PORT}) - {*opened.values()}
    if missing and ports and is_controller(node).or_else(False):
        kept.append(f"{missing[0]}://:{min(ports)}")
    return ",".join(kept) if kept and kept != written.split(",") else ""


@fact
def repaired_protocol_map(node: Node) -> str:
    """Return the protocol map with misspelled protocols fixed and missing listeners added."""
    written = written_text(node, PROTOCOL_MAP)
    mapped = list(mapped_names(node))
    missing = [name for name, value in mapped if value.is_known and not value.data]
    if missing and not written:
        return _protocols([name for name, _ in mapped], {})
    entries = []
    for entry in written.split(","):
        name, colon, protocol = entry.partition(":")
        spelt = protocol.strip().upper().replace("-", "_").replace(".", "_")
        is_misspelt = protocol.strip().upper() not in PROTOCOLS and spelt in PROTOCOLS
        entries.append(f"{name}{colon}{spelt}" if is_misspelt else entry)
    added = _protocols(missing, protocol_map(node).or_else({}))
    entries += [added] if added else []
    return ",".join(entries) if entries != written.split(",") else ""


def _protocols(names: list[str], mapped: Mapping[str, str]) -> str:
    """Build protocol map entries from the protocols in listener names; "" if one is ambiguous.

    A name that contains no protocol gets PLAINTEXT if all other listeners use it.
    """
    meant = {
        name: next((protocol for protocol in _BY_NAME if protocol in name), "") for name in names
    }
    others = {*mapped.values(), *meant.values()} - {""}
    if not all(meant.values()) and others != {"PLAINTEXT"}:
        return ""
    return ",".join(f"{name}:{protocol or 'PLAINTEXT'}" for name, protocol in meant.items())


@fact
def missing_controller_names(node: Node) -> str:
    """Infer controller.listener.names from the node's voter entry or its listener names."""
    if is_set(node, "controller.listener.names") or not is_controller(node).or_else(False):
        return ""
    names = voter_listener_names(node)
    if names is not None:
        return ",".join(names.data)
    return next(
        (candidate.name for candidate in listeners(node) if candidate.name == "CONTROLLER"), ""
    )


@fact
def address_to_bind(port: PublishedPort) -> str:
    """Return 127.0.0.1 where no other machine can need the port; "" if one may, and in Swarm.

    "" on the host's network, too, where nothing is published.
    """
    node = port.node
    if node is None:
        return _LOOPBACK  # a console or an API: people come through SSH or a proxy
    same_line = [other for other in published_ports(node) if other.port.origin == port.port.origin]
    is_needed = any(_may_serve_others(node, other) for other in same_line)
    is_open = is_needed or is_on_host_network(port.container)
    return "" if is_open or not platform_of(node.cluster).is_single_host else _LOOPBACK


def _may_serve_others(node: Node, port: PublishedPort) -> bool:
    """Return whether brokers, servers or clients on other machines may connect to it."""
    inside = _names(node.cluster)
    if node.software == "zookeeper":
        servers = (
            v.or_else("") or "?" for k, v in node.settings.items() if k.startswith("server.")
        )
        hosts = [server.partition(":")[0] for server in servers]
        return not brokers(node.cluster) or any(not _is_local_host(host, inside) for host in hosts)
    own = listener(port)
    if own is None:
        return not admin_interface(port).or_else("")  # the ZooKeeper of this broker alone
    if own.is_controller.or_else(False):
        voters = node.settings.get("controller.quorum.voters")
        entries = (voters.or_else("") or "?@?" if voters else "?@?").split(",")
        hosts = [entry.partition("@")[2].rpartition(":")[0] for entry in entries]
        return not brokers(node.cluster) or any(not _is_local_host(host, inside) for host in hosts)
    shown = own.advertised_host
    return is_overridable(shown) or not _is_local_host(shown.or_else("?") or "", inside)


def _names(cluster: Cluster) -> set[str]:
    """Return the names by which only containers of the same project find each other."""
    containers = [*(node.container for node in cluster.nodes)]
    containers += [service.container for service in cluster.related_services]
    return {
        n.lower()
        for container in containers
        if isinstance(container, Container)
        for n in container.names
    }


def _is_local_host(host: str, inside: set[str]) -> bool:
    return not host or is_loopback(host) or host.lower() in inside


@fact
def opened_listeners(port: PublishedPort) -> str:
    """Return `listeners` without the port's loopback bind address, or "" if it has none."""
    own = listener(port)
    written = written_text(port.node, "listeners") if port.node else ""
    if own is None or not is_loopback(own.host.or_else("") or ""):
        return ""
    opened = written.replace(f"{own.name}://{own.host.data}:", f"{own.name}://:")
    return opened if opened != written else ""


@fact
def port_to_lead_to(port: PublishedPort) -> str:
    """Return the container port to which the host port should map, or "" if ambiguous."""
    node = port.node
    public = port.published.or_else(None)
    if node is None or public is None:
        return ""
    if node.software == "zookeeper":
        client = node.settings.get("clientPort")
        return (client.or_else("") or "") if client is not None and public == 2181 else ""
    meant = [
        candidate.port.or_else(None)
        for candidate in listeners(node)
        if candidate.advertised_port.or_else(None) == public
    ]
    return str(meant[0]) if len(meant) == 1 and meant[0] else ""


class ListenerSplit(NamedTuple):
    """An existing listener, and the new listener for clients on the Docker host."""

    present: Listener
    name: str
    port: int
    address: str


@once
def internal_listener(node: Node) -> Value[Listener]:
    """Return a published listener whose advertised address only containers can reach.

    Absent if a published listener has an address for other clients, or if none is published.
    """
    container = node.container
    internal = []
    if container is None or not has_own_network(container):
        return absent(node.anchor)
    published = {port.target.or_else(None): port for port in container.ports}
    inside = {name.lower() for name in container.names}
    for candidate in advertised_listeners(node):
        bound = candidate.port if candidate.port.is_known else candidate.advertised_port
        port = published.get(bound.or_else(-1))
        host = candidate.advertised_host
        if port is None:
            continue
        if CONTAINER_ADDRESS_INPUT in host.reason.inputs:
            internal.append(known(candidate, port.origin, *host.origins))
            continue
        if not host.is_known:
            return unknown(host.reason, *host.origins)
        name = host.data or container.hostname.or_else("") or ""
        is_inside = not host.data or name.lower() in inside
        is_inside = is_inside and ("." not in name or node.pod is not None)
        if not is_inside and not name.lower().startswith(_OLD_DOCKER_HOST):
            return absent(*host.origins)
        meant = [node.settings[key] for key in _LEGACY_HOST_KEYS if key in node.settings]
        internal.append(known(candidate, port.origin, *host.origins, *all_origins(meant)))
    return internal[0] if internal else absent(node.anchor)


@once
def split(node: Node) -> ListenerSplit | None:
    """Plan a second listener for clients on the host; None if unnecessary or ambiguous."""
    shown = advertised_listeners(node)
    container = node.container
    is_inside = internal_listener(node).is_known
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
    return ListenerSplit(present, f"{present.name}_HOST", port, address)


@fact
def split_advertised(node: Node) -> str:
    """Return advertised.listeners with a listener for containers and one for the host."""
    parts = split(node)
    if parts is None:
        return ""
    old = parts.present
    return f"{old.name}://{host_name(node)}:{old.port.data},{parts.name}://{parts.address}"


@fact
def split_listeners(node: Node) -> str:
    """Return `listeners` with one more for clients on the host."""
    parts = split(node)
    if parts is None:
        return ""
    written = node.settings.get("listeners")
    present = (written.or_else("") or "") if written is not None else ""
    own = present or ",".join(
        f"{listener.name}://:{listener.port.map(str).or_else('')}" for listener in listeners(node)
    )
    return f"{own},{parts.name}://:{parts.port}"


@fact
def split_protocol_map(node: Node) -> str:
    """Return listener.security.protocol.map with the new listener; "" if none."""
    parts = split(node)
    if parts is None:
        return ""
    return extended_protocol_map(
        node, {parts.name: parts.present.protocol.or_else("") or "PLAINTEXT"}
    )


@fact
def split_port(node: Node) -> str:
    """Return the host port that must be mapped to another listener, or "" if none."""
    parts = split(node)
    stray = misdirected_port(node)
    if parts is not None:
        return str(parts.present.advertised_port.data)
    return str(stray.published.data) if stray is not None else ""


@fact
def port_of_host_listener(node: Node) -> str:
    """Return the container port to which `split_port` must be mapped, or "" if none."""
    parts = split(node)
    stray = misdirected_port(node)
    if parts is not None:
        return str(parts.port)
    if stray is None:
        return ""
    shown = advertised_listeners(node)
    meant = (
        listener
        for listener in shown
        if listener.advertised_port.or_else(0) == stray.published.data
    )
    return next((str(listener.port.data) for listener in meant), "")
