"""Supported values and defaults of public Kafka Helm charts, by version.

The data is in `charts/<chart>.json`. An inexact chart version is treated as a range; anything that
differs within the range is unknown.
"""

from collections.abc import Iterable, Mapping
from typing import Any, NamedTuple

from kafkalint.core.package_data import json_table
from kafkalint.core.regex import regex
from kafkalint.knowledge.version_boundaries import VersionRange

type Version = tuple[int, ...]

BITNAMI = "bitnami-kafka"
CONFLUENT = "cp-helm-charts"
PRIVATE = "private"
"""A chart that is not in the files. Only the values that it receives are known."""
_EXACT = regex(r"\s*[=v]*(\d+)\.(\d+)\.(\d+)\s*\Z")
_WITHIN = regex(r"\s*[~^=v]*(\d+)(?:\.(?:\d+|[xX*]))*\s*\Z")
_FROM = regex(r"\s*>=\s*v?(\d+)(?:\.\d+)*\s*\Z")
_BETWEEN = regex(r"\s*>=?\s*v?\d+(?:\.\d+){0,2}[\s,]+<=?\s*v?\d+(?:\.\d+){0,2}\s*\Z")
_FIRST = 10
_LAST = 1000
"""Major versions before and after those that are known."""
_ANY: tuple[Version, Version] = ((0,), (_LAST,))


class Chart(NamedTuple):
    """A chart in one of the versions from `oldest` to `newest`, both included.

    Attributes:
        later_parent: The release of the chart that bundles it, if that is later than the data, such
            as "sentry 40.0.0". The versions are then those of the last known release.
    """

    name: str
    oldest: Version
    newest: Version
    later_parent: str = ""

    @property
    def is_dated(self) -> bool:
        """Whether the version has a known lower bound or is irrelevant."""
        return self.name != BITNAMI or self.oldest > (0,)

    @property
    def is_covered(self) -> bool:
        """Whether the data describes a version in the range."""
        first, last = _data(self.name).get("covered_majors", (0, _LAST))
        return bool(self.oldest[0] <= last and self.newest[0] >= first)

    @property
    def is_later_than_data(self) -> bool:
        """Whether all its versions are later than those that the data describes."""
        _, last = _data(self.name).get("covered_majors", (0, _LAST))
        return bool(self.oldest[0] > last)

    @property
    def last_known_kafka(self) -> str:
        """The Kafka release of the last version that the data describes."""
        return str([*_data(self.name)["kafka"].values()][-1])

    @property
    def title(self) -> str:
        """The display name with the version or range, such as "bitnami/kafka 32.4.3"."""
        title: str = _data(self.name)["title"]
        if self.oldest == self.newest:
            return f"{title} {'.'.join(map(str, self.oldest))}"
        first = self.oldest[0]
        last = self.newest[0]
        if first == last:
            return f"{title} {first}"
        if first <= _FIRST:
            return f"{title} up to {last}" if last < _LAST else title
        return f"{title} {first} to {last}" if last < _LAST else f"{title} {first} and newer"

    @property
    def kafka(self) -> str:
        """The default image's Kafka version: "3.6.1", "3.6" if patches differ, or "" if unknown."""
        releases = self._values_in_range(_data(self.name)["kafka"])
        if len(releases) == 1:
            return str(releases[0])
        minor = {str(release).rpartition(".")[0] for release in releases}
        return minor.pop() if len(minor) == 1 else ""

    def defaults(self, path: str) -> list[Any]:
        """Return the default of the value at `path` in each of the possible versions."""
        return self._values_in_range(_data(self.name)["defaults"].get(path, {}))

    @property
    def settings(self) -> Mapping[str, str]:
        """The Kafka setting that each chart value sets."""
        keys: Mapping[str, str] = _data(self.name)["settings"]
        return keys

    def is_value(self, key: str) -> bool:
        """Return whether a key is known as a top-level value in any version of the chart."""
        data = _data(self.name)
        # `advised` has the values that fixes use and that neither of the other tables lists.
        paths = (*data["keys"], *data["defaults"], *data.get("advised", ()))
        return any(path.partition(".")[0] == key for path in paths)

    def ignores(self, key: str) -> bool:
        """Return whether a top-level value is supported only by versions outside this range."""
        _, until = self._versions_with(key)
        return bool(self.first_with(key) or (until and self.oldest >= parts(until)))

    def has_in_newest(self, key: str) -> bool:
        """Return whether the newest version of the range, which Helm installs, has a value."""
        return not self._replace(oldest=self.newest).ignores(key)

    def first_with(self, key: str) -> str:
        """Return the later chart version that introduces a value, or ""."""
        since, _ = self._versions_with(key)
        return since if since and self.newest < parts(since) else ""

    def instead(self, key: str) -> str:
        """Return the replacement for a removed chart value, or ""."""
        if self.oldest < parts(self._versions_with(key)[1] or "1000"):
            return ""
        if key in self.settings:
            parent = "overrideConfiguration" if self.ignores("extraConfig") else "extraConfig"
            return f"{parent} ({self.settings[key]})"
        path: str = _data(self.name)["instead"].get(key, "")
        parent, _, name = path.rpartition(".")
        if parent and (parents := self.instead(parent)):
            return ", ".join(f"{renamed}.{name}" for renamed in parents.split(", "))
        return path

    def _versions_with(self, key: str) -> tuple[str, str]:
        """Return the versions that add and remove a value; a renamed one goes with its parent."""
        data = _data(self.name)
        if key not in data["keys"] and key in data.get("instead", ()):
            key = key.rpartition(".")[0]
        since, until = data["keys"].get(key, ("", ""))
        return since, until

    def _values_in_range(self, changes: Mapping[str, Any]) -> list[Any]:
        """Return the values in effect within the range, given the changes by version."""
        if not self.is_covered:
            return []
        values: list[Any] = []
        for version, value in changes.items():
            since = parts(version)
            if since > self.newest:
                break
            if since <= self.oldest:
                values = [value]
            elif value not in values:
                values.append(value)
        return values


def chart(name: str, version: str = "", within: tuple[Version, Version] = _ANY) -> Chart:
    """Return the chart for a constraint: "32.4.3", "~26.0", "26.x.x", ">=26" or ">=26,<28".

    `within` is the range to use if the constraint is not recognised.
    """
    if exact := _EXACT.match(version):
        number = tuple(map(int, exact.groups()))
        return Chart(name, number, number)
    if major := _WITHIN.match(version):
        return Chart(name, (int(major[1]), 0, 0), (int(major[1]), 1000))
    if first := _FROM.match(version):
        return Chart(name, (int(first[1]), 0, 0), (_LAST,))
    if _BETWEEN.match(version):
        bounds = VersionRange.parse(version)
        return Chart(name, bounds.oldest, bounds.newest)
    return Chart(name, *within)


def is_foreign(keys: Iterable[str]) -> bool:
    """Return whether any key belongs to another chart that resembles bitnami/kafka."""
    return not set(keys).isdisjoint(_data(BITNAMI)["others"])


def infer_from_keys(keys: Iterable[str]) -> Chart | None:
    """Infer the version range of bitnami/kafka from value keys, or return None."""
    oldest: Version = (_FIRST,)
    newest: Version = (_LAST,)
    for key in keys:
        since, until = _data(BITNAMI)["keys"].get(key, ("", ""))
        oldest = max(oldest, parts(since)) if since else oldest
        newest = min(newest, _before(parts(until))) if until else newest
    is_narrowed = oldest > (_FIRST,) or newest < (_LAST,)
    return Chart(BITNAMI, oldest, newest) if is_narrowed and oldest <= newest else None


def _before(version: Version) -> Version:
    major, *rest = version
    return (major, rest[0], rest[1] - 1) if any(rest) else (major - 1, _LAST)


def generations() -> Mapping[str, tuple[tuple[Version, Version], frozenset[str]]]:
    """Return the version range and identifying values of each bitnami/kafka generation."""
    return {
        name: ((parts(first), parts(last)), frozenset(identifying_paths))
        for name, (first, last, identifying_paths) in _data(BITNAMI)["generations"].items()
    }


def identifying_paths(name: str) -> frozenset[str]:
    """Return the value paths that identify a chart."""
    if name == BITNAMI:
        return frozenset[str]().union(*(paths for _, paths in generations().values()))
    return frozenset(path.partition(".")[0] for path in _data(name)["defaults"])


def parts(version: str) -> Version:
    """Parse a dotted version into a tuple of integers."""
    return tuple(map(int, version.split(".")))


def _data(name: str) -> Mapping[str, Any]:
    return json_table("charts", f"{name}.json")
