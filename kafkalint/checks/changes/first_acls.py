"""The ACLs that close a resource to its other clients, because it had none before.

`allow.everyone.if.no.acl.found` applies only to a resource that no ACL matches, for any principal
or operation (Kafka: StandardAuthorizerData.authorize).
"""

from collections.abc import Hashable, Sequence

from kafkalint.checks import Problem, Problems
from kafkalint.checks.changes.targets import acls_beside, added_acls
from kafkalint.core.prefixes import common_prefix
from kafkalint.core.regex import regex
from kafkalint.model import Acl, Cluster, Topic, Transition
from kafkalint.model.authorizer import EVERY_CLIENT, AclEntry, Resource
from kafkalint.model.facts import authorization, once
from kafkalint.model.facts.managed import authenticates_only_by_iam

_NAMED_BY_CLIENTS = ("group", "transactional_id")
_WORD = regex(r"[a-z0-9]+")


def first_acls(transition: Transition) -> Problems:
    """Yield a problem for each pattern that gets its first ACL where everyone is allowed."""
    if not _may_be_open(transition.base) or not _may_be_open(transition.head):
        return
    entries = map(AclEntry.of, _with_permission(transition.head.acls, "allow"))
    for_everyone = [entry for entry in entries if entry.principal == EVERY_CLIENT]
    guarded_by_target: dict[Hashable, _GuardedResources] = {}
    reported = set()
    for acl in added_acls(transition):
        entry = AclEntry.of(acl)
        pattern = _pattern(entry)
        any_access = entry._replace(principal=EVERY_CLIENT, operation="all", host="*")
        if pattern in reported or any(other.may_cover(any_access) for other in for_everyone):
            continue
        target = tuple((selector.key, selector.value) for selector in acl.target)
        if target not in guarded_by_target:
            guarded_by_target[target] = _GuardedResources(acls_beside(transition, acl))
        if _may_lock_out(transition, acl, guarded_by_target[target]):
            reported.add(pattern)
            yield Problem("first-acl", [acl.anchor], _label(pattern, acl))


class _GuardedResources:
    """The resources to which an ACL may apply already."""

    def __init__(self, acls: Sequence[Acl]) -> None:
        entries = list(map(AclEntry.of, acls))
        self._patterns = set(map(_pattern, entries))
        self._unresolved = [entry for entry in entries if not all(_pattern(entry))]

    def __contains__(self, resource: Resource) -> bool:
        if not self._patterns.isdisjoint(resource.matching_patterns()):
            return True
        return any(entry.may_cover(AclEntry("", "", *resource)) for entry in self._unresolved)


def _pattern(entry: AclEntry) -> Resource:
    return Resource(entry.resource_type, entry.resource_name, entry.pattern)


def _may_be_open(cluster: Cluster) -> bool:
    if not cluster.nodes or authorization.is_authorizing(cluster).is_false:
        return False
    # MSK does not apply Kafka's ACLs to the clients of IAM.
    if authenticates_only_by_iam(cluster).is_true:
        return False
    return authorization.may_allow_everyone(cluster)


def _with_permission(acls: Sequence[Acl], permission: str) -> list[Acl]:
    return [acl for acl in acls if acl.permission.or_else("") == permission]


def _may_lock_out(transition: Transition, acl: Acl, guarded: _GuardedResources) -> bool:
    entry = AclEntry.of(acl)
    pattern = _pattern(entry)
    if pattern in guarded:
        return False
    if pattern.name == "*":
        return True
    if pattern.type in _NAMED_BY_CLIENTS:
        is_new = entry.principal in _new_applications(transition)
        return not is_new and not _is_named_after_user(entry)
    if pattern.type != "topic":
        return True
    if not pattern.name:
        # It probably refers to a topic whose name is unresolved too.
        return _unnamed_count(transition.head) <= _unnamed_count(transition.base)
    if not _covered_topics(acl, transition.head.declared_topics):
        return True  # Its topics are created elsewhere, and may exist.
    existing = _covered_topics(acl, transition.base.declared_topics)
    return not all(Resource("topic", topic.name) in guarded for topic in existing)


@once
def _new_applications(transition: Transition) -> set[str]:
    """Return the principals that are granted only topics which the change adds."""
    with_new_topics = set()
    others = {acl.principal.or_else("") for acl in transition.base.acls}
    for acl in added_acls(transition):
        if acl.resource_type.or_else("") != "topic":
            continue
        if covers_only_new_topics(transition, acl):
            with_new_topics.add(acl.principal.or_else(""))
        else:
            others.add(acl.principal.or_else(""))
    return with_new_topics - others


def _is_named_after_user(entry: AclEntry) -> bool:
    """Return whether a group or an ID begins with the name of the user, and so is its own."""
    common_name = entry.principal.removeprefix("User:").removeprefix("CN=").partition(",")[0]
    user = _WORD.findall(common_name.lower())
    words = _WORD.findall(entry.resource_name.lower())
    shared = common_prefix([user, words])
    return bool(shared) and len(shared) == min(len(user), len(words))


def _unnamed_count(cluster: Cluster) -> int:
    return sum(bool(topic.unnamed) for topic in cluster.declared_topics)


def covers_only_new_topics(transition: Transition, acl: Acl) -> bool:
    """Return whether an ACL on topics is for some that the change adds, and for no others."""
    existing = _covered_topics(acl, transition.base.declared_topics)
    return bool(_covered_topics(acl, transition.head.declared_topics)) and not existing


def _covered_topics(acl: Acl, topics: Sequence[Topic]) -> list[Topic]:
    """Return the topics that have the name or the prefix of an ACL on topics."""
    name = acl.resource_name.or_else("")
    if acl.pattern.or_else("") == "prefixed":
        return [topic for topic in topics if topic.name.startswith(name)]
    return [topic for topic in topics if topic.name == name]


def _label(pattern: Resource, acl: Acl) -> str:
    if pattern.type == "cluster":
        return pattern.type
    if not pattern.name:
        return acl.name
    suffix = "*" if pattern.pattern == "prefixed" else ""
    return f"{pattern.type or 'resource'} {pattern.name}{suffix}"
