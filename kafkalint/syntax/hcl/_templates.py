"""Construction of HCL templates: escapes, `<<-` indentation and `~` trimming."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from typing import Any, NamedTuple

from kafkalint.core.regex import regex
from kafkalint.syntax.hcl import tree
from kafkalint.syntax.text import Lines

_ESCAPE = regex(r'\\(?:([nrt"\\])|u([0-9a-fA-F]{4})|U([0-9a-fA-F]{8}))|([$%])\4\{')
_DOUBLED = regex(r"([$%])\1\{")
_LINE = regex(r"[^\n]*\n|[^\n]+")
_LETTERS = {"n": "\n", "r": "\r", "t": "\t", '"': '"', "\\": "\\"}


class Token(NamedTuple):
    """An interpolation or directive in a template."""

    kind: str  # "value", "if", "else", "endif", "for", "endfor"
    start: int
    end: int
    trims_left: bool
    trims_right: bool
    value: Any  # an expression, of `for` a tree.Loop


Piece = tree.Chunk | Token
Splitter = Callable[[Lines, int, int], Iterator[tree.Chunk]]


def quoted(
    lines: Lines, start: int, end: int, first: int, last: int, tokens: list[Token]
) -> tree.Template | tree.Literal:
    """Build a quoted template, or a literal if it is plain text."""
    if not tokens:
        text = lines.text.content[first:last]
        if "\\" not in text and "{" not in text:
            return tree.Literal(lines, start, end, text)
    pieces = _pieces(lines, first, last, tokens, _quoted_lines)
    parts = _arranged(lines, pieces)
    if len(parts) == 1 < len(pieces):
        parts.append(tree.Chunk(lines, last, last, ""))
    if not parts or (len(parts) == 1 and isinstance(parts[0], tree.Chunk)):
        text = "".join(part.text for part in parts if isinstance(part, tree.Chunk))
        return tree.Literal(lines, start, end, text)
    return tree.Template(lines, start, end, parts)


def heredoc(
    lines: Lines, start: int, end: int, first: int, last: int, tokens: list[Token]
) -> tree.Template:
    """Return the template of a heredoc, or of a file."""
    pieces = _pieces(lines, first, last, tokens, _heredoc_lines)
    is_indented = lines.text.content.startswith("<<-", start)
    return tree.Template(lines, start, end, _arranged(lines, pieces, is_indented), True)


def _pieces(
    lines: Lines, at: int, last: int, tokens: list[Token], lines_of: Splitter
) -> list[Piece]:
    """Return the tokens, and the text between them."""
    pieces: list[Piece] = []
    for token in tokens:
        pieces += [*lines_of(lines, at, token.start), token]
        at = token.end
    return [*pieces, *lines_of(lines, at, last)]


def _heredoc_lines(lines: Lines, start: int, end: int) -> Iterator[tree.Chunk]:
    """Yield one chunk per line of heredoc text."""
    for line in _LINE.finditer(lines.text.content, start, end):
        text = _DOUBLED.sub(r"\1{", line[0]).replace("\r\n", "\n")
        yield tree.Chunk(lines, line.start(), line.end(), text)


def _quoted_lines(lines: Lines, start: int, end: int) -> Iterator[tree.Chunk]:
    """Yield unescaped chunks of quoted text, split at escaped line breaks."""
    source, begin, at = lines.text.content[start:end], 0, 0
    kept: list[str] = []
    for escape in _ESCAPE.finditer(source):
        kept.append(source[at : escape.start()])
        at = escape.end()
        letter, short, long, doubled = escape.groups()
        if letter:
            kept.append(_LETTERS[letter])
        elif doubled:
            kept.append(doubled + "{")
        else:
            code = int(short or long, 16)
            kept.append(chr(code) if code < 0x110000 and not 0xD800 <= code < 0xE000 else "\ufffd")
        if letter == "n":
            yield tree.Chunk(lines, start + begin, start + at, "".join(kept))
            kept, begin = [], at
    kept.append(source[at:])
    if text := "".join(kept):
        yield tree.Chunk(lines, start + begin, end, text)


def _arranged(lines: Lines, pieces: list[Piece], is_indented: bool = False) -> list[tree.Part]:
    """Apply `~` trimming and `<<-` unindenting, then nest the directives."""
    for index, piece in enumerate(pieces):
        if isinstance(piece, Token):  # `~` takes the blanks off the text next to it
            before = pieces[index - 1] if index and piece.trims_left else None
            behind = pieces[index + 1] if piece.trims_right and index + 1 < len(pieces) else None
            if isinstance(before, tree.Chunk):
                text = before.text.rstrip()
                before.end -= len(before.text) - len(text)
                before.text = text
            if isinstance(behind, tree.Chunk):
                _drop(behind, len(behind.text) - len(behind.text.lstrip()))
    if is_indented:
        _unindent(pieces)
    return _nested(lines, iter(pieces))[0]


def _unindent(pieces: list[Piece]) -> None:
    """Remove the common indentation, ignoring blank lines."""
    indents: list[int] = []
    first_of_lines: list[tree.Chunk] = []
    begins_line = True
    for piece in pieces:
        if isinstance(piece, Token):
            if begins_line:
                indents.append(0)
            begins_line = False
            continue
        if begins_line:
            blanks = len(piece.text) - len(piece.text.lstrip())
            if blanks < len(piece.text) or not piece.text.endswith("\n"):
                indents.append(blanks)
                first_of_lines.append(piece)
        begins_line = piece.text.endswith("\n")
    for first in first_of_lines:
        _drop(first, min(indents))


def _drop(chunk: tree.Chunk, count: int) -> None:
    chunk.text = chunk.text[count:]
    chunk.start += count


def _nested(lines: Lines, pieces: Iterator[Piece]) -> tuple[list[tree.Part], Any]:
    """Return the nested parts up to a closing directive, and that directive."""
    parts: list[tree.Part] = []
    for piece in pieces:
        if isinstance(piece, tree.Chunk):
            if piece.text:
                parts.append(piece)
        elif piece.kind == "value":
            parts.append(tree.Interpolation(lines, piece.start, piece.end, piece.value))
        elif piece.kind in ("if", "for"):
            inner, last = _nested(lines, pieces)
            no: list[tree.Part] = []
            if last.kind == "else":
                no, last = _nested(lines, pieces)
            if piece.kind == "for":
                parts.append(tree.ForDirective(lines, piece.start, last.end, piece.value, inner))
            else:
                parts.append(tree.IfDirective(lines, piece.start, last.end, piece.value, inner, no))
        else:
            return parts, piece
    return parts, None
