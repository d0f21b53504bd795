"""Semantic versions, and the constraints with which Helm selects them.

Helm's `semverCompare` and `--version` use the Go library Masterminds/semver. This module follows
its release 3.5.0 (`constraints.go` and `version.go`), which Helm 4.2 is built with.
"""

import re
from functools import lru_cache
from itertools import takewhile
from typing import NamedTuple

from kafkalint.core.regex import regex

_MAX_VERSION_LENGTH = 256
_MAX_CONSTRAINT_LENGTH = 512
_MAX_ALTERNATIVES = 32
_MAX_NUMBER = 2**64 - 1
_WILDCARDS = frozenset("xX*")

_IDENTIFIERS = r"[0-9A-Za-z-]+(?:\.[0-9A-Za-z-]+)*"
_SUFFIXES = rf"(?:-({_IDENTIFIERS}))?(?:\+{_IDENTIFIERS})?"
_VERSION = regex(rf"v?([0-9]+(?:\.[0-9]+){{0,2}}){_SUFFIXES}")
_TERM = rf"(?:(!=|>=|=>|<=|=<|~>|[=<>~^])\s*)?v?([0-9xX*]+(?:\.[0-9xX*]+){{0,2}}){_SUFFIXES}"
_CONDITION = regex(_TERM, re.ASCII)
_ALTERNATIVE = regex(rf"\s*{_TERM}(?:(?:\s*,\s*|\s+){_TERM})*\s*", re.ASCII)
# Helm's pattern for the ends of a range includes `|`, so it takes `1||2 - 3` as `>=1||2, <=3`.
_RANGE_END = rf"v?[0-9xX*|]+(?:\.[0-9xX*|]+){{0,2}}(?:-{_IDENTIFIERS})?(?:\+{_IDENTIFIERS})?"
_HYPHEN_RANGE = regex(rf"\s*({_RANGE_END})\s+-\s+({_RANGE_END})\s*", re.ASCII)
_LEADING_ZERO = regex(r"0[0-9]+")


class InvalidError(ValueError):
    """Helm rejects the version or the constraint too."""


class PrereleaseError(ValueError):
    """The version is a prerelease. Only releases are compared."""


class Version(NamedTuple):
    """A version without its suffixes. A prerelease sorts before the release of the same numbers."""

    major: int = 0
    minor: int = 0
    patch: int = 0
    is_release: bool = True


class _Condition(NamedTuple):
    """An operator and its bound, of which `precision` numbers are given: 2 in `1.4` and `1.4.x`."""

    operator: str
    bound: Version
    precision: int


def parse_version(text: str) -> Version:
    """Parse a version such as `v1.2.3-rc.1+build`; an omitted minor or patch number is 0.

    Raises:
        InvalidError: The text is not a version.
    """
    match = _VERSION.fullmatch(text)
    if match is None or len(text) > _MAX_VERSION_LENGTH:
        raise InvalidError("invalid version")
    return _version(match[1].split("."), prerelease=match[2])


def meets(constraint: str, version: str) -> bool:
    """Return whether a version satisfies a constraint such as `>=1.2, <2 || ^3.1` or `1 - 2`.

    Raises:
        InvalidError: The version or the constraint is malformed.
        PrereleaseError: The version is a prerelease.
    """
    if "-" in version.partition("+")[0]:
        raise PrereleaseError("only releases are compared")
    release = parse_version(version)
    for conditions in _parse_constraint(constraint):
        if all(_meets_condition(condition, release) for condition in conditions):
            return True
    return False


def _version(parts: list[str], prerelease: str | None) -> Version:
    if not all(part.isdigit() and int(part) <= _MAX_NUMBER for part in parts):
        raise InvalidError("invalid number in a version")
    if prerelease and any(map(_LEADING_ZERO.fullmatch, prerelease.split("."))):
        raise InvalidError("leading zero in a prerelease")
    major, minor, patch = [*map(int, parts), 0, 0, 0][:3]
    return Version(major, minor, patch, is_release=not prerelease)


@lru_cache(maxsize=256)
def _parse_constraint(text: str) -> list[list[_Condition]]:
    """Return the conditions of each alternative."""
    if len(text) > _MAX_CONSTRAINT_LENGTH:
        raise InvalidError("constraint is too long")
    alternatives = _HYPHEN_RANGE.sub(r">=\1, <=\2 ", text).split("||")
    if len(alternatives) > _MAX_ALTERNATIVES:
        raise InvalidError("constraint has too many alternatives")
    if not all(map(_ALTERNATIVE.fullmatch, alternatives)):
        raise InvalidError("invalid constraint")
    return [
        [_parse_condition(match) for match in _CONDITION.finditer(alternative)]
        for alternative in alternatives
    ]


def _parse_condition(match: re.Match[str]) -> _Condition:
    operator, numbers, prerelease = match.groups()
    # Numbers after a wildcard are ignored: 1.x.3 is 1.x.
    parts = list(takewhile(lambda part: part not in _WILDCARDS, numbers.split(".")))
    return _Condition(operator or "=", _version(parts, prerelease), len(parts))


def _meets_condition(condition: _Condition, version: Version) -> bool:
    operator, bound, precision = condition
    if operator == "<":
        return version < bound
    if operator in (">=", "=>"):
        return version >= bound
    if operator in ("=", "~", "~>", "^"):
        fixed = _fixed_fields(condition)
        return version >= bound and version[:fixed] == bound[:fixed]

    # The other operators take a partial bound as a whole series: 1.4.7 is not greater than 1.4.
    compared = precision if precision in (1, 2) else len(bound)
    if operator == ">":
        return version[:compared] > bound[:compared]
    if operator == "!=":
        if precision == 2 and not bound.is_release:  # Helm compares the suffixes of 1.4.x-0 too.
            return True
        return version[:compared] != bound[:compared]
    if precision == 0:  # Helm takes <=* as <=0.0.x.
        compared = 2
    return version[:compared] <= bound[:compared]


def _fixed_fields(condition: _Condition) -> int:
    """Return how many leading fields of a version must equal the bound of `=`, `~` or `^`."""
    operator, bound, precision = condition
    if operator == "=":
        return len(bound) if precision == 3 else precision
    if operator == "^":
        # The first number that is not 0 marks breaking changes. Helm takes ^* as ^0.0.0.
        if bound.major or precision == 1:
            return 1
        return 2 if bound.minor or precision == 2 else 3
    if precision == 3 and bound[:3] == (0, 0, 0):  # Helm takes ~0.0.0 as >=0.0.0.
        return 0
    return min(precision, 2)
