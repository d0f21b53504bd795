"""Exclude ZooKeeper servers that serve other programs, such as Pinot or HBase."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from kafkalint.core.notices import Notice
from kafkalint.model.addresses import QUORUM_KEYS, servers
from kafkalint.readers.containers import related_services
from kafkalint.readers.containers.cluster_membership import Group, ignores_zookeeper
from kafkalint.readers.containers.members import ContainerMember
from kafkalint.readers.containers.network_names import NetworkNames, text_of

_KAFKA_ROLES = frozenset(
    ("connect", "schema-registry", "ksqldb", "rest-proxy", "cruise-control", "init")
)


class Program(NamedTuple):
    """Any container of a deployment, with its dependencies and configuration values."""

    name: str
    waits_for: tuple[str, ...]
    texts: tuple[str, ...]


def without_unrelated(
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
    left = _obsolete_servers(groups, names)
    for group in groups:
        if group.members or _is_used_by_related_service(group, members, programs, names):
            kept.append(group)
        elif any(_users(group, members, programs)):
            notices.append(_notice(group, "serves programs other than Kafka"))
        elif any(server.name in left for server in group.ensemble):
            notices.append(_notice(group, "is not used, because Kafka 4 cannot connect to it"))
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
    related = {m.name: m for m in members if m.node is None and m.described.role in _KAFKA_ROLES}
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


def _users(
    group: Group, members: Sequence[ContainerMember], programs: Sequence[Program]
) -> Iterator[bool]:
    """Yield whether each non-Kafka program depends on the ensemble or has its address."""
    known = {member.name for member in members if member.described.role != "client"}
    ensemble = {member.name for member in group.ensemble}
    address = _address_of(group.ensemble)
    for program in programs:
        if program.name not in known:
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
    anyone = "|".join(map(re.escape, sorted(hosts)))
    return re.compile(rf"(?i)(?<![\w.])(?<![\w.]-)(?:{anyone}):(?:\d{{2,5}}(?!\.?\w)|\$)")


def _notice(group: Group, reason: str) -> Notice:
    first = group.ensemble[0].described
    names = ", ".join(member.name for member in group.ensemble)
    message = f"ZooKeeper in {names} {reason}: not checked"
    return Notice("skipped", first.anchor.path, first.anchor.line, message)
