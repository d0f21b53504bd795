"""Checks that alerts watch reported metrics, fire when they should and cover the signals.

MSK's metrics by monitoring level are in schemas/data/platforms, from the developer guide
(metrics-details and metrics-details-express).
"""

from __future__ import annotations

import operator
from difflib import get_close_matches

from kafkalint.checks import Problem, Problems, check
from kafkalint.checks.monitoring.collection import (
    REPLICA_SIGNALS,
    broker_coverage,
    metric_delivery,
    metric_filter,
    monitor_selection,
    rule_selection,
)
from kafkalint.core.values import (
    Undecided,
    Value,
    all_of,
    all_origins,
    any_of,
    known,
    negate,
    unknown,
)
from kafkalint.knowledge import signals as kafka_signals
from kafkalint.knowledge.platforms import Platform
from kafkalint.model import Alert, Cluster, Managed, platform_of
from kafkalint.model.facts import fact, once
from kafkalint.model.facts.monitoring import (
    exposes_metrics,
    has_metrics_pipeline,
    may_have_replicas,
    notifies,
    proposed_expression,
    scraped_exporters,
    signals,
    unread_metrics_input,
    unwatched_signals,
    watched_signals,
    watches,
)
from kafkalint.model.facts.nodes import brokers, is_kraft
from kafkalint.syntax.placeholders import blank_to_fill_in

_LEVELS = ("DEFAULT", "PER_BROKER", "PER_TOPIC_PER_BROKER", "PER_TOPIC_PER_PARTITION")

_OUTAGES = ("offline partitions", "partitions below min.insync.replicas", "the active controller")
"""Signals that indicate an outage in progress."""
_KEEP_VALUES = frozenset(
    "sum avg min max max_over_time min_over_time avg_over_time last_over_time".split()
)
_FLAGS = ("kafka_topic_partition_", "kafka_cluster_partition_")
"""Prefixes of metrics that are 0 or 1 for each partition."""
_SIGNS = {
    **{"gt": operator.gt, "gte": operator.ge, "lt": operator.lt, "lte": operator.le},
    **{"eq": operator.eq, "ne": operator.ne},
}
_NEVER_NEGATIVE = ("rate", "irate", "increase", "changes", "resets", "count")
_SYMBOLS = {"gt": ">", "gte": ">=", "lt": "<", "lte": "<=", "eq": "==", "ne": "!="}
_CONTROLLER = "the active controller"


@check
def alert_metric(alert: Alert) -> Problems:
    """Yield the reasons why an alert gets no data. Unrecognised metrics are accepted."""
    if alert.system != "cloudwatch":
        yield from _prometheus_metric(alert)
        yield from broker_coverage(alert)
        return
    managed, platform = alert.cluster.managed, platform_of(alert.cluster)
    if managed is None or not alert.metric.get() or not platform.metrics:
        return
    if alert.namespace.get() not in (None, platform.metrics_namespace):
        origins = all_origins([alert.namespace, alert.metric])
        yield Problem(
            "namespace-wrong", origins, actual=alert.namespace, expected=platform.metrics_namespace
        )
    if problem := _missing_metric(alert, platform):
        yield problem
    else:
        yield from _monitoring_level(alert, platform, managed)
        yield from _dimensions(alert, platform)
        yield from broker_coverage(alert)


def _prometheus_metric(alert: Alert) -> Problems:
    metric, origins = str(alert.metric.get() or ""), alert.metric.origins
    if label := kafka_signals.foreign_label(metric, alert.dimensions):
        yield Problem("label-unknown", origins, label=label)
    if alert.reported_as.is_known:
        yield Problem("metric-renamed", origins)
    if not kafka_signals.is_kafka_metric(metric) or not alert.cluster.nodes:
        return
    exporter = kafka_signals.exporter_of(metric)
    yield from rule_selection(alert)
    yield from monitor_selection(alert, exporter)
    if exporter == "jmx":
        yield from metric_filter(alert)
    if alert.is_shared:
        return
    if exporter == "jmx":
        exposed = any_of([exposes_metrics(node) for node in alert.cluster.nodes])
        if not exposed.or_else(True):
            yield Problem("jmx-exporter-missing", (*origins, *exposed.origins))
            return
        if exposed.is_unknown and any(map(unread_metrics_input, brokers(alert.cluster))):
            yield exposed
    yield from metric_delivery(alert, exporter)
    scraped = scraped_exporters(alert.cluster)
    if scraped.is_known and exporter not in scraped.data:
        yield Problem("exporter-not-scraped", (*origins, *scraped.origins), exporter=exporter)


def _missing_metric(alert: Alert, platform: Platform) -> Problem | None:
    name, origins = alert.metric.data, alert.metric.origins
    if name in platform.not_emitted:
        return Problem("metric-unavailable", origins, platform=platform.title)
    kraft = next(map(is_kraft, brokers(alert.cluster)), known(False))
    if name.startswith("ZooKeeper") and kraft.or_else(False):
        title = f"{platform.title} (KRaft)"
        return Problem("metric-unavailable", (*origins, *kraft.origins), platform=title)
    emitted = {*platform.own_metrics}.union(*platform.metrics.values())
    if name not in emitted and signals(alert).or_else(()):
        return Problem("metric-unknown", origins, similar=_similar_metrics(name, emitted))
    return None


def _similar_metrics(name: str, emitted: set[str]) -> tuple[str, ...]:
    # Guesses such as ConsumerLag are spelled too differently for a similarity match.
    if "lag" in name.lower():
        return ("MaxOffsetLag", "SumOffsetLag")
    by_lowercase = {metric.lower(): metric for metric in emitted}
    return tuple(by_lowercase[match] for match in get_close_matches(name.lower(), by_lowercase, 1))


def _monitoring_level(alert: Alert, platform: Platform, managed: Managed) -> Problems:
    metric, level = alert.metric.data, managed.monitoring_level
    needed = next((name for name in _LEVELS if metric in platform.metrics.get(name, ())), "DEFAULT")
    if needed == "DEFAULT":
        return
    if not level.is_known:
        yield unknown(level.reason or "the monitoring level is not known", *level.origins)
    elif level.data in _LEVELS[: _LEVELS.index(needed)]:
        origins = all_origins([alert.metric, level])
        yield Problem("monitoring-level-low", origins, level=level.data, needed=needed)


def _dimensions(alert: Alert, platform: Platform) -> Problems:
    valid = platform.metrics_dimensions.get(alert.metric.data)
    if valid is None or frozenset(alert.dimensions) in valid:
        return
    if alert.unknown_dimensions_reason:
        raise Undecided(alert.unknown_dimensions_reason, *alert.metric.origins)
    closest = min(valid, key=lambda names: len(names.symmetric_difference(alert.dimensions)))
    origins = all_origins([*alert.dimensions.values(), alert.metric])
    actual, expected = tuple(sorted(alert.dimensions)), tuple(sorted(closest))
    yield Problem("dimensions-wrong", origins, actual=actual, expected=expected)


@check
def alert_condition(alert: Alert) -> Problems:
    """Yield the errors that apply to every workload; acceptable lag, for example, varies.

    Thresholds and statistics are checked only if no function transforms the metric.
    """
    expression = alert.expression.or_else("")
    if alert.system != "cloudwatch" and not kafka_signals.is_about_kafka(expression):
        return
    unreachable = list(_unreachable_condition(alert))
    yield from unreachable
    watched = signals(alert).need()
    if alert.is_combined or not watched:
        return
    if not unreachable and _KEEP_VALUES.issuperset(alert.functions):
        yield from _threshold(alert, watched[0])
        yield from _statistic(alert, watched[0])
    yield from _timing(alert, watched[0])


def _comparison(sign: str, limit: float) -> str:
    return f"{_SYMBOLS.get(sign, sign)} {limit:g}"


def _unreachable_condition(alert: Alert) -> Problems:
    sign, limit = alert.comparison.or_else(""), alert.threshold.or_else(None)
    if limit is None or sign not in _SIGNS:
        return
    fires, origins, comparison = _SIGNS[sign], alert.comparison.origins, _comparison(sign, limit)
    function = next((name for name in alert.functions if name not in ("sum", "avg", "max")), "")
    least = 1 if function == "count" else 0
    possible = [value for value in (least, limit, limit + 1) if value >= least]
    is_bounded = function in _NEVER_NEGATIVE and not alert.is_combined
    if is_bounded and not any(fires(value, limit) for value in possible):
        code = "count-never-zero" if function == "count" else "never-negative"
        yield Problem(code, origins, call=function, comparison=comparison)
        return
    # Grafana applies its condition to the result of the query: `up == 0` is never above 0.
    then, bound = alert.condition.or_else(("", 0))
    results = [
        value for value in (limit - 1e-9, limit, max(limit, bound) + 1) if fires(value, limit)
    ]
    if then in ("gt", "gte") and not any(_SIGNS[then](value, bound) for value in results):
        condition = _comparison(then, bound)
        yield Problem("condition-unreachable", origins, comparison=comparison, condition=condition)


def _threshold(alert: Alert, signal: str) -> Problems:
    unclear = [value for value in (alert.comparison, alert.threshold) if not value.is_known]
    if unclear:
        yield from (value for value in unclear[:1] if value.is_unknown)
        return
    sign, limit = alert.comparison.data, alert.threshold.data
    if code := _threshold_code(alert, signal, sign, limit):
        origins = all_origins([alert.threshold, alert.comparison])
        healthy = 1 if signal == _CONTROLLER else 0
        yield Problem(code, origins, comparison=_comparison(sign, limit), healthy=healthy)


def _threshold_code(alert: Alert, signal: str, sign: str, limit: float) -> str | None:
    is_below, is_above = sign in ("lt", "lte"), sign in ("gt", "gte")
    if _counts_replicas(alert):
        return "replicas-summed" if alert.statistic.or_else("") == "Sum" and is_below else None
    if kafka_signals.load()[signal].counts_problems:
        return _count_code(alert, signal, sign, limit)
    if signal == "consumer lag" and is_below:
        return "comparison-inverted"
    if "DiskUsed" in str(alert.metric.or_else("")) and is_above and limit > 95:  # percent
        return "disk-threshold-high"
    if signal != _CONTROLLER:
        return None
    if is_above:
        return "always-fires" if sign == "gte" or limit < 1 else None
    is_per_node = alert.system != "cloudwatch" and alert.statistic.is_absent
    return "controllers-not-summed" if is_per_node else None


def _counts_replicas(alert: Alert) -> bool:
    name = str(alert.metric.or_else(""))
    return "in_sync_replica" in name or "replicas_in_sync" in name


def _count_code(alert: Alert, signal: str, sign: str, limit: float) -> str | None:
    if sign in ("lt", "lte", "eq"):
        return "comparison-inverted"
    if sign == "gte" and limit <= 0:
        return "always-fires"
    if (limit + 1 if sign == "gt" else limit) < 2:
        return None
    if "sum" not in alert.functions and str(alert.metric.or_else("")).startswith(_FLAGS):
        return "threshold-unreachable"
    return "offline-threshold-high" if signal == "offline partitions" else None


def _statistic(alert: Alert, signal: str) -> Problems:
    statistic = alert.statistic
    if statistic.is_unknown:
        yield statistic
    elif statistic.or_else("") in ("Average", "Minimum") and not _counts_replicas(alert):
        is_above_zero = alert.comparison.or_else("") == "gt" and alert.threshold.or_else(1) <= 0
        is_diluted = statistic.data == "Minimum" or not is_above_zero
        if signal == _CONTROLLER or (is_diluted and kafka_signals.load()[signal].counts_problems):
            yield Problem("statistic-misleading", statistic.origins)


def _timing(alert: Alert, signal: str) -> Problems:
    periods, points = alert.evaluation_periods, alert.datapoints
    if periods.is_known and points.is_known and points.data > periods.data:
        yield Problem("datapoints-exceed-periods", all_origins([points, periods]))
    # The limits, in minutes, are our choice: generous for damping noise, and lower for outages.
    delays = ((alert.period, 60), (alert.duration, 15 if signal in _OUTAGES else 60))
    for seconds, limit in delays:
        if (minutes := seconds.or_else(0) / 60) > limit:
            yield Problem("fires-late", seconds.origins, minutes=f"{minutes:g}", limit=limit)
    if signal == _CONTROLLER and alert.missing_data.or_else("") == "notBreaching":
        yield Problem("missing-data-ignored", alert.missing_data.origins)


@once
def working_alerts(cluster: Cluster) -> dict[str, Value[bool]]:
    """Return whether a working alert watches each of the signals that the guide requires.

    Most managed platforms publish only consumer lag, and a single broker has no replicas that
    could fall behind.
    """
    required = {"consumer lag": ["consumer lag"]}
    if has_partition_metrics(cluster):
        required = {"offline partitions": ["offline partitions"], **required}
        if may_have_replicas(cluster):
            required = {REPLICA_SIGNALS[0]: [*REPLICA_SIGNALS], **required}
    reason = cluster.monitoring.unknown_alerts_reason
    elsewhere = [unknown(reason, cluster.anchor)] if reason else []
    return {
        name: any_of(
            [
                *(_works(x, signal) for x in cluster.monitoring.alerts for signal in any_signal),
                *elsewhere,
            ]
        )
        for name, any_signal in required.items()
    }


def is_monitored(cluster: Cluster) -> bool:
    """Return whether working alerts certainly watch all signals that the guide requires."""
    if not has_metrics_pipeline(cluster).or_else(True):
        return False
    return bool(all_of(working_alerts(cluster).values()).or_else(False))


def _works(alert: Alert, signal: str) -> Value[bool]:
    is_watching = watches(alert, signal)
    if not is_watching.or_else(False):
        return is_watching
    results = (alert_condition(alert), alert_metric(alert))
    if problems := [problem for result in results for problem in result.problems]:
        return known(False, *problems[0].origins)
    texts = (
        *(value.or_else("") for value in alert.dimensions.values()),
        *alert.actions.or_else(()),
    )
    if blank := next(filter(None, map(blank_to_fill_in, texts)), None):
        return unknown(f"{alert.name} still has the placeholder {blank}", alert.anchor)
    return all_of([notifies(alert), *(result.unknown for result in results if result.unknown)])


@fact
def has_partition_metrics(cluster: Cluster) -> bool:
    """Return whether users can monitor offline and under-replicated partitions."""
    return cluster.managed is None or platform_of(cluster).publishes_partition_metrics


@fact
def watches_consumer_lag(cluster: Cluster) -> Value[bool]:
    """Return whether an enabled alert watches consumer lag."""
    return watched_signals(cluster)["consumer lag"]


@fact
def watches_offline_partitions(cluster: Cluster) -> Value[bool]:
    """Return whether an enabled alert watches offline partitions."""
    return watched_signals(cluster)["offline partitions"]


@fact
def watches_under_replicated(cluster: Cluster) -> Value[bool]:
    """Return whether an enabled alert watches under-replicated partitions."""
    return watched_signals(cluster)["under-replicated partitions"]


@fact
def watches_under_min_isr(cluster: Cluster) -> Value[bool]:
    """Return whether an enabled alert watches partitions below min.insync.replicas."""
    return watched_signals(cluster)["partitions below min.insync.replicas"]


@fact
def leaves_signal_unwatched(alert: Alert) -> Value[bool]:
    """Return whether it is meant for a signal that the guide requires, and no alert on it works."""
    gaps = []
    for name, has_working_alert in working_alerts(alert.cluster).items():
        equivalent = REPLICA_SIGNALS if name in REPLICA_SIGNALS else (name,)
        is_meant = any_of([watches(alert, signal) for signal in equivalent])
        gaps.append(all_of([is_meant, negate(has_working_alert)]))
    return any_of(gaps)


@fact
def missing_alarms(cluster: Cluster) -> Value[tuple[str, ...]]:
    """Return the platform's recommended metric expressions for the unwatched signals."""
    alarms = platform_of(cluster).alarms
    return unwatched_signals(cluster).map(
        lambda names: tuple(alarms[name] for name in names if name in alarms)
    )


@fact
def proposed_query(alert: Alert) -> str:
    """Return a PromQL expression that detects its signal; "" if none is known."""
    names = signals(alert).or_else(())
    if alert.system == "cloudwatch" or not names:
        return ""
    return proposed_expression(alert.cluster, names[0])


@fact
def proposed_duration(alert: Alert) -> str:
    """Return the `for` duration that suits its signal; "" if the signal is unknown."""
    names = signals(alert).or_else(())
    return kafka_signals.load()[names[0]].duration if names else ""
