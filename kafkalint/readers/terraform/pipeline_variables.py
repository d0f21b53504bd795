"""The search for scripts and CI jobs that apply a root module with `-var` or `TF_VAR_`."""

from __future__ import annotations

import posixpath
import re
from collections.abc import Iterator, Sequence
from fnmatch import fnmatchcase
from functools import cache
from typing import NamedTuple

from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Span
from kafkalint.interpreters.commands import embedded, is_illustration, may_be_pipeline
from kafkalint.interpreters.commands.pipelines import Pipeline
from kafkalint.workspace import file_search
from kafkalint.workspace.access import Workspace
from kafkalint.workspace.environment_files import (
    environment_of_file,
)

_APPLY = regex(
    r"(?:(?i:terraform|tofu|terragrunt)\b|\$[({]?(?:TF|TERRAFORM)\w{0,9}\b)[^\n;&|]{0,200}?"
    r" (?:apply\b|plan\b(?=[^;&|]{0,2000} -out\b))[^;&|]*"
)
_OPTION = regex(r"""(?<![\w-])--?var[ =]+["']?([\w-]+)=(\S*)""")
_VAR_FILE = regex(r"""-var-file[ =]+["']?([^\s"']+)""")
_ENVIRONMENT = regex(r"""\bTF_VAR_(\w+)["']? *[:?]?[=:] *(\S*)""")
_ENVIRONMENT_OPTION = regex(r"""-var[ =]+["']?(?:env|environment|stage)=["']?([\w-]+)""")
_WORKSPACE = regex(r"\bworkspace (?:select|new) +(?:-\S+ +)?([\w-]+)")
_ALTERNATIVES = regex(r"\$\{\{[^{}|&]{0,200}[|&][^{}]{0,200}\}\}")
"""An expression of GitHub whose operators would end a shell command."""
_SUBSHELL = regex(r"\( *cd [^()]*\)")
_ARGUMENT = regex(r"\$\{?\d\}?")
_ANYWHERE = "**"
_CHDIR = regex(r"-chdir=(\S+)")
_DIRECTORY = regex(
    r"(?i)(?:\b(?:cd|pushd|make -C) +|(?:working[-_]?dir(?:ectory)?|\bdir|\bTF_ROOT): *|\bdir ?\()"
    r"([^\s;&|),}]+)"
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
    directories: tuple[str, ...] = ()
    environment: str = ""
    var_files: tuple[str, ...] = ()

    def is_for(self, directory: str, var_files: Sequence[str]) -> bool:
        """Return whether its command may apply a root module with these variable files."""
        if is_illustration(self.origin.path, posixpath.join(directory, "main.tf")):
            return False
        environment = environment_of_file(" ".join((directory, *var_files))) or "production"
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
        for text in file_search.files_with(paths, _may_set_variables, workspace, may_be_pipeline):
            if not workspace.is_excluded(text.path) and not workspace.is_ignored(text.path):
                assignments += _assignments(Pipeline(text), top)
        return assignments


def _may_set_variables(content: str) -> bool:
    """Return whether a text has the keywords of a command that applies a module with variables."""
    if "TF_VAR_" not in content and "-var" not in content:
        return False
    return any(word in content for word in ("apply", "deploy", "-out", "include:"))


def _assignments(pipeline: Pipeline, top: str) -> Iterator[Assignment]:
    has_command = False
    for number, source in embedded.command_lines(pipeline.text).items():
        line = _ALTERNATIVES.sub("*", source)
        for match in _APPLY.finditer(line):
            has_command = True
            if "-destroy" not in match[0]:
                yield from _of_command(pipeline, number, line[: match.start()], match[0], top)
    if not has_command and pipeline.text.path.endswith((".yaml", ".yml")):
        yield from _of_delegating_jobs(pipeline, top)


def _of_command(
    pipeline: Pipeline, number: int, before: str, command: str, top: str
) -> Iterator[Assignment]:
    stored = pipeline.stored_options(command, "-")
    expanded = pipeline.expanded(" ".join((command, *stored.values())))
    context = pipeline.context(number)
    earlier = [before, *(pipeline.lines.get(row, "") for row in context.shell)]
    directories = _directories(pipeline, earlier, expanded, top)
    var_files = _VAR_FILE.findall(expanded)
    patterns = tuple(map(posixpath.basename, var_files))
    workspaces = [name for line in earlier for name in _WORKSPACE.findall(line)][:1]
    options = _ENVIRONMENT_OPTION.findall(expanded)
    named = environment_of_file(" ".join((*var_files, *options, *workspaces)))
    # A saved plan is applied later, whatever its step is called.
    counts_trials = " -out" not in command
    environment = named or pipeline.environment(number, counts_trials=counts_trials)

    settings = {row: pipeline.lines.get(row, "") for row in context.scope}
    # An assignment before another command applies only to that one.
    settings = {row: text for row, text in settings.items() if not _is_prefix(text)}
    stored |= {row: text for row, text in settings.items() if "TF_CLI_ARGS" in text}
    sources = ((_ENVIRONMENT, settings | {number: before}), (_OPTION, stored | {number: command}))
    for pattern, texts in sources:
        for row, text in texts.items():
            for setting in _settings(pipeline, row, text, pattern):
                own = ""
                if row != number:
                    own = pipeline.environment(row, counts_trials=counts_trials)
                yield _for(setting, directories, own or environment, patterns)


def _of_delegating_jobs(pipeline: Pipeline, top: str) -> Iterator[Assignment]:
    """Yield the variables of jobs that leave the command to a Makefile, an action or a template."""
    named = _DIRECTORY.findall(pipeline.expanded(pipeline.text.code))
    directories = tuple(file_search.resolve(top, name.strip("\"'")) for name in named)
    for row, text in pipeline.lines.items():
        for setting in _settings(pipeline, row, text, _ENVIRONMENT):
            yield _for(setting, directories or (_ANYWHERE,), pipeline.environment(row), ())


def _settings(
    pipeline: Pipeline, row: int, text: str, pattern: re.Pattern[str]
) -> Iterator[Assignment]:
    origin = Origin(pipeline.text.path, Span(row, 1, row, 1))
    for name, value in pattern.findall(text):
        yield Assignment(name, pipeline.expanded(value).strip("\"'"), origin, pattern is _OPTION)


def _for(
    setting: Assignment, directories: tuple[str, ...], environment: str, var_files: tuple[str, ...]
) -> Assignment:
    environment = environment or environment_of_file(setting.origin.path)
    return setting._replace(directories=directories, environment=environment, var_files=var_files)


def _is_prefix(line: str) -> bool:
    return "TF_VAR_" in line and "export" not in line and _APPLY.search(line) is not None


def _directories(pipeline: Pipeline, earlier: list[str], command: str, top: str) -> tuple[str, ...]:
    """Return the patterns of the directories in which a command may run after some lines."""
    path = pipeline.text.path
    own = posixpath.dirname(path)
    names = _CHDIR.findall(command)[:1]
    for line in (earlier[0], *(_SUBSHELL.sub("", line) for line in earlier[1:])):
        if _DIRECTORY.search(line):
            names += reversed(_DIRECTORY.findall(pipeline.expanded(_ARGUMENT.sub(_ANYWHERE, line))))
        if len(names) > 1:
            break
    if not names:  # People and CI jobs start a script in its own directory or in the repository's.
        return (own,) if embedded.is_makefile(path) else (own, top)
    name, *outer = (name.strip("\"'").removeprefix("*/") for name in names[:2])
    if not name.strip("*/"):  # In a script, a variable usually holds its own directory.
        return (_ANYWHERE,) if name == _ANYWHERE or path.endswith((".yaml", ".yml")) else (own,)
    relative = [name, *(posixpath.join(parent, name) for parent in outer)]
    return tuple({file_search.resolve(start, item) for start in (own, top) for item in relative})


def _matches(directory: str, pattern: str) -> bool:
    if pattern.startswith("../"):  # It follows another `cd`.
        return fnmatchcase(f"/{directory}", f"*/{pattern.lstrip('./')}")
    has_same_depth = pattern == _ANYWHERE or directory.count("/") == pattern.count("/")
    return has_same_depth and fnmatchcase(directory, pattern)
