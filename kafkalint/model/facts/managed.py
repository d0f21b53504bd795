"""Defaults and access control of managed clusters, and the versions that are supported."""

from kafkalint.core.phrases import NO_REASON, phrase
from kafkalint.core.sentences import defaults_to
from kafkalint.core.unknown_reasons import is_about
from kafkalint.core.values import Provenance, Undecided, Value, any_of, known, negate, unknown
from kafkalint.knowledge import versions
from kafkalint.knowledge.targets import fragment
from kafkalint.model import Cluster, Managed, Node, platform_of
from kafkalint.model.facts import fact
from kafkalint.model.facts.nodes import brokers
from kafkalint.model.facts.settings import unread_reason
from kafkalint.model.kinds import AuthenticationKind

_EVERYONE = "allow.everyone.if.no.acl.found"
_UNCLEAN_ELECTION = "unclean.leader.election.enable"

_NO_RESTART = frozenset({"no", "none", "false", "Never"})


def managed_settings(cluster: Cluster) -> Managed:
    """Return the platform's settings for the cluster; all absent if it is not managed."""
    return cluster.managed if cluster.managed is not None else Managed("")


def is_in_support(cluster: Cluster, version: Value[str]) -> Value[bool] | None:
    """Return whether the platform still supports `version`; None if the cluster is not managed."""
    platform = platform_of(cluster)
    if cluster.managed is None:
        return None
    if not version.is_known:
        return unknown(version.reason or phrase("unknown.version"), *version.origins)
    if not platform.end_of_support:
        return unknown(phrase("version.end-of-support-unknown"), *version.origins)
    return version.map(lambda text: _is_current(platform.end_of_support.get(text, "")))


def _is_current(last_day: str) -> bool:
    return not last_day or last_day >= versions.AS_OF.isoformat()


def supported_minors(cluster: Cluster) -> tuple[str, ...]:
    """Return the minor Kafka versions that a managed service still supports, oldest first."""
    last_days = platform_of(cluster).end_of_support
    return tuple(minor for minor, last_day in last_days.items() if _is_current(last_day))


@fact
def is_public(cluster: Cluster) -> Value[bool]:
    """Return whether the cluster's brokers are reachable from the internet."""
    value = managed_settings(cluster).public
    return known(False, cluster.anchor) if value.is_absent else value


@fact
def has_clients_without_iam(cluster: Cluster) -> Value[bool]:
    """Return whether clients can connect without IAM; Kafka's ACLs apply only to them."""
    return _uses_authentication(
        cluster, "scram", "mtls", "unauthenticated", "other", otherwise=True
    )


def _uses_authentication(
    cluster: Cluster, *kinds: AuthenticationKind, otherwise: bool
) -> Value[bool]:
    """Return whether one of these authentication kinds is enabled; `otherwise` if none is set."""
    methods = managed_settings(cluster).authentication
    is_enabled = [methods[kind] for kind in kinds if kind in methods]
    return any_of(is_enabled) if is_enabled else known(otherwise, cluster.anchor)


@fact
def authenticates_only_by_iam(cluster: Cluster) -> Value[bool]:
    """Return whether all clients use IAM, so that Kafka's ACLs do not apply."""
    if cluster.managed is None:
        return known(False, cluster.anchor)
    others = [has_clients_without_iam(cluster)]
    encryption = cluster.managed.client_encryption
    if not encryption.is_absent:  # The plaintext port has no IAM.
        others.append(encryption.map(lambda mode: "PLAINTEXT" in mode))
    return negate(any_of(others))


@fact
def accepts_iam(cluster: Cluster) -> Value[bool]:
    """Return whether clients can authenticate with IAM."""
    return _uses_authentication(cluster, "iam", otherwise=False)


@fact
def disables_unauthenticated(cluster: Cluster) -> bool:
    """Return whether unauthenticated access is known to be off; a plaintext port ignores that."""
    return _uses_authentication(cluster, "unauthenticated", otherwise=True).is_false


@fact
def has_authentication(cluster: Cluster) -> Value[bool]:
    """Return whether any kind of authentication is enabled."""
    return _uses_authentication(cluster, "iam", "scram", "mtls", otherwise=False)


@fact
def authentication_methods(cluster: Cluster) -> str:
    """Return the methods that are known to be enabled, such as "IAM/mTLS"; "" if none is."""
    titles: dict[AuthenticationKind, str] = {"iam": "IAM", "scram": "SCRAM", "mtls": "mTLS"}
    return "/".join(
        title
        for method, title in titles.items()
        if _uses_authentication(cluster, method, otherwise=False).is_true
    )


@fact
def inherits_unclean_election(cluster: Cluster) -> Value[bool]:
    """Return whether MSK's default enables unclean leader election.

    Raises:
        Undecided: An unread part of the configuration may override it.
    """
    for node in brokers(cluster)[:1]:
        value = node.settings.get(_UNCLEAN_ELECTION)
        if value is None and node.incomplete_reason:
            reason = unread_reason(node, _UNCLEAN_ELECTION)
            raise Undecided(reason, node.anchor)
        if value is None:
            break
        is_set_to_unknown = is_about(value.reason, _UNCLEAN_ELECTION)
        may_be_default = value.is_default or value.is_unknown
        if may_be_default and not is_set_to_unknown:
            return known(value.need() == "true", *(value.origins or [cluster.anchor]))
    return known(False, cluster.anchor)


@fact
def violates_public_access_rules(cluster: Cluster) -> Value[bool]:
    """Return whether the cluster lacks the authentication, TLS or ACLs needed for public access."""
    violations = [_uses_authentication(cluster, "unauthenticated", otherwise=False)]
    has_acls = _uses_authentication(cluster, "scram", "mtls", otherwise=False).or_else(False)
    if has_acls and brokers(cluster):
        allows_everyone = brokers(cluster)[0].settings.get(_EVERYONE)
        if allows_everyone is not None:
            violations.append(allows_everyone.map(lambda text: text.strip().lower() == "true"))
    for node in cluster.nodes:
        for listener in node.explicit_listeners or ():
            violations.append(listener.protocol.map(lambda name: name == "PLAINTEXT"))
    return any_of(violations)


@fact
def msk_target(cluster: Cluster) -> dict[str, str]:
    """Return the Terraform blocks that `fix --new` sets for encryption and authentication.

    They are empty for a module call, which cannot have blocks.
    """
    keys = ("client_access", "broker_encryption")
    if cluster.module:
        return dict.fromkeys(keys, "")
    blocks = {key: fragment("msk", key) for key in keys}
    if authentication_methods(cluster):
        blocks["client_access"] = fragment("msk", "client_access_with_current_methods")
    return blocks


@fact
def tier(cluster: Cluster) -> Value[str]:
    """Return the cluster type, such as "basic", "standard" or "dedicated"."""
    return managed_settings(cluster).tier


@fact
def has_supported_version(node: Node) -> Value[bool]:
    """Return whether its version still receives fixes: one of the three latest minor releases.

    For a managed cluster, the support of the platform counts.
    """
    platform_support = is_in_support(node.cluster, node.version)
    if platform_support is not None:
        return platform_support
    supported = versions.supported()
    if not node.version.is_known:
        return unknown(node.version.reason or phrase("unknown.version"), *node.version.origins)
    oldest = versions.parts(supported[0])
    current = versions.parts(node.version.data)
    return node.version.map(lambda _: bool(current and oldest and current >= oldest))


@fact
def restarts(node: Node) -> Value[bool]:
    """Return whether the node's explicit or default restart policy restarts it after a crash."""
    container = node.container
    if container is None:
        return node.restart.map(lambda text: text not in _NO_RESTART)
    platform = platform_of(node.cluster)
    for option in platform.restart_options:
        policy: Value[str] = getattr(container, option)
        if not policy.is_absent:
            return policy.map(lambda text: text not in _NO_RESTART)
    if container.incomplete_reason:
        return unknown(container.incomplete_reason, node.anchor)
    reason = NO_REASON
    if platform.restart_default:
        reason = defaults_to(*platform.restart_default)
    elif platform.runs_on_kubernetes:
        reason = phrase("container.restarted-by-kubernetes")
    elif platform.restarts:
        reason = phrase("container.restarted-by-swarm")
    return Value(platform.restarts, (node.anchor,), Provenance.PLATFORM, reason)
