"""What is shown of clusters depends on which of their files the user named."""

from __future__ import annotations

from collections.abc import Callable, Sequence, Set

from kafkalint.core.record import replace
from kafkalint.core.values import Origin
from kafkalint.knowledge.images import distribution
from kafkalint.model import Cluster
from kafkalint.model.facts import once


def in_short(cluster: Cluster, named_files: Set[str]) -> Cluster:
    """A cluster of unchanged samples without its nodes and programs: what is wrong has one cause.

    Files in `named_files`, which the user named one by one, are judged in detail.
    """
    if cluster.platform != "vm" or not cluster.nodes or not named_files.isdisjoint(cluster.files):
        return cluster
    for node in cluster.nodes:
        texts = {key: value.or_else("") or "" for key, value in node.settings.items()}
        if node.container is not None or not distribution.is_sample(texts):
            return cluster
    beside = tuple(each for each in cluster.related_services if each.role == "host")
    return replace(cluster, nodes=(), related_services=beside, is_sample=True)


def shown_unless(beside: Set[str]) -> Callable[[Cluster, Sequence[Origin]], bool]:
    """Whether a finding at some places of a cluster is shown: not if all are in files `beside`.

    One server.properties of three is asked about: the other two say what the cluster is, and
    what is wrong in them alone is not told.
    """

    @once
    def others(cluster: Cluster) -> set[str]:
        """The files of nodes that the user did not name."""
        named_files = [node.files for node in cluster.nodes if not beside >= {*node.files}]
        return {path for node in cluster.nodes for path in node.files}.difference(*named_files)

    def is_shown(cluster: Cluster, places: Sequence[Origin]) -> bool:
        is_all = not beside or not places
        return is_all or any(origin.path not in others(cluster) for origin in places)

    return is_shown
