"""From manifests to clusters: each `Kafka` with its node pools, topics and users."""

from __future__ import annotations

from collections.abc import Sequence

from kafkalint.containers.container_clusters import of_clients
from kafkalint.containers.related_services import is_auditable_alone
from kafkalint.kubernetes import fields, operator_manifests
from kafkalint.kubernetes.object_mistakes import known_mistakes
from kafkalint.kubernetes.objects import KubernetesObject
from kafkalint.model import Cluster, OperatorCheck, RelatedService
from kafkalint.record import replace
from kafkalint.source_interface import Reading, SourceFile, Workspace
from kafkalint.sources.strimzi import (
    api_checks,
    cluster_checks,
    operator_releases,
    strimzi_applications,
    strimzi_clients,
)
from kafkalint.sources.strimzi.membership_checks import (
    connectors,
    in_other_namespaces,
    topics_and_users,
    unlabelled,
    without_cluster,
)
from kafkalint.sources.strimzi.node_pools import Pool, kafka_nodes, read_pool, zookeeper_node
from kafkalint.sources.strimzi.strimzi_clients import KafkaClient
from kafkalint.sources.strimzi.strimzi_resources import GROUP, Resources
from kafkalint.sources.strimzi.strimzi_settings import describe
from kafkalint.sources.strimzi.topics_and_users import acls, quotas, topic
from kafkalint.values import known

_MORE_ACLS = "other KafkaUser resources may have ACLs"


def read_files(files: Sequence[SourceFile], workspace: Workspace) -> Reading:
    """The clusters in these files, and what could not be read of them."""
    reading = Reading()
    kinds = ("ConfigMap", "StorageClass", *strimzi_applications.KINDS, *operator_releases.KINDS)
    by_folder, customized = operator_manifests.read(files, workspace, reading, GROUP, kinds)
    labelled = {path for folder in customized.labelled for path in workspace.list(folder)}
    resources = Resources([each for own in by_folder.values() for each in own], labelled)
    reading.clusters.extend(_cluster(kafka, resources) for kafka in resources.clusters)
    for client in strimzi_clients.clients(None, resources):
        service, checks = strimzi_clients.related_service(client), _checks(client, resources)
        if is_auditable_alone(service) or checks:
            cluster = of_clients([service], "strimzi", (service.anchor.path,))
            reading.clusters.append(replace(cluster, operator_checks=checks))
    for name, members in resources.of_clusters_elsewhere().items():
        reading.clusters.append(_elsewhere(name, members, resources))
    return reading


def _checks(client: KafkaClient, resources: Resources) -> tuple[OperatorCheck, ...]:
    """What is wrong with a program, wherever its cluster is described."""
    is_worker = client.resource.kind == "KafkaConnect"
    own = connectors(client.resource, resources) if is_worker else ()
    refused = operator_releases.refused_version(client.resource, resources)
    return (*refused, *known_mistakes([client.resource]), *own)


def _elsewhere(name: str, members: Sequence[KubernetesObject], resources: Resources) -> Cluster:
    """What is here of a cluster whose `Kafka` is in no file."""
    place, users = (
        fields.root(members[0]).place,
        [each for each in members if each.kind == "KafkaUser"],
    )
    return Cluster(
        name=name,
        anchor=place,
        id=f"{place.path}#{name}",
        platform="strimzi",
        declared_topics=tuple(topic(each) for each in members if _is_managed(each)),
        unknown_nodes_reason=f"the Kafka resource {name} is not in these files",
        files=tuple(dict.fromkeys(each.root.path for each in members)),
        acls=tuple(acls(users)),
        quotas=dict(quotas(users)),
        unknown_acls_reason=_MORE_ACLS,
        operator_checks=(
            *unlabelled(name, members, resources),
            *known_mistakes(members),
        ),
    )


def _is_managed(resource: KubernetesObject) -> bool:
    return (
        resource.kind == "KafkaTopic" and resource.annotations.get("strimzi.io/managed") != "false"
    )


def _cluster(resource: KubernetesObject, resources: Resources) -> Cluster:
    described = describe(resource)
    spec, kafka, exporter = described.spec, described.kafka, described.spec.get("kafkaExporter")
    members = resources.members(resource, "KafkaNodePool")
    pools = [read_pool(each) for each in members]
    topics = list(filter(_is_managed, resources.members(resource, "KafkaTopic")))
    users = resources.members(resource, "KafkaUser")
    clients = strimzi_clients.clients(resource, resources)
    together = (resource, *members, *topics, *users, *(each.resource for each in clients))
    # Up to Strimzi 0.45 a `Kafka` without node pools described its brokers itself.
    has_pools = resource.version == "v1" or (
        resource.annotations.get("strimzi.io/node-pools") == "enabled"
    )
    is_alone = not has_pools and not kafka.get("replicas").is_absent
    namespace = fields.root(resource).get("metadata", "namespace").text()
    own = [Pool("the brokers", kafka, known(("broker",), kafka.place), {})]
    brokers = cluster_checks.count_brokers(pools or (own if is_alone else []), spec)
    programs = [*strimzi_clients.related_services(clients)]
    programs += strimzi_applications.misled(resource, resources, described.listeners)
    if exporter.is_known:
        programs.insert(0, RelatedService("Kafka Exporter", exporter.place, role="exporter"))
    return Cluster(
        name=resource.name,
        anchor=kafka.place,
        id=f"{resource.root.path}#{resource.name}",
        platform="strimzi",
        nodes=(
            *kafka_nodes(described, pools or own),
            *(() if described.is_kraft else (zookeeper_node(described),)),
        ),
        declared_topics=tuple(map(topic, topics)),
        related_services=tuple(programs),
        unknown_nodes_reason=""
        if pools or is_alone
        else "its KafkaNodePools are not in these files",
        files=tuple(dict.fromkeys(each.root.path for each in together)),
        acls=tuple(acls(users)),
        quotas=dict(quotas(users)),
        unknown_acls_reason=_MORE_ACLS,
        metadata={} if namespace.is_absent else {"namespace": namespace},
        operator_checks=(
            *cluster_checks.checks(described, pools, resources.of_kind("ConfigMap")),
            *topics_and_users(spec, (*topics, *users), described.listeners),
            *api_checks.checks(together),
            *known_mistakes(
                (resource, *members, *topics, *users, *resources.of_kind("StorageClass"))
            ),
            *strimzi_clients.checks(clients, brokers, described.listeners),
            *without_cluster(resource, resources),
            *in_other_namespaces(resource, resources),
            *operator_releases.refused_version(resource, resources),
            *operator_releases.refused_zookeeper(resource, resources),
            *(check for each in clients for check in _checks(each, resources)),
        ),
    )
