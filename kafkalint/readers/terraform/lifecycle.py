"""The `lifecycle` block of a resource."""

from collections.abc import Iterator

from kafkalint.core.values import Value
from kafkalint.interpreters.stacks.resource import Reference, walk_values
from kafkalint.model.kinds import Guard
from kafkalint.model.provisioning import Lifecycle, Trigger
from kafkalint.readers.terraform.evaluation.evaluator import evaluate_or_unknown
from kafkalint.readers.terraform.evaluation.scope import Scope
from kafkalint.readers.terraform.evaluation.values import unknown_from
from kafkalint.readers.terraform.module import Module
from kafkalint.readers.terraform.module_files import has_flag
from kafkalint.syntax.hcl.tree import Block, Body, Expression, GetAttribute, Index, List, Name


def _body(resource: Block) -> Body:
    blocks = resource.body.of_type("lifecycle")
    return next((block.body for block in blocks), Body(()))


def _items(resource: Block, name: str) -> list[Expression]:
    expression = _body(resource).expression(name)
    if isinstance(expression, List):
        return expression.items
    return [expression] if expression else []


def lifecycle_of(resource: Block) -> Lifecycle:
    """Return how the instances of a resource are deleted. Terraform accepts only literals."""
    body = _body(resource)
    return Lifecycle(
        forgets=has_flag(body, "destroy", False),
        creates_first=has_flag(body, "create_before_destroy", True),
    )


def ignored_changes(resource: Block) -> str:
    """Return the paths in `ignore_changes`, separated by spaces."""
    return " ".join(path.source for path in _items(resource, "ignore_changes"))


def guards(module: Module, resource: Block, scope: Scope) -> dict[Guard, Value[bool]]:
    """Return its protections. `prevent_destroy` is unknown if Terragrunt may set it."""
    attributes = _body(resource).attributes
    found: dict[Guard, Value[bool]] = {}
    if attribute := attributes.get("prevent_destroy"):
        value = evaluate_or_unknown(attribute.value, scope)
        found["prevent_destroy"] = value.at((attribute.origin,))
    elif module.root.in_units:
        found["prevent_destroy"] = unknown_from(module.root.incomplete_reason)
    if lifecycle_of(resource).forgets:
        found["retain_replaced"] = Value(True, (attributes["destroy"].origin,))
    return found


def triggers(resource: Block, scope: Scope) -> Iterator[Trigger]:
    """Yield the instances that `replace_triggered_by` names, each with the named attribute."""
    for item in _items(resource, "replace_triggered_by"):
        names: list[str] = []
        while isinstance(item, GetAttribute | Index) and not _is_resource(item):
            if isinstance(item, GetAttribute):
                names.insert(0, item.name)
            elif isinstance(key := evaluate_or_unknown(item.key, scope).known_part, str):
                names.insert(0, key)
            item = item.of
        for value in walk_values(evaluate_or_unknown(item, scope)):
            if isinstance(value.known_part, Reference):
                yield Trigger(value.known_part.address, ".".join(names))


def _is_resource(expression: Expression) -> bool:
    """Return whether an expression is `TYPE.NAME`, with or without an instance key."""
    named = expression.of if isinstance(expression, Index) else expression
    return isinstance(named, GetAttribute) and isinstance(named.of, Name)
