"""Merging of topics and ACLs into the cluster for which they are declared."""

from collections.abc import Iterable, Sequence
from dataclasses import replace

from kafkalint.model import Cluster

PROVIDER_PREFIX = "provider "
"""The start of the name of a related service that stands for the tool that applies topics."""


def merge_into_owners(
    clusters: Sequence[Cluster], audited: Iterable[Cluster]
) -> dict[Cluster, Cluster]:
    """Map each cluster to itself with the parts that it owns, omitting those parts.

    A part stays separate if its owner is not audited, or if the user declared it as a cluster.
    """
    owners: dict[str, list[Cluster]] = {}
    for owner in audited:
        owners.setdefault(owner.configured.discovered_id or owner.id, []).append(owner)
    merged = {cluster: cluster for cluster in clusters}
    for part in clusters:
        if not part.source.owner_id or part.configured.declaration:
            continue
        for owner in owners.get(part.source.owner_id, ()):
            merged[owner] = with_part(merged[owner], part)
            merged.pop(part, None)
    return merged


def with_part(cluster: Cluster, part: Cluster) -> Cluster:
    """Return the cluster with the topics, ACLs and users that `part` declares for it."""
    managed = cluster.managed
    if managed and part.managed:
        managed = replace(
            managed,
            grants=(*managed.grants, *part.managed.grants),
            credentials=(*managed.credentials, *part.managed.credentials),
            connectors=(*managed.connectors, *part.managed.connectors),
        )
    unknown_acls_reason = cluster.gaps.unknown_acls_reason or part.gaps.unknown_acls_reason
    acl_scripts = tuple(dict.fromkeys((*cluster.gaps.acl_scripts, *part.gaps.acl_scripts)))
    return replace(
        cluster,
        declared_topics=(*cluster.declared_topics, *part.declared_topics),
        connector_topics=(*cluster.connector_topics, *part.connector_topics),
        quotas={**cluster.quotas, **part.quotas},
        acls=(*cluster.acls, *part.acls),
        gaps=replace(
            cluster.gaps, unknown_acls_reason=unknown_acls_reason, acl_scripts=acl_scripts
        ),
        related_services=(*cluster.related_services, *part.related_services),
        files=tuple(dict.fromkeys((*cluster.files, *part.files))),
        managed=managed,
        joined_from=(*cluster.joined_from, *part.with_its_parts()),
        source=replace(cluster.source, stacks=(*cluster.source.stacks, *part.source.stacks)),
    )
