"""Data directories of nodes, and whether their data survives a new container or a reboot."""

import posixpath
from collections.abc import Iterable
from functools import lru_cache

from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Value, known, negate, unknown
from kafkalint.model import Cluster, Container, Directory, Mount, Node, platform_of
from kafkalint.model.facts import fact, once, subject
from kafkalint.model.facts.nodes import all_containers, brokers, copies, is_scaled_to_zero
from kafkalint.model.facts.settings import effective, setting_text
from kafkalint.model.kinds import DirectoryPurpose, MountKind, StorageKind
from kafkalint.model.nodes import UNKNOWN_DIRECTORY
from kafkalint.syntax.placeholders import placeholder

TEMPORARY = ("/tmp", "/var/tmp", "/run", "/var/run", "/dev/shm")
# Only its path shows the purpose of a mount. This pattern and `_NON_DATA_PREFIXES` are our lists of
# conventional names, which keep other mounts from being taken for data volumes.
_CONFIGURATION_PATH = regex(
    r"(?:/(?:conf|configs?|secrets|certs|localtime)/?|\.(?:properties|conf|cfg|jks|sh|sock))\Z"
)
_DOCKER_VOLUMES = "/var/lib/docker/volumes"
PERSISTENT_MOUNT_KINDS: frozenset[MountKind] = frozenset({"volume", "bind"})
_NON_DATA_PREFIXES = (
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
        metadata = _configured_directory(node, "metadata.log.dir", "metadata")
        return node.explicit_directories + metadata
    if node.software != "zookeeper":
        return configured_log_directories(node)
    snapshots = _configured_directory(node, "dataDir", "snapshot")
    if not snapshots:
        snapshots = _unknown_directory(node, "dataDir")
    return snapshots + _configured_directory(node, "dataLogDir", "journal")


def configured_log_directories(node: Node) -> tuple[Directory, ...]:
    """Return the log and metadata directories as the settings of a Kafka node spell them."""
    key = _log_directories_key(node)
    setting: Value[str | tuple[str, ...]] = effective(node, key)
    if not setting.is_known:
        return _unknown_directory(node, key)
    entries = setting.data
    if isinstance(entries, str):
        entries = tuple(entries.split(","))

    anchor = next(iter(setting.origins), node.anchor)
    log_directories = []
    for entry in entries:
        path = Value(entry.strip(), setting.origins, setting.provenance, setting.reason)
        if path.data:
            log_directories.append(Directory(path.data, anchor, node=node, path=path))
    return (*log_directories, *_configured_directory(node, "metadata.log.dir", "metadata"))


def _log_directories_key(node: Node) -> str:
    """Return "log.dirs", or its fallback "log.dir" if it is empty or not set."""
    log_dirs = effective(node, "log.dirs")
    if log_dirs.is_unknown or log_dirs.or_else(()):
        return "log.dirs"
    return "log.dir"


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
    return (Directory(UNKNOWN_DIRECTORY, node.anchor, node=node, path=path, parent=directory),)


def _literal_parent(setting: Value[str] | None) -> str:
    """Return the literal directory of a path: /kafka for /kafka/logs-${HOSTNAME}.

    The result is "" if there is none.
    """
    if setting is None or not setting.is_known or "," in setting.data:
        return ""
    unresolved = placeholder(setting.data)
    if not unresolved:
        return ""
    literal_prefix, _, _ = setting.data.strip().partition(unresolved)
    parent = posixpath.dirname(literal_prefix)
    if not posixpath.isabs(parent) or parent == "/":
        return ""
    return parent


@subject("directory")
def all_directories(cluster: Cluster) -> Iterable[Directory]:
    """Return the data directories of all nodes, except an empty pool beside running brokers."""
    is_stopped = all(map(is_scaled_to_zero, brokers(cluster)))
    for node in cluster.nodes:
        if is_stopped or not is_scaled_to_zero(node):
            yield from directories(node)


@fact
def is_temporary(directory: Directory) -> Value[bool]:
    """Return whether the system may delete its files, at a reboot or after some days."""
    mount = mount_of(directory)
    if mount is not None and mount.kind == "volume":
        return known(False, mount.origin)  # Nothing clears a volume, wherever it is mounted.
    if mount is not None and mount.kind == "bind":
        return known(_binds_temporary_path(mount), mount.origin)
    if directory.parent:
        return known(is_temporary_path(directory.parent), *directory.path.origins)
    return directory.path.map(is_temporary_path)


def _binds_temporary_path(mount: Mount) -> bool:
    return mount.kind == "bind" and is_temporary_path(mount.source.or_else(""))


@fact
def temporary_path(directory: Directory) -> str:
    """Return the temporary path of the directory, on the host if it is bind-mounted."""
    mount = mount_of(directory)
    if mount is not None and _binds_temporary_path(mount):
        return mount.source.data
    return shown_path(directory)


def is_temporary_path(path: str) -> bool:
    """Return whether the system cleans up `path`, at a reboot or after some days."""
    return any(is_within(path, directory) for directory in TEMPORARY)


@fact
def is_writable(directory: Directory) -> Value[bool]:
    """Return whether the directory is not mounted read-only."""
    mount = mount_of(directory)
    if mount is None:
        return known(True, directory.anchor)
    return known(not mount.read_only, mount.origin)


@fact
def storage_kind(directory: Directory) -> Value[StorageKind]:
    """Return the kind of storage that holds the directory."""
    if not directory.kept_by.is_absent:
        return directory.kept_by
    container = directory.node.container
    if container is None:
        return is_temporary(directory).map(lambda cleared: "cleared" if cleared else "disk")
    if directory.path.is_unknown and not _parent_decides_mount(directory, container):
        return _storage_of_unknown_path(directory, container)
    return _container_storage(directory, container)


def _container_storage(directory: Directory, container: Container) -> Value[StorageKind]:
    mount = mount_of(directory)
    for emptied in container.emptied:
        if is_within(data_file_path(directory), emptied.data):
            origins = emptied.origins
            if mount is not None:
                origins += (mount.origin,)
            return known("emptied", *origins)
    if mount is None:
        return _unmounted_storage(directory, container)
    return _mounted_storage(directory, container, mount)


def _unmounted_storage(directory: Directory, container: Container) -> Value[StorageKind]:
    anchor = directory.node.anchor
    if container.incomplete_reason:
        return unknown(container.incomplete_reason, anchor)
    for mount in container.mounts:
        if not mount.target.is_known:
            reason = phrase("unknown.no-value", name=phrase("part.mount-target"))
            return unknown(reason.with_inputs(mount.target.reason.inputs), anchor)

    origins = (anchor, *_written_origins(directory), *_new_mount_origins(container))
    if _image_volume(directory, container):
        return known("anonymous", *origins)
    return known("container", *origins)


def _mounted_storage(
    directory: Directory, container: Container, mount: Mount
) -> Value[StorageKind]:
    image_volume = _image_volume(directory, container)
    is_image_volume_deeper = len(image_volume) > len(normalize_path(mount.target.data))
    if is_image_volume_deeper:
        return known("hidden", mount.origin, directory.node.anchor)
    if mount.has_unknown_kind:
        return mount.source.propagate()
    if mount.kind == "tmpfs":
        return known("memory", mount.origin)
    if mount.kind in ("anonymous", "pod"):
        return known(mount.kind, mount.origin)
    if _contains_generated_hostname(directory, container):
        return known("renamed", mount.origin, directory.node.anchor)
    if mount.kind == "bind":
        return known("host", mount.origin)
    return known("volume", mount.origin)


def _image_volume(directory: Directory, container: Container) -> str:
    """Return the deepest VOLUME of the image that contains the directory's files, or ""."""
    path = data_file_path(directory)
    volumes = [volume for volume in container.volumes_from_image if is_within(path, volume)]
    return max(volumes, key=len, default="")


def _new_mount_origins(container: Container) -> tuple[Origin, ...]:
    """Return the location beside which a mount would be written, if there is one."""
    if container.mounts:
        return (container.mounts[0].origin,)
    if container.image is not None:
        return container.image.reference.origins[:1]
    return ()


@fact
def is_persistent(directory: Directory) -> Value[bool]:
    """Return whether the directory's data outlives the process, the container and the pod."""
    is_kept = storage_kind(directory).map(lambda kind: kind in ("volume", "host", "disk"))
    temporary = is_temporary(directory)
    if is_kept.is_true and temporary.is_true:
        return negate(temporary)
    machine = directory.node.machine
    if is_kept.is_true and machine is not None:
        for path, doubt in machine.doubtful_paths.items():
            if is_within(path_on_machine(directory) or path, path):
                return doubt
    return is_kept


def path_on_machine(directory: Directory) -> str:
    """Return the directory of the host that holds the data, or "" if it is unknown."""
    mount = mount_of(directory)
    if mount is None:
        return data_file_path(directory)
    if mount.kind == "volume":
        return _DOCKER_VOLUMES
    if not mount.source.or_else(""):
        return ""
    target = normalize_path(mount.target.data)
    return normalize_path(mount.source.data + data_file_path(directory).removeprefix(target))


def _contains_generated_hostname(directory: Directory, container: Container) -> bool:
    """Return whether the path contains the host name that Docker generates per container."""
    node = directory.node
    if not directory.path.is_unknown or "${HOSTNAME}" not in setting_text(node, "log.dirs"):
        return False
    if not platform_of(node.cluster).runs_on_docker:
        return False
    return container.hostname.is_absent and container.network_mode.get() != "host"


def _parent_decides_mount(directory: Directory, container: Container) -> bool:
    """Return whether nothing is mounted below the known part of the directory's path."""
    if not directory.parent:
        return False
    parent = normalize_path(directory.parent)
    for mount in container.mounts:
        if not mount.target.is_known:
            return False
        target = normalize_path(mount.target.data)
        if target != parent and is_within(target, parent):
            return False
    return True


def _storage_of_unknown_path(directory: Directory, container: Container) -> Value[StorageKind]:
    """Return "container" if nothing persistent is mounted, otherwise an unknown value."""
    if container.incomplete_reason:
        return unknown(container.incomplete_reason, directory.node.anchor)
    if not any(map(_may_hold_data, container.mounts)):
        return known("container", directory.node.anchor)
    return unknown(directory.path.reason, *directory.path.origins)


def _may_hold_data(mount: Mount) -> bool:
    is_for_data = not mount.read_only and not _CONFIGURATION_PATH.search(mount.target.or_else(""))
    return mount.kind in PERSISTENT_MOUNT_KINDS and is_for_data


def _written_origins(directory: Directory) -> tuple[Origin, ...]:
    if directory.path.is_default:
        return ()
    return directory.path.origins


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
    path = directory.path.or_else(directory.parent)
    if directory.node.software == "zookeeper":
        return posixpath.join(path, "version-2")
    return path


@fact
def misplaced_mount(directory: Directory) -> Value[str]:
    """Return the target of a mount meant for data that contains no data directory; "" if none."""
    node = directory.node
    kind = storage_kind(directory).or_else(None)
    if node.container is None or kind not in ("container", "anonymous", "hidden"):
        return known("", node.anchor)
    if not all(other.path.is_known for other in directories(node)):
        return known("", node.anchor)

    for mount in node.container.mounts:
        if mount.kind not in PERSISTENT_MOUNT_KINDS or not mount.target.is_known:
            continue
        target = normalize_path(mount.target.data)
        if kind == "hidden" and mount_of(directory) is mount:
            return known(target, mount.origin)
        if mount.source.or_else(None) in _shared_host_directories(node.cluster):
            continue
        if _is_for_data(mount, target) and not _contains_data_directory(target, node):
            return known(target, mount.origin, *_written_origins(directory))
    return known("", node.anchor)


def _contains_data_directory(target: str, node: Node) -> bool:
    return any(is_within(data_file_path(directory), target) for directory in directories(node))


@once
def _shared_host_directories(cluster: Cluster) -> frozenset[str | None]:
    """Return the host directories that several containers mount, which hold no node's data.

    None stands for the unknown ones, which may be the same.
    """
    seen: set[str | None] = set()
    shared: set[str | None] = set()
    for container in all_containers(cluster):
        sources = {mount.source.or_else(None) for mount in container.mounts if mount.kind == "bind"}
        shared |= seen & sources
        seen |= sources
    return frozenset(shared)


def _is_for_data(mount: Mount, target: str) -> bool:
    """Return whether a mount is meant for data, not for certificates, configuration or plug-ins."""
    _, extension = posixpath.splitext(target)
    if extension or target.endswith(".sock"):
        return False
    segments = target.lower().strip("/").split("/")
    name = segments[-1]
    if segments[0] == "etc" or name.startswith(_NON_DATA_PREFIXES):
        return False
    if mount.kind == "volume":
        return True
    # Named volumes exist to keep data; bind mounts have many uses, so the name must indicate it.
    return any(word in name for word in ("data", "kafka", "zookeeper"))


@fact
def has_one_copy(node: Node) -> Value[bool]:
    """Return whether only one process runs from this description."""
    return copies(node).map(lambda number: number == 1)


@fact
def shown_path(directory: Directory) -> str:
    """Return the directory's path, or as much of it as is known; "" for nothing."""
    path = directory.path.or_else("")
    if not path and directory.parent:
        return f"{directory.parent}/*"
    return path


@lru_cache(maxsize=1024)
def normalize_path(path: str) -> str:
    """Return the path in its shortest form; the root for an empty path."""
    return posixpath.normpath(path) if path else "/"


def is_within(path: str, directory: str) -> bool:
    """Return whether a path is `directory` itself or below it."""
    path = normalize_path(path)
    directory = normalize_path(directory)
    return path == directory or path.startswith(directory.rstrip("/") + "/")
