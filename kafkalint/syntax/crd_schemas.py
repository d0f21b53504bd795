"""The schemas of custom resource definitions, which no reader uses.

They are most of the YAML in a repository that holds an operator, and their descriptions have the
keywords of every reader.
"""

import re
from collections.abc import Iterator
from functools import cache

from kafkalint.core import memo
from kafkalint.core.regex import regex

_KEY = "openAPIV3Schema:"
_KEY_LINE = regex(rf"{_KEY} *\r?\n")
_MIN_LENGTH = 20_000
"""A shorter text is parsed whole, so that an error in its schema is still reported."""
_NEEDED_ELSEWHERE = (
    regex(r"&(?<=[:-] &)"),
    regex(r"\{\{-?\s*(?:if|else|end|with|range|define|block)\b"),
    regex(r"\n<{7} "),
)
"""Anchors, the blocks of templates and merge conflicts."""


def without_schemas(content: str) -> str:
    """Return YAML with empty lines in place of its schemas, for searches and for the parser."""
    return _without_schemas(content, False) if _has_schemas(content) else content


def with_blank_schemas(content: str) -> str:
    """Return `without_schemas`, with spaces that keep the offsets of everything else."""
    return _without_schemas(content, True) if _has_schemas(content) else content


def bytes_without_schemas(content: bytes) -> bytes:
    """Return `without_schemas` of a file that is not decoded yet."""
    if len(content) < _MIN_LENGTH or _KEY.encode() not in content:
        return content
    return without_schemas(content.decode(errors="replace")).encode()


def _has_schemas(content: str) -> bool:
    return len(content) >= _MIN_LENGTH and _KEY in content


@memo.per_audit
def _without_schemas(content: str, keeps_offsets: bool) -> str:
    pieces: list[str] = []
    position = 0
    for start, end in _schemas(content):
        schema = content[start:end]
        if any(pattern.search(schema) for pattern in _NEEDED_ELSEWHERE):
            continue
        breaks = schema.count("\n")
        spaces = len(schema) - breaks if keeps_offsets else 0
        pieces += content[position:start], "\n" * breaks, " " * spaces
        position = end
    return "".join((*pieces, content[position:]))


def _schemas(content: str) -> Iterator[tuple[int, int]]:
    """Yield the offsets of each schema, from the line break after its key to its last one."""
    end = 0
    while key := _KEY_LINE.search(content, end):
        indent = content[content.rfind("\n", 0, key.start()) + 1 : key.start()]
        start = end = key.end() - 1
        if indent and not indent.strip(" "):
            following = _next_entry(len(indent)).search(content, start)
            end = following.start() if following else len(content)
            yield start, end


@cache
def _next_entry(indent: int) -> re.Pattern[str]:
    return re.compile(rf"\n(?! {{{indent + 1}}}) *+[^\s#]")
