"""The regular expressions by which Strimzi's lag exporters select groups and topics.

Kafka Exporter compiles them with Go's `regexp.MustCompile`, so that an invalid one stops it, and
searches for them anywhere in a name (kafka_exporter.go). Those of Extra Metrics are Java's, and
must match the whole name (Strimzi's CHANGELOG.md, 1.4.0).
"""

from typing import NamedTuple

from kafkalint.checks.monitoring.collection import strimzi_lag_exporter
from kafkalint.core import bounded_patterns
from kafkalint.core.phrases import phrase
from kafkalint.core.values import Value, absent, known, unknown
from kafkalint.model import Alert
from kafkalint.model.kubernetes.strimzi import EXTRA_METRICS, described_kafka


class _Filter(NamedTuple):
    """A field of the exporter, and the label whose values it keeps or excludes."""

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
    """Return an unknown value if the exporter may not start, or omit what the alert selects."""
    kafka = described_kafka(alert.cluster)
    if kafka is None:
        return known(True)
    exporter = strimzi_lag_exporter(alert.cluster)
    is_java = exporter == EXTRA_METRICS
    for key, label, keeps in _FILTERS:
        field = kafka.spec.get(exporter.key, key)
        origin = field.place
        if field.reason:
            return unknown(field.reason, origin)
        if not field.word:
            continue
        if not _is_valid(field.word.removeprefix(_IGNORE_CASE), is_java=is_java):
            reason = phrase(
                "monitoring.invalid-filter", name=exporter.title, path=origin.path, line=origin.line
            )
            return unknown(reason, origin)
        selector = alert.dimensions.get(label, absent())
        if _may_omit(field.word, selector, keeps=keeps, is_whole=is_java):
            metric = alert.metric.or_else("")
            reason = phrase(
                "monitoring.filtered", name=key, path=origin.path, line=origin.line, metric=metric
            )
            return unknown(reason, origin)
    return known(True)


def _is_valid(pattern: str, *, is_java: bool) -> bool:
    if is_java:
        return bounded_patterns.matches_whole(pattern, _ANY_NAME) is not None
    return bounded_patterns.is_re2(pattern)


def _may_omit(pattern: str, selector: Value[str], *, keeps: bool, is_whole: bool) -> bool:
    matches = bounded_patterns.matches_whole if is_whole else bounded_patterns.matches_part
    if pattern in (".*", "^$"):  # the defaults, which match every name and none
        return keeps == (pattern == "^$")
    if selector.is_unknown:
        return True
    selected = selector.or_else(".*")
    if pattern.startswith(_IGNORE_CASE):
        pattern = pattern.removeprefix(_IGNORE_CASE).lower()
        selected = selected.lower()
    if selected in (".*", ".+"):
        return not keeps and matches(pattern, _ANY_NAME) is True
    if selected.strip("^$") == pattern.strip("^$"):
        return not keeps
    for alternative in selected.strip("^()$").split("|"):
        name = alternative.replace(".*", _ANY_NAME).replace(".+", _ANY_NAME).replace("\\", "")
        if matches(pattern, name) is not keeps:
            return True
    return False
