"""Assignment of exporters and agent checks to the clusters to which they connect."""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from functools import partial

from kafkalint.core.phrases import phrase
from kafkalint.core.values import Value, known, unknown
from kafkalint.model import Cluster, RelatedService
from kafkalint.model.facts.exporter_connections import (
    STRIMZI_SERVICE,
    options_mismatch,
    reached_listeners,
)
from kafkalint.model.facts.monitoring import exporter_of
from kafkalint.model.facts.nodes import brokers
from kafkalint.model.monitoring import Collector
from kafkalint.readers.alerts.assignment.proximity import (
    Proximity,
    may_share_environment,
    undeployed_reason,
)


def attach_collectors(
    clusters: Sequence[Cluster], collectors: Sequence[Collector], for_all: Sequence[str] = ()
) -> tuple[Cluster, ...]:
    """Attach collectors to the clusters they reach, or else as doubtful to the nearest ones."""
    proximity = Proximity(clusters, for_all)
    assigned: dict[Cluster, list[Collector]] = {}
    for collector in collectors:
        if any(_is_related_service(collector, cluster) for cluster in clusters):
            continue
        for cluster in proximity.selected_by(collector, partial(_reaches, collector)):
            if collector.anchor.path in cluster.files or may_share_environment(collector, cluster):
                assigned.setdefault(cluster, []).append(collector)
    return tuple(with_collectors(cluster, assigned.get(cluster, ())) for cluster in clusters)


def with_collectors(cluster: Cluster, collectors: Iterable[Collector]) -> Cluster:
    """Return the cluster with more collectors, each with the reason why it may not watch it."""
    linked = []
    for collector in collectors:
        reaches = _reaches(collector, cluster)
        if not reaches.is_false:
            reason = undeployed_reason(collector, cluster) or reaches.reason
            linked.append(replace(collector, unknown_cluster_reason=reason))
    if not linked:
        return cluster
    monitoring = replace(cluster.monitoring, collectors=(*cluster.monitoring.collectors, *linked))
    services = (*cluster.related_services, *_rejected_exporters(linked, cluster))
    return replace(cluster, monitoring=monitoring, related_services=services)


def _rejected_exporters(
    collectors: Iterable[Collector], cluster: Cluster
) -> Iterator[RelatedService]:
    """Yield the exporters that cannot connect as clients, so that the rules of clients apply."""
    for collector in collectors:
        options = collector.options
        if options is None or collector.unknown_cluster_reason:
            continue
        if options_mismatch(options, cluster).is_known:
            yield RelatedService(collector.name, collector.anchor, exporter_options=options)


def _is_related_service(collector: Collector, cluster: Cluster) -> bool:
    """Return whether the reader of a cluster's containers has already accounted for it."""
    if not cluster.nodes:
        return False
    for service in cluster.related_services:
        is_same_file = service.container and service.anchor.path == collector.anchor.path
        if is_same_file and exporter_of(service) == collector.exporter:
            return True
    return False


def _reaches(collector: Collector, cluster: Cluster) -> Value[bool]:
    if not brokers(cluster):
        return known(False)
    if collector.is_local:
        return known(collector.anchor.path in cluster.files)
    if any(reached_listeners(address, cluster) for address in collector.addresses):
        return known(True)

    services = [STRIMZI_SERVICE.match(address.host) for address in collector.addresses]
    names = {service["cluster"] for service in services if service}
    if names and cluster.name not in names:
        return known(False)
    location = f"{collector.anchor.path}:{collector.anchor.line}"
    return unknown(phrase("monitoring.may-collect", name=collector.name, location=location))
