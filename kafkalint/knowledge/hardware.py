"""Disks and machines of clouds that are fast only while they have burst credits."""

from __future__ import annotations

from kafkalint.core.package_data import json_table
from kafkalint.core.regex import regex

_ANY = 1 << 40
_BURSTS = [
    (regex(entry["type"]), entry.get("below", _ANY))
    for entry in json_table("cloud", "machines.json")["bursts"]
]


def burst(kind: str, size: int = 0) -> str:
    """Return the burstable type within `kind` ("t3.large", "gp2"), or "" if there is none."""
    for word in (kind, *kind.split("-")):
        for pattern, limit in _BURSTS:
            if pattern.fullmatch(word) and size < limit * 1000**3:
                return word
    return ""
