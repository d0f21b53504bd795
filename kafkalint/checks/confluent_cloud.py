"""Checks of clusters, API keys and role bindings in Confluent Cloud."""

from __future__ import annotations

from kafkalint.checks import Problem, Problems, check
from kafkalint.core.comparison import differs
from kafkalint.core.regex import regex
from kafkalint.core.values import all_origins, unknown
from kafkalint.model import Cluster
from kafkalint.model.facts.managed import managed_settings
from kafkalint.model.managed import Credential, Grant

_ADMIN_ROLE = regex(r"(?:Organization|Environment|CloudCluster)Admin")
# Our list of names for deployment accounts, which need an administrator role to create resources.
_MANAGERS = regex(r"(?i)admin|manager|terraform|deploy|\bci\b|provision|automation|infra|platform")


@check
def cluster_type(cluster: Cluster) -> Problems:
    """Yield a problem for a Basic cluster, or a multi-zone Dedicated cluster with one CKU."""
    tier, units, zones = (
        managed_settings(cluster).tier,
        managed_settings(cluster).capacity,
        managed_settings(cluster).zones,
    )
    if not tier.is_known:
        yield unknown(tier.reason or "its type is not known", *tier.origins)
    elif tier.data == "basic":
        yield Problem("basic", tier.origins)
    elif tier.data == "dedicated" and not units.is_absent and units.need() < 2 <= zones.need():
        yield Problem("too-few-ckus", all_origins((units, zones)), count=units)


@check
def api_key_scope(credential: Credential) -> Problems:
    """Yield a problem if a topic or ACL uses an API key that is not valid for its cluster."""
    scope, target = credential.scope, credential.target
    if scope is None:
        return
    if scope.is_absent:
        yield Problem("cloud-api-key", all_origins((scope, target)))
    elif differs(scope, target):
        yield Problem("other-cluster", all_origins((scope, target)), actual=scope, expected=target)


@check
def role_binding(grant: Grant) -> Problems:
    """Yield administrator roles, except those below the organization for deployment accounts."""
    roles, principals = grant.actions.get() or (), grant.principals.get() or ()
    binding = grant.name.partition("[")[0]  # The key of an instance is often the role.
    manages = any(_MANAGERS.search(_ADMIN_ROLE.sub("", name)) for name in (*principals, binding))
    for role in roles:
        if role == "OrganizationAdmin" or (_ADMIN_ROLE.fullmatch(role) and not manages):
            yield Problem("admin-role", all_origins((grant.actions, grant.principals)), role=role)
