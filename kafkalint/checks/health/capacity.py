"""Checks that disks can hold the data that topics retain."""

from __future__ import annotations

from kafkalint.checks import Problem, Problems, check
from kafkalint.core.values import all_origins
from kafkalint.model import Node
from kafkalint.model.facts.storage.amounts import format_bytes
from kafkalint.model.facts.storage.disk_capacity import (
    disk_bytes,
    longest_retention,
    needed_bytes,
    retained_bytes,
)

_HOUR_MS = 3_600_000


@check
def disk_capacity(node: Node) -> Problems:
    """Yield a problem if the broker's disks can fill up before retention deletes anything."""
    disk, needed = disk_bytes(node), needed_bytes(node)
    if disk.need() >= needed.need():
        return
    origins, size = all_origins([disk, needed]), disk.map(format_bytes)
    if needed.data <= retained_bytes(node).or_else(0):
        yield Problem("size-limits-too-high", origins, disk=size, needed=needed.map(format_bytes))
    else:
        age = longest_retention(node)
        hours = age.map(lambda millis: f"{round(millis / _HOUR_MS, 2):.10g}")
        rate = format_bytes(disk.data * 1000 // age.data)
        yield Problem("no-size-limit", origins, disk=size, hours=hours, rate=rate)
