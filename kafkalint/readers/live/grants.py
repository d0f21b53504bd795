"""The ACLs that give the auditing user its missing permissions, and lock no other client out.

With allow.everyone.if.no.acl.found=true, a resource is open only until an ACL of any principal
matches it (Kafka: StandardAuthorizerData.authorize). An ACL on `*` therefore closes all resources
of its type, whereas one more ACL on a pattern that has some changes nothing for other clients.
"""

from collections.abc import Iterator
from typing import NamedTuple

from kafkalint.core import shell_words
from kafkalint.core.visible import visible
from kafkalint.knowledge.config_commands import ADMIN_FILE
from kafkalint.model.authorizer import Resource
from kafkalint.model.facts.authorization import ALLOW_EVERYONE_KEY
from kafkalint.readers.live.model import is_other_server
from kafkalint.readers.live.model.services import service_of
from kafkalint.readers.live.model.settings import DEFAULT
from kafkalint.readers.live.permissions import (
    granted_patterns,
    missing_rights,
    pattern_of,
    wildcard,
)
from kafkalint.readers.live.snapshot import Permission, Snapshot

_MAX_PATTERNS = 100
"""Our limit on the patterns of one permission, above which a command is no longer readable."""


class _Grant(NamedTuple):
    operation: str
    resource: Resource


def may_lock_out(snapshot: Snapshot) -> bool:
    """Return whether granting a missing permission on all resources may deny other clients."""
    return not all(_is_closed(snapshot, permission) for permission in missing_rights(snapshot))


def grant_commands(snapshot: Snapshot) -> list[str]:
    """Return the kafka-acls.sh commands that grant missing permissions and close no resource."""
    options: dict[tuple[str, str], list[str]] = {}
    for operation, resource in _grants(snapshot):
        options.setdefault((operation, resource.pattern), []).extend(_resource_option(resource))

    program = ["kafka-acls.sh", "--bootstrap-server", ",".join(snapshot.bootstrap)]
    program += ["--command-config", ADMIN_FILE]
    program += ["--add", "--allow-principal", visible(f"User:{snapshot.principal}")]
    commands = []
    for (operation, pattern_type), resources in options.items():
        words = [*program, "--operation", operation, *resources]
        if pattern_type != "literal":
            words += ["--resource-pattern-type", pattern_type]
        commands.append(shell_words.join(words))
    return commands


def _grants(snapshot: Snapshot) -> Iterator[_Grant]:
    for permission in missing_rights(snapshot):
        if _is_closed(snapshot, permission):
            yield _Grant(permission.operation, wildcard(permission.resource_type))
            continue
        patterns = _patterns_to_grant(snapshot, permission)
        if len(patterns) <= _MAX_PATTERNS:
            yield from (_Grant(permission.operation, pattern) for pattern in patterns)


def _patterns_to_grant(snapshot: Snapshot, permission: Permission) -> list[Resource]:
    """Return the patterns that have ACLs, but none that gives the user this permission."""
    lacking = _protected_patterns(snapshot) - granted_patterns(snapshot, permission)
    of_type = [pattern for pattern in lacking if pattern.type == permission.resource_type]
    return sorted(filter(_is_kept_by_tool, of_type))


def _protected_patterns(snapshot: Snapshot) -> set[Resource]:
    return set(map(pattern_of, snapshot.acls or ()))


def _is_kept_by_tool(pattern: Resource) -> bool:
    """Return whether kafka-acls.sh would use this very pattern, although it trims names."""
    is_intact = pattern.name == visible(pattern.name).strip()
    return is_intact and pattern.pattern in ("literal", "prefixed")


def _is_closed(snapshot: Snapshot, permission: Permission) -> bool:
    """Return whether all resources of the permission's type already deny clients without ACLs."""
    if wildcard(permission.resource_type) in _protected_patterns(snapshot):
        return True
    if permission.resource_type == "cluster" and _is_denied_on_cluster(snapshot):
        return True
    return _denies_by_default(snapshot)


def _is_denied_on_cluster(snapshot: Snapshot) -> bool:
    # Brokers authorize this request themselves, whereas a controller may have other settings.
    denials = [refusal for refusal in snapshot.refusals if refusal.kind == "permission"]
    return any(refusal.call == "DescribeAcls" for refusal in denials)


def _denies_by_default(snapshot: Snapshot) -> bool:
    """Return whether the nodes show that they lack the setting, whose value they would hide."""
    if service := service_of(snapshot):
        return "acls" in service.provides  # Its brokers may omit any setting.
    if not snapshot.brokers or is_other_server(snapshot):
        return False

    node_settings = [broker.configs for broker in snapshot.brokers]
    if snapshot.controllers:
        node_settings += snapshot.controllers.configs.values()
    for settings in node_settings:
        if not settings:
            return False
        setting = settings.get(ALLOW_EVERYONE_KEY)
        if setting is not None and setting.source != DEFAULT:
            return False
    return True


def _resource_option(resource: Resource) -> list[str]:
    if resource.type == "cluster":
        return ["--cluster"]
    return [f"--{resource.type}", resource.name]
