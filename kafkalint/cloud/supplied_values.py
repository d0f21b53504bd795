"""What files beside a template give to its variables, whatever they are written in."""

from __future__ import annotations

from collections.abc import Callable, Iterable, Mapping, Sequence
from typing import Any, NamedTuple

from kafkalint.cloud.resource import plain
from kafkalint.files import environment_files
from kafkalint.values import Value, unknown

_DIFFER = "files of variables set it differently: choose one with --var-file"

Values = dict[str, Value[Any]]


class SuppliedValues(NamedTuple):
    """What comes before a template's own values and defaults, and what only fills their gaps.

    `files` has all that single files set, also those for other environments.
    """

    production: Values
    others: Values
    files: Mapping[str, Values]


def beside(
    folder: str, listed: Callable[[str], Sequence[str]], read: Callable[[str], Mapping[str, Values]]
) -> SuppliedValues:
    """The values of the files in and around a folder that `read` knows, by what each is for."""
    files: dict[str, Values] = {}
    for path in environment_files.alternatives(folder, listed):
        files.update(read(path))
    return chosen(folder, files)


def chosen(folder: str, files: Mapping[str, Values]) -> SuppliedValues:
    """Those for production, and those for no environment."""
    return SuppliedValues(
        agreed(files[path] for path in environment_files.for_production(files, folder)),
        agreed(files[path] for path in environment_files.for_any(files, folder)),
        files,
    )


def agreed(alternatives: Iterable[Values]) -> Values:
    """What alternative files set, unknown where they differ."""
    result: Values = {}
    for values in alternatives:
        for name, value in values.items():
            other = result.setdefault(name, value)
            if _plain(other) != _plain(value):
                result[name] = unknown(_DIFFER, *other.origins[:1], *value.origins[:1])
    return result


def _plain(value: Value[Any]) -> Any:
    try:
        return plain(value)
    except ValueError:
        return value
