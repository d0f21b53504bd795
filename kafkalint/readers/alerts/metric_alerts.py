"""Expansion of an alert expression into one alert per metric."""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import replace

from kafkalint.core.errors import InputError
from kafkalint.core.phrases import phrase
from kafkalint.core.values import Origin, Value, absent, known, unknown
from kafkalint.model import Alert
from kafkalint.syntax import datadog_query, placeholders, promql
from kafkalint.syntax.promql import Label, Term

STATISTICS = {"avg": "Average", "sum": "Sum", "max": "Maximum", "min": "Minimum"}
# Prometheus's own target label, and conventional labels for a pod or a broker ID.
_BROKER_LABELS = frozenset(
    {"instance", "pod", "broker", "broker_id", "brokerid", "kubernetes_pod_name"}
)
_CLUSTER_LABELS = frozenset(
    "cluster cluster_name kafka_cluster strimzi_io_cluster strimzi_io_name namespace "
    "kubernetes_namespace job env environment region topic partition".split()
)
"""Labels that all brokers of a cluster share: an aggregation by these alone is one over brokers."""


def by_metric(alert: Alert, locate: Callable[[str], Origin] | None = None) -> Iterator[Alert]:
    """Yield a copy of the alert for each metric in its expression, located by `locate` if given."""
    whole = alert.expression.origins[0]
    text = partial_text(alert.expression)
    try:
        terms = (datadog_query if alert.system == "datadog" else promql).read(text)
    except InputError as problem:
        is_open = placeholders.placeholder(text) is not None
        reason = phrase("monitoring.expression-templated") if is_open else problem.reason
        if alert.expression.is_unknown:
            reason = alert.expression.reason
        hidden = unknown(reason, whole)
        yield replace(alert, metric=hidden, comparison=hidden, threshold=hidden)
        return
    for term in terms:
        origin = locate(term.metric) if locate else whole
        condition = alert.condition
        if condition.is_known and not (term.comparison or term.is_combined):
            comparison, threshold = condition.data
            term = term._replace(comparison=comparison, threshold=threshold)
            condition = absent(whole)
        yield replace(
            alert,
            metric=_text(term.metric, alert.expression, origin),
            dimensions=dimensions(term.labels, alert.expression, origin),
            exclusions=exclusions(term.labels),
            functions=term.functions,
            statistic=_statistic(term, whole),
            comparison=known(term.comparison, whole) if term.comparison else absent(whole),
            threshold=_threshold(term, whole),
            condition=condition,
            is_combined=term.is_combined,
        )


def dimensions(labels: Iterable[Label], query: Value[str], origin: Origin) -> dict[str, Value[str]]:
    """Return the values that the labels of a query select, by label name."""
    selected = {}
    for label in labels:
        if label.value and label.operator in ("=", "=~"):
            selected[label.name] = _text(label.value, query, origin)
    return selected


def exclusions(labels: Iterable[Label]) -> dict[str, str]:
    """Return the values that the labels of a query filter out, by label name."""
    excluded: dict[str, list[str]] = {}
    for label in labels:
        if label.value and label.operator in ("!=", "!~"):
            excluded.setdefault(label.name, []).append(label.value)
    return {name: "|".join(values) for name, values in excluded.items()}


def partial_text(value: Value[object]) -> str:
    """Return a text with placeholders for its unknown parts; "" if nothing of it is known."""
    return value.known_part if isinstance(value.known_part, str) else ""


def _text(part: str, query: Value[str], origin: Origin) -> Value[str]:
    """Return a part of a query. With a placeholder it is unknown, but keeps its text."""
    tag = placeholders.placeholder(part)
    if tag is None:
        return known(part, origin)
    reason = phrase("unknown.no-value", name=tag).with_inputs(query.reason.inputs)
    return unknown(reason, origin).with_known_part(part)


def _threshold(term: Term, origin: Origin) -> Value[float]:
    if term.threshold == promql.FILLED_IN:
        return unknown(phrase("monitoring.threshold-templated"), origin)
    return absent(origin) if term.threshold is None else known(term.threshold, origin)


def _statistic(term: Term, origin: Origin) -> Value[str]:
    """Return the aggregation across brokers; absent if brokers are compared individually."""
    names = [name for name in term.functions if name in STATISTICS]
    if not names:
        return absent(origin)
    is_over_brokers = (
        not _BROKER_LABELS.isdisjoint(term.without)
        if term.without is not None
        else _CLUSTER_LABELS.issuperset(term.by or ())
    )
    return known(STATISTICS[names[0]], origin) if is_over_brokers else absent(origin)
