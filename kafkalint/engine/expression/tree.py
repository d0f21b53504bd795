"""The syntax tree of an expression, and errors at its positions."""

import typing
from collections.abc import Callable, Iterable
from dataclasses import field
from typing import Any

from kafkalint.core.errors import did_you_mean
from kafkalint.core.record import Syntax

type Environment = dict[str, Any]
"""The entities or plain data of variables by name, and the step budget (`compiler.BUDGET_KEY`)."""

type Run = Callable[[Environment], Any]
"""Evaluates one node: plain data where known, an absent or unknown Value where not."""


class Tree(Syntax):
    """A node of the tree, from offset `start` to `end`.

    `compiler` gives it `run`, and `raw` to fields and elements, which gives Values as such.
    """

    start: int
    end: int
    raw: Run = field(init=False)
    run: Run = field(init=False)


class Literal(Tree):
    """An int, float, str, bool or None."""

    value: Any


class Name(Tree):
    """A variable."""

    name: str


class Select(Tree):
    """`target.field`."""

    target: Tree
    field: str


class Index(Tree):
    """`target[key]`."""

    target: Tree
    key: Tree


class Logic(Tree):
    """`a && b && c` or `a || b || c`."""

    operator: str
    operands: tuple[Tree, ...]


class Conditional(Tree):
    """`condition ? yes : no`."""

    condition: Tree
    yes: Tree
    no: Tree


class Call(Tree):
    """`function(a, b)`; a method call `a.function(b)` has its target as first argument.

    So has what an operator does ("+", "!", "-x" for a sign), and a list ("[]").
    """

    function: str
    arguments: tuple[Tree, ...]
    method: bool = False


MacroKind = typing.Literal["all", "exists", "exists_one", "filter", "map"]


class Macro(Tree):
    """`target.all(variable, body)` and its like."""

    kind: MacroKind
    target: Tree
    variable: str
    body: Tree


class ExpressionError(Exception):
    """`start` and `end` are offsets into the expression's text, in code points."""

    def __init__(self, message: str, start: int, end: int = -1, remedy: str = "") -> None:
        super().__init__(message)
        self.message = message
        self.start = start
        self.end = max(end, start + 1)
        self.remedy = remedy

    def shifted(self, offset: int) -> ExpressionError:
        """Return a copy whose offsets are increased by `offset`."""
        return ExpressionError(self.message, self.start + offset, self.end + offset, self.remedy)


def suggest_name(what: str, name: str, choices: Iterable[str]) -> str:
    """Return the message for an unknown field, with the closest and the available names."""
    known = sorted(choices)
    listed = f"available: {', '.join(known)}" if len(known) <= 40 else ""
    more = " ".join(filter(None, (did_you_mean(name, known), listed)))
    return f"{what} has no '{name}'; {more}".rstrip("; ")
