"""Data directories that several nodes use."""

from __future__ import annotations

import posixpath

from kafkalint.core.values import Value, all_origins, known, unknown
from kafkalint.model import Directory, Node
from kafkalint.model.facts import fact
from kafkalint.model.facts.nodes import may_run_together
from kafkalint.model.facts.storage.container_paths import normalize_path
from kafkalint.model.facts.storage.data_directories import (
    PERSISTENT_MOUNT_KINDS,
    data_file_path,
    directories,
    mount_of,
)
from kafkalint.model.facts.swarm import share_host


@fact
def shared_with(directory: Directory) -> Value[str]:
    """Return another node with the same data directory; "" if there is none."""
    node = directory.node
    mine = storage_identity(directory)
    if mine is None:
        return known("", directory.node.anchor)
    result = known("", node.anchor)
    for other_node in node.cluster.nodes:
        if other_node is node or not may_run_together(node, other_node):
            continue
        for other in directories(other_node):
            if storage_identity(other) != mine:
                continue
            origins = all_origins([_place_value(directory), _place_value(other)])
            if not _is_host_mount(directory) or share_host(node, other_node):
                return known(other_node.name, *origins)
            is_apart = node.separation.or_else("") == "required"
            if not is_apart and _constraints(node) == _constraints(other_node):
                result = unknown("the nodes share this path if they run on one host", *origins)
    return result


def _is_host_mount(directory: Directory) -> bool:
    """Return whether the directory is on a mount that has different data on each host."""
    mount = mount_of(directory)
    if mount is None or mount.shared_storage:
        return False
    return mount.kind != "volume" or directory.node.pod is None


def _constraints(node: Node) -> set[str]:
    written = node.container.constraints if node.container else ()
    return {" ".join(str(constraint.data).split()) for constraint in written}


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
    inside = posixpath.relpath(data_file_path(directory), normalize_path(mount.target.data))
    if "$" in inside:
        return None
    if mount.kind == "bind":
        return ("bind", "", posixpath.normpath(posixpath.join(mount.source.data, inside)))
    return ("volume", mount.source.data, inside)


def _place_value(directory: Directory) -> Value[str]:
    mount = mount_of(directory)
    return known("", mount.origin) if mount else directory.path
