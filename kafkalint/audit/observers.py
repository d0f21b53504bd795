"""The linking of observers to clusters: alerts, scrape targets, collectors and Prometheus servers.

An observer counts for the clusters that it selects, or else for the nearest ones. One at the
`alerts` paths of a declared cluster is reserved for that cluster, unless the top-level `alerts` of
the configuration include it too.
"""

from collections.abc import Hashable, Iterable, Sequence
from itertools import zip_longest

from kafkalint.audit.configuration import Configuration
from kafkalint.audit.declarations import is_within
from kafkalint.audit.reading import ClustersByUnit, Parts
from kafkalint.model import Alert, Cluster
from kafkalint.model.monitoring import Observer
from kafkalint.readers.alerts.assignment import monitoring
from kafkalint.readers.alerts.assignment.collectors import attach_collectors
from kafkalint.readers.interface import Reading


def with_observers(by_unit: ClustersByUnit, configuration: Configuration) -> ClustersByUnit:
    """Attach the observers of all units to the nearest clusters, or to those that declare them."""
    if not any(map(_has_observers, by_unit)):
        return by_unit
    result = _with_shared_observers(by_unit, configuration)
    for parts, clusters in result.items():
        declaration = parts.unit.declaration
        if clusters and declaration and declaration.alerts:
            reserved = _reserved_observers(parts.reading, declaration.alerts, configuration)
            result[parts] = _attach(clusters, reserved, declaration.alerts)
    return result


def _has_observers(parts: Parts) -> bool:
    reading = parts.reading
    return any(
        (reading.alerts, reading.scrape_targets, reading.collectors, reading.prometheus_servers)
    )


def _with_shared_observers(by_unit: ClustersByUnit, configuration: Configuration) -> ClustersByUnit:
    all_clusters: list[Cluster] = []
    owners: list[Parts] = []
    for parts, clusters in by_unit.items():
        all_clusters += clusters
        owners += [parts] * len(clusters)
    shared = _shared_observers(by_unit, configuration)
    linked = _attach(all_clusters, shared, configuration.alerts)

    # Alerts without a cluster come last, and belong to the undeclared files.
    undeclared = next((parts for parts in by_unit if parts.unit.declaration is None), None)
    result: ClustersByUnit = {parts: [] for parts in by_unit}
    for cluster, known_owner in zip_longest(linked, owners):
        owner = known_owner or undeclared
        if owner is not None:
            result[owner].append(cluster)
    return result


def _attach(clusters: Sequence[Cluster], observers: Reading, paths: Sequence[str]) -> list[Cluster]:
    """Attach observers to the nearest clusters, and those at `paths` to all of them."""
    clusters = attach_collectors(clusters, observers.collectors, paths)
    clusters = monitoring.attach_alerts(clusters, observers.alerts, paths)
    targets = monitoring.with_services(observers.scrape_targets, observers.prometheus_servers)
    clusters = monitoring.attach_scrape_targets(clusters, targets, paths)
    clusters = monitoring.attach_prometheus_servers(clusters, observers.prometheus_servers, paths)
    return list(clusters)


def _shared_observers(by_unit: ClustersByUnit, configuration: Configuration) -> Reading:
    """Return the unreserved observers. A file that several units have read counts once."""
    reserved_paths: list[str] = []
    for declaration in configuration.clusters.values():
        reserved_paths += declaration.alerts

    def add_new[ObserverT: Observer](
        collected: list[ObserverT], observers: Iterable[ObserverT]
    ) -> None:
        known_sources = set(map(_source, collected))
        for observer in observers:
            if _source(observer) in known_sources:
                continue
            if not _is_reserved(observer, reserved_paths, configuration):
                collected.append(observer)

    shared = Reading()
    declared_first = sorted(by_unit, key=lambda parts: parts.unit.declaration is None)
    for parts in declared_first:
        add_new(shared.alerts, _audited_alerts(parts, by_unit[parts]))
        add_new(shared.scrape_targets, parts.reading.scrape_targets)
        add_new(shared.prometheus_servers, parts.reading.prometheus_servers)
        add_new(shared.collectors, parts.reading.collectors)
    return shared


def _audited_alerts(parts: Parts, clusters: Sequence[Cluster]) -> list[Alert]:
    """Return the alerts of a unit, except those of stacks that a declaration replaces."""
    alerts = []
    for alert in parts.reading.alerts:
        had_cluster = any(map(alert.shares_stack_with, parts.reading.clusters))
        if not had_cluster or any(map(alert.shares_stack_with, clusters)):
            alerts.append(alert)
    return alerts


def _reserved_observers(
    reading: Reading, paths: Sequence[str], configuration: Configuration
) -> Reading:
    def reserved[ObserverT: Observer](observers: Iterable[ObserverT]) -> list[ObserverT]:
        return [observer for observer in observers if _is_reserved(observer, paths, configuration)]

    return Reading(
        alerts=reserved(reading.alerts),
        scrape_targets=reserved(reading.scrape_targets),
        collectors=reserved(reading.collectors),
        prometheus_servers=reserved(reading.prometheus_servers),
    )


def _is_reserved(observer: Observer, paths: Sequence[str], configuration: Configuration) -> bool:
    path = observer.anchor.path
    return is_within(path, paths) and not is_within(path, configuration.alerts)


def _source(observer: Observer) -> Hashable:
    """Return its file and its stack or release, each of which evaluates the file differently."""
    if isinstance(observer, Alert) and observer.stack:
        return (observer.anchor.path, id(observer.stack))
    if observer.release is None:
        return (observer.anchor.path,)
    return (observer.anchor.path, *observer.release.identity)
