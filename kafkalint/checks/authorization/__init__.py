"""Checks of authorizers, super users and the access that ACLs grant."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass

from kafkalint.checks import Problem, Problems, check
from kafkalint.core import shell_words
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import (
    Origin,
    Value,
    absent,
    all_of,
    all_origins,
    any_of,
    known,
    negate,
    unknown,
)
from kafkalint.core.visible import visible
from kafkalint.knowledge import principal_mapping, versions
from kafkalint.model import Acl, Cluster, Listener, Node, Part, Topic, platform_of
from kafkalint.model.acl_patterns import FILTER_PATTERN_TYPES, intended_pattern, spelled_type
from kafkalint.model.authorizer import CLUSTER_RESOURCE, EVERY_CLIENT, AclEntry, Resource
from kafkalint.model.facts import fact, once, subject
from kafkalint.model.facts.authentication import requires_authentication
from kafkalint.model.facts.authorization import (
    ACL,
    ANONYMOUS,
    SIMPLE,
    STANDARD,
    authorizer,
    broker_principal,
    controller_principal,
    denies_by_default,
    enforces_acls,
    is_authorizing,
    is_for_all_resources,
    is_super_user,
    split_principals,
    suitable_authorizer,
    super_users,
)
from kafkalint.model.facts.encryption import client_auth
from kafkalint.model.facts.listeners.resolution import (
    controller_listener_names,
    listeners,
    protocol_map,
)
from kafkalint.model.facts.nodes import (
    anchors_of,
    brokers,
    connects_to_brokers,
    controllers,
    is_broker,
    is_controller,
    is_kraft,
    kafka_nodes,
    process_count,
    runs,
)
from kafkalint.model.facts.quorum import quorum
from kafkalint.model.facts.settings import is_set, text_of
from kafkalint.model.facts.super_user_logins import mapping_rules, unrestricted_listeners
from kafkalint.model.facts.tool_options import admin_options

# Our choice: super users bypass all ACLs, and five allow for three brokers and two administrators.
_MAX_SUPER_USERS = 5
# Kafka's Topic.MAX_NAME_LENGTH.
_MAX_TOPIC_LENGTH = 249
_ALL_TOPICS = Resource("topic", "*")
_MAX_ACL_LOCATIONS = 3
_AUTHORIZER_REMOVED_IN = {SIMPLE: "3.0", ACL: "4.0"}
_DATA_OPERATIONS = frozenset({"all", "read", "write", "delete", "alter"})
"""The operations that can expose, change or destroy records."""
_COMMON_NAME_OR_KERBEROS_PRIMARY = regex(r"(?i)(?<=\bCN=)[^,]+|^[^/@=]++(?=[^@=]*@)")
_ATTRIBUTE = r'(?:CN|OU|O|L|STREET|ST|C|DC|UID|[\d.]++)=(?:\\.|[^,+"\\])*+'
_CERTIFICATE_PRINCIPAL = regex(rf"User:{_ATTRIBUTE}(?:[,+]{_ATTRIBUTE})*+")
"""A subject in the form of X500Principal.getName (RFC 2253), which has no space after a comma."""
_BUILDER_KEY = "principal.builder.class"
_PRINCIPAL_DEFAULTS = {
    principal_mapping.RULES_KEY: "DEFAULT",
    _BUILDER_KEY: "org.apache.kafka.common.security.authenticator.DefaultKafkaPrincipalBuilder",
}
# Our limit on the subjects to which mapping rules are applied, since each may be slow.
_MAX_MAPPED_SUBJECTS = 32
_QUOTES = ('"', "'")
_WORD = regex(r"[A-Z]?[a-z]+|[A-Z]+(?![a-z])|\d+")
# Our list of common tools that read all topics, often without a consumer group.
_REPLICATORS_AND_MONITORS = regex(
    r"\b(?:kafka)?(?:mirror(?:maker)?|mm 2|replicat(?:or|ion)|connect(?:or)?|exporter|lag|"
    r"monitor(?:ing)?|metrics|burrow|audit(?:or)?|cruise ?control|backup|kafka ?ui|akhq|"
    r"kafdrop|kowl|console|schema ?registry|lenses|conduktor)\b"
)


@check
def authorizer_placement(node: Node) -> Problems:
    """Yield a problem if the authorizer cannot load, or if only other nodes have one.

    Raises:
        Undecided: The authorizer is unknown, or whether the node runs in KRaft mode.
    """
    setting = authorizer(node)
    class_name = setting.need()
    if not class_name:
        if node.software == "kafka":
            yield from _missing_authorizer(node)
        return

    _, _, short_name = class_name.rpartition(".")
    removed_in = _AUTHORIZER_REMOVED_IN.get(class_name)
    if removed_in and versions.at_least(node.version, removed_in).is_true:
        yield Problem("class-removed", setting.origins, authorizer=short_name, version=removed_in)
    elif class_name == STANDARD and not is_kraft(node).need():
        yield Problem("wrong-mode", setting.origins, authorizer=short_name, mode="ZooKeeper")
    elif class_name in (ACL, SIMPLE) and is_kraft(node).need():
        yield Problem("wrong-mode", setting.origins, authorizer=short_name, mode="KRaft")


def _missing_authorizer(node: Node) -> Problems:
    """Yield a problem for a node without an authorizer, unless no node has one."""
    other = _first_with_authorizer(node.cluster)
    if other is not None:
        yield Problem("missing-on-node", (node.anchor, *authorizer(other).origins), other=other)
    elif not is_authorizing(node.cluster).is_false:
        yield Problem("missing-beside-unknown", (node.anchor,))


def lacks_working_authorizer(node: Node) -> bool:
    """Return whether `authorizer_placement` certainly finds a problem."""
    return shows_authorizer(node) and bool(authorizer_placement(node).problems)


@once
def _first_with_authorizer(cluster: Cluster) -> Node | None:
    for node in cluster.nodes:
        if authorizer(node).or_else(""):
            return node
    return None


@check
def super_user_list(node: Node) -> Problems:
    """Yield the entries of super.users that are invalid, match no client or grant too much.

    Raises:
        Undecided: An entry is unknown.
    """
    setting = super_users(node)
    users = setting.need()
    is_mapped = any(map(_may_map_subjects, listeners(node)))
    uses_subjects = _has_only_certificates(node.cluster) and not is_mapped
    entries_by_code: dict[str, list[str]] = {}
    for user in users:
        code = _super_user_problem_code(user, uses_subjects)
        if code is not None:
            entries_by_code.setdefault(code, []).append(user)

    for code, entries in entries_by_code.items():
        yield Problem(code, setting.origins, entries=tuple(entries))
    if len(users) > _MAX_SUPER_USERS:
        yield Problem("too-many", setting.origins, count=len(users), limit=_MAX_SUPER_USERS)
    yield from _every_certificate(node)
    yield from _rewritten_everywhere(node)


def _every_certificate(node: Node) -> Problems:
    """Yield a problem if all clients are super users, and a rule makes any certificate one."""
    for listener in unrestricted_listeners(node.cluster):
        if listener.node is not node or not listener.is_client.is_true:
            continue
        rules = mapping_rules(listener)
        if name := principal_mapping.name_of_every_subject(rules.or_else("")):
            origins = all_origins((rules, super_users(node)))
            yield Problem("every-certificate", origins, principal=f"User:{name}")
            return


def _rewritten_everywhere(node: Node) -> Problems:
    """Yield the subjects in super.users that the mapping rules of every listener rewrite."""
    setting = super_users(node)
    common: dict[str, str] | None = None
    for listener in _certificate_listeners(node.cluster):
        rewritten = _rewritten_subjects(listener, setting.need())
        if not rewritten.is_known:
            yield rewritten
            return
        if common is None:
            common = rewritten.data
        common = {user: name for user, name in common.items() if user in rewritten.data}
        if not common:
            return
    if common:
        names = tuple(dict.fromkeys(common.values()))
        yield Problem("subject-rewritten", setting.origins, entries=tuple(common), names=names)


@once
def _certificate_listeners(cluster: Cluster) -> list[Listener]:
    """Return the listeners that may identify clients by certificate; none without brokers."""
    if not brokers(cluster):
        return []
    result = []
    for node in kafka_nodes(cluster):
        for listener in listeners(node):
            may_be_ssl = listener.protocol.or_else("SSL") == "SSL"
            if may_be_ssl and client_auth(listener).or_else("") != "none":
                result.append(listener)
    return result


def _rewritten_subjects(listener: Listener, users: tuple[str, ...]) -> Value[dict[str, str]]:
    """Return the subjects whose principal on a listener is not in `users`, with that principal."""
    subjects = [user for user in users if _CERTIFICATE_PRINCIPAL.fullmatch(user)]
    if not subjects or _may_override(listener, _BUILDER_KEY):
        return known({})
    if not _may_override(listener, principal_mapping.RULES_KEY):
        return known({})
    rules = text_of(listener.node, _key_for(listener, principal_mapping.RULES_KEY))
    if not rules.is_known:
        return rules.propagate()
    not_evaluated = unknown(phrase("security.mapping-rules"), *rules.origins)
    is_list_setting = versions.at_least(listener.node.version, "2.4").is_false  # KAFKA-8860
    if is_list_setting or len(subjects) > _MAX_MAPPED_SUBJECTS:
        return not_evaluated

    rewritten = {}
    for user in subjects:
        subject_name = user.removeprefix("User:")
        name = principal_mapping.mapped_name(rules.data, subject_name)
        if name is None:
            return not_evaluated
        is_unlisted = bool(name) and f"User:{name}" not in users
        if is_unlisted and not principal_mapping.may_produce(rules.data, subject_name):
            rewritten[user] = f"User:{name}"
    return known(rewritten, *rules.origins)


def _super_user_problem_code(user: str, uses_subjects: bool) -> str | None:
    if ":" not in user:
        return "type-missing"
    if len(split_principals(user)) > 1:
        return "comma-separated"
    if user == ANONYMOUS:
        return "anonymous"
    if user == EVERY_CLIENT:
        return "wildcard"
    if uses_subjects and "=" not in user:
        return "not-a-subject"
    return None


def _may_map_subjects(listener: Listener) -> bool:
    """Return whether a certificate's principal on a listener may be other than its subject."""
    return any(_may_override(listener, key) for key in _PRINCIPAL_DEFAULTS)


def _may_override(listener: Listener, key: str) -> bool:
    """Return whether a key of `_PRINCIPAL_DEFAULTS` may have another value on a listener."""
    value = listener.node.settings.get(_key_for(listener, key))
    if value is not None and value.or_else("").strip() != _PRINCIPAL_DEFAULTS[key]:
        return True
    return bool(listener.node.incomplete_reason)


def _key_for(listener: Listener, key: str) -> str:
    prefixed_key = listener.prefix + key
    return prefixed_key if prefixed_key in listener.node.settings else key


@once
def _has_only_certificates(cluster: Cluster) -> bool:
    """Return whether a certificate is the only way in which a client can authenticate."""
    protocols = set()
    for node in kafka_nodes(cluster):
        for listener in listeners(node):
            protocols.add(listener.protocol.or_else(""))
    protocols.discard("PLAINTEXT")
    return protocols == {"SSL"}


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
    if is_broker(node).is_false and not _has_several_voters(node.cluster):
        return  # It elects itself, and an ACL may allow the brokers.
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
    if listener and listener.protocol.is_known and not _may_override(listener, _BUILDER_KEY):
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
    if _may_map_subjects(listener):
        return _rewritten_node_subjects(listener, setting)
    subjects = [user for user in users if "=" in user]
    malformed = [user for user in subjects if not _CERTIFICATE_PRINCIPAL.fullmatch(user)]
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
    result = _rewritten_subjects(listener, users)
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
    common_name = _COMMON_NAME_OR_KERBEROS_PRIMARY.search(principal.rstrip("\"'"))
    if common_name is None:
        return False
    hosts = (listener.advertised_host.or_else("") for listener in listeners(node))
    return any(f"{host}.".startswith(f"{common_name[0]}.") for host in hosts)


def _matches_nobody(entry: str) -> bool:
    """Return whether a super user is a wildcard or a list, which Kafka takes as a name."""
    return entry == EVERY_CLIENT or len(split_principals(entry)) > 1


def _broker_connections(node: Node) -> Iterator[_Connection]:
    if is_kraft(node).is_true and not is_set(node, _BUILDER_KEY):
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
    request = AclEntry(principal, "cluster_action", "cluster")
    return any(_may_allow(acl) and AclEntry.of(acl).may_cover(request) for acl in cluster.acls)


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


@check
def resource_name(acl: Acl) -> Problems:
    """Yield a problem if the ACL cannot be created, or no resource has its name.

    Raises:
        Undecided: The name of the resource is unknown.
    """
    pattern = acl.pattern.or_else("literal").lower()
    if pattern in FILTER_PATTERN_TYPES:
        yield _pattern_problem("filter-pattern-type", acl, acl.pattern)
        return
    if acl.resource_type.or_else("") == "cluster":
        if acl.resource_name.need() != CLUSTER_RESOURCE:
            yield Problem("cluster-name", acl.resource_name.origins)
        return
    if platform_of(acl.cluster).has_acl_wildcards:
        return

    name = acl.resource_name.need()
    if name == "*" and pattern == "prefixed":
        yield _pattern_problem("wildcard-prefixed", acl, acl.resource_name)
    elif name != "*" and "*" in name:
        yield _pattern_problem("wildcard-in-name", acl, acl.resource_name)


def _pattern_problem(code: str, acl: Acl, cause: Value[str]) -> Problem:
    intended = intended_pattern(acl)
    return Problem(
        code,
        cause.origins,
        written_type=acl.pattern.or_else("").upper(),
        new_name=intended.name,
        new_type=intended.type,
        literal_type=spelled_type(acl, "literal"),
        prefix_type=spelled_type(acl, "prefixed"),
        matching_topics=intended.topics,
    )


@check
def breadth(acl: Acl) -> Problems:
    """Yield a problem if the ACL allows all operations, all resources, or Alter on the cluster.

    Raises:
        Undecided: A field of the ACL that decides the result is unknown.
    """
    operation = acl.operation.need()
    if operation not in _DATA_OPERATIONS:
        return
    resource_type = acl.resource_type.need()
    if resource_type == "cluster":
        if operation in ("all", "alter"):
            yield Problem("cluster-alter", acl.operation.origins)
        return

    origins = all_origins((acl.operation, acl.resource_name))
    is_for_all_topics = resource_type == "topic" and _is_wildcard(acl)
    if is_for_all_topics and not _is_read_by_tool(acl):
        yield Problem("wide-access", origins)
    elif operation == "all" or is_for_all_resources(acl).need():
        yield Problem("more-than-needed", origins)


def _is_read_by_tool(acl: Acl) -> bool:
    """Return whether the ACL lets a mirror, exporter or console read, as its job requires."""
    name = _name_words(acl.principal.need())
    return acl.operation.need() == "read" and bool(_REPLICATORS_AND_MONITORS.search(name))


def _is_wildcard(acl: Acl) -> bool:
    return acl.resource_name.need() == "*" and acl.pattern.get() != "prefixed"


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
        if acl.resource_type.is_known and _is_wildcard(acl):
            return known(True, acl.anchor)
    if is_denied.is_false and group_acls:
        return unknown(phrase("security.group-may-be-open"), *is_denied.origins)
    return is_denied


@fact
def accepts_anonymous_clients(node: Node) -> Value[bool]:
    """Return whether any listener accepts clients without credentials, as User:ANONYMOUS."""
    all_authenticate = all_of(map(requires_authentication, listeners(node)))
    return negate(all_authenticate)


@fact
def shows_authorizer(node: Node) -> bool:
    """Return whether the node's settings show if it has an authorizer."""
    if node.software != "kafka" or node.cluster.managed is not None:
        return False
    if node.is_from_files:
        return authorizer(node).is_known
    return not node.incomplete_reason or "authorizer.class.name" in node.settings


@fact
def brokers_are_anonymous(cluster: Cluster) -> bool:
    """Return whether brokers may be User:ANONYMOUS to each other or to the controllers."""
    accepts_anonymous = any_of(map(_accepts_anonymous_brokers, kafka_nodes(cluster)))
    return not accepts_anonymous.is_false


def _accepts_anonymous_brokers(node: Node) -> Value[bool]:
    """Return whether an inter-broker or controller listener requires no credentials."""
    results = []
    for listener in listeners(node):
        is_only_for_clients = listener.is_inter_broker.is_false and listener.is_controller.is_false
        if not is_only_for_clients:
            results.append(negate(requires_authentication(listener)))
    if all(listener.is_controller.is_false for listener in listeners(node)):
        results.append(_connects_to_controllers_in_plaintext(node))
    return any_of(results)


def _connects_to_controllers_in_plaintext(node: Node) -> Value[bool]:
    names = controller_listener_names(node)
    if not names.is_known:
        return names.propagate()
    protocols_by_name: Mapping[str, str] = protocol_map(node).or_else({})
    # A controller listener that is not in the protocol map is PLAINTEXT.
    protocols = {protocols_by_name.get(name, "PLAINTEXT") for name in names.data}
    return names.with_data("PLAINTEXT" in protocols)


@fact
def corrected_super_users(node: Node) -> Value[str]:
    """Return super.users with valid entries, separated by semicolons, and without User:ANONYMOUS.

    Absent if that would lock out the brokers, or if there are too many super users.
    """
    users = []
    for entry in super_users(node).need():
        for user in split_principals(entry):
            if ":" not in user:
                user = f"User:{user}"
            users.append(user)
    if ANONYMOUS in users and brokers_are_anonymous(node.cluster):
        return absent(node.anchor)

    kept = [user for user in dict.fromkeys(users) if user not in (ANONYMOUS, EVERY_CLIENT)]
    if len(kept) > _MAX_SUPER_USERS:
        return absent(node.anchor)
    return known(";".join(kept), node.anchor)


@fact
def authorizer_class(cluster: Cluster) -> Value[str]:
    """Return the class of Kafka's own authorizer for the mode and version of the brokers."""
    nodes = brokers(cluster)
    if not nodes:
        return absent(cluster.anchor)
    return suitable_authorizer(nodes[0])


class Principal(Part):
    """A principal with ACLs that allow something; `name` is "User:app"."""

    acls: tuple[Acl, ...] = ()


@subject("principal")
def principals(cluster: Cluster) -> Iterable[Principal]:
    """Yield the principals with ACLs that allow something, sorted by name and without User:*."""
    acls_by_name: dict[str, list[Acl]] = {}
    for acl in cluster.acls:
        name = acl.principal.or_else(EVERY_CLIENT)
        if name != EVERY_CLIENT and _may_allow(acl):
            acls_by_name.setdefault(name, []).append(acl)
    for name, acls in sorted(acls_by_name.items()):
        principal = Principal(name, acls[0].anchor, acls=tuple(acls))
        yield principal.attach(cluster)


def _may_allow(acl: Acl) -> bool:
    return acl.permission.or_else("allow") == "allow"


def _may_apply_to_topics(acl: Acl) -> bool:
    return acl.resource_type.or_else("topic") in ("topic", "any")


def _name_words(principal: str) -> str:
    """Return the words of a name in lower case, without its organization, host or realm."""
    name = principal.split(":", 1)[-1]
    match = _COMMON_NAME_OR_KERBEROS_PRIMARY.search(name)
    if match:
        name = match[0]
    return " ".join(_WORD.findall(name)).lower()


@fact
def is_named_by_acl(topic: Topic) -> Value[bool]:
    """Return whether an ACL allows access to this topic: by its name, a prefix, or `*`."""
    cluster = topic.cluster
    acls = _topic_acls(cluster)
    if topic.unnamed and acls.by_pattern and _ALL_TOPICS not in acls.by_pattern:
        return unknown(phrase("topic.unnamed", reason=topic.unnamed), topic.anchor)
    for pattern in _matching_patterns(topic):
        if pattern in acls.by_pattern:
            return known(True, acls.by_pattern[pattern].anchor)
    if acls.unresolved:
        acl = acls.unresolved[0]
        return unknown(
            acl.resource_name.reason or acl.pattern.reason or phrase("unknown.not-set"), acl.anchor
        )
    if not cluster.gaps.unknown_acls_reason:
        return known(False, topic.anchor)

    # More ACLs may exist elsewhere, but one that matches no topic may be meant for this one.
    misspelled = _unmatched_acl_origins(cluster)
    if misspelled:
        return known(False, topic.anchor, *misspelled)
    return unknown(cluster.gaps.unknown_acls_reason, topic.anchor)


def _matching_patterns(topic: Topic) -> Iterable[Resource]:
    return Resource("topic", topic.name[:_MAX_TOPIC_LENGTH]).matching_patterns()


@once
def _unmatched_acl_origins(cluster: Cluster) -> tuple[Origin, ...]:
    """Return the locations of ACLs that match no declared topic and may be misspelled."""
    used = _used_topic_patterns(cluster)
    if not used:
        return ()
    origins = []
    for pattern, acl in _topic_acls(cluster).by_pattern.items():
        if pattern.name != "*" and pattern not in used:
            origins.append(next(iter(acl.resource_name.origins), acl.anchor))
    return tuple(origins)


@once
def _used_topic_patterns(cluster: Cluster) -> set[Resource]:
    """Return the wildcard and the patterns of allowing ACLs, if they match a topic."""
    patterns = {_ALL_TOPICS, *_topic_acls(cluster).by_pattern}
    used: set[Resource] = set()
    for topic in cluster.declared_topics:
        if not topic.unnamed:
            used |= patterns.intersection(_matching_patterns(topic))
    return used


@dataclass(frozen=True)
class _TopicAcls:
    """The ACLs that may allow access to topics.

    Attributes:
        by_pattern: The first ACL for each resource pattern.
        unresolved: The ACLs whose resource name or pattern type is not known.
    """

    by_pattern: dict[Resource, Acl]
    unresolved: list[Acl]


@once
def _topic_acls(cluster: Cluster) -> _TopicAcls:
    """Index the ACLs once, so that each topic needs only a few lookups."""
    by_pattern: dict[Resource, Acl] = {}
    unresolved = []
    for acl in cluster.acls:
        if not _may_apply_to_topics(acl) or not _may_allow(acl):
            continue
        if acl.resource_name.is_known and not acl.pattern.is_unknown:
            pattern = Resource("topic", acl.resource_name.data, acl.pattern.or_else("literal"))
            by_pattern.setdefault(pattern, acl)
        else:
            unresolved.append(acl)
    return _TopicAcls(by_pattern, unresolved)


@fact
def reads_topics(principal: Principal) -> Value[bool]:
    """Return whether an ACL allows it to read a topic."""
    return any_of([_may_read(acl, "topic") for acl in principal.acls])


@fact
def is_replicator_or_monitor(principal: Principal) -> bool:
    """Return whether the name suggests a mirror, exporter or console, which needs no group."""
    return bool(_REPLICATORS_AND_MONITORS.search(_name_words(principal.name)))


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
        if _may_apply_to_topics(acl):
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


@fact
def resource_pattern(acl: Acl) -> Value[str]:
    """Return the name of the ACL's resource, followed by `*` if it is a prefix."""
    if acl.resource_type.or_else("") == "cluster":
        return known(CLUSTER_RESOURCE, acl.anchor)
    if acl.pattern.or_else("literal") == "prefixed":
        return acl.resource_name.map(lambda prefix: f"{prefix}*")
    return acl.resource_name


@fact
def removal(acl: Acl) -> Value[str]:
    """Return the command that removes just this ACL; absent unless the cluster is running.

    kafka-acls.sh trims names, and takes "match" and "any" for patterns of several ACLs.
    """
    resource_type = acl.resource_type.or_else("")
    if acl.cluster.running is None or not resource_type:
        return absent(acl.anchor)
    pattern = acl.pattern.or_else("literal")
    is_valid_prefix = pattern == "prefixed" and resource_type != "cluster"
    if pattern != "literal" and not is_valid_prefix:
        return absent(acl.anchor)

    permission = acl.permission.need()
    arguments = ["--remove", "--force"]
    arguments += [f"--{permission}-principal", acl.principal.need()]
    arguments += [f"--{permission}-host", acl.host.or_else("*")]
    arguments += ["--operation", acl.operation.need().title().replace("_", "")]
    arguments.append(_resource_option(resource_type))
    if resource_type != "cluster":
        arguments += [acl.resource_name.need(), "--resource-pattern-type", pattern]

    for argument in arguments:
        if argument != visible(argument).strip():
            return absent(acl.anchor)
    return known(f"kafka-acls.sh {shell_words.join(arguments)}", acl.anchor)


@fact
def connected_removal(acl: Acl) -> Value[str]:
    """Return `removal` with the connection options, for use in a text."""
    options = admin_options(acl.cluster)
    return removal(acl).map(lambda command: command.replace(" ", f" {options} ", 1))


def _resource_option(resource_type: str) -> str:
    if resource_type == "user":
        return "--user-principal"
    return "--" + resource_type.replace("_", "-")
