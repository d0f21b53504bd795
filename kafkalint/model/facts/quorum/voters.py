"""The voters of the controller quorum or of the ZooKeeper ensemble."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from kafkalint.core.hosts import is_loopback
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Value, all_origins, known, unknown
from kafkalint.model import Cluster, Node, Quorum, Voter
from kafkalint.model.addresses import QUORUM_KEYS, servers
from kafkalint.model.facts import fact, subject
from kafkalint.model.facts.nodes.roles import (
    brokers,
    controllers,
    copies,
    is_confined,
    is_operated,
    is_zookeeper_mode,
    process_count,
    zookeepers,
)
from kafkalint.model.facts.settings.effective_settings import effective
from kafkalint.syntax.placeholders import placeholder

VOTER = regex(r"^\s*(\d{1,10})@(\[[^\]]+\]|[^:@\s]+):(\d+)\s*$")
SERVER = regex(r"^server\.(\d{1,10})$")


@subject("quorum")
def the_quorum(cluster: Cluster) -> Iterable[Quorum]:
    """Return the controller quorum or the ZooKeeper ensemble; none if neither is known."""
    return filter(None, [quorum(cluster)])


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
    kind: str,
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
    kind, place = ("zookeeper" if zookeepers(cluster) else "kraft-static"), members[0].anchor
    size = process_count(members)
    if cluster.unknown_nodes_reason and kind != "zookeeper":
        size = unknown(cluster.unknown_nodes_reason, place)
    return _quorum(cluster, kind, size, anchor=place)


def _kraft(cluster: Cluster) -> Quorum | None:
    """Build a static or dynamic KRaft quorum. Bootstrap servers do not count as voters."""
    members = controllers(cluster)
    for key in QUORUM_KEYS:
        for node in (*members, *brokers(cluster)):
            value = effective(node, key)
            place = next(iter(value.origins), node.anchor)
            if key == QUORUM_KEYS[0] and (value.is_unknown or value.data):
                return _static(cluster, value, place)
            if value.is_known and value.data:
                reason = "controller.quorum.bootstrap.servers names addresses, not the voters"
                size = unknown(reason, *value.origins)
                if members and (not cluster.unknown_nodes_reason or is_confined(cluster)):
                    origins = (*value.origins, *(member.anchor for member in members))
                    size = process_count(members).at(tuple(dict.fromkeys(origins)))
                return _quorum(cluster, "kraft-dynamic", size, anchor=place)
    return None


def _static(cluster: Cluster, value: Value[Any], place: Origin) -> Quorum:
    entries = [str(entry) for entry in value.or_else(())]
    matches = filter(None, map(VOTER.match, entries))
    voters = [Voter(int(match[1]), match[2].strip("[]"), match[3], place) for match in matches]
    size = value.map(len)
    if any("," in (placeholder(entry) or "") for entry in entries):
        size = unknown("the voters have no value in these files", *value.origins)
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
        size = only.with_data(None)
    elif len(lines) == 1 and text and placeholder(text) == text.strip():
        size = unknown(f"{text} may stand for several servers", *size.origins)
    return _quorum(cluster, "zookeeper", size, voters)


def _standalone(cluster: Cluster, members: tuple[Node, ...]) -> Value[int]:
    is_alone = len(members) == 1
    is_whole = is_alone and bool(brokers(cluster)) and not cluster.unknown_nodes_reason
    for node in members:
        if node.partial and not (is_whole and not may_list_servers(node)):
            return unknown(f"server.N is not set here: {node.partial}", node.anchor)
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
    reason = ""
    if not connect.is_known or len(voters) < len(listed) or not listed:
        reason = connect.reason or "zookeeper.connect has no value in these files"
    elif len(listed) == 1 and not is_loopback(listed[0].host):
        reason = "one ZooKeeper address may stand for a whole ensemble"
    note = "the only ZooKeeper address is on localhost" if len(listed) == 1 else ""
    size = known(len(listed), *connect.origins, reason=note)
    if reason:
        size = unknown(reason, *connect.origins)
    return _quorum(cluster, "zookeeper", size, voters)


@fact
def has_quorum_settings(node: Node) -> bool:
    """Return whether voters or bootstrap servers are set, in KRaft or ZooKeeper mode."""
    return node.software == "kafka" and any(key in node.settings for key in QUORUM_KEYS)
