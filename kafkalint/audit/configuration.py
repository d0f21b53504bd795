"""Discovery and parsing of `.kafkalint.yaml` (see `schemas/config.schema.json`).

The nearest file above the audited paths applies, up to the repository root. Its patterns and
paths are relative to its directory.
"""

from __future__ import annotations

import json
import os
from collections.abc import Iterable, Mapping, Sequence
from functools import cached_property
from pathlib import Path
from typing import Any

from kafkalint.core.closed_sets import find_member, parse_member
from kafkalint.core.environments import ENVIRONMENTS, EnvironmentName
from kafkalint.core.errors import FileError, InputError, UsageError
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import phrase
from kafkalint.core.record import Record, field, replace
from kafkalint.core.regex import regex
from kafkalint.core.visible import visible
from kafkalint.engine import catalogue
from kafkalint.engine.findings import FOR_PRODUCTION, Environment
from kafkalint.engine.rule import Rule
from kafkalint.engine.suppression import Entry
from kafkalint.model import Cluster
from kafkalint.syntax import checked_yaml
from kafkalint.workspace import disk
from kafkalint.workspace.boundary import Boundary
from kafkalint.workspace.environment_files import PRODUCTION, environment_word
from kafkalint.workspace.exclusion import PathPatterns
from kafkalint.workspace.git import TrackedFiles, committed

NAME = ".kafkalint.yaml"

_WILDCARDS = frozenset("*?[")
_LITERAL = regex(r"true|false|0|-?[1-9][0-9]{0,17}")

OPTIONS = {
    "select": "select",
    "ignore": "ignore",
    "pedantic": "pedantic",
    "fail-on": "fail_on",
    "kafka-version": "kafka_version",
    "rules": "rules_dirs",
    "baseline": "baseline",
    "bootstrap": "bootstrap",
    "command-config": "command_config",
    "connect-to": "connect_to",
    "msk": "msk",
    "region": "region",
    "profile": "profile",
    "environment": "environment",
}
"""Keys that set an option of the command line, and the name of its parameter. Those from
`bootstrap` on belong to a running cluster."""


class Configuration(Record):
    """A parsed configuration file; `path` is empty if there is no file.

    `directory` is the absolute base of patterns and paths. `notices` report ignored changes.
    `entries` replace the clusters of the file with those of another revision.
    """

    path: str = ""
    directory: str = ""
    text: str = ""
    values: Mapping[str, Any] = field(default_factory=dict)
    is_all_checked: bool = False  # the whole directory is audited, so unused patterns are errors
    notices: tuple[Notice, ...] = ()
    entries: Mapping[str, Declaration] | None = None

    def __post_init__(self) -> None:
        # Compile the patterns now, so that an invalid one is reported before the audit starts.
        _ = self.environments, self.clusters, self.excluded, self.suppressions, self.alerts

    @cached_property
    def environments(self) -> Mapping[EnvironmentName, PathPatterns]:
        """The files of each environment."""
        by_name = self._patterns_by_name("environments")
        return {parse_member(name, ENVIRONMENTS): paths for name, paths in by_name.items()}

    @cached_property
    def clusters(self) -> Mapping[str, Declaration]:
        """The declared clusters by name."""
        if self.entries is not None:
            return self.entries
        return {name: self._declaration(name) for name in self.values.get("clusters", ())}

    def for_base(self, content: bytes) -> Configuration:
        """Return this policy for the clusters of the file's base version. Raises FileError."""
        base = parse(self.path, self.directory, content)
        values = {**self.values, "discover": self.discovers or base.discovers}
        return replace(self, values=values, entries=base.clusters)

    def first_entries(self, base: Configuration) -> dict[str, Declaration]:
        """Return the added entries with inputs for files that `base` leaves to discovery.

        They describe what is already deployed. Their policy is left out, because it is new.
        """
        taken = [path for entry in base.clusters.values() for path in entry.paths]
        return {
            name: replace(entry, environment=None, declared={})
            for name, entry in self.clusters.items()
            if base.discovers and name not in base.clusters and not entry.patterns
            if (entry.variables or entry.input_files) and all(map(disk.exists, entry.files))
            if not any(is_within(path, taken) for path in entry.paths)
        }

    def for_head(self, content: bytes) -> Configuration:
        """Return this trusted policy with the paths and inputs of the file's head version.

        A cluster whose entry is deleted is audited for as long as its files exist.

        Raises:
            FileError: If that version is invalid, or adds a file that Git does not track.
        """
        head, tracked = parse(self.path, self.directory, content), TrackedFiles()
        trusted = {path for entry in self.clusters.values() for path in entry.files + entry.alerts}
        deleted = [entry for name, entry in self.clusters.items() if name not in head.clusters]
        entries = {}
        for name, entry in head.clusters.items():
            # Such a file can hold the secrets of the CI job.
            for path in filter(os.path.exists, {*entry.files, *entry.alerts} - trusted):
                is_root = disk.real_path(path) == disk.real_path(self.directory)
                if not is_root and not tracked.holds(disk.real_path(path)):
                    raise head.error(("clusters", name), f"Git does not track {path}", name)
            renamed = (former for former in deleted if former.files == entry.files)
            policy = self.clusters.get(name) or next(renamed, replace(entry, declared={}))
            deleted = [former for former in deleted if former is not policy]
            entries[name] = replace(entry, environment=policy.environment, declared=policy.declared)
        for entry in deleted:
            if all(path in entry.patterns or disk.exists(path) for path in entry.files):
                entries[entry.name] = entry
        return replace(self, entries=entries)

    @property
    def discovers(self) -> bool:
        """Whether clusters that are not declared are audited too."""
        return str(self.values.get("discover")).lower() != "false"

    @property
    def running(self) -> list[str]:
        """The names of the clusters with a `live` entry."""
        return [name for name, declaration in self.clusters.items() if declaration.live]

    def declaration(self, name: str) -> Declaration:
        """Return the cluster that `--cluster` names. Raises UsageError if it has no `path`."""
        names = [entry.name for entry in self.clusters.values() if entry.paths]
        if name not in names:
            remedy = f"it has {', '.join(names)}" if names else "`kafkalint init` declares clusters"
            message = f"{self.path or NAME} has no cluster '{visible(name)}' with a path"
            raise UsageError(message, remedy=remedy)
        return self.clusters[name]

    def declared(self, cluster: Cluster) -> Mapping[str, str]:
        """Return the reasons why requirements are met for a cluster, by requirement id."""
        entry = self.clusters.get(cluster.configured.declaration)
        return {**self.values.get("declared", {}), **(entry.declared if entry else {})}

    def _declaration(self, name: str) -> Declaration:
        where, entry = ("clusters", name), self.values["clusters"][name]
        at_path = where if isinstance(entry, list) else (*where, "path")
        entry = {"path": entry} if isinstance(entry, list) else entry
        if "path" not in entry and "live" not in entry:
            raise self.error(where, f"cluster '{name}' needs a path or a live entry", name)
        if "live" in entry and ("bootstrap" in entry["live"]) == ("msk" in entry["live"]):
            raise self.error(
                (*where, "live"),
                f"cluster '{name}' needs either bootstrap or msk in its live entry",
            )
        is_list = isinstance(entry.get("path", []), list)
        written = entry.get("path", []) if is_list else [entry["path"]]
        paths = {self._inside(at_path, text): text for text in written}
        try:
            patterns = {
                path: PathPatterns([text.removeprefix("./")], self.directory)
                for path, text in paths.items()
                if not _WILDCARDS.isdisjoint(text) and not disk.exists(path)
            }
        except UsageError as problem:
            raise self.error(at_path, problem.message) from None

        def files(key: str) -> tuple[str, ...]:
            items = enumerate(entry.get(key, ()))
            return tuple(self._inside((*where, key, at), text) for at, text in items)

        return Declaration(
            name,
            self._line(*where),
            tuple(paths),
            patterns,
            is_list or bool(patterns),
            find_member(entry.get("environment", ""), ENVIRONMENTS),
            files("var-files"),
            files("values"),
            _typed(entry.get("variables", {})),
            files("alerts"),
            entry.get("declared", {}),
            entry.get("live", {}),
        )

    @cached_property
    def excluded(self) -> tuple[PathPatterns, ...]:
        """The files that are not checked."""
        return (self._patterns("exclude"),) if "exclude" in self.values else ()

    @cached_property
    def suppressions(self) -> Sequence[Entry]:
        """The entries of `suppress`."""
        return [*map(self._suppression, range(len(self.values.get("suppress", ()))))]

    @cached_property
    def alerts(self) -> tuple[str, ...]:
        """The paths of alerting rules, relative to the working directory."""
        paths = self.values.get("alerts", ())
        return tuple(_relative_path(Path(self.directory, path)) for path in paths)

    @cached_property
    def zones(self) -> Mapping[str, str]:
        """The zone of each host."""
        return {
            host: zone for zone, hosts in self.values.get("zones", {}).items() for host in hosts
        }

    def _patterns_by_name(self, key: str) -> Mapping[str, PathPatterns]:
        return {name: self._patterns(key, name) for name in self.values.get(key, ())}

    def error(self, where: checked_yaml.Path, message: str, name: str = "") -> FileError:
        """Return an error located at the value at `where`, or at its key `name`."""
        return checked_yaml.error(self.path, self.text, where, message, -len(name))

    def _line(self, *where: str | int) -> int:
        return checked_yaml.line_of(self.path, self.text, where)

    def options(self, cluster: str = "") -> dict[str, Any]:
        """Return the command-line defaults that the file sets, by parameter name.

        `cluster` is a running cluster that the file names. Raises UsageError for another one.
        """
        values = {**self.values}
        if cluster:
            values |= self._running(cluster)
        options = {name: values[key] for key, name in OPTIONS.items() if key in values}
        if "rules" in values:
            directories = enumerate(values["rules"])
            options["rules_dirs"] = [
                self._inside(("rules", at), directory) for at, directory in directories
            ]
        if "baseline" in values:
            options["baseline"] = self._inside(("baseline",), values["baseline"])
        return options

    def option_error(self, option: str, message: str) -> FileError:
        """Return an error located at the key that sets `option`."""
        return self.error((next(key for key, name in OPTIONS.items() if name == option),), message)

    def _unknown_running_cluster(self, name: str) -> UsageError:
        # Do not echo the name: `-X sasl.password PASSWORD` passes a password here.
        others = "use --bootstrap HOST:PORT (IPv6: [::1]:9092), or --msk NAME for Amazon MSK"
        if not self.path:
            message = f"a cluster name needs a `live:` entry in {NAME}, but no such file is in use"
            return UsageError(message, remedy=others)
        if name in self.clusters:
            remedy = "add `live:` to its entry"
        elif self.running:
            remedy = f"it has {', '.join(self.running)}; for another cluster, {others}"
        else:
            remedy = f"declare it with `live:`, or {others}"
        return UsageError(f"{self.path} has no running cluster of that name", remedy=remedy)

    def _running(self, name: str) -> Mapping[str, Any]:
        clusters = self.running
        if name not in clusters:
            raise self._unknown_running_cluster(name)
        entry = self.clusters[name]
        cluster: dict[str, Any] = {**entry.live}
        if "bootstrap" in cluster:
            cluster["bootstrap"] = [cluster["bootstrap"]]
        if "connect-to" in cluster:
            cluster["connect-to"] = ["=".join(pair) for pair in cluster["connect-to"].items()]
        if entry.environment:
            cluster["environment"] = entry.environment
        if "command-config" in cluster:
            cluster["command-config"] = _relative_path(
                Path(self.directory, cluster["command-config"])
            )
        return cluster

    def _inside(self, where: checked_yaml.Path, written: str) -> str:
        """Resolve a configured path, rejecting paths outside the repository."""
        path = os.path.normpath(Path(self.directory, written))
        if Boundary([self.directory]).objection(path):
            raise self.error(where, f"'{written}' is outside the repository")
        return _relative_path(path)

    def applied_to(self, clusters: Iterable[Cluster]) -> tuple[Cluster, ...]:
        """Return the clusters with the zones of machines and the threshold that the file sets."""
        if not self.zones and "min-isr" not in self.values:
            return tuple(clusters)
        threshold = int(self.values.get("min-isr", 2))
        return tuple(
            replace(
                x, configured=replace(x.configured, zones=self.zones, required_min_isr=threshold)
            )
            for x in clusters
        )

    def environment(self, cluster: Cluster) -> Environment | None:
        """Return the declared environment, or else the first that matches a file of the cluster.

        A production directory stays production regardless of where its modules are.
        """
        if (entry := self.clusters.get(cluster.configured.declaration)) and entry.environment:
            return Environment(entry.environment, phrase("detection.declared", path=self.path))
        is_directory = cluster.path not in cluster.files
        own = [path for path in cluster.own_files if self.environment_name(path) in FOR_PRODUCTION]
        for name, patterns in self.environments.items():
            if any(map(patterns.match, own if is_directory and own else cluster.files)):
                return Environment(
                    name, phrase("detection.pattern", patterns=patterns, path=self.path)
                )
        return None

    def environment_name(self, path: str) -> EnvironmentName | None:
        """Return the environment configured for a path, or None."""
        return next(
            (name for name, patterns in self.environments.items() if patterns.match(path)), None
        )

    def is_for_production(self, path: str) -> bool:
        """Return whether a path is production, by configuration or else by its name."""
        name = self.environment_name(path)
        return name in FOR_PRODUCTION if name else environment_word(path).lower() in PRODUCTION

    @property
    def requested_rules(self) -> tuple[str, ...]:
        """The selectors that the file gives a severity or makes mandatory."""
        return (*self.values.get("severity", ()), *self.values.get("mandatory", ()))

    def configure_rules(self, rules: Sequence[Rule]) -> None:
        """Give `rules` the severities of the file. Raises FileError for an unknown rule."""
        keys = ("select", "ignore", "severity", "mandatory")
        used = [name for key in keys for name in self.values.get(key, ())]
        known = catalogue.selectors(rules, [*used, *(entry.rule for entry in self.suppressions)])
        for key in keys:
            for at, name in enumerate(names := self.values.get(key, ())):
                if name not in known:
                    problem = catalogue.unknown_selector(name, known)
                    message = f"{problem.message}; {problem.remedy}"
                    if isinstance(names, dict):
                        raise self.error((key, name), message, name)
                    raise self.error((key, at), message)
        for index, entry in enumerate(self.suppressions):
            if entry.rule not in known:
                problem = catalogue.unknown_selector(entry.rule, known)
                where = ("suppress", index, "rule")
                raise self.error(where, f"{problem.message}; {problem.remedy}")
        for rule in rules:
            rule.configure_severities(self.values.get("severity", {}))

    def _suppression(self, index: int) -> Entry:
        entry = self.values["suppress"][index]
        files = self._patterns("suppress", index, "files") if "files" in entry else None
        reason = " ".join(
            [entry["reason"], *(f"until {day}" for day in [entry.get("until")] if day)]
        )
        line = self._line("suppress", index)
        return Entry(line, entry["rule"], entry.get("subject", "*"), files, reason)

    def _patterns(self, *where: str | int) -> PathPatterns:
        """Compile the patterns at `where`. Raises FileError for an invalid one."""
        patterns: Any = self.values
        for key in where:
            patterns = patterns[key]
        for index, pattern in enumerate(patterns):
            try:
                PathPatterns([pattern])
            except UsageError as problem:
                raise self.error((*where, index), problem.message) from None
        return PathPatterns(patterns, self.directory)


def read(path: str, revision: str = "") -> Configuration:
    """Load a configuration file, from the Git `revision` if given.

    Its paths are relative to the working directory. Raises UsageError if the file is missing.
    """
    try:
        content = committed(revision, path) if revision else disk.content(path)
    except FileNotFoundError:
        content = None
    except InputError as problem:
        raise UsageError(problem.message, path=path) from None
    if content is None:
        where = f" in {revision}" if revision else ""
        raise UsageError(f"configuration file does not exist{where}", path=path)
    return _with_head(parse(_relative_path(path), str(Path.cwd()), content), revision)


def find(paths: Sequence[str], revision: str = "") -> Configuration:
    """Load the nearest configuration file above all `paths`, from `revision` if given.

    Raises FileError if the file is invalid.
    """
    directory = _common_directory(paths)
    top = _search_root(directory, revision)
    notices: tuple[Notice, ...] = ()
    added: Configuration | None = None
    while True:
        path = str(Path(directory, NAME))
        present = _content(path, top) if disk.exists(path) else None
        content = committed(revision, path) if revision else present
        if content is not None:
            parsed = _with_head(parse(_relative_path(path), directory, content), revision)
            notices += _ignored_change_notices(path, revision, present != content)
            is_all_checked = directory in map(os.path.abspath, paths)
            return replace(parsed, notices=notices, is_all_checked=is_all_checked)
        if present is not None:
            notices += _ignored_change_notices(path, revision, True)
            added = added or Configuration(_relative_path(path), directory)
        if directory == top:
            return replace(
                _with_head(added, revision) if added else Configuration(), notices=notices
            )
        directory = str(Path(directory).parent)


def _typed(value: Any) -> Any:
    """Convert the booleans and integers in parsed YAML, whose scalars are all strings."""
    if isinstance(value, dict):
        return {key: _typed(item) for key, item in value.items()}
    if isinstance(value, list):
        return [*map(_typed, value)]
    return json.loads(value) if isinstance(value, str) and _LITERAL.fullmatch(value) else value


def _relative_path(path: str | Path) -> str:
    return Path(os.path.relpath(path)).as_posix()


def _common_directory(paths: Sequence[str]) -> str:
    directories = [
        path if os.path.isdir(path) else Path(path).parent  # noqa: PTH112 (`is_dir` can raise)
        for path in map(os.path.abspath, paths)
    ]
    return os.path.commonpath(directories) if directories else str(Path.cwd())


def _search_root(directory: str, revision: str) -> str:
    """Return the last directory to search: the repository root or the working directory.

    With `revision`, use the outer repository: a pull request can add a submodule anywhere.
    """
    here, own = str(Path.cwd()), disk.repository(".")
    if revision and own and Path(directory).is_relative_to(own):
        return own
    is_below = Path(directory).is_relative_to(here)
    return disk.repository(directory) or (here if is_below else directory)


def _content(path: str, top: str) -> bytes:
    """Read a file. Raises UsageError if it is unreadable or resolves outside `top`."""
    try:
        return Boundary([top]).content(path)
    except (InputError, OSError) as problem:
        reason = problem.message if isinstance(problem, InputError) else disk.error_message(problem)
        raise UsageError(reason, path=_relative_path(path)) from None


def _with_head(trusted: Configuration, revision: str) -> Configuration:
    """Add the declarations of the working tree to the configuration from a revision."""
    path = trusted.path
    # An error message could quote the target of a link.
    if (
        not revision
        or disk.is_link(path)
        or not TrackedFiles().holds(path)
        or not disk.exists(path)
    ):
        return trusted
    return trusted.for_head(_content(path, trusted.directory))


def _ignored_change_notices(path: str, revision: str, is_changed: bool) -> tuple[Notice, ...]:
    if not revision or not is_changed:
        return ()
    message = f"changes of policy since {revision} are ignored"
    return (Notice("suppression", _relative_path(path), 0, message),)


def parse(path: str, directory: str, content: bytes) -> Configuration:
    """Parse a configuration whose paths start from `directory`. Raises FileError."""
    try:
        text = content.decode()
    except UnicodeDecodeError:
        raise FileError("cannot be read: not UTF-8 text", path=path) from None
    values = checked_yaml.validate(path, text, "config") if text.strip() else {}
    return Configuration(path, directory, text, values)


class Declaration(Record):
    """A cluster as its owner describes it. All paths are relative to the working directory.

    Attributes:
        line: The line of the entry in the configuration file.
        paths: The entry point, or the items of a list; empty if it is only a running cluster.
        patterns: Those of `paths` that have wildcards, compiled.
        is_list: Whether all files at `paths` form one cluster.
        declared: The reasons why requirements are met, by requirement id.
        live: The connection options of the running cluster.
    """

    name: str
    line: int = 0
    paths: tuple[str, ...] = ()
    patterns: Mapping[str, PathPatterns] = field(default_factory=dict)
    is_list: bool = False
    environment: EnvironmentName | None = None
    var_files: tuple[str, ...] = ()
    values: tuple[str, ...] = ()
    variables: Mapping[str, Any] = field(default_factory=dict)
    alerts: tuple[str, ...] = ()
    declared: Mapping[str, str] = field(default_factory=dict)
    live: Mapping[str, Any] = field(default_factory=dict)

    @property
    def input_files(self) -> tuple[str, ...]:
        """Its variable files and values files."""
        return (*self.var_files, *self.values)

    @property
    def files(self) -> tuple[str, ...]:
        """Its paths and its input files."""
        return (*self.paths, *self.input_files)


def is_within(path: str, parents: Iterable[str]) -> bool:
    """Return whether a path is one of `parents` or below one."""
    absolute, *directories = map(os.path.abspath, (path, *parents))
    return any(map(Path(absolute).is_relative_to, directories))
