"""The programs that a script runs, with its literal variables and loops expanded."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import cached_property
from itertools import islice, pairwise, product
from posixpath import basename

from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Provenance, Value
from kafkalint.interpreters.commands import ADMIN_TOOLS, SERVER, STORAGE_TOOL
from kafkalint.syntax import shell
from kafkalint.syntax.placeholders import placeholder
from kafkalint.syntax.text import Lines, Text

PRINTERS = frozenset("echo printf log logger info warn error die fail grep : man which".split())
"""Programs and conventional functions whose arguments are text rather than a command."""
EDITORS = ("sed", "perl", "yq", "tee", "crudini", "cp", "mv")
_RESOURCE_CLIENTS = ("kubectl", "oc", "aws")
_PROGRAMS_BY_PRIORITY = ((*ADMIN_TOOLS, SERVER), EDITORS, _RESOURCE_CLIENTS, ("mount",))
"""The first group wins, because `kubectl exec` runs the others."""
_SCRIPT_RUNNERS = frozenset("ssh su runuser eval sh bash".split())
_DECLARATIONS = ("", "export", "readonly", "declare", "local")

_VARIABLE = regex(r"\$(?:(\w+)|\{(\w+)(?:\[[@*]\])?\})")
_QUOTED_ARRAY = regex(r'"\$\{\w+\[@\]\}"')
_QUOTED = regex(r"""(?s)"((?:\\.|[^"\\])*+)"|'([^']*+)'|\\(.)""")
_ESCAPE = regex(r'\\(["\\])')
_MAX_LOOP_RUNS = 1_000
_MAX_INVOCATIONS = 5_000
_MAX_EXPANDED_LENGTH = 10_000
_MAX_VALUE_LENGTH = 2_000
_MAX_NESTING = 2

_Variables = dict[str, Sequence[str]]
"""The values of each resolved variable: one, or one for each run of a loop."""


@dataclass(frozen=True)
class Invocation:
    """A call of a program, without wrappers such as `sudo` or `docker exec`.

    Attributes:
        program: Its file name without ".sh".
        arguments: The unquoted words after it. Unresolved parts remain as written.
        outputs: The files to which its output is redirected.
        start: Its offset in the script.
        end: The offset after its command.
        appends: Whether it keeps the text that its `outputs` have.
        branches: For a conditional `kafka-storage`, the text of the conditionals around it.
    """

    program: str
    arguments: tuple[str, ...]
    outputs: tuple[str, ...]
    start: int
    end: int
    appends: bool = False
    branches: str = ""

    def values(self, option: str) -> list[str]:
        """Return the value of each `--option value` and `--option=value`."""
        values: list[str] = []
        for index, argument in enumerate(self.arguments):
            if argument == option:
                values += self.arguments[index + 1 : index + 2]
            elif argument.startswith(f"{option}="):
                values.append(argument.removeprefix(f"{option}="))
        return values

    def value(self, *options: str) -> str:
        """Return the value of the first of these options that is present, or ""."""
        for option in options:
            if values := self.values(option):
                return values[-1]
        return ""


@dataclass(frozen=True)
class Script:
    """Shell commands with their location.

    Attributes:
        text: The commands.
        environment: The variables that are set before they run.
        is_certain: False if they run under an undecided condition of a task or a template.
        rendered: The definitions of the template variables in `text`, by offset.
        source_origin: Locates a range of rendered text in its template.
        is_on_one_host: Whether one host runs them for all the hosts of a play.
    """

    text: Text
    environment: Mapping[str, Value[str]] = field(default_factory=dict)
    is_certain: bool = True
    rendered: Mapping[int, tuple[Origin, ...]] = field(default_factory=dict)
    source_origin: Callable[[int, int], Origin] | None = None
    is_on_one_host: bool = False

    @cached_property
    def invocations(self) -> tuple[Invocation, ...]:
        """The calls in source order. A command in a loop has one for each run."""
        variables: _Variables = {}
        for name, value in self.environment.items():
            if value.is_known and not value.sensitive:
                _assign(variables, name, [value.data])
        return tuple(islice(_invocations(self.text.content, variables), _MAX_INVOCATIONS))

    @property
    def unread_offset(self) -> int | None:
        """The start of the first command whose calls may exceed the limit; None within it."""
        if len(self.invocations) < _MAX_INVOCATIONS:
            return None
        return self.invocations[-1].start

    @cached_property
    def _lines(self) -> Lines:
        return Lines(self.text)

    def origin(self, invocation: Invocation) -> Origin:
        """Return the location of a call's program."""
        locate = self.source_origin or self._lines.origin
        return locate(invocation.start, invocation.start + len(invocation.program))

    def located(self, invocation: Invocation, name: str, text: str) -> Value[str]:
        """Return the text of an option or setting, located at its call and its variable."""
        origin = self.origin(invocation)
        for offset, definitions in self.rendered.items():
            if not invocation.start < offset < invocation.end:
                continue
            preceding = self.text.content[invocation.start : offset]
            if preceding.rstrip(" =\"'").endswith(name):
                use = origin if name == "--topic" else origin.supplied_by(definitions)
                return Value(text, (use, *definitions), Provenance.SUPPLIED)
        return Value(text, (origin,))

    def called_names(self) -> Iterator[str]:
        """Yield the file names of the programs and scripts that it runs."""
        for command in shell.commands(self.text.content):
            for word in command.words:
                name = basename(word)
                if name not in ("sh", "bash", "sudo", "exec", "env") and not word.startswith("-"):
                    yield name
                    break


def is_resolved(text: str) -> bool:
    """Return whether a word has no variable, substitution or template expression."""
    return "$" not in text and "`" not in text and placeholder(text) is None


def _invocations(script: str, variables: _Variables, depth: int = 0) -> Iterator[Invocation]:
    for command in shell.commands(script):
        _update_variables(variables, command)
        if command.program in (*_DECLARATIONS, "for"):
            continue
        for binding in _bindings(command.text, variables):
            words = _words(command.raw_words, binding)
            if not words:
                continue
            invocation = _invocation(command, words, _words(command.outputs, binding))
            yield _with_branches(invocation, command, script)
            if depth == _MAX_NESTING:
                continue
            for nested in _invocations(_quoted_script(words), {}, depth + 1):
                located = replace(nested, start=command.start, end=command.end)
                yield _with_branches(located, command, script)


def _with_branches(invocation: Invocation, command: shell.Command, script: str) -> Invocation:
    """Add the text from the previous unconditional command, which may be a test, to the next."""
    if invocation.program != STORAGE_TOOL or not command.is_conditional:
        return invocation
    offsets = [other.start for other in shell.commands(script) if not other.is_conditional]
    start = max((offset for offset in offsets if offset < command.start), default=0)
    end = min((offset for offset in offsets if offset > command.start), default=len(script))
    return replace(invocation, branches=script[start:end][:_MAX_EXPANDED_LENGTH])


def _invocation(command: shell.Command, words: Sequence[str], outputs: Sequence[str]) -> Invocation:
    names = [_program_name(word) for word in words]
    index = _program_index(names)
    offset = max(command.text.find(names[index]), 0)
    return Invocation(
        program=names[index],
        arguments=tuple(words[index + 1 :]),
        outputs=tuple(outputs),
        start=command.start + offset,
        end=command.end,
        appends=command.appends,
    )


def _program_name(word: str) -> str:
    name = basename(word).removesuffix(".sh")
    return SERVER if name == "kafka.Kafka" else name


def _program_index(names: Sequence[str]) -> int:
    if names[0] in PRINTERS:
        return 0
    if (STORAGE_TOOL, "format") in pairwise(names):  # Volumes often have the tool's name.
        return names.index(STORAGE_TOOL)
    for programs in _PROGRAMS_BY_PRIORITY:
        for index, name in enumerate(names):
            if name in programs:
                return index
    return 0


def _quoted_script(words: Sequence[str]) -> str:
    """Return the command that is passed as one word, as in `ssh host "…"`, or ""."""
    if words[0] in PRINTERS or _SCRIPT_RUNNERS.isdisjoint(words):
        return ""
    return "\n".join(word for word in words if " " in word)


def _update_variables(variables: _Variables, command: shell.Command) -> None:
    if command.program in ("read", "unset"):
        for name in command.words[1:]:
            variables.pop(name, None)
    elif command.program == "for" and len(command.words) > 1:
        binding = next(_bindings(command.text, variables))
        _assign(variables, command.words[1], _words(command.raw_words[3:], binding))
    elif command.program in _DECLARATIONS:
        for assignment in command.assignments:
            name, _, raw_value = assignment.partition("=")
            if raw_value.startswith("("):  # An array is kept as its words.
                raw_value = " " + raw_value[1:].removesuffix(")")
            values = []
            if not command.is_conditional and not name.endswith("+"):
                values = [_expanded(raw_value, next(_bindings(raw_value, variables)))]
            _assign(variables, name.removesuffix("+"), values)


def _assign(variables: _Variables, name: str, values: Sequence[str]) -> None:
    if values and max(map(len, values)) <= _MAX_VALUE_LENGTH:
        variables[name] = values
    else:
        variables.pop(name, None)


def _bindings(text: str, variables: _Variables) -> Iterator[dict[str, str]]:
    """Yield each combination of values of the variables in `text`; at least one."""
    references = [bare or braced for bare, braced in _VARIABLE.findall(text)]
    resolved = [name for name in references if name in variables]
    size = len(text) + sum(max(map(len, variables[name])) for name in resolved)
    if size > _MAX_EXPANDED_LENGTH:
        yield {}
        return
    names = list(dict.fromkeys(resolved))
    combinations = product(*(variables[name] for name in names))
    # Long commands get fewer runs, which bounds the total size of their words.
    limit = min(_MAX_LOOP_RUNS, 1 + shell.MAX_CHARACTERS // (1 + size))
    for values in islice(combinations, limit):
        yield dict(zip(names, values, strict=True))


def _words(raw_words: Sequence[str], binding: Mapping[str, str]) -> list[str]:
    words = []
    for raw_word in raw_words:
        word = _expanded(raw_word, binding)
        is_split = _VARIABLE.fullmatch(raw_word) or _QUOTED_ARRAY.fullmatch(raw_word)
        if is_split and not word.startswith(("$(", "`", "{{")):
            words += word.split()
        else:
            words.append(word)
    return words


def _expanded(raw_word: str, binding: Mapping[str, str]) -> str:
    def value_of(reference: re.Match[str]) -> str:
        return binding.get(reference[1] or reference[2], reference[0])

    word = _QUOTED.sub(_unquoted, raw_word)
    if raw_word.startswith("'"):
        return word
    return _VARIABLE.sub(value_of, word)


def _unquoted(match: re.Match[str]) -> str:
    double_quoted, single_quoted, escaped = match.groups("")
    # An escaped quote delimits a word of a script that is itself in double quotes.
    return _ESCAPE.sub(r"\1", double_quoted) + single_quoted + escaped.strip('"')
