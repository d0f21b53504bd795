"""What the Strimzi operator keeps to itself, ignores and refuses, by its version.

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
    """Every release that is known, oldest first."""
    return {
        name: Release(tuple(release["kafka"]), tuple(release["apis"]))
        for name, release in _data()["operators"].items()
    }


def possible_releases(api: str, kafka: str = "") -> tuple[str, ...]:
    """The releases that serve `api` and run that version of Kafka; empty where none is known to."""
    return tuple(
        name
        for name, release in releases().items()
        if api in release.apis and (not kafka or kafka in release.kafka)
    )


def is_kraft_by_itself(release: str) -> bool:
    """Whether it runs a cluster without ZooKeeper, in node pools, that no annotation asks for."""
    return _numbers(release) >= (0, 48)


def is_without_zookeeper(release: str) -> bool:
    """Whether it only runs clusters without ZooKeeper."""
    return _numbers(release) >= (0, 46)


def is_refused_version(kafka: str, candidates: Collection[str]) -> bool:
    """None of the releases `candidates` runs this version of Kafka.

    Versions newer or older than the data and those of other vendors ("3.9.0.1.4") never are:
    a patch release of the operator may add one of Kafka's.
    """
    if not candidates or not _RELEASE.fullmatch(kafka):
        return False
    wanted = _numbers(kafka)
    run = {_numbers(version) for name in candidates for version in releases()[name].kafka}
    known = {_numbers(version) for each in releases().values() for version in each.kafka}
    patches = [version for version in known if version[:2] == wanted[:2]]
    is_known = bool(patches) and wanted <= max(patches)
    return is_known and wanted not in run and wanted[:2] != max(run)[:2]


@cache
def _numbers(release: str) -> tuple[int, ...]:
    return tuple(map(int, release.split(".")))


def ignores(key: str, candidates: Collection[str], listeners: Collection[str]) -> bool | None:
    """Whether `spec.kafka.config` may not set `key`; None where the releases differ.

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
    """The field of a resource that does what `key` would; "" where the operator decides."""
    fields: Mapping[str, str] = _data()["replaced_by"]
    matching = [prefix for prefix in fields if key.startswith(prefix)]
    return fields[max(matching, key=len)] if matching else ""


def is_refused_port(port: int) -> bool:
    """The operator keeps the port for itself."""
    return port < _data()["lowest_port"] or port in _data()["reserved_ports"]


def listener_options() -> Mapping[str, Collection[str]]:
    """Options below a listener's `configuration` to the types of listener that take them."""
    options: Mapping[str, Collection[str]] = _data()["listener_options"]
    return options


def broker_address_options() -> Mapping[str, Collection[str]]:
    """The same of the options for the bootstrap address and for each broker's."""
    options: Mapping[str, Collection[str]] = _data()["broker_address_options"]
    return options


def removed_in_v1(kind: str) -> Mapping[str, str]:
    """Fields that `v1` of a kind lacks, to what replaces them; `path=text` is one value of it."""
    fields: Mapping[str, str] = _data()["removed_in_v1"].get(kind, {})
    return fields


@cache
def fields(kind: str) -> Mapping[str, frozenset[str]]:
    """The fields that a kind has at each path, with those that only `v1beta2` has."""
    known = {path: set(names.split()) for path, names in _data()["fields"].get(kind, {}).items()}
    for path in removed_in_v1(kind):
        above, _, name = path.partition("=")[0].rpartition(".")
        known.get(above, set()).add(name)
    return {path: frozenset(names) for path, names in known.items()}


def may_prefer_zones(candidates: Collection[str]) -> bool:
    """Up to 0.48, `rack` also added an anti-affinity that prefers different zones."""
    return not candidates or any((parts(name) or ()) < (0, 49) for name in candidates)
