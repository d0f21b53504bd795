"""Link property files to the containers that mount them, but are not recognised as nodes."""

from __future__ import annotations

from collections.abc import Mapping

from kafkalint.core import paths
from kafkalint.core.record import replace
from kafkalint.model import Cluster


def with_mounting_service(cluster: Cluster, mounted_paths: Mapping[str, str]) -> Cluster:
    """Return the cluster with a service that mounts the property file of one of its nodes."""
    if cluster.platform != "vm" or cluster.unit is not None:
        return cluster
    for node in cluster.nodes:
        if node.software != "kafka" or node.container is not None:
            continue
        file = node.anchor.path
        for path in (file, *paths.parents(file)):
            if service := mounted_paths.get(path):
                surroundings = replace(cluster.surroundings, mounted_by=service)
                return replace(cluster, surroundings=surroundings)
    return cluster
