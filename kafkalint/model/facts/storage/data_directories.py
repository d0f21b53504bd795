"""Data directories of nodes, and whether their data survives a new container or a reboot."""

from __future__ import annotations

import posixpath
from collections import Counter
from collections.abc import Iterable
from typing import Any

from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Provenance, Value, absent, known, negate, unknown
from kafkalint.model import Cluster, Container, Directory, Mount, Node
from kafkalint.model.facts import fact, once, subject
from kafkalint.model.facts.nodes.roles import copies
from kafkalint.model.facts.settings.effective_settings import effective
from kafkalint.model.facts.storage.container_paths import is_within, normal
from kafkalint.syntax.placeholders import placeholder

TEMPORARY = ("/tmp", "/var/tmp", "/run", "/var/run", "/dev/shm")
_OF_LOG_FILES = regex(
    r"/var/log(?:/|\Z)|/(?:opt|usr/local|usr/share|home/[\w.-]+)/kafka[^/]*/logs(?:/|\Z)"
)
KEPT = frozenset({"volume", "bind"})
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
    """log.dirs (or log.dir) and metadata.log.dir of Kafka, dataDir and dataLogDir of ZooKeeper."""
    if node.explicit_directories is not None:
        return (*node.explicit_directories, *_written(node, "metadata.log.dir", "metadata"))
    if node.software == "zookeeper":
        snapshots = _written(node, "dataDir", "snapshot") or _unknown_directory(node, "dataDir")
        return (*snapshots, *_written(node, "dataLogDir", "journal"))
    logs = effective(node, "log.dirs")
    key = "log.dirs"
    if logs.is_absent or (logs.is_known and not logs.data):
        logs, key = effective(node, "log.dir"), "log.dir"
    if not logs.is_known:
        return _unknown_directory(node, key)
    paths = logs.data if isinstance(logs.data, tuple) else str(logs.data).split(",")
    anchor = logs.origins[0] if logs.origins else node.anchor
    log_directories = tuple(
        Directory(path, anchor, node=node, path=Value(path, *_how(logs)))
        for path in (str(item).strip() for item in paths)
        if path
    )
    return (*log_directories, *_written(node, "metadata.log.dir", "metadata"))


def _how(value: Value[Any]) -> tuple[tuple[Origin, ...], Provenance, str]:
    return value.origins, value.provenance, value.reason


def _written(node: Node, key: str, purpose: str) -> tuple[Directory, ...]:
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
    folder = _literal_folder(node.settings.get(key))
    return (Directory("the data directory", node.anchor, node=node, path=path, folder=folder),)


def _literal_folder(text: Value[str] | None) -> str:
    """The literal folder of a path: /kafka for /kafka/logs-${HOSTNAME}; "" if there is none."""
    if text is None or not text.is_known or "," in text.data:
        return ""
    open_part = placeholder(text.data)
    before = text.data.strip().partition(open_part)[0] if open_part else ""
    folder = posixpath.dirname(before) if before.startswith("/") else ""
    return "" if folder == "/" else folder


@subject("directory")
def all_directories(cluster: Cluster) -> Iterable[Directory]:
    """Every data directory of every node."""
    return (directory for node in cluster.nodes for directory in directories(node))


@fact
def is_temporary(directory: Directory) -> Value[bool]:
    """Whether the system may delete its files, at a reboot or after some days."""
    path = known(directory.folder, *directory.path.origins) if directory.folder else directory.path
    mount = mount_of(directory)
    if mount is not None and mount.kind == "volume":  # nothing clears it, wherever it is mounted
        return known(False, mount.origin)
    if mount is not None and mount.kind == "bind":
        return known(bool(_cleared_source(mount)), mount.origin)
    return path.map(is_cleared)


def _cleared_source(mount: Mount) -> str:
    """The temporary directory of the machine that is mounted; "" where it is another one."""
    source = str(mount.source.or_else("")) if mount.kind == "bind" else ""
    return source if source and is_cleared(source) else ""


@fact
def temporary_path(directory: Directory) -> str:
    """Its path where the system clears it: that of the machine, if it is mounted from there."""
    mount = mount_of(directory)
    return (_cleared_source(mount) if mount else "") or shown_path(directory)


def is_cleared(path: str) -> bool:
    """Whether the system deletes what is there, at a reboot or after some days."""
    return any(is_within(path, folder) for folder in TEMPORARY)


@fact
def is_among_log_files(directory: Directory) -> Value[bool]:
    """Whether a machine keeps log files there: Kafka's own are in `logs` beside its programs."""
    if directory.node.container is not None:
        return known(False, directory.anchor)
    return directory.path.map(lambda path: _OF_LOG_FILES.match(normal(path)) is not None)


@fact
def is_mounted(directory: Directory) -> Value[bool]:
    """Whether a volume or a host directory is mounted at or above it."""
    return directory.path.map(lambda _: mount_of(directory) is not None)


@fact
def is_writable(directory: Directory) -> Value[bool]:
    """Whether it is not mounted read-only."""
    mount = mount_of(directory)
    origin = mount.origin if mount else directory.anchor
    return known(mount is None or not mount.read_only, origin)


@fact
def storage_kind(directory: Directory) -> Value[str]:
    """Where its data is: "volume", "host", "anonymous", "memory", "container", or "disk" of a VM.

    "pod" is an emptyDir of Kubernetes, "renamed" a folder that every new container looks for
    under another name.

    "anonymous" is a volume that only the image declares: the next container gets a new one.
    "hidden" is such a volume below a mount, "cleared" a temporary directory, and "emptied" one
    whose files the container's own command deletes.
    """
    if not directory.kept_by.is_absent:
        return directory.kept_by
    container = directory.node.container
    if container is None:
        return is_temporary(directory).map(lambda cleared: "cleared" if cleared else "disk")
    if directory.path.is_unknown and not _has_one_mount(directory, container):
        return _storage_of_unknown_path(directory, container)
    path = innermost(directory)
    mount = mount_of(directory)
    image = [volume for volume in container.volumes_from_image if is_within(path, volume)]
    deepest = max(image, key=len, default="")
    for folder in container.emptied:
        if is_within(path, normal(folder.data)):
            return known("emptied", *folder.origins, *([mount.origin] if mount else ()))
    if mount is None and container.partial:
        return unknown(container.partial, directory.node.anchor)
    if mount is None and any(not each.target.is_known for each in container.mounts):
        return unknown("a mount's target has no value in these files", directory.node.anchor)
    if mount is None:
        text = "anonymous" if deepest else "container"
        # where a mount would be written
        beside = [each.origin for each in container.mounts[:1]] or _image_line(container)
        return known(text, directory.node.anchor, *_written_origins(directory), *beside)
    if len(deepest) > len(normal(mount.target.data)):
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
    """Whether its data outlives the process, the container and the pod."""
    kept = storage_kind(directory).map(lambda kind: kind in ("volume", "host", "disk"))
    temporary = is_temporary(directory)
    return negate(temporary) if kept.or_else(False) and temporary.or_else(False) else kept


def _image_line(container: Container) -> tuple[Origin, ...]:
    return container.image.reference.origins[:1] if container.image else ()


def _has_name_of_container(directory: Directory, container: Container) -> bool:
    """Whether the path has the host name in it, which Docker makes up for each container."""
    written = directory.node.settings.get("log.dirs")
    text = written.or_else("") if written is not None and directory.path.is_unknown else ""
    is_docker = directory.node.cluster.platform in ("compose", "swarm")
    is_made_up = container.hostname.is_absent and is_docker
    return "${HOSTNAME}" in text and is_made_up and container.network_mode.or_else("") != "host"


def _has_one_mount(directory: Directory, container: Container) -> bool:
    """Whether its literal folder decides where the data is: nothing is mounted below it."""
    folder = directory.folder
    if not folder or any(not mount.target.is_known for mount in container.mounts):
        return False
    targets = [normal(mount.target.data) for mount in container.mounts]
    return all(target == normal(folder) or not is_within(target, folder) for target in targets)


def _storage_of_unknown_path(directory: Directory, container: Container) -> Value[str]:
    """The storage of a directory with an unknown path: the container if nothing is mounted."""
    if container.partial:
        return unknown(container.partial, directory.node.anchor)
    if not any(mount.kind in KEPT for mount in container.mounts):
        return known("container", directory.node.anchor)
    return unknown(directory.path.reason, *directory.path.origins)


def _written_origins(directory: Directory) -> tuple[Origin, ...]:
    return () if directory.path.is_default else directory.path.origins


def mount_of(directory: Directory) -> Mount | None:
    """The deepest mount whose target is the directory or above it."""
    container = directory.node.container
    if container is None or not (directory.path.is_known or directory.folder):
        return None
    deepest: Mount | None = None
    for mount in container.mounts:
        if mount.kind in ("secret", "config"):
            continue
        if not mount.target.is_known:
            continue
        target = normal(mount.target.data)
        is_deeper = deepest is None or len(target) >= len(normal(deepest.target.data))
        if is_within(innermost(directory), target) and is_deeper:
            deepest = mount
    return deepest


def innermost(directory: Directory) -> str:
    """The directory with the files: for ZooKeeper, version-2 inside (FileTxnSnapLog)."""
    path: str = directory.path.data if directory.path.is_known else directory.folder
    return posixpath.join(path, "version-2") if directory.node.software == "zookeeper" else path


@fact
def misplaced_mount(directory: Directory) -> Value[str]:
    """The target of a mount meant for data that contains no data directory; "" if none."""
    node, container = directory.node, directory.node.container
    if container is None or storage_kind(directory).or_else("") not in (
        "container",
        "anonymous",
        "hidden",
    ):
        return known("", node.anchor)
    own = directories(node)
    if any(not each.path.is_known for each in own):
        return known("", node.anchor)
    targets = [innermost(each) for each in own]
    for mount in container.mounts:
        if mount.kind not in KEPT or not mount.target.is_known:
            continue
        target = normal(mount.target.data)
        if storage_kind(directory).data == "hidden" and mount_of(directory) is mount:
            return known(target, mount.origin)
        is_exchange = str(mount.source.data) in _shared_folders(node.cluster)
        if is_exchange or not _is_for_data(mount, target):
            continue
        if not any(is_within(path, target) for path in targets):
            return known(target, mount.origin, *_written_origins(directory))
    return known("", node.anchor)


@once
def _shared_folders(cluster: Cluster) -> frozenset[str]:
    """Folders of the host that several containers have: none of them keeps its own data there."""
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
    """Whether a mount is meant for data, not for certificates, configuration or plug-ins."""
    if posixpath.splitext(target)[1] or target.endswith(".sock"):
        return False
    parts = [part for part in target.lower().split("/") if part]
    if any(part.startswith(_AUXILIARY) for part in parts[-1:]) or parts[:1] == ["etc"]:
        return False
    if mount.kind == "volume":
        return True
    return any(word in parts[-1] for word in ("data", "kafka", "zookeeper")) if parts else False


@fact
def log_directory_count(node: Node) -> Value[int]:
    """Number of log directories (JBOD) of the broker."""
    own = [each for each in directories(node) if each.purpose == "log"]
    for each in own:
        if not each.path.is_known:
            return unknown(each.path.reason, *each.path.origins)
    if not own:
        return absent(node.anchor)
    return known(len(own), *own[0].path.origins)


@fact
def has_one_copy(node: Node) -> Value[bool]:
    """Whether only one process runs from this description."""
    return copies(node).map(lambda number: number == 1)


@fact
def shown_path(directory: Directory) -> str:
    """Its path, or as much of it as is known; "" for nothing."""
    anywhere = f"{directory.folder}/*" if directory.folder else ""
    return str(directory.path.or_else("") or anywhere)
