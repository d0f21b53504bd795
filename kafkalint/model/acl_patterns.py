"""The ACL pattern that matches what a name with `*` was meant to match."""

from collections.abc import Sequence
from dataclasses import dataclass
from fnmatch import fnmatchcase

from kafkalint.core.regex import regex
from kafkalint.model.authorizer import CLUSTER_RESOURCE
from kafkalint.model.topics import Acl

FILTER_PATTERN_TYPES = ("match", "any")
"""The types that only select existing ACLs. Kafka's ResourcePattern rejects them."""

_REGEX_WILDCARD = regex(r"(?<![A-Za-z0-9])\.\*")
"""A `.*` whose dot does not end a word, and so is not a separator within a name."""
_SEPARATORS = (".", "-", "_")
_PLAIN_NAME = regex(r"[^*?+|(){},\[\]\\]+")


@dataclass(frozen=True)
class IntendedPattern:
    """The replacement for the name and pattern type of an ACL.

    Attributes:
        name: The resource name; "" if it is unknown or no single ACL can express it.
        type: "literal" or "prefixed", as the ACL's platform spells it.
        topics: Without a name, the declared topics that need one ACL each.
    """

    name: str
    type: str
    topics: tuple[str, ...] = ()


def intended_pattern(acl: Acl) -> IntendedPattern:
    """Return the pattern for a name that is written as a glob or a regular expression."""
    literal = spelled_type(acl, "literal")
    resource_type = acl.resource_type.or_else("")
    if resource_type == "cluster":
        return IntendedPattern(CLUSTER_RESOURCE, literal)
    name = acl.resource_name.or_else("")
    declared = acl.cluster.declared_topics if resource_type == "topic" else ()
    topics = [topic.name for topic in declared if not topic.unnamed]
    if "*" not in name:
        is_prefix = name not in topics and name.endswith(_SEPARATORS)
        return IntendedPattern(name, spelled_type(acl, "prefixed") if is_prefix else literal)
    glob = _as_glob(name, topics)
    prefix = glob.rstrip("*")
    if not prefix:
        return IntendedPattern("*", literal)
    if _PLAIN_NAME.fullmatch(prefix):
        return IntendedPattern(prefix, spelled_type(acl, "prefixed"))
    return IntendedPattern("", literal, _matching(glob, topics))


def spelled_type(acl: Acl, pattern_type: str) -> str:
    """Return "literal" or "prefixed" in the spelling that the ACL's platform accepts."""
    if acl.provisioned is not None:
        is_confluent = acl.provisioned.type == "confluent_kafka_acl"
        return pattern_type.upper() if is_confluent else pattern_type.title()
    is_user_resource = acl.cluster.platform == "strimzi" and acl.cluster.running is None
    return "prefix" if is_user_resource and pattern_type == "prefixed" else pattern_type


def _as_glob(name: str, topics: Sequence[str]) -> str:
    """Return the name as a glob. The topics decide whether the dot in `orders.*` is literal."""
    unanchored = name.removeprefix("^").removesuffix("$")
    from_regex = unanchored.replace(".*", "*").replace("\\.", ".")
    if unanchored != name or "\\." in name:
        return from_regex
    glob = _REGEX_WILDCARD.sub("*", name)
    if _matching(from_regex, topics) and not _matching(glob, topics):
        return from_regex
    return glob


def _matching(glob: str, topics: Sequence[str]) -> tuple[str, ...]:
    return tuple(topic for topic in topics if fnmatchcase(topic, glob))
