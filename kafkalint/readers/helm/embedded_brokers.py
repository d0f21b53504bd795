"""Values that enable and size the Kafka brokers of a chart that is not in the repository."""

from __future__ import annotations

from collections.abc import Iterator

from kafkalint.core.notices import Notice
from kafkalint.core.phrases import Reason, joined, phrase
from kafkalint.core.values import Origin
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Mapping

_SIZE_KEYS = frozenset("replicaCount replicas resources resourcesPreset persistence".split())
"""Clients, exporters and topics have most of these too."""
_SERVER_KEYS = frozenset(
    "persistence storage zookeeper kraft heapOpts listeners provisioning".split()
)
_NEUTRAL_KEYS = frozenset("enabled image nameOverride fullnameOverride auth metrics".split())
_MAX_NESTING = 3  # Our choice: a chart in a chart in the installed one.


def may_have_switch(text: Text) -> bool:
    """Return whether a file may take part in enabling and sizing Kafka."""
    return "kafka:" in text.plain and "enabled:" in text.plain


def notices(values: Mapping | None, advice: Reason) -> Iterator[Notice]:
    """Yield a notice at `kafka.enabled: true`, unless the values may be those of a client."""
    if switch := _switch(values):
        message = joined("; ", (phrase("chart.enabled-in-remote"), advice))
        yield Notice("unreadable", switch.path, switch.line, message)


def _switch(values: Mapping | None, depth: int = 0) -> Origin | None:
    if values is None or depth == _MAX_NESTING or "apiVersion" in values:
        return None
    kafka = values.mapping("kafka")
    if kafka and kafka.word("enabled") == "true" and _sizes_brokers(kafka, is_nested=depth > 0):
        return kafka.entries["enabled"].value.origin
    nested = (_switch(values.mapping(key), depth + 1) for key in values.entries)
    return next(filter(None, nested), None)


def _sizes_brokers(kafka: Mapping, *, is_nested: bool) -> bool:
    roles = filter(None, (kafka.mapping("controller"), kafka.mapping("broker")))
    if any(_SIZE_KEYS.intersection(role.entries) for role in roles):
        return True
    keys = set(kafka.entries)
    if _SIZE_KEYS.isdisjoint(keys):
        return False
    if _SERVER_KEYS & keys:
        return True
    return not is_nested and keys <= _SIZE_KEYS | _NEUTRAL_KEYS
