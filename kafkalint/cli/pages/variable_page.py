"""The page of `kafkalint explain KAFKA_…`: the setting that a variable maps to per image."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from kafkalint.cli.pages import platform_tables, setting_page
from kafkalint.core.regex import regex
from kafkalint.core.values import Value
from kafkalint.engine.rule import Rule
from kafkalint.knowledge import images, versions
from kafkalint.knowledge.definitions import settings, zookeeper
from kafkalint.knowledge.images import defaults, naming
from kafkalint.knowledge.images.family import Family
from kafkalint.reporters.text.paint import Paint

_VARIABLE = regex("[A-Z][A-Z0-9]*(_[A-Za-z0-9]+|_)*_[A-Za-z0-9_]*")
_ROLES = ("broker", "zookeeper")


def looks_like_variable(name: str) -> bool:
    """Return whether `name` has the form of an environment variable."""
    return bool(_VARIABLE.fullmatch(name))


def is_known(name: str) -> bool:
    """Return whether any image maps the variable to a setting or uses it internally."""
    return looks_like_variable(name) and bool(keys(name, "") or _internal_users(name))


def _internal_users(name: str) -> list[Family]:
    """Return the image families that use the variable internally."""
    return [family for family in _families() if name in family.own | family.excluded]


def names() -> list[str]:
    """Return the variable names of the common images, for spelling suggestions."""
    variables = {f"KAFKA_{_written(key)}" for key in settings.keys("broker")}
    variables |= {f"KAFKA_CFG_{_written(key)}" for key in settings.keys("broker")}
    for family in defaults.known_families("zookeeper"):
        variables |= family.keys.keys()
    return sorted(variables)


def _written(key: str) -> str:
    return key.replace("_", "__").replace("-", "___").replace(".", "_").upper()


def keys(name: str, version: str) -> list[str]:
    """Return the settings that images map the variable to, the most common first."""
    candidates = [key for family in _families() if (key := _mapped_key(family, name, version))]
    return sorted(set(candidates), key=lambda key: (-candidates.count(key), key))


def _families() -> list[Family]:
    return [family for role in _ROLES for family in defaults.known_families(role)]


def _mapped_key(family: Family, name: str, version: str) -> str:
    """Return the known setting that the image maps the variable to, or ""."""
    key = images.property_of(family, name, Value(version or versions.NEWEST)) or ""
    if family.role == "zookeeper":
        return key if key in zookeeper.known_keys() else ""
    return key if settings.exists_in_any_version(key) else ""


def lines(name: str, version: str, rules: Sequence[Rule], paint: Paint) -> Iterator[str]:
    """Yield the variable's mapping per image, then the pages of those settings."""
    setting_keys = keys(name, version)
    yield paint(name, "bold")
    yield paint("environment variable of container images", "dim")
    rows: dict[str, list[str]] = {key: [] for key in setting_keys}
    if setting_keys:
        role = "zookeeper" if setting_keys[0] in zookeeper.known_keys() else "broker"
        for family in defaults.known_families(role):
            setting = _mapped_key(family, name, version) or _alternative(
                family, name, setting_keys[0], version
            )
            rows.setdefault(setting, []).append(platform_tables.title(family))
    else:
        rows["not a Kafka setting: read by the image itself"] = list(
            map(platform_tables.title, _internal_users(name))
        )
    yield ""
    yield from platform_tables.table([(key, ", ".join(who)) for key, who in rows.items()], paint)
    for key in setting_keys:
        yield ""
        yield paint.rule()
        yield from setting_page.lines(key, version, rules, paint)


def _alternative(family: Family, name: str, key: str, version: str) -> str:
    """Describe how to set `key` in an image that does not map the variable."""
    variable = naming.variable_of(family, key, Value(version or versions.NEWEST))
    if name in family.own | family.excluded:
        return "not a Kafka setting; read by the image itself"
    return f"ignored; use {variable}" if variable else "ignored"
