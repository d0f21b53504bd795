"""Whether Kafka knows a setting and accepts its value, alone and in combination with others.

Most settings are plainly valid, and evaluating rules on each of them would be slow. The subject
"invalid-setting" lists only the others, and those whose validity depends on other settings or on
an unknown version.

Combinations: KafkaConfig.validateValues, GroupCoordinatorConfig, ShareGroupConfig and LogConfig of
Kafka 2.8 to 4.4. The tests compare these checks with those classes.
"""

import math
from collections.abc import Callable, Iterable
from functools import lru_cache
from pathlib import PurePosixPath
from typing import Any, NamedTuple

from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Value, absent, all_origins, known
from kafkalint.knowledge import versions
from kafkalint.knowledge.definitions import settings, unknown_keys, validation
from kafkalint.knowledge.definitions import settings as kafka_settings
from kafkalint.knowledge.platforms import is_unknown_default
from kafkalint.model import Cluster, Node, Setting
from kafkalint.model.facts import fact, once, subject
from kafkalint.model.facts.nodes import is_broker, is_kraft, possible_versions
from kafkalint.model.facts.releases import possible_versions_for
from kafkalint.model.facts.settings import effective, is_set
from kafkalint.model.facts.storage.data_directories import (
    configured_log_directories,
    normalize_path,
)
from kafkalint.syntax.placeholders import placeholder

# An ignored security setting may remove a protection, whatever importance Kafka assigns to it.
_SECURITY_PREFIXES = (
    "authorizer.",
    "delegation.",
    "password.",
    "sasl.",
    "ssl.",
    "super.",
    "zookeeper.set.",
)
_ADDRESSES = ("zookeeper.connect", "advertised.host.name", "host.name")
"""Settings without a type of their own that stop Kafka if there are quotes around them."""
_QUOTED = regex(r"""\s*(["'])(.+)\1\s*""")
_NO_COMMA = regex(r"(?<=\w)(?:;|[ \t])(?=(?:[A-Za-z0-9.-]{1,253}|\[[0-9A-Fa-f:]{2,39}\]):\d)")

_OVERRIDES = "max.connections.per.ip.overrides"
_PARTITION_SUFFIX = regex(r"-\d+\Z")
_LEVELS = ("INFO", "DEBUG", "TRACE")
_OVERRIDE_ENTRY = regex(r"\s*[0-9a-zA-Z\-%._:]*\s*:\s*[+-]?\d+\s*")


@subject("invalid-setting")
def all_invalid_settings(cluster: Cluster) -> Iterable[Setting]:
    """Return every written setting that may be invalid, deprecated or without effect."""
    return (setting for node in cluster.nodes for setting in invalid_settings(node))


@fact
def invalid_settings(node: Node) -> tuple[Setting, ...]:
    """Return the node's explicit settings that may be invalid, deprecated or ignored."""
    if node.software != "kafka":
        return ()
    suspects = []
    for key, value in node.settings.items():
        if _is_written(key, value, node):
            is_valid = _is_valid(key, value.or_else(None), possible_versions_for(node, key))
            location = value.origins[0] if value.origins else node.anchor
            setting = Setting(key, location, node=node, value=value)
            if not is_valid or (_may_conflict(key) and not conflict(setting).is_absent):
                suspects.append(setting)
    return tuple(suspects)


def _is_written(key: str, value: Value[str], node: Node) -> bool:
    """Return whether a user set the value, rather than an image or a platform."""
    if value.is_unknown:
        supplied = is_unknown_default(value.reason, key)
        return bool(value.origins) and value.origins[0] != node.anchor and not supplied
    return not (value.is_default or value.is_absent)


@lru_cache(maxsize=8192)
def _is_valid(key: str, text: str | None, possible: tuple[str, ...]) -> bool:
    """Return whether each version has `key`, not deprecated, and accepts `text`."""
    if not kafka_settings.exists_in_any_version(key):
        return not is_only_topic_key(key) and bool(unknown_keys.owner(key))
    if address_typo(key, text or "")[0] or not (text or "").isascii():
        return False
    deprecated = unknown_keys.deprecated_in(key)
    if deprecated and is_at_least(possible[-1], deprecated):
        return False
    # The other versions have the same definition as their predecessor.
    distinct = {possible[0], *kafka_settings.history(key)}
    return all(_accepts(version, key, text) for version in possible if version in distinct)


def _accepts(version: str, key: str, text: str | None) -> bool:
    """Return whether a version has the key and accepts `text`, or any value if that is unknown."""
    if kafka_settings.definition(key, version) is None:
        return False
    if text is None or placeholder(text) is not None:
        return not validation.is_restricted(key, version)
    return not validation.rejection_of(key, text, version)


def is_only_topic_key(key: str) -> bool:
    """Return whether topics have the setting and brokers do not."""
    exists = kafka_settings.exists_in_any_version
    return exists(key, "topic") and not exists(key)


def version_origins(setting: Setting) -> tuple[Origin, ...]:
    """Return the locations of the setting and, if written, of the version."""
    version = (origin for origin in setting.node.version.origins if origin != setting.node.anchor)
    return tuple(dict.fromkeys((setting.anchor, *version)))


def is_at_least(version: str, lowest: str) -> bool:
    """Return whether `version` is `lowest` or later."""
    return (versions.parts(version) or versions.FIRST) >= (versions.parts(lowest) or versions.FIRST)


def versions_since_added(key: str, possible: tuple[str, ...]) -> tuple[str, ...]:
    """Return those of `possible` that are not older than the key; all of them if each is."""
    since = kafka_settings.since(key)
    recent = tuple(version for version in possible if not since or is_at_least(version, since))
    return recent or possible


def is_too_new(setting: Setting) -> bool:
    """Return whether the node's version is too old for the key, not too new."""
    return bool(required_version(setting))


def required_version(setting: Setting) -> str:
    """Return the next version with the key if the node's is too old for it, otherwise ""."""
    newest = possible_versions_for(setting.node, setting.name)[-1]
    return kafka_settings.added_after(setting.name, newest)


@fact
def is_harmless_leftover(setting: Setting) -> bool:
    """Return whether ignoring it changes nothing, for example because its successors are set."""
    advice = unknown_keys.replacement_advice(setting.name)
    successors = {word for word in advice.instead.split() if "." in word or word == "listeners"}
    are_set = bool(successors) and successors <= setting.node.settings.keys()
    return not is_too_new(setting) and (advice.is_harmless or are_set)


@fact
def is_of_minor_importance(setting: Setting) -> bool:
    """Return whether a non-security setting is too new, long removed or of lower importance."""
    name = kafka_settings.base_key(setting.name)
    if name.startswith(_SECURITY_PREFIXES):
        return False
    if is_too_new(setting) or unknown_keys.predates_data(name):
        return True
    removed_in = kafka_settings.removed_in(name)
    definition = kafka_settings.definition(
        name, versions.before(removed_in) if removed_in else versions.NEWEST
    )
    return definition is not None and definition.importance != "high"


def address_typo(key: str, text: str) -> tuple[str, str]:
    """Return the problem code and the correction of a malformed address, or two empty strings."""
    if key in _ADDRESSES and (inner := _QUOTED.fullmatch(text)):
        return "quoted", inner[2]
    if key == "zookeeper.connect" and _NO_COMMA.search(text):
        return "wrong-separator", _NO_COMMA.sub(",", text)
    return "", ""


class Conflict(NamedTuple):
    """A value that Kafka rejects, with the values or other settings that it has to fit."""

    code: str
    key: str
    value: object
    expected: tuple[str, ...] = ()


class _Constraint(NamedTuple):
    """A check whose `validate` returns the conflict, if any, between the values of `keys`.

    Brokers make some checks only `at_start`, after they have parsed their settings.
    """

    keys: tuple[str, ...]
    validate: Callable[..., Conflict | None]
    at_start: bool = False


def _ordered(
    less: str, more: str, is_strict: bool = False, off: float = -math.inf, at_start: bool = False
) -> _Constraint:
    """Build a check that `less` <= `more` (< if `is_strict`), skipped if `more` <= `off`."""

    def validate(_: Node, low: Any, high: Any) -> Conflict | None:
        is_ignored = low is None or high is None or high <= off
        if is_ignored or low < high or (low == high and not is_strict):
            return None
        return Conflict("too-high-for-setting", less, low, (f"{more}={high}",))

    return _Constraint((less, more), validate, at_start)


def _allowed(ranges: tuple[str, ...], is_valid: Callable[[Any], bool], *keys: str) -> _Constraint:
    """Build a check that the first of `keys` with a value satisfies `is_valid`."""

    def validate(_: Node, *values: Any) -> Conflict | None:
        set_pairs = (pair for pair in zip(keys, values, strict=True) if pair[1] is not None)
        key, number = next(set_pairs, (keys[-1], 1))
        return None if is_valid(number) else Conflict("out-of-range", key, number, ranges)

    return _Constraint(keys, validate)


def _requires(key: str, trigger: object, required: str, at_start: bool = False) -> _Constraint:
    def validate(_: Node, value: object, other: object) -> Conflict | None:
        is_missing = value == trigger and not other
        return Conflict("setting-required", key, value, (required,)) if is_missing else None

    return _Constraint((key, required), validate, at_start)


def _check_cleaner_buffer(_: Node, buffer: int, threads: int) -> Conflict | None:
    if threads == 0:
        return Conflict("out-of-range", "log.cleaner.threads", threads, (">= 1",))
    # KafkaConfig requires more than 1 MiB per cleaner thread.
    if buffer // threads > 1 << 20:
        return None
    other = f"log.cleaner.threads={threads}"
    return Conflict("cleaner-buffer-small", "log.cleaner.dedupe.buffer.size", buffer, (other,))


def _check_overrides(_: Node, text: str | None) -> Conflict | None:
    is_valid = all(map(_OVERRIDE_ENTRY.fullmatch, (text or ":0").split(",")))
    return None if is_valid else Conflict("not-allowed", _OVERRIDES, text, ("HOST:NUMBER",))


def _check_acks(_: Node, acks: int, factor: int) -> Conflict | None:
    key = "offsets.commit.required.acks"
    other = f"offsets.topic.replication.factor={factor}"
    if acks < -1:
        return Conflict("out-of-range", key, acks, (f"-1..{factor}",))
    return Conflict("too-high-for-setting", key, acks, (other,)) if acks > factor else None


def _check_migration(node: Node, is_on: bool) -> Conflict | None:
    key = "zookeeper.metadata.migration.enable"
    is_lost = is_on and is_kraft(node).or_else(False) and "zookeeper.connect" not in node.settings
    return Conflict("setting-required", key, is_on, ("zookeeper.connect",)) if is_lost else None


def _check_message_format(_: Node, protocol: str, message_format: str) -> Conflict | None:
    """Check that the inter-broker protocol supports the message format."""
    if _record_version(message_format) <= _record_version(protocol):
        return None
    other = f"inter.broker.protocol.version={protocol}"
    return Conflict("too-high-for-setting", "log.message.format.version", message_format, (other,))


def _record_version(release: str) -> int:
    """Return the record version of a release (MetadataVersion); it changed in 0.10 and 0.11."""
    numbers = versions.parts(release) or (1, 0)
    return (numbers >= (0, 10)) + (numbers >= (0, 11))


def _check_cordoned(node: Node, cordoned: tuple[str, ...] | None) -> Conflict | None:
    """Check that cordoned.log.dirs (Kafka 4.3) is `*` or a subset of log.dirs."""
    if not cordoned:
        return None
    key = "log.dirs" if "log.dirs" in node.settings else "log.dir"
    log_dirs = effective(node, key).or_else(cordoned)
    if cordoned == ("*",) or all(entry in log_dirs for entry in cordoned):
        return None
    directories = (log_dirs,) if isinstance(log_dirs, str) else log_dirs
    return Conflict("not-allowed", "cordoned.log.dirs", cordoned, ("*", *directories))


def _check_metadata_directory(node: Node, path: str | None) -> Conflict | None:
    """Check that no log directory contains it: LogManager loads subdirectories as partitions."""
    if not path or not is_kraft(node).is_true:
        return None
    metadata = PurePosixPath(normalize_path(path))
    for directory in configured_log_directories(node):
        if not directory.path.is_known:
            continue
        parent = PurePosixPath(normalize_path(directory.path.data))
        if parent not in metadata.parents:
            continue
        subdirectory = metadata.relative_to(parent).parts[0]
        if not _PARTITION_SUFFIX.search(subdirectory):
            return Conflict("inside-log-directory", "metadata.log.dir", path, (str(parent),))
    return None


def _check_authorizer(_: Node, name: str | None) -> Conflict | None:
    is_valid = not name or validation.is_class_name(name)
    return None if is_valid else Conflict("not-class-name", "authorizer.class.name", name)


def _check_recording_level(_: Node, level: str | None) -> Conflict | None:
    is_valid = (level or "INFO").upper() in _LEVELS
    return None if is_valid else Conflict("not-allowed", "metrics.recording.level", level, _LEVELS)


_CONSTRAINTS = (
    *(_ordered(**relation) for relation in settings.relations()["ordered"]),
    _Constraint(("log.cleaner.dedupe.buffer.size", "log.cleaner.threads"), _check_cleaner_buffer),
    _requires("max.connections.per.ip", 0, _OVERRIDES),
    _Constraint((_OVERRIDES,), _check_overrides),
    _Constraint(("offsets.commit.required.acks", "offsets.topic.replication.factor"), _check_acks),
    _Constraint(("zookeeper.metadata.migration.enable",), _check_migration),
    _Constraint(("cordoned.log.dirs",), _check_cordoned),
    _Constraint(
        ("inter.broker.protocol.version", "log.message.format.version"), _check_message_format
    ),
    _allowed(
        (">= 1", "-1"),
        lambda number: number != 0,
        *("log.retention.ms", "log.retention.minutes", "log.retention.hours"),
    ),
    _allowed((">= 1",), lambda number: number >= 1, "log.roll.ms", "log.roll.hours"),
    _allowed((">= 0",), lambda number: number >= 0, "log.roll.jitter.ms", "log.roll.jitter.hours"),
    _requires(
        "remote.log.storage.system.enable",
        True,
        "remote.log.storage.manager.class.name",
        at_start=True,
    ),
    _Constraint(("metrics.recording.level",), _check_recording_level, at_start=True),
    _Constraint(("authorizer.class.name",), _check_authorizer, at_start=True),
    _Constraint(("metadata.log.dir",), _check_metadata_directory, at_start=True),
)


def _index_constraints() -> dict[str, list[_Constraint]]:
    by_key: dict[str, list[_Constraint]] = {}
    for constraint in _CONSTRAINTS:
        for key in constraint.keys:
            by_key.setdefault(key, []).append(constraint)
    return by_key


_CONSTRAINTS_BY_KEY = _index_constraints()


def _may_conflict(key: str) -> bool:
    """Return whether Kafka checks the key in combination with others."""
    return key in _CONSTRAINTS_BY_KEY


@once
def conflict(setting: Setting) -> Value[Conflict]:
    """Return the conflict of `setting` with others of its node; absent if there is none.

    Of two settings in conflict, only the first that is written is reported. Settings that an
    incomplete file leaves out are assumed to fit.
    """
    node = setting.node
    if node.defaults is not None:  # A running node started with these values.
        return absent(*setting.value.origins)
    first_unknown = None
    for constraint in _CONSTRAINTS_BY_KEY.get(setting.name, ()):
        explicit_keys = [key for key in constraint.keys if is_set(node, key)]
        if explicit_keys[:1] != [setting.name] or not _has_all(node, constraint.keys):
            continue
        violation = _violation(constraint, node)
        if violation.is_known:
            origins = all_origins(node.settings[key] for key in explicit_keys)
            return known(violation.data, *dict.fromkeys((setting.anchor, *origins)))
        if violation.is_unknown and first_unknown is None:
            first_unknown = violation
    return first_unknown or absent(*setting.value.origins)


def _violation(constraint: _Constraint, node: Node) -> Value[Conflict]:
    """Return the conflict between the node's values; unknown if a value that it sets is unknown."""
    values = {key: effective(node, key) for key in constraint.keys}
    for key, value in values.items():
        if value.is_unknown and key in node.settings:
            return value.propagate()
    if any(value.is_unknown for value in values.values()):
        return absent()
    if constraint.at_start and not is_broker(node).is_true:
        return absent()
    result = constraint.validate(node, *(value.get() for value in values.values()))
    return absent() if result is None else known(result)


def _has_all(node: Node, keys: tuple[str, ...]) -> bool:
    """Return whether every possible version of the node has all of the keys.

    A file that sets a key is meant for a version that has it, even if it states none.
    """
    possible = possible_versions(node)
    for key in keys:
        if is_set(node, key):
            possible = versions_since_added(key, possible)
    ends = {possible[0], possible[-1]}
    return all(settings.definition(key, version) is not None for key in keys for version in ends)
