"""Whether brokers and voters are authorized to make their own requests."""

from collections.abc import Iterator
from dataclasses import dataclass, replace

from kafkalint.checks import Problem, Problems, check
from kafkalint.checks.authorization.acls import may_allow
from kafkalint.checks.authorization.certificate_subjects import (
    BUILDER_KEY,
    CERTIFICATE_PRINCIPAL,
    COMMON_NAME_OR_KERBEROS_PRIMARY,
    may_map_subjects,
    may_override,
    rewritten_subjects,
)
from kafkalint.core.phrases import phrase
from kafkalint.core.values import Origin, Value, absent, all_origins, unknown
from kafkalint.knowledge import versions
from kafkalint.model import Cluster, Listener, Node
from kafkalint.model.authorizer import EVERY_CLIENT, AclEntry
from kafkalint.model.facts import fact, once
from kafkalint.model.facts.authorization import (
    ANONYMOUS,
    STANDARD,
    authorizer,
    broker_principal,
    controller_principal,
    enforces_acls,
    split_principals,
    super_users,
)
from kafkalint.model.facts.encryption import client_auth
from kafkalint.model.facts.listeners.resolution import controller_listener_names, listeners
from kafkalint.model.facts.nodes import (
    brokers,
    connects_to_brokers,
    controllers,
    is_broker,
    is_controller,
    is_kraft,
    process_count,
    runs,
)
from kafkalint.model.facts.quorum import quorum
from kafkalint.model.facts.settings import is_set

_QUOTES = ('"', "'")


@dataclass(frozen=True)
class _Connection:
    """A listener that a broker connects to, and the principal that the broker has on it."""

    listener: Listener
    principal: Value[str]


@check
def broker_access(node: Node) -> Problems:
    """Yield the principals of a node that are not super users.

    An ACL may allow them as well, except on a controller listener, which must work before the
    ACLs are loaded. With allow.everyone.if.no.acl.found, only that listener is checked.

    Raises:
        Undecided: An entry of super.users is unknown.
    """
    if node.cluster.platform != "helm" and runs(node):
        return  # It could not have registered otherwise.
    yield from _rejected_brokers(node)
    if is_broker(node).is_false and not _has_several_voters(node.cluster):
        return  # It elects itself.
    if not enforces_acls(node).is_true:
        yield from _quorum_access(node)
        return
    users = super_users(node).need()
    rejected = []
    for connection in _broker_connections(node):
        if connection.principal.is_known and connection.principal.data not in users:
            rejected.append(connection)
    if rejected:
        yield from _rejected_connections(node, rejected)
    if not any(connection.listener.is_controller.is_true for connection in rejected):
        yield from _unusable_super_users(node, users)


def _rejected_brokers(node: Node) -> Problems:
    """Yield the logins of separate brokers that are not super users on this controller.

    A broker registers at the controllers, whose authorizer asks for ClusterAction
    (ControllerApis.handleBrokerRegistration, Kafka 4.1).
    """
    listener = _quorum_listener(node)
    if listener is None or not is_controller(node).is_true or not enforces_acls(node).is_true:
        return
    if not listener.protocol.is_known or may_override(listener, BUILDER_KEY):
        return
    users = super_users(node)
    own_principal = controller_principal(listener).or_else(None)
    for name in _broker_logins(listener):
        # The controller's own principal is reported as a voter's.
        if name in users.need() or name in (own_principal, ANONYMOUS):
            continue
        origins = _access_origins(node, absent())
        if _may_have_cluster_action(node.cluster, name):
            yield unknown(phrase("security.cluster-action", principal=name), *origins)
        else:
            yield Problem("broker-needs-acl", origins, name)


def _broker_logins(listener: Listener) -> list[str]:
    """Return the known principals that separate brokers have on a controller listener."""
    logins = set()
    uses_subjects = _listener_with_subjects(listener.node) is not None
    for broker in brokers(listener.node.cluster):
        if not is_controller(broker).is_false:
            continue
        if uses_subjects:
            # Only the broker's own list shows the name in its certificate.
            listed = super_users(broker).or_else(())
            names = [user for user in listed if _is_named_after(user, broker)]
        else:
            principal = controller_principal(replace(listener, node=broker))
            names = [principal.data] if principal.is_known else []
        if len(names) == 1:
            logins.update(names)
    return sorted(logins)


@fact
def authorizes_votes(node: Node) -> bool:
    """Return whether the node is one of several voters, and accepts votes only from super users.

    Until it has loaded the ACLs, which needs a leader, StandardAuthorizer rejects everybody else,
    even with allow.everyone.if.no.acl.found (StandardAuthorizerData.authorize, KAFKA-13649).
    """
    if authorizer(node).or_else("") != STANDARD or not is_controller(node).is_true:
        return False
    return _has_several_voters(node.cluster) and not versions.at_least(node.version, "3.3").is_false


def _quorum_access(node: Node) -> Problems:
    """Yield a voter's problems if they prevent an election although everyone may be allowed."""
    voters = quorum(node.cluster)
    if voters is None or voters.kind == "kraft-running":
        return
    super_users(node).need()
    problems = _rejected_votes(node)
    if not problems or _may_elect_leader(node.cluster):
        enforces_acls(node).need()
    elif voters.kind == "kraft-dynamic":  # A standalone controller elects itself.
        yield unknown(phrase("security.initial-voters"), voters.anchor)
    else:
        yield from problems


@once
def _may_elect_leader(cluster: Cluster) -> bool:
    """Return whether the described voters that may accept votes are a majority."""
    voters = quorum(cluster)
    accepting = process_count([node for node in controllers(cluster) if not _rejected_votes(node)])
    if voters is None or not accepting.is_known:
        return True
    return 2 * accepting.data > voters.size.or_else(1)


@once
def _rejected_votes(node: Node) -> list[Problem]:
    """Return the problems that make a voter reject the other voters."""
    if not authorizes_votes(node) or not super_users(node).is_known:
        return []
    users = super_users(node).data
    listener = _quorum_listener(node)
    results = _unusable_super_users(node, users)
    if listener and listener.protocol.is_known and not may_override(listener, BUILDER_KEY):
        principal = controller_principal(listener)
        if principal.is_known and principal.data in users:
            return []
        if principal.is_known:
            results = _rejected_connections(node, [_Connection(listener, principal)])
    return [result for result in results if isinstance(result, Problem)]


def _quorum_listener(node: Node) -> Listener | None:
    """Return the controller listener that the nodes connect to, which is the first one."""
    used_names = controller_listener_names(node).or_else(())[:1]
    return next((listener for listener in listeners(node) if listener.name in used_names), None)


def _unusable_super_users(node: Node, users: tuple[str, ...]) -> Problems:
    """Yield a problem if the super users cannot match the node, whatever its principal is."""
    principal = broker_principal(node)
    needs_super_user = is_controller(node).is_true or not principal.is_known
    if needs_super_user and is_kraft(node).is_true and all(map(_matches_nobody, users)):
        code = "no-valid-super-users" if users else "no-super-users"
        yield Problem(code, _access_origins(node, principal))
    elif problem := _unmatched_subjects(node):
        yield problem
    elif not principal.is_known and not is_broker(node).is_false:
        yield principal


def _has_several_voters(cluster: Cluster) -> bool:
    voters = quorum(cluster)
    return voters is not None and voters.size.or_else(1) > 1


def _unmatched_subjects(node: Node) -> Problem | None:
    """Return a problem if super.users cannot match the certificates of controllers as intended."""
    listener = _listener_with_subjects(node)
    if listener is None:
        return None
    setting = super_users(node)
    users = setting.need()
    if may_map_subjects(listener):
        return _rewritten_node_subjects(listener, setting)
    subjects = [user for user in users if "=" in user]
    malformed = [user for user in subjects if not CERTIFICATE_PRINCIPAL.fullmatch(user)]
    if malformed == subjects:
        code = "subject-quoted" if subjects and users[0].startswith(_QUOTES) else "no-subject"
        return Problem(code, setting.origins, listener=listener)
    if not malformed:
        return None

    # The other entries may cover all nodes, unless only a malformed one has this node's name.
    own_entries = [user for user in subjects if _names_host(user, node)]
    excludes_node = bool(own_entries) and set(own_entries).issubset(malformed)
    return Problem("subject-malformed", setting.origins, excludes_node=excludes_node)


def _rewritten_node_subjects(listener: Listener, setting: Value[tuple[str, ...]]) -> Problem | None:
    """Return a problem if the mapping rules rewrite all super users, or all with a node's name."""
    users = setting.need()
    result = rewritten_subjects(listener, users)
    rewritten: dict[str, str] = result.or_else({})
    own_entries = [user for user in users if _is_named_after(user, listener.node)]
    if not rewritten or not set(own_entries or users).issubset(rewritten):
        return None
    names = tuple(dict.fromkeys(rewritten.values()))
    origins = all_origins((setting, result))
    return Problem("subject-rewritten", origins, listener=listener, names=names)


def _is_named_after(principal: str, node: Node) -> bool:
    """Return whether a subject or a mapped name contains the node's host as its name."""
    as_subject = principal.replace("User:", "User:CN=", 1)
    return _names_host(principal if "=" in principal else as_subject, node)


def _listener_with_subjects(node: Node) -> Listener | None:
    """Return the controller listener that nodes use, if it identifies them by certificate."""
    listener = _quorum_listener(node)
    if listener is None or listener.protocol.or_else("") != "SSL":
        return None
    return listener if client_auth(listener).or_else("") == "required" else None


def _names_host(principal: str, node: Node) -> bool:
    common_name = COMMON_NAME_OR_KERBEROS_PRIMARY.search(principal.rstrip("\"'"))
    if common_name is None:
        return False
    hosts = (listener.advertised_host.or_else("") for listener in listeners(node))
    return any(f"{host}.".startswith(f"{common_name[0]}.") for host in hosts)


def _matches_nobody(entry: str) -> bool:
    """Return whether a super user is a wildcard or a list, which Kafka takes as a name."""
    return entry == EVERY_CLIENT or len(split_principals(entry)) > 1


def _broker_connections(node: Node) -> Iterator[_Connection]:
    if is_kraft(node).is_true and not is_set(node, BUILDER_KEY):
        for listener in listeners(node):
            if listener.is_controller.is_true:
                yield _Connection(listener, controller_principal(listener))
    for listener in listeners(node):
        if listener.is_inter_broker.is_true:
            yield _Connection(listener, broker_principal(node))


def _rejected_connections(node: Node, rejected: list[_Connection]) -> Problems:
    repaired = _extended_super_users(node, rejected)
    for connection in rejected:
        listener = connection.listener
        principal = connection.principal
        origins = _access_origins(node, principal)
        if listener.is_controller.is_true:
            code = "anonymous" if principal.data == ANONYMOUS else "not-listed"
            yield Problem(code, origins, principal.data, listener=listener, repaired=repaired)
        elif principal.data == ANONYMOUS or _may_have_cluster_action(node.cluster, principal.data):
            reason = phrase("security.cluster-action", principal=principal.data)
            yield unknown(reason, *origins)
        elif connects_to_brokers(node) and len(rejected) == 1:
            yield Problem("needs-acl", origins, principal.data)


def _may_have_cluster_action(cluster: Cluster, principal: str) -> bool:
    if cluster.gaps.acl_scripts:
        return True
    request = AclEntry(principal, "cluster_action", "cluster")
    return any(may_allow(acl) and AclEntry.of(acl).may_cover(request) for acl in cluster.acls)


def _extended_super_users(node: Node, rejected: list[_Connection]) -> str | None:
    """Return super.users with the rejected principals; None if a broker may be anonymous."""
    inter_broker = broker_principal(node)
    if not inter_broker.is_known or inter_broker.data == ANONYMOUS:
        return None
    missing = [connection.principal.data for connection in reversed(rejected)]
    if ANONYMOUS in missing:
        return None
    users = dict.fromkeys([*super_users(node).need(), *missing])
    return ";".join(users)


def _access_origins(node: Node, principal: Value[str]) -> tuple[Origin, ...]:
    if "super.users" in node.settings:
        return all_origins((super_users(node), principal))
    return all_origins((authorizer(node), principal))
