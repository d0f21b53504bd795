"""The branches of `Fn::If` and the entries of `Mappings` that properties may select."""

from collections.abc import Iterator
from contextlib import suppress
from typing import NamedTuple

from kafkalint.core.limits import BudgetExceeded
from kafkalint.core.values import Value
from kafkalint.interpreters.stacks.resource import Alternative
from kafkalint.readers.cloudformation.evaluation import (
    Location,
    StackContext,
    call_of,
    condition,
    evaluate,
)
from kafkalint.syntax.tree_node import Mapping, Node, Scalar, Sequence


class _Use(NamedTuple):
    """A node that may supply the property at `path`.

    Attributes:
        is_selected: False if it is in a branch that these parameters do not select.
        is_operand: Whether it is inside a function, whose keys are no part of the path.
    """

    node: Node
    scope: StackContext
    path: str = ""
    is_selected: bool = True
    is_operand: bool = False

    @property
    def value(self) -> Value[object]:
        """The evaluated node."""
        return evaluate(self.node, self.scope, Location((), self.path))


def alternatives(scopes: list[StackContext], address: str) -> list[tuple[str, Alternative]]:
    """Return the alternatives of a resource, each with the path of its property."""
    name = address.rpartition(".")[2]
    pending = []
    for scope in scopes:
        entry = scope.template.entry("Resources", name)
        properties = entry.value.get("Properties") if entry else None
        if properties is not None and scope.prefix + name == address:
            pending.append(_Use(properties, scope))
    found = []
    with suppress(BudgetExceeded):
        for use in pending:  # grows while it runs
            use.scope.budget.spend()
            choices = list(_choices(use))
            for key, choice in choices:
                found.append((use.path, Alternative(key, choice.value, choice.is_selected)))
            pending += [choice for _, choice in choices] or _inputs(use)
    return found


def _choices(use: _Use) -> Iterator[tuple[str, _Use]]:
    function, argument = call_of(use.node) or ("", None)
    operands = argument.items if isinstance(argument, Sequence) else []
    if function == "Fn::FindInMap" and not all(map(_is_literal, operands[:3])):
        yield from _entries(use, operands[:3])
    elif function == "Fn::If" and len(operands) == 3 and isinstance(operands[0], Scalar):
        holds = condition(operands[0].text, use.scope)
        for result, node in zip((True, False), operands[1:], strict=True):
            is_selected = use.is_selected and holds.or_else(result) == result
            yield str(result), use._replace(node=node, is_selected=is_selected)


def _entries(use: _Use, keys: list[Node]) -> list[tuple[str, _Use]]:
    """Return the entries of `Mappings` at a path, in which a computed key stands for any."""
    reached = [("", use._replace(node=use.scope.template.sections["Mappings"]))]
    for key in keys:
        text = use._replace(node=key).value.or_else(None)
        parents = reached
        reached = []
        for prefix, parent in parents:
            for entry in parent.node if isinstance(parent.node, Mapping) else ():
                matches = text in (None, entry.key.text)
                child = parent._replace(
                    node=entry.value, is_selected=parent.is_selected and matches
                )
                if not _is_literal(key):
                    reached.append((f"{prefix}.{entry.key.text}", child))
                elif matches:
                    reached.append((prefix, child))
    return reached


def _is_literal(node: Node) -> bool:
    return call_of(node) is None


def _inputs(use: _Use) -> Iterator[_Use]:
    """Yield the members of a node, the operand of its function, or what a parent stack passes."""
    function, argument = call_of(use.node) or ("", None)
    if function == "Ref" and isinstance(argument, Scalar) and use.scope.caller:
        parent, resource = use.scope.caller
        if passed := resource.entry("Properties", "Parameters", argument.text):
            yield use._replace(node=passed.value, scope=parent)
    elif argument is not None:
        yield use._replace(node=argument, is_operand=True)
    elif isinstance(use.node, Sequence):
        yield from (use._replace(node=item) for item in use.node.items)
    elif isinstance(use.node, Mapping):
        for entry in use.node:
            path = use.path if use.is_operand else f"{use.path}.{entry.key.text}"
            yield use._replace(node=entry.value, path=path.removeprefix("."))
