"""Clusters built from Confluent for Kubernetes resources."""

from __future__ import annotations

from collections.abc import Sequence

from kafkalint.core.values import known
from kafkalint.model import Cluster, Topic
from kafkalint.model.kubernetes.fields import root
from kafkalint.model.kubernetes.objects import KubernetesObject
from kafkalint.readers.interface import Reading, SourceFile, Workspace
from kafkalint.readers.kubernetes import operator_manifests
from kafkalint.readers.kubernetes.cfk import nodes as confluent_nodes

_GROUP = "platform.confluent.io"
_CONTROLLER = ("dependencies", "kRaftController", "clusterRef", "name")
_ENSEMBLE = ("dependencies", "zookeeper", "endpoint")
_FIRST_ID = "platform.confluent.io/broker-id-offset"
"""The annotation that offsets broker IDs when several `Kafka` resources form one cluster."""


def read_files(files: Sequence[SourceFile], workspace: Workspace) -> Reading:
    """Build the clusters, treating the resources of a directory as one deployment."""
    reading = Reading()
    by_folder, _ = operator_manifests.read(files, workspace, reading, _GROUP)
    for resources in by_folder.values():
        clusters = [
            resource
            for resource in resources
            if resource.kind == "Kafka" and resource.has("replicas", "image")
        ]
        for kafka in clusters:
            path, beside = kafka.root.path, resources
            if any(
                resource.name == kafka.name and resource.root.path != path for resource in clusters
            ):
                beside = [
                    resource for resource in resources if resource.root.path == path
                ]  # alternatives
            reading.clusters.append(_cluster(kafka, beside))
    return reading


def _cluster(kafka: KubernetesObject, resources: Sequence[KubernetesObject]) -> Cluster:
    spec = root(kafka).get("spec")
    is_kraft = not spec.get("dependencies", "kRaftController").is_absent
    kind = "KRaftController" if is_kraft else "Zookeeper"
    address = spec.get(*(_CONTROLLER if is_kraft else _ENSEMBLE)).word
    beside = _named(resources, kafka, kind, address.partition(":")[0].partition(".")[0])
    topics = [
        resource
        for resource in resources
        if resource.kind == "KafkaTopic" and _is_for(resource, kafka)
    ]
    reason = "" if beside else f"its {kind} is not in these files"
    if _FIRST_ID in kafka.annotations:
        reason = f"{_FIRST_ID} is set, so other Kafka resources have brokers of the same cluster"
    members = [kafka, beside] if beside else [kafka]
    nodes = tuple(confluent_nodes.node(member, is_kraft) for member in members)
    return Cluster(
        kafka.name,
        nodes[0].anchor,
        id=f"{kafka.root.path}#{kafka.name}",
        platform="cfk",
        nodes=nodes,
        declared_topics=tuple(map(_topic, topics)),
        unknown_nodes_reason=reason,
        files=tuple(dict.fromkeys(member.root.path for member in (*members, *topics))),
    )


def _named(
    resources: Sequence[KubernetesObject], kafka: KubernetesObject, kind: str, name: str
) -> KubernetesObject | None:
    """Return the resource of `kind` called `name`, or the only one if `name` is empty."""
    spaces = ("", kafka.namespace)
    near = [
        resource for resource in resources if resource.kind == kind and resource.namespace in spaces
    ]
    named = [resource for resource in near if resource.name == name]
    return next(iter(named or (near if len(near) == 1 and not name else ())), None)


def _is_for(topic: KubernetesObject, kafka: KubernetesObject) -> bool:
    return root(topic).get("spec", "kafkaClusterRef", "name").word in ("", kafka.name)


def _topic(resource: KubernetesObject) -> Topic:
    place, spec = root(resource).place, root(resource).get("spec")
    replicas = spec.get("replicas").integer()
    return Topic(
        spec.get("name").word or resource.name,
        place,
        partitions=spec.get("partitionCount").integer(),
        replicas=known(-1, *replicas.origins) if replicas.is_absent else replicas,
        settings=spec.get("configs").texts(),
    )
