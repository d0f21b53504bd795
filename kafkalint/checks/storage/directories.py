"""Checks that a data directory persists and that only its own node changes it."""

from __future__ import annotations

from kafkalint.checks import Problem, Problems, check
from kafkalint.model import Directory
from kafkalint.model.facts.nodes import copies
from kafkalint.model.facts.storage.data_directories import misplaced_mount, shown_path, storage_kind
from kafkalint.model.facts.storage.shared_directories import shared_with

_CODES_BY_STORAGE_KIND = {
    "anonymous": "no-volume",
    "container": "no-volume",
    "hidden": "no-volume",
    "memory": "in-memory",
    "pod": "ephemeral-volume",
    "cleared": "temporary-directory",
    "emptied": "deleted-at-start",
    "renamed": "hostname-in-path",
}


@check
def persistence(directory: Directory) -> Problems:
    """Yield a problem if the data does not outlive the container or a reboot."""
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
