"""Containers as cluster members, grouped by the addresses in their settings."""

from collections.abc import Hashable, Iterator, Sequence
from dataclasses import replace
from typing import NamedTuple

from kafkalint.core.graphs import connected_components
from kafkalint.core.hosts import DOCKER_HOST, intended_name, is_loopback
from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.core.unknown_reasons import because
from kafkalint.core.values import Value
from kafkalint.interpreters.containers import jobs, nodes
from kafkalint.interpreters.containers.jobs import ContainerCommand
from kafkalint.interpreters.containers.roles import DescribedContainer
from kafkalint.interpreters.containers.server_file import WrittenFile
from kafkalint.knowledge import versions
from kafkalint.model import Container, Node, Topic, Variable
from kafkalint.model.addresses import (
    MEMBERSHIP_KEYS,
    QUORUM_KEYS,
    Address,
    servers,
    voter_host,
    voters,
    zookeeper_server,
)
from kafkalint.model.identity import external_ensemble_reason, listener_addresses
from kafkalint.model.kinds import SOFTWARE, Software
from kafkalint.syntax.placeholders import no_value, placeholder_reason

MAX_SERVERS = 200
"""The maximum number of servers per deployment; the rules take milliseconds for each."""
_PORT = regex(r":(\d{2,5})(?!\d)")

_ID_KEYS = ("node.id", "broker.id")


class ContainerMember(NamedTuple):
    """A Kafka-related container.

    Attributes:
        node: The Kafka node or ZooKeeper server, or None for a related service.
        links: (container, alias) pairs that only this container can resolve.
        incomplete: Why other nodes of its cluster must be defined elsewhere, or NO_REASON.
        workload: An identifier shared by replicas of one definition.
    """

    name: str
    described: DescribedContainer
    container: Container
    metadata: dict[str, Value[str]]
    node: Node | None = None
    topics: tuple[Topic, ...] = ()
    commands: tuple[ContainerCommand, ...] = ()
    links: tuple[tuple[str, str], ...] = ()
    incomplete: Reason = NO_REASON
    workload: str = ""

    def runs(self, software: Software) -> bool:
        """Return whether it is a node of Kafka or of ZooKeeper, as specified."""
        return self.node is not None and self.node.software == software

    def open_ports(self) -> set[str]:
        """Return the ports that the node listens on according to its settings."""
        settings = self.node.settings if self.node else {}
        ports: set[str] = set()
        for key in ("clientPort", "listeners", "advertised.listeners"):
            value = settings.get(key)
            if value is not None and value.is_known:
                text = str(value.data)
                ports.update(_PORT.findall(text) if "://" in text else (text.strip(),))
        for key, value in settings.items():  # of ZooKeeper: server.1=zk:2888:3888;2181
            if key.startswith("server.") and value.is_known and ";" in value.data:
                ports.add(zookeeper_server(value.data).client_port)
        return ports


def member(
    described: DescribedContainer,
    container: Container,
    files: tuple[str, ...],
    host: Value[str],
    links: tuple[tuple[str, str], ...] = (),
    incomplete: Reason = NO_REASON,
) -> ContainerMember:
    """Build a cluster member from a container's description and runtime options.

    `files` define its deployment, and `host` is the machine that it runs on.
    """
    commands = tuple(jobs.read(described))
    if described.role not in SOFTWARE:
        variables = tuple(Variable(*item) for item in described.environment.items())
        container = replace(container, variables=variables)
        return ContainerMember(
            described.name, described, container, {}, commands=commands, links=links
        )
    written = _written_file(described)
    edit = written.unknown_edit.origin if written.unknown_edit else described.unknown_edit
    if edit and described.role == "kafka":
        commands += (jobs.unknown_edit(edit, commands),)
    node, applied = nodes.build(described, container, written, files, host)
    assert node.container is not None
    return ContainerMember(
        described.name,
        described,
        node.container,
        applied.metadata,
        node,
        topics=tuple(
            Topic(
                topic.name,
                topic.anchor,
                partitions=topic.partitions,
                replicas=topic.replicas,
                settings=topic.settings,
                unnamed=placeholder_reason(topic.name),
            )
            for topic in applied.topics
        ),
        commands=commands,
        links=links,
        incomplete=incomplete,
    )


def _written_file(described: DescribedContainer) -> WrittenFile:
    if not described.start.line:
        return WrittenFile()
    from kafkalint.interpreters.containers import written_files  # It imports the script evaluator.

    return written_files.read(described)


def _setting(member: ContainerMember, key: str) -> Value[str] | None:
    """Return a setting of the member's node, or None if it is not set."""
    return member.node.settings.get(key) if member.node else None


def text_of(member: ContainerMember, key: str) -> str:
    """Return a setting of the member's node as text, or "" if it is unset or unknown."""
    value = _setting(member, key)
    return str(value.data).strip() if value is not None and value.is_known else ""


def _is_private_loopback(address: Address, member: ContainerMember) -> bool:
    """Return whether `address` is loopback in a network namespace that only `member` uses."""
    mode: str = member.container.network_mode.or_else("")
    return mode != "host" and not mode.startswith("pod:") and _is_local(address.host)


class NetworkNames:
    """Finds members by the names and published ports that others reach them by.

    A misspelt server name still refers to that server.
    """

    def __init__(self, members: list[ContainerMember]) -> None:
        """Index the members by host name and published port."""
        self._names: dict[str, list[ContainerMember]] = {}
        self._published: dict[str, list[ContainerMember]] = {}
        self._members = members
        self._host_ports: dict[str, list[ContainerMember]] | None = None
        self._servers = [
            name for member in members if member.node for name in member.container.names
        ]
        for member in members:
            for name in member.container.names:
                self._names.setdefault(name.lower(), []).append(member)
            for port in member.container.ports:
                if port.published.is_known:
                    self._published.setdefault(str(port.published.data), []).append(member)

    def add_links(self, member: ContainerMember) -> None:
        """Register the aliases that the member's `links` define."""
        for target, alias in member.links:
            members = self._names.get(target.lower(), [])
            self._names.setdefault(alias.lower(), members)

    def find(self, address: Address, seen_from: ContainerMember) -> list[ContainerMember]:
        """Return the members that `address` reaches, by host name or by published port."""
        named = self._names.get(address.host)
        if named:
            return named
        mode: str = seen_from.container.network_mode.or_else("")
        if mode.startswith("pod:") and _is_local(address.host):
            return [
                member
                for member in self._members
                if member.container.network_mode.or_else("") == mode
                and address.port in member.open_ports()
            ]
        uses_host_network = mode == "host"
        if uses_host_network and (_is_local(address.host) or not address.is_literal):
            return self._on_host_port(address.port)
        if address.host in (*DOCKER_HOST, "172.17.0.1") or not address.is_literal:
            return self._published.get(address.port, [])
        if zookeepers := self._zookeepers_on_own_machine(address, seen_from):
            return zookeepers
        return self._names.get(intended_name(address.host, self._servers), [])

    def reaches_member(self, address: Address, seen_from: ContainerMember) -> bool:
        """Return whether `address` certainly belongs to this deployment.

        A placeholder may stand for another machine, even if a member publishes the same port.
        """
        if not address.is_literal:
            return address.host.lower() in self._names
        return _is_private_loopback(address, seen_from) or bool(self.find(address, seen_from))

    def _zookeepers_on_own_machine(
        self, address: Address, broker: ContainerMember
    ) -> list[ContainerMember]:
        """Return the ZooKeeper servers at `address` if the broker advertises the same machine."""
        servers_on_port = [
            member for member in self._on_host_port(address.port) if member.runs("zookeeper")
        ]
        if not servers_on_port or broker.node is None:
            return []
        machines = map(voter_host, listener_addresses(broker.node))
        return servers_on_port if address.host in machines else []

    def _on_host_port(self, port: str) -> list[ContainerMember]:
        """Return the members that listen on a host port, published or with host networking."""
        if self._host_ports is None:
            self._host_ports = {}
            for member in self._members:
                if member.container.network_mode.or_else("") == "host":
                    for number in member.open_ports():
                        self._host_ports.setdefault(number, []).append(member)
        return self._published.get(port) or self._host_ports.get(port, [])


def _is_local(host: str) -> bool:
    return is_loopback(host) or host == "0.0.0.0"


class Group:
    """The Kafka nodes of one cluster and the ZooKeeper servers that they use."""

    def __init__(
        self, members: list[ContainerMember], ensemble: Sequence[ContainerMember] = ()
    ) -> None:
        self.members = members
        self.ensemble = list(ensemble)

    @property
    def everyone(self) -> list[ContainerMember]:
        """The Kafka nodes followed by the ZooKeeper servers."""
        return [*self.members, *self.ensemble]


def cluster_groups(members: list[ContainerMember], names: NetworkNames) -> list[Group]:
    """Return one group per Kafka cluster, followed by one per unused ZooKeeper ensemble."""
    zookeepers = [member for member in members if member.runs("zookeeper")]
    brokers = [member for member in members if member.runs("kafka")]
    ensembles = _ensembles(zookeepers, names)

    groups: list[Group] = []
    for group in _kafka_groups(brokers, ensembles, names):
        groups += _split_by_profile(group)
    is_only_pair = len(groups) == 1 and len(ensembles) == 1
    for group in groups:
        group.ensemble = _ensemble_of(group, ensembles, names, is_only_pair)
    return [*groups, *_unused_ensembles(ensembles, groups)]


def _unused_ensembles(
    ensembles: list[list[ContainerMember]], groups: Sequence[Group]
) -> Iterator[Group]:
    used_names = {server.name for group in groups for server in group.ensemble}
    for ensemble in ensembles:
        if unused := [server for server in ensemble if server.name not in used_names]:
            yield Group([], unused)


def _ensembles(
    zookeepers: list[ContainerMember], names: NetworkNames
) -> list[list[ContainerMember]]:
    def links(member: ContainerMember) -> Iterator[Hashable]:
        assert member.node is not None
        yield member.name
        if member.workload:
            yield ("workload", member.workload)
        server_lines = [
            (key, value.data.strip())
            for key, value in member.node.settings.items()
            if key.startswith("server.") and value.is_known
        ]
        if len(server_lines) > 1:
            yield ("ensemble", *sorted(server_lines))
        for _, text in server_lines:
            host = zookeeper_server(text).bare_host.lower()
            for other in names.find(Address(host, ""), member):
                if other.runs("zookeeper"):
                    yield other.name

    return connected_components(zookeepers, links)


def _kafka_groups(
    brokers: list[ContainerMember], ensembles: list[list[ContainerMember]], names: NetworkNames
) -> list[Group]:
    """Group Kafka nodes by their membership keys.

    Nodes without keys are clusters of their own, unless unknown settings could link them. Those
    join the only linked cluster, or else form one together.
    """
    keys = _keys_by_name(brokers, ensembles, names)
    linked: list[Group] = []
    standalone: list[Group] = []
    undetermined: list[ContainerMember] = []
    for component in connected_components(brokers, lambda node: [node.name, *keys[node.name]]):
        unlinked = [member for member in component if not keys[member.name]]
        if len(unlinked) < len(component):
            linked.append(Group(component))
        for member in unlinked:
            if _has_unknown_membership(member):
                undetermined.append(member)
            else:
                standalone.append(Group([member]))

    linked = _with_unresolved_joined(linked, names)
    if len(linked) == 1:
        linked[0].members.extend(undetermined)
    elif undetermined:
        linked.append(Group(undetermined))
    return [*linked, *standalone]


def _with_unresolved_joined(groups: list[Group], names: NetworkNames) -> list[Group]:
    """Add the groups whose quorum is unresolved to the only other one, if their IDs allow it."""
    resolved = [
        group for group in groups if any(_shows_quorum(member, names) for member in group.members)
    ]
    if len(resolved) != 1:
        return groups
    main = resolved[0]
    kept = []
    for group in groups:
        if group is not main and _may_be_one_cluster([*main.members, *group.members]):
            main.members.extend(group.members)
        else:
            kept.append(group)
    return kept


def _shows_quorum(member: ContainerMember, names: NetworkNames) -> bool:
    addresses = [*_quorum_addresses(member), *_zookeeper_addresses(member)]
    if member.workload or not (addresses or _has_unknown_membership(member)):
        return True
    return any(address.is_literal or names.find(address, member) for address in addresses)


def _may_be_one_cluster(members: list[ContainerMember]) -> bool:
    """Return whether the nodes have one mode, one cluster ID and different node IDs."""
    node_ids = [text_of(member, "node.id") or text_of(member, "broker.id") for member in members]
    chosen_ids = [node_id for node_id in node_ids if node_id.isdecimal()]
    cluster_ids = set(map(_explicit_cluster_id, members)) - {None}
    modes = {_setting(member, "process.roles") is None for member in members}
    return len(set(chosen_ids)) == len(chosen_ids) and len(cluster_ids) <= 1 and len(modes) == 1


def _keys_by_name(
    brokers: list[ContainerMember], ensembles: list[list[ContainerMember]], names: NetworkNames
) -> dict[str, list[Hashable]]:
    """Return the membership keys of each Kafka node."""
    ensemble_indexes = {
        server.name: index for index, ensemble in enumerate(ensembles) for server in ensemble
    }
    keys = {member.name: _membership_keys(member, ensemble_indexes, names) for member in brokers}
    for cluster_id, members in _split_quorums(brokers, names).items():
        for member in members:
            keys[member.name].append(("id", cluster_id))
    return keys


def _split_quorums(
    brokers: list[ContainerMember], names: NetworkNames
) -> dict[str, list[ContainerMember]]:
    """Return, by shared cluster ID, nodes with distinct IDs that are their own only voter."""
    sole_voters: dict[str, list[ContainerMember]] = {}
    for member in brokers:
        cluster_id = _explicit_cluster_id(member)
        quorum = _quorum_addresses(member)
        is_sole_voter = len(quorum) == 1 and names.find(quorum[0], member) == [member]
        if is_sole_voter and cluster_id is not None:
            sole_voters.setdefault(cluster_id, []).append(member)

    split = {}
    for cluster_id, members in sole_voters.items():
        node_ids = {_quorum_addresses(member)[0].id for member in members}
        if len(members) > 1 and len(node_ids) == len(members):
            split[cluster_id] = members
    return split


def _explicit_cluster_id(member: ContainerMember) -> str | None:
    cluster_id = member.metadata.get("cluster.id")
    if cluster_id is None or cluster_id.is_default:
        return None
    return cluster_id.or_else(None)


def _has_unknown_membership(member: ContainerMember) -> bool:
    """Return whether unknown settings could determine the node's cluster."""
    node = member.node
    assert node is not None
    return bool(node.incomplete_reason) or any(
        key in node.settings and node.settings[key].is_unknown for key in MEMBERSHIP_KEYS
    )


def _membership_keys(
    member: ContainerMember, ensemble_indexes: dict[str, int], names: NetworkNames
) -> list[Hashable]:
    """Return keys that the member shares with the other members of its cluster.

    The cluster ID counts only if neither its quorum nor its ensemble yields a key.
    """
    keys = [*_quorum_keys(member, names), *_zookeeper_keys(member, ensemble_indexes, names)]
    cluster_id = _explicit_cluster_id(member)
    if not keys and cluster_id is not None:
        keys.append(("id", cluster_id))
    if member.workload:
        keys.append(("workload", member.workload))
    return keys


def _quorum_keys(member: ContainerMember, names: NetworkNames) -> Iterator[Hashable]:
    quorum = _quorum_addresses(member)
    for address in quorum:
        yield from (voter.name for voter in names.find(address, member) if voter.runs("kafka"))
        if len(quorum) > 1 or not _is_private_loopback(address, member):
            yield ("voter", address.host, address.port)


def _zookeeper_keys(
    member: ContainerMember, ensemble_indexes: dict[str, int], names: NetworkNames
) -> Iterator[Hashable]:
    connect = text_of(member, "zookeeper.connect")
    if not connect:
        return
    addresses, chroot = servers(connect)
    for address in addresses:
        reached = [other for other in names.find(address, member) if other.name in ensemble_indexes]
        for server in reached:
            yield ("ensemble", ensemble_indexes[server.name], chroot)
        if not reached and not _is_private_loopback(address, member):
            yield ("zookeeper", address.host, address.port, chroot)


def _quorum_addresses(member: ContainerMember) -> list[Address]:
    """Return the node's quorum voters and controller bootstrap servers."""
    addresses: list[Address] = []
    for key in QUORUM_KEYS:
        if text := text_of(member, key):
            addresses += voters(text)
    return addresses


def _split_by_profile(group: Group) -> list[Group]:
    """Split a group by Compose profile if nodes in disjoint profiles share a node ID."""
    if not _has_alternative_nodes(group):
        return [group]
    members_by_profile: dict[str, list[ContainerMember]] = {}
    for member in group.members:
        for profile in dict.fromkeys(member.container.profiles):
            members_by_profile.setdefault(profile, []).append(member)
    return [Group(members) for members in members_by_profile.values()]


def _has_alternative_nodes(group: Group) -> bool:
    """Return whether a node has no profile in common with the first node of the same ID."""
    profiles_by_id: dict[str, set[str]] = {}
    for member in group.members:
        node_id = text_of(member, "node.id") or text_of(member, "broker.id")
        if not node_id:
            continue
        profiles = set(member.container.profiles)
        first_profiles = profiles_by_id.setdefault(node_id, profiles)
        if profiles and first_profiles and profiles.isdisjoint(first_profiles):
            return True
    return False


def _ensemble_of(
    group: Group, ensembles: list[list[ContainerMember]], names: NetworkNames, is_only_pair: bool
) -> list[ContainerMember]:
    """Return the ZooKeeper servers that the group's brokers connect to.

    `is_only_pair` means that the deployment has one Kafka cluster and one ensemble. They then
    belong together even if the addresses are unknown.
    """
    brokers = [member for member in group.members if not ignores_zookeeper(member)]
    reached_names: set[str] = set()
    for broker in brokers:
        for address in _zookeeper_addresses(broker):
            reached_names.update(server.name for server in names.find(address, broker))
    if is_only_pair and not reached_names and any(map(_has_unknown_ensemble, brokers)):
        return ensembles[0]

    used_servers: list[ContainerMember] = []
    for ensemble in ensembles:
        if any(server.name in reached_names for server in ensemble):
            used_servers += ensemble
    return used_servers


def _zookeeper_addresses(member: ContainerMember) -> Sequence[Address]:
    connect = _setting(member, "zookeeper.connect")
    if connect is None or not connect.is_known:
        return ()
    addresses, _ = servers(str(connect.data))
    return addresses


def _has_unknown_ensemble(member: ContainerMember) -> bool:
    if _setting(member, "zookeeper.connect") is None:
        return _may_use_zookeeper(member)
    addresses = _zookeeper_addresses(member)
    return not addresses or not all(address.is_literal for address in addresses)


def ignores_zookeeper(member: ContainerMember) -> bool:
    """Return whether the node ignores zookeeper.connect, as KRaft nodes do since Kafka 4."""
    node = member.node
    is_kafka_4 = node is not None and versions.at_least(node.version, "4.0").or_else(False)
    return bool(is_kafka_4 and text_of(member, "process.roles"))


def _may_use_zookeeper(member: ContainerMember) -> bool:
    """Return whether an unknown image could configure ZooKeeper through custom variables."""
    node = member.node
    return bool(
        node
        and node.incomplete_reason
        and not {"process.roles", *QUORUM_KEYS} & node.settings.keys()
    )


def unknown_nodes_reason(group: Group, names: NetworkNames) -> Reason:
    """Return why the cluster may have nodes outside the audited files, or NO_REASON."""
    ids = {text for node in group.members for key in _ID_KEYS if (text := text_of(node, key))}
    controllers = sum(text_of(member, "process.roles") != "broker" for member in group.members)
    for member in group.members:
        if member.incomplete:
            return member.incomplete
        reason = _unseen_voter(ids, controllers, member, names)
        reason = reason or _unseen_zookeeper(member, names)
        if reason:
            return reason
    return NO_REASON


def _unseen_voter(
    ids: set[str], controllers: int, member: ContainerMember, names: NetworkNames
) -> Reason:
    """Return why a voter may be missing from the nodes with `ids`, or NO_REASON.

    `controllers` is the number of those nodes that may be controllers.
    """
    for key in QUORUM_KEYS:
        value = _setting(member, key)
        if key != QUORUM_KEYS[0] and text_of(member, QUORUM_KEYS[0]):
            continue  # Static voters list every controller, so the bootstrap servers add none.
        if value is not None and value.is_unknown and not text_of(member, "zookeeper.connect"):
            return because(phrase("unknown.because-unknown", name=key), value.reason)
        addresses = voters(text_of(member, key))
        for address in addresses:
            if address.id in ids:
                continue
            if not address.is_literal and not address.port:  # It may stand for a whole list.
                return no_value(address.host)
            if not address.is_literal and len(addresses) <= controllers:
                continue
            if not names.reaches_member(address, member):
                return phrase("quorum.host-missing", key=key, host=address.host)
    return NO_REASON


def _unseen_zookeeper(member: ContainerMember, names: NetworkNames) -> Reason:
    value = _setting(member, "zookeeper.connect")
    if value is None:
        return NO_REASON
    if value.is_unknown:
        return because(phrase("unknown.because-unknown", name="zookeeper.connect"), value.reason)
    for address in servers(str(value.data))[0]:
        if not names.reaches_member(address, member):
            return external_ensemble_reason(address.host)
    return NO_REASON
