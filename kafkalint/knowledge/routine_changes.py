"""Which differences between two revisions are routine: `schemas/data/changes/routine.yaml`."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from fnmatch import fnmatchcase
from functools import cache

import yaml

from kafkalint.core.package_data import read_data


def is_routine_setting(key: str) -> bool:
    """Return whether a setting is not for security, listeners, the quorum or directories."""
    return not _is_listed(key, "reported-settings")


def is_routine_variable(name: str) -> bool:
    """Return the same for a container's variable that does not become a setting."""
    return not _is_listed(name, "reported-variables")


def is_routine_key(path: str) -> bool:
    """Return whether a key of a definition is routine; `path` is dotted and has no list indexes."""
    return _has_listed_part(path, "routine-keys") and not _has_listed_part(path, "reported-keys")


def is_routine_kind(kind: str) -> bool:
    """Return whether objects of a Kubernetes kind, or resources of a type, may come and go."""
    return _is_listed(kind, "routine-kinds") and not _is_listed(kind, "reported-kinds")


def is_ordered(key: str) -> bool:
    """Return whether the order of the items matters in a list with this key."""
    return _is_listed(key, "ordered-keys")


def is_per_node(name: str) -> bool:
    """Return whether a setting, a key or a kind gets a further item for each added node."""
    return _has_listed_part(name, "per-node")


def _is_listed(name: str, section: str) -> bool:
    return any(fnmatchcase(name.lower(), pattern.lower()) for pattern in _table()[section])


def _has_listed_part(path: str, section: str) -> bool:
    enclosed = f".{path.lower()}."
    return any(fnmatchcase(enclosed, f"*.{pattern.lower()}.*") for pattern in _table()[section])


@cache
def _table() -> Mapping[str, Sequence[str]]:
    content = read_data("schemas", "data", "changes", "routine.yaml")
    table: Mapping[str, Sequence[str]] = yaml.load(content, yaml.CSafeLoader)
    return table
