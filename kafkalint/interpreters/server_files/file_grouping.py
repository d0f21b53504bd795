"""Grouping of property files into clusters.

Files with the same quorum, ensemble or cluster ID belong together. Two files for the same
node are alternatives, such as test and production, and are separated by path. In a numbered
series with one quorum (`broker1/`, `broker2/`), a repeated ID is instead an error to report, if
the hosts, the addresses or the number of files show that they are different nodes.
"""

import math
from collections import Counter
from collections.abc import Callable, Collection, Hashable, Iterable, Sequence
from typing import NamedTuple

from kafkalint.core.graphs import connected_components
from kafkalint.core.prefixes import common_prefix
from kafkalint.core.regex import regex
from kafkalint.interpreters.property_files.file import PropertyFile

_NUMBER = regex(r"\d+")
# Nodes are conventionally configured in numbered copies: server-1.properties, node2/.
_SUFFIX = regex(r"[-_.]?\d+")
# Our limit on the search for a split, which branches three ways at each level.
_DOTTED_VERSION = regex(r"(?<![\d.])\d++\.\d++(?:\.\d++)?(?!\.\d)")
_MAX_DEPTH = 5


class Footprint(NamedTuple):
    """The settings in which the nodes of a cluster differ; "" if they are not set."""

    address: str
    data_directory: str
    host: str = ""


class Member:
    """A node's property file before it is assigned to a cluster."""

    def __init__(self, file: PropertyFile) -> None:
        self.file = file
        self.path = file.path
        self.directory, _, self.name = file.path.rpartition("/")

    @property
    def id(self) -> str:
        """The node ID, or "" if it is unknown."""
        raise NotImplementedError

    @property
    def kind(self) -> Hashable:
        """A key that separates alternative versions of a cluster."""
        raise NotImplementedError

    @property
    def peers(self) -> Collection[str]:
        """The quorum members that the file lists, including this node."""
        raise NotImplementedError

    @property
    def quorum(self) -> tuple[str, ...]:
        """An entry for each voter of the quorum that it uses; empty if they identify none."""
        return tuple(self.peers)

    @property
    def footprint(self) -> Footprint:
        """The listen address, data directory and host, which distinguish nodes."""
        raise NotImplementedError

    def links(self) -> Iterable[Hashable]:
        """Return keys that files of the same cluster share."""
        raise NotImplementedError


def grouped[M: Member](members: Sequence[M]) -> list[list[M]]:
    """Group files by cluster, and sort each group by node ID."""
    return [
        sorted(part, key=_node_order)
        for group in connected_components(members, lambda member: member.links())
        for part in _without_alternatives(group)
    ]


def duplicate_ids(members: Iterable[Member]) -> set[str]:
    """Return the IDs that several of the files have."""
    counts = Counter(member.id for member in members if member.id)
    return {node_id for node_id, count in counts.items() if count > 1}


def _node_order(member: Member) -> tuple[float, str]:
    return (int(member.id) if member.id else math.inf), member.path


def names(members: Sequence[Member]) -> tuple[str, list[str]]:
    """Return the cluster name ("directory#a,b") and node names derived from the paths."""
    paths = sorted(member.path for member in members)
    directory = "/".join(common_prefix([path.split("/")[:-1] for path in paths]))
    start = len(f"{directory}/") if directory else 0
    node_names = [member.path[start:] for member in members]
    if len(paths) == 1:
        return paths[0], node_names
    return f"{directory}#{','.join(sorted(node_names))}", node_names


def _without_alternatives[M: Member](members: list[M], depth: int = 0) -> list[list[M]]:
    """Split a group into the fewest parts in which no node appears twice.

    Split by file name without numbers (`server-1.properties`, `server-1.tls.properties`), by
    directory or by `kind`. Files that cannot be separated this way each form a part.
    """
    ids = [member.id for member in members if member.id]
    if len({*ids}) == len(ids) or _are_numbered_nodes(members) or _are_copies(members):
        return [members]
    best = [[member] for member in members]
    if depth >= _MAX_DEPTH:
        return best

    common_depth = len(common_prefix([member.path.split("/")[:-1] for member in members]))
    partitions = (
        _group_by(members, lambda member: _SUFFIX.sub("", member.path)),
        _group_by(members, lambda member: tuple(member.path.split("/")[common_depth:-1][:1])),
        _group_by(members, lambda member: member.kind),
    )
    for parts in partitions:
        if len(parts) > 1:
            groups = [group for part in parts for group in _without_alternatives(part, depth + 1)]
            best = min(best, groups, key=len)
    return best if _repeat_an_id(best) else [members]


def _repeat_an_id(groups: Iterable[Sequence[Member]]) -> bool:
    """Return whether an ID occurs in several groups, which makes them alternatives."""
    counts: Counter[str] = Counter()
    for group in groups:
        counts.update({member.id for member in group if member.id})
    return any(count > 1 for count in counts.values())


def _are_numbered_nodes(members: Sequence[Member]) -> bool:
    """Return whether files with duplicate IDs are distinct nodes of a numbered series.

    A series may also have a file for each site, or for each release of one node. Sites name
    different quorums or a local one, and releases keep the node's ID and host.
    """
    if not _is_numbered_series(members):
        return False
    footprints = [member.footprint for member in members]
    if len(members[0].peers) > 1 and len(set(footprints)) == len(members):
        return True

    quorum = members[0].quorum
    if len(quorum) < 2 or any(member.quorum != quorum for member in members):
        return False
    return _are_nodes_of_one_quorum(members, voters=len(quorum))


def _are_nodes_of_one_quorum(members: Sequence[Member], voters: int) -> bool:
    """Return whether numbered files with one quorum are for different nodes."""
    ids = {member.id for member in members if member.id}
    hosts = [member.footprint.host for member in members]
    if len(ids) < 2:
        return _are_distinct(hosts) and not _may_be_sites_or_releases(members, hosts)
    if _are_distinct([member.footprint.address for member in members]):
        return True
    has_one_copy = len(ids) == len(members) - 1
    return has_one_copy or len(members) == voters


def _may_be_sites_or_releases(members: Sequence[Member], hosts: Sequence[str]) -> bool:
    """Return whether the paths differ in a version, or the hosts in their domain.

    The same short name of a ZooKeeper server means another machine in each domain.
    """
    versions = {tuple(_DOTTED_VERSION.findall(member.path)) for member in members}
    names = (host for host in hosts if not host.replace(".", "").isdecimal())
    domains = {name.partition(".")[2] for name in names}
    has_short_names = any("." not in server for server in members[0].quorum)
    return len(versions) > 1 or (len(domains) > 1 and has_short_names)


def _is_numbered_series(members: Sequence[Member]) -> bool:
    """Return whether the paths differ in exactly one number."""
    shapes = {mask_numbers(member.path) for member in members}
    numbers = {tuple(_NUMBER.findall(member.path)) for member in members}
    if len(shapes) > 1 or len(numbers) < len(members):
        return False
    return sum(len(set(column)) > 1 for column in zip(*numbers, strict=True)) == 1


def _are_distinct(values: Sequence[str]) -> bool:
    """Return whether all values are set, and no two are equal."""
    return all(values) and len(set(values)) == len(values)


def _are_copies(members: Sequence[Member]) -> bool:
    """Return whether files with duplicate IDs are adjacent copies for distinct nodes.

    Each has its own address and data directory, like server.properties and
    server-1.properties.
    """
    stems = {_SUFFIX.sub("", member.path) for member in members}
    footprints = [member.footprint for member in members]
    addresses = [footprint.address for footprint in footprints]
    directories = [footprint.data_directory for footprint in footprints]
    return len(stems) == 1 and _are_distinct(addresses) and _are_distinct(directories)


def mask_numbers(path: str) -> str:
    """Replace every number in `path` with 0, so that node1 matches node2."""
    return _NUMBER.sub("0", path)


def mask_node_id(path: str, number: str) -> str:
    """Return `path` with its last number masked if that is `number`, or else an empty string."""
    before, separator, after = path.rpartition(number)
    return f"{before}#{after}" if separator and not _NUMBER.search(before[-1:] + after) else ""


def _group_by[M: Member](members: Sequence[M], key: Callable[[M], Hashable]) -> list[list[M]]:
    parts: dict[Hashable, list[M]] = {}
    for member in members:
        parts.setdefault(key(member), []).append(member)
    return list(parts.values())
