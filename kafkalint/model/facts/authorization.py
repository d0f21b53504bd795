"""Authorizers, super users and ACLs.

Kafka: ServerConfigs (authorizer.class.name), StandardAuthorizer.configure (super.users split
by `;`, allow.everyone.if.no.acl.found), SecurityUtils.parseKafkaPrincipal,
DefaultKafkaPrincipalBuilder (the principal of a connection). AclAuthorizer, for ZooKeeper mode,
reads the same two keys and exists from 2.4 to 3.9; SimpleAclAuthorizer was removed in 3.0.
"""

from operator import ne

from kafkalint.core.hosts import is_address
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Value, all_of, all_origins, any_of, derive, known, negate, unknown
from kafkalint.knowledge import versions
from kafkalint.knowledge.jaas import LoginModule
from kafkalint.model import Acl, Cluster, Listener, Node, platform_of
from kafkalint.model.authorizer import EVERY_CLIENT, Resource, is_in_range
from kafkalint.model.facts import fact, once
from kafkalint.model.facts.authentication import (
    CONTROLLER_MECHANISM,
    INTER_BROKER_MECHANISM,
    login_modules,
    requires_authentication,
)
from kafkalint.model.facts.encryption import client_auth
from kafkalint.model.facts.listeners.resolution import listeners
from kafkalint.model.facts.nodes import brokers, is_kraft, kafka_nodes
from kafkalint.model.facts.settings import effective, is_set, text_of
from kafkalint.syntax.placeholders import placeholder

STANDARD = "org.apache.kafka.metadata.authorizer.StandardAuthorizer"
ACL = "kafka.security.authorizer.AclAuthorizer"
SIMPLE = "kafka.security.auth.SimpleAclAuthorizer"
AUTHORIZER_KEY = "authorizer.class.name"
ANONYMOUS = "User:ANONYMOUS"
PLATFORM_AUTHORIZER = "the platform's own"
_CONFLUENT = "io.confluent.kafka.security.authorizer.ConfluentServerAuthorizer"
KEYCLOAK = "io.strimzi.kafka.oauth.server.authorizer.KeycloakAuthorizer"
DENYING_AUTHORIZERS = (
    STANDARD,
    ACL,
    SIMPLE,
    PLATFORM_AUTHORIZER,
    KEYCLOAK,
    "io.strimzi.kafka.oauth.server.authorizer.KeycloakRBACAuthorizer",
    _CONFLUENT,
)
"""The authorizers that deny by default.

Keycloak's deny what no grant allows, or delegate it to Kafka's (strimzi-kafka-oauth, README.md and
KeycloakRBACAuthorizer).
"""
# Distinguished names contain commas too, so only a comma before a type such as "User:" separates.
_PRINCIPAL_SEPARATOR = regex(r"(?:,\s*[A-Z][a-z]+| User):(?=\S)")
ALLOW_EVERYONE_KEY = "allow.everyone.if.no.acl.found"
_FULL_ACCESS = (
    ("topic", ("read", "write")),
    ("cluster", ("alter",)),
    ("cluster", ("cluster_action",)),
)
"""Each entry is a resource type and the operations that together make other ACLs pointless."""
_JAVA_IPV6 = regex(r"(?:[0-9a-f]{1,4}:){7}[0-9a-f]{1,4}(?:%\w+)?$")


@fact
def authorizer(node: Node) -> Value[str]:
    """Return authorizer.class.name; "" if there is none and every client has full access.

    Managed clusters always have the platform's own authorizer.
    """
    if node.cluster.managed is not None:
        return known(PLATFORM_AUTHORIZER, node.anchor)
    if node.software != "kafka":
        return known("", node.anchor)
    class_name = effective(node, "authorizer.class.name")
    if class_name.is_absent:
        return known("", *class_name.origins)
    return class_name


@fact
def has_authorizer(node: Node) -> Value[bool]:
    """Return whether the node has an authorizer."""
    return authorizer(node).map(bool)


@fact
def is_authorizing(cluster: Cluster) -> Value[bool]:
    """Return whether at least one of its nodes has an authorizer."""
    nodes = kafka_nodes(cluster)
    if cluster.running is not None and cluster.running.authorizer.is_false:
        nodes = [node for node in nodes if not node.is_from_files]
    configured = any_of(map(has_authorizer, nodes))
    if nodes and configured.is_known:
        return configured
    if cluster.running is not None and cluster.running.authorizer.is_known:
        return cluster.running.authorizer  # Its responses to ACL requests show it.
    if not nodes and cluster.acls:
        return known(True, cluster.acls[0].anchor)  # Kafka accepts no ACLs without one.
    return configured


@fact
def sets_allow_everyone(node: Node) -> bool:
    """Return whether allow.everyone.if.no.acl.found is set; by default, Kafka denies access.

    A chart's default counts, because the chart writes it to the configuration.
    """
    is_in_chart = node.cluster.platform == "helm" and ALLOW_EVERYONE_KEY in node.settings
    return is_in_chart or is_set(node, ALLOW_EVERYONE_KEY)


@fact
def allows_everyone(node: Node) -> Value[bool]:
    """Return whether allow.everyone.if.no.acl.found opens resources without ACLs to all."""
    setting = text_of(node, ALLOW_EVERYONE_KEY)
    text = setting.get() or ""
    return known(text.lower() == "true", *setting.origins, reason=setting.reason)


@fact
def denies_by_default(cluster: Cluster) -> Value[bool]:
    """Return whether an authorizer keeps resources without ACLs closed to clients.

    Otherwise the first ACL on a resource locks out all other clients, and removing the last one
    opens the resource (Kafka: StandardAuthorizerData.authorize).
    """
    if "acls" in platform_of(cluster).provides:
        return known(True, cluster.anchor)
    nodes = kafka_nodes(cluster)
    if cluster.running is not None:  # Its dedicated controllers are only read on request.
        nodes = [node for node in nodes if node in brokers(cluster) or not node.incomplete_reason]
    if not nodes:
        return unknown(phrase("security.default-not-shown"), cluster.anchor)
    return negate(any_of(map(allows_everyone, nodes)))


@fact
def may_allow_everyone(cluster: Cluster) -> bool:
    """Return whether the cluster is not known to deny by default, so that a first ACL can harm."""
    return not denies_by_default(cluster).is_true


def hides_allow_everyone(node: Node) -> bool:
    """Return whether allow.everyone.if.no.acl.found is set to an unknown value.

    DescribeConfigs hides it, like every key that is not in the broker's ConfigDef.
    """
    return sets_allow_everyone(node) and not allows_everyone(node).is_known


@fact
def super_users(node: Node) -> Value[tuple[str, ...]]:
    """Return the entries of super.users, split at `;`; unknown if any entry is unknown."""
    setting = text_of(node, "super.users")
    text = setting.get() or ""
    users = tuple(entry.strip() for entry in text.split(";") if entry.strip())
    return known(users, *setting.origins)


def is_super_user(cluster: Cluster, principal: str) -> Value[bool]:
    """Return whether every broker lists the principal in super.users, so that no ACL applies."""
    nodes = brokers(cluster)
    if not nodes or principal == EVERY_CLIENT:  # super.users has no wildcards.
        return known(False)
    return all_of([super_users(node).map(lambda users: principal in users) for node in nodes])


def split_principals(entry: str) -> list[str]:
    """Return the principals in an entry of super.users, which commas or spaces may have joined."""
    principals = []
    start = 0
    for separator in _PRINCIPAL_SEPARATOR.finditer(entry):
        principals.append(entry[start : separator.start()].strip(", "))
        start = separator.start()
    principals.append(entry[start:].strip(", "))
    return principals


@fact
def has_anonymous_super_user(node: Node) -> Value[bool]:
    """Return whether User:ANONYMOUS is a super user."""
    return super_users(node).map(lambda users: ANONYMOUS in users)


@fact
def serves_anonymous_super_user(node: Node) -> Value[bool]:
    """Return whether clients without credentials get full access on a listener for clients."""
    return all_of([has_anonymous_super_user(node), serves_anonymous_clients(node)])


def serves_anonymous_clients(node: Node) -> Value[bool]:
    """Return whether a listener for clients requires no credentials."""
    results = []
    for listener in listeners(node):
        accepts_anonymous = negate(requires_authentication(listener))
        results.append(all_of([listener.is_client, accepts_anonymous]))
    return any_of(results)


@fact
def denies_anonymous(node: Node) -> Value[bool]:
    """Return whether an authorizer denies clients without credentials what no ACL allows."""
    authorizes = has_authorizer(node)
    if not authorizes.is_true:
        return authorizes
    allows_anonymous = any_of([allows_everyone(node), has_anonymous_super_user(node)])
    return negate(allows_anonymous)


@fact
def enforces_acls(node: Node) -> Value[bool]:
    """Return whether one of Kafka's own authorizers denies everything that no ACL allows."""
    is_built_in = authorizer(node).map(lambda name: name in (STANDARD, ACL, SIMPLE))
    if not is_built_in.is_true:
        return is_built_in
    return negate(allows_everyone(node))


@fact
def broker_principal(node: Node) -> Value[str]:
    """Return the principal with which the broker connects to others, "User:admin"."""
    if is_set(node, "principal.builder.class"):
        builder = node.settings["principal.builder.class"]
        return unknown(phrase("security.principal-builder"), *builder.origins)
    for listener in listeners(node):
        if listener.is_inter_broker.is_true:
            return _principal(listener, INTER_BROKER_MECHANISM)
    return unknown(phrase("security.inter-broker-listener"), node.anchor)


@once
def controller_principal(listener: Listener) -> Value[str]:
    """Return the principal that nodes have on a controller listener."""
    return _principal(listener, CONTROLLER_MECHANISM)


def _principal(listener: Listener, mechanism_key: str) -> Value[str]:
    protocol = listener.protocol.need()
    origins = listener.protocol.origins
    if protocol == "PLAINTEXT":
        return known(ANONYMOUS, *origins)
    if protocol != "SSL":
        return _sasl_principal(listener, effective(listener.node, mechanism_key))
    if client_auth(listener).or_else("") == "none":
        return known(ANONYMOUS, *origins)
    reason = phrase("security.principal-in-certificate")
    return unknown(reason, *origins)


def _sasl_principal(listener: Listener, mechanism: Value[str]) -> Value[str]:
    if not mechanism.is_known:
        return unknown(mechanism.reason or phrase("unknown.not-set"), *mechanism.origins)
    if mechanism.data in ("GSSAPI", "OAUTHBEARER"):
        reason = phrase("security.principal-at-runtime", mechanism=mechanism.data)
        return unknown(mechanism.reason or reason, *mechanism.origins)
    modules = login_modules(listener, mechanism.data)
    name = _first_username(modules.or_else(()))
    if not name or placeholder(name):
        return unknown(modules.reason or phrase("security.broker-user"), *modules.origins)
    return known(f"User:{name}", *modules.origins)


def _first_username(modules: tuple[LoginModule, ...]) -> str:
    for module in modules:
        if module.options.get("username"):
            return module.options["username"]
    return ""


@fact
def suitable_authorizer(node: Node) -> Value[str]:
    """Return the class of Kafka's own authorizer for the node's mode and version."""
    if versions.at_least(node.version, "4.0").is_true or is_kraft(node).need():
        return known(STANDARD, node.anchor)
    if versions.at_least(node.version, "2.4").is_false:
        return known(SIMPLE, node.anchor)
    return known(ACL, node.anchor)


def can_share_authorizer(source: Node, other: Node) -> bool:
    """Return whether `other` can load the authorizer of `source`, as far as their modes go.

    Kafka has a class for each mode, and a custom authorizer may extend either.
    """
    has_other_mode = derive(ne, is_kraft(source), is_kraft(other)).is_true
    return not has_other_mode or authorizer(source).or_else("") in (_CONFLUENT, KEYCLOAK)


@fact
def is_for_all_resources(acl: Acl) -> Value[bool]:
    """Return whether the ACL's resource is `*`, a one-letter prefix, or the cluster."""
    resource_type = acl.resource_type.need()
    name = acl.resource_name.need()
    is_short_prefix = acl.pattern.or_else("literal") == "prefixed" and len(name) <= 1
    matches_all = name == "*" or is_short_prefix or resource_type == "cluster"
    return known(matches_all, *all_origins((acl.resource_name, acl.pattern)))


@once
def matches_host_ranges(cluster: Cluster) -> bool | None:
    """Return whether ACL hosts may be CIDR ranges (KIP-1276); None if no version is known."""
    result = None
    for broker in brokers(cluster):
        supports_ranges = versions.at_least(broker.version, "4.4")
        if supports_ranges.is_true:
            return True
        if supports_ranges.is_false:
            result = False
    return result


@fact
def host_works(acl: Acl) -> Value[bool]:
    """Return whether the host is `*`, an IP address in Java's notation, or a supported range."""
    if acl.host.is_absent:
        return known(True, *acl.host.origins)
    host = acl.host.or_else("")
    is_range = is_in_range(host, host)  # Only a valid range contains itself.
    if is_range and matches_host_ranges(acl.cluster):
        return known(True, *acl.host.origins)
    return acl.host.map(_is_wildcard_or_ip_address)


def _is_wildcard_or_ip_address(host: str) -> bool:
    if ":" in host:  # Kafka compares texts, and Java writes all eight groups.
        return _JAVA_IPV6.match(host) is not None
    return host == "*" or is_address(host)


@fact
def opens_cluster_to_all(acl: Acl) -> Value[bool]:
    """Return whether the ACL helps every user to use all topics, or to control the cluster.

    Alter on the cluster allows creating any ACL (KafkaApis, CREATE_ACLS). ClusterAction allows
    fetching as a follower, which needs no permission on the topic (KafkaApis.handleFetchRequest).
    """
    results = []
    granted = _full_access_for_all(acl.cluster)
    for (resource_type, operations), is_granted in zip(_FULL_ACCESS, granted, strict=True):
        takes_part = any_of(_covers(acl, "allow", resource_type, name) for name in operations)
        results.append(all_of([takes_part, is_granted]))
    if acl in _acls_that_open_each_topic(acl.cluster):
        results.append(_has_no_other_topics(acl))
    return any_of(results)


def _has_no_other_topics(acl: Acl) -> Value[bool]:
    """Return true if the cluster of an ACL shows all its topics; files may omit some."""
    cluster = acl.cluster
    if cluster.running is not None:
        hidden = cluster.gaps.unknown_topics_reason
        return unknown(hidden, acl.anchor) if hidden else known(True, acl.anchor)
    reason = phrase("security.known-topics-open", path=acl.anchor.path, line=acl.anchor.line)
    return unknown(reason, acl.anchor)


@once
def _acls_that_open_each_topic(cluster: Cluster) -> frozenset[Acl]:
    """Return the ACLs with which all users may read and write each known topic, if they may."""
    acls_by_pattern = _acls_for_all(cluster)
    if not acls_by_pattern:
        return frozenset()

    result: set[Acl] = set()
    for topic in cluster.declared_topics:
        if topic.kind == "internal" or topic.unnamed:
            continue
        patterns = Resource("topic", topic.name).matching_patterns()
        acls = [acl for pattern in patterns for acl in acls_by_pattern.get(pattern, ())]
        for operation in ("read", "write"):
            deciding = [acl for acl in acls if acl.operation.or_else("") in ("all", operation)]
            if {acl.permission.or_else("") for acl in deciding} != {"allow"}:
                return frozenset()
            result.update(deciding)
    return frozenset(result)


def _acls_for_all(cluster: Cluster) -> dict[Resource, list[Acl]]:
    """Return the ACLs for every user and host, by their resource pattern if its name is known."""
    result: dict[Resource, list[Acl]] = {}
    for acl in cluster.acls:
        is_from_any_host = acl.host.is_absent or acl.host.or_else("") == "*"
        is_for_all = acl.principal.or_else("") == EVERY_CLIENT and is_from_any_host
        if is_for_all and acl.resource_name.is_known:
            pattern = "literal" if acl.pattern.is_absent else acl.pattern.or_else("")
            resource = Resource(acl.resource_type.or_else(""), acl.resource_name.data, pattern)
            result.setdefault(resource, []).append(acl)
    return result


@once
def _full_access_for_all(cluster: Cluster) -> list[Value[bool]]:
    """Return for each entry of `_FULL_ACCESS` whether every user has all its operations."""
    acls = [acl for acl in cluster.acls if acl.principal.or_else("") == EVERY_CLIENT]
    granted = []
    for resource_type, operations in _FULL_ACCESS:
        conditions = []
        for operation in operations:
            is_allowed = any_of(_covers(acl, "allow", resource_type, operation) for acl in acls)
            is_denied = any_of(_covers(acl, "deny", resource_type, operation) for acl in acls)
            conditions += [is_allowed, negate(is_denied)]
        granted.append(all_of(conditions))
    return granted


def _covers(acl: Acl, permission: str, resource_type: str, operation: str) -> Value[bool]:
    """Return whether an ACL decides an operation for every user, host and resource of a type."""
    if acl.principal.or_else("") != EVERY_CLIENT:
        return known(False)
    conditions = [
        acl.permission.map(lambda text: text == permission),
        acl.operation.map(lambda text: text in ("all", operation)),
        acl.resource_type.map(lambda text: text == resource_type),
    ]
    if not acl.host.is_absent:
        conditions.append(acl.host.map(lambda host: host == "*"))
    if resource_type != "cluster":
        conditions.append(acl.resource_name.map(lambda name: name == "*"))
        if acl.pattern.is_unknown:
            conditions.append(acl.pattern.propagate())
        conditions.append(known(acl.pattern.or_else("") != "prefixed"))  # Then * is no wildcard.
    return all_of(conditions)
