"""Find Kafka addresses in the configuration and source code of locally built applications."""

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
from kafkalint.syntax.escapes import has_keyword
from kafkalint.syntax.text import Lines, Text
from kafkalint.syntax.tree_node import Mapping

_SETTINGS = regex(
    r"src/main/resources/application\.(?:ya?ml|properties)\Z|(?i:/appsettings(?:\.production)?\.json)\Z"
)
_SOURCE = regex(r"(?i)\.(?:py|[cm]?js|ts|go|java|kt|scala|cs|rb|php|rs)\Z")
_PACKAGES = regex(
    r"(?:\A|/)(?:requirements[\w-]*\.txt|pyproject\.toml|go\.mod|package\.json|pom\.xml|build\.gradle(?:\.kts)?)\Z"
)
"""Dependency manifests."""
_TEST_PATH = regex(
    r"(?i)(?:\A|[/_.-])(?:tests?|specs?|mocks?|(?<!com/)examples?|samples?|scripts?)(?:[/_.-]|\Z)"
)
_ROOTS = regex(r"(?:\A|/)(?:src|app|cmd|internal|pkg)\Z")
"""Source directories, which are searched recursively."""
_PROJECT_MARKER = regex(r"/(?:Dockerfile|package\.json|pom\.xml|go\.mod|requirements\.txt)\Z")
_MAX_DIRECTORIES = 40
_MAX_FILES = 60
_BOOTSTRAP_KEY = regex(
    r"(?i)(?:bootstrap[._-]?servers?|brokers?|metadata\.broker\.list)(?:\.\d)?\Z"
)
_ADDRESS = regex(
    r"(?:\$\{(?P<variable>[\w.]+):)?(?P<servers>[A-Za-z][\w.-]*:\d+(?:,[A-Za-z][\w.-]*:\d+)*)\}?\Z"
)
_IN_SOURCE = regex(r"""["'`](?P<servers>(?:[a-z]{1,20}://)?[\w.-]{1,99}:\d{0,3}909\d)["'`]""")
"""A string literal with a broker address; other servers seldom use these ports."""
_USES_KAFKA = ("kafka", "sarama", "franz-go")
_IMPLICIT_VARIABLES = regex(
    r"(?i)prefix|envconfig|viper|nconf|convict|dynaconf|\.configuration\b|koanf"
)
"""Configuration libraries that read variables whose names are not in the source code."""
_REGISTRY = regex(
    r"(?i)schema[._-]?registry[._-]?url[\"'\]]{0,3}[ \t]{0,9}[=:,][ \t]{0,9}[\"']?(?P<url>https?://[\w.-]{1,99}:\d+)"
)
_EXTERNAL_CONFIG = regex(r"(?i)cloud\W+config|config\W+import|on-?profile|profiles\W+active")
"""Spring options that load settings from outside the file."""
_REPLACES = regex(r"(?i)profiles|spring_(?:application_json|config|cloud)|java|jvm")
"""Variables that may replace any setting."""
OVERRIDES = regex(
    r"(?i)broker|bootstrap|kafka.{0,60}(?:host|server|ur[il]|addr|port)|profiles"
    r"|spring_(?:application_json|config|cloud)"
)
"""Variables or command-line options that may override the addresses in files."""
_MAY_REPLACE = regex(r"(?i)broker|bootstrap|kafka|registry")


class Named(NamedTuple):
    """An address in an application's configuration or source code, with its setting name."""

    setting: str
    place: Value[str]


def read(reader: Reader, variables: Iterable[str] = ()) -> dict[str, Value[str]]:
    """Return an application's broker and Schema Registry addresses by setting name.

    Omit ambiguous broker addresses and any address that one of `variables` may override.
    """
    names = [name for name in variables if _MAY_REPLACE.search(name) or _REPLACES.search(name)]
    texts = (
        [] if any(_REPLACES.search(name) or name[:1] in "-/" for name in names) else files(reader)
    )
    whole = "\n".join(text.content for text in texts if _SOURCE.search(text.path)).lower()
    spelled = _normalised(whole) if names else ""
    if (names and _IMPLICIT_VARIABLES.search(whole)) or any(
        _normalised(name) in spelled for name in names
    ):
        return {}
    candidates = [
        *_in_settings(texts, names),
        *(_in_sources(texts) if has_keyword(whole, _USES_KAFKA) else ()),
    ]
    is_one = len({candidate.place.data for candidate in candidates}) == 1
    addresses = {candidates[0].setting: candidates[0].place} if is_one else {}
    if (registry := next(_registries(texts), None)) and "registry" not in " ".join(names).lower():
        addresses["program.schema_registry_url"] = registry
    return addresses


def _registries(texts: Iterable[Text]) -> Iterator[Value[str]]:
    for text in texts:
        if "registry" in text.content.lower():
            yield from _captures(_REGISTRY, text)


@lru_cache(maxsize=2 * _MAX_FILES)
def _captures(pattern: re.Pattern[str], text: Text) -> tuple[Value[str], ...]:
    """Return the first group of every match; cached because services may share a directory."""
    return tuple(
        Value(match[1], (Lines(text).origin(*match.span(1)),))
        for match in pattern.finditer(text.content)
    )


def _context(reader: Reader) -> str | None:
    """Return the build context, or None if its Dockerfile is missing or may set an address."""
    build, project = reader.node.get("build"), reader.project
    if build is None:
        return None
    node = build.get("context") if isinstance(build, Mapping) else build
    folder = project.path(project.plain(node) or ".", build)
    dockerfile = project.documents.perhaps(join(folder, "Dockerfile"))
    return None if dockerfile is None or OVERRIDES.search(dockerfile.content) else folder


def files(reader: Reader) -> list[Text]:
    """Return an application's Dockerfile, configuration, dependency manifests and sources."""
    if (folder := _context(reader)) is None:
        return []
    documents = reader.project.documents
    relevant = (
        path
        for path in _listed(documents.workspace, folder)
        if _SETTINGS.search(path)
        or _PACKAGES.search(path)
        or (_SOURCE.search(path) and not _TEST_PATH.search(path[len(folder) :]))
    )
    paths = (join(folder, "Dockerfile"), *islice(relevant, _MAX_FILES))
    return [text for path in paths if (text := documents.perhaps(path))]


def _listed(workspace: Workspace, context: str) -> Iterator[str]:
    """Yield the files of the build context and its source directories, skipping subprojects."""
    yield from workspace.list(context)
    waiting = [path for path in workspace.folders(context) if _ROOTS.search(path)]
    for folder in islice(waiting, _MAX_DIRECTORIES):
        paths = workspace.list(folder)
        if not any(map(_PROJECT_MARKER.search, paths)):
            yield from paths
            waiting += workspace.folders(folder)


def _in_settings(texts: Iterable[Text], names: Iterable[str]) -> Iterator[Named]:
    for text in texts:
        overridden = {
            name.lower() if text.path.endswith(".json") else _normalised(name) for name in names
        }
        if not _SETTINGS.search(text.path) or _EXTERNAL_CONFIG.search(text.content):
            continue
        for key, value in (
            pair for part in flat_settings.read(text, text.path) for pair in part.items()
        ):
            match = _ADDRESS.match(value.data or "") if _BOOTSTRAP_KEY.search(key) else None
            if match and overridden.isdisjoint(
                (
                    _normalised(key),
                    _normalised(match["variable"] or "-"),
                    key.lower().replace(".", "__"),
                )
            ):
                name = key if key.startswith("spring.") else f"program.{key}"
                yield Named(name, Value(match["servers"], value.origins))


def _normalised(name: str) -> str:
    """Normalise a name so that a setting and its environment variable compare equal."""
    return re.sub(r"[\W_]", "", name).lower()


def _in_sources(texts: Iterable[Text]) -> Iterator[Named]:
    for text in texts:
        for place in _captures(_IN_SOURCE, text) if _SOURCE.search(text.path) else ():
            yield Named("program.bootstrap.servers", place)
