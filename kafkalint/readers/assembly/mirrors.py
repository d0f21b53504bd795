"""Links between the source and target clusters of MirrorMaker 2 flows."""

from __future__ import annotations

from collections.abc import Iterator, Mapping, Sequence

from kafkalint.core.record import replace
from kafkalint.core.regex import regex
from kafkalint.core.values import absent, unknown
from kafkalint.model import Cluster, Mirror, RelatedService
from kafkalint.readers.assembly.identity import listener_addresses

_FILTERS = ("transforms", "topics.exclude", "topics.blacklist")
_END_OF_NAME = regex(r"[.:]")


def connect(clusters: Sequence[Cluster]) -> tuple[Cluster, ...]:
    """Return the clusters, each with the mirrors that copy records to it."""
    if not any(service.flows for cluster in clusters for service in cluster.related_services):
        return tuple(clusters)
    strimzi = (cluster for cluster in clusters if cluster.platform == "strimzi")
    by_address = {f"{cluster.name}-kafka-bootstrap": cluster for cluster in strimzi}
    for cluster in clusters:
        for node in cluster.nodes:
            by_address |= dict.fromkeys(listener_addresses(node), cluster)
    incoming = {
        cluster: [
            mirror
            for service in cluster.related_services
            for mirror in _mirrors(cluster, service, by_address)
        ]
        for cluster in clusters
    }

    def with_reverse(mirror: Mirror, target: Cluster) -> Mirror:
        reverse = (other for other in incoming[mirror.source] if other.source is target)
        return replace(mirror, reverse=tuple(reverse))

    return tuple(
        replace(cluster, mirrors=tuple(with_reverse(mirror, cluster) for mirror in mirrors))
        for cluster, mirrors in incoming.items()
    )


def _mirrors(
    cluster: Cluster, service: RelatedService, by_address: Mapping[str, Cluster]
) -> Iterator[Mirror]:
    for source, target in service.flows:
        copied, home = (
            _cluster_for_alias(service, alias, by_address) for alias in (source, target)
        )
        if copied is None or home is not cluster:
            continue
        name, nothing = f"{source}->{target}", absent(service.anchor)
        limit = service.settings.get(f"{target}.producer.max.request.size", nothing)
        limit = service.settings.get(f"{name}.producer.override.max.request.size", limit)
        policy, topics = (
            service.settings.get(f"{name}.{key}", service.settings.get(key, nothing))
            for key in ("replication.policy.class", "topics")
        )
        if filters := [key for key in service.settings if key.endswith(_FILTERS)]:
            topics = unknown(f"{filters[0]} may rename or exclude topics", *topics.origins)
        yield Mirror(
            name,
            service.anchor,
            source=copied,
            largest_request=limit,
            policy=policy,
            topics=topics,
        )


def _cluster_for_alias(
    service: RelatedService, alias: str, by_address: Mapping[str, Cluster]
) -> Cluster | None:
    servers = service.settings.get(f"{alias}.bootstrap.servers", absent()).or_else("") or ""
    for address in map(str.strip, servers.lower().split(",")):
        service_name = _END_OF_NAME.split(address)[0]  # of Kubernetes
        if home := by_address.get(address) or by_address.get(service_name):
            return home
    return None
