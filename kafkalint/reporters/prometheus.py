"""Metrics of running clusters, for the textfile collector of Prometheus' node exporter."""

from collections import Counter
from functools import partial
from typing import TextIO

from prometheus_client import CollectorRegistry, Gauge, generate_latest

from kafkalint.core.visible import visible
from kafkalint.engine.report import Report
from kafkalint.engine.requirements import Status
from kafkalint.engine.rules.problem_type import Severity
from kafkalint.model import Cluster
from kafkalint.model.facts.health.running_cluster import current_state, has_state
from kafkalint.reporters import PLAIN, Style

_HEALTH = {
    "brokers_down": "Brokers that are down, fenced, hung or unreachable.",
    "offline_partitions": "Partitions without a leader.",
    "under_replicated_partitions": "Partitions with a replica that is not in sync.",
    "active_controller": "Whether the cluster has an active controller.",
    "metrics_age_seconds": "The age of the CloudWatch data at the time of the audit.",
}


def write(report: Report, stream: TextIO, style: Style = PLAIN) -> None:
    """Write the gauges. A cluster that was not read has no statuses and no finding counts."""
    registry = CollectorRegistry()
    gauge = partial(Gauge, namespace="kafkalint", registry=registry)
    gauge("last_run_timestamp_seconds", "When the audit ended.").set_to_current_time()
    is_complete = not (report.incomplete or report.crashes)
    gauge("audit_complete", "Whether all clusters were audited completely.").set(is_complete)
    up = gauge("up", "Whether the cluster could be read.", ["cluster"])
    findings = gauge("findings", "Findings that are not suppressed.", ["cluster", "severity"])
    labels = ["cluster", "environment", "requirement", "status"]
    statuses = gauge("requirement_status", "Whether the requirement has this status.", labels)
    health = {metric: gauge(metric, text, ["cluster"]) for metric, text in _HEALTH.items()}
    for unread in report.unread:
        up.labels(visible(unread.name)).set(0)
    for cluster in report.clusters:
        name = visible(_name(cluster))
        environment = report.environment_of(cluster).name
        up.labels(name).set(_was_read(cluster))
        for metric, value in _health(cluster).items():
            if value is not None:
                health[metric].labels(name).set(value)
        active = [finding for finding in report.active if cluster in finding.clusters]
        counts = Counter(finding.for_cluster(cluster).severity for finding in active)
        for severity in Severity:
            findings.labels(name, severity.word).set(counts[severity])
        for requirement, row in report.checklist_of(cluster).items():
            for status in Status:
                statuses.labels(name, environment, requirement, status).set(row.status is status)
    stream.write(generate_latest(registry).decode())


def _was_read(cluster: Cluster) -> bool:
    if cluster.published_metrics:
        return cluster.published_metrics.measured_at is not None
    return cluster.running is not None


def _health(cluster: Cluster) -> dict[str, int | None]:
    """Return the values of the `_HEALTH` gauges; None is unknown."""
    if not has_state(cluster):
        return {}
    state = current_state(cluster)
    down = sum(broker.status != "up" for broker in state.brokers)
    return {
        "brokers_down": None if "brokers" in state.incomplete else down,
        "offline_partitions": state.offline,
        "under_replicated_partitions": state.under_replicated,
        "active_controller": state.controllers.has_active,
        "metrics_age_seconds": state.age_seconds,
    }


def _name(cluster: Cluster) -> str:
    """Return a name that is also known while the cluster is down, which its ID is not."""
    identity = cluster.metadata.get("cluster.id")
    if cluster.running and identity is not None and identity.or_else("") == cluster.name:
        return ",".join(cluster.running.bootstrap) or cluster.name
    return cluster.name
