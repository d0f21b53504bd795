"""Build clusters from the containers of a deployment."""

import posixpath
import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from typing import NamedTuple

from kafkalint.core.hosts import DOCKER_HOST, is_loopback
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.values import Value, absent, unknown
from kafkalint.interpreters.commands import topics
from kafkalint.interpreters.containers import related_services
from kafkalint.interpreters.containers.jobs import ContainerCommand
from kafkalint.interpreters.containers.members import (
    ContainerMember,
    Group,
    NetworkNames,
    cluster_groups,
    ignores_zookeeper,
    text_of,
    unknown_nodes_reason,
)
from kafkalint.knowledge.platforms import PlatformName
from kafkalint.knowledge.roles import ServiceRole
from kafkalint.model import Cluster, Gaps, Node, RelatedService
from kafkalint.model.addresses import QUORUM_KEYS, find_addresses, servers
from kafkalint.model.clients import client_settings
from kafkalint.model.nodes import HOST_BROKER_REASON, SCALED_TO_ZERO

NO_BROKERS_REASON = phrase("unknown.no-broker")
_CONSOLES: tuple[ServiceRole, ...] = ("ui", "connect")

_KAFKA_ROLES: frozenset[ServiceRole] = frozenset(
    ("connect", "schema-registry", "ksqldb", "rest-proxy", "cruise-control", "init")
)


class Program(NamedTuple):
    """Any container of a deployment, with its dependencies and configuration values."""

    name: str
    waits_for: tuple[str, ...]
    texts: tuple[str, ...]


class Deployment(NamedTuple):
    """Containers that are started together.

    Attributes:
        programs: All containers, including those unrelated to Kafka.
        incomplete_reason: Why there may be more containers than `files` describe.
        overlay: The override file, if its base is also audited separately.
    """

    platform: PlatformName
    files: tuple[str, ...]
    programs: Iterable[Program]
    incomplete_reason: Reason = NO_REASON
    overlay: str = ""


def clusters(
    deployment: Deployment, members: list[ContainerMember], notices: list[Notice]
) -> list[Cluster]:
    """Return the clusters that `members` form, with their related services."""
    members = _running(members, notices)
    names = NetworkNames(members)
    for member in members:
        names.add_links(member)
    groups = _without_unrelated_zookeepers(
        cluster_groups(members, names), members, deployment.programs, names, notices
    )
    if not groups:
        clients, reason = _auditable_clients(members, deployment.platform)
        if not clients:
            return []
        services = [related_services.read(client) for client in clients]
        return [client_only_cluster(services, deployment.platform, deployment.files, reason)]
    related = related_services.attach(groups, members, names)
    shared: set[str] = set()
    is_alone = len(groups) == 1 and deployment.platform in ("compose", "swarm")
    return [
        _cluster(deployment, group, related[index], names, shared, is_alone=is_alone)
        for index, group in enumerate(groups)
    ]


def _auditable_clients(
    members: list[ContainerMember], platform: PlatformName
) -> tuple[list[ContainerMember], Reason]:
    """Return the clients to audit in a deployment without servers, and why it has no nodes."""
    if any(_needs_audit_without_brokers(member, platform) for member in members):
        return members, NO_BROKERS_REASON
    host_clients = [member for member in members if _connects_to_docker_host(member)]
    if host_clients and platform == "compose":
        return host_clients, HOST_BROKER_REASON
    return [member for member in members if _is_exposed_console(member)], NO_BROKERS_REASON


def _needs_audit_without_brokers(client: ContainerMember, platform: PlatformName) -> bool:
    """Return whether a client may be unable to connect, wherever its brokers run."""
    for target in related_services.addresses(client):
        # In a pod, a loopback address may belong to another container.
        is_own_address = platform == "compose" or target.host in client.container.service_ports
        if is_loopback(target.host) and is_own_address:
            return True
    if any(client_settings(client.container)):
        return True
    return related_services.is_auditable_alone(related_services.read(client))


def _is_exposed_console(client: ContainerMember) -> bool:
    """Return whether the client is a UI or Connect worker that other hosts can reach."""
    ports = client.container.ports if client.described.role in _CONSOLES else ()
    return any(not is_loopback(port.host_ip.or_else("")) for port in ports)


def _connects_to_docker_host(client: ContainerMember) -> bool:
    return any(address.host in DOCKER_HOST for address in related_services.addresses(client))


def client_only_cluster(
    services: Sequence[RelatedService],
    platform: PlatformName,
    files: tuple[str, ...],
    reason: Reason = NO_BROKERS_REASON,
) -> Cluster:
    """Return a cluster without nodes for clients whose brokers are defined elsewhere."""
    names = ", ".join(service.name for service in services)
    anchor = services[0].anchor
    return Cluster(
        names,
        anchor,
        id=f"{anchor.path}#{names.replace(' ', '')}",
        platform=platform,
        related_services=tuple(services),
        gaps=Gaps(unknown_nodes_reason=reason),
        files=files,
    )


def _running(members: list[ContainerMember], notices: list[Notice]) -> list[ContainerMember]:
    """Drop members with zero replicas and add a notice for each dropped server.

    If no broker would remain, the cluster is only stopped, and keeps its servers.
    """
    brokers = list(filter(_may_be_broker, members))
    is_stopped = bool(brokers) and not any(map(_has_replicas, brokers))
    running = []
    for member in members:
        if _has_replicas(member):
            running.append(member)
        elif member.node is not None and is_stopped:
            replicas = unknown(SCALED_TO_ZERO, *member.container.replicas.origins)
            running.append(member._replace(node=replace(member.node, replicas=replicas)))
        elif member.node is not None:
            anchor = member.node.anchor
            message = phrase("input.no-replicas", name=member.name)
            notices.append(Notice("skipped", anchor.path, anchor.line, message))
    return running


def _has_replicas(member: ContainerMember) -> bool:
    return member.container.replicas.or_else(1) != 0


def _may_be_broker(member: ContainerMember) -> bool:
    node = member.node
    if node is None or node.software != "kafka":
        return False
    return node.settings.get("process.roles", absent()).or_else("") != "controller"


def _cluster(
    deployment: Deployment,
    group: Group,
    related: list[ContainerMember],
    network: NetworkNames,
    shared: set[str],
    *,
    is_alone: bool,
) -> Cluster:
    nodes = []
    for member in group.everyone:
        assert member.node is not None
        nodes.append(replace(member.node) if member.name in shared else member.node)
        shared.add(member.name)
    names = [node.name for node in nodes]
    commands = list(_commands(group, related, network))
    declared = [topic for member in group.members for topic in member.topics]
    declared += [command.topic for command in commands if command.topic]
    return Cluster(
        ", ".join(names),
        nodes[0].anchor,
        id=f"{_file(deployment, nodes[0])}#{','.join(names)}",
        is_alone=is_alone,
        platform=deployment.platform,
        nodes=tuple(nodes),
        declared_topics=topics.merged(declared),
        related_services=tuple(map(related_services.read, related)),
        gaps=Gaps(
            unknown_nodes_reason=deployment.incomplete_reason
            or unknown_nodes_reason(group, network),
            commands=tuple(command.effect for command in commands),
        ),
        files=deployment.files,
        metadata=_metadata(group),
    )


def _file(deployment: Deployment, node: Node) -> str:
    """Return the file part of a cluster's ID, including the name of any override file."""
    path = node.anchor.path
    if deployment.overlay in ("", path):
        return path
    return f"{path}+{posixpath.basename(deployment.overlay)}"


def _commands(
    group: Group, related: list[ContainerMember], network: NetworkNames
) -> Iterator[ContainerCommand]:
    """Yield the commands of the nodes and jobs, unless they are pointed to another group."""
    names = {member.name for member in group.everyone}
    for member in (*group.members, *related):
        for command in member.commands:
            target_names = {
                other.name
                for address in find_addresses(command.servers)
                for other in network.find(address, member)
            }
            if not target_names or target_names & names:
                runner = f"{member.described.anchor.path}#{member.name}"
                yield replace(command, effect=command.effect.run_by(runner))


def _metadata(group: Group) -> dict[str, Value[str]]:
    """Return metadata with the first value as "key" and each node's value as "key@node"."""
    metadata: dict[str, Value[str]] = {}
    for member in group.everyone:
        for key, value in member.metadata.items():
            metadata.setdefault(key, value)
            metadata[f"{key}@{member.name}"] = value
    return metadata


def _without_unrelated_zookeepers(
    groups: Sequence[Group],
    members: Sequence[ContainerMember],
    programs: Iterable[Program],
    names: NetworkNames,
    notices: list[Notice],
) -> list[Group]:
    """Drop ZooKeeper ensembles that are unrelated to Kafka and add a notice for each.

    An ensemble is unrelated if other programs use it and no broker here can need it. An unused
    ensemble is kept because its brokers may be defined elsewhere.
    """
    if not all(_is_kraft(member) for group in groups for member in group.members):
        return list(groups)
    if all(group.members for group in groups):
        return list(groups)
    programs = list(programs)
    kept = []
    obsolete_names = _obsolete_servers(groups, names)
    for group in groups:
        if group.members or _is_used_by_related_service(group, members, programs, names):
            kept.append(group)
        elif any(_ensemble_users(group, members, programs)):
            notices.append(_unrelated_notice(group, phrase("input.serves-other-programs")))
        elif any(server.name in obsolete_names for server in group.ensemble):
            notices.append(_unrelated_notice(group, phrase("input.unused-by-kafka-4")))
        else:
            kept.append(group)
    return kept


def _is_kraft(member: ContainerMember) -> bool:
    assert member.node is not None
    settings = member.node.settings
    if "zookeeper.connect" in settings:
        return ignores_zookeeper(member)
    return bool(text_of(member, "process.roles")) or any(key in settings for key in QUORUM_KEYS)


def _obsolete_servers(groups: Sequence[Group], names: NetworkNames) -> set[str]:
    """Return the servers in zookeeper.connect of nodes that ignore that setting."""
    return {
        server.name
        for group in groups
        for member in group.members
        if ignores_zookeeper(member)
        for address in servers(text_of(member, "zookeeper.connect"))[0]
        for server in names.find(address, member)
    }


def _is_used_by_related_service(
    group: Group,
    members: Sequence[ContainerMember],
    programs: Sequence[Program],
    names: NetworkNames,
) -> bool:
    ensemble = {member.name for member in group.ensemble}
    related = {
        member.name: member
        for member in members
        if member.node is None and member.described.role in _KAFKA_ROLES
    }
    if any(
        not ensemble.isdisjoint(container.waits_for)
        for container in programs
        if container.name in related
    ):
        return True
    return any(
        other.name in ensemble
        for member in related.values()
        for address in related_services.addresses(member)
        for other in names.find(address, member)
    )


def _ensemble_users(
    group: Group, members: Sequence[ContainerMember], programs: Sequence[Program]
) -> Iterator[bool]:
    """Yield whether each non-Kafka program depends on the ensemble or has its address."""
    kafka_names = {member.name for member in members if member.described.role != "client"}
    ensemble = {member.name for member in group.ensemble}
    address = _address_of(group.ensemble)
    for program in programs:
        if program.name not in kafka_names:
            yield not ensemble.isdisjoint(program.waits_for)
            yield any(map(address.search, program.texts))


def _address_of(ensemble: Sequence[ContainerMember]) -> re.Pattern[str]:
    """Compile a pattern that matches "host:port" for any server of the ensemble.

    A preceding hyphen is part of the host name, except in `${ZK:-zookeeper:2181}`. An image tag
    is not a port.
    """
    hosts = {
        name for container in ensemble for name in (container.name, *container.container.names)
    }
    alternatives = "|".join(map(re.escape, sorted(hosts)))
    return re.compile(rf"(?i)(?<![\w.])(?<![\w.]-)(?:{alternatives}):(?:\d{{2,5}}(?!\.?\w)|\$)")


def _unrelated_notice(group: Group, reason: Reason) -> Notice:
    first = group.ensemble[0].described
    names = ", ".join(member.name for member in group.ensemble)
    message = phrase("input.unrelated-zookeeper", names=names, reason=reason)
    return Notice("skipped", first.anchor.path, first.anchor.line, message)
