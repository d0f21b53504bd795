"""Compilation of a syntax tree to Python closures, one `run` for each node.

A closure returns plain data if its result is known, and a `Value` only if it is absent or unknown.
Origins are not collected here: `Expression.evidence` finds them for the few results that are shown.
"""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

from kafkalint.core.phrases import Reason, phrase
from kafkalint.core.values import Provenance, Value, unknown
from kafkalint.engine.expression import field_access, operations
from kafkalint.engine.expression import tree as syntax
from kafkalint.engine.expression.builtin_functions import FUNCTIONS, METHODS, Function
from kafkalint.engine.expression.operations import not_known, plain
from kafkalint.engine.expression.tree import ExpressionError, suggest_name

BUDGET = 200_000
"""The number of elements that the macros of one evaluation may visit."""
BUDGET_KEY = "<budget>"
"""The key of the `StepBudget` in a scope. It is no identifier, so no expression can read it."""

_ABSENT = Provenance.ABSENT
_UNKNOWN = Provenance.UNKNOWN
_SEQUENCES = (tuple, list, frozenset, set)
_BUDGET_EXCEEDED = unknown(phrase("expression.too-many-steps", limit=BUDGET))


def compile_tree(tree: syntax.Tree) -> syntax.Run:
    """Set the `run` closure of every node of a tree, and return that of the root."""
    tree.run = _COMPILE[type(tree)](tree)
    return tree.run


def _literal(tree: syntax.Literal) -> syntax.Run:
    value = tree.value
    return lambda environment: value


def _name(tree: syntax.Name) -> syntax.Run:
    name = tree.name

    def run(environment: syntax.Environment) -> Any:
        try:
            value = environment[name]
        except KeyError:
            raise ExpressionError(f"unknown name '{name}'", tree.start, tree.end) from None
        return plain(value)

    return run


def _select(tree: syntax.Select) -> syntax.Run:
    """Compile a field access. Calls are inlined because it is the most frequent node."""
    getters: dict[type, field_access.Getter] = {}
    target = compile_tree(tree.target)
    # A field of a variable, such as `topic.name`, skips the closure of its target.
    name = tree.target.name if isinstance(tree.target, syntax.Name) else ""

    def raw(environment: syntax.Environment) -> Any:
        owner = environment.get(name) if name else target(environment)
        read = getters.get(type(owner))
        return read_uncached(environment) if read is None else read(owner)

    def read_uncached(environment: syntax.Environment) -> Any:
        """Read the field of an owner whose class has no cached getter yet."""
        owner = target(environment)
        if owner is None or type(owner) is Value:
            return operations.ABSENT if operations.missing(owner) else owner
        getters[type(owner)] = read = _getter(tree, type(owner))
        return read(owner)

    tree.raw = raw

    def run(environment: syntax.Environment) -> Any:
        owner = environment.get(name)
        read = getters.get(type(owner))
        value = read_uncached(environment) if read is None else read(owner)
        if type(value) is Value:
            provenance = value.provenance
            if provenance is not _ABSENT and provenance is not _UNKNOWN:
                return value.data
        return str(value) if type(value) is Reason else value

    return run if name else lambda environment: plain(raw(environment))


def _getter(tree: syntax.Select, kind: type) -> field_access.Getter:
    getter = field_access.getter(kind, tree.field)
    if getter is None:
        names = field_access.attributes(kind)
        raise ExpressionError(suggest_name(kind.__name__, tree.field, names), tree.start, tree.end)
    return getter


def _index(tree: syntax.Index) -> syntax.Run:
    target = compile_tree(tree.target)
    key = compile_tree(tree.key)

    def raw(environment: syntax.Environment) -> Any:
        owner = target(environment)
        index = key(environment)
        kind = type(owner)
        if kind is dict and type(index) is not Value:
            return owner.get(index, operations.ABSENT)
        if kind in _SEQUENCES or kind is dict or type(index) is Value:
            return operations.element(owner, index)
        if operations.missing(owner):
            return operations.ABSENT
        if kind is Value:
            return owner
        value = field_access.setting(owner, index) if type(index) is str else None
        return operations.mismatch("[]", owner, index) if value is None else value

    tree.raw = raw
    return lambda environment: plain(raw(environment))


def _logic(tree: syntax.Logic) -> syntax.Run:
    operands = [compile_tree(operand) for operand in tree.operands]
    decisive = tree.operator == "||"

    def run(environment: syntax.Environment) -> Any:
        undecided: Any = None
        for operand in operands:
            value = operand(environment)
            if value is decisive:
                return decisive
            if type(value) is not bool and undecided is None:
                undecided = _not_bool(tree.operator, value)
        return not decisive if undecided is None else undecided

    return run


def _not_bool(sign: str, value: Any) -> Value[Any]:
    return not_known(value) if type(value) is Value else operations.mismatch(sign, value)


def _conditional(tree: syntax.Conditional) -> syntax.Run:
    condition = compile_tree(tree.condition)
    yes = compile_tree(tree.yes)
    no = compile_tree(tree.no)

    def run(environment: syntax.Environment) -> Any:
        value = condition(environment)
        if value is True:
            return yes(environment)
        if value is False:
            return no(environment)
        return _not_bool("?", value)

    return run


def _call(tree: syntax.Call) -> syntax.Run:
    run = operations.OPERATORS.get(tree.function)
    if run is None:
        function = _function(tree)
        if function.raw:
            compile_tree(tree.arguments[0])
            return _raw_call(tree, function.run)
        run = function.run
    arguments = [compile_tree(argument) for argument in tree.arguments]
    # The common numbers of arguments get closures of their own, which build no list.
    if len(arguments) == 1:
        only = arguments[0]
        return lambda environment: run(only(environment))
    if len(arguments) != 2:
        return lambda environment: run(*[argument(environment) for argument in arguments])
    first, second = arguments
    if isinstance(tree.arguments[1], syntax.Literal):
        constant = tree.arguments[1].value
        return lambda environment: run(first(environment), constant)
    return lambda environment: run(first(environment), second(environment))


def _function(tree: syntax.Call) -> Function:
    """Return the function that a call refers to. Raises ExpressionError if there is none."""
    table = METHODS if tree.method else FUNCTIONS
    function = table.get(tree.function)
    if function is None:
        category = "method" if tree.method else "function"
        raise ExpressionError(
            f"unknown {category} '{tree.function}'; available: {', '.join(sorted(table))}",
            tree.start,
            tree.start + len(tree.function),
        )
    receivers = 1 if tree.method else 0  # Users do not count it as an argument.
    wanted = len(function.parameters) - receivers
    actual = len(tree.arguments) - receivers
    if actual != wanted:
        noun = "argument" if wanted == 1 else "arguments"
        message = f"'{tree.function}' takes {wanted} {noun}, not {actual}"
        raise ExpressionError(message, tree.start, tree.end)
    return function


def _raw_call(tree: syntax.Call, function: Callable[[Any], Any]) -> syntax.Run:
    argument = tree.arguments[0]
    if isinstance(argument, syntax.Index) and tree.function == "is_set":
        return _is_set_setting(argument, function)
    if isinstance(argument, (syntax.Select, syntax.Index)):
        raw = argument.raw
        return lambda environment: function(raw(environment))
    if isinstance(argument, syntax.Name):
        name = argument.name
        return lambda environment: function(environment[name])
    raise ExpressionError(
        f"'{tree.function}' takes a field or setting: {tree.function}(broker.rack)",
        argument.start,
        argument.end,
    )


def _is_set_setting(argument: syntax.Index, function: Callable[[Any], Any]) -> syntax.Run:
    target = argument.target.run
    key = argument.key.run
    raw = argument.raw

    def run(environment: syntax.Environment) -> Any:
        owner = target(environment)
        if hasattr(owner, "settings"):
            return field_access.is_set(owner, key(environment))
        return function(raw(environment))

    return run


@dataclass
class StepBudget:
    """The elements that macros may still visit. All copies of a scope share one budget."""

    remaining: int = BUDGET


def elements(items: Any, environment: syntax.Environment) -> Any:
    """Return the elements to iterate and charge them to the budget; a Value if they are unknown."""
    if type(items) is dict:
        items = tuple(items)
    elif type(items) not in _SEQUENCES:
        return not_known(items) if type(items) is Value else operations.mismatch("all", items)
    budget: StepBudget = environment[BUDGET_KEY]
    budget.remaining -= len(items) + 1
    return items if budget.remaining > 0 else _BUDGET_EXCEEDED


_RESULT: dict[str, Callable[[list[Any]], Any]] = {
    "all": lambda collected: True,
    "exists": lambda collected: False,
    "exists_one": lambda collected: len(collected) == 1,
    "filter": tuple,
    "map": tuple,
}
"""The result of each macro from the collected elements, if none ended it early."""


def _macro(tree: syntax.Macro) -> syntax.Run:
    """Compile a macro. An unknown element makes it unknown, unless another one decides it."""
    target = compile_tree(tree.target)
    body = compile_tree(tree.body)
    variable = tree.variable
    result = _RESULT[tree.kind]
    is_map = tree.kind == "map"
    # The result of the body that ends the loop. For other macros, no result is this object.
    decisive = {"all": False, "exists": True}.get(tree.kind, object())

    def run(environment: syntax.Environment) -> Any:
        items = elements(target(environment), environment)
        if type(items) is Value:
            return items
        inner = environment.copy()
        collected: list[Any] = []
        undecided: Any = None
        for item in items:
            inner[variable] = item
            value = body(inner)
            if value is decisive:
                return decisive
            if is_map:
                collected.append(value)
            elif value is True:
                collected.append(item)
            elif value is not False and undecided is None:
                undecided = _not_bool(tree.kind, value)
        return result(collected) if undecided is None else undecided

    return run


_COMPILE: dict[type[syntax.Tree], Callable[[Any], syntax.Run]] = {
    syntax.Literal: _literal,
    syntax.Name: _name,
    syntax.Select: _select,
    syntax.Index: _index,
    syntax.Logic: _logic,
    syntax.Conditional: _conditional,
    syntax.Call: _call,
    syntax.Macro: _macro,
}
