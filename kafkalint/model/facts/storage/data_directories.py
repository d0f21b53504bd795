"""Data directories of nodes, and whether their data survives a new container or a reboot."""

from __future__ import annotations

import posixpath
from collections import Counter
from collections.abc import Iterable
from functools import lru_cache
from typing import Any

from kafkalint.core.phrases import Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Provenance, Value, known, negate, unknown
from kafkalint.model import Cluster, Container, Directory, Mount, Node, platform_of
from kafkalint.model.facts import fact, once, subject
from kafkalint.model.facts.nodes import copies
from kafkalint.model.facts.settings import effective
from kafkalint.model.kinds import DirectoryPurpose, MountKind, StorageKind
from kafkalint.syntax.placeholders import placeholder

TEMPORARY = ("/tmp", "/var/tmp", "/run", "/var/run", "/dev/shm")
# Only its path shows the purpose of a mount. This pattern and `_AUXILIARY` are our lists of
# conventional names, which keep other mounts from being taken for data volumes.
_CONFIGURATION_PATH = regex(
    r"(?:/(?:conf|configs?|secrets|certs|localtime)/?|\.(?:properties|conf|cfg|jks|sh|sock))\Z"
)
PERSISTENT_MOUNT_KINDS: frozenset[MountKind] = frozenset({"volume", "bind"})
_AUXILIARY = (
    "secret",
    "cert",
    "conf",
    "etc",
    "ssl",
    "tls",
    "jmx",
    "plugin",
    "script",
    "opt",
    "bin",
)


@fact
def directories(node: Node) -> tuple[Directory, ...]:
    """Return the node's log and metadata directories, or ZooKeeper's dataDir and dataLogDir."""
    if node.explicit_directories is not None:
        return (
            *node.explicit_directories,
            *_configured_directory(node, "metadata.log.dir", "metadata"),
        )
    if node.software == "zookeeper":
        snapshots = _configured_directory(node, "dataDir", "snapshot") or _unknown_directory(
            node, "dataDir"
        )
        return (*snapshots, *_configured_directory(node, "dataLogDir", "journal"))
    return configured_log_directories(node)


def configured_log_directories(node: Node) -> tuple[Directory, ...]:
    """Return the log and metadata directories as the settings of a Kafka node spell them."""
    logs = effective(node, "log.dirs")
    key = "log.dirs"
    if logs.is_absent or (logs.is_known and not logs.data):
        logs, key = effective(node, "log.dir"), "log.dir"
    if not logs.is_known:
        return _unknown_directory(node, key)
    paths = logs.data if isinstance(logs.data, tuple) else str(logs.data).split(",")
    anchor = logs.origins[0] if logs.origins else node.anchor
    log_directories = tuple(
        Directory(path, anchor, node=node, path=Value(path, *_provenance_fields(logs)))
        for path in (str(item).strip() for item in paths)
        if path
    )
    return (*log_directories, *_configured_directory(node, "metadata.log.dir", "metadata"))


def _provenance_fields(value: Value[Any]) -> tuple[tuple[Origin, ...], Provenance, Reason]:
    return value.origins, value.provenance, value.reason


def _configured_directory(node: Node, key: str, purpose: DirectoryPurpose) -> tuple[Directory, ...]:
    value = effective(node, key)
    if not value.is_known or not value.data:
        return ()
    anchor = value.origins[0] if value.origins else node.anchor
    path = value.map(lambda data: str(data).strip())
    return (Directory(str(value.data).strip(), anchor, node=node, purpose=purpose, path=path),)


def _unknown_directory(node: Node, key: str) -> tuple[Directory, ...]:
    value = effective(node, key)
    if value.is_absent:
        return ()
    path = unknown(value.reason, *value.origins)
    directory = _literal_parent(node.settings.get(key))
    return (Directory("the data directory", node.anchor, node=node, path=path, parent=directory),)


def _literal_parent(text: Value[str] | None) -> str:
    """Return the literal directory of a path: /kafka for /kafka/logs-${HOSTNAME}.

    The result is "" if there is none.
    """
    if text is None or not text.is_known or "," in text.data:
        return ""
    open_part = placeholder(text.data)
    before = text.data.strip().partition(open_part)[0] if open_part else ""
    directory = posixpath.dirname(before) if before.startswith("/") else ""
    return "" if directory == "/" else directory


@subject("directory")
def all_directories(cluster: Cluster) -> Iterable[Directory]:
    """Return every data directory of every node."""
    return (directory for node in cluster.nodes for directory in directories(node))


@fact
def is_temporary(directory: Directory) -> Value[bool]:
    """Return whether the system may delete its files, at a reboot or after some days."""
    path = known(directory.parent, *directory.path.origins) if directory.parent else directory.path
    mount = mount_of(directory)
    if mount is not None and mount.kind == "volume":  # nothing clears it, wherever it is mounted
        return known(False, mount.origin)
    if mount is not None and mount.kind == "bind":
        return known(bool(_cleared_source(mount)), mount.origin)
    return path.map(is_temporary_path)


def _cleared_source(mount: Mount) -> str:
    """Return the source of a bind mount if it is a temporary host directory, otherwise ""."""
    source = str(mount.source.or_else("")) if mount.kind == "bind" else ""
    return source if source and is_temporary_path(source) else ""


@fact
def temporary_path(directory: Directory) -> str:
    """Return the temporary path of the directory, on the host if it is bind-mounted."""
    mount = mount_of(directory)
    return (_cleared_source(mount) if mount else "") or shown_path(directory)


def is_temporary_path(path: str) -> bool:
    """Return whether the system cleans up `path`, at a reboot or after some days."""
    return any(is_within(path, directory) for directory in TEMPORARY)


@fact
def is_writable(directory: Directory) -> Value[bool]:
    """Return whether the directory is not mounted read-only."""
    mount = mount_of(directory)
    origin = mount.origin if mount else directory.anchor
    return known(mount is None or not mount.read_only, origin)


@fact
def storage_kind(directory: Directory) -> Value[StorageKind]:
    """Return the kind of storage that holds the directory."""
    if not directory.kept_by.is_absent:
        return directory.kept_by
    container = directory.node.container
    if container is None:
        return is_temporary(directory).map(lambda cleared: "cleared" if cleared else "disk")
    if directory.path.is_unknown and not _has_one_mount(directory, container):
        return _storage_of_unknown_path(directory, container)
    return _container_storage(directory, container)


def _container_storage(directory: Directory, container: Container) -> Value[StorageKind]:
    path = data_file_path(directory)
    mount = mount_of(directory)
    image = [volume for volume in container.volumes_from_image if is_within(path, volume)]
    deepest = max(image, key=len, default="")
    for emptied in container.emptied:
        if is_within(path, normalize_path(emptied.data)):
            return known("emptied", *emptied.origins, *([mount.origin] if mount else ()))
    if mount is None and container.partial:
        return unknown(container.partial, directory.node.anchor)
    targets = [other.target for other in container.mounts if not other.target.is_known]
    if mount is None and targets:
        reason = phrase("unknown.no-value", name="a mount's target")
        return unknown(reason.with_inputs(targets[0].reason.inputs), directory.node.anchor)
    if mount is None:
        kind: StorageKind = "anonymous" if deepest else "container"
        # where a mount would be written
        beside = [other.origin for other in container.mounts[:1]] or _image_line(container)
        return known(kind, directory.node.anchor, *_written_origins(directory), *beside)
    if len(deepest) > len(normalize_path(mount.target.data)):
        return known("hidden", mount.origin, directory.node.anchor)
    if mount.kind == "tmpfs":
        return known("memory", mount.origin)
    if mount.kind in ("anonymous", "pod"):
        return known(mount.kind, mount.origin)
    if _has_name_of_container(directory, container):
        return known("renamed", mount.origin, directory.node.anchor)
    return known("host" if mount.kind == "bind" else "volume", mount.origin)


@fact
def is_persistent(directory: Directory) -> Value[bool]:
    """Return whether the directory's data outlives the process, the container and the pod."""
    kept = storage_kind(directory).map(lambda kind: kind in ("volume", "host", "disk"))
    temporary = is_temporary(directory)
    return negate(temporary) if kept.or_else(False) and temporary.or_else(False) else kept


def _image_line(container: Container) -> tuple[Origin, ...]:
    return container.image.reference.origins[:1] if container.image else ()


def _has_name_of_container(directory: Directory, container: Container) -> bool:
    """Return whether the path contains the host name that Docker generates per container."""
    written = directory.node.settings.get("log.dirs")
    text = written.or_else("") if written is not None and directory.path.is_unknown else ""
    is_docker = platform_of(directory.node.cluster).runs_on_docker
    is_made_up = container.hostname.is_absent and is_docker
    return "${HOSTNAME}" in text and is_made_up and container.network_mode.or_else("") != "host"


def _has_one_mount(directory: Directory, container: Container) -> bool:
    """Return whether nothing is mounted below the known part of the directory's path."""
    parent = directory.parent
    if not parent or any(not mount.target.is_known for mount in container.mounts):
        return False
    targets = [normalize_path(mount.target.data) for mount in container.mounts]
    return all(
        target == normalize_path(parent) or not is_within(target, parent) for target in targets
    )


def _storage_of_unknown_path(directory: Directory, container: Container) -> Value[StorageKind]:
    """Return "container" if nothing persistent is mounted, otherwise an unknown value."""
    if container.partial:
        return unknown(container.partial, directory.node.anchor)
    if not any(map(_may_hold_data, container.mounts)):
        return known("container", directory.node.anchor)
    return unknown(directory.path.reason, *directory.path.origins)


def _may_hold_data(mount: Mount) -> bool:
    is_for_data = not mount.read_only and not _CONFIGURATION_PATH.search(mount.target.or_else(""))
    return mount.kind in PERSISTENT_MOUNT_KINDS and is_for_data


def _written_origins(directory: Directory) -> tuple[Origin, ...]:
    return () if directory.path.is_default else directory.path.origins


def mount_of(directory: Directory) -> Mount | None:
    """Return the deepest mount whose target is the directory or above it."""
    container = directory.node.container
    if container is None or not (directory.path.is_known or directory.parent):
        return None
    deepest: Mount | None = None
    for mount in container.mounts:
        if mount.kind in ("secret", "config"):
            continue
        if not mount.target.is_known:
            continue
        target = normalize_path(mount.target.data)
        is_deeper = deepest is None or len(target) >= len(normalize_path(deepest.target.data))
        if is_within(data_file_path(directory), target) and is_deeper:
            deepest = mount
    return deepest


def data_file_path(directory: Directory) -> str:
    """Return the directory with the files: for ZooKeeper, version-2 inside (FileTxnSnapLog)."""
    path: str = directory.path.data if directory.path.is_known else directory.parent
    return posixpath.join(path, "version-2") if directory.node.software == "zookeeper" else path


@fact
def misplaced_mount(directory: Directory) -> Value[str]:
    """Return the target of a mount meant for data that contains no data directory; "" if none."""
    node, container = directory.node, directory.node.container
    if container is None or storage_kind(directory).or_else(None) not in (
        "container",
        "anonymous",
        "hidden",
    ):
        return known("", node.anchor)
    own = directories(node)
    if any(not other.path.is_known for other in own):
        return known("", node.anchor)
    targets = [data_file_path(other) for other in own]
    for mount in container.mounts:
        if mount.kind not in PERSISTENT_MOUNT_KINDS or not mount.target.is_known:
            continue
        target = normalize_path(mount.target.data)
        if storage_kind(directory).data == "hidden" and mount_of(directory) is mount:
            return known(target, mount.origin)
        is_exchange = str(mount.source.data) in _shared_host_directories(node.cluster)
        if is_exchange or not _is_for_data(mount, target):
            continue
        if not any(is_within(path, target) for path in targets):
            return known(target, mount.origin, *_written_origins(directory))
    return known("", node.anchor)


@once
def _shared_host_directories(cluster: Cluster) -> frozenset[str]:
    """Return the host directories that several containers mount, which hold no node's data."""
    containers = [node.container for node in cluster.nodes]
    containers += [service.container for service in cluster.related_services]
    sources = Counter(
        source
        for container in containers
        if isinstance(container, Container)
        for source in {str(m.source.data) for m in container.mounts if m.kind == "bind"}
    )
    return frozenset(source for source, count in sources.items() if count > 1)


def _is_for_data(mount: Mount, target: str) -> bool:
    """Return whether a mount is meant for data, not for certificates, configuration or plug-ins."""
    if posixpath.splitext(target)[1] or target.endswith(".sock"):
        return False
    parts = [part for part in target.lower().split("/") if part]
    if any(part.startswith(_AUXILIARY) for part in parts[-1:]) or parts[:1] == ["etc"]:
        return False
    if mount.kind == "volume":
        return True
    # Named volumes exist to keep data; bind mounts have many uses, so the name must indicate it.
    return any(word in parts[-1] for word in ("data", "kafka", "zookeeper")) if parts else False


@fact
def has_one_copy(node: Node) -> Value[bool]:
    """Return whether only one process runs from this description."""
    return copies(node).map(lambda number: number == 1)


@fact
def shown_path(directory: Directory) -> str:
    """Return the directory's path, or as much of it as is known; "" for nothing."""
    anywhere = f"{directory.parent}/*" if directory.parent else ""
    return str(directory.path.or_else("") or anywhere)


@lru_cache(maxsize=1024)
def normalize_path(path: str) -> str:
    """Return the path in its shortest form; the root for an empty path."""
    return posixpath.normpath(path) if path else "/"


def is_within(path: str, directory: str) -> bool:
    """Return whether a path is `directory` itself or below it."""
    path, directory = normalize_path(path), normalize_path(directory)
    return path == directory or path.startswith(directory.rstrip("/") + "/")
