"""Metrics collection, JMX exposure and alert coverage."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterator

from kafkalint.core.hosts import is_loopback
from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Value, all_of, any_of, known, unknown
from kafkalint.knowledge import signals as kafka_signals
from kafkalint.knowledge.signals import is_about_kafka
from kafkalint.model import Alert, Cluster, Node, RelatedService, ScrapeTarget, platform_of
from kafkalint.model.facts import fact, once
from kafkalint.model.facts.encryption import uses_tls
from kafkalint.model.facts.listeners.resolution import all_listeners
from kafkalint.model.facts.nodes import (
    broker_count,
    brokers,
    controllers,
    is_broker,
    is_kraft,
    is_operated,
)
from kafkalint.model.facts.settings import is_set

# Common metrics agents, recognized by their path because the jar itself is not available.
_AGENT = regex(
    r"-javaagent:\S*(?:jmx|prometheus|jolokia|otel|opentelemetry|newrelic|dd-java|datadog)", re.I
)
_NODE_EXPORTER = "node_exporter"
_JMX_PORT = regex(r"-Dcom\.sun\.management\.jmxremote\.port=(\d{1,9})")


@fact
def exposes_metrics(node: Node) -> Value[bool]:
    """Return whether an agent, a remote JMX port or a metrics reporter exposes its metrics."""
    container = node.container
    for option in node.jvm_options:
        if _AGENT.search(option.get() or "") or _JMX_PORT.search(option.data):
            return known(True, *option.origins)
        if "${" in option.data:
            return unknown("the Java options have no value in these files", *option.origins)
    for key in ("metric.reporters", "kafka.metrics.reporters"):
        if is_set(node, key):
            return known(True, *node.settings[key].origins)
    if node.cluster.running is not None:
        return unknown("a running broker does not report its Java options", node.anchor)
    if container is None and not is_operated(node.cluster):
        return unknown("property files do not contain the Java options", node.anchor)
    if container is not None and container.partial:
        return unknown(container.partial, node.anchor)
    if reason := unread_metrics_input(node):
        return unknown(reason, node.anchor)
    if container is not None and container.image is not None:
        reference = container.image.reference
        if reference.is_unknown and not container.image.repository:
            return unknown(phrase("unknown.no-value", name="the image"), *reference.origins)
    return known(False, node.settings_anchor or node.anchor)


def unread_metrics_input(node: Node) -> Reason:
    """Return why an unread input may make a container or a pod expose metrics, or ""."""
    if node.container is None and not is_operated(node.cluster):
        return NO_REASON
    return node.unknown_jvm_options_reason or node.partial


def exporter_of(service: RelatedService) -> str:
    """Return the service's exporter name in `schemas/data/alerts.yaml`, or "" if it is none."""
    image = service.container.image if service.container else None
    name = image.reference.or_else("") if image else ""
    return (
        kafka_signals.exporter_called(f"{service.name} {name}")
        if service.role == "exporter"
        else ""
    )


@fact
def has_metrics_pipeline(cluster: Cluster) -> Value[bool]:
    """Return whether an exporter, the brokers or a platform expose the metrics."""
    if cluster.managed is not None:
        return known(True, cluster.anchor)
    exporters = [
        service for service in cluster.related_services if service.role in ("exporter", "collector")
    ]
    if exporters:
        return known(True, *(exporter.anchor for exporter in exporters))
    for target in cluster.monitoring.scrape_targets:
        exporter = kafka_signals.exporter_called(target.name)
        if exporter not in ("", _NODE_EXPORTER) and cluster.member(target.host) is None:
            return unknown(f"{target.name} is scraped, but not in these files", target.anchor)
    return any_of([exposes_metrics(node) for node in brokers(cluster)])


AGENT_PORT = regex(r"-javaagent:[^\s=]*jmx_prometheus[^\s=]*=(?:[^\s:=]*:)?(\d{1,5}):")
# Prometheus's default port: such a target is taken for Prometheus scraping itself.
_PROMETHEUS = 9090
_UNRELATED_HOST = regex(
    r"prometheus|alertmanager|grafana|cadvisor|node.exporter|postgres|mysql|redis|mongo"
)
"""Matches the host names of services that report no Kafka metrics."""


@fact
def unscraped_exporters(cluster: Cluster) -> Value[tuple[str, ...]]:
    """Return the exporters and brokers that expose metrics but are not scraped by Prometheus."""
    services = [service.name for service in cluster.related_services if service.role == "exporter"]
    exporters = [*services, *(node.name for node in brokers(cluster) if _has_agent(node))]
    if not exporters:
        return known((), cluster.anchor)
    return _scraped_members(cluster).map(
        lambda names: tuple(name for name in exporters if name not in names)
    )


@fact
def unscraped_controllers(cluster: Cluster) -> Value[tuple[str, ...]]:
    """Return the dedicated controllers without metrics, if the brokers have them."""
    watched = any_of([exposes_metrics(node) for node in brokers(cluster)])
    if not watched.or_else(False):
        return known((), cluster.anchor)
    reached = _scraped_members(cluster).or_else(frozenset())
    are_brokers_reached = any(node.name in reached for node in brokers(cluster))
    missing = []
    for node in controllers(cluster):
        if is_broker(node).or_else(True):
            continue
        if not exposes_metrics(node).need() or (are_brokers_reached and node.name not in reached):
            missing.append(node)
    return known(tuple(node.name for node in missing), *(node.anchor for node in missing))


def _has_agent(node: Node) -> bool:
    return any(AGENT_PORT.search(option.or_else("") or "") for option in node.jvm_options)


@once
def _scraped_members(cluster: Cluster) -> Value[frozenset[str]]:
    """Return the nodes and services from which Prometheus collects metrics.

    Unknown without a job for any of them: their Prometheus may be described elsewhere.
    """
    names = set()
    for target in cluster.monitoring.scrape_targets:
        member = cluster.member(target.host)
        if member is not None and not target.is_shared:
            names.add(member.name)
        elif target.address.is_unknown:
            return unknown(target.address.reason, *target.address.origins)
        elif _may_be_member(target):
            return unknown(f"{target.name} may be one of them", target.anchor)
    if not names:
        return unknown("these files do not configure its Prometheus", cluster.anchor)
    return known(frozenset(names), *(target.anchor for target in cluster.monitoring.scrape_targets))


def _may_be_member(target: ScrapeTarget) -> bool:
    """Return whether it may reach a port that a container of the cluster publishes."""
    if is_loopback(target.host):
        return target.port != _PROMETHEUS
    # An IP address or host.docker.internal may be the host that publishes the ports.
    return target.host[:1].isdigit() or "docker" in target.host or is_about_kafka(target.host)


@once
def scraped_exporters(cluster: Cluster) -> Value[frozenset[str]]:
    """Return the Kafka exporters that Prometheus scrapes, if all its targets are known."""
    scraped = set()
    for target in cluster.monitoring.scrape_targets:
        member = None if target.is_shared else cluster.member(target.host)
        exporter = "jmx" if isinstance(member, Node) else exporter_of(member) if member else ""
        if exporter:
            scraped.add(exporter)
        elif not (_UNRELATED_HOST.search(target.host) or target.port == _PROMETHEUS):
            return unknown(f"{target.name} may report it", target.anchor)
    if not scraped:
        return unknown("these files do not configure its Prometheus", cluster.anchor)
    return known(
        frozenset(scraped), *(target.anchor for target in cluster.monitoring.scrape_targets)
    )


@fact
def has_alerts(cluster: Cluster) -> Value[bool]:
    """Return whether there are alerts for this cluster; they may be in files that are not here.

    Without metrics there can be none, which is a finding of its own.
    """
    if cluster.monitoring.alerts:
        return known(True, *_alert_origins(cluster))
    if cluster.running is not None or has_metrics_pipeline(cluster).or_else(True) is False:
        return known(False, cluster.anchor)
    return unknown(cluster.monitoring.unknown_alerts_reason, cluster.anchor)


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


def watches(alert: Alert, signal: str) -> Value[bool]:
    """Return whether the alert is enabled and watches the signal of its own cluster."""
    parts = [signals(alert).map(lambda names: signal in names), is_enabled(alert)]
    if alert.unknown_cluster_reason:
        parts.append(unknown(alert.unknown_cluster_reason, alert.anchor))
    return all_of(parts)


def _watches(cluster: Cluster, signal: str) -> Value[bool]:
    own = [watches(alert, signal) for alert in cluster.monitoring.alerts]
    if cluster.monitoring.unknown_alerts_reason:
        own.append(unknown(cluster.monitoring.unknown_alerts_reason, cluster.anchor))
    watched = any_of(own)
    return watched if watched.or_else(True) else known(False, *_alert_origins(cluster))


def _alert_origins(cluster: Cluster) -> tuple[Origin, ...]:
    """Return the locations for a missing alert: a Kafka alerting rule, or else the cluster."""
    for alert in cluster.monitoring.alerts:
        if alert.system != "cloudwatch" and kafka_signals.is_kafka_metric(alert.metric.or_else("")):
            return (alert.anchor,)
    return (cluster.anchor, *(alert.anchor for alert in cluster.monitoring.alerts))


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


def recommended(cluster: Cluster) -> tuple[str, ...]:
    """Return the signals that should have an alert, beside those that have rules of their own.

    They are limited to what its exporters publish.
    """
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
        and proposed_expression(cluster, signal.name)
    )
    return tuple(sorted(names, key=_is_critical, reverse=True))


_JMX_EXPORTER_JAR = "jmx_prometheus"
"""Part of the JMX exporter's jar name; other JMX agents use different metric names."""


def proposed_expression(cluster: Cluster, signal: str, planned: Collection[str] = ()) -> str:
    """Return the expression of an alert on a signal; "" if no exporter reports it.

    `planned` are exporters that the model does not show yet. The JMX exporter is preferred.
    """
    reported = dict.fromkeys(planned, "") | exporters(cluster)
    proposals = (
        kafka_signals.load()[signal].expression(exporter, selector)
        for exporter, selector in sorted(reported.items(), key=lambda item: item[0] != "jmx")
    )
    return next(filter(None, proposals), "").replace("{claims}", f".*{cluster.name}-.+")


@once
def exporters(cluster: Cluster) -> dict[str, str]:
    """Map the cluster's exporters to a sample metric selector from its alerts, or to "".

    The sample shows the naming scheme.
    """
    known: dict[str, str] = {}
    for exporter, selector in _exporters(cluster):
        if not known.get(exporter) or "{" in selector:
            known[exporter] = selector
    return known


def _exporters(cluster: Cluster) -> Iterator[tuple[str, str]]:
    if cluster.managed and cluster.managed.open_monitoring.or_else(False):
        yield from (("jmx", "kafka_server_ReplicaManager_Value{name}"), ("msk", ""))
    yield from ((exporter, "") for exporter in platform_of(cluster).exporters)
    for node in brokers(cluster):
        if any(_JMX_EXPORTER_JAR in (option.or_else("") or "") for option in node.jvm_options):
            yield "jmx", ""
    for service in cluster.related_services:
        if exporter := exporter_of(service):
            yield exporter, ""
    for target in cluster.monitoring.scrape_targets:
        exporter = kafka_signals.exporter_called(target.name)
        if exporter not in ("", "jmx"):  # that one may report the metrics of other programs
            yield exporter, ""
    for alert in cluster.monitoring.alerts:
        metric = alert.metric.or_else("") or ""
        exporter = kafka_signals.exporter_of(metric)
        if alert.system != "cloudwatch" and exporter:
            yield exporter, f"{metric}{{name}}" if "name" in alert.dimensions else metric
