"""Settings of brokers and topics that differ between a running cluster and its files.

A broker reads its file only when it starts. The cluster stores dynamic settings, which override the
file (KIP-226). A value that differs was therefore either changed in the cluster, or changed in the
file without a restart of the broker.
"""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping
from typing import Any, NamedTuple

from kafkalint.core import shell_words
from kafkalint.core.record import replace
from kafkalint.core.values import Value, absent, all_origins
from kafkalint.core.visible import visible
from kafkalint.knowledge.definitions import settings as kafka_settings
from kafkalint.model import Node, Topic
from kafkalint.model.facts.drift.difference import (
    CHANGED,
    ONLY_RUNNING,
    UNAPPLIED,
    Difference,
    deployment_tool,
    difference,
)
from kafkalint.model.facts.health.running_cluster import uses_eligible_replicas
from kafkalint.model.facts.nodes.roles import brokers, is_operated
from kafkalint.model.facts.settings.effective_settings import effective, is_set
from kafkalint.syntax.placeholders import placeholder

_IDS = frozenset({"node.id", "broker.id"})
_MIN_ISR = "min.insync.replicas"
_ALL = "all brokers"
_ALL_BROKERS_TARGET = "--entity-type brokers --entity-default"


class _EffectiveSetting(NamedTuple):
    """The key that takes precedence among synonyms, with its value."""

    key: str
    value: Value[Any]
    unit: int

    @property
    def amount(self) -> Any:
        """The value in the unit of the first synonym, to compare it."""
        return _comparable_value(self.key, self.value, "broker", self.unit)


def _comparable_value(key: str, value: Value[Any], scope: str, unit: int = 1) -> Any:
    """Parse a value for comparison, so that 0168 equals 168; fall back to its text."""
    parsed = kafka_settings.parse(key, value, scope) if isinstance(value.data, str) else value
    if not parsed.is_known:
        return str(value.data).strip()
    is_number = isinstance(parsed.data, int) and not isinstance(parsed.data, bool)
    return max(parsed.data * unit, -1) if is_number and unit > 1 else parsed.data


def of_broker(written: Node, running: Node) -> Iterator[Difference]:
    """Yield the settings of one broker that differ, each once whatever its synonyms.

    An operator adds settings of its own: then only those that its resources set are compared.
    """
    compared = set(_IDS)
    keys = [*written.settings, *running.settings]
    if is_operated(written.cluster):
        keys = [key for key in written.settings if is_set(written, key)]
    for key in keys:
        if key not in compared:
            synonyms = kafka_settings.alternatives(key)
            compared.update(synonyms)
            yield from _setting_differences(synonyms, written, running)


def _setting_differences(
    synonyms: Mapping[str, int], written: Node, running: Node
) -> Iterator[Difference]:
    wanted = _effective_setting(synonyms, written.settings)
    actual = _effective_setting(synonyms, running.settings)
    if wanted is None:
        if actual is not None and actual.value.is_known and not written.partial:
            yield from _unwritten(synonyms, actual, written, running)
        return
    if not wanted.value.is_known or placeholder(str(wanted.value.data)):
        return
    actual = actual or _effective_setting(synonyms, running.defaults or {})
    if actual is None:
        if not running.partial:
            name, nothing = f"{wanted.key} of {running.name}", absent(running.anchor)
            yield difference(name, UNAPPLIED, wanted.value, nothing, tool=_restart_tool(written))
    elif actual.value.is_known and actual.amount != wanted.amount:
        yield from _differing(wanted, actual, written, running)


def _effective_setting(
    synonyms: Mapping[str, int], settings: Mapping[str, Value[Any]]
) -> _EffectiveSetting | None:
    for key, unit in synonyms.items():
        value = settings.get(key)
        if value is not None and not value.is_absent:
            return _EffectiveSetting(key, value, unit)
    return None


def _restart_tool(written: Node) -> str:
    return deployment_tool(written) or ("process" if written.container is None else "container")


def _differing(
    wanted: _EffectiveSetting, actual: _EffectiveSetting, written: Node, running: Node
) -> Iterator[Difference]:
    key, text = actual.key, wanted.value
    if wanted.key != key:
        text = text.map(lambda value: f"{value} ({wanted.key})")
    how, more = UNAPPLIED, {"tool": _restart_tool(written)}
    if key == _MIN_ISR and uses_eligible_replicas(running.cluster):
        if _is_stored_from(written, actual):
            return
        more = {"kind": "stored-min-isr", "key": key, "target": _ALL_BROKERS_TARGET}
    elif key in running.changed:
        how, more = CHANGED, _revert_arguments(actual, running)
    yield difference(f"{key} of {running.name}", how, text, actual.value, **more)


def _revert_arguments(actual: _EffectiveSetting, running: Node) -> dict[str, str]:
    """Return the key and the kafka-configs.sh target needed to revert a dynamic setting."""
    is_shared = any(origin.logical.startswith(f"{_ALL} ") for origin in actual.value.origins)
    own = f"--entity-type brokers --entity-name {running.name.removeprefix('broker ')}"
    return {"key": actual.key, "target": _ALL_BROKERS_TARGET if is_shared else own}


def _is_stored_from(written: Node, actual: _EffectiveSetting) -> bool:
    """Return whether the stored value comes from another node's file, such as a controller's."""
    texts = [node.settings.get(actual.key, absent()) for node in written.cluster.nodes]
    amounts = [_comparable_value(actual.key, text, "broker") for text in texts if text.is_known]
    return actual.amount in amounts


def _unwritten(
    synonyms: Mapping[str, int], actual: _EffectiveSetting, written: Node, running: Node
) -> Iterator[Difference]:
    """Yield a difference for a non-default setting that is in no file."""
    defaults = {key: kafka_settings.default(key, running.version, "broker") for key in synonyms}
    usual = _effective_setting(synonyms, defaults)
    is_kept = actual.key == _MIN_ISR and uses_eligible_replicas(running.cluster)
    is_usual = usual is not None and (not usual.value.is_known or usual.amount == actual.amount)
    if is_usual or (is_kept and _is_stored_from(written, actual)):
        return
    how, more = ONLY_RUNNING, {"kind": "stored-min-isr" if is_kept else "broker-setting"}
    if not is_kept and actual.key in running.changed:
        how, more = CHANGED, _revert_arguments(actual, running)
    name, nothing = f"{actual.key} of {running.name}", absent(written.anchor)
    yield difference(name, how, nothing, actual.value, **more)


def joined(differences: Iterable[Difference]) -> Iterator[Difference]:
    """Merge the per-broker differences that come from one cluster-wide setting."""
    groups: dict[object, list[Difference]] = {}
    for entry in differences:
        same = (entry.key, entry.how, entry.written.data, entry.running.data)
        groups.setdefault(same if entry.target == _ALL_BROKERS_TARGET else id(entry), []).append(
            entry
        )
    for first, *others in groups.values():
        written = first.written.at(all_origins([member.written for member in (first, *others)]))
        name = f"{first.key} of {_ALL}" if others else first.name
        yield replace(first, name=name, written=written)


def of_topic(written: Topic, running: Topic) -> Iterator[Difference]:
    """Yield the partitions, replicas and settings of a topic that differ."""
    yield from _count_differences(written, running)
    tool = deployment_tool(written)
    nothing = absent(written.anchor)
    for key in dict.fromkeys((*written.settings, *running.settings)):
        text, own = written.settings.get(key, nothing), running.settings.get(key)
        here = own or (running.defaults or {}).get(key)
        if here is None or not here.is_known or text.is_unknown or placeholder(str(text.data)):
            continue
        if text.is_absent and (written.partial or _is_inherited(key, here, running)):
            continue
        if text.is_known and _comparable_value(key, text, "topic") == _comparable_value(
            key, here, "topic"
        ):
            continue
        more = {"kind": "topic-setting", "tool": tool, "source": "default" if own is None else ""}
        if not tool:  # a deployment tool would revert a manual change
            name = shell_words.quote(visible(written.name))
            more |= {"key": key, "target": f"--entity-type topics --entity-name {name}"}
        how = CHANGED if own is not None else UNAPPLIED
        yield difference(f"{key} of topic {written.name}", how, text, here, **more)


def _count_differences(written: Topic, running: Topic) -> Iterator[Difference]:
    """Yield differences in partition and replica counts. Kafka never removes partitions."""
    for what, key, declared, actual in (
        ("partitions", "num.partitions", written.partitions, running.partitions),
        ("replicas", "default.replication.factor", written.replicas, running.replicas),
    ):
        if not (declared.is_known and actual.is_known) or declared.data in (-1, actual.data):
            continue
        defaults = [effective(node, key).or_else(None) for node in brokers(running.cluster)]
        how = UNAPPLIED if actual.data in defaults or actual.data < declared.data else CHANGED
        source = "default" if actual.data in defaults else ""
        tool = (
            deployment_tool(written) if what == "partitions" and actual.data < declared.data else ""
        )
        name = f"{what} of topic {written.name}"
        yield difference(name, how, declared, actual, kind=what, source=source, tool=tool)


def _is_inherited(key: str, own: Value[str], topic: Topic) -> bool:
    """Return whether the topic would have the value anyway, from its brokers."""
    for node in brokers(topic.cluster)[:1]:
        for synonym in kafka_settings.synonyms(key):
            value = effective(node, synonym)
            if value.is_known:
                unit = kafka_settings.factor(key, synonym)
                return bool(
                    _comparable_value(synonym, value, "broker", unit)
                    == _comparable_value(key, own, "topic")
                )
    return False
