"""Masking of template tags so that the surrounding text can be parsed in place.

Control tags and comments are blanked. Output tags (`{{ name }}`) are mapped to Unicode private-use
characters, which YAML treats as letters, and the parser restores them.
"""

from __future__ import annotations

import re
from bisect import bisect_left, bisect_right
from collections.abc import Callable, Iterator
from typing import NamedTuple

from kafkalint.core.regex import regex
from kafkalint.syntax.text import Text, check_size

_PRIVATE = 0xE000
_MASK = {code: chr(_PRIVATE + code) for code in range(0x20, 0x7F)}
_UNMASK = {_PRIVATE + code: chr(code) for code in range(0x20, 0x7F)}


def mask(text: str) -> str:
    """Map printable ASCII characters to private-use characters."""
    return text.translate(_MASK)


def unmask(text: str) -> str:
    """Restore the characters that `mask` replaced."""
    return text.translate(_UNMASK)


MAX_CHARACTERS = 1_000_000

_CLOSERS = {"{{": "}}", "{%": "%}", "{#": "#}", "<%": "%>", "<#": ">", "</#": ">", "${": "}"}
_OPENER = regex(r"\{\{|\{%|\{#|<%|</?#(?=[a-z])|\$\{")
_WORD = regex(r"%[A-Z][A-Z0-9_]{0,63}%|@[A-Za-z_][A-Za-z0-9_.-]{0,63}@")
_COMMENT = regex(r"\{#|\{\{-?\s*/\*|<%#|<#--")
_OUTPUT = regex(
    r"\$\{|<%[-=]?=|[%@]\w"
    r"|\{\{(?!-?\s*(?:if|else|end|range|with|define|block|break|continue)\b|-?\s*\$\w+\s*:?=)"
)
_BEGINS = regex(
    r"(?:\{%[-+]?|\{\{[-#]?|<%-?|<#)\s*(?:if|unless|each|for|foreach|range|with|list)\b"
)
_ENDS = regex(
    r"\{%[-+]?\s*end(?:if|for|unless)\b|\{\{-?\s*end\b|<%-?\s*(?:end|\})|</#(?:if|list)"
    r"|\{\{/(?:if|unless|each|with)\b"
)
_NON_SPACE = regex(r"\S")
_LINE = regex(r"^[^\S\n]*(\S(?:.*\S)?)", re.MULTILINE)


class Tag(NamedTuple):
    """A template tag with its offsets and source text."""

    start: int
    end: int
    source: str

    @property
    def is_output(self) -> bool:
        """Whether the tag produces output instead of controlling flow."""
        return _OUTPUT.match(self.source) is not None


def mask_tags(text: Text) -> Text:
    """Blank or mask all template tags, preserving positions.

    Both branches of a condition remain (see `conditional_lines`). Raises LimitExceeded for more
    than MAX_CHARACTERS.
    """
    content = text.content
    check_size(text, MAX_CHARACTERS)
    tags = _tags(content)
    lines = _Lines(content, tags)

    def written(tag: Tag) -> str:
        return _NON_SPACE.sub(" ", tag.source) if lines.should_blank(tag) else mask(tag.source)

    return text._replace(content=_replace_tags(written, content, tags), masked=True)


def conditional_lines(text: Text) -> frozenset[int]:
    """Return the lines of the file that a condition or a loop may leave out or repeat.

    A condition around everything decides whether the file exists, not what it says: it
    does not count.
    """
    tags = _tags(text.content)
    bare = _blank_tags(text.content, tags)
    everything = len(bare) - len(bare.lstrip()), len(bare.rstrip())
    breaks = [match.start() for match in re.finditer("\n", text.content)]
    lines: set[int] = set()
    begun: list[int] = []
    for tag in tags:
        if _BEGINS.match(tag.source):
            begun.append(tag.start)
        elif begun and _ENDS.match(tag.source):
            start = begun.pop()
            outermost = not begun or (len(begun) == 1 and begun[0] < everything[0])
            if outermost and not (start < everything[0] and tag.end > everything[1]):
                first, last = bisect_right(breaks, start), bisect_right(breaks, tag.end - 1)
                lines.update(range(text.line + first, text.line + last + 1))
    return frozenset(lines)


def _replace_tags(write: Callable[[Tag], str], content: str, tags: list[Tag]) -> str:
    pieces: list[str] = []
    position = 0
    for tag in tags:
        pieces += content[position : tag.start], write(tag)
        position = tag.end
    return "".join((*pieces, content[position:]))


def _blank_tags(content: str, tags: list[Tag]) -> str:
    return _replace_tags(lambda tag: _NON_SPACE.sub(" ", tag.source), content, tags)


def closed_tags(content: str, opener: re.Pattern[str]) -> Iterator[Tag]:
    """Yield the tags that start with `opener`, skipping unclosed ones."""
    unclosed: set[str] = set()
    index = 0
    while match := opener.search(content, index):
        start, index = match.span()
        closer = _CLOSERS[match[0]]
        end = -1 if closer in unclosed else content.find(closer, index)
        if end < 0:  # nor will there be one further on
            unclosed.add(closer)
            continue
        index = end + len(closer)
        yield Tag(start, index, content[start:index])


def _tags(content: str) -> list[Tag]:
    words = [Tag(*match.span(), match[0]) for match in _WORD.finditer(content)]
    return _without_overlap(sorted([*closed_tags(content, _OPENER), *words]))


def _without_overlap(tags: list[Tag]) -> list[Tag]:
    kept: list[Tag] = []
    for tag in tags:
        if not kept or tag.start >= kept[-1].end:
            kept.append(tag)
    return kept


class _Lines:
    """The lines of a template, seen without their tags."""

    def __init__(self, content: str, tags: list[Tag]) -> None:
        self.bare = _blank_tags(content, tags)
        self.starts = [0, *(match.end() for match in re.finditer("\n", content))]
        self.written = [match.span(1) for match in _LINE.finditer(self.bare)]  # non-blank lines

    def should_blank(self, tag: Tag) -> bool:
        """Return whether to blank a tag instead of masking it.

        Blanked are comments, control tags that start a line, and tags alone on their lines unless
        they are a key's only value. A control tag after a value is kept, since the value depends on
        it.
        """
        first = bisect_right(self.starts, tag.start) - 1
        last = bisect_left(self.starts, tag.end, first)
        end = self.starts[last] if last < len(self.starts) else len(self.bare)
        following = bisect_left(self.written, (self.starts[first], 0))
        ink = self.written[following][0] if following < len(self.written) else end
        if _COMMENT.match(tag.source):
            return True
        if tag.is_output:
            return ink >= end and not self._is_only_value(tag)
        return ink >= end or ink > tag.start

    def _is_only_value(self, tag: Tag) -> bool:
        """Return whether the tag is the only content indented below a key."""
        index = bisect_right(self.written, (tag.start, 0)) - 1
        if index < 0:
            return False
        start, end = self.written[index]
        key_indent = start - self._line_start(start)
        if self.bare[end - 1] != ":" or tag.start - self._line_start(tag.start) <= key_indent:
            return False
        if index + 1 == len(self.written):
            return True
        following = self.written[index + 1][0]
        return following - self._line_start(following) <= key_indent

    def _line_start(self, index: int) -> int:
        return self.starts[bisect_right(self.starts, index) - 1]
