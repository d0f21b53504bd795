"""The clusters of which an audit has read only some files, as an editor's does.

A baseline lists the findings of the whole cluster, and does not say which files form it. So the
listed files that may be its other parts are audited too, and only if an answer depends on them.
"""

from collections import Counter, defaultdict
from collections.abc import Callable, Iterable
from functools import cached_property
from posixpath import basename, splitext
from typing import NamedTuple

from kafkalint.core import paths as local_paths
from kafkalint.core.values import all_origins
from kafkalint.engine.baseline.entries import Content, as_place, owner_of
from kafkalint.engine.baseline.former_clusters import matched_problem
from kafkalint.engine.baseline.scope import Scope
from kafkalint.engine.findings import Finding
from kafkalint.engine.report import Report
from kafkalint.interpreters.server_files.file_grouping import mask_numbers
from kafkalint.model import Cluster, Entity, Node
from kafkalint.workspace import disk

_SERVER_SUFFIXES = (".properties", ".cfg")

type _Line = tuple[str, int]


class Mark(NamedTuple):
    """A subject's problem, without the names that depend on the other files of its cluster.

    Attributes:
        owner: The line that defines its node, or else the `EntityIdentity.owner`.
    """

    rule: str
    problem: str
    name: str
    owner: _Line | str


def marks_of(finding: Finding) -> set[Mark]:
    """Return the marks of the subjects of a finding."""
    return _marks(finding, lambda node: {_definition(node)})


def marks_in_parts(finding: Finding) -> set[Mark]:
    """Return the marks that the subjects of a finding can have in any part of its cluster."""
    return _marks(finding, _definitions)


def _marks(finding: Finding, lines_of: Callable[[Node], set[_Line]]) -> set[Mark]:
    nodes = {node.name: node for node in finding.source_cluster.nodes}
    rule = finding.rule.id
    problem = matched_problem(rule, finding.problem_key)
    marks: set[Mark] = set()
    for entity in finding.entities(finding.rule.kind):
        name, owner = entity.identity
        if owner in nodes:
            marks.update(Mark(rule, problem, name, line) for line in lines_of(nodes[owner]))
        else:
            marks.add(Mark(rule, problem, name, owner))
    return marks


class Fragments:
    """Finds the whole clusters of which those of a report are parts."""

    def __init__(self, baseline: Content, report: Report, scope: Scope) -> None:
        self._baseline = baseline
        self._report = report
        self._scope = scope
        self._peers: dict[Cluster, list[str]] = {}

    def may_be_partial(self, cluster: Cluster) -> bool:
        """Return whether a cluster lacks some of its files, or may do so for all that is known."""
        if not self._peers_of(cluster):
            return False
        if not all(map(self._is_readable, self._peers_of(cluster))):
            return True
        return self.wider is None or self.wider.incomplete or bool(self.wholes_of(cluster))

    def wholes_of(self, cluster: Cluster) -> list[Cluster]:
        """Return the clusters of `wider` that contain a cluster, unless it also exists alone."""
        lines = _member_lines(cluster)
        if not lines or not self._peers_of(cluster):
            return []
        candidates = self._wider_clusters.get(min(lines), ())
        wholes = [other for other in candidates if lines <= _all_lines(other)]
        exists_alone = any(_node_sources(other) == _node_sources(cluster) for other in wholes)
        return [] if exists_alone else wholes

    @cached_property
    def wider(self) -> Report | None:
        """The audit of the possible fragments together with their peers; None if there are none."""
        paths: set[str] = set()
        for cluster in self._report.clusters:
            if peers := list(filter(self._is_readable, self._peers_of(cluster))):
                paths.update(peers, filter(disk.exists, cluster.files))
        if not paths or self._scope.other_audits is None:
            return None
        directories = tuple(sorted(set(map(local_paths.directory_of, paths))))
        return self._scope.other_audits.of_directories(directories)

    @cached_property
    def _wider_clusters(self) -> dict[_Line, list[Cluster]]:
        clusters = defaultdict(list)
        for cluster in self.wider.clusters if self.wider else ():
            for line in _all_lines(cluster):
                clusters[line].append(cluster)
        return clusters

    def _is_readable(self, path: str) -> bool:
        return disk.exists(path) and not self._scope.excludes(path)

    def _peers_of(self, cluster: Cluster) -> list[str]:
        if cluster not in self._peers:
            self._peers[cluster] = self._find_peers(cluster)
        return self._peers[cluster]

    def _find_peers(self, cluster: Cluster) -> list[str]:
        """Return the listed files that the audit has not read, and that may complete a cluster."""
        directory = self._baseline.directory
        is_listed = as_place(directory, cluster.anchor.path) in self._units_by_place
        if not is_listed or cluster.configured.declaration or cluster.running is not None:
            return []
        unit = owner_of(cluster, directory).unit
        is_listed_unit = unit in self._baseline.units
        if cluster.platform in ("compose", "swarm"):
            # Of the projects that form a cluster, only the first is a listed unit.
            others = self._unread if is_listed_unit else self._unread_with_units
            return [path for path in others if _is_similar(path, cluster.anchor.path)]
        if unit:
            # A stack of topics that is no listed unit was a part of a cluster in other files.
            return [] if is_listed_unit or cluster.nodes else self._unread_with_units
        return self._peers_of_loose_files(cluster) if cluster.platform == "vm" else []

    def _peers_of_loose_files(self, cluster: Cluster) -> list[str]:
        if any(node.container for node in cluster.nodes):
            return self._unread_with_units  # Ansible's containers can mount the file of a role.
        suffixes = {*_SERVER_SUFFIXES, *(splitext(path)[1] for path in cluster.files)}
        peers = [path for path in self._unread if splitext(path)[1] in suffixes]
        # A project may mount the file, and its entries then have that unit.
        place = as_place(self._baseline.directory, cluster.anchor.path)
        return peers + self._left_out(self._units_by_place[place] & self._baseline.files)

    @cached_property
    def _units_by_place(self) -> dict[str, set[str]]:
        """For each listed file, the units of its entries."""
        units: dict[str, set[str]] = {place: set() for place in self._baseline.files}
        for entry in self._baseline.findings:
            units.setdefault(entry.place, set()).add(entry.unit)
        return units

    @cached_property
    def _unread(self) -> list[str]:
        """The listed files that only this audit leaves out, except those that are units."""
        return self._left_out(self._baseline.files - self._baseline.units)

    @cached_property
    def _unread_with_units(self) -> list[str]:
        return self._left_out(self._baseline.files)

    def _left_out(self, places: Iterable[str]) -> list[str]:
        read = {path for cluster in self._report.clusters for path in cluster.files}
        paths = []
        for place in sorted(places):
            path = self._baseline.path_of(place)
            if path in read or self._scope.is_never_checked(path):
                continue
            is_outside = disk.exists(path) and not self._scope.includes(path)
            if is_outside or self._baseline.is_omitted(place):
                paths.append(path)
        return paths


def _is_similar(path: str, other: str) -> bool:
    """Return whether two files may be those of two hosts: by their names or their directories."""
    if mask_numbers(basename(path)) == mask_numbers(basename(other)):
        return True
    is_beside = local_paths.parents(path)[1:2] == local_paths.parents(other)[1:2]
    return is_beside and splitext(path)[1] == splitext(other)[1]


def _line(entity: Entity) -> _Line:
    return entity.anchor.path, entity.anchor.line


def _node_sources(cluster: Cluster) -> Counter[tuple[_Line, str]]:
    """Count the nodes of a cluster by the line that defines them and the file of their settings."""
    return Counter(
        (_line(node), (node.settings_anchor or node.anchor).path) for node in cluster.nodes
    )


def _definition(node: Node) -> _Line:
    """Return the line of a container, or line 0 of a node's own file."""
    return _line(node) if node.container else (node.anchor.path, 0)


def _definitions(node: Node) -> set[_Line]:
    """Return the definition of a node, and those of its files if they are read without it."""
    origins = all_origins(node.settings.values())
    return {_definition(node), *((origin.path, 0) for origin in origins)}


def _member_lines(cluster: Cluster) -> set[_Line]:
    return set(map(_definition, cluster.nodes)) or _all_lines(cluster)


def _all_lines(cluster: Cluster) -> set[_Line]:
    lines = set(map(_line, (*cluster.declared_topics, *cluster.acls)))
    return lines.union(*map(_definitions, cluster.nodes))
