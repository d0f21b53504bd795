"""The principals that ACLs name, and whether consumers have all the ACLs that they need."""

from collections import defaultdict
from collections.abc import Iterable

from kafkalint.checks import Problem, Problems, check
from kafkalint.checks.authorization.acls import (
    REPLICATORS_AND_MONITORS,
    is_wildcard,
    may_allow,
    may_apply_to_topics,
    name_words,
)
from kafkalint.core.phrases import phrase
from kafkalint.core.values import Value, all_of, any_of, known, unknown
from kafkalint.model import Acl, Cluster, Part, platform_of
from kafkalint.model.authorizer import EVERY_CLIENT
from kafkalint.model.facts import fact, once, subject
from kafkalint.model.facts.authorization import denies_by_default, is_super_user
from kafkalint.model.facts.nodes import anchors_of

_MAX_ACL_LOCATIONS = 3


@check
def consumer_permissions(principal: Principal) -> Problems:
    """Yield a problem if a consumer can read only its topics or only its group.

    Raises:
        Undecided: An unknown ACL or super user may grant the missing permission, or the group may
            be open to everyone.
    """
    bypasses_acls = is_super_user(principal.cluster, principal.name)
    if bypasses_acls.is_true:
        return
    only_describes = only_describes_topics(principal)
    if only_describes.need():
        bypasses_acls.need()  # The failure is proven only if the super users are known.
        yield Problem("topic-read-missing", only_describes.origins)
        return
    may_read_group = reads_groups(principal)
    if not may_read_group.need() and _are_groups_closed(principal.cluster).need():
        yield Problem("group-read-missing", may_read_group.origins)


@once
def _are_groups_closed(cluster: Cluster) -> Value[bool]:
    """Return whether a consumer needs an ACL for its group, whatever its group.id is."""
    is_denied = denies_by_default(cluster)
    if is_denied.is_true:
        return is_denied
    group_acls = [acl for acl in cluster.acls if acl.resource_type.or_else("group") == "group"]
    for acl in group_acls:
        if acl.resource_type.is_known and is_wildcard(acl):
            return known(True, acl.anchor)
    if is_denied.is_false and group_acls:
        return unknown(phrase("security.group-may-be-open"), *is_denied.origins)
    return is_denied


class Principal(Part):
    """A principal with ACLs that allow something; `name` is "User:app"."""

    acls: tuple[Acl, ...] = ()


@subject("principal")
def principals(cluster: Cluster) -> Iterable[Principal]:
    """Yield the principals with ACLs that allow something, sorted by name and without User:*."""
    acls_by_name: dict[str, list[Acl]] = {}
    for acl in cluster.acls:
        name = acl.principal.or_else(EVERY_CLIENT)
        if name != EVERY_CLIENT and may_allow(acl):
            acls_by_name.setdefault(name, []).append(acl)
    for name, acls in sorted(acls_by_name.items()):
        principal = Principal(name, acls[0].anchor, acls=tuple(acls))
        yield principal.attach(cluster)


@fact
def reads_topics(principal: Principal) -> Value[bool]:
    """Return whether an ACL allows it to read a topic."""
    return any_of([_may_read(acl, "topic") for acl in principal.acls])


@fact
def is_replicator_or_monitor(principal: Principal) -> bool:
    """Return whether the name suggests a mirror, exporter or console, which needs no group."""
    return bool(REPLICATORS_AND_MONITORS.search(name_words(principal.name)))


@fact
def reads_groups(principal: Principal) -> Value[bool]:
    """Return whether an ACL, of its own or of User:*, allows it to read a consumer group."""
    cluster = principal.cluster
    readers = _group_readers(cluster)
    for name in (principal.name, EVERY_CLIENT):
        if name in readers:
            return known(True, readers[name].anchor)
    # An ACL with an unknown field may allow it, which makes the result unknown.
    any_of(_may_read(acl, "group") for acl in principal.acls).need()
    if cluster.gaps.unknown_acls_reason and not _is_fully_described_consumer(principal):
        return unknown(cluster.gaps.unknown_acls_reason, principal.anchor)
    topic_acls = [acl for acl in principal.acls if _may_read(acl, "topic").is_true]
    return known(False, *anchors_of(topic_acls[:_MAX_ACL_LOCATIONS]))


def _is_fully_described_consumer(principal: Principal) -> bool:
    cluster = principal.cluster
    if not platform_of(cluster).groups_acls:
        return False
    if not all(acl.principal.is_known for acl in cluster.acls):
        return False
    # With "All" on a topic, it may be a producer.
    return any(acl.operation.or_else("") == "read" for acl in principal.acls)


@fact
def only_describes_topics(principal: Principal) -> Value[bool]:
    """Return whether the principal may read a group, but only describe topics."""
    by_principal = _topic_operations(principal.cluster)
    operations = by_principal[principal.name] | by_principal[EVERY_CLIENT]
    is_consumer = principal.name in _group_readers(principal.cluster)
    only_describes = bool(operations) and operations.keys().isdisjoint(("all", "read", "write"))
    return known(is_consumer and only_describes, *anchors_of(operations.values()))


@once
def _topic_operations(cluster: Cluster) -> defaultdict[str, dict[str, Acl]]:
    """Return a sample topic ACL for each principal and operation."""
    operations: defaultdict[str, dict[str, Acl]] = defaultdict(dict)
    for acl in cluster.acls:
        if may_apply_to_topics(acl):
            name = acl.principal.or_else(EVERY_CLIENT)
            operation = acl.operation.or_else("all")
            operations[name][operation] = acl
    return operations


@once
def _group_readers(cluster: Cluster) -> dict[str, Acl]:
    """Return the principals that may read a consumer group, each with an ACL that allows it."""
    readers: dict[str, Acl] = {}
    for acl in cluster.acls:
        if _may_read(acl, "group").is_true and acl.principal.is_known:
            readers.setdefault(acl.principal.data, acl)
    return readers


def _may_read(acl: Acl, resource_type: str) -> Value[bool]:
    allows = acl.permission.map(lambda permission: permission == "allow")
    matches_type = acl.resource_type.map(lambda actual: actual in (resource_type, "any"))
    includes_read = acl.operation.map(lambda operation: operation in ("read", "all"))
    return all_of([allows, matches_type, includes_read])
