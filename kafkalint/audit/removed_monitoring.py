"""The alerts and exporters that a pull request removes from clusters with declared monitoring.

A declaration answers for what the files never had, so it must not hide such a removal.
"""

from collections.abc import Iterator

from kafkalint.checks.monitoring.collection import REPLICA_SIGNALS
from kafkalint.checks.monitoring.emission import gets_data
from kafkalint.engine.comparison import Comparison
from kafkalint.model import Alert, Cluster
from kafkalint.model.facts.monitoring import METRICS, has_metrics_pipeline, watches

_REQUIRED_SIGNALS = (REPLICA_SIGNALS, ("offline partitions",), ("consumer lag",))
"""The signals of each group can replace each other."""


def find_removals(comparison: Comparison) -> dict[str, frozenset[str]]:
    """Return the signals, or "metrics", that clusters lose, by their id in the head."""
    removals = {}
    for head in comparison.head.clusters:
        base = comparison.base_of(head)
        if base is None or not head.configured.declares_monitoring:
            continue
        if removed := frozenset(_removed(base, head)):
            removals[head.id] = removed
    return removals


def _removed(base: Cluster, head: Cluster) -> Iterator[str]:
    if has_metrics_pipeline(base).is_true and has_metrics_pipeline(head).is_false:
        yield METRICS
    for signals in _REQUIRED_SIGNALS:
        before = _alerts_on(signals, base)
        after = _alerts_on(signals, head)
        loses_alert = before and not after
        loses_exporter = _any_gets_data(before) and not _any_gets_data(after)
        if loses_alert or loses_exporter:
            yield from signals


def _alerts_on(signals: tuple[str, ...], cluster: Cluster) -> list[Alert]:
    alerts = []
    for alert in cluster.monitoring.alerts:
        if any(watches(alert, signal).is_true for signal in signals):
            alerts.append(alert)
    return alerts


def _any_gets_data(alerts: list[Alert]) -> bool:
    return any(gets_data(alert).is_true for alert in alerts)
