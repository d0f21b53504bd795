"""Checks that ACLs grant the access that they are meant to grant."""

from __future__ import annotations

from kafkalint.checks import Problem, Problems, check
from kafkalint.model import Acl
from kafkalint.model.facts.authorization import (
    CLUSTER_RESOURCE,
    Principal,
    only_describes_topics,
    reads_groups,
)


@check
def resource_name(acl: Acl) -> Problems:
    """Yield a problem if no resource can have the name in the ACL."""
    name, is_prefixed = acl.resource_name, acl.pattern.or_else("literal") == "prefixed"
    if acl.resource_type.or_else("") == "cluster":
        if name.need() != CLUSTER_RESOURCE:
            yield Problem("cluster-name", name.origins)
    elif acl.cluster.platform == "aiven":  # Aiven's own ACLs support wildcards.
        return
    elif name.need() == "*":
        if is_prefixed:
            yield Problem("wildcard-prefixed", name.origins)
    elif "*" in name.data:
        yield Problem("wildcard-in-name", name.origins, prefix=name.data.removesuffix("*"))


@check
def consumer_permissions(principal: Principal) -> Problems:
    """Yield a problem if a consumer can read only its topics or only its group."""
    if (describes := only_describes_topics(principal)).need():
        yield Problem("topic-read-missing", describes.origins)
    elif not (reads := reads_groups(principal)).need():
        yield Problem("group-read-missing", reads.origins)
