"""Extraction of metrics and thresholds from Datadog monitor queries.

docs.datadoghq.com/api/latest/monitors, section on the syntax of queries.
"""

from __future__ import annotations

from kafkalint.core.errors import SyntaxProblem
from kafkalint.core.regex import regex
from kafkalint.syntax.placeholders import placeholder
from kafkalint.syntax.promql import COMPARISONS, Label, Term

_QUERY = regex(r"\s*(?:avg|sum|min|max)\(last_\w{1,9}\):(.{1,2000}?)([<>=!]=?)\s*(\S{1,99})\s*")
_METRIC = regex(
    r"(avg|sum|min|max):([\w.]{1,200})\{([^{}]{0,500})\}(?:\s*by\s*\{([^{}]{0,200})\})?"
)
_HARMLESS = regex(r"default_zero|[()\s]")


def read(text: str) -> tuple[Term, ...]:
    """Parse a query into one term per metric. Raises SyntaxProblem."""
    match = _QUERY.fullmatch(text)
    if match is None or match[2] not in COMPARISONS:
        raise SyntaxProblem("its query is not understood")
    expression, sign, limit = match.groups()
    try:
        threshold = None if placeholder(limit) else float(limit)
    except ValueError:
        raise SyntaxProblem("its threshold is not a number") from None
    is_combined = _HARMLESS.sub("", _METRIC.sub("", expression)) != ""
    return tuple(
        Term(
            metric,
            tuple(_labels(tags)),
            functions=(function,),
            by=tuple(label.strip() for label in by.split(",") if label.strip()),
            comparison=COMPARISONS[sign],
            threshold=threshold,
            is_combined=is_combined,
        )
        for function, metric, tags, by in _METRIC.findall(expression)
    )


def _labels(tags: str) -> list[Label]:
    pairs = (tag.strip().partition(":") for tag in tags.split(","))
    return [Label(name, "=", value) for name, colon, value in pairs if colon and name[:1] != "!"]
