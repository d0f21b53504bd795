"""The search for scripts and CI jobs that apply a root module with `-var` or `TF_VAR_`."""

from __future__ import annotations

import posixpath
from collections.abc import Iterator, Sequence
from fnmatch import fnmatchcase
from functools import cache
from typing import NamedTuple

from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Span
from kafkalint.readers import file_search
from kafkalint.readers.commands import PIPELINE_ENDINGS, embedded, is_illustration
from kafkalint.readers.commands.pipelines import Pipeline
from kafkalint.readers.interface import Workspace
from kafkalint.workspace.environment_files import environment_of, environment_word

_APPLY = regex(
    r"(?:(?i:terraform|tofu|terragrunt)\b|\$[({]?(?:TF|TERRAFORM)\w{0,9}\b)[^\n;&|]{0,200}?"
    r" (?:apply\b|plan\b(?=[^;&|]{0,2000} -out\b))[^;&|]*"
)
_OPTION = regex(r"""(?<!\S)["']?--?var[ =]+["']?([\w-]+)=(\S*)""")
_VAR_FILE = regex(r"""-var-file[ =]+["']?([^\s"']+)""")
_ENVIRONMENT = regex(r"""\bTF_VAR_(\w+)["']? *[:?]?[=:] *(\S*)""")
_CHDIR = regex(r"-chdir=(\S+)")
_DIRECTORY = regex(
    r"(?i)(?:\b(?:cd|pushd) +|(?:working[-_]?dir(?:ectory)?|\bdir|\bTF_ROOT): *|\bdir ?\()"
    r"([^\s;&|)]+)"
)


class Assignment(NamedTuple):
    """A value that a command gives a variable.

    Attributes:
        value: Its source text, which is only compared, and never reported.
        is_option: Whether it is a `-var`, which also replaces the values of variable files.
        directories: Patterns for the root module.
        environment: The one that the command is for, or "".
        var_files: Patterns for the names of the variable files that the command passes.
    """

    name: str
    value: str
    origin: Origin
    is_option: bool
    directories: tuple[str, ...]
    environment: str
    var_files: tuple[str, ...]

    def is_for(self, directory: str, var_files: Sequence[str]) -> bool:
        """Return whether its command may apply a root module with these variable files."""
        if is_illustration(self.origin.path, posixpath.join(directory, "main.tf")):
            return False
        environment = _environment(" ".join((directory, *var_files))) or "production"
        if self.environment not in ("", environment):
            return False
        if var_files and self.var_files:
            name = posixpath.basename(var_files[-1])
            if not any(fnmatchcase(name, pattern) for pattern in self.var_files):
                return False
        return any(_matches(directory, pattern) for pattern in self.directories)


class PipelineVariables:
    """The assignments in the repositories of a workspace, each of which is searched once."""

    def __init__(self, workspace: Workspace) -> None:
        self._workspace = workspace
        self._of_repository = cache(self._search)

    def for_root(self, directory: str, var_files: Sequence[str]) -> list[Assignment]:
        """Return the assignments of the commands that may apply a root module."""
        top = file_search.repository_root(posixpath.join(directory, "main.tf"), self._workspace)
        return [item for item in self._of_repository(top) if item.is_for(directory, var_files)]

    def _search(self, top: str) -> list[Assignment]:
        workspace = self._workspace
        paths = workspace.below(top)
        assignments: list[Assignment] = []
        for text in file_search.files_with(paths, may_set_variables, workspace, PIPELINE_ENDINGS):
            if not workspace.is_excluded(text.path) and not workspace.is_ignored(text.path):
                assignments += _assignments(Pipeline(text), top)
        return assignments


def may_set_variables(content: str) -> bool:
    """Return whether a text has the keywords of a command that applies a module with variables."""
    has_variables = "TF_VAR_" in content or "-var" in content
    return has_variables and ("apply" in content or "-out" in content)


def _assignments(pipeline: Pipeline, top: str) -> Iterator[Assignment]:
    path = pipeline.text.path
    for number, line in embedded.command_lines(pipeline.text).items():
        for match in _APPLY.finditer(line):
            if "-destroy" in match[0]:
                continue
            command = pipeline.expanded(match[0])
            directories = _directories(pipeline, number, line[: match.start()], command, top)
            var_files = _VAR_FILE.findall(command)
            patterns = tuple(map(posixpath.basename, var_files))
            environment = _environment(" ".join(var_files)) or pipeline.environment(number)
            for row, name, value, is_option in _settings(pipeline, number, line, match[0]):
                yield Assignment(
                    name,
                    pipeline.expanded(value).strip("\"'"),
                    Origin(path, Span(row, 1, row, 1)),
                    is_option,
                    directories,
                    pipeline.environment(row) or environment or _environment(path),
                    patterns,
                )


def _settings(
    pipeline: Pipeline, number: int, line: str, command: str
) -> Iterator[tuple[int, str, str, bool]]:
    """Yield the line, name and value of each variable of a command, and whether it is a `-var`."""
    for row, options in {number: command, **pipeline.stored_options(command, "-var")}.items():
        for name, value in _OPTION.findall(options):
            yield row, name, value, True
    scope = {row: pipeline.lines.get(row, "") for row in pipeline.context(number).scope}
    for row, text in (scope | {number: line}).items():
        for name, value in _ENVIRONMENT.findall(text):
            yield row, name, value, False


def _directories(
    pipeline: Pipeline, number: int, before: str, command: str, top: str
) -> tuple[str, ...]:
    """Return the patterns of the directories in which a command may run."""
    path = pipeline.text.path
    own = posixpath.dirname(path)
    names = _CHDIR.findall(command)
    earlier = (pipeline.lines.get(row, "") for row in pipeline.context(number).shell)
    for line in (before, *earlier):
        if names:
            break
        names = _DIRECTORY.findall(pipeline.expanded(line))[-1:]
    if not names:  # People and CI jobs start a script in its own directory or in the repository's.
        return (own,) if embedded.is_makefile(path) else (own, top)
    name = names[0].strip("\"'").removeprefix("*/")
    if not name.strip("*/"):  # In a script, that is usually its own directory.
        return ("**",) if path.endswith((".yaml", ".yml")) else (own,)
    return tuple({file_search.resolve(start, name) for start in (own, top)})


def _matches(directory: str, pattern: str) -> bool:
    if pattern.startswith("../"):  # It follows another `cd`.
        return fnmatchcase(f"/{directory}", f"*/{pattern.lstrip('./')}")
    has_same_depth = pattern == "**" or directory.count("/") == pattern.count("/")
    return has_same_depth and fnmatchcase(directory, pattern)


def _environment(path: str) -> str:
    return environment_of(environment_word(path))
