"""Checks that data directories are persistent, writable, unshared and on suitable disks.

Docker creates a missing directory as root, and so a volume where the image has no directory. Some
images run as another user: the USER of bitnami/containers, of confluentinc/cp-base from 6.0 on, and
of apache/kafka's docker/jvm/Dockerfile, which give it the directories below. The official ZooKeeper
image starts as root and hands its directories over.
"""

from __future__ import annotations

import posixpath
from collections import Counter, defaultdict
from collections.abc import Callable

from kafkalint.checks import Problem, Problems, check
from kafkalint.core.phrases import Reason
from kafkalint.core.regex import regex
from kafkalint.core.values import Value, absent, any_of, derive, known, unknown
from kafkalint.knowledge import versions
from kafkalint.model import Cluster, Directory, Node, Topic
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

_USERS = {
    "apache-kafka": "1000",
    "apache-kafka-native": "1000",
    "bitnami-kafka": "1001",
    "bitnami-zookeeper": "1001",
    "cp-kafka": "1000",
    "cp-server": "1000",
    "cp-zookeeper": "1000",
}
_AS_ROOT_BEFORE = "2.6"
"""The Kafka of Confluent Platform 6.0, whose images were the first with a user of their own."""
_OF_IMAGES = regex(
    r"/(?:var/lib/(?:kafka|zookeeper)|(?:opt/)?bitnami|opt/kafka|mnt/shared/config)(?:/|\Z)"
)
"""Directories that the images give to their users; a new volume takes over the owner."""

_COMPARES_IDS = "2.4"
"""The first Kafka that compares the ID in meta.properties with ZooKeeper's (KAFKA-7335)."""
_LOST: tuple[StorageKind, ...] = ("anonymous", "container", "memory", "pod", "emptied")
_KEPT: tuple[StorageKind, ...] = ("volume", "host")

# The mount table of a VM is not in the files, but mount points are often named after their type.
_SHARE = regex(r"/(nfs|efs|cifs|smb|glusterfs|cephfs)(?![a-z])")
_WITH_LOST_FILES = regex(r"ext[234]")
"""File system types that are created with a lost+found directory."""

_AHEAD = "log.message.timestamp.after.max.ms"
_KEYS = (_AHEAD, "log.message.timestamp.difference.max.ms")
"""The second one is for versions before 3.6, and holds in 3.6 to 3.9 where it is set."""
# Milliseconds. Our choice: a limit of over a year no longer protects time-based retention.
_LONGEST = 366 * 86_400_000

_SEGMENTS = 10
"""Segment limit for a replica with few keys; compaction leaves two or three segments."""
_SIZE_FACTOR = 3  # how much larger than elsewhere a replica is that is not compacted any more
_MAX_LISTED = 3


@check
def persistence(directory: Directory) -> Problems:
    """Yield a problem if the data does not outlive the container or the pod."""
    kind = storage_kind(directory)
    if code := _CODES_BY_STORAGE_KIND.get(kind.need()):
        key = "dataDir" if directory.node.software == "zookeeper" else "log.dirs"
        yield Problem(code, kind.origins, kind=kind, key=key, path=shown_path(directory) or key)


@check
def mount_target(directory: Directory) -> Problems:
    """Yield a problem if a volume that is meant for the data does not contain it."""
    target = misplaced_mount(directory)
    if target.need():
        code = "mount-hidden" if storage_kind(directory).data == "hidden" else "wrong-target"
        yield Problem(code, target.origins, target=target)


@check
def exclusive_use(directory: Directory) -> Problems:
    """Yield a problem if another node or pod uses the same directory."""
    node, other = directory.node, shared_with(directory)
    if directory.claim.is_known and copies(node).or_else(1) > 1:
        yield Problem("shared-claim", directory.claim.origins, claim=directory.claim)
    elif other.need():
        yield Problem("shared-directory", other.origins, other=other)


@check
def ownership(directory: Directory) -> Problems:
    """Yield a problem if root owns a new mount and the container runs as another user."""
    node, mount = directory.node, mount_of(directory)
    user = _image_user(node)
    if mount is None or user is None or (node.container and node.container.has_prepared_mounts):
        return
    source = str(mount.source.or_else("") or "")
    if node.pod is not None:
        if mount.kind == "volume" and mount.source.is_known and not mount.file_server.data:
            yield Problem("fs-group-missing", [mount.origin], user=user)
    elif mount.kind == "bind":
        if source and source[0] not in "~$" and ":" not in source:
            yield Problem("host-directory", [mount.origin], user=user)
    elif _is_unknown_to_image(directory):
        yield Problem("volume-outside-image", [mount.origin], user=user)


def _image_user(node: Node) -> str | None:
    """Return the non-root UID of the image, unless the container may run as another user."""
    container = node.container
    if not (container and container.image) or container.is_built or not container.user.is_absent:
        return None
    family = container.image.family
    is_early = versions.at_least(node.version, _AS_ROOT_BEFORE).or_else(True) is False
    return None if family.startswith("cp-") and is_early else _USERS.get(family)


def _is_unknown_to_image(directory: Directory) -> bool:
    """Whether it is a new volume of its own, where the image has no directory."""
    mount = mount_of(directory)
    if mount is None or mount.kind != "volume" or mount.external or mount.driver != "local":
        return False
    target = mount.target.or_else("") or ""
    return target.startswith("/") and not mount.shared_storage and not _OF_IMAGES.match(target)


def _check_possible_versions(node: Node, check: Callable[[str], str]) -> Value[str]:
    """Return the result of `check` for the node's version; `agree` decides if that is unknown."""
    return combine_version_results([check(version) for version in possible_versions(node)], node)


@fact
def gets_id_from_zookeeper(node: Node) -> bool:
    """Return whether ZooKeeper gives the broker a new ID for each new directory of data.

    Operators give each pod the ID that is in its name.
    """
    is_old = node.software == "kafka" and is_kraft(node).or_else(True) is False
    return is_old and not (node.partial or runs(node)) and node_id(node).is_absent


@fact
def locked_out_broker(directory: Directory) -> str:
    """Return a broker that fails to start once ZooKeeper loses this directory, or "" if none."""
    node = directory.node
    return (
        _broker_with_stored_id(node.cluster)
        if node.software == "zookeeper" and _loses_cluster_id(node)
        else ""
    )


def _loses_cluster_id(node: Node) -> bool:
    """Return whether recreating the container loses the only copy of ZooKeeper's data."""
    is_alone = len(zookeepers(node.cluster)) == 1 and copies(node).or_else(0) == 1
    snapshots = [directory for directory in directories(node) if directory.purpose == "snapshot"]
    return is_alone and any(
        storage_kind(directory).or_else(None) in _LOST for directory in snapshots
    )


@once
def _broker_with_stored_id(cluster: Cluster) -> str:
    for node in brokers(cluster):
        kinds = [storage_kind(directory).or_else(None) for directory in directories(node)]
        is_kept = bool(kinds) and all(kind in _KEPT for kind in kinds)
        if is_kept and versions.at_least(node.version, _COMPARES_IDS).or_else(True):
            return node.name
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
    is_on_machine = mount is None and directory.node.container is None
    path = directory.path.or_else("") if is_on_machine else ""
    if named := _SHARE.search(path):
        return known(named[1], *directory.path.origins)
    return directory.file_server if mount is None else mount.file_server


@fact
def is_volume_root(directory: Directory) -> Value[bool]:
    """Return whether the log directory is the root of a file system that has lost+found.

    Block volumes of Kubernetes have ext4 unless their class says otherwise.
    """
    mount, path = mount_of(directory), str(directory.path.or_else("") or "")
    if directory.node.software != "kafka" or directory.purpose != "log" or not path:
        return known(False, directory.anchor)
    if mount is None or mount.kind != "volume" or mount.file_server.is_known:
        return known(False, mount.origin if mount else directory.anchor)
    is_top = normalize_path(path) == normalize_path(mount.target.or_else("") or "")
    is_disk = directory.node.pod is not None or _WITH_LOST_FILES.fullmatch(mount.file_system)
    return mount.source.map(lambda source: bool(is_top and is_disk and "/" not in source)).at(
        (mount.origin,)
    )


@fact
def paths_below_root(directory: Directory) -> Value[str]:
    """Return log.dirs with a subdirectory below each volume root: "/disk1/logs,/disk2/logs"."""
    own = (other for other in directories(directory.node) if other.purpose == "log")
    return derive(lambda *paths: ",".join(paths), *map(_path_below_root, own))


def _path_below_root(directory: Directory) -> Value[str]:
    is_root = is_volume_root(directory).or_else(False)
    return directory.path.map(lambda path: posixpath.join(path, "logs") if is_root else path)


@fact
def refuses_future_records(node: Node) -> Value[bool]:
    """Return whether the broker rejects records whose timestamp is more than a year ahead.

    No release before 4.0 does by default.
    """
    written = [effective(node, key) for key in _KEYS if is_set(node, key)]
    if written:
        return any_of([limit.map(_is_short) for limit in written])
    is_open = _check_possible_versions(
        node, lambda version: "" if (versions.parts(version) or ()) >= (4, 0) else "open"
    )
    chosen = node.settings.get("log.message.timestamp.type", absent()).origins  # by the producer
    return is_open.map(lambda text: not text).at(chosen or is_open.origins or (node.anchor,))


def _is_short(limit: int) -> bool:
    return limit <= _LONGEST


@fact
def knows_limit_ahead(node: Node) -> bool:
    """Return whether the broker supports log.message.timestamp.after.max.ms (Kafka 3.6)."""
    return versions.at_least(node.version, "3.6").or_else(False) is True


@fact
def size_limit(topic: Topic) -> Value[int]:
    """Return `retention_bytes`, located at the retention time if only that is set."""
    size, age = retention_bytes(topic), retention_ms(topic)
    return size.at(age.origins) if size.is_default and not age.is_default else size


@fact
def uncompacted_replicas(node: Node) -> Value[tuple[str, ...]]:
    """Return the replicas that are no longer compacted: "__consumer_offsets-24 (9 GiB)".

    Internal topics hold few keys. Other topics are compared across replicas, because each broker
    compacts independently.
    """
    limits = _compacted_size_limits(node.cluster)
    grown = {
        replica: size
        for directory in directories(node)
        for replica, size in directory.sizes.items()
        if size > limits.get(name := replica.rpartition("-")[0], size)
        and _is_uncompacted(replica, size, topics_by_name(node.cluster)[name])
    }
    largest = sorted(grown, key=grown.__getitem__, reverse=True)
    texts = tuple(f"{replica} ({format_bytes(grown[replica])})" for replica in largest)
    unread = _unread_settings_reason(node.cluster)
    if not texts and (unread or node.explicit_directories is None):
        return unknown(unread or "the log directories were not read", node.anchor)
    return known(texts, node.anchor)


@once
def _unread_settings_reason(cluster: Cluster) -> Reason:
    reasons = (topic.partial for topic in topics_by_name(cluster).values())
    return next(filter(None, reasons), cluster.gaps.unknown_topics_reason)


@once
def _compacted_size_limits(cluster: Cluster) -> dict[str, int]:
    return {
        name: _SEGMENTS * segment.data
        for name, topic in topics_by_name(cluster).items()
        if "compact" in (cleanup_policy(topic).or_else(None) or ())
        and (segment := topic_setting(topic, "segment.bytes")).is_known
    }


def _is_uncompacted(replica: str, size: int, topic: Topic) -> bool:
    return topic.kind == "internal" or size > _SIZE_FACTOR * min(
        _replica_sizes(topic.cluster)[replica]
    )


@once
def _replica_sizes(cluster: Cluster) -> dict[str, list[int]]:
    """Return the sizes of each replica on all brokers."""
    copies = defaultdict[str, list[int]](list)
    for node in brokers(cluster):
        for directory in directories(node):
            for replica, size in directory.sizes.items():
                copies[replica].append(size)
    return copies


@fact
def largest_uncompacted(node: Node) -> Value[tuple[str, ...]]:
    """Return the three largest of `uncompacted_replicas`."""
    return uncompacted_replicas(node).map(lambda replicas: replicas[:_MAX_LISTED])


@fact
def largest_topics(directory: Directory) -> str:
    """Return the largest topics, as "clicks (420.0 GiB), orders (81.5 GiB)"; "" if unknown."""
    sizes = Counter[str]()
    for replica, size in directory.sizes.items():
        sizes[replica.rpartition("-")[0]] += size
    return ", ".join(
        f"{name} ({format_bytes(size)})" for name, size in sizes.most_common(_MAX_LISTED)
    )
