"""Which signals the alerts of a cluster watch, and which ones nothing watches."""

from __future__ import annotations

from collections.abc import Iterator

from kafkalint.core.values import Origin, Value, all_of, any_of, known, unknown
from kafkalint.knowledge import signals as kafka_signals
from kafkalint.model import Alert, Cluster
from kafkalint.model.facts import fact, once
from kafkalint.model.facts.encryption.listener_tls import uses_tls
from kafkalint.model.facts.listeners.resolved_listeners import all_listeners
from kafkalint.model.facts.managed.platform_duties import platform_of
from kafkalint.model.facts.monitoring.metrics_pipeline import exporter_of, has_metrics_pipeline
from kafkalint.model.facts.nodes.roles import broker_count, brokers, is_kraft


@fact
def has_alerts(cluster: Cluster) -> Value[bool]:
    """Return whether there are alerts for this cluster; they may be in files that are not here.

    Without metrics there can be none, which is a finding of its own.
    """
    if cluster.alerts:
        return known(True, *_alert_origins(cluster))
    if cluster.running is not None or has_metrics_pipeline(cluster).or_else(True) is False:
        return known(False, cluster.anchor)
    return unknown(cluster.unknown_alerts_reason, cluster.anchor)


@fact
def signals(alert: Alert) -> Value[tuple[str, ...]]:
    """Return the signals that it watches."""
    labels = {name: value.or_else("") or "" for name, value in alert.dimensions.items()}
    return alert.metric.map(lambda name: kafka_signals.watched(name, labels, alert.functions))


@fact
def is_enabled(alert: Alert) -> Value[bool]:
    """Return whether the alert can send notifications; CloudWatch: actions_enabled."""
    return known(True, alert.anchor) if alert.enabled.is_absent else alert.enabled


@fact
def notifies(alert: Alert) -> Value[bool]:
    """Return whether the alert has an action or is part of an alarm that has one.

    Other systems than CloudWatch route alerts, mostly in files that are not here.
    """
    if alert.part_of or (alert.system != "cloudwatch" and alert.actions.is_absent):
        return known(True, alert.anchor)
    if not is_enabled(alert).need():
        return is_enabled(alert)
    return known(False, alert.anchor) if alert.actions.is_absent else alert.actions.map(bool)


@fact
def watched_signals(cluster: Cluster) -> dict[str, Value[bool]]:
    """Return whether an enabled alert watches each signal.

    The result is unknown if one may, or if others exist.
    """
    return {signal: _watches(cluster, signal) for signal in kafka_signals.load()}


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


def watches(alert: Alert, signal: str) -> Value[bool]:
    """Return whether the alert is enabled and watches the signal of its own cluster."""
    parts = [signals(alert).map(lambda names: signal in names), is_enabled(alert)]
    if alert.unknown_cluster_reason:
        parts.append(unknown(alert.unknown_cluster_reason, alert.anchor))
    return all_of(parts)


def _watches(cluster: Cluster, signal: str) -> Value[bool]:
    own = [watches(alert, signal) for alert in cluster.alerts]
    if cluster.unknown_alerts_reason:
        own.append(unknown(cluster.unknown_alerts_reason, cluster.anchor))
    watched = any_of(own)
    return watched if watched.or_else(True) else known(False, *_alert_origins(cluster))


def _alert_origins(cluster: Cluster) -> tuple[Origin, ...]:
    """Return the locations for a missing alert: a Kafka alerting rule, or else the cluster."""
    for alert in cluster.alerts:
        if alert.system != "cloudwatch" and kafka_signals.is_of_kafka(alert.metric.or_else("")):
            return (alert.anchor,)
    return (cluster.anchor, *(alert.anchor for alert in cluster.alerts))


@fact
def may_have_replicas(cluster: Cluster) -> bool:
    """Return whether partitions can have replicas to lose: not with a single broker."""
    count: int = broker_count(cluster).or_else(2)
    return count != 1


@fact
def unwatched_signals(cluster: Cluster) -> Value[tuple[str, ...]]:
    """Return the recommended signals without an alert, apart from those with rules of their own."""
    coverage = {signal: watched_signals(cluster)[signal] for signal in recommended(cluster)}
    missing = tuple(signal for signal, value in coverage.items() if not value.or_else(True))
    if not missing:
        all_of(coverage.values()).need()
    return known(missing, *(_alert_origins(cluster) if missing else [cluster.anchor]))


@fact
def lacks_vital_alerts(cluster: Cluster) -> Value[bool]:
    """Return whether an unwatched signal is critical or recommended by the platform."""
    return unwatched_signals(cluster).map(
        lambda names: cluster.managed is not None or any(map(_is_critical, names))
    )


def _is_critical(signal: str) -> bool:
    return kafka_signals.load()[signal].severity == "critical"


@fact
def missing_alarms(cluster: Cluster) -> Value[tuple[str, ...]]:
    """Return the platform's recommended metric expressions for the unwatched signals."""
    alarms = platform_of(cluster).alarms
    return unwatched_signals(cluster).map(
        lambda names: tuple(alarms[name] for name in names if name in alarms)
    )


def recommended(cluster: Cluster) -> tuple[str, ...]:
    """Return the signals that should have an alert, beside those that have rules of their own."""
    if cluster.managed is not None:
        return tuple(platform_of(cluster).alarms)
    uses_kraft = {is_kraft(node).or_else(None) for node in brokers(cluster)}
    features = {
        "replicas": may_have_replicas(cluster),
        "KRaft": uses_kraft == {True},
        "ZooKeeper": uses_kraft == {False},
        "TLS": any_of([uses_tls(listener) for listener in all_listeners(cluster)]).or_else(False),
    }
    names = (
        signal.name
        for signal in kafka_signals.load().values()
        if signal.recommended_with is not None
        and all(features[name] for name in signal.recommended_with)
    )
    return tuple(sorted(names, key=_is_critical, reverse=True))


_JMX_EXPORTER_JAR = "jmx_prometheus"
"""Part of the JMX exporter's jar name; other JMX agents use different metric names."""


def proposed_expression(cluster: Cluster, signal: str) -> str:
    """Return the expression of an alert on a signal; "" if no known exporter reports it."""
    reported = exporters(cluster)
    proposals = (
        kafka_signals.load()[signal].expression(exporter, selector)
        for exporter, selector in reported.items()
    )
    return next(filter(None, proposals), "").replace("{claims}", f".*{cluster.name}-.+")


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


@once
def exporters(cluster: Cluster) -> dict[str, str]:
    """Map the cluster's exporters to a sample metric selector from its alerts, or to "".

    The JMX exporter, which reports most, comes first. The sample shows the naming scheme.
    """
    known: dict[str, str] = {}
    for exporter, selector in _exporters(cluster):
        if not known.get(exporter) or "{" in selector:
            known[exporter] = selector
    return dict(sorted(known.items(), key=lambda item: item[0] != "jmx"))


def _exporters(cluster: Cluster) -> Iterator[tuple[str, str]]:
    if cluster.managed and cluster.managed.open_monitoring.or_else(False):
        yield from (("jmx", "kafka_server_ReplicaManager_Value{name}"), ("msk", ""))
    if cluster.platform == "strimzi":
        yield from (("strimzi", ""), ("kubelet", ""))
    for node in brokers(cluster):
        if any(_JMX_EXPORTER_JAR in (option.or_else("") or "") for option in node.jvm_options):
            yield "jmx", ""
    for service in cluster.related_services:
        if exporter := exporter_of(service):
            yield exporter, ""
    for target in cluster.scrape_targets:
        exporter = kafka_signals.exporter_called(target.name)
        if exporter not in ("", "jmx"):  # that one may report the metrics of other programs
            yield exporter, ""
    for alert in cluster.alerts:
        metric = alert.metric.or_else("") or ""
        exporter = kafka_signals.exporter_of(metric)
        if alert.system != "cloudwatch" and exporter:
            yield exporter, f"{metric}{{name}}" if "name" in alert.dimensions else metric
