"""The nodes that a plan adds to a quorum, and the addresses by which all nodes find it."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from dataclasses import dataclass

from kafkalint.checks.quorum import addable_voters
from kafkalint.core.hosts import is_loopback
from kafkalint.core.values import Value
from kafkalint.model import Cluster, Listener, Node, Running
from kafkalint.model.addresses import BOOTSTRAP_SERVERS_KEY, VOTERS_KEY
from kafkalint.model.facts.availability.controller_discovery import quorum_addresses, voter_ids
from kafkalint.model.facts.availability.racks import rack
from kafkalint.model.facts.health.partition_state import broker_id
from kafkalint.model.facts.health.running_cluster import has_dynamic_quorum, voters
from kafkalint.model.facts.listeners.resolution import listeners
from kafkalint.model.facts.nodes import brokers, is_combined, kafka_nodes
from kafkalint.model.facts.settings import setting_text

MIN_NODES = 3
_WILDCARDS = ("", "0.0.0.0", "::", "[::]")


@dataclass(frozen=True)
class NodeSettings:
    """Settings for one node, with placeholders such as HOST2 for what the user chooses."""

    id: int
    settings: Mapping[str, str]
    is_broker: bool = True


@dataclass(frozen=True)
class NewControllers:
    """The nodes that complete a quorum, as changes to the settings of the voter `source`."""

    source: int
    nodes: list[NodeSettings]


def reachable_addresses(cluster: Cluster) -> NodeSettings | None:
    """Return new addresses for the only node if others would dial loopback, or else None."""
    nodes = kafka_nodes(cluster)
    if len(nodes) != 1 or nodes[0].incomplete_reason:
        return None
    (node,) = nodes
    dialled = [voter.host for voter in voters(cluster)]
    for listener in listeners(node):
        if not _is_for_local_clients(listener):
            dialled += [listener.host, listener.advertised_host]
    if not any(is_loopback(host.or_else("")) for host in dialled):
        return None

    number = broker_id(node)
    settings = _listener_settings(listeners(node), number, is_new=False)
    listed = quorum_addresses(node)
    if len(listed) == 1 and is_combined(node).is_true:
        address = f"HOST{number}:{listed[0].port}"
        if setting_text(node, VOTERS_KEY):
            settings[VOTERS_KEY] = f"{number}@{address}"
        else:
            settings[BOOTSTRAP_SERVERS_KEY] = address
    return NodeSettings(number, settings)


def advertises_loopback(cluster: Cluster) -> bool:
    """Return whether a node has an address that works only on its own host."""
    hosts = [voter.host for voter in voters(cluster)]
    for node in kafka_nodes(cluster):
        hosts += [listener.advertised_host for listener in listeners(node)]
    return any(is_loopback(host.or_else("")) for host in hosts)


def new_controllers(cluster: Cluster) -> NewControllers | None:
    """Return the nodes that a running quorum lacks; None if it lacks none, or was not read.

    Beside a combined voter they are combined nodes too, for as long as brokers are missing.
    """
    observers = addable_voters(cluster)
    current_ids = voter_ids(cluster)
    count = MIN_NODES - len(current_ids) - len(observers)
    if not current_ids or count <= 0:
        return None
    voter = next(iter(voters(cluster)))
    source = next(node for node in kafka_nodes(cluster) if broker_id(node) == voter.id)
    missing_brokers = MIN_NODES - len(brokers(cluster)) if is_combined(source).is_true else 0

    members = (cluster.running or Running()).members
    taken_ids = [*map(broker_id, kafka_nodes(cluster)), *(member.id for member in members)]
    new_ids = [max(taken_ids) + offset for offset in range(1, count + 1)]
    all_ids = sorted({*current_ids, *(observer.id for observer in observers), *new_ids})
    addresses = {number: f"HOST{number}:{_port(voter.port)}" for number in all_ids}
    if reachable_addresses(cluster) is None:
        addresses |= voter_addresses(cluster)

    nodes = [
        _new_node(source, number, addresses.values(), is_broker=index < missing_brokers)
        for index, number in enumerate(new_ids)
    ]
    return NewControllers(voter.id, nodes)


def _new_node(source: Node, number: int, quorum: Iterable[str], *, is_broker: bool) -> NodeSettings:
    settings = {
        "node.id": str(number),
        "process.roles": "broker,controller" if is_broker else "controller",
    }
    kept = [
        listener for listener in listeners(source) if is_broker or listener.is_controller.is_true
    ]
    if kept and all(listener.port.is_known for listener in kept):
        settings |= _listener_settings(kept, number, is_new=True)
    else:
        settings |= dict.fromkeys(
            ("listeners", "advertised.listeners"), f"NAME://HOST{number}:PORT"
        )
    settings[BOOTSTRAP_SERVERS_KEY] = ",".join(quorum)
    settings["log.dirs"] = "DIRECTORY"
    if rack(source).is_known:
        settings["broker.rack"] = "ZONE"
    return NodeSettings(number, settings, is_broker)


def _listener_settings(models: Iterable[Listener], number: int, *, is_new: bool) -> dict[str, str]:
    """Return the listeners on the node's host.

    An existing node changes only its loopback addresses. A listener that is
    only for local clients stays on loopback, because it may have no authentication.
    """
    bound = []
    advertised = []
    for listener in models:
        host = listener.host.or_else(f"HOST{number}")
        port = _port(listener.port)
        if host not in _WILDCARDS:
            host = _own_host(listener, host, number, is_new=is_new)
        bound.append(f"{listener.name}://{_address(host, port)}")

        # Before Kafka 3.9, a node that advertises its controller listener does not start.
        written = setting_text(listener.node, "advertised.listeners").upper()
        may_advertise = is_new or has_dynamic_quorum(listener.node.cluster)
        if listener.is_controller.is_true and not (may_advertise or f"{listener.name}:" in written):
            continue
        host = _own_host(listener, listener.advertised_host.or_else(""), number, is_new=is_new)
        port = listener.advertised_port.map(str).or_else(port)
        advertised.append(f"{listener.name}://{_address(host, port)}")
    return {"listeners": ",".join(bound), "advertised.listeners": ",".join(advertised)}


def _is_for_local_clients(listener: Listener) -> bool:
    is_between_nodes = listener.is_inter_broker.is_true or listener.is_controller.is_true
    return is_loopback(listener.host.or_else("")) and not is_between_nodes


def _own_host(listener: Listener, host: str, number: int, *, is_new: bool) -> str:
    placeholder = f"HOST{number}"
    if is_loopback(host):
        return host if _is_for_local_clients(listener) else placeholder
    return placeholder if is_new or not host else host


def _port(port: Value[int]) -> str:
    return port.map(str).or_else("PORT")


def _address(host: str, port: str) -> str:
    return f"[{host.strip('[]')}]:{port}" if ":" in host else f"{host}:{port}"


def voter_addresses(cluster: Cluster) -> dict[int, str]:
    """Return "host:port" of each voter by ID, with placeholders for what is unknown."""
    return {
        voter.id: _address(voter.host.or_else(f"HOST{voter.id}"), _port(voter.port))
        for voter in sorted(voters(cluster), key=lambda voter: voter.id)
    }


def quorum_setting(cluster: Cluster) -> dict[str, str]:
    """Return the setting that lists all current voters; {} if the quorum was not read."""
    addresses = voter_addresses(cluster)
    if not addresses:
        return {}
    if has_dynamic_quorum(cluster):
        return {BOOTSTRAP_SERVERS_KEY: ",".join(addresses.values())}
    return {VOTERS_KEY: ",".join(f"{number}@{address}" for number, address in addresses.items())}
