"""Parsing of variable type constraints and conversion of values to them."""

from __future__ import annotations

from typing import Any, NamedTuple

from kafkalint.core.errors import InputError
from kafkalint.core.values import Value
from kafkalint.readers.cloud.resource import Reference
from kafkalint.readers.cloud.terraform.evaluation import values as tf
from kafkalint.readers.cloud.terraform.evaluation.scope import Scope
from kafkalint.syntax import hcl
from kafkalint.syntax.hcl import tree
from kafkalint.syntax.text import Text


class Field(NamedTuple):
    """An attribute of an object type; `default` only where it is optional."""

    type: Type
    optional: bool = False
    default: tree.Expression | None = None


class Type(NamedTuple):
    """A constraint: its kind, what its items are, and the attributes of an object."""

    kind: str  # "any", "string", "number", "bool", "list", "set", "map", "object", "tuple"
    of: Type | None = None
    fields: dict[str, Field] | None = None
    items: tuple[Type, ...] = ()


ANYTHING, STRING, NUMBER, BOOL = (Type(kind) for kind in ("any", "string", "number", "bool"))
_SIMPLE = {"string": STRING, "number": NUMBER, "bool": BOOL}
_COLLECTION_KINDS = frozenset({"list", "set", "map"})


def read(expression: tree.Expression | None) -> Type:
    """Parse a type constraint, falling back to `any` if it is invalid."""
    if isinstance(expression, tree.Literal) and isinstance(expression.value, str):
        try:  # legacy syntax: `type = "map"`
            expression = hcl.read_expression(Text("", expression.value))
        except InputError:
            return ANYTHING
    if isinstance(expression, tree.Name):
        is_bare = expression.name in _COLLECTION_KINDS
        return Type(expression.name, ANYTHING) if is_bare else _simple(expression.name)
    if not isinstance(expression, tree.Call) or not expression.arguments:
        return ANYTHING
    argument = expression.arguments[0]
    if expression.name in _COLLECTION_KINDS:
        return Type(expression.name, read(argument))
    if expression.name == "object" and isinstance(argument, tree.Object):
        return Type("object", fields=_fields(argument))
    if expression.name == "tuple" and isinstance(argument, tree.List):
        return Type("tuple", items=tuple(read(item) for item in argument.items))
    return ANYTHING


def _simple(name: str) -> Type:
    return _SIMPLE.get(name, ANYTHING)


def _fields(declaration: tree.Object) -> dict[str, Field]:
    fields: dict[str, Field] = {}
    for element in declaration.elements:
        if isinstance(element.key, tree.Literal):
            value = element.value
            if isinstance(value, tree.Call) and value.name == "optional" and value.arguments:
                inner, *default = value.arguments
                field = Field(read(inner), True, default[0] if default else None)
            else:
                field = Field(read(value))
            fields[str(element.key.value)] = field
    return fields


def convert(value: Value[Any], to: Type) -> Value[Any]:
    """Convert a value to a type.

    Raises EvaluationError on a type mismatch, and NotKnown if a set has unknown items.
    """
    data = value.data
    if not value.is_known or data is None or to.kind == "any" or isinstance(data, Reference):
        return value
    if to.kind == "string":
        return value if isinstance(data, str) else value.map(tf.to_text)
    if to.kind == "number":
        return value.map(tf.to_number)
    if to.kind == "bool":
        return value.map(tf.to_bool)
    if to.kind == "object":
        members = tf.to_map(data)
        fields = (to.fields or {}).items()
        return value.with_data({name: _member(members, name, field) for name, field in fields})
    if to.kind == "tuple":
        if len(tf.to_list(data)) != len(to.items):
            raise tf.EvaluationError(f"expected a tuple of {len(to.items)}")
        return value.with_data(tuple(map(convert, data, to.items)))
    of = to.of or ANYTHING
    held = tf.to_map(data).values() if to.kind == "map" else tf.to_list(data)
    items = [convert(item, of) for item in (tf.unified(held) if of is ANYTHING else held)]
    if to.kind == "map":
        return value.with_data(dict(zip(data, items, strict=True)))
    if to.kind == "list":
        return value.with_data(tuple(items))
    return value.with_data(tf.Set(items) if isinstance(data, tf.Set) else tf.as_set(items).data)


def _member(members: dict[str, Value[Any]], name: str, field: Field) -> Value[Any]:
    member = members.get(name)
    if member is None and not field.optional:
        raise tf.EvaluationError(f"missing attribute {name}")
    if field.default and (member is None or (member.is_known and member.data is None)):
        from kafkalint.readers.cloud.terraform.evaluation.evaluator import evaluate

        member = evaluate(field.default, Scope())
    return convert(member, field.type) if member is not None else Value(None)
