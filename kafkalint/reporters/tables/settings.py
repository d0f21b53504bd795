"""The size of a cluster, and the settings of its nodes."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from fnmatch import fnmatchcase
from functools import cache
from typing import Any, Literal

from kafkalint.checks.operations.runtime import memory_limit
from kafkalint.core.phrases import phrase
from kafkalint.core.values import Value, all_origins, known, unknown
from kafkalint.knowledge.definitions import settings as kafka_settings
from kafkalint.knowledge.secrets.printable import is_broker_key
from kafkalint.model import Cluster, Node, Topic
from kafkalint.model.facts.listeners.resolution import listeners
from kafkalint.model.facts.nodes import (
    broker_count,
    brokers,
    dedicated_controllers,
    serving_brokers,
)
from kafkalint.model.facts.proven_values import finest_key, is_chosen_by_platform, proven_setting
from kafkalint.model.facts.quorum import quorum
from kafkalint.model.facts.racks import rack, zone_count
from kafkalint.model.facts.releases import exact_release
from kafkalint.model.facts.storage.data_directories import directories
from kafkalint.reporters.localization import say
from kafkalint.reporters.tables.cells import NOT_SET, Cell, Cells
from kafkalint.reporters.tables.topics import topic_cell

OTHER_KEYS = "(other settings)"

type Scope = Literal["cluster", "brokers", "controllers", "topic"]


@dataclass(frozen=True)
class SettingRow:
    """One value of a key. `names` has the topic, or the nodes unless all have this value."""

    scope: Scope
    names: tuple[str, ...]
    key: str
    cell: Cell


class KeyFilter:
    """The keys that `--key` selects: those that match a pattern, and their other names."""

    def __init__(self, patterns: Sequence[str]) -> None:
        self.patterns = patterns
        self.selects = cache(self._selects)
        defined = {*kafka_settings.keys(), *kafka_settings.keys("topic")}
        matching = set(filter(self._matches, defined))
        synonyms = {name for key in matching for name in kafka_settings.synonyms(key)}
        self._names = {*matching, *synonyms, *map(finest_key, matching | synonyms)}

    @property
    def broker_keys(self) -> set[str]:
        """The selected keys that Kafka defines for brokers, which are shown even as defaults."""
        return set(map(finest_key, self._names.intersection(kafka_settings.keys())))

    def _matches(self, key: str) -> bool:
        return any(fnmatchcase(key, pattern) for pattern in self.patterns)

    def _selects(self, key: str) -> bool:
        if not self.patterns or self._matches(key) or self._matches(kafka_settings.base_key(key)):
            return True
        return not self._names.isdisjoint((key, *kafka_settings.synonyms(key)))


def setting_rows(cells: Cells, keys: KeyFilter) -> Iterator[SettingRow]:
    """Yield the settings that are not left to Kafka; with patterns, all that `keys` selects."""
    for key, values in cluster_values(cells.cluster).items():
        for cell in distinct(map(cells.fact, values)):
            if keys.selects(key) and cell != NOT_SET:
                yield SettingRow("cluster", (), key, cell)

    for scope, nodes in nodes_by_scope(cells.cluster).items():
        for key in sorted(filter(keys.selects, written_keys(nodes) | keys.broker_keys)):
            for names, cell in _by_value(cells, nodes, key):
                if cell != NOT_SET or names or key in keys.patterns:
                    yield SettingRow(scope, names, cells.key(key), cell)
        if not keys.patterns:
            yield from (SettingRow(scope, (), OTHER_KEYS, cell) for cell in unread(cells, nodes))

    if keys.patterns:
        yield from _overriding_topics(cells, keys)


def _overriding_topics(cells: Cells, keys: KeyFilter) -> Iterator[SettingRow]:
    for topic in cells.cluster.declared_topics:
        for key in filter(keys.selects, sorted(topic.settings)):
            names = (cells.report.hide(topic.name),)
            yield SettingRow("topic", names, cells.key(key), topic_cell(cells, topic, key))


def cluster_values(cluster: Cluster) -> dict[str, list[Value[Any]]]:
    """Return what describes a cluster without being a setting, with a value for each broker."""
    if not cluster.is_kafka:
        return {}
    members = brokers(cluster)
    voters = quorum(cluster)
    zones = zone_count(cluster)
    has_racks = cluster.managed is not None or not all(rack(node).is_absent for node in members)
    values: dict[str, list[Value[Any]]] = {
        "version": [_release(node) for node in members],
        "brokers": [broker_count(cluster)],
        "voters": [voters.size] if voters else [],
        "zones": [zones] if zones.is_known or has_racks else [],
        "protocols": [listener.protocol for node in members for listener in listeners(node)],
        "volume.bytes": [size for node in members for size in _capacities(node)],
        "memory.bytes": [memory_limit(node) for node in members],
    }
    if managed := cluster.managed:
        values["volume.bytes"] = [managed.storage_size]
        values["tier"] = [managed.tier]
        for method, is_enabled in managed.authentication.items():
            values[f"authentication.{method}"] = [is_enabled]
    return values


def _capacities(node: Node) -> list[Value[int]]:
    """Return the sum of a broker's volumes, or the size of each if they cannot be added up."""
    sizes = [directory.total for directory in directories(node) if not directory.total.is_absent]
    may_share_volume = node.cluster.running is not None
    if may_share_volume or not sizes or not all(size.is_known for size in sizes):
        return sizes
    return [known(sum(size.data for size in sizes), *all_origins(sizes))]


def _release(node: Node) -> Value[str]:
    release = exact_release(node)
    return unknown(phrase("version.missing")) if release.is_absent else release


def nodes_by_scope(cluster: Cluster) -> dict[Scope, Sequence[Node]]:
    """Return the brokers and the dedicated controllers, as far as there are any."""
    by_scope: dict[Scope, Sequence[Node]] = {
        "brokers": serving_brokers(cluster),
        "controllers": dedicated_controllers(cluster),
    }
    return {scope: nodes for scope, nodes in by_scope.items() if nodes}


def written_keys(nodes: Iterable[Node]) -> set[str]:
    """Return the keys that the files, an image, a platform or a command set."""
    keys = set()
    for node in nodes:
        for key, value in node.settings.items():
            is_stray_line = value.known_part == "" and not kafka_settings.exists_in_any_version(key)
            if not is_stray_line and not is_chosen_by_platform(node, key, value):
                keys.add(key)
        for alteration in node.cluster.gaps.alterations:
            if alteration.topic is None:
                keys |= alteration.keys or set()
    return set(map(finest_key, keys))


def node_cell(cells: Cells, node: Node, key: str) -> Cell:
    """Return the cell of a node's setting."""
    cell = cells.setting(key, proven_setting(node, key), "broker")
    if cell.state == "known" and not is_broker_key(key):
        return replace(cell, reason=say("show.not-of-kafka"))
    return cell


def unread(cells: Cells, owners: Iterable[Node | Topic]) -> list[Cell]:
    """Return why nodes or topics may have settings that no row shows."""
    reasons = dict.fromkeys(owner.incomplete_reason for owner in owners)
    return [cells.fact(unknown(reason)) for reason in reasons if reason]


def distinct(cells: Iterable[Cell]) -> list[Cell]:
    """Return the first cell with each content."""
    by_content: dict[object, Cell] = {}
    for cell in cells:
        by_content.setdefault(cell.content, cell)
    return list(by_content.values())


def _by_value(cells: Cells, nodes: Sequence[Node], key: str) -> list[tuple[tuple[str, ...], Cell]]:
    """Return each value of a key with the names of its nodes, or without names if all have it."""
    by_node = {node: node_cell(cells, node, key) for node in nodes}
    values = distinct(by_node.values())
    if len(values) == 1:
        return [((), values[0])]
    names: dict[object, list[str]] = {}
    for node, cell in by_node.items():
        names.setdefault(cell.content, []).append(cells.report.hide(node.name))
    return [(tuple(names[cell.content]), cell) for cell in values]
