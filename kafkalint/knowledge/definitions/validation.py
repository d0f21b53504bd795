"""Validation of values by the types and validators of Kafka's ConfigDef.

Source: ConfigDef.parseType, Range, ValidString, ValidList and similar validators in Kafka 0.10 to
4.4. Tests compare the results with Kafka's classes.
"""

from functools import lru_cache
from typing import NamedTuple

from kafkalint.core.regex import regex
from kafkalint.knowledge import versions
from kafkalint.knowledge.definitions import settings
from kafkalint.knowledge.definitions.settings import (
    VALUE_BITS,
    WHOLE_NUMBER,
    NotOfTypeError,
    parse_as,
)
from kafkalint.syntax.properties import trimmed

SEPARATELY_CHECKED_KEYS = frozenset(
    """
    advertised.listeners controller.listener.names controller.quorum.bootstrap.servers
    controller.quorum.voters early.start.listeners inter.broker.listener.name
    listener.security.protocol.map listeners
    """.split()
)
"""Listener and voter keys, which have dedicated checks."""

RANGE = regex(r"\[(-?[0-9.]+)?,?\.\.\.(?:,(-?[0-9.]+))?\]( or -1)?")
_VERSION = regex(r"(0\.\d+\.\d+|\d+\.\d+)(?:\.\d+)*(-IV\d+)?")
_PARSED_TYPES = ("boolean", "int", "short", "long", "double")
_ANY_VALUE = ("", "non-null string", "non-empty list")


_LENIENT = frozenset({"allow.everyone.if.no.acl.found"})
"""Keys that Kafka parses outside ConfigDef, accepting any value.

StandardAuthorizer (Kafka 4.1) uses Boolean.parseBoolean, so anything but "true" is false.
"""

_MORE_BOUNDS = {
    "offsets.topic.compression.codec": ("0.10", "", 0, 4),
    "share.coordinator.state.topic.compression.codec": ("4.0", "", 0, 4),
    "share.coordinator.snapshot.update.records.per.snapshot": ("4.0", "4.3", 0, 500),
}
"""Bounds enforced outside ConfigDef: (since version, until version, minimum, maximum).

A codec is an ID of CompressionType.forId. ShareCoordinatorConfig checks the number of records
itself up to Kafka 4.2, and declares the range in its ConfigDef from 4.3.
"""

_CLASS = regex(r"[A-Za-z_$][\w$]*(\.[A-Za-z_$][\w$]*)+")
_REPLICA = regex(r"([0-9]+:[0-9]+)?")
"""An item that ThrottledReplicaListValidator accepts, which may be empty (Kafka 4.1)."""
_THREAD_POOL_VALIDATOR = "The default value of -1 means"
"""The description of a validator in RemoteLogManagerConfig (Kafka 3.9), which states no range."""
_REBALANCE_PROTOCOLS = "group.coordinator.rebalance.protocols"
"""KafkaConfig rejects a list without "classic", which cannot be disabled (Kafka 4.1)."""
_CODECS = ("uncompressed", "zstd", "lz4", "snappy", "gzip", "producer")
_ASSIGNORS = frozenset({"range", "simple", "sticky", "uniform"})
"""The built-in assignors of GroupCoordinatorConfig (Kafka 4.4). It loads any other as a class."""
_NEVER_EMPTY = frozenset({"log.dirs", "group.share.assignors", "control.plane.listener.name"})
_NEVER_EMPTY_SINCE_4_2 = frozenset(
    {"group.consumer.assignors", "group.streams.assignors", "log.dir", _REBALANCE_PROTOCOLS}
)


class Rejection(NamedTuple):
    """The reason why Kafka rejects a value.

    Attributes:
        code: "not-number", "out-of-range", "not-allowed", "empty", "not-class-name" or
            "entry-missing".
        expected: The type, ranges, values or entries that Kafka expects instead.
    """

    code: str
    expected: tuple[str, ...] = ()


@lru_cache(maxsize=8192)
def rejection_of(key: str, text: str, version: str, scope: str = "broker") -> Rejection | None:
    """Return why Kafka `version` rejects `text` as the value of `key`, or None if it accepts it.

    Keys that the version does not have are not checked, nor whether classes and files exist.

    `scope` is a key of `settings.READERS`, such as "broker" or "topic".
    """
    definition = settings.definition(key, version, scope)
    if definition is None or key in SEPARATELY_CHECKED_KEYS or key in _LENIENT:
        return None
    try:
        data = parse_as(text, definition.type)
    except NotOfTypeError:
        if definition.type == "boolean":
            return Rejection("not-allowed", ("true", "false"))
        if WHOLE_NUMBER.fullmatch(trimmed(text)):
            limit = 1 << VALUE_BITS[definition.type]
            bound = f">= {-limit}" if "-" in text else f"<= {limit - 1}"
            return Rejection("out-of-range", (bound,))
        return Rejection("not-number", (definition.type,))
    return _validate(definition, data, version)


def is_class_name(text: str) -> bool:
    """Return whether `text` can be the full name of a class."""
    return bool(_CLASS.fullmatch(trimmed(text)))


def is_restricted(key: str, version: str, scope: str = "broker") -> bool:
    """Return whether Kafka restricts the values of a key."""
    definition = settings.definition(key, version, scope)
    if definition is None or key in SEPARATELY_CHECKED_KEYS or key in _LENIENT:
        return False
    return (
        definition.type in _PARSED_TYPES
        or bool(choices(definition.valid))
        or ", ..., " in definition.valid
    )


def _validate(definition: settings.Definition, data: object, version: str) -> Rejection | None:
    if isinstance(data, (int, float)) and not isinstance(data, bool):
        return _validate_number(definition, data, version)
    if isinstance(data, tuple):
        return _validate_list(definition, data, version)
    return _validate_string(definition, str(data), version) if isinstance(data, str) else None


def _is_within(version: str, since: str, until: str = "") -> bool:
    parts = versions.parts(version) or versions.FIRST
    last = versions.parts(until)
    return parts >= (versions.parts(since) or versions.FIRST) and not (last and parts >= last)


def _validate_number(
    definition: settings.Definition, number: float, version: str
) -> Rejection | None:
    if definition.key in _MORE_BOUNDS:
        since, until, minimum, maximum = _MORE_BOUNDS[definition.key]
        if _is_within(version, since, until) and not minimum <= number <= maximum:
            return Rejection("out-of-range", (f"{minimum}..{maximum}",))
    if definition.valid.startswith(_THREAD_POOL_VALIDATOR) and (number == 0 or number < -1):
        return Rejection("out-of-range", (">= 1", "-1"))
    return _validate_range(definition.valid, number)


def _validate_range(valid: str, number: float) -> Rejection | None:
    """Check a number against a validator description such as "[1,...,10]" or "[1,...] or -1"."""
    match = RANGE.fullmatch(valid)
    if match is None:
        return None
    minimum, maximum, allows_minus_one = match.groups("")
    if allows_minus_one and number == -1:
        return None

    is_too_low = minimum != "" and number < float(minimum)
    is_too_high = maximum != "" and number > float(maximum)
    if not is_too_low and not is_too_high:
        return None
    expected = f"{minimum}..{maximum}" if maximum else f">= {minimum}"
    return Rejection("out-of-range", (expected, "-1") if allows_minus_one else (expected,))


def choices(valid: str) -> tuple[str, ...]:
    """Return the values listed in a validator description such as "[a, b]", if any."""
    text = valid.removeprefix("(case insensitive) ")
    if not text.startswith("[") or ", ..., " in text or "]:[" in text or RANGE.fullmatch(valid):
        return ()
    return tuple(text.strip("[]").split(", "))


def _validate_list(
    definition: settings.Definition, items: tuple[str, ...], version: str
) -> Rejection | None:
    key = definition.key
    if key.endswith(".throttled.replicas"):
        return _validate_throttled_replicas(items)
    if _is_illegally_empty(key, items, version):
        return Rejection("empty")
    if key == _REBALANCE_PROTOCOLS and "classic" not in items and _is_within(version, "3.7"):
        return Rejection("entry-missing", ("classic",))
    if key.endswith(".assignors") and _is_within(version, "3.6"):
        return _validate_assignors(items)
    allowed = choices(definition.valid)
    if allowed and any(item not in allowed for item in items):
        return Rejection("not-allowed", allowed)
    return None


def _is_illegally_empty(key: str, items: tuple[str, ...], version: str) -> bool:
    """Return whether Kafka rejects a list because it is empty or has an empty item.

    Since Kafka 4.2, ConfigDef.ValidList rejects empty items, and each definition declares whether
    its list may be empty.
    """
    if key in _NEVER_EMPTY and not any(items):
        return True
    if not _is_within(version, "4.2"):
        return False
    return "" in items or (key in _NEVER_EMPTY_SINCE_4_2 and not items)


def _validate_throttled_replicas(items: tuple[str, ...]) -> Rejection | None:
    if items == ("*",) or all(map(_REPLICA.fullmatch, items)):
        return None
    return Rejection("not-allowed", ("*", "PARTITION:BROKER"))


def _validate_assignors(items: tuple[str, ...]) -> Rejection | None:
    if all(item in _ASSIGNORS or _CLASS.fullmatch(item) for item in items):
        return None
    return Rejection("not-class-name")


def _validate_string(definition: settings.Definition, word: str, version: str) -> Rejection | None:
    if definition.key in _NEVER_EMPTY and not word:
        return Rejection("empty")
    if definition.type == "class" and not _CLASS.fullmatch(word):
        return Rejection("not-class-name" if word else "empty")
    # Until 3.3, Kafka checks the codec outside ConfigDef.
    if definition.key == "compression.type" and word not in _CODECS:
        return Rejection("not-allowed", _CODECS)
    if definition.valid in _ANY_VALUE or definition.type == "password":
        return None
    return _apply_string_validator(definition.valid, word, version)


def _apply_string_validator(valid: str, word: str, version: str) -> Rejection | None:
    """Check a string against a validator description such as "[a, b]" or "non-empty string"."""
    if valid == "non-empty string":
        return None if word else Rejection("empty")
    if allowed := choices(valid):
        if word in allowed:
            return None
        ignores_case = valid.startswith("(case")
        if ignores_case and word.upper() in (choice.upper() for choice in allowed):
            return None
        return Rejection("not-allowed", allowed)
    if ", ..., " in valid:
        newest = valid.strip("[]").split(", ")[-1]
        return _not_released(word, newest, version)
    return None


def _not_released(word: str, newest: str, version: str) -> Rejection | None:
    """Reject a protocol version that is not a release up to the running one.

    Versions in development are valid only with an IV suffix. Kafka ignores a patch level, and
    counts three numbers as the release in 0.x (MetadataVersion.fromVersionString, Kafka 3.8).
    """
    match = _VERSION.fullmatch(word)
    last = versions.parts(newest if "-IV" in word else version) or versions.FIRST
    parts = versions.parts(word)
    released = versions.released().keys() | {"0.8", "0.9"}
    if match and parts and parts <= last and versions.minor(word) in released:
        return None
    return Rejection("not-allowed", ("0.8.0", "...", version))
