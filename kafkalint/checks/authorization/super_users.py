"""Checks that super.users is valid, short, and includes the brokers."""

from __future__ import annotations

from collections.abc import Iterator

from kafkalint.checks import Problem, Problems, check
from kafkalint.core.values import Value, all_origins, unknown
from kafkalint.model import Cluster, Listener, Node
from kafkalint.model.facts import once
from kafkalint.model.facts.authorization import (
    ANONYMOUS,
    MAX_SUPER_USERS,
    authorizer,
    broker_principal,
    controller_principal,
    split_principals,
    super_users,
)
from kafkalint.model.facts.listeners.resolution import listeners
from kafkalint.model.facts.nodes import is_kraft, runs
from kafkalint.model.facts.settings.resolution import is_set


@check
def super_user_list(node: Node) -> Problems:
    """Yield the entries that are invalid, match no client or grant too much."""
    users = super_users(node)
    by_code: dict[str, list[str]] = {}
    uses_subjects = _uses_certificate_subjects(node)
    for user in users.need():
        if code := _entry_code(user, uses_subjects):
            by_code.setdefault(code, []).append(user)
    for code, entries in by_code.items():
        yield Problem(code, users.origins, entries=tuple(entries))
    if len(users.data) > MAX_SUPER_USERS:
        yield Problem("too-many", users.origins, count=len(users.data), limit=MAX_SUPER_USERS)


def _entry_code(user: str, uses_subjects: bool) -> str | None:
    if ":" not in user:
        return "type-missing"
    if len(split_principals(user)) > 1:
        return "comma-separated"
    if user == ANONYMOUS:
        return "anonymous"
    if user == "User:*":
        return "wildcard"
    return "not-a-subject" if uses_subjects and "=" not in user else None


def _uses_certificate_subjects(node: Node) -> bool:
    is_mapped = any(key.endswith((".mapping.rules", ".builder.class")) for key in node.settings)
    return _has_only_certificates(node.cluster) and not is_mapped and not node.partial


@once
def _has_only_certificates(cluster: Cluster) -> bool:
    nodes = (node for node in cluster.nodes if node.software == "kafka")
    protocols = {listener.protocol.or_else("") for node in nodes for listener in listeners(node)}
    return protocols - {"PLAINTEXT"} == {"SSL"}


@check
def broker_access(node: Node) -> Problems:
    """Yield the principals of a broker that are not super users.

    An ACL may allow them as well, except on a controller listener, which must work before the
    ACLs are loaded.
    """
    if node.cluster.platform != "helm" and runs(node):
        return  # It could not have registered otherwise.
    users, inter_broker = super_users(node).need(), broker_principal(node)
    setting = super_users(node) if "super.users" in node.settings else authorizer(node)
    rejected = [
        (listener, principal)
        for listener, principal in _principals(node)
        if principal.is_known and principal.data not in users
    ]
    names = [principal.data for _, principal in rejected]
    is_repairable = inter_broker.is_known and ANONYMOUS not in (inter_broker.data, *names)
    repaired = ";".join(dict.fromkeys([*users, *reversed(names)])) if is_repairable else None
    for listener, principal in rejected:
        code = "anonymous" if principal.data == ANONYMOUS else "not-listed"
        origins = all_origins((setting, principal))
        if listener.is_controller.or_else(False):
            yield Problem(code, origins, principal.data, listener=listener, repaired=repaired)
        else:
            reason = f"{principal.data} needs an ACL for ClusterAction; use `kafkalint live`"
            yield unknown(reason, *origins)
    if not rejected and not inter_broker.is_known:
        if users or not is_kraft(node).or_else(False):
            yield inter_broker
        else:
            yield Problem("no-super-users", all_origins((setting, inter_broker)))


def _principals(node: Node) -> Iterator[tuple[Listener, Value[str]]]:
    if is_kraft(node).or_else(False) and not is_set(node, "principal.builder.class"):
        for listener in listeners(node):
            if listener.is_controller.or_else(False):
                yield listener, controller_principal(listener)
    for listener in listeners(node):
        if listener.is_inter_broker.or_else(False):
            yield listener, broker_principal(node)
