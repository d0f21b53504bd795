"""Why alerts never fire, or fire at the wrong time: their terms, and unreported metrics.

CloudWatch and Prometheus accept alerts on any name and dimensions, and never fire them without
data. MSK's metrics by monitoring level: developer guide, metrics-details and
metrics-details-express; data in schemas/platforms.
"""

from __future__ import annotations

import operator

from kafkalint.facts import Problems, problem
from kafkalint.facts.managed.platform_duties import platform_of
from kafkalint.facts.monitoring.alert_coverage import may_have_replicas, notifies, signals, watches
from kafkalint.facts.monitoring.metrics_pipeline import exposes_metrics, scraped_exporters
from kafkalint.facts.nodes.node_roles import brokers, is_kraft
from kafkalint.kafka import signals as kafka_signals
from kafkalint.kafka.platforms import Platform
from kafkalint.model import Alert, Cluster, Managed
from kafkalint.values import Undecided, Value, all_of, all_origins, any_of, known, unknown

_OUTAGES = ("offline partitions", "partitions below min.insync.replicas", "the active controller")
"""Signals of what does not work any more."""

_KEEP_VALUES = frozenset(
    "sum avg min max max_over_time min_over_time avg_over_time last_over_time".split()
)
_FLAGS = ("kafka_topic_partition_", "kafka_cluster_partition_")
"""What says of each partition if it has the problem."""
_SIGNS = {
    **{"gt": operator.gt, "gte": operator.ge, "lt": operator.lt, "lte": operator.le},
    **{"eq": operator.eq, "ne": operator.ne},
}
_LEVELS = ("DEFAULT", "PER_BROKER", "PER_TOPIC_PER_BROKER", "PER_TOPIC_PER_PARTITION")
_NEVER_NEGATIVE = ("rate", "irate", "increase", "changes", "resets", "count")


def working_alerts(cluster: Cluster) -> dict[str, Value[bool]]:
    """Return whether a working alert watches each of the signals that the guide requires.

    Managed platforms other than MSK with Standard brokers publish only consumer lag, and a single
    broker has no replicas that could fall behind.
    """
    required = {"consumer lag": ["consumer lag"]}
    if cluster.managed is None or cluster.managed.service == "msk":
        required = {"offline partitions": ["offline partitions"], **required}
        if may_have_replicas(cluster):
            replicas = ["under-replicated partitions", "partitions below min.insync.replicas"]
            required = {replicas[0]: replicas, **required}
    reason = cluster.unknown_alerts_reason
    elsewhere = [unknown(reason, cluster.anchor)] if reason else []
    return {
        name: any_of(
            [*(_works(x, signal) for x in cluster.alerts for signal in any_signal), *elsewhere]
        )
        for name, any_signal in required.items()
    }


def _works(alert: Alert, signal: str) -> Value[bool]:
    is_watching = watches(alert, signal)
    if not is_watching.or_else(False):
        return is_watching
    problems = (signal_problem(alert), metric_problem(alert))
    return all_of([notifies(alert), *(problem.map(operator.not_) for problem in problems)])


@problem
def signal_problem(alert: Alert) -> Problems:
    """Why the alert misses the problem or fires constantly; "" if it does neither.

    Only mistakes for every workload count: the acceptable consumer lag, for example, varies.
    """
    if alert.system != "cloudwatch" and not kafka_signals.is_about_kafka(
        alert.expression.or_else("")
    ):
        return
    yield known(_impossible(alert), *alert.comparison.origins)
    watched = signals(alert).need()
    if alert.is_combined or not watched:
        return
    if _KEEP_VALUES.issuperset(alert.functions):
        yield from _problem_of_threshold(alert, watched[0])
        yield from _problem_of_statistic(alert, watched[0])
    yield from _problem_of_time(alert, watched[0])


def _impossible(alert: Alert) -> str:
    """Why no value of its metric lets the alert fire."""
    sign, limit = alert.comparison.or_else(""), alert.threshold.or_else(None)
    then, bound = alert.condition.or_else(("", 0))
    if limit is None or sign not in _SIGNS:
        return ""
    fires, least = _SIGNS[sign], 0
    name = next((each for each in alert.functions if each not in ("sum", "avg", "max")), "")
    text = f"never fires: it needs a negative value, which {name}() never returns"
    if name == "count":
        least, text = 1, "never fires: count() returns nothing, not 0, if no series match"
    possible = [value for value in (least, limit, limit + 1) if value >= least]
    is_bound = name in _NEVER_NEGATIVE and not alert.is_combined
    if is_bound and not any(fires(value, limit) for value in possible):
        return text
    # Grafana may find nothing in what the expression leaves: `up == 0` is never above 0.
    left = [each for each in (limit - 1e-9, limit, max(limit, bound) + 1) if fires(each, limit)]
    if then in ("gt", "gte") and not any(_SIGNS[then](value, bound) for value in left):
        symbols = {"eq": "==", "lt": "<", "lte": "<=", "gt": "above", "gte": "at least"}
        text = f"never fires: the query returns only values {symbols[sign]} {limit:g}"
        return f"{text}, but the condition needs one {symbols[then]} {bound:g}"
    return ""


def _problem_of_threshold(alert: Alert, signal: str) -> Problems:
    sign, limit = alert.comparison.or_else(""), alert.threshold.or_else(0)
    unclear = [each for each in (alert.comparison, alert.threshold) if not each.is_known]
    if unclear:
        yield from (each for each in unclear[:1] if each.is_unknown)
        return
    text = ""
    if _counts_replicas(alert):
        if alert.statistic.or_else("") == "Sum" and sign in ("lt", "lte"):
            text = "rarely fires: it adds up the in-sync replicas of several partitions"
            text = f"{text}, so the total stays above the threshold of {limit:g}"
    elif kafka_signals.load()[signal].counts_problems:
        text = _problem_of_count(alert, sign, limit, signal)
    elif signal == "consumer lag" and sign in ("lt", "lte"):
        text = "fires while consumers keep up, not when they fall behind"
    elif "DiskUsed" in str(alert.metric.or_else("")) and sign in ("gt", "gte"):  # in percent
        text = "fires only when a disk is full" if limit > 95 else ""
    elif signal == "the active controller":
        text = _problem_of_controller(alert, sign, limit)
    yield known(text, *all_origins([alert.threshold, alert.comparison]))


def _counts_replicas(alert: Alert) -> bool:
    """Whether its metric is the number of in-sync replicas of a partition, which must not fall."""
    name = str(alert.metric.or_else(""))
    return "in_sync_replica" in name or "replicas_in_sync" in name


def _problem_of_count(alert: Alert, sign: str, limit: float, signal: str) -> str:
    if sign in ("lt", "lte", "eq"):
        return f"fires while there are no {signal}, not when there are some"
    if sign == "gte" and limit <= 0:
        return "always fires: the threshold must be above 0"
    least = limit + 1 if sign == "gt" else limit
    is_flag = str(alert.metric.or_else("")).startswith(_FLAGS)
    if least >= 2 and "sum" not in alert.functions and is_flag:
        return "never fires: the metric is 0 or 1 for each partition"
    if least >= 2 and signal == "offline partitions":
        return f"fires only at {least:g} or more offline partitions, but one is already an outage"
    return ""


def _problem_of_controller(alert: Alert, sign: str, limit: float) -> str:
    if (sign == "gte" or limit < 1) and sign in ("gt", "gte"):
        return "fires on a healthy cluster, which has one active controller"
    if alert.system != "cloudwatch" and alert.statistic.is_absent and sign not in ("gt", "gte"):
        return "fires constantly: all controllers but the active one report 0, so use the sum"
    return ""


def _problem_of_statistic(alert: Alert, signal: str) -> Problems:
    """A statistic in which zeros of other brokers hide the relevant value."""
    statistic, name = alert.statistic, str(alert.statistic.or_else(""))
    at_all = alert.comparison.or_else("") == "gt" and alert.threshold.or_else(1) <= 0
    if statistic.is_unknown:
        yield statistic
    elif _counts_replicas(alert):
        return
    elif kafka_signals.load()[signal].counts_problems and (
        name == "Minimum" or (name == "Average" and not at_all)
    ):
        text = f"uses {name}, so brokers that report 0 can hide the problem"
        yield known(text, *statistic.origins)
    elif signal == "the active controller" and name in ("Average", "Minimum"):
        text = f"uses {name}, but only the active controller reports a value other than 0"
        yield known(text, *statistic.origins)


def _problem_of_time(alert: Alert, signal: str) -> Problems:
    periods, points = alert.evaluation_periods, alert.datapoints
    if periods.is_known and points.is_known and points.data > periods.data:
        text = f"never fires: it needs {points.data} datapoints in {periods.data} periods"
        yield known(text, *all_origins([points, periods]))
    terms = {"period": (alert.period, 3600), "duration": (alert.duration, 3600)}
    if signal in _OUTAGES:
        terms["duration"] = alert.duration, 900
    for what, (value, limit) in terms.items():
        if (seconds := value.or_else(0)) > limit:
            length = f"{seconds / 60:g} minutes"
            length = f"{seconds / 3600:.3g} hours" if seconds > 5400 else length
            yield known(f"fires too late: its {what} is {length}", *value.origins)
    missing = alert.missing_data
    if signal == "the active controller" and missing.or_else("") == "notBreaching":
        text = "treats missing data as healthy, but a cluster that is down reports no data"
        yield known(text, *missing.origins)


@problem
def metric_problem(alert: Alert) -> Problems:
    """Why its metric is never reported; "" if it is, or if the metric is not known."""
    managed, namespace = alert.cluster.managed, alert.namespace
    if alert.system != "cloudwatch":
        yield from _of_rule(alert)
        return
    service = platform_of(alert.cluster)
    if managed is None or not alert.metric.get() or not service.metrics:
        return
    if namespace.get() not in (None, service.metrics_namespace):
        text = f"its namespace is {namespace.data}, but MSK uses {service.metrics_namespace}"
        yield known(text, *all_origins([namespace, alert.metric]))
    yield from _of_name(alert, service)
    yield from _of_level(alert, service, managed)
    yield from _of_dimensions(alert, service)


def _of_rule(alert: Alert) -> Problems:
    """The problem of a metric of Prometheus; an unknown one may come from anywhere."""
    metric, places = str(alert.metric.get() or ""), alert.metric.origins
    if label := kafka_signals.foreign_label(metric, alert.dimensions):
        yield known(f"{metric} has no label {label}", *places)
    if alert.reported_as.is_known:
        text = f"the rules of the JMX exporter name it {alert.reported_as.data}, not {metric}"
        yield known(text, *places)
    exporter = kafka_signals.exporter_of(metric)
    if not kafka_signals.is_of_kafka(metric) or alert.is_shared or not alert.cluster.nodes:
        return
    if exporter != "jmx":
        scraped = scraped_exporters(alert.cluster)
        if exporter not in scraped.or_else({exporter}):
            text = f"{metric} comes from {exporter}, which Prometheus does not scrape"
            yield known(text, *places, *scraped.origins)
        return
    exposed = any_of([exposes_metrics(node) for node in alert.cluster.nodes])
    if not exposed.or_else(True):
        text = f"{metric} comes from the JMX exporter, which does not run in the brokers"
        yield known(text, *all_origins([alert.metric, exposed]))


def _of_name(alert: Alert, service: Platform) -> Problems:
    name = alert.metric.data
    if name in service.not_emitted:
        yield known(f"{service.title} does not report {name}", *alert.metric.origins)
    kraft = [is_kraft(node) for node in brokers(alert.cluster)][:1]
    if name.startswith("ZooKeeper") and kraft and kraft[0].or_else(False):
        text = f"{name} needs ZooKeeper, which this cluster does not have"
        yield known(text, *all_origins([alert.metric, kraft[0]]))
    emitted = {*service.own_metrics}.union(*service.metrics.values())
    if name not in emitted and signals(alert).or_else(()):
        near = _nearest(name, emitted)
        hint = f" (probably intended: {near})" if near else ""
        yield known(f"MSK has no metric {name}{hint}", *alert.metric.origins)


def _nearest(name: str, emitted: set[str]) -> str:
    from difflib import get_close_matches

    if "lag" in name.lower():
        return "MaxOffsetLag or SumOffsetLag"
    matches = get_close_matches(name.lower(), {item.lower(): item for item in emitted}, 1)
    return next((item for item in emitted if matches and item.lower() == matches[0]), "")


def _of_level(alert: Alert, service: Platform, managed: Managed) -> Problems:
    """The problem of a metric that needs a higher monitoring level."""
    name, level = alert.metric.data, managed.monitoring_level
    needed = next((at for at in _LEVELS if name in service.metrics.get(at, ())), "")
    if needed in ("", "DEFAULT"):
        return
    if not level.is_known:
        yield unknown(level.reason or "the monitoring level is not known", *level.origins)
    elif level.data in _LEVELS and _LEVELS.index(level.data) < _LEVELS.index(needed):
        text = f"{name} needs monitoring level {needed}, but this cluster has {level.data}"
        yield known(text, *all_origins([alert.metric, level]))


def _of_dimensions(alert: Alert, service: Platform) -> Problems:
    """The problem of dimensions that differ from those of the metric."""
    expected = service.metrics_dimensions.get(alert.metric.data)
    if expected is None or frozenset(alert.dimensions) in expected:
        return
    if alert.unknown_dimensions_reason:
        raise Undecided(alert.unknown_dimensions_reason, *alert.metric.origins)
    places = all_origins([*alert.dimensions.values(), alert.metric])
    own = ", ".join(sorted(alert.dimensions)) or "missing"
    needed = " or ".join(", ".join(sorted(names)) for names in expected)
    text = f"the dimensions of {alert.metric.data} are {own}, but must be {needed}"
    yield known(text, *(places or (alert.anchor,)))
