"""The clusters as which an earlier audit may have seen the files of one cluster.

A later release or a further file can show that several clusters are one. A baseline still lists
their findings under the units and names that they had on their own.
"""

from collections.abc import Iterator, Mapping
from posixpath import basename
from typing import NamedTuple

from kafkalint.engine.baseline.entries import Owner, as_place, owner_of
from kafkalint.engine.evaluation.subjects import LocalName, local_name_of, stable_id
from kafkalint.model import Cluster, Directory, Entity, Node
from kafkalint.model.facts import once

_NO_NAME = LocalName("", is_node_name=False)

_PROBLEMS_OF_WHOLES = {("zk-connect-incomplete", "single-address"): "single-server"}
"""By rule and problem code: the code that the same line gets once the other parts are known."""


class FormerCluster(NamedTuple):
    """A part of a cluster, with the names that it has on its own.

    Attributes:
        places: Its files, as the baseline stores them.
        node_names: Its name for each node of the whole cluster, by the node's present name; "" for
            the nodes of other parts.
        is_lone_file: Whether it only stands for a property file that was read without the others.
    """

    owner: Owner
    name: LocalName
    places: frozenset[str]
    node_names: Mapping[str, str]
    is_lone_file: bool = False

    @property
    def has_nodes(self) -> bool:
        """Whether it defines a node of the whole cluster."""
        return any(self.node_names.values())

    def may_have_entries_at(self, place: str) -> bool:
        """Return whether a file can hold its findings. Linking adds some, such as alert rules."""
        return not self.is_lone_file or place in self.places

    def subjects_for(self, kind: str, entity: Entity) -> Iterator[str]:
        """Yield the stored subjects that it has for an entity of the whole cluster."""
        identity = entity.identity
        if identity.owner in self.node_names:
            identity = identity._replace(owner=self.node_names[identity.owner])
            if not identity.owner:
                return
        yield stable_id(kind, entity, identity, self.name)
        if isinstance(entity, Directory):
            # The path of a container's directory may be in the file of another part.
            yield stable_id(kind, entity, identity._replace(name=""), self.name)


def former_clusters(cluster: Cluster, directory: str) -> list[FormerCluster]:
    """Return the parts that were merged into a cluster, and each of its property files alone.

    Args:
        cluster: An audited cluster.
        directory: The directory of the baseline.
    """
    joined = [_joined_part(part, cluster, directory) for part in cluster.joined_from]
    return [*joined, *_lone_files(cluster, directory)]


def matched_problem(rule: str, problem: str) -> str:
    """Return the `Finding.problem_key` that a problem has however its files are grouped."""
    return _PROBLEMS_OF_WHOLES.get((rule, problem), problem)


def other_places_of_node(cluster: Cluster, place: str, directory: str) -> list[str]:
    """Return the file that a container at `place` mounts, or the container that mounts it.

    A finding moves between the two when they become one node.
    """
    for container, mounted in _containers_with_files(cluster):
        places = [as_place(directory, container), as_place(directory, mounted)]
        if place in places:
            return [other for other in places if other != place]
    return []


@once
def _containers_with_files(cluster: Cluster) -> list[tuple[str, str]]:
    if not cluster.joined_from or cluster.platform != "vm":
        return []
    pairs = (
        (node.anchor.path, node.settings_anchor.path)
        for node in cluster.nodes
        if node.container and node.settings_anchor
    )
    return list(dict.fromkeys(pairs))


def _joined_part(part: Cluster, cluster: Cluster, directory: str) -> FormerCluster:
    places = frozenset(as_place(directory, path) for path in part.used_files if path)
    node_names = {node.name: _name_in(part, node) for node in cluster.nodes}
    return FormerCluster(owner_of(part, directory), local_name_of(part), places, node_names)


def _name_in(part: Cluster, node: Node) -> str:
    """Return the name of the node that a part defines at the same line, or ""."""
    line = (node.anchor.path, node.anchor.line)
    names = [own.name for own in part.nodes if (own.anchor.path, own.anchor.line) == line]
    if len(names) == 1:
        return names[0]
    return node.name if node.name in names else ""


def _lone_files(cluster: Cluster, directory: str) -> Iterator[FormerCluster]:
    if cluster.platform != "vm":
        return
    paths = {node.name: (node.settings_anchor or node.anchor).path for node in cluster.nodes}
    for path in filter(None, dict.fromkeys(paths.values())):
        node_names = {name: basename(own) if own == path else "" for name, own in paths.items()}
        places = frozenset({as_place(directory, path)})
        yield FormerCluster(Owner("", ""), _NO_NAME, places, node_names, is_lone_file=True)
