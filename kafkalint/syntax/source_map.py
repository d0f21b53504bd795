"""Source maps for text that is rendered from several files.

During rendering, marks in the text record the origin of what follows. Marks are private-use
characters, so they survive indentation and concatenation.
"""

from bisect import bisect_left, bisect_right
from functools import cached_property
from itertools import accumulate
from typing import Literal, NamedTuple

from kafkalint.core.limits import BudgetExceeded
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Span

# Marks come from Unicode's private use planes 15 and 16, which ordinary text does not contain.
_FIRST = 0xF0000
_MAX_MARKS = 0x1FFFE
_MARK = regex("[\U000f0000-\U0010ffff]")
_MARKS = regex("[\U000f0000-\U0010ffff]+")

type Kind = Literal["text", "action", "value"]
""""text" maps character by character; "action" output and a "value" map to one location."""


class _Place(NamedTuple):
    kind: Kind
    origin: Origin


class Marks:
    """The registry of source marks for one set of files."""

    def __init__(self) -> None:
        self._marks: dict[_Place, str] = {}
        self._places: list[_Place] = []
        self._parts: dict[str, tuple[str, list[int], list[_Place]]] = {}  # Releases share output.

    def copy(self) -> Marks:
        """Return an independent copy of the registry."""
        marks = Marks()
        marks._marks, marks._places = self._marks.copy(), self._places.copy()
        return marks

    def mark(self, kind: Kind, origin: Origin) -> str:
        """Return the mark character for an origin. Raises BudgetExceeded if none is left."""
        location = _Place(kind, origin)
        if location not in self._marks:
            if len(self._places) == _MAX_MARKS:
                raise BudgetExceeded(phrase("limit.sources"))
            self._marks[location] = chr(_FIRST + len(self._places))
            self._places.append(location)
        return self._marks[location]

    def read(self, marked: str) -> tuple[str, SourceMap]:
        """Split rendered text into plain text and its source map."""
        if marked not in self._parts:
            self._parts[marked] = self._split(marked)
        text, indexes, places = self._parts[marked]
        return text, SourceMap(text, indexes, places)

    def _split(self, marked: str) -> tuple[str, list[int], list[_Place]]:
        pieces: list[str] = []
        indexes: list[int] = []
        places: list[_Place] = []
        position = length = 0
        for match in _MARK.finditer(marked):
            pieces.append(marked[position : match.start()])
            length += match.start() - position
            position = match.end()
            indexes.append(length)
            places.append(self._places[ord(match[0]) - _FIRST])
        return "".join((*pieces, marked[position:])), indexes, places


def without_marks(text: str) -> str:
    """Remove all source marks from the text."""
    return text if text.isascii() else _MARKS.sub("", text)


def rstrip_marked(text: str) -> str:
    """Strip trailing whitespace and source marks."""
    end = len(text)
    while end and (text[end - 1].isspace() or ord(text[end - 1]) >= _FIRST):
        end -= 1
    return text[:end]


class SourceMap:
    """A source map from rendered text to origins, with 1-based lines and columns.

    Attributes:
        removed: `Mapping.removed` for the mapping that starts at a rendered line and column.
    """

    def __init__(self, text: str, indexes: list[int], places: list[_Place]) -> None:
        self._text = text
        self._indexes = indexes
        self._places = places
        self.removed: dict[tuple[int, int], dict[str, Origin]] = {}

    @cached_property
    def _lines(self) -> list[int]:
        return [0, *accumulate(len(line) + 1 for line in self._text.split("\n")[:-1])]

    def origin(self, span: Span) -> Origin | None:
        """Return the origin of a rendered span or of its action; None if the text has no marks."""
        if not self._places:
            return None
        start = self._index(span.line, span.column)
        end = max(start, self._index(span.end_line, span.end_column))
        value = self._value(start, end)
        if value is None and end - start > 1 and self._text[start] in "\"'":
            value = self._value(start + 1, end - 1)
        if value is None:
            return self._text_origin(start, end)
        return self._with_use(value, start, end)

    def _with_use(self, value: Origin, start: int, end: int) -> Origin:
        """Return the origin of a value with the action of the template that prints it."""
        use = self._text_origin(start, end)
        return value if use.path == value.path else value.passed_to(use)

    def _index(self, line: int, column: int) -> int:
        """Convert a position to an offset, clamped because scripts may append lines."""
        end = len(self._text)
        return min(self._lines[line - 1] + column - 1, end) if line <= len(self._lines) else end

    def _value(self, start: int, end: int) -> Origin | None:
        """Return the origin of the value that fills the whole range, or None."""
        last = bisect_right(self._indexes, start) - 1
        if last < 0 or self._indexes[last] != start or self._places[last].kind != "value":
            return None
        is_all = last + 1 == len(self._indexes) or self._indexes[last + 1] >= end
        return self._places[last].origin if is_all else None

    def _text_origin(self, start: int, end: int) -> Origin:
        at = bisect_left(self._indexes, start)
        while at < len(self._indexes) and self._indexes[at] == start:
            if self._places[at].kind != "value":
                break
            at += 1
        else:
            at -= 1
            while at > 0 and self._places[at].kind == "value":
                at -= 1
        kind, origin = self._places[at]
        if kind != "text" or origin.span is None:
            return origin
        line, column, _, _ = origin.span
        column += start - self._indexes[at]
        last = max(at, bisect_left(self._indexes, end) - 1)
        while self._places[last].kind == "value":
            last -= 1
        end_kind, end_origin = self._places[last]
        after = end_origin.span
        if end_origin.path != origin.path or after is None or after[:2] < (line, column)[:2]:
            return Origin(origin.path, Span(line, column, line, column))
        if end_kind == "action":
            return Origin(origin.path, Span(line, column, after.end_line, after.end_column))
        end_column = after.column + end - self._indexes[last]
        return Origin(origin.path, Span(line, column, after.line, end_column))
