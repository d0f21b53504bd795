"""Assignment of exporters and agent checks to the clusters to which they connect."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from dataclasses import replace
from functools import partial

from kafkalint.core.hosts import is_loopback
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Value, known, unknown
from kafkalint.model import Cluster, Node, platform_of
from kafkalint.model.addresses import Address
from kafkalint.model.cluster import Collector
from kafkalint.model.facts.listeners.resolution import listeners
from kafkalint.model.facts.monitoring import exporter_of, namespace_of
from kafkalint.model.facts.nodes import brokers
from kafkalint.readers.assembly.proximity import Proximity, may_share_environment, undeployed_reason

_STRIMZI_SERVICE = regex(r"(?P<cluster>[\w-]+)-kafka-(?:bootstrap|brokers)(?:\.|$)")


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
    return replace(cluster, monitoring=monitoring)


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
    for address in collector.addresses:
        if any(_listens_at(broker, address) for broker in brokers(cluster)):
            return known(True)

    services = [_STRIMZI_SERVICE.match(address.host) for address in collector.addresses]
    names = {service["cluster"] for service in services if service}
    if names and cluster.name not in names:
        return known(False)
    location = f"{collector.anchor.path}:{collector.anchor.line}"
    return unknown(phrase("monitoring.may-collect", name=collector.name, location=location))


def _listens_at(broker: Node, address: Address) -> bool:
    if is_loopback(address.host):
        return False
    for listener in listeners(broker):
        is_advertised = listener.advertised_host.or_else("").lower() == address.host
        if is_advertised and str(listener.advertised_port.or_else(0)) == address.port:
            return True
        if str(listener.port.or_else(0)) == address.port and _has_host(broker, address.host):
            return True
    return False


def _has_host(broker: Node, host: str) -> bool:
    """Return whether a host is the broker's container, or a Service of its operator or chart."""
    cluster = broker.cluster
    if cluster.member(host) is broker:
        return True
    service, _, domain = host.partition(".")
    namespace = domain.partition(".")[0]
    if namespace and namespace_of(cluster) not in ("", namespace):
        return False
    if cluster.platform == "strimzi":
        match = _STRIMZI_SERVICE.match(host)
        return match is not None and match["cluster"] == cluster.name
    if cluster.platform == "helm" and broker.definition:
        return service == broker.definition().name
    return platform_of(cluster).runs_on_kubernetes and service == cluster.name
