"""Image defaults, found by simulating each image without variables."""

from functools import cache
from typing import NamedTuple

from kafkalint.core.phrases import NO_REASON, Reason
from kafkalint.core.values import Origin, Value, absent
from kafkalint.knowledge import images, versions
from kafkalint.knowledge.definitions import settings
from kafkalint.knowledge.images import family as families
from kafkalint.knowledge.images import naming
from kafkalint.knowledge.images.family import Family
from kafkalint.knowledge.roles import ServerRole

_HERE = Origin("")
_HOST = "${HOSTNAME}"


class ImageDefault(NamedTuple):
    """An image's handling of one key.

    Attributes:
        version: The simulated Kafka version.
        variable: The variable that sets the key, or "".
        text: The image's default, or None if Kafka's applies.
        until_configured: Whether the default is dropped once any variable becomes a setting.
    """

    key: str
    family: Family
    version: str
    variable: str
    text: str | None = None
    reason: Reason = NO_REASON
    until_configured: bool = False


def known_families(role: ServerRole = "broker") -> list[Family]:
    """Return the image families of a role whose start scripts are simulated."""
    families_ = (families.family(name) for name in families.names())
    return [family for family in families_ if family.role == role and family.behaviour]


def image_defaults(
    key: str, version: str, exactly: bool = False, role: ServerRole = "broker"
) -> list[ImageDefault]:
    """Return each image's default for a key, in its newest Kafka up to `version`.

    Images whose Kafka lacks the key are omitted; with `exactly`, so are those that never shipped
    `version`. The version is ignored for ZooKeeper images.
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
    """Return the Kafka version to simulate, or None if the image has no suitable one."""
    wanted = versions.parts(version) or versions.FIRST
    newest = versions.parts(family.newest) or wanted
    shipped = min(wanted, newest)
    if shipped < (versions.parts(family.oldest) or shipped) or (exactly and shipped != wanted):
        return None
    return f"{shipped[0]}.{shipped[1]}"


def _image_defaults(family: Family, key: str, kafka_version: str) -> ImageDefault:
    version = Value(kafka_version) if kafka_version else absent()
    variable = naming.variable_of(family, key, version)
    alone = _simulate(family.name, kafka_version, "").get(key)
    if alone is None or alone.or_else(None) is None:
        return ImageDefault(key, family, kafka_version, variable)
    other = _any_other(family, key, version)
    with_variable = _simulate(family.name, kafka_version, other).get(key) if other else alone
    return ImageDefault(
        key, family, kafka_version, variable, str(alone.data), alone.reason, with_variable is None
    )


@cache
def _simulate(name: str, kafka_version: str, variable: str) -> dict[str, Value[str]]:
    """Return the settings of an image started with at most one variable."""
    version: Value[str] = Value(kafka_version) if kafka_version else absent()
    environment = {variable: Value("1", (_HERE,))} if variable else {}
    applied = images.apply(
        families.family(name), environment, version=version, anchor=_HERE, hostname=Value(_HOST)
    )
    return applied.settings


def _any_other(family: Family, key: str, version: Value[str]) -> str:
    """Return a variable that sets a key other than `key`."""
    others = (name for name in ("background.threads", "num.io.threads") if name != key)
    return naming.variable_of(family, next(others), version)
