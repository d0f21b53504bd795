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
    """The folder `rules` or `schemas`.

    Raises RuntimeError where kafkalint was installed without it.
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
    """The same as a Path, whose module takes longer to load than a file to be judged."""
    from pathlib import Path

    return Path(data_path(name))


def read_data(name: str, *below: str) -> bytes:
    """The content of a file below the folder `name`.

    Raises FileNotFoundError where there is none.
    """
    with open(os.path.join(data_path(name), *below), "rb", buffering=0) as file:
        return file.read()


@cache
def json_table(*path: str) -> dict[str, Any]:
    """The mapping in a JSON file below `schemas`, read once: callers must not change it.

    Raises FileNotFoundError where there is no such file.
    """
    import json

    table: dict[str, Any] = json.loads(read_data("schemas", "data", *path))
    return table


def described(kind: Callable[..., T], folder: str, name: str) -> T:
    """The named tuple in `schemas/data/<folder>/<name>.json`, where it may be `like` another one.

    Lists become what the fields are by default. Raises FileNotFoundError where there is no file.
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
