"""Entries of `super.users` that match nobody, and the corrected list."""

from collections import Counter
from collections.abc import Sequence

from kafkalint.checks import Problem, Problems, check
from kafkalint.checks.authorization.authorizers import brokers_are_anonymous
from kafkalint.checks.authorization.certificate_subjects import may_map_subjects, rewritten_subjects
from kafkalint.core.regex import regex
from kafkalint.core.values import Value, absent, all_origins, known
from kafkalint.knowledge import principal_mapping
from kafkalint.model import Cluster, Listener, Node
from kafkalint.model.authorizer import EVERY_CLIENT
from kafkalint.model.facts import fact, once
from kafkalint.model.facts.authorization import ANONYMOUS, split_principals, super_users
from kafkalint.model.facts.encryption import client_auth
from kafkalint.model.facts.listeners.resolution import listeners
from kafkalint.model.facts.nodes import brokers, is_fully_described, kafka_nodes, process_count
from kafkalint.model.facts.super_user_logins import mapping_rules, unrestricted_listeners

# Our choice: super users bypass all ACLs, so allow one for each node and two administrators.
_ADMINISTRATORS = 2
_MIN_NODES = 3
_NUMBER = regex(r"\d+")


@check
def super_user_list(node: Node) -> Problems:
    """Yield the entries of super.users that are invalid, match no client or grant too much.

    Raises:
        Undecided: An entry is unknown.
    """
    setting = super_users(node)
    users = setting.need()
    is_mapped = any(map(may_map_subjects, listeners(node)))
    uses_subjects = _has_only_certificates(node.cluster) and not is_mapped
    entries_by_code: dict[str, list[str]] = {}
    for user in users:
        code = _super_user_problem_code(user, uses_subjects)
        if code is not None:
            entries_by_code.setdefault(code, []).append(user)

    for code, entries in entries_by_code.items():
        yield Problem(code, setting.origins, entries=tuple(entries))
    limit = _limit(node.cluster, users)
    if len(users) > limit:
        yield Problem("too-many", setting.origins, count=len(users), limit=limit)
    yield from _every_certificate(node)
    yield from _rewritten_everywhere(node)


def _limit(cluster: Cluster, users: Sequence[str]) -> int:
    """Return how many super users the nodes and the administrators account for.

    If the cluster may have more nodes than the files show, names that differ only in a number
    are taken for them.
    """
    nodes = _node_count(cluster)
    count = nodes.or_else(0)
    if not nodes.is_known or not is_fully_described(cluster):
        series = Counter(_NUMBER.sub("", user) for user in users)
        numbered = sum(size for size in series.values() if size > 1)
        count = max(count, numbered)
    return max(count, _MIN_NODES) + _ADMINISTRATORS


@once
def _node_count(cluster: Cluster) -> Value[int]:
    return process_count(kafka_nodes(cluster))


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
        rewritten = rewritten_subjects(listener, setting.need())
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


@once
def _has_only_certificates(cluster: Cluster) -> bool:
    """Return whether a certificate is the only way in which a client can authenticate."""
    protocols = set()
    for node in kafka_nodes(cluster):
        for listener in listeners(node):
            protocols.add(listener.protocol.or_else(""))
    protocols.discard("PLAINTEXT")
    return protocols == {"SSL"}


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
    if len(kept) > _limit(node.cluster, kept):
        return absent(node.anchor)
    return known(";".join(kept), node.anchor)
