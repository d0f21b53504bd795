"""The names in a stored subject that depend on how files are grouped into clusters.

A node can be named after its file, and a cluster after a node: "listener A of k1/server.properties"
and "topic orders in kafka1". The same subjects in a lone cluster are "listener A of
server.properties" and "topic orders".
"""

from collections.abc import Collection, Iterable, Iterator, Sequence

from kafkalint.core import paths as local_paths
from kafkalint.engine.evaluation.subjects import local_name_of
from kafkalint.model import Cluster, Node

_IN = " in "


def cluster_name(cluster: Cluster) -> str:
    """Return the name with which the stored subjects of a cluster end, or ""."""
    return local_name_of(cluster).text


def stored_cluster_name(subject: str) -> str:
    """Return the name of the cluster with which a stored subject ends, or ""."""
    _, separator, name = subject.rpartition(_IN)
    return name if separator else ""


def is_subject_of(subject: str, cluster: Cluster) -> bool:
    """Return whether the names in a stored subject allow it to be a part of a cluster."""
    name = cluster_name(cluster)
    stored_name = stored_cluster_name(subject)
    if stored_name or not name:
        return stored_name == name
    return name in _node_names([cluster]) and _mentions(subject, cluster)


class Spellings:
    """The subjects of a cluster as a baseline may list them under another grouping.

    Args:
        cluster: The cluster of a finding.
        neighbours: The other clusters whose findings can be in the same file.
        stored: The subjects of all entries in that file.
    """

    def __init__(
        self, cluster: Cluster, neighbours: Sequence[Cluster], stored: Collection[str]
    ) -> None:
        self._cluster = cluster
        self._neighbours = neighbours
        self._stored = stored
        self._taken_names = _node_names(neighbours) | set(map(cluster_name, neighbours))
        self._name = cluster_name(cluster)
        self._former_names = self._former_cluster_names()

    def of(self, subject: str) -> Iterator[str]:
        """Yield the texts that differ from a subject at most in derived names."""
        bare = subject.removesuffix(f"{_IN}{self._name}") if self._name else subject
        for text in (bare, *self._with_former_node_names(bare)):
            yield text + subject.removeprefix(bare)
            if bare != subject and self._may_have_been_alone():
                yield text
            for name in self._former_names:
                yield f"{text}{_IN}{name}"

    def _has_derived_name(self) -> bool:
        return not self._name or self._name in _node_names([self._cluster])

    def _former_cluster_names(self) -> list[str]:
        if not self._has_derived_name():
            return []
        stored_names = set(map(stored_cluster_name, self._stored)) - {""}
        own_names = _node_names([self._cluster])
        # If it is listed under one of its nodes, the other names are those of other clusters.
        return sorted(stored_names & own_names or stored_names - self._taken_names)

    def _may_have_been_alone(self) -> bool:
        """Return whether the subjects without a cluster's name can be its own."""
        if not self._has_derived_name():
            return False
        return self._is_listed(self._cluster) or not any(map(self._is_listed, self._neighbours))

    def _is_listed(self, cluster: Cluster) -> bool:
        return any(_mentions(subject, cluster) for subject in self._stored)

    def _with_former_node_names(self, subject: str) -> Iterator[str]:
        for node in self._cluster.nodes:
            if not subject.endswith(f" {node.name}"):
                continue
            for name in _names_from_file(node):
                if name not in self._taken_names:
                    yield subject.removesuffix(node.name) + name


def _names_from_file(node: Node) -> list[str]:
    """Return the names that the path of its file can give a node, from any working directory."""
    parts = local_paths.absolute(node.anchor.path).split("/")
    ends = ["/".join(parts[start:]) for start in range(1, len(parts))]
    # Nodes of the same name are distinguished by their paths: "kafka (m1/compose.yml)".
    name = node.name.removesuffix(f" ({node.anchor.path})")
    qualified = [f"{name} ({end})" for end in ends]
    return [*ends, *qualified] if name in ends else qualified


def _node_names(clusters: Iterable[Cluster]) -> set[str]:
    return {node.name for cluster in clusters for node in cluster.nodes}


def _mentions(subject: str, cluster: Cluster) -> bool:
    return any(subject.endswith(f" {node.name}") for node in cluster.nodes)
