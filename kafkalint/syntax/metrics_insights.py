"""Parsing of CloudWatch Metrics Insights queries.

Source: Amazon CloudWatch User Guide, "Query components and syntax in CloudWatch Metrics Insights".
"""

from dataclasses import dataclass

from kafkalint.core.errors import SyntaxProblem
from kafkalint.core.phrases import phrase
from kafkalint.core.regex import regex
from kafkalint.syntax.promql import MAX_LENGTH, Label

_NAME = r'(?:"[^"]+"|\w+)'
_QUERY = regex(
    rf"(?i)SELECT (?P<function>AVG|COUNT|MAX|MIN|SUM) ?\( ?(?P<metric>{_NAME}) ?\)"
    rf" FROM (?:SCHEMA ?\((?P<schema>[^()]+)\)|(?P<namespace>{_NAME}))"
    r"(?: WHERE (?P<conditions>.+?))?(?: (?:GROUP BY|ORDER BY|LIMIT) .+)?"
)
_CONDITION = regex(rf"({_NAME}) ?(!?=) ?'([^']*)'")
_AND = regex(r"(?i) AND ")


@dataclass(frozen=True)
class Query:
    """A query for one metric.

    Attributes:
        function: The aggregation, in lower case.
        schema: The exact dimension names of the metrics that it matches; None for any.
    """

    function: str
    metric: str
    namespace: str
    schema: tuple[str, ...] | None
    labels: tuple[Label, ...]


def read(text: str) -> Query:
    """Parse a query. Raises SyntaxProblem."""
    if len(text) > MAX_LENGTH:
        raise SyntaxProblem(phrase("query.too-long"))
    match = _QUERY.fullmatch(" ".join(text.split()))
    if match is None:
        raise SyntaxProblem(phrase("query.unsupported"))

    namespace = match["namespace"]
    schema = None
    if match["schema"]:
        namespace, *names = match["schema"].split(",")
        schema = tuple(map(_unquoted, names))
    conditions = _AND.split(match["conditions"]) if match["conditions"] else []
    return Query(
        function=match["function"].lower(),
        metric=_unquoted(match["metric"]),
        namespace=_unquoted(namespace),
        schema=schema,
        labels=tuple(map(_label, conditions)),
    )


def _label(condition: str) -> Label:
    match = _CONDITION.fullmatch(condition)
    if match is None:
        raise SyntaxProblem(phrase("query.unsupported-condition"))
    name, operator, value = match.groups()
    return Label(_unquoted(name), operator, value)


def _unquoted(name: str) -> str:
    return name.strip().strip('"')
