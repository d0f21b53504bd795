"""The fields, types and enum values of Strimzi's CRDs, by release and API version.

`maintenance/refresh_strimzi_schemas.py` generates the data and describes its format.
"""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import dataclass, replace
from functools import cache
from typing import Any

from kafkalint.core.package_data import json_table

ANY = "*"
ITEMS = "[]"


@dataclass(frozen=True)
class Schema:
    """What at least one of `releases` accepts at a field, in the API version `api`."""

    definition: str
    api: str
    releases: frozenset[str]

    @property
    def fields(self) -> Mapping[str, Schema]:
        """The schemas of the children by name, `ITEMS` or `ANY`."""
        return _fields(self)

    @property
    def types(self) -> tuple[str, ...]:
        """The OpenAPI types, or `ANY`."""
        return self._accepted("types")

    @property
    def values(self) -> tuple[str, ...]:
        """The enum values; empty if any value is accepted."""
        values = self._accepted("values")
        return () if ANY in values else values

    @property
    def has_fixed_values(self) -> bool:
        """Whether no release has ever changed the enum values."""
        return not any(_members(self, "values").values())

    def _accepted(self, group: str) -> tuple[str, ...]:
        members = _members(self, group).items()
        return tuple(name for name, ranges in members if _within(self, ranges))


def _data() -> Mapping[str, Any]:
    return json_table("operators", "strimzi_schemas.json")


def releases() -> tuple[str, ...]:
    """Return the releases whose CRDs are known, oldest first."""
    return tuple(_data()["releases"])


@cache
def spec(kind: str, api: str) -> Schema | None:
    """Return the schema of a kind's `spec` in all releases, or None if none serves the API."""
    schema = _resolve(Schema("", api, frozenset(releases())), _data()["kinds"].get(kind, ""))
    return schema if schema.definition and schema.releases else None


def _members(schema: Schema, group: str) -> Mapping[str, str]:
    members: Mapping[str, str] = _data()["definitions"][schema.definition].get(group, {})
    return members


@cache
def _fields(schema: Schema) -> Mapping[str, Schema]:
    children = {name: _resolve(schema, text) for name, text in _members(schema, "fields").items()}
    return {name: child for name, child in children.items() if child.releases}


def _resolve(parent: Schema, reference: str) -> Schema:
    definition, _, ranges = reference.partition(" ")
    return replace(parent, definition=definition, releases=_within(parent, ranges))


def _within(schema: Schema, ranges: str) -> frozenset[str]:
    for entry in ranges.split():
        api, _, span = entry.partition(":")
        if api == schema.api:
            first, last = map(releases().index, span.split("-"))
            return schema.releases.intersection(releases()[first : last + 1])
    return frozenset() if ranges else schema.releases
