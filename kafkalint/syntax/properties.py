"""Parser for Java properties files, with source positions.

The javaproperties library handles escapes, continuations and separators. Positions are computed
from the source text that it keeps for each element.
"""

from typing import NamedTuple

from kafkalint.core.errors import SyntaxProblem
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin
from kafkalint.syntax.text import WIDE_ENCODINGS, Lines, Text, as_latin_1, check_size, limit_error

# Our limits on the memory and time that an untrusted file can use.
MAX_CHARACTERS = 1_000_000
MAX_ENTRIES = 50_000
MAX_COPIED = 20_000_000
_CONTINUED = regex(r"\\(?:\r\n|\n|\r)")
_BREAK = regex(r"[\r\n]")
_KEY = regex(r"(?:[^\\=: \t\f\r\n]|\\(?:\r\n[ \t\f]*|[\r\n][ \t\f]*|.))*")
_NO_SETTING = regex(r"[ \t\f]*+(?:[#!](?:[^\\\r\n]|\\[^u\r\n])*+)?(?:[\r\n]|\Z)")
"""A first line that does no harm where Java takes it for an entry."""
_TRIMMED = "".join(map(chr, range(0x21)))
_GAP = regex(r"(?:[ \t\f]|\\(?:\r\n|\r|\n))*")


class Property(NamedTuple):
    """An unescaped key and value. Trailing whitespace is part of the value, as in Java.

    Attributes:
        origin: The location from the key to the end of the value.
        value_origin: The location of the value; empty, after the separator, if there is none.
        quote: The quote character around an env file's value, or "".
        is_set: False for a bare name in an env file, which inherits its value.
    """

    key: str
    value: str
    origin: Origin
    value_origin: Origin
    quote: str = ""
    is_set: bool = True
    later_lines: tuple[str, ...] = ()
    """The raw continuation lines of the value."""

    @property
    def line(self) -> int:
        """The line of the key."""
        return self.origin.line


def read(text: Text) -> list[Property]:
    """Parse the entries in order, keeping duplicates (Java uses the last).

    Raises SyntaxProblem for an invalid Unicode escape, which makes Java reject the file, or a
    harmful byte order mark. Raises LimitExceeded for oversized input.
    """
    from javaproperties import InvalidUEscapeError, KeyValue, parse  # imports urllib: only here

    check_byte_order_mark(text)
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


def trimmed(value: str) -> str:
    """Return a value as Kafka uses it: `String.trim` keeps a no-break space, unlike `str.strip`."""
    return value.strip(_TRIMMED)


def check_byte_order_mark(text: Text) -> None:
    """Raise SyntaxProblem if a byte order mark makes Java lose settings.

    `Properties.load` takes each byte for a character (Kafka 4.1, `Utils.loadProps`).
    """
    if text.mark == "utf-8-sig" and not _NO_SETTING.match(text.content):
        problem = phrase("encoding.mark-in-first-key")
    elif text.mark in WIDE_ENCODINGS:
        problem = phrase("encoding.unreadable-for-java", encoding=text.mark.upper())
    else:
        return
    message = phrase("encoding.save-without-mark", problem=problem)
    raise SyntaxProblem(message, path=text.path, line=1)


def check_entries(text: Text, number: int) -> None:
    """Raise LimitExceeded if `number` exceeds MAX_ENTRIES."""
    if number > MAX_ENTRIES:
        raise limit_error(text, phrase("limit.entries", limit=MAX_ENTRIES))


def _check(text: Text) -> None:
    """Limit the size and the library's quadratic copying of continued values."""
    check_size(text, MAX_CHARACTERS)
    content = text.content
    copied = 0
    behind = -1
    start = 0
    for match in _CONTINUED.finditer(content):
        if behind < 0 or _BREAK.search(content, behind, match.start()):
            start = match.start()
        copied += match.end() - start
        behind = match.end()
        if copied > MAX_COPIED:
            line, _, _, _ = Lines(text).span(behind, behind)
            raise limit_error(text, phrase("limit.continued-lines"), line)


def _located(lines: Lines, key: str, value: str, source: str, offset: int) -> Property:
    """Build a positioned property from its `source` text, which starts at `offset`."""
    body = source.rstrip("\r\n")
    start = _skip(body, 0)
    begin = _KEY.match(body, start)
    behind = _skip(body, begin.end() if begin else start)
    if behind < len(body) and body[behind] in "=:":
        behind = _skip(body, behind + 1)
    end = offset + len(body)
    origin = lines.origin(offset + start, end)
    value_origin = lines.origin(offset + behind, end)
    if value_origin.uses:  # A template prints the value of another file.
        origin = origin.supplied_by([value_origin])
    return Property(
        as_latin_1(key),
        as_latin_1(value),
        origin,
        value_origin,
        later_lines=tuple(body.splitlines()[1:]) if _CONTINUED.search(body, start) else (),
    )


def _skip(body: str, index: int) -> int:
    gap = _GAP.match(body, index)
    return gap.end() if gap else index


def _bad_escape(text: Text, lines: Lines, content: str, escape: str, offset: int) -> SyntaxProblem:
    """Build the error for an invalid escape without quoting it, as it may be in a password."""
    index = max(content.find(escape, offset), offset)
    span = lines.span(index, index)
    return SyntaxProblem(
        phrase("syntax.unicode-escape"),
        path=text.path,
        line=span.line,
        column=span.column,
        remedy="Double each backslash: C:\\\\users, not C:\\users.",
    )
