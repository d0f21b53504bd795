"""Corrected listener settings for fixes, inferred from the rest of the deployment.

A correction is the complete new value of a setting, or "" if there is none.

A broker whose only listener suits either containers or the host gets a second one. Containers keep
the present port, now advertised by the container's name. Clients on the host keep localhost and the
published port, which then leads to a listener of its own.
"""

from collections.abc import Mapping, Sequence
from typing import NamedTuple

from kafkalint.checks.listeners.admin_consoles import admin_interface
from kafkalint.core.hosts import is_loopback
from kafkalint.core.values import Value, absent, all_origins, known, unknown
from kafkalint.knowledge.images.configuration import CONTAINER_ADDRESS_INPUT
from kafkalint.model import Cluster, Container, Listener, Node, platform_of
from kafkalint.model.addresses import QUORUM_KEYS, voters, zookeeper_server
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
_PROTOCOLS_SASL_FIRST = ("SASL_SSL", "SASL_PLAINTEXT", "SSL", "PLAINTEXT")

_LOOPBACK = "127.0.0.1"
_UNKNOWN_HOST = "?"

# The customary port of a second listener in Compose files; any free port works.
_HOST_LISTENER_PORT = 29092
_LEGACY_HOST_KEYS = ("advertised.host.name", "host.name")
"""Legacy keys that Kafka uses only if no listeners are set."""
_OLD_DOCKER_HOST = "docker.for."
"""Prefix of Docker Desktop's legacy host names, which resolve only in containers."""


def written_text(node: Node, key: str) -> str:
    """Return the text that the files set for `key`, or "" if it is not set or unknown."""
    value = node.settings.get(key)
    return value.or_else("") if value is not None and is_set(node, key) else ""


@fact
def repaired_listeners(node: Node) -> str:
    """Return `listeners` with a missing controller listener added and invalid entries fixed."""
    names = controller_listener_names(node)
    configured = written_text(node, "listeners")
    if not names.is_known or not configured:
        return ""
    entries = []
    for entry in configured.split(","):
        name = entry.partition("://")[0].strip().upper()
        if name in names.data and is_controller(node).is_false:
            continue
        entries.append(_without_invalid_host(node, name, entry))
    if controller_entry := _missing_controller_entry(node, names.data, configured):
        entries.append(controller_entry)
    repaired = ",".join(entries)
    return repaired if repaired != configured else ""


def _without_invalid_host(node: Node, name: str, entry: str) -> str:
    """Remove a host that Kafka rejects or cannot bind from an entry of `listeners`."""
    if name in rejected_wildcards(node):
        entry = entry.replace("://0.0.0.0:", "://:")
    for endpoint in endpoints(entry):
        if binds_foreign_address(node, endpoint) and has_own_network(node.container):
            return entry.replace(f"://{endpoint.host}:", "://:")
    return entry


def _missing_controller_entry(node: Node, controller_names: Sequence[str], configured: str) -> str:
    """Return an entry for a controller listener that `configured` lacks, or "" if none fits."""
    ports_by_name = {endpoint.name: endpoint.port for endpoint in endpoints(configured)}
    missing = [name for name in controller_names if name not in ports_by_name]
    candidate_ports = voter_ports(node).or_else(None) or {_DEFAULT_CONTROLLER_PORT}
    free_ports = candidate_ports - set(ports_by_name.values())
    if not missing or not free_ports or not is_controller(node).is_true:
        return ""
    return f"{missing[0]}://:{min(free_ports)}"


@fact
def repaired_protocol_map(node: Node) -> str:
    """Return the protocol map with misspelled protocols fixed and missing listeners added."""
    configured = written_text(node, PROTOCOL_MAP)
    mapped = list(mapped_names(node))
    missing = [name for name, value in mapped if value.is_known and not value.data]
    if missing and not configured:
        return _inferred_protocol_map([name for name, _ in mapped], {})
    entries = []
    for entry in configured.split(","):
        name, colon, protocol = entry.partition(":")
        corrected = protocol.strip().upper().replace("-", "_").replace(".", "_")
        is_misspelt = protocol.strip().upper() not in PROTOCOLS and corrected in PROTOCOLS
        entries.append(f"{name}{colon}{corrected}" if is_misspelt else entry)
    added = _inferred_protocol_map(missing, protocol_map(node).or_else({}))
    if added:
        entries.append(added)
    return ",".join(entries) if entries != configured.split(",") else ""


def _inferred_protocol_map(names: list[str], mapped: Mapping[str, str]) -> str:
    """Build protocol map entries from the protocols in listener names; "" if one is ambiguous.

    A name that contains no protocol gets PLAINTEXT if all other listeners use it.
    """
    inferred = {name: _protocol_in_name(name) for name in names}
    protocols_in_use = {*mapped.values(), *inferred.values()} - {""}
    if not all(inferred.values()) and protocols_in_use != {"PLAINTEXT"}:
        return ""
    return ",".join(f"{name}:{protocol or 'PLAINTEXT'}" for name, protocol in inferred.items())


def _protocol_in_name(name: str) -> str:
    return next((protocol for protocol in _PROTOCOLS_SASL_FIRST if protocol in name), "")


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
        return _LOOPBACK  # Users reach a console or an API through SSH or a proxy.
    same_line = [other for other in published_ports(node) if other.port.origin == port.port.origin]
    is_needed = any(_may_serve_others(node, other) for other in same_line)
    is_open = is_needed or is_on_host_network(port.container)
    return "" if is_open or not platform_of(node.cluster).is_single_host else _LOOPBACK


@fact
def loopback_ports(broker_listener: Listener) -> Value[str]:
    """Return the listener's published ports as Compose entries that only this machine can reach.

    The result is absent if it has none, or if clients on other machines may need one.
    """
    entries = []
    for port in published_ports(broker_listener.node):
        if not port.target.equals(broker_listener.port):
            continue
        if not address_to_bind(port):
            return absent(broker_listener.anchor)
        published = port.published.map(str).or_else("")
        if port.published.is_unknown:
            published = "PORT"
        entries.append(f'"{_LOOPBACK}:{published}:{port.target.data}"')
    if not entries:
        return absent(broker_listener.anchor)
    return known(", ".join(dict.fromkeys(entries)), broker_listener.anchor)


def _may_serve_others(node: Node, port: PublishedPort) -> bool:
    """Return whether brokers, servers or clients on other machines may connect to it."""
    if node.software == "zookeeper":
        return _may_have_remote_nodes(node.cluster, _ensemble_hosts(node))
    port_listener = listener(port)
    if port_listener is None:
        # A ZooKeeper in the broker's container serves only that broker.
        return not admin_interface(port).or_else("")
    if port_listener.is_controller.is_true:
        return _may_have_remote_nodes(node.cluster, _voter_hosts(node))
    host = port_listener.advertised_host
    if not host.is_known or is_overridable(host):
        return True
    return not _is_local_host(host.data, _container_names(node.cluster))


def _ensemble_hosts(server: Node) -> list[str]:
    hosts = []
    for key, value in server.settings.items():
        if key.startswith("server."):
            address = value.or_else("") or _UNKNOWN_HOST
            hosts.append(zookeeper_server(address).host)
    return hosts


def _voter_hosts(controller: Node) -> list[str]:
    """Return the hosts of the quorum, with a remote one for each that is not known."""
    hosts = []
    for key in QUORUM_KEYS:
        value = controller.settings.get(key, absent())
        if value.is_unknown:
            hosts.append(_UNKNOWN_HOST)
        hosts += [address.host for address in voters(value.or_else(""))]
    return hosts or [_UNKNOWN_HOST]


def _may_have_remote_nodes(cluster: Cluster, quorum_hosts: list[str]) -> bool:
    """Return whether the brokers or a member of the quorum may run on another machine."""
    if not brokers(cluster):
        return True
    names = _container_names(cluster)
    return not all(_is_local_host(host, names) for host in quorum_hosts)


def _container_names(cluster: Cluster) -> set[str]:
    """Return the names by which only containers of the same project find each other."""
    containers = [*(node.container for node in cluster.nodes)]
    containers += [service.container for service in cluster.related_services]
    return {
        name.lower()
        for container in containers
        if isinstance(container, Container)
        for name in container.names
    }


def _is_local_host(host: str, container_names: set[str]) -> bool:
    return not host or is_loopback(host) or host.lower() in container_names


@fact
def opened_listeners(port: PublishedPort) -> str:
    """Return `listeners` without the port's loopback bind address, or "" if it has none."""
    port_listener = listener(port)
    configured = written_text(port.node, "listeners") if port.node else ""
    if port_listener is None or not is_loopback(port_listener.host.or_else("")):
        return ""
    opened = configured.replace(
        f"{port_listener.name}://{port_listener.host.data}:", f"{port_listener.name}://:"
    )
    return opened if opened != configured else ""


@fact
def port_to_lead_to(port: PublishedPort) -> str:
    """Return the container port to which the host port should map, or "" if ambiguous."""
    node = port.node
    host_port = port.published.or_else(None)
    if node is None or host_port is None:
        return ""
    if node.software == "zookeeper":
        client_port = node.settings.get("clientPort")
        return client_port.or_else("") if client_port is not None and host_port == 2181 else ""
    bound_ports = [
        candidate.port.or_else(None)
        for candidate in listeners(node)
        if candidate.advertised_port.or_else(None) == host_port
    ]
    return str(bound_ports[0]) if len(bound_ports) == 1 and bound_ports[0] else ""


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
    if container is None or not has_own_network(container):
        return absent(node.anchor)
    mappings_by_target = {port.target.or_else(None): port for port in container.ports}
    legacy_hosts = [node.settings[key] for key in _LEGACY_HOST_KEYS if key in node.settings]
    internal = []
    for candidate in advertised_listeners(node):
        bound = candidate.port if candidate.port.is_known else candidate.advertised_port
        mapping = mappings_by_target.get(bound.or_else(-1))
        host = candidate.advertised_host
        if mapping is None:
            continue
        origins = (mapping.origin, *host.origins)
        if CONTAINER_ADDRESS_INPUT in host.reason.inputs:
            internal.append(known(candidate, *origins))
        elif not host.is_known:
            return unknown(host.reason, *host.origins)
        elif _resolves_only_in_containers(host.data, node, container):
            internal.append(known(candidate, *origins, *all_origins(legacy_hosts)))
        else:
            return absent(*host.origins)
    return internal[0] if internal else absent(node.anchor)


def _resolves_only_in_containers(advertised_host: str, node: Node, container: Container) -> bool:
    # Without a host, Kafka advertises the container's host name.
    host = (advertised_host or container.hostname.or_else("")).lower()
    if host.startswith(_OLD_DOCKER_HOST):
        return True
    if "." in host and node.pod is None:
        return False
    return not advertised_host or host in map(str.lower, container.names)


@once
def split(node: Node) -> ListenerSplit | None:
    """Plan a second listener for clients on the host; None if unnecessary or ambiguous."""
    advertised = advertised_listeners(node)
    container = node.container
    is_internal = internal_listener(node).is_known
    if container is None or not host_name(node) or not (is_internal or redirects_containers(node)):
        return None
    present = advertised[0]
    if not present.port.is_known:
        return None
    bound = present.port.data
    mappings = [port for port in container.ports if port.target.or_else(None) == bound]
    is_clear = len(advertised) == len(mappings) == 1 and is_set(node, ADVERTISED)
    if not is_clear or not mappings[0].published.equals(present.advertised_port):
        return None
    taken = taken_ports(node.cluster)
    port = next(number for number in range(_HOST_LISTENER_PORT, 65536) if number not in taken)
    host = "localhost" if is_internal else present.advertised_host.data
    address = f"{host}:{present.advertised_port.data}"
    return ListenerSplit(present, f"{present.name}_HOST", port, address)


@fact
def split_advertised(node: Node) -> str:
    """Return advertised.listeners with a listener for containers and one for the host."""
    plan = split(node)
    if plan is None:
        return ""
    present = plan.present
    return f"{present.name}://{host_name(node)}:{present.port.data},{plan.name}://{plan.address}"


@fact
def split_listeners(node: Node) -> str:
    """Return `listeners` with one more for clients on the host."""
    plan = split(node)
    if plan is None:
        return ""
    configured = node.settings.get("listeners", absent()).or_else("")
    present = configured or ",".join(
        f"{listener.name}://:{listener.port.map(str).or_else('')}" for listener in listeners(node)
    )
    return f"{present},{plan.name}://:{plan.port}"


@fact
def split_protocol_map(node: Node) -> str:
    """Return listener.security.protocol.map with the new listener; "" if none."""
    plan = split(node)
    if plan is None:
        return ""
    return extended_protocol_map(
        node, {plan.name: plan.present.protocol.or_else("") or "PLAINTEXT"}
    )


@fact
def split_port(node: Node) -> str:
    """Return the host port that must be mapped to another listener, or "" if none."""
    plan = split(node)
    misdirected = misdirected_port(node)
    if plan is not None:
        return str(plan.present.advertised_port.data)
    return str(misdirected.published.data) if misdirected is not None else ""


@fact
def port_of_host_listener(node: Node) -> str:
    """Return the container port to which `split_port` must be mapped, or "" if none."""
    plan = split(node)
    misdirected = misdirected_port(node)
    if plan is not None:
        return str(plan.port)
    if misdirected is None:
        return ""
    for candidate in advertised_listeners(node):
        if candidate.advertised_port.equals(misdirected.published):
            return str(candidate.port.or_else(None))
    return ""
