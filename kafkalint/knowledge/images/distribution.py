"""The configuration files inside Kafka's own release, which images and scripts start from.

schemas/data/images/distribution.json has the lines of each file in their order. A commented-out
line is a key of its own, with an empty value. `paths` has the file at each path, and only for the
releases that it was compared with.
"""

import posixpath
from collections.abc import Iterable, Iterator, Mapping
from functools import cache

from kafkalint.core.package_data import json_table
from kafkalint.core.phrases import phrase
from kafkalint.knowledge import versions
from kafkalint.knowledge.definitions import settings
from kafkalint.knowledge.images.configuration import ImageConfiguration
from kafkalint.syntax.properties import Property

type Entry = str | list[list[str]]
"""The value in all releases, or [from, before, value] for each of the releases that have it."""


@cache
def _files() -> dict[str, dict[str, Entry]]:
    """Return the settings of each sample file, without the commented-out lines."""
    table = json_table("images", "distribution.json")
    return {
        name: {key: entry for key, entry in entries.items() if not key.startswith("#")}
        for name, entries in table.items()
        if name.endswith(".properties")
    }


def _file(name: str) -> dict[str, Entry]:
    files = _files()
    return files.get(name) or files[f"kraft/{name}"]  # the directory went away in Kafka 4.0


def sample_files(release: str) -> dict[str, tuple[str, ...]]:
    """Return the broker, controller and ZooKeeper sample files of a release such as "3.9.1".

    Returns:
        The lines of each file, by its path below the release's directory. They are the settings,
        also the commented-out ones, in the file's spelling and order. The result is empty for a
        release outside the verified range, and for a version without a patch level.
    """
    if not versions.has_patch_level(release):
        return {}
    table = json_table("images", "distribution.json")
    return {
        path: tuple(_lines(table[name], release))
        for path, names in table["paths"].items()
        if (name := value_at(names, release)) is not None
    }


def _lines(entries: Mapping[str, Entry], release: str) -> Iterator[str]:
    for key, entry in entries.items():
        text = value_at(entry, release)
        if text is not None:
            yield key if key.startswith("#") else f"{key}={text}"


def is_sample(settings: Mapping[str, str]) -> bool:
    """Return whether the settings equal a sample file of any Kafka release."""
    names = [name for name, entries in _files().items() if entries.keys() >= settings.keys()]
    return any(
        _without_defaults(settings, version) == _sample(name, version)
        for name in names
        for version in versions.known_from(versions.OLDEST)
    )


def _sample(name: str, version: str) -> dict[str, str]:
    """Return the non-default settings of a release's sample file."""
    texts = {key: value_at(entry, version) for key, entry in _files()[name].items()}
    return _without_defaults(
        {key: text for key, text in texts.items() if text is not None}, version
    )


def _without_defaults(texts: Mapping[str, str], version: str) -> dict[str, str]:
    """Drop settings that equal Kafka's defaults, which some releases comment out."""
    definitions = {key: settings.definition(key, version) for key in texts}
    return {
        key: text.strip()
        for key, text in texts.items()
        if (definition := definitions[key]) is None or definition.default != text.strip()
    }


def load_file_or_sample(
    draft: ImageConfiguration, file: Iterable[Property] | None, name: str
) -> None:
    """Load the user's file into the draft, or else Kafka's sample file `name`."""
    if file is not None:
        draft.copy(file)
    else:
        load_sample(draft, name)


def load_sample(
    draft: ImageConfiguration, name: str, *leaving_out: str, uses_zookeeper: bool = False
) -> None:
    """Load Kafka's sample file `name` into the draft, except the prefixes `leaving_out`.

    Where the version is not known, lines on which the possible versions differ are unknown.
    """
    for key, entry in _file(name).items():
        if not key.startswith(leaving_out):
            _start_line(draft, name, key, entry, uses_zookeeper)


def _start_line(
    draft: ImageConfiguration, name: str, key: str, entry: Entry, uses_zookeeper: bool
) -> None:
    if isinstance(entry, str):
        draft.supply(key, entry)
        return
    if draft.version.is_known:
        text = value_at(entry, draft.version.data)
        if text is not None:
            draft.supply(key, text)
        return
    texts = _possible_texts(key, entry, _possible(draft, uses_zookeeper))
    directories = {posixpath.dirname(text or "") for text in texts}
    if len(texts) == 1:
        text = texts.pop()
        if text is not None:
            draft.supply(key, text)
    elif len(directories) == 1 and len(directories & {"", "/"}) == 0:  # as of log.dirs
        draft.supply(key, f"{directories.pop()}/${{KAFKA_RELEASE}}")
    else:
        draft.set_unknown(key, phrase("version.decides-file", key=key, file=name))


def _possible_texts(key: str, entry: Entry, possible: Iterable[str]) -> set[str | None]:
    """Return an entry's values in the versions; None stands for an absent line.

    A version that lacks the line agrees with the others if its default is their value.
    """
    texts = {version: value_at(entry, version) for version in possible}
    written = {text for text in texts.values() if text is not None}
    found: set[str | None] = set(written)
    for version, text in texts.items():
        if text is not None:
            continue
        definition = settings.definition(key, version)
        if definition is None or definition.default not in written:
            found.add(None)
    return found


def _possible(draft: ImageConfiguration, uses_zookeeper: bool) -> list[str]:
    """Return the possible Kafka versions; only those before 4.0 if ZooKeeper is configured."""
    if lower_bound := versions.lower_bound(draft.version):
        return list(versions.known_from(lower_bound))
    uses_zookeeper |= any(name.endswith("ZOOKEEPER_CONNECT") for name in draft.written)
    return [
        version
        for version in versions.known_from(versions.OLDEST)
        if not uses_zookeeper or _parts(version) < (4, 0)
    ]


def value_at(entry: Entry, version: str) -> str | None:
    """Return a sample file entry's value in a version, or None if it is absent."""
    if isinstance(entry, str):
        return entry
    at = versions.release_numbers(version)
    for low, before, text in entry:
        has_ended = bool(before) and at >= versions.release_numbers(before)
        if versions.release_numbers(low) <= at and not has_ended:
            return text
    return None


def _parts(version: str) -> tuple[int, int]:
    return versions.parts(version) or (0, 0)
