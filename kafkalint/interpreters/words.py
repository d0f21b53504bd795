"""Quote removal and the expansion of plain variables (POSIX Shell Command Language, 2.2, 2.6)."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from typing import NamedTuple

from kafkalint.core.limits import BudgetExceeded
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin
from kafkalint.syntax.placeholders import HIDDEN_COMMAND

MAX_LENGTH = 100_000
"""Our limit on the characters of a word or a file. Each assignment can double a variable."""

UNKNOWN_PART = regex(r"\$\{[^{}\n]{0,300}\}|\$\([^()\n]{0,300}\)|\{\{[^{}\n]{0,300}\}\}")
"""A placeholder in expanded text."""
UNKNOWN_DIRECTORY = "${PWD}"

_NAME = regex(r"[A-Za-z_]\w*|[\d@*#?$!-]")
_LEADING_NAME = regex(r"[A-Za-z_]\w*")
_WITH_DEFAULT = regex(r"(?s)(\w+):[-=](.{0,300})")
_FOREIGN_REFERENCE = regex(r"[\w-]+(?:\.|::)[\w.:*\[\]\"-]+")
"""A reference that Terraform or CloudFormation left unresolved. No shell accepts it."""
_SIMPLE_COMMAND = regex(r"[\w-]+(?: -\w)?")
"""A command that may be shown. Other arguments can be secrets."""
_SUM = regex(r"\(\s*(\$?\w+|\$\{\w+\})\s*([+-])\s*(\$?\w+|\$\{\w+\})\s*\)")
_DECIMAL = regex(r"0|[1-9][0-9]{0,17}")
_PLAIN = regex(r"[^\\$`'\"]+")
_FIELD = regex(rf"(?:{UNKNOWN_PART.pattern}|\S)++|\s++")
_TEMPORARY_PATHS = ("$(mktemp)", "$(mktemp -d)")
_CONTROL_CHARACTERS = {"n": "\n", "t": "\t", "\\": "\\"}
_CLOSERS = {"(": ")", "{": "}"}


@dataclass(frozen=True)
class Word:
    """An expanded word.

    Attributes:
        text: Its text, with a placeholder for each unknown part.
        origin: Its location. If a variable supplies all of it, or all after its `key=`, the
            assignment is among the inputs of that location.
        raw: The word before expansion, with its quotes.
        literal_text: Its text without the unknown expansions. Any `${NAME}` in it was quoted.
    """

    text: str
    origin: Origin
    raw: str = ""
    literal_text: str = ""


class _Piece(NamedTuple):
    text: str
    is_split: bool = False  # an expansion outside quotes
    source: Origin | None = None
    is_unknown: bool = False  # an expansion with a placeholder


@dataclass
class Variables:
    """The variables of a shell.

    Attributes:
        values: The text of each variable that is set.
        exported: The names that programs inherit.
        is_complete: Whether a variable without a value is unset, so that `${NAME:-x}` is x.
    """

    values: dict[str, Word] = field(default_factory=dict)
    exported: set[str] = field(default_factory=set)
    is_complete: bool = True

    def copy(self) -> Variables:
        """Return the variables of a subshell."""
        return Variables(dict(self.values), set(self.exported), self.is_complete)

    def inherited(self, assigned: Mapping[str, Word]) -> Variables:
        """Return the variables of a program that is called with further assignments."""
        values = {name: word for name, word in self.values.items() if name in self.exported}
        values.update(assigned)
        return Variables(values, set(values), self.is_complete)

    def assign(self, name: str, word: Word) -> None:
        """Set a variable. An unknown value is named after it, which tells it from others."""
        if word.text == HIDDEN_COMMAND:
            self.forget(name, word.origin)
        elif word.text in _TEMPORARY_PATHS:  # It is no other file, whatever its name.
            self.values[name] = Word(f"/tmp/$({name})", word.origin)
        else:
            self.values[name] = word

    def forget(self, name: str, origin: Origin) -> None:
        """Make a variable unknown because of the command at `origin`."""
        self.values[name] = Word(f"$({name})", origin)

    def forget_all(self) -> None:
        """Make every variable unknown, because code that is not read may have set it."""
        self.values.clear()
        self.is_complete = False


def is_known(text: str) -> bool:
    """Return whether expanded text has no placeholder."""
    return UNKNOWN_PART.search(text) is None


def expand_word(raw: str, origin: Origin, variables: Variables) -> Word:
    """Return a word without splitting it, as in an assignment or after a redirection."""
    return _joined(list(_Expansion(raw, variables).pieces()), raw, origin)


def expand_fields(raw: str, origin: Origin, variables: Variables) -> list[Word]:
    """Return the arguments that a word becomes: none, one, or several if a variable has spaces."""
    fields: list[list[_Piece]] = [[]]
    for piece in _Expansion(raw, variables).pieces():
        if not piece.is_split:
            fields[-1].append(piece)
            continue
        for part in _FIELD.findall(piece.text):
            if part.isspace():
                fields.append([])
            else:
                fields[-1].append(piece._replace(text=part))
    return [_joined(pieces, raw, origin) for pieces in fields if pieces]


def expand_line(line: str, origin: Origin, variables: Variables) -> Word:
    """Return a line of a here-document whose delimiter has no quotes."""
    return _joined(list(_Expansion(line, variables).quoted_pieces(closer="")), line, origin)


def interpret_escapes(text: str) -> str:
    """Return text as `echo -e` prints it. An escape of another character is a placeholder."""
    pieces = []
    characters = iter(text)
    for character in characters:
        if character != "\\":
            pieces.append(character)
            continue
        escaped = next(characters, "")
        unchanged = HIDDEN_COMMAND if escaped.isalnum() else f"\\{escaped}"
        pieces.append(_CONTROL_CHARACTERS.get(escaped, unchanged))
    return "".join(pieces)


def _joined(pieces: list[_Piece], raw: str, origin: Origin) -> Word:
    if sum(len(piece.text) for piece in pieces) > MAX_LENGTH:
        raise BudgetExceeded(phrase("limit.text"))
    visible = [piece for piece in pieces if piece.text.strip()]
    if visible and (source := visible[-1].source):
        _, _, value_start = "".join(piece.text for piece in visible[:-1]).rpartition("=")
        if not value_start.strip():
            origin = origin.supplied_by([source])
    text = "".join(piece.text for piece in pieces)
    literal_text = "".join(piece.text for piece in pieces if not piece.is_unknown)
    return Word(text, origin, raw, literal_text)


class _Expansion:
    """A scanner of one word, or of one line of a here-document."""

    def __init__(self, raw: str, variables: Variables) -> None:
        self._raw = raw
        self._variables = variables
        self._position = 0

    def pieces(self) -> Iterator[_Piece]:
        """Yield the parts of a word."""
        if self._raw == "~" or self._raw.startswith("~/"):
            self._position = 1
            yield self._variable("HOME")
        while self._position < len(self._raw):
            if self._skip("$'"):
                yield _Piece(interpret_escapes(self._until("'")))
            elif self._skip("'"):
                yield _Piece(self._until("'"))
            elif self._skip('"'):
                yield _Piece("")  # Empty quotes are an argument.
                yield from self.quoted_pieces(closer='"')
            elif self._skip("\\"):
                yield _Piece(self._take().strip("\n"))
            elif self._raw[self._position] in "$`":
                yield self._expansion()._replace(is_split=True)
            else:
                yield _Piece(self._plain_text())

    def quoted_pieces(self, closer: str) -> Iterator[_Piece]:
        """Yield the parts of text in double quotes, or of all the text if `closer` is empty."""
        while self._position < len(self._raw) and not (closer and self._skip(closer)):
            if self._skip("\\"):
                escaped = self._take()
                is_special = escaped and escaped in f"$`\\\n{closer}"
                yield _Piece(escaped.strip("\n") if is_special else f"\\{escaped}")
            elif self._raw[self._position] in "$`":
                yield self._expansion()
            else:
                yield _Piece(self._plain_text())

    def _skip(self, text: str) -> bool:
        is_next = self._raw.startswith(text, self._position)
        if is_next:
            self._position += len(text)
        return is_next

    def _take(self, length: int = 1) -> str:
        start = self._position
        self._position += length
        return self._raw[start : self._position]

    def _plain_text(self) -> str:
        plain = _PLAIN.match(self._raw, self._position)
        return self._take(len(plain[0]) if plain else 1)

    def _until(self, closer: str) -> str:
        end = self._raw.find(closer, self._position)
        text = self._take((len(self._raw) if end < 0 else end) - self._position)
        self._skip(closer)
        return text

    def _enclosed(self, opener: str) -> str:
        """Return the text up to the bracket that closes `opener`."""
        start = self._position
        depth = 1
        while character := self._take():
            if character in "'\"":
                self._until(character)
            elif character == "\\":
                self._take()
            elif character == opener:
                depth += 1
            elif character == _CLOSERS[opener]:
                depth -= 1
            if depth == 0:
                break
        return self._raw[start : self._position - 1]

    def _expansion(self) -> _Piece:
        piece = self._expanded_text()
        return piece._replace(is_unknown=not is_known(piece.text))

    def _expanded_text(self) -> _Piece:
        if self._skip("`"):
            return self._substitution(self._until("`"))
        if self._skip("$("):
            return self._substitution(self._enclosed("("))
        if self._skip("${"):
            return self._parameter(self._enclosed("{"))
        self._skip("$")
        name = _NAME.match(self._raw, self._position)
        return self._variable(self._take(len(name[0]))) if name else _Piece("$")

    def _variable(self, name: str) -> _Piece:
        word = self._variables.values.get(name)
        if word is None:
            return _Piece(f"${{{name}}}")
        return _Piece(word.text, source=word.origin)

    def _parameter(self, text: str) -> _Piece:
        if _NAME.fullmatch(text):
            return self._variable(text)
        if _FOREIGN_REFERENCE.fullmatch(text):
            return _Piece(f"${{{text}}}")
        if match := _WITH_DEFAULT.fullmatch(text):
            return self._with_default(*match.groups())
        name = _LEADING_NAME.match(text)
        return _Piece(f"$({name[0]} ...)" if name else HIDDEN_COMMAND)

    def _with_default(self, name: str, default: str) -> _Piece:
        word = self._variables.values.get(name)
        is_empty = self._variables.is_complete if word is None else not word.text
        if not is_empty:
            return self._variable(name)
        text = "".join(piece.text for piece in _Expansion(default, self._variables).pieces())
        return _Piece(text if is_known(text) else f"$({name})")

    def _substitution(self, command: str) -> _Piece:
        if command == "pwd":
            return self._variable("PWD")
        if total := self._sum(command):
            return _Piece(total)
        return _Piece(f"$({command})" if _SIMPLE_COMMAND.fullmatch(command) else HIDDEN_COMMAND)

    def _sum(self, expression: str) -> str:
        """Return the result of `$((a + b))`, by which scripts derive a node's ID, or else ""."""
        match = _SUM.fullmatch(expression)
        if match is None:
            return ""
        left = self._operand(match[1])
        right = self._operand(match[3])
        if left is None or right is None:
            return ""
        return str(left + right if match[2] == "+" else left - right)

    def _operand(self, text: str) -> int | None:
        if not text.isdecimal():
            text = self._variable(text.strip("${}")).text
        return int(text) if _DECIMAL.fullmatch(text) else None
