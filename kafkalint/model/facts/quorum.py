"""Voters and node IDs of the controller quorum or the ZooKeeper ensemble."""

import string
from collections.abc import Iterable
from dataclasses import replace

from kafkalint.core.hosts import is_loopback
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.unknown_reasons import not_set_here
from kafkalint.core.values import Origin, Value, absent, all_of, all_origins, known, negate, unknown
from kafkalint.knowledge import versions
from kafkalint.model import Cluster, Listener, Node, Quorum, Running, Voter
from kafkalint.model.addresses import (
    BOOTSTRAP_SERVERS_KEY,
    QUORUM_KEYS,
    VOTERS_KEY,
    servers,
    split_address,
    zookeeper_server,
)
from kafkalint.model.addresses import voters as parse_voters
from kafkalint.model.facts import fact, once
from kafkalint.model.facts.failure_formulas import quorum_continues
from kafkalint.model.facts.listeners.container_ports import host_name
from kafkalint.model.facts.listeners.resolution import listeners
from kafkalint.model.facts.migration import migration_phase, zookeeper_brokers
from kafkalint.model.facts.nodes import (
    anchors_of,
    brokers,
    controllers,
    copies,
    described_brokers,
    has_explicit_id,
    is_controller,
    is_fully_described,
    is_kraft,
    is_operated,
    is_zookeeper_mode,
    process_count,
    zookeepers,
)
from kafkalint.model.facts.settings import effective, is_set, setting_text
from kafkalint.model.kinds import QuorumKind
from kafkalint.syntax.placeholders import (
    is_placeholder,
    no_value,
    partition,
    placeholder,
    split_list,
)

UNSET_ID = -1
"""Kafka's default for node.id and broker.id."""

VOTER = regex(r"^\s*(?P<id>\d{1,10})@(?P<host>\[[^\]]+\]|[^:@\s]+):(?P<port>\d+)\s*$")
SERVER = regex(r"^server\.(\d{1,10})$")


@fact
def quorum(cluster: Cluster) -> Quorum | None:
    """Return the quorum in use; None if it is unknown or managed by a platform."""
    if cluster.managed is not None:
        return None
    if cluster.running is not None and cluster.running.has_quorum:
        return _running_quorum(cluster, cluster.running)
    if migrating := _weak_migration_quorum(cluster):
        return migrating
    if cluster.layout.voters.is_known:
        return _build_quorum(cluster, cluster.layout.quorum_kind, cluster.layout.voters)
    if is_operated(cluster):
        return _operated_quorum(cluster)
    uses_zookeeper = is_zookeeper_mode(cluster)
    if uses_zookeeper.is_true:
        return _ensemble(cluster)
    if uses_zookeeper.is_false:
        return _kraft_quorum(cluster)
    return None


def _weak_migration_quorum(cluster: Cluster) -> Quorum | None:
    """Return the controllers if they elect the leaders beside ZooKeeper, and tolerate no loss."""
    if migration_phase(cluster).or_else(None) not in ("hybrid", "dual-write"):
        return None
    if zookeeper_brokers(cluster) and 0 < len(zookeepers(cluster)) < 3 and not is_operated(cluster):
        return None  # The ensemble does not either.
    voters = _operated_controllers(cluster) if is_operated(cluster) else _kraft_quorum(cluster)
    if voters is None or quorum_continues(voters.size.or_else(0), lost=1):
        return None
    return voters


def _build_quorum(
    cluster: Cluster,
    kind: QuorumKind,
    size: Value[int],
    voters: Iterable[Voter] = (),
    anchor: Origin | None = None,
) -> Quorum:
    name = "the ZooKeeper ensemble" if kind == "zookeeper" else "the controller quorum"
    origin = anchor or next(iter(size.origins), cluster.anchor)
    return Quorum(name, origin, cluster=cluster, kind=kind, size=size, voters=tuple(voters))


def _running_quorum(cluster: Cluster, running: Running) -> Quorum:
    members = [member for member in running.members if member.is_voter]
    voters = []
    for member in members:
        if member.host.is_known:
            voters.append(
                Voter(member.id, member.host.data, str(member.port.or_else(None)), member.anchor)
            )
    size = known(len(members), Origin("", logical="controller quorum"))
    return _build_quorum(cluster, "kraft-running", size, voters)


def _operated_quorum(cluster: Cluster) -> Quorum | None:
    """Build the quorum of an operator, in which every controller or ZooKeeper server votes."""
    ensemble = zookeepers(cluster)
    if ensemble:
        return _build_quorum(
            cluster, "zookeeper", process_count(ensemble), anchor=ensemble[0].anchor
        )
    return _operated_controllers(cluster)


def _operated_controllers(cluster: Cluster) -> Quorum | None:
    members = controllers(cluster)
    if not members:
        return None
    anchor = members[0].anchor
    size = _controller_count(cluster)
    if cluster.gaps.unknown_nodes_reason:
        size = unknown(cluster.gaps.unknown_nodes_reason, anchor)
    return _build_quorum(cluster, "kraft-static", size, anchor=anchor)


def _controller_count(cluster: Cluster) -> Value[int]:
    """Count the described controllers; unknown if another node may be one."""
    for node in cluster.nodes:
        if is_controller(node).is_unknown:
            return is_controller(node).propagate()
    return process_count(controllers(cluster))


def _kraft_quorum(cluster: Cluster) -> Quorum | None:
    """Build a static quorum if any node lists voters, or else a dynamic one."""
    nodes = (*controllers(cluster), *brokers(cluster))
    for node in nodes:
        voters = effective(node, VOTERS_KEY)
        if voters.is_unknown or voters.or_else(None):
            return _unless_grown(_static_quorum(cluster, node, voters))
    for node in nodes:
        bootstrap_servers = effective(node, BOOTSTRAP_SERVERS_KEY)
        if bootstrap_servers.or_else(()):
            return _dynamic_quorum(cluster, node, bootstrap_servers)
    return None


def _unless_grown(static: Quorum) -> Quorum:
    """Make the size unknown if an unlisted controller is set up to join a dynamic quorum.

    Once a quorum has become dynamic, Kafka ignores the lists of voters that its older nodes keep.
    """
    listed = {str(voter.id) for voter in static.voters}
    for node in controllers(static.cluster):
        servers = effective(node, BOOTSTRAP_SERVERS_KEY)
        if not listed or not servers.or_else(()) or has_static_voters(node):
            continue
        if node_id(node).or_else(None) not in listed:
            return replace(static, size=unknown(phrase("quorum.partly-dynamic"), *servers.origins))
    return static


def has_static_voters(node: Node) -> bool:
    """Return whether a user lists the voters, or a chart that lists no bootstrap servers does."""
    if is_set(node, VOTERS_KEY):
        return True
    return VOTERS_KEY in node.supplied and BOOTSTRAP_SERVERS_KEY not in node.supplied


def _static_quorum(cluster: Cluster, node: Node, setting: Value[tuple[str, ...]]) -> Quorum:
    anchor = next(iter(setting.origins), node.anchor)
    voters = []
    for entry in setting.or_else(()):
        match = VOTER.match(entry)
        if match:
            voters.append(Voter(int(match["id"]), match["host"].strip("[]"), match["port"], anchor))

    size = setting.map(len)
    text = setting_text(node, VOTERS_KEY)
    if setting.is_unknown and placeholder(text):
        entries = split_list(text)
        if all(map(_is_one_voter, entries)):
            size = known(len(entries), *setting.origins)
    return _build_quorum(cluster, "kraft-static", size, voters, anchor)


def _is_one_voter(entry: str) -> bool:
    """Return whether an entry is ID@HOST:PORT, so that no placeholder in it stands for a list."""
    voter_id, _, address = partition(entry.strip(), "@")
    host, port = split_address(address)
    if not host or not port or "," in host:
        return False
    return _may_be_number(voter_id) and _may_be_number(port)


def _may_be_number(text: str) -> bool:
    """Return whether a text consists of digits and at most one placeholder."""
    return text.isdecimal() or is_placeholder(text.strip(string.digits))


def _dynamic_quorum(cluster: Cluster, node: Node, setting: Value[tuple[str, ...]]) -> Quorum:
    """Build a quorum of the described controllers. Bootstrap servers do not count as voters."""
    members = controllers(cluster)
    has_all_nodes = not cluster.gaps.unknown_nodes_reason or is_fully_described(cluster)
    if members and has_all_nodes:
        origins = dict.fromkeys(setting.origins + anchors_of(members))
        size = _controller_count(cluster).at(tuple(origins))
    else:
        reason = phrase("quorum.bootstrap-only")
        size = unknown(reason, *setting.origins)
    anchor = next(iter(setting.origins), node.anchor)
    return _build_quorum(cluster, "kraft-dynamic", size, anchor=anchor)


def _ensemble(cluster: Cluster) -> Quorum | None:
    members = zookeepers(cluster)
    if members:
        return _described_ensemble(cluster, members)
    for broker in brokers(cluster):
        if "zookeeper.connect" in broker.settings:
            return _connected_ensemble(cluster, broker.settings["zookeeper.connect"])
    return None


def _described_ensemble(cluster: Cluster, members: tuple[Node, ...]) -> Quorum:
    """Build the ensemble from the `server.N` lines. Without them, each server runs standalone."""
    lines = _voting_server_lines(members)
    if not lines:
        voters = [Voter(0, node.name, "", node.anchor) for node in members]
        size = _standalone_size(cluster, members)
        return _build_quorum(cluster, "zookeeper", size, voters, members[0].anchor)
    voters = [_parse_server(server_id, lines[server_id]) for server_id in sorted(lines)]
    size = _ensemble_size(list(lines.values()))
    return _build_quorum(cluster, "zookeeper", size, voters)


def _voting_server_lines(members: tuple[Node, ...]) -> dict[int, Value[str]]:
    """Return the first `server.N` line for each N, without those of observers."""
    lines: dict[int, Value[str]] = {}
    for node in members:
        for key, value in node.settings.items():
            match = SERVER.match(key)
            if not match:
                continue
            is_observer = value.or_else("").strip().lower().endswith(":observer")
            if not is_observer:
                lines.setdefault(int(match[1]), value)
    return lines


def _ensemble_size(lines: list[Value[str]]) -> Value[int]:
    origins = all_origins(lines)
    if len(lines) == 1:
        line = lines[0]
        if line.is_unknown:
            return line.propagate()
        text = line.or_else("")
        if is_placeholder(text):
            return unknown(phrase("quorum.several-servers", text=text), *origins)
    return known(len(lines), *origins)


def _standalone_size(cluster: Cluster, members: tuple[Node, ...]) -> Value[int]:
    is_single = len(members) == 1
    has_all_nodes = bool(brokers(cluster)) and not cluster.gaps.unknown_nodes_reason
    for node in members:
        has_no_peers = is_single and has_all_nodes and not may_list_servers(node)
        if node.incomplete_reason and not has_no_peers:
            return unknown(not_set_here("server.N", node.incomplete_reason), node.anchor)
    if is_single and copies(members[0]).is_known:
        return known(1, *copies(members[0]).origins)
    reason = phrase("quorum.standalone")
    return known(1, *anchors_of(members), reason=reason)


def may_list_servers(node: Node) -> bool:
    """Return whether a variable or file of its container may name other servers of an ensemble."""
    container = node.container
    if container is None or container.incomplete_reason:
        return True
    if any("SERVERS" in variable.name for variable in container.variables):
        return True
    return any("conf" in mount.target.or_else("conf") for mount in container.mounts)


def _parse_server(server_id: int, line: Value[str]) -> Voter:
    server = zookeeper_server(line.or_else(""))
    return Voter(server_id, server.bare_host, server.quorum_port, line.origins[0])


def _connected_ensemble(cluster: Cluster, connect: Value[str]) -> Quorum:
    """Return the ensemble of zookeeper.connect; a single address may stand for several servers."""
    text = connect.or_else("")
    addresses, _ = servers(text)
    voters = []
    for address in addresses:
        if address.is_literal:
            voters.append(Voter(0, address.host, address.port, connect.origins[0]))

    size: Value[int]
    if not addresses or len(voters) < len(addresses):
        size = unknown(connect.reason or no_value(text, "zookeeper.connect"), *connect.origins)
    elif len(addresses) > 1:
        size = known(len(addresses), *connect.origins)
    elif is_loopback(addresses[0].host) and not _runs_zookeeper_on_several_hosts(cluster):
        size = known(1, *connect.origins, reason=phrase("quorum.local-zookeeper"))
    else:
        size = unknown(phrase("quorum.one-zookeeper-address"), *connect.origins)
    return _build_quorum(cluster, "zookeeper", size, voters)


def _runs_zookeeper_on_several_hosts(cluster: Cluster) -> bool:
    """Return whether running brokers on different hosts each use a server on loopback."""
    hosts = set()
    for node in brokers(cluster):
        addresses, _ = servers(setting_text(node, "zookeeper.connect"))
        is_local = any(is_loopback(address.host) for address in addresses)
        if is_local and node.is_up.is_true and node.host.is_known:
            hosts.add(node.host.data)
    return len(hosts) > 1


@fact
def node_id(node: Node) -> Value[str]:
    """Return node.id or broker.id of a Kafka node, myid of a ZooKeeper server.

    The result is absent if not set.
    """
    if node.software == "zookeeper":
        return _zookeeper_id(node)
    for key in ("node.id", "broker.id"):
        if key in node.settings:
            value = effective(node, key)
            if not value.is_known or value.data != UNSET_ID:
                return value.map(str)
    return absent(node.anchor)


def _zookeeper_id(node: Node) -> Value[str]:
    myid = node.cluster.metadata.get(f"myid@{node.name}") or node.settings.get("myid")
    if myid is None:
        return absent(node.anchor)
    if myid.is_default and node.incomplete_reason:
        return unknown(not_set_here("myid", node.incomplete_reason), *myid.origins)
    unresolved = placeholder(myid.or_else(""))
    if unresolved:
        return unknown(no_value(unresolved), *myid.origins)
    return myid


@fact
def has_kraft_nodes(cluster: Cluster) -> bool:
    """Return whether at least one node is known to run KRaft."""
    return any(is_kraft(node).is_true for node in cluster.nodes)


@fact
def cannot_start_with_zookeeper(node: Node) -> Value[bool]:
    """Return whether the node needs ZooKeeper mode, which Kafka 4.0 removed."""
    return all_of([negate(is_kraft(node)), versions.at_least(node.version, "4.0")])


@once
def _controller_addresses(cluster: Cluster) -> dict[str, str]:
    """Return the container address of each controller by ID, or {} if any is ambiguous."""
    addresses = {}
    for node in controllers(cluster):
        voter_id = missing_node_id(node) or node_id(node).or_else("")
        if not voter_id or voter_id in addresses:
            return {}
        host = host_name(node)
        port = _only_controller_port(node)
        if not host or not port:
            return {}
        addresses[voter_id] = f"{host}:{port}"
    return addresses


def _only_controller_port(node: Node) -> int | None:
    ports = [listener.port for listener in listeners(node) if listener.is_controller.is_true]
    if len(ports) != 1:
        return None
    return ports[0].or_else(None)


@fact
def missing_node_id(node: Node) -> str:
    """Infer the missing node.id of the only controller from its voter entry."""
    if has_explicit_id(node) or len(controllers(node.cluster)) != 1:
        return ""
    voters = parse_voters(setting_text(node, VOTERS_KEY))
    if len(voters) == 1 and is_controller(node).is_true:
        return voters[0].id
    return ""


@fact
def reachable_voters(node: Node) -> str:
    """Return controller.quorum.voters with the address that each controller really has.

    The voter IDs never change, because new voters could elect a leader that has no metadata.

    The result is "" if the setting is correct already, or cannot be corrected.
    """
    current = setting_text(node, VOTERS_KEY)
    current_ids = {voter.id for voter in parse_voters(current)}
    addresses = _controller_addresses(node.cluster)
    if current_ids and current_ids != addresses.keys():
        return ""
    corrected = ",".join(f"{voter_id}@{address}" for voter_id, address in addresses.items())
    if corrected == current:
        return ""
    return corrected


@fact
def serves_only_its_node(listener: Listener) -> Value[bool]:
    """Return whether it is the controller listener of a cluster that consists of one node."""
    node = listener.node
    cluster_quorum = quorum(node.cluster)
    if not listener.is_controller.is_true or cluster_quorum is None:
        return known(False)
    if described_brokers(node.cluster) != 1 or node not in brokers(node.cluster):
        return known(False)
    size = cluster_quorum.size
    if size.is_unknown and _suggests_other_nodes(node):
        return known(False)
    return size.map(lambda voters: voters == 1)


def _suggests_other_nodes(node: Node) -> bool:
    """Return whether it is a template for several nodes, or has other controllers beside it."""
    lists_several = any(len(split_list(setting_text(node, key))) > 1 for key in QUORUM_KEYS)
    return lists_several or copies(node).is_unknown or len(controllers(node.cluster)) > 1


@fact
def serves_other_nodes(listener: Listener) -> bool:
    """Return whether it is certainly not the controller listener of a single node."""
    return serves_only_its_node(listener).is_false
