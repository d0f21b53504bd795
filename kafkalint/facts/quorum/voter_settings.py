"""Whether the roles of a node, its ID and the voters of its quorum fit together.

Kafka: KafkaConfig.validateValues, QuorumConfig.parseVoterConnections and parseBootstrapServers.
The checks match the config classes of 3.1 to 4.4; before 3.1, KRaft was a preview.
"""

from __future__ import annotations

from collections import Counter
from typing import Any

from kafkalint.containers.addresses import QUORUM_KEYS, Address
from kafkalint.containers.addresses import voters as voters_in
from kafkalint.facts import Problems, fact, once, problem
from kafkalint.facts.listeners.named_addresses import lost_service
from kafkalint.facts.listeners.published_ports import has_own_network
from kafkalint.facts.listeners.resolved_listeners import endpoints
from kafkalint.facts.nodes.node_roles import (
    is_broker,
    is_controller,
    is_kraft,
    is_preview,
    roles,
    runs,
)
from kafkalint.facts.quorum.node_ids import node_id
from kafkalint.facts.quorum.voters import VOTER
from kafkalint.facts.settings.effective_settings import effective, is_set
from kafkalint.formats.placeholders import placeholder
from kafkalint.kafka import versions
from kafkalint.model import Cluster, Node
from kafkalint.model.hosts import is_loopback
from kafkalint.regex import regex
from kafkalint.values import Undecided, Value, absent, all_origins, known

_VOTERS, _SERVERS = QUORUM_KEYS
_ADDRESS = regex(r"^[\d.]+$|^\[")
_SERVER = regex(r"^.*?\[?([0-9a-zA-Z\-%._:]*)\]?:([0-9]+)$")
_LABEL = regex(r"(?i)(?=.*[a-z])[a-z0-9_-]+\Z")
"""A name without a domain, which only Docker's DNS server can resolve."""


@fact
def has_quorum_settings(node: Node) -> bool:
    """Whether voters or bootstrap servers are set, in KRaft or ZooKeeper mode."""
    return node.software == "kafka" and any(key in node.settings for key in QUORUM_KEYS)


@problem
def quorum_problem(node: Node) -> Problems:
    """Why the quorum settings prevent startup or leader election; "" if they do not."""
    voters = effective(node, _VOTERS)
    if runs(node):
        yield from _malformed(voters)
        yield from _with_one_address(voters)  # by settings that an operator or a chart passes on
        return
    if is_preview(node):
        text = f"KRaft was a preview in Kafka {node.version.data}"
        raise Undecided(text, *node.version.origins)
    entries = [str(entry).strip() for entry in voters.get() or ()]
    roles(node).get()
    servers = effective(node, _SERVERS)
    if versions.at_least(node.version, "3.8").or_else(True):
        for entry in map(str, servers.or_else(())):
            if placeholder(entry) is None and not _SERVER.match(entry.strip()):
                yield known(
                    f"{entry.strip()} in {_SERVERS} is not in the form host:port", *servers.origins
                )
    in_kraft = is_kraft(node).or_else(True)  # Kafka parses voters even in ZooKeeper mode
    if in_kraft:
        yield from _refused_by_kraft(node, entries, voters)
    if in_kraft and not entries:
        yield from _without_voters(node, servers)
        return
    if any(map(placeholder, entries)):
        raise Undecided("the voters have no value in these files", *voters.origins)
    yield from _malformed(voters)
    if in_kraft:
        listed = [(match[1], match[2], match[3]) for match in map(VOTER.match, entries) if match]
        yield from _against_own(node, voters, {int(n): port for n, _, port in listed})
        for number, times in Counter(int(n) for n, _, _ in listed).items():
            if times > 1:
                text = f"voter {number} is listed twice: only the last entry counts"
                yield known(text, *voters.origins)
        yield from _with_one_address(voters)
        yield from _misled(node, len(listed))
        yield from _against_others(node, voters)
        yield from _unresolved(node, voters, {n: host for n, host, _ in listed})
        for voter, host, port in listed if node.container else ():
            lost = lost_service(Address(host.lower(), port), node.container)  # type: ignore[arg-type]
            if lost.or_else(""):
                text = f"voter {voter} is unreachable at {host}:{port}: {lost.data}"
                yield known(text, *voters.origins, *lost.origins)


def _malformed(voters: Value[Any]) -> Problems:
    for entry in (str(entry).strip() for entry in voters.or_else(()) or ()):
        if VOTER.match(entry) is None and placeholder(entry) is None:
            yield known(f"voter {entry} is not in the form id@host:port", *voters.origins)


def _with_one_address(voters: Value[Any]) -> Problems:
    """Several voters behind one address, where only one of them can listen."""
    entries = [str(entry).partition("@")[2].strip() for entry in voters.or_else(None) or ()]
    for address, times in Counter(filter(None, entries)).items():
        if times > 1 and placeholder(address) is None:
            text = f"{times} voters have the address {address}, so they never form a majority"
            yield known(text, *voters.origins)


def _refused_by_kraft(node: Node, entries: list[str], voters: Value[Any]) -> Problems:
    own, key = effective(node, "node.id"), "inter.broker.protocol.version"
    if is_set(node, "node.id") and own.is_known and own.data < 0:
        yield known(f"node.id={own.data} is invalid in KRaft", *own.origins)
    written = node.settings.get(key)
    is_checked = versions.at_least(node.version, "3.3").or_else(False)
    is_gone = versions.at_least(node.version, "4.0").or_else(True)
    is_read = written is not None and written.is_known and is_checked and not is_gone
    if written is not None and is_read and (versions.parts(written.data) or (3, 0)) < (3, 0):
        text = f"{key}={written.data} is too old: KRaft needs 3.0 or later"
        yield known(text, *written.origins)
    refuses_all = versions.at_least(node.version, "3.9").or_else(False)
    for entry in entries:
        if refuses_all and (match := VOTER.match(entry)) and match[2] == "0.0.0.0":
            text = f"voter {entry} has no address that other nodes can reach"
            yield known(text, *voters.origins)


def _without_voters(node: Node, servers: Value[object]) -> Problems:
    if is_set(node, _SERVERS):
        servers.get()
    is_old = versions.at_least(node.version, "3.9").or_else(True) is False
    if (servers.data and not is_old) or node.partial:
        return
    origins = roles(node).origins or (node.anchor,)
    if node.container is None and not (is_set(node, "node.id") or is_set(node, "broker.id")):
        text = "node.id is missing as well: another file or program probably completes this one"
        raise Undecided(text, *origins)
    text = f"neither {_VOTERS} nor {_SERVERS} is set"
    if is_old:
        text = f"{_VOTERS} is not set, but Kafka {node.version.data} needs it"
    yield known(text, *origins)


def _against_own(node: Node, voters: Value[object], ports: dict[int, str]) -> Problems:
    """An ID that does not fit the voters, or none; a voter with another port than its listener."""
    own = effective(node, "node.id") if is_set(node, "node.id") else effective(node, "broker.id")
    if own.is_unknown:
        yield own
        return
    if own.is_absent or own.data == -1:
        image = node.container.image if node.container else None
        is_whole = all(is_set(node, key) for key in ("process.roles", "listeners", "log.dirs"))
        is_from_variables = image is not None and image.family.startswith("cp-")
        if not node.partial and (is_whole or is_from_variables):
            text = "node.id is not set, and Kafka does not start without it"
            yield known(text, *roles(node).origins)
        return
    number, places = int(own.data), all_origins((own, voters))
    if is_controller(node).or_else(False):
        if number not in ports:
            yield known(f"controller with node.id={number} is not in {_VOTERS}", *places)
        else:
            yield from _against_port(node, voters, ports[number])
    elif is_broker(node).or_else(False) and number in ports:
        yield known(f"node.id={number} is in {_VOTERS}, but the node is only a broker", *places)


def _against_port(node: Node, voters: Value[object], port: str) -> Problems:
    text, names = node.settings.get("listeners"), effective(node, "controller.listener.names")
    if text is not None and text.is_known and names.is_known:
        wanted = [str(name).upper() for name in names.data]
        bound = [point.port for point in endpoints(text.data) if point.name in wanted]
        if bound and port not in (*bound, "0") and not any(map(placeholder, bound)):
            reason = f"its voter entry has port {port}, but its controller listener uses {bound[0]}"
            yield known(reason, *all_origins((voters, text)))


def _misled(node: Node, voters: int) -> Problems:
    """A controller listener that is advertised as localhost, which Kafka tells others since 3.9."""
    names = effective(node, "controller.listener.names")
    shown = node.settings.get("advertised.listeners", absent())
    for point in endpoints(shown.or_else("") or "") if voters > 1 else ():
        if point.name in map(str.upper, names.or_else(())) and is_loopback(point.host):
            text = f"this controller advertises {point.name} as {point.host}, so the other nodes"
            yield known(f"{text} connect to themselves once it is the leader", *shown.origins)


def _against_others(node: Node, voters: Value[Any]) -> Problems:
    """A voter that most other nodes list with another address."""
    lists = voter_lists(node.cluster)
    counted = Counter(tuple(sorted(listed.items())) for listed in lists.values())
    usual = dict(counted.most_common(1)[0][0]) if counted else {}
    names = [each.container.names for each in node.cluster.nodes if each.container]
    own = lists.get(node.name, {})
    apart = next((name for name, each in lists.items() if own and not own.keys() & each.keys()), "")
    if apart:
        text = f"this node and {apart} have no voter in common, so they form separate clusters"
        yield known(text, *voters.origins)
    for number, address in own.items():
        other = usual.get(number, address)
        hosts = {address.rpartition(":")[0], other.rpartition(":")[0]}
        are_aliases = any(hosts <= set(map(str.lower, each)) for each in names)
        if not are_aliases and not _may_be_same(address, other):
            text = f"voter {number} is {address}, but other nodes list it as {other}"
            yield known(text, *voters.origins)


@once
def voter_lists(cluster: Cluster) -> dict[str, dict[str, str]]:
    """The address of each static voter by its ID, by the node that lists them."""
    lists = {}
    for node in cluster.nodes:
        text = node.settings.get(_VOTERS, absent()).or_else("")
        listed = {each.id: f"{each.host}:{each.port}" for each in voters_in(text) if each.id}
        if listed and not placeholder(text):
            lists[node.name] = listed
    return lists


def _may_be_same(one: str, other: str) -> bool:
    """Whether both can be one address: nodes may call themselves, or a host, by other names."""
    (host, _, port), (host_2, _, port_2) = one.rpartition(":"), other.rpartition(":")
    names = {host, host_2}
    if port != port_2 or len(names) == 1:
        return port == port_2
    return (
        any(is_loopback(name) or name == "0.0.0.0" for name in names)
        or bool(_ADDRESS.match(host)) != bool(_ADDRESS.match(host_2))
        or host.startswith(f"{host_2}.")
        or host_2.startswith(f"{host}.")
    )


def _unresolved(node: Node, voters: Value[object], hosts: dict[str, str]) -> Problems:
    """A voter of this project whose host is the name of none of its containers."""
    cluster, own = node.cluster, node.container
    if cluster.platform != "compose" or own is None or not has_own_network(own):
        return
    nodes = {
        node_id(each).or_else(""): each.container
        for each in cluster.nodes
        if each.software == "kafka"
    }
    members = [each.container for each in cluster.nodes]
    members += [each.container for each in cluster.related_services]
    names = {name.lower() for each in members if each for name in each.names}
    names |= {name.lower() for name in own.other_hosts}
    services = tuple(f"-{each.service.lower()}" for each in members if each)
    for number, host in hosts.items():
        meant = nodes.get(str(int(number)))
        if meant is None or not has_own_network(meant):
            continue
        made = host.lower().replace("_", "-").rstrip("0123456789").rstrip("-")
        if is_loopback(host):
            if meant != own:
                text = f"another voter is listed as {host}, so each container connects to itself"
                yield known(text, *voters.origins)
        elif own.resolves is not None and host.lower() in names - own.resolves - {*own.other_hosts}:
            text = (
                f"voter {int(number)} is {host}, a name that does not resolve on the node's network"
            )
            yield known(text, *voters.origins)
        elif _LABEL.match(host) and host.lower() not in names and not made.endswith(services):
            service = f" (its service is {meant.service})" if meant.service else ""
            text = f"voter {int(number)} is {host}, but no container has this name{service}"
            yield known(text, *voters.origins)


@problem
def quorum_source_problem(node: Node) -> Problems:
    """The problem of both voters and bootstrap servers, or of the latter before 3.9 (KIP-853)."""
    voters, servers = node.settings.get(_VOTERS), node.settings.get(_SERVERS)
    if servers is None or not (servers.get() or "").strip():
        return
    if voters is not None and (voters.get() or "").strip():
        text = f"{_VOTERS} and {_SERVERS} are both set"
        yield known(text, *voters.origins, *servers.origins)
    if not versions.at_least(node.version, "3.9").need():
        text = f"{_SERVERS} needs Kafka 3.9, but the version is {node.version.data}"
        yield known(text, *servers.origins)
