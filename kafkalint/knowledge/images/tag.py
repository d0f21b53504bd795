"""Which Kafka an image's tag stands for."""

from __future__ import annotations

import re
from collections.abc import Callable

from kafkalint.core.regex import regex
from kafkalint.knowledge import versions
from kafkalint.knowledge.images.family import Family

_SCALA = regex(r"^2\.\d+-(\d+\.\d+)")
_STRIMZI = regex(r"kafka-(\d+\.\d+)")
_CONFLUENT_TAG = regex(r"^cp-?(\d+\.\d+)")


def kafka_version(family: Family, tag: str) -> str | None:
    """Kafka's minor version, "3.9", of an image with this tag; None where the tag does not say.

    Floating tags ("latest", "3") do not say, unless the image gets no new versions.
    """
    return versions.minor(kafka_release(family, tag) or "") or None


def kafka_release(family: Family, tag: str) -> str | None:
    """The same with the patch level, "3.9.1", if the tag has one."""
    tag = tag.strip().lower()
    if tag in family.tag_versions:
        return family.tag_versions[tag]
    reader = _READERS.get(family.tags)
    release = reader(family, tag) if reader else None
    return release if release and versions.minor(release) else None


def newest_tag(family: Family) -> str:
    """The tag of the first release with the newest Kafka; "" where the family gets none."""
    if not family.maintained or family.newest:
        return ""
    if family.behaviour == "apache":
        return f"{versions.NEWEST}.0"
    return f"{[*family.tag_versions][-1]}.0" if family.behaviour == "cp_kafka" else ""


def _within(pattern: re.Pattern[str], tag: str) -> str | None:
    match = pattern.search(tag)
    return match[1] if match else None


_READERS: dict[str, Callable[[Family, str], str | None]] = {
    "plain": lambda family, tag: tag,
    "mapped": lambda family, tag: family.tag_versions.get(versions.minor(tag)),
    "scala": lambda family, tag: _within(_SCALA, tag) or tag,
    "strimzi": lambda family, tag: _within(_STRIMZI, tag),
    "fast-data-dev": lambda family, tag: (
        family.tag_versions.get(f"cp{cp}") if (cp := _within(_CONFLUENT_TAG, tag)) else tag
    ),
}
