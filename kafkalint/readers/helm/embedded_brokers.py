"""Values that enable and size the Kafka brokers of a chart that is not in the repository."""

from __future__ import annotations

from collections.abc import Iterator

from kafkalint.core.values import Origin
from kafkalint.syntax import tree_node, yaml
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Mapping, Node, Scalar

_SIZE_KEYS = frozenset("replicaCount replicas persistence storage resources heapOpts".split())
_CLIENT_KEYS = ("bootstrap", "brokers", "consumer", "producer", "host", "url", "topic")
"""The beginnings of keys beside which `replicas` and `resources` are not those of brokers."""
_INLINE_KEYS = ("values", "valuesObject", "valuesInline", "values.yaml")
_MAX_NESTING = 3  # Our choice: a chart in a chart in the installed one.


def find_switch(text: Text, *, is_values_file: bool) -> Origin | None:
    """Return the location of `kafka.enabled: true` in a values file, or in a release's values."""
    if "kafka:" not in text.plain or "enabled:" not in text.plain:
        return None
    for root in yaml.mappings(text):
        is_resource = "kind" in root
        if is_values_file and not is_resource and (switch := _switch(root)):
            return switch
        for values in _inline_values(root):
            if not isinstance(values, Scalar):
                switch = _switch(values)
            elif switch := _switch(yaml.mapping(Text(values.path, values.text))):
                switch = values.origin
            if switch:
                return switch
    return None


def _inline_values(root: Mapping) -> Iterator[Node]:
    for node in root.all():
        for values in filter(None, map(node.get, _INLINE_KEYS)):
            yield from values.items if isinstance(values, tree_node.Sequence) else [values]


def _switch(values: Node | None, depth: int = 0) -> Origin | None:
    if not isinstance(values, Mapping) or depth == _MAX_NESTING:
        return None
    kafka = values.mapping("kafka")
    if kafka is not None and kafka.word("enabled") == "true" and _sizes_brokers(kafka):
        return kafka.entries["enabled"].origin
    # `metrics.kafka` is an exporter.
    nested = (_switch(values.get(key), depth + 1) for key in values.entries if key != "metrics")
    return next(filter(None, nested), None)


def _sizes_brokers(kafka: Mapping) -> bool:
    sections = [kafka.mapping("controller"), kafka.mapping("broker")]
    is_for_client = any(key.startswith(_CLIENT_KEYS) for key in kafka.entries)
    if "persistence" in kafka or not is_for_client:
        sections.append(kafka)
    return any(section and not _SIZE_KEYS.isdisjoint(section.entries) for section in sections)
