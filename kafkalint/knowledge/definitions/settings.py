"""What Kafka itself says of each of its settings, by version: type, default, what it takes.

The data in `schemas/data/kafka/` was asked of Kafka's own ConfigDefs, version by version (see
docs/kafka-settings.md). Each scope is one file, read when first asked for: "broker", "topic",
"producer", "consumer", "admin", "connect-worker", "connect-standalone", "mirrormaker". It has
one line for each key: the versions that brought or changed it with what it says from then on,
null where it went away.
"""

from __future__ import annotations

import json
from functools import cache, lru_cache
from typing import Any, NamedTuple

from kafkalint.core.package_data import json_table, read_data
from kafkalint.core.values import Provenance, Value, absent, unknown
from kafkalint.knowledge import versions
from kafkalint.knowledge.definitions import validation
from kafkalint.knowledge.secrets.detection import is_sensitive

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


class Definition(NamedTuple):
    """A setting as one version of Kafka defines it.

    `type`: boolean, string, int, short, long, double, list, class or password. `default` is
    text, None where it is null; `has_default` is false where the setting is required.
    `valid` is Kafka's own text of what it takes ("[0,...,100]", "[none, required]"), ""
    where it takes anything. `update_mode`: "read-only", "per-broker" or "cluster-wide" for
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


History = dict[str, Definition | None]
"""By the versions that brought or changed a setting; None where it went away."""


@cache
def _lines(scope: str) -> dict[str, str]:
    """The history of each key as it is written: most are never asked for."""
    lines = read_data("schemas", "data", "kafka", f"{scope}.json").decode().splitlines()
    pairs = (line.split('": ', 1) for line in lines if line.startswith('"'))
    return {key[1:]: history.rstrip(",") for key, history in pairs}


def keys(scope: str = "broker") -> tuple[str, ...]:
    """Every key of any version, sorted."""
    return tuple(sorted(_lines(scope)))


def base_key(key: str, scope: str = "broker") -> str:
    """`ssl.client.auth` of `listener.name.internal.ssl.client.auth`; other keys themselves.

    Of `listener.name.internal.plain.sasl.jaas.config` the mechanism goes too.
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
    """The definition of `key` from each version on, following its prefixes; None if undefined."""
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
    """`key` as Kafka `version` ("4.1", "3.9.1") defines it, None where it does not.

    A listener's own key is defined as the unprefixed one, and `producer.acks` of a Connect
    worker as the producer's. Versions beyond the newest we know take what that one says, and
    versions before the first what the first says.
    """
    wanted = max(versions.parts(version) or versions.FIRST, versions.FIRST)
    current = None
    for start, revision in history(key, scope).items():
        if (versions.parts(start) or versions.FIRST) <= wanted:
            current = revision
    return current


def exists_in_any_version(key: str, scope: str = "broker") -> bool:
    """Whether some version of Kafka knows `key`, with a listener's prefix or without."""
    return bool(history(key, scope))


@lru_cache(maxsize=256)
def readers(key: str) -> tuple[str, ...]:
    """The scopes that have `key` in some version; "connect-standalone" where no other has it."""
    if key.startswith(_LISTENER):
        return ("broker",) if exists_in_any_version(key) else ()
    known = [scope for scope in READERS if exists_in_any_version(key, scope)]
    return tuple(scope for scope in known if scope != "connect-standalone" or len(known) == 1)


def since(key: str, scope: str = "broker") -> str:
    """The version that brought `key`; "" for the first we have data of, and for no key."""
    first = next(iter(history(key, scope)), "")
    return "" if (versions.parts(first) or (0, 0)) <= versions.FIRST else first


def removed_in(key: str, scope: str = "broker") -> str:
    """The first version that no longer has `key`; "" where the newest one has it."""
    last, latest = next(reversed(history(key, scope).items()), ("", None))
    return last if latest is None else ""


def deprecated_in(key: str, scope: str = "broker") -> str:
    """The version whose Kafka calls `key` deprecated first; "" where none does."""
    changes = history(key, scope).items()
    return next((version for version, change in changes if change and change.deprecated), "")


@cache
def type_of(key: str, scope: str = "broker") -> str:
    """The type of `key` in the newest version that has it; "" where none has.

    Values have this type whatever version runs, so that a rule sees one shape: what became
    a list (`listeners`) is one for older versions too.
    """
    return next((each.type for each in reversed(history(key, scope).values()) if each), "")


def default(key: str, version: Value[str], scope: str = "broker") -> Value[Any]:
    """Kafka's default for `key`, typed, with no origins.

    Absent where there is no default (null, or required, or no such key). Where the version is
    not known, all supported ones that have the key must agree; unknown where they do not.
    """
    minor = versions.minor(version.data) if version.is_known else ""
    return _default_at(key, minor, scope) if minor else _agreed_default(key, scope)


@cache
def _default_at(key: str, minor: str, scope: str) -> Value[Any]:
    return _typed_default(definition(key, minor, scope), scope, f"Kafka {minor}")


def _typed_default(entry: Definition | None, scope: str, speaker: str) -> Value[Any]:
    if entry is None or entry.default is None:
        return absent()
    data = validation.read(entry.default, type_of(entry.key, scope))
    return Value(data, (), Provenance.KAFKA, default_reason(speaker, entry.key, entry.default))


def default_reason(speaker: str, key: str, text: str) -> str:
    """What explains a default to people: "Kafka 4.1 defaults to log.retention.hours=168"."""
    return f"{speaker} defaults to {key}={text}" if text else f"{speaker} leaves {key} empty"


@cache
def _agreed_default(key: str, scope: str) -> Value[Any]:
    """What all supported versions that have `key` agree on; one without it does not read it."""
    agreed = absent()
    having = [v for v in versions.known_from(versions.OLDEST) if definition(key, v, scope)]
    for version in having:
        value = _typed_default(definition(key, version, scope), scope, "Kafka")
        if version == having[0]:
            agreed = value
        if (value.is_absent, value.data) != (agreed.is_absent, agreed.data):
            change = f"the default changed between Kafka {versions.before(version)} and {version}"
            return unknown(f"{change}, and the version is not known")
    return agreed


def parse(key: str, value: Value[str], scope: str = "broker") -> Value[Any]:
    """`value` as the type of `key`: bool, int, float, str or tuple of str; origins kept.

    Unknown where the text is not of the type, or holds a placeholder that something else
    fills in. Text of a key that no version defines stays text.
    """
    if not value.is_known:
        return value
    from kafkalint.syntax.placeholders import placeholder as first_placeholder

    hidden = value.sensitive or is_sensitive(key)
    placeholder = first_placeholder(value.data)
    if placeholder is not None:
        shown = "a part of it" if hidden else placeholder
        return unknown(f"{shown} has no value in these files", *value.origins)
    try:
        data = validation.read(value.data, type_of(key, scope))
    except validation.NotOfTypeError as problem:
        return unknown(str(problem), *value.origins)
    return Value(data, value.origins, value.provenance, value.reason, hidden)


def _synonyms() -> dict[str, dict[str, int]]:
    return json_table("kafka", "synonyms.json")


def synonyms(topic_key: str) -> tuple[str, ...]:
    """The broker keys that a topic takes `topic_key` from, the decisive one first."""
    return tuple(_synonyms().get(topic_key, ()))


def factor(topic_key: str, broker_key: str) -> int:
    """What one unit of `broker_key` is in `topic_key`: 3600000 of `log.retention.hours`."""
    return _synonyms().get(topic_key, {}).get(broker_key, 1)


def alternatives(broker_key: str) -> dict[str, int]:
    """The broker keys that set the same as this one, the decisive one first, with their units.

    `log.retention.hours` is one of {log.retention.ms: 1, …, log.retention.hours: 3600000}.
    """
    return next((keys for keys in _synonyms().values() if broker_key in keys), {broker_key: 1})


def meaning(key: str) -> str:
    """What `key` is for; "" where there is no description."""
    return str(json_table("kafka", "meanings.json").get(key, ""))


def known_keys() -> tuple[str, ...]:
    """The keys that have a sentence."""
    return tuple(json_table("kafka", "meanings.json"))


def relations() -> dict[str, Any]:
    """What must hold between the values of several settings, or of several brokers.

    `of_brokers` has, by settings of clients, those of brokers for the same.
    """
    return json_table("kafka", "relations.json")


def hazards() -> list[dict[str, Any]]:
    """Values that Kafka accepts although they stop or slow a cluster."""
    entries: list[dict[str, Any]] = json_table("kafka", "hazards.json")["hazards"]
    return entries
