"""Checks that data directories are persistent, writable, unshared and on suitable disks.

Docker creates a missing directory as root, and so a volume where the image has no directory. Some
images run as another user: the USER of bitnami/containers, of confluentinc/cp-base from 6.0 on, and
of apache/kafka's docker/jvm/Dockerfile, which give it the directories below. The official ZooKeeper
image starts as root and hands its directories over.
"""

import posixpath
from collections import Counter, defaultdict

from kafkalint.checks import Problem, Problems, check
from kafkalint.core.phrases import Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Value, absent, any_of, collect, known, unknown
from kafkalint.knowledge import versions
from kafkalint.model import Cluster, Directory, Mount, Node, Topic
from kafkalint.model.facts import fact, once
from kafkalint.model.facts.nodes import (
    brokers,
    combine_version_results,
    copies,
    is_kraft,
    possible_versions,
    runs,
    zookeepers,
)
from kafkalint.model.facts.quorum import node_id
from kafkalint.model.facts.settings import effective, is_set
from kafkalint.model.facts.storage.amounts import format_bytes
from kafkalint.model.facts.storage.data_directories import (
    directories,
    misplaced_mount,
    mount_of,
    normalize_path,
    shown_path,
    storage_kind,
)
from kafkalint.model.facts.storage.retention import cleanup_policy, retention_bytes, retention_ms
from kafkalint.model.facts.storage.volumes import shared_with
from kafkalint.model.facts.topics import topic_setting, topics_by_name
from kafkalint.model.kinds import StorageKind

_CODES_BY_STORAGE_KIND = {
    "anonymous": "no-volume",
    "container": "no-volume",
    "hidden": "no-volume",
    "memory": "in-memory",
    "pod": "ephemeral-volume",
    "emptied": "deleted-at-start",
    "renamed": "hostname-in-path",
}

_UIDS_BY_IMAGE_FAMILY = {
    "apache-kafka": "1000",
    "apache-kafka-native": "1000",
    "bitnami-kafka": "1001",
    "bitnami-zookeeper": "1001",
    "cp-kafka": "1000",
    "cp-server": "1000",
    "cp-zookeeper": "1000",
}
_CONFLUENT_NON_ROOT_SINCE = "2.6"
"""The Kafka of Confluent Platform 6.0, whose images were the first with a user of their own."""
_IMAGE_OWNED_PATH = regex(
    r"/(?:var/lib/(?:kafka|zookeeper)|(?:opt/)?bitnami|opt/kafka|mnt/shared/config)(?:/|\Z)"
)
"""Directories that the images give to their users; a new volume takes over the owner."""

_CLUSTER_ID_CHECKED_SINCE = "2.4"
"""The first Kafka that compares the ID in meta.properties with ZooKeeper's (KAFKA-7335)."""
_EPHEMERAL_STORAGE_KINDS: tuple[StorageKind, ...] = (
    "anonymous",
    "container",
    "memory",
    "pod",
    "emptied",
)
_PERSISTENT_STORAGE_KINDS: tuple[StorageKind, ...] = ("volume", "host")

# The mount table of a VM is not in the files, but mount points are often named after their type.
_NETWORK_SHARE_PATH = regex(r"/(nfs|efs|cifs|smb|glusterfs|cephfs)(?![a-z])")
_LOST_AND_FOUND_FILE_SYSTEM = regex(r"ext[234]")
"""File system types that are created with a lost+found directory."""

_FUTURE_LIMIT_KEYS = (
    "log.message.timestamp.after.max.ms",
    "log.message.timestamp.difference.max.ms",
)
"""The second key is for versions before 3.6, and applies in 3.6 to 3.9 if it is set."""
_FUTURE_LIMITED_BY_DEFAULT_SINCE = (4, 0)
# Milliseconds. Our choice: a limit of over a year no longer protects time-based retention.
_MAX_FUTURE_LIMIT_MS = 366 * 86_400_000

_MAX_COMPACTED_SEGMENTS = 10
"""Segment limit for a replica with few keys; compaction leaves two or three segments."""
_UNCOMPACTED_SIZE_RATIO = 3
"""A replica this many times larger than the smallest of its partition is no longer compacted."""
_MAX_LISTED = 3


@check
def persistence(directory: Directory) -> Problems:
    """Yield a problem if the data does not outlive the container or the pod.

    Raises:
        Undecided: The kind of storage that holds the directory is unknown.
    """
    kind = storage_kind(directory)
    code = _CODES_BY_STORAGE_KIND.get(kind.need())
    if code is None:
        return
    key = "dataDir" if directory.node.software == "zookeeper" else "log.dirs"
    yield Problem(code, kind.origins, kind=kind, key=key, path=shown_path(directory) or key)


@check
def mount_target(directory: Directory) -> Problems:
    """Yield a problem if a volume that is meant for the data does not contain it."""
    target = misplaced_mount(directory)
    if not target.need():
        return
    is_hidden = storage_kind(directory).or_else(None) == "hidden"
    code = "mount-hidden" if is_hidden else "wrong-target"
    yield Problem(code, target.origins, target=target)


@check
def exclusive_use(directory: Directory) -> Problems:
    """Yield a problem if another node or pod uses the same directory.

    Raises:
        Undecided: It is unknown whether another node uses the directory.
    """
    if directory.claim.is_known and copies(directory.node).or_else(1) > 1:
        yield Problem("shared-claim", directory.claim.origins, claim=directory.claim)
        return
    other = shared_with(directory)
    if other.need():
        yield Problem("shared-directory", other.origins, other=other)


@check
def ownership(directory: Directory) -> Problems:
    """Yield a problem if root owns a new mount and the container runs as another user."""
    node = directory.node
    mount = mount_of(directory)
    user = _image_user(node)
    if mount is None or user is None:
        return
    if node.container and node.container.has_prepared_mounts:
        return

    if node.pod is not None:
        if mount.kind == "volume" and mount.source.is_known and mount.file_server.is_absent:
            yield Problem("fs-group-missing", [mount.origin], user=user)
    elif mount.kind == "bind":
        if _is_plain_host_path(mount.source.or_else("")):
            yield Problem("host-directory", [mount.origin], user=user)
    elif _is_new_volume_outside_image(mount):
        yield Problem("volume-outside-image", [mount.origin], user=user)


def _is_plain_host_path(source: str) -> bool:
    """Return whether the path is known, and starts with no home directory, variable or drive."""
    return bool(source) and not source.startswith(("~", "$")) and ":" not in source


def _image_user(node: Node) -> str | None:
    """Return the non-root UID of the image, unless the container may run as another user."""
    container = node.container
    if container is None or container.image is None:
        return None
    if container.is_built or not container.user.is_absent:
        return None
    family = container.image.family
    is_confluent = family.startswith("cp-")
    if is_confluent and versions.at_least(node.version, _CONFLUENT_NON_ROOT_SINCE).is_false:
        return None
    return _UIDS_BY_IMAGE_FAMILY.get(family)


def _is_new_volume_outside_image(mount: Mount) -> bool:
    """Return whether Docker creates the volume at a path where the image has no directory."""
    if mount.kind != "volume" or mount.driver != "local":
        return False
    if mount.external or mount.shared_storage:
        return False
    target = mount.target.or_else("")
    return target.startswith("/") and not _IMAGE_OWNED_PATH.match(target)


@fact
def gets_id_from_zookeeper(node: Node) -> bool:
    """Return whether ZooKeeper gives the broker a new ID for each new directory of data.

    Operators give each pod the ID that is in its name.
    """
    if node.software != "kafka" or not is_kraft(node).is_false:
        return False
    if node.incomplete_reason or runs(node):
        return False
    return node_id(node).is_absent


@fact
def locked_out_broker(directory: Directory) -> str:
    """Return a broker that fails to start once ZooKeeper loses this directory, or "" if none."""
    node = directory.node
    if node.software == "zookeeper" and _loses_cluster_id(node):
        return _broker_with_stored_id(node.cluster)
    return ""


def _loses_cluster_id(node: Node) -> bool:
    """Return whether recreating the container loses the only copy of ZooKeeper's data."""
    if len(zookeepers(node.cluster)) != 1 or copies(node).or_else(0) != 1:
        return False
    for directory in directories(node):
        kind = storage_kind(directory).or_else(None)
        if directory.purpose == "snapshot" and kind in _EPHEMERAL_STORAGE_KINDS:
            return True
    return False


@once
def _broker_with_stored_id(cluster: Cluster) -> str:
    """Return the name of the first broker that stores the cluster ID and checks it, or ""."""
    for broker in brokers(cluster):
        if versions.at_least(broker.version, _CLUSTER_ID_CHECKED_SINCE).is_false:
            continue
        kinds = {storage_kind(directory).or_else(None) for directory in directories(broker)}
        if kinds and kinds.issubset(_PERSISTENT_STORAGE_KINDS):
            return broker.name
    return ""


@fact
def is_mounted(directory: Directory) -> Value[bool]:
    """Return whether a volume or a host directory is mounted at or above it."""
    return directory.path.map(lambda _: mount_of(directory) is not None)


@fact
def network_share(directory: Directory) -> Value[str]:
    """Return the directory's network file system type, such as "nfs"; absent if it is local.

    On a VM, the type comes from a path such as /mnt/nfs/kafka.
    """
    mount = mount_of(directory)
    if mount is not None:
        return mount.file_server
    if directory.node.container is None:
        match = _NETWORK_SHARE_PATH.search(directory.path.or_else(""))
        if match:
            return known(match[1], *directory.path.origins)
    return directory.file_server


@fact
def is_volume_root(directory: Directory) -> Value[bool]:
    """Return whether the log directory is the root of a file system that has lost+found.

    Block volumes of Kubernetes have ext4 unless their class says otherwise.
    """
    mount = mount_of(directory)
    path = directory.path.or_else("")
    is_log_directory = directory.node.software == "kafka" and directory.purpose == "log"
    if not is_log_directory or not path or mount is None:
        return known(False, directory.anchor)
    if mount.kind != "volume" or mount.file_server.is_known:
        return known(False, mount.origin)

    source = mount.source.at((mount.origin,))
    if not source.is_known:
        return source.propagate()
    is_mount_point = normalize_path(path) == normalize_path(mount.target.or_else(""))
    is_whole_volume = "/" not in source.data
    is_in_pod = directory.node.pod is not None
    has_lost_and_found = is_in_pod or bool(_LOST_AND_FOUND_FILE_SYSTEM.fullmatch(mount.file_system))
    is_root = is_mount_point and is_whole_volume and has_lost_and_found
    if is_root and mount.file_server.is_unknown:
        return mount.file_server.propagate()
    return source.with_data(is_root)


@fact
def paths_below_root(directory: Directory) -> Value[str]:
    """Return log.dirs with a subdirectory below each volume root: "/disk1/logs,/disk2/logs"."""
    log_directories = [other for other in directories(directory.node) if other.purpose == "log"]
    paths = collect(map(_path_below_root, log_directories))
    return paths.map(",".join)


def _path_below_root(directory: Directory) -> Value[str]:
    if is_volume_root(directory).is_true:
        return directory.path.map(lambda path: posixpath.join(path, "logs"))
    return directory.path


@fact
def refuses_future_records(node: Node) -> Value[bool]:
    """Return whether the broker rejects records whose timestamp is more than a year ahead.

    No release before 4.0 does by default.
    """
    limits = [effective(node, key) for key in _FUTURE_LIMIT_KEYS if is_set(node, key)]
    if limits:
        return any_of(limit.map(_protects_retention) for limit in limits)

    defaults = [_default_future_limit(version) for version in possible_versions(node)]
    is_limited = combine_version_results(defaults, node).map(bool)
    # Point at the setting that lets producers choose the timestamps, if it is written.
    timestamp_type = node.settings.get("log.message.timestamp.type", absent())
    return is_limited.at(timestamp_type.origins or is_limited.origins or (node.anchor,))


def _default_future_limit(version: str) -> str:
    """Return "limited" if the version rejects far-future timestamps by default, otherwise ""."""
    numbers = versions.parts(version)
    if numbers is not None and numbers >= _FUTURE_LIMITED_BY_DEFAULT_SINCE:
        return "limited"
    return ""


def _protects_retention(limit_ms: int) -> bool:
    return limit_ms <= _MAX_FUTURE_LIMIT_MS


@fact
def knows_limit_ahead(node: Node) -> bool:
    """Return whether the broker supports log.message.timestamp.after.max.ms (Kafka 3.6)."""
    return versions.at_least(node.version, "3.6").is_true


@fact
def size_limit(topic: Topic) -> Value[int]:
    """Return the retention size in bytes.

    If only the retention time is set, the value is located there.
    """
    max_bytes = retention_bytes(topic)
    max_age = retention_ms(topic)
    if max_bytes.is_default and not max_age.is_default:
        return max_bytes.at(max_age.origins)
    return max_bytes


@fact
def uncompacted_replicas(node: Node) -> Value[tuple[str, ...]]:
    """Return the replicas that are no longer compacted: "__consumer_offsets-24 (9 GiB)".

    Internal topics hold few keys. Other topics are compared across replicas, because each broker
    compacts independently.
    """
    sizes: Counter[str] = Counter()
    for directory in directories(node):
        for replica, size in directory.sizes.items():
            if _is_uncompacted(node.cluster, replica, size):
                sizes[replica] = size

    unread = _unread_settings_reason(node.cluster)
    if not sizes and (unread or node.explicit_directories is None):
        return unknown(unread or phrase("live.log-dirs"), node.anchor)
    return known(_format_sizes(sizes.most_common()), node.anchor)


def _format_sizes(sizes: list[tuple[str, int]]) -> tuple[str, ...]:
    return tuple(f"{name} ({format_bytes(size)})" for name, size in sizes)


def _topic_name(replica: str) -> str:
    """Return "orders" for the replica "orders-7"."""
    name, _, _ = replica.rpartition("-")
    return name


@once
def _unread_settings_reason(cluster: Cluster) -> Reason:
    for topic in topics_by_name(cluster).values():
        if topic.incomplete_reason:
            return topic.incomplete_reason
    return cluster.gaps.unknown_topics_reason


@once
def _compacted_size_limits(cluster: Cluster) -> dict[str, int]:
    """Return the size in bytes up to which a replica counts as compacted, by topic."""
    limits = {}
    for name, topic in topics_by_name(cluster).items():
        if "compact" not in cleanup_policy(topic).or_else(()):
            continue
        segment_bytes = topic_setting(topic, "segment.bytes")
        if segment_bytes.is_known:
            limits[name] = _MAX_COMPACTED_SEGMENTS * segment_bytes.data
    return limits


def _is_uncompacted(cluster: Cluster, replica: str, size: int) -> bool:
    name = _topic_name(replica)
    limit = _compacted_size_limits(cluster).get(name)
    if limit is None or size <= limit:
        return False
    if topics_by_name(cluster)[name].kind == "internal":
        return True
    smallest = min(_replica_sizes(cluster)[replica])
    return size > _UNCOMPACTED_SIZE_RATIO * smallest


@once
def _replica_sizes(cluster: Cluster) -> dict[str, list[int]]:
    """Return the sizes in bytes that each partition has on its brokers."""
    sizes: dict[str, list[int]] = defaultdict(list)
    for broker in brokers(cluster):
        for directory in directories(broker):
            for replica, size in directory.sizes.items():
                sizes[replica].append(size)
    return sizes


@fact
def largest_uncompacted(node: Node) -> Value[tuple[str, ...]]:
    """Return the three largest of `uncompacted_replicas`."""
    return uncompacted_replicas(node).map(lambda replicas: replicas[:_MAX_LISTED])


@fact
def largest_topics(directory: Directory) -> str:
    """Return the largest topics, as "clicks (420.0 GiB), orders (81.5 GiB)"; "" if unknown."""
    sizes: Counter[str] = Counter()
    for replica, size in directory.sizes.items():
        sizes[_topic_name(replica)] += size
    return ", ".join(_format_sizes(sizes.most_common(_MAX_LISTED)))
