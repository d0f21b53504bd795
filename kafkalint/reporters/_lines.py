"""The lines that findings point at."""

from __future__ import annotations

from kafkalint.core.regex import regex
from kafkalint.core.values import HIDDEN, MASK, Span
from kafkalint.core.visible import visible
from kafkalint.engine.findings import Report

_SECRET = regex(f"{MASK}+")
_MOST_BESIDE = 300  # characters


class Lines:
    """The lines of a report's files, in which every character of a secret is MASK."""

    def __init__(self, report: Report) -> None:
        self._texts = report.texts
        self._lines: dict[str, list[str]] = {}

    def line(self, path: str, number: int) -> str | None:
        """Return a line by its 1-based number, or None if it is unavailable."""
        if path not in self._lines:
            self._lines[path] = self._texts.get(path, "").split("\n")
        lines = self._lines[path]
        return lines[number - 1] if 0 < number <= len(lines) else None

    def quoted(self, path: str, span: Span) -> tuple[str, Span] | None:
        """Return the first line of `span` and the span within it.

        A long line, as in minified JSON, is cropped to the span.
        """
        line = self.line(path, span.line)
        if line is None:
            return None
        excerpt = line[
            span.column - 1 : span.end_column - 1 if span.end_line == span.line else None
        ]
        if len(line) - len(excerpt) <= _MOST_BESIDE:
            return line, span
        return f"…{excerpt}…", Span(span.line, 2, span.line, 2 + len(excerpt))


def secrets(line: str) -> list[tuple[int, int]]:
    """Return the 0-based, half-open column ranges of masked secrets."""
    return [match.span() for match in _SECRET.finditer(line)]


def shown(text: str) -> str:
    """Replace masked secrets with HIDDEN and escape control characters."""
    return HIDDEN.join([visible(part, keep="\t") for part in _SECRET.split(text)])
