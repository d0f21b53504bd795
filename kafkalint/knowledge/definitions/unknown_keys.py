"""Owners, replacements and spelling suggestions for keys that brokers do not define.

`schemas/data/kafka/history.json` lists them by scope and key; "zookeeper.*" covers all unlisted
keys with that prefix. Versions come from `settings`, except for keys older than its data.
"""

from collections.abc import Iterator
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
_MAX_EDITS = 2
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
    return next((component for prefix, component in owners.items() if key.startswith(prefix)), "")


def is_per_listener(key: str) -> bool:
    """Return whether a key can be overridden as `listener.name.<name>.<key>`."""
    per_address = key.startswith("max.connections.per.ip")
    return key.startswith(_PER_LISTENER_KEYS) and not per_address


def clients(key: str) -> tuple[str, ...]:
    """Return the non-broker components that define a key, such as "producers"."""
    scopes = settings.readers(settings.base_key(key))
    readers = [scope for scope in scopes if scope not in ("broker", "topic")]
    prefix, _, rest = key.partition(".")
    scope = {"connect": "connect-worker"}.get(prefix, prefix)
    if not readers and scope in ("connect-worker", "producer", "consumer", "admin") and rest:
        readers = [scope] if settings.exists_in_any_version(rest, scope) else []
    return tuple(settings.READERS[scope] for scope in readers)


@lru_cache(maxsize=16_384)  # Generated topics repeat their keys.
def nearest(key: str, scope: str = "broker") -> str:
    """Return the defined key that `key` probably misspells, or "".

    A match may differ in separators, case, word order, one typo, or one missing or extra word.

    The limits are our choice: at most two edits, and fewer in short words, which are easily turned
    into unrelated ones. An ambiguous match is dropped, because a wrong key is worse than none.
    """
    if key.startswith("listener.name."):
        listener, _, base_key = key.removeprefix("listener.name.").partition(".")
        similar = nearest(base_key) if base_key else ""
        return f"listener.name.{listener}.{similar}" if similar else ""

    words = _SEPARATORS.sub(".", key.strip(".")).lower().replace("..", ".").split(".")
    candidates = []
    for candidate in _candidates(words, scope):
        if _has_same_words(words, candidate):
            return candidate.key
        candidates.append(candidate)

    return (
        _only_match(_typos_in_word(key, candidates))
        or _only_match(_typos_involving_dot(words, candidates))
        or _only_match(_with_one_word_more(words, candidates))
        or _only_match(_with_one_word_less(candidates))
    )


class _Candidate(NamedTuple):
    """A defined key, compared with an unknown one.

    Attributes:
        extra: The words that only the unknown key has.
        missing: The words that only the defined key has.
    """

    key: str
    words: tuple[str, ...]
    extra: list[str]
    missing: list[str]


def _candidates(words: list[str], scope: str) -> Iterator[_Candidate]:
    for key, defined_words in _words_by_key(scope).items():
        extra = [word for word in words if word not in defined_words]
        missing = [word for word in defined_words if word not in words]
        yield _Candidate(key, defined_words, extra, missing)


def _has_same_words(words: list[str], candidate: _Candidate) -> bool:
    """Return whether two keys differ only in separators or in word order."""
    if "".join(candidate.words) == "".join(words):
        return True
    return len(candidate.words) == len(words) and not candidate.extra and not candidate.missing


def _only_match(keys: list[str]) -> str:
    return keys[0] if len(keys) == 1 else ""


def _typos_in_word(key: str, candidates: list[_Candidate]) -> list[str]:
    """Return the keys that differ in one word, by the fewest edits."""
    if len(key) < 5:
        return []
    by_edits: dict[int, list[str]] = {}
    for candidate in candidates:
        if len(candidate.extra) != 1 or len(candidate.missing) != 1:
            continue
        typed = candidate.extra[0]
        intended = candidate.missing[0]
        edits = edit_distance(typed, intended, _MAX_EDITS)
        is_prefix = typed.startswith(intended) or intended.startswith(typed)
        is_long_enough = 3 * edits <= max(len(typed), len(intended))
        if edits <= _MAX_EDITS and (is_prefix or is_long_enough):
            by_edits.setdefault(edits, []).append(candidate.key)
    return by_edits[min(by_edits)] if by_edits else []


def _typos_involving_dot(words: list[str], candidates: list[_Candidate]) -> list[str]:
    text = ".".join(words)
    if len(text) < 10:
        return []
    keys = []
    for candidate in candidates:
        if len(candidate.words) == len(words) or abs(len(candidate.key) - len(text)) > _MAX_EDITS:
            continue
        if edit_distance(text, candidate.key, _MAX_EDITS) <= _MAX_EDITS:
            keys.append(candidate.key)
    return keys


def _with_one_word_more(words: list[str], candidates: list[_Candidate]) -> list[str]:
    if len(words) < 2:
        return []
    keys = []
    for candidate in candidates:
        omitted = candidate.missing[:1]
        if [word for word in candidate.words if word not in omitted] == words:
            keys.append(candidate.key)
    return keys


def _with_one_word_less(candidates: list[_Candidate]) -> list[str]:
    return [
        candidate.key
        for candidate in candidates
        if len(candidate.words) > 2 and len(candidate.extra) == 1 and not candidate.missing
    ]


@cache
def _words_by_key(scope: str) -> dict[str, tuple[str, ...]]:
    return {key: tuple(key.split(".")) for key in settings.keys(scope)}


def edit_distance(name: str, other: str, limit: int) -> int:
    """Return the edit distance, counting transpositions, capped at `limit` + 1."""
    if len(set(name) ^ set(other)) > 2 * limit:  # An edit adds one letter and removes one at most.
        return limit + 1
    previous_row: list[int] = []
    row = list(range(len(other) + 1))
    for i, letter in enumerate(name, 1):
        second_last_row = previous_row
        previous_row = row
        row = [i]
        for j, other_letter in enumerate(other, 1):
            best = min(
                previous_row[j] + 1, row[j - 1] + 1, previous_row[j - 1] + (letter != other_letter)
            )
            if i > 1 and j > 1 and letter == other[j - 2] and name[i - 2] == other_letter:
                best = min(best, second_last_row[j - 2] + 1)
            row.append(best)
        if min(row) > limit:
            return limit + 1
    return min(row[-1], limit + 1)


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
