"""Assignment of alerts, scrape targets and Prometheus servers to the clusters that they watch."""

from collections.abc import Iterable, Sequence, Set
from dataclasses import replace
from functools import partial

from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.prefixes import common_prefix
from kafkalint.core.regex import regex
from kafkalint.knowledge import signals
from kafkalint.model import Alert, Cluster, Gaps, ScrapeTarget
from kafkalint.model.facts.monitoring import exporter_of, namespace_of, publisher_of
from kafkalint.model.monitoring import MonitoringResource, Observer
from kafkalint.model.prometheus import PrometheusContainer
from kafkalint.readers.alerts.assignment.alert_selection import selects
from kafkalint.readers.alerts.assignment.proximity import (
    Proximity,
    may_share_environment,
    undeployed_reason,
)
from kafkalint.syntax.placeholders import placeholder
from kafkalint.syntax.promql import MAX_LENGTH
from kafkalint.workspace.environment_files import (
    environment_of,
    environment_of_file,
    environment_word,
)

_ONLY_ALERTS_REASON = phrase("monitoring.only-alerts")
_METRIC = regex(r"\b[^\W_]++[_:.][a-zA-Z]\w*+(?!\s*+[(=!])")
"""A name of several words that is neither a function nor a label."""

_CONTENT_LABELS = frozenset({"topic", "group", "group_id", "consumergroup", "name"})
"""Labels that select something inside a cluster, which may have the name of another cluster."""
_IDENTIFYING_LABEL = regex(r"(?i)cluster|\A(?:job|pod|service)\Z")
_GENERIC_NAME = regex(r"(?i)(?:kafka|brokers?|cluster|default|monitoring|[-_.\d])*+")


def attach_alerts(
    clusters: Sequence[Cluster], alerts: Sequence[Alert], for_all: Sequence[str] = ()
) -> tuple[Cluster, ...]:
    """Attach each alert to the clusters that it selects, or else to the nearest ones.

    Rules without a cluster nearby get one placeholder per environment. Directories without a Kafka
    alert are ignored. Alerts under the paths in `for_all` are near every cluster.
    """
    proximity = Proximity(clusters, for_all)
    kafka_directories = set(map(proximity.directory, filter(_is_about_kafka, alerts)))
    names = _all_names(clusters)
    assigned: dict[Cluster, list[Alert]] = {}
    unattached: dict[str, list[Alert]] = {}
    for alert in filter(_is_relevant, alerts):
        directory = proximity.directory(alert)
        if directory not in kafka_directories:
            continue
        watched = _watched_clusters(alert, proximity)
        for cluster in watched:
            reason = (
                alert.unknown_cluster_reason
                or _other_cluster_reason(alert, cluster, names)
                or _other_exporter_reason(alert, cluster, watched)
            )
            linked = replace(alert, is_shared=len(watched) > 1, unknown_cluster_reason=reason)
            assigned.setdefault(cluster, []).append(linked)
        if not watched and not proximity.nearby(alert) and _is_auditable_alone(alert):
            environment = environment_of(environment_word(directory)) or "production"
            unattached.setdefault(environment, []).append(alert)

    result = [with_alerts(cluster, assigned.get(cluster, ())) for cluster in clusters]
    for group in unattached.values():
        if any(map(_is_about_kafka, group)):
            result.append(_with_linked_alerts(_placeholder_cluster(group), group))
    return tuple(result)


def with_alerts(cluster: Cluster, alerts: Iterable[Alert]) -> Cluster:
    """Return the cluster with more alerts, each with the reason why it may not watch it."""
    linked = []
    for alert in filter(_is_relevant, alerts):
        selected = selects(alert, cluster)
        if not selected.is_false:
            reason = undeployed_reason(alert, cluster) or selected.reason
            linked.append(replace(alert, unknown_cluster_reason=reason))
    return _with_linked_alerts(cluster, linked)


def _with_linked_alerts(cluster: Cluster, alerts: Sequence[Alert]) -> Cluster:
    about_kafka = list(filter(_is_about_kafka, alerts))
    if not about_kafka:
        return cluster
    monitoring = replace(cluster.monitoring, alerts=(*cluster.monitoring.alerts, *alerts))
    if not all(alert.unknown_cluster_reason for alert in about_kafka):
        # The cluster's alerts are in these files, so one that is not there is missing.
        monitoring = replace(monitoring, unknown_alerts_reason=monitoring.unread_alerts_reason)
    paths = [alert.anchor.path for alert in alerts if not alert.shares_stack_with(cluster)]
    files = tuple(dict.fromkeys((*cluster.files, *paths)))
    return replace(cluster, monitoring=monitoring, files=files)


def _watched_clusters(alert: Alert, proximity: Proximity) -> Sequence[Cluster]:
    candidates = proximity.selected_by(alert, partial(selects, alert))
    if publisher_of(alert) is None:
        return _mentioned_clusters(alert, candidates)

    candidates = [cluster for cluster in candidates if cluster.nodes]
    has_exact_dimensions = alert.system == "cloudwatch" and alert.expression.is_absent
    if has_exact_dimensions and all(selects(alert, cluster).is_absent for cluster in candidates):
        # The alarm's dimensions match no cluster, so only its stack identifies the intended one.
        in_same_stack = list(filter(alert.shares_stack_with, candidates))
        return in_same_stack if len(in_same_stack) == 1 else []
    return candidates


def _other_cluster_reason(alert: Alert, cluster: Cluster, names: Set[str]) -> Reason:
    """Return a reason if a label of the alert has only `names` of other clusters."""
    if publisher_of(alert):
        return NO_REASON  # `selects` compares the labels of a platform.
    for label, value in alert.dimensions.items():
        if not _IDENTIFYING_LABEL.search(label):
            continue
        words = value.or_else("").strip("^()$").split("|")
        are_clusters = all(_refers_to(word, names) for word in words)
        if are_clusters and not any(_refers_to(word, _names(cluster)) for word in words):
            return phrase(
                "monitoring.other-label", label=label, selected=value.data, actual=cluster.label
            )
    return NO_REASON


def _refers_to(word: str, names: Set[str]) -> bool:
    """Return whether a word is one of the names, or that of a monitor, Service or pod of it."""
    # The Prometheus Operator calls a job NAMESPACE/MONITOR.
    last = word.rpartition("/")[2]
    return last in names or last.partition("-kafka")[0] in names


def _all_names(clusters: Iterable[Cluster]) -> set[str]:
    return {name for cluster in clusters if cluster.nodes for name in _names(cluster)}


def _names(cluster: Cluster) -> set[str]:
    """Return the names by which its owners may call a cluster, other than generic ones."""
    names = {cluster.name, cluster.configured.declaration, namespace_of(cluster)}
    names.update(cluster.entry_point.split("/"))
    return {name for name in names if not _GENERIC_NAME.fullmatch(name)}


def _other_exporter_reason(alert: Alert, cluster: Cluster, watched: Sequence[Cluster]) -> Reason:
    """Return a reason if only other clusters among the watched ones have the alert's exporter."""
    exporter = signals.exporter_of(alert.metric.or_else(""))
    if exporter in ("", "jmx") or _may_run(cluster, exporter):
        return NO_REASON
    if any(_may_run(other, exporter) for other in watched):
        return phrase("monitoring.other-exporter", exporter=exporter)
    return NO_REASON


def _may_run(cluster: Cluster, exporter: str) -> bool:
    if any(collector.exporter == exporter for collector in cluster.monitoring.collectors):
        return True
    return exporter in map(exporter_of, cluster.related_services)


def _mentioned_clusters(alert: Alert, candidates: Sequence[Cluster]) -> Sequence[Cluster]:
    """Return the candidates whose name or namespace is in any label, or else all of them."""
    words = {
        word
        for label, value in alert.dimensions.items()
        if label not in _CONTENT_LABELS
        for word in value.or_else("").split("|")
    }
    by_name = [cluster for cluster in candidates if _is_named_in(cluster, words)] or candidates
    return [cluster for cluster in by_name if namespace_of(cluster) in words - {""}] or by_name


def _is_named_in(cluster: Cluster, words: set[str]) -> bool:
    # Strimzi names a cluster's Services CLUSTER-kafka-bootstrap and CLUSTER-kafka-brokers.
    names = {cluster.name, cluster.configured.declaration} - {""}
    prefixes = tuple(f"{name}-kafka" for name in names)
    return any(word in names or word.startswith(prefixes) for word in words)


def with_services(
    targets: Sequence[ScrapeTarget], servers: Sequence[Observer]
) -> list[ScrapeTarget]:
    """Return the targets, each with the Compose service that runs its file, if there is one.

    Each overlay yields the service again. If they differ, none of them is certain.
    """
    by_file: dict[str, list[PrometheusContainer]] = {}
    for server in servers:
        if server.service:
            by_file.setdefault(server.service.source, []).append(server.service)
    unique = {path: services[0] for path, services in by_file.items() if _are_alike(services)}
    return [replace(target, service=unique.get(target.anchor.path)) for target in targets]


def _are_alike(services: Sequence[PrometheusContainer]) -> bool:
    descriptions = {
        (
            service.target,
            service.isolated,
            service.has_ruler,
            service.container.network_mode.known_part,
            *(
                (mount.source.known_part, mount.target.known_part)
                for mount in service.container.mounts
            ),
        )
        for service in services
    }
    return len(descriptions) == 1


def attach_scrape_targets(
    clusters: Sequence[Cluster], targets: Sequence[ScrapeTarget], for_all: Sequence[str] = ()
) -> tuple[Cluster, ...]:
    """Attach scrape targets to the clusters they reach, or else to all nearby clusters."""
    proximity = Proximity(clusters, for_all)
    assigned: dict[Cluster, list[ScrapeTarget]] = {}
    for target in targets:
        nearby = proximity.deployed_with(target, proximity.nearby(target))
        reached = [cluster for cluster in nearby if _may_reach(target, cluster)]
        if not reached:
            reached = [cluster for cluster in clusters if _selects_from_afar(target, cluster)]
        for cluster in reached or nearby:
            reason = undeployed_reason(target, cluster)
            linked = replace(target, is_shared=len(reached) > 1, unknown_cluster_reason=reason)
            assigned.setdefault(cluster, []).append(linked)
    return tuple(_with_targets(cluster, assigned.get(cluster, ())) for cluster in clusters)


def _with_targets(cluster: Cluster, targets: Sequence[ScrapeTarget]) -> Cluster:
    if not targets:
        return cluster
    paths = [target.anchor.path for target in targets if _may_reach(target, cluster)]
    files = tuple(dict.fromkeys((*cluster.files, *paths)))
    all_targets = (*cluster.monitoring.scrape_targets, *targets)
    monitoring = replace(cluster.monitoring, scrape_targets=all_targets)
    return replace(cluster, monitoring=monitoring, files=files)


def attach_prometheus_servers(
    clusters: Sequence[Cluster], servers: Sequence[Observer], for_all: Sequence[str] = ()
) -> tuple[Cluster, ...]:
    """Attach each server to the nearest clusters of its environment, or else to all of them."""
    proximity = Proximity(clusters, for_all)
    assigned: dict[Cluster, list[MonitoringResource]] = {}
    for server in servers:
        nearby = proximity.nearby(server) or clusters
        for cluster in proximity.deployed_with(server, nearby):
            if server.resource and may_share_environment(server, cluster):
                assigned.setdefault(cluster, []).append(server.resource)
    return tuple(_with_servers(cluster, assigned.get(cluster, ())) for cluster in clusters)


def _with_servers(cluster: Cluster, servers: Sequence[MonitoringResource]) -> Cluster:
    if not servers:
        return cluster
    monitoring = cluster.monitoring
    files = dict.fromkeys(cluster.files)
    if any(observer.resource for observer in (*monitoring.alerts, *monitoring.scrape_targets)):
        files.update(dict.fromkeys(server.spec.place.path for server in servers))
    all_servers = (*monitoring.prometheus_servers, *servers)
    monitoring = replace(monitoring, prometheus_servers=all_servers)
    return replace(cluster, monitoring=monitoring, files=tuple(files))


def _may_reach(target: ScrapeTarget, cluster: Cluster) -> bool:
    if target.monitor:
        return cluster.platform == "strimzi"
    return cluster.member(target.host) is not None


def _selects_from_afar(target: ScrapeTarget, cluster: Cluster) -> bool:
    """Return whether it is a monitor for the metrics port of a Strimzi cluster's pods."""
    if cluster.platform != "strimzi" or "tcp-prometheus" not in target.ports:
        return False
    if target.namespaces and namespace_of(cluster) not in target.namespaces:
        return False
    accepts_name = target.labels.get("strimzi.io/cluster", cluster.name) == cluster.name
    accepts_kind = target.labels.get("strimzi.io/kind", "Kafka") == "Kafka"
    return accepts_name and accepts_kind and may_share_environment(target, cluster)


def _is_about_kafka(alert: Alert) -> bool:
    if alert.stack:
        return True  # The other alerts of a stack are not read.
    return signals.is_about_kafka(alert.expression.or_else(""))


def _is_relevant(alert: Alert) -> bool:
    if _is_about_kafka(alert):
        return True
    if alert.metric.is_unknown:
        return _may_be_any_metric(alert)
    return bool(signals.watched(alert.metric.or_else(""), {}))


def _may_be_any_metric(alert: Alert) -> bool:
    """Return whether an expression has placeholders, and names no metric besides them."""
    text = alert.expression.or_else("")[:MAX_LENGTH]
    if placeholder(text) is None:
        return False
    while tag := placeholder(text):
        text = text.replace(tag, " ")
    return _METRIC.search(text) is None


def _is_auditable_alone(alert: Alert) -> bool:
    return alert.system != "cloudwatch" and alert.expression.is_known


def _placeholder_cluster(alerts: Sequence[Alert]) -> Cluster:
    paths = sorted({alert.anchor.path for alert in alerts})
    location = "/".join(common_prefix([path.split("/") for path in paths])) or "."
    words = [environment_word(path) for path in paths]
    if all(words) and not environment_word(location):  # keep the environment in the path
        location = max(paths, key=lambda path: environment_of_file(path) == "production")
    return Cluster(
        f"the cluster that {location} watches",
        alerts[0].anchor,
        id=f"{location}#alerts",
        is_unnamed=True,
        platform="kafka",
        gaps=Gaps(
            unknown_nodes_reason=_ONLY_ALERTS_REASON, unknown_topics_reason=_ONLY_ALERTS_REASON
        ),
    )
