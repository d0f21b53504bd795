"""Where `rules/` and `schemas/` are: inside the package in a wheel, beside it in a checkout."""

import json
from collections.abc import Callable
from functools import cache
from pathlib import Path
from typing import Any


@cache
def data_dir(name: str) -> Path:
    """Return the path of the directory `rules` or `schemas`.

    Raises RuntimeError if the installation lacks it.
    """
    package = Path(__file__).resolve().parents[1]
    if (packaged := package / "shipped" / name).is_dir():
        return packaged
    if (package.parent / "pyproject.toml").is_file():
        return package.parent / name
    raise RuntimeError(f"the installation of kafkalint lacks {name}: reinstall it")


def read_data(name: str, *below: str) -> bytes:
    """Return the content of a file below `rules` or `schemas`. Raises FileNotFoundError."""
    return data_dir(name).joinpath(*below).read_bytes()


@cache
def json_table(*path: str) -> dict[str, Any]:
    """Load a JSON file below `schemas/data`. The result is cached, so do not modify it.

    Raises FileNotFoundError.
    """
    table: dict[str, Any] = json.loads(read_data("schemas", "data", *path))
    return table


def load_record[T](record_type: Callable[..., T], directory: str, name: str) -> T:
    """Load `schemas/data/<directory>/<name>.json` as a named tuple of type `record_type`.

    The key `like` inherits from another file. Lists take the type of the field's default.
    Raises FileNotFoundError.
    """
    data = dict(json_table(directory, f"{name}.json"))
    while "like" in data:
        data = {**json_table(directory, f"{data.pop('like')}.json"), **data}
    defaults: dict[str, Any] = getattr(record_type, "_field_defaults", {})
    for key, value in data.items():
        if isinstance(value, list):
            collection_type = type(defaults.get(key, ()))
            data[key] = collection_type(value)
    return record_type(name=name, **data)
