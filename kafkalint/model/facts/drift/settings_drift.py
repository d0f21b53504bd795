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
_OF_ALL = "--entity-type brokers --entity-default"


class _Deciding(NamedTuple):
    """The one of several synonymous keys that decides, with its value."""

    key: str
    value: Value[Any]
    unit: int

    @property
    def amount(self) -> Any:
        """The value in the unit of the first synonym, to compare it."""
        return _amount(self.key, self.value, "broker", self.unit)


def _amount(key: str, value: Value[Any], scope: str, unit: int = 1) -> Any:
    """A value as its type, so that 0168 and 168 are the same; as text if it is not of that type."""
    parsed = kafka_settings.parse(key, value, scope) if isinstance(value.data, str) else value
    if not parsed.is_known:
        return str(value.data).strip()
    is_number = isinstance(parsed.data, int) and not isinstance(parsed.data, bool)
    return max(parsed.data * unit, -1) if is_number and unit > 1 else parsed.data


def of_broker(written: Node, running: Node) -> Iterator[Difference]:
    """The settings of one broker that differ, each once whatever its synonyms.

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
            yield from _of_setting(synonyms, written, running)


def _of_setting(synonyms: Mapping[str, int], written: Node, running: Node) -> Iterator[Difference]:
    wanted = _deciding(synonyms, written.settings)
    actual = _deciding(synonyms, running.settings)
    if wanted is None:
        if actual is not None and actual.value.is_known and not written.partial:
            yield from _unwritten(synonyms, actual, written, running)
        return
    if not wanted.value.is_known or placeholder(str(wanted.value.data)):
        return
    actual = actual or _deciding(synonyms, running.defaults or {})
    if actual is None:
        if not running.partial:
            name, nothing = f"{wanted.key} of {running.name}", absent(running.anchor)
            yield difference(name, UNAPPLIED, wanted.value, nothing, tool=_restart_tool(written))
    elif actual.value.is_known and actual.amount != wanted.amount:
        yield from _differing(wanted, actual, written, running)


def _deciding(synonyms: Mapping[str, int], settings: Mapping[str, Value[Any]]) -> _Deciding | None:
    for key, unit in synonyms.items():
        value = settings.get(key)
        if value is not None and not value.is_absent:
            return _Deciding(key, value, unit)
    return None


def _restart_tool(written: Node) -> str:
    return deployment_tool(written) or ("process" if written.container is None else "container")


def _differing(
    wanted: _Deciding, actual: _Deciding, written: Node, running: Node
) -> Iterator[Difference]:
    key, text = actual.key, wanted.value
    if wanted.key != key:
        text = text.map(lambda value: f"{value} ({wanted.key})")
    how, more = UNAPPLIED, {"tool": _restart_tool(written)}
    if key == _MIN_ISR and uses_eligible_replicas(running.cluster):
        if _is_stored_from(written, actual):
            return
        more = {"kind": "stored-min-isr", "key": key, "target": _OF_ALL}
    elif key in running.changed:
        how, more = CHANGED, _undone(actual, running)
    yield difference(f"{key} of {running.name}", how, text, actual.value, **more)


def _undone(actual: _Deciding, running: Node) -> dict[str, str]:
    """What to do about a value that was changed while the broker ran."""
    is_shared = any(origin.logical.startswith(f"{_ALL} ") for origin in actual.value.origins)
    own = f"--entity-type brokers --entity-name {running.name.removeprefix('broker ')}"
    return {"key": actual.key, "target": _OF_ALL if is_shared else own}


def _is_stored_from(written: Node, actual: _Deciding) -> bool:
    """Whether Kafka stored the value that the file of another node has, such as a controller's."""
    texts = [node.settings.get(actual.key, absent()) for node in written.cluster.nodes]
    amounts = [_amount(actual.key, text, "broker") for text in texts if text.is_known]
    return actual.amount in amounts


def _unwritten(
    synonyms: Mapping[str, int], actual: _Deciding, written: Node, running: Node
) -> Iterator[Difference]:
    """A setting that no file has, unless it is what the broker would take anyway."""
    defaults = {key: kafka_settings.default(key, running.version, "broker") for key in synonyms}
    usual = _deciding(synonyms, defaults)
    is_kept = actual.key == _MIN_ISR and uses_eligible_replicas(running.cluster)
    is_usual = usual is not None and (not usual.value.is_known or usual.amount == actual.amount)
    if is_usual or (is_kept and _is_stored_from(written, actual)):
        return
    how, more = ONLY_RUNNING, {"kind": "stored-min-isr" if is_kept else "broker-setting"}
    if not is_kept and actual.key in running.changed:
        how, more = CHANGED, _undone(actual, running)
    name, nothing = f"{actual.key} of {running.name}", absent(written.anchor)
    yield difference(name, how, nothing, actual.value, **more)


def joined(differences: Iterable[Difference]) -> Iterator[Difference]:
    """The differences, with one for all brokers where the cluster keeps one value for all."""
    groups: dict[object, list[Difference]] = {}
    for each in differences:
        same = (each.key, each.how, each.written.data, each.running.data)
        groups.setdefault(same if each.target == _OF_ALL else id(each), []).append(each)
    for first, *others in groups.values():
        written = first.written.at(all_origins([each.written for each in (first, *others)]))
        name = f"{first.key} of {_ALL}" if others else first.name
        yield replace(first, name=name, written=written)


def of_topic(written: Topic, running: Topic) -> Iterator[Difference]:
    """Partitions, replicas and settings of a topic that differ."""
    yield from _of_numbers(written, running)
    tool = deployment_tool(written)
    nothing = absent(written.anchor)
    for key in dict.fromkeys((*written.settings, *running.settings)):
        text, own = written.settings.get(key, nothing), running.settings.get(key)
        here = own or (running.defaults or {}).get(key)
        if here is None or not here.is_known or text.is_unknown or placeholder(str(text.data)):
            continue
        if text.is_absent and (written.partial or _is_inherited(key, here, running)):
            continue
        if text.is_known and _amount(key, text, "topic") == _amount(key, here, "topic"):
            continue
        more = {"kind": "topic-setting", "tool": tool, "source": "default" if own is None else ""}
        if not tool:  # which would take the change back
            name = shell_words.quote(visible(written.name))
            more |= {"key": key, "target": f"--entity-type topics --entity-name {name}"}
        how = CHANGED if own is not None else UNAPPLIED
        yield difference(f"{key} of topic {written.name}", how, text, here, **more)


def _of_numbers(written: Topic, running: Topic) -> Iterator[Difference]:
    """Partitions and replicas. Kafka never removes partitions, so only more of them can be due."""
    for what, key, one, other in (
        ("partitions", "num.partitions", written.partitions, running.partitions),
        ("replicas", "default.replication.factor", written.replicas, running.replicas),
    ):
        if not (one.is_known and other.is_known) or one.data in (-1, other.data):
            continue
        defaults = [effective(node, key).or_else(None) for node in brokers(running.cluster)]
        how = UNAPPLIED if other.data in defaults or other.data < one.data else CHANGED
        source = "default" if other.data in defaults else ""
        tool = deployment_tool(written) if what == "partitions" and other.data < one.data else ""
        name = f"{what} of topic {written.name}"
        yield difference(name, how, one, other, kind=what, source=source, tool=tool)


def _is_inherited(key: str, own: Value[str], topic: Topic) -> bool:
    """Whether the topic would have the value anyway, from its brokers."""
    for node in brokers(topic.cluster)[:1]:
        for synonym in kafka_settings.synonyms(key):
            value = effective(node, synonym)
            if value.is_known:
                unit = kafka_settings.factor(key, synonym)
                return bool(_amount(synonym, value, "broker", unit) == _amount(key, own, "topic"))
    return False
