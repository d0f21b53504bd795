"""Clusters of Confluent Cloud: their type and size, API keys and roles."""

from __future__ import annotations

from kafkalint.facts import fact
from kafkalint.facts.managed.platform_duties import of
from kafkalint.formats.placeholders import placeholder
from kafkalint.model import Cluster
from kafkalint.model.managed import Credential, Grant
from kafkalint.regex import regex
from kafkalint.values import Provenance, Value, all_origins, known, unknown

_WIDE_ROLES = ("OrganizationAdmin", "EnvironmentAdmin")
_ROLE = regex(r"(?:Organization|Environment|CloudCluster)Admin")
_MANAGERS = regex(r"(?i)admin|manager|terraform|deploy|\bci\b|provision|automation|infra|platform")


@fact
def tier(cluster: Cluster) -> Value[str]:
    """The type of the cluster: "basic", "standard", "dedicated"…"""
    return of(cluster).tier


@fact
def has_too_few_units(cluster: Cluster) -> Value[bool]:
    """Whether a dedicated cluster in several zones has fewer than the two CKUs it needs."""
    managed = of(cluster)
    units, zones = managed.capacity, managed.zones
    if managed.tier.or_else("") != "dedicated" or units.is_absent:
        return known(False, cluster.anchor)
    for value in (units, zones):
        if not value.is_known:
            return unknown(value.reason or "not set", *value.origins)
    return known(zones.data > 1 and units.data < 2, *all_origins((units, zones)))


@fact
def tier_problem(cluster: Cluster) -> Value[str]:
    """What is wrong with the type or size of the cluster; "" if nothing is."""
    kind, too_few = of(cluster).tier, has_too_few_units(cluster)
    if kind.is_known and kind.data == "basic":
        text = (
            "Basic clusters are meant for development and have the lowest limits and availability"
        )
        return known(text, *kind.origins)
    if too_few.or_else(False):
        text = "a dedicated cluster in several zones needs at least 2 CKUs (units of capacity)"
        return known(text, *too_few.origins)
    for value in (kind, too_few):
        if not value.is_known:
            return unknown(value.reason or "its type is not known", *value.origins)
    return known("", *kind.origins)


@fact
def has_readable_secret(credential: Credential) -> Value[bool]:
    """Whether its secret is in the file in clear text."""
    secret = credential.secret
    if secret.is_known and secret.provenance is not Provenance.SUPPLIED:
        return secret.map(lambda text: bool(text.strip()) and placeholder(text) is None)
    return known(False, *secret.origins)


@fact
def broad_role(grant: Grant) -> Value[str]:
    """An administrator role that a service does not need; "" if there is none."""
    if grant.kind != "role-binding":
        return known("", grant.anchor)
    for value in (grant.actions, grant.principals):
        if value.is_unknown:
            return unknown(value.reason, *value.origins)
    roles, principals = grant.actions.or_else(()), grant.principals.or_else(())
    own_name = grant.name.partition("[")[0]  # the key of an instance is often the role
    manages = any(_MANAGERS.search(_ROLE.sub("", name)) for name in (*principals, own_name))
    for role in roles:
        if role in _WIDE_ROLES[:1] or (role in (*_WIDE_ROLES, "CloudClusterAdmin") and not manages):
            return known(str(role), *all_origins((grant.actions, grant.principals)))
    return known("", *grant.actions.origins)


@fact
def shown_principals(grant: Grant) -> str:
    """The principals that have the role."""
    return ", ".join(grant.principals.or_else(("a principal",)))
