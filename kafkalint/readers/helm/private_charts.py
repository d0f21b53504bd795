"""Values for unavailable charts that use Kafka's setting names in camelCase.

A value such as `offsetsTopicReplicationFactor: 1` is clear without the templates. Omitted
settings are unknown. The templates may transform a value, so none is reported as invalid.
"""

from collections.abc import Iterator
from functools import cache

from kafkalint.core.obstacles import RenderObstacle
from kafkalint.core.phrases import phrase
from kafkalint.core.values import Value
from kafkalint.knowledge.definitions import settings as kafka_settings
from kafkalint.model import Container, Node
from kafkalint.model.inputs import UnreadInput
from kafkalint.model.kubernetes.objects import Field
from kafkalint.readers.helm.chart_values import ChartValues
from kafkalint.readers.kubernetes import node_parts
from kafkalint.readers.kubernetes.node_parts import join_pairs
from kafkalint.syntax.tree_node import Mapping

_MIN_BROKER_KEYS = 2
"""The number of broker-only settings that identifies a mapping as broker configuration.

Our choice: a single key may be a coincidence.
"""
_COUNTS = ("replicaCount", "replicas", "brokers")
_ELSEWHERE = phrase("chart.templates-missing")
_OTHERS = ("topic", "producer", "consumer", "connect-worker")
_SUPPLIED = frozenset({"broker.id", "node.id"})


def brokers(raw_values: Mapping) -> Iterator[Mapping]:
    """Yield the mappings within the values that configure brokers."""
    if "kind" in raw_values:
        return
    if _has_settings(raw_values) or (_has_pods(raw_values) and nests_settings(raw_values)):
        yield raw_values
        return
    for entry in raw_values:
        if isinstance(entry.value, Mapping):
            yield from brokers(entry.value)


def nests_settings(raw_values: Mapping) -> bool:
    """Return whether a child mapping has camelCase broker settings, unlike any public chart."""
    parts = (entry.value for entry in raw_values if isinstance(entry.value, Mapping))
    return any(map(_has_settings, parts))


def _has_pods(raw_values: Mapping) -> bool:
    """Return whether the values configure Kafka pods rather than those of an application."""
    is_other = "kafka" not in (raw_values.word("image", "repository") or "kafka")
    return not is_other and any(key in raw_values for key in (*_COUNTS, "image", "persistence"))


def _has_settings(mapping: Mapping) -> bool:
    return count_broker_only_keys(mapping) >= _MIN_BROKER_KEYS


def nodes(values: ChartValues) -> Iterator[Node]:
    """Yield one node for all brokers."""
    count = next((key for key in _COUNTS if not values.field(key).is_absent), _COUNTS[0])
    image = values.image("image.repository", "image.tag")
    keeps_data = not values.field("persistence.enabled").is_absent
    templates = UnreadInput(_ELSEWHERE, values.advice or RenderObstacle().offer())
    yield node_parts.node(
        "kafka",
        values.anchor(count),
        None,
        [values.directory("", "")] if keeps_data else None,
        settings={**dict(_settings(values.root)), **_listeners(values.field("listeners"))},
        unread=(templates,),
        supplied=_SUPPLIED,
        version=node_parts.kafka_version(image),
        container=Container(service="kafka", image=image, incomplete_reason=_ELSEWHERE),
        replicas=node_parts.replicas_or_unknown(values.number(count)),
        settings_anchor=values.place,
        files=values.files,
    )


def _settings(field: Field) -> Iterator[tuple[str, Value[str]]]:
    """Yield the settings of each nested mapping that has a broker-only setting."""
    is_brokers = isinstance(field.node, Mapping) and count_broker_only_keys(field.node) > 0
    for name, child in field.entries():
        key = _names().get(name.lower())
        if is_brokers and key and key not in _SUPPLIED:
            yield key, child.text()
        yield from _settings(child)


def _listeners(field: Field) -> dict[str, Value[str]]:
    """Convert `listeners: {client: {port: 9092, protocol: PLAINTEXT}}` to Kafka settings."""
    if not isinstance(field.node, Mapping):
        return {} if field.is_absent else {"listeners": field.text()}
    enabled = {}
    for name, listener in field.entries():
        if listener.get("enabled").boolean().or_else(True):
            enabled[name.upper()] = listener
    if not enabled:
        return {}

    ports = []
    protocols = []
    for name, listener in enabled.items():
        port = listener.get("port")
        protocol = listener.get("protocol")
        if port.is_absent or protocol.is_absent:
            return {}
        ports.append((name, port.text()))
        protocols.append((name, protocol.text()))
    return {
        "listeners": join_pairs("://:", ports),
        "listener.security.protocol.map": join_pairs(":", protocols),
    }


def count_broker_only_keys(mapping: Mapping) -> int:
    """Return how many keys are the names, in camelCase, of settings that only brokers have."""
    keys = (_names().get(name.lower()) for name in mapping.entries)
    return sum(is_broker_only(key) for key in keys if key)


def is_broker_only(key: str) -> bool:
    """Return whether a dotted setting exists for brokers, but not for topics or clients."""
    return (
        "." in key
        and kafka_settings.exists_in_any_version(key, "broker")
        and not any(kafka_settings.exists_in_any_version(key, scope) for scope in _OTHERS)
    )


@cache
def _names() -> dict[str, str]:
    """Return the dotted broker setting names, keyed by their lower-case form without dots."""
    return {
        key.replace(".", "").lower(): key for key in kafka_settings.keys("broker") if "." in key
    }
