"""Checks that the nodes and the auditing user keep their access when files are deployed.

A running cluster hides super.users, so the two lists cannot be compared. Its certificates, and what
it allows the auditing user, show who has access now.
"""

from collections.abc import Iterator

from kafkalint.checks import Problem, Problems
from kafkalint.checks.authorization.acls import may_allow
from kafkalint.checks.authorization.certificate_subjects import BUILDER_KEY, may_override
from kafkalint.checks.authorization.node_access import authorizes_votes, broker_access
from kafkalint.checks.changes.transitions import working_pairs
from kafkalint.core.comparison import differs
from kafkalint.core.regex import regex
from kafkalint.core.values import Value, all_origins, known
from kafkalint.knowledge import principal_mapping, versions
from kafkalint.model import Cluster, Listener, Node, Transition
from kafkalint.model.authorizer import AclEntry
from kafkalint.model.facts import authorization, once
from kafkalint.model.facts.encryption import client_auth, effective_key
from kafkalint.model.facts.listeners.resolution import controller_listener_names, listeners
from kafkalint.model.facts.nodes import brokers, connects_to_brokers, is_operated
from kafkalint.model.facts.settings import effective_for, text_of

_ATTRIBUTE = r"(?:CN|OU|O|L|STREET|ST|C|DC|UID)=(?:\\,|[\w .@*/()&'-])++"
_PLAIN_SUBJECT = regex(rf"{_ATTRIBUTE}(?:,{_ATTRIBUTE})*+")
"""A subject that the probes and Java's X500Principal.getName write alike."""
_ADMINISTRATION = ("alter", "alter_configs", "cluster_action", "create")
"""The operations on the cluster that no ACL for another operation implies."""
_BUILT_IN_AUTHORIZERS = (authorization.STANDARD, authorization.ACL, authorization.SIMPLE)


@once
def dropped_administrator(transition: Transition) -> str:
    """Return the auditing user if it is a super user now, and in no broker's file; else ""."""
    running = transition.base.running
    if running is None or not _is_super_user_now(transition.base):
        return ""
    for node in brokers(transition.head):
        if running.principal in authorization.super_users(node).or_else((running.principal,)):
            return ""
    return running.principal


def _is_super_user_now(cluster: Cluster) -> bool:
    """Return whether nothing but super.users explains an operation of the auditing user."""
    running = cluster.running
    if running is None or not running.principal or cluster.gaps.unknown_acls_reason:
        return False
    for node in brokers(cluster):
        if authorization.authorizer(node).or_else("") not in _BUILT_IN_AUTHORIZERS:
            return False
        if BUILDER_KEY in node.settings:
            return False  # The principal may be another one than the user's name.

    has_acls = any(acl.resource_type.or_else("") == "cluster" for acl in cluster.acls)
    if not has_acls and any(map(authorization.sets_allow_everyone, brokers(cluster))):
        return False  # The cluster hides that value too.
    for operation in running.operations.or_else(()):
        if operation in _ADMINISTRATION and not _may_allow(cluster, running.principal, operation):
            return True
    return False


def _may_allow(cluster: Cluster, principal: str, operation: str) -> bool:
    """Return whether an ACL may allow an operation on the cluster, from some host."""
    request = AclEntry(principal, operation, "cluster")
    return any(may_allow(acl) and AclEntry.of(acl).may_cover(request) for acl in cluster.acls)


def node_lockouts(transition: Transition) -> Problems:
    """Yield the running nodes' principals and certificates that the files would reject."""
    if transition.base.running is None or is_operated(transition.head):
        return  # An operator lists the nodes itself.
    # A change is reported once, and no file with it may be advised for deployment.
    merged: dict[tuple[str, str], Problem] = {}
    for problem in _lockouts_by_node(transition):
        first = merged.setdefault((problem.code, problem.item), problem)
        origins = (*first.origins, *problem.origins)
        merged[problem.code, problem.item] = Problem(
            first.code, origins, first.item, **first.values
        )
    yield from merged.values()


def _lockouts_by_node(transition: Transition) -> Iterator[Problem]:
    for old, new in working_pairs(transition):
        if _is_rejected_in_files(new):
            continue
        for listener in _listeners_between_nodes(new):
            if may_override(listener, BUILDER_KEY):
                continue
            if listener.protocol.or_else("") == "SSL":
                yield from _rejected_certificates(transition, old, listener)
            elif listener.is_inter_broker.is_true:
                yield from _rejection(transition, listener, authorization.broker_principal(new))


def _is_rejected_in_files(node: Node) -> bool:
    """Return whether the files alone show a lock-out, which is a finding of its own."""
    if not (authorizes_votes(node) or authorization.enforces_acls(node).is_true):
        return False
    codes = {problem.code for problem in broker_access(node).problems}
    return bool(codes - {"needs-acl", "broker-needs-acl", "subject-malformed"})


def _listeners_between_nodes(node: Node) -> Iterator[Listener]:
    quorum_names = controller_listener_names(node).or_else(())[:1]  # Nodes use only the first.
    for listener in listeners(node):
        is_for_replication = listener.is_inter_broker.is_true and connects_to_brokers(node)
        if is_for_replication or listener.name in quorum_names:
            yield listener


def _rejected_certificates(
    transition: Transition, old: Node, listener: Listener
) -> Iterator[Problem]:
    """Yield the problems of the certificates with which the nodes connect to a listener."""
    node = listener.node
    if client_auth(listener).or_else("") != "required" or not _keeps_certificate(old, listener):
        return
    rules = text_of(node, effective_key(listener, principal_mapping.RULES_KEY))
    is_list_setting = versions.at_least(node.version, "2.4").is_false  # KAFKA-8860
    if rules.is_unknown or is_list_setting:
        return
    for subject in _served_subjects(transition.base, listener.name):
        name = principal_mapping.mapped_name(rules.or_else("DEFAULT"), subject)
        if name == "":
            yield Problem("node-certificate-unmapped", rules.origins, subject)
        elif name is not None:
            origins = () if rules.is_default or rules.is_absent else rules.origins
            yield from _rejection(transition, listener, known(f"User:{name}", *origins))


def _keeps_certificate(old: Node, listener: Listener) -> bool:
    """Return whether a node will connect with the certificate that its listener serves now.

    A node uses a listener's keystore on both sides (Kafka: ChannelBuilders.clientChannelBuilder).
    Only the key manager PKIX chooses between its keys by their purpose.
    """
    if effective_for(listener, "ssl.keymanager.algorithm").or_else("SunX509") != "SunX509":
        return False
    for running in listeners(old):
        if running.name == listener.name:
            before = effective_for(running, "ssl.keystore.location")
            return not differs(before, effective_for(listener, "ssl.keystore.location"))
    return False


def _served_subjects(cluster: Cluster, listener_name: str) -> list[str]:
    subjects = set()
    for endpoint in cluster.running.endpoints if cluster.running else ():
        chain = endpoint.chain.or_else(())
        if chain and endpoint.listener.upper() == listener_name:
            subjects.add(chain[0].subject)
    return sorted(filter(_PLAIN_SUBJECT.fullmatch, subjects))


def _rejection(
    transition: Transition, listener: Listener, principal: Value[str]
) -> Iterator[Problem]:
    """Yield a problem if neither super.users nor an ACL lets a node's principal use a listener."""
    node = listener.node
    needs_vote = listener.is_controller.is_true and authorizes_votes(node)
    if not (needs_vote or authorization.enforces_acls(node).is_true):
        return
    users = authorization.super_users(node)
    if not principal.is_known or not users.is_known or principal.data in users.data:
        return
    clusters = (transition.base, transition.head)
    if any(_may_allow(cluster, principal.data, "cluster_action") for cluster in clusters):
        return
    yield Problem(
        "nodes-unauthorized",
        all_origins((users, principal)),
        principal.data,
        is_proven=not transition.base.gaps.unknown_acls_reason,
    )
