"""Report scope based on the files that the user passed explicitly."""

from __future__ import annotations

from collections.abc import Callable, Sequence, Set

from kafkalint.core.record import replace
from kafkalint.core.values import Origin
from kafkalint.knowledge.images import distribution
from kafkalint.model import Cluster
from kafkalint.model.facts import once


def collapse_sample_cluster(cluster: Cluster, named_files: Set[str]) -> Cluster:
    """Remove the nodes and clients of a cluster made of unmodified sample files.

    Their findings all have one cause. Files in `named_files` are still audited in full.
    """
    if cluster.platform != "vm" or not cluster.nodes or not named_files.isdisjoint(cluster.files):
        return cluster
    for node in cluster.nodes:
        texts = {key: value.or_else("") or "" for key, value in node.settings.items()}
        if node.container is not None or not distribution.is_sample(texts):
            return cluster
    beside = tuple(service for service in cluster.related_services if service.role == "host")
    return replace(cluster, nodes=(), related_services=beside, is_sample=True)


def context_file_filter(beside: Set[str]) -> Callable[[Cluster, Sequence[Origin]], bool]:
    """Return a predicate that hides findings located only in the context files `beside`.

    If the user passes one server.properties of three, the other two complete the cluster but
    their findings are not reported.
    """

    @once
    def others(cluster: Cluster) -> set[str]:
        """Return the files of the nodes that the user did not request."""
        named_files = [node.files for node in cluster.nodes if not beside >= {*node.files}]
        return {path for node in cluster.nodes for path in node.files}.difference(*named_files)

    def is_shown(cluster: Cluster, places: Sequence[Origin]) -> bool:
        is_all = not beside or not places
        return is_all or any(origin.path not in others(cluster) for origin in places)

    return is_shown
