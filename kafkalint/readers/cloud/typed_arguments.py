"""Conversion of arguments to numbers, booleans, texts and lists."""

from __future__ import annotations

from collections.abc import Iterable
from typing import Any

from kafkalint.core.values import Value, known, quotable, unknown
from kafkalint.readers.cloud.assembled_text import LocatedText
from kafkalint.readers.cloud.resource import Reference, Resource, walk_values
from kafkalint.syntax.numbers import whole_number

_TRUE, _FALSE = frozenset({"true", "1", "yes"}), frozenset({"false", "0", "no"})


def integer(value: Value[Any]) -> Value[int]:
    """Convert a number or numeric string to an integer; unknown if invalid."""
    data = value.data
    if not value.is_known or (isinstance(data, int) and not isinstance(data, bool)):
        return value
    if isinstance(data, float) and data.is_integer():
        return value.map(int)
    if isinstance(data, str) and whole_number(data.strip()) is not None:
        return value.map(int)
    return _unusable(value, "not a whole number")


def decimal(value: Value[Any]) -> Value[float]:
    """Convert a number or numeric string to a float; unknown if invalid."""
    data = value.data
    if not value.is_known:
        return value
    if isinstance(data, (int, float, str)) and not isinstance(data, bool):
        try:
            return value.map(float)
        except (ValueError, OverflowError):
            pass
    return _unusable(value, "not a number")


def boolean(value: Value[Any]) -> Value[bool]:
    """Convert a boolean or a string such as "true" to a boolean; unknown if invalid."""
    if not value.is_known or isinstance(value.data, bool):
        return value
    text = str(value.data).strip().lower()
    if isinstance(value.data, str) and text in _TRUE | _FALSE:
        return value.map(lambda _: text in _TRUE)
    return _unusable(value, "neither true nor false")


def text(value: Value[Any]) -> Value[str]:
    """Convert a scalar to a string, formatted as in a properties file."""
    data = value.data
    if not value.is_known or isinstance(data, str):
        return value
    if isinstance(data, bool):
        return value.map(lambda known: "true" if known else "false")
    if isinstance(data, (int, float)):
        is_whole = isinstance(data, float) and data.is_integer()
        return value.map(lambda known: str(int(known) if is_whole else known))
    return _unusable(value, "not text")


def name(value: Value[Any]) -> Value[str]:
    """Convert a scalar to a string, or a reference to its resource's address."""
    if value.is_known and isinstance(value.data, Reference):
        return value.with_data(value.data.address)
    return text(value)


def switch(value: Value[Any]) -> Value[bool]:
    """Convert a value to a boolean that defaults to false."""
    return known(False, *value.origins) if value.is_absent else boolean(value)


def items(value: Value[Any]) -> tuple[Value[Any], ...] | None:
    """Return the members of a list, or a single value as a list; None if it is unknown."""
    if value.is_absent:
        return ()
    if not value.is_known:
        return None
    return value.data if isinstance(value.data, tuple) else (value,)


def refers_to(value: Value[Any], resource: Resource) -> bool:
    """Return whether a value refers to `resource`, by reference, ARN, ID or name."""
    if not value.is_known:
        return False
    if isinstance(value.data, Reference):
        return value.data.address == resource.address
    return isinstance(value.data, str) and value.data in resource.identities


def belongs_to(value: Value[Any], cluster: Resource, alone: bool) -> bool:
    """Return whether a value identifies `cluster`; if `alone`, any non-reference does."""
    is_other = value.is_known and isinstance(value.data, Reference)
    return refers_to(value, cluster) or (alone and not is_other)


def paths(resources: Iterable[Resource]) -> tuple[str, ...]:
    """Return all files that define something of `resources`, in order."""
    files: dict[str, None] = {}
    for resource in resources:
        origins = [*resource.places]
        for argument in resource.arguments.values():
            for value in walk_values(argument):
                origins += value.origins
                if isinstance(value.data, LocatedText):
                    origins += value.data.lines
        files.update(dict.fromkeys(origin.path for origin in origins))
    return tuple(path for path in files if path)


def _unusable(value: Value[Any], what: str) -> Value[Any]:
    if isinstance(value.data, Reference):
        reason = f"{value.data.address} is known only after it is created"
    else:
        reason = f"{quotable(repr(str(value.data)), 'this value')} is {what}"
    return unknown(value.reason or reason, *value.origins)
