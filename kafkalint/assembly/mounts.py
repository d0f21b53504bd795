"""Link property files to the containers and machines that use them, but are not read as nodes."""

from collections.abc import Mapping, Sequence
from dataclasses import replace
from posixpath import basename

from kafkalint.core import paths
from kafkalint.core.values import Origin
from kafkalint.model import Cluster
from kafkalint.model.inputs import UnreadInput

type _Location = tuple[str, int]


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


def join_container_tasks(clusters: Sequence[Cluster]) -> list[Cluster]:
    """Drop the copy of each Ansible container that is also read as the node of its mounted file.

    The cluster of that file gets the clients, topics and commands beside the container.
    """
    result = [cluster for cluster in clusters if not _is_of_tasks(cluster)]
    remainders = []
    for of_tasks in filter(_is_of_tasks, clusters):
        joined: set[_Location] = set()
        for index, cluster in enumerate(result):
            if shared := _container_locations(cluster) & _container_locations(of_tasks):
                result[index] = _with_attachments(cluster, of_tasks)
                joined |= shared
        nodes = tuple(node for node in of_tasks.nodes if _location(node.anchor) not in joined)
        if not joined:
            remainders.append(of_tasks)
        elif nodes:
            name = ", ".join(node.name for node in nodes)
            anchor = nodes[0].anchor
            remainders.append(
                replace(
                    of_tasks,
                    name=name,
                    anchor=anchor,
                    nodes=nodes,
                    related_services=(),
                    declared_topics=(),
                    joined_from=of_tasks.with_its_parts(),
                )
            )
    return [*result, *remainders]


def _is_of_tasks(cluster: Cluster) -> bool:
    return cluster.platform == "vm" and cluster.source.reader == "compose"


def _location(origin: Origin) -> _Location:
    return origin.path, origin.line


def _container_locations(cluster: Cluster) -> set[_Location]:
    return {_location(node.anchor) for node in cluster.nodes if node.container}


def _with_attachments(cluster: Cluster, of_tasks: Cluster) -> Cluster:
    # The commands of the broker's own container were evaluated with the variables of its hosts.
    evaluated = {_location(effect.origin) for effect in cluster.gaps.commands}
    others = (
        effect for effect in of_tasks.gaps.commands if _location(effect.origin) not in evaluated
    )
    return replace(
        cluster,
        related_services=(*cluster.related_services, *of_tasks.related_services),
        declared_topics=(*cluster.declared_topics, *of_tasks.declared_topics),
        gaps=replace(cluster.gaps, commands=(*cluster.gaps.commands, *others)),
        joined_from=(*cluster.joined_from, *of_tasks.with_its_parts()),
    )


def with_script_edits(cluster: Cluster, edits: Mapping[str, UnreadInput]) -> Cluster:
    """Return the cluster with the scripts that edit a file with the base name of a node's."""
    if not edits or cluster.platform != "vm" or cluster.source.scripts:
        return cluster
    nodes = []
    for node in cluster.nodes:
        script = edits.get(basename(node.anchor.path))
        nodes.append(replace(node, unread=(*node.unread, script)) if script else node)
    return replace(cluster, nodes=tuple(nodes))
