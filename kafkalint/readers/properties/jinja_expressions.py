"""Jinja expressions with known variables, worked out without running anything of theirs.

Only expressions that pick, default, join and compare are evaluated; calls, arithmetic and
filters that read files or can blow a text up are left unresolved. Jinja itself parses and
renders, in its sandbox.
"""

from __future__ import annotations

from collections.abc import Callable
from contextlib import suppress
from functools import cache, lru_cache
from typing import Any

MAX_EXPRESSION = 2_000
MAX_RESULT = 20_000
"""Longer than any listener list met, and short enough that nothing explodes."""
MAX_DEPTH = 50
"""Of an expression's tree. Jinja writes Python of it, which refuses 200 nested parentheses."""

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
    """The expression needs something that is not here, or does what we do not follow."""


def holds(condition: str, lookup: Callable[[str], Any]) -> bool:
    """Whether `{% if condition %}` holds; every variable in it must be at hand.

    That nothing here defines a variable does not mean that nothing does. Raises
    UnresolvedError.
    """

    def defined(name: str) -> Any:
        try:
            return lookup(name)
        except KeyError:
            raise UnresolvedError(name) from None

    return render(f"{{{{ 'yes' if ({condition}) else 'no' }}}}", defined) == "yes"


def render(expression: str, lookup: Callable[[str], Any]) -> str:
    """The text that `{{ … }}` becomes; `lookup` gives a variable's data by its name.

    `lookup` raises KeyError for a variable that nothing defines and UnresolvedError for one
    whose value cannot be known. Raises UnresolvedError.
    """
    if len(expression) > MAX_EXPRESSION:
        raise UnresolvedError(expression)
    from jinja2 import TemplateError

    odd = (TypeError, ValueError, AttributeError, NameError, SyntaxError)  # of a filter
    try:
        names, template = _compiled(expression)
        variables: dict[str, Any] = {}
        for name in names:
            with suppress(KeyError):
                variables[name] = _short(lookup(name))
        text: str = template.render(variables)
    except (TemplateError, ArithmeticError, LookupError, RecursionError, *odd) as error:
        raise UnresolvedError(expression) from error
    if len(text) > MAX_RESULT:
        raise UnresolvedError("too long")
    return text


@lru_cache(maxsize=512)
def _compiled(expression: str) -> tuple[list[str], Any]:
    """Its variables and Jinja's template; each proof of an edit asks for them again."""
    environment = _environment()
    tree = environment.parse(expression)
    names = [name for name in _names(tree) if name not in environment.globals]
    return names, environment.from_string(tree)


@cache
def _environment() -> Any:
    from jinja2 import StrictUndefined
    from jinja2.sandbox import ImmutableSandboxedEnvironment

    environment = ImmutableSandboxedEnvironment(
        undefined=StrictUndefined, finalize=_written, keep_trailing_newline=True
    )
    environment.filters["bool"] = _as_bool
    environment.filters["join"] = _joined
    environment.filters["mandatory"] = lambda value: value
    environment.filters["ternary"] = lambda value, yes, no: yes if value else no
    return environment


def _names(tree: Any) -> dict[str, None]:
    """The names that the tree asks for.

    Raises UnresolvedError where it does more than pick, default, join and compare.
    """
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


def _written(value: Any) -> Any:
    """As Ansible writes a value into a file; structures are not written but joined."""
    if value is None:
        return ""
    if isinstance(value, (str, int, float)):
        return value
    from jinja2 import Undefined

    if isinstance(value, Undefined):
        return value
    raise UnresolvedError(type(value).__name__)


def _joined(items: Any, separator: Any = "") -> str:
    """Jinja's `join`, which looks at the length before it makes a text."""
    texts = [str(item) for item in items]
    _short(range(sum(map(len, texts)) + len(str(separator)) * len(texts)))
    return str(separator).join(texts)


def _short(data: Any) -> Any:
    if isinstance(data, (str, range)) and len(data) > MAX_RESULT:
        raise UnresolvedError("too long")
    return data


def _as_bool(value: Any) -> bool:
    """Ansible's `bool` filter."""
    return value.lower() in _TRUE if isinstance(value, str) else value in (1, True)
