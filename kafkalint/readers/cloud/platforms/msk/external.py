"""The placeholder cluster for resources that belong to no MSK cluster of their stack."""

from collections.abc import Iterator, Sequence

from kafkalint.core.phrases import phrase
from kafkalint.core.values import Origin, unknown
from kafkalint.interpreters.stacks.resource import Resource, Stack
from kafkalint.model import Cluster, Gaps
from kafkalint.model.managed import Grant, Managed
from kafkalint.readers.cloud.platforms import _kafka
from kafkalint.readers.cloud.platforms.msk import attached, broker_settings
from kafkalint.readers.cloud.platforms.msk.attached import Parts


def placeholder_cluster(stack: Stack, clusters: Sequence[Cluster]) -> Iterator[Cluster]:
    """Yield a cluster with the parts that none of the stack's `clusters` has, if there are any."""
    if len(clusters) == 1:
        return
    parts = attached.all_parts(stack)
    configurations: list[Resource] = []
    if clusters:
        title = "what these MSK clusters share"
        parts = _unassigned(parts, clusters)
    else:
        title = "an MSK cluster that is described elsewhere"
        configurations += stack.of_type("aws_msk_configuration")

    nodes = tuple(broker_settings.rejected_configuration_nodes(configurations))
    contents = (nodes, parts.topics, parts.users, parts.grants, parts.credentials, parts.connectors)
    if not any(contents):
        return
    if not parts.unknown_credentials_reason:
        parts = parts._replace(unknown_credentials_reason=phrase("unknown.cluster-elsewhere"))
    yield Cluster(
        **_kafka.external_cluster_fields(stack, title, "msk", parts.resources or configurations),
        platform="msk",
        nodes=nodes,
        gaps=Gaps(unknown_nodes_reason=_kafka.ELSEWHERE),
        declared_topics=parts.topics,
        connector_topics=parts.connector_topics,
        related_services=parts.users,
        managed=parts.added_to(Managed("msk", encryption_key=unknown(_kafka.ELSEWHERE))),
    )


def _unassigned(parts: Parts, clusters: Sequence[Cluster]) -> Parts:
    """Return the topics, users and grants among `parts` that none of the clusters has."""
    assigned_topics = {
        topic.declared_as for cluster in clusters for topic in cluster.declared_topics
    }
    assigned_users = {user.anchor for cluster in clusters for user in cluster.related_services}
    return Parts(
        topics=tuple(topic for topic in parts.topics if topic.declared_as not in assigned_topics),
        users=tuple(user for user in parts.users if user.anchor not in assigned_users),
        grants=tuple(_unassigned_grants(parts.grants, clusters)),
        resources=parts.resources,
    )


def _unassigned_grants(grants: Sequence[Grant], clusters: Sequence[Cluster]) -> list[Grant]:
    assigned: set[tuple[str, Origin]] = set()
    for cluster in clusters:
        if cluster.managed:
            assigned.update((grant.name, grant.anchor) for grant in cluster.managed.grants)
    return [grant for grant in grants if (grant.name, grant.anchor) not in assigned]
