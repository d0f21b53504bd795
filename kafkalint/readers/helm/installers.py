"""Scripts, CI jobs and tools that pass values to Helm.

An `Installer` shows which values files a local chart gets, and whether that contradicts the values
that a convention chose. `installer_search` finds them.
"""

import posixpath
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from fnmatch import fnmatchcase
from functools import cache

from kafkalint.core import paths as local_paths
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Span
from kafkalint.interpreters.commands import is_illustration
from kafkalint.interpreters.commands.calls import Call
from kafkalint.interpreters.commands.index import call_index
from kafkalint.model.inputs import Caveat
from kafkalint.readers.helm import releases
from kafkalint.readers.helm.releases import Layer, Release
from kafkalint.workspace import file_search
from kafkalint.workspace.access import Workspace, read_or_none
from kafkalint.workspace.environment_files import (
    environment_of,
    environment_of_file,
    environment_word,
)

_REPOSITORY_CHART = regex(r"oci://.*|\w[\w-]*/[\w-]+")
_ARCHIVE = regex(r"-(?:v?\d[\w.+-]*|\*)\.tgz\Z")
_COPY = regex(r"\b(?:cp|ln|mv|rsync|helm package) ")


@dataclass(frozen=True)
class Installer:
    """One installation of a chart. In its texts, * stands for a variable.

    Attributes:
        path: The file that holds it.
        words: The last components of the names and paths that it mentions.
        files: Its values files in order, as written.
        inline: The values that it sets itself.
        caveats: Its open keys and options.
        local_chart: The directory of the chart, if Terraform installs a local one.
        chart: The chart as written, if it is beside the values; otherwise "".
        has_exact_files: Whether it certainly installs its chart with its `files` and no others.
        is_temporary: Whether it is for a local cluster or the preview of a pull request.
        line: The line on which it starts.
        job_environment: The environment that the names around that line show, or "".
        call: Its command, if it is one.
        literals: Those of its `inline` values that can be evaluated, by option, key and value.
        open_word: The location of a command with a word that may hold further options.
    """

    path: str
    words: frozenset[str]
    files: tuple[str, ...]
    inline: tuple[Layer, ...]
    caveats: tuple[Caveat, ...] = ()
    local_chart: str | None = None
    chart: str = ""
    has_exact_files: bool = False
    is_temporary: bool = False
    line: int = 0
    job_environment: str = ""
    call: Call | None = None
    literals: Mapping[tuple[str, str, str], Layer] = field(default_factory=dict)
    open_word: Origin | None = None

    @property
    def origin(self) -> Origin:
        """The start of its first line."""
        return Origin(self.path, Span(self.line, 1, self.line, 1))

    @property
    def environment(self) -> str:
        """The environment that its file or the names in it show, or ""."""
        names = ("", self.path, *self.files, *sorted(self.words))
        return environment_of(environment_word(" ".join(names)))

    def may_deploy_production(self, chart: str) -> bool:
        """Return whether it is not known to be a test, an example or for another environment."""
        if self.environment:
            return self.environment == "production"
        if self.is_temporary:
            return False
        chart_file = posixpath.join(chart, "Chart.yaml")
        return not any(is_illustration(path, chart_file) for path in (self.path, *self.files))

    def installs(self, release: Release, workspace: Workspace) -> bool:
        """Return whether it may create the deployment that a conventional release models."""
        chart = release.chart.directory or ""
        if release.unit.values:
            return self.passes(release.unit.path, chart)
        has_files = self._has_files(chart, workspace)
        if self.local_chart == chart and not has_files:
            return True
        # The defaults stand for production, and most commands without files only test the chart.
        if self.environment == "production" and self.mentions(chart):
            return True
        if not has_files or not self.may_deploy_production(chart):
            return False
        has_own_release = self.resolved_files(chart, workspace) is not None
        return not has_own_release and self.may_install(chart, workspace)

    def may_create(self, release: Release, workspace: Workspace) -> bool:
        """Return whether it may be an installation of a conventional release."""
        chart = release.chart.directory or ""
        named_environment = environment_of_file(release.unit.path)
        environment = named_environment or "production"
        if self.job_environment not in ("", environment):
            return False
        if self.installs(release, workspace):
            return True
        # A name that is only a variable may be that of the release's file.
        may_pass_file = release.unit.values and "*" in map(_suffix, self.files)
        if not may_pass_file and self._has_files(chart, workspace):
            return False
        if not self._names(chart, workspace):
            return False
        # Without the values file of an environment, it is another release.
        is_unnamed = may_pass_file or not (named_environment and release.unit.values)
        may_be_same = is_unnamed and self.may_deploy_production(chart)
        return bool(may_be_same) or self.environment == environment

    def _has_files(self, chart: str, workspace: Workspace) -> bool:
        """Return whether it passes values files, other than the chart's own defaults."""
        defaults = posixpath.join(chart, "values.yaml")
        return bool(self.files) and self.resolved_files(chart, workspace) != [defaults]

    def _names(self, chart: str, workspace: Workspace) -> bool:
        """Return whether its chart is the local one in a directory, rather than a namesake."""
        name = self.chart.rstrip("/")
        if not name:
            return False
        if _suffix(name) in ("*", "."):
            starts = self.call.directories if self.call and name == "." else ()
            if any(releases.is_chart(start, workspace) for start in starts):
                return chart in starts
            return self._may_mean(chart, workspace)
        paths = [_resolve(start, name) for start in self._working_directories(workspace)]
        local = [path for path in paths if "*" not in path and releases.is_chart(path, workspace)]
        if local:
            return chart in local
        is_copy = _ARCHIVE.sub("", posixpath.basename(name)) == posixpath.basename(chart)
        if is_copy and self._copies(chart, workspace):
            return True
        return not name.startswith("oci://") and fnmatchcase(f"/{chart}", f"*/{_suffix(name)}")

    def _may_mean(self, chart: str, workspace: Workspace) -> bool:
        """Return whether a variable, or a working directory that is not known, may be a chart."""
        if self.call is None:
            return self.may_install(chart, workspace)
        index = call_index(workspace)
        needs_name = not self.inline
        return index.may_be_about(self.call, chart, ("Chart.yaml",), needs_name=needs_name)

    def resolved_files(self, chart: str, workspace: Workspace) -> list[str] | None:
        """Return the paths of all values that it passes to a local chart; None if that is unknown.

        The chart and the files must be relative to its own directory or to the repository's root.
        """
        if not self.has_exact_files:
            return None
        for start in self._working_directories(workspace):
            paths = [_resolve(start, name) for name in self.files]
            is_complete = all(releases.exists(path, workspace) for path in paths)
            if is_complete and _resolve(start, self.chart) == chart:
                return paths
        return None

    def may_install(self, chart: str, workspace: Workspace) -> bool:
        """Return whether it may install a local chart, by itself or within an umbrella chart."""
        starts = self._working_directories(workspace)
        is_local = any(
            releases.is_chart(_resolve(start, self.chart), workspace) for start in starts
        )
        if _REPOSITORY_CHART.fullmatch(self.chart) and not is_local:
            return False
        if self.mentions(chart):
            return True
        # A variable may hold the chart's path, or another command may copy the chart.
        if not self.chart or "/" not in chart:
            return False
        if posixpath.basename(self.chart) != "*":
            return self._copies(chart, workspace)
        script = read_or_none(workspace, self.path)
        return script is not None and chart in script.code

    def _copies(self, chart: str, workspace: Workspace) -> bool:
        """Return whether its file copies or packages a local chart."""
        script = read_or_none(workspace, self.path)
        lines = script.code.splitlines() if script else []
        return any(chart in line and _COPY.search(line) for line in lines)

    def _working_directories(self, workspace: Workspace) -> tuple[str, ...]:
        entered = [path for path in self.call.directories if "*" not in path] if self.call else []
        top = file_search.repository_root(self.path, workspace)
        return (*entered, posixpath.dirname(self.path), top)

    def mentions(self, chart: str) -> bool:
        """Return whether it names the directory of a chart, or is located in it."""
        is_inside = self.path.startswith(posixpath.join(chart, ""))
        return is_inside or posixpath.basename(chart) in self.words

    def passes(self, values_path: str, chart: str) -> bool:
        """Return whether it may pass a values file to the chart in a directory."""
        for name in self.files:
            has_directory = "/" in _suffix(name).replace("*/", "")
            if _may_be(name, values_path) and (has_directory or self.mentions(chart)):
                return True
        return False

    def chooses_between(self, path: str, other: str) -> bool:
        """Return whether it passes only one of two files, because one name stands for both."""
        names = [name for name in self.files if _may_be(name, path) or _may_be(name, other)]
        return len(names) == 1 and _may_be(names[0], path) and _may_be(names[0], other)

    def adds_to(self, paths: Sequence[str]) -> bool:
        """Return whether it passes other values than those of these files."""
        for name in self.files:
            if not any(_may_be(name, path) for path in paths):
                return True
        return bool(self.inline)

    def layers(self, expected: Sequence[Layer], chart: str, workspace: Workspace) -> list[Layer]:
        """Return its values, in which a name with a variable stands for an `expected` file."""
        layers = []
        for name in self.files:
            matches = [layer for layer in expected if _may_be(name, layer.name)]
            layers.append(matches[-1] if matches else self._load(name, chart, workspace))
        return [*layers, *self.inline]

    def _load(self, name: str, chart: str, workspace: Workspace) -> Layer:
        root = file_search.repository_root(self.path, workspace)
        for directory in (chart, posixpath.dirname(chart), posixpath.dirname(self.path), root):
            path = file_search.resolve(directory, _suffix(name))
            if ".." not in _suffix(name) and releases.exists(path, workspace):
                return releases.load_layer(path, workspace)
        return Layer(name, None)


class Installers:
    """The installers of an audit. Its repositories are searched for commands on first use.

    Attributes:
        definitions: The releases of other tools, in the selected files.
    """

    def __init__(self, commands: Callable[[], Sequence[Installer]] = tuple) -> None:
        self.definitions: list[Installer] = []
        self._commands = cache(commands)

    def __iter__(self) -> Iterator[Installer]:
        yield from self._commands()
        yield from self.definitions


def _resolve(directory: str, path: str) -> str:
    """Resolve a path, in which a leading variable such as ${path.module} is the directory."""
    return file_search.resolve(directory, path.removeprefix("*/"))


def _suffix(name: str) -> str:
    """Return a path without the leading parts that depend on the working directory."""
    *directories, file = name.split("/")
    while directories and directories[0] in ("", ".", "..", "*"):
        del directories[0]
    return "/".join((*directories, file))


def _may_be(name: str, path: str) -> bool:
    suffix = _suffix(name)
    return suffix != "*" and fnmatchcase(local_paths.absolute(path), f"*/{suffix}")
