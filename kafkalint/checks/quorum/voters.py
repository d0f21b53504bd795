"""Whether the roles of a node, its ID and the voters of its quorum fit together.

Kafka: KafkaConfig.validateValues, QuorumConfig.parseVoterConnections and parseBootstrapServers.
The checks match the config classes of 3.1 to 4.4; before 3.1, KRaft was a preview.
"""

from __future__ import annotations

from collections import Counter
from collections.abc import Iterator
from typing import Any

from kafkalint.checks import Problem, Problems, check
from kafkalint.core.hosts import is_loopback
from kafkalint.core.regex import regex
from kafkalint.core.values import Undecided, Value, absent, all_origins
from kafkalint.knowledge import versions
from kafkalint.model import Cluster, Container, Node, Voter
from kafkalint.model.addresses import QUORUM_KEYS, Address
from kafkalint.model.addresses import voters as voters_in
from kafkalint.model.facts import once
from kafkalint.model.facts.listeners.client_connections import container_names
from kafkalint.model.facts.listeners.named_addresses import service_defect
from kafkalint.model.facts.listeners.published_ports import has_own_network
from kafkalint.model.facts.listeners.resolution import Endpoint, endpoints
from kafkalint.model.facts.nodes import is_broker, is_controller, is_kraft, is_preview, roles, runs
from kafkalint.model.facts.quorum import VOTER, node_id
from kafkalint.model.facts.settings.resolution import effective, is_set
from kafkalint.syntax.placeholders import placeholder

_VOTERS, _SERVERS = QUORUM_KEYS
_ADDRESS = regex(r"^[\d.]+$|^\[")
_SERVER = regex(r"^.*?\[?([0-9a-zA-Z\-%._:]*)\]?:([0-9]+)$")
_LABEL = regex(r"(?i)(?=.*[a-z])[a-z0-9_-]+\Z")
"""A name without a domain, which only Docker's DNS server can resolve."""


@check
def quorum_config(node: Node) -> Problems:
    """Yield the problems of the quorum settings that prevent startup or leader election."""
    voters = effective(node, _VOTERS)
    if runs(node):  # An operator or a chart may pass invalid voters on.
        yield from _malformed_voters(voters)
        yield from _shared_addresses(voters)
        return
    if is_preview(node):
        raise Undecided(f"KRaft was a preview in Kafka {node.version.data}", *node.version.origins)
    entries = [str(entry).strip() for entry in voters.get() or ()]
    roles(node).get()
    yield from _malformed_servers(node)
    in_kraft = is_kraft(node).or_else(True)  # Kafka parses voters even in ZooKeeper mode
    if in_kraft:
        yield from _rejected_by_kraft(node, entries, voters)
        yield from _missing_id(node) if entries else _missing_voters(node)
    if any(map(placeholder, entries)):
        raise Undecided("the voters have no value in these files", *voters.origins)
    yield from _malformed_voters(voters)
    listed = [
        Voter(int(match[1]), match[2], match[3], node.anchor)
        for match in map(VOTER.match, entries)
        if match
    ]
    if in_kraft and listed and len(listed) == len(entries):
        yield from _membership(node, voters, listed)
        yield from _advertised_loopback(node, len(listed))
        yield from [*_shared_addresses(voters)] or _addresses(node, voters, listed)


def _malformed_servers(node: Node) -> Problems:
    value = effective(node, _SERVERS)
    entries = (str(entry).strip() for entry in value.or_else(()))
    malformed = [entry for entry in entries if not placeholder(entry) and not _SERVER.match(entry)]
    if malformed and versions.at_least(node.version, "3.8").or_else(True):
        yield Problem("bootstrap-server-malformed", value.origins, entries=malformed)


def _malformed_voters(voters: Value[Any]) -> Problems:
    entries = (str(entry).strip() for entry in voters.or_else(()) or ())
    if malformed := [
        entry for entry in entries if not VOTER.match(entry) and not placeholder(entry)
    ]:
        yield Problem("voter-malformed", voters.origins, entries=malformed)


def _shared_addresses(voters: Value[Any]) -> Problems:
    entries = dict.fromkeys(str(entry).strip() for entry in voters.or_else(()) or ())
    for address, times in Counter(entry.partition("@")[2] for entry in entries).items():
        if address and times > 1 and not placeholder(address):
            yield Problem("address-shared", voters.origins, address, count=times)


def _rejected_by_kraft(node: Node, entries: list[str], voters: Value[Any]) -> Problems:
    own = effective(node, "node.id")
    if is_set(node, "node.id") and own.or_else(0) < 0:
        yield Problem("id-negative", own.origins, id=own.data)
    protocol = node.settings.get("inter.broker.protocol.version", absent())
    is_validated = versions.at_least(node.version, "3.3").or_else(False)
    is_removed = versions.at_least(node.version, "4.0").or_else(True)
    if (
        protocol.is_known
        and is_validated
        and not is_removed
        and (versions.parts(protocol.data) or (3, 0)) < (3, 0)
    ):
        yield Problem("protocol-version-too-old", protocol.origins, version=protocol.data)
    wildcards = [match[0] for match in map(VOTER.match, entries) if match and match[2] == "0.0.0.0"]
    if wildcards and versions.at_least(node.version, "3.9").or_else(False):
        yield Problem("voter-wildcard", voters.origins, entries=wildcards)


def _missing_voters(node: Node) -> Problems:
    bootstrap = effective(node, _SERVERS)
    if is_set(node, _SERVERS):
        bootstrap.get()
    supports_dynamic = versions.at_least(node.version, "3.9").or_else(True)
    if (bootstrap.data and supports_dynamic) or node.partial:
        return
    origins = roles(node).origins or (node.anchor,)
    if node.container is None and not (is_set(node, "node.id") or is_set(node, "broker.id")):
        reason = "node.id is missing as well: another file or program probably completes this one"
        raise Undecided(reason, *origins)
    yield Problem("voters-missing", origins, supports_dynamic=supports_dynamic)


def _own_id(node: Node) -> Value[int]:
    return effective(node, "node.id" if is_set(node, "node.id") else "broker.id")


def _missing_id(node: Node) -> Problems:
    own, image = _own_id(node), node.container.image if node.container else None
    if own.is_absent or (own.data == -1 and not is_set(node, "node.id")):
        is_complete = all(is_set(node, key) for key in ("process.roles", "listeners", "log.dirs"))
        if not node.partial and (is_complete or (image and image.family.startswith("cp-"))):
            yield Problem("id-missing", roles(node).origins)


def _membership(node: Node, voters: Value[Any], listed: list[Voter]) -> Problems:
    own, counts = _own_id(node), Counter(voter.id for voter in listed)
    if own.is_unknown:
        yield own
    elif own.or_else(-1) >= 0:
        origins, votes = all_origins((own, voters)), is_controller(node).or_else(False)
        if votes and own.data not in counts:
            yield Problem("controller-not-voter", origins, id=own.data)
            return  # Correcting its entry also resolves a repeated ID or a disjoint list.
        if not votes and is_broker(node).or_else(False) and own.data in counts:
            yield Problem("broker-is-voter", origins, id=own.data)
    for number, times in counts.items():
        if times > 1:
            yield Problem("voter-repeated", voters.origins, str(number))
    lists = _voter_lists(node.cluster)
    for name, theirs in lists.items() if node.name in lists else ():
        if theirs.keys().isdisjoint(lists[node.name]):
            yield Problem("quorums-disjoint", voters.origins, other=name)
            return


def _controller_endpoints(node: Node, value: Value[str]) -> list[Endpoint]:
    names = [str(name).upper() for name in effective(node, "controller.listener.names").or_else(())]
    return [point for point in endpoints(value.or_else("")) if point.name in names]


def _advertised_loopback(node: Node, voter_count: int) -> Problems:
    advertised = node.settings.get("advertised.listeners", absent())
    for point in _controller_endpoints(node, advertised) if voter_count > 1 else ():
        if is_loopback(point.host):
            yield Problem(
                "controller-advertises-localhost", advertised.origins, point.name, host=point.host
            )


def _addresses(node: Node, voters: Value[Any], listed: list[Voter]) -> Problems:
    """Yield the root problem of each voter's address, with one problem for equal causes."""
    causes: dict[tuple[str, str], tuple[Problem, list[str]]] = {}
    for voter in {voter.id: voter for voter in listed}.values():  # Kafka uses the last entry
        if cause := next(_address(node, voter), None):
            _, entries = causes.setdefault((cause.code, cause.item), (cause, []))
            entries.append(f"{voter.id}@{voter.host}:{voter.port}")
    for cause, entries in causes.values():
        yield Problem(
            cause.code,
            (*voters.origins, *cause.origins),
            cause.item,
            **cause.values,
            entries=entries,
        )


def _address(node: Node, voter: Voter) -> Iterator[Problem]:
    if voter.id == _own_id(node).data and is_controller(node).or_else(False):
        bound = node.settings.get("listeners", absent())
        ports = [point.port for point in _controller_endpoints(node, bound)]
        if ports and voter.port not in (*ports, "0") and not any(map(placeholder, ports)):
            yield Problem("port-mismatch", bound.origins, port=ports[0])
    own = _voter_lists(node.cluster).get(node.name, {}).get(str(voter.id))
    usual = _usual_voters(node.cluster).get(str(voter.id))
    if own and usual and not _may_be_same(own, usual):
        hosts = {own.rpartition(":")[0], usual.rpartition(":")[0]}
        if not any(hosts.issubset(container_names(other)) for other in node.cluster.nodes):
            yield Problem("address-differs", item=str(voter.id), usual=usual)
    if node.cluster.platform == "compose":
        yield from _compose_address(node, voter)
    if (defect := service_defect(Address(voter.host.lower(), voter.port), node.container)).is_known:
        yield Problem("service-unreachable", defect.origins, defect.data, defect=defect.data)


def _compose_address(node: Node, voter: Voter) -> Iterator[Problem]:
    cluster, own, host = node.cluster, node.container, voter.host.lower()
    target = _containers_by_id(cluster).get(str(voter.id))
    if own is None or not has_own_network(own) or not has_own_network(target):
        return
    members = [other.container for other in cluster.nodes if other.container]
    members += [service.container for service in cluster.related_services if service.container]
    if is_loopback(host):
        if target != own:
            yield Problem("voter-localhost")
    elif host in map(str.lower, own.other_hosts):
        return
    elif any(host in map(str.lower, member.names) for member in members):
        if own.resolves is not None and host not in own.resolves:
            yield Problem("other-network")
    elif _LABEL.match(host):
        # Compose also names containers PROJECT-SERVICE-NUMBER.
        stem = host.replace("_", "-").rstrip("0123456789").rstrip("-")
        if not any(stem.endswith(f"-{member.service.lower()}") for member in members):
            yield Problem("host-unknown")


@once
def _containers_by_id(cluster: Cluster) -> dict[str, Container | None]:
    return {
        node_id(node).or_else(""): node.container
        for node in cluster.nodes
        if node.software == "kafka"
    }


@once
def _usual_voters(cluster: Cluster) -> dict[str, str]:
    counts = Counter(tuple(sorted(listed.items())) for listed in _voter_lists(cluster).values())
    return dict(counts.most_common(1)[0][0]) if counts else {}


@once
def _voter_lists(cluster: Cluster) -> dict[str, dict[str, str]]:
    """Return the address of each static voter by its ID, by the node that lists them."""
    lists = {}
    for node in cluster.nodes:
        text = node.settings.get(_VOTERS, absent()).or_else("")
        listed = {voter.id: f"{voter.host}:{voter.port}" for voter in voters_in(text) if voter.id}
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
