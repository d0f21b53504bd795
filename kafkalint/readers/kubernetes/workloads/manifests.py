"""Clusters built from plain manifests, with one deployment per directory."""

import posixpath
from collections import Counter
from collections.abc import Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from functools import lru_cache
from typing import NamedTuple

from kafkalint.core.notices import Notice
from kafkalint.core.phrases import NO_REASON, Reason, phrase
from kafkalint.core.values import Origin
from kafkalint.interpreters.containers import deployments, roles
from kafkalint.interpreters.containers.deployments import Deployment, Program
from kafkalint.interpreters.containers.members import MAX_SERVERS, ContainerMember
from kafkalint.interpreters.server_files import brokers, file_grouping
from kafkalint.interpreters.server_files.brokers import BrokerFile
from kafkalint.interpreters.server_files.host_files import HostFiles
from kafkalint.knowledge.roles import other_products
from kafkalint.model import Cluster
from kafkalint.model.kubernetes.objects import KubernetesObject
from kafkalint.model.kubernetes.resources import KubernetesResource, NodeWorkload
from kafkalint.readers.interface import Reading, SourceFile
from kafkalint.readers.kubernetes import objects
from kafkalint.readers.kubernetes.workloads import (
    SERVER_FILE,
    has_server_image,
    may_run_server,
    pod_containers,
)
from kafkalint.readers.kubernetes.workloads import pods as workloads
from kafkalint.readers.kubernetes.workloads.pods import Resources, Workload
from kafkalint.syntax.manifest_files import is_named_manifest
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Node, Scalar
from kafkalint.workspace.access import Workspace

_MAX_VARIABLES = 10_000
"""Maximum variables across all nodes, since every pod may import a whole ConfigMap."""
_GENERATED_BY = {
    "ReplicaSet": "Deployment",
    "ReplicationController": "DeploymentConfig",
    "Job": "CronJob",
}
_POD_SET = "StrimziPodSet"
_OPERATED_KINDS = ("Kafka", "KafkaCluster", "KRaftController", "Zookeeper", _POD_SET)
"""The resources of operators from which other readers build the nodes."""


class _PodContainer(NamedTuple):
    workload: Workload
    member: ContainerMember


def read_files(files: Sequence[SourceFile], workspace: Workspace) -> Reading:
    """Build the clusters that the manifests run, with notices for skipped input."""
    reading = Reading()
    for directory_files in _server_directories(files, workspace, reading.notices):
        resources: list[KubernetesObject] = []
        for file in directory_files:
            resources += _objects(file, workspace, reading)
        resources = _without_strimzi_pods(_without_owned(resources), reading.notices)
        for applied in _deployments(resources):
            deployed = Resources(applied, reading.notices, directory_files[0].namespace)
            workspace.conceal_at(*deployed.secret_places())
            clusters = _clusters(deployed)
            reading.clusters.extend(clusters or _configured_only(deployed, workspace))
    if any(file.text.built for file in files):  # generators load property files
        used = (path for cluster in reading.clusters for path in cluster.used_files)
        reading.consumed.update(path for path in used if not is_named_manifest(path))
    return reading


def _server_directories(
    files: Sequence[SourceFile], workspace: Workspace, notices: list[Notice]
) -> list[list[SourceFile]]:
    """Return the files of each directory that may run Kafka or its ZooKeeper."""
    by_directory: dict[str, list[SourceFile]] = {}
    for file in files:
        by_directory.setdefault(file.directory, []).append(file)

    directories = []
    for directory_files in by_directory.values():
        if not any(map(may_run_server, directory_files)):
            continue
        if _serve_others(directory_files, workspace):
            message = phrase("input.zookeeper-of-others")
            notices.append(Notice("skipped", directory_files[0].path, 0, message))
        else:
            directories.append(directory_files)
    return directories


def _configured_only(resources: Resources, workspace: Workspace) -> Iterator[Cluster]:
    """Yield clusters from broker ConfigMaps whose pods are defined elsewhere."""
    members: list[BrokerFile] = []
    for config_map in (resource for resource in resources.objects if resource.kind == "ConfigMap"):
        entries = resources.data(config_map.kind, config_map.name, config_map.namespace) or {}
        for key, entry in entries.items():
            if key.endswith(SERVER_FILE):
                path = config_map.root.path
                members += brokers.broker_files(path, entry.text, workspace, resources.notices)
    for member in members:
        member.file.incomplete_reason = phrase("pod.adds-settings")
        member.file.is_open = True
    host = HostFiles(workspace)
    for group in file_grouping.grouped(members):
        yield brokers.cluster(group, (), host)


def _serve_others(files: Sequence[SourceFile], workspace: Workspace) -> bool:
    """Return whether the files run ZooKeeper for an application other than Kafka."""
    if any("kafka" in file.text.plain.lower() for file in files):
        return False
    neighbours = workspace.list(posixpath.dirname(files[0].path) or ".")
    return any(other_products(*path.split("/")[-2:]) for path in neighbours)


@lru_cache(maxsize=256)
def _manifest(text: Text) -> objects.Manifest:
    """Parse a manifest. Cached because verifying a fix loads the directory again."""
    return objects.read(text)


def _objects(file: SourceFile, workspace: Workspace, reading: Reading) -> list[KubernetesObject]:
    """Return the resources of a file, keeping the last definition of each."""
    manifest = _manifest(file.text)
    if manifest.broken:  # Only a new parse records the error in this workspace.
        manifest = objects.read(file.text)
    reading.notices.extend(manifest.problems(file.path, workspace, has_server_image))
    by_identity = {
        (resource.kind, resource.name, resource.namespace): resource
        for resource in manifest.objects
    }
    return list(by_identity.values())


def _without_owned(resources: Sequence[KubernetesObject]) -> list[KubernetesObject]:
    """Drop the workloads of a saved listing whose controller describes the same pods."""
    present = {(resource.kind, resource.name, resource.namespace) for resource in resources}
    kept = []
    for resource in resources:
        controllers = _controllers(resource) if resource.kind in workloads.WORKLOADS else ()
        if present.isdisjoint((kind, name, resource.namespace) for kind, name in controllers):
            kept.append(resource)
    return kept


def _without_strimzi_pods(
    resources: Sequence[KubernetesObject], notices: list[Notice]
) -> list[KubernetesObject]:
    """Drop the pods that Strimzi creates, whose configuration is only in its own resources."""
    kept = []
    paths = set()
    for resource in resources:
        if any(kind == _POD_SET for kind, _ in _controllers(resource)):
            paths.add(resource.root.path)
        else:
            kept.append(resource)
    if all(resource.kind != "Kafka" for resource in kept):
        notices += (
            Notice("skipped", path, 0, phrase("input.strimzi-pods")) for path in sorted(paths)
        )
    return kept


def _controllers(resource: KubernetesObject) -> Iterator[tuple[str, str]]:
    """Yield the kind and name of each resource that may describe the pods of an owned one.

    A listing may omit the direct owner, whose name is that of its own owner with a suffix.
    """
    for reference in resource.root.sequence("metadata", "ownerReferences") or ():
        kind = reference.word("kind")
        name = reference.word("name")
        if kind in (*workloads.WORKLOADS, *_OPERATED_KINDS):
            yield kind, name
        if kind in _GENERATED_BY:
            yield _GENERATED_BY[kind], name.rpartition("-")[0]


def _deployments(resources: list[KubernetesObject]) -> Iterator[list[KubernetesObject]]:
    """Yield the sets of resources that are applied together.

    Workloads with the same name are alternatives. Each is combined with the resources of its
    file and namespace, and with all shared resources.
    """
    groups: dict[tuple[str, str], list[KubernetesObject]] = {}
    for resource in resources:
        groups.setdefault((resource.root.path, resource.namespace), []).append(resource)
    counts = Counter(workload for group in groups.values() for workload in _workloads(group))

    alternatives = []
    shared = []
    for group in groups.values():
        if any(counts[workload] > 1 for workload in _workloads(group)):
            alternatives.append(group)
        else:
            shared += group

    if not alternatives:
        yield shared
    for alternative in alternatives:
        yield [*alternative, *shared]


def _workloads(resources: Iterable[KubernetesObject]) -> set[tuple[str, str]]:
    return {
        (resource.kind, resource.name)
        for resource in resources
        if resource.kind in workloads.WORKLOADS
    }


def _clusters(resources: Resources) -> list[Cluster]:
    all_workloads = [
        workloads.read_workload(resource)
        for resource in resources.objects
        if resource.kind in workloads.WORKLOADS
    ]
    containers, incomplete_reason = _read_containers(all_workloads, resources)
    if not containers:
        resources.notices.extend(_unknown_image_notices(all_workloads))

    servers = [container for container in containers if container.member.described.role != "client"]
    files = _deployment_files(resources, all_workloads, servers)
    deployment = Deployment(
        "kubernetes", files, _applications(all_workloads, servers), incomplete_reason
    )
    members = [container.member for container in containers]
    clusters = deployments.clusters(deployment, members, resources.notices)

    manifests = [
        manifest
        for manifest in resources.objects
        if manifest.root.path in files and manifest.kind != "StorageClass"
    ]
    clusters = _with_resources(clusters, manifests)
    workload_of = {member.described.anchor: workload.resource for workload, member in servers}
    return [_with_deployed_name(cluster, workload_of) for cluster in clusters]


def _read_containers(
    all_workloads: Iterable[Workload], resources: Resources
) -> tuple[list[_PodContainer], Reason]:
    """Return the containers related to Kafka, and the reason if a limit left some out."""
    containers: list[_PodContainer] = []
    variable_count = 0
    pods = (pod for workload in all_workloads for pod in workloads.pods(workload))
    for pod in pods:
        for member in pod_containers.read(pod, resources):
            if len(containers) == MAX_SERVERS or variable_count > _MAX_VARIABLES:
                reason = phrase("limit.first-nodes", limit=len(containers))
                anchor = member.described.anchor
                resources.notices.append(Notice("unreadable", anchor.path, anchor.line, reason))
                return containers, reason
            containers.append(_PodContainer(pod.workload, member))
            variable_count += len(member.described.environment)
    return containers, NO_REASON


def _deployment_files(
    resources: Resources, all_workloads: Iterable[Workload], servers: Iterable[_PodContainer]
) -> tuple[str, ...]:
    """Return the files of the resources, except those whose workloads are all applications."""
    workload_paths = {workload.resource.root.path for workload in all_workloads}
    server_paths = {server.member.described.anchor.path for server in servers}
    application_paths = workload_paths - server_paths
    paths = dict.fromkeys(resource.root.path for resource in resources.objects)
    return tuple(path for path in paths if path not in application_paths)


def _applications(
    all_workloads: Iterable[Workload], servers: Iterable[_PodContainer]
) -> Iterator[Program]:
    """Yield a program for each workload that runs none of the servers."""
    server_ids = {id(server.workload) for server in servers}
    for workload in all_workloads:
        if id(workload) not in server_ids:
            yield Program(workload.resource.name, (), tuple(_texts(workload.resource.root)))


def _with_resources(
    clusters: Sequence[Cluster], manifests: Sequence[KubernetesObject]
) -> list[Cluster]:
    """Give each cluster the workloads of its nodes, and the first one all other resources."""
    owners = {node.anchor: cluster for cluster in clusters for node in cluster.nodes}
    resources = []
    for manifest in manifests:
        resource = KubernetesResource.of(manifest)
        if resource.anchor in owners:
            resource = NodeWorkload.of(manifest, pod=workloads.read_workload(manifest).pod)
        resources.append(resource)
    completed = []
    for cluster in clusters:
        cluster_resources = [
            item for item in resources if owners.get(item.anchor, clusters[0]) is cluster
        ]
        completed.append(replace(cluster, resources=tuple(cluster_resources)))
    return completed


def _with_deployed_name(
    cluster: Cluster, workload_of: Mapping[Origin, KubernetesObject]
) -> Cluster:
    """Return the cluster with the name of its workload, if one runs all its Kafka nodes."""
    anchors = {node.anchor for node in cluster.nodes if node.software == "kafka"}
    names = {workload_of[anchor].deployed_name for anchor in anchors & workload_of.keys()}
    if len(names) != 1:
        return cluster
    return replace(cluster, source=replace(cluster.source, deployed_name=names.pop()))


def _unknown_image_notices(all_workloads: Iterable[Workload]) -> Iterator[Notice]:
    """Yield a notice for each container with a broker's name and an unrecognised image."""
    for workload in all_workloads:
        for container in workload.pod.get("containers").items():
            name = container.get("name").word
            origin = container.place
            if roles.is_called_kafka(name):
                message = phrase("input.maybe-broker", name=name)
                yield Notice("skipped", origin.path, origin.line, message)


def _texts(root: Node) -> Iterator[str]:
    return (node.text for node in root.all() if isinstance(node, Scalar))
