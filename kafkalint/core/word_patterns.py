"""Patterns for whole files that run only on the lines with certain literal words.

`re` tries an alternation, a class or a lookbehind at every position, at 10 to 50 MB/s, whereas
`find` passes over a gigabyte in a second.
"""

import re
from collections.abc import Iterable, Iterator
from functools import cached_property, lru_cache

from kafkalint.core.regex import regex

_MIN_LENGTH = 200
"""In a shorter text, the pattern is done before the words have been found."""


class OnLinesWith[AnyStr: (bytes, str)]:
    """A pattern of which every match begins on a line with one of `words`, and is not empty.

    Args:
        words: In lower case. They are found in any case.
        source: A match may continue below its first line. Global flags belong in `flags`.
        flags: Those of `re`.

    Attributes:
        everywhere: The same pattern without the words.
    """

    def __init__(self, words: Iterable[AnyStr], source: AnyStr, flags: int = 0) -> None:
        self._words: tuple[AnyStr, ...] = tuple(words)
        self._source: AnyStr = source
        self._flags = flags
        self.everywhere: re.Pattern[AnyStr] = regex(source, flags)

    @cached_property
    def _up_to_match(self) -> re.Pattern[AnyStr]:
        source = self._source
        if isinstance(source, bytes):
            return re.compile(rb"[^\n]*?(?=%b)" % source, self._flags)
        return re.compile(rf"[^\n]*?(?={source})", self._flags)

    def search(self, text: AnyStr) -> re.Match[AnyStr] | None:
        """Return the first match, as `re` does."""
        if len(text) < _MIN_LENGTH:
            return self.everywhere.search(text)
        return next(self.finditer(text), None)

    def finditer(self, text: AnyStr) -> Iterator[re.Match[AnyStr]]:
        """Yield the matches, as `re` does."""
        lower = lower_case(text)
        starts = {start for word in self._words for start in _lines_with(word, lower)}
        position = 0
        for start in sorted(starts):
            position = max(position, start)
            while before := self._up_to_match.match(text, position):
                match = self.everywhere.match(text, before.end())
                assert match is not None
                yield match
                position = match.end()


@lru_cache(maxsize=2, typed=True)  # Several readers ask about one file after another.
def lower_case[AnyStr: (bytes, str)](text: AnyStr) -> AnyStr:
    """Return a text in lower case, with every character at its offset."""
    if isinstance(text, bytes) or text.isascii():
        return text.lower()
    # These are the letters that `re` takes for ASCII ones, but `lower` does not.
    return text.replace("\u0130", "i").replace("\u0131", "i").replace("\u017f", "s").lower()


@lru_cache(maxsize=32, typed=True)  # The markers of brokers have many words in common.
def _lines_with[AnyStr: (bytes, str)](word: AnyStr, text: AnyStr) -> list[int]:
    """Return the offset of each line in which a word begins."""
    line_break = b"\n" if isinstance(text, bytes) else "\n"
    starts = []
    end = 0
    while end >= 0 and (found := text.find(word, end)) >= 0:
        starts.append(text.rfind(line_break, 0, found) + 1)
        end = text.find(line_break, found + 1)
    return starts
