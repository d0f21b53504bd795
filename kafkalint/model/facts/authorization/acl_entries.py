"""ACLs: what they allow, to which principals, and whether they have an effect.

Kafka: StandardAuthorizerData (an entry matches a principal, a host and a resource literally,
`*` matches all; only patterns of type prefixed match by prefix), AclOperation (ALL is every
operation; READ, WRITE, DELETE and ALTER imply DESCRIBE).
"""

from __future__ import annotations

from bisect import bisect_left
from collections import defaultdict
from collections.abc import Iterable, Sequence

from kafkalint.core import shell_words
from kafkalint.core.regex import regex
from kafkalint.core.values import (
    Origin,
    Undecided,
    Value,
    absent,
    all_of,
    all_origins,
    any_of,
    known,
    unknown,
)
from kafkalint.core.visible import visible
from kafkalint.model import Acl, Cluster, Part, Topic
from kafkalint.model.facts import fact, once, subject
from kafkalint.model.facts.authentication.sasl import mechanisms
from kafkalint.model.facts.listeners.resolved_listeners import listeners

_EVERY_CLIENT = "User:*"
CLUSTER_RESOURCE = "kafka-cluster"
_WIDE = frozenset({"all", "read", "write", "delete", "alter"})
_ADMINISTRATORS = regex(r"(?i)admin|operator|superuser|root")
_REPLICATORS_AND_MONITORS = regex(
    r"(?i)mirror|mm2|replic|connect|export|monitor|metric|lag|burrow|audit|cruise|backup|"
    r"kafka-?ui|akhq|kafdrop|kowl|console|schema-?registry|lens|conduktor"
)
_PLATFORMS_WITH_GROUPED_ACLS = ("strimzi", "kafka", "confluent-cloud")
"""Platforms whose files keep the ACLs of a principal together; Aiven has none for groups."""
_READING = frozenset({"read", "describe", "describe_configs"})
_IPV4 = regex(r"(?:(?:25[0-5]|2[0-4]\d|1?\d?\d)(?:\.(?!$)|$)){4}$")
_IPV6_OF_JAVA = regex(r"(?:[0-9a-f]{1,4}:){7}[0-9a-f]{1,4}(?:%\w+)?$")


class Principal(Part):
    """A principal with ACLs that allow something; `name` is "User:app"."""

    acls: tuple[Acl, ...] = ()


@subject("principal")
def principals(cluster: Cluster) -> Iterable[Principal]:
    """Yield the principals with ACLs that allow something, sorted by name and without User:*."""
    by_name: dict[str, list[Acl]] = {}
    for acl in cluster.acls:
        name, permission = acl.principal.or_else(_EVERY_CLIENT), acl.permission.or_else("allow")
        if name != _EVERY_CLIENT and permission == "allow":
            by_name.setdefault(name, []).append(acl)
    for name, acls in sorted(by_name.items()):
        principal = Principal(name, acls[0].anchor, acls=tuple(acls))
        yield principal.attach(cluster)


@fact
def is_for_all_resources(acl: Acl) -> Value[bool]:
    """Return whether the ACL's resource is `*`, a one-letter prefix, or the cluster."""
    kind, name, pattern = acl.resource_type.need(), acl.resource_name.need(), acl.pattern
    short = pattern.or_else("literal") == "prefixed" and len(name) < 2
    is_whole = name == "*" or short or kind == "cluster"
    return known(is_whole, *all_origins((acl.resource_name, pattern)))


@fact
def is_overbroad(acl: Acl) -> Value[bool]:
    """Return whether the ACL allows all operations, or access to all resources.

    Administrators may do everything; replicators and monitors may read everything.
    """
    if acl.permission.need() != "allow":
        return known(False, *acl.permission.origins)
    name, operation = acl.principal.need(), acl.operation.need()
    is_reader = operation in _READING and _REPLICATORS_AND_MONITORS.search(name)
    if is_reader or _ADMINISTRATORS.search(name):
        return known(False, *acl.principal.origins)
    if operation == "all":
        return known(True, *acl.operation.origins)
    wide = acl.operation.map(lambda name: name in _WIDE)
    is_other = acl.resource_type.map(lambda kind: kind != "cluster")
    return all_of([wide, is_other, is_for_all_resources(acl)])


@fact
def host_works(acl: Acl) -> Value[bool]:
    """Return whether the ACL's host can match a client: `*` or an IP address in Java's notation."""
    if acl.host.is_absent:
        return known(True, *acl.host.origins)
    return acl.host.map(
        lambda host: host == "*" or bool(_IPV4.match(host) or _IPV6_OF_JAVA.match(host))
    )


@fact
def is_named_by_acl(topic: Topic) -> Value[bool]:
    """Return whether an ACL allows access to this topic: by its name, a prefix, or `*`."""
    acls, unclear = _topic_acls(topic.cluster)
    names = [("literal", "*"), ("literal", topic.name)]
    names += [("prefixed", topic.name[:length]) for length in range(len(topic.name[:249]) + 1)]
    if topic.unnamed and acls and names[0] not in acls:
        return unknown(f"the topic name is not known: {topic.unnamed}", topic.anchor)
    for acl in filter(None, map(acls.get, names)):
        return known(True, acl.anchor)
    if unclear is not None:
        return unknown(unclear.resource_name.reason or "not set", unclear.anchor)
    if topic.cluster.unknown_acls_reason:
        meant = _unmatched_acl_origins(topic.cluster)
        if not meant:
            return unknown(topic.cluster.unknown_acls_reason, topic.anchor)
        return known(False, topic.anchor, *meant)
    return known(False, topic.anchor)


@once
def _unmatched_acl_origins(cluster: Cluster) -> tuple[Origin, ...]:
    """Return the locations of ACLs that match no declared topic and may be misspelled."""
    names = sorted(topic.name for topic in cluster.declared_topics if not topic.unnamed)
    return tuple(
        next(iter(acl.resource_name.origins), acl.anchor)
        for (pattern, name), acl in _topic_acls(cluster)[0].items()
        if names and name != "*" and not _covers(pattern, name, names)
    )


def _covers(pattern: str, name: str, topics: Sequence[str]) -> bool:
    """Return whether an ACL pattern matches one of the sorted `topics`."""
    at = bisect_left(topics, name)
    first = topics[at] if at < len(topics) else ""
    return first.startswith(name) if pattern == "prefixed" else first == name


@once
def _topic_acls(cluster: Cluster) -> tuple[dict[tuple[str, str], Acl], Acl | None]:
    """Return the allowing topic ACLs by pattern and name, and one ACL with an unknown name."""
    acls: dict[tuple[str, str], Acl] = {}
    unclear = None
    for acl in cluster.acls:
        kind, permission = acl.resource_type.or_else("topic"), acl.permission.or_else("allow")
        if kind in ("topic", "any") and permission == "allow":
            if acl.resource_name.is_known:
                name = (acl.pattern.or_else("literal"), acl.resource_name.data)
                acls.setdefault(name, acl)
            else:
                unclear = unclear or acl
    return acls, unclear


@fact
def reads_topics(principal: Principal) -> Value[bool]:
    """Return whether an ACL allows it to read a topic."""
    return any_of([_may_read(acl, "topic") for acl in principal.acls])


@fact
def is_replicator_or_monitor(principal: Principal) -> bool:
    """Return whether the name suggests a mirror, exporter or console, which needs no group."""
    return bool(_REPLICATORS_AND_MONITORS.search(principal.name))


@fact
def reads_groups(principal: Principal) -> Value[bool]:
    """Return whether an ACL, of its own or of User:*, allows it to read a consumer group."""
    cluster = principal.cluster
    for name in (principal.name, _EVERY_CLIENT):
        if reader := _group_readers(cluster).get(name):
            return known(True, reader.anchor)
    any_of([_may_read(acl, "group") for acl in principal.acls]).need()
    # With "All" on a topic, it may be a producer.
    is_consumer = any(acl.operation.or_else("") == "read" for acl in principal.acls)
    is_clear = cluster.platform in _PLATFORMS_WITH_GROUPED_ACLS and all(
        acl.principal.is_known for acl in cluster.acls
    )
    if cluster.unknown_acls_reason and not (is_clear and is_consumer):
        return unknown(cluster.unknown_acls_reason, principal.anchor)
    reading = [acl.anchor for acl in principal.acls if _may_read(acl, "topic").or_else(False)]
    return known(False, *reading[:3])


@fact
def only_describes_topics(principal: Principal) -> Value[bool]:
    """Return whether the principal may read a group, but only describe topics."""
    by_principal = _topic_operations(principal.cluster)
    operations = {**by_principal[principal.name], **by_principal[_EVERY_CLIENT]}
    is_consumer = principal.name in _group_readers(principal.cluster)
    is_blind = bool(operations) and operations.keys().isdisjoint(("all", "read", "write"))
    return known(is_consumer and is_blind, *(acl.anchor for acl in operations.values()))


@once
def _topic_operations(cluster: Cluster) -> defaultdict[str, dict[str, Acl]]:
    """Return a sample topic ACL for each principal and operation."""
    operations: defaultdict[str, dict[str, Acl]] = defaultdict(dict)
    for acl in cluster.acls:
        if acl.resource_type.or_else("topic") in ("topic", "any"):
            name = acl.principal.or_else(_EVERY_CLIENT)
            operations[name][acl.operation.or_else("all")] = acl
    return operations


@once
def _group_readers(cluster: Cluster) -> dict[str, Acl]:
    """Return the principals that may read a consumer group, each with an ACL that allows it."""
    readers: dict[str, Acl] = {}
    for acl in cluster.acls:
        if _may_read(acl, "group").or_else(False) and acl.principal.is_known:
            readers.setdefault(acl.principal.data, acl)
    return readers


def _may_read(acl: Acl, kind: str) -> Value[bool]:
    return all_of(
        [
            acl.permission.map(lambda permission: permission == "allow"),
            acl.resource_type.map(lambda name: name in (kind, "any")),
            acl.operation.map(lambda name: name in ("read", "all")),
        ]
    )


@fact
def has_credentials(principal: Principal) -> Value[bool]:
    """Return whether the principal can authenticate, with SCRAM or another mechanism."""
    kind, _, name = principal.name.partition(":")
    running = principal.cluster.running
    if kind != "User" or name in ("*", "ANONYMOUS") or "=" in name or running is None:
        return known(True, principal.anchor)
    if name in running.scram_users.need():
        return known(True, principal.anchor)
    other = _has_non_scram_authentication(principal.cluster)
    if other.or_else(True):
        reason = other.reason or "the user may log in with another mechanism than SCRAM"
        raise Undecided(reason, principal.anchor)
    return known(False, principal.anchor)


@once
def _has_non_scram_authentication(cluster: Cluster) -> Value[bool]:
    """Return whether clients can authenticate with another mechanism than SCRAM."""
    return any_of(
        mechanisms(listener).map(lambda names: not all(n.startswith("SCRAM") for n in names))
        if listener.protocol.or_else("").startswith("SASL")
        else listener.protocol.map(lambda protocol: protocol == "SSL")
        for node in cluster.nodes
        for listener in listeners(node)
        if listener.is_client.or_else(True)
    )


@fact
def resource_pattern(acl: Acl) -> Value[str]:
    """Return the name of the ACL's resource, followed by `*` if it is a prefix."""
    if acl.resource_type.or_else("") == "cluster":
        return known(CLUSTER_RESOURCE, acl.anchor)
    suffix = "*" if acl.pattern.or_else("literal") == "prefixed" else ""
    return acl.resource_name.map(lambda name: name + suffix)


@fact
def removal(acl: Acl) -> Value[str]:
    """Return the command that removes just this ACL; absent unless the cluster is running.

    kafka-acls.sh trims names, and takes "match" and "any" for patterns of several ACLs.
    """
    kind = acl.resource_type.or_else("")
    option = "--user-principal" if kind == "user" else f"--{kind.replace('_', '-')}"
    pattern = acl.pattern.or_else("literal")
    patterns = ("literal",) if kind == "cluster" else ("literal", "prefixed")
    if acl.cluster.running is None or not kind or pattern not in patterns:
        return absent(acl.anchor)
    allow = f"--{acl.permission.need()}"
    words = ["--remove", "--force", f"{allow}-principal", acl.principal.need()]
    words += [f"{allow}-host", acl.host.or_else("*")]
    words += ["--operation", acl.operation.need().title().replace("_", ""), option]
    if option != "--cluster":
        words.append(acl.resource_name.need())
        words += ["--resource-pattern-type", pattern]
    if any(word != visible(word).strip() for word in words):
        return absent(acl.anchor)
    return known(f"kafka-acls.sh {shell_words.join(words)}", acl.anchor)


@fact
def removals(principal: Principal) -> tuple[str, ...]:
    """Return the commands that remove all ACLs that allow the principal something."""
    return tuple(filter(None, (removal(acl).or_else("") for acl in principal.acls)))


def grants_everything_to_all(acl: Acl) -> bool:
    """Return whether the ACL certainly allows every user all operations on all topics."""
    words = (acl.principal, acl.permission, acl.operation, acl.resource_type)
    is_wildcard = [word.or_else("") for word in words] == ["User:*", "allow", "all", "topic"]
    return is_wildcard and bool(is_for_all_resources(acl).or_else(False))
