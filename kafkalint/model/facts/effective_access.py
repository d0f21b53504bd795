"""The effective permissions of principals on a running cluster."""

from collections.abc import Iterable, Iterator

from kafkalint.model import Acl, Cluster, Node
from kafkalint.model.authorizer import (
    CLUSTER_RESOURCE,
    EVERY_CLIENT,
    OPERATIONS,
    Authorizer,
    Resource,
)
from kafkalint.model.facts import authorization, fact, once
from kafkalint.model.facts.health.running_cluster import powers_of_anonymous


def _readable_nodes(cluster: Cluster) -> list[Node]:
    return [
        node for node in cluster.nodes if node.software == "kafka" and not node.incomplete_reason
    ]


def _lacks_authorizer(cluster: Cluster) -> bool:
    return cluster.running is not None and not cluster.running.authorizer.or_else(True)


def _is_open_by_default(cluster: Cluster) -> bool | None:
    values = {authorization.allows_everyone(n).or_else(None) for n in _readable_nodes(cluster)}
    return _lacks_authorizer(cluster) or (values.pop() if len(values) == 1 else None)


@once
def running_authorizer(cluster: Cluster) -> Authorizer:
    """Return the authorizer of a running cluster, with Kafka's defaults for hidden settings."""
    acls: dict[Resource, dict[str, list[Acl]]] = {}
    for acl in cluster.acls:
        acls.setdefault(Resource.of(acl), {}).setdefault(acl.principal.data, []).append(acl)
    users = {user for node in cluster.nodes for user in authorization.super_users(node).or_else(())}
    users.discard(EVERY_CLIENT)  # super.users has no wildcards.
    ranges = bool(authorization.matches_host_ranges(cluster))
    return Authorizer(acls, frozenset(users), bool(_is_open_by_default(cluster)), ranges)


def known_principals(cluster: Cluster) -> list[str]:
    """Return the principals in ACLs and super.users, followed by User:* for all others."""
    names = {acl.principal.data for acl in cluster.acls} | running_authorizer(cluster).super_users
    return [*sorted(names - {EVERY_CLIENT}), EVERY_CLIENT]


def relevant_resources(cluster: Cluster, principal: str) -> list[Resource]:
    """Return the patterns between which the principal's permissions can differ."""
    authorizer = running_authorizer(cluster)
    patterns = {Resource(kind, "*") for kind in OPERATIONS} | {
        pattern
        for pattern, acls in authorizer.acls.items()
        if authorizer.allows_everyone or principal in acls or EVERY_CLIENT in acls
    }
    others = (pattern for pattern in patterns if pattern.type in OPERATIONS.keys() - {"cluster"})
    return [Resource("cluster", CLUSTER_RESOURCE), *sorted(others)]


def operations_by_host(
    cluster: Cluster, principal: str, resource: Resource
) -> dict[str, tuple[str, ...]]:
    """Return the allowed operations for each address or range; "*" stands for all others."""
    authorizer = running_authorizer(cluster)
    acls = authorizer.applicable(principal, resource)
    hosts = sorted({acl.host.data for acl in acls if authorization.host_works(acl).is_true} - {"*"})
    by_host = {host: authorizer.operations(principal, resource, host) for host in (*hosts, "*")}
    return by_host if len({*by_host.values()}) > 1 else {"*": by_host["*"]}


@fact
def anonymous_bypasses_acls(cluster: Cluster) -> bool:
    """Return whether clients without credentials have cluster permissions that no ACL grants.

    This proves an anonymous super user or allow.everyone.if.no.acl.found=true, which Kafka hides.
    """
    observed = {operation.lower() for operation in powers_of_anonymous(cluster).or_else(())}
    if not observed or cluster.gaps.unknown_acls_reason:
        return False
    resource = Resource("cluster", CLUSTER_RESOURCE)
    granted: set[str] = set()
    for operations in operations_by_host(cluster, authorization.ANONYMOUS, resource).values():
        granted.update(operations)
    if observed.issubset(granted):
        return False
    return any(authorization.serves_anonymous_clients(node).is_true for node in cluster.nodes)


def notes(cluster: Cluster) -> Iterator[str]:
    """Yield a sentence for each kind of access that bypasses the ACLs."""
    nodes = _readable_nodes(cluster)
    if _lacks_authorizer(cluster):
        yield "The cluster has no authorizer: every client that can connect may do everything."
    elif not nodes or not all(authorization.super_users(node).is_known for node in nodes):
        yield "Super users may do everything, but Kafka does not show who they are."


def unknown_reasons(cluster: Cluster, resources: Iterable[Resource]) -> Iterator[str]:
    """Yield a sentence for each reason why the ACLs may not decide access to the resources."""
    classes = {authorization.authorizer(node).or_else("") for node in cluster.nodes}
    if classes - {"", authorization.STANDARD, authorization.ACL, authorization.SIMPLE}:
        yield "The authorizer is not Kafka's own: roles or policies may also decide access."
    has_ranges = any("/" in acl.host.data for acl in cluster.acls)
    if has_ranges and authorization.matches_host_ranges(cluster) is None:
        yield "The Kafka version is unknown. ACLs for address ranges are omitted, but apply in 4.4."
    has_acls = all(map(running_authorizer(cluster).has_acls, resources))
    if _is_open_by_default(cluster) is None and not has_acls:
        yield (
            "allow.everyone.if.no.acl.found is unknown. If it is true in the brokers' "
            "configuration, resources without ACLs are open to every client."
        )
