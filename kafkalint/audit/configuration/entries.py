"""Parsing of the entries of `clusters`."""

import json
from collections.abc import Mapping

from kafkalint.audit.configuration.source import ConfigurationText
from kafkalint.audit.configuration_types import ClusterEntry, LiveEntry
from kafkalint.audit.declarations import Declaration
from kafkalint.core.environments import environment_named
from kafkalint.core.errors import UsageError
from kafkalint.core.regex import regex
from kafkalint.knowledge import versions
from kafkalint.syntax import checked_yaml
from kafkalint.workspace import disk
from kafkalint.workspace.exclusion import PathPatterns

_WILDCARDS = frozenset("*?[")
_LITERAL = regex(r"true|false|0|-?[1-9][0-9]{0,17}")


def parse_declaration(
    source: ConfigurationText, name: str, entry: ClusterEntry | list[str]
) -> Declaration:
    """Parse an entry of `clusters`, where a list is short for its `path`. Raises FileError."""
    where = ("clusters", name)
    path_location: checked_yaml.Path = (*where, "path")
    if isinstance(entry, list):
        entry = ClusterEntry(path=entry)
        path_location = where
    _validate_entry(source, name, entry)

    raw_paths = entry.get("path", [])
    is_list = isinstance(raw_paths, list)
    if isinstance(raw_paths, str):
        raw_paths = [raw_paths]
    paths = {source.resolve(path_location, text): text for text in raw_paths}
    patterns = _wildcard_patterns(source, path_location, paths)
    return Declaration(
        name=name,
        line=source.line(where),
        paths=tuple(paths),
        patterns=patterns,
        is_list=is_list or bool(patterns),
        environment=environment_named(entry["environment"]) if "environment" in entry else None,
        kafka_version=_release(source, (*where, "kafka-version"), entry.get("kafka-version")),
        var_files=source.resolve_all((*where, "var-files"), entry.get("var-files", ())),
        workspace=entry.get("workspace", ""),
        values=source.resolve_all((*where, "values"), entry.get("values", ())),
        variables=_typed_mapping(entry.get("variables", {})),
        alerts=source.resolve_all((*where, "alerts"), entry.get("alerts", ())),
        declared=entry.get("declared", {}),
        live=entry.get("live", LiveEntry()),
    )


def _validate_entry(source: ConfigurationText, name: str, entry: ClusterEntry) -> None:
    where = ("clusters", name)
    if "live" in entry:
        targets = entry["live"].keys() & {"bootstrap", "msk"}
        if len(targets) != 1:
            message = f"cluster '{name}' needs either bootstrap or msk in its live entry"
            raise source.error((*where, "live"), message)
    elif "path" not in entry:
        raise source.error(where, f"cluster '{name}' needs a path or a live entry", key=name)


def _release(
    source: ConfigurationText, where: checked_yaml.Path, version: str | None
) -> str | None:
    try:
        return version and versions.known_release(version)
    except ValueError as problem:
        raise source.error(where, str(problem)) from None


def _wildcard_patterns(
    source: ConfigurationText, where: checked_yaml.Path, written_by_path: Mapping[str, str]
) -> dict[str, PathPatterns]:
    """Compile the paths that have wildcards and are not the literal name of a file."""
    patterns = {}
    for path, raw_path in written_by_path.items():
        if _WILDCARDS.isdisjoint(raw_path) or disk.exists(path):
            continue
        try:
            patterns[path] = PathPatterns([raw_path.removeprefix("./")], source.directory)
        except UsageError as problem:
            raise source.error(where, problem.message) from None
    return patterns


def _typed_mapping(values: Mapping[str, object]) -> dict[str, object]:
    return {key: _typed(value) for key, value in values.items()}


def _typed(value: object) -> object:
    """Convert the booleans and integers in parsed YAML, whose scalars are all strings."""
    if isinstance(value, dict):
        return _typed_mapping(value)
    if isinstance(value, list):
        return list(map(_typed, value))
    if isinstance(value, str) and _LITERAL.fullmatch(value):
        return json.loads(value)
    return value
