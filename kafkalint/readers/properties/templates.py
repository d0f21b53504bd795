"""Extraction of settings from Jinja (Ansible, Salt) and Go templates.

Control statements are removed as a renderer would, and their effects are recorded: a line
inside a condition is optional, and a value that contains a loop is unknown.
"""

from __future__ import annotations

import re
from bisect import bisect_right
from collections.abc import Callable
from enum import Enum
from functools import cached_property
from operator import attrgetter
from typing import NamedTuple

from kafkalint.core.errors import UnreadableError
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Provenance, Span, Value, absent
from kafkalint.knowledge.definitions.settings import exists_in_any_version
from kafkalint.readers.interface import Workspace
from kafkalint.readers.properties.ansible_variables import Variables
from kafkalint.readers.properties.control_statements import CONDITIONAL, Statement, statements
from kafkalint.readers.properties.file import PropertyFile, explicit, has_placeholder_in_key
from kafkalint.syntax import properties
from kafkalint.syntax.properties import Property
from kafkalint.syntax.text import Lines, Text

_ADDS_LINES = frozenset("include extends import from template call".split())
_NAMED_TEMPLATE = regex(r"\.(?:j2|jinja2?|te?mpl(?:ate)?|tpl|gotmpl)\Z|(?:^|/)templates/")
_BREAK = regex(r"\r\n|\r|\n")
_EXPRESSION = regex(r"\{\{(?:(?!\{\{|\}\}).){0,300}\}\}", re.DOTALL)
_VERSIONS = ("kafka_version", "apache_kafka_version", "kafka_release", "kafka_pkg_version")
_NUMBERS = regex(r"v?(\d\.\d{1,2}(?:\.\d{1,2}){0,2})")
_LONGEST = 20_000  # of a value that is searched for expressions

Decide = Callable[[str], bool | None]
"""Whether a Jinja condition holds; None where that cannot be known."""


class _State(Enum):
    """Whether a section of a template appears in the output."""

    WRITTEN = "written once"
    LEFT_OUT = "left out"
    OPTIONAL = "depends on a condition or loop of the template"
    ALTERNATIVE = "depends on a condition of the template"


class _Block:
    """An open block: the state around it, and whether one of its branches was written."""

    def __init__(self, around: _State, has_branches: bool) -> None:
        self.around = around
        self.taken: bool | None = False
        branching = has_branches or around is _State.ALTERNATIVE
        self.uncertain = _State.ALTERNATIVE if branching else _State.OPTIONAL

    def enter(self, holds: bool | None) -> _State:
        """Enter the next branch, whose condition evaluates to `holds`, and return its state."""
        if self.around is _State.LEFT_OUT or self.taken or holds is False:
            return _State.LEFT_OUT
        certain = holds is True and self.taken is False
        self.taken = True if certain else None
        return self.around if certain else self.uncertain


class _Piece(NamedTuple):
    """The text between two statements, with its offsets in the output and the template."""

    start: int
    source: int
    state: _State


class _Template:
    """A template's output with statements applied and expressions left unevaluated."""

    def __init__(self, text: Text, control: list[Statement], variables: Variables) -> None:
        self._lines = Lines(text)
        self._pieces = [_Piece(0, 0, _State.WRITTEN)]
        self._statements: list[tuple[int, str]] = []  # where each was, and its kind
        self.adds_lines = 0  # the line of a statement that brings in others
        self.written = ""
        blocks: list[_Block] = []
        state, branching = _State.WRITTEN, _branching(control)
        for index, statement in enumerate(control):
            self._write(text.content, statement)
            is_below = statement.trims_before and not self.written.endswith("\n")
            self._statements.append((len(self.written) + is_below, statement.kind))
            if statement.word in _ADDS_LINES and state is not _State.LEFT_OUT:
                self.adds_lines = self.adds_lines or self._lines.origin(statement.start, 0).line
            if statement.kind == "open":
                blocks.append(_Block(state, index in branching))
                if statement.word in CONDITIONAL:
                    state = blocks[-1].enter(_holds(statement, variables.decide))
            elif statement.kind == "middle" and blocks:
                state = blocks[-1].enter(_holds(statement, variables.decide))
            elif statement.kind == "close" and blocks:
                state = blocks.pop().around
            self._start_piece(text.content, statement, state, variables.is_ansible)
        self._write(text.content, None)
        self._starts = Lines(Text("", self.written)).starts

    def _write(self, content: str, behind: Statement | None) -> None:
        """Append the current piece to the output, up to the statement `behind`."""
        _, start, state = self._pieces[-1]
        piece = content[start : behind.start if behind else None]
        if state is not _State.LEFT_OUT:
            self.written += piece.rstrip() if behind and behind.trims_before else piece

    def _start_piece(
        self, content: str, statement: Statement, state: _State, is_ansible: bool
    ) -> None:
        """Start a piece after a statement, skipping the statement's line break.

        An empty line left by a renderer affects only continued values. Ansible drops every such
        line break; after other text, this matters only in lists.
        """
        position = statement.end
        if statement.trims_after:
            position = len(content) - len(content[position:].lstrip())
        elif match := _BREAK.match(content, position):
            is_alone = not self.written.rpartition("\n")[2].strip()
            if is_alone or (is_ansible and content.startswith("{{", match.end())):
                position = match.end()
        self._pieces.append(_Piece(len(self.written), position, state))

    @cached_property
    def entries(self) -> list[tuple[Property, _State, bool]]:
        """Each entry with its state and whether statements generate its value."""
        entries = []
        for entry in properties.read(Text(self._lines.text.path, self.written)):
            (start, end), (value, _) = map(self._offsets, (entry.origin, entry.value_origin))
            inside = [tag for tag in self._statements if start < tag[0] <= end]
            is_generated = any(
                kind in ("other", "open") or (kind != "comment" and self.written[at:end].strip())
                for at, kind in inside
            )
            source = self._source(end - 1) + 1
            places = (self._lines.origin(self._source(at), source) for at in (start, value))
            origin, value_origin = places
            placed = entry._replace(origin=origin, value_origin=value_origin)
            entries.append((placed, self._piece(start).state, is_generated))
        return entries

    def agrees_with(self, plain: _Template) -> bool:
        """Return whether the output has all Kafka settings of `plain` and no other certain ones."""
        settings = [item for item in self.entries if exists_in_any_version(item[0].key)]
        literal = {
            (entry.line, entry.key, entry.value)
            for entry, _, _ in plain.entries
            if exists_in_any_version(entry.key)
        }
        certain = {
            (entry.line, entry.key, entry.value)
            for entry, state, is_generated in settings
            if state is _State.WRITTEN and not is_generated
        }
        lines = {entry.line for entry, _, _ in settings}
        return certain <= literal and all(line in lines for line, _, _ in literal)

    def _offsets(self, place: Origin) -> tuple[int, int]:
        line, column, end_line, end_column = place.span or Span(1, 1, 1, 1)
        return self._starts[line - 1] + column - 1, self._starts[end_line - 1] + end_column - 1

    def _piece(self, offset: int) -> _Piece:
        return self._pieces[bisect_right(self._pieces, offset, key=attrgetter("start")) - 1]

    def _source(self, offset: int) -> int:
        start, source, _ = self._piece(offset)
        return source + offset - start


def _branching(control: list[Statement]) -> set[int]:
    """Return the indexes of the statements that open a block with several branches."""
    openers: set[int] = set()
    opened: list[int] = []
    for index, statement in enumerate(control):
        if statement.kind == "open":
            opened.append(index)
        elif statement.kind == "middle" and opened:
            openers.add(opened[-1])
        elif statement.kind == "close" and opened:
            opened.pop()
    return openers


def _holds(statement: Statement, decide: Decide) -> bool | None:
    """Return whether a branch is rendered, or None if unknown or for a non-empty loop."""
    if statement.word == "else":
        return True
    holds = decide(statement.condition) if statement.condition else None
    return None if holds and statement.word == "for" else holds


def read_template(text: Text, workspace: Workspace, file: PropertyFile) -> list[Property]:
    """Return the entries of a template and store their settings in `file`.

    Values that depend on rendering become unknown. Raises SyntaxProblem if Java would reject
    any output, and UnreadableError if an Ansible task overrides the delimiters.
    """
    control = [*statements(text.content)]
    local_names = {name for statement in control for name in statement.names}
    variables = Variables(text.path, workspace, local_names)
    if variables.has_other_delimiters:
        message = (
            "a task gives this template other delimiters than Jinja's: check the rendered file"
        )
        raise UnreadableError(message, path=text.path)
    template = _Template(text, control, variables)
    if control and not _NAMED_TEMPLATE.search(text.path):
        plain = _Template(text, [], variables)  # to Java, a statement is a key like others
        template = template if template.agrees_with(plain) else plain
    file.release = _release(variables)
    if template.adds_lines:
        file.partial = f"line {template.adds_lines} of the template includes other content"
        file.is_open = True
    entries = []
    for entry, state, is_generated in template.entries:
        entries.append(entry)
        if has_placeholder_in_key(entry):
            file.record_placeholder(entry.line, entry.key)
        elif is_generated:
            file.doubt(entry.key, "template statements generate the value", entry)
        elif state is _State.WRITTEN:
            file.write(entry.key, _expanded(entry, variables))
        else:
            value = _expanded(entry, variables)
            file.set_conditionally(entry.key, value, state is _State.ALTERNATIVE)
    return entries


def _release(variables: Variables) -> Value[str]:
    """Return the Kafka release that the Ansible variables specify."""
    for name in _VERSIONS:
        resolved = variables.resolve(f"{{{{ {name} }}}}")
        numbers = _NUMBERS.fullmatch(resolved.text) if resolved else None
        if resolved is not None and numbers:
            return Value(numbers[1], resolved.origins, Provenance.SUPPLIED)
    return absent()


def _expanded(entry: Property, variables: Variables) -> Value[str]:
    """Return an entry's value with its resolvable expressions rendered."""
    value = explicit(entry)
    if not value.is_known or "{{" not in value.data or len(value.data) > _LONGEST:
        return value
    origins = list(value.origins)

    def replacement(match: re.Match[str]) -> str:
        resolved = variables.resolve(match.group())
        if resolved is None:
            return match.group()
        origins.extend(resolved.origins)
        return resolved.text

    data = _EXPRESSION.sub(replacement, value.data).strip()
    if data == value.data:
        return value
    provenance = Provenance.EXPLICIT if "{{" in data else Provenance.SUPPLIED
    places = tuple(dict.fromkeys(origins))
    return Value(data, places, provenance, sensitive=value.sensitive)
