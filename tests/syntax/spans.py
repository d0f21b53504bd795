"""Extract the source text of a location, to check the locations that parsers report."""

import re

from kafkalint.core.values import Origin, Span

_BREAK = re.compile(r"\r\n|\n|\r")


def text_at(content: str, location: Span | Origin | None) -> str:
    """Return the text at a location, and assert that the location is inside `content`."""
    span = location.span if isinstance(location, Origin) else location
    assert span is not None
    return content[_index(content, span[0], span[1]) : _index(content, span[2], span[3])]


def _index(content: str, line: int, column: int) -> int:
    starts = [0, *(found.end() for found in _BREAK.finditer(content))]
    assert 1 <= line <= len(starts), f"line {line} of {len(starts)}"
    index = starts[line - 1] + column - 1
    end = starts[line] if line < len(starts) else len(content)
    assert starts[line - 1] <= index <= end, f"column {column} of line {line}"
    return index
