"""The branches of conditionals and the entries of maps that a resource's arguments may select."""

from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress
from dataclasses import fields
from typing import NamedTuple

from kafkalint.core.limits import BudgetExceeded
from kafkalint.core.values import Value
from kafkalint.interpreters.stacks.resource import Alternative
from kafkalint.readers.terraform import bodies
from kafkalint.readers.terraform.evaluation.evaluator import evaluate_or_unknown
from kafkalint.readers.terraform.evaluation.scope import Scope
from kafkalint.readers.terraform.module import DeclaredBlock, Module, RootModule
from kafkalint.syntax.hcl import tree

_MAX_CONDITION_STEPS = 5  # Our limit on negations and definitions, which may be circular.
_PASSING_FUNCTIONS = frozenset({"merge", "try", "coalesce", "tomap"})
"""The functions whose results have the members of their arguments."""


class Use(NamedTuple):
    """An expression that may supply an argument.

    Attributes:
        members: The path of the only part of its value that is used.
        is_selected: False if it is in a branch that these variables do not select.
    """

    expression: tree.Expression
    scope: Scope
    members: tuple[str, ...] = ()
    is_selected: bool = True

    def value_of(self, expression: tree.Expression) -> Value[object]:
        """Evaluate an expression in the same scope."""
        return evaluate_or_unknown(expression, self.scope)


def alternatives(root: RootModule, address: str) -> list[tuple[str, Alternative]]:
    """Return the alternatives of a resource or an unread module call, each with its argument."""
    declared = root.registry.get(address)
    if address in root.unread_inputs:
        declared, _ = root.unread_inputs[address]
    if not isinstance(declared, DeclaredBlock):
        return []
    found = []
    with suppress(BudgetExceeded):
        for path, expression in expressions(declared.block.body):
            found += [(path, item) for item in _search(Use(expression, declared.scope))]
    return found


def expressions(body: tree.Body, prefix: str = "") -> Iterator[tuple[str, tree.Expression]]:
    """Yield the path and the expression of each argument of a block, except meta-arguments."""
    for name, attribute in body.attributes.items():
        if name not in bodies.META:
            yield prefix + name, attribute.value
    for block in body.blocks:
        if block.type == "dynamic" and block.labels:
            path = prefix + block.labels[0]
            if collection := block.body.expression("for_each"):
                yield path, collection
            for content in block.body.of_type("content"):
                yield from expressions(content.body, f"{path}.")
        elif block.type not in bodies.META:
            yield from expressions(block.body, f"{prefix}{block.type}.")


def reachable(starts: Iterable[Use], step: Callable[[Use], list[Use]]) -> Iterator[Use]:
    """Yield the expressions and all to which `step` leads, each once. Raises BudgetExceeded."""
    pending = list(starts)
    seen = set()
    while pending:
        use = pending.pop()
        if use in seen:
            continue
        seen.add(use)
        use.scope.world.budget.spend(1 + len(use.members))
        pending += step(use)
        yield use


def sources(use: Use) -> list[Use]:
    """Return the definition of a local value or a passed variable, or else all operands."""
    match use.expression:
        case tree.GetAttribute(of=tree.Name(name=namespace), name=name):
            return _definitions(use, namespace, name)
    return [use._replace(expression=operand) for operand in _operands(use.expression)]


def passed_on(use: Use) -> list[Use]:
    """Return the expressions whose value an expression may have, unchanged."""
    match use.expression:
        case tree.GetAttribute(of=tree.Name(name=namespace), name=name):
            return _definitions(use, namespace, name)
        case tree.Conditional():
            return list(_branches(use))
        case tree.Template(wraps=tree.Expression() as wrapped):
            return [use._replace(expression=wrapped)]
    return []


def _search(start: Use) -> Iterator[Alternative]:
    """Yield the alternatives of an expression and of its inputs. Raises BudgetExceeded."""
    for use in reachable([start], _inputs):
        module = use.scope.world
        if isinstance(module, Module) and module.published:
            continue
        for key, value, is_selected in _choices(use):
            if (part := _part(value, use.members)) is not None:
                yield Alternative(key, part, is_selected and use.is_selected)


def _choices(use: Use) -> Iterator[Alternative]:
    for case, branch in zip(_cases(use), _branches(use), strict=True):
        value = use.value_of(branch.expression)
        yield Alternative(case, value.at((branch.expression.origin,)), branch.is_selected)
    lookup = _lookup(use.expression)
    if lookup is None or isinstance(lookup.key, tree.Literal):
        return
    entries = use.value_of(lookup.collection).known_part
    key = use.value_of(lookup.key)
    if not isinstance(entries, dict):
        return
    for name, entry in entries.items():
        yield Alternative(name, entry, key.is_unknown or str(key.known_part) == name)
    if lookup.default is not None:
        default = use.value_of(lookup.default).at((lookup.default.origin,))
        yield Alternative("", default, str(key.known_part) not in entries)


def _cases(use: Use) -> tuple[str, ...]:
    """Return the keys that a map would have for the branches: "prod" and "" for `x == "prod"`."""
    if not isinstance(use.expression, tree.Conditional):
        return ()
    condition = use._replace(expression=use.expression.condition)
    is_negated = False
    key = "true"
    for _ in range(_MAX_CONDITION_STEPS):
        match condition.expression:
            case tree.Unary(operator="!", operand=operand):
                is_negated = not is_negated
                condition = condition._replace(expression=operand)
            case tree.GetAttribute(of=tree.Name(name=namespace), name=name):
                condition = next(iter(_definitions(condition, namespace, name)), condition)
            case tree.Binary(operator="==" | "!=" as operator, left=left, right=right):
                is_negated ^= operator == "!="
                compared = left if isinstance(left, tree.Literal) else right
                key = str(condition.value_of(compared).known_part)
                break
    return ("", key) if is_negated else (key, "")


def _branches(use: Use) -> Iterator[Use]:
    """Yield the branches of a conditional. With an unknown condition, both are evaluated."""
    conditional = use.expression
    if not isinstance(conditional, tree.Conditional):
        return
    result = str(use.value_of(conditional.condition).known_part).lower()
    for branch, opposite in ((conditional.yes, "false"), (conditional.no, "true")):
        yield use._replace(expression=branch, is_selected=use.is_selected and result != opposite)


class _Lookup(NamedTuple):
    collection: tree.Expression
    key: tree.Expression
    default: tree.Expression | None = None


def _lookup(expression: tree.Expression) -> _Lookup | None:
    match expression:
        case tree.Index(of=collection, key=key):
            return _Lookup(collection, key)
        case tree.Call(name="lookup", arguments=arguments) if len(arguments) in (2, 3):
            return _Lookup(*arguments)
    return None


def _inputs(use: Use) -> list[Use]:
    """Return the expressions from which the used part of a value comes."""
    if lookup := _lookup(use.expression):
        key = str(use.value_of(lookup.key).known_part)
        return [use._replace(expression=lookup.collection, members=(key, *use.members))]
    match use.expression:
        case tree.Conditional():
            return list(_branches(use))
        case tree.GetAttribute(of=tree.Name(name=namespace), name=name):
            return _definitions(use, namespace, name)
        case tree.GetAttribute(of=owner, name=name):
            return [use._replace(expression=owner, members=(name, *use.members))]
        case tree.Object(elements=elements) if use.members:
            name = use.members[0]
            named = [item for item in elements if use.value_of(item.key).known_part == name]
            return [use._replace(expression=item.value, members=use.members[1:]) for item in named]
        case tree.Call(name=name, arguments=arguments) if name in _PASSING_FUNCTIONS:
            return [use._replace(expression=argument) for argument in arguments]
    return [use._replace(expression=operand, members=()) for operand in _operands(use.expression)]


def _definitions(use: Use, namespace: str, name: str) -> list[Use]:
    module = use.scope.world
    if not isinstance(module, Module):
        return []
    if namespace == "local" and (local := module.configuration.locals.get(name)):
        return [use._replace(expression=local.value, scope=module.scope)]
    if namespace == "var" and (passed := (module.call_arguments or {}).get(name)):
        return [use._replace(expression=passed.attribute.value, scope=passed.scope)]
    return []


def _operands(piece: tree.Piece) -> Iterator[tree.Expression]:
    for field in fields(piece):
        content = getattr(piece, field.name)
        for child in content if isinstance(content, list) else [content]:
            if isinstance(child, tree.Expression):
                yield child
            elif isinstance(child, tree.Piece):
                yield from _operands(child)


def _part(value: Value[object], members: tuple[str, ...]) -> Value[object] | None:
    for name in members:
        entries = value.known_part
        if not isinstance(entries, dict):
            break
        if name not in entries:
            return None
        value = entries[name]
    return value
