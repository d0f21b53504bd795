"""Java's .properties: keys and values as `java.util.Properties` loads them, and where they stand.

The javaproperties library does the reading (escapes, continuations, separators); the places
come from the exact source text that it keeps for every element.
"""

from __future__ import annotations

from typing import NamedTuple

from kafkalint.core.errors import SyntaxProblem
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin
from kafkalint.syntax.text import Lines, Text, check_size, too_much

MAX_CHARACTERS = 1_000_000
MAX_ENTRIES = 50_000
MAX_COPIED = 20_000_000
_CONTINUED = regex(r"\\(?:\r\n|\n|\r)")
_BREAK = regex(r"[\r\n]")
_KEY = regex(r"(?:[^\\=: \t\f\r\n]|\\(?:\r\n[ \t\f]*|[\r\n][ \t\f]*|.))*")
_NO_SETTING = regex(r"[ \t\f]*+(?:[#!](?:[^\\\r\n]|\\[^u\r\n])*+)?(?:[\r\n]|\Z)")
"""A first line that does no harm where Java takes it for an entry."""
_GAP = regex(r"(?:[ \t\f]|\\(?:\r\n|\r|\n))*")


class Property(NamedTuple):
    """One key and its value, both unescaped; trailing blanks belong to a value, as in Java.

    `origin` reaches from the key to the end of the value, `value_origin` is the value's own
    place (empty, behind the separator, where there is no value). The rest is for env files:
    `quote` is how the value is quoted ("" not, "'" or '"'), and `is_set` is false for a name
    alone, which takes its value from around.
    """

    key: str
    value: str
    origin: Origin
    value_origin: Origin
    quote: str = ""
    is_set: bool = True
    later_lines: tuple[str, ...] = ()
    """Those that go on with the value, as they are written."""

    @property
    def line(self) -> int:
        """The line of the key."""
        return self.origin.line


def read(text: Text) -> list[Property]:
    """The entries in order, duplicates kept (Java takes the last one).

    Raises SyntaxProblem where a unicode escape is not one, for which Java refuses the whole
    file, or as `check_mark` does, and LimitExceeded where there is more than anything honest.
    """
    from javaproperties import InvalidUEscapeError, KeyValue, parse  # imports urllib: only here

    check_mark(text)
    _check(text)
    content = text.content
    lines = Lines(text)
    entries: list[Property] = []
    offset = 0
    try:
        for element in parse(content):
            if isinstance(element, KeyValue):
                check_entries(text, len(entries) + 1)
                entries.append(_located(lines, element.key, element.value, element.source, offset))
            offset += len(element.source)
    except InvalidUEscapeError as error:
        raise _bad_escape(text, lines, content, error.escape, offset) from None
    return entries


def check_mark(text: Text) -> None:
    """Raises SyntaxProblem where a byte order mark costs settings.

    `Properties.load` takes each byte for a character (Kafka 4.1, `Utils.loadProps`).
    """
    if text.mark == "utf-8" and not _NO_SETTING.match(text.content):
        problem = "Java takes a byte order mark for a part of the first key, and loses that setting"
    elif text.mark not in ("", "utf-8"):
        problem = f"Java finds no setting in a file that is saved as {text.mark.upper()}"
    else:
        return
    message = f"{problem}: save the file as UTF-8 without a byte order mark (BOM)"
    raise SyntaxProblem(message, path=text.path, line=1)


def check_entries(text: Text, number: int) -> None:
    """Raises LimitExceeded for more entries than anything honest."""
    if number > MAX_ENTRIES:
        raise too_much(text, f"more than {MAX_ENTRIES:,} entries")


def _check(text: Text) -> None:
    """The library copies a value anew for each line that continues it: what that comes to."""
    check_size(text, MAX_CHARACTERS)
    content = text.content
    copied, behind, start = 0, -1, 0
    for match in _CONTINUED.finditer(content):
        if behind < 0 or _BREAK.search(content, behind, match.start()):
            start = match.start()
        copied += match.end() - start
        behind = match.end()
        if copied > MAX_COPIED:
            line, _, _, _ = Lines(text).span(behind, behind)
            raise too_much(text, "a value that continues over too many lines", line)


def _located(lines: Lines, key: str, value: str, source: str, offset: int) -> Property:
    """The property with its place; `source` is all its lines, which begin at `offset`."""
    body = source.rstrip("\r\n")
    start = _skip(body, 0)
    begin = _KEY.match(body, start)
    behind = _skip(body, begin.end() if begin else start)
    if behind < len(body) and body[behind] in "=:":
        behind = _skip(body, behind + 1)
    end = offset + len(body)
    return Property(
        key,
        value,
        lines.origin(offset + start, end),
        lines.origin(offset + behind, end),
        later_lines=tuple(body.splitlines()[1:]) if _CONTINUED.search(body, start) else (),
    )


def _skip(body: str, index: int) -> int:
    gap = _GAP.match(body, index)
    return gap.end() if gap else index


def _bad_escape(text: Text, lines: Lines, content: str, escape: str, offset: int) -> SyntaxProblem:
    """The element from `offset` on holds `escape`, which is not one, and may be a password's."""
    index = max(content.find(escape, offset), offset)
    span = lines.span(index, index)
    return SyntaxProblem(
        "\\u here is not a Unicode escape: it needs four hexadecimal digits",
        path=text.path,
        line=span.line,
        column=span.column,
        remedy="Double each backslash: C:\\\\users, not C:\\users.",
    )
