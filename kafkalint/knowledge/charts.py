"""What each version of a public Helm chart of Kafka reads, and what it sets by itself.

The data is in `charts/<chart>.json`. A chart whose version is not known exactly stands for
a range of versions: what these do not agree on is unknown.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Any, NamedTuple

from kafkalint.core.package_data import json_table
from kafkalint.core.regex import regex

Version = tuple[int, ...]

BITNAMI = "bitnami-kafka"
CONFLUENT = "cp-helm-charts"
PRIVATE = "private"
"""Any chart that is kept elsewhere; nothing is known of it but the values that it gets."""
_EXACT = regex(r"\s*[=v]*(\d+)\.(\d+)\.(\d+)\s*\Z")
_WITHIN = regex(r"\s*[~^=v]*(\d+)(?:\.(?:\d+|[xX*]))*\s*\Z")
_FROM = regex(r"\s*>=\s*v?(\d+)(?:\.\d+)*\s*\Z")
_FIRST, _LAST = 10, 1000
"""Major versions before and after those that are known."""
_ANY: tuple[Version, Version] = ((0,), (_LAST,))


class Chart(NamedTuple):
    """A chart in one of the versions from `oldest` to `newest`, both included."""

    name: str
    oldest: Version
    newest: Version

    @property
    def is_dated(self) -> bool:
        """Whether something is known of its version, or does not matter."""
        return self.name != BITNAMI or self.oldest > (0,)

    @property
    def title(self) -> str:
        """ "bitnami/kafka 32.4.3", or as much of its version as is known."""
        title: str = _data(self.name)["title"]
        if self.oldest == self.newest:
            return f"{title} {'.'.join(map(str, self.oldest))}"
        first, last = self.oldest[0], self.newest[0]
        if first == last:
            return f"{title} {first}"
        if first <= _FIRST:
            return f"{title} up to {last}" if last < _LAST else title
        return f"{title} {first} to {last}" if last < _LAST else f"{title} {first} and newer"

    @property
    def kafka(self) -> str:
        """The release of Kafka in its own image: "3.6.1", or "3.6" where the chart may be one of
        several; "" where these differ in more."""
        releases = self._among(_data(self.name)["kafka"])
        if len(releases) == 1:
            return str(releases[0])
        minor = {str(each).rpartition(".")[0] for each in releases}
        return minor.pop() if len(minor) == 1 else ""

    def defaults(self, path: str) -> list[Any]:
        """The default of the value at `path` in each of the possible versions."""
        return self._among(_data(self.name)["defaults"].get(path, {}))

    @property
    def settings(self) -> Mapping[str, str]:
        """Values that are settings of Kafka, with their keys."""
        defaults: Mapping[str, str] = _data(self.name)["settings"]
        return defaults

    def ignores(self, key: str) -> bool:
        """Whether no possible version reads this top-level value, though another one does."""
        until = _data(self.name)["keys"].get(key, ("", ""))[1]
        return bool(self.first_with(key) or (until and self.oldest >= parts(until)))

    def first_with(self, key: str) -> str:
        """The later version that begins to read a value; "" where none does."""
        since = str(_data(self.name)["keys"].get(key, ("", ""))[0])
        return since if since and self.newest < parts(since) else ""

    def instead(self, key: str) -> str:
        """What replaces a value that a newer version no longer reads; "" where nothing does."""
        if self.oldest < parts(_data(self.name)["keys"].get(key, ("", ""))[1] or "1000"):
            return ""
        if key in self.settings:
            parent = "overrideConfiguration" if self.ignores("extraConfig") else "extraConfig"
            return f"{parent} ({self.settings[key]})"
        path: str = _data(self.name)["instead"].get(key, "")
        parent, _, name = path.rpartition(".")
        if parent and (parents := self.instead(parent)):
            return ", ".join(f"{renamed}.{name}" for renamed in parents.split(", "))
        return path

    def _among(self, changes: Mapping[str, Any]) -> list[Any]:
        """The values that hold in the possible versions, by the versions that changed them."""
        held: list[Any] = []
        for version, value in changes.items():
            since = parts(version)
            if since > self.newest:
                break
            if since <= self.oldest:
                held = [value]
            elif value not in held:
                held.append(value)
        return held


def chart(name: str, version: str = "", within: tuple[Version, Version] = _ANY) -> Chart:
    """The chart in the version that a file names: "32.4.3", "~26.0", "26.x.x" or ">=26".

    `within` is what else is known of the version, where that says nothing.
    """
    if exact := _EXACT.match(version):
        number = tuple(map(int, exact.groups()))
        return Chart(name, number, number)
    if major := _WITHIN.match(version):
        return Chart(name, (int(major[1]), 0, 0), (int(major[1]), 1000))
    if first := _FROM.match(version):
        return Chart(name, (int(first[1]), 0, 0), (_LAST,))
    return Chart(name, *within)


def is_foreign(keys: Iterable[str]) -> bool:
    """Whether some of these values are those of another chart, which is much like bitnami/kafka."""
    return not set(keys).isdisjoint(_data(BITNAMI)["others"])


def of_keys(keys: Iterable[str]) -> Chart | None:
    """bitnami/kafka in the versions that read all these values; None if they suggest none."""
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
    """For each generation of bitnami/kafka its versions and values that no other chart has."""
    return {
        name: ((parts(first), parts(last)), frozenset(marks))
        for name, (first, last, marks) in _data(BITNAMI)["generations"].items()
    }


def marks(name: str) -> frozenset[str]:
    """Paths of values that only this chart has."""
    if name == BITNAMI:
        return frozenset[str]().union(*(own for _, own in generations().values()))
    return frozenset(path.partition(".")[0] for path in _data(name)["defaults"])


def parts(version: str) -> Version:
    """(32, 4, 3) of "32.4.3"."""
    return tuple(map(int, version.split(".")))


def _data(name: str) -> Mapping[str, Any]:
    return json_table("charts", f"{name}.json")
