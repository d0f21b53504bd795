"""Rendering of Jinja (Ansible, Salt) templates, with the location of each line of the output.

Statements and expressions are evaluated where the variables are known. Otherwise a line
inside a condition is optional, and a value that contains a loop is unknown. The blocks of Go
templates are recognised too, but never decided.

All expressions go to the Jinja evaluator. Statements run here, because a file needs the position
of each line and both branches of an undecided condition, and may not be valid Jinja.

Ansible removes the line break after a statement, which can make the next line a part of the
previous one. If that depends on an undecided condition, the setting on that line is unknown.
"""

import re
from bisect import bisect_right
from collections.abc import Iterable, Iterator
from enum import Enum, Flag, auto
from functools import cached_property, lru_cache
from itertools import pairwise
from operator import attrgetter
from posixpath import dirname, join, normpath
from typing import Literal, NamedTuple

from kafkalint.core.errors import LimitExceeded, SyntaxProblem
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Provenance, Span, Value
from kafkalint.interpreters.commands.run import Script
from kafkalint.interpreters.jinja.expressions import UnresolvedError, iterations, passes_value
from kafkalint.interpreters.jinja.role_variables import RoleVariables
from kafkalint.interpreters.jinja.variables import Locals, Resolved, Variables, unresolved
from kafkalint.interpreters.property_files.file import explicit
from kafkalint.interpreters.scripts import files
from kafkalint.interpreters.systemd import Line
from kafkalint.knowledge.definitions.settings import exists_in_any_version
from kafkalint.syntax import failures, placeholders, properties
from kafkalint.syntax.properties import Property
from kafkalint.syntax.text import Lines, Text
from kafkalint.workspace.access import Workspace, read_or_none

_ADDS_LINES = frozenset("include extends import from template call".split())
_BREAK = regex(r"\r\n|\r|\n")
_EXPRESSION = regex(r"\{\{(?:(?!\{\{|\}\}).){0,2000}\}\}", re.DOTALL)
_SETTING_START = regex(r"[ \t]*(?:[\w.-]+[ \t]*=|[\w.-]+\.\{\{)")
_KEY_AT_LINE_START = regex(r"(?m)^[ \t]{0,40}([a-z][\w.-]{0,200}+)[ \t]{0,9}=")
_COMMENT_OR_BLANK = regex(r"[ \t]*[#\r\n]")
_MUTATED = regex(r"\b(\w+)[\w.]{0,99}\.(?:append|extend|update|insert|pop|remove|setdefault)\(")
_APPEND = regex(
    r"\{[%{][-+]?\s*+(?:set\s++\w++\s*+=|(?P<word>do|if)\s)?\s*+"
    r"(?P<list>\w++)\.append\((?P<item>(?:(?!\.append\(|%\}|\}\}).){1,300})\)\s*+[-+]?[%}]\}",
    re.DOTALL,
)
"""A tag that only appends to a list. Without its extension `do`, Jinja has no statement for it."""
_START = attrgetter("start")
_MAX_OUTPUT = 500_000
_MAX_PASSES = 2_000
_MAX_INCLUDE_DEPTH = 8
_MAX_INCLUDED_LENGTH = 500_000

_OPENINGS = regex(r"\{\{|\{%|\{#")
_WORD = regex(r"[A-Za-z_]*")
_JINJA_BLOCKS = frozenset(
    "if for macro call filter block raw with autoescape load_yaml load_json load_text".split()
)
_GO_BLOCKS = frozenset("if range with define block".split())
_CONDITIONAL = frozenset({"if", "for", "macro", "call", "range"})
_OTHER_LANGUAGE = regex(
    r"^[ \t]*(?:<%(?![#=])|</?#[a-z]|\{\{[#^])|\A#jinja2:.*_(?:string|prefix)\b", re.MULTILINE
)
_NAME = regex(r"\w+")
_VARIABLE = regex(r"""(?<![\w.'"])\w+""")
_WRITES_A_COMMENT = regex(r"\|\s*comment\b")  # {{ ansible_managed | comment }}


type _StatementKind = Literal["open", "middle", "close", "other", "comment"]
"""A statement's part in a block: `if` opens one, `else` is in its middle, and `set` has none."""


class _Statement(NamedTuple):
    """A control statement or a comment, between two offsets of its template.

    Attributes:
        word: Its first word, such as "for".
        condition: The expression of a Jinja `if`, `elif`, `for`, `set` or `include`, or the item
            that it appends.
        names: The variables that it binds.
        appends_to: The list to which it appends, or "".
    """

    start: int
    end: int
    kind: _StatementKind
    word: str
    trims_before: bool
    trims_after: bool
    condition: str = ""
    names: tuple[str, ...] = ()
    appends_to: str = ""


class _State(Enum):
    """Whether a section of a template appears in the output."""

    WRITTEN = "written once"
    LEFT_OUT = "left out"
    OPTIONAL = "depends on a condition or loop of the template"


class _Position(Flag):
    """Where the real output may end, over all outcomes of the undecided conditions."""

    LINE_START = auto()
    WITHIN_LINE = auto()


class _Block:
    """A block whose closing statement has not been reached.

    Attributes:
        index: The index of its opening statement.
        outer: The variables outside a loop; None for other blocks.
        passes: The variables of each remaining pass of a loop.
        is_decided: Whether all its conditions so far could be evaluated.
        around: The state of the text that encloses it.
        taken: Whether an earlier branch was written; None if that is unknown.
        start: The position of the output before the block.
        ends: The positions after the branches so far that may be written.
        may_be_skipped: Whether it is possible that none of these branches is written.
        deciding: The definitions of the variables in its conditions so far.
    """

    def __init__(self, around: _State, index: int, start: _Position) -> None:
        self.index = index
        self.outer: Locals | None = None
        self.passes: list[Locals] = []
        self.is_decided = True
        self.around = around
        self.taken: bool | None = False
        self.start = start
        self.ends = _Position(0)
        self.may_be_skipped = True
        self.deciding: tuple[Origin, ...] = ()

    def enter(self, holds: bool | None) -> _State:
        """Enter the next branch, whose condition evaluates to `holds`, and return its state."""
        if self.around is _State.LEFT_OUT or self.taken or holds is False:
            return _State.LEFT_OUT
        self.is_decided &= holds is not None
        self.may_be_skipped &= holds is None
        certain = holds is True and self.taken is False
        self.taken = True if certain else None
        return self.around if certain else _State.OPTIONAL


class _Piece(NamedTuple):
    """A text or rendered expression, with its offsets in the output and the template."""

    template: Lines
    start: int
    source: int
    state: _State
    source_end: int = 0  # set for the result of an expression
    origins: tuple[Origin, ...] = ()


class _UndecidedStatement(NamedTuple):
    """A statement that could not be evaluated, at its offset in the output."""

    offset: int
    kind: _StatementKind


class Setting(NamedTuple):
    """An entry of the output, located in its template.

    `is_generated` means that its value depends on statements that could not be evaluated.
    """

    entry: Property
    state: _State
    is_generated: bool
    value: Value[str]

    @property
    def is_certain(self) -> bool:
        """Whether every rendering of the template has this entry, with this value."""
        return self.state is _State.WRITTEN and not self.is_generated


class Template:
    """A template's output, in which unknown expressions remain as placeholders. See `render`."""

    def __init__(
        self, text: Text, control: list[_Statement], variables: Variables, may_be_plain: bool
    ) -> None:
        self._may_be_plain = may_be_plain
        self._whitespace = variables.whitespace.with_header(text.content)
        self._position = _Position.LINE_START
        self.notices: list[Notice] = []
        self._doubtful_lines: set[int] = set()  # output offsets of lines that may be joined
        self._lines = Lines(text)
        self._pieces = [_Piece(self._lines, 0, 0, _State.WRITTEN)]
        self._undecided: list[_UndecidedStatement] = []
        self.adds_lines: Origin | None = None  # a statement that brings in unknown lines
        self.switched_off: dict[str, Origin] = {}  # the keys in branches that are not written
        self.output = ""
        self._variables = variables
        self.included: list[str] = []
        self._included_length = 0
        self._open_paths = [text.path]
        self._mutated: Locals = {}  # the variables with changes that cannot be evaluated
        self._lists: list[list[object]] = []  # the lists that the template has created
        self._local: Locals = {}
        self._blocks: list[_Block] = []
        self._passes = 0
        self._run(text.content, control)
        self._starts = Lines(Text("", self.output)).starts

    def _run(self, content: str, control: list[_Statement]) -> None:
        self._mark_mutated(_MUTATED.findall(_APPEND.sub("", content)))
        index = 0
        while index < len(control):
            self._write(content, control[index])
            index, state = self._execute(control[index], index)
            self._start_piece(content, control[index], state)
            index += 1
        self._write(content, None)

    def _included_text(self, statement: _Statement) -> Text | None:
        """Return the template that an `include` names, or None if it cannot be evaluated."""
        source = f"{{{{ {statement.condition} }}}}"
        name = self._variables.evaluate(source, self._local, strict=True)
        if name is None or not isinstance(name.data, str):
            return None
        text = _find_template(name.data, self._open_paths[0], self._variables.workspace)
        if text is None or text.path in self._open_paths:
            return None
        self._included_length += len(text.content)
        is_too_deep = len(self._open_paths) > _MAX_INCLUDE_DEPTH
        if is_too_deep or self._included_length > _MAX_INCLUDED_LENGTH:
            return None
        return None if unsupported_syntax_line(text.content) else text

    def _include(self, text: Text, state: _State) -> None:
        """Render another template here. The variables that it sets stay local to it."""
        _check_syntax(text, self._variables.workspace)
        content = text.content
        keeps_last_break = self._whitespace.keep_trailing_newline
        if keeps_last_break is None or not self._variables.is_ansible:
            keeps_last_break = not self._is_within_line
        if not keeps_last_break:
            content = content.removesuffix("\n").removesuffix("\r")
        outer = self._lines, self._local, self._blocks
        self._lines = Lines(text)
        self._blocks = []
        self.included.append(text.path)
        self._open_paths.append(text.path)
        self._pieces.append(_Piece(self._lines, len(self.output), 0, state))
        self._run(content, [*_statements(content)])
        self._open_paths.pop()
        self._lines, self._local, self._blocks = outer
        self._local = self._local | self._mutated

    def _execute(self, statement: _Statement, index: int) -> tuple[int, _State]:
        """Apply the statement at `index`.

        Returns:
            The index of the statement after which rendering continues, which is the start of a
            loop if it has another pass, and the state of the text there.
        """
        state = self._pieces[-1].state
        is_decided = True
        if state is not _State.LEFT_OUT:
            if statement.word in _ADDS_LINES and self._add_lines(statement, state):
                return index, state
            is_decided = self._update_variables(statement, state)

        if statement.kind == "open":
            self._blocks.append(_Block(state, index, self._position))
        if self._blocks and statement.kind != "other":
            block = self._blocks[-1]
            if statement.kind == "close" and block.passes:
                self._local = block.passes.pop(0) | self._mutated
                return block.index, block.around
            state = self._advance_block(statement, block, state)
            is_decided = block.is_decided

        if not is_decided:
            is_on_next_line = statement.trims_before and not self.output.endswith("\n")
            offset = len(self.output) + int(is_on_next_line)
            self._undecided.append(_UndecidedStatement(offset, statement.kind))
        return index, state

    def _add_lines(self, statement: _Statement, state: _State) -> bool:
        """Render an included template, or else record unknown lines and return False."""
        if statement.word == "include" and (included := self._included_text(statement)):
            self._include(included, state)
            return True
        self.adds_lines = self.adds_lines or self._lines.origin(statement.start, 0)
        return False

    def _update_variables(self, statement: _Statement, state: _State) -> bool:
        """Apply an assignment or an append; return False for any other statement."""
        if statement.appends_to:
            self._append_item(statement, state)
            return True
        if statement.word == "set":
            self._assign(statement, state)
            return True
        return False

    def _advance_block(self, statement: _Statement, block: _Block, state: _State) -> _State:
        """Open, continue or close the innermost block, and return the state that follows."""
        if statement.kind == "open":
            return self._open(statement, block)
        if statement.kind in ("middle", "close") and state is not _State.LEFT_OUT:
            block.ends |= self._position
        if statement.kind == "middle":
            self._position = block.start
            return block.enter(self._holds(statement))
        if statement.kind == "close":
            self._position = block.ends
            if block.may_be_skipped:
                self._position |= block.start
            self._blocks.pop()
            if block.outer is not None:
                self._local = block.outer | self._mutated
            return block.around
        return state

    def _assign(self, statement: _Statement, state: _State) -> None:
        value = None
        if state is _State.WRITTEN and len(statement.names) == 1:
            value = self._variables.evaluate(f"{{{{ {statement.condition} }}}}", self._local)
        if value and isinstance(value.data, list) and statement.condition.lstrip().startswith("["):
            value = value._replace(data=list(value.data))
            self._lists.append(value.data)
        if self._uses_mutated(statement.condition):
            self._mark_mutated(statement.names)
        assigned = {name: value or unresolved(name) for name in statement.names}
        self._local = self._local | assigned | self._mutated

    def _append_item(self, statement: _Statement, state: _State) -> None:
        """Append to a list of the template in place, so that the item outlasts a loop."""
        name = statement.appends_to
        items = self._local.get(name, unresolved(name)).data
        item = self._variables.evaluate(f"{{{{ {statement.condition} }}}}", self._local)
        is_template_list = any(items is created for created in self._lists)
        if is_template_list and item is not None and state is _State.WRITTEN:
            items.append(item.data)
            return
        aliases = [alias for alias, value in self._local.items() if value.data is items]
        self._mark_mutated([name, *aliases])

    def _mark_mutated(self, names: Iterable[str]) -> None:
        self._mutated |= {name: unresolved(name) for name in names}
        self._local = self._local | self._mutated

    def _uses_mutated(self, expression: str) -> bool:
        return not self._mutated.keys().isdisjoint(_VARIABLE.findall(expression))

    def _holds(self, statement: _Statement) -> bool | None:
        if statement.appends_to:
            return False  # `append` returns None.
        if statement.word == "else":
            return True
        result = self._variables.evaluate(f"{{{{ {statement.condition} }}}}", self._local)
        if result and not self._blocks[-1].taken:
            self._blocks[-1].deciding = result.origins
        return self._variables.decide(statement.condition, self._local)

    def _open(self, statement: _Statement, block: _Block) -> _State:
        if statement.word not in _CONDITIONAL:
            block.is_decided = False
            block.may_be_skipped = block.around is _State.LEFT_OUT
            return block.around
        if statement.word != "for" or block.around is _State.LEFT_OUT:
            return block.enter(self._holds(statement))
        block.outer = self._local
        source = f"{{{{ {statement.condition} }}}}"
        items = self._variables.evaluate(source, self._local, strict=True)
        data, origins = items if items and " if " not in source else Resolved(None)
        try:
            passes = iterations(statement.names, data)
        except UnresolvedError:
            loop_variables = {name: unresolved(name) for name in (*statement.names, "loop")}
            self._local = self._local | loop_variables
            return block.enter(None)
        self._passes += len(passes)
        for pass_variables in passes:
            resolved = {name: Resolved(item, origins) for name, item in pass_variables.items()}
            block.passes.append(self._local | resolved)
        self._local = block.passes.pop(0) if passes else self._local
        return block.enter(bool(passes))

    def _write(self, content: str, following: _Statement | None) -> None:
        """Render the current piece, up to the `following` statement or to the end."""
        start = self._pieces[-1].source
        state = self._pieces[-1].state
        self._append("")
        if state is _State.LEFT_OUT:
            self._record_omissions(content, start, following.start if following else len(content))
            return
        end = self._text_end(content, start, following)
        for match in _EXPRESSION.finditer(content, start, end):
            result = self._variables.resolve(match[0], self._local)
            if result is None or (result.data and not _EXPRESSION.sub("", result.data)):
                if not self._joins_lines(match[0]):
                    continue
                result = Resolved(" ".join(match[0].split()))
            before = content[start : match.start()]
            after = content[match.end() : end]
            self._append(before.rstrip() if match[0].startswith("{{-") else before)
            self._pieces.append(
                _Piece(
                    self._lines,
                    len(self.output),
                    match.start(),
                    state,
                    match.end(),
                    result.origins,
                )
            )
            self._append(result.data)
            start = end - len(after.lstrip() if match[0].endswith("-}}") else after)
            self._pieces.append(_Piece(self._lines, len(self.output), start, state))
        self._append(content[start:end])

    def _record_omissions(self, content: str, start: int, end: int) -> None:
        """Locate the settings of an omitted branch at the variable that omits it."""
        written = [block for block in self._blocks if block.around is not _State.LEFT_OUT]
        if not written or not written[-1].deciding:
            return
        for key in _KEY_AT_LINE_START.finditer(content, start, end):
            use = self._lines.origin(*key.span(1))._replace(logical=key[1])
            self.switched_off.setdefault(key[1], use.supplied_by(written[-1].deciding))

    def _text_end(self, content: str, start: int, following: _Statement | None) -> int:
        """Return the end of the text at `start`, without the whitespace that a tag removes."""
        if following is None:
            return len(content)
        text = content[start : following.start]
        if following.trims_before:
            return start + len(text.rstrip())
        if self._whitespace.lstrip_blocks and _allows_lstrip(content, following):
            end = start + len(text.rstrip(" \t"))
            if end == 0 or content[end - 1] in "\r\n":
                return end
        return following.start

    def _joins_lines(self, expression: str) -> bool:
        """Return whether an unknown expression spans lines, or removes line breaks in a Jinja loop.

        In Go templates, an expression that removes them usually writes lines of its own.
        """
        if _BREAK.search(expression) and not self._may_be_plain:
            return True
        is_in_loop = any(block.outer is not None for block in self._blocks)
        return is_in_loop and (expression.startswith("{{-") or expression.endswith("-}}"))

    def _append(self, text: str) -> None:
        self.output += text
        _, line_break, last_line = text.rpartition("\n")
        if last_line.strip():
            self._position = _Position.WITHIN_LINE
        elif line_break:
            self._position = _Position.LINE_START
        if len(self.output) + 10 * len(self._pieces) > _MAX_OUTPUT or self._passes > _MAX_PASSES:
            raise LimitExceeded(phrase("limit.text"), path=self._lines.text.path)

    @property
    def _is_within_line(self) -> bool:
        return bool(self.output.rpartition("\n")[2].strip())

    def _start_piece(self, content: str, statement: _Statement, state: _State) -> None:
        """Start a piece after a statement, without the whitespace that the statement removes."""
        start = statement.end
        if statement.trims_after:
            start = len(content) - len(content[start:].lstrip())
        elif line_break := _BREAK.match(content, start):
            trims = self._trims_break(content, statement, line_break.end())
            if trims:
                start = line_break.end()
                if self._position is _Position.WITHIN_LINE and state is _State.WRITTEN:
                    self._note_joined_setting(content, start)
            elif trims is None and state is not _State.LEFT_OUT:
                self._doubtful_lines.add(len(self.output) + len(line_break[0]))
        self._pieces.append(_Piece(self._lines, len(self.output), start, state))

    def _note_joined_setting(self, content: str, start: int) -> None:
        """Explain why a Kafka setting is lost if its line, at `start`, continues the output's."""
        match = _SETTING_START.match(content, start)
        key = match[0].strip(" \t=") if match else ""
        if match and exists_in_any_version(key):
            origin = self._lines.origin(start, match.end())
            reason = phrase("template.joined-setting", key=key)
            self.notices.append(Notice("skipped", origin.path, origin.line, reason))

    def _trims_break(self, content: str, statement: _Statement, next_line: int) -> bool | None:
        """Return whether to remove the line break between a statement and the offset `next_line`.

        The result is None if the next line is a setting that may become a part of this line.
        """
        if not self._variables.is_ansible:
            return not self._is_within_line  # An empty line affects only continued values.
        trim_blocks = self._whitespace.trim_blocks
        if trim_blocks is False or not _allows_trim(content, statement):
            return False

        if not _SETTING_START.match(content, next_line):
            if trim_blocks or not self._is_within_line:
                return True
            return not _COMMENT_OR_BLANK.match(content, next_line)  # A list may continue there.
        if self._position is _Position.LINE_START:
            return not self._is_within_line  # The output may end with another branch's text.
        if trim_blocks and self._position is _Position.WITHIN_LINE:
            return True
        return None

    @cached_property
    def settings(self) -> list[Setting]:
        """The entries of the output. Raises SyntaxProblem if Java would reject it."""
        output = Text(self._lines.text.path, self.output)
        return [self._setting(entry) for entry in properties.read(output)]

    def _setting(self, entry: Property) -> Setting:
        """Locate an entry of the output in its template."""
        start, end = self._offsets(entry.origin)
        value_start, _ = self._offsets(entry.value_origin)
        first = bisect_right(self._pieces, start, key=_START) - 1
        pieces = self._pieces[first : bisect_right(self._pieces, end, key=_START)]
        expressions = [piece for piece in pieces if piece.source_end]

        template = pieces[0].template
        source_start = self._source(start)
        if all(piece.template is template for piece in pieces if piece.start < end):
            source_value_start = self._source(value_start)
            expression_ends = (piece.source_end for piece in expressions)
            source_end = max(self._source(end - 1) + 1, source_value_start, *expression_ends)
            origin = template.origin(source_start, source_end)
            value_origin = template.origin(source_value_start, source_end)
        else:  # Another template supplies a part of the entry.
            origin = value_origin = template.origin(source_start, source_start + len(entry.key))
        origin = origin.supplied_by(self._variables_of_value(expressions, value_start, end))

        located = entry._replace(origin=origin, value_origin=value_origin)
        is_generated = self._is_generated(entry, start, end)
        return Setting(located, pieces[0].state, is_generated, _value(located, expressions))

    def _is_generated(self, entry: Property, start: int, end: int) -> bool:
        """Return whether undecided statements affect the entry between two output offsets."""
        if self.output.rfind("\n", 0, start) + 1 in self._doubtful_lines:
            return True
        for offset, kind in self._undecided:
            if kind == "comment" or not start < offset <= end:
                continue
            if kind in ("other", "open") or self.output[offset:end].strip():
                return True
        return any(map(self._uses_mutated, _EXPRESSION.findall(entry.value)))

    def _variables_of_value(
        self, rendered: list[_Piece], start: int, end: int
    ) -> tuple[Origin, ...]:
        """Return the origins of the variable that supplies an entry's whole value, if one does.

        `rendered` are the expressions of the entry. Its value is between the offsets.
        """
        if not rendered or rendered[-1].start != start:
            return ()
        piece = rendered[-1]
        last_character = start + len(self.output[start:end].rstrip()) - 1
        expression = piece.template.text.content[piece.source : piece.source_end]
        if self._piece(last_character) is not piece or not passes_value(expression):
            return ()
        # In a loop over a dictionary, the key has the location of the value.
        return piece.origins or rendered[0].origins

    def as_script(self, source: Text) -> Script:
        """Return the output as shell commands, which are located in the template."""

        def source_origin(start: int, end: int) -> Origin:
            offset = self._source(start)
            return self._piece(start).template.origin(offset, offset + end - start)

        return Script(
            source._replace(content=self.output),
            is_certain=all(piece.state is not _State.OPTIONAL for piece in self._pieces),
            rendered={piece.start: piece.origins for piece in self._pieces if piece.source_end},
            source_origin=source_origin,
        )

    def as_file(self) -> files.File:
        """Return the lines of the output, which are located in the template."""
        entries = properties.read(Text("", self.output))
        settings = {entry.line: self._setting(entry) for entry in entries}  # by line of the output
        lines = []
        for number, (start, end) in enumerate(pairwise([*self._starts, len(self.output)]), 1):
            piece = self._piece(start)
            origin = piece.template.origin(self._source(start), self._source(start))
            is_certain = piece.state is _State.WRITTEN
            if setting := settings.get(number):
                origin = setting.entry.origin
                is_certain = setting.is_certain
            if start < end:
                lines.append(files.Line(self.output[start:end], origin, is_certain))
        return files.File(tuple(lines))

    def agrees_with(self, plain: Template) -> bool:
        """Return whether the output has all Kafka settings of `plain` and no other certain ones."""
        lines = set()
        certain = set()
        for setting in self.settings:
            entry = setting.entry
            if exists_in_any_version(entry.key):
                lines.add(entry.line)
                if setting.is_certain:
                    certain.add((entry.line, entry.key, entry.value))
        literal = {
            (entry.line, entry.key, entry.value)
            for entry, *_ in plain.settings
            if exists_in_any_version(entry.key)
        }
        return certain <= literal and all(line in lines for line, _, _ in literal)

    def _offsets(self, origin: Origin) -> tuple[int, int]:
        line, column, end_line, end_column = origin.span or Span(1, 1, 1, 1)
        return self._starts[line - 1] + column - 1, self._starts[end_line - 1] + end_column - 1

    def _piece(self, offset: int) -> _Piece:
        return self._pieces[bisect_right(self._pieces, offset, key=_START) - 1]

    def _source(self, offset: int) -> int:
        piece = self._piece(offset)
        return piece.source + (0 if piece.source_end else offset - piece.start)


def _allows_trim(content: str, statement: _Statement) -> bool:
    """Return whether trim_blocks applies: not to `{{ }}`, nor to a tag that ends with `+%}`."""
    return content.endswith(("%}", "#}"), 0, statement.end) and content[statement.end - 3] != "+"


def _allows_lstrip(content: str, statement: _Statement) -> bool:
    """Return whether lstrip_blocks applies: not to `{{ }}`, nor to a tag that starts with `{%+`."""
    return content.startswith(("{%", "{#"), statement.start) and content[statement.start + 2] != "+"


def _find_template(name: str, including: str, workspace: Workspace) -> Text | None:
    """Search the role and then the directory of the template `including`, as Ansible does."""
    if name.startswith("/") or ".." in name.split("/"):  # Jinja's loader stays in its search path
        return None
    role, templates, _ = including.rpartition("templates/")
    directories = [role + templates, role] if templates else []
    for directory in (*directories, dirname(including)):
        path = normpath(join(directory, name))
        if path in workspace.list(dirname(path)):
            return read_or_none(workspace, path)
    return None


def render(text: Text, variables: Variables, *, may_be_plain: bool = False) -> Template:
    """Render a template. Raises InputError.

    Args:
        text: The template.
        variables: The variables of its host or role.
        may_be_plain: Whether the text may be a plain property file. If rendering would change the
            Kafka settings that Java parses from it, its statements are treated as text.
    """
    _check_syntax(text, variables.workspace)
    control = [*_statements(text.content)]
    template = Template(text, control, variables, may_be_plain)
    if control and may_be_plain:
        plain = Template(text, [], variables, may_be_plain)  # To Java, a statement is a key.
        return template if template.agrees_with(plain) else plain
    return template


def _check_syntax(text: Text, workspace: Workspace) -> None:
    """Report and raise a SyntaxProblem if a file is named as a Jinja template and is not one."""
    if not text.path.endswith(".j2") or unsupported_syntax_line(text.content):
        return
    problem = failures.merge_conflict(text)
    if problem is None and (line := _error_line(text.content)):
        if RoleVariables(text.path, workspace).has_other_delimiters:
            return
        problem = SyntaxProblem(phrase("syntax.jinja"), path=text.path, line=line)
    if problem:
        failures.report(text, problem)
        raise problem


@lru_cache(maxsize=64)  # Each host renders the same templates.
def _error_line(content: str) -> int:
    """Return the line at which Jinja's parser fails, or 0. Its message may quote a secret."""
    from jinja2 import Environment, TemplateSyntaxError

    try:
        Environment(extensions=["jinja2.ext.do", "jinja2.ext.loopcontrols"]).parse(content)
    except TemplateSyntaxError as error:
        may_be_extension = "unknown tag" in str(error) and "unknown tag 'end" not in str(error)
        return 0 if may_be_extension else error.lineno
    except RecursionError, ValueError:  # Python's limits on depth and on digits
        return 0
    return 0


def read_lines(text: Text, workspace: Workspace, variables: Variables | None = None) -> list[Line]:
    """Return every line of a unit or environment file, by default with its role's variables.

    Raises InputError.
    """
    if variables is None:
        variables = role = RoleVariables(text.path, workspace)
        role.run_tasks()
    template = render(text, variables)
    lines = []
    for setting in template.settings:
        entry = setting.entry
        if setting.value.is_known:
            lines.append(Line(entry.key, setting.value, setting.is_certain))
        else:
            raw_value = Value(entry.value, setting.value.origins, sensitive=True)
            lines.append(Line(entry.key, raw_value, is_certain=False))
    return lines


def render_script(text: Text, variables: Variables) -> Script:
    """Render the template of a command or a script. Raises InputError."""
    return render(text, variables).as_script(text)


def render_file(text: Text, variables: Variables) -> files.File:
    """Render the template of a property file, for steps that edit its lines. Raises InputError."""
    return render(text, variables).as_file()


def _value(entry: Property, rendered: list[_Piece]) -> Value[str]:
    """Return an entry's value with the locations of the variables that it uses."""
    value = explicit(entry)
    if not value.is_known or not rendered:
        return value
    origins = (*value.origins, *(origin for piece in rendered for origin in piece.origins))
    provenance = Provenance.EXPLICIT if "{{" in value.data else Provenance.SUPPLIED
    return Value(value.data, tuple(dict.fromkeys(origins)), provenance, sensitive=value.sensitive)


def is_template(content: str) -> bool:
    """Return whether the text contains template statements or expressions."""
    return "<%=" in content or _OPENINGS.search(content) is not None


def unsupported_syntax_line(content: str) -> int:
    """Return the line of the first unsupported template construct, or 0.

    These are ERB, FreeMarker and Mustache statements, and Ansible headers that override the
    Jinja delimiters.
    """
    match = _OTHER_LANGUAGE.search(content)
    return content.count("\n", 0, match.start()) + 1 if match is not None else 0


def _statements(content: str) -> Iterator[_Statement]:
    """Yield the control statements and comments of a template in order."""
    for start, end, source in placeholders.closed_tags(content, _OPENINGS):
        opening = source[:2]
        body = source[2:-2]
        source_text = body.strip("-+ \t\r\n")
        word = "" if opening == "{#" else _WORD.match(source_text)[0]  # type: ignore[index]
        rest = source_text[len(word) :].strip()
        kind = _statement_kind(opening, word, rest)
        trims = body.startswith("-"), body.endswith("-")
        if call := _APPEND.fullmatch(source):
            is_condition = call["word"] == "if"
            kind = "open" if is_condition else "other"
            word = "if" if is_condition else "do"
            yield _Statement(start, end, kind, word, *trims, call["item"], appends_to=call["list"])
        elif kind:
            statement = _Statement(start, end, kind, word, *trims)
            yield _with_condition(statement, rest) if opening == "{%" else statement


def _statement_kind(opening: str, word: str, rest: str) -> _StatementKind | None:
    """Classify a tag by its first word; return None for an expression."""
    if opening == "{#":
        return "comment"
    if opening == "{{":
        return _go_statement_kind(word, rest)
    if word.startswith("end"):
        return "close"
    if word == "elif" or _is_else(word, rest):
        return "middle"
    is_block_assignment = word == "set" and "=" not in rest
    return "open" if word in _JINJA_BLOCKS or is_block_assignment else "other"


def _go_statement_kind(word: str, rest: str) -> _StatementKind | None:
    """Classify a `{{ }}` tag. Jinja expressions never start with Go keywords."""
    if rest.startswith("/*") or _WRITES_A_COMMENT.search(rest):
        return "comment"
    if word == "end":
        return "close"
    if _is_else(word, rest):
        return "middle"
    if rest and word in _GO_BLOCKS:
        return "open"
    if rest and word == "template":
        return "other"
    return None


def _is_else(word: str, rest: str) -> bool:
    return word == "else" and (not rest or rest.startswith("if "))


def _with_condition(statement: _Statement, rest: str) -> _Statement:
    """Return a Jinja statement with its condition and the names that it binds."""
    if statement.word in ("if", "elif"):
        return statement._replace(condition=rest)
    if statement.word == "include":
        name = rest.removesuffix(" with context").removesuffix(" ignore missing")
        return statement._replace(condition=name)
    if statement.word == "for":
        names, _, items = rest.partition(" in ")
        return statement._replace(condition=items, names=tuple(_NAME.findall(names)))
    if statement.word == "set":
        names, _, value = rest.partition("=")
        return statement._replace(condition=value, names=tuple(_NAME.findall(names)))
    return statement
