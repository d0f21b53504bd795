"""Owners, replacements and spelling suggestions for keys that brokers do not define.

`schemas/data/kafka/history.json` lists them by scope and key; "zookeeper.*" covers all unlisted
keys with that prefix. Versions come from `settings`, except for keys older than its data.
"""

from __future__ import annotations

from functools import cache, lru_cache
from typing import Any, NamedTuple

from kafkalint.core.package_data import json_table
from kafkalint.core.regex import regex
from kafkalint.knowledge import versions
from kafkalint.knowledge.definitions import settings

# Keys in Java package notation belong to plugins or the JVM, so they are not typos.
_JAVA = ("com.", "io.", "java.", "javax.", "net.", "org.", "sun.")

_PER_LISTENER_KEYS = (  # valuesWithPrefixOverride in SocketServer; ListenerReconfigurableConfigs
    "ssl.",
    "sasl.",
    "principal.builder.class",
    "connections.max.reauth.ms",
    "max.connections",
    "max.connection.creation.rate",
    "num.network.threads",
)
_SEPARATORS = regex(r"[-_/ ]+|(?<=[a-z])(?=[A-Z])")
_IMAGE_FILES = regex(r"(listener\.name\.\S+?\.)?ssl\.\w+\.(filename|credentials)")


def owner(key: str) -> str:
    """Return the component that reads keys with this prefix; "" if none is known."""
    if key.startswith(_JAVA):
        return "the code that uses this name"
    if _IMAGE_FILES.fullmatch(key):
        return "Confluent's images, which derive ssl.*.location and ssl.*.password from it"
    # Kafka passes every key on to its plug-ins.
    owners = json_table("kafka", "owners.json")
    return next((who for start, who in owners.items() if key.startswith(start)), "")


def is_per_listener(key: str) -> bool:
    """Return whether a key can be overridden as `listener.name.<name>.<key>`."""
    per_address = key.startswith("max.connections.per.ip")
    return key.startswith(_PER_LISTENER_KEYS) and not per_address


def clients(key: str) -> tuple[str, ...]:
    """Return the non-broker components that define a key, such as "producers"."""
    everybody = settings.readers(settings.base_key(key))
    readers = [scope for scope in everybody if scope not in ("broker", "topic")]
    prefix, _, rest = key.partition(".")
    scope = {"connect": "connect-worker"}.get(prefix, prefix)
    if not readers and scope in ("connect-worker", "producer", "consumer", "admin") and rest:
        readers = [scope] if settings.exists_in_any_version(rest, scope) else []
    return tuple(settings.READERS[scope] for scope in readers)


@lru_cache(maxsize=256)
def nearest(key: str, scope: str = "broker") -> str:
    """Return the defined key that `key` probably misspells, or "".

    A match may differ in separators, case, word order, one typo, or one missing or extra word.

    The limits are our choice: at most two edits, and fewer in short words, which are easily turned
    into unrelated ones. An ambiguous match is dropped, because a wrong key is worse than none.
    """
    if key.startswith("listener.name."):
        start, _, rest = key.removeprefix("listener.name.").partition(".")
        similar = nearest(rest) if rest else ""
        return f"listener.name.{start}.{similar}" if similar else ""
    words = _SEPARATORS.sub(".", key.strip(".")).lower().replace("..", ".").split(".")
    typos: dict[str, int] = {}
    longer = []
    shorter = []
    for name, parts in _words_by_key(scope).items():
        extra = [word for word in words if word not in parts]
        missing = [word for word in parts if word not in words]
        if "".join(parts) == "".join(words) or (len(parts) == len(words) and not extra + missing):
            return name
        if len(extra) == len(missing) == 1 and len(key) >= 5:
            edits = edit_distance(extra[0], missing[0], 2)
            is_begun = extra[0].startswith(missing[0]) or missing[0].startswith(extra[0])
            if edits < 3 and (is_begun or 3 * edits <= max(len(extra[0]), len(missing[0]))):
                typos[name] = edits
        elif len(words) > 1 and [word for word in parts if word not in missing[:1]] == words:
            longer.append(name)
        elif len(parts) > 2 and len(extra) == 1 and not missing:
            shorter.append(name)
    least = min(typos.values(), default=0)
    near = [name for name, edits in typos.items() if edits == least]
    text = ".".join(words)
    split = [  # a typo involving a dot
        name
        for name, parts in _words_by_key(scope).items()
        if len(parts) != len(words) and abs(len(name) - len(text)) < 3 and len(text) >= 10
        if edit_distance(text, name, 2) < 3
    ]
    return next((similar[0] for similar in (near, split, longer, shorter) if len(similar) == 1), "")


@cache
def _words_by_key(scope: str) -> dict[str, tuple[str, ...]]:
    return {key: tuple(key.split(".")) for key in settings.keys(scope)}


def edit_distance(name: str, other: str, limit: int) -> int:
    """Return the edit distance, counting transpositions, capped at `limit` + 1."""
    before: list[int] = []
    line = list(range(len(other) + 1))
    for i, letter in enumerate(name, 1):
        earlier = before
        before = line
        line = [i]
        for j, wanted in enumerate(other, 1):
            best = min(before[j] + 1, line[j - 1] + 1, before[j - 1] + (letter != wanted))
            if i > 1 and j > 1 and letter == other[j - 2] and name[i - 2] == wanted:
                best = min(best, earlier[j - 2] + 1)
            line.append(best)
        if min(line) > limit:
            return limit + 1
    return min(line[-1], limit + 1)


class Advice(NamedTuple):
    """Migration notes for a setting. Missing texts are "".

    Attributes:
        instead: The replacement setting or action.
        left_in: The effect of keeping the setting after its removal.
        is_harmless: Whether keeping it loses no intended behaviour.
        deprecated: The deprecating version, if `settings` lacks it.
        gone: The removing version, if `settings` lacks it.
    """

    instead: str = ""
    left_in: str = ""
    is_harmless: bool = False
    deprecated: str = ""
    gone: str = ""


def _table(scope: str) -> dict[str, dict[str, Any]]:
    return dict(json_table("kafka", "history.json").get(scope, {}))


@cache
def replacement_advice(key: str, scope: str = "broker") -> Advice:
    """Return the migration notes for a key, which are empty for most keys."""
    table = _table(scope)
    entry = table.get(key)
    if entry is None:
        family = (table[name] for name in table if name[-1] == "*" and key.startswith(name[:-1]))
        entry = next(family, {})
    return Advice(**entry)


def removed_in(key: str, scope: str = "broker") -> str:
    """Return the version that removed a key, or "" if it still exists."""
    return settings.removed_in(key, scope) or replacement_advice(key, scope).gone


def deprecated_in(key: str, scope: str = "broker") -> str:
    """Return the version that deprecated `key`; "" if none did."""
    return settings.deprecated_in(key, scope) or replacement_advice(key, scope).deprecated


def predecessor(key: str, version: str, scope: str = "broker") -> str:
    """Return the older equivalent of `key` in `version`, or "".

    Before 3.9, for example, `controller.quorum.bootstrap.servers` gives `controller.quorum.voters`.
    """
    for older in _table(scope):
        names = replacement_advice(older, scope).instead.replace(",", " ").split()
        if key in names and settings.definition(older, version, scope) is not None:
            return older
    return ""


def predates_data(key: str) -> bool:
    """Return whether a broker key was removed before the oldest version in the data."""
    gone = versions.parts(replacement_advice(key).gone)
    return gone is not None and gone < versions.FIRST
