"""Local Helm charts and the charts in the repository that they depend on."""

import posixpath
from collections.abc import Callable, Iterator, Sequence
from fnmatch import fnmatchcase
from functools import cache, lru_cache
from typing import Any, NamedTuple

from kafkalint.core import paths as local_paths
from kafkalint.core.errors import InputError
from kafkalint.core.regex import regex
from kafkalint.knowledge.broker_markers import is_broker_chart
from kafkalint.readers.helm import chart_values
from kafkalint.syntax import semver, yaml
from kafkalint.syntax.comments import without_comments
from kafkalint.syntax.escapes import has_keyword
from kafkalint.syntax.go_templates.data import DependencyValues, from_node
from kafkalint.syntax.source_map import Marks
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Mapping, Node
from kafkalint.workspace.workspace import Files

# A monorepo may hold the source of a chart that it installs from a registry. The limit is our own.
_SEARCH_LEVELS = 6
_PUBLIC_REPOSITORY = regex(r"bitnami|confluentinc|charts\.helm\.sh|strimzi\.io")
_CLUSTER = regex(r"(?m)^kind: *[\"']?Kafka\b")
_CLUSTER_PART = regex(
    r"(?m)^kind: *[\"']?Kafka|\b(?:image|repository):.{0,300}(?:kafka|zookeeper|cp-server)"
    r"|\bkafka_(?:server|controller|consumergroup)_"
)
_VERSION_SUFFIX = regex(r"(?<=[0-9xX*])[-+][^\s,|]*")
_NAME_OVERRIDES = ("nameOverride", "fullnameOverride")
"""Values that `helm create` reserves for the users of a chart, and leaves empty."""


class Dependency(NamedTuple):
    """An entry of `dependencies`; `directory` is None if the chart is not in the repository.

    `key` is its alias or name, under which the parent chart sets its values.
    """

    key: str
    directory: str | None
    entry: dict[str, Any]


class ChartIndex:
    """Cached access to the charts of one workspace."""

    def __init__(self, workspace: Files) -> None:
        self._workspace = workspace
        self.listed = workspace.list
        self.below = cache(workspace.below)
        self.files = cache(self._files)
        self._mapping = cache(lambda path: yaml.mapping(self.read(path)))
        self.dependencies = cache(self._dependencies)
        self._by_name = cache(self._charts_by_name)
        self._has_part = cache(self._has_cluster_part)

    def read(self, path: str) -> Text | None:
        """Return a file's text, or None if it is missing or unreadable."""
        try:
            return self._workspace.read(path)
        except InputError:
            return None

    def scan(self, path: str) -> Text | None:
        """Return a file's text like `read`, but only to search it for keywords."""
        try:
            return self._workspace.scan(path)
        except InputError:
            return None

    def mentions(self, directory: str, name: str, word: str) -> bool:
        """Return whether a file of a chart contains a word, without parsing it."""
        text = self.read(posixpath.join(directory, name))
        return text is not None and word in text.plain

    def used_by(self, directory: str) -> Iterator[str]:
        """Yield the directories of a chart's direct and indirect dependencies, enabled or not."""
        seen = {directory}
        pending = [directory]
        while pending:
            for dependency in self.dependencies(pending.pop()):
                if dependency.directory is not None and dependency.directory not in seen:
                    seen.add(dependency.directory)
                    pending.append(dependency.directory)
                    yield dependency.directory

    def installs_kafka(self, directory: str) -> bool:
        """Return whether a chart or a dependency has Kafka's images, resources or alerts."""
        return self._has_part(directory) or any(map(self._has_part, self.used_by(directory)))

    def _has_cluster_part(self, directory: str) -> bool:
        for path in self.files(directory):
            text = self.scan(path) if path.endswith((".yaml", ".yml", ".tpl")) else None
            if text is None or not has_keyword(text.plain, ("kafka", "zookeeper", "cp-server")):
                continue
            # Many charts share a library, and few of them use its helpers for topics or users.
            evidence = _CLUSTER if "/_" in path else _CLUSTER_PART
            if evidence.search(without_comments(text.plain)):
                return True
        return False

    def _files(self, directory: str) -> list[str]:
        files = self.below(directory)
        ignored = _ignored_files(directory, files, self.read)
        return [path for path in files if path not in ignored]

    def description(self, directory: str, name: str = "Chart.yaml") -> Mapping | None:
        """Return a parsed file of a chart, or None if it is missing or invalid."""
        return self._mapping(posixpath.join(directory, name))

    def _word(self, directory: str, key: str) -> str:
        description = self.description(directory)
        return description.word(key) if description else ""

    def may_have_version(self, directory: str, version: str) -> bool:
        """Return whether a chart, its application or its Kafka dependency may have a version."""
        for key in ("version", "appVersion"):
            if self._word(directory, key).removeprefix("v").partition("-")[0] == version:
                return True
        return any(
            _accepts(entry.word("version"), version)
            for entry in self._dependency_entries(directory)
            if is_broker_chart(entry.word("name"))
        )

    def _dependencies(self, directory: str) -> list[Dependency]:
        """Return the declared dependencies, and the undeclared subcharts in `charts/`."""
        unpacked = self._unpacked_subcharts(directory)
        entries = self._dependency_entries(directory)
        vendored = self._packed_subcharts(directory, entries) | unpacked
        declared = []
        for entry in entries:
            if name := entry.word("name"):
                location = vendored.get(name) or self._locate(entry, directory)
                key = entry.word("alias") or name
                declared.append(Dependency(key, location, from_node(entry, Marks())))

        declared_directories = {dependency.directory for dependency in declared}
        by_key = {}
        for name, subchart in vendored.items():
            if subchart not in declared_directories:
                by_key[name] = Dependency(name, subchart, {})
        for dependency in declared:
            by_key[dependency.key] = dependency
        return list(by_key.values())

    def _dependency_entries(self, directory: str) -> list[Node]:
        entries: list[Node] = []
        for name in ("Chart.yaml", "requirements.yaml"):
            if not self.mentions(directory, name, "dependencies"):
                continue
            if description := self.description(directory, name):
                entries += description.sequence("dependencies") or ()
        return entries

    def _unpacked_subcharts(self, directory: str) -> dict[str, str]:
        """Return the chart directories directly in `charts/`, by the name of the chart."""
        prefix = posixpath.join(directory, "charts/")
        subcharts = {}
        for path in self.below(directory):
            if not path.startswith(prefix):
                continue
            is_description = path.removeprefix(prefix).split("/")[1:] == ["Chart.yaml"]
            if is_description and path in self.files(directory):
                subchart = posixpath.dirname(path)
                name = self._word(subchart, "name") or posixpath.basename(subchart)
                subcharts[name] = subchart
        return subcharts

    def _packed_subcharts(self, directory: str, entries: Sequence[Node]) -> dict[str, str]:
        """Return the archives in `charts/` by the name of the chart, except known charts.

        The data for a known chart also covers its start scripts, which rendering leaves unread.
        """
        known_names = _known_chart_names(entries)
        subcharts_directory = posixpath.join(directory, "charts")
        archives = {}
        for path in self.below(directory):
            is_archive = path.endswith(".tgz") and posixpath.dirname(path) == subcharts_directory
            if not is_archive or path not in self.files(directory):
                continue
            name = self._word(path, "name")
            if name and name not in known_names:
                archives[name] = path
        return archives

    def _locate(self, dependency: Node, parent: str) -> str | None:
        """Find a chart by its path, or else the nearest one with its name and version."""
        repository = dependency.word("repository")
        constraint = dependency.word("version")
        if repository.startswith("file://"):
            directory = _join(parent, repository.removeprefix("file://"))
            return directory if self.description(directory) else None
        for charts in self._namesakes(repository, dependency.word("name"), parent):
            matching = [chart for chart in charts if self._has_version(chart, constraint)]
            if matching:
                return matching[0] if len(matching) == 1 else None
        return None

    def _has_version(self, directory: str, constraint: str) -> bool:
        return _accepts(constraint, self._word(directory, "version"))

    def other_releases(self, directory: str) -> Iterator[tuple[Dependency, str]]:
        """Yield each absent dependency that is another release of a local chart, and that chart."""
        for dependency in self.dependencies(directory):
            if dependency.directory is not None:
                continue
            repository = str(dependency.entry.get("repository") or "")
            name = str(dependency.entry.get("name") or "")
            if charts := next(filter(None, self._namesakes(repository, name, directory)), None):
                yield dependency, charts[0]

    def _namesakes(self, repository: str, name: str, parent: str) -> Iterator[list[str]]:
        """Yield the local charts with the name of a dependency, in ever wider directories."""
        if _PUBLIC_REPOSITORY.search(repository):
            return
        search_root = parent
        for _ in range(_SEARCH_LEVELS):
            charts = self._by_name(search_root).get(name, ())
            yield [
                chart
                for chart in charts
                if local_paths.absolute(chart) != local_paths.absolute(parent)
            ]
            search_root = _join(search_root, "..")

    def _charts_by_name(self, search_root: str) -> dict[str, list[str]]:
        charts: dict[str, list[str]] = {}
        for directory, name in map(posixpath.split, self.below(search_root)):
            if name == "Chart.yaml":
                charts.setdefault(self._word(directory, "name"), []).append(directory)
        return charts


chart_index = lru_cache(maxsize=1)(ChartIndex)
"""Returns the index of a workspace, which all its charts and releases share."""


def _known_chart_names(entries: Sequence[Node]) -> set[str]:
    """Return the names of the entries of `dependencies` that the data of known charts covers."""
    names = set()
    has_bitnami_zookeeper = False
    for entry in entries:
        repository = entry.word("repository")
        name = entry.word("name")
        reference = (repository, name, entry.word("version"))
        if chart_values.recognise(*reference) or chart_values.find_bundle(*reference):
            names.add(name)
        has_bitnami_zookeeper |= name == "zookeeper" and "bitnami" in repository
    # The data for Bitnami's Kafka also covers its ZooKeeper as a sibling.
    if names and has_bitnami_zookeeper:
        names.add("zookeeper")
    return names


def _join(directory: str, path: str) -> str:
    joined = posixpath.normpath(posixpath.join(directory, path))
    return "" if joined == "." else joined


def is_enabled(dependency: Dependency, values: dict[str, Any], tags: Any) -> bool:
    """Return whether a dependency is enabled by its first set condition, or else by its tags."""
    for condition in str(dependency.entry.get("condition") or "").split(","):
        if isinstance(value := _value_at(values, condition.strip()), bool):
            return value
    flags = [table(tags).get(str(tag)) for tag in _items(dependency.entry.get("tags"))]
    known = [flag for flag in flags if isinstance(flag, bool)]
    return any(known) or not known


def imported_values(dependency: Dependency, values: dict[str, Any]) -> Iterator[dict[str, Any]]:
    """Yield the tables that `import-values` copies from a dependency's values to its parent."""
    for item in _items(dependency.entry.get("import-values")):
        paths = item if isinstance(item, dict) else {"child": f"exports.{item}"}
        imported = table(_value_at(values, str(paths.get("child"))))
        for key in reversed(str(paths.get("parent", "")).split(".")):
            imported = {key: imported} if key and imported else imported
        yield imported


def with_unknown_defaults(values: dict[str, object], path: str) -> DependencyValues:
    """Return the values of an absent dependency, given those that its parents set at `path`."""
    entries: dict[str, object] = {}
    unset = set(_NAME_OVERRIDES)
    for key, value in values.items():
        if value is None:  # Null deletes a default.
            unset.add(key)
        elif isinstance(value, dict):
            entries[key] = with_unknown_defaults(value, f"{path}.{key}")
        else:
            entries[key] = value
    return DependencyValues(entries, path, frozenset(unset))


def table(value: Any) -> dict[str, Any]:
    """Return the value if it is a map, or else an empty map."""
    return value if isinstance(value, dict) else {}


def _items(value: Any) -> list[Any]:
    return value if isinstance(value, list) else []


def _value_at(values: Any, path: str) -> Any:
    for key in path.split("."):
        values = table(values).get(key)
    return values


def _ignored_files(
    directory: str, files: Sequence[str], load: Callable[[str], Text | None]
) -> frozenset[str]:
    """Return the files of a chart that its `.helmignore` excludes."""
    path = posixpath.join(directory, ".helmignore")
    text = load(path) if path in files else None
    lines = [line.strip() for line in text.plain.splitlines()] if text else []
    patterns = [line for line in lines if line and line[0] != "#"]
    if not patterns:
        return frozenset()

    ignored = set()
    for file in files:
        name = local_paths.relative(file, directory)
        if any(_is_ignored_by(pattern, name) for pattern in patterns):
            ignored.add(file)
    return frozenset(ignored)


def _is_ignored_by(pattern: str, name: str) -> bool:
    """Return whether a line of `.helmignore` matches a path that is relative to the chart."""
    glob = pattern.strip("/")
    components = name.split("/")
    if pattern.endswith("/"):  # It matches only directories.
        components.pop()
    is_anchored = "/" in pattern.rstrip("/")
    if is_anchored:
        return fnmatchcase("/".join(components[: glob.count("/") + 1]), glob)
    return any(fnmatchcase(component, glob) for component in components)


def _accepts(constraint: str, version: str) -> bool:
    """Return whether a dependency's constraint allows a version, ignoring suffixes such as -rc1.

    Helm would reject a placeholder such as `${VERSION}`, but a build may replace it first.
    """
    bounds = _VERSION_SUFFIX.sub("", constraint)
    release = version.partition("-")[0]
    try:
        return semver.meets(bounds, release)
    except semver.InvalidError:
        has_numbers = any(map(str.isdigit, bounds))
        return bounds == release or not has_numbers
