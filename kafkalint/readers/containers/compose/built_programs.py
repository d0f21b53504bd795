"""Where a program that its project builds looks for Kafka, by its settings and its source."""

from __future__ import annotations

import re
from collections.abc import Iterable, Iterator
from functools import lru_cache
from itertools import islice
from typing import NamedTuple

from kafkalint.core.regex import regex
from kafkalint.core.values import Value
from kafkalint.readers.containers.compose.service_options import Reader
from kafkalint.readers.containers.files import join
from kafkalint.readers.interface import Workspace
from kafkalint.syntax import flat_settings
from kafkalint.syntax.text import Lines, Text
from kafkalint.syntax.tree_node import Mapping

_SETTINGS = regex(
    r"src/main/resources/application\.(?:ya?ml|properties)\Z|(?i:/appsettings(?:\.production)?\.json)\Z"
)
_SOURCE = regex(r"(?i)\.(?:py|[cm]?js|ts|go|java|kt|scala|cs|rb|php|rs)\Z")
_PACKAGES = regex(
    r"(?:\A|/)(?:requirements[\w-]*\.txt|pyproject\.toml|go\.mod|package\.json|pom\.xml|build\.gradle(?:\.kts)?)\Z"
)
"""What lists the libraries of a program."""
_OF_TESTS = regex(
    r"(?i)(?:\A|[/_.-])(?:tests?|specs?|mocks?|(?<!com/)examples?|samples?|scripts?)(?:[/_.-]|\Z)"
)
_ROOTS = regex(r"(?:\A|/)(?:src|app|cmd|internal|pkg)\Z")
"""Folders of a program's source, with those in them."""
_OF_ANOTHER = regex(r"/(?:Dockerfile|package\.json|pom\.xml|go\.mod|requirements\.txt)\Z")
_MOST_FOLDERS = 40
_MOST_FILES = 60
_OF_BROKERS = regex(r"(?i)(?:bootstrap[._-]?servers?|brokers?|metadata\.broker\.list)(?:\.\d)?\Z")
_ADDRESS = regex(
    r"(?:\$\{(?P<variable>[\w.]+):)?(?P<servers>[A-Za-z][\w.-]*:\d+(?:,[A-Za-z][\w.-]*:\d+)*)\}?\Z"
)
_IN_SOURCE = regex(r"""["'`](?P<servers>(?:[a-z]{1,20}://)?[\w.-]{1,99}:\d{0,3}909\d)["'`]""")
"""A text in a program that is the address of a broker: other servers seldom have such ports."""
_USES_KAFKA = regex(r"(?i)kafka|sarama|franz-go")
_READS_MORE = regex(r"(?i)prefix|envconfig|viper|nconf|convict|dynaconf|\.configuration\b|koanf")
"""What gives settings to a program by names that it does not write out."""
_REGISTRY = regex(
    r"(?i)schema[._-]?registry[._-]?url[\"'\]]{0,3}[ \t]{0,9}[=:,][ \t]{0,9}[\"']?(?P<url>https?://[\w.-]{1,99}:\d+)"
)
_ELSEWHERE = regex(r"(?i)cloud\W+config|config\W+import|on-?profile|profiles\W+active")
"""What takes settings from other places than this file."""
_REPLACES = regex(r"(?i)profiles|spring_(?:application_json|config|cloud)|java|jvm")
"""Variables that may replace any setting."""
OVERRIDES = regex(
    r"(?i)broker|bootstrap|kafka.{0,60}(?:host|server|ur[il]|addr|port)|profiles"
    r"|spring_(?:application_json|config|cloud)"
)
"""Variables, or options of a command, that may replace what the files say."""
_MAY_REPLACE = regex(r"(?i)broker|bootstrap|kafka|registry")


class Named(NamedTuple):
    """An address that a setting of the program has, or its source."""

    setting: str
    place: Value[str]


def read(reader: Reader, variables: Iterable[str] = ()) -> dict[str, Value[str]]:
    """The only address that a program has, by its setting, if no given variable replaces it."""
    names = [name for name in variables if _MAY_REPLACE.search(name) or _REPLACES.search(name)]
    texts = (
        [] if any(_REPLACES.search(name) or name[:1] in "-/" for name in names) else files(reader)
    )
    whole = "\n".join(text.content for text in texts if _SOURCE.search(text.path)).lower()
    spelled = _plain(whole) if names else ""
    if (names and _READS_MORE.search(whole)) or any(_plain(name) in spelled for name in names):
        return {}
    candidates = [
        *_in_settings(texts, names),
        *(_in_sources(texts) if _USES_KAFKA.search(whole) else ()),
    ]
    is_one = len({each.place.data for each in candidates}) == 1
    addresses = {candidates[0].setting: candidates[0].place} if is_one else {}
    if (registry := next(_registries(texts), None)) and "registry" not in " ".join(names).lower():
        addresses["program.schema_registry_url"] = registry
    return addresses


def _registries(texts: Iterable[Text]) -> Iterator[Value[str]]:
    for text in texts:
        yield from _captures(_REGISTRY, text)


@lru_cache(maxsize=2 * _MOST_FILES)
def _captures(pattern: re.Pattern[str], text: Text) -> tuple[Value[str], ...]:
    """What the only group of a pattern finds; many services may be built from one folder."""
    return tuple(
        Value(match[1], (Lines(text).origin(*match.span(1)),))
        for match in pattern.finditer(text.content)
    )


def _context(reader: Reader) -> str | None:
    """The folder that a service is built from; None without a Dockerfile there."""
    build, project = reader.node.get("build"), reader.project
    if build is None:
        return None
    node = build.get("context") if isinstance(build, Mapping) else build
    folder = project.path(project.plain(node) or ".", build)
    recipe = project.documents.perhaps(join(folder, "Dockerfile"))
    return None if recipe is None or OVERRIDES.search(recipe.content) else folder


def files(reader: Reader) -> list[Text]:
    """The settings and sources of a program, and its Dockerfile; none where that is not here."""
    if (folder := _context(reader)) is None:
        return []
    documents = reader.project.documents
    meant = (
        path
        for path in _listed(documents.workspace, folder)
        if _SETTINGS.search(path)
        or _PACKAGES.search(path)
        or (_SOURCE.search(path) and not _OF_TESTS.search(path[len(folder) :]))
    )
    paths = (join(folder, "Dockerfile"), *islice(meant, _MOST_FILES))
    return [text for path in paths if (text := documents.perhaps(path))]


def _listed(workspace: Workspace, context: str) -> Iterator[str]:
    """The files of a program and its source, without those of others in the same folder."""
    yield from workspace.list(context)
    waiting = [each for each in workspace.folders(context) if _ROOTS.search(each)]
    for folder in islice(waiting, _MOST_FOLDERS):
        paths = workspace.list(folder)
        if not any(map(_OF_ANOTHER.search, paths)):
            yield from paths
            waiting += workspace.folders(folder)


def _in_settings(texts: Iterable[Text], names: Iterable[str]) -> Iterator[Named]:
    for text in texts:
        overridden = {
            name.lower() if text.path.endswith(".json") else _plain(name) for name in names
        }
        if not _SETTINGS.search(text.path) or _ELSEWHERE.search(text.content):
            continue
        for key, value in (
            pair for part in flat_settings.read(text, text.path) for pair in part.items()
        ):
            match = _ADDRESS.match(value.data or "") if _OF_BROKERS.search(key) else None
            if match and overridden.isdisjoint(
                (_plain(key), _plain(match["variable"] or "-"), key.lower().replace(".", "__"))
            ):
                name = key if key.startswith("spring.") else f"program.{key}"
                yield Named(name, Value(match["servers"], value.origins))


def _plain(name: str) -> str:
    """What a setting and its variable have in common."""
    return re.sub(r"[\W_]", "", name).lower()


def _in_sources(texts: Iterable[Text]) -> Iterator[Named]:
    for text in texts:
        for place in _captures(_IN_SOURCE, text) if _SOURCE.search(text.path) else ():
            yield Named("program.bootstrap.servers", place)
