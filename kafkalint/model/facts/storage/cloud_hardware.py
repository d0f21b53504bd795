"""Ephemeral and burstable disks and instances in clouds."""

from __future__ import annotations

from collections.abc import Iterable

from kafkalint.core.record import field
from kafkalint.core.regex import regex
from kafkalint.core.values import Value, absent, known
from kafkalint.knowledge.hardware import burst
from kafkalint.model import Cluster, Directory, Entity, Machine
from kafkalint.model.facts import fact, subject
from kafkalint.model.facts.storage.data_directories import all_directories, mount_of

_MACHINE_DISK = regex(r"(?i)(?<![a-z])local(?![a-z])|host-?path|(?<![a-z])nvme(?![a-z])")


class Hardware(Entity):
    """A disk or a machine of a cloud; `burst` is its type where that is fast only in bursts."""

    burst: Value[str] = field(kw_only=True)


@subject("hardware")
def hardware(cluster: Cluster) -> Iterable[Hardware]:
    """Yield the disks and machines of a cloud whose type is known."""
    for service in cluster.related_services:
        if isinstance(service, Machine) and (kind := service.burstable_type).is_known:
            yield Hardware(service.name, kind.origins[0], burst=kind)
    for directory in all_directories(cluster):
        kind, size = _disk(directory)
        if kind.is_known and directory.node.software == "kafka":
            burstable = burst(str(kind.data), size.or_else(0) or 0)
            kind = known(burstable, *kind.origins) if burstable else absent(*kind.origins)
            yield Hardware(f"data of {directory.node.name}", directory.anchor, burst=kind)


def _disk(directory: Directory) -> tuple[Value[str], Value[int]]:
    mount = mount_of(directory)
    return (mount.disk_type, mount.size) if mount else (directory.disk_type, directory.total)


@fact
def machine_disk(directory: Directory) -> Value[str]:
    """Return the storage class if its name suggests node-local disks; absent otherwise."""
    kind, _ = _disk(directory)
    return kind if _MACHINE_DISK.search(kind.or_else("") or "") else absent()
