"""The volumes that hold a cluster's data: their identity, sharing and suggested replacements."""

import posixpath
from typing import Literal, NamedTuple

from kafkalint.core.hosts import is_host_constraint
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.sentences import ALL_BROKERS
from kafkalint.core.values import Value, absent, all_origins, known, unknown
from kafkalint.knowledge import images
from kafkalint.knowledge.platforms import PlatformName
from kafkalint.model import Cluster, Container, Directory, Mount, Node, platform_of
from kafkalint.model.container import Definition
from kafkalint.model.facts import fact, once
from kafkalint.model.facts.nodes import brokers, may_run_together
from kafkalint.model.facts.orchestrators import is_pinned, share_host
from kafkalint.model.facts.storage.data_directories import (
    PERSISTENT_MOUNT_KINDS,
    data_file_path,
    directories,
    has_one_copy,
    is_temporary,
    is_temporary_path,
    is_within,
    misplaced_mount,
    mount_of,
    normalize_path,
    storage_kind,
)
from kafkalint.syntax.placeholders import placeholder

# The hosts' mount tables are not in the files, so such a name makes the result unknown.
_ON_THE_NETWORK = regex(
    r"(?i)(?:^|[/_-])(?:nfs|efs|gluster\w*|ceph\w*|cifs|smb|shared?)(?:[/_-]|\d*$)"
)

type LocationKind = Literal["container", "anonymous", "claim", "directory", "volume"]
"""The storage of a self-managed node. For a managed cluster, its platform is the kind."""


class DataLocation(NamedTuple):
    """A volume, directory or managed cluster that holds data.

    `namespace` and `owner` (a resource or release) are empty if unknown. The name of a volume that
    Compose prefixes with an unknown project name starts with "_".
    """

    kind: LocationKind | PlatformName
    name: str
    namespace: str = ""
    owner: str = ""

    @property
    def label(self) -> str:
        """The name of the volume or directory: "data (/var/lib/kafka)"."""
        volume, _, path = self.name.removeprefix("_").partition(":/")
        return f"{volume} (/{path})" if path else volume

    def may_be(self, other: DataLocation | None) -> bool:
        """Return whether the known parts of two locations are the same."""
        if other is None or self.kind != other.kind:
            return False
        short, long = sorted((self.name, other.name), key=len)
        has_same_name = short == long or (short.startswith("_") and long.endswith(short))
        return (
            has_same_name
            and may_equal(self.namespace, other.namespace)
            and may_equal(self.owner, other.owner)
        )


def is_ephemeral(directory: Directory) -> bool:
    """Return whether a new container or pod is known to start without the directory's data."""
    kind = storage_kind(directory).or_else(None)
    if kind in ("anonymous", "hidden"):
        return not platform_of(directory.node.cluster).keeps_anonymous_volumes
    return kind in ("container", "memory", "pod", "renamed", "emptied")


def is_local(mount: Mount) -> Value[bool]:
    """Return whether the data of a Docker volume or a bind mount exists on one host only."""
    if mount.shared_storage or mount.driver != "local":
        return known(False, mount.origin)
    if mount.external or (mount.kind == "bind" and not mount.source.is_known):
        return unknown(phrase("volume.location"), mount.origin)
    if mount.kind == "bind" and _ON_THE_NETWORK.search(mount.source.data):
        return unknown(phrase("volume.maybe-network", source=mount.source.data), mount.origin)
    return known(True, mount.origin)


@once
def data_location(directory: Directory) -> DataLocation | None:
    """Return where a directory is stored, or None if that is unknown."""
    node = directory.node
    kind = storage_kind(directory)
    if not kind.is_known or not directory.path.is_known:
        return None
    path = normalize_path(directory.path.data)
    definition = definition_of(node)
    namespace = definition.namespace if definition else ""
    owner = definition.name if definition else ""
    if is_ephemeral(directory):
        return DataLocation("container", path)
    if kind.data in ("anonymous", "hidden"):
        return DataLocation("anonymous", f"{owner}:{path}", namespace)
    if directory.claim.is_known:
        return DataLocation("claim", f"{directory.claim.data}:{path}", namespace)
    if directory.kept_by.is_known:
        # Strimzi's pool "kafka" takes over the volumes of brokers that had no pool.
        pool = "kafka" if node.name == ALL_BROKERS else node.node_pool or node.name
        return DataLocation("claim", f"{pool}:{path}", namespace, owner)
    if node.container is None:
        return DataLocation("directory", path)
    return _mounted_location(directory, namespace)


def _mounted_location(directory: Directory, namespace: str) -> DataLocation | None:
    identity = storage_identity(directory)
    mount = mount_of(directory)
    if identity is None or mount is None:
        return None
    _, volume, path = identity
    if mount.kind == "bind":
        return DataLocation("directory", path)
    name = f"{volume}/{path}".removesuffix("/.")
    if mount.is_scoped:
        return DataLocation("volume", f"_{name}", namespace)
    return DataLocation("volume", name, namespace if directory.node.pod else "")


def shares_storage(one: Cluster, other: Cluster) -> bool:
    """Return whether brokers of two clusters may use the same persistent storage."""
    return any(
        location.may_be(other_location)
        for location in _locations(one)
        for other_location in _locations(other)
    )


@once
def _locations(cluster: Cluster) -> set[DataLocation]:
    if managed := cluster.managed:
        return {DataLocation(cluster.platform, managed.name.or_else(cluster.name))}
    stored = (directory for node in brokers(cluster) for directory in directories(node))
    return {
        location
        for location in map(data_location, stored)
        if location and location.kind != "container"
    }


def holds_data(cluster: Cluster) -> bool:
    """Return whether the files deploy the cluster itself, and not just topics or settings."""
    if cluster.managed:
        return not cluster.managed.deletion_protection.is_absent  # Only its own resource has it.
    is_deployed = any(
        node.definition or platform_of(cluster).runs_on_hosts for node in cluster.nodes
    )
    return is_deployed and not cluster.source.is_job_service


@once
def definition_of(node: Node) -> Definition | None:
    """Return the node's resolved definition; None if no container platform runs it."""
    return node.definition() if node.definition else None


def may_equal(one: str, other: str) -> bool:
    """Return whether two names are equal, or one is unknown: empty or with a placeholder."""
    return one == other or not one or not other or bool(placeholder(one) or placeholder(other))


@fact
def shared_with(directory: Directory) -> Value[str]:
    """Return another node with the same data directory; "" if there is none."""
    node = directory.node
    identity = storage_identity(directory)
    if identity is None:
        return known("", directory.node.anchor)
    result = known("", node.anchor)
    for other_node in node.cluster.nodes:
        if other_node is node or not may_run_together(node, other_node):
            continue
        for other in directories(other_node):
            if storage_identity(other) != identity:
                continue
            origins = all_origins([_located_value(directory), _located_value(other)])
            shared_constraints = _constraints(node) & _constraints(other_node)
            is_same_machine = any(map(is_host_constraint, shared_constraints))
            if not _is_host_mount(directory) or is_same_machine or share_host(node, other_node):
                return known(other_node.name, *origins)
            is_apart = node.separation.or_else(None) == "required"
            if not is_apart and _constraints(node) == _constraints(other_node):
                result = unknown(phrase("volume.shared-on-one-host"), *origins)
    return result


def _is_host_mount(directory: Directory) -> bool:
    """Return whether the directory is on a mount that has different data on each host."""
    mount = mount_of(directory)
    if mount is None or mount.shared_storage:
        return False
    return mount.kind != "volume" or directory.node.pod is None or mount.is_per_host


def _constraints(node: Node) -> set[str]:
    constraints = node.container.constraints if node.container else ()
    return {" ".join(str(constraint.or_else(None)).split()) for constraint in constraints}


def storage_identity(directory: Directory) -> tuple[str, str, str] | None:
    """Return a comparable (storage kind, host or volume, path) identity of a directory."""
    node = directory.node
    if not directory.path.is_known or node.cluster.running is not None:
        return None  # running nodes lock their directories
    if node.container is None:
        host = node.host.or_else("")
        return ("host", host, normalize_path(directory.path.data)) if host else None
    mount = mount_of(directory)
    if mount is None or mount.kind not in PERSISTENT_MOUNT_KINDS or not mount.source.is_known:
        return None
    target = normalize_path(mount.target.data)
    inside = posixpath.relpath(data_file_path(directory), target)  # noqa: TID251 (in a container)
    if "$" in inside:
        return None
    if mount.kind == "bind":
        return ("bind", "", posixpath.normpath(posixpath.join(mount.source.data, inside)))
    return ("volume", mount.source.data, inside)


def _located_value(directory: Directory) -> Value[str]:
    mount = mount_of(directory)
    return known("", mount.origin) if mount else directory.path


@fact
def is_relative(directory: Directory) -> bool:
    """Return whether it has a relative path in a container, where no volume can be mounted."""
    path = directory.path.or_else("/")
    return directory.node.container is not None and not path.startswith(("/", "$"))


def needs_other_path(directory: Directory) -> bool:
    """Return whether its data can only be kept in another directory."""
    return is_temporary(directory).or_else(False) or is_relative(directory)


@fact
def usual_path(directory: Directory) -> str:
    """Return its path, or the usual data directory if that is temporary, relative or unknown."""
    path = directory.path.or_else("")
    if path and is_temporary(directory).is_false and not is_relative(directory):
        return str(path)
    return (
        "/var/lib/zookeeper/data"
        if directory.node.software == "zookeeper"
        else "/var/lib/kafka/data"
    )


@fact
def outranked_path(directory: Directory) -> Value[str]:
    """Return the persistent `log.dir` that Kafka ignores because `log.dirs` is set, if any.

    If that is the root of a pod's volume, the result is a directory in it.
    """
    node = directory.node
    log_dir = node.settings.get("log.dir")
    if log_dir is None or log_dir.is_default or not log_dir.is_known:
        return absent(node.anchor)
    mount = misplaced_mount(directory).or_else("")
    if directory.purpose == "log" and mount and is_within(log_dir.data, mount):
        return log_dir.map(lambda path: _below_volume_root(path, directory))
    return absent(node.anchor)


def _below_volume_root(path: str, directory: Directory) -> str:
    """Avoid the root of a pod's volume: Kafka fails to start if it finds lost+found there."""
    mount = misplaced_mount(directory).or_else("")
    if directory.node.pod is not None and normalize_path(path) == normalize_path(mount):
        return posixpath.join(path, "kafka-logs")
    return path


@fact
def kept_path(directory: Directory) -> Value[str]:
    """Return a persistent path to replace a temporary or relative data directory.

    This is the intended mount, or else the image's data volume; absent if neither is known.
    A directory named after the container's host name gets a fixed name.
    """
    node = directory.node
    container = directory.node.container
    is_only_log_directory = len(directories(node)) == 1 and directory.purpose == "log"
    has_volume = _keeps_volumes(node) or misplaced_mount(directory).or_else("")
    if container is None or not (is_only_log_directory and has_volume):
        return absent(node.anchor)
    if outranked_path(directory).is_known:
        return outranked_path(directory)
    if not directory.path.is_known and directory.parent in container.volumes_from_image:
        return known(posixpath.join(directory.parent, "data"), node.anchor)
    if not needs_other_path(directory):
        return absent(node.anchor)
    path = misplaced_mount(directory).or_else("") or _image_data_path(directory, container)
    if not path:
        return absent(node.anchor)
    return known(_below_volume_root(path, directory), node.anchor)


def _image_data_path(directory: Directory, container: Container) -> str:
    """Return the persistent path that the image provides for data, or "" if none is known."""
    image = container.image
    family = images.recognise(image.repository) if image and image.repository else None
    if family is not None:
        for path in family.data_directories:
            if not is_temporary_path(path):
                return path
    path = usual_path(directory)
    return path if path in container.volumes_from_image else ""


@fact
def new_mount(directory: Directory) -> Value[str]:
    """Return a Compose volume entry that persists the data; absent if a volume is not enough.

    It is mounted where the image declares one, since the image's user may write there.
    """
    node = directory.node
    container = directory.node.container
    path = kept_path(directory).or_else("") or directory.path.or_else("")
    is_disk = storage_kind(directory).or_else(None) not in ("memory", "emptied", "renamed")
    if (
        container is None
        or misplaced_mount(directory).or_else("")
        or not (is_disk and _keeps_volumes(node))
    ):
        return absent(node.anchor)
    if not path.startswith("/") or is_temporary_path(path) or not has_one_copy(node).is_true:
        return absent(node.anchor)
    enclosing = [volume for volume in container.volumes_from_image if is_within(path, volume)]
    return known(_dedicated_volume(node, max(enclosing, key=len, default=path)), node.anchor)


def _keeps_volumes(node: Node) -> bool:
    """Return whether a new container gets the same local volumes; Swarm may change the host."""
    platform = platform_of(node.cluster)
    return platform.is_single_host or (platform.runs_on_docker and is_pinned(node).or_else(False))


def _dedicated_volume(node: Node, target: str) -> str:
    """Return a Compose volume entry for one node, such as "kafka-1-data:/var/lib/kafka/data"."""
    directory = posixpath.basename(normalize_path(target))
    service = node.container.service if node.container else node.software
    return f"{service}-{'data' if directory in service else directory}:{target}"


@fact
def unshared_mount(directory: Directory) -> Value[str]:
    """Return a Compose entry for a dedicated volume to replace a shared one.

    Absent for the first of these nodes, which keeps what is there.
    """
    node = directory.node
    mount = mount_of(directory)
    names = [other.name for other in node.cluster.nodes]
    other = shared_with(directory).or_else("")
    if not other or mount is None or names.index(other) > names.index(node.name):
        return absent(node.anchor)
    return mount.target.map(lambda target: _dedicated_volume(node, target))


@fact
def mount_target(directory: Directory) -> Value[str]:
    """Return where `misplaced_mount` should be mounted; absent if the data should move instead."""
    if outranked_path(directory).is_known or is_relative(directory):
        return absent(directory.node.anchor)
    if is_temporary(directory).or_else(True) or not misplaced_mount(directory).or_else(""):
        return absent(directory.node.anchor)
    return directory.path
