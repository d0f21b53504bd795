"""Checks that alerts watch reported metrics, fire when they should and cover the signals.

MSK's metrics by monitoring level are in schemas/data/platforms, from the developer guide
(metrics-details and metrics-details-express).
"""

import operator
from collections.abc import Callable
from dataclasses import dataclass
from difflib import get_close_matches

from kafkalint.checks import Problem, Problems, check
from kafkalint.checks.monitoring.collection import (
    REPLICA_SIGNALS,
    broker_coverage,
    metric_filter,
    monitor_selection,
    rule_selection,
)
from kafkalint.checks.monitoring.controllers import gets_controller_metric
from kafkalint.checks.monitoring.delivery import metric_delivery
from kafkalint.checks.monitoring.disk_claims import unselected_claims
from kafkalint.checks.monitoring.emission import exposes_jmx, gets_data
from kafkalint.checks.monitoring.rule_files import is_loaded
from kafkalint.core.phrases import phrase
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
    has_metrics_pipeline,
    may_have_replicas,
    more_alerts_reason,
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

_MONITORING_LEVELS = ("DEFAULT", "PER_BROKER", "PER_TOPIC_PER_BROKER", "PER_TOPIC_PER_PARTITION")

_OUTAGE_SIGNALS = (
    "offline partitions",
    "partitions below min.insync.replicas",
    "the active controller",
)
"""Signals that indicate an outage in progress."""
_VALUE_PRESERVING_FUNCTIONS = frozenset(
    "sum avg min max max_over_time min_over_time avg_over_time last_over_time".split()
)
_PARTITION_FLAG_PREFIXES = ("kafka_topic_partition_", "kafka_cluster_partition_")
"""Prefixes of metrics that are 0 or 1 for each partition."""
_OPERATORS: dict[str, Callable[[float, float], bool]] = {
    "gt": operator.gt,
    "gte": operator.ge,
    "lt": operator.lt,
    "lte": operator.le,
    "eq": operator.eq,
    "ne": operator.ne,
}
_NON_NEGATIVE_FUNCTIONS = ("rate", "irate", "increase", "changes", "resets", "count")
_OPERATOR_SYMBOLS = {"gt": ">", "gte": ">=", "lt": "<", "lte": "<=", "eq": "==", "ne": "!="}
_CONTROLLER_SIGNAL = "the active controller"

_MAX_DISK_THRESHOLD_PERCENT = 95
# These limits are our choice: generous for damping noise, and lower for outages.
_MAX_DELAY_MINUTES = 60
_MAX_OUTAGE_DELAY_MINUTES = 15
_SECONDS_PER_MINUTE = 60
_EPSILON = 1e-9


@dataclass(frozen=True)
class _Comparison:
    """The condition on which an alert fires, such as `> 0`."""

    operator: str
    threshold: float

    @property
    def fires_above(self) -> bool:
        return self.operator in ("gt", "gte")

    @property
    def fires_below(self) -> bool:
        return self.operator in ("lt", "lte")

    def fires_at(self, value: float) -> bool:
        return _OPERATORS[self.operator](value, self.threshold)

    def __str__(self) -> str:
        symbol = _OPERATOR_SYMBOLS.get(self.operator, self.operator)
        return f"{symbol} {self.threshold:g}"


@check
def alert_metric(alert: Alert) -> Problems:
    """Yield the reasons why an alert gets no data. Unrecognised metrics are accepted.

    Raises:
        Undecided: The metric, its namespace or its dimensions are unknown.
    """
    if alert.selects_by_arn:
        yield Problem("cluster-name-is-arn", all_origins(alert.dimensions.values()))
    if alert.system == "cloudwatch":
        yield from _cloudwatch_metric(alert)
    else:
        yield from _prometheus_metric(alert)
        yield from broker_coverage(alert)


def _cloudwatch_metric(alert: Alert) -> Problems:
    managed = alert.cluster.managed
    platform = platform_of(alert.cluster)
    if managed is None or not alert.metric.get() or not platform.metrics:
        return
    namespace = alert.namespace.get()
    expected = platform.metrics_namespace
    if namespace is not None and namespace != expected:
        origins = all_origins([alert.namespace, alert.metric])
        yield Problem("namespace-wrong", origins, actual=alert.namespace, expected=expected)

    if alert.unknown_cluster_reason and not alert.shares_stack_with(alert.cluster):
        raise Undecided(alert.unknown_cluster_reason, alert.anchor)

    missing = _missing_metric(alert, platform)
    if missing is not None:
        yield missing
        return
    yield from _monitoring_level(alert, platform, managed)
    yield from _dimension_problems(alert, platform)
    yield from broker_coverage(alert)


def _prometheus_metric(alert: Alert) -> Problems:
    metric = alert.metric.get() or ""
    label = kafka_signals.foreign_label(metric, alert.dimensions)
    if label:
        yield Problem("label-unknown", alert.metric.origins, label=label)
    if alert.reported_as.is_known:
        yield Problem("metric-renamed", alert.metric.origins)
    yield from unselected_claims(alert)
    if not kafka_signals.is_kafka_metric(metric) or not alert.cluster.nodes:
        return

    exporter = kafka_signals.exporter_of(metric)
    yield from rule_selection(alert)
    yield from monitor_selection(alert, exporter)
    if exporter == "jmx":
        yield from metric_filter(alert)
    if (loaded := is_loaded(alert)).is_false:
        yield Problem(
            "rule-file-not-loaded", (*loaded.origins, alert.anchor), path=alert.anchor.path
        )
    if not alert.is_shared:
        yield from _exporter_problems(alert, exporter)


def _exporter_problems(alert: Alert, exporter: str) -> Problems:
    cluster = alert.cluster
    origins = alert.metric.origins
    if exporter == "jmx":
        is_exposed = exposes_jmx(cluster)
        if is_exposed.is_false:
            yield Problem("jmx-exporter-missing", origins + is_exposed.origins)
            return
        if is_exposed.is_unknown and any(map(unread_metrics_input, brokers(cluster))):
            yield is_exposed
    yield from metric_delivery(alert, exporter)
    from_controllers = gets_controller_metric(alert)
    if from_controllers.is_false:
        yield Problem("controllers-omitted", origins + from_controllers.origins)
    scraped = scraped_exporters(cluster)
    if scraped.is_known and exporter not in scraped.data:
        yield Problem("exporter-not-scraped", origins + scraped.origins, exporter=exporter)


def _missing_metric(alert: Alert, platform: Platform) -> Problem | None:
    name = alert.metric.data
    origins = alert.metric.origins
    if name in platform.not_emitted:
        return Problem("metric-unavailable", origins, platform=platform.title)

    nodes = brokers(alert.cluster)
    if name.startswith("ZooKeeper") and nodes:
        uses_kraft = is_kraft(nodes[0])
        if uses_kraft.is_true:
            title = f"{platform.title} (KRaft)"
            return Problem("metric-unavailable", origins + uses_kraft.origins, platform=title)

    emitted = set(platform.own_metrics).union(*platform.metrics.values())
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
    needed = _lowest_level_with(alert.metric.data, platform)
    if needed == "DEFAULT":
        return
    lower_levels = _MONITORING_LEVELS[: _MONITORING_LEVELS.index(needed)]
    level = managed.monitoring_level
    if not level.is_known:
        yield unknown(level.reason or phrase("monitoring.level"), *level.origins)
    elif level.data in lower_levels:
        origins = all_origins([alert.metric, level])
        yield Problem("monitoring-level-low", origins, level=level.data, needed=needed)


def _lowest_level_with(metric: str, platform: Platform) -> str:
    for level in _MONITORING_LEVELS:
        if metric in platform.metrics.get(level, ()):
            return level
    return "DEFAULT"


def _dimension_problems(alert: Alert, platform: Platform) -> Problems:
    valid_sets = platform.metrics_dimensions.get(alert.metric.data)
    if valid_sets is None:
        return
    actual = frozenset(alert.dimensions).union(alert.schema or ())
    if alert.schema is None:
        if any(map(actual.issubset, valid_sets)):
            return
    elif actual == frozenset(alert.schema) and actual in valid_sets:
        return
    if alert.unknown_dimensions_reason:
        raise Undecided(alert.unknown_dimensions_reason, *alert.metric.origins)
    # A misspelt name is to be corrected rather than dropped, so the same number of names is closer.
    closest = min(
        valid_sets, key=lambda names: (len(actual - names), abs(len(names) - len(actual)))
    )
    # The names are wrong, so it does not matter where their values come from.
    entries = [value.origins[0] for value in alert.dimensions.values() if value.origins]
    yield Problem(
        "dimensions-wrong",
        (*entries, *alert.metric.origins),
        actual=tuple(sorted(actual)),
        expected=tuple(sorted(closest)),
    )


@check
def alert_condition(alert: Alert) -> Problems:
    """Yield the problems of an alert's threshold, statistic and timing.

    Only errors that apply to every workload count; acceptable lag, for example, varies. Thresholds
    and statistics are checked only if no function transforms the metric.

    Raises:
        Undecided: The metric is unknown.
    """
    expression = alert.expression.or_else("")
    if alert.expression.is_known and not kafka_signals.is_about_kafka(expression):
        return
    unreachable = _unreachable_condition(alert)
    if unreachable is not None:
        yield unreachable

    watched = signals(alert).need()
    if alert.is_combined or not watched:
        return
    signal = watched[0]
    if unreachable is None and _VALUE_PRESERVING_FUNCTIONS.issuperset(alert.functions):
        yield from _threshold_problems(alert, signal)
        yield from _statistic_problems(alert, signal)
    yield from _timing_problems(alert, signal)


def _unreachable_condition(alert: Alert) -> Problem | None:
    threshold = alert.threshold.or_else(None)
    if threshold is None or alert.comparison.or_else("") not in _OPERATORS:
        return None
    comparison = _Comparison(alert.comparison.data, threshold)
    return _below_function_range(alert, comparison) or _contradicting_condition(alert, comparison)


def _below_function_range(alert: Alert, comparison: _Comparison) -> Problem | None:
    """Return a problem if the alert needs a lower value than its function can return."""
    function = _outermost_transformation(alert)
    if function not in _NON_NEGATIVE_FUNCTIONS or alert.is_combined:
        return None
    if function == "count":
        minimum = 1  # The count of no series is an empty result, not 0.
        code = "count-never-zero"
    else:
        minimum = 0
        code = "never-negative"
    for sample in (minimum, comparison.threshold, comparison.threshold + 1):
        if sample >= minimum and comparison.fires_at(sample):
            return None
    return Problem(code, alert.comparison.origins, call=function, comparison=str(comparison))


def _outermost_transformation(alert: Alert) -> str:
    for function in alert.functions:
        if function not in ("sum", "avg", "max"):
            return function
    return ""


def _contradicting_condition(alert: Alert, query: _Comparison) -> Problem | None:
    """Return a problem if no result of the query meets Grafana's condition.

    Grafana applies its condition to the result of the query: `up == 0` is never above 0.
    """
    if not alert.condition.is_known:
        return None
    condition = _Comparison(*alert.condition.data)
    if not condition.fires_above:
        return None
    just_below = query.threshold - _EPSILON
    above_both = max(query.threshold, condition.threshold) + 1
    for sample in (just_below, query.threshold, above_both):
        if query.fires_at(sample) and condition.fires_at(sample):
            return None
    return Problem(
        "condition-unreachable",
        alert.comparison.origins,
        comparison=str(query),
        condition=str(condition),
    )


def _threshold_problems(alert: Alert, signal: str) -> Problems:
    for value in (alert.comparison, alert.threshold):
        if value.is_unknown:
            yield value
        if not value.is_known:
            return
    comparison = _Comparison(alert.comparison.data, alert.threshold.data)
    code = _threshold_code(alert, signal, comparison)
    if code is not None:
        origins = all_origins([alert.threshold, alert.comparison])
        healthy = 1 if signal == _CONTROLLER_SIGNAL else 0
        yield Problem(code, origins, comparison=str(comparison), healthy=healthy)


def _threshold_code(alert: Alert, signal: str, comparison: _Comparison) -> str | None:
    if _counts_replicas(alert):
        if alert.statistic.or_else("") == "Sum" and comparison.fires_below:
            return "replicas-summed"
        return None
    if kafka_signals.load()[signal].counts_problems:
        return _problem_count_code(alert, signal, comparison)
    if signal == "consumer lag" and comparison.fires_below:
        return "comparison-inverted"
    limits_disk_use = "DiskUsed" in alert.metric.or_else("") and comparison.fires_above
    if limits_disk_use and comparison.threshold > _MAX_DISK_THRESHOLD_PERCENT:
        return "disk-threshold-high"
    if signal == _CONTROLLER_SIGNAL:
        return _controller_count_code(alert, comparison)
    return None


def _controller_count_code(alert: Alert, comparison: _Comparison) -> str | None:
    """Return the problem code for a threshold on the active controllers, which should be 1."""
    if comparison.fires_above:
        if comparison.operator == "gte" or comparison.threshold < 1:
            return "always-fires"
        return None
    is_per_node = alert.system != "cloudwatch" and alert.statistic.is_absent
    if is_per_node:
        return "controllers-not-summed"
    return None


def _counts_replicas(alert: Alert) -> bool:
    metric = alert.metric.or_else("")
    return "in_sync_replica" in metric or "replicas_in_sync" in metric


def _problem_count_code(alert: Alert, signal: str, comparison: _Comparison) -> str | None:
    """Return the problem code for a threshold on a metric that is 0 in a healthy cluster."""
    if comparison.fires_below or comparison.operator == "eq":
        return "comparison-inverted"
    if comparison.operator == "gte" and comparison.threshold <= 0:
        return "always-fires"

    lowest_firing_count = comparison.threshold
    if comparison.operator == "gt":
        lowest_firing_count += 1
    if lowest_firing_count < 2:
        return None
    is_flag = alert.metric.or_else("").startswith(_PARTITION_FLAG_PREFIXES)
    if is_flag and "sum" not in alert.functions:
        return "threshold-unreachable"
    if signal == "offline partitions":
        return "offline-threshold-high"
    return None


def _statistic_problems(alert: Alert, signal: str) -> Problems:
    if alert.statistic.is_unknown:
        yield alert.statistic
    elif _has_misleading_statistic(alert, signal):
        yield Problem("statistic-misleading", alert.statistic.origins)


def _has_misleading_statistic(alert: Alert, signal: str) -> bool:
    statistic = alert.statistic.or_else("")
    if statistic not in ("Average", "Minimum") or _counts_replicas(alert):
        return False
    if signal == _CONTROLLER_SIGNAL:
        return True
    if alert.comparison.is_unknown or alert.threshold.is_unknown:
        return statistic == "Minimum" and kafka_signals.load()[signal].counts_problems
    fires_above_zero = alert.comparison.or_else("") == "gt" and alert.threshold.or_else(1) <= 0
    if statistic == "Average" and fires_above_zero:
        return False  # A single problem raises the average above 0.
    return kafka_signals.load()[signal].counts_problems


def _timing_problems(alert: Alert, signal: str) -> Problems:
    periods = alert.evaluation_periods
    datapoints = alert.datapoints
    if periods.is_known and datapoints.is_known and datapoints.data > periods.data:
        yield Problem("datapoints-exceed-periods", all_origins([datapoints, periods]))

    yield from _excessive_delay(alert.period, _MAX_DELAY_MINUTES)
    if signal in _OUTAGE_SIGNALS:
        yield from _excessive_delay(alert.duration, _MAX_OUTAGE_DELAY_MINUTES)
    else:
        yield from _excessive_delay(alert.duration, _MAX_DELAY_MINUTES)

    if signal == _CONTROLLER_SIGNAL and alert.missing_data.or_else("") == "notBreaching":
        yield Problem("missing-data-ignored", alert.missing_data.origins)


def _excessive_delay(seconds: Value[float], limit_minutes: int) -> Problems:
    minutes = seconds.or_else(0) / _SECONDS_PER_MINUTE
    if minutes > limit_minutes:
        yield Problem("fires-late", seconds.origins, minutes=f"{minutes:g}", limit=limit_minutes)


@once
def working_alerts(cluster: Cluster) -> dict[str, Value[bool]]:
    """Return whether a working alert watches each of the signals that the guide requires.

    Most managed platforms publish only consumer lag, and a single broker has no replicas that
    could fall behind.
    """
    required = []
    if has_partition_metrics(cluster):
        if may_have_replicas(cluster):
            required.append("under-replicated partitions")
        required.append("offline partitions")
    required.append("consumer lag")
    return {signal: _has_working_alert(cluster, signal) for signal in required}


def _has_working_alert(cluster: Cluster, required_signal: str) -> Value[bool]:
    results = []
    for alert in cluster.monitoring.alerts:
        for signal in _equivalent_signals(required_signal):
            results.append(_is_working_alert(alert, signal))
    if reason := more_alerts_reason(cluster):
        results.append(unknown(reason, cluster.anchor))
    return any_of(results)


def _equivalent_signals(signal: str) -> tuple[str, ...]:
    if signal in REPLICA_SIGNALS:
        return REPLICA_SIGNALS
    return (signal,)


def is_monitored(cluster: Cluster) -> bool:
    """Return whether working alerts certainly watch all signals that the guide requires."""
    if has_metrics_pipeline(cluster).is_false:
        return False
    return all_of(working_alerts(cluster).values()).is_true


def _is_working_alert(alert: Alert, signal: str) -> Value[bool]:
    """Return whether the alert watches the signal, can fire and notifies somebody."""
    is_watching = watches(alert, signal)
    if not is_watching.is_true:
        return is_watching

    conditions = [notifies(alert), gets_data(alert)]
    for result in (alert_condition(alert), alert_metric(alert)):
        if result.problems:
            return known(False, *result.problems[0].origins)
        if result.unknown is not None:
            conditions.append(result.unknown.propagate())

    dimensions = [value.or_else("") for value in alert.dimensions.values()]
    for text in (*dimensions, *alert.actions.or_else(())):
        blank = blank_to_fill_in(text)
        if blank:
            return unknown(
                phrase("monitoring.alert-placeholder", name=alert.name, text=blank), alert.anchor
            )
    return all_of(conditions)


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
    for required, has_working_alert in working_alerts(alert.cluster).items():
        is_watching = any_of(watches(alert, signal) for signal in _equivalent_signals(required))
        gaps.append(all_of([is_watching, negate(has_working_alert)]))
    return any_of(gaps)


@fact
def missing_alarms(cluster: Cluster) -> Value[tuple[str, ...]]:
    """Return the platform's recommended metric expressions for the unwatched signals."""
    unwatched = unwatched_signals(cluster)
    if not unwatched.is_known:
        return unwatched
    alarms = platform_of(cluster).alarms
    missing = tuple(alarms[signal] for signal in unwatched.data if signal in alarms)
    return unwatched.with_data(missing)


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
    if not names:
        return ""
    return kafka_signals.load()[names[0]].duration
