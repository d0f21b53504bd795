"""Identification of container images and simulation of their start scripts.

    family = recognise("bitnami/kafka")
    version = kafka_version(family, "3.7.0")
    applied = apply(family, environment, version=..., mounted=..., hostname=..., anchor=...)

What is known of an image is data in `schemas/data/images/` and, where it computes, one module of
`behaviours`, imported when such an image is met.
"""

import importlib
from collections.abc import Iterable, Mapping
from functools import cache
from types import ModuleType

from kafkalint.core.phrases import phrase
from kafkalint.core.values import Origin, Value, absent, unknown
from kafkalint.knowledge.images.configuration import ImageConfiguration
from kafkalint.knowledge.images.family import (
    Family,
    family_by_markers,
    kafka_release,
    kafka_version,
    later_kafka_version,
    recognise,
)
from kafkalint.knowledge.roles import ServerRole
from kafkalint.syntax.properties import Property

__all__ = [
    "Family",
    "ImageConfiguration",
    "apply",
    "identify",
    "kafka_release",
    "kafka_version",
    "later_kafka_version",
    "property_of",
    "recognise",
]


def property_of(family: Family, variable: str, version: Value[str] | None = None) -> str | None:
    """Return the setting key that an image derives from an environment variable, or None.

    A variable that the image itself reads (KAFKA_JMX_PORT) may still come out as a key that
    means nothing ("jmx.port"); such names are in `family.own`.
    """
    converter = getattr(_behaviour(family), "property_of", None)
    if converter is None:
        return family.keys.get(variable)
    key: str | None = converter(family, variable, version or unknown(phrase("version.none")))
    return key


def identify(role: ServerRole, environment: Iterable[str], targets: Iterable[str]) -> Family | None:
    """Infer an image's family from its variables and mount targets.

    Return None if a Kafka variable does not fit that family. The result has no `repository`.
    """
    names = tuple(environment)
    marked_family = family_by_markers(role, names, targets)
    if marked_family is None:
        return None
    anyone = Family("", role)
    strange = (
        name
        for name in names
        if property_of(anyone, name)
        and name not in marked_family.own
        and not property_of(marked_family, name)
    )
    return None if any(strange) else marked_family


def apply(
    family: Family,
    environment: Mapping[str, Value[str]],
    *,
    version: Value[str],
    anchor: Origin,
    mounted: Mapping[str, list[Property]] | None = None,
    hostname: Value[str] | None = None,
    tag: str = "",
) -> ImageConfiguration:
    """Simulate an image's start script and return the effective configuration.

    `environment` is all of the container's variables, absent ones counting as not set;
    `version` is Kafka's ("3.9"), unknown where it cannot be told; `mounted` maps container
    paths to the properties of files that are mounted or copied there; `anchor` is where
    values that the image supplies point. `tag` helps with images that changed between builds
    of one Kafka, and with those of ZooKeeper. Texts keep placeholders that were not resolved.
    """
    draft = ImageConfiguration(
        family,
        environment,
        version,
        mounted or {},
        hostname or absent(),
        anchor,
        tag,
        lambda variable: property_of(family, variable, version),
    )
    module = _behaviour(family)
    if module is not None:
        module.apply(draft)
    return draft.finish()


def _behaviour(family: Family) -> ModuleType | None:
    """Return the module that simulates the image; `conventional` for unknown brokers."""
    return _module(family.behaviour or ("" if family.is_known else "conventional"))


@cache
def _module(name: str) -> ModuleType | None:
    return importlib.import_module(f"{__name__}.behaviours.{name}") if name else None
