"""The locations of a cluster's data, for comparing two revisions."""

from __future__ import annotations

from collections.abc import Mapping
from typing import NamedTuple

from kafkalint.core.sentences import ALL_BROKERS
from kafkalint.core.values import Value, known
from kafkalint.model import Cluster
from kafkalint.model.facts import once
from kafkalint.model.facts.nodes import brokers
from kafkalint.model.facts.quorum import node_id
from kafkalint.model.facts.storage.data_directories import directories, mount_of, storage_kind
from kafkalint.model.facts.storage.shared_directories import storage_identity

_PERSISTENT = ("volume", "host", "disk")


class DataLocation(NamedTuple):
    """A volume, directory, node pool or MSK cluster that holds data.

    The name of a volume that Compose prefixes with the project's name starts with "_".
    """

    kind: str
    name: str
    namespace: str = ""

    @property
    def label(self) -> str:
        """The name, qualified by the Kubernetes namespace."""
        return "/".join(filter(None, (self.namespace, self.name.removeprefix("_"))))


@once
def broker_ids_by_location(cluster: Cluster) -> Mapping[DataLocation, Value[str]]:
    """Map the brokers' data locations to broker IDs; empty if any location is unknown.

    Another namespace of Kubernetes or another name in Amazon MSK is another cluster.
    """
    managed, namespace = cluster.managed, cluster.metadata.get("namespace")
    if managed is not None:
        is_named = managed.service.startswith("msk") and managed.name.is_known
        return {DataLocation("msk", managed.name.data): managed.name} if is_named else {}
    where = str(namespace.data) if namespace else ""
    own = [directory for node in brokers(cluster) for directory in directories(node)]
    kinds = [storage_kind(directory) for directory in own]
    if not all(kind.or_else("") in _PERSISTENT for kind in kinds):
        return {}
    places = dict[DataLocation, Value[str]]()
    for directory, kind in zip(own, kinds, strict=True):
        if cluster.platform == "strimzi":
            pool = directory.node.name.replace(ALL_BROKERS, "pool kafka")  # which takes them over
            key = DataLocation("pool", f"{cluster.name}-{pool.removeprefix('pool ')}", where)
            places[key] = known("", directory.node.anchor)
            continue
        path = directory.path.or_else("")
        if (
            (location := storage_identity(directory)) is None
            and path
            and not directory.kept_by.is_absent
        ):
            location = "host", "", f"{directory.node.name}:{path}"
        if location is None:
            return {}
        what, name, path = location
        mount = mount_of(directory)
        name = f"_{name}" if mount and mount.is_scoped else name
        key = DataLocation("directory", path, where)
        if what == "volume":
            key = DataLocation("volume", f"{name}/{path}".removesuffix("/."), where)
        owner = node_id(directory.node) if key not in places else known("")
        places[key] = owner.at(kind.origins)  # or several, on other machines
    return places
