"""A parsed `.kafkalint.yaml` or `.kafkalint.yml` (see `schemas/config.schema.json`).

Its patterns and paths are relative to its directory. `source` and `entries` serve the parsing.
`search` finds the file, `revisions` combines its versions in a pull request, and `options` derives
the defaults of the command line from it.
"""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import field, replace
from functools import cached_property

from kafkalint.audit import suppress_entries
from kafkalint.audit.configuration.entries import parse_declaration
from kafkalint.audit.configuration.source import ConfigurationText
from kafkalint.audit.configuration_types import FileValues
from kafkalint.audit.declarations import Declaration
from kafkalint.core import paths as local_paths
from kafkalint.core.environments import EnvironmentName, environment_named
from kafkalint.core.errors import FileError, InputError, UsageError
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import phrase
from kafkalint.core.record import Record
from kafkalint.core.visible import visible
from kafkalint.engine.findings import FOR_PRODUCTION, Environment
from kafkalint.engine.report import ConfigurationFile
from kafkalint.engine.requirements import Checklist, Status
from kafkalint.engine.rules import catalogue
from kafkalint.engine.rules.rule import Rule
from kafkalint.engine.suppression import ConfiguredSuppression
from kafkalint.model import Cluster
from kafkalint.syntax import checked_yaml
from kafkalint.syntax.placeholders import is_filled_in
from kafkalint.workspace import disk
from kafkalint.workspace.environment_files import PRODUCTION, environment_word
from kafkalint.workspace.exclusion import PathPatterns
from kafkalint.workspace.text_cache import decode_file

NAME = ".kafkalint.yaml"
NAMES = (NAME, ".kafkalint.yml")
"""The names under which the file is found."""

_DEFAULT_MIN_ISR = 2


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

    @property
    def source(self) -> ConfigurationText:
        """The text of the file, which locates its errors and resolves its paths."""
        return ConfigurationText(self.path, self.directory, self.text)

    @cached_property
    def environments(self) -> Mapping[str, PathPatterns]:
        """The files of each environment, by the word that the file uses for it."""
        patterns = {}
        for name, lines in self.values.environments.items():
            patterns[name] = self.source.patterns(("environments", name), lines)
        return patterns

    @cached_property
    def clusters(self) -> Mapping[str, Declaration]:
        """The declared clusters by name."""
        if self.entries is not None:
            return self.entries
        written = self.values.clusters.items()
        return {name: parse_declaration(self.source, name, entry) for name, entry in written}

    @cached_property
    def excluded(self) -> tuple[PathPatterns, ...]:
        """The files that are not checked."""
        if not self.values.exclude:
            return ()
        return (self.source.patterns(("exclude",), self.values.exclude),)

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
                files = self.source.patterns((*where, "files"), raw_entry["files"])
            entries.append(suppress_entries.parse(raw_entry, self.source.line(where), files))
        return entries

    @cached_property
    def alerts(self) -> tuple[str, ...]:
        """The paths of alerting rules, relative to the working directory."""
        return tuple(
            local_paths.relative(disk.as_stored(local_paths.join(self.directory, path)))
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
        written.update({"clusters"}.intersection(self.written))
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
        return self.source.resolve_all(("rules",), self.values.rules)

    @property
    def policy_path(self) -> str:
        """The policy that the file names, or "". Raises FileError like `rule_directories`."""
        return self.source.resolve(("policy",), self.values.policy) if self.values.policy else ""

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
            yield Notice("suppression", self.path, self.source.line(where), message)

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
                raise self.source.error(where, message, key=selector)
            raise self.source.error(where, message)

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
