"""The version boundaries of Kafka and of the charts, modules, operators and images around it."""

from collections.abc import Mapping
from dataclasses import dataclass
from functools import cache

from kafkalint.core.package_data import json_table
from kafkalint.core.regex import regex

_HIGHEST = 10**9
"""Stands for any number in an upper bound. `_CONSTRAINT` accepts at most nine digits."""
_CONSTRAINT = regex(r"(~>|[<>]=?|=?) *v?(\d{1,9}(?:\.\d{1,9}){0,2})(?:[-.+][\w.+-]*)?")
_SEPARATOR = regex(r",|(?<=\w) {1,9}(?=[<>])")
"""Separates the bounds in ">= 1.2, < 2" and in ">=1.2 <2"."""


@dataclass(frozen=True)
class VersionRange:
    """The versions from `oldest` to `newest`, both included; by default all."""

    oldest: tuple[int, ...] = (0, 0, 0)
    newest: tuple[int, ...] = (_HIGHEST,) * 3

    @classmethod
    def parse(cls, text: str) -> VersionRange:
        """Parse a version, or bounds in Terraform's or Helm's syntax. Other text allows any.

        A range that is too wide only makes a result less certain. So `>` counts as `>=`, `!=` is
        ignored, and a version with omitted numbers, such as "3.9", covers all its releases.
        """
        if "||" in text:
            return cls()
        oldest = cls.oldest
        newest = cls.newest
        for constraint in _SEPARATOR.split(text):
            match = _CONSTRAINT.fullmatch(constraint.strip())
            if match is None:
                continue
            sign = match[1]
            numbers = tuple(map(int, match[2].split(".")))
            if not sign.startswith("<"):
                oldest = max(oldest, (*numbers, 0, 0)[:3])
            if sign == "~>":
                # Only the last number may rise: "~> 1.2" ends with 1.x, and "~> 1.2.0" with 1.2.x
                # (Terraform's documentation, "Version constraints").
                numbers = numbers[:-1] or numbers
            elif sign == "<":
                # `newest` is inclusive: "< 2.0.0" ends with 1.x, and "< 2.3" with 2.2.x.
                while len(numbers) > 1 and not numbers[-1]:
                    numbers = numbers[:-1]
                numbers = (*numbers[:-1], numbers[-1] - 1)
            if not sign.startswith(">"):
                newest = min(newest, (*numbers, *cls.newest)[:3])
        return cls(oldest, newest)

    @property
    def majors(self) -> tuple[int, int]:
        """The oldest and the newest major version."""
        return self.oldest[0], self.newest[0]

    def meets(self, constraint: str) -> bool:
        """Return whether every version in the range meets a constraint."""
        allowed = self.parse(constraint)
        return allowed.oldest <= self.oldest and self.newest <= allowed.newest


@dataclass(frozen=True)
class Boundary:
    """One row of `changes/versions.json`.

    Attributes:
        effect: What crossing the boundary does to a running cluster; the same as its problem's.
        problem: The problem of the rule `version-step-unsafe` that has the wording and the fix.
        source: The upstream document or code that states the boundary.
        before: The constraint on the deployed version.
        after: The constraint on the new version.
        condition: What else must hold: a key of the table's `conditions`.
    """

    effect: str
    problem: str
    source: str
    before: str = ""
    after: str = ""
    condition: str = "always"


@dataclass(frozen=True)
class Artifact:
    """A separately versioned component of a cluster, such as a chart, module or image.

    Attributes:
        notes: The address of its upgrade notes.
        majors: The major versions for which the table describes the step from the previous one.
    """

    title: str
    notes: str = ""
    majors: tuple[int, ...] = ()
    boundaries: tuple[Boundary, ...] = ()

    def covers(self, before: VersionRange, after: VersionRange) -> bool:
        """Return False if a step certainly changes the major version in an unrecorded way.

        The step is the smallest one that the two ranges allow. `majors` describes only upgrades,
        so a downgrade to another major version is never covered.
        """
        crossed = range(before.newest[0] + 1, after.oldest[0] + 1)
        is_downgrade = after.newest[0] < before.oldest[0]
        return not is_downgrade and all(major in self.majors for major in crossed)


@cache
def artifacts() -> Mapping[str, Artifact]:
    """Return the artifacts by each of their names, such as an image family or a module address."""
    by_name = {}
    for entry in json_table("changes", "versions.json")["artifacts"]:
        boundaries = tuple(Boundary(**row) for row in entry["boundaries"])
        artifact = Artifact(entry["title"], entry["notes"], tuple(entry["majors"]), boundaries)
        for name in entry["names"]:
            by_name[name] = artifact
    return by_name
