"""Extraction of metrics and thresholds from PromQL alert expressions."""

from collections.abc import Iterator
from typing import Any, NamedTuple

import promql_parser as promql

from kafkalint.core.errors import LimitExceeded, SyntaxProblem
from kafkalint.core.phrases import phrase, verbatim
from kafkalint.core.regex import regex
from kafkalint.syntax.placeholders import placeholder

MAX_LENGTH = 4_000
MAX_SYMBOLS = 400
"""The limit on operators and parentheses; published alerts have fewer than 100."""

_TAG = "808080808080808080"
FILLED_IN = float(_TAG)

_INTERVAL = regex(r"\$__(?:rate_)?interval\b")  # of Grafana
_SYMBOL = regex(r"[-+*/%^<>=!(]")
COMPARISONS = {">": "gt", ">=": "gte", "<": "lt", "<=": "lte", "==": "eq", "!=": "ne"}
_MATCHERS = {"Equal": "=", "NotEqual": "!=", "Re": "=~", "NotRe": "!~"}
_MIRRORED = {"gt": "lt", "gte": "lte", "lt": "gt", "lte": "gte"}


class Label(NamedTuple):
    """A condition on a label: `operator` is "=", "!=", "=~" or "!~"."""

    name: str
    operator: str
    value: str


class Term(NamedTuple):
    """A metric in an expression and the comparison applied to it.

    Attributes:
        functions: Functions and aggregations, outermost first; "absent" after `unless`.
        by: The `by` labels of the outermost aggregation.
        without: Its `without` labels.
        comparison: "gt", "lte" and so on; "" if any result fires the alert.
        threshold: The number compared with, if any.
        is_combined: Whether the result also depends on other metrics or comparisons.
    """

    metric: str
    labels: tuple[Label, ...]
    functions: tuple[str, ...] = ()
    by: tuple[str, ...] | None = None
    without: tuple[str, ...] | None = None
    comparison: str = ""
    threshold: float | None = None
    is_combined: bool = False


_START = Term("", ())


def read(text: str) -> tuple[Term, ...]:
    """Parse an expression into one term per metric. Raises SyntaxProblem and LimitExceeded.

    A template placeholder becomes FILLED_IN in a threshold and "" in a label value. One
    that stands for the metric, or for the name of its MBean, is a SyntaxProblem.
    """
    text = _INTERVAL.sub("5m", text)
    while (tag := placeholder(text)) is not None:
        text = text.replace(tag, _TAG)
    if len(text) > MAX_LENGTH or len(_SYMBOL.findall(text)) > MAX_SYMBOLS:
        raise LimitExceeded(phrase("query.expression-too-long"))
    try:
        terms = tuple(_terms(promql.parse(text), _START))
    except (ValueError, OverflowError) as problem:
        raise SyntaxProblem(verbatim(str(problem))) from None
    except RecursionError:
        raise LimitExceeded(phrase("query.expression-too-deep")) from None
    if _TAG in text and all(map(_lacks_name, terms)):
        raise SyntaxProblem(phrase("monitoring.expression-templated"))
    return terms


def _lacks_name(term: Term) -> bool:
    is_name_open = any(label == Label("name", "=", "") for label in term.labels)
    return is_name_open or not term.metric or _TAG in term.metric


def seconds(text: str) -> float:
    """Parse a duration such as "1h30m" into seconds. Raises SyntaxProblem."""
    try:
        return promql.parse_duration(text).total_seconds()
    except ValueError as problem:
        raise SyntaxProblem(verbatim(str(problem))) from None


def _terms(node: Any, outer: Term) -> Iterator[Term]:
    """Yield the terms below `node`; `outer` holds the enclosing operations."""
    if isinstance(node, promql.VectorSelector):
        yield _selector_term(node, outer)
    elif isinstance(node, promql.MatrixSelector):
        yield from _terms(node.vector_selector, outer)
    elif isinstance(node, promql.BinaryExpr):
        yield from _binary_terms(node, outer)
    elif isinstance(node, promql.Call):
        in_call = outer._replace(functions=(*outer.functions, node.func.name))
        for argument in node.args:
            yield from _terms(argument, in_call)
    elif isinstance(node, promql.AggregateExpr):
        yield from _terms(node.expr, _with_aggregation(outer, node))
    elif isinstance(node, promql.UnaryExpr):
        yield from _terms(node.expr, outer._replace(is_combined=True))
    elif isinstance(node, promql.ParenExpr | promql.SubqueryExpr):
        yield from _terms(node.expr, outer)


def _selector_term(selector: promql.VectorSelector, outer: Term) -> Term:
    labels = tuple(_label(matcher) for matcher in selector.matchers.matchers)
    name_label = next((label.value for label in labels if label.name == "__name__"), "")
    return outer._replace(metric=selector.name or name_label, labels=labels)


def _with_aggregation(term: Term, aggregation: promql.AggregateExpr) -> Term:
    """Add an aggregation to a term, and its labels if it is the outermost one."""
    term = term._replace(functions=(*term.functions, str(aggregation.op)))
    if term.by is not None or term.without is not None:
        return term
    modifier = aggregation.modifier
    if not modifier:
        return term._replace(by=())
    if modifier.type == promql.AggModifierType.Without:
        return term._replace(without=tuple(modifier.labels))
    return term._replace(by=tuple(modifier.labels))


def _binary_terms(node: promql.BinaryExpr, outer: Term) -> Iterator[Term]:
    operator = str(node.op)
    left = node.lhs
    right = node.rhs
    if operator == "or":
        yield from _terms(left, outer)
        yield from _terms(right, outer)
        return
    if operator == "unless":
        yield from _terms(left, outer._replace(is_combined=True))
        yield from _terms(right, Term("", (), ("absent",), is_combined=True))
        return
    comparison = COMPARISONS.get(operator, "")
    left_number = _number(left)
    right_number = _number(right)
    has_threshold = left_number is not None or right_number is not None
    if not comparison or outer.comparison or outer.functions or not has_threshold:
        outer = outer._replace(is_combined=True)
    elif left_number is not None:
        mirrored = _MIRRORED.get(comparison, comparison)
        outer = outer._replace(comparison=mirrored, threshold=left_number)
    else:
        outer = outer._replace(comparison=comparison, threshold=right_number)
    yield from _terms(left, outer)
    yield from _terms(right, outer)


def _number(node: Any) -> float | None:
    while isinstance(node, promql.ParenExpr):
        node = node.expr
    return node.val if isinstance(node, promql.NumberLiteral) else None


def _label(matcher: promql.Matcher) -> Label:
    value = "" if _TAG in matcher.value else matcher.value
    return Label(matcher.name, _MATCHERS[str(matcher.op).rpartition(".")[2]], value)
