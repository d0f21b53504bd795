"""Discovery and parsing of `.kafkalint.yaml` (see `schemas/config.schema.json`).

The nearest file above the audited paths applies, up to the repository root. It may also be called
`.kafkalint.yml`. Its patterns and paths are relative to its directory.
"""

from __future__ import annotations

import json
import os
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import field, replace
from functools import cached_property

from kafkalint.audit import suppress_entries
from kafkalint.audit.configuration_types import ClusterEntry, FileValues, LiveEntry, OptionDefaults
from kafkalint.audit.declarations import Declaration, is_within
from kafkalint.core import paths as local_paths
from kafkalint.core.environments import EnvironmentName, environment_named
from kafkalint.core.errors import FileError, InputError, UnavailableError, UsageError
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import phrase
from kafkalint.core.record import Record
from kafkalint.core.regex import regex
from kafkalint.core.visible import visible
from kafkalint.engine.findings import FOR_PRODUCTION, Environment
from kafkalint.engine.report import ConfigurationFile
from kafkalint.engine.requirements import Checklist, Status
from kafkalint.engine.rules import catalogue
from kafkalint.engine.rules.rule import Rule
from kafkalint.engine.suppression import ConfiguredSuppression
from kafkalint.knowledge import versions
from kafkalint.model import Cluster
from kafkalint.syntax import checked_yaml
from kafkalint.syntax.placeholders import is_filled_in
from kafkalint.workspace import disk
from kafkalint.workspace.boundary import Boundary
from kafkalint.workspace.commits import committed
from kafkalint.workspace.environment_files import PRODUCTION, environment_word
from kafkalint.workspace.exclusion import PathPatterns
from kafkalint.workspace.text_cache import decode_file
from kafkalint.workspace.tracked_files import TrackedFiles

NAME = ".kafkalint.yaml"
NAMES = (NAME, ".kafkalint.yml")
"""The names under which the file is found."""

_DEFAULT_MIN_ISR = 2
_LIVE_EXAMPLE = "live: {bootstrap: HOST:PORT}"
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
    "bootstrap-controller": "bootstrap_controller",
    "controller-command-config": "controller_command_config",
    "connect-to": "connect_to",
    "msk": "msk",
    "region": "region",
    "profile": "profile",
    "environment": "environment",
}
"""Keys that set an option of the command line, and the name of its parameter. Those from
`bootstrap` on belong to a running cluster."""


class Configuration(Record):
    """A parsed configuration file. Creating one raises FileError for an invalid entry or pattern.

    Attributes:
        path: The file, relative to the working directory; empty if there is none.
        directory: The absolute path from which its patterns and paths start.
        text: Its content, for locating errors.
        written: Its validated data by key.
        values: The same data, with the defaults of the other keys.
        is_all_checked: Whether the whole directory is audited, so that unused entries are reported.
        notices: The settings that do not count, such as those that a pull request changes.
        entries: The clusters of another revision, which replace those of the file.
        revision_suppressions: The `suppress` of the audited revision, if the file is from another.
        head: The file in the working tree, if this is its version in a trusted revision.
        policy: The organisation's policy. See `audit/policy.py` for how it changes `values`.
    """

    path: str = ""
    directory: str = ""
    text: str = ""
    written: Mapping[str, object] = field(default_factory=dict)
    values: FileValues = FileValues()
    is_all_checked: bool = False
    notices: tuple[Notice, ...] = ()
    entries: Mapping[str, Declaration] | None = None
    revision_suppressions: Sequence[ConfiguredSuppression] | None = None
    head: Configuration | None = None
    policy: Configuration | None = None

    def __post_init__(self) -> None:
        # Compile the patterns now, so that an invalid one is reported before the audit starts.
        _ = self.environments, self.clusters, self.excluded, self.suppressions, self.alerts

    @cached_property
    def environments(self) -> Mapping[str, PathPatterns]:
        """The files of each environment, by the word that the file uses for it."""
        patterns = {}
        for name, lines in self.values.environments.items():
            patterns[name] = self._patterns(("environments", name), lines)
        return patterns

    @cached_property
    def clusters(self) -> Mapping[str, Declaration]:
        """The declared clusters by name."""
        if self.entries is not None:
            return self.entries
        return {name: self._parse_declaration(name) for name in self.values.clusters}

    @cached_property
    def excluded(self) -> tuple[PathPatterns, ...]:
        """The files that are not checked."""
        if not self.values.exclude:
            return ()
        return (self._patterns(("exclude",), self.values.exclude),)

    @property
    def suppressions(self) -> Sequence[ConfiguredSuppression]:
        """The entries of `suppress` that apply to the audited revision."""
        if self.revision_suppressions is not None:
            return self.revision_suppressions
        return self.written_suppressions

    @cached_property
    def written_suppressions(self) -> Sequence[ConfiguredSuppression]:
        """The entries of `suppress` in this version of the file."""
        entries = []
        for index, raw_entry in enumerate(self.values.suppress):
            where = ("suppress", index)
            files = None
            if "files" in raw_entry:
                files = self._patterns((*where, "files"), raw_entry["files"])
            entries.append(suppress_entries.parse(raw_entry, self.line(where), files))
        return entries

    @cached_property
    def alerts(self) -> tuple[str, ...]:
        """The paths of alerting rules, relative to the working directory."""
        return tuple(
            local_paths.relative(local_paths.join(self.directory, path))
            for path in self.values.alerts
        )

    @cached_property
    def zones(self) -> Mapping[str, str]:
        """The zone of each host."""
        zones = {}
        for zone, hosts in self.values.zones.items():
            for host in hosts:
                zones[host] = zone
        return zones

    @cached_property
    def file(self) -> ConfigurationFile:
        """The file for advice. Without one, that in the repository root, which any audit finds."""
        if not self.path:
            root = local_paths.relative(disk.repository(".") or ".")
            return ConfigurationFile(local_paths.normalize(local_paths.join(root, NAME)), root)
        if self.head:
            return self.head.file
        lists = {"suppress": self.values.suppress, "exclude": self.values.exclude}
        written = {key for key, entries in lists.items() if isinstance(entries, list)}
        return ConfigurationFile(self.path, self.directory, frozenset(written))

    @property
    def discovers(self) -> bool:
        """Whether clusters that are not declared are audited too."""
        return self.values.discover != "false"

    @property
    def running(self) -> list[str]:
        """The names of the clusters with a `live` entry."""
        return [name for name, declaration in self.clusters.items() if declaration.live]

    @property
    def mandatory_rules(self) -> Sequence[str]:
        """The selectors of the rules whose findings cannot be accepted, now or after the merge."""
        selectors = list(self.values.mandatory)
        for other in filter(None, (self.head, self.policy)):
            selectors += other.mandatory_rules
        return selectors

    @cached_property
    def rule_directories(self) -> tuple[str, ...]:
        """The directories of custom rules. Raises FileError if one is outside the repository."""
        return self._resolve_all(("rules",), self.values.rules)

    @property
    def policy_path(self) -> str:
        """The policy that the file names, or "". Raises FileError like `rule_directories`."""
        return self._resolve(("policy",), self.values.policy) if self.values.policy else ""

    # The settings for clusters and rules

    def declaration(self, name: str) -> Declaration:
        """Return the cluster that `--cluster` names.

        Raises:
            UsageError: No cluster of that name has a `path`.
        """
        names = [entry.name for entry in self.clusters.values() if entry.paths]
        if name in names:
            return self.clusters[name]
        message = f"{self.path or NAME} has no cluster '{visible(name)}' with a path"
        if names:
            raise UsageError(message, remedy=f"it has {', '.join(names)}")
        remedy = "`kafkalint init` declares clusters, as in `clusters: {NAME: {path: PATH}}`"
        raise UsageError(message, remedy=remedy)

    def declared(self, cluster: Cluster) -> Mapping[str, str]:
        """Return the reasons why requirements are met for a cluster, by requirement id."""
        reasons = dict(self.values.declared)
        entry = self.clusters.get(cluster.configured.declaration)
        if entry is not None:
            reasons.update(entry.declared)
        if cluster.configured.removed_monitoring:
            reasons.pop("monitoring", None)
        return reasons

    def applied_to(self, clusters: Iterable[Cluster]) -> tuple[Cluster, ...]:
        """Return the clusters with the zones, minimum ISR and declarations that the file sets."""
        min_isr = int(self.values.min_isr or _DEFAULT_MIN_ISR)
        result = []
        for cluster in clusters:
            declares_monitoring = is_filled_in(self.declared(cluster).get("monitoring", ""))
            if self.zones or self.values.min_isr is not None or declares_monitoring:
                configured = replace(
                    cluster.configured,
                    zones=self.zones,
                    required_min_isr=min_isr,
                    declares_monitoring=declares_monitoring,
                )
                cluster = replace(cluster, configured=configured)
            result.append(cluster)
        return tuple(result)

    def contradictions(self, cluster: Cluster, checklist: Checklist) -> Iterator[Notice]:
        """Yield a notice for each requirement that is declared for a cluster, but not met."""
        declared = self.declared(cluster)
        entry = self.clusters.get(cluster.configured.declaration)
        for requirement_id, assessment in checklist.items():
            if requirement_id not in declared or assessment.status is not Status.NOT_MET:
                continue
            where: checked_yaml.Path = ("declared", requirement_id)
            if entry is not None and requirement_id in entry.declared:
                where = ("clusters", entry.name, *where)
            message = phrase(
                "declaration.contradicted",
                requirement=requirement_id,
                cluster=visible(cluster.label),
            )
            yield Notice("suppression", self.path, self.line(where), message)

    def environment(self, cluster: Cluster) -> Environment | None:
        """Return the declared environment, or else the first that matches a file of the cluster.

        A production directory stays production regardless of where its modules are.
        """
        entry = self.clusters.get(cluster.configured.declaration)
        if entry is not None and entry.environment:
            return Environment(entry.environment, phrase("detection.declared", path=self.path))

        files: Sequence[str] = cluster.files
        is_directory = cluster.path not in cluster.files
        if is_directory:
            files = self._production_files(cluster.own_files) or files
        for name, patterns in self.environments.items():
            if any(map(patterns.match, files)):
                reason = phrase("detection.pattern", patterns=str(patterns), path=self.path)
                return Environment(environment_named(name), reason)
        return None

    def _production_files(self, paths: Iterable[str]) -> list[str]:
        return [path for path in paths if self.environment_name(path) in FOR_PRODUCTION]

    def environment_name(self, path: str) -> EnvironmentName | None:
        """Return the environment configured for a path, or None."""
        for name, patterns in self.environments.items():
            if patterns.match(path):
                return environment_named(name)
        return None

    def is_for_production(self, path: str) -> bool:
        """Return whether a path is production, by configuration or else by its name."""
        name = self.environment_name(path)
        if name:
            return name in FOR_PRODUCTION
        return environment_word(path).lower() in PRODUCTION

    def validate_selectors(self, rules: Sequence[Rule], other_names: Collection[str] = ()) -> None:
        """Check that each selector of the file refers to `rules`, or is one of `other_names`.

        Raises:
            FileError: The file has a selector that matches none of the rules.
        """
        used = self._selectors()
        known = catalogue.selectors(rules, list(used.values()))
        for where, selector in used.items():
            if selector in known or selector in other_names:
                continue
            problem = catalogue.unknown_selector(selector, known)
            message = f"{problem.message}; {problem.remedy}"
            if where == ("severity", selector):
                raise self.error(where, message, key=selector)
            raise self.error(where, message)

    def _selectors(self) -> dict[checked_yaml.Path, str]:
        """Return the rule selectors of the file, by location."""
        selectors: dict[checked_yaml.Path, str] = {}
        for index, selector in enumerate(self.values.select):
            selectors["select", index] = selector
        for index, selector in enumerate(self.values.ignore):
            selectors["ignore", index] = selector
        for selector in self.values.severity:
            selectors["severity", selector] = selector
        for index, selector in enumerate(self.values.mandatory):
            selectors["mandatory", index] = selector
        if self.revision_suppressions is None:
            selectors.update(suppress_entries.selectors(self.values.suppress))
        return selectors

    # The two revisions of a pull request

    def for_base(self, content: bytes) -> Configuration:
        """Return these settings with the clusters and suppressions of the base's `content`.

        Raises:
            FileError: That version is invalid.
        """
        base = parse(self.path, self.directory, content)
        values = self.values
        if base.discovers:
            values = replace(values, discover="true")
        return replace(
            self, values=values, entries=base.clusters, revision_suppressions=base.suppressions
        )

    def first_entries(self, base: Configuration) -> dict[str, Declaration]:
        """Return the added entries with inputs for files that `base` leaves to discovery.

        They describe what is already deployed. Their environments and declarations are new.
        """
        if not base.discovers:
            return {}
        declared_in_base: list[str] = []
        for entry in base.clusters.values():
            declared_in_base += entry.paths

        entries = {}
        for name, entry in self.clusters.items():
            has_inputs = bool(entry.variables or entry.input_files or entry.workspace)
            if name in base.clusters or entry.patterns or not has_inputs:
                continue
            if any(is_within(path, declared_in_base) for path in entry.paths):
                continue
            if all(map(disk.exists, entry.files)):
                entries[name] = replace(entry, environment=None, declared={})
        return entries

    def for_head(self, content: bytes) -> Configuration:
        """Return these trusted settings with the paths, inputs and suppressions of the head.

        A cluster whose entry is deleted is audited for as long as its files exist.

        Raises:
            FileError: That version is invalid, or adds a file that Git does not track.
        """
        head = parse(self.path, self.directory, content)
        self._reject_untracked_files(head)
        deleted = [entry for name, entry in self.clusters.items() if name not in head.clusters]
        entries = {}
        for name, entry in head.clusters.items():
            base = self.clusters.get(name) or _pop_renamed(deleted, entry)
            if base is None:
                entries[name] = replace(entry, declared={})
            else:
                entries[name] = replace(
                    entry,
                    environment=base.environment,
                    kafka_version=base.kafka_version,
                    declared=base.declared,
                )
        for entry in deleted:
            if all(path in entry.patterns or disk.exists(path) for path in entry.files):
                entries[entry.name] = entry
        return replace(self, entries=entries).with_suppressions_of(head)

    def with_suppressions_of(self, head: Configuration) -> Configuration:
        """Return these trusted settings with the suppressions of the file that replaces them."""
        return replace(self, revision_suppressions=head.suppressions, head=head)

    @property
    def head_only_suppresses(self) -> bool:
        """Whether the head's version differs in nothing but `suppress`."""
        if self.head is None:
            return False
        trusted_values = replace(self.values, suppress=())
        head_values = replace(self.head.values, suppress=())
        return vars(trusted_values) == vars(head_values)

    def _reject_untracked_files(self, head: Configuration) -> None:
        """Raise FileError if `head` adds an untracked file, which can hold the CI job's secrets."""
        trusted: set[str] = set()
        for entry in self.clusters.values():
            trusted.update(entry.files, entry.alerts)
        tracked = TrackedFiles()
        root = disk.real_path(self.directory)
        for name, entry in head.clusters.items():
            added = {*entry.files, *entry.alerts} - trusted
            for path in filter(disk.exists, added):
                real_path = disk.real_path(path)
                if real_path != root and not tracked.holds(real_path):
                    raise head.error(("clusters", name), f"Git does not track {path}", key=name)

    # Defaults for the command line

    def options(self, cluster: str = "") -> OptionDefaults:
        """Return the command-line defaults that the file sets.

        Args:
            cluster: The name of a running cluster, whose connection options are included.

        Raises:
            UsageError: The file has no running cluster of that name.
            FileError: A path is outside the repository.
        """
        values = self.values
        options = OptionDefaults()
        if cluster:
            options = self._running_cluster_options(cluster)
        if values.select:
            options["select"] = values.select
        if values.ignore:
            options["ignore"] = values.ignore
        if values.pedantic is not None:
            options["pedantic"] = values.pedantic
        if values.fail_on is not None:
            options["fail_on"] = values.fail_on
        if values.kafka_version is not None:
            options["kafka_version"] = values.kafka_version
        if values.rules:
            options["rules_dirs"] = self.rule_directories
        if values.baseline is not None:
            options["baseline"] = self._resolve(("baseline",), values.baseline)
        return options

    def option_error(self, option: str, message: str) -> FileError:
        """Return an error located at the key that sets the parameter named `option`."""
        keys = {parameter: key for key, parameter in OPTIONS.items()}
        return self.error((keys[option],), message)

    def _running_cluster_options(self, name: str) -> OptionDefaults:
        if name not in self.running:
            raise self._unknown_running_cluster(name)
        entry = self.clusters[name]
        live = entry.live
        options = OptionDefaults()
        if "bootstrap" in live:
            options["bootstrap"] = [live["bootstrap"]]
        if "command-config" in live:
            path = local_paths.join(self.directory, live["command-config"])
            options["command_config"] = local_paths.relative(path)
        if "bootstrap-controller" in live:
            options["bootstrap_controller"] = [live["bootstrap-controller"]]
        if "controller-command-config" in live:
            path = local_paths.join(self.directory, live["controller-command-config"])
            options["controller_command_config"] = local_paths.relative(path)
        if "connect-to" in live:
            options["connect_to"] = ["=".join(pair) for pair in live["connect-to"].items()]
        if "msk" in live:
            options["msk"] = live["msk"]
        if "region" in live:
            options["region"] = live["region"]
        if "profile" in live:
            options["profile"] = live["profile"]
        if entry.environment:
            options["environment"] = entry.environment
        return options

    def _unknown_running_cluster(self, name: str) -> UsageError:
        # Do not echo the name: `-X sasl.password PASSWORD` passes a password here.
        others = "use --bootstrap HOST:PORT (IPv6: [::1]:9092), or --msk NAME for Amazon MSK"
        declare = f"declare it as `clusters: {{NAME: {{{_LIVE_EXAMPLE}}}}}`, or {others}"
        if not self.path:
            message = f"a cluster name needs a `live:` entry in {NAME}, but no such file is in use"
            return UsageError(message, remedy=declare)
        if name in self.clusters:
            remedy = f"add `{_LIVE_EXAMPLE}` to its entry"
        elif self.running:
            remedy = f"it has {', '.join(self.running)}; for another cluster, {others}"
        else:
            remedy = declare
        return UsageError(f"{self.path} has no running cluster of that name", remedy=remedy)

    # Parsing of entries

    def error(self, where: checked_yaml.Path, message: str, key: str = "") -> FileError:
        """Return an error that quotes the file, and shows a valid entry.

        Args:
            where: The keys and indexes that lead to a value.
            message: The problem.
            key: The last of these keys, if the error is about it rather than about its value.
        """
        remedy = checked_yaml.example(checked_yaml.schema("config"), where)
        return checked_yaml.error(self.path, self.text, where, message, -len(key), remedy=remedy)

    def line(self, where: checked_yaml.Path) -> int:
        """Return the line of the value to which keys and indexes lead."""
        return checked_yaml.line_of(self.path, self.text, where)

    def _parse_declaration(self, name: str) -> Declaration:
        where = ("clusters", name)
        entry = self.values.clusters[name]
        path_location: checked_yaml.Path = (*where, "path")
        if isinstance(entry, list):
            entry = ClusterEntry(path=entry)
            path_location = where
        self._validate_entry(name, entry)

        raw_paths = entry.get("path", [])
        is_list = isinstance(raw_paths, list)
        if isinstance(raw_paths, str):
            raw_paths = [raw_paths]
        paths = {self._resolve(path_location, text): text for text in raw_paths}
        patterns = self._wildcard_patterns(path_location, paths)
        return Declaration(
            name=name,
            line=self.line(where),
            paths=tuple(paths),
            patterns=patterns,
            is_list=is_list or bool(patterns),
            environment=environment_named(entry["environment"]) if "environment" in entry else None,
            kafka_version=self._release((*where, "kafka-version"), entry.get("kafka-version")),
            var_files=self._resolve_all((*where, "var-files"), entry.get("var-files", ())),
            workspace=entry.get("workspace", ""),
            values=self._resolve_all((*where, "values"), entry.get("values", ())),
            variables=_typed_mapping(entry.get("variables", {})),
            alerts=self._resolve_all((*where, "alerts"), entry.get("alerts", ())),
            declared=entry.get("declared", {}),
            live=entry.get("live", LiveEntry()),
        )

    def _validate_entry(self, name: str, entry: ClusterEntry) -> None:
        where = ("clusters", name)
        if "live" in entry:
            targets = entry["live"].keys() & {"bootstrap", "msk"}
            if len(targets) != 1:
                message = f"cluster '{name}' needs either bootstrap or msk in its live entry"
                raise self.error((*where, "live"), message)
        elif "path" not in entry:
            raise self.error(where, f"cluster '{name}' needs a path or a live entry", key=name)

    def _release(self, where: checked_yaml.Path, version: str | None) -> str | None:
        try:
            return version and versions.known_release(version)
        except ValueError as problem:
            raise self.error(where, str(problem)) from None

    def _wildcard_patterns(
        self, where: checked_yaml.Path, written_by_path: Mapping[str, str]
    ) -> dict[str, PathPatterns]:
        """Compile the paths that have wildcards and are not the literal name of a file."""
        patterns = {}
        for path, raw_path in written_by_path.items():
            if _WILDCARDS.isdisjoint(raw_path) or disk.exists(path):
                continue
            try:
                patterns[path] = PathPatterns([raw_path.removeprefix("./")], self.directory)
            except UsageError as problem:
                raise self.error(where, problem.message) from None
        return patterns

    def _patterns(self, where: checked_yaml.Path, lines: Sequence[str]) -> PathPatterns:
        """Compile the patterns at `where`. Raises FileError for an invalid one."""
        for index, line in enumerate(lines):
            try:
                PathPatterns([line])
            except UsageError as problem:
                raise self.error((*where, index), problem.message) from None
        return PathPatterns(lines, self.directory)

    def _resolve(self, where: checked_yaml.Path, raw_path: str) -> str:
        """Resolve a configured path, rejecting paths outside the repository."""
        path = local_paths.normalize(local_paths.join(self.directory, raw_path))
        if Boundary([self.directory]).objection(path):
            raise self.error(where, f"'{raw_path}' is outside the repository")
        return local_paths.relative(path)

    def _resolve_all(self, where: checked_yaml.Path, paths: Sequence[str]) -> tuple[str, ...]:
        return tuple(self._resolve((*where, index), path) for index, path in enumerate(paths))


def read(path: str, revision: str = "") -> Configuration:
    """Load the configuration file that `--config` names.

    Args:
        path: The file. The paths in it are relative to the working directory.
        revision: The trusted Git revision that supplies the settings; by default the working tree.

    Raises:
        UsageError: The file is missing or unreadable.
        FileError: The file is invalid.
        UnavailableError: Git cannot supply the file of `revision`.
    """
    try:
        content = committed(revision, path) if revision else disk.content(path)
    except FileNotFoundError:
        content = None
    except UnavailableError:
        raise
    except InputError as problem:
        raise UsageError(problem.message, path=path) from None
    if content is None:
        message = "configuration file does not exist"
        if revision:
            message += f" in {revision}"
        raise UsageError(message, path=path)
    trusted = parse(local_paths.relative(path), local_paths.working_directory(), content)
    return _with_head(trusted, revision)


def find(paths: Sequence[str], revision: str = "") -> Configuration:
    """Load the nearest configuration file above all `paths`; without one, return the defaults.

    Args:
        paths: The audited files and directories.
        revision: The trusted Git revision that supplies the settings; by default the working tree.

    Raises:
        UsageError: The file is unreadable or links to one outside the repository, or its
            directory has a file of each name.
        FileError: The file is invalid.
        UnavailableError: Git cannot supply the file of `revision`.
    """
    directory = _common_directory(paths)
    root = _search_root(directory, revision)
    notices = []
    added_in_head = None
    while True:
        path = _file_in(directory, disk.exists)
        head_content = _content(path, root) if path else None
        trusted_content = head_content
        if revision:
            # A pull request may rename the file, which keeps the settings of the base.
            trusted_path = _committed_file_in(directory, revision)
            trusted_content = committed(revision, trusted_path) if trusted_path else None
            path = path or trusted_path
        if trusted_content != head_content:
            message = phrase("comparison.policy-changes-ignored", revision=revision)
            notices.append(Notice("suppression", local_paths.relative(path), 0, message))

        if trusted_content is not None:
            trusted = parse(local_paths.relative(path), directory, trusted_content)
            configuration = _with_notices(_with_head(trusted, revision), notices)
            if added_in_head and (nearer := _with_head(added_in_head, revision).head):
                configuration = configuration.with_suppressions_of(nearer)
            is_all_checked = directory in map(local_paths.absolute, paths)
            return replace(configuration, is_all_checked=is_all_checked)
        if head_content is not None and added_in_head is None:
            added_in_head = Configuration(local_paths.relative(path), directory)
        if directory == root:
            break
        directory = local_paths.parent(directory)

    if added_in_head is None:
        return Configuration()
    return _with_notices(_with_head(added_in_head, revision), notices)


def committed_content(commit: str, path: str) -> bytes | None:
    """Return the content of a configuration file in a commit, where it may have the other name."""
    content = committed(commit, path)
    if content is not None or os.path.basename(path) not in NAMES:
        return content
    (other_name,) = set(NAMES) - {os.path.basename(path)}
    return committed(commit, local_paths.join(local_paths.parent(path), other_name))


def parse(path: str, directory: str, content: bytes) -> Configuration:
    """Parse and validate a configuration.

    Args:
        path: The name of the file in reports and errors.
        directory: The absolute path from which its patterns and paths start.
        content: The bytes of the file, which may be empty.

    Raises:
        FileError: The content is invalid.
    """
    try:
        text = decode_file(path, content).content
    except InputError as problem:
        raise FileError(problem.message, path=path, line=problem.line) from None
    if not text.strip():
        return Configuration(path, directory, text)
    data = checked_yaml.validate(path, text, "config")
    fields = {key.replace("-", "_"): value for key, value in data.items()}
    return Configuration(path, directory, text, data, FileValues(**fields))


def _pop_renamed(deleted: list[Declaration], added: Declaration) -> Declaration | None:
    """Remove and return the deleted entry that has the files and the workspace of an added one."""
    for entry in deleted:
        if entry.files == added.files and entry.workspace == added.workspace:
            deleted.remove(entry)
            return entry
    return None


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


def _common_directory(paths: Sequence[str]) -> str:
    if not paths:
        return local_paths.working_directory()
    directories = []
    for path in map(local_paths.absolute, paths):
        if os.path.isdir(path):
            directories.append(path)
        else:
            directories.append(local_paths.parent(path))
    return local_paths.common_directory(directories) or local_paths.working_directory()


def _search_root(directory: str, revision: str) -> str:
    """Return the last directory to search: the repository root or the working directory.

    With `revision`, use the outer repository: a pull request can add a submodule anywhere.
    """
    outer_repository = disk.repository(".")
    if revision and outer_repository and local_paths.is_within(directory, outer_repository):
        return outer_repository
    if repository := disk.repository(directory):
        return repository
    if local_paths.is_within(directory, "."):
        return local_paths.working_directory()
    return directory


def _file_in(directory: str, exists: Callable[[str], bool], revision: str = "") -> str:
    """Return the configuration file of a directory, or "". Raises UsageError if it has two."""
    candidates = [local_paths.join(directory, name) for name in NAMES]
    paths = list(filter(exists, candidates))
    if len(paths) > 1:
        first, second = map(local_paths.relative, paths)
        message = f"both {first} and {second} exist"
        if revision:
            message += f" in {revision}"
        raise UsageError(message, remedy="merge them into one file")
    return paths[0] if paths else ""


def _committed_file_in(directory: str, revision: str) -> str:
    return _file_in(directory, lambda path: committed(revision, path) is not None, revision)


def _content(path: str, root: str) -> bytes:
    """Read a file. Raises UsageError if it is unreadable or resolves outside `root`."""
    try:
        return Boundary([root]).content(path)
    except InputError as problem:
        raise UsageError(problem.message, path=local_paths.relative(path)) from None
    except OSError as error:
        raise UsageError(disk.error_message(error), path=local_paths.relative(path)) from None


def _with_notices(configuration: Configuration, notices: Sequence[Notice]) -> Configuration:
    """Add the notices about edited files, except for an edit that counts in full."""
    if configuration.head_only_suppresses:
        notices = [notice for notice in notices if notice.path != configuration.path]
    return replace(configuration, notices=tuple(notices))


def _with_head(trusted: Configuration, revision: str) -> Configuration:
    """Add the working tree's declarations and suppressions to the configuration of a revision."""
    path = trusted.path
    if not revision:
        return trusted
    if not disk.exists(path):
        return trusted.for_head(b"")
    # An error message could quote an untracked file or the target of a link.
    if disk.is_link(path) or not TrackedFiles().holds(path):
        return trusted
    return trusted.for_head(_content(path, trusted.directory))
