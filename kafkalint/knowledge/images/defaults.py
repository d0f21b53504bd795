"""What images write by themselves: asked of their own code, with no variable set."""

from __future__ import annotations

from functools import cache
from typing import NamedTuple

from kafkalint.core.values import Origin, Value, absent
from kafkalint.knowledge import images, versions
from kafkalint.knowledge.definitions import settings
from kafkalint.knowledge.images import family as families
from kafkalint.knowledge.images import naming
from kafkalint.knowledge.images.family import Family

_HERE = Origin("")
_HOST = "${HOSTNAME}"


class ImageDefault(NamedTuple):
    """What an image does about one key.

    `variable`: the one that sets it, "" where none does. `text`: what the image writes by
    itself; None where it leaves the key to Kafka. `until_configured`: it writes that only while
    no variable at all becomes a setting. `version`: the Kafka that was looked at.
    """

    key: str
    family: Family
    version: str
    variable: str
    text: str | None = None
    reason: str = ""
    until_configured: bool = False


def known_families(role: str = "broker") -> list[Family]:
    """Every image of that role whose ways with variables are known, each once."""
    families_ = (families.family(name) for name in families.names())
    return [family for family in families_ if family.role == role and family.behaviour]


def image_defaults(
    key: str, version: str, exactly: bool = False, role: str = "broker"
) -> list[ImageDefault]:
    """What each image does about `key` in the newest Kafka that it has, up to `version`.

    With `exactly`, images that never had that version are left out; so are, always, those whose
    Kafka does not know the key. ZooKeeper's images are asked whatever the version.
    """
    defaults = []
    for family in known_families(role):
        kafka_version = _version(family, version, exactly) if role == "broker" else ""
        if kafka_version is not None and (
            not kafka_version or settings.definition(key, kafka_version) is not None
        ):
            defaults.append(_image_defaults(family, key, kafka_version))
    return defaults


def _version(family: Family, version: str, exactly: bool) -> str | None:
    """The Kafka to look at; None where the image never had one like that."""
    wanted = versions.parts(version) or versions.FIRST
    newest = versions.parts(family.newest) or wanted
    shipped = min(wanted, newest)
    if shipped < (versions.parts(family.oldest) or shipped) or (exactly and shipped != wanted):
        return None
    return f"{shipped[0]}.{shipped[1]}"


def _image_defaults(family: Family, key: str, kafka_version: str) -> ImageDefault:
    version = Value(kafka_version) if kafka_version else absent()
    variable = naming.variable_of(family, key, version)
    alone = _written(family.name, kafka_version, "").get(key)
    if alone is None or alone.data is None:
        return ImageDefault(key, family, kafka_version, variable)
    other = _any_other(family, key, version)
    with_variable = _written(family.name, kafka_version, other).get(key) if other else alone
    return ImageDefault(
        key, family, kafka_version, variable, str(alone.data), alone.reason, with_variable is None
    )


@cache
def _written(name: str, kafka_version: str, variable: str) -> dict[str, Value[str]]:
    """What comes of a container without any variable, or with that one alone."""
    version: Value[str] = Value(kafka_version) if kafka_version else absent()
    environment = {variable: Value("1", (_HERE,))} if variable else {}
    applied = images.apply(
        families.family(name), environment, version=version, anchor=_HERE, hostname=Value(_HOST)
    )
    return applied.settings


def _any_other(family: Family, key: str, version: Value[str]) -> str:
    """A variable that sets something else."""
    others = (name for name in ("background.threads", "num.io.threads") if name != key)
    return naming.variable_of(family, next(others), version)
