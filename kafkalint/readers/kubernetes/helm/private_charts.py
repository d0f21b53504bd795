"""Values for a chart that is kept elsewhere, whose keys are Kafka's own in camelCase.

`offsetsTopicReplicationFactor: 1` says what will be deployed, whatever the templates look like.
What is not written stays unknown.
"""

from __future__ import annotations

from collections.abc import Iterator
from functools import cache

from kafkalint.core.values import Value
from kafkalint.knowledge.definitions import settings as kafka_settings
from kafkalint.model import Container, Node
from kafkalint.model.kubernetes.fields import Field
from kafkalint.readers.kubernetes import node_parts
from kafkalint.readers.kubernetes.helm.chart_values import ChartValues
from kafkalint.readers.kubernetes.node_parts import by_name
from kafkalint.syntax.tree_node import Mapping

_LEAST = 2
"""So many settings that only brokers have are no accident."""
_COUNTS = ("replicaCount", "replicas", "brokers")
_ELSEWHERE = "the chart's templates are not in these files"
_OTHERS = ("topic", "producer", "consumer", "connect-worker")
_SUPPLIED = frozenset({"broker.id", "node.id"})


def brokers(written: Mapping) -> Iterator[Mapping]:
    """The mappings that describe brokers: with their settings, and with their pods if any."""
    if "kind" in written:
        return
    if _has_settings(written) or (_has_pods(written) and nests_settings(written)):
        yield written
        return
    for entry in written:
        if isinstance(entry.value, Mapping):
            yield from brokers(entry.value)


def nests_settings(written: Mapping) -> bool:
    """Whether a part of it has Kafka's settings in camelCase, as in no public chart."""
    parts = (entry.value for entry in written if isinstance(entry.value, Mapping))
    return any(map(_has_settings, parts))


def _has_pods(written: Mapping) -> bool:
    """Whether it describes pods, and not those of an application that has Kafka beside it."""
    is_other = "kafka" not in (written.word("image", "repository") or "kafka")
    return not is_other and any(key in written for key in (*_COUNTS, "image", "persistence"))


def _has_settings(mapping: Mapping) -> bool:
    return _count(mapping) >= _LEAST


def nodes(values: ChartValues) -> Iterator[Node]:
    """The node that stands for all brokers."""
    count = next((key for key in _COUNTS if not values.field(key).is_absent), _COUNTS[0])
    image = values.image("image.repository", "image.tag")
    keeps_data = not values.field("persistence.enabled").is_absent
    yield node_parts.node(
        "kafka",
        values.anchor(count),
        None,
        [values.directory("", "")] if keeps_data else None,
        settings={**dict(_settings(values.root)), **_listeners(values.field("listeners"))},
        partial=_ELSEWHERE,
        supplied=_SUPPLIED,
        version=node_parts.kafka_version(image),
        container=Container(service="kafka", image=image, partial=_ELSEWHERE),
        replicas=node_parts.counted(values.number(count)),
        settings_anchor=values.place,
        files=values.files,
    )


def _settings(field: Field) -> Iterator[tuple[str, Value[str]]]:
    """What is written below a field, in each mapping with a setting that only brokers have."""
    is_brokers = isinstance(field.node, Mapping) and _count(field.node) > 0
    for name, inner in field.entries():
        key = _names().get(name.lower())
        if is_brokers and key and key not in _SUPPLIED:
            yield key, inner.text()
        yield from _settings(inner)


def _listeners(field: Field) -> dict[str, Value[str]]:
    """`listeners: {client: {port: 9092, protocol: PLAINTEXT}}` as Kafka's own settings."""
    if not isinstance(field.node, Mapping):
        return {} if field.is_absent else {"listeners": field.text()}
    fields = field.entries()
    used = {name.upper(): x for name, x in fields if x.get("enabled").boolean().or_else(True)}
    if not used or any(x.get(k).is_absent for x in used.values() for k in ("port", "protocol")):
        return {}
    ports, protocols = (
        [(name, each.get(key).text()) for name, each in used.items()]
        for key in ("port", "protocol")
    )
    return {
        "listeners": by_name("://:", ports),
        "listener.security.protocol.map": by_name(":", protocols),
    }


def _count(mapping: Mapping) -> int:
    """How many names in a mapping are settings of brokers, and of nothing else."""
    keys = (_names().get(name.lower()) for name in mapping.entries)
    return sum(
        not any(kafka_settings.exists_in_any_version(key, scope) for scope in _OTHERS)
        for key in keys
        if key
    )


@cache
def _names() -> dict[str, str]:
    """Broker settings of several words by their letters, all in lower case."""
    return {
        key.replace(".", "").lower(): key for key in kafka_settings.keys("broker") if "." in key
    }
