"""Prose and the lines of configuration in it, as rules' `why` and `fix` hold them."""

from collections.abc import Iterator
from itertools import groupby
from operator import itemgetter
from textwrap import dedent

from kafkalint.core.regex import regex

_CODE = regex(r"\s|[-#$] |[\w./-]+\s?=|[\w./-]+: +\S+$")
_OPENING = regex(r"(?![A-Z][a-z])[\w./-]+:$")
_SENTENCE_END = regex(r"[.!?](?= [A-Z‘“\"`(])|(?<=다)\.(?= )")


def parts(text: str) -> Iterator[tuple[bool, list[str]]]:
    """Split text into (True, code lines) and (False, [paragraph]) blocks."""
    lines = text.strip("\n").split("\n")
    kinds = [
        _is_code(line, following) for line, following in zip(lines, [*lines[1:], ""], strict=True)
    ]
    for is_code, run in groupby(zip(kinds, lines, strict=True), itemgetter(0)):
        group = [line.rstrip() for _, line in run]
        if is_code:
            if any(group):  # not just a placeholder that came to nothing
                yield True, dedent("\n".join(filter(None, group))).split("\n")
            continue
        for is_text, paragraph in groupby(group, bool):
            if is_text:
                yield False, [" ".join(" ".join(paragraph).split())]


def _is_code(line: str, following: str) -> bool:
    """Return whether a line is configuration or a key that opens an indented block."""
    opens = following.startswith(" ") and bool(_OPENING.match(line))
    return opens or bool(_CODE.match(line))


def first_sentence(text: str) -> str:
    """Return the first sentence of `text`, in one line."""
    line = " ".join(text.split())
    end = _SENTENCE_END.search(line)
    return line[: end.end()] if end else line


def markdown(text: str) -> str:
    """Convert text to Markdown, with configuration in code blocks."""
    blocks = []
    for is_code, lines in parts(text):
        if is_code:
            lines = ["```", *lines, "```"]
        blocks.append("\n".join(lines))
    return "\n\n".join(blocks)
