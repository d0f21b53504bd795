"""The environment variables that a container's start command passes to its server."""

from collections.abc import Hashable, Iterator, Sequence
from functools import lru_cache
from posixpath import basename
from typing import NamedTuple

from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Value, absent, unknown
from kafkalint.interpreters.commands.calls import PRINTERS
from kafkalint.interpreters.containers import command_lines
from kafkalint.interpreters.containers.roles import DescribedContainer
from kafkalint.syntax import shell
from kafkalint.syntax.comments import without_comments

_MAX_STEPS = 5_000
_MAX_DEPTH = 8
_MAX_STARTS = 20
"""Our limits on the commands that are followed, the nesting of calls, and a server's starts."""

_PREFIXES = ("KAFKA_", "ZOOKEEPER_", "ZOO_")
_MENTION = regex(
    rf"(?<![\w${{-])(?:(?:export|unset)[ \t]++|(?=(?:{'|'.join(_PREFIXES)})\w*+\+?=))([A-Z_]\w*+)"
)
_OPERAND = regex(r"(?s)([A-Za-z_]\w*+)[\"']?(?:(\+?=)(.*))?")
_BACKGROUND = regex(r"[ \t]*&(?![&>])")
_BUILTINS = ("", "export", "declare", "typeset", "readonly", "local", "unset", "read", "set")
_FILE_PROGRAMS = ("sed", "cp", "mv", "rm", "ln", "ls", "tee", "pgrep")
_ARGUMENTS = ("$@", "${@}", "$*")


class _Step(NamedTuple):
    """A command at its position in the order of execution.

    Attributes:
        scope: The processes and calls at whose end its variables are lost.
        is_call: Whether it calls a script or a function, whose commands follow.
    """

    command: shell.Command
    scope: frozenset[Hashable] = frozenset()
    is_certain: bool = True
    is_call: bool = False


def read(described: DescribedContainer) -> dict[str, Value[str]]:
    """Return the variables that the start command changes; absent for those that it unsets."""
    start = described.start
    text = start.text.or_else("")
    if not any(sign in text for sign in ("=", "export", "unset", "env ", "read ")):
        return {}
    trace = _trace(start.line, start.scripts)
    starts = _server_starts(trace.steps, described)
    environments = [_variables_at(index, trace.steps, described) for index in starts[:_MAX_STARTS]]

    variables = {}
    for environment in environments:
        for name, value in environment.items():
            is_agreed = all(_is_same(other.get(name), value) for other in environments)
            is_certain = is_agreed and trace.is_complete and len(starts) <= _MAX_STARTS
            variables[name] = value if is_certain else _doubted(name, described)
    return variables | {name: _doubted(name, described) for name in trace.unread_names()}


def _is_same(one: Value[str] | None, other: Value[str]) -> bool:
    if one is None:
        return False
    return one.provenance is other.provenance and one.known_part == other.known_part


@lru_cache(maxsize=8)
def _trace(line: str, scripts: tuple[tuple[str, str], ...]) -> _Trace:
    trace = _Trace(line, dict(scripts))
    trace.follow(line, shell.commands(line), _Step(shell.Command()))
    return trace


class _Trace:
    """The commands of a command line, with those of the scripts and functions that it calls."""

    def __init__(self, line: str, scripts: dict[str, str]) -> None:
        self.steps: list[_Step] = []
        self.is_complete = True
        self._scripts = scripts
        self._functions: dict[str, tuple[str, Sequence[shell.Command]]] = {}
        self._unread = {text: list(text) for text in (line, *scripts.values())}
        self._remaining = _MAX_STEPS

    def follow(
        self, script: str, commands: Sequence[shell.Command], caller: _Step, depth: int = 0
    ) -> None:
        """Add the steps of a script or a function."""
        self._remaining -= len(commands)
        if depth > _MAX_DEPTH or self._remaining < 0:
            self.is_complete = False
            return
        for name, body in shell.function_bodies(commands).items():
            self._functions[name] = (script, body)
        call = len(self.steps)
        is_certain = caller.is_certain
        for command in commands:
            if command.function:
                continue
            scope = caller.scope | {(call, offset) for offset in _processes(command, script)}
            self._mark_as_read(command, script)
            self._add(_Step(command, scope, is_certain and not command.is_conditional), depth)
            is_certain &= command.program != "return"

    def unread_names(self) -> Iterator[str]:
        """Yield the variables in other text that may run, such as a line added to a script."""
        for characters in self._unread.values():
            yield from _MENTION.findall(without_comments("".join(characters)))

    def _add(self, step: _Step, depth: int) -> None:
        command = step.command
        callee = self._functions.get(command.program)
        shares_shell = callee is not None or command.program in (*_BUILTINS, "source", ".")
        paths = [word for word in command.words if word in self._scripts]
        if paths and not callee and _may_run_code(command):
            callee = (self._scripts[paths[0]], shell.commands(self._scripts[paths[0]]))

        if not shares_shell:
            step = step._replace(scope=step.scope | {len(self.steps)})
        # Shells differ in whether an assignment before a function or `source` lasts.
        is_certain = step.is_certain and (not shares_shell or command.program in _BUILTINS)
        self.steps.append(step._replace(is_certain=is_certain, is_call=callee is not None))
        if callee:
            self.follow(*callee, step, depth + 1)

    def _mark_as_read(self, command: shell.Command, script: str) -> None:
        output = command.redirect_of(shell.STDOUT)
        is_shown = output is None or output.operator == ">&" or output.target.startswith("/dev/")
        is_message = command.program in PRINTERS and is_shown
        is_read = is_message or command.program in _BUILTINS
        # The output of a substitution may be exported, or kept for `eval`.
        if command.is_substituted and command.program in PRINTERS:
            self._unread[script][command.start : command.end] = command.text
            return
        for part in [command.text] if is_read else _operands(command):
            start = script.find(part, command.start)
            self._unread[script][start : start + len(part)] = " " * len(part)


def _processes(command: shell.Command, script: str) -> Iterator[Hashable]:
    """Yield a key for each subshell, part of a pipeline and background job around a command."""
    yield from command.subshells
    yield from (redirect for redirect in command.redirects if redirect.operator == "|")
    if _BACKGROUND.match(script, command.end):
        yield command.end


def _may_run_code(command: shell.Command) -> bool:
    program = command.program
    return program not in (*_BUILTINS, *_FILE_PROGRAMS) and command_lines.may_start_server(program)


def _server_starts(steps: Sequence[_Step], described: DescribedContainer) -> list[int]:
    """Return the indexes of the steps that start a server, or else that of the last program."""
    programs = []
    starts = []
    for index, step in enumerate(steps):
        if step.is_call or not _may_run_code(step.command):
            continue
        programs.append(index)
        words = step.command.words
        runs_arguments = words[-1] in _ARGUMENTS and words[0] in ("exec", *_ARGUMENTS)
        if runs_arguments or command_lines.starts_server(" ".join(words), described.family):
            starts.append(index)
    return starts or programs[-1:] or list(range(len(steps)))[-1:]


def _variables_at(
    start: int, steps: Sequence[_Step], described: DescribedContainer
) -> dict[str, Value[str]]:
    """Return the changed variables of the program that the step `start` runs."""
    server = steps[start]
    shell_state = _Variables(described)
    for step in steps[:start]:
        if step.scope <= server.scope:
            shell_state.apply(step.command, is_certain=step.is_certain)
    shell_state.apply(server.command, is_certain=True)
    return shell_state.inherited()


class _Variables:
    """The variables that commands have changed in a shell."""

    def __init__(self, described: DescribedContainer) -> None:
        self._described = described
        self._values: dict[str, Value[str]] = {}
        self._exported = set(described.environment)
        self._exports_all = False

    def apply(self, command: shell.Command, *, is_certain: bool) -> None:
        """Apply the assignments of a command."""
        program = command.program
        options = {word for word in command.words if word.startswith("-")} - {"--", "-v"}
        if program == "set":
            self._exports_all = _exports_all(command.words, self._exports_all, is_certain)
            return
        is_export = program == "export" or program not in _BUILTINS or "-x" in options
        # Other options change what a builtin does, and a function's variables end with it.
        if program in ("local", "read") or (program in _BUILTINS and options - {"-x"}):
            is_certain = False
        for operand in _operands(command):
            self._doubt_computed_names(program, operand)
            if match := _OPERAND.fullmatch(operand.strip("\"'")):
                name, operator, text = match.groups("")
                self._change(program, name, operator, text, is_certain=is_certain)
                if program != "unset" and (is_export or self._exports_all):
                    self._exported.add(name)

    def _doubt_computed_names(self, program: str, operand: str) -> None:
        """Make the variables unknown that an operand such as `$(cat FILE)` may name."""
        if program in ("export", "unset") and operand.lstrip('"').startswith(("$", "`")):
            for name in self._exported:
                if name.startswith(_PREFIXES):
                    self._values[name] = _doubted(name, self._described)

    def inherited(self) -> dict[str, Value[str]]:
        """Return the changes that a program sees."""
        variables = {}
        for name, value in self._values.items():
            if name in self._exported or value.is_absent:
                variables[name] = value
            elif name.startswith(_PREFIXES):  # The image or one of its libraries may export it.
                variables[name] = _doubted(name, self._described)
        return variables

    def _change(
        self, program: str, name: str, operator: str, text: str, *, is_certain: bool
    ) -> None:
        origins = self._described.start.text.origins
        is_set = name in self._values or name in self._described.environment
        if not is_certain or operator == "+=" or text.startswith(("\\", "(")):
            if is_set or operator or program == "read":
                self._values[name] = _doubted(name, self._described)
        elif operator:
            self._values[name] = Value(text.strip("\"'"), origins)
        elif program == "unset" or program not in _BUILTINS:  # env -u NAME
            self._values[name] = absent(*origins)
            self._exported.discard(name)


def _operands(command: shell.Command) -> Iterator[str]:
    """Yield the assignments of a command, and the names that it exports or unsets."""
    yield from command.assignments
    if command.program in _BUILTINS:
        yield from command.raw_words[1:]
        return
    programs = [basename(word) for word in command.words]
    if "env" not in programs:
        return
    words = iter(command.raw_words[programs.index("env") + 1 :])
    for word in words:
        if word in ("-u", "--unset"):
            yield next(words, "")
        elif "=" in word:
            yield word.removeprefix("--unset=")
        else:
            return


def _exports_all(words: Sequence[str], previous: bool, is_certain: bool) -> bool:
    """Return whether the option `allexport` is certainly on after a call of `set`."""
    for word in " ".join(words).replace("o allexport", "a").split():
        if word.startswith(("-", "+")) and "a" in word:
            return is_certain and word.startswith("-")
    return previous


def _doubted(name: str, described: DescribedContainer) -> Value[str]:
    reason = phrase("container.uncertain-variable", name=name)
    return unknown(reason, *described.start.text.origins)
