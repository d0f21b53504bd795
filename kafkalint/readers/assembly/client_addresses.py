"""Assignment of client bootstrap addresses to the only nearby cluster."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Sequence

from kafkalint.core.record import replace
from kafkalint.core.values import Value
from kafkalint.model import Cluster
from kafkalint.workspace.environment_files import environment_word

_LEVELS = 2
"""Directory levels above a cluster in which its clients may be configured."""


def connect(clusters: Sequence[Cluster], addresses: Iterable[Value[str]]) -> tuple[Cluster, ...]:
    """Return the clusters, each with the bootstrap addresses of the clients nearest to it."""
    assigned: dict[Cluster, list[Value[str]]] = {cluster: [] for cluster in clusters}
    scopes = [*_scopes(clusters)]
    for address in addresses:
        path = address.origins[0].path
        word = environment_word(path)
        near = [cluster for cluster, top, own in scopes if own == word and path.startswith(top)]
        if len(near) == 1:
            assigned[near[0]].append(address)
    return tuple(
        replace(cluster, client_bootstrap_addresses=(*cluster.client_bootstrap_addresses, *nearby))
        for cluster, nearby in assigned.items()
    )


def _scopes(clusters: Sequence[Cluster]) -> Iterator[tuple[Cluster, str, str]]:
    """Yield each cluster that has brokers with the path prefix and environment of its clients."""
    for cluster in clusters:
        place = cluster.files[0] if cluster.files else cluster.anchor.path
        shared = "/".join(place.split("/")[: -1 - _LEVELS])
        if any(node.software == "kafka" for node in cluster.nodes):
            yield cluster, shared and f"{shared}/", environment_word(place)
