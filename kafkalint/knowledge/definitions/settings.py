"""Kafka's setting definitions by version: type, default and valid values.

The data in `schemas/data/kafka/` is generated from Kafka's ConfigDefs (docs/dev/kafka-settings.md).
Each scope in `READERS` has one lazily loaded file with one line per key. The line maps each version
that changed the key to its definition, or to null for a removal. A minor version stands for its
newest patch, and `patch_additions.json` lists the keys that its earlier patches lack.
"""

import json
from collections.abc import Callable
from functools import cache, lru_cache
from typing import Any, NamedTuple

from kafkalint.core.errors import ReasonError
from kafkalint.core.package_data import json_table, read_data
from kafkalint.core.phrases import Argument, Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.core.sentences import defaults_to, kafka_release
from kafkalint.core.unknown_reasons import invalid_value
from kafkalint.core.values import HIDDEN, Provenance, Value, absent, unknown
from kafkalint.knowledge import versions
from kafkalint.knowledge.secrets.key_names import is_sensitive
from kafkalint.syntax.placeholders import no_value
from kafkalint.syntax.placeholders import placeholder as first_placeholder
from kafkalint.syntax.properties import trimmed

READERS = {
    "broker": "brokers and controllers",
    "topic": "topics",
    "producer": "producers",
    "consumer": "consumers",
    "admin": "admin clients",
    "connect-worker": "Connect workers",
    "connect-standalone": "standalone Connect workers",
    "mirrormaker": "MirrorMaker",
}
"""The scopes of settings, the most important one first, and the component that reads each."""

_LISTENER = "listener.name."
_CLIENTS_OF_CONNECT = ("producer", "consumer", "admin")
"""The prefixes of the keys that a worker passes to its clients (Connect's Worker, Kafka 4.1)."""

WHOLE_NUMBER = regex(r"[+-]?[0-9]+")
_DECIMAL = regex(r"[+-]?(NaN|Infinity|(\d+\.?\d*|\.\d+)([eE][+-]?\d+)?)[dDfF]?")
"""ConfigDef.parseType uses Double.parseDouble, which also accepts a suffix as in "0.5f"."""
_COMMA = regex(r"(?a)(?<!\s)\s*,\s*")
VALUE_BITS = {"short": 15, "int": 31, "long": 63}


class Definition(NamedTuple):
    """A setting as one version of Kafka defines it.

    `type`: boolean, string, int, short, long, double, list, class or password. `default` is
    text, None where it is null; `has_default` is false where the setting is required.
    `valid` is Kafka's own text of what it takes ("[0,...,100]", "[none, required]"), ""
    where it takes anything. `update`: "read-only", "per-broker" or "cluster-wide" for
    a broker's, "" otherwise.
    """

    key: str
    type: str
    default: str | None = None
    has_default: bool = False
    valid: str = ""
    importance: str = ""
    sensitive: bool = False
    update: str = ""
    deprecated: bool = False
    internal: bool = False


type History = dict[str, Definition | None]
"""Definitions by the version that introduced them; None marks a removal."""


@cache
def _lines(scope: str) -> dict[str, str]:
    """Return each key's history as unparsed JSON, since most are never needed."""
    lines = read_data("schemas", "data", "kafka", f"{scope}.json").decode().splitlines()
    pairs = (line.split('": ', 1) for line in lines if line.startswith('"'))
    return {key[1:]: history.rstrip(",") for key, history in pairs}


def keys(scope: str = "broker") -> tuple[str, ...]:
    """Return every key of any version, sorted."""
    return tuple(sorted(_lines(scope)))


def base_key(key: str, scope: str = "broker") -> str:
    """Strip the `listener.name.<name>.` prefix and any SASL mechanism from a key.

    Source: the two forms of prefix in AbstractConfig.valuesWithPrefixOverride, Kafka 4.1.
    """
    if not key.startswith(_LISTENER):
        return key
    rest = key[len(_LISTENER) :].partition(".")[2]
    table = _lines(scope)
    if rest not in table:
        unprefixed = rest.partition(".")[2]
        if unprefixed in table:
            return unprefixed
    return rest or key


@cache
def history(key: str, scope: str = "broker") -> History:
    """Return a key's definitions by version, resolving listener and client prefixes."""
    client, _, rest = key.partition(".")
    if scope.startswith("connect-") and client in _CLIENTS_OF_CONNECT and rest:
        line = _lines(client).get(rest, "{}")
    else:
        line = _lines(scope).get(base_key(key, scope), "{}")
    return {
        version: entry
        and Definition(
            key,
            has_default="default" in entry,
            sensitive=entry["type"] == "password" or is_sensitive(key),
            **entry,
        )
        for version, entry in json.loads(line).items()
    }


@lru_cache(maxsize=8192)
def definition(key: str, version: str, scope: str = "broker") -> Definition | None:
    """Return a key's definition in a Kafka version, or None if it is undefined.

    Listener prefixes and Connect's client prefixes are resolved. A version outside the data uses
    the closest known version.

    Args:
        key: The name of the setting.
        version: A Kafka version, such as "3.9" or "3.9.1".
        scope: A key of `READERS`, such as "broker" or "topic", as throughout this package.
    """
    if versions.has_patch_level(version):
        first_patch = adding_patch(key, version, scope)
        if versions.release_numbers(version) < versions.release_numbers(first_patch):
            return None
    wanted = max(versions.parts(version) or versions.FIRST, versions.FIRST)
    current = None
    for start, revision in history(key, scope).items():
        if (versions.parts(start) or versions.FIRST) <= wanted:
            current = revision
    return current


def adding_patches(key: str, scope: str = "broker") -> tuple[str, ...]:
    """Return the patch releases that added a key to their minor version, oldest first."""
    additions = json_table("kafka", "patch_additions.json").get(scope, {})
    return tuple(additions.get(base_key(key, scope), ()))


def adding_patch(key: str, version: str, scope: str = "broker") -> str:
    """Return the patch release that added a key to the minor version of `version`, or ""."""
    minor = versions.minor(version)
    patches = adding_patches(key, scope)
    return next((patch for patch in patches if versions.minor(patch) == minor), "")


def added_after(key: str, version: str, scope: str = "broker") -> str:
    """Return the next version that has a key which `version` lacks, or "" if there is none.

    The result has a patch level if a patch release added the key.
    """
    if definition(key, version, scope) is not None:
        return ""
    for minor in versions.known_from(version):
        if definition(key, minor, scope) is not None:
            return adding_patch(key, minor, scope) or minor
    return ""


def exists_in_any_version(key: str, scope: str = "broker") -> bool:
    """Return whether any Kafka version defines `key`, ignoring a listener prefix."""
    return bool(history(key, scope))


@lru_cache(maxsize=256)
def readers(key: str) -> tuple[str, ...]:
    """Return the scopes that define a key; "connect-standalone" only if no other does."""
    if key.startswith(_LISTENER):
        return ("broker",) if exists_in_any_version(key) else ()
    known = [scope for scope in READERS if exists_in_any_version(key, scope)]
    return tuple(scope for scope in known if scope != "connect-standalone" or len(known) == 1)


def since(key: str, scope: str = "broker") -> str:
    """Return the version that introduced a key, or "" if it is unknown or predates the data."""
    first = next(iter(history(key, scope)), "")
    return "" if (versions.parts(first) or (0, 0)) <= versions.FIRST else first


def removed_in(key: str, scope: str = "broker") -> str:
    """Return the first version that no longer has `key`; "" if the newest one has it."""
    last, latest = next(reversed(history(key, scope).items()), ("", None))
    return last if latest is None else ""


def deprecated_in(key: str, scope: str = "broker") -> str:
    """Return the version that deprecated a key, or ""."""
    changes = history(key, scope).items()
    return next((version for version, change in changes if change and change.deprecated), "")


@cache
def type_of(key: str, scope: str = "broker") -> str:
    """Return the type of `key` in the newest version that defines it, or "".

    Values have this type in every version, so that rules handle only one: `listeners` is a list
    even in versions that define it as a string.
    """
    return next((entry.type for entry in reversed(history(key, scope).values()) if entry), "")


def default(key: str, version: Value[str], scope: str = "broker") -> Value[Any]:
    """Return Kafka's typed default for a key, without origins.

    The result is absent if there is no default. For an unknown version, it is unknown unless all
    supported versions that define the key agree.
    """
    minor = versions.minor(version.data) if version.is_known else ""
    return _default_at(key, minor, scope) if minor else _agreed_default(key, scope)


@cache
def _default_at(key: str, minor: str, scope: str) -> Value[Any]:
    return _typed_default(definition(key, minor, scope), scope, kafka_release(minor))


def _typed_default(entry: Definition | None, scope: str, speaker: Argument) -> Value[Any]:
    if entry is None or entry.default is None:
        return absent()
    data = parse_as(entry.default, type_of(entry.key, scope))
    return Value(data, (), Provenance.KAFKA, default_reason(speaker, entry.key, entry.default))


def default_reason(speaker: Argument, key: str, text: str) -> Reason:
    """Describe a default, as in "Kafka 4.1 defaults to log.retention.hours=168".

    `speaker` is the product that supplies the default, and `text` is its value.
    """
    return (
        defaults_to(speaker, f"{key}={text}")
        if text
        else phrase("platform.leaves-empty", source=speaker, key=key)
    )


@cache
def _agreed_default(key: str, scope: str) -> Value[Any]:
    """Return the default shared by all supported versions that define the key."""
    agreed = absent()
    having = [v for v in versions.known_from(versions.OLDEST) if definition(key, v, scope)]
    for version in having:
        value = _typed_default(definition(key, version, scope), scope, "Kafka")
        if version == having[0]:
            agreed = value
        if (value.is_absent, value.known_part) != (agreed.is_absent, agreed.known_part):
            change = phrase(
                "version.default-changed", before=versions.before(version), after=version
            )
            return unknown(phrase("version.also-unknown", reason=change))
    return agreed


def parse(key: str, value: Value[str], scope: str = "broker") -> Value[Any]:
    """Convert a text value to the type of `key`, keeping its origins.

    Invalid text and placeholders give an unknown value. Values of undefined keys stay text.
    """
    if not value.is_known:
        return value
    hidden = value.sensitive or is_sensitive(key)
    placeholder = first_placeholder(value.data)
    if placeholder is not None:
        reason = (
            no_value("", phrase("part.of-value")) if hidden else no_value(value.data, placeholder)
        )
        return unknown(reason, *value.origins)
    try:
        data = parse_as(value.data, type_of(key, scope))
    except NotOfTypeError as problem:
        reason = problem.reason.with_values(text=HIDDEN) if hidden else problem.reason
        return unknown(invalid_value(reason, key), *value.origins)
    return Value(data, value.origins, value.provenance, value.reason, hidden)


def _synonyms() -> dict[str, dict[str, int]]:
    return json_table("kafka", "synonyms.json")


def topic_default_keys() -> set[str]:
    """Return the broker keys that supply the default of any topic key."""
    return {key for keys in _synonyms().values() for key in keys}


def synonyms(topic_key: str) -> tuple[str, ...]:
    """Return the broker keys that supply a topic key's default, in order of precedence."""
    return tuple(_synonyms().get(topic_key, ()))


def factor(topic_key: str, broker_key: str) -> int:
    """Return the multiplier that converts a value of `broker_key` to the unit of `topic_key`."""
    return _synonyms().get(topic_key, {}).get(broker_key, 1)


def scaled(value: Value[Any], unit: int) -> Value[Any]:
    """Multiply a parsed value by its `factor`. Any negative duration means unlimited, or -1.

    Source: KafkaConfig.logRetentionTimeMillis, Kafka 4.1.
    """
    return value.map(lambda number: max(number * unit, -1)) if unit > 1 else value


def alternatives(broker_key: str) -> dict[str, int]:
    """Return equivalent broker keys with their unit factors, in order of precedence.

    `log.retention.hours` is one of {log.retention.ms: 1, …, log.retention.hours: 3600000}.
    """
    return next((keys for keys in _synonyms().values() if broker_key in keys), {broker_key: 1})


def meaning(key: str) -> str:
    """Return the description of a setting, or ""."""
    return str(json_table("kafka", "meanings.json").get(key, ""))


def known_keys() -> tuple[str, ...]:
    """Return the keys that have a description."""
    return tuple(json_table("kafka", "meanings.json"))


def relations() -> dict[str, Any]:
    """Return the constraints between settings and between brokers.

    The entry `of_brokers` maps client settings to their broker equivalents.
    """
    return json_table("kafka", "relations.json")


def hazards() -> list[dict[str, Any]]:
    """Return the values that Kafka accepts although they stop or slow a cluster."""
    entries: list[dict[str, Any]] = json_table("kafka", "hazards.json")["hazards"]
    return entries


class NotOfTypeError(ReasonError, ValueError):
    """The text cannot be parsed as the setting's type."""


def _boolean(text: str) -> bool:
    lowered = text.lower()
    if lowered not in ("true", "false"):
        raise NotOfTypeError(phrase("value.not-boolean", text=text or "an empty value"))
    return lowered == "true"


def _whole(text: str, type_name: str) -> int:
    if not WHOLE_NUMBER.fullmatch(text):
        raise NotOfTypeError(phrase("value.not-number", text=text or "an empty value"))
    number = int(text) if len(text) < 25 else 1 << 64
    if not -(1 << VALUE_BITS[type_name]) <= number < 1 << VALUE_BITS[type_name]:
        raise NotOfTypeError(phrase("value.too-large", text=text))
    return number


def _decimal(text: str) -> float:
    if not _DECIMAL.fullmatch(text):
        raise NotOfTypeError(phrase("value.not-number", text=text or "an empty value"))
    return float(text.rstrip("dDfF"))


def _list(text: str) -> tuple[str, ...]:
    return tuple(_COMMA.split(text)) if text else ()


_PARSERS: dict[str, Callable[[str], Any]] = {
    "boolean": _boolean,
    "short": lambda text: _whole(text, "short"),
    "int": lambda text: _whole(text, "int"),
    "long": lambda text: _whole(text, "long"),
    "double": _decimal,
    "list": _list,
}


def parse_as(text: str, type_name: str) -> Any:
    """Parse text as a ConfigDef type; strings, classes and passwords are only trimmed.

    Raises NotOfTypeError.

    `type_name` is in lowercase, as in "int" or "list".
    """
    reader = _PARSERS.get(type_name, str)
    return reader(trimmed(text))


def is_read_once(key: str) -> bool:
    """Return whether Kafka accepts a dynamic value that its running listeners ignore.

    DefaultSslEngineFactory reads ssl.client.auth when a listener is created, and the key is not
    among SslConfigs.RECONFIGURABLE_CONFIGS. Kafka 4.4 reports the new value, but does not apply it.
    """
    return key.endswith("ssl.client.auth")
