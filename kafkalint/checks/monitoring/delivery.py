"""Whether an exporter reaches the brokers, and whether Prometheus reaches the exporter."""

from kafkalint.checks import Problem, Problems
from kafkalint.checks.listeners.clients import bootstrap_failure
from kafkalint.checks.monitoring.collection import (
    are_pods_scraped,
    is_likely_jmx,
    is_unreachable,
    may_be_jmx,
    scraped_member,
    serves_metrics,
)
from kafkalint.core.bounded_patterns import matches_whole
from kafkalint.core.phrases import phrase
from kafkalint.core.values import Value, absent, all_of, any_of, known, unknown
from kafkalint.knowledge import signals as kafka_signals
from kafkalint.model import Alert, Cluster, Node, RelatedService, ScrapeTarget
from kafkalint.model.exporter_options import EXPORTER, ExporterOptions
from kafkalint.model.facts.exporter_connections import options_mismatch
from kafkalint.model.facts.monitoring import exporter_of, may_be_member
from kafkalint.syntax.placeholders import placeholder

BUILT_INTO_AGENTS = (EXPORTER, "opentelemetry")
"""The exporters that Grafana Alloy and the OpenTelemetry Collector can run."""


def metric_delivery(alert: Alert, exporter: str) -> Problems:
    """Yield a problem if the alert's exporter reaches no broker, or Prometheus misses it.

    Args:
        alert: An alert on a Prometheus metric.
        exporter: The source of that metric, by its name in `schemas/data/alerts.yaml`.
    """
    cluster = alert.cluster
    origins = alert.metric.origins
    connected = is_connected(cluster, exporter)
    if connected.is_false:
        yield Problem("exporter-disconnected", origins + connected.origins, exporter=exporter)
    is_scraped = are_pods_scraped(cluster, exporter)
    if is_scraped.is_false:
        yield Problem("pods-not-selected", origins + is_scraped.origins)
    is_served = is_scraped_on_port(cluster, exporter)
    if is_served.is_false:
        names = tuple(target.name for target in _targets_for(exporter, cluster))
        yield Problem("targets-without-metrics", origins + is_served.origins, targets=names)


def is_connected(cluster: Cluster, exporter: str) -> Value[bool]:
    """Return whether an instance of an exporter may connect; true if the files show none."""
    if exporter in BUILT_INTO_AGENTS and _has_agent(cluster):
        return known(True)
    services = [item for item in cluster.related_services if exporter_of(item) == exporter]
    results = list(map(_service_connects, services))
    doubtful = []
    for collector in cluster.monitoring.collectors:
        if collector.options is None or collector.exporter != exporter:
            continue
        fits = _options_fit(collector.options, cluster)
        if not collector.unknown_cluster_reason:
            results.append(fits)
        elif not fits.is_false:
            doubtful.append(fits)
    return any_of(results or doubtful or [known(True)])


def _has_agent(cluster: Cluster) -> bool:
    return any(service.role == "collector" for service in cluster.related_services)


def _service_connects(service: RelatedService) -> Value[bool]:
    if failure := bootstrap_failure(service):
        return known(False, *failure.origins)
    if service.exporter_options is None:
        return known(True)
    return _options_fit(service.exporter_options, service.cluster)


def _options_fit(options: ExporterOptions, cluster: Cluster) -> Value[bool]:
    mismatch = options_mismatch(options, cluster)
    return known(True) if mismatch.is_absent else mismatch.map(lambda _: False)


def is_scraped_on_port(cluster: Cluster, exporter: str) -> Value[bool]:
    """Return false if Prometheus has addresses for an exporter, and none of them can work."""
    if _has_agent(cluster):
        return known(True)
    targets = _targets_for(exporter, cluster)
    if not targets:
        return all_of(
            [_has_reachable_target(cluster, exporter), _has_target_on_port(cluster, exporter)]
        )
    is_served = any_of(map(serves_metrics, targets))
    if not is_served.is_false:
        return is_served
    for other in cluster.monitoring.scrape_targets:
        if other not in targets and _may_be_for(exporter, other):
            reason = phrase("monitoring.failed-target", name=targets[0].name, other=other.name)
            return unknown(reason, other.anchor)
    return is_served


def selects_scraped_job(alert: Alert, exporter: str) -> Value[bool]:
    """Return an unknown value if the alert's `job` is that of no scrape of its exporter.

    That is no proof, because a relabeling or the targets can replace the label.
    """
    pattern = alert.dimensions.get("job", absent()).or_else("")
    targets = alert.cluster.monitoring.scrape_targets
    if not pattern or not targets or not all(target.configuration for target in targets):
        return known(True)
    for target in targets:
        source = _intended_exporter(target) or kafka_signals.exporter_called(target.name)
        if exporter and source not in ("", exporter):
            continue
        if placeholder(target.job + pattern) or matches_whole(pattern, target.job) is not False:
            return known(True)
    origin = alert.anchor
    reason = phrase("monitoring.job-label", name=pattern, path=origin.path, line=origin.line)
    return unknown(reason, origin)


def _targets_for(exporter: str, cluster: Cluster) -> list[ScrapeTarget]:
    targets = cluster.monitoring.scrape_targets
    return [target for target in targets if exporter and _intended_exporter(target) == exporter]


def _intended_exporter(target: ScrapeTarget) -> str:
    member = scraped_member(target)
    if member is None:
        return ""
    if not isinstance(member, Node):
        return exporter_of(member)
    # A machine also runs the exporters of other programs.
    is_for_broker = member.container is not None or (may_be_jmx(target) and is_likely_jmx(target))
    return "jmx" if is_for_broker else ""


def _may_be_for(exporter: str, target: ScrapeTarget) -> bool:
    """Return whether a target may reach an exporter in another way, such as by a published port."""
    if kafka_signals.exporter_called(target.name) not in ("", exporter):
        return False
    member = scraped_member(target)
    if member is not None:
        return member.container is None
    return target.address.is_unknown or target.is_shared or may_be_member(target)


def _has_reachable_target(cluster: Cluster, exporter: str) -> Value[bool]:
    """Return an unknown value if Prometheus reaches no target that is named after an exporter."""
    targets = cluster.monitoring.scrape_targets
    named = [target for target in targets if kafka_signals.exporter_called(target.name) == exporter]
    if not exporter or not named or not all(map(is_unreachable, named)):
        return known(True)
    origin = named[0].anchor
    reason = phrase(
        "monitoring.unreachable", name=named[0].name, path=origin.path, line=origin.line
    )
    return unknown(reason, origin)


def _has_target_on_port(cluster: Cluster, exporter: str) -> Value[bool]:
    """Return an unknown value if all targets are known, and none has the port of the exporter."""
    targets = cluster.monitoring.scrape_targets
    if not targets or not all(target.address.is_known for target in targets):
        return known(True)
    collectors = (item for item in cluster.monitoring.collectors if item.exporter == exporter)
    instances = [collector.options for collector in collectors if collector.options]
    scraped_ports = {None, *(target.port for target in targets)}
    if not instances or any(options.port in scraped_ports for options in instances):
        return known(True)
    origin = instances[0].origins[0]
    port = str(instances[0].port)
    reason = phrase("monitoring.exporter-port", port=port, path=origin.path, line=origin.line)
    return unknown(reason, origin)
