"""Checks of a node's roles, and of the voters that it lists.

Kafka: KafkaConfig.validateValues, QuorumConfig.parseVoterConnections and parseBootstrapServers.
The checks match the config classes of 3.1 to 4.4; before 3.1, KRaft was a preview.
"""

import string
from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass

from kafkalint.checks import Problem, Problems, check
from kafkalint.core.hosts import is_address, is_local, is_loopback
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Undecided, Value, absent, all_origins
from kafkalint.knowledge import versions
from kafkalint.model import Cluster, Container, Node, Voter
from kafkalint.model.addresses import (
    BOOTSTRAP_SERVERS_KEY,
    QUORUM_KEYS,
    VOTERS_KEY,
    Address,
    host_of,
    split_address,
)
from kafkalint.model.addresses import voters as parse_voters
from kafkalint.model.facts import fact, once
from kafkalint.model.facts.availability.controller_discovery import (
    controller_endpoints,
    loopback_controller_endpoints,
    misadvertised_controllers,
    stored_loopback_voters,
)
from kafkalint.model.facts.listeners.client_connections import container_names, service_defect
from kafkalint.model.facts.listeners.container_ports import has_own_network
from kafkalint.model.facts.nodes import (
    all_containers,
    has_explicit_id,
    is_broker,
    is_controller,
    is_kraft,
    kafka_nodes,
    may_name_container,
    roles,
    runs,
)
from kafkalint.model.facts.quorum import UNSET_ID, VOTER, node_id
from kafkalint.model.facts.settings import effective, is_set, setting_text
from kafkalint.syntax.placeholders import may_stand_for, placeholder

_OLDEST_KRAFT_PROTOCOL = (3, 0)
_WILDCARD_HOST = "0.0.0.0"
_UNSPECIFIED_PORT = "0"

_BOOTSTRAP_SERVER = regex(r"^.*?\[?([0-9a-zA-Z\-%._:]*)\]?:([0-9]+)$")
_UNQUALIFIED_HOST = regex(r"(?i)(?=.*[a-z])[a-z0-9_-]+\Z")
"""A name without a domain, which only Docker's DNS server can resolve."""


@check
def quorum_config(node: Node) -> Problems:
    """Yield the problems of the quorum settings that prevent startup or leader election.

    Raises:
        Undecided: The voters or the roles are unknown, or KRaft is a preview in this version.
    """
    voters: Value[tuple[str, ...]] = effective(node, VOTERS_KEY)
    if runs(node):  # An operator or a chart may pass invalid voters on.
        yield from _malformed_voters(voters)
        yield from _shared_addresses(voters)
        if node in misadvertised_controllers(node.cluster):
            yield from _advertised_loopback(node)  # Only the open connections still work.
        return
    if is_preview(node):
        raise Undecided(
            phrase("version.kraft-preview", version=node.version.data), *node.version.origins
        )
    if _lacks_roles(node):
        yield Problem("roles-missing", _configured_id(node).origins)
        return
    # Both may be absent, but not unknown.
    voters.get()
    roles(node).get()

    yield from _malformed_servers(node)
    entries = _entries(voters)
    may_be_kraft = not is_kraft(node).is_false
    if may_be_kraft:
        yield from _negative_id(node)
        yield from _outdated_protocol(node)
        yield from _wildcard_voters(node, voters)
        yield from _bound_to_loopback(node)
        if entries:
            yield from _missing_id(node)
        else:
            yield from _missing_voters(node)

    if any(placeholder(entry) for entry in entries):
        raise Undecided(phrase("quorum.voters-unresolved"), *voters.origins)
    yield from _malformed_voters(voters)  # Kafka parses the voters even in ZooKeeper mode.
    if may_be_kraft and entries:
        yield from _static_quorum_problems(node, voters)


def _lacks_roles(node: Node) -> bool:
    """Return whether an otherwise complete KRaft node has neither roles nor ZooKeeper."""
    if "process.roles" in node.settings or "zookeeper.connect" in node.settings:
        return False
    if node.incomplete_reason or node.refusals or not has_quorum_settings(node):
        return False
    # A file without these probably gets the settings of each node when it starts.
    return has_explicit_id(node) and is_set(node, "listeners")


def _entries(setting: Value[tuple[str, ...]]) -> list[str]:
    return [entry.strip() for entry in setting.or_else(())]


def _static_quorum_problems(node: Node, voters: Value[tuple[str, ...]]) -> Problems:
    """Yield the problems of the voters' IDs and addresses, unless an entry is malformed."""
    listed = []
    for entry in _entries(voters):
        match = VOTER.match(entry)
        if not match:
            return
        listed.append(Voter(int(match["id"]), match["host"], match["port"], node.anchor))

    yield from _membership_problems(node, voters, listed)
    if len(listed) > 1:
        yield from _advertised_loopback(node)
    shared = list(_shared_addresses(voters))
    if shared:
        yield from shared
    else:
        yield from _voter_address_problems(node, voters, listed)


def _malformed_servers(node: Node) -> Problems:
    servers = effective(node, BOOTSTRAP_SERVERS_KEY)
    malformed = []
    for entry in _entries(servers):
        if not placeholder(entry) and not _BOOTSTRAP_SERVER.match(entry):
            malformed.append(entry)
    if malformed and not versions.at_least(node.version, "3.8").is_false:
        yield Problem("bootstrap-server-malformed", servers.origins, entries=malformed)


def _malformed_voters(voters: Value[tuple[str, ...]]) -> Problems:
    malformed = []
    for entry in _entries(voters):
        if not VOTER.match(entry) and not placeholder(entry):
            malformed.append(entry)
    if malformed:
        yield Problem("voter-malformed", voters.origins, entries=malformed)


def _shared_addresses(voters: Value[tuple[str, ...]]) -> Problems:
    voters_by_address: Counter[str] = Counter()
    for entry in dict.fromkeys(_entries(voters)):
        _, _, address = entry.partition("@")
        voters_by_address[address] += 1
    for address, count in voters_by_address.items():
        if address and count > 1 and not placeholder(address):
            yield Problem("address-shared", voters.origins, address, count=count)


def _negative_id(node: Node) -> Problems:
    own_id = effective(node, "node.id")
    if is_set(node, "node.id") and own_id.is_known and own_id.data < 0:
        yield Problem("id-negative", own_id.origins, id=own_id.data)


def _outdated_protocol(node: Node) -> Problems:
    protocol = node.settings.get("inter.broker.protocol.version", absent())
    if not protocol.is_known:
        return
    is_validated = versions.at_least(node.version, "3.3").is_true
    is_removed = versions.at_least(node.version, "4.0").is_true
    if not is_validated or is_removed:
        return
    version = versions.parts(protocol.data)
    if version is not None and version < _OLDEST_KRAFT_PROTOCOL:
        yield Problem("protocol-version-too-old", protocol.origins, version=protocol.data)


def _wildcard_voters(node: Node, voters: Value[tuple[str, ...]]) -> Problems:
    wildcards = []
    for entry in _entries(voters):
        match = VOTER.match(entry)
        if match and match["host"] == _WILDCARD_HOST:
            wildcards.append(entry)
    if wildcards and versions.at_least(node.version, "3.8").is_true:
        yield Problem("voter-wildcard", voters.origins, entries=wildcards)


def _missing_voters(node: Node) -> Problems:
    servers = effective(node, BOOTSTRAP_SERVERS_KEY)
    if is_set(node, BOOTSTRAP_SERVERS_KEY):
        servers.get()  # Raises Undecided if they are unknown.
    supports_dynamic = not versions.at_least(node.version, "3.9").is_false
    has_dynamic_quorum = bool(servers.or_else(None)) and supports_dynamic
    if has_dynamic_quorum or node.incomplete_reason:
        return

    origins = roles(node).origins or (node.anchor,)
    if node.container is None and not has_explicit_id(node):
        reason = phrase("quorum.node-id-missing-too")
        raise Undecided(reason, *origins)
    yield Problem("voters-missing", origins, supports_dynamic=supports_dynamic)


def _configured_id(node: Node) -> Value[int]:
    if is_set(node, "node.id"):
        return effective(node, "node.id")
    return effective(node, "broker.id")


def _missing_id(node: Node) -> Problems:
    own_id = _configured_id(node)
    has_default_id = own_id.or_else(None) == UNSET_ID and not is_set(node, "node.id")
    lacks_id = own_id.is_absent or has_default_id
    if not lacks_id or node.incomplete_reason:
        return
    is_complete = all(is_set(node, key) for key in ("process.roles", "listeners", "log.dirs"))
    if is_complete or _has_confluent_image(node):
        yield Problem("id-missing", roles(node).origins)


def _has_confluent_image(node: Node) -> bool:
    if node.container is None or node.container.image is None:
        return False
    return node.container.image.family.startswith("cp-")


def _membership_problems(
    node: Node, voters: Value[tuple[str, ...]], listed: list[Voter]
) -> Problems:
    own_id = _configured_id(node)
    entries_by_id = Counter(voter.id for voter in listed)
    if own_id.is_unknown:
        yield own_id
    elif own_id.is_known and own_id.data >= 0:
        origins = all_origins((own_id, voters))
        is_listed = own_id.data in entries_by_id
        must_vote = is_controller(node).is_true
        if must_vote and not is_listed:
            yield Problem("controller-not-voter", origins, id=own_id.data)
            return  # Correcting its entry also resolves a repeated ID or a disjoint list.
        if is_listed and not must_vote and is_broker(node).is_true:
            yield Problem("broker-is-voter", origins, id=own_id.data)

    for voter_id, count in entries_by_id.items():
        if count > 1:
            yield Problem("voter-repeated", voters.origins, str(voter_id))
    yield from _disjoint_quorums(node, voters)


def _disjoint_quorums(node: Node, voters: Value[tuple[str, ...]]) -> Problems:
    voters_by_node = _voter_lists(node.cluster)
    own_voters = voters_by_node.get(node.name)
    if own_voters is None:
        return
    for name, other_voters in voters_by_node.items():
        if other_voters.keys().isdisjoint(own_voters):
            yield Problem("quorums-disjoint", voters.origins, other=name)
            return


def _advertised_loopback(node: Node) -> Problems:
    for voter in stored_loopback_voters(node.cluster):
        if str(voter.id) == node_id(node).or_else(""):
            yield Problem("quorum-stores-localhost", voter.host.origins, host=voter.host.data)
            return
    for endpoint in loopback_controller_endpoints(node):
        origins = node.settings["advertised.listeners"].origins
        yield Problem("controller-advertises-localhost", origins, endpoint.name, host=endpoint.host)


def _bound_to_loopback(node: Node) -> Problems:
    if not is_controller(node).is_true:
        return
    bound = node.settings.get("listeners", absent())
    for endpoint in controller_endpoints(node, bound):
        if is_loopback(endpoint.host) and _is_dialled_remotely(node, endpoint.port):
            yield Problem(
                "controller-binds-localhost", bound.origins, endpoint.name, host=endpoint.host
            )


def _is_dialled_remotely(node: Node, port: str) -> bool:
    """Return whether the quorum's addresses reach a controller's port other than by loopback."""
    text = setting_text(node, VOTERS_KEY) or setting_text(node, BOOTSTRAP_SERVERS_KEY)
    hosts = {address.host for address in parse_voters(text) if address.port == port}
    if not hosts or placeholder(text) or any(map(is_local, hosts)):
        return False
    container = node.container
    if container is not None and has_own_network(container):
        return not container.is_network_joined and hosts.isdisjoint(container.other_hosts)
    # One name may resolve to loopback, but controllers on one machine cannot share a port.
    return len(hosts) > 1 or any(map(is_address, hosts))


@dataclass(frozen=True)
class _AffectedVoters:
    """The entries of controller.quorum.voters that have the same problem."""

    cause: Problem
    entries: list[str]


def _voter_address_problems(
    node: Node, voters: Value[tuple[str, ...]], listed: list[Voter]
) -> Problems:
    """Yield the root problem of each voter's address, with one problem for equal causes."""
    voters_by_id = {voter.id: voter for voter in listed}  # Kafka uses the last entry of an ID.
    groups: dict[tuple[str, str], _AffectedVoters] = {}
    for voter in voters_by_id.values():
        cause = next(_address_problems(node, voter), None)
        if cause is not None:
            group = groups.setdefault((cause.code, cause.item), _AffectedVoters(cause, []))
            group.entries.append(f"{voter.id}@{voter.host}:{voter.port}")

    for group in groups.values():
        cause = group.cause
        origins = (*voters.origins, *cause.origins)
        yield Problem(cause.code, origins, cause.item, **cause.values, entries=group.entries)


def _address_problems(node: Node, voter: Voter) -> Iterator[Problem]:
    """Yield the problems of the address that `node` has for a voter, the root cause first."""
    if voter.id == _configured_id(node).or_else(None) and is_controller(node).is_true:
        yield from _port_mismatch(node, voter)
    yield from _differing_address(node, str(voter.id))
    if node.cluster.platform == "compose":
        yield from _compose_address_problems(node, voter)
    defect = service_defect(Address(voter.host.lower(), voter.port), node.container)
    if defect.is_known:
        yield Problem("service-unreachable", defect.origins, defect.data, defect=defect.data)


def _port_mismatch(controller: Node, voter: Voter) -> Iterator[Problem]:
    listeners = controller.settings.get("listeners", absent())
    ports = [endpoint.port for endpoint in controller_endpoints(controller, listeners)]
    if not ports or any(placeholder(port) for port in ports):
        return
    if voter.port not in ports and voter.port != _UNSPECIFIED_PORT:
        yield Problem("port-mismatch", listeners.origins, port=ports[0])


def _differing_address(node: Node, voter_id: str) -> Iterator[Problem]:
    own_voters = _voter_lists(node.cluster).get(node.name, {})
    address = own_voters.get(voter_id)
    usual = _most_common_voters(node.cluster).get(voter_id)
    if not address or not usual or _may_be_same_address(address, usual):
        return
    hosts = {host_of(address), host_of(usual)}
    for other in node.cluster.nodes:
        if hosts.issubset(container_names(other)):
            return
    yield Problem("address-differs", item=voter_id, usual=usual)


def _compose_address_problems(node: Node, voter: Voter) -> Iterator[Problem]:
    source = node.container
    target = _containers_by_id(node.cluster).get(str(voter.id))
    if source is None or not has_own_network(source) or not has_own_network(target):
        return
    host = voter.host.lower()
    if is_loopback(host):
        if target != source:
            yield Problem("voter-localhost")
        return
    if any(name.lower() == host or may_stand_for(name, host) for name in source.other_hosts):
        return

    if node.cluster.member(host) is not None:
        if source.resolves is not None and host not in source.resolves:
            yield Problem("other-network")
    elif _UNQUALIFIED_HOST.match(host) and not _may_be_container_name(host, node.cluster):
        yield Problem("host-unknown")


def _may_be_container_name(host: str, cluster: Cluster) -> bool:
    """Return whether it may be an unresolved name, or Compose's PROJECT-SERVICE-NUMBER."""
    without_number = host.replace("_", "-").rstrip(string.digits).rstrip("-")
    for container in all_containers(cluster):
        if without_number.endswith(f"-{container.service.lower()}"):
            return True
    return may_name_container(host, cluster)


@once
def _containers_by_id(cluster: Cluster) -> dict[str, Container | None]:
    return {node_id(node).or_else(""): node.container for node in kafka_nodes(cluster)}


@once
def _most_common_voters(cluster: Cluster) -> dict[str, str]:
    """Return the address of each voter by its ID, from the list that most nodes have."""
    counts = Counter(frozenset(voters.items()) for voters in _voter_lists(cluster).values())
    if not counts:
        return {}
    most_common, _ = counts.most_common(1)[0]
    return dict(most_common)


@once
def _voter_lists(cluster: Cluster) -> dict[str, dict[str, str]]:
    """Return the address of each static voter by its ID, by the node that lists them."""
    voters_by_node = {}
    for node in cluster.nodes:
        text = setting_text(node, VOTERS_KEY)
        addresses = {}
        for voter in parse_voters(text):
            if voter.id:
                addresses[voter.id] = f"{voter.host}:{voter.port}"
        if addresses and not placeholder(text):
            voters_by_node[node.name] = addresses
    return voters_by_node


def _may_be_same_address(address: str, other: str) -> bool:
    """Return whether two "host:port" texts may be different names for one address."""
    host, port = split_address(address)
    other_host, other_port = split_address(other)
    if port != other_port:
        return False
    if host == other_host:
        return True
    if is_loopback(host) or is_loopback(other_host) or _WILDCARD_HOST in (host, other_host):
        return True  # A node may refer to itself in this way.
    if is_address(host) != is_address(other_host):
        return True  # The name may resolve to the IP address.
    return host.startswith(f"{other_host}.") or other_host.startswith(f"{host}.")


def is_preview(node: Node) -> bool:
    """Return whether the node is older than 3.1, when KRaft was a preview with other checks."""
    return versions.at_least(node.version, "3.1").is_false


@fact
def has_quorum_settings(node: Node) -> bool:
    """Return whether voters or bootstrap servers are set, in KRaft or ZooKeeper mode."""
    return node.software == "kafka" and any(key in node.settings for key in QUORUM_KEYS)
