"""The changed files of a pull request that no model used, and that may steer a cluster.

docs/reference/changes.md says which these are. Each is an `unchecked` difference of its cluster.
"""

import posixpath
from collections.abc import Iterable, Iterator, Sequence
from functools import cache, cached_property

from kafkalint.audit import policy
from kafkalint.audit.declarations import is_within
from kafkalint.audit.edited_commands import FileEdit, Statement
from kafkalint.audit.options import Options
from kafkalint.core import paths, shell_words
from kafkalint.core.errors import InputError
from kafkalint.core.notices import NO_CLUSTER, UNCHECKED_EDIT, Notice
from kafkalint.core.phrases import joined, phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Span
from kafkalint.core.visible import visible
from kafkalint.engine.comparison import Comparison, input_paths
from kafkalint.engine.environments import may_be_for_production
from kafkalint.interpreters.commands import shared_depth
from kafkalint.interpreters.commands.calls import environment_of_names
from kafkalint.interpreters.commands.index import matches
from kafkalint.model import Cluster
from kafkalint.workspace import disk, git
from kafkalint.workspace.changed_files import ChangedFiles, is_outdated
from kafkalint.workspace.exclusion import is_packed_chart, is_script_program, skips_file
from kafkalint.workspace.file_search import resolve

# Nothing in a file says what it is for, so all these are conventional names.
_NEVER_DEPLOYED = regex(
    r"(?i)(?:^|/)(?:readme|changelog|contributing|licen[cs]e|notice|notes|codeowners|owners)"
    r"(?:\.txt)?\Z|(?:^|/)\.(?:git(?:ignore|attributes|keep|modules)|editorconfig)\Z"
    r"|(?:^|/)\.?(?:dependabot|renovate|labeler|kafkalint)[.-]|baseline\.json\Z"
    r"|\.tftest\.|\.dockerignore\Z|\.lock\.hcl\Z"
)
_APPLICATION_DIRECTORIES = frozenset({"src", "spec"})
_LIBRARY = regex(r"(?i)(?:^|/)(?:themes?|third[-_]?party|vendor|extern(?:al)?|deps|libs?)/")
_APPLICATION_FILES = (
    "src pom.xml build.gradle build.gradle.kts package.json go.mod Cargo.toml pyproject.toml"
).split()
_DEPLOYED_DATA = regex(r"\.(?:pem|crt|key|p12|jks|keystore|truststore|jar|csv|tsv)\Z")
_INHERITED = regex(
    r"(?i)\A(?:\.sourceignore|\.argocd-source.*|\.env(?:rc|\..*)?|[^.].*\.(?:hcl|tfvars|env)"
    r"|ansible\.cfg|helmfile.*|Pulumi\..*)\Z"
)
"""The files that a deployment tool, or the shell that runs it, takes from a parent directory."""
_TOOLING = regex(r"\.|(?:mise|catalog-info|mkdocs)\.|Jenkinsfile|azure-pipelines")
"""The files of a repository's own tools, such as those of CI."""

_ASSIGNED_VARIABLE = regex(r"\"?([\w-]+)\"?\s*=")
_USED_VARIABLE = regex(r"\bvar\.([\w-]+)")
_DECLARED_VARIABLE = regex(r'(?m)^[ \t]*variable[ \t]+"?([\w-]+)')


class UnaccountedFiles:
    """Finds the changed files that may steer a cluster, although its model did not use them."""

    def __init__(self, comparison: Comparison, changed: ChangedFiles, options: Options) -> None:
        self._comparison = comparison
        self._changed = changed
        self._options = options
        self._top = resolve("", paths.relative(disk.repository(".") or "."))
        self._edit = cache(self._read_edit)

    def of(self, cluster: Cluster) -> Iterator[Origin]:
        """Yield the first edit in each such file, for a cluster of either revision."""
        stacks = [stack for stack in cluster.source.stacks if stack.computed_paths]
        for path in (self._changed.paths() or ()) if stacks else ():
            if path not in cluster.files and any(stack.may_load(path) for stack in stacks):
                yield Origin(path)

        footprint = _Footprint(cluster, self._top)
        for path in self._candidates:
            line = None if footprint.rules_out(path) else self._steering_line(path, footprint)
            if line is not None:
                yield Origin(path, Span(line, 1, line, 1) if line else None)

    def _steering_line(self, path: str, footprint: _Footprint) -> int | None:
        is_modelled = path in self._modelled
        edit = self._edit(path)
        if footprint.holds(path):
            if edit is None:
                return None if is_modelled else 0
            if edit.first_line is not None:
                return edit.first_line
        if edit is None:
            return None
        if path.endswith(".tfvars"):
            return edit.first_line if footprint.takes_variables(edit) else None
        return next((item.line for item in edit.references if footprint.is_named_by(item)), None)

    @cached_property
    def _candidates(self) -> list[str]:
        """The changed files that may be deployed, each under its latest path."""
        excluded = self._options.excluded()
        configuration = self._options.configuration
        settings = [file.path for file in policy.files(configuration) if file.path]
        settings += policy.rule_directories(configuration, configuration.rule_directories)
        moved = {old for new, old in self._former_paths.items() if old != new}
        candidates = []
        for path, edit in (self._changed.edits or {}).items():
            if not _may_be_deployed(path) or edit.has_mode(git.SUBMODULE):
                continue
            if path in moved or is_within(path, settings) or excluded.ignores(path):
                continue
            if not self._changed.is_identical(path, self._former_paths[path]):
                candidates.append(path)
        return candidates

    @cached_property
    def _former_paths(self) -> dict[str, str]:
        """The path in the base of each changed file. Another name may give it another meaning."""
        edits = self._changed.edits or {}
        former_paths = {}
        for path in edits:
            former = self._comparison.base_path(path)
            is_moved = former in edits and posixpath.basename(former) == posixpath.basename(path)
            former_paths[path] = former if is_moved else path
        return former_paths

    @cached_property
    def _modelled(self) -> set[str]:
        """The files that a model used, or that a notice already reports."""
        modelled = set(self._with_operations)
        for report in (self._comparison.base, self._comparison.head):
            for cluster in report.clusters:
                modelled.update(_modelled_files(cluster))
            for notice in report.notices:
                if notice.deployment or notice.find(NO_CLUSTER.key):
                    modelled.add(notice.path)
        return modelled

    @cached_property
    def _with_operations(self) -> set[str]:
        clusters = (*self._comparison.base.clusters, *self._comparison.head.clusters)
        return {item.origin.path for cluster in clusters for item in cluster.gaps.operations}

    def _read_edit(self, path: str) -> FileEdit | None:
        versions = self._changed.versions(path, self._former_paths[path])
        return versions and FileEdit(
            versions,
            self._top,
            is_modelled=path in self._modelled,
            has_operations=path in self._with_operations,
        )


class _Footprint:
    """Where a deployment lies, and the names by which other files can refer to it."""

    def __init__(self, cluster: Cluster, top: str) -> None:
        self._cluster = cluster
        self._top = top

    @cached_property
    def _directories(self) -> set[str]:
        cluster = self._cluster
        parts = (*cluster.nodes, *cluster.declared_topics, *cluster.acls, *cluster.resources)
        files = {cluster.anchor.path, *(part.anchor.path for part in parts)}
        files.update(cluster.unit.files if cluster.unit else ())
        directories = {posixpath.dirname(path) for path in files if path}

        of_nodes = {posixpath.dirname(node.anchor.path) for node in cluster.nodes}
        parents = set(map(posixpath.dirname, of_nodes))
        if len(of_nodes) > 1 and len(parents) == 1:
            directories |= parents  # Each node has a directory of its own.
        entry = cluster.entry_point
        is_file = entry in files or entry in cluster.files
        directories.add(posixpath.dirname(entry) if is_file else resolve("", entry))
        return directories

    @cached_property
    def _inputs(self) -> set[str]:
        return input_paths(self._cluster)

    @cached_property
    def _releases(self) -> set[str]:
        """Its name, and the likely names of its Helm release."""
        entry = self._cluster.entry_point
        if self._cluster.source.reader != "helm" and not disk.exists(f"{entry}/Chart.yaml"):
            return {self._cluster.name} if self._cluster.resources else set()
        return {"kafka", self._cluster.name, posixpath.basename(entry)}

    @cached_property
    def _owns_root(self) -> bool:
        markers = (resolve(self._top, name) for name in _APPLICATION_FILES)
        return self._top in self._directories and not any(map(disk.exists, markers))

    def rules_out(self, path: str) -> bool:
        """Return whether a file is a test, an application's or for another environment.

        The directories that it shares with the cluster do not count.
        """
        names = path.split("/")[shared_depth(path, self._cluster.anchor.path) :]
        if not _APPLICATION_DIRECTORIES.isdisjoint(names[:-1]):
            return True
        return environment_of_names(names) not in ("", "production")

    def holds(self, path: str) -> bool:
        """Return whether a file is in its own directories, or is inherited from above."""
        if is_within(path, self._directories - {self._top}):
            return True
        if self._owns_root and not _TOOLING.match(paths.relative(path, self._top)):
            return True
        directory, name = posixpath.split(path)
        is_above = any(paths.is_within(own, directory) for own in self._directories)
        return is_above and _INHERITED.match(name) is not None

    def is_named_by(self, statement: Statement) -> bool:
        """Return whether a line or a command names its directory, its release or an input."""
        if statement.releases & self._releases:
            return True
        if statement.paths & self._inputs or statement.paths & self._directories:
            return True
        patterns = [path for path in statement.paths if "*" in path and path.strip("*/")]
        return any(matches(directory, patterns) for directory in self._directories)

    def takes_variables(self, edit: FileEdit) -> bool:
        """Return whether a variable file fits its root module, and changes what its files use."""
        before, after = map(_assignments, edit.lines)
        names = before.keys() | after.keys()
        edited = {name for name in names if before.get(name) != after.get(name)}
        declared, used = self._variables
        return names <= declared and not edited.isdisjoint(used)

    @cached_property
    def _variables(self) -> tuple[set[str], set[str]]:
        """The variables that its root modules declare, and those that its own files use."""
        declared: set[str] = set()
        used: set[str] = set()
        for stack in self._cluster.source.stacks:
            for path in stack.files:
                if path.endswith(".tf") and paths.directory_of(path) == stack.path:
                    content = _content(path)
                    declared.update(_DECLARED_VARIABLE.findall(content))
                    used.update(_USED_VARIABLE.findall(content) if path in self._inputs else ())
        return declared, used


def submodule_notices(
    changed: ChangedFiles, checked: Sequence[str], used: Iterable[str], options: Options
) -> Iterator[Notice]:
    """Yield a notice for each submodule that was not compared, and may hold production.

    Args:
        changed: The changed files.
        checked: The checked paths.
        used: The files that the audit of the head used.
        options: The options of that audit.
    """
    for path, edit in changed.uncompared_submodules.items():
        is_checked = is_within(path, checked) and not options.excluded().ignores(f"{path}/")
        is_used = any(is_within(other, [path]) for other in (*used, *checked))
        may_deploy = may_be_for_production(path) and not _LIBRARY.search(path)
        if not is_used and not (is_checked and may_deploy):
            continue
        cause = phrase("comparison.removed-submodule")
        if edit.mode == git.SUBMODULE:
            words = ["submodule", "update", "--init", path]
            if edit.before and not is_outdated(path, edit):
                words = ["-C", path, "fetch", "origin", edit.before.object_id]
            cause = phrase("comparison.submodule", command=shell_words.join(["git", *words]))
        yield Notice("compared", path, 0, joined(": ", (UNCHECKED_EDIT, cause)).sanitized(visible))


def _may_be_deployed(path: str) -> bool:
    """Return False for documentation, source code and the settings of a repository's tools."""
    if is_packed_chart(path) or _DEPLOYED_DATA.search(path) or is_script_program(path):
        return True
    return not skips_file(path) and not _NEVER_DEPLOYED.search(path)


def _modelled_files(cluster: Cluster) -> set[str]:
    """Return the files that the comparison of a cluster covers."""
    source = cluster.source
    inventory = source.inventory
    files = input_paths(cluster).union(source.scripts, source.operator_files)
    files.update(text.path for text in (*inventory.manifests, *inventory.nearby))
    files.update(owner.path for owner in inventory.owner_manifests)
    files.update(caveat.origin.path for caveat in cluster.gaps.caveats)
    files.update(*(stack.files for stack in source.stacks))
    if cluster.unit:
        files.update(cluster.unit.files, cluster.unit.inherited)
    return files


def _assignments(lines: Iterable[Statement]) -> dict[str, list[str]]:
    """Return the words of each variable in a formatted variable file."""
    words: dict[str, list[str]] = {}
    current: list[str] = []
    for line in lines:
        if match := _ASSIGNED_VARIABLE.match(line.text):
            current = words.setdefault(match[1], [])
        current += line.text.split()
    return words


def _content(path: str) -> str:
    try:
        return disk.content(path).decode(errors="replace")
    except InputError, OSError:
        return ""  # Only the base has it.
