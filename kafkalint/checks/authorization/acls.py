"""The resources of ACLs: their names, their breadth, and the commands that remove them."""

from collections.abc import Iterable
from dataclasses import dataclass

from kafkalint.checks import Problem, Problems, check
from kafkalint.checks.authorization.certificate_subjects import COMMON_NAME_OR_KERBEROS_PRIMARY
from kafkalint.core import shell_words
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Value, absent, all_origins, known, unknown
from kafkalint.core.visible import visible
from kafkalint.model import Acl, Cluster, Topic, platform_of
from kafkalint.model.acl_patterns import FILTER_PATTERN_TYPES, intended_pattern, spelled_type
from kafkalint.model.authorizer import CLUSTER_RESOURCE, Resource
from kafkalint.model.facts import fact, once
from kafkalint.model.facts.authorization import is_for_all_resources
from kafkalint.model.facts.tool_options import admin_options

# Kafka's Topic.MAX_NAME_LENGTH.
_MAX_TOPIC_LENGTH = 249
_ALL_TOPICS = Resource("topic", "*")
_DATA_OPERATIONS = frozenset({"all", "read", "write", "delete", "alter"})
"""The operations that can expose, change or destroy records."""
_WORD = regex(r"[A-Z]?[a-z]+|[A-Z]+(?![a-z])|\d+")
# Our list of common tools that read all topics, often without a consumer group.
REPLICATORS_AND_MONITORS = regex(
    r"\b(?:kafka)?(?:mirror(?:maker)?|mm 2|replicat(?:or|ion)|connect(?:or)?|exporter|lag|"
    r"monitor(?:ing)?|metrics|burrow|audit(?:or)?|cruise ?control|backup|kafka ?ui|akhq|"
    r"kafdrop|kowl|console|schema ?registry|lenses|conduktor)\b"
)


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
    is_for_all_topics = resource_type == "topic" and is_wildcard(acl)
    if is_for_all_topics and not _is_read_by_tool(acl):
        yield Problem("wide-access", origins)
    elif operation == "all" or is_for_all_resources(acl).need():
        yield Problem("more-than-needed", origins)


def _is_read_by_tool(acl: Acl) -> bool:
    """Return whether the ACL lets a mirror, exporter or console read, as its job requires."""
    name = name_words(acl.principal.need())
    return acl.operation.need() == "read" and bool(REPLICATORS_AND_MONITORS.search(name))


def is_wildcard(acl: Acl) -> bool:
    """Return whether an ACL is for all resources of its type. Raises Undecided."""
    return acl.resource_name.need() == "*" and acl.pattern.get() != "prefixed"


def may_allow(acl: Acl) -> bool:
    """Return whether an ACL allows access, or its permission is unknown."""
    return acl.permission.or_else("allow") == "allow"


def may_apply_to_topics(acl: Acl) -> bool:
    """Return whether an ACL is for topics, or its resource type is unknown."""
    return acl.resource_type.or_else("topic") in ("topic", "any")


def name_words(principal: str) -> str:
    """Return the words of a name in lower case, without its organization, host or realm."""
    name = principal.split(":", 1)[-1]
    match = COMMON_NAME_OR_KERBEROS_PRIMARY.search(name)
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
        if not may_apply_to_topics(acl) or not may_allow(acl):
            continue
        if acl.resource_name.is_known and not acl.pattern.is_unknown:
            pattern = Resource("topic", acl.resource_name.data, acl.pattern.or_else("literal"))
            by_pattern.setdefault(pattern, acl)
        else:
            unresolved.append(acl)
    return _TopicAcls(by_pattern, unresolved)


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
