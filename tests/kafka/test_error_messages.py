"""The phrases by which `kafkalint why` knows Kafka's errors, against the strings in its classes."""

from __future__ import annotations

import struct
import zipfile
from collections.abc import Iterator
from functools import cache
from pathlib import Path

import pytest
import yaml
from conftest import kafka_of
from harness.releases import ASKED_ALONE, LAST_WITH_ZOOKEEPER, NEWEST

from kafkalint.core.package_data import read_data

_TEXT = 1
_LENGTHS = {
    3: 4,
    4: 4,
    5: 8,
    6: 8,
    7: 2,
    8: 2,
    9: 4,
    10: 4,
    11: 4,
    12: 4,
    15: 3,
    16: 2,
    17: 4,
    18: 4,
}
"""Bytes of the kinds of constants that do not take four (Java's class file format, section 4.4)."""
_IN_TWO_PLACES = (5, 6)
RELEASES = (NEWEST, LAST_WITH_ZOOKEEPER, *ASKED_ALONE)
ERRORS = yaml.safe_load(read_data("schemas", "data", "errors.yaml"))


@pytest.mark.parametrize("title", [title for title in ERRORS if "kafka" in ERRORS[title]])
def test_kafka_has_the_phrases(title: str) -> None:
    releases = [
        strings(kafka_of(each).jars) for each in (NEWEST, LAST_WITH_ZOOKEEPER, *ASKED_ALONE)
    ]
    for phrase in ERRORS[title]["kafka"]:
        parts = [part.strip().lower() for part in phrase.split("*")]
        assert any(all(part in text for part in parts) for text in releases), phrase


@cache
def strings(jars: tuple[Path, ...]) -> str:
    """All texts and names in Kafka's own classes, in lower case."""
    found: set[str] = set()
    for jar in jars:
        if jar.name.startswith("kafka"):
            with zipfile.ZipFile(jar) as archive:
                for name in archive.namelist():
                    if name.endswith(".class"):
                        found.update((Path(name).stem, *constants(archive.read(name))))
    return "\n".join(found).lower()


def constants(content: bytes) -> Iterator[str]:
    """The texts among the constants of a class."""
    (count,) = struct.unpack_from(">H", content, 8)
    place, index = 10, 1
    while index < count:
        kind = content[place]
        if kind == _TEXT:
            (length,) = struct.unpack_from(">H", content, place + 1)
            yield content[place + 3 : place + 3 + length].decode("utf-8", "replace")
            place += 3 + length
        else:
            place += 1 + _LENGTHS.get(kind, 4)
        index += 2 if kind in _IN_TWO_PLACES else 1
