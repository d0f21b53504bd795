"""The nodes that a plan adds to a quorum, and the addresses by which all nodes find it."""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Literal

from kafkalint.checks.quorum.size import addable_voters
from kafkalint.core.hosts import is_loopback
from kafkalint.core.values import Value
from kafkalint.model import Cluster, Listener, Node, Running
from kafkalint.model.addresses import BOOTSTRAP_SERVERS_KEY, QUORUM_KEYS, VOTERS_KEY, Address
from kafkalint.model.addresses import voters as parse_voters
from kafkalint.model.facts.availability.controller_discovery import (
    loopback_controller_endpoints,
    misadvertised_controllers,
    stored_loopback_voters,
    voter_at,
    voter_ids,
)
from kafkalint.model.facts.availability.stopping import restart_order
from kafkalint.model.facts.health.running_cluster import has_dynamic_quorum, has_outage, voters
from kafkalint.model.facts.listeners.resolution import listeners
from kafkalint.model.facts.nodes import broker_id, brokers, is_combined, kafka_nodes
from kafkalint.model.facts.racks import rack
from kafkalint.model.facts.settings import setting_text

MIN_NODES = 3
_WILDCARDS = ("", "0.0.0.0", "::", "[::]")

type LastStep = Literal["", "outage", "stored-addresses", "brokers", "voters", "quorum"]
"""A step that ends a plan. "voters" grows the quorum without restarts, and "quorum" with them."""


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


@dataclass(frozen=True)
class Growth:
    """The steps that change the nodes of a cluster.

    Attributes:
        last_step: The step after which a new plan is needed, or "".
        addresses: The new addresses that nodes need before any other step.
        controllers: The nodes that the step "voters" prepares.
    """

    last_step: LastStep = ""
    addresses: Sequence[NodeSettings] = ()
    controllers: NewControllers | None = None

    @property
    def precedes_topics(self) -> bool:
        """Whether the plan ends before the steps for replicas and topic settings."""
        return self.last_step in ("stored-addresses", "brokers", "voters")


def plan_growth(
    cluster: Cluster, *, lacks_brokers: bool, lacks_voters: bool, is_operated: bool
) -> Growth:
    """Return the steps that change the nodes of a running cluster.

    Args:
        cluster: The running cluster.
        lacks_brokers: Whether a finding reports too few brokers.
        lacks_voters: Whether a finding reports too few controllers or ZooKeeper servers.
        is_operated: Whether an operator or a service configures the nodes.
    """
    if has_outage(cluster):
        return Growth("outage")
    step: LastStep = ""
    if lacks_brokers:
        step = "brokers"
    elif lacks_voters:
        step = "quorum"
    if is_operated:
        return Growth(step)

    controllers = _new_controllers(cluster) if lacks_voters else None
    if lacks_voters and _can_add_voters(cluster, controllers, lacks_brokers=lacks_brokers):
        step = "voters"

    adds_hosts = step == "brokers" or controllers is not None
    if not adds_hosts and not misadvertised_controllers(cluster):
        return Growth(step)
    has_other_controllers = len(voter_ids(cluster)) > 1 or misadvertised_controllers(cluster)
    if stored_loopback_voters(cluster) and has_other_controllers:
        return Growth("stored-addresses")
    return Growth(step, _reachable_addresses(cluster), controllers)


def _can_add_voters(
    cluster: Cluster, controllers: NewControllers | None, *, lacks_brokers: bool
) -> bool:
    """Return whether adding voters needs no restart, and leaves no broker missing."""
    combined = sum(node.is_broker for node in controllers.nodes) if controllers else 0
    has_enough_brokers = not lacks_brokers or len(brokers(cluster)) + combined >= MIN_NODES
    return has_enough_brokers and (has_dynamic_quorum(cluster) or combined > 0)


def _reachable_addresses(cluster: Cluster) -> list[NodeSettings]:
    """Return new settings for the nodes that use loopback, in the order of their restarts."""
    loopback_voters = {voter.id for voter in voters(cluster) if is_loopback(voter.host.or_else(""))}
    changes = []
    for node in restart_order(cluster):
        number = broker_id(node)
        settings = _reachable_quorum(node)
        if not (settings or number in loopback_voters or _has_loopback_listener(node)):
            continue
        if not node.incomplete_reason:
            settings = _listener_settings(listeners(node), number, is_new=False) | settings
        changes.append(NodeSettings(number, settings))
    return changes


def _has_loopback_listener(node: Node) -> bool:
    hosts = []
    for listener in listeners(node):
        if not _is_for_local_clients(listener):
            hosts += [listener.host, listener.advertised_host]
    is_dialled_locally = any(is_loopback(host.or_else("")) for host in hosts)
    return is_dialled_locally or bool(loopback_controller_endpoints(node))


def _reachable_quorum(node: Node) -> dict[str, str]:
    """Return the node's lists of controllers that have loopback addresses, with hosts instead."""
    settings = {}
    for key in QUORUM_KEYS:
        listed = parse_voters(setting_text(node, key))
        if any(is_loopback(address.host) for address in listed):
            settings[key] = ",".join(_reachable_entry(node, address) for address in listed)
    return settings


def _reachable_entry(node: Node, address: Address) -> str:
    host = address.host
    if is_loopback(host):
        number = voter_at(node.cluster, address)
        host = f"HOST{broker_id(node) if number is None else number}"
    entry = _address(host, address.port)
    return f"{address.id}@{entry}" if address.id else entry


def _new_controllers(cluster: Cluster) -> NewControllers | None:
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
    for member in voters(cluster):
        host = member.host.or_else("")
        if not host or is_loopback(host):
            host = f"HOST{member.id}"
        addresses[member.id] = _address(host, _port(member.port))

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
        if is_loopback(host) and not is_new and _must_stay_on_loopback(listener):
            host = ""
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


def _must_stay_on_loopback(listener: Listener) -> bool:
    """Return whether other nodes need the stored address to learn the new one."""
    cluster = listener.node.cluster
    is_stored = listener.is_controller.is_true and bool(stored_loopback_voters(cluster))
    return is_stored and len(kafka_nodes(cluster)) > 1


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
