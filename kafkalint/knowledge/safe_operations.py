"""The operations that are safe for a running cluster.

`schemas/data/changes/safe-operations.yaml` has the table, and explains its operations and groups.
A path is dotted and has no list indexes.
"""

from collections.abc import Iterable, Mapping, Sequence
from fnmatch import fnmatchcase
from functools import cache
from typing import Literal, TypedDict, get_args

import yaml

from kafkalint.core.package_data import read_data

Operation = Literal[
    "any",
    "logs",
    "decided",
    "decided-lower",
    "version",
    "decided-version",
    "raised-number",
    "raised-size",
    "raised-duration",
    "raised-heap",
    "raised-tier",
    "first-set",
    "removable",
    "switched-on",
    "switched-off",
    "appended",
    "except",
    "granted",
    "scoped",
]
type Group = Literal[
    "observing",
    "addable",
    "decided",
    "per-node",
    "kafka",
    "ambient",
    "policies",
    "linked",
    "applications",
]
type KeyList = Literal["per-node-keys", "ordered-keys", "variable-keys"]

_OPERATIONS: tuple[Operation, ...] = get_args(Operation)

type _Row = Mapping[Operation | Literal["kinds", "narrow", "unsafe"], Sequence[str]]
_Table = TypedDict(
    "_Table",
    {
        "operations": Sequence[_Row],
        "groups": Mapping[Group, Sequence[str]],
        "per-node-keys": Sequence[str],
        "ordered-keys": Sequence[str],
        "variable-keys": Sequence[str],
        "equivalent-keys": Sequence[str],
        "defaults": Mapping[str, str],
        "tiers": Sequence[str],
    },
)


def operations_of(kind: str, path: str) -> set[Operation]:
    """Return the operations under which the table lists a key of a kind of object."""
    operations: set[Operation] = set()
    for row in _rows(kind):
        operations |= {name for name in _OPERATIONS if _is_within_any(path, row.get(name, ()))}
    return operations


def is_listed_value(kind: str, text: str, name: Literal["narrow", "unsafe"]) -> bool:
    """Return whether a value is a narrow grant, or makes every operation unsafe."""
    patterns = (pattern for row in _rows(kind) for pattern in row.get(name, ()))
    return any(fnmatchcase(text.lower(), pattern.lower()) for pattern in patterns)


def default_amount(path: str) -> str:
    """Return the amount that applies if a key is not set, or "" if none is listed."""
    defaults = _table()["defaults"].items()
    return next((amount for key, amount in defaults if _is_within_any(path, [key])), "")


@cache
def is_in_group(kind: str, group: Group) -> bool:
    """Return whether a group has a kind or an API group of Kubernetes, or a type of resource."""
    return any(fnmatchcase(kind, pattern) for pattern in _table()["groups"][group])


def is_listed_key(path: str, name: KeyList) -> bool:
    """Return whether a list of the table has a key, or one above it."""
    return _is_within_any(path, _table()[name])


def tiers() -> Sequence[str]:
    """Return the names of sizes, each twice the previous one."""
    return _table()["tiers"]


def fallback_key(path: str) -> str:
    """Return the key whose amount applies if this one is not set, or else the key itself.

    In Compose that is its other notation. In Kubernetes, a request defaults to the limit.
    """
    for pair in _table()["equivalent-keys"]:
        first, second = pair.split()
        if path in (first, second):
            return second if path == first else first
    return path.replace("resources.requests.", "resources.limits.")


def _is_within_any(path: str, keys: Iterable[str]) -> bool:
    enclosed = f".{path.lower()}."
    for key in keys:
        start = "" if key.startswith("*") else "."
        if fnmatchcase(enclosed, f"{start}{key.lower()}.*"):
            return True
    return False


@cache
def _rows(kind: str) -> list[_Row]:
    rows = _table()["operations"]
    return [row for row in rows if any(fnmatchcase(kind, pattern) for pattern in row["kinds"])]


@cache
def _table() -> _Table:
    content = read_data("schemas", "data", "changes", "safe-operations.yaml")
    table: _Table = yaml.load(content, yaml.CSafeLoader)
    return table
