"""Compose variable interpolation: `$X`, `${X}`, `${X:-default}` and related forms.

An undefined variable without a default remains as `${X}`. Compose would substitute an empty
string, but scripts and CI often set such variables. `a$X` becomes `a${X-}`, because the dollar
sign may be a literal part of a password.
"""

import re
from collections.abc import Mapping
from typing import NamedTuple

from kafkalint.core.limits import Budget
from kafkalint.core.regex import regex
from kafkalint.core.values import Origin

MAX_DEPTH = 20
"""The maximum nesting of defaults; deeper references remain unexpanded."""

_DOLLAR = regex(r"\$(?:(\$)|([A-Za-z_][A-Za-z0-9_]*)|(\{))")
_EXPRESSION = regex(r"([A-Za-z_][A-Za-z0-9_]*)(?:(:?[-?+])(.*))?\Z", re.DOTALL)
_BRACE = regex(r"[{}]")


class VariableValue(NamedTuple):
    """A variable's value and its origins, such as a `.env` line.

    `is_doubtful` means that its file may not be passed to Compose.
    """

    text: str
    origins: tuple[Origin, ...] = ()
    is_doubtful: bool = False


type Variables = Mapping[str, VariableValue]


def interpolate(text: str, variables: Variables, budget: Budget) -> VariableValue:
    """Substitute the resolvable variables in `text` and collect their origins.

    Raises:
        BudgetExceeded: The expansion exceeds `budget`.
    """
    if "$" not in text:
        return VariableValue(text)
    used: list[Origin] = []
    resolved = _Resolver(variables, budget, used).resolve(text, 0)
    return VariableValue(resolved, tuple(dict.fromkeys(used)))


def is_one_reference(text: str) -> bool:
    """Return whether a text is nothing but a variable, with or without a default."""
    match = _DOLLAR.match(text)
    if match is None:
        return False
    _, name, brace = match.groups()
    if brace:
        return _closing_braces(text).get(match.end() - 1) == len(text) - 1
    return bool(name) and match.end() == len(text)


class _Resolver:
    """An interpolator that records the origins of substituted variables in `used`."""

    def __init__(self, variables: Variables, budget: Budget, used: list[Origin]) -> None:
        self.variables = variables
        self.budget = budget
        self.used = used

    def resolve(self, text: str, depth: int) -> str:
        self.budget.write(len(text))
        pieces: list[str] = []
        closing = _closing_braces(text)
        position = 0
        while match := _DOLLAR.search(text, position):
            pieces.append(text[position : match.start()])
            escaped, name, brace = match.groups()
            position = match.end()
            if escaped:
                pieces.append("$")
            elif name:
                before = text[max(match.start() - 1, 0) : match.start()]
                pieces.append(self._variable(name, "-" if before.isalnum() else ""))
            elif brace:
                end = closing.get(match.end() - 1)
                expression = _EXPRESSION.match(text[match.end() : end]) if end else None
                if end is None or expression is None or depth >= MAX_DEPTH:
                    pieces.append(match[0])
                else:
                    pieces.append(self._expression(expression, depth))
                    position = end + 1
        pieces.append(text[position:])
        return "".join(pieces)

    def _variable(self, name: str, mark: str = "") -> str:
        value = self.variables.get(name)
        if value is None:
            return f"${{{name}{mark}}}"
        self._use(value)
        self.budget.write(len(value.text))
        return value.text

    def _expression(self, expression: re.Match[str], depth: int) -> str:
        name, operator, operand = expression.groups()
        value = self.variables.get(name)
        fills = value is not None and (value.text != "" or not (operator or "").startswith(":"))
        if operator in ("-", ":-") and not fills:
            return self.resolve(operand, depth + 1)
        may_be_unset = value is not None and value.is_doubtful and operator not in (None, "?", ":?")
        if value and may_be_unset and ("+" in operator or operand != value.text):
            return f"${{{name}}}"
        if operator in ("+", ":+") and value is not None:
            self._use(value)
            return self.resolve(operand, depth + 1) if fills else ""
        return self._variable(name)

    def _use(self, value: VariableValue) -> None:
        self.budget.spend(1 + len(value.origins))
        self.used.extend(value.origins)


def _closing_braces(text: str) -> dict[int, int]:
    """Map the index of every `{` to the index of its `}`."""
    pairs: dict[int, int] = {}
    opened: list[int] = []
    for match in _BRACE.finditer(text):
        if match[0] == "{":
            opened.append(match.start())
        elif opened:
            pairs[opened.pop()] = match.start()
    return pairs
