"""Image families by repository name, and the Kafka versions of their tags.

`schemas/data/images/index.json` lists the repositories. `schemas/data/images/<family>.json` is
loaded on the first use of that family. They are JSON because the static check may spend only a few
milliseconds on them, and parsing YAML is too slow for that.
"""

import posixpath
import re
from collections.abc import Callable, Iterable, Mapping
from functools import cache, lru_cache
from types import MappingProxyType
from typing import Any, NamedTuple

from kafkalint.core.package_data import json_table, load_record
from kafkalint.core.regex import regex
from kafkalint.core.values import Value, absent
from kafkalint.knowledge import versions
from kafkalint.knowledge.roles import SERVER_ROLES, ImageRole, ServerRole

# "${REGISTRY}confluentinc/cp-kafka": a variable before a name is the registry with its slash
_PREFIX = regex(r"(?:^|(?<=/))(?:\$\{[^}]{0,300}\}|\$\w{1,300}\b)(?=[\w-])")

_NOTHING: Mapping[str, str] = MappingProxyType({})

_SCALA = regex(r"^2\.\d+-(\d+\.\d+)")
_STRIMZI = regex(r"kafka-(\d+\.\d+)")
_CONFLUENT_TAG = regex(r"^cp-?(\d+\.\d+)")
_TAG_LIMIT = regex(r"(<|>=)(\d+\.\d+)\Z")
_MAX_MAJORS_AHEAD = 10
"""A tag that is further ahead, such as "24.04", is the date or the number of a private build."""


class Family(NamedTuple):
    """A group of images with the same behaviour."""

    name: str
    role: ImageRole
    title: str = ""  # "the bitnami image", for messages
    repository: str = ""  # as it was recognised: "bitnamilegacy/kafka"
    short_name: str = ""  # of a described family, from which its title is made
    maintained: bool = True
    volumes: tuple[str, ...] = ()  # VOLUME paths
    data_directories: tuple[str, ...] = ()  # where data goes by default
    config_files: Mapping[str, str] = _NOTHING
    """Container path of a mounted configuration to what it does: "replaces" (variables are
    ignored), "joins" (variables win over it), "overwritten" (the image writes its own over it),
    "fallback" (read only if no variable and no other file has a setting), "template" (the image
    renders it, with an unknown result). A path may contain "{tag}"."""
    config_directory_variable: str = ""  # moves the first of `config_files`
    latest_tag: str = ""  # the tag that `latest` stands for in `config_files`
    replaces: tuple[str, ...] = ()
    """Patterns of files that its start script replaces, which therefore must not be mount points.
    "A<3.3" applies to tags before 3.3, and "A>=3.3" to the others."""
    writes: tuple[str, ...] = ()  # files that its start script writes; they must not be read-only
    starts: tuple[str, ...] = ()  # a command with one of these still runs the image's own start
    tools: str = ""  # the directory of Kafka's tools; "" where it has none, or it is unknown
    lacks: Mapping[str, str] = _NOTHING
    """Programs that others of its kind have, each with the first tag without it ("" for all)."""
    cluster_id: str = ""  # the variable of the cluster id
    default_cluster_id: str = ""  # "" if the image generates one, or fails to start without one
    keeps_stored_id: bool = False  # it ignores `cluster_id` once the storage is formatted
    heap: str = ""  # its default: "-Xmx1G -Xms1G"
    java: Mapping[str, int] = MappingProxyType({})  # Kafka versions from which it has this Java
    sources: tuple[str, ...] = ()  # the upstream sources of this data
    covered_tags: tuple[str, ...] = ()  # the first and last that `sources` describe; none: all
    discontinued_at: str = ""  # the first release of its vendor that has no such image
    oldest: str = ""  # its first Kafka version; "" if it has all relevant versions
    newest: str = ""  # the last Kafka version of an image that gets no new ones
    tags: str = ""  # how a tag identifies the Kafka version: a key of `_READERS`
    tag_versions: Mapping[str, str] = _NOTHING
    behaviour: str = ""  # the module of `behaviours` that simulates it; "" if there is none
    excluded: frozenset[str] = frozenset()  # variables that never become a key
    own: frozenset[str] = frozenset()  # variables for the image itself, not for Kafka
    keys: Mapping[str, str] = _NOTHING  # variables with a key of their own
    defaults: Mapping[str, str] = _NOTHING  # what it sets by default

    @property
    def is_known(self) -> bool:
        """Whether the image's handling of variables is known."""
        return bool(self.behaviour) or self.role not in ("broker", "zookeeper")

    @property
    def is_described(self) -> bool:
        """Whether it has a data file. The companions of Kafka are known only by name and role."""
        return bool(self.short_name)

    def config_paths(self, environment: Mapping[str, Value[str]], tag: str) -> dict[str, str]:
        """Return `config_files` for a container with these variables and this image tag."""
        release = self.latest_tag if tag in ("", "latest") else tag
        paths = [path.format(tag=release) for path in self.config_files]
        directory = environment.get(self.config_directory_variable, absent()).or_else("")
        if directory:
            paths[0] = posixpath.join(directory, posixpath.basename(paths[0]))
        return dict(zip(paths, self.config_files.values(), strict=True))

    def covers(self, tag: str) -> bool:
        """Return whether the data describes a tag; one without a version counts as current."""
        version = versions.parts(tag)
        if version is None or not self.covered_tags:
            return True
        first, last = filter(None, map(versions.parts, self.covered_tags))
        return first <= version <= last or self.is_discontinued(tag)

    def is_later_than_data(self, tag: str) -> bool:
        """Return whether a tag is of a release after those that the data describes."""
        return bool(self.covered_tags) and _is_later_release(tag, self.covered_tags[-1])

    def is_discontinued(self, tag: str) -> bool:
        """Return whether a tag belongs to a release for which the image was never published."""
        version = versions.parts(tag)
        end = versions.parts(self.discontinued_at)
        return bool(version and end and version >= end)

    def replaces_file(self, path: str, tag: str) -> bool:
        """Return whether the start script of a tag ("" if unknown) replaces a file."""
        return any(_matches_file(entry, path, tag) for entry in self.replaces)

    def writes_file(self, path: str, tag: str) -> bool:
        """Return whether the start script of a tag ("" if unknown) writes to a file."""
        return any(_matches_file(entry, path, tag) for entry in self.writes)

    @property
    def written_directory(self) -> str:
        """The directory to which the start script of every tag writes, or ""."""
        entry = next(iter(self.writes), "")
        return "" if _TAG_LIMIT.search(entry) else posixpath.dirname(entry)

    def runs_start_script(self, command: str) -> bool:
        """Return whether this command (or entrypoint) still runs the image's own start."""
        words = command.split()
        for script in self.starts:
            is_path = "." in script or "/" in script
            if script in words or (is_path and script in command):
                return True
        return False


def _matches_file(entry: str, path: str, tag: str) -> bool:
    limit = _TAG_LIMIT.search(entry)
    if limit is None:
        return re.fullmatch(entry, path) is not None
    if not re.fullmatch(entry[: limit.start()], path):
        return False
    version = versions.parts(tag)
    if version is None:
        return tag == "latest" and limit[1] == ">="
    is_older = version < versions.release_numbers(limit[2])
    return is_older == (limit[1] == "<")


@lru_cache(maxsize=512)
def recognise(repository: str, tag: str = "") -> Family | None:
    """Return the family of a repository by its last two components, or None if unrelated.

    A distinctive name ("cp-kafka") suffices, so mirrors are recognised too. An image named only
    "kafka" is a broker with unknown behaviour. `tag` selects variants with different paths.
    """
    parts = [part for part in _PREFIX.sub("", repository.strip().lower()).split("/") if part]
    if not parts:
        return None
    last = parts[-1]
    pair = f"{parts[-2]}/{last}" if len(parts) > 1 else f"library/{last}"
    recognised = _lookup(pair, last, tag)
    if recognised is None or pair not in _index()["unmaintained"]:
        return recognised
    return recognised._replace(maintained=False)


def _lookup(pair: str, last: str, tag: str) -> Family | None:
    index = _index()
    families = index["families"]
    name = families.get(f"{pair}:{tag}") or families.get(pair) or index["names"].get(last)
    if name:
        return family(name)._replace(repository=pair)
    role = index["companions"].get(pair) or index["companions"].get(last)
    if role:
        return Family(last, role, f"the {last} image", pair)
    for role in SERVER_ROLES:
        if last in index[role]:
            return Family("", role, f"the image {pair.removeprefix('library/')}", pair)
    return None


def family_by_markers(
    role: ServerRole, variables: Iterable[str], targets: Iterable[str]
) -> Family | None:
    """Return the family that one of the variables or mount targets identifies, or None."""
    variables = tuple(variables)
    targets = tuple(targets)
    for name, marks in _index()["marks"].items():
        for mark in marks:
            texts = targets if mark.startswith("/") else variables
            is_prefix = mark.startswith("/") or mark.endswith("_")
            if any(text == mark or (is_prefix and text.startswith(mark)) for text in texts):
                candidate = family(name)
                if candidate.role == role:
                    return candidate
    return None


@lru_cache(maxsize=64)
def family(name: str) -> Family:
    """Return the family that `schemas/data/images/<name>.json` describes.

    Raises FileNotFoundError where there is none.
    """
    record = load_record(Family, "images", name)
    return record._replace(title=f"the {record.short_name} image")


def names() -> list[str]:
    """Return the names of all families that are described."""
    return list(json_table("images", "index.json")["families"])


@cache
def _index() -> dict[str, dict[str, Any]]:
    """Return the image index, keyed by repository and name."""
    data = json_table("images", "index.json")
    return {
        "families": _invert(data["families"]),
        "names": data["names"],
        "marks": data["marks"],
        "companions": _invert(data["companions"]),
        "unmaintained": data["unmaintained"],
        "broker": dict.fromkeys(data["brokers"]),
        "zookeeper": dict.fromkeys(data["ensembles"]),
    }


def _invert(lists: Mapping[str, list[str]]) -> dict[str, str]:
    return {member: name for name, members in lists.items() for member in members}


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


def later_kafka_version(family: Family, tag: Value[str], program: str) -> Value[str] | None:
    """Return the bounded Kafka version of a tag after the last one that is mapped, or else None.

    Args:
        family: The image.
        tag: Its tag.
        program: The name of the release in reports.
    """
    if family.tags != "mapped":
        return None
    lines = (name for name in family.tag_versions if name == versions.minor(name))
    last = max(lines, key=versions.release_numbers)
    if not _is_later_release(tag.or_else(""), last):
        return None
    return versions.of_later_release(program, family.tag_versions[last], *tag.origins)


def _is_later_release(tag: str, last: str) -> bool:
    if not versions.is_later(tag, than=last):
        return False
    majors_ahead = versions.release_numbers(tag)[0] - versions.release_numbers(last)[0]
    return majors_ahead < _MAX_MAJORS_AHEAD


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
