"""The variables that scripts, CI jobs and other tools pass to a root module.

Source: "Variable Definition Precedence" in Terraform's documentation.
"""

import posixpath
from collections.abc import Iterator, Sequence, Set
from contextlib import suppress
from functools import cache, lru_cache
from typing import NamedTuple

from kafkalint.core.errors import InputError
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin
from kafkalint.interpreters.commands import is_illustration
from kafkalint.interpreters.commands.calls import (
    Argument,
    Call,
    as_pattern,
)
from kafkalint.interpreters.commands.effects import written_files
from kafkalint.interpreters.commands.files import is_for_secrets
from kafkalint.interpreters.commands.index import Assignment, Tool, call_index, matches, resolved
from kafkalint.interpreters.commands.tools import TERRAFORM
from kafkalint.readers.terraform.apply_commands import (
    PREFIX,
    Command,
    command_of,
    selected_state,
    with_written_files,
)
from kafkalint.readers.terraform.module_files import read_variables
from kafkalint.syntax import failures, hcl
from kafkalint.syntax.hcl.tree import Block, Expression, Object
from kafkalint.syntax.text import Text
from kafkalint.workspace.access import Workspace
from kafkalint.workspace.environment_files import environment_of_file

_MODULE_FILES = (".tf", ".tofu", "terragrunt.hcl")
_VARIABLE_FILE = regex(r"\.tfvars")
_OTHER_TOOLS = Tool(
    regex(""), (regex('"tfe_variable"'), regex('component "')), endings=(".tf", ".hcl")
)


class Passed(NamedTuple):
    """What the repository passes to one deployment of a root module.

    Attributes:
        assignments: All values that it may get, except those of its own variable files.
        literals: Those that every command passes, by name.
        files_win: Whether its own variable files may replace those.
        origin: The first command that passes those files, or None.
    """

    assignments: list[Assignment]
    literals: dict[str, Assignment]
    files_win: bool
    origin: Origin | None


class PipelineVariables:
    """The commands in the repositories of a workspace."""

    def __init__(self, workspace: Workspace) -> None:
        self._workspace = workspace
        self._index = call_index(workspace)
        self._commands = cache(self._find_commands)
        self._loose = cache(self._find_loose)
        self._existing = cache(self._find_files)
        self._of_module = cache(self._find_commands_of)
        self.for_root = cache(self._find_passed)
        """Returns what is passed to a root module when it is applied with some variable files."""

    def files(self, directory: str) -> list[str]:
        """Return the variable files that commands may pass to a module."""
        words = (word for command in self._of_module(directory) for word in command.files)
        return [path for word in words for path in self._existing(word.pattern, directory)]

    def combinations(self, directory: str) -> Iterator[tuple[str, ...]]:
        """Yield the lists of several variable files that a command passes together."""
        for command in self._of_module(directory):
            choices = [self._existing(word.pattern, directory) for word in command.files]
            if len(choices) > 1 and all(len(paths) == 1 for paths in choices):
                yield tuple(paths[0] for paths in choices)

    def _find_passed(self, directory: str, var_files: tuple[str, ...]) -> Passed:
        environments = ("", environment_of_file(" ".join((directory, *var_files))) or "production")
        commands = []
        assignments: list[Assignment] = []
        for command in self._of_module(directory):
            if command.environment in environments and self._uses(command, directory, var_files):
                commands.append(command)
                assignments += self._of_files(command, directory, var_files)
                assignments += command.assignments
        for item in self._loose(self._index.top(directory)):
            if self._is_about(item.call, directory, needs_name=item.is_open or not item.name):
                assignments.append(item)
        assignments = [item for item in assignments if item.environment in environments]
        literals = dict(_common_literals(commands, assignments))
        files_win = any(command.ends_with_file for command in commands)
        origin = next((command.call.origin for command in commands if command.files), None)
        return Passed(assignments, literals, files_win, origin)

    def _find_commands_of(self, directory: str) -> list[Command]:
        top = self._index.top(directory)
        modules = self._index.deployments(top, _MODULE_FILES)
        found = []
        for command in self._commands(top):
            if is_illustration(command.call.origin.path, posixpath.join(directory, "main.tf")):
                continue
            if matches(directory, command.directories):
                is_exact = not any("**" in pattern for pattern in command.directories)
                found.append(command._replace(is_certain=command.is_certain and is_exact))
            elif self._may_start_elsewhere(command, directory, modules):
                if not self._is_about(command.call, directory, needs_name=True):
                    closed = tuple(item for item in command.assignments if not item.is_open)
                    command = command._replace(assignments=closed)
                found.append(command._replace(is_certain=False))
        return found

    def _may_start_elsewhere(self, command: Command, directory: str, modules: Set[str]) -> bool:
        """Return whether a command is in no module's directory, and may be started in this one."""
        if any(matches(module, command.directories) for module in modules):
            return False
        own = posixpath.dirname(command.call.origin.path)
        entered = set(command.directories) - {own, self._index.top(own)}
        if entered:
            return matches(directory, [f"**/{posixpath.basename(path)}" for path in entered])
        return self._is_about(command.call, directory, needs_name=False)

    def _is_about(self, call: Call, directory: str, *, needs_name: bool) -> bool:
        if is_illustration(call.origin.path, posixpath.join(directory, "main.tf")):
            return False
        return self._index.may_be_about(call, directory, _MODULE_FILES, needs_name=needs_name)

    def _uses(self, command: Command, directory: str, var_files: Sequence[str]) -> bool:
        """Return whether a command may be that of the deployment with some variable files."""
        if not var_files or not command.files:
            return True
        for word in command.files:
            paths = self._existing(word.pattern, directory)
            if var_files[-1] in paths or not word.pattern.strip("*"):
                return True
        return not any(self._existing(word.pattern, directory) for word in command.files)

    def _of_files(
        self, command: Command, directory: str, var_files: Sequence[str]
    ) -> Iterator[Assignment]:
        """Yield the values of the files that a command passes besides those of a deployment."""
        for word in command.files:
            unread = Assignment("*", "*", command.call.origin, command.call)
            paths = self._existing(word.pattern, directory)
            if not word.pattern.strip("*"):  # It usually selects one of the files that are checked.
                yield unread._replace(is_open=bool(var_files))
            elif not paths and not is_for_secrets(word.pattern):
                yield unread
            elif var_files and set(var_files).isdisjoint(paths):
                for name, value in self._values_in(paths):
                    yield unread._replace(name=name, value=value)

    def _values_in(self, paths: Sequence[str]) -> Iterator[tuple[str, str]]:
        for path in paths:
            try:
                text = self._workspace.read(path)
                attributes = read_variables(text).attributes if text else {}
            except InputError:
                yield "*", "*"
            else:
                yield from ((name, _source(item.value)) for name, item in attributes.items())

    def _find_files(self, pattern: str, directory: str) -> list[str]:
        """Return the files that a pattern names, as seen from a module or else from anywhere."""
        if not pattern.strip("*"):
            return []
        paths = self._index.named(self._index.top(directory), posixpath.basename(pattern))
        if "/" in pattern:  # Paths that a script computes are not relative to the module.
            pattern_lists = ([resolved(directory, pattern)], [f"**/{pattern.lstrip('./*')}"])
        else:
            pattern_lists = ([resolved(directory, pattern)], [])
        found = ([path for path in paths if matches(path, item)] for item in pattern_lists)
        return next(filter(None, found), [])

    def _find_commands(self, top: str) -> list[Command]:
        commands = []
        for text in self._index.texts(TERRAFORM, top):
            selected: dict[tuple[str, ...], str] = {}  # the workspace of each job or branch
            calls = self._index.in_file(TERRAFORM, text)
            plans = {name for call in calls for name in call.values("-out")}
            written = list(self._written_files(text)) if ".tfvars" in text.content else []
            for call in calls:
                if state := selected_state(call):
                    selected[call.names[-2:]] = state
                elif command := command_of(call, selected.get(call.names[-2:], ""), plans):
                    commands.append(with_written_files(command, written))
        return commands

    def _written_files(self, text: Text) -> Iterator[tuple[Call, str, str]]:
        """Yield the calls that write a variable file, with its name and the file that they copy."""
        for _, call in self._index.calls(text, _VARIABLE_FILE.search):
            paths, source = written_files(call)
            for path in paths:
                if ".tfvars" in path:
                    yield call, as_pattern(posixpath.basename(path)), as_pattern(source)

    def _find_loose(self, top: str) -> list[Assignment]:
        seen = {item.origin.plain for one in self._commands(top) for item in one.assignments}
        lines = {(origin.path, origin.line) for origin in seen}
        loose = self._index.loose(TERRAFORM, top)
        found = [item for item in loose if (item.origin.path, item.origin.line) not in lines]
        for text in self._index.texts(_OTHER_TOOLS, top):
            with suppress(InputError), failures.probing():
                found += (item for block in hcl.read(text).blocks for item in _of_block(block))
        return [item._replace(environment=item.own_environment) for item in found]


pipeline_variables = lru_cache(maxsize=1)(PipelineVariables)
"""Returns the commands of a workspace, which all its root modules share."""


def _common_literals(
    commands: Sequence[Command], assignments: Sequence[Assignment]
) -> Iterator[tuple[str, Assignment]]:
    """Yield the options that each command has, and that nothing else contradicts."""
    is_complete = all(item.name for item in assignments)
    if not commands or not is_complete or not all(command.is_certain for command in commands):
        return
    shared = set.intersection(*({item.name for item in one.assignments} for one in commands))
    by_name: dict[str, list[Assignment]] = {}
    for item in assignments:
        by_name.setdefault(item.name, []).append(item)
    for name in shared & by_name.keys():
        first = by_name[name][0]
        if all(item.is_literal and item.value == first.value for item in by_name[name]):
            yield name, first


def _of_block(block: Block) -> Iterator[Assignment]:
    """Yield the variables that HCP Terraform, or a component of Terraform Stacks, passes."""
    body = block.body
    if block.type == "component":
        source = Argument(_source(body.expression("source")), block.origin)
        call = Call("component", (source,), (), block.origin)
        inputs = body.expression("inputs")
        pairs = [("*", "*")]
        if isinstance(inputs, Object):
            pairs = [(_source(item.key), _source(item.value)) for item in inputs.elements]
        yield from (Assignment(name, value, block.origin, call) for name, value in pairs)
    elif block.labels[:1] == ("tfe_variable",):
        key = body.expression("key")
        name = as_pattern(_source(key)) if key and key.source.startswith('"') else "*"
        if _source(body.expression("category")) != "env" or name.startswith(PREFIX):
            call = Call("tfe_variable", (), (), block.origin, names=block.labels[1:])
            value = _source(body.expression("value"))
            yield Assignment(name, value, block.origin, call, is_open="*" in name)


def _source(expression: Expression | None) -> str:
    return expression.source.strip('"') if expression else ""
