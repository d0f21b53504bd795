"""Assignment of alerts and scrape targets to the nearest clusters."""

from __future__ import annotations

from collections.abc import Container, Iterable, Iterator, Sequence
from itertools import islice

from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.prefixes import common_prefix
from kafkalint.core.record import replace
from kafkalint.core.regex import regex
from kafkalint.core.values import absent
from kafkalint.knowledge import signals
from kafkalint.model import Alert, Cluster, Gaps, ScrapeTarget, Unit
from kafkalint.model.cluster import MonitoringResource, Observer
from kafkalint.model.facts.monitoring import exporter_of
from kafkalint.workspace.environment_files import environment_of, environment_word

_LEVELS = 4
"""Directory levels searched for clusters, including that of the alerts.

Alerts seldom identify their cluster, so proximity has to. The limit is our choice, and reaches a
project's root from monitoring/prometheus/rules/.
"""
_ELSEWHERE = phrase("monitoring.only-alerts")

_CONTENT_LABELS = frozenset({"topic", "group", "group_id", "consumergroup", "name"})
"""Labels that select something inside a cluster, which may have the name of another cluster."""
_PLAIN_NAMES = regex(r"[\w|-]+")

_MAX_CLUSTERS = 20
"""In a directory with more clusters, alerts cannot be attributed to any of them.

The limit is our choice: such a directory is more likely a collection of unrelated projects.
"""


def attach_alerts(
    clusters: Sequence[Cluster], alerts: Sequence[Alert], for_all: Sequence[str] = ()
) -> tuple[Cluster, ...]:
    """Attach alerts to clusters, or to one placeholder per environment where none is nearby.

    Directories without a Kafka alert are ignored. Alerts under the paths in `for_all` apply to
    every cluster.
    """
    places: dict[str, list[Alert]] = {}
    directories = _directories(clusters) if alerts else set()
    for alert in alerts:
        if _is_about_kafka(alert) or signals.watched(alert.metric.or_else("") or "", {}):
            places.setdefault(_directory(alert.anchor.path, directories, for_all), []).append(alert)
    result = list(clusters)
    groups: list[tuple[list[int], list[Alert]]] = []
    unattached: dict[str, list[Alert]] = {}
    for directory, group in places.items():
        if not any(map(_is_about_kafka, group)):
            continue
        if below := _below(clusters, directory, for_all):
            groups.append((below, group))
        else:
            environment = environment_of(environment_word(directory)) or "production"
            unattached.setdefault(environment, []).extend(group)
    for group in unattached.values():
        groups.append(([len(result)], group))
        result.append(_placeholder_cluster(group))
    for below, group in groups:
        candidates = [result[number] for number in below]
        by_alert = {
            alert: _watched_clusters(alert, _deployed_with(alert, candidates, for_all))
            for alert in group
        }
        for number, cluster in zip(below, candidates, strict=True):
            assigned = [
                replace(
                    alert,
                    is_shared=len(targets) > 1,
                    unknown_cluster_reason=_mismatch_reason(alert, cluster, targets),
                )
                for alert, targets in by_alert.items()
                if cluster in targets
            ]
            if any(map(_is_about_kafka, assigned)):
                files = dict.fromkeys([*cluster.files, *(alert.anchor.path for alert in assigned)])
                every = (*cluster.monitoring.alerts, *assigned)
                result[number] = replace(
                    cluster,
                    monitoring=replace(
                        cluster.monitoring, alerts=every, unknown_alerts_reason=NO_REASON
                    ),
                    files=tuple(files),
                )
    return tuple(result)


def _deployed_with(
    observer: Observer, candidates: Sequence[Cluster], for_all: Sequence[str]
) -> Sequence[Cluster]:
    """Return the candidates for which an observer is deployed.

    The output and the values of a release with a cluster count only for that cluster. The output
    of any other release counts for the clusters of other charts in its environment.
    """
    if observer.release is None and _is_for_all(observer.anchor.path, for_all):
        return candidates
    own = [cluster for cluster in candidates if _is_in_unit(observer, cluster.unit)]
    if own:
        return own
    release = observer.release
    if release is None:
        return candidates
    chart = {path for path in release.files if path.endswith("Chart.yaml")}
    return [
        cluster
        for cluster in candidates
        if chart.isdisjoint(cluster.files) and _may_share_environment(observer, cluster)
    ]


def _is_in_unit(observer: Observer, unit: Unit | None) -> bool:
    if unit is None:
        return False
    if observer.release is None:
        return observer.anchor.path in unit.files
    return observer.release.identity == unit.identity


def _may_share_environment(observer: Observer, cluster: Cluster) -> bool:
    observed = _environment(observer.release, observer.anchor.path)
    deployed = _environment(cluster.unit, cluster.anchor.path) or "production"
    return observed in ("", deployed)


def _environment(unit: Unit | None, path: str) -> str:
    name = path if unit is None else unit.environment or unit.path
    return environment_of(environment_word(name))


def _watched_clusters(alert: Alert, candidates: Sequence[Cluster]) -> Sequence[Cluster]:
    """Return the candidates that the labels of the alert select, or all if they select none."""
    words = {
        word
        for label, value in alert.dimensions.items()
        if label not in _CONTENT_LABELS
        for word in value.or_else("").split("|")
    }
    # Strimzi names a cluster's Services CLUSTER-kafka-bootstrap and CLUSTER-kafka-brokers.
    by_name = [
        cluster
        for cluster in candidates
        if any(word == cluster.name or word.startswith(f"{cluster.name}-kafka") for word in words)
    ]
    named = by_name or candidates
    return [cluster for cluster in named if _namespace(cluster) in words] or named


def _namespace(cluster: Cluster) -> str | None:
    namespace: str | None = cluster.metadata.get("namespace", absent()).or_else(None)
    return namespace


def _mismatch_reason(alert: Alert, cluster: Cluster, targets: Sequence[Cluster]) -> Reason:
    """Return why the alert may not watch `cluster`, or NO_REASON if nothing suggests that."""
    identity = {"namespace": _namespace(cluster), "kubernetes_namespace": _namespace(cluster)}
    if cluster.platform == "strimzi":
        identity["strimzi_io_cluster"] = cluster.name
    for label, actual in identity.items():
        selected = alert.dimensions.get(label, absent()).or_else("")
        if actual and _PLAIN_NAMES.fullmatch(selected) and actual not in selected.split("|"):
            return phrase("monitoring.other-label", label=label, selected=selected, actual=actual)
    metric = alert.metric.or_else("") or ""
    if not signals.is_kafka_metric(metric):
        return NO_REASON
    exporter = signals.exporter_of(metric)
    if exporter in ("jmx", "msk"):
        is_closed = cluster.managed and cluster.managed.open_monitoring.or_else(True) is False
        return phrase("monitoring.open-monitoring-off") if is_closed else NO_REASON
    owners = [other for other in targets if exporter in map(exporter_of, other.related_services)]
    is_foreign = owners and cluster not in owners
    return phrase("monitoring.other-exporter", exporter=exporter) if is_foreign else NO_REASON


def attach_scrape_targets(
    clusters: Sequence[Cluster], targets: Sequence[ScrapeTarget], for_all: Sequence[str] = ()
) -> tuple[Cluster, ...]:
    """Attach scrape targets to the clusters they reach, or else to all nearby clusters."""
    directories = _directories(clusters) if targets else set()
    assigned: dict[int, list[ScrapeTarget]] = {}
    below: dict[str, list[int]] = {}
    for target in targets:
        path = target.anchor.path
        if path not in below:
            below[path] = _below(clusters, _directory(path, directories, for_all), for_all)
        deployed = _deployed_with(target, [clusters[number] for number in below[path]], for_all)
        nearby = [number for number in below[path] if clusters[number] in deployed]
        reached = [number for number in nearby if _may_reach(target, clusters[number])]
        for number in reached or nearby:
            assigned.setdefault(number, []).append(replace(target, is_shared=len(reached) > 1))
    result = list(clusters)
    for number, group in assigned.items():
        paths = [target.anchor.path for target in group if _may_reach(target, clusters[number])]
        files = tuple(dict.fromkeys([*clusters[number].files, *paths]))
        result[number] = replace(
            clusters[number],
            monitoring=replace(clusters[number].monitoring, scrape_targets=tuple(group)),
            files=files,
        )
    return tuple(result)


def attach_prometheus_servers(
    clusters: Sequence[Cluster], servers: Sequence[Observer], for_all: Sequence[str] = ()
) -> tuple[Cluster, ...]:
    """Attach each server to the nearest clusters of its environment, or else to all of them."""
    directories = _directories(clusters) if servers else set()
    assigned: dict[Cluster, list[MonitoringResource]] = {}
    for server in servers:
        below = _below(clusters, _directory(server.anchor.path, directories, for_all), for_all)
        nearby = [clusters[number] for number in below] or clusters
        for cluster in _deployed_with(server, nearby, for_all):
            if server.resource and _may_share_environment(server, cluster):
                assigned.setdefault(cluster, []).append(server.resource)
    return tuple(_with_servers(cluster, assigned.get(cluster, ())) for cluster in clusters)


def _with_servers(cluster: Cluster, servers: Sequence[MonitoringResource]) -> Cluster:
    if not servers:
        return cluster
    monitoring = cluster.monitoring
    files = dict.fromkeys(cluster.files)
    if any(observer.resource for observer in (*monitoring.alerts, *monitoring.scrape_targets)):
        files.update(dict.fromkeys(server.spec.place.path for server in servers))
    every = (*monitoring.prometheus_servers, *servers)
    monitoring = replace(monitoring, prometheus_servers=every)
    return replace(cluster, monitoring=monitoring, files=tuple(files))


def _may_reach(target: ScrapeTarget, cluster: Cluster) -> bool:
    if target.monitor:
        return cluster.platform == "strimzi"
    return cluster.member(target.host) is not None


def _is_about_kafka(alert: Alert) -> bool:
    return signals.is_about_kafka(alert.expression.or_else(""))


def _is_for_all(path: str, for_all: Iterable[str]) -> bool:
    return any(f"{path}/".startswith(f"{place}/") for place in for_all)


def _directory(path: str, directories: Container[str], for_all: Iterable[str]) -> str:
    """Return the closest ancestor of `path` in `directories`, or else its directory."""
    if _is_for_all(path, for_all):
        return ""
    around = (
        directory
        for directory in islice(_parent_directories(path), _LEVELS)
        if directory in directories
    )
    return next(around, path.rpartition("/")[0])


def _parent_directories(path: str) -> Iterator[str]:
    while path:
        path = path.rpartition("/")[0]
        yield path


def _directories(clusters: Iterable[Cluster]) -> set[str]:
    """Return every directory with a cluster in or below it."""
    paths = {path for cluster in clusters if _has_brokers(cluster) for path in cluster.files}
    parents = {path.rpartition("/")[0] for path in paths}
    return {"", *parents}.union(*map(_parent_directories, parents)) if clusters else set()


def _has_brokers(cluster: Cluster) -> bool:
    """Return whether the cluster is not just a ZooKeeper ensemble."""
    return not cluster.nodes or any(node.software != "zookeeper" for node in cluster.nodes)


def _below(clusters: Sequence[Cluster], directory: str, for_all: Sequence[str]) -> list[int]:
    """Return the indexes of the clusters below `directory`, or none if there are too many."""
    start = f"{directory}/" if directory else ""
    below = [
        number
        for number, cluster in enumerate(clusters)
        if _has_brokers(cluster) and any(path.startswith(start) for path in cluster.files)
    ]
    return below if len(below) <= _MAX_CLUSTERS or for_all else []


def _placeholder_cluster(alerts: Sequence[Alert]) -> Cluster:
    paths = sorted({alert.anchor.path for alert in alerts})
    place = "/".join(common_prefix([path.split("/") for path in paths])) or "."
    words = [environment_word(path) for path in paths]
    if all(words) and not environment_word(place):  # keep the environment in the path
        place = max(paths, key=lambda path: environment_of(environment_word(path)) == "production")
    return Cluster(
        f"the cluster that {place} watches",
        alerts[0].anchor,
        id=f"{place}#alerts",
        platform="kafka",
        gaps=Gaps(unknown_nodes_reason=_ELSEWHERE, unknown_topics_reason=_ELSEWHERE),
    )
