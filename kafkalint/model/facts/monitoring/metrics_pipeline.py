"""Whether the metrics of a cluster are collected, and whether JMX is open to others."""

from __future__ import annotations

import re
from collections.abc import Iterable

from kafkalint.core.hosts import is_loopback
from kafkalint.core.regex import regex
from kafkalint.core.values import Value, absent, all_origins, any_of, known, unknown
from kafkalint.knowledge import signals as kafka_signals
from kafkalint.knowledge.signals import is_about_kafka
from kafkalint.model import Cluster, Node, RelatedService, ScrapeTarget
from kafkalint.model.facts import fact, once, subject
from kafkalint.model.facts.listeners.resolved_listeners import listeners
from kafkalint.model.facts.nodes.roles import brokers, controllers, is_broker, is_operated
from kafkalint.model.facts.operations.node_operation import published
from kafkalint.model.facts.settings.effective_settings import is_set
from kafkalint.syntax.placeholders import placeholder

_AGENT = regex(
    r"-javaagent:\S*(?:jmx|prometheus|jolokia|otel|opentelemetry|newrelic|dd-java|datadog)", re.I
)
_NODE_EXPORTER = "node_exporter"
_DEBUG_PORT = regex(r"jdwp\S*\baddress=(?:\*|0\.0\.0\.0|\[?::\]?):(\d{1,5})")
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
    return known(False, node.settings_anchor or node.anchor)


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
    exporters = [service for service in cluster.related_services if service.role == "exporter"]
    if exporters:
        return known(True, *(exporter.anchor for exporter in exporters))
    for target in cluster.scrape_targets:
        exporter = kafka_signals.exporter_called(target.name)
        if exporter not in ("", _NODE_EXPORTER) and cluster.member(target.host) is None:
            return unknown(f"{target.name} is scraped, but not in these files", target.anchor)
    return any_of([exposes_metrics(node) for node in brokers(cluster)])


@fact
def exporter_bootstrap(cluster: Cluster) -> Value[str]:
    """Return an advertised inter-broker address that an exporter can connect to."""
    for listener in (listener for node in brokers(cluster) for listener in listeners(node)):
        host, port = listener.advertised_host.or_else(""), listener.advertised_port.or_else(0)
        if listener.is_inter_broker.or_else(False) and host and port and not is_loopback(host):
            return known(f"{host}:{port}", listener.anchor)
    return absent(cluster.anchor)


@fact
def open_jmx_port(node: Node) -> Value[int]:
    """Return the remote JMX port without authentication; 0 if there is none."""
    options = [option for option in node.jvm_options if "jmxremote" in (option.get() or "")]
    if any(placeholder(option.data) for option in options):
        return unknown("the JMX port has no value in these files", *all_origins(options))
    text = " ".join(option.data for option in node.jvm_options)
    match = _JMX_PORT.search(text)
    if match is None or "jmxremote.authenticate=true" in text:
        return known(0, node.anchor)
    return known(int(match[1]), *all_origins(options))


@fact
def debug_port(node: Node) -> Value[int]:
    """Return the port on which Java waits for debuggers from other hosts; 0 if there is none."""
    for option in node.jvm_options:
        if match := _DEBUG_PORT.search(option.or_else("") or ""):
            return known(int(match[1]), *option.origins)
    return known(0, node.anchor)


@fact
def publishes_debug_port(node: Node) -> Value[bool]:
    """Return whether the port for debuggers is published beyond this machine."""
    return _publishes(node, debug_port(node))


@fact
def publishes_open_jmx(node: Node) -> Value[bool]:
    """Return whether the node's open JMX port is published beyond this machine."""
    return _publishes(node, open_jmx_port(node))


def _publishes(node: Node, port: Value[int]) -> Value[bool]:
    container = node.container
    if not port.need():
        return known(False, *port.origins)
    if container is not None and container.network_mode.or_else("") == "host":
        return known(True, *container.network_mode.origins, *port.origins)
    shown = published(container, port.data)
    return known(shown.data, *shown.origins, *port.origins)


AGENT_PORT = regex(r"-javaagent:[^\s=]*jmx_prometheus[^\s=]*=(?:[^\s:=]*:)?(\d{1,5}):")
_PROMETHEUS = 9090
_UNRELATED_HOST = regex(
    r"prometheus|alertmanager|grafana|cadvisor|node.exporter|postgres|mysql|redis|mongo"
)
"""Matches the host names of services that report no Kafka metrics."""


@subject("scrape-target")
def scraped_brokers(cluster: Cluster) -> Iterable[ScrapeTarget]:
    """Return every address of a Kafka node, and every monitor of Strimzi's pods."""
    return [
        target
        for target in cluster.scrape_targets
        if scraped_node(target) or _selects_strimzi(target)
    ]


def _selects_strimzi(target: ScrapeTarget) -> bool:
    name, labels = target.cluster.name, target.labels
    return (
        target.cluster.platform == "strimzi"
        and labels.get("strimzi.io/cluster", name) == name
        and (
            labels.get("strimzi.io/kind") == "Kafka"
            or labels.get("strimzi.io/name") == f"{name}-kafka"
        )
    )


def scraped_node(target: ScrapeTarget) -> Node | None:
    """Return the Kafka node at the target's address, if there is one."""
    member = None if target.is_shared else target.cluster.member(target.host)
    return member if isinstance(member, Node) and member.software == "kafka" else None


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
    reached = _scraped_members(cluster).or_else(None)
    are_brokers_reached = reached and any(node.name in reached for node in brokers(cluster))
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
    for target in cluster.scrape_targets:
        member = cluster.member(target.host)
        if member is not None and not target.is_shared:
            names.add(member.name)
        elif target.address.is_unknown:
            return unknown(target.address.reason, *target.address.origins)
        elif _may_be_member(target):
            return unknown(f"{target.name} may be one of them", target.anchor)
    if not names:
        return unknown("these files do not configure its Prometheus", cluster.anchor)
    return known(frozenset(names), *(target.anchor for target in cluster.scrape_targets))


def _may_be_member(target: ScrapeTarget) -> bool:
    """Return whether it may reach a port that a container of the cluster publishes."""
    if is_loopback(target.host):
        return target.port != _PROMETHEUS
    return target.host[:1].isdigit() or "docker" in target.host or is_about_kafka(target.host)


@once
def scraped_exporters(cluster: Cluster) -> Value[frozenset[str]]:
    """Return the Kafka exporters that Prometheus scrapes, if all its targets are known."""
    scraped = set()
    for target in cluster.scrape_targets:
        member = None if target.is_shared else cluster.member(target.host)
        exporter = "jmx" if isinstance(member, Node) else exporter_of(member) if member else ""
        if exporter:
            scraped.add(exporter)
        elif not (_UNRELATED_HOST.search(target.host) or target.port == _PROMETHEUS):
            return unknown(f"{target.name} may report it", target.anchor)
    if not scraped:
        return unknown("these files do not configure its Prometheus", cluster.anchor)
    return known(frozenset(scraped), *(target.anchor for target in cluster.scrape_targets))
