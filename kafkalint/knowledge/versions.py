"""Apache Kafka versions with their release dates, support status and defects.

A version here is a minor one, "3.9"; for 0.x that is "0.10" and "0.11".

The defects are in schemas/data/kafka/vulnerabilities.json and faults.json.
"""

from collections.abc import Mapping
from datetime import date
from functools import cache, lru_cache
from types import MappingProxyType
from typing import Any, NamedTuple

from kafkalint.core.package_data import json_table
from kafkalint.core.phrases import Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Value, known, unknown

_TABLE = json_table("kafka", "releases.json")
AS_OF = date.fromisoformat(_TABLE["as_of"])
"""The day the table of releases was last brought up to date."""
_RELEASED = {version: date.fromisoformat(day) for version, day in _TABLE["released"].items()}
OLDEST = "2.8"
"""The oldest version considered when a deployment's version is unknown."""

NEWEST: str = max(_RELEASED, key=lambda version: tuple(map(int, version.split("."))))
"""The newest version that we know of."""

FIRST = (0, 10)
"""The first version that we have data of, as numbers."""

_SUPPORTED_LINES = 3  # the project's own promise: bug fixes for the three newest releases
_NUMBER = regex(r"\s*v?(\d{1,9})\.(\d{1,9})")
METADATA_LEVELS = {
    "3.3": 7,
    "3.4": 8,
    "3.5": 11,
    "3.6": 14,
    "3.7": 19,
    "3.8": 20,
    "3.9": 21,
    "4.0": 25,
    "4.1": 27,
    "4.2": 29,
    "4.3": 30,
    "4.4": 33,
}
"""The newest metadata.version of a release (MetadataVersion.LATEST_PRODUCTION)."""
_LAST_PREVIEW_LEVEL = 3  # 3.2-IV0

_NUMBERS = regex(r"\d{1,9}(?:\.\d{1,9}){1,3}")
_ANY_PATCH = 1 << 30
_AT_LEAST = ">="

type Release = tuple[int, ...]


def released() -> dict[str, date]:
    """Return every minor version, oldest first, and the day its first release came out."""
    return dict(_RELEASED)


def supported(on: date = AS_OF) -> tuple[str, ...]:
    """Return the minor versions that got bug fixes on the day `on`: the three newest lines."""
    published = [version for version, day in _RELEASED.items() if day <= on]
    return tuple(published[-_SUPPORTED_LINES:])


def known_from(oldest: str) -> tuple[str, ...]:
    """Return the minor versions from `oldest` to the newest, oldest first."""
    lowest = parts(oldest) or FIRST
    return tuple(version for version in _RELEASED if (parts(version) or FIRST) >= lowest)


def before(version: str) -> str:
    """Return the minor version before the minor `version`; "" before the first."""
    minors = list(_RELEASED)
    index = minors.index(version)
    return minors[index - 1] if index else ""


@lru_cache(maxsize=1024)
def parts(version: str) -> tuple[int, int] | None:
    """Parse (major, minor) from text such as "v3.9.1-rc0", or return None."""
    match = _NUMBER.match(version)
    return (int(match[1]), int(match[2])) if match else None


def minor(version: str) -> str:
    """Return the minor version ("3.9" for "3.9.1"), or "" for invalid text."""
    numbers = parts(version)
    return f"{numbers[0]}.{numbers[1]}" if numbers else ""


def minor_of(release: Value[str]) -> Value[str]:
    """Return the minor version of a release; unknown if its text is not a version."""
    if release.is_known and not minor(release.data):
        return unknown(phrase("version.invalid", text=release.data or '""'), *release.origins)
    return release.map(minor)


def is_later(version: str, than: str) -> bool:
    """Return whether a text has a later minor version than another."""
    return (parts(version) or ()) > (parts(than) or ())


def is_older(version: Value[str], than: Value[str]) -> bool:
    """Return whether both minor versions are known, and the first is the older one."""
    first = parts(version.or_else(""))
    second = parts(than.or_else(""))
    return first is not None and second is not None and first < second


def of_later_release(program: str, oldest: str, *origins: Origin) -> Value[str]:
    """Return the unknown Kafka version of a vendor's release that is later than the data.

    Args:
        program: The name of that release, such as "Confluent Platform 9.0.0".
        oldest: The minor Kafka version of the vendor's last known release.
        origins: The locations that select the release.
    """
    reason = phrase("version.later-than-data", program=program, oldest=oldest)
    return unknown(reason, *origins).with_known_part(f"{_AT_LEAST}{oldest}")


def lower_bound(version: Value[str]) -> str:
    """Return the oldest possible Kafka version of a release later than the data, or else ""."""
    partial = version.partial or ""
    return partial.removeprefix(_AT_LEAST) if partial.startswith(_AT_LEAST) else ""


def at_least(version: Value[str], lowest: str) -> Value[bool]:
    """Return whether `version` is `lowest` or newer; unknown where the version is not known."""
    if not version.is_known:
        oldest = lower_bound(version)
        if oldest and not is_later(lowest, than=oldest):
            return known(True, *version.origins)
        return unknown(version.reason or phrase("unknown.version"), *version.origins)
    numbers = parts(version.data)
    if numbers is None:
        return unknown(phrase("version.unparsed", text=version.data), *version.origins)
    return version.map(lambda _: numbers >= (parts(lowest) or FIRST))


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
    needs_power_loss: bool = False

    @property
    def description(self) -> Reason:
        """Its effect in a few words, followed by its id.

        Vulnerabilities that depend on settings have no such text; their own rules describe them.
        """
        effect = phrase(f"defect.{self.id.lower()}")
        return phrase("list.with-remark", text=effect, remark=self.id)

    def affects(self, version: str) -> bool | None:
        """Return whether a version is affected, or None if only some of its patch releases are."""
        first = release_numbers(version)
        last = first if len(first) > 2 else (*first, _ANY_PATCH)
        if any(low <= (*first, 0) and last <= high for low, high in self.affected):
            return True
        is_disjoint = all(last < low or high < first for low, high in self.affected)
        return False if is_disjoint else None


def release_numbers(version: str) -> Release:
    """Extract the version numbers from text such as "4.3.1-ubi9"; empty if there are none."""
    match = _NUMBERS.search(version)
    return tuple(map(int, match[0].split("."))) if match else ()


def plain_release(version: str) -> str:
    """Return the version numbers as text: "4.3.1" for "v4.3.1-ubi9", and "3.9" for "3.9.x"."""
    return ".".join(map(str, release_numbers(version)))


def known_release(version: str) -> str:
    """Return `plain_release` for a user's text. Raises ValueError if Kafka has no such version."""
    if minor(version) not in _RELEASED:
        oldest, *_, newest = _RELEASED
        raise ValueError(f"'{version}' is not a known Apache Kafka version ({oldest} to {newest})")
    return plain_release(version)


def has_patch_level(version: str) -> bool:
    """Return whether the text names one release ("4.3.1") rather than a minor version."""
    return len(release_numbers(version)) > 2


@cache
def patch_releases(version: str) -> tuple[str, ...]:
    """Return the known releases of a minor version, oldest first; the first for any other."""
    parts_read = json_table("kafka", "read.json").get(version)
    newest_level = release_numbers(parts_read["core"])[2] if parts_read else 0
    return tuple(f"{version}.{level}" for level in range(newest_level + 1))


def is_unread_patch(release: str) -> bool:
    """Return whether a release is newer than the last patch whose settings are in the data."""
    newest = patch_releases(minor(release))[-1]
    return release_numbers(release)[:3] > release_numbers(newest)


def known_vulnerabilities() -> tuple[Defect, ...]:
    """Return the vulnerabilities that brokers have with any settings, newest first."""
    return _defects("vulnerabilities")


def vulnerability(identifier: str) -> Defect:
    """Return a vulnerability that only some settings open, by its CVE identifier."""
    defects = _defects("vulnerabilities", "opened_by_settings")
    return next(defect for defect in defects if defect.id == identifier)


def known_bugs() -> tuple[Defect, ...]:
    """Return the known bugs that lose data or stop clients, newest first."""
    return _defects("faults")


def data_date() -> date:
    """Return the day up to which the releases, vulnerabilities and bugs are all recorded."""
    tables = (json_table("kafka", f"{name}.json") for name in ("vulnerabilities", "faults"))
    return min(AS_OF, *(date.fromisoformat(table["as_of"]) for table in tables))


@cache
def _defects(table: str, section: str = "") -> tuple[Defect, ...]:
    entries = json_table("kafka", f"{table}.json")[section or table]
    return tuple(map(_defect, entries))


def _defect(entry: Mapping[str, Any]) -> Defect:
    affected = tuple(
        (release_numbers(first), release_numbers(last)) for first, last in entry["affected"]
    )
    return Defect(**entry)._replace(affected=affected, fixed=tuple(entry["fixed"]))


@cache
def notable_releases() -> tuple[str, ...]:
    """Return the first release of each minor version and those that fix a defect, oldest first."""
    releases = {f"{line}.0" for line in _RELEASED}
    for defect in (*known_vulnerabilities(), *known_bugs()):
        releases.update(defect.fixed)
    return tuple(sorted(releases, key=release_numbers))


def newest_metadata_step(release: str) -> int | None:
    """Return N of a minor release's last metadata.version, X.Y-IVN; None without data.

    Each step has the next feature level (MetadataVersion, Kafka 4.4).
    """
    level = METADATA_LEVELS.get(release)
    if level is None:
        return None
    earlier = (other for other in METADATA_LEVELS.values() if other < level)
    return level - max(earlier, default=_LAST_PREVIEW_LEVEL) - 1
