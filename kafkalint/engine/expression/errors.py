"""Errors in expressions."""

from __future__ import annotations

from collections.abc import Iterable

from kafkalint.core.errors import did_you_mean


class ExpressionError(Exception):
    """`start` and `end` are offsets into the expression's text, in code points."""

    def __init__(self, message: str, start: int, end: int = -1) -> None:
        super().__init__(message)
        self.message = message
        self.start = start
        self.end = max(end, start + 1)

    def shifted(self, offset: int) -> ExpressionError:
        """Return a copy whose offsets are increased by `offset`."""
        return ExpressionError(self.message, self.start + offset, self.end + offset)


def suggest(what: str, name: str, choices: Iterable[str]) -> str:
    """Return the message for an unknown field, with the closest and the available names."""
    known = sorted(choices)
    listed = f"available: {', '.join(known)}" if len(known) <= 40 else ""
    more = " ".join(filter(None, (did_you_mean(name, known), listed)))
    return f"{what} has no '{name}'; {more}".rstrip("; ")
