"""Words, colours and widths: how pieces of text look on a terminal."""

from __future__ import annotations

import re
import textwrap
import unicodedata
from collections.abc import Callable, Iterator, Sequence
from typing import Any

from kafkalint.findings import Severity
from kafkalint.regex import regex
from kafkalint.reporters import Style
from kafkalint.reporters._language import say
from kafkalint.reporters._prose import parts
from kafkalint.safety.visible import visible

_CODES = {
    "bold": "1",
    "dim": "2",
    "critical": "1;31",
    "high": "31",
    "medium": "33",
    "low": "36",
    "good": "32",
}
MAX_PROSE = 100
"""Columns that prose fills at most, however wide the terminal is."""


FILLER = "\0"
"""Stands for the second column of a wide character."""
JOINT = "\1"
"""Stands for a space at which no line is broken."""
_SPACE = regex(r"\s")
_HEAD = regex(
    r"(?<!\s)\s+(?=[^\x00-\x7f\w\s]{0,9}"  # such as marks that take no room
    r"(?:[$#%>\u2190-\u21ff\u2794-\u27ff]|(?:why|fix|next|이유|조치|다음):?\s))"
    r"|(?<=\s[$#%>])\s+",
    re.IGNORECASE,
)
"""The space before what advice and commands begin with, and behind a prompt: a name in a text must
not put these, or a command, at the head of a line."""


def columns(text: str) -> int:
    """How many columns of a terminal `text` takes."""
    if text.isascii():
        return len(text)
    return sum(map(_columns_of, text))


def _columns_of(character: str) -> int:
    if unicodedata.combining(character):
        return 0
    return 2 if unicodedata.east_asian_width(character) in "WF" else 1


def by_column(text: str) -> str:
    """`text` with a FILLER after each wide character, for what counts characters."""
    return text if text.isascii() else "".join(c + FILLER * (_columns_of(c) - 1) for c in text)


def first_columns(text: str, width: int) -> str:
    """As much of the beginning as fits `width` columns."""
    text = text[: max(0, width)]
    while columns(text) > width:
        text = text[:-1]
    return text


def fitted(text: str, width: int) -> str:
    """`text` in at most `width` columns, cut off with "…"."""
    return text if columns(text) <= width else first_columns(text, width - 1).rstrip() + "…"


def padded(text: str, width: int) -> str:
    """`text` and as many spaces as fill `width` columns."""
    return text + " " * (width - columns(text))


def plural(number: int, noun: str, nouns: str = "") -> str:
    """ "1 broker", "3 brokers"."""
    return say(f"{number} {noun if number == 1 else nouns or noun + 's'}")


def wrapped(text: str, width: int, **options: Any) -> list[str]:
    """`text` as lines of at most `width` columns, longer words whole; `options` as for textwrap."""
    joined = by_column(_HEAD.sub(JOINT, _SPACE.sub(" ", text)))
    options |= {"break_on_hyphens": False, "break_long_words": False}
    lines = textwrap.wrap(joined, width, **options)
    return [line.replace(FILLER, "").replace(JOINT, " ") for line in lines]


class Paint:
    """Colours (or none) and wraps text for one stream.

    `hide` takes out secrets before a text is wrapped: over two lines, none would be recognised.
    """

    def __init__(self, style: Style, hide: Callable[[str], str] = str) -> None:
        self._hide = hide
        self.color = style.color
        self.width = max(40, style.width)
        self.page = min(self.width, MAX_PROSE)

    def __call__(self, text: str, *names: str) -> str:
        """`text` in the colours called `names`: "bold", "dim", "good" or a severity."""
        if not self.color or not text:
            return text
        return f"\x1b[{';'.join(_CODES[name] for name in names)}m{text}\x1b[0m"

    def severity(self, severity: Severity) -> str:
        return self(severity.word, severity.word)

    def wrap(self, text: str, indent: int, hanging: int | None = None) -> list[str]:
        """`text` as lines with `indent` spaces before them (`hanging` from the second on)."""
        return wrapped(
            visible(self._hide(text), keep="\n\t"),
            self.page,
            initial_indent=" " * indent,
            subsequent_indent=" " * (indent if hanging is None else hanging),
        )

    def prose(self, text: str, indent: int) -> list[str]:
        """`text` wrapped after `indent` spaces, its lines of configuration as written."""
        lines: list[str] = []
        for is_code, group in parts(text):
            if is_code:
                lines += [f"{' ' * (indent + 2)}{visible(line)}".rstrip() for line in group]
            else:
                lines += self.wrap(say(group[0]), indent)
        return lines

    def titled(self, title: str, body: Sequence[str]) -> Iterator[str]:
        """A part of a page, after an empty line; nothing where there is no `body`."""
        if body:
            yield ""
            yield self(say(title), "bold")
            yield from body

    def rule(self) -> str:
        """A line across the page."""
        return self("─" * self.page, "dim")
