"""Parser for Go templates."""

import re
import typing
from collections.abc import Callable
from functools import lru_cache
from typing import Any, NamedTuple, cast

from kafkalint.core.errors import ReasonError
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.syntax.source_map import Kind, rstrip_marked, without_marks

MAX_DEPTH = 40

_ACTION = regex(
    r"\{\{(-(?=\s))?(?:\s*/\*(?:(?!\{\{-?\s*/\*).)*?\*/\s*?"
    r"|((?:\"(?:[^\"\\\n]|\\.)*\"|`[^`]*`|'(?:[^'\\\n]|\\.)*'|[^\"`'{}])*?))((?<=\s)-)?\}\}",
    re.DOTALL,
)
_TOKEN = regex(
    r"(?P<text>\"(?:[^\"\\]|\\.)*\"|`[^`]*`)|(?P<character>'(?:[^'\\]|\\.)+')"
    r"|(?P<number>[-+]?\.?\d[\w.]*(?:(?<=[eEpP])[-+]\d+)?)|(?P<field>\.[^\W\d]\w*)"
    r"|(?P<variable>\$\w*)|(?P<word>\w+)|(?P<sign>:=|[=|(),.])"
)
_SPACE = regex(r"\s*")
_LEADING = regex("(?:\\s|([\U000f0000-\U0010ffff]))*")
_FIRST_CHARACTER = regex(r"(^[^\S\n]*)(\S)", re.MULTILINE)
_ESCAPE = regex(r"\\(?:x([0-9a-fA-F]{2})|u([0-9a-fA-F]{4})|U([0-9a-fA-F]{8})|([0-7]{3})|(.))")
_ESCAPED = {"n": "\n", "t": "\t", "r": "\r", "a": "\a", "b": "\b", "f": "\f", "v": "\v"}
_CONSTANTS = {"true": True, "false": False, "nil": None}


class TemplateError(ReasonError):
    """The template is invalid, rejects its values or uses an unsupported feature.

    Attributes:
        offset: The position in the template at which parsing failed.
    """

    offset = 0


class RefusedError(TemplateError):
    """The template rejects its values with `fail`."""


class Literal(NamedTuple):
    """A constant."""

    data: Any


class Variable(NamedTuple):
    """`$name`; "." and "$" are variables, too."""

    name: str


class Chain(NamedTuple):
    """Fields of a value: `.Values.kafka`."""

    base: Any
    fields: tuple[str, ...]


class Call(NamedTuple):
    """A function, or a method where `function` is a chain, and its arguments."""

    function: Any
    arguments: tuple[Any, ...]


class Written(NamedTuple):
    """Literal text outside actions, with source marks."""

    text: str


class Action(NamedTuple):
    """A `{{ }}` action; `keyword` is "" for output and "=" or ":=" for assignments.

    `names` are the variables that it sets, or the name of a definition.
    """

    keyword: str
    names: tuple[str, ...]
    value: Any
    mark: str = ""
    body: tuple[Any, ...] = ()
    otherwise: tuple[Any, ...] = ()


class Template(NamedTuple):
    """A template's body and its named definitions."""

    body: tuple[Any, ...]
    definitions: dict[str, tuple[Any, ...]]


type Mark = Callable[[Kind, int, int], str]
"""The mark for the characters between two offsets."""


def parse(content: str, mark: Mark = lambda kind, start, end: "") -> Template:
    """Parse a template. Raises TemplateError."""
    parser = _Parser(_pieces(content, mark))
    try:
        body, ending = parser.block(0)
        if ending is not None:
            raise TemplateError(phrase("go-template.stray-end"))
    except TemplateError as error:
        error.offset = parser.offset
        raise
    return Template(body, parser.definitions)


class _Tag(NamedTuple):
    source: str
    mark: str
    offset: int


def _pieces(content: str, mark: Mark) -> list[Written | _Tag]:
    """Split a template into text and tags, applying whitespace trimming."""
    pieces: list[Written | _Tag] = []
    position = 0
    trims_start = False

    def write(end: int, trims_end: bool) -> None:
        text = content[position:end]
        if "{{" in text:
            error = TemplateError(phrase("go-template.unclosed-action"))
            error.offset = position + text.index("{{")
            raise error
        start = position
        if trims_start and (leading := _LEADING.match(text)):
            start += leading.end()
            last_trimmed_mark = leading[1] or ""
            text = last_trimmed_mark + content[start:end]
        if trims_end:
            text = rstrip_marked(text)
        if text:
            marked = with_marks(text, start, end, mark)
            pieces.append(Written(marked))

    for match in _ACTION.finditer(content):
        write(match.start(), bool(match[1]))
        if match[2] is not None:
            source = without_marks(match[2]).strip()
            pieces.append(_Tag(source, mark("action", *match.span()), match.start()))
        position = match.end()
        trims_start = bool(match[3])
    write(len(content), False)
    return pieces


def with_marks(text: str, start: int, end: int, mark: Mark) -> str:
    """Insert a source mark before the first non-blank character of each line.

    `start` and `end` are the character offsets of `text` in its source.
    """
    return _FIRST_CHARACTER.sub(
        lambda match: f"{match[1]}{mark('text', start + match.end(1), end)}{match[2]}", text
    )


class _Parser:
    """A recursive descent parser for the blocks of a template."""

    def __init__(self, pieces: list[Written | _Tag]) -> None:
        self.pieces = pieces[::-1]
        self.offset = 0  # of the latest tag
        self.definitions: dict[str, tuple[Any, ...]] = {}

    def block(self, depth: int) -> tuple[tuple[Any, ...], _Tag | None]:
        """Parse up to `end` or `else`, and return the parts and that closing tag."""
        if depth > MAX_DEPTH:
            raise TemplateError(phrase("go-template.blocks-too-deep"))
        parts: list[Any] = []
        while self.pieces:
            piece = self.pieces.pop()
            if isinstance(piece, Written):
                parts.append(piece)
                continue
            self.offset = piece.offset
            word = _first_word(piece.source)
            if word in ("end", "else"):
                return tuple(parts), piece
            if word in ("if", "with", "range", "define", "block"):
                action = self._control(word, piece, depth)
                if action is not None:
                    parts.append(action)
            elif word in ("break", "continue"):
                parts.append(Action(word, (), None, piece.mark))
            else:
                parts.append(Action(*_simple(word, piece.source), piece.mark))
        return tuple(parts), None

    def _control(self, word: str, tag: _Tag, depth: int) -> Action | None:
        if word in ("define", "block"):
            expression = _Expression(tag.source.removeprefix(word))
            name = expression.operand()
            value = expression.pipeline() if word == "block" else None
            self.definitions[str(name.data)], ending = self.block(depth + 1)
            if ending is None or ending.source != "end":
                raise TemplateError(phrase("go-template.unclosed-definition"))
            if word == "define":
                return None
            return Action("template", (str(name.data),), value, tag.mark)
        names, value = _condition(tag.source.removeprefix(word))
        body, ending = self.block(depth + 1)
        otherwise: tuple[Any, ...] = ()
        if ending is not None and ending.source != "end":
            rest = ending.source.removeprefix("else").strip()
            if rest:
                inner = self._control(_first_word(rest), ending._replace(source=rest), depth + 1)
                otherwise = (inner,)
                ending = None
            else:
                otherwise, ending = self.block(depth + 1)
                if ending is None:
                    raise TemplateError(phrase("go-template.unclosed-block", keyword=word))
        elif ending is None:
            raise TemplateError(phrase("go-template.unclosed-block", keyword=word))
        return Action(word, names, value, tag.mark, body, otherwise)


@lru_cache(maxsize=16_384)  # Charts repeat their actions, and vendor the same libraries.
def _simple(word: str, source: str) -> tuple[str, tuple[str, ...], Any]:
    """Return the keyword, the names and the value of an action without a body."""
    if word == "template":
        expression = _Expression(source.removeprefix(word))
        name = expression.operand()
        value = expression.pipeline() if expression.tokens else Literal(None)
        return word, (str(name.data),), value
    expression = _Expression(source)
    names = expression.assigned()
    keyword = expression.assignment if names else ""
    return keyword, names, expression.pipeline()


@lru_cache(maxsize=16_384)
def _condition(source: str) -> tuple[tuple[str, ...], Any]:
    expression = _Expression(source)
    return expression.assigned(), expression.pipeline()


def _first_word(source: str) -> str:
    return word[0] if (word := _TOKEN.match(source)) else ""


type _TokenKind = typing.Literal["text", "character", "number", "field", "variable", "word", "sign"]
"""The names of the groups of `_TOKEN`."""


class _Token(NamedTuple):
    kind: _TokenKind
    text: str
    is_attached: bool


class _Expression:
    """A pipeline, read token by token."""

    def __init__(self, source: str) -> None:
        self.tokens: list[_Token] = []
        self.assignment = ""
        self.depth = 0
        position = 0
        while True:
            start = _SPACE.match(source, position).end()  # type: ignore[union-attr]
            if start == len(source):
                break
            match = _TOKEN.match(source, start)
            if match is None:
                raise TemplateError(
                    phrase("go-template.unknown-token", text=repr(source[start : start + 10]))
                )
            attached = start == position and bool(self.tokens)
            kind = cast(_TokenKind, match.lastgroup)
            self.tokens.append(_Token(kind, match[0], attached))
            position = match.end()
        self.tokens.reverse()

    def _next(self) -> _Token | None:
        return self.tokens[-1] if self.tokens else None

    def _accept(self, sign: str) -> bool:
        token = self._next()
        if token is None or token.kind != "sign" or token.text != sign:
            return False
        self.tokens.pop()
        return True

    def assigned(self) -> tuple[str, ...]:
        """Consume and return the variables before `:=` or `=`, if any."""
        signs = [token.text for token in self.tokens[-4:][::-1]]
        for length in (1, 3):
            if len(signs) > length and signs[length] in (":=", "="):
                self.assignment = signs[length]
                del self.tokens[-length - 1 :]
                return tuple(signs[0:length:2])
        return ()

    def pipeline(self) -> Any:
        """Parse a pipeline, passing each result as the next command's last argument."""
        self.depth += 1
        if self.depth > MAX_DEPTH:
            raise TemplateError(phrase("go-template.parentheses-too-deep"))
        value = self._command(())
        while self._accept("|"):
            value = self._command((value,))
        self.depth -= 1
        if self.depth == 0 and self.tokens:
            raise TemplateError(
                phrase("go-template.unexpected-token", text=repr(self.tokens[-1].text))
            )
        return value

    def _command(self, piped: tuple[Any, ...]) -> Any:
        token = self._next()
        is_function = token and token.kind == "word" and token.text not in _CONSTANTS
        first = Literal(self.tokens.pop().text) if is_function else self.operand()
        arguments = []
        while (token := self._next()) and not (token.kind == "sign" and token.text in "|)"):
            arguments.append(self.operand())
        if is_function:
            return Call(first.data, (*arguments, *piped))
        return Call(first, (*arguments, *piped)) if arguments or piped else first

    def operand(self) -> Any:
        """Parse a constant, variable, bare function or parenthesised pipeline, with its fields."""
        if not self.tokens:
            raise TemplateError(phrase("go-template.missing-operand"))
        kind, text, _ = self.tokens.pop()
        value: Any
        if kind == "field":
            value = Chain(Variable("."), (text[1:],))
        elif kind == "variable" or text == ".":
            value = Variable(text)
        elif text == "(":
            value = self.pipeline()
            if not self._accept(")"):
                raise TemplateError(phrase("go-template.unclosed-parenthesis"))
        elif kind == "word":
            value = Literal(_CONSTANTS[text]) if text in _CONSTANTS else Call(text, ())
        elif kind == "sign":
            raise TemplateError(phrase("go-template.unexpected-token", text=repr(text)))
        else:
            value = Literal(_constant(kind, text))
        fields = []
        while (token := self._next()) and token.kind == "field" and token.is_attached:
            fields.append(self.tokens.pop().text[1:])
        if not fields:
            return value
        if kind == "field":
            return Chain(value.base, (*value.fields, *fields))
        return Chain(value, tuple(fields))


def _constant(kind: _TokenKind, text: str) -> str | int | float:
    if kind == "number":
        return _number(text)
    if text[0] == "`":
        return text[1:-1]
    plain = _ESCAPE.sub(_unescaped, text[1:-1])
    return ord(plain[0]) if kind == "character" else plain


def _number(text: str) -> int | float:
    if not text.strip("+-0"):
        return 0
    try:
        return int(text.replace("_", ""), 0)
    except ValueError:
        pass
    digits = text.lstrip("+-").replace("_", "").lower()
    is_octal = digits.startswith("0") and digits.isdecimal()
    try:
        if digits.startswith("0x") and "p" in digits:
            return float.fromhex(text.replace("_", ""))
        return int(text, 8) if is_octal else float(text)
    except ValueError, OverflowError:
        raise TemplateError(phrase("value.not-number", text=text)) from None


def _unescaped(match: re.Match[str]) -> str:
    byte, short, long, octal, character = match.groups()
    if character is not None:
        return _ESCAPED.get(character, character)
    code = int(byte or short or long or "0", 16) if octal is None else int(octal, 8)
    return chr(code) if code < 0x110000 else "�"
