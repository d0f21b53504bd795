"""Defects of Kafka's releases: published vulnerabilities, and faults that lose data.

They are in schemas/data/kafka/vulnerabilities.json and faults.json.
"""

from __future__ import annotations

from collections.abc import Mapping
from functools import cache
from types import MappingProxyType
from typing import Any, NamedTuple

from kafkalint.core.package_data import json_table
from kafkalint.core.regex import regex

_NUMBERS = regex(r"\d{1,9}(?:\.\d{1,9}){1,3}")
_ANY_PATCH = 1 << 30

Release = tuple[int, ...]


class Defect(NamedTuple):
    """One CVE or KAFKA ticket; `affected` holds the first and the last release of each range.

    Only brokers with the settings in `needs` have it.
    """

    id: str
    affected: tuple[tuple[Release, Release], ...]
    fixed: tuple[str, ...]
    published: str = ""
    before_login: bool = False
    needs: Mapping[str, Any] = MappingProxyType({})

    def affects(self, version: str) -> bool | None:
        """Return whether a version is affected, or None if only some of its patch releases are."""
        first = numbers(version)
        last = first if len(first) > 2 else (*first, _ANY_PATCH)
        if any(low <= (*first, 0) and last <= high for low, high in self.affected):
            return True
        apart = all(last < low or high < first for low, high in self.affected)
        return False if apart else None


def numbers(version: str) -> Release:
    """Extract the version numbers from text such as "4.3.1-ubi9"; empty if there are none."""
    match = _NUMBERS.search(version)
    return tuple(map(int, match[0].split("."))) if match else ()


def known_vulnerabilities() -> tuple[Defect, ...]:
    """Return the vulnerabilities of brokers, newest first."""
    return _defects("vulnerabilities")


def known_bugs() -> tuple[Defect, ...]:
    """Return the known bugs that lose data or stop clients, newest first."""
    return _defects("faults")


@cache
def _defects(table: str) -> tuple[Defect, ...]:
    entries = json_table("kafka", f"{table}.json")[table]
    return tuple(
        Defect(
            **{
                **entry,
                "affected": tuple((numbers(low), numbers(high)) for low, high in entry["affected"]),
                "fixed": tuple(entry["fixed"]),
            }
        )
        for entry in entries
    )


def fixed_in(version: str, defects: tuple[Defect, ...]) -> str:
    """Return the first release after `version` that fixes all of `defects`; "" if none does."""
    current = numbers(version)
    later = {text for defect in defects for text in defect.fixed if numbers(text) > current}
    for text in sorted(later, key=numbers):
        if not any(defect.affects(text) for defect in (*known_vulnerabilities(), *known_bugs())):
            return text
    return ""
