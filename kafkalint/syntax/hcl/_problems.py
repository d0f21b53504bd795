"""HCL syntax errors."""

from __future__ import annotations

from kafkalint.core.errors import SyntaxProblem
from kafkalint.syntax.text import Lines, Text


def problem(text: Text, index: int, what: str) -> SyntaxProblem:
    """Build a syntax error at an offset, without quoting source that may be secret."""
    span = Lines(text).span(index, index)
    if not what:
        what = "not valid HCL syntax" if text.content[index:].strip() else "unexpected end"
    return SyntaxProblem(
        what,
        path=text.path,
        line=span.line,
        column=span.column,
        remedy="`terraform fmt` or `tofu fmt` shows the error.",
    )
