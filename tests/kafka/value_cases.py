"""Valid and invalid values to compare with Kafka: for single keys, and for related keys."""

import random
from collections.abc import Iterator

from harness.releases import Release
from startup_cases import BASES, Case

from kafkalint.checks.settings.validity import _CONSTRAINTS
from kafkalint.knowledge.definitions import settings, validation

COMBINATIONS = 200
BASE_SETTINGS = BASES["combined"]

_SKIPPED_KEYS = (
    frozenset({"process.roles", "node.id", "broker.id"}) | validation.SEPARATELY_CHECKED_KEYS
)
"""Settings that get no generated values: node identity, listeners and the quorum."""

_NUMBERS = (
    "", "0", "1", "-1", "-2", "2", "10", "100", "5000", "70000", "1048576", "2147483647",
    "2147483648", "9223372036854775807", "9223372036854775808", "+5", "1.5", "1e3", "0.5", "1.0f",
    "NaN", "0x10", "three", "7d", "1GB", "1_000", "3 # three", "${three}",
)  # fmt: skip
_BOOLEANS = ("true", "FALSE", "yes", "1", "0", "", "true # sure", "treu")
_LISTS = ("", "a", "a,a", "a,,b", "a,", ",", " a , b ")
_STRINGS = (
    "",
    "a",
    "none",
    "PLAINTEXT",
    "gzip",
    "3.6",
    "3.8",
    "3.9",
    "3.99",
    "true",
    "Required",
    "a.b.C",
)


def single_value_cases(release: Release) -> Iterator[tuple[str, Case]]:
    """Yield each broker key of the release with a case for each of its test values."""
    for key in settings.keys("broker"):
        definition = settings.definition(key, release.minor)
        if definition is None or key in _SKIPPED_KEYS:
            continue
        for value in dict.fromkeys(_test_values(definition)):
            yield key, Case(f"{key}={value}", {**BASE_SETTINGS, key: value})


def _test_values(definition: settings.Definition) -> Iterator[str]:
    if definition.type in ("int", "long", "short", "double"):
        yield from _NUMBERS
        return
    if definition.type == "boolean":
        yield from _BOOLEANS
        return
    yield from _LISTS if definition.type == "list" else _STRINGS
    choices = validation.choices(definition.valid)
    for choice in choices:
        yield from (choice, choice.lower(), choice.upper())
    if choices and definition.type == "list":
        first, last = choices[0], choices[-1]
        yield from (",".join(choices), f"{first},{first}", f"{first}, {last}", f"{first},x")


def combined_value_cases(release: Release) -> Iterator[Case]:
    """Yield random combinations of the keys that Kafka validates against each other."""
    rng = random.Random(str(release))
    families: dict[str, list[str]] = {}
    for key in sorted({key for check in _CONSTRAINTS if not check.at_start for key in check.keys}):
        if settings.definition(key, release.minor) is not None:
            is_group_key = key.startswith("group.")
            families.setdefault(key.rsplit(".", 2)[0] if is_group_key else "", []).append(key)
    for _ in range(COMBINATIONS):
        family = families[rng.choice(sorted(families))]
        keys = rng.sample(family, min(len(family), rng.choice((1, 2, 2, 3, 4))))
        chosen = {key: _random_value(key, release, rng) for key in keys}
        name = ", ".join(f"{key}={value}" for key, value in chosen.items())
        yield Case(name, {**BASE_SETTINGS, **chosen})


_VALUES_BY_KEY = {
    "cordoned.log.dirs": ("", "*", "/var/lib/kafka", "/elsewhere", "*,/var/lib/kafka"),
    "max.connections.per.ip.overrides": ("", "127.0.0.1:3", "k:1,::1:2", "a b:1", "k", "k:n", ":5"),
    "inter.broker.protocol.version": ("3.0", "2.8", "1.0", "0.10.2"),
    "log.message.format.version": ("3.0", "2.8", "0.11.0", "0.9.0"),
}


def _random_value(key: str, release: Release, rng: random.Random) -> str:
    definition = settings.definition(key, release.minor)
    if key in _VALUES_BY_KEY:
        return rng.choice(_VALUES_BY_KEY[key])
    if definition is None or definition.type == "boolean":
        return rng.choice(("true", "false"))
    number = int(definition.default) if definition.default else 1000
    near = (number, number + 1, number - 1, number * 2, number // 2, number * 100, number // 100)
    return str(rng.choice((*near, 0, 1, -1)))


def topic_configs(release: Release) -> Iterator[dict[str, str]]:
    """Yield topic configs: each key with each of its test values, and some combinations."""
    for key in settings.keys("topic"):
        definition = settings.definition(key, release.minor, "topic")
        for value in dict.fromkeys(_test_values(definition) if definition else ("anything",)):
            yield {key: value}
    yield {"retention.msec": "1000"}
    yield {"log.retention.ms": "1000"}
    for replicas in ("*", "0:1", "0:1,1:2", "0:1, 1:2", "*,0:1", "0:1,*", "0-1", "0:1,"):
        yield {"leader.replication.throttled.replicas": replicas}
    for minimum, maximum in (("1", "2"), ("2", "2"), ("3", "2")):
        yield {"min.compaction.lag.ms": minimum, "max.compaction.lag.ms": maximum}
