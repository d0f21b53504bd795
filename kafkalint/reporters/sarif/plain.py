"""SARIF objects as the plain data that JSON is written from."""

from __future__ import annotations

from typing import Any

import attr

_PROPERTIES: dict[type, list[tuple[str, str, Any]]] = {}


def as_plain(data: Any) -> Any:
    """Convert sarif_om objects recursively to dicts with SARIF property names.

    Default values are omitted, except for `level`, which would fall back to the rule's level.
    """
    if isinstance(data, list):
        return [as_plain(item) for item in data]
    if isinstance(data, dict):
        return {key: as_plain(value) for key, value in data.items()}
    kind = type(data)
    if kind not in _PROPERTIES:
        _PROPERTIES[kind] = _properties(kind) if attr.has(kind) else []
    if not _PROPERTIES[kind]:
        return data
    plain = {}
    for name, key, default in _PROPERTIES[kind]:
        value = getattr(data, name)
        if value is not None and (value != default or name == "level"):
            plain[key] = as_plain(value)
    return plain


def _properties(kind: type) -> list[tuple[str, str, Any]]:
    """Return the attribute name, SARIF name and default of each property of a class."""
    return [
        (field.name, field.metadata["schema_property_name"], _default(field.default))
        for field in attr.fields(kind)
    ]


def _default(default: Any) -> Any:
    return default.factory() if isinstance(default, attr.Factory) else default  # type: ignore[arg-type]
