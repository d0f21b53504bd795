"""Text assembled from pieces, each with its position in a file.

Unknown parts stay in the text as placeholders (`${KafkaVersion}`). The value is then unknown but
has the text as its partial data, so that the known parts can be checked.
"""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable
from functools import reduce
from typing import Any, Self

from kafkalint.core.phrases import NO_REASON, as_reason, phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Provenance, Span, Value
from kafkalint.readers.cloud.resource import Reference, map_values, supplied_to
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Scalar

_AFTER_BREAK = regex(r"(?<=\n)")
_KEY = regex(r"\s*+(?:[\w.-]++\s*+=\s*+)?")


class LocatedText(str):
    """Text with the position of each of its lines.

    `lines` has an origin for each line. Parts that could not be resolved are placeholders,
    `${var.replicas}`: the Value with such a text is unknown, but its known lines can be checked.
    """

    lines: tuple[Origin, ...]

    def __new__(cls, text: str, lines: tuple[Origin, ...] = ()) -> Self:
        """Create a string with the origin of each line."""
        text_ = super().__new__(cls, text)
        text_.lines = lines
        return text_

    def line(self, number: int, fallback: Origin) -> Origin:
        """Return the position of line `number` (from 1); `fallback` if it is not known."""
        return self.lines[number - 1] if 0 < number <= len(self.lines) else fallback


class Encoded(LocatedText):
    """JSON, YAML or Base64 generated from `value`, whose positions are more precise."""

    value: Value[Any]

    def __new__(cls, text: str, lines: tuple[Origin, ...] = (), value: Any = None) -> Self:
        """Create a string that keeps the value it was serialized from."""
        text_ = super().__new__(cls, text, lines)
        text_.value = value
        return text_


Piece = tuple[str, Origin]
"""A text fragment within one line, with an optional line break, and its origin."""

MAX_LENGTH = 1_000_000


def located_text(scalar: Scalar, text: str, logical: str = "") -> str:
    """Return the text of a scalar, with the position of each line if there are several."""
    return _joined(list(pieces(scalar, text, logical)))


def pieces(scalar: Scalar, text: str, logical: str = "") -> Iterable[Piece]:
    """Yield the lines of a scalar's text, each with its origin."""
    lines = _lines(text)
    if len(lines) < 2:
        yield text, Origin(scalar.path, scalar.span, logical)
        return
    place = (
        scalar.embedded_text()
        if scalar.text == text
        else Text(scalar.path, text, within=scalar.span)
    )
    for number, line in enumerate(lines, 1):
        first = len(line) - len(line.lstrip()) + 1
        last = len(line.rstrip()) + 1
        span = place.span(number, min(first, last), number, last)
        yield line, Origin(scalar.path, span, logical)


def interpolate(
    scalar: Scalar,
    logical: str,
    placeholders: re.Pattern[str],
    resolve: Callable[[re.Match[str], Origin], Value[Any] | str],
) -> Iterable[tuple[Value[Any], str]]:
    """Split a scalar into literals and resolved placeholders for concatenation.

    A placeholder that resolves to a `str` is literal text.
    """
    for line, origin in pieces(scalar, scalar.text, logical):
        begin = 0
        for match in placeholders.finditer(line):
            yield Value(line[begin : match.start()], (origin,)), ""
            begin = match.end()
            value = resolve(match, origin)
            if isinstance(value, Value):
                yield supplied_to(value, origin), match[0]
            else:
                yield Value(value, (origin,)), ""
        yield Value(line[begin:], (origin,)), ""


def value_pieces(value: Value[Any], placeholder: str, origin: Origin) -> Iterable[Piece]:
    """Yield a value's text fragments with origins, or `placeholder` if it is unknown."""
    data = value.known_part
    place = value.origins[0] if value.origins else origin
    if isinstance(data, LocatedText):
        for number, line in enumerate(_lines(data), 1):
            yield line, data.line(number, place)
    elif not isinstance(data, str):
        yield (format_scalar(data) if value.is_known and is_scalar(data) else placeholder), place
    else:
        yield data, place


def concatenate(
    parts: Iterable[tuple[Value[Any], str]], origins: tuple[Origin, ...], at: Origin
) -> Value[Any]:
    """Concatenate values into one string value, using placeholders for unknown parts.

    `origins` precede the origins of the parts. A lone reference is returned as a reference.
    """
    parts = [(value, placeholder) for value, placeholder in parts if value.known_part != ""]
    if len(parts) == 1 and isinstance(parts[0][0].known_part, Reference):
        return Value(parts[0][0].known_part, origins)
    pieces_: list[Piece] = []
    reason = NO_REASON
    how = Provenance.EXPLICIT
    where = [*origins]
    for value, placeholder in parts:
        pieces_.extend(value_pieces(value, placeholder, at))
        if placeholder:
            where += [origin for origin in value.origins if not _covers(origins, origin)]
        if not value.is_known or not is_scalar(value.data):
            reason = reason or value.reason or phrase("stack.after-creation", name=placeholder)
        elif value.provenance is not Provenance.EXPLICIT:
            how = value.provenance
    hide = any(value.sensitive for value, _ in parts)
    is_long = sum(len(text) for text, _ in pieces_) > MAX_LENGTH
    text = None if is_long or (hide and reason) else _joined(pieces_)
    reason = as_reason("the text is too long") if is_long else reason
    how = Provenance.UNKNOWN if reason else how
    if origins and text is not None and "\n" not in text:
        where[0] = where[0]._replace(inputs=_inputs_of_line(pieces_))
    if reason:
        reason = reason.with_inputs(item for value, _ in parts for item in value.reason.inputs)
    return Value(None, tuple(dict.fromkeys(where)), how, reason, hide).with_known_part(text)


def is_key_or_blank(text: str) -> bool:
    """Return whether the text before a variable leaves the whole value to it, as `key=` does."""
    return _KEY.fullmatch(text) is not None


def map_locations(value: Value[Any], change: Callable[[Origin], Origin]) -> Value[Any]:
    """Apply `change` to the primary origin of a value, of all nested values and of their lines."""

    def changed(item: Value[Any]) -> Value[Any]:
        if type(item.known_part) is LocatedText:
            item = item.with_known_part(
                LocatedText(item.known_part, tuple(map(change, item.known_part.lines)))
            )
        if not item.origins:
            return item
        return item.at((change(item.origins[0]), *item.origins[1:]))

    return map_values(value, changed)


def is_scalar(data: Any) -> bool:
    """Return whether `data` is a string, number or boolean."""
    return isinstance(data, (str, int, float))


def format_scalar(data: Any) -> str:
    """Format a scalar as text, with booleans in lower case."""
    return str(data).lower() if isinstance(data, bool) else str(data)


def _covers(origins: tuple[Origin, ...], inner: Origin) -> bool:
    """Return whether one of `origins` contains `inner`."""
    return any(
        inner.path == outer.path
        and inner.span is not None
        and outer.span is not None
        and outer.span.line <= inner.span.line <= outer.span.end_line
        for outer in origins
    )


def _lines(text: str) -> list[str]:
    return [line for line in _AFTER_BREAK.split(text) if line]


def _joined(pieces: list[Piece]) -> str:
    text = "".join(piece for piece, _ in pieces)
    if "\n" not in text:
        return text
    lines: list[list[Piece]] = []
    has_begun = False
    for piece, origin in pieces:
        for part in _lines(piece):
            if not has_begun:
                lines.append([])
            lines[-1].append((part, origin))
            has_begun = not part.endswith("\n")
    return LocatedText(text, tuple(map(_origin_of_line, lines)))


def _origin_of_line(line: list[Piece]) -> Origin:
    origin = reduce(_extended, [origin for _, origin in line])
    return origin._replace(inputs=_inputs_of_line(line))


def _inputs_of_line(line: list[Piece]) -> tuple[Origin, ...]:
    """Return the inputs of a line's last piece, if that is the line or the value of its key."""
    visible = [piece for piece in line if piece[0].strip()]
    if not visible:
        return ()
    *leading, (_, origin) = visible
    if is_key_or_blank("".join(text for text, _ in leading)):
        return origin.inputs
    return ()


def _extended(begin: Origin, end: Origin) -> Origin:
    """Extend the span of `begin` to cover `end` if both are on the same line."""
    if begin.path != end.path or not begin.span or not end.span or begin.line != end.line:
        return begin
    return begin._replace(span=Span(*begin.span[:2], *max(begin.span[2:], end.span[2:])))
