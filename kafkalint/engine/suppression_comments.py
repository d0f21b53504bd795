"""Comments that accept findings, as they are written.

    # kafkalint: ignore[rule-id, other-rule] the reason    on the line, or above it
    # kafkalint: ignore-block[rule-id] the reason          the same, with all that is indented below
    # kafkalint: ignore-file[rule-id] the reason           anywhere in the file

A group of rules or `*` can stand for an id. With `until 2027-01-31` in the reason, the comment
counts up to that day.
"""

from __future__ import annotations

import sys
from collections.abc import Iterator, Sequence
from typing import NamedTuple

from kafkalint.core.regex import regex
from kafkalint.syntax.text import split_lines

_COMMENT = regex(
    r"(?:#|//|;|--|/\*|<!--)\s*kafkalint:\s*ignore(?P<scope>-file|-block|)\[(?P<names>[^\]\n]*)\]"
    r"[ \t]*(?P<reason>[^\n]*)"
)
_ONLY_COMMENT = regex(r"\s*(?:#|//|;|--|/\*|<!--)")
_RESOURCE = regex(r"(?:^|\*/)\s*(?:resource|module|data)\b(?=[\s/]*[\"\w{/])")
"""Starts a Terraform block, regardless of its indentation."""


class Comment(NamedTuple):
    """A suppression in line `number`, for the lines from `first` to `last`."""

    number: int
    first: int
    last: int
    scope: str  # "", "-block", "-file"
    names: frozenset[str]
    reason: str


def comments(text: str) -> list[Comment]:
    """Parse the suppression comments of a file, the narrowest and nearest first."""
    lines = split_lines(text)
    return sorted(
        _comments(lines), key=lambda comment: (comment.last - comment.first, -comment.number)
    )


def _comments(lines: Sequence[str]) -> Iterator[Comment]:
    above: list[Comment] = []
    blocks: list[tuple[int, Comment]] = []  # that have not ended, each indented more than the last
    last = 0
    for number, line in enumerate(lines, 1):
        if not line.strip():
            continue
        indent = _indent(line)
        while blocks and (blocks[-1][0] >= indent or _RESOURCE.search(line)):
            yield blocks.pop()[1]._replace(last=last)
        last = number
        is_comment = _ONLY_COMMENT.match(line) is not None
        own = []
        for match in _COMMENT.finditer(line) if "kafkalint:" in line else ():
            reason = match["reason"].strip().removesuffix("*/").removesuffix("-->").strip()
            names = frozenset(name.strip() for name in match["names"].split(","))
            if match["scope"] == "-file":
                yield Comment(number, 0, sys.maxsize, "-file", names, reason)
            else:
                own.append(Comment(number, 0, 0, match["scope"], names, reason))
        above += own
        if not is_comment:
            for comment in above:
                comment = comment._replace(first=number, last=number)
                if comment.scope:
                    blocks.append((indent, comment))
                else:
                    yield comment
            above = []
    for _, comment in blocks:
        yield comment._replace(last=last)


def _indent(line: str) -> int:
    return len(line) - len(line.lstrip())
