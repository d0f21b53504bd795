"""Sandboxed evaluation of a safe subset of Jinja expressions.

Only lookups, defaults, joins and comparisons are evaluated. Calls, arithmetic and filters
that read files or can produce huge output remain unresolved.
"""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from functools import cache, lru_cache
from typing import Any

MAX_EXPRESSION = 2_000
MAX_RESULT = 20_000
"""Maximum characters in a result; longer than any listener list observed."""
MAX_DEPTH = 50
"""Maximum expression depth. Jinja compiles to Python, which rejects 200 nested parentheses."""

_FILTERS = frozenset(
    "bool count d default first float int join last length list lower mandatory sort string"
    " ternary trim unique upper".split()
)
_NODES = frozenset(
    "And Compare Concat CondExpr Const Dict Filter Getattr Getitem Keyword List Not Operand"
    " Or Output Pair Template TemplateData Test Tuple".split()
)
_TESTS = frozenset("defined undefined none string number boolean true false".split())
_TRUE = frozenset({"yes", "on", "1", "true"})


class UnresolvedError(Exception):
    """An expression needs an unknown variable or an unsupported operation."""


def holds(condition: str, lookup: Callable[[str], Any]) -> bool:
    """Evaluate the condition of a Jinja `if` statement.

    Raises UnresolvedError even for an undefined variable, since it may be defined elsewhere.
    """

    def defined(name: str) -> Any:
        try:
            return lookup(name)
        except KeyError:
            raise UnresolvedError(name) from None

    return render(f"{{{{ 'yes' if ({condition}) else 'no' }}}}", defined) == "yes"


def render(expression: str, lookup: Callable[[str], Any]) -> str:
    """Render text with Jinja expressions, or raise UnresolvedError.

    `lookup` returns a variable's value. It raises KeyError if the variable is undefined and
    UnresolvedError if its value is unknown.
    """
    if len(expression) > MAX_EXPRESSION:
        raise UnresolvedError(expression)
    from jinja2 import TemplateError

    filter_errors = (TypeError, ValueError, AttributeError, NameError, SyntaxError)  # of a filter
    try:
        names, template = _compiled(expression)
        variables: dict[str, Any] = {}
        for name in names:
            with suppress(KeyError):
                variables[name] = _check_length(lookup(name))
        text: str = template.render(variables)
    except (TemplateError, ArithmeticError, LookupError, RecursionError, *filter_errors) as error:
        raise UnresolvedError(expression) from error
    if len(text) > MAX_RESULT:
        raise UnresolvedError("too long")
    return text


@lru_cache(maxsize=512)
def _compiled(expression: str) -> tuple[list[str], Any]:
    """Return the variable names and compiled template, cached for verifying fixes."""
    environment = _environment()
    tree = environment.parse(expression)
    names = [name for name in _names(tree) if name not in environment.globals]
    return names, environment.from_string(tree)


@cache
def _environment() -> Any:
    from jinja2 import StrictUndefined
    from jinja2.sandbox import ImmutableSandboxedEnvironment

    environment = ImmutableSandboxedEnvironment(
        undefined=StrictUndefined, finalize=_finalize, keep_trailing_newline=True
    )
    environment.filters["bool"] = _as_bool
    environment.filters["join"] = _joined
    environment.filters["mandatory"] = lambda value: value
    environment.filters["ternary"] = lambda value, yes, no: yes if value else no
    return environment


def _names(tree: Any) -> dict[str, None]:
    """Return the variable names in a tree; raise UnresolvedError for unsupported operations."""
    names: dict[str, None] = {}
    pending = [(tree, 0)]
    while pending:
        node, depth = pending.pop()
        kind = type(node).__name__
        if depth > MAX_DEPTH:
            raise UnresolvedError("nested too deeply")
        if kind == "Name":
            names[node.name] = None
            continue
        if kind not in _NODES:
            raise UnresolvedError(kind)
        if kind == "Filter" and node.name not in _FILTERS:
            raise UnresolvedError(node.name)
        if kind == "Test" and node.name not in _TESTS:
            raise UnresolvedError(node.name)
        if kind == "Getattr" and node.attr.startswith("_"):
            raise UnresolvedError(node.attr)
        pending.extend((child, depth + 1) for child in node.iter_child_nodes())
    return names


def _finalize(value: Any) -> Any:
    """Convert a scalar for output as Ansible does, and reject collections."""
    if value is None:
        return ""
    if isinstance(value, (str, int, float)):
        return value
    from jinja2 import Undefined

    if isinstance(value, Undefined):
        return value
    raise UnresolvedError(type(value).__name__)


def _joined(items: Any, separator: Any = "") -> str:
    """Implement Jinja's `join` filter, checking the length first."""
    texts = [str(item) for item in items]
    _check_length(range(sum(map(len, texts)) + len(str(separator)) * len(texts)))
    return str(separator).join(texts)


def _check_length(data: Any) -> Any:
    if isinstance(data, (str, range)) and len(data) > MAX_RESULT:
        raise UnresolvedError("too long")
    return data


def _as_bool(value: Any) -> bool:
    """Implement Ansible's `bool` filter."""
    return value.lower() in _TRUE if isinstance(value, str) else value in (1, True)
