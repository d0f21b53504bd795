"""Compiled expressions, their scopes, and the values that decided a result.

If `a && b` is false, only its first false operand decides it. `all` is decided by the elements
for which it fails, `exists` by those for which it holds, and an unknown result by its unknown
operands.
"""

from collections.abc import Callable
from typing import Any

from kafkalint.core.phrases import Reason, joined
from kafkalint.core.values import Origin, Provenance, Value
from kafkalint.engine.expression import compiler, field_access, operations
from kafkalint.engine.expression import tree as syntax
from kafkalint.engine.expression.compiler import elements
from kafkalint.engine.expression.parser import parse
from kafkalint.engine.expression.tree import Environment, Run, Tree

_PATHS = (syntax.Name, syntax.Select, syntax.Index)
_LISTS = (tuple, list, frozenset, set)


class Expression:
    """A parsed and compiled expression. Raises ExpressionError where `text` is not one.

    >>> Expression("1 + 1").evaluate({}).data
    2
    """

    __slots__ = ("run", "text", "tree")

    run: Run
    """Plain data where known, an absent or unknown Value where not; see `environment`."""

    def __init__(self, text: str) -> None:
        self.text = text
        self.tree: Tree = parse(text)
        self.run = compiler.compile_tree(self.tree)

    def __str__(self) -> str:
        return self.text

    def evidence(self, environment: Environment) -> Evidence:
        """Return the origins of the values that decide the result."""
        evidence = Evidence()
        reset_budget(environment)
        _gather_evidence(self.tree, environment, evidence)
        return evidence

    def evaluate(self, variables: Environment) -> Value[Any]:
        """Return the result as a Value, with the origins and sensitivity of the deciding values."""
        prepared = environment(**variables)
        result = self.run(prepared)
        evidence = self.evidence(prepared)
        if type(result) is tuple:
            result = _settled(result)
        if type(result) is Value:
            origins = evidence.origins or result.origins
            return Value(None, origins, result.provenance, result.reason, evidence.sensitive)
        reasons = joined("; ", evidence.reasons)
        return Value(
            result, evidence.origins, Provenance.DERIVED, reasons, sensitive=evidence.sensitive
        )


def environment(**variables: Any) -> Environment:
    """Return an evaluation scope with these variables and a full step budget."""
    return {compiler.BUDGET_KEY: compiler.StepBudget(), **variables}


def reset_budget(prepared: Environment) -> None:
    """Reset the step budget of an evaluation scope."""
    prepared[compiler.BUDGET_KEY].remaining = compiler.BUDGET


def _settled(items: tuple[Any, ...]) -> Any:
    """Unwrap the Values in a list, or return the first unknown one. Absent ones become None."""
    plain_items = []
    for item in items:
        plain = _settled(item) if type(item) is tuple else operations.plain(item)
        if type(plain) is Value and not plain.is_absent:
            return plain
        plain_items.append(None if operations.missing(plain) else plain)
    return tuple(plain_items)


class Evidence:
    """The origins and sensitivity of the values that decided a result.

    Attributes:
        explicit: Origins of explicit and derived values.
        supplied: Origins that represent defaults and absent values.
        entities: Origins of entities.
        fields: The fields that were read, each with the origin of its entity.
        reasons: Sources of defaults: "Kafka 4.1 defaults to log.retention.hours=168".
    """

    __slots__ = ("entities", "explicit", "fields", "reasons", "sensitive", "supplied")

    def __init__(self) -> None:
        self.explicit: dict[Origin, None] = {}
        self.supplied: dict[Origin, None] = {}
        self.entities: dict[Origin, None] = {}
        self.fields: set[tuple[Origin | None, str]] = set()
        self.reasons: dict[Reason, None] = {}
        self.sensitive = False

    @property
    def origins(self) -> tuple[Origin, ...]:
        """The origins of the values, explicit ones first; without any, those of the entities."""
        return tuple({**self.explicit, **self.supplied}) or tuple(self.entities)

    def add(self, value: Value[Any], location: Origin | None) -> None:
        """Record a value that was read from the entity at `location`."""
        self.sensitive = self.sensitive or value.sensitive
        missing = value.provenance is Provenance.ABSENT
        origins = self.supplied if missing or value.is_default else self.explicit
        for origin in value.origins or ((location,) if location else ()):
            origins[origin] = None
        if value.reason and value.is_known:
            self.reasons[value.reason] = None

    def add_entities(self, entities: Any) -> None:
        """Record the origins of one or several entities."""
        if type(entities) not in _LISTS:
            entities = (entities,)
        for entity in entities:
            if type(entity) is Value:
                self.add(entity, None)
            else:
                location = field_access.place(entity)
                if location is not None:
                    self.entities[location] = None


def _gather_evidence(
    tree: syntax.Tree, environment: syntax.Environment, evidence: Evidence
) -> None:
    """Add to `evidence` what decided the compiled `tree` in `environment`."""
    _GATHER[type(tree)](tree, environment, evidence)


def _name(tree: syntax.Name, environment: syntax.Environment, evidence: Evidence) -> None:
    evidence.add_entities(environment[tree.name])


def _field(
    tree: syntax.Select | syntax.Index, environment: syntax.Environment, evidence: Evidence
) -> None:
    owner = tree.target.run(environment)
    if not isinstance(tree.target, _PATHS) or type(owner) is Value:
        _gather_evidence(tree.target, environment, evidence)
        if type(owner) is Value:
            return
    location = field_access.place(owner) or _owner_place(tree.target, environment)
    if isinstance(tree, syntax.Select):
        evidence.fields.add((location, tree.field))
    value = tree.raw(environment)
    if type(value) is Value:
        evidence.add(value, location)
        return
    if location is not None and field_access.place(value) is None and type(value) not in _LISTS:
        evidence.entities[location] = None
    evidence.add_entities(value)


def _owner_place(tree: syntax.Tree, environment: syntax.Environment) -> Origin | None:
    """Return the origin of the closest entity in a chain of field accesses."""
    while isinstance(tree, (syntax.Select, syntax.Index)):
        tree = tree.target
        location = field_access.place(tree.run(environment))
        if location is not None:
            return location  # type: ignore[no-any-return]
    return None


def _call(tree: syntax.Call, environment: syntax.Environment, evidence: Evidence) -> None:
    """Gather the operands of a call; only the unknown ones if its result is unknown."""
    undecided = type(tree.run(environment)) is Value
    for operand in tree.arguments:
        if not undecided or type(operand.run(environment)) is Value:
            _gather_evidence(operand, environment, evidence)


def _logic(tree: syntax.Logic, environment: syntax.Environment, evidence: Evidence) -> None:
    result = tree.run(environment)
    decisive = tree.operator == "||"
    for operand in tree.operands:
        value = operand.run(environment)
        if value is result or (type(result) is Value and type(value) is not bool):
            _gather_evidence(operand, environment, evidence)
            if result is decisive:
                return


def _conditional(
    tree: syntax.Conditional, environment: syntax.Environment, evidence: Evidence
) -> None:
    condition = tree.condition.run(environment)
    if condition is True or condition is False:
        _gather_evidence(tree.yes if condition else tree.no, environment, evidence)
    _gather_evidence(tree.condition, environment, evidence)


def _macro(tree: syntax.Macro, environment: syntax.Environment, evidence: Evidence) -> None:
    items = elements(tree.target.run(environment), environment)
    if type(items) is Value:
        _gather_evidence(tree.target, environment, evidence)
        return
    result = tree.run(environment)
    decisive = {"all": False, "exists": True}.get(tree.kind)
    inner = environment.copy()
    has_location = False
    for item in items:
        inner[tree.variable] = item
        has_location = has_location or type(item) is Value or field_access.place(item) is not None
        value = tree.body.run(inner)
        decides = value is result if result is decisive else True
        if decides and (type(result) is not Value or type(value) is Value):
            _gather_evidence(tree.body, inner, evidence)
    if not has_location:  # the items are parts of one value
        _gather_evidence(tree.target, environment, evidence)


_GATHER: dict[type[syntax.Tree], Callable[[Any, syntax.Environment, Evidence], None]] = {
    syntax.Literal: lambda tree, environment, evidence: None,
    syntax.Call: _call,
    syntax.Name: _name,
    syntax.Select: _field,
    syntax.Index: _field,
    syntax.Logic: _logic,
    syntax.Conditional: _conditional,
    syntax.Macro: _macro,
}
