"""The linking of commands to clusters, whose requirements they may leave unknown.

A command belongs to the cluster that runs it or whose files hold it, otherwise to the nearest ones
by directory, unless its script sets up a broker of its own. It never creates a cluster.
"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from functools import cache, partial
from posixpath import basename

from kafkalint.assembly.mounts import with_script_edits
from kafkalint.audit.configuration import Configuration
from kafkalint.audit.reading import ClustersByUnit
from kafkalint.core import crashes
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import Reason, phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Value
from kafkalint.interpreters.commands import (
    ADMIN_TOOLS,
    SERVER,
    SERVER_FILES,
    STORAGE_TOOL,
    TOPIC_TASK,
    broker_setup,
    caveats,
    is_illustration,
    jobs,
    shared_depth,
    topics,
)
from kafkalint.interpreters.commands.effects import script_effects
from kafkalint.interpreters.commands.index import call_index
from kafkalint.interpreters.commands.operations import operation_of
from kafkalint.interpreters.commands.run import EDITORS, Script
from kafkalint.model import Cluster, Topic
from kafkalint.model.commands import CommandEffect, DeployedEffect, Operation
from kafkalint.model.facts.durability import reaches
from kafkalint.model.inputs import UnreadInput
from kafkalint.readers.interface import SourceFile
from kafkalint.readers.unsupported_formats import sets_up_machine
from kafkalint.syntax import failures, yaml
from kafkalint.syntax.placeholders import placeholder
from kafkalint.syntax.tree_node import Sequence as YamlList
from kafkalint.workspace.access import Workspace
from kafkalint.workspace.environment_files import environment_of_file

_EDITOR_OR_REDIRECTION = regex(rf"\b(?:{'|'.join(EDITORS)}) |>>|\s> ?[\w/$.\"']")
_KAFKA_COMMAND = regex(
    "|".join((*ADMIN_TOOLS, SERVER, STORAGE_TOOL, TOPIC_TASK.pattern, "kafka update-"))
)
_OTHER_TARGET = regex(r"kubectl|KUBECTL|\boc\b|\bmount |\.properties|kafka\.Kafka|\*\.\w")
_CLIENT_FILE = regex(r"--(?:command-|(?:producer|consumer)\.)config[ =][\w./-]++")
"""The option by which Kafka's tools read a client's settings."""
_EDIT_VERB = r"(?:.|\\\n){0,200}?\b(?:patch|edit|scale|set)\s"
# A pattern that starts with a literal is searched many times as fast as an alternation.
_RESOURCE_EDITS = tuple(
    regex(program + _EDIT_VERB) for program in ("kubectl", "KUBECTL", r"oc(?<!\woc) ")
)


def with_commands(
    by_unit: ClustersByUnit, configuration: Configuration, notices: list[Notice]
) -> ClustersByUnit:
    """Give the clusters the caveats of their commands, and add crashes to `notices`."""
    clusters: list[Cluster] = []
    for unit_clusters in by_unit.values():
        clusters += [cluster for cluster in unit_clusters if cluster.is_kafka]
    if not clusters:
        return by_unit

    commands = _Commands(clusters)
    for parts in by_unit:
        commands.add_deployed(parts.reading.commands)
        for file in parts.command_files(commands.is_relevant):
            with crashes.contained(notices, "reading its commands", file.path):
                commands.add_file(file, parts.files)
                with failures.reported_to(parts.files.record_invalid):
                    commands.add_deployed(_task_effects(file, parts.files))
        for file in parts.files_for_readers():
            with crashes.contained(notices, "reading its jobs", file.path):
                commands.add_jobs(file)

    result: ClustersByUnit = {}
    for parts, unit_clusters in by_unit.items():
        result[parts] = [commands.applied_to(cluster, configuration) for cluster in unit_clusters]
    return result


class _Commands:
    """The commands of each cluster."""

    def __init__(self, clusters: Sequence[Cluster]) -> None:
        files = frozenset[str]().union(*map(caveats.broker_files, clusters))
        self._file_names = {*SERVER_FILES, *map(basename, files)}
        self._started_file = cache(partial(caveats.started_file, files=files))
        self._clusters = tuple(clusters)
        self._own_files = cache(_own_files)
        self._owners = cache(self._find_owners)
        self._effects: dict[Cluster, dict[CommandEffect, bool]] = {}
        self._topics: dict[Cluster, list[Topic]] = {}
        self._job_operations: dict[Cluster, list[Operation]] = {}
        self._boot_edits: dict[Cluster, dict[str, UnreadInput]] = {}
        self._loose_starts: dict[CommandEffect, tuple[Cluster, ...]] = {}  # with their candidates
        self._deployed_lines: set[tuple[str, int]] = set()
        for cluster in clusters:
            self._effects[cluster] = dict.fromkeys(cluster.gaps.commands, True)
            self._deployed_lines.update(_lines(cluster.gaps.commands))

    def is_relevant(self, text: str) -> bool:
        """Return whether a text may have a command that concerns one of the clusters."""
        if any(pattern.search(text) for pattern in (_KAFKA_COMMAND, *_RESOURCE_EDITS)):
            return True
        names_broker_file = any(name in text for name in self._file_names)
        return names_broker_file and _EDITOR_OR_REDIRECTION.search(text) is not None

    def _may_matter(self, command: str) -> bool:
        """Return whether a command of a relevant script names a program or a file of interest."""
        command = _CLIENT_FILE.sub("", command)
        if _KAFKA_COMMAND.search(command) or _OTHER_TARGET.search(command):
            return True
        return any(name in command for name in self._file_names)

    def add_file(self, file: SourceFile, workspace: Workspace) -> None:
        """Assign the commands of a file, except those that a reader has assigned."""
        candidates = self._candidates(file)
        if broker_setup.has_own_broker(file.text):
            candidates = self._holders(file.path, candidates)
        edited: set[str] = set()
        for script in call_index(workspace).scripts(file.text, self.is_relevant):
            for effect in script_effects(script, self._may_matter):
                if not effect.copied_file:
                    edited.update(map(basename, effect.edited_files))
                if (effect.origin.path, effect.origin.line) not in self._deployed_lines:
                    self._add_effect(effect, candidates)
        names = [name for name in edited if name.endswith(".properties")]
        if names and sets_up_machine(file.text, workspace):
            self._add_boot_edits(file, names, candidates)

    def _add_boot_edits(
        self, file: SourceFile, names: Sequence[str], candidates: tuple[Cluster, ...]
    ) -> None:
        """Record a machine's script that completes property files, and was not evaluated."""
        if any(file.path in cluster.source.scripts for cluster in self._clusters):
            return
        script = broker_setup.unread_edit(file.path, file.text.content)
        for cluster in self._owners(file.path, candidates):
            self._boot_edits.setdefault(cluster, {}).update(dict.fromkeys(names, script))

    def _add_effect(self, effect: CommandEffect, candidates: tuple[Cluster, ...]) -> None:
        path = effect.origin.path
        if effect.program == SERVER:
            self._loose_starts[effect] = candidates
        edits_properties = any(file.endswith(".properties") for file in effect.edited_files)
        if effect.edited_resource or (effect.edited_files and not edits_properties):
            candidates = tuple(filter(partial(caveats.edits, effect), candidates))
        for cluster in self._owners(path, candidates):
            if path in cluster.source.scripts and effect.program not in ADMIN_TOOLS:
                continue  # A plan repeats the scripts from which the settings were read.
            # The readers of other platforms know how their brokers are started.
            if effect.program != SERVER or cluster.platform == "vm":
                self._effects[cluster].setdefault(effect, path in self._own_files(cluster))

    def add_deployed(self, commands: Sequence[DeployedEffect]) -> None:
        """Assign commands to the clusters of the deployments that supply their variables."""
        self._deployed_lines.update(_lines(command.effect for command in commands))
        for command in commands:
            path = command.effect.origin.path
            for cluster in self._owners(command.entry_point, self._named(command.effect)):
                if not is_illustration(path, command.entry_point):
                    is_own = path in self._own_files(cluster)
                    self._effects[cluster].setdefault(command.effect, is_own)

    def _named(self, effect: CommandEffect) -> tuple[Cluster, ...]:
        """Return the clusters with the name that an effect is for; all if it has no literal one."""
        name = effect.cluster_name
        if not name or placeholder(name):
            return self._clusters
        return tuple(cluster for cluster in self._clusters if cluster.name == name)

    def add_jobs(self, file: SourceFile) -> None:
        """Assign the topics and operations of Kubernetes jobs to the clusters that they reach."""
        for script in _job_scripts(file, self.is_relevant):
            for call in script.calls:
                topic = topics.topic_of(call, partial(script.located, call))
                operation = operation_of(call, call.origin)
                is_assigned = (call.origin.path, call.origin.line) in self._deployed_lines
                if is_assigned or not (topic or operation):
                    continue
                servers = Value(topics.servers(call))
                reached = tuple(filter(partial(reaches, servers), self._candidates(file)))
                for cluster in self._owners(file.path, reached):
                    if cluster.unit is not None and file.unit is None:
                        continue
                    if topic:
                        self._topics.setdefault(cluster, []).append(topic)
                    if operation:
                        self._job_operations.setdefault(cluster, []).append(operation)

    def applied_to(self, cluster: Cluster, configuration: Configuration) -> Cluster:
        """Return a cluster with the topics and caveats of its commands."""
        effects = self._effects.get(cluster, {})
        starts = self._unread_starts(cluster)
        if not effects and not starts:
            return cluster
        declared_names = {topic.name for topic in cluster.declared_topics}
        created = topics.merged(self._topics.get(cluster, ()))
        added = [topic for topic in created if topic.name not in declared_names]
        acl_scripts = {effect.origin.path for effect in effects if effect.program == "kafka-acls"}
        operations = [effect.operation for effect in cluster.gaps.commands if effect.operation]
        alterations = [effect.alteration for effect in effects if effect.alteration]
        gaps = replace(
            cluster.gaps,
            commands=(),
            operations=(*operations, *self._job_operations.get(cluster, ())),
            alterations=(*cluster.gaps.alterations, *alterations),
            acl_scripts=tuple(sorted(acl_scripts)),
            unread_overrides=_unread_overrides(starts),
        )
        cluster = replace(
            with_script_edits(cluster, self._boot_edits.get(cluster, {})),
            declared_topics=(*cluster.declared_topics, *added),
            gaps=gaps,
        )
        (cluster,) = configuration.applied_to([cluster])
        cluster = cluster.with_caveats(caveats.caveats_of(effects, cluster))
        return cluster.with_caveats(caveats.override_caveats(starts, cluster))

    def _unread_starts(self, cluster: Cluster) -> dict[CommandEffect, str]:
        """Return the commands that may start a lone file, each with that file if it is known."""
        has_known_start = any(effect.program == SERVER for effect in cluster.gaps.commands)
        if has_known_start or cluster.source.scripts or cluster.platform != "vm" or cluster.unit:
            return {}
        files = caveats.broker_files(cluster)
        starts = {}
        for effect, candidates in self._loose_starts.items():
            path = effect.origin.path
            if cluster in candidates and not is_illustration(path, _nearest_file(path, cluster)):
                starts[effect] = self._started_file(effect)
        named = {effect: file for effect, file in starts.items() if file in files}
        if files <= set(named.values()):
            return named
        return named | {effect: file for effect, file in starts.items() if not file}

    def _candidates(self, file: SourceFile) -> tuple[Cluster, ...]:
        """Return the clusters of the unit that built a file, or else all."""
        if file.unit is None:
            return self._clusters
        of_unit = []
        for cluster in self._clusters:
            if cluster.unit and cluster.unit.identity == file.unit.identity:
                of_unit.append(cluster)
        return tuple(of_unit) or self._clusters

    def _holders(self, path: str, candidates: tuple[Cluster, ...]) -> tuple[Cluster, ...]:
        return tuple(cluster for cluster in candidates if path in self._own_files(cluster))

    def _find_owners(self, path: str, candidates: tuple[Cluster, ...]) -> list[Cluster]:
        holders = self._holders(path, candidates)
        if holders or not candidates:
            return list(holders)
        closeness = {cluster: _closeness(path, cluster) for cluster in candidates}
        best = max(closeness.values())
        nearest = [cluster for cluster in candidates if closeness[cluster] == best]
        return [
            cluster
            for cluster in nearest
            if not is_illustration(path, _nearest_file(path, cluster))
        ]


def _unread_overrides(effects: Iterable[CommandEffect]) -> dict[str, Reason]:
    overrides: dict[str, Reason] = {}
    for effect in effects:
        for key in sorted(effect.overridden_keys):
            reason = phrase("script.may-override", path=effect.origin.path, key=key)
            overrides.setdefault(key, reason)
    return overrides


def _task_effects(file: SourceFile, workspace: Workspace) -> list[DeployedEffect]:
    if not TOPIC_TASK.search(file.text.content):
        return []
    is_yaml = file.path.endswith((".yaml", ".yml"))
    if not is_yaml or not any(isinstance(root, YamlList) for root in yaml.roots(file.text)):
        return []  # Variables often have the name of a module.
    from kafkalint.readers.ansible.topic_tasks import TopicTasks  # It imports Jinja.

    return TopicTasks(workspace).effects(file.path)


def _lines(effects: Iterable[CommandEffect]) -> Iterator[tuple[str, int]]:
    for effect in effects:
        span = effect.origin.span
        if span is None:
            continue
        last_line = span.end_line if span.end_column > 1 else span.end_line - 1
        for line in range(span.line, last_line + 1):
            yield effect.origin.path, line


def _job_scripts(file: SourceFile, is_relevant: jobs.ScriptFilter) -> Iterator[Script]:
    content = file.text.content
    if "Job" not in content or not any(tool in content for tool in ADMIN_TOOLS):
        return
    for root in jobs.documents(file.text):
        if root.word("kind") in ("Job", "CronJob") and root.word("spec", "suspend") != "true":
            yield from jobs.document_scripts(root, is_relevant)


def _own_files(cluster: Cluster) -> set[str]:
    loose = {topic.anchor.path for topic in cluster.declared_topics if topic.is_from_loose_script}
    return cluster.used_files - loose


def _nearest_file(path: str, cluster: Cluster) -> str:
    def closeness(file: str) -> tuple[int, int]:
        return shared_depth(path, file), -file.count("/")

    files = [file for file in cluster.files if file != path]
    return max([cluster.anchor.path, *files], key=closeness)


def _closeness(path: str, cluster: Cluster) -> tuple[int, bool, bool]:
    """Rank a cluster by shared directories, then by environment, then by containing the file."""
    file = _nearest_file(path, cluster)
    depth = shared_depth(path, file)
    environment = environment_of_file(path)
    cluster_environment = environment_of_file(cluster.path)
    has_same_environment = bool(environment) and environment == cluster_environment
    return depth, has_same_environment, depth == file.count("/")
