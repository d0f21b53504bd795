"""The tree that every structured format is read into.

Mappings, sequences and scalars, each with its span. A reader may hand over two marks in
place of a span: most nodes are never asked where they are, so the span is made on demand.
"""

from collections.abc import Callable, Iterator
from typing import Any, NamedTuple, Protocol

from kafkalint.core.values import Origin, Span
from kafkalint.syntax.source_map import SourceMap
from kafkalint.syntax.text import Lines, Text


class Mark(Protocol):
    """A position in PyYAML's format."""

    @property
    def line(self) -> int:
        """The 0-based line."""

    @property
    def column(self) -> int:
        """The 0-based column."""

    @property
    def index(self) -> int:
        """The 0-based index."""


class Point:
    """A mark that is computed instead of supplied by PyYAML."""

    __slots__ = ("column", "index", "line")

    def __init__(self, line: int, column: int, index: int = 0) -> None:
        self.line = line
        self.column = column
        self.index = index


class Offset:
    """A mark that computes its line and column from an offset on demand."""

    __slots__ = ("index", "lines")

    def __init__(self, lines: Lines, index: int) -> None:
        self.lines = lines
        self.index = index

    @property
    def line(self) -> int:
        """The 0-based line."""
        return self.lines.span(self.index, self.index).line - 1

    @property
    def column(self) -> int:
        """The 0-based column."""
        return self.lines.span(self.index, self.index).column - 1


class Content(NamedTuple):
    """Where the lines of a block scalar begin: the first one (from 1), and their indentation."""

    line: int
    indent: int
    places: SourceMap | None = None


class Node:
    """A positioned piece of a document; exactly one of the three subclasses."""

    __slots__ = ("_end", "_start", "path", "tag", "uses")

    def __init__(
        self, path: str, span: Span | Mark, tag: str = "", end: Mark | None = None
    ) -> None:
        self.path = path
        self.tag = tag  # an explicit tag such as "!reset" or "!Ref"; "" where there is none
        self.uses: tuple[Origin, ...] = ()  # the template that prints a node of a values file
        self._start = span
        self._end = end

    @property
    def span(self) -> Span:
        """The source span, including a collection's anchor or tag."""
        start = self._start
        if isinstance(start, Span):
            return start
        end = self._end or start
        span = Span(start.line + 1, start.column + 1, end.line + 1, end.column + 1)
        self._start = span
        return span

    @property
    def origin(self) -> Origin:
        """The file and span of the node."""
        return Origin(self.path, self.span, uses=self.uses)

    def move(self, origin: Origin) -> None:
        """Relocate a rendered node to its origin in the template or values file."""
        self.path = origin.path
        self.uses = origin.uses
        self._start = origin.span or Span(1, 1, 1, 1)

    def entry(self, *keys: str) -> MappingEntry | None:
        """Return the mapping entry at a key path, or None."""
        node: Node | None = self
        entry = None
        for key in keys:
            entry = node.entries.get(key) if isinstance(node, Mapping) else None
            node = entry.value if entry else None
        return entry

    def get(self, *keys: str) -> Node | None:
        """Return the node at a key path, or None."""
        entry = self.entry(*keys)
        return entry.value if entry else None

    def mapping(self, *keys: str) -> Mapping | None:
        """Return the node at a key path if it is a mapping, or None."""
        value = self.get(*keys)
        return value if isinstance(value, Mapping) else None

    def sequence(self, *keys: str) -> Sequence | None:
        """Return the node at a key path if it is a sequence, or None."""
        value = self.get(*keys)
        return value if isinstance(value, Sequence) else None

    def scalar(self, *keys: str) -> Scalar | None:
        """Return the node at a key path if it is a scalar, or None."""
        value = self.get(*keys)
        return value if isinstance(value, Scalar) else None

    def word(self, *keys: str) -> str:
        """Return the text of the scalar at a key path, or "" if it is null or missing."""
        value = self.get(*keys)
        return value.text if isinstance(value, Scalar) and not value.is_null else ""

    def all(self) -> Iterator[Node]:
        """Yield this node and its descendants in document order."""
        pending = [self]
        while pending:
            node = pending.pop()
            yield node
            if isinstance(node, Mapping):
                pending += [entry.value for entry in reversed(node.entries.values())]
            elif isinstance(node, Sequence):
                pending += reversed(node.items)


class Scalar(Node):
    """A scalar with its unescaped text and quoting style.

    Complex keys (`? [a, b]`) and alias keys have the style "?". Their text is the source or the
    aliased text, respectively.
    """

    __slots__ = ("content", "style", "text")

    def __init__(
        self,
        path: str,
        span: Span | Mark,
        text: str,
        style: str = "",
        end: Mark | None = None,
        tag: str = "",
    ) -> None:
        self.path = path  # spelt out, not super().__init__: these are the reader's hottest calls
        self.tag = tag
        self.uses = ()
        self._start = span
        self._end = end
        self.text = text
        self.style = style  # "" plain, "'" or '"' quoted, "|" literal, ">" folded
        self.content: Content | None = None

    def embedded_text(self) -> Text:
        """Return the scalar's text for parsing as an embedded document.

        Positions are exact for literal blocks and for single lines without escapes. Otherwise every
        position maps to the whole scalar.
        """
        if self.content is not None and self.style == "|":
            first, indent, places = self.content
            return Text(self.path, self.text, first, indent + 1, indent, places=places)
        line, column, end_line, end_column = self.span
        quotes = 1 if self.style in ("'", '"') else 0
        if line == end_line and end_column - column == len(self.text) + 2 * quotes:
            return Text(self.path, self.text, line, column + quotes)
        return Text(self.path, self.text, within=self.span)

    @property
    def is_null(self) -> bool:
        """An empty, `~` or `null` plain scalar."""
        return not self.style and self.text in ("", "~", "null", "Null", "NULL")

    def __repr__(self) -> str:
        return f"Scalar({self.text!r} @ {self.span.line}:{self.span.column})"


class MappingEntry:
    """A key and value of a mapping, with the aliases through which they were included.

    `via` holds the spans of the alias (`*env`) or merge (`<<: *env`) uses, outermost first;
    key and value keep the position of the definition.
    """

    __slots__ = ("key", "value", "via")

    def __init__(self, key: Scalar, value: Node, via: tuple[Origin, ...] = ()) -> None:
        self.key = key
        self.value = value
        self.via = via

    @property
    def span(self) -> Span:
        """From the start of the key to the end of a scalar value, or the key alone.

        An alias' value may stand before the key, or in another file.
        """
        key = self.key
        value = self.value
        if type(value) is not Scalar or value.path != key.path:
            return key.span
        start = key._start
        begin = value._start
        end = value._end
        if isinstance(start, Span) or isinstance(begin, Span) or end is None:
            first = key.span
            last = value.span
            return Span(*first[:2], *last[2:]) if last >= first else first
        line = start.line
        column = start.column
        if begin.line > line or (begin.line == line and begin.column >= column):
            return Span(line + 1, column + 1, end.line + 1, end.column + 1)
        return key.span

    @property
    def origin(self) -> Origin:
        """The file and span of the entry."""
        return Origin(self.key.path, self.span, uses=self.key.uses)

    @property
    def origins(self) -> tuple[Origin, ...]:
        """The location of the definition, followed by those of its aliases."""
        return (self.origin, *self.via)


class Mapping(Node):
    """Keys to entries, in order, merges resolved; the last of duplicate keys wins."""

    __slots__ = ("duplicates", "entries", "removed")

    def __init__(
        self, path: str, span: Span | Mark, tag: str = "", end: Mark | None = None
    ) -> None:
        super().__init__(path, span, tag, end)
        self.entries: dict[str, MappingEntry] = {}
        self.duplicates: list[MappingEntry] = []  # entries overridden by a later duplicate key
        self.removed: dict[str, Origin] = {}  # the location that removes each absent key

    def __iter__(self) -> Iterator[MappingEntry]:
        return iter(self.entries.values())

    def __contains__(self, key: str) -> bool:
        return key in self.entries

    def __repr__(self) -> str:
        return f"Mapping({', '.join(self.entries)})"


class Sequence(Node):
    """Items in order; `via[i]` is the alias use of item i, where there is one."""

    __slots__ = ("items", "via")

    def __init__(
        self, path: str, span: Span | Mark, tag: str = "", end: Mark | None = None
    ) -> None:
        super().__init__(path, span, tag, end)
        self.items: list[Node] = []
        self.via: dict[int, Origin] = {}

    def __iter__(self) -> Iterator[Node]:
        return iter(self.items)

    def __len__(self) -> int:
        return len(self.items)

    def __repr__(self) -> str:
        return f"Sequence({len(self.items)})"


def nested(keys: list[str], value: Node) -> Mapping:
    """Wrap a value in one nested mapping per key, as in `spec: {replicas: 3}`."""
    for key in reversed(keys):
        around = Mapping(value.path, value.span)
        around.entries[key] = MappingEntry(Scalar(value.path, value.span, key), value)
        value = around
    return around


def plain(node: Node | None, text: Callable[[Scalar], str] = lambda scalar: scalar.text) -> Any:
    """Convert a node to plain dicts and lists, mapping scalars with `text`."""
    if isinstance(node, Mapping):
        return {entry.key.text: plain(entry.value, text) for entry in node}
    if isinstance(node, Sequence):
        return [plain(item, text) for item in node]
    return text(node) if isinstance(node, Scalar) else None


def one_or_more(node: Node | None) -> list[Node]:
    """Return the items of a list, or any other node as the only item."""
    if isinstance(node, Sequence):
        return node.items
    return [] if node is None else [node]


def text_of(node: Node | None) -> str:
    """Return the text of a scalar, or "" for any other node."""
    return node.text if isinstance(node, Scalar) else ""
