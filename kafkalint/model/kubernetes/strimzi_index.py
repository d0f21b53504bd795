"""Which resources belong to which `Kafka`: by label, namespace and, between copies, by place."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from itertools import takewhile

from kafkalint.readers.kubernetes.objects import KubernetesObject
from kafkalint.syntax.placeholders import placeholder

GROUP = "kafka.strimzi.io"
CLUSTER_LABEL = "strimzi.io/cluster"
BOOTSTRAP = "-kafka-bootstrap"
CLOSE = 2
"""How far a folder is from the one above or below it."""
_POOL = "KafkaNodePool"
_LABELLED = (_POOL, "KafkaTopic", "KafkaUser")


class Resources:
    """The resources of Strimzi's own kinds in all files, in order.

    `labelled` are the files to whose resources Kustomize adds labels.
    """

    def __init__(self, objects: Sequence[KubernetesObject], labelled: set[str]) -> None:
        self.labelled = labelled
        self._by_kind: dict[str, list[KubernetesObject]] = {}
        for each in objects:
            self._by_kind.setdefault(each.kind, []).append(each)
        self.clusters = [each for each in self.of_kind("Kafka") if _is_complete(each)]
        """Every complete `Kafka`; one without listeners is a patch of another."""
        self.cluster_names = {each.name for each in self.of_kind("Kafka")}
        self._owners = {
            id(each): _owners(each, self.clusters) for each in objects if each.kind in _LABELLED
        }
        self._closest: dict[tuple[int, str], KubernetesObject | None] = {}

    def of_kind(self, *kinds: str) -> Iterator[KubernetesObject]:
        return (each for kind in kinds for each in self._by_kind.get(kind, ()))

    def members(self, kafka: KubernetesObject, kind: str) -> list[KubernetesObject]:
        """The resources of a kind that name `kafka` by their label.

        Where several `Kafka` have its name (an environment each, or alternatives), a resource
        belongs to the closest one; node pools may be shared by several that are equally close.
        Of resources with one name the closest to `kafka` counts, and the last of a file.
        """
        closest: dict[str, KubernetesObject] = {}
        for each in self.of_kind(kind):
            owners = self._owners[id(each)]
            if not any(owner is kafka for owner in owners[: None if kind == _POOL else 1]):
                continue
            known = closest.get(each.name)
            is_later = known is not None and known.root.path == each.root.path
            if known is None or is_later or distance(each, kafka) < distance(known, kafka):
                closest[each.name] = each
        return list(closest.values())

    def unowned(self) -> Iterator[KubernetesObject]:
        """Yield the node pools, topics and users that no `Kafka` in these files selects."""
        return (member for member in self.of_kind(*_LABELLED) if not self._owners[id(member)])

    def of_clusters_elsewhere(self) -> dict[str, list[KubernetesObject]]:
        """Topics and users whose label names a cluster that no file describes, by that name."""
        result: dict[str, list[KubernetesObject]] = {}
        for each in self.of_kind("KafkaTopic", "KafkaUser"):
            label = each.labels.get(CLUSTER_LABEL, "")
            kafka = self.closest(each)
            is_stray = kafka is not None and distance(each, kafka) <= 1
            if label and label not in self.cluster_names and not is_stray:
                result.setdefault(label, []).append(each)
        return result

    def closest(self, resource: KubernetesObject, name: str = "") -> KubernetesObject | None:
        """The nearest `Kafka` that shares a namespace with a resource, of those called `name`."""
        key = id(resource), name
        if key not in self._closest:
            possible = [
                each
                for each in self.clusters
                if share_namespace(each, resource) and name in ("", each.name)
            ]
            nearest = min(possible, key=lambda each: distance(each, resource), default=None)
            self._closest[key] = nearest
        return self._closest[key]

    def addressed(self, resource: KubernetesObject, host: str) -> KubernetesObject | None:
        """The `Kafka` whose Service, called *-kafka-bootstrap, is the host that `resource` names.

        A nearby one in another namespace is meant as well if no other is.
        """
        name, _, domain = host.partition(BOOTSTRAP)
        namespace = domain.strip(".").partition(".")[0]
        kafka = self.closest(resource, name)
        if kafka is not None and namespace in ("", kafka.namespace or namespace):
            return kafka
        others = [
            each
            for each in self.clusters
            if each.name == name and namespace in ("", each.namespace)
            if distance(each, resource) <= CLOSE
        ]
        return others[0] if len(others) == 1 else None


def _owners(
    resource: KubernetesObject, clusters: Sequence[KubernetesObject]
) -> list[KubernetesObject]:
    """The closest of the clusters that a resource may name by its label."""
    label = resource.labels.get(CLUSTER_LABEL, "")
    named = [
        each
        for each in clusters
        if share_namespace(resource, each)
        and (label == each.name or _may_name(label, each.name, distance(resource, each)))
    ]
    least = min((distance(resource, each) for each in named), default=0)
    return [each for each in named if distance(resource, each) == least]


def _is_complete(kafka: KubernetesObject) -> bool:
    """It has what the API requires of a `Kafka`."""
    return kafka.root.entry("spec", "kafka", "listeners") is not None


def _may_name(label: str, name: str, apart: int) -> bool:
    """Two placeholders may stand for one name in templates of one chart."""
    return apart <= CLOSE and bool(placeholder(label) and placeholder(name))


def share_namespace(one: KubernetesObject, other: KubernetesObject) -> bool:
    """A namespace that is left out may be any: Kustomize or `kubectl -n` sets it."""
    both = one.namespace, other.namespace
    return both[0] == both[1] or not all(both) or any(placeholder(each) for each in both)


def distance(one: KubernetesObject, other: KubernetesObject) -> int:
    """How many folders lie between the two; 0 within one file."""
    if one.root.path == other.root.path:
        return 0
    mine, theirs = (each.root.path.split("/")[:-1] for each in (one, other))
    pairs = zip(mine, theirs, strict=False)
    shared = sum(1 for _ in takewhile(lambda pair: pair[0] == pair[1], pairs))
    return 1 + len(mine) + len(theirs) - 2 * shared
