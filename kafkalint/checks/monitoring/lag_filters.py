"""The regular expressions by which Strimzi's Kafka Exporter selects groups and topics.

The exporter compiles them with Go's `regexp.MustCompile`, so that an invalid one stops it, and
searches for them anywhere in a name (kafka_exporter.go).
"""

from __future__ import annotations

from typing import NamedTuple

from kafkalint.core import bounded_patterns
from kafkalint.core.phrases import phrase
from kafkalint.core.values import Value, absent, known, unknown
from kafkalint.model import Alert
from kafkalint.model.kubernetes.strimzi import described_kafka


class _Filter(NamedTuple):
    """A field of `spec.kafkaExporter`, and the label whose values it keeps or excludes."""

    key: str
    label: str
    keeps: bool


_FILTERS = (
    _Filter("groupRegex", "consumergroup", keeps=True),
    _Filter("groupExcludeRegex", "consumergroup", keeps=False),
    _Filter("topicRegex", "topic", keeps=True),
    _Filter("topicExcludeRegex", "topic", keeps=False),
)
_IGNORE_CASE = "(?i)"
_ANY_NAME = "q0"
"""Stands for the names that a pattern matches only with a wildcard."""


def passes_lag_filters(alert: Alert) -> Value[bool]:
    """Return an unknown value if Kafka Exporter may not start, or omit what the alert selects."""
    kafka = described_kafka(alert.cluster)
    if kafka is None:
        return known(True)
    for key, label, keeps in _FILTERS:
        field = kafka.spec.get("kafkaExporter", key)
        origin = field.place
        if field.reason:
            return unknown(field.reason, origin)
        if not field.word:
            continue
        if not bounded_patterns.is_re2(field.word.removeprefix(_IGNORE_CASE)):
            reason = phrase("monitoring.invalid-filter", path=origin.path, line=origin.line)
            return unknown(reason, origin)
        if _may_omit(field.word, alert.dimensions.get(label, absent()), keeps=keeps):
            metric = alert.metric.or_else("")
            reason = phrase(
                "monitoring.filtered", name=key, path=origin.path, line=origin.line, metric=metric
            )
            return unknown(reason, origin)
    return known(True)


def _may_omit(pattern: str, selector: Value[str], *, keeps: bool) -> bool:
    if pattern in (".*", "^$"):  # the defaults, which match every name and none
        return keeps == (pattern == "^$")
    if selector.is_unknown:
        return True
    selected = selector.or_else(".*")
    if pattern.startswith(_IGNORE_CASE):
        pattern = pattern.removeprefix(_IGNORE_CASE).lower()
        selected = selected.lower()
    if selected in (".*", ".+"):
        return not keeps and bounded_patterns.matches_part(pattern, _ANY_NAME) is True
    if selected.strip("^$") == pattern.strip("^$"):
        return not keeps
    for alternative in selected.strip("^()$").split("|"):
        name = alternative.replace(".*", _ANY_NAME).replace(".+", _ANY_NAME).replace("\\", "")
        if bounded_patterns.matches_part(pattern, name) is not keeps:
            return True
    return False
