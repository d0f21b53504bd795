"""Kafka versions of image tags."""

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
    """Return the minor Kafka version of an image tag, or None if unknown.

    Floating tags ("latest", "3") are unknown unless the image is no longer updated.
    """
    return versions.minor(kafka_release(family, tag) or "") or None


def kafka_release(family: Family, tag: str) -> str | None:
    """Return the Kafka version of an image tag, with the patch level if it has one."""
    tag = tag.strip().lower()
    if tag in family.tag_versions:
        return family.tag_versions[tag]
    reader = _READERS.get(family.tags)
    release = reader(family, tag) if reader else None
    return release if release and versions.minor(release) else None


def newest_tag(family: Family) -> str:
    """Return the tag of the first release with the newest Kafka; "" if the family gets none."""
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
