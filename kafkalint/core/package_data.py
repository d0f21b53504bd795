"""Where `rules/` and `schemas/` are: inside the package in a wheel, beside it in a checkout."""

from __future__ import annotations

import os
from functools import cache
from typing import TYPE_CHECKING, Any, TypeVar

if TYPE_CHECKING:
    from collections.abc import Callable
    from pathlib import Path

T = TypeVar("T")


@cache
def data_path(name: str) -> str:
    """Return the path of the directory `rules` or `schemas`.

    Raises RuntimeError if the installation lacks it.
    """
    package = os.path.dirname(os.path.dirname(os.path.realpath(__file__)))
    packaged = os.path.join(package, "shipped", name)
    if os.path.isdir(packaged):
        return packaged
    checkout = os.path.dirname(package)
    if os.path.isfile(os.path.join(checkout, "pyproject.toml")):
        return os.path.join(checkout, name)
    raise RuntimeError(f"the installation of kafkalint lacks {name}: reinstall it")


def data_dir(name: str) -> Path:
    """Return `data_path(name)` as a Path."""
    from pathlib import Path

    return Path(data_path(name))


def read_data(name: str, *below: str) -> bytes:
    """Return the content of a file below `rules` or `schemas`. Raises FileNotFoundError."""
    with open(os.path.join(data_path(name), *below), "rb", buffering=0) as file:
        return file.read()


@cache
def json_table(*path: str) -> dict[str, Any]:
    """Load a JSON file below `schemas/data`. The result is cached, so do not modify it.

    Raises FileNotFoundError.
    """
    import json

    table: dict[str, Any] = json.loads(read_data("schemas", "data", *path))
    return table


def load_record(kind: Callable[..., T], folder: str, name: str) -> T:
    """Load `schemas/data/<folder>/<name>.json` as a named tuple of type `kind`.

    The key `like` inherits from another file. Lists take the type of the field's default.
    Raises FileNotFoundError.
    """
    data = dict(json_table(folder, f"{name}.json"))
    while "like" in data:
        data = {**json_table(folder, f"{data.pop('like')}.json"), **data}
    defaults: dict[str, Any] = getattr(kind, "_field_defaults", {})
    fields = {
        key: type(defaults.get(key, ()))(value) if isinstance(value, list) else value
        for key, value in data.items()
    }
    return kind(name=name, **fields)
