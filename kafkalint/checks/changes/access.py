"""Checks that clients keep their credentials and permissions after a change."""

from __future__ import annotations

from collections.abc import Iterable, Iterator

from kafkalint.checks import Problem, Problems, check
from kafkalint.checks.changes.listeners import successor
from kafkalint.checks.changes.provisioning import is_released
from kafkalint.checks.changes.transitions import working_pairs
from kafkalint.core.comparison import differs
from kafkalint.core.phrases import NO_REASON
from kafkalint.core.values import Value
from kafkalint.model import Acl, Cluster, Listener, Node, Transition
from kafkalint.model.authorizer import IMPLIED_BY, AclEntry, may_match
from kafkalint.model.facts import authorization, once
from kafkalint.model.facts.authentication import (
    lists_users_in_jaas,
    login_modules,
    mechanisms,
    requires_authentication,
)
from kafkalint.model.facts.encryption import uses_sasl
from kafkalint.model.facts.listeners.resolution import all_listeners, listeners
from kafkalint.model.facts.nodes import brokers
from kafkalint.model.kubernetes.resources import HelmRelease
from kafkalint.model.kubernetes.strimzi import StrimziResource
from kafkalint.model.managed import Grant
from kafkalint.syntax.placeholders import placeholder

_WIDER_ROLES = {"ResourceOwner", "CloudClusterAdmin", "EnvironmentAdmin", "OrganizationAdmin"}


def _entries(cluster: Cluster, permission: str) -> dict[AclEntry, Acl]:
    return {
        AclEntry.of(acl): acl
        for acl in cluster.acls
        if acl.permission.or_else("allow") == permission
    }


def _without_new_references(
    rows: Iterable[Iterable[str]], base: Iterable[Iterable[str]]
) -> list[list[str]]:
    """Make the references that the base lacks unknown: they may denote a renamed resource."""
    familiar = {None, *(placeholder(text) for row in base for text in row)}
    return [[text if placeholder(text) in familiar else "" for text in row] for row in rows]


@check
def last_revocations(removal: Transition) -> Problems:
    """Yield a problem if all users and ACLs of a cluster that is defined elsewhere are removed."""
    base = removal.base
    kept = {
        part.name
        for other in removal.others
        if other.name == base.name or other.path == base.path
        for part in (*other.acls, *other.resources)
    }
    removed = [
        part
        for part in (*_strimzi_users(base).values(), *_entries(base, "allow").values())
        if part.name not in kept and not (isinstance(part, Acl) and is_released(removal, part))
    ]
    if removed and not (base.nodes or base.declared_topics or base.managed):
        yield Problem("all-removed", map(removal.former_location, removed))


@check
def revocations(transition: Transition) -> Problems:
    """Yield the credentials and permissions that clients lose."""
    for old, new in working_pairs(transition):
        if new in brokers(transition.head):
            yield from _enforcement(old, new)
            yield from _super_users(old, new)
            yield from _jaas_users(old, new)
    if transition.base.running is None and not transition.head.gaps.unread:
        users = [*_strimzi_changes(transition)]
        yield from users
        yield from _chart_users(transition)
        yield from _credentials(transition)
        yield from _role_bindings(transition)
        if _has_authorizer(transition.base) and _has_authorizer(transition.head):
            yield from _removed_acls(transition, {user.item for user in users})
    if _has_authorizer(transition.head):
        yield from _denials(transition)


def _has_authorizer(cluster: Cluster) -> bool:
    return not cluster.nodes or authorization.is_authorizing(cluster).or_else(True)


def _user_name(principal: str) -> str:
    return principal.removeprefix("User:").removeprefix("CN=")


def _enforcement(old: Node, new: Node) -> Problems:
    was_on = authorization.has_authorizer(old)
    is_on = authorization.has_authorizer(new)
    was_open = not was_on.or_else(True) or authorization.allows_everyone(old).or_else(False)
    if not was_open or not is_on.or_else(False) or authorization.allows_everyone(new).or_else(True):
        return
    base = old.cluster
    head = new.cluster
    allowed = [*_entries(head, "allow"), *(_entries(base, "allow") if base.running else ())]
    super_users = authorization.super_users(new)
    names = {
        _user_name(name)
        for name in (*super_users.or_else(()), *(entry.principal for entry in allowed))
    }
    logins = {
        requires_authentication(listener).or_else(True)
        for listener in listeners(new)
        if listener.is_client.or_else(True)
    }
    if logins == {False} and authorization.ANONYMOUS in super_users.or_else(()):
        return
    clients = {*_strimzi_users(head), *(["ANONYMOUS"] if False in logins else [])}
    is_denied = bool(clients - names) and names.isdisjoint(("", "*"))
    if was_on.or_else(True):
        is_denied |= any(
            not any(
                entry.may_cover(AclEntry("", "", "topic", topic.name, "literal"))
                for entry in allowed
            )
            for topic in base.declared_topics
            if topic.kind == "declared" and not topic.unnamed
        )
        yield Problem(
            "default-access-removed",
            authorization.allows_everyone(new).origins,
            is_proven=is_denied,
        )
    elif is_denied or not _strimzi_users(head):
        uses_acls = super_users.is_known and authorization.enforces_acls(new).or_else(False)
        yield Problem(
            "authorizer-enabled", is_on.origins, is_proven=uses_acls and (is_denied or not allowed)
        )


def _super_users(old: Node, new: Node) -> Problems:
    before = authorization.super_users(old)
    after = authorization.super_users(new)
    if not differs(before, after) or not all(
        authorization.has_authorizer(node).or_else(False) for node in (old, new)
    ):
        return
    is_open = authorization.allows_everyone(new).or_else(True)
    for user in sorted({*before.data} - {*after.data, "User:*"}):
        is_unused = user == authorization.ANONYMOUS and all(
            requires_authentication(listener).or_else(False) for listener in listeners(old)
        )
        if ":" in user and len(authorization.split_principals(user)) == 1 and not is_unused:
            has_acls = any(acl.principal.or_else(user) == user for acl in new.cluster.acls)
            yield Problem(
                "super-user-removed", after.origins, user, is_proven=not (is_open or has_acls)
            )


def _plain_users(listener: Listener) -> set[str]:
    is_enabled = uses_sasl(listener).or_else(False) and "PLAIN" in mechanisms(listener).or_else(())
    if not is_enabled or not lists_users_in_jaas(listener).or_else(False):
        return set()
    options = (key for module in login_modules(listener, "PLAIN").data for key in module.options)
    return {key.removeprefix("user_") for key in options if key.startswith("user_")}


def _jaas_users(old: Node, new: Node) -> Problems:
    for listener in listeners(old):
        if (changed := successor(listener, new)) and (remaining := _plain_users(changed)):
            for user in sorted(_plain_users(listener) - remaining):
                yield Problem("user-removed", login_modules(changed, "PLAIN").origins, user)


@once
def _strimzi_users(cluster: Cluster) -> dict[str, StrimziResource]:
    return {
        resource.manifest.name: resource
        for resource in cluster.resources
        if isinstance(resource, StrimziResource) and resource.manifest.kind == "KafkaUser"
    }


def _authentication(user: StrimziResource) -> Value[str]:
    return user.get("spec", "authentication", "type").text()


def _strimzi_changes(transition: Transition) -> Iterator[Problem]:
    before = _strimzi_users(transition.base)
    after = _strimzi_users(transition.head)
    for name, user in before.items():
        old = _authentication(user)
        if not old.is_known:
            continue
        if name in after:
            if (new := _authentication(after[name])).is_absent or differs(old, new):
                yield Problem("authentication-changed", new.origins, name, before=old)
        elif not any(map(placeholder, (name, *after.keys() - before.keys()))):
            yield Problem("user-removed", [transition.former_location(user)], name)


def _chart_users(transition: Transition) -> Problems:
    """Yield the users that Bitnami's chart no longer writes to the JAAS configuration."""
    before, after = (
        [
            item.values.get("sasl", "client", "users")
            for item in cluster.resources
            if isinstance(item, HelmRelease)
        ]
        for cluster in (transition.base, transition.head)
    )
    for old, new in zip(before, after, strict=False):
        kept = {user.word for user in new.items()}
        has_plain = any(
            _plain_users(listener)
            for listener in all_listeners(transition.base)
            if listener.is_client.or_else(False)
        )
        if has_plain and new.is_known and not any(not name or placeholder(name) for name in kept):
            for name in sorted({user.word for user in old.items()} - kept - {""}):
                yield Problem("user-removed", [new.place], name)


def _credentials(transition: Transition) -> Problems:
    base = transition.base.managed
    head = transition.head.managed
    if (
        base is None
        or head is None
        or head.unknown_credentials_reason not in (NO_REASON, base.unknown_credentials_reason)
    ):
        return
    names = {credential.name for credential in base.credentials}
    added = [new for new in head.credentials if new.name not in names and new.kind != "inline"]
    removed = names - {credential.name for credential in head.credentials}
    for old in base.credentials:
        # The name of an API key is only a description, so a new name may denote the same key.
        if (
            old.name in removed
            and old.kind != "inline"
            and all(differs(old.label, new.label) for new in added)
        ):
            yield Problem("user-removed", [transition.former_location(old)], old.name)


def _bindings(cluster: Cluster) -> Iterator[tuple[Grant, list[str]]]:
    for grant in cluster.managed.grants if cluster.managed else ():
        if grant.kind == "role-binding":
            fields = (grant.principals, grant.actions, grant.resources)
            yield grant, ["".join(field.or_else(())) for field in fields]


def _role_bindings(transition: Transition) -> Problems:
    before = dict(_bindings(transition.base))
    remaining = _without_new_references(dict(_bindings(transition.head)).values(), before.values())
    for grant, (principal, role, resource) in before.items():
        wider = _WIDER_ROLES if role.startswith("Developer") else ()
        if not any(
            may_match(holder, principal)
            and may_match(new_role, role, *wider)
            and (
                may_match(scope, resource)
                or resource.startswith(scope[:-1] if scope.endswith("*") else f"{scope}/")
                or (new_role in wider and new_role.endswith("Admin"))
            )
            for holder, new_role, scope in remaining
        ):
            yield Problem("role-removed", [transition.former_location(grant)], grant.name)


def _removed_acls(transition: Transition, removed_users: set[str]) -> Problems:
    base = transition.base
    head = transition.head
    before = _entries(base, "allow")
    nodes = brokers(head)
    remaining = {*map(AclEntry._make, _without_new_references(_entries(head, "allow"), before))}
    deleted = {topic.name for topic in base.declared_topics} - {
        topic.name for topic in head.declared_topics
    }
    super_users = {user for node in nodes for user in authorization.super_users(node).or_else(())}
    is_open = any(authorization.allows_everyone(node).or_else(False) for node in nodes)
    ranges = bool(authorization.matches_host_ranges(head))
    for old, acl in before.items():
        if (
            old in remaining
            or is_released(transition, acl)
            or old.principal in super_users
            or _user_name(old.principal) in removed_users
            or (
                (old.resource_type, old.pattern) == ("topic", "literal")
                and old.resource_name in deleted
            )
            or not authorization.host_works(acl).or_else(True)
            or any(
                new.may_cover(old, IMPLIED_BY.get(old.operation, ()), ranges) for new in remaining
            )
        ):
            continue
        resource = old._replace(principal="", operation="", host="")
        is_guarded = not is_open or any(new.may_cover(resource) for new in remaining)
        yield Problem(
            "acl-removed",
            [transition.former_location(acl)],
            acl.name,
            is_proven=is_guarded and acl.permission.is_known,
        )


def _denials(transition: Transition) -> Problems:
    base = transition.base
    denied = _entries(base, "deny")
    allowed = _entries(base, "allow")
    had_ranges = bool(authorization.matches_host_ranges(base))
    ranges = bool(authorization.matches_host_ranges(transition.head))
    for new, acl in _entries(transition.head, "deny").items():
        if any(old.may_cover(new, ranges=had_ranges) for old in denied):
            continue
        if authorization.is_super_user(transition.head, new.principal).or_else(False):
            continue
        is_proven = all(new) and any(all(old) and old.overlaps(new, ranges) for old in allowed)
        if is_proven or base.gaps.unknown_acls_reason:
            yield Problem("deny-added", [acl.anchor], acl.name, is_proven=is_proven)
