"""Which cluster a name describes, by the objects around it and the other owners beside it.

A name describes the one cluster of the nearest object around it that has any. Among several
clusters it describes none, unless its object has the `cluster_name` of one.

A name is Kafka's if it or an enclosing object starts with `kafka` or `msk`, or if no other product
has such a name. Any other is ignored if a name or an ARN beside or above it shows another owner
that may have it. `owners` in `cloud/output-names.json` lists the words and names of each owner.
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import cache

from kafkalint.core.phrases import Reason, phrase
from kafkalint.core.values import Value
from kafkalint.readers.cloud.outputs import vocabulary
from kafkalint.readers.cloud.outputs.collections import member_name
from kafkalint.readers.cloud.outputs.document import Document, KeyPath, member_text
from kafkalint.readers.cloud.outputs.identification import (
    Identified,
    clusters_in,
    may_have_key,
    may_have_name,
)
from kafkalint.readers.cloud.outputs.names import Name
from kafkalint.readers.cloud.outputs.vocabulary import OwnerKind


@dataclass(frozen=True)
class SelfManaged:
    """A cluster that no value identifies. `name` is its `cluster_name`, or "" without one."""

    name: str = ""


type Subject = Identified | SelfManaged


class Subjects:
    """Assigns the values of one document to its clusters."""

    def __init__(self, document: Document, clusters: Sequence[Identified]) -> None:
        self._document = document
        self._clusters = clusters
        self._other_platforms = _other_platforms(document)
        self._self_managed = _self_managed_clusters(document)
        self._owners = cache(self._find_owners)

    def of_name(self, name: Name) -> Subject | Reason:
        """Return the cluster that a name describes, or the reason why it describes none."""
        parent = name.path[:-1]
        if not self._describes_cluster(parent):
            label = self._document[parent].origins[0].logical
            return phrase("outputs.other-object", name=label)
        subject = self.of_value(name.path)
        if isinstance(subject, Reason):
            return subject
        if owner := self._other_owner(name):
            renamed = vocabulary.with_kafka_prefix(name.key)
            return phrase("outputs.other-owner", owner=owner, name=renamed)
        return subject

    def of_value(self, path: KeyPath) -> Subject | Reason:
        """Return the cluster of the nearest object around a value that has any."""
        cluster_name = ""
        for parent in _parents(path):
            inside = clusters_in(parent, self._clusters)
            if not inside and parent:
                cluster_name = cluster_name or _cluster_name(self._document, parent)
            if platform := self._other_platforms.get(parent):
                if inside:
                    return phrase("outputs.several-clusters")
                return phrase("outputs.other-platform", platform=platform)
            if inside and _has_only_key_as_name(self._document, path, parent):
                return self._choose_by_key(inside, cluster_name)
            if inside:
                return _choose(inside, cluster_name)
        if cluster_name:
            return SelfManaged(cluster_name)
        if len(self._self_managed) > 1:
            return phrase("outputs.several-clusters")
        return next(iter(self._self_managed), SelfManaged())

    def may_apply(self, name: Name) -> bool:
        """Return whether a name without a cluster is Kafka's, or may be that of its topic."""
        is_of_topic = "topics" in name.path and not self._other_owner(name)
        return name.belongs_to_kafka or is_of_topic

    def _choose_by_key(self, clusters: Sequence[Identified], key: str) -> Subject | Reason:
        """Return the managed cluster for a key, which need not be its name."""
        matching = [cluster for cluster in clusters if may_have_key(cluster, key)]
        if not matching and len(self._self_managed) > 1:
            return phrase("outputs.several-clusters")
        return _choose(matching or clusters, "")

    def _describes_cluster(self, path: KeyPath) -> bool:
        if not path or vocabulary.is_cluster_object(path[-1]):
            return True
        return vocabulary.is_cluster_member(path) or bool(clusters_in(path, self._clusters))

    def _other_owner(self, name: Name) -> str:
        """Return the output beside or above a name that shows another possible owner, or ""."""
        if name.belongs_to_kafka:
            return ""
        for parent in _parents(name.path):
            for kind, output in self._owners(parent).items():
                if vocabulary.may_own(kind, name.key, name.meaning):
                    return output
        return ""

    def _find_owners(self, path: KeyPath) -> dict[OwnerKind, str]:
        """Return the first member of an object that shows each kind of owner."""
        members = self._document[path].data
        if not isinstance(members, dict):
            return {}
        owners: dict[OwnerKind, str] = {}
        for key, member in members.items():
            kinds = list(vocabulary.owners_in_key(key))
            for text in _texts(member):
                kinds += vocabulary.owners_in_text(text)
            for kind in kinds:
                owners.setdefault(kind, member.origins[0].logical)
        return owners


def names_another_cluster(document: Document, path: KeyPath, cluster: Identified) -> bool:
    """Return whether an object beside a cluster has a `cluster_name` that is not this one's."""
    if path in cluster.enclosing:
        return False
    name = _cluster_name(document, path)
    return bool(name) and not may_have_name(cluster, name)


def _has_only_key_as_name(document: Document, path: KeyPath, outer: KeyPath) -> bool:
    """Return whether a collection below `outer` names the cluster of a value only by a key."""
    for member in filter(vocabulary.is_cluster_member, _parents(path)):
        if len(member[:-1]) > len(outer):
            return not member_text(document[member], "cluster_name")
    return False


def _choose(clusters: Sequence[Identified], cluster_name: str) -> Subject | Reason:
    if cluster_name:
        clusters = [cluster for cluster in clusters if may_have_name(cluster, cluster_name)]
    if not clusters:
        return SelfManaged(cluster_name)
    if len(clusters) > 1:
        return phrase("outputs.several-clusters")
    return clusters[0]


def _parents(path: KeyPath) -> Iterator[KeyPath]:
    """Yield the paths of the objects and lists around a value, the innermost first."""
    for depth in reversed(range(len(path))):
        yield path[:depth]


def _cluster_name(document: Document, path: KeyPath) -> str:
    """Return the name of the cluster that an object describes, or ""."""
    if vocabulary.is_cluster_member(path) and isinstance(document[path].data, dict):
        return member_name(document, path)
    if not vocabulary.is_cluster_object(path[-1]):
        return ""
    return member_text(document[path], "cluster_name")


def _self_managed_clusters(document: Document) -> set[SelfManaged]:
    names = {_cluster_name(document, path) for path in document if path}
    return {SelfManaged(name) for name in names if name}


def _other_platforms(document: Document) -> dict[KeyPath, str]:
    """Return the unsupported Kafka service that each object mentions at any depth."""
    platforms: dict[KeyPath, str] = {}
    for path, value in document.items():
        if not path:
            continue
        text = value.data if isinstance(value.data, str) else ""
        if title := vocabulary.other_platform(str(path[-1]), text):
            for enclosing in (path, *_parents(path)):
                platforms.setdefault(enclosing, title)
    return platforms


def _texts(value: Value[object]) -> list[str]:
    """Return a string, or the strings in a list."""
    items = value.data if isinstance(value.data, tuple) else (value,)
    return [item.data for item in items if isinstance(item.data, str)]
