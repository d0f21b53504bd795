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
    for address in addresses:
        near = [*_near(clusters, address.origins[0].path)]
        if len(near) == 1:
            assigned[near[0]].append(address)
    return tuple(
        replace(cluster, client_bootstrap_addresses=(*cluster.client_bootstrap_addresses, *nearby))
        for cluster, nearby in assigned.items()
    )


def _near(clusters: Sequence[Cluster], path: str) -> Iterator[Cluster]:
    """Yield the clusters near `path` that belong to the same environment."""
    for cluster in clusters:
        place = cluster.files[0] if cluster.files else cluster.anchor.path
        shared = "/".join(place.split("/")[: -1 - _LEVELS])
        is_around = not shared or path.startswith(f"{shared}/")
        has_brokers = any(node.software == "kafka" for node in cluster.nodes)
        if has_brokers and is_around and environment_word(path) == environment_word(place):
            yield cluster
