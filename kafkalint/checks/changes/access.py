"""Checks that clients keep their credentials and permissions after a change."""

from collections.abc import Collection, Iterable, Iterator
from typing import NamedTuple

from kafkalint.checks import Problem, Problems, check
from kafkalint.checks.changes.first_acls import first_acls
from kafkalint.checks.changes.listeners import successor
from kafkalint.checks.changes.provisioning import is_released
from kafkalint.checks.changes.running_access import dropped_administrator, node_lockouts
from kafkalint.checks.changes.targets import (
    AclGroup,
    acl_groups,
    acls_beside,
    added_acls,
    added_users,
    strimzi_users,
    user_successions,
)
from kafkalint.checks.changes.transitions import strimzi_kafka, working_pairs
from kafkalint.core.comparison import differs
from kafkalint.core.phrases import NO_REASON
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Value, absent
from kafkalint.model import Acl, Cluster, Listener, Node, RelatedService, Transition
from kafkalint.model.authorizer import IMPLIED_BY, AclEntry, may_match
from kafkalint.model.facts import authorization, once
from kafkalint.model.facts.authentication import (
    login_modules,
    mechanisms,
    plain_users,
    requires_authentication,
)
from kafkalint.model.facts.listeners.resolution import all_listeners, listeners
from kafkalint.model.facts.nodes import brokers
from kafkalint.model.facts.storage.volumes import definition_of
from kafkalint.model.kubernetes.resources import HelmRelease
from kafkalint.model.kubernetes.strimzi import StrimziResource
from kafkalint.model.managed import Grant
from kafkalint.syntax.placeholders import placeholder

_JAAS_USER = regex(r"""\busername ?= ?["']?([^\s"';]+)""")
_USER_KEY = regex(r"(?i)sasl[._](?:plain[._])?user(?:name)?\Z")
_WIDER_ROLES = {"ResourceOwner", "CloudClusterAdmin", "EnvironmentAdmin", "OrganizationAdmin"}


def _entries(acls: Iterable[Acl], permission: str) -> dict[AclEntry, Acl]:
    return {AclEntry.of(acl): acl for acl in acls if acl.permission.or_else("allow") == permission}


def _without_new_references(
    rows: Iterable[Iterable[str]], base_rows: Iterable[Iterable[str]]
) -> Iterator[list[str]]:
    """Yield the rows with "" (unknown) in place of each reference that the base lacks.

    Such a reference may denote a renamed resource.
    """
    base_references: set[str | None] = set()
    for row in base_rows:
        base_references.update(map(placeholder, row))

    def unless_new(text: str) -> str:
        reference = placeholder(text)
        return text if reference is None or reference in base_references else ""

    for row in rows:
        yield [unless_new(text) for text in row]


@check
def last_revocations(removal: Transition) -> Problems:
    """Yield a problem if all users and ACLs of a cluster that is defined elsewhere are removed."""
    base = removal.base
    if base.nodes or base.declared_topics or base.managed:
        return
    remaining_names: set[str] = set()
    for other in removal.others:
        if other.name == base.name or other.path == base.path:
            remaining_names.update(part.name for part in (*other.acls, *other.resources))

    users = strimzi_users(base)
    acls = [acl for acl in _entries(base.acls, "allow").values() if not is_released(removal, acl)]
    removed = [part for part in (*users, *acls) if part.name not in remaining_names]
    if removed:
        is_proven = any(_is_in_use(removal, principal) for principal in _principals(base))
        yield Problem("all-removed", map(removal.former_location, removed), is_proven=is_proven)


def _principals(cluster: Cluster) -> list[str]:
    return [*_user_names(cluster), *(entry.principal for entry in _entries(cluster.acls, "allow"))]


@check
def revocations(transition: Transition) -> Problems:
    """Yield the credentials and permissions that clients lose."""
    for old, new in working_pairs(transition):
        if new in brokers(transition.head):
            yield from _enforcement(old, new)
            yield from _super_users(transition, old, new)
            yield from _jaas_users(transition, old, new)
    yield from node_lockouts(transition)
    if transition.base.running is None and not transition.head.gaps.unread:
        users = [*_strimzi_changes(transition)]
        yield from users
        yield from _chart_users(transition)
        yield from _chart_passwords(transition)
        credentials = [*_credentials(transition)]
        yield from credentials
        if (users or credentials) and _admits_nobody(transition.head):
            yield Problem("no-credentials-left", ())
        yield from _role_bindings(transition)
        if _has_authorizer(transition.base) and _has_authorizer(transition.head):
            covered_users = {user.item for user in users} | _relocated_users(transition)
            for group in acl_groups(transition):
                yield from _removed_acls(transition, group, covered_users)
            yield from first_acls(transition)
    if _has_authorizer(transition.head):
        yield from _denials(transition)


def _admits_nobody(cluster: Cluster) -> bool:
    """Return whether all clients need an MSK secret or a KafkaUser, and the files declare none."""
    if managed := cluster.managed:
        methods = {
            name
            for name, is_on in managed.authentication.items()
            if is_on.or_else(is_on.is_unknown)
        }
        has_secret = any(credential.kind != "inline" for credential in managed.credentials)
        return methods == {"scram"} and not has_secret and not managed.unknown_credentials_reason
    resource = strimzi_kafka(cluster)
    if resource is None:
        return False
    needed = {listener.authentication.or_else("") for listener in resource.kafka.listeners}
    declared = [_authentication(user) for user in strimzi_users(cluster)]
    if not needed <= {"tls", "scram-sha-512"} or any(method.is_unknown for method in declared):
        return False
    return needed.isdisjoint(method.or_else("").removesuffix("-external") for method in declared)


def _has_authorizer(cluster: Cluster) -> bool:
    return not cluster.nodes or authorization.is_authorizing(cluster).or_else(True)


def _user_name(principal: str) -> str:
    return principal.removeprefix("User:").removeprefix("CN=")


def _is_in_use(transition: Transition, principal: str) -> bool:
    """Return whether a program that the head still deploys authenticates as a principal.

    Revoking any other access is ordinary work, and only possibly stops a client.
    """
    users = _authenticated_users(transition.head)
    if transition.kind == "removal":  # The head has no cluster to which the clients could belong.
        users = _authenticated_users(transition.base)
    return _user_name(principal) in users or (principal == "User:*" and bool(users))


@once
def _authenticated_users(cluster: Cluster) -> set[str]:
    """Return the users as whom the nodes and the related services authenticate."""
    users = set(cluster.client_users)
    values = [node.jaas for node in cluster.nodes]
    programs: tuple[Node | RelatedService, ...] = (*cluster.nodes, *cluster.related_services)
    for program in programs:
        variables = program.container.variables if program.container else ()
        settings = program.settings | {variable.name: variable.value for variable in variables}
        values += settings.values()
        values.append(program.container.command if program.container else absent())
        users.update(value.or_else("") for key, value in settings.items() if _USER_KEY.search(key))
    for value in values:
        users.update(_JAAS_USER.findall(str(value.or_else(""))))
    return users - {""}


def _enforcement(old: Node, new: Node) -> Problems:
    """Yield a problem if a broker that allowed everything starts to enforce ACLs."""
    had_authorizer = authorization.has_authorizer(old)
    has_authorizer = authorization.has_authorizer(new)
    was_open = had_authorizer.is_false or authorization.allows_everyone(old).is_true
    if not was_open or not has_authorizer.is_true:
        return
    allows_everyone = authorization.allows_everyone(new)
    if not allows_everyone.is_false or _are_all_clients_super_users(new):
        return

    base = old.cluster
    allowed = list(_entries(new.cluster.acls, "allow"))
    if base.running:
        allowed += _entries(base.acls, "allow")
    is_denied = _has_client_without_access(new, allowed)
    if not had_authorizer.is_false:
        is_denied = is_denied or _has_topic_without_acl(base, allowed)
        yield Problem("default-access-removed", allows_everyone.origins, is_proven=is_denied)
    elif is_denied or not strimzi_users(new.cluster):
        is_proven = _has_known_authorization(new) and (is_denied or not allowed)
        yield Problem("authorizer-enabled", has_authorizer.origins, is_proven=is_proven)


def _has_known_authorization(node: Node) -> bool:
    """Return whether ACLs and a known list of super users decide on access."""
    return authorization.super_users(node).is_known and authorization.enforces_acls(node).is_true


def _client_listeners(node: Node) -> list[Listener]:
    return [listener for listener in listeners(node) if not listener.is_client.is_false]


def _are_all_clients_super_users(node: Node) -> bool:
    """Return whether every client is User:ANONYMOUS, and that is a super user."""
    if authorization.ANONYMOUS not in authorization.super_users(node).or_else(()):
        return False
    client_listeners = _client_listeners(node)
    are_anonymous = [requires_authentication(listener).is_false for listener in client_listeners]
    return bool(are_anonymous) and all(are_anonymous)


def _has_client_without_access(node: Node, allowed: Iterable[AclEntry]) -> bool:
    """Return whether a known client is neither a super user nor the principal of an ACL."""
    principals = list(authorization.super_users(node).or_else(()))
    principals += [entry.principal for entry in allowed]
    authorized = {_user_name(principal) for principal in principals}
    if "" in authorized or "*" in authorized:
        return False  # An unknown principal or the wildcard may cover any client.
    clients = _user_names(node.cluster)
    if any(requires_authentication(listener).is_false for listener in _client_listeners(node)):
        clients.add("ANONYMOUS")
    return not clients <= authorized


def _has_topic_without_acl(cluster: Cluster, allowed: Collection[AclEntry]) -> bool:
    for topic in cluster.declared_topics:
        if topic.kind != "declared" or topic.unnamed:
            continue
        any_access = AclEntry("", "", "topic", topic.name, "literal")
        if not any(entry.may_cover(any_access) for entry in allowed):
            return True
    return False


def _super_users(transition: Transition, old: Node, new: Node) -> Problems:
    after = authorization.super_users(new)
    if not after.is_known:
        return
    before = set(authorization.super_users(old).or_else(()))
    if administrator := dropped_administrator(transition):
        before.add(administrator)
    if not all(authorization.has_authorizer(node).is_true for node in (old, new)):
        return
    is_open = authorization.allows_everyone(new).or_else(True)
    acls = (*new.cluster.acls, *(old.cluster.acls if old.cluster.running else ()))
    for user in sorted(before - {*after.data, "User:*"}):
        is_unused = user == authorization.ANONYMOUS and all(
            requires_authentication(listener).or_else(False) for listener in listeners(old)
        )
        is_one_principal = ":" in user and len(authorization.split_principals(user)) == 1
        if is_one_principal and not is_unused:
            has_acls = any(acl.principal.or_else(user) == user for acl in acls)
            yield Problem(
                "super-user-removed", after.origins, user, is_proven=not (is_open or has_acls)
            )


def _jaas_users(transition: Transition, old: Node, new: Node) -> Problems:
    for listener in listeners(old):
        if (changed := successor(listener, new)) and (remaining := plain_users(changed)):
            for user in sorted(plain_users(listener) - remaining):
                yield _user_removed(transition, user, login_modules(changed, "PLAIN").origins)


def _user_removed(transition: Transition, name: str, origins: Iterable[Origin]) -> Problem:
    return Problem("user-removed", origins, name, is_proven=_is_in_use(transition, name))


def _user_names(cluster: Cluster) -> set[str]:
    return {user.manifest.name for user in strimzi_users(cluster)}


def _relocated_users(transition: Transition) -> set[str]:
    """Return the users whose resources remain, but no longer among those of the cluster."""
    names = set()
    for succession in user_successions(transition):
        if not succession.is_removed and succession.new not in strimzi_users(transition.head):
            names.add(succession.old.manifest.name)
    return names


def _authentication(user: StrimziResource) -> Value[str]:
    return user.get("spec", "authentication", "type").text()


def _strimzi_changes(transition: Transition) -> Iterator[Problem]:
    added_names = [user.manifest.name for user in added_users(transition)]
    for succession in user_successions(transition):
        name = succession.old.manifest.name
        old = _authentication(succession.old)
        if not old.is_known:
            continue
        if change := succession.replacement:
            is_proven = change.is_certain and _is_in_use(transition, name)
            yield Problem("user-removed", change.origins, name, is_proven=is_proven)
        elif succession.new:
            new = _authentication(succession.new)
            if new.is_absent or differs(old, new):
                yield Problem("authentication-changed", new.origins, name, before=old)
        # An unresolved name may be the same as one of the other revision.
        elif succession.is_removed and not any(map(placeholder, (name, *added_names))):
            yield _user_removed(transition, name, [transition.former_location(succession.old)])


def _chart_users(transition: Transition) -> Problems:
    """Yield the users that Bitnami's chart no longer writes to the JAAS configuration."""
    for releases in _release_pairs(transition):
        old, new = (release.values.get("sasl", "client", "users") for release in releases)
        kept = {user.word for user in new.items()}
        is_resolved = new.is_known and all(name and not placeholder(name) for name in kept)
        if _has_plain_clients(transition.base) and is_resolved:
            for name in sorted({user.word for user in old.items()} - kept - {""}):
                yield _user_removed(transition, name, [new.place])


def _chart_passwords(transition: Transition) -> Problems:
    """Yield a problem if the number of users changes, for which the chart replaces all passwords.

    The brokers take those for PLAIN from the new Secret. They may keep those for SCRAM, which
    fails only the clients that read the Secret.
    """
    base = transition.base
    for old, new in _release_pairs(transition):
        before = old.generated_users.or_else(())
        after = new.generated_users.or_else(())
        if len(before) == len(after) or set(before).isdisjoint(after):
            continue
        if not any(map(_may_accept_passwords, all_listeners(base))):
            continue
        definitions = filter(None, map(definition_of, brokers(transition.head)))
        has_all_values = not any(definition.is_partial for definition in definitions)
        is_proven = has_all_values and _has_plain_clients(base)
        yield Problem("passwords-regenerated", new.generated_users.origins, is_proven=is_proven)


def _may_accept_passwords(listener: Listener) -> bool:
    if listener.is_client.is_false or "SASL" not in listener.protocol.or_else("SASL"):
        return False
    names = mechanisms(listener).or_else(("PLAIN",))
    return any(name.startswith(("PLAIN", "SCRAM")) for name in names)


def _release_pairs(transition: Transition) -> Iterator[tuple[HelmRelease, HelmRelease]]:
    before = (item for item in transition.base.resources if isinstance(item, HelmRelease))
    after = (item for item in transition.head.resources if isinstance(item, HelmRelease))
    return zip(before, after, strict=False)


def _has_plain_clients(cluster: Cluster) -> bool:
    return any(
        listener.is_client.is_true and plain_users(listener) for listener in all_listeners(cluster)
    )


def _credentials(transition: Transition) -> Problems:
    base = transition.base.managed
    head = transition.head.managed
    if base is None or head is None:
        return
    if head.unknown_credentials_reason not in (NO_REASON, base.unknown_credentials_reason):
        return  # A credential that seems to be removed may be among the newly unknown ones.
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
            yield _user_removed(transition, old.name, [transition.former_location(old)])


class _RoleBinding(NamedTuple):
    """A role binding of Confluent Cloud; a field is "" if it is unknown."""

    principal: str
    role: str
    scope: str

    def may_cover(self, other: _RoleBinding) -> bool:
        """Return whether it may grant everything that `other` grants."""
        wider_roles = _WIDER_ROLES if other.role.startswith("Developer") else ()
        if not may_match(self.principal, other.principal):
            return False
        if not may_match(self.role, other.role, *wider_roles):
            return False
        if self.role in wider_roles and self.role.endswith("Admin"):
            return True
        prefix = self.scope[:-1] if self.scope.endswith("*") else f"{self.scope}/"
        return may_match(self.scope, other.scope) or other.scope.startswith(prefix)


def _bindings(cluster: Cluster) -> dict[Grant, _RoleBinding]:
    if cluster.managed is None:
        return {}
    bindings = {}
    for grant in cluster.managed.grants:
        if grant.kind == "role-binding":
            bindings[grant] = _RoleBinding(
                principal="".join(grant.principals.or_else(())),
                role="".join(grant.actions.or_else(())),
                scope="".join(grant.resources.or_else(())),
            )
    return bindings


def _role_bindings(transition: Transition) -> Problems:
    before = _bindings(transition.base)
    after = _bindings(transition.head)
    rows = _without_new_references(after.values(), before.values())
    remaining = [_RoleBinding(*row) for row in rows]
    for grant, old in before.items():
        if not any(new.may_cover(old) for new in remaining):
            location = transition.former_location(grant)
            is_proven = _is_in_use(transition, old.principal)
            yield Problem("role-removed", [location], grant.name, is_proven=is_proven)


def _removed_acls(transition: Transition, group: AclGroup, removed_users: set[str]) -> Problems:
    """Yield the allowing ACLs that a client may still need, and that no other ACL replaces."""
    head = transition.head
    before = _entries(group.before, "allow")
    after = _entries(group.after, "allow")
    remaining = {AclEntry(*row) for row in _without_new_references(after, before)}
    is_open = any(authorization.allows_everyone(node).is_true for node in brokers(head))
    ranges = bool(authorization.matches_host_ranges(head))
    for old in _needed_entries(transition, before, removed_users):
        acl = before[old]
        if old in remaining or is_released(transition, acl):
            continue
        if authorization.host_works(acl).is_false:
            continue
        wider_operations = IMPLIED_BY.get(old.operation, ())
        if any(new.may_cover(old, wider_operations, ranges) for new in remaining):
            continue
        # allow.everyone.if.no.acl.found applies only to a resource without any ACL.
        resource = old._replace(principal="", operation="", host="")
        is_guarded = not is_open or any(new.may_cover(resource) for new in remaining)
        is_in_use = _is_in_use(transition, old.principal)
        is_certain = acl.permission.is_known and acl not in group.uncertain
        yield Problem(
            "acl-removed",
            [transition.former_location(acl)],
            acl.name,
            is_proven=is_guarded and is_in_use and is_certain,
        )


def _needed_entries(
    transition: Transition, entries: Iterable[AclEntry], removed_users: set[str]
) -> Iterator[AclEntry]:
    """Yield the entries that are not for a super user, a removed user or a deleted topic."""
    deleted_topics = {topic.name for topic in transition.base.declared_topics}
    deleted_topics -= {topic.name for topic in transition.head.declared_topics}
    super_users: set[str] = set()
    for node in brokers(transition.head):
        super_users.update(authorization.super_users(node).or_else(()))

    for entry in entries:
        if entry.principal in super_users or _user_name(entry.principal) in removed_users:
            continue
        is_for_one_topic = entry.resource_type == "topic" and entry.pattern == "literal"
        if not (is_for_one_topic and entry.resource_name in deleted_topics):
            yield entry


def _denials(transition: Transition) -> Problems:
    base = transition.base
    had_ranges = bool(authorization.matches_host_ranges(base))
    ranges = bool(authorization.matches_host_ranges(transition.head))
    for new, acl in _entries(added_acls(transition), "deny").items():
        deployed = acls_beside(transition, acl)
        denied = _entries(deployed, "deny")
        allowed = _entries(deployed, "allow")
        if any(old.may_cover(new, ranges=had_ranges) for old in denied):
            continue
        if authorization.is_super_user(transition.head, new.principal).or_else(False):
            continue
        # An unknown field of an entry is "", so `all` holds for a fully known entry.
        is_revoked = all(new) and any(all(old) and old.overlaps(new, ranges) for old in allowed)
        if is_revoked or base.gaps.unknown_acls_reason:
            # Denying everybody stops the clients that every listener is assumed to have.
            is_used = new.principal == "User:*" or _is_in_use(transition, new.principal)
            is_proven = is_revoked and is_used
            yield Problem("deny-added", [acl.anchor], acl.name, is_proven=is_proven)
