"""The evidence that something emits the metric of an alert.

An exporter may run anywhere, so the lack of one in the files is unknown rather than a problem.
"""

from collections.abc import Iterator
from typing import NamedTuple

from kafkalint.checks.monitoring.collection import are_pods_scraped
from kafkalint.checks.monitoring.controllers import gets_controller_metric
from kafkalint.checks.monitoring.delivery import (
    BUILT_INTO_AGENTS,
    is_connected,
    is_scraped_on_port,
    selects_scraped_job,
)
from kafkalint.checks.monitoring.lag_filters import passes_lag_filters
from kafkalint.checks.monitoring.rule_files import is_loaded
from kafkalint.core import bounded_patterns
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Value, all_of, any_of, known, unknown
from kafkalint.knowledge import signals as kafka_signals
from kafkalint.knowledge.signals import DATADOG_BROKER_CHECK, DATADOG_CONSUMER_CHECK
from kafkalint.model import Alert, Cluster, platform_of
from kafkalint.model.exporter_options import EXPORTER
from kafkalint.model.facts.monitoring import (
    bare_jmx_port,
    exporter_of,
    exposes_metrics,
    has_prometheus_reporter,
    is_collecting,
    is_other_program,
    publisher_of,
    signals,
)
from kafkalint.model.facts.nodes import brokers
from kafkalint.model.monitoring import MetricFilter, ScrapeTarget

_WITHOUT_LAG = ("", "jmx", "node_exporter", DATADOG_BROKER_CHECK)
_METRICS_API = regex(r"(?i)telemetry\.confluent\.cloud|ccloud[-_]?exporter")


class _Evidence(NamedTuple):
    exporter: str
    is_running: Value[bool]


def gets_data(alert: Alert) -> Value[bool]:
    """Return true if its metric is emitted and nothing shows that it is lost; otherwise unknown."""
    metric = alert.metric.or_else("")
    exporter = kafka_signals.exporter_of(metric)
    is_emitted = _is_emitted(alert, exporter)
    is_emitted = all_of([is_emitted, is_connected(alert.cluster, exporter)])
    if is_emitted.is_false:
        return unknown(phrase("monitoring.not-emitted", metric=metric), alert.anchor)
    is_scraped = all_of(
        [
            are_pods_scraped(alert.cluster, exporter),
            is_scraped_on_port(alert.cluster, exporter),
            gets_controller_metric(alert),
            known(not _lacks_chart_monitor(alert, exporter)),
            known(not _lacks_metrics_api_job(alert)),
        ]
    )
    if is_scraped.is_false:
        return unknown(phrase("monitoring.not-scraped", metric=metric), alert.anchor)
    conditions = [
        is_emitted,
        is_scraped,
        _has_chart_name(alert, exporter),
        _passes_filters(alert, exporter),
        selects_scraped_job(alert, exporter),
    ]
    if exporter == EXPORTER:
        conditions.append(passes_lag_filters(alert))
    if exporter == "jmx" and alert.cluster.managed is None:
        conditions += [_passes_jmx_rules(alert), _collects_brokers(alert.cluster)]
    return all_of([*conditions, is_loaded(alert)])


def _passes_jmx_rules(alert: Alert) -> Value[bool]:
    cluster = alert.cluster
    ignores_rules = cluster.monitoring.jmx_sample or any(
        map(has_prometheus_reporter, cluster.nodes)
    )
    if alert.dropped_reason and not ignores_rules:
        return unknown(alert.dropped_reason, alert.anchor)
    return known(True)


def _collects_brokers(cluster: Cluster) -> Value[bool]:
    """Return an unknown value if Prometheus scrapes only other programs, or lacks an exporter."""
    if any(service.role == "collector" for service in cluster.related_services):
        return known(True)
    targets = cluster.monitoring.scrape_targets
    if targets and all(map(is_other_program, targets)):
        origin = targets[0].anchor
        reason = phrase("monitoring.other-programs", path=origin.path, line=origin.line)
        return unknown(reason, origin)

    for broker in brokers(cluster):
        port = bare_jmx_port(broker)
        if port.is_known and not _may_export_jmx_port(cluster, port.data):
            origin = port.origins[0]
            reason = phrase("monitoring.only-jmx-port", path=origin.path, line=origin.line)
            return unknown(reason, origin)
    return known(True)


def _may_export_jmx_port(cluster: Cluster, port: int) -> bool:
    if not runs_exporter(cluster, "jmx").is_false:
        return True
    if any(broker.is_started_by_script for broker in brokers(cluster)):
        return False
    # A machine can run an exporter that only its scrape job shows.
    targets = cluster.monitoring.scrape_targets if platform_of(cluster).runs_on_hosts else ()
    return any(target.port != port and not is_other_program(target) for target in targets)


def _passes_filters(alert: Alert, exporter: str) -> Value[bool]:
    """Return an unknown value if a scrape of the alert's exporter may drop its metric."""
    if alert.system in ("cloudwatch", "datadog"):
        return known(True)
    metric = alert.metric.or_else("")
    for target in _targets_of(exporter, alert.cluster):
        for step in target.metric_filters:
            # The targets include the jobs of other programs, which keep their own metrics.
            texts = (target.name, *target.labels.values(), step.pattern.or_else(""))
            is_about_kafka = any("kafka" in text.lower() for text in texts)
            if is_about_kafka and _may_drop(step, metric):
                origin = step.pattern.origins[0]
                reason = phrase(
                    "monitoring.dropped", metric=metric, path=origin.path, line=origin.line
                )
                return unknown(reason, origin)
    return known(True)


def _targets_of(exporter: str, cluster: Cluster) -> list[ScrapeTarget]:
    """Return the targets that are named after an exporter, or else those named after none."""
    by_exporter: dict[str, list[ScrapeTarget]] = {}
    for target in cluster.monitoring.scrape_targets:
        by_exporter.setdefault(kafka_signals.exporter_called(target.name), []).append(target)
    return by_exporter.get(exporter) or by_exporter.get("", [])


def _may_drop(step: MetricFilter, metric: str) -> bool:
    if not step.pattern.is_known:
        return True
    matches = bounded_patterns.matches_whole(step.pattern.data, metric)
    return matches is None or matches != step.keeps


def runs_exporter(cluster: Cluster, exporter: str) -> Value[bool]:
    """Return whether the files show an exporter for a cluster, other than a Java agent."""
    return any_of(item.is_running for item in _evidence(cluster) if item.exporter == exporter)


def exposes_jmx(cluster: Cluster) -> Value[bool]:
    """Return whether the nodes expose their metrics, or their chart or operator does it."""
    for service in cluster.related_services:
        if service.container is None and exporter_of(service) == "jmx":
            return known(True, service.anchor)
    agents = [item for item in cluster.monitoring.collectors if item.exporter == "jmx"]
    return any_of([*map(is_collecting, agents), *map(exposes_metrics, cluster.nodes)])


def _is_emitted(alert: Alert, exporter: str) -> Value[bool]:
    cluster = alert.cluster
    if publisher_of(alert):
        return known(True)
    if exporter not in _WITHOUT_LAG:
        return runs_exporter(cluster, exporter)

    if "consumer lag" in signals(alert).or_else(()):
        if alert.system == "datadog":
            return runs_exporter(cluster, DATADOG_CONSUMER_CHECK)
        # A recording rule or a relabeling may have renamed the metric of any lag exporter.
        evidence = _evidence(cluster)
        return any_of(item.is_running for item in evidence if item.exporter not in _WITHOUT_LAG)

    if alert.system == "datadog" and not platform_of(cluster).runs_on_hosts:
        return runs_exporter(cluster, DATADOG_BROKER_CHECK)
    if cluster.managed is not None:
        return known(True)
    return _emits_broker_metrics(cluster)


def _emits_broker_metrics(cluster: Cluster) -> Value[bool]:
    scripted = [broker for broker in brokers(cluster) if broker.is_started_by_script]
    if not all(exposes_metrics(broker).is_true for broker in scripted):
        return known(False)
    is_exposed = exposes_jmx(cluster)
    if is_exposed.is_unknown and platform_of(cluster).runs_on_hosts:
        # Brokers always have these metrics, and their Java options are not shown.
        return known(True)
    return is_exposed


def _lacks_chart_monitor(alert: Alert, exporter: str) -> bool:
    """Return whether a PrometheusRule needs a chart's exporter that has no monitor."""
    cluster = alert.cluster
    if cluster.platform != "helm" or alert.resource is None or cluster.monitoring.scrape_targets:
        return False
    return exporter in map(exporter_of, cluster.related_services)


def _lacks_metrics_api_job(alert: Alert) -> bool:
    """Return whether a rule of Prometheus needs Confluent Cloud's metrics, and no job gets them."""
    metric = alert.metric.or_else("")
    if alert.system != "prometheus" or kafka_signals.exporter_of(metric) != "confluent-cloud":
        return False
    if alert.cluster.managed is None:
        return False
    targets = alert.cluster.monitoring.scrape_targets
    return not any(_METRICS_API.search(f"{target.job} {target.name}") for target in targets)


def _has_chart_name(alert: Alert, exporter: str) -> Value[bool]:
    """Return an unknown value if a chart names the metric otherwise. A relabeling may rename it."""
    sample = alert.cluster.monitoring.jmx_sample
    if exporter != "jmx" or not sample:
        return known(True)
    signal = kafka_signals.load()[signals(alert).need()[0]]
    expected, _, _ = signal.expression("jmx", sample).partition(" ")
    if expected in ("", alert.metric.data):
        return known(True)
    reason = phrase("monitoring.chart-name", metric=alert.metric.data, expected=expected)
    return unknown(reason, alert.anchor)


def _evidence(cluster: Cluster) -> Iterator[_Evidence]:
    for service in cluster.related_services:
        exporters = BUILT_INTO_AGENTS if service.role == "collector" else (exporter_of(service),)
        for exporter in exporters:
            yield _Evidence(exporter, known(True, service.anchor))
    for collector in cluster.monitoring.collectors:
        yield _Evidence(collector.exporter, is_collecting(collector))

    # Beside containers, a scrape job may be left over from an exporter that was removed.
    if platform_of(cluster).runs_on_hosts or cluster.managed:
        for target in cluster.monitoring.scrape_targets:
            if target.address.is_known:
                exporter = kafka_signals.exporter_called(target.name)
                yield _Evidence(exporter, known(True, target.anchor))
