"""Voters and node IDs of the controller quorum or the ZooKeeper ensemble."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from kafkalint.core.hosts import is_loopback
from kafkalint.core.missing_inputs import not_set_here
from kafkalint.core.phrases import NO_REASON, as_reason
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Value, absent, all_of, all_origins, known, negate, unknown
from kafkalint.knowledge import versions
from kafkalint.model import Cluster, Listener, Node, Quorum, Voter
from kafkalint.model.addresses import QUORUM_KEYS, servers
from kafkalint.model.addresses import voters as voters_in
from kafkalint.model.facts import fact, once
from kafkalint.model.facts.listeners.container_ports import host_name
from kafkalint.model.facts.listeners.resolution import listeners
from kafkalint.model.facts.nodes import (
    brokers,
    controllers,
    copies,
    described_brokers,
    is_controller,
    is_fully_described,
    is_kraft,
    is_operated,
    is_zookeeper_mode,
    process_count,
    zookeepers,
)
from kafkalint.model.facts.settings import effective, is_set
from kafkalint.model.kinds import QuorumKind
from kafkalint.syntax.placeholders import no_value, placeholder, split_list

VOTER = regex(r"^\s*(\d{1,10})@(\[[^\]]+\]|[^:@\s]+):(\d+)\s*$")
_NUMBERED_VOTER = regex(r"\s*\d+@[^,]+:\d+\s*")
SERVER = regex(r"^server\.(\d{1,10})$")


@fact
def quorum(cluster: Cluster) -> Quorum | None:
    """Return the quorum in use; None if it is unknown or managed by a platform."""
    if cluster.managed is not None:
        return None
    if cluster.running is not None and cluster.running.has_quorum:
        votes = [member for member in cluster.running.members if member.is_voter]
        voters = [
            Voter(member.id, member.host.data, str(member.port.data), member.anchor)
            for member in votes
            if member.host.is_known
        ]
        place = Origin("", None, "controller quorum")
        return _quorum(cluster, "kraft-running", known(len(votes), place), voters)
    if is_operated(cluster):
        return _operated(cluster)
    mode = is_zookeeper_mode(cluster)
    if not mode.is_known:
        return None
    return _ensemble(cluster) if mode.data else _kraft(cluster)


def _quorum(
    cluster: Cluster,
    kind: QuorumKind,
    size: Value[int],
    voters: Iterable[Voter] = (),
    anchor: Origin | None = None,
) -> Quorum:
    name = "the ZooKeeper ensemble" if kind == "zookeeper" else "the controller quorum"
    place = anchor or next(iter(size.origins), cluster.anchor)
    return Quorum(name, place, cluster=cluster, kind=kind, size=size, voters=tuple(voters))


def _operated(cluster: Cluster) -> Quorum | None:
    """Build the quorum of an operator, in which every controller or ZooKeeper server votes."""
    members = zookeepers(cluster) or controllers(cluster)
    if not members:
        return None
    kind: QuorumKind = "zookeeper" if zookeepers(cluster) else "kraft-static"
    place = members[0].anchor
    size = process_count(members)
    if cluster.gaps.unknown_nodes_reason and kind != "zookeeper":
        size = unknown(cluster.gaps.unknown_nodes_reason, place)
    return _quorum(cluster, kind, size, anchor=place)


def _kraft(cluster: Cluster) -> Quorum | None:
    """Build a static or dynamic KRaft quorum. Bootstrap servers do not count as voters."""
    members = controllers(cluster)
    for key in QUORUM_KEYS:
        for node in (*members, *brokers(cluster)):
            value = effective(node, key)
            place = next(iter(value.origins), node.anchor)
            if key == QUORUM_KEYS[0] and (value.is_unknown or value.data):
                return _static(cluster, value, node.settings.get(key, value), place)
            if value.is_known and value.data:
                reason = "controller.quorum.bootstrap.servers names addresses, not the voters"
                size: Value[int] = unknown(reason, *value.origins)
                if members and (
                    not cluster.gaps.unknown_nodes_reason or is_fully_described(cluster)
                ):
                    origins = (*value.origins, *(member.anchor for member in members))
                    size = process_count(members).at(tuple(dict.fromkeys(origins)))
                return _quorum(cluster, "kraft-dynamic", size, anchor=place)
    return None


def _static(cluster: Cluster, value: Value[Any], written: Value[Any], place: Origin) -> Quorum:
    entries = [str(entry) for entry in value.or_else(())]
    matches = filter(None, map(VOTER.match, entries))
    voters = [Voter(int(match[1]), match[2].strip("[]"), match[3], place) for match in matches]
    size = value.map(len)
    if value.is_unknown and placeholder(text := str(written.or_else(""))):
        listed = split_list(text)
        if all(map(_NUMBERED_VOTER.fullmatch, listed)):  # only their hosts are unknown
            size = known(len(listed), *value.origins)
    return _quorum(cluster, "kraft-static", size, voters, place)


def _ensemble(cluster: Cluster) -> Quorum | None:
    members = zookeepers(cluster)
    if members:
        return _described_ensemble(cluster, members)
    connects = (node.settings.get("zookeeper.connect") for node in brokers(cluster))
    connect = next(filter(None, connects), None)
    return _connected_ensemble(cluster, connect) if connect is not None else None


def _described_ensemble(cluster: Cluster, members: tuple[Node, ...]) -> Quorum:
    """Return the ensemble of the `server.N` lines without observers.

    Standalone without such lines.
    """
    lines: dict[int, Value[str]] = {}
    for node in members:
        for key, value in node.settings.items():
            match = SERVER.match(key)
            if match and not (value.is_known and value.data.strip().lower().endswith(":observer")):
                lines.setdefault(int(match[1]), value)
    if not lines:
        voters = [Voter(0, node.name, "", node.anchor) for node in members]
        size = _standalone(cluster, members)
        return _quorum(cluster, "zookeeper", size, voters, members[0].anchor)
    voters = [_server(number, value) for number, value in sorted(lines.items())]
    size = known(len(lines), *all_origins(lines.values()))
    only = next(iter(lines.values()))
    text = str(only.or_else(""))
    if len(lines) == 1 and only.is_unknown:
        size = only.propagate()
    elif len(lines) == 1 and text and placeholder(text) == text.strip():
        size = unknown(f"{text} may stand for several servers", *size.origins)
    return _quorum(cluster, "zookeeper", size, voters)


def _standalone(cluster: Cluster, members: tuple[Node, ...]) -> Value[int]:
    is_alone = len(members) == 1
    is_whole = is_alone and bool(brokers(cluster)) and not cluster.gaps.unknown_nodes_reason
    for node in members:
        if node.partial and not (is_whole and not may_list_servers(node)):
            return unknown(not_set_here("server.N", node.partial), node.anchor)
    if is_alone and copies(members[0]).is_known:
        return known(1, *copies(members[0]).origins)
    reason = "no server.N line: each runs standalone"
    return known(1, *(node.anchor for node in members), reason=reason)


def may_list_servers(node: Node) -> bool:
    """Return whether a variable or file of its container may name other servers of an ensemble."""
    container = node.container
    return (
        container is None
        or bool(container.partial)
        or any("SERVERS" in variable.name for variable in container.variables)
        or any("conf" in (mount.target.or_else("") or "") for mount in container.mounts)
    )


def _server(number: int, value: Value[str]) -> Voter:
    host, _, rest = (value.or_else("") or "").partition(":")
    return Voter(number, host.strip(), rest.partition(":")[0], value.origins[0])


def _connected_ensemble(cluster: Cluster, connect: Value[str]) -> Quorum:
    """Return the ensemble of zookeeper.connect; a single address may stand for several servers."""
    listed = servers(connect.or_else(""))[0]
    literal = [address for address in listed if address.is_literal]
    voters = [Voter(0, host, port, connect.origins[0]) for host, port, _ in literal]
    reason = NO_REASON
    if not connect.is_known or len(voters) < len(listed) or not listed:
        reason = connect.reason or no_value(connect.or_else(""), "zookeeper.connect")
    elif len(listed) == 1 and not is_loopback(listed[0].host):
        reason = as_reason("one ZooKeeper address may stand for a whole ensemble")
    note = "the only ZooKeeper address is on localhost" if len(listed) == 1 else ""
    size = known(len(listed), *connect.origins, reason=note)
    if reason:
        size = unknown(reason, *connect.origins)
    return _quorum(cluster, "zookeeper", size, voters)


@fact
def node_id(node: Node) -> Value[str]:
    """Return node.id or broker.id of a Kafka node, myid of a ZooKeeper server.

    The result is absent if not set.
    """
    if node.software == "zookeeper":
        written = node.cluster.metadata.get(f"myid@{node.name}") or node.settings.get("myid")
        if written is None:
            return absent(node.anchor)
        if written.is_default and node.partial:
            return unknown(not_set_here("myid", node.partial), *written.origins)
        if gap := placeholder(written.or_else("")):
            return unknown(no_value(gap), *written.origins)
        return written
    for key in ("node.id", "broker.id"):
        if key in node.settings:
            value = effective(node, key)
            if not value.is_known or value.data != -1:
                return value.map(str)
    return absent(node.anchor)


@fact
def has_kraft_nodes(cluster: Cluster) -> bool:
    """Return whether at least one node is known to run KRaft."""
    return any(is_kraft(node).or_else(False) for node in cluster.nodes)


@fact
def cannot_start_with_zookeeper(node: Node) -> Value[bool]:
    """Return whether the node needs ZooKeeper mode, which Kafka 4.0 removed."""
    return all_of([negate(is_kraft(node)), versions.at_least(node.version, "4.0")])


@once
def _addresses(cluster: Cluster) -> dict[str, str]:
    """Return the container address of each controller by ID, or {} if any is ambiguous."""
    addresses = {}
    for node in controllers(cluster):
        ports = [
            listener.port for listener in listeners(node) if listener.is_controller.or_else(False)
        ]
        port = ports[0].or_else(None) if len(ports) == 1 else None
        number = _own_id(node)
        if not (host_name(node) and port and number) or number in addresses:
            return {}
        addresses[number] = f"{host_name(node)}:{port}"
    return addresses


def _own_id(node: Node) -> str:
    return missing_node_id(node) or str(node_id(node).or_else("") or "")


@fact
def missing_node_id(node: Node) -> str:
    """Infer the missing node.id of the only controller from its voter entry."""
    if is_set(node, "node.id") or is_set(node, "broker.id") or len(controllers(node.cluster)) != 1:
        return ""
    voters = voters_in(node.settings.get(QUORUM_KEYS[0], absent()).or_else("") or "")
    is_alone = len(voters) == 1 and is_controller(node).or_else(False)
    return str(voters[0].id or "") if is_alone else ""


@fact
def reachable_voters(node: Node) -> str:
    """Return controller.quorum.voters with the address that each controller really has.

    The voter IDs never change, because new voters could elect a leader that has no metadata.
    """
    written = node.settings.get(QUORUM_KEYS[0], absent()).or_else("") or ""
    present, known = voters_in(written), _addresses(node.cluster)
    is_same = {str(voter.id) for voter in present} == known.keys()
    if not known or not (is_same or not present):
        return ""
    voters = ",".join(f"{number}@{address}" for number, address in known.items())
    return voters if voters != written else ""


@fact
def serves_only_its_node(listener: Listener) -> bool:
    """Return whether it is the controller listener of a cluster that consists of one node."""
    cluster = listener.node.cluster
    if not listener.is_controller.or_else(False) or described_brokers(cluster) != 1:
        return False
    votes = quorum(cluster)
    return listener.node in brokers(cluster) and votes is not None and votes.size.data == 1
