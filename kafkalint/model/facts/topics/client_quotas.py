"""Clients without a quota."""

from __future__ import annotations

from kafkalint.core.values import Value, all_origins, known
from kafkalint.model import Cluster
from kafkalint.model.facts import fact


@fact
def unlimited_writers(cluster: Cluster) -> Value[tuple[str, ...]]:
    """Return the users who may write without a producer quota while other users have one.

    Empty if no client has a quota, as in most clusters, or if a default quota applies.
    """
    limits = {
        name: rate
        for key, rate in cluster.quotas.items()
        for kind, _, name in [key.partition(" of ")]
        if "producer" in kind.lower()
    }
    is_for_users = all(name.startswith("user ") for name in limits)
    if not limits or not is_for_users or "user <default>" in limits:
        return known((), cluster.anchor)
    writers = {
        acl.principal.data.removeprefix("User:").removeprefix("CN="): acl.anchor
        for acl in cluster.acls
        if acl.principal.is_known and acl.operation.or_else("") in ("write", "all")
        if acl.resource_type.or_else("") == "topic" and acl.permission.or_else("") == "allow"
    }
    free = {name: place for name, place in writers.items() if f"user {name}" not in limits}
    return known(tuple(free), *free.values(), *all_origins(limits.values()))
