"""Values that enable and size the Kafka brokers of a chart that is not in the repository."""

from collections.abc import Iterator
from typing import NamedTuple

from kafkalint.core.notices import Notice
from kafkalint.core.phrases import Reason, joined, phrase
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Mapping, MappingEntry

_SIZE_KEYS = frozenset("replicaCount replicas resources resourcesPreset persistence".split())
"""Clients, exporters and topics have most of these too."""
_SERVER_KEYS = frozenset(
    "persistence storage zookeeper kraft heapOpts listeners provisioning".split()
)
_NEUTRAL_KEYS = frozenset("enabled image nameOverride fullnameOverride auth metrics".split())
_MAX_NESTING = 3  # Our choice: a chart in a chart in the installed one.


class KafkaSwitch(NamedTuple):
    """The values below a key `kafka` that have `enabled: true`.

    Attributes:
        is_nested: Whether that key is below another one, as in `metrics.kafka`.
    """

    kafka: Mapping
    is_nested: bool

    @property
    def entry(self) -> MappingEntry:
        """The entry `enabled`."""
        return self.kafka.entries["enabled"]


def may_have_switch(text: Text) -> bool:
    """Return whether a file may take part in enabling and sizing Kafka."""
    return "kafka:" in text.plain and "enabled:" in text.plain


def notices(values: Mapping | None, advice: Reason) -> Iterator[Notice]:
    """Yield a notice at `kafka.enabled: true`, unless the values may be those of a client."""
    switches = kafka_switches(values, skips_manifests=True)
    if switch := next(filter(_sizes_brokers, switches), None):
        origin = switch.entry.value.origin
        message = joined("; ", (phrase("chart.enabled-in-remote"), advice))
        yield Notice("unreadable", origin.path, origin.line, message)


def kafka_switches(
    values: Mapping | None, depth: int = 0, *, skips_manifests: bool = False
) -> Iterator[KafkaSwitch]:
    """Yield each `kafka.enabled: true` in the values of a chart and of the charts within it."""
    if values is None or depth == _MAX_NESTING:
        return
    if skips_manifests and "apiVersion" in values:
        return
    kafka = values.mapping("kafka")
    if kafka is not None and kafka.word("enabled") == "true":
        yield KafkaSwitch(kafka, is_nested=depth > 0)
    for key in values.entries:
        yield from kafka_switches(values.mapping(key), depth + 1, skips_manifests=skips_manifests)


def _sizes_brokers(switch: KafkaSwitch) -> bool:
    kafka = switch.kafka
    roles = filter(None, (kafka.mapping("controller"), kafka.mapping("broker")))
    if any(_SIZE_KEYS.intersection(role.entries) for role in roles):
        return True
    keys = set(kafka.entries)
    if _SIZE_KEYS.isdisjoint(keys):
        return False
    if _SERVER_KEYS & keys:
        return True
    return not switch.is_nested and keys <= _SIZE_KEYS | _NEUTRAL_KEYS
