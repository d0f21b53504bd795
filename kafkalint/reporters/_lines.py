"""The lines that findings point at."""

from __future__ import annotations

from kafkalint.core.regex import regex
from kafkalint.core.values import HIDDEN, MASK, Span
from kafkalint.core.visible import visible
from kafkalint.engine.findings import Report

_SECRET = regex(f"{MASK}+")
_MOST_CHARACTERS = 2000
_MOST_BESIDE = 300  # characters


class Lines:
    """The lines of a report's files, in which every character of a secret is MASK."""

    def __init__(self, report: Report) -> None:
        self._texts = report.texts
        self._lines: dict[str, list[str]] = {}

    def line(self, path: str, number: int) -> str | None:
        """Line `number` (from 1) of the file, None where it is not at hand."""
        if path not in self._lines:
            self._lines[path] = self._texts.get(path, "").split("\n")
        lines = self._lines[path]
        return lines[number - 1] if 0 < number <= len(lines) else None

    def quoted(self, path: str, span: Span) -> tuple[str, Span] | None:
        """The line on which `span` begins, and the span in it.

        Of a line that has much more, as in minified JSON, only the span: the rest is about others.
        """
        line = self.line(path, span.line)
        if line is None:
            return None
        own = line[span.column - 1 : span.end_column - 1 if span.end_line == span.line else None]
        if len(line) - len(own) <= _MOST_BESIDE:
            return line, span
        return f"…{own}…", Span(span.line, 2, span.line, 2 + len(own))

    def snippet(self, path: str, span: Span) -> str:
        """What stands in `span`, ready to show; "" where it is not at hand or is long.

        Several lines, such as a whole container, are not shown: they hold more than the finding.
        """
        text = self.line(path, span.line) if span.line == span.end_line else None
        snippet = shown((text or "")[span.column - 1 : span.end_column - 1])
        return snippet if len(snippet) <= _MOST_CHARACTERS else ""


def secrets(line: str) -> list[tuple[int, int]]:
    """The columns of `line` (from 0, and up to) that secrets take."""
    return [match.span() for match in _SECRET.finditer(line)]


def shown(text: str) -> str:
    """A part of a line, with HIDDEN for each secret and nothing that a terminal obeys."""
    return HIDDEN.join([visible(part, keep="\t") for part in _SECRET.split(text)])
