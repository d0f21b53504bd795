"""Regular expressions from user input: RE2's common subset, with the work bounded beforehand.

Python's engine backtracks and has no timeout, so a pattern is admitted only if its worst case is
small. It may have no repetition inside a repetition, no lookaround and no backreference.

For such a pattern and a text of length n, a search tries each of n starting positions. From there,
each of its k repetitions without an upper bound (`*`, `+`) can end at any of n positions. Each `|`,
`?` and `{low,high}` multiplies the attempts by its number of alternatives, and their product is
`choices`. So a search takes at most about n ** (k + 1) * choices steps, which must stay within a
fixed budget. `compile_for_text` knows its text, and so has a closer bound.
"""

import re
from collections.abc import Callable, Iterator
from functools import lru_cache
from math import comb
from typing import NamedTuple

from kafkalint.core.errors import ReasonError
from kafkalint.core.phrases import phrase, verbatim
from kafkalint.core.regex import regex

MAX_PATTERN = 200
MAX_TEXT = 4096
# Our limit on the estimated backtracking steps of one match, since `re` has no timeout.
_WORK = 2e7
_PIECE = regex(
    r"""(?P<escape>\\(?:[dDwWsSbBnrtfv]|[^A-Za-z0-9]))
  | (?P<set>\[\^?\]?(?:\\[dDwWsSnrtfv]|\\[^A-Za-z0-9]|[^\]\\\[])*\])
  | (?P<open>\((?:\?:|\?P<\w+>)?(?!\?))
  | (?P<close>\))
  | (?P<repeat>[*+?]|\{(?P<low>\d{1,3})(?P<comma>,(?P<high>\d{1,3})?)?\})(?P<lazy>\??)(?![*+?{])
  | (?P<or>\|)
  | (?P<anchor>[\^$])
  | (?P<plain>[^\\\[\](){*+?|^$]|\{(?!\d))
    """,
    re.VERBOSE,
)
_SET_OPERATION = regex(r"--|&&|~~|\|\|")
"""Reserved by Python for operations on sets; nothing of the kind in RE2."""


class Pattern(NamedTuple):
    """A compiled pattern and the longest text that it may be tried on."""

    regex: re.Pattern[str]
    longest: int
    repetitions: int  # without an upper bound
    choices: float

    def worst_case(self, length: int) -> int:
        """Return the most backtracking steps of a search in a text of this length."""
        return int(length ** (self.repetitions + 1) * self.choices)


class PatternError(ReasonError, ValueError):
    """The pattern is not in the subset, or could take too long."""


@lru_cache(maxsize=256)
def compile_bounded(pattern: str) -> Pattern:
    """Compile a pattern for an unanchored search. Raises PatternError if it could be slow."""
    compiled, scan = _compile(pattern)
    return Pattern(compiled, scan.longest(), scan.unbounded, scan.choices)


def compile_for_text(pattern: str, text: str, max_steps: int) -> re.Pattern[str]:
    """Compile a pattern for a match at the start of one text.

    It admits more repetitions than `compile_bounded`, because one that precedes a delimiter, as in
    `(.*?),`, can end only where the text has that delimiter.

    Raises:
        PatternError: The pattern is not in the subset, or could take more than `max_steps`.
    """
    compiled, scan = _compile(pattern)
    delimiters = list(_delimiters(pattern))
    stops = sum(text.count(delimiter) for delimiter in set(delimiters))
    undelimited = scan.unbounded - len(delimiters)
    attempts = _ways_to_end(len(delimiters), stops) * _ways_to_end(undelimited, len(text))
    steps_per_attempt = len(text) + len(pattern)  # An attempt passes over both once.
    if attempts * steps_per_attempt > max_steps / scan.choices:
        raise PatternError(phrase("pattern.too-slow"))
    return compiled


def _ways_to_end(repetitions: int, stops: int) -> int:
    """Return in how many ways successive repetitions can end, given their possible stops.

    The end of the text is one more stop. No repetition ends before the previous one, so each way is
    a multiset of stops. There are comb(m + r - 1, r) multisets of r items from m = `stops` + 1.
    """
    return comb(stops + repetitions, repetitions)


def _delimiters(pattern: str) -> Iterator[str]:
    """Yield the literal that must follow each `*` or `+` that has one; a newline stands for `$`."""
    pieces = [piece for piece in _PIECE.finditer(pattern) if not piece["close"]]
    for index, piece in enumerate(pieces[:-1]):
        following, *rest = pieces[index + 1 : index + 3]
        if piece["repeat"] not in ("*", "+") or (rest and rest[0]["repeat"]):
            continue
        if following[0] == "$":
            yield "\n"
        elif following["plain"] and following[0] != ".":
            yield following[0]


def _compile(pattern: str) -> tuple[re.Pattern[str], _Scan]:
    if len(pattern) > MAX_PATTERN:
        raise PatternError(phrase("pattern.too-long", limit=MAX_PATTERN))
    scan = _Scan()
    position = 0
    translated: list[str] = []
    while position < len(pattern):
        match = _PIECE.match(pattern, position)
        if match is None or _SET_OPERATION.search(match["set"] or ""):
            raise PatternError(
                phrase("pattern.forbidden-element", element=pattern[position : position + 3])
            )
        scan.take(match)
        translated.append(r"\Z" if match.group() == "$" else match.group())
        position = match.end()
    try:
        regex = re.compile("".join(translated), re.ASCII)
    except re.error as error:
        raise PatternError(verbatim(str(error))) from None
    return regex, scan


def matches_whole(pattern: str, text: str) -> bool | None:
    """Return whether a pattern matches the whole text; None if that could take too long.

    Its top-level alternatives are tried in turn, so that a long list of them stays within bounds.
    """
    return _matches_alternative(pattern, text, re.Pattern.fullmatch)


@lru_cache(maxsize=4096)  # Repositories repeat the same rules for exporters.
def matches_part(pattern: str, text: str) -> bool | None:
    """Return whether a pattern matches a part of the text; None if that could take too long."""
    if not is_re2(pattern):
        return None
    result = _matches_alternative(pattern, text, re.Pattern.search)
    return matches(pattern, text) if result is None else result


@lru_cache(maxsize=256)
def is_re2(pattern: str) -> bool:
    """Return whether a pattern is in the subset of RE2 that this module knows, however slow."""
    pieces = list(_PIECE.finditer(pattern))
    if len(pattern) > MAX_TEXT or "".join(piece[0] for piece in pieces) != pattern:
        return False
    if any(_SET_OPERATION.search(piece["set"] or "") for piece in pieces):
        return False
    try:
        re.compile(pattern)
    except re.error, RecursionError:
        return False
    return True


def _matches_alternative(
    pattern: str, text: str, match: Callable[[re.Pattern[str], str], re.Match[str] | None]
) -> bool | None:
    result: bool | None = False
    for alternative in _alternatives(pattern):
        try:
            compiled = compile_bounded(alternative)
        except PatternError:
            result = None
            continue
        if len(text) > compiled.longest:
            result = None
        elif match(compiled.regex, text):
            return True
    return result


def _alternatives(pattern: str) -> Iterator[str]:
    depth = 0
    start = 0
    for piece in _PIECE.finditer(pattern):
        if piece["open"]:
            depth += 1
        elif piece["close"]:
            depth -= 1
        elif piece["or"] and depth == 0:
            yield pattern[start : piece.start()]
            start = piece.end()
    yield pattern[start:]


def matches(pattern: str, text: str) -> bool | None:
    """Return whether a possibly slow pattern matches; None if no cheap test decides it.

    It cannot match if the text lacks the required characters in their order, and it does if it
    matches without backtracking.
    """
    pieces = list(_PIECE.finditer(pattern))
    if "".join([piece[0] for piece in pieces]) != pattern or len(text) > MAX_TEXT:
        return None
    if any(piece["or"] for piece in pieces):
        return None
    position = 0
    for character in reversed(list(_required(pieces))):
        found = re.compile(character, re.ASCII).search(text, position)
        if found is None:
            return False
        position = found.end()
    without_backtracking = "".join(map(_possessive, pieces))
    return True if re.search(without_backtracking, text, re.ASCII) else None


def _possessive(piece: re.Match[str]) -> str:
    return f"{piece['repeat']}+" if piece["repeat"] else piece[0]


def _required(pieces: list[re.Match[str]]) -> Iterator[str]:
    """Yield the characters and sets that every match of a pattern contains, from its end."""
    optional = 0
    around: list[bool] = []
    is_optional = False
    for piece in reversed(pieces):
        if piece["close"]:
            around.append(is_optional)
            optional += is_optional
        elif piece["open"]:
            optional -= around.pop() if around else 0
        elif not (piece["repeat"] or piece["anchor"] or optional or is_optional):
            yield piece[0]
        is_optional = (
            bool(piece["repeat"]) and piece["repeat"] != "+" and piece["low"] in (None, "0")
        )


class _Scan:
    """Counts repetitions and alternatives, and rejects nested ones."""

    def __init__(self) -> None:
        self.unbounded = 0
        self.choices = 1.0
        self.groups: list[bool] = []  # for each open group: does it hold a choice?
        self.closed: bool | None = None  # the group just closed: did it hold a choice?

    def take(self, match: re.Match[str]) -> None:
        kind = match.lastgroup if match.lastgroup != "lazy" else "repeat"
        if match.group("repeat") is not None:
            self._repeat(match)
        elif kind == "open":
            self.groups.append(False)
        elif kind == "close":
            if not self.groups:
                raise PatternError(phrase("pattern.unopened-group"))
            self.closed = self.groups.pop()
            if self.closed:
                self._mark()
            return
        elif kind == "or":
            self.choices *= 2
            self._mark()
        self.closed = None

    def _mark(self) -> None:
        if self.groups:
            self.groups[-1] = True

    def _repeat(self, match: re.Match[str]) -> None:
        sign = match.group("repeat")
        low = int(match.group("low") or 0)
        high = match.group("high")
        fixed = sign[0] == "{" and match.group("comma") is None
        if self.closed and sign != "?" and (not fixed or low > 1):
            raise PatternError(phrase("pattern.nested-repetition"))
        if fixed:
            return
        self._mark()
        if sign == "?":
            self.choices *= 2
        elif high is not None:
            self.choices *= max(int(high) - low, 0) + 1
        else:
            self.unbounded += 1

    def longest(self) -> int:
        """Return the longest text for which length^(unbounded + 1) x choices is in the budget."""
        longest = int((_WORK / self.choices) ** (1 / (self.unbounded + 1)))
        if longest < 64:
            raise PatternError(phrase("pattern.too-slow"))
        return min(longest, MAX_TEXT)
