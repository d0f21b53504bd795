"""Link property files to the containers and machines that use them, but are not read as nodes."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from posixpath import basename

from kafkalint.core import paths
from kafkalint.model import Cluster
from kafkalint.model.inputs import UnreadInput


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


def with_script_edits(cluster: Cluster, edits: Mapping[str, UnreadInput]) -> Cluster:
    """Return the cluster with the scripts that edit a file with the base name of a node's."""
    if not edits or cluster.platform != "vm" or cluster.source.scripts:
        return cluster
    nodes = []
    for node in cluster.nodes:
        script = edits.get(basename(node.anchor.path))
        nodes.append(replace(node, unread=(*node.unread, script)) if script else node)
    return replace(cluster, nodes=tuple(nodes))
