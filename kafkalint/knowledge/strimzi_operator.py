"""Settings that the Strimzi operator manages, ignores or rejects, by version.

The data is in `operators/strimzi.json`, taken from KafkaClusterSpec, ListenersValidator,
KafkaCluster and kafka-versions.yaml of the operator's source.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping
from functools import cache
from typing import Any, NamedTuple

from kafkalint.core.package_data import json_table
from kafkalint.core.regex import regex
from kafkalint.knowledge.versions import parts

LISTENER_NAME = regex(r"[a-z0-9]{1,11}")
_RELEASE = regex(r"[0-9]{1,4}\.[0-9]{1,4}\.[0-9]{1,4}")


class Release(NamedTuple):
    """A minor release of the operator: the Kafka versions and API versions that it takes."""

    kafka: tuple[str, ...]
    apis: tuple[str, ...]


def _data() -> Mapping[str, Any]:
    return json_table("operators", "strimzi.json")


@cache
def releases() -> Mapping[str, Release]:
    """Return every release that is known, oldest first."""
    return {
        name: Release(tuple(release["kafka"]), tuple(release["apis"]))
        for name, release in _data()["operators"].items()
    }


def possible_releases(api: str, kafka: str = "") -> tuple[str, ...]:
    """Return the operator releases that support an API version and a Kafka version."""
    return tuple(
        name
        for name, release in releases().items()
        if api in release.apis and (not kafka or kafka in release.kafka)
    )


def defaults_to_kraft(release: str) -> bool:
    """Return whether a release uses KRaft and node pools without annotations."""
    return _numbers(release) >= (0, 48)


def is_without_zookeeper(release: str) -> bool:
    """Return whether a release has dropped ZooKeeper support."""
    return _numbers(release) >= (0, 46)


def is_unsupported_version(kafka: str, candidates: Collection[str]) -> bool:
    """Return whether all candidate operator releases reject a Kafka version.

    False for vendor versions ("3.9.0.1.4") and versions outside the data, because an operator patch
    release may add a Kafka version.
    """
    if not candidates or not _RELEASE.fullmatch(kafka):
        return False
    wanted = _numbers(kafka)
    run = {_numbers(version) for name in candidates for version in releases()[name].kafka}
    known = {_numbers(version) for release in releases().values() for version in release.kafka}
    patches = [version for version in known if version[:2] == wanted[:2]]
    is_known = bool(patches) and wanted <= max(patches)
    return is_known and wanted not in run and wanted[:2] != max(run)[:2]


@cache
def _numbers(release: str) -> tuple[int, ...]:
    return tuple(map(int, release.split(".")))


def ignores(key: str, candidates: Collection[str], listeners: Collection[str]) -> bool | None:
    """Return whether the operator ignores `key` in `spec.kafka.config`; None if releases differ.

    `listeners` are the identifiers of the cluster's own ("external-9094").
    """
    if not key.lower().startswith(tuple(_data()["managed_prefixes"])):
        return False
    since = _data()["allowed_keys"].get(key)
    if since is None:
        name, _, option = key.removeprefix("listener.name.").partition(".")
        is_own = key.startswith("listener.name.") and name in listeners
        since = _data()["allowed_listener_keys"].get(option) if is_own else None
    if since is None:
        return True
    allowed = {(parts(name) or ()) >= (parts(since) or ()) for name in candidates}
    return None if len(allowed) > 1 else allowed == {False}


def replacement(key: str) -> str:
    """Return the resource field to use instead of `key`, or "" if there is none."""
    fields: Mapping[str, str] = _data()["replaced_by"]
    matching = [prefix for prefix in fields if key.startswith(prefix)]
    return fields[max(matching, key=len)] if matching else ""


def is_reserved_port(port: int) -> bool:
    """Return whether the operator reserves a port."""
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


def may_prefer_zones(candidates: Collection[str]) -> bool:
    """Return whether `rack` may add a preferred zone anti-affinity, as it did up to 0.48."""
    return not candidates or any((parts(name) or ()) < (0, 49) for name in candidates)
