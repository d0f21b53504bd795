"""The settings and CRD fields that the Strimzi operator accepts, by version.

The data is in `operators/strimzi.json`, taken from KafkaClusterSpec, ListenersValidator,
KafkaCluster and kafka-versions.yaml of the operator's source.

The CRD fields are in `operators/strimzi_schemas.json`. `maintenance/refresh_strimzi_schemas.py`
generates that file and describes its format.
"""

import json
from collections.abc import Collection, Mapping
from dataclasses import dataclass, replace
from functools import cache, cached_property
from typing import Any, NamedTuple

from kafkalint.core.package_data import json_table
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin
from kafkalint.knowledge.versions import minor, parts
from kafkalint.syntax import semver

LISTENER_NAME = regex(r"[a-z0-9]{1,11}")
_RELEASE = regex(r"[0-9]{1,4}\.[0-9]{1,4}\.[0-9]{1,4}")
_MINOR = regex(r"(?<!\d)(\d+\.\d+)[\d.]*")
_CONSTRAINT = regex(r"[\d.xX*v<>=!~^|, ]{1,100}")
_EARLIER, _LATER = "0.22", "1.999"
"""Stand-ins for all releases before and after those in the data."""

ANY = "*"
ITEMS = "[]"


class Release(NamedTuple):
    """A minor release of the operator: the Kafka versions and API versions that it takes."""

    kafka: tuple[str, ...]
    apis: tuple[str, ...]
    required_patch: Mapping[str, str]
    """The patch release of the operator that added a Kafka version, where that is recorded."""


def _data() -> Mapping[str, Any]:
    return json_table("operators", "strimzi.json")


@cache
def releases() -> Mapping[str, Release]:
    """Return every release that is known, oldest first."""
    return {
        name: Release(
            tuple(release["kafka"]), tuple(release["apis"]), release.get("required_patch", {})
        )
        for name, release in _data()["operators"].items()
    }


@dataclass(frozen=True)
class Operator:
    """The range of operator releases that may run a resource.

    Attributes:
        releases: Minor releases, oldest first; never empty. They may be outside the data.
        pins: Where the files install the operator.
        constraints: The versions or ranges that the pins ask for, as written.
        follows_latest: Whether it is upgraded to every new release automatically.
    """

    releases: tuple[str, ...]
    pins: tuple[Origin, ...] = ()
    constraints: frozenset[str] = frozenset()
    follows_latest: bool = False

    def __str__(self) -> str:
        """Return the range in SemVer notation: "0.42", "0.40 - 0.44" or ">=1.0"."""
        first = self.releases[0]
        last = self.releases[-1]
        if last == _LATER:
            return f">{[*releases()][-1]}" if first == last else f">={first}"
        if first == _EARLIER:
            return f"<={last}"
        return first if first == last else f"{first} - {last}"

    @property
    def is_covered(self) -> bool:
        """Whether the data describes a release in the range."""
        return not releases().keys().isdisjoint(self.releases)

    @property
    def needs_node_pools(self) -> bool:
        """Whether every release has dropped ZooKeeper and `spec.kafka.replicas`.

        Source: Strimzi's CHANGELOG.md, 0.46.0.
        """
        return self.is_at_least("0.46")

    @property
    def oldest_kafka(self) -> str:
        """The oldest Kafka version that the first release supports; "" if it is not in the data."""
        first = releases().get(self.releases[0])
        return first.kafka[0] if first else ""

    def is_at_least(self, release: str) -> bool:
        """Return whether the whole range is `release` or later."""
        return _numbers(self.releases[0]) >= _numbers(release)

    def is_at_most(self, release: str) -> bool:
        """Return whether the whole range is `release` or earlier."""
        return _numbers(self.releases[-1]) <= _numbers(release)

    def is_before(self, release: str) -> bool:
        """Return whether the whole range is earlier than `release`."""
        return _numbers(self.releases[-1]) < _numbers(release)

    def differs_from(self, other: Operator) -> bool:
        """Return whether the two are certainly different releases, if only in the patch number."""
        if set(self.releases).isdisjoint(other.releases):
            return True
        are_exact = all(map(_RELEASE.fullmatch, self.constraints | other.constraints))
        return are_exact and self.constraints.isdisjoint(other.constraints)

    def may_run(self, kafka: str) -> bool:
        """Return whether a release in the range may support a Kafka version."""
        return any(_may_run(release, kafka) for release in self.releases)

    def running(self, kind: str, api: str, kafka: str) -> Operator:
        """Narrow the range to the releases that accept a resource's API and Kafka versions.

        A version that no release accepts does not narrow it, so that checks can report it.
        """
        serving = [name for name in self.releases if _may_serve(name, kind, api)] or self.releases
        running = [name for name in serving if _may_run(name, kafka)] or serving
        return replace(self, releases=tuple(running))


def matching_releases(constraints: Collection[str] = ()) -> tuple[str, ...]:
    """Return the releases that meet any SemVer constraint; all if one is not understood."""
    everything = (_EARLIER, *releases(), _LATER)
    if not constraints or not all(map(_CONSTRAINT.fullmatch, constraints)):
        return everything
    constraint = "||".join(constraints)
    names = {*everything, *(match[1] for match in _MINOR.finditer(constraint))}
    candidates = [f"{name}.{patch}" for name in names for patch in (0, 999)]
    candidates += _RELEASE.findall(constraint)
    matching: set[str] = set()
    try:
        for pinned in set(constraints):
            versions = [version for version in candidates if semver.meets(pinned, version)]
            matching.update(minor(version) for version in versions)
    except semver.InvalidError:
        return everything
    return tuple(sorted(matching, key=_numbers)) or everything


def api_removed_in(kind: str, api: str) -> str:
    """Return the first release that no longer serves an API version of a kind, or "".

    KafkaTopic and KafkaUser were exempt from the removal of `v1alpha1` and `v1beta1`, and kept them
    until only `v1` remained. Source: Strimzi's CHANGELOG.md and CRDs, 0.23.0 and 1.0.0.
    """
    if api in ("v1alpha1", "v1beta1"):
        return "1.0" if kind in ("KafkaTopic", "KafkaUser") else "0.23"
    return "1.0" if api == "v1beta2" else ""


def _may_serve(release: str, kind: str, api: str) -> bool:
    if removed := api_removed_in(kind, api):
        return _numbers(release) < _numbers(removed)
    if release in releases():
        return api in releases()[release].apis
    return _numbers(release) > _numbers(_EARLIER)


def _may_run(release: str, kafka: str) -> bool:
    """Return whether a release may support a Kafka version, by Strimzi's kafka-versions.yaml.

    The supported versions only move forward, so the first and the last release in the data limit
    those of the releases outside it.
    """
    if not _RELEASE.fullmatch(kafka):  # unknown, or a vendor's version such as "3.9.0.1.4"
        return True
    oldest, *_, newest = releases().values()
    if _numbers(release) <= _numbers(_EARLIER):
        return _numbers(kafka) < _numbers(oldest.kafka[-1])
    if release not in releases():
        return _numbers(kafka) >= _numbers(newest.kafka[0])
    # A patch release of the operator may add a patch release of Kafka, as 0.45.1 added 3.9.1.
    # If the data already lists that version for another release, this is assumed only for the
    # newest minor version of Kafka that the release supports.
    supported = releases()[release].kafka
    is_listed = any(kafka in other.kafka for other in releases().values())
    may_get_patches = supported[-1:] if is_listed else supported
    return kafka in supported or minor(kafka) in map(minor, may_get_patches)


@cache
def _numbers(release: str) -> tuple[int, ...]:
    return tuple(map(int, release.split(".")))


def ignores(key: str, candidates: Collection[str], listeners: Collection[str]) -> bool | None:
    """Return whether the operator ignores `key` in `spec.kafka.config`; None if releases differ.

    The operator drops a key with a forbidden prefix, whatever its case, and only logs a
    warning. An exception must match exactly (AbstractConfiguration.filterForbidden, Strimzi 1.2).
    KafkaConfiguration adds exceptions for each listener of the resource.

    Args:
        key: The name of a broker setting.
        candidates: The releases that may run the cluster.
        listeners: The cluster's listeners as name and port, such as "external-9094"
            (ListenersUtils.identifier).
    """
    for prefix, first in _data()["later_managed_prefixes"].items():
        if key.lower().startswith(prefix):
            return _are_at_least(candidates, first)
    if not key.lower().startswith(tuple(_data()["managed_prefixes"])):
        return False
    since = _data()["allowed_keys"].get(key)
    if since is None:
        name, _, option = key.removeprefix("listener.name.").partition(".")
        is_own = key.startswith("listener.name.") and name in listeners
        since = _data()["allowed_listener_keys"].get(option) if is_own else None
    if since is None:
        return True
    # `since` is "" for a key that every release allows.
    is_allowed = _are_at_least(candidates, since)
    return None if is_allowed is None else not is_allowed


def _are_at_least(candidates: Collection[str], first: str) -> bool | None:
    """Return whether the releases are `first` or later; None if only some are."""
    answers = {(parts(name) or ()) >= (parts(first) or ()) for name in candidates}
    return None if len(answers) > 1 else answers != {False}


def replacement(key: str, *, has_pools: bool) -> str:
    """Return the resource field to use instead of `key`, or "" if the cluster has none."""
    fields: Mapping[str, str] = _data()["replaced_by"]
    matching = [prefix for prefix in fields if key.startswith(prefix)]
    field = fields[max(matching, key=len)] if matching else ""
    if has_pools or not field.startswith("KafkaNodePool."):
        return field
    return str(_data()["without_pools"].get(field, ""))


def names_logger(component: str, logger: str, operator: Operator) -> bool | None:
    """Return whether a component's Log4j 2 defaults name a logger ID; None if releases differ.

    Source: the operator's `default-logging` files, Strimzi 0.22 to 1.4.
    """
    span = _data()["default_loggers"].get(component, {}).get(logger)
    if span is None:
        return False
    first, _, last = span.partition("-")
    oldest = _numbers(first or _EARLIER)
    newest = _numbers(last or _LATER)
    named = {oldest <= _numbers(release) <= newest for release in operator.releases}
    return None if len(named) > 1 else named == {True}


def is_reserved_port(port: int) -> bool:
    """Return whether the operator reserves a port.

    Source: LOWEST_ALLOWED_PORT_NUMBER and FORBIDDEN_PORTS of ListenersValidator, Strimzi 1.2.
    """
    return port < _data()["lowest_port"] or port in _data()["reserved_ports"]


def listener_options() -> Mapping[str, Collection[str]]:
    """Return the listener types that accept each `configuration` option."""
    options: Mapping[str, Collection[str]] = _data()["listener_options"]
    return options


def broker_address_options() -> Mapping[str, Collection[str]]:
    """Return the listener types that accept each bootstrap and per-broker option."""
    options: Mapping[str, Collection[str]] = _data()["broker_address_options"]
    return options


def v1_replacement(kind: str, path: str) -> str:
    """Return what replaces a field that `v1` removed, or ""; `path=text` denotes one value."""
    return str(_data()["v1_replacements"].get(kind, {}).get(path, ""))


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
        """Whether each of `releases` has the same enum values."""
        return set(self._enforced("values")) == set(self.values)

    @cached_property
    def json_schema(self) -> Mapping[str, object]:
        """The JSON Schema (draft 4) that rejects only what all of `releases` reject.

        Unlike a CRD's, it also rejects unknown fields, which Kubernetes detects separately.
        """
        if ANY in self.types:
            return {}
        properties = {name: child.json_schema for name, child in self.fields.items()}
        keywords: dict[str, object] = {
            "type": list(self.types),
            "items": properties.pop(ITEMS, {}),
            "additionalProperties": properties.pop(ANY, False),
            "properties": properties,
            "required": self._enforced("required"),
        }
        if self.values:
            keywords["enum"] = list(self.values)
        for constraint in self._enforced("constraints"):
            keywords |= json.loads(constraint)
        return keywords

    def _accepted(self, group: str) -> tuple[str, ...]:
        """Return the members of a group that at least one of `releases` has."""
        members = _members(self, group).items()
        return tuple(name for name, ranges in members if _within(self, ranges))

    def _enforced(self, group: str) -> list[str]:
        """Return the members of a group that all of `releases` have."""
        members = _members(self, group).items()
        return [name for name, ranges in members if _within(self, ranges) == self.releases]


def _schema_table() -> Mapping[str, Any]:
    return json_table("operators", "strimzi_schemas.json")


def schema_releases() -> tuple[str, ...]:
    """Return the releases whose CRDs are known, oldest first."""
    return tuple(_schema_table()["releases"])


@cache
def resource_schema(kind: str, api: str, operators: tuple[str, ...] = ()) -> Schema | None:
    """Return the schema of a kind, with only the field `spec`; None if no release serves the API.

    It covers those of the releases `operators` that serve the API, or else all that do.
    """
    schema = _resolve(
        Schema("", api, frozenset(schema_releases())), _schema_table()["kinds"].get(kind, "")
    )
    if not schema.definition or not schema.releases:
        return None
    return replace(schema, releases=schema.releases.intersection(operators) or schema.releases)


def _members(schema: Schema, group: str) -> Mapping[str, str]:
    members: Mapping[str, str] = _schema_table()["definitions"][schema.definition].get(group, {})
    return members


@cache
def _fields(schema: Schema) -> Mapping[str, Schema]:
    children = {name: _resolve(schema, text) for name, text in _members(schema, "fields").items()}
    return {name: child for name, child in children.items() if child.releases}


def _resolve(parent: Schema, reference: str) -> Schema:
    definition, _, ranges = reference.partition(" ")
    return replace(parent, definition=definition, releases=_within(parent, ranges))


def _within(schema: Schema, ranges: str) -> frozenset[str]:
    """Return the schema's releases in ranges such as "v1beta2:0.40-0.51 v1:0.49-1.2"; "" is all."""
    for entry in ranges.split():
        api, _, span = entry.partition(":")
        if api == schema.api:
            first, last = map(schema_releases().index, span.split("-"))
            return schema.releases.intersection(schema_releases()[first : last + 1])
    return frozenset() if ranges else schema.releases
