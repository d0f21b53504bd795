"""Data directories that several nodes use."""

from __future__ import annotations

import posixpath

from kafkalint.core.values import Value, all_origins, known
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


@fact
def shared_with(directory: Directory) -> Value[str]:
    """Return another node with the same data directory; "" if there is none."""
    node = directory.node
    mine = storage_identity(directory)
    if mine is None:
        return known("", directory.node.anchor)
    for other_node in directory.node.cluster.nodes:
        if other_node is node or not may_run_together(node, other_node):
            continue
        for other in directories(other_node):
            theirs = storage_identity(other)
            if theirs == mine and not _has_own_machine(directory, other_node):
                origins = all_origins([_place_value(directory), _place_value(other)])
                return known(other_node.name, *origins)
    return known("", directory.node.anchor)


def _has_own_machine(directory: Directory, other: Node) -> bool:
    """Return whether the files place the volume on a host where `other` does not run."""
    mount = mount_of(directory)
    is_claim = mount is not None and mount.kind == "volume" and directory.node.pod is not None
    if is_claim or (mount is not None and mount.shared_storage):
        return False
    is_apart = directory.node.separation.or_else("") == "required"
    return is_apart or _constraints(directory.node) != _constraints(other)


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
