"""The names of outputs that kafkalint understands, from the table `cloud/output-names.json`."""

import re
from collections.abc import Collection, Iterable, Iterator, Sequence
from enum import StrEnum
from functools import cache, lru_cache
from typing import NamedTuple

from kafkalint.core.package_data import json_table
from kafkalint.core.regex import regex

_TABLE = json_table("cloud", "output-names.json")
_ARGUMENTS = json_table("cloud", "outputs.json")
_WORD = regex(r"[A-Z]{2,}s(?![a-z])|[A-Z]+(?![a-z])|[A-Z]?[a-z][a-z\d]*|\d+")
_SPELLING = regex(r"(?a)[a-z][\w-]{0,80}")
"""A key in snake, camel or kebab case."""
_ARN = regex(r"arn:aws[a-z-]*:(?P<service>[\w-]+):[\w-]*:\d*:(?P<resource>[\w-]*)")
_KAFKA_PREFIXES = ("kafka", "msk")
_MAX_COMPOUND_WORDS = 2  # "rabbit_mq", "bootstrap_servers"

BROKER_IDENTITY_KEYS: Sequence[str] = _TABLE["collections"]["brokers"]["identity"]
BROKER_ZONE_KEYS: Sequence[str] = _TABLE["collections"]["brokers"]["zone"]


class Meaning(StrEnum):
    """What a name states about a cluster: a row of the table."""

    BROKERS = "brokers"
    CONTROLLERS = "controllers"
    ZOOKEEPERS = "zookeepers"
    ZOOKEEPER_CONNECT = "zookeeper-connect"
    ZONES = "zones"
    MULTI_AZ = "multi-az"
    RACK_AWARENESS = "rack-awareness"
    REPLICATION_FACTOR = "replication-factor"
    MIN_ISR = "min-isr"
    TLS = "tls"
    AUTHENTICATION = "authentication"
    SASL = "sasl"
    ACLS = "acls"
    ALLOW_EVERYONE = "allow-everyone"
    SECURITY_PROTOCOL = "security-protocol"
    PROPERTIES = "properties"
    TOPICS = "topics"


class CollectionKind(StrEnum):
    """What the objects in a list or map stand for."""

    BROKERS = "brokers"
    TOPICS = "topics"
    CLUSTERS = "clusters"


class Form(StrEnum):
    """The type of value that a name needs."""

    NUMBER = "number"
    HOSTS = "hosts"
    ADDRESSES = "addresses"
    ZONES = "zones"
    BOOLEAN = "boolean"
    SWITCH = "switch"
    PROTOCOL = "protocol"
    PROPERTIES = "properties"


class Term(NamedTuple):
    """The entry of the table that a key matches."""

    meaning: Meaning
    form: Form


class OwnerKind(StrEnum):
    """The kinds of things besides Kafka that a stack can describe with the same names."""

    PRODUCT = "product"
    SERVICE = "service"
    NETWORK = "network"


@lru_cache(maxsize=4096)
def term_of(key: str) -> Term | None:
    """Return the entry that the whole key matches, or None."""
    if not _SPELLING.fullmatch(key):
        return None
    for term, pattern in _patterns().items():
        if pattern.fullmatch(_letters(key)):
            return term
    return None


def term_at(path: Sequence[str | int]) -> Term | None:
    """Return the entry for the last key of a path, which can depend on the object around it."""
    if not path:
        return None
    key = str(path[-1])
    parent = str(path[-2]) if len(path) > 1 else ""
    if key == "config" and (_has_broker_config(parent) or is_cluster_member(path[:-1])):
        return term_of("kafka_config")
    return term_of(key)


def _has_broker_config(key: str) -> bool:
    return "_".join(words(key)) in _TABLE["objects-with-config"]


@lru_cache(maxsize=4096)
def collection_of(key: str) -> CollectionKind | None:
    """Return the kind of collection that the whole key names, whoever owns it, or None."""
    if not _SPELLING.fullmatch(key):
        return None
    for kind, pattern in _collection_patterns().items():
        if pattern.fullmatch(_letters(key)):
            return kind
    return None


def collection_at(path: Sequence[str | int]) -> CollectionKind | None:
    """Return the kind of collection that a path names if the name is Kafka's, or None."""
    if not any(map(has_kafka_prefix, path)):
        return None
    return collection_of(str(path[-1]))


def is_cluster_member(path: Sequence[str | int]) -> bool:
    """Return whether a path is that of a member of a collection such as `kafka_clusters`."""
    if collection_at(path[:-1]) is not CollectionKind.CLUSTERS:
        return False
    # The `clusters` of `kafka_connect` are not Kafka's.
    return has_kafka_prefix(path[-2]) or is_cluster_object(path[-3])


def has_known_name(keys: Collection[str]) -> bool:
    """Return whether a document with these keys, at any depth, can have a name of the table."""
    if "config" in keys and any(map(_has_broker_config, keys)):
        return True
    return any(map(term_of, keys)) or any(map(collection_of, keys))


def is_cluster_object(key: str | int) -> bool:
    """Return whether an object with this key describes a cluster, such as `kafka` or `summary`."""
    if not isinstance(key, str) or not _SPELLING.fullmatch(key):
        return False
    return _object_pattern().fullmatch(_letters(key)) is not None


def has_kafka_prefix(key: str | int) -> bool:
    """Return whether a key starts with `kafka` or `msk`."""
    return str(key).lower().startswith(_KAFKA_PREFIXES)


def is_always_kafka(meaning: Meaning) -> bool:
    """Return whether no other product has such a name."""
    return meaning in _TABLE["always-kafka"]


def mentions_kafka(key: str) -> bool:
    """Return whether a key shows that its stack is about Kafka."""
    return not _compounds(key).isdisjoint(_TABLE["kafka-words"]) or "kafka" in key.lower()


def may_be_about_kafka(content: bytes) -> bool:
    """Return whether the names in a file can form a cluster. This is faster than parsing it."""
    letters = content.lower().translate(None, b"_-")
    return any(mark.encode() in letters for mark in _TABLE["file-marks"])


def may_own(kind: OwnerKind, key: str, meaning: Meaning) -> bool:
    """Return whether a name without a Kafka prefix can belong to an owner of this kind."""
    if "broker" in words(key) and kind is not OwnerKind.PRODUCT:
        return False
    return meaning in _TABLE["owners"][kind]["owns"]


def owners_in_key(key: str) -> Iterator[OwnerKind]:
    """Yield the kinds of owners that the words of a key show."""
    if is_msk_argument(key):
        return
    for kind in OwnerKind:
        if not _compounds(key).isdisjoint(_TABLE["owners"][kind]["words"]):
            yield kind


def owners_in_text(text: str) -> Iterator[OwnerKind]:
    """Yield the kinds of owners that the ARNs in a text show."""
    for arn in _ARN.finditer(text):
        services = {arn["service"], f"{arn['service']}:{arn['resource']}"}
        for kind in OwnerKind:
            if not services.isdisjoint(_TABLE["owners"][kind]["arns"]):
                yield kind


def other_platform(key: str, text: str) -> str:
    """Return the title of the unsupported Kafka service that a key or its text shows, or ""."""
    for title, signs in _TABLE["other-platforms"].items():
        has_domain = any(domain in text for domain in signs["domains"])
        if has_domain or not _compounds(key).isdisjoint(signs["words"]):
            return str(title)
    return ""


def is_msk_argument(key: str | int) -> bool:
    """Return whether a key is an argument or attribute that only MSK's resources have."""
    name = "_".join(words(str(key)))
    return name in _ARGUMENTS["kafka-specific"] or name.startswith("bootstrap_brokers")


def is_about_brokers(keys: Iterable[str]) -> bool:
    """Return whether the value below these keys can hold the address or port of a broker."""
    found: set[str] = set()
    for key in keys:
        found |= _compounds(key)
    if not found.isdisjoint(_TABLE["other-address-words"]):
        return False
    return not found.isdisjoint(_TABLE["broker-address-words"])


def is_printable(key: str) -> bool:
    """Return whether a key in a sensitive output is certainly an attribute's name, and not data."""
    if not _SPELLING.fullmatch(key):
        return False
    return term_of(key) is not None or _known_words().issuperset(words(key))


def suggested_name(meaning: Meaning, tool: str) -> str:
    """Return a name that counts in every stack, in the style of "terraform" or "pulumi"."""
    name = f"kafka_{_TABLE['names'][meaning]['suggested']}"
    return name if tool == "terraform" else _camel_case(words(name))


def with_kafka_prefix(key: str) -> str:
    """Return a key with the prefix `kafka`, in the same style."""
    if "-" in key:
        return f"kafka-{key}"
    if key.islower():
        return f"kafka_{key}"
    return _camel_case(("kafka", key))


@lru_cache(maxsize=4096)
def words(key: str) -> tuple[str, ...]:
    """Split a key in any style into words in lower case."""
    return tuple(word.lower() for word in _WORD.findall(key))


def _camel_case(parts: tuple[str, ...]) -> str:
    first, *others = parts
    return first + "".join(part[0].upper() + part[1:] for part in others)


@lru_cache(maxsize=4096)
def _compounds(key: str) -> frozenset[str]:
    """Return the words of a key, and each pair of adjacent ones as one word."""
    parts = words(key)
    found = set(parts)
    for start in range(len(parts)):
        found.add("".join(parts[start : start + _MAX_COMPOUND_WORDS]))
    return frozenset(found)


def _letters(text: str) -> str:
    return text.replace("_", "").replace("-", "").lower()


@cache
def _patterns() -> dict[Term, re.Pattern[str]]:
    patterns = {}
    for meaning, row in _TABLE["names"].items():
        for form, names in row["forms"].items():
            term = Term(Meaning(meaning), Form(form))
            patterns[term] = _compile(_spellings(names, term.form))
    return patterns


def _spellings(names: Iterable[str], form: Form) -> Iterator[str]:
    for name in names:
        if form is Form.SWITCH:
            yield from (spelling.replace("X", name) for spelling in _TABLE["switch"])
        else:
            yield name.replace("IPS", _TABLE["IPS"])


@cache
def _collection_patterns() -> dict[CollectionKind, re.Pattern[str]]:
    return {kind: _compile([kind]) for kind in CollectionKind}


@cache
def _object_pattern() -> re.Pattern[str]:
    return _compile(_TABLE["objects"])


def _compile(names: Iterable[str]) -> re.Pattern[str]:
    """Convert names in the notation of the table to a pattern for `_letters`."""
    notation = f"{_TABLE['prefix']}({'|'.join(names)})"
    return re.compile(_letters(notation).replace("[", "(").replace("]", ")?"))


@cache
def _known_words() -> frozenset[str]:
    """Return the words of the table's names and objects, and of the provider's arguments."""
    names = [*_TABLE["objects"], *_TABLE["printable-words"], *_TABLE["broker-address-words"]]
    names += list(CollectionKind)
    names += [*_ARGUMENTS["kafka-specific"], *_ARGUMENTS["blocks"], *_ARGUMENTS["texts"]]
    for row in _TABLE["names"].values():
        for spellings in row["forms"].values():
            names += spellings
    return frozenset(words(" ".join(names)))
