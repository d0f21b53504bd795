"""Metrics collection, JMX exposure and alert coverage."""

import re
from collections.abc import Collection, Iterator
from typing import NamedTuple

from kafkalint.core.hosts import is_loopback
from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Value, absent, all_of, any_of, known, unknown
from kafkalint.knowledge import images
from kafkalint.knowledge import signals as kafka_signals
from kafkalint.knowledge.signals import is_about_kafka
from kafkalint.model import Alert, Cluster, Node, RelatedService, ScrapeTarget, platform_of
from kafkalint.model.facts import fact, once
from kafkalint.model.facts.encryption import uses_tls
from kafkalint.model.facts.listeners.resolution import all_listeners
from kafkalint.model.facts.nodes import (
    anchors_of,
    brokers,
    controllers,
    has_one_broker,
    is_kraft,
    is_operated,
)
from kafkalint.model.facts.settings import is_set, unset_location
from kafkalint.model.monitoring import Collector

METRICS = "metrics"
"""Stands for the exporters in a list of signals."""

# Common metrics agents, recognized by their path because the jar itself is not available.
_AGENT = regex(
    r"-javaagent:\S*(?:jmx|prometheus|jolokia|otel|opentelemetry|newrelic|dd-java|datadog)", re.I
)
_NODE_EXPORTER = "node_exporter"
_REPORTER_KEYS = ("metric.reporters", "kafka.metrics.reporters")
_JMX_PORT = regex(r"-Dcom\.sun\.management\.jmxremote\.port=(\d{1,9})")


@fact
def exposes_metrics(node: Node) -> Value[bool]:
    """Return whether an agent, a remote JMX port or a metrics reporter exposes its metrics."""
    for option in node.jvm_options:
        text = option.get() or ""
        if _AGENT.search(text) or _JMX_PORT.search(text):
            return known(True, *option.origins)
        if "${" in text:
            return unknown(phrase("monitoring.options-unresolved"), *option.origins)
    for key in _REPORTER_KEYS:
        if is_set(node, key):
            return known(True, *node.settings[key].origins)
    return _exposes_metrics_elsewhere(node)


def has_prometheus_reporter(node: Node) -> bool:
    """Return whether one of its metrics reporters is for Prometheus."""
    reporters = (node.settings.get(key, absent()).or_else("") for key in _REPORTER_KEYS)
    return any("prometheus" in classes.lower() for classes in reporters)


def bare_jmx_port(node: Node) -> Value[int]:
    """Return its remote JMX port; absent if it has none, or also a way to serve Prometheus."""
    port: Value[int] = absent()
    for option in node.jvm_options:
        text = option.known_part or ""
        if _AGENT.search(text) or has_prometheus_reporter(node):
            return absent()
        if match := _JMX_PORT.search(text):
            port = known(int(match[1]), *option.origins, node.anchor)
    return port


def _exposes_metrics_elsewhere(node: Node) -> Value[bool]:
    """Return false if the files describe the whole process, and otherwise an unknown value."""
    container = node.container
    if node.cluster.running is not None:
        return unknown(phrase("monitoring.options-hidden"), node.anchor)
    if container is None and not is_operated(node.cluster):
        return unknown(phrase("monitoring.options-elsewhere"), node.anchor)
    if container is not None and container.incomplete_reason:
        return unknown(container.incomplete_reason, node.anchor)
    reason = unread_metrics_input(node)
    if reason:
        return unknown(reason, node.anchor)
    if container is not None and container.image is not None:
        reference = container.image.reference
        if reference.is_unknown and not container.image.repository:
            return unknown(
                phrase("unknown.no-value", name=phrase("part.image")), *reference.origins
            )
    return known(False, unset_location(node, "metric.reporters"))


def lacks_exporter_of_brokers(controller: Node) -> bool:
    """Return whether the brokers expose metrics, and a controller does not."""
    cluster = controller.cluster
    for service in cluster.related_services:
        if service.container is None and exporter_of(service) == "jmx":
            return False  # A chart adds its sidecar to every node.
    brokers_expose = any_of(map(exposes_metrics, brokers(cluster)))
    return brokers_expose.is_true and exposes_metrics(controller).is_false


def unread_metrics_input(node: Node) -> Reason:
    """Return why an unread input may make a container or a pod expose metrics, or NO_REASON."""
    if node.container is None and not is_operated(node.cluster):
        return NO_REASON
    return node.unknown_jvm_options_reason or node.incomplete_reason


def exporter_of(service: RelatedService) -> str:
    """Return the service's exporter name in `schemas/data/alerts.yaml`, or "" if it is none."""
    if service.role != "exporter":
        return ""
    image = ""
    if service.container and service.container.image:
        image = service.container.image.reference.or_else("")
    return kafka_signals.exporter_called(image) or kafka_signals.exporter_called(service.name)


@fact
def has_metrics_pipeline(cluster: Cluster) -> Value[bool]:
    """Return whether an exporter, the brokers or a platform expose the metrics."""
    if cluster.managed is not None:
        return known(True, cluster.anchor)
    services = cluster.related_services
    exporting = [service for service in services if service.role in ("exporter", "collector")]
    if exporting:
        return known(True, *anchors_of(exporting))
    for target in cluster.monitoring.scrape_targets:
        is_kafka_exporter = kafka_signals.exporter_called(target.name) not in ("", _NODE_EXPORTER)
        if is_kafka_exporter and cluster.member(target.host) is None:
            return unknown(phrase("monitoring.target-missing", name=target.name), target.anchor)
    collecting = map(is_collecting, cluster.monitoring.collectors)
    return any_of([*collecting, *map(exposes_metrics, brokers(cluster))])


def is_collecting(collector: Collector) -> Value[bool]:
    """Return true if a collector certainly watches its cluster, and otherwise an unknown value."""
    if collector.unknown_cluster_reason:
        return unknown(collector.unknown_cluster_reason, collector.anchor)
    return known(True, collector.anchor)


AGENT_PORT = regex(
    r"-javaagent:[^\s=]*jmx[-_](?:prometheus|exporter)[^\s=]*=(?:[^\s:=]*:)?(\d{1,5}):"
)
# Prometheus's default port: such a target is taken for Prometheus scraping itself.
_PROMETHEUS_PORT = 9090
_UNRELATED_HOST = regex(
    r"prometheus|alertmanager|grafana|cadvisor|node.exporter|postgres|mysql|redis|mongo"
)
"""Matches the host names of services that report no Kafka metrics."""


@fact
def unscraped_exporters(cluster: Cluster) -> Value[tuple[str, ...]]:
    """Return the exporters and brokers that expose metrics but are not scraped by Prometheus."""
    names = [service.name for service in cluster.related_services if service.role == "exporter"]
    names += [broker.name for broker in brokers(cluster) if _has_agent(broker)]
    if not names:
        return known((), cluster.anchor)
    scraped = _scraped_members(cluster)
    if not scraped.is_known:
        return scraped.propagate()
    return scraped.with_data(tuple(name for name in names if name not in scraped.data))


def agent_port(node: Node) -> int:
    """Return the port of the node's JMX exporter, or 0 if the files show none."""
    match = AGENT_PORT.search(" ".join(option.or_else("") for option in node.jvm_options))
    return int(match[1]) if match else 0


def _has_agent(node: Node) -> bool:
    return any(AGENT_PORT.search(option.or_else("")) for option in node.jvm_options)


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
        elif may_be_member(target):
            return unknown(phrase("monitoring.target-may-match", name=target.name), target.anchor)
    if not names:
        return unknown(phrase("monitoring.prometheus-missing"), cluster.anchor)
    return known(frozenset(names), *(target.anchor for target in cluster.monitoring.scrape_targets))


def is_other_program(target: ScrapeTarget) -> bool:
    """Return whether its job or its address names a program without the brokers' JMX metrics."""
    named = images.recognise(target.job)
    if "console" in target.job.lower() or (named is not None and named.role == "ui"):
        return True
    member = target.cluster.member(target.host)
    if not target.host or isinstance(member, Node):
        return False
    if exporter := _exporter_at(target.cluster, target) or kafka_signals.exporter_called(
        target.name
    ):
        return exporter != "jmx"
    program = member or images.recognise(target.host.partition(".")[0])
    if program is not None:
        return program.role not in ("broker", "exporter", "collector")
    return target.port == _PROMETHEUS_PORT or _UNRELATED_HOST.search(target.host) is not None


def may_be_member(target: ScrapeTarget) -> bool:
    """Return whether it may reach a port that a container of the cluster publishes."""
    if is_loopback(target.host):
        return target.port != _PROMETHEUS_PORT
    # An IP address or host.docker.internal may be the host that publishes the ports.
    may_be_address = target.host[:1].isdigit() or target.host.startswith("[")
    return may_be_address or "docker" in target.host or is_about_kafka(target.host)


@once
def scraped_exporters(cluster: Cluster) -> Value[frozenset[str]]:
    """Return the Kafka exporters that Prometheus scrapes, if all its targets are known."""
    targets = cluster.monitoring.scrape_targets
    scraped = set()
    for target in targets:
        exporter = _exporter_at(cluster, target)
        if exporter:
            scraped.add(exporter)
        elif not _UNRELATED_HOST.search(target.host) and target.port != _PROMETHEUS_PORT:
            return unknown(phrase("monitoring.target-may-report", name=target.name), target.anchor)
    if not scraped:
        return unknown(phrase("monitoring.prometheus-missing"), cluster.anchor)
    return known(frozenset(scraped), *anchors_of(targets))


def _exporter_at(cluster: Cluster, target: ScrapeTarget) -> str:
    member = cluster.member(target.host)
    if member is None or target.is_shared:
        return ""
    if isinstance(member, Node):
        return "jmx"
    return exporter_of(member)


@fact
def monitored_elsewhere(cluster: Cluster) -> tuple[str, ...]:
    """Return what a declaration lets the files lack: "metrics", "consumer-lag" and so on."""
    configured = cluster.configured
    if not configured.declares_monitoring:
        return ()
    names = (METRICS, *kafka_signals.load())
    covered = (name for name in names if name not in configured.removed_monitoring)
    return tuple(name.replace(" ", "-") for name in covered)


@fact
def has_alerts(cluster: Cluster) -> Value[bool]:
    """Return whether there are alerts for this cluster; they may be in files that are not here.

    Without metrics there can be none, which is a finding of its own.
    """
    if cluster.monitoring.alerts or not cluster.monitoring.unknown_alerts_reason:
        return known(True, *_alert_origins(cluster))
    if cluster.running is not None or has_metrics_pipeline(cluster).is_false:
        return known(False, cluster.anchor)
    return unknown(cluster.monitoring.unknown_alerts_reason, cluster.anchor)


@fact
def signals(alert: Alert) -> Value[tuple[str, ...]]:
    """Return the signals that it watches."""
    labels = {name: value.or_else("") for name, value in alert.dimensions.items()}
    return alert.metric.map(lambda name: kafka_signals.watched(name, labels, alert.functions))


def publisher_of(alert: Alert) -> kafka_signals.Publisher | None:
    """Return the platforms that publish the alert's metric; None if it needs an exporter."""
    if alert.system == "cloudwatch":
        return kafka_signals.publisher("AWS/Kafka")
    return kafka_signals.publisher(alert.metric.or_else(""))


@once
def namespace_of(cluster: Cluster) -> str:
    """Return the Kubernetes namespace of its brokers; "" if that is unknown."""
    if cluster.platform == "helm":
        for node in cluster.nodes:
            if node.definition:
                return node.definition().namespace
    namespace = cluster.metadata.get("namespace", absent())
    if namespace.is_absent:
        return cluster.source.default_namespace
    return namespace.or_else("")


@fact
def is_enabled(alert: Alert) -> Value[bool]:
    """Return whether the alert can send notifications; CloudWatch: actions_enabled."""
    if alert.enabled.is_absent:
        return known(True, alert.anchor)
    return alert.enabled


@fact
def notifies(alert: Alert) -> Value[bool]:
    """Return whether the alert has an action or is part of an alarm that has one.

    Other systems than CloudWatch route alerts, mostly in files that are not here.
    """
    is_routed_elsewhere = alert.system != "cloudwatch" and alert.actions.is_absent
    if is_routed_elsewhere:
        return known(True, alert.anchor)
    enabled = is_enabled(alert)
    if not enabled.need():
        return enabled
    if alert.actions.is_absent:
        return known(False, alert.anchor)
    return alert.actions.map(bool)


@fact
def watched_signals(cluster: Cluster) -> dict[str, Value[bool]]:
    """Return whether an enabled alert watches each signal.

    The result is unknown if one may, or if others exist.
    """
    return {signal: _is_watched(cluster, signal) for signal in kafka_signals.load()}


def watches(alert: Alert, signal: str) -> Value[bool]:
    """Return whether the alert is enabled and watches the signal of its own cluster."""
    parts = [signals(alert).map(lambda names: signal in names), is_enabled(alert)]
    if alert.unknown_cluster_reason:
        parts.append(unknown(alert.unknown_cluster_reason, alert.anchor))
    return all_of(parts)


def more_alerts_reason(cluster: Cluster) -> Reason:
    """Return why a cluster may have other alerts than the linked ones, or NO_REASON."""
    monitoring = cluster.monitoring
    if not monitoring.unknown_alerts_reason:
        return NO_REASON
    doubts = filter(None, (alert.unknown_cluster_reason for alert in monitoring.alerts))
    return monitoring.unread_alerts_reason or next(doubts, monitoring.unknown_alerts_reason)


def _is_watched(cluster: Cluster, signal: str) -> Value[bool]:
    results = [watches(alert, signal) for alert in cluster.monitoring.alerts]
    if reason := more_alerts_reason(cluster):
        results.append(unknown(reason, cluster.anchor))
    is_watched = any_of(results)
    if is_watched.is_false:
        return known(False, *_alert_origins(cluster))
    return is_watched


def _alert_origins(cluster: Cluster) -> tuple[Origin, ...]:
    """Return the locations for a missing alert: a Kafka alerting rule, or else the cluster."""
    for alert in cluster.monitoring.alerts:
        if alert.system != "cloudwatch" and kafka_signals.is_kafka_metric(alert.metric.or_else("")):
            return (alert.anchor,)
    return (cluster.anchor, *(alert.anchor for alert in cluster.monitoring.alerts))


@fact
def may_have_replicas(cluster: Cluster) -> bool:
    """Return whether partitions can have replicas to lose: not with a single broker."""
    return not has_one_broker(cluster)


@fact
def unwatched_signals(cluster: Cluster) -> Value[tuple[str, ...]]:
    """Return the recommended signals without an alert, apart from those with rules of their own."""
    is_watched = watched_signals(cluster)
    expected = recommended(cluster)
    missing = tuple(signal for signal in expected if is_watched[signal].is_false)
    if missing:
        return known(missing, *_alert_origins(cluster))
    for signal in expected:
        is_watched[signal].need()  # A signal that may be unwatched makes the result unknown.
    return known((), cluster.anchor)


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
    features = _features(cluster)
    names = []
    for signal in kafka_signals.load().values():
        if signal.recommended_with is None:
            continue
        applies = all(features[name] for name in signal.recommended_with)
        if applies and proposed_expression(cluster, signal.name):
            names.append(signal.name)
    return tuple(sorted(names, key=_is_critical, reverse=True))


def _features(cluster: Cluster) -> dict[str, bool]:
    """Return whether the cluster has each feature that a signal can be recommended with."""
    uses_kraft = {is_kraft(node).or_else(None) for node in brokers(cluster)}
    return {
        "replicas": may_have_replicas(cluster),
        "KRaft": uses_kraft == {True},
        "ZooKeeper": uses_kraft == {False},
        "TLS": any_of(map(uses_tls, all_listeners(cluster))).is_true,
    }


_JMX_EXPORTER_JAR = "jmx_prometheus"
"""Part of the JMX exporter's jar name; other JMX agents use different metric names."""


def proposed_expression(
    cluster: Cluster, signal: str, planned: Collection[str] = (), *, omits_controllers: bool = False
) -> str:
    """Return the expression of an alert on a signal; "" if no exporter reports it.

    Args:
        cluster: The cluster whose exporters decide the metric. The JMX exporter is preferred.
        signal: The name of a signal in `schemas/data/alerts.yaml`.
        planned: Further exporters, which the model does not show yet.
        omits_controllers: Whether Prometheus is known to scrape no controller.
    """
    selectors = dict.fromkeys(planned, "") | exporters(cluster)
    jmx_first = sorted(selectors, key=lambda exporter: exporter != "jmx")
    for exporter in jmx_first:
        expression = kafka_signals.load()[signal].expression(exporter, selectors[exporter])
        needs_controller = kafka_signals.CONTROLLER_PREFIX in expression and exporter not in planned
        if needs_controller and (omits_controllers or _only_brokers_expose_metrics(cluster)):
            continue
        if expression:
            return expression.replace("{claims}", f".*{cluster.name}-.+")
    return ""


def _only_brokers_expose_metrics(cluster: Cluster) -> bool:
    nodes = controllers(cluster)
    return bool(nodes) and all(map(lacks_exporter_of_brokers, nodes))


class _ExporterSample(NamedTuple):
    """An exporter, and a metric selector that shows its naming scheme if one is known."""

    exporter: str
    selector: str = ""


@once
def exporters(cluster: Cluster) -> dict[str, str]:
    """Map the cluster's exporters to a sample metric selector from its alerts, or to "".

    The sample shows the naming scheme.
    """
    selectors: dict[str, str] = {}
    for sample in (*_deployed_exporters(cluster), *_exporters_in_alerts(cluster)):
        has_labels = "{" in sample.selector
        if has_labels or not selectors.get(sample.exporter):
            selectors[sample.exporter] = sample.selector
    return selectors


def _deployed_exporters(cluster: Cluster) -> Iterator[_ExporterSample]:
    if cluster.managed and cluster.managed.open_monitoring.is_true:
        yield _ExporterSample("jmx", "kafka_server_ReplicaManager_Value{name}")
        yield _ExporterSample("msk")
    if cluster.monitoring.jmx_sample:
        yield _ExporterSample("jmx", cluster.monitoring.jmx_sample)
    for exporter in platform_of(cluster).exporters:
        yield _ExporterSample(exporter)
    for broker in brokers(cluster):
        if any(_JMX_EXPORTER_JAR in option.or_else("") for option in broker.jvm_options):
            yield _ExporterSample("jmx")
    for service in cluster.related_services:
        exporter = exporter_of(service)
        if exporter:
            yield _ExporterSample(exporter)
    for collector in cluster.monitoring.collectors:
        if is_collecting(collector).is_true:
            yield _ExporterSample(collector.exporter)
    for target in cluster.monitoring.scrape_targets:
        exporter = kafka_signals.exporter_called(target.name)
        if exporter and exporter != "jmx":  # A JMX exporter may belong to another program.
            yield _ExporterSample(exporter)


def _exporters_in_alerts(cluster: Cluster) -> Iterator[_ExporterSample]:
    for alert in cluster.monitoring.alerts:
        if alert.system == "cloudwatch":
            continue
        selector = alert.metric.or_else("")
        exporter = kafka_signals.exporter_of(selector)
        if not exporter:
            continue
        if "name" in alert.dimensions:
            selector += "{name}"
        yield _ExporterSample(exporter, selector)
