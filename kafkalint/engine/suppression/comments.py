"""Parsing of the comments that suppress findings."""

import sys
from collections import Counter
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.engine.suppression.expiry import last_day
from kafkalint.syntax.text import UNDECODED, split_lines

_COMMENT = regex(
    r"(?:#|//|;|--|/\*|<!--)\s*kafkalint:\s*ignore(?P<scope>-file|-block|)\[(?P<names>[^\]\n]*)\]"
    r"[ \t]*(?P<reason>[^\n]*)"
)
_ONLY_COMMENT = regex(r"\s*(?:#|//|;|--|/\*|<!--)")
_RESOURCE = regex(r"(?:^|\*/)\s*(?:resource|module|data)\b(?=[\s/]*[\"\w{/])")
"""Starts a Terraform block, regardless of its indentation."""


class Comment(NamedTuple):
    """A suppression in line `number`, for the lines from `first` to `last`.

    `repetition` counts the comments above it with the same names and reason. With those, it
    identifies a comment in another revision of its file.
    """

    number: int
    first: int
    last: int
    scope: str  # "", "-block", "-file"
    names: frozenset[str]
    reason: str
    repetition: int = 0

    def covers(self, other: Comment) -> bool:
        """Return whether another comment has no further name, wider scope or later date."""
        has_all_names = "*" in self.names or other.names <= self.names
        is_as_wide = self.scope in (other.scope, "-file") or not other.scope
        return has_all_names and is_as_wide and last_day(other.reason) <= last_day(self.reason)


def parse_comments(text: str) -> list[Comment]:
    """Parse the suppression comments of a file, the narrowest and nearest first."""
    if "kafkalint:" not in text:
        return []
    comments = []
    counts: Counter[tuple[frozenset[str], str]] = Counter()
    for comment in sorted(_comments(split_lines(text)), key=lambda comment: comment.number):
        wording = (comment.names, comment.reason)
        comments.append(comment._replace(repetition=counts[wording]))
        counts[wording] += 1
    return sorted(comments, key=lambda comment: (comment.last - comment.first, -comment.number))


def _comments(lines: Sequence[str]) -> Iterator[Comment]:
    """Yield the comments with the range of lines that each applies to."""
    pending: list[Comment] = []  # They apply to the next line that is not a comment.
    open_blocks: list[tuple[int, Comment]] = []  # by increasing indentation
    previous_number = 0
    for number, line in enumerate(lines, 1):
        if not line.strip():
            continue
        indent = _indent(line)
        while open_blocks and (open_blocks[-1][0] >= indent or _RESOURCE.search(line)):
            _, comment = open_blocks.pop()
            yield comment._replace(last=previous_number)
        previous_number = number

        for comment in _comments_in_line(number, line):
            if comment.scope == "-file":
                yield comment._replace(last=sys.maxsize)
            else:
                pending.append(comment)
        if _ONLY_COMMENT.match(line):
            continue
        for comment in pending:
            comment = comment._replace(first=number, last=number)
            if comment.scope:
                open_blocks.append((indent, comment))
            else:
                yield comment
        pending = []
    for _, comment in open_blocks:
        yield comment._replace(last=previous_number)


def _comments_in_line(number: int, line: str) -> Iterator[Comment]:
    if "kafkalint:" not in line:
        return
    for match in _COMMENT.finditer(line):
        reason = match["reason"].strip().removesuffix("*/").removesuffix("-->").strip()
        reason = _legible(reason)
        names = frozenset(name.strip() for name in match["names"].split(","))
        yield Comment(number, first=0, last=0, scope=match["scope"], names=names, reason=reason)


def _legible(reason: str) -> str:
    """Replace the words of a reason that is in a legacy encoding, except those in ASCII."""
    if not UNDECODED.search(reason):
        return reason
    words = filter(str.isascii, reason.split())
    return " ".join((str(phrase("encoding.words-not-utf-8")), *words))


def _indent(line: str) -> int:
    return len(line) - len(line.lstrip())
