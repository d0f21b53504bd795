"""Keys that Kafka's brokers do not know: whose they are, or what was probably meant."""

from __future__ import annotations

from functools import cache, lru_cache

from kafkalint.core.package_data import json_table
from kafkalint.core.regex import regex
from kafkalint.knowledge.definitions import settings

_JAVA = ("com.", "io.", "java.", "javax.", "net.", "org.", "sun.")

_OF_LISTENERS = (  # valuesWithPrefixOverride in SocketServer; its ListenerReconfigurableConfigs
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
    """The component that reads keys with this prefix; "" where none is known."""
    if key.startswith(_JAVA):
        return "the code that uses this name"
    if _IMAGE_FILES.fullmatch(key):
        return "Confluent's images, which derive ssl.*.location and ssl.*.password from it"
    # Kafka passes every key on to its plug-ins.
    owners = json_table("kafka", "owners.json")
    return next((who for start, who in owners.items() if key.startswith(start)), "")


def may_be_of_a_listener(key: str) -> bool:
    """Whether Kafka reads `listener.name.<name>.<key>`, so that listeners may differ in it."""
    per_address = key.startswith("max.connections.per.ip")
    return key.startswith(_OF_LISTENERS) and not per_address


def clients(key: str) -> tuple[str, ...]:
    """The programs beside brokers that have a setting of this name: "producers", "consumers"…"""
    everybody = settings.readers(settings.base_key(key))
    readers = [scope for scope in everybody if scope not in ("broker", "topic")]
    prefix, _, rest = key.partition(".")
    scope = {"connect": "connect-worker"}.get(prefix, prefix)
    if not readers and scope in ("connect-worker", "producer", "consumer", "admin") and rest:
        readers = [scope] if settings.exists_in_any_version(rest, scope) else []
    return tuple(settings.READERS[scope] for scope in readers)


@lru_cache(maxsize=256)
def nearest(key: str, scope: str = "broker") -> str:
    """The broker's (or topic's) key that `key` was probably meant to be, "" where nothing is near.

    Near is: other separators or capitals, the same words in another order, a slip in one word, or
    one word missing or too many.
    """
    if key.startswith("listener.name."):
        start, _, rest = key.removeprefix("listener.name.").partition(".")
        similar = nearest(rest) if rest else ""
        return f"listener.name.{start}.{similar}" if similar else ""
    words = _SEPARATORS.sub(".", key.strip(".")).lower().replace("..", ".").split(".")
    slips: dict[str, int] = {}
    longer, shorter = [], []
    for one, its in _known(scope).items():
        strange = [word for word in words if word not in its]
        missing = [word for word in its if word not in words]
        if "".join(its) == "".join(words) or (len(its) == len(words) and not strange + missing):
            return one
        if len(strange) == len(missing) == 1 and len(key) >= 5:
            slip = distance(strange[0], missing[0], 2)
            is_begun = strange[0].startswith(missing[0]) or missing[0].startswith(strange[0])
            if slip < 3 and (is_begun or 3 * slip <= max(len(strange[0]), len(missing[0]))):
                slips[one] = slip
        elif len(words) > 1 and [word for word in its if word not in missing[:1]] == words:
            longer.append(one)
        elif len(its) > 2 and len(strange) == 1 and not missing:
            shorter.append(one)
    least = min(slips.values(), default=0)
    near = [one for one, slip in slips.items() if slip == least]
    text = ".".join(words)
    split = [  # a slip at a dot
        one
        for one, its in _known(scope).items()
        if len(its) != len(words) and abs(len(one) - len(text)) < 3 and len(text) >= 10
        if distance(text, one, 2) < 3
    ]
    return next((similar[0] for similar in (near, split, longer, shorter) if len(similar) == 1), "")


@cache
def _known(scope: str) -> dict[str, tuple[str, ...]]:
    """Every key of any version, and its words."""
    return {key: tuple(key.split(".")) for key in settings.keys(scope)}


def distance(one: str, other: str, limit: int) -> int:
    """How many letters to change, add, leave out or swap with the next; `limit` + 1 for more."""
    before: list[int] = []
    line = list(range(len(other) + 1))
    for i, letter in enumerate(one, 1):
        earlier, before, line = before, line, [i]
        for j, wanted in enumerate(other, 1):
            best = min(before[j] + 1, line[j - 1] + 1, before[j - 1] + (letter != wanted))
            if i > 1 and j > 1 and letter == other[j - 2] and one[i - 2] == wanted:
                best = min(best, earlier[j - 2] + 1)
            line.append(best)
        if min(line) > limit:
            return limit + 1
    return min(line[-1], limit + 1)
