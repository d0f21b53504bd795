"""Evaluation of CloudFormation intrinsic functions and conditions.

https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/intrinsic-function-reference.html
"""

from __future__ import annotations

import base64
import json
import re
from collections.abc import Callable
from functools import reduce
from typing import Any

from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Value, all_of, any_of, negate, unknown
from kafkalint.readers.cloud.assembled_text import assembled, filled
from kafkalint.readers.cloud.cloudformation.stacks import Scope
from kafkalint.readers.cloud.cloudformation.template_values import Place, call_of, evaluate, named
from kafkalint.readers.cloud.resource import Reference, either, plain, used_at
from kafkalint.syntax.numbers import whole_number
from kafkalint.syntax.tree_node import Mapping, Node, Scalar, Sequence

_VARIABLE = regex(r"\$\{(!?)([^{}\s!][^{}]*)\}")
_LETTER = regex(r"[a-f]")


class Encoded(str):
    """A Base64 string that keeps its original value."""

    plain: Value[Any]

    def __new__(cls, before: Value[Any]) -> Encoded:
        """Encode a value as Base64."""
        encoded = super().__new__(cls, base64.b64encode(str(before.data).encode()).decode())
        encoded.plain = before
        return encoded


def result(name: str, argument: Node, scope: Scope, place: Place) -> Value[Any]:
    """Evaluate an intrinsic function; the result is unknown if it needs a deployment."""
    if name in _NODE_FUNCTIONS:
        return _NODE_FUNCTIONS[name](argument, scope, place)
    if name not in _VALUE_FUNCTIONS:
        reason = _DEPLOY_TIME_REASONS.get(name, "not a supported function")
        return unknown(f"{name} {reason}", *place.origins)
    count, function = _VALUE_FUNCTIONS[name]
    values = [evaluate(argument, scope, Place((), place.logical, place.depth))]
    if count > 1:
        values = [*values[0].data] if isinstance(values[0].data, tuple) else []
    if len(values) != count:
        return unknown(f"{name} needs {count} arguments", *place.origins)
    texts = [operand.data for operand in values if isinstance(operand.data, str)]
    if name in _DEFEATS_REDACTION and any(
        secret in text for secret in scope.concealed for text in texts
    ):
        return unknown(f"{name} makes pieces of what is concealed", *place.origins)
    value = function(*values)
    if value is None:
        reason = next((operand.reason for operand in values if operand.reason), "")
        return unknown(reason or f"{name} has invalid arguments", *place.origins)
    return used_at(value, *place.origins)


# Functions with evaluated arguments. They return None for unknown or invalid ones.


def _join(delimiter: Value[Any], items: Value[Any]) -> Value[Any] | None:
    if not isinstance(delimiter.data, str) or not isinstance(items.data, tuple):
        return None
    parts: list[tuple[Value[Any], str]] = []
    for item in items.data:
        parts += [(Value(delimiter.data), "")] if parts else []
        shown = item.data if isinstance(item.data, (str, Reference)) else "?"
        parts.append((item, f"${{{shown}}}" if isinstance(shown, Reference) else shown))
    return assembled(parts, (), Origin(""))


def _split(delimiter: Value[Any], text: Value[Any]) -> Value[Any] | None:
    if not text.is_known or not isinstance(text.data, str) or not delimiter.data:
        return None
    items = text.data.split(str(delimiter.data))
    return Value(tuple(Value(item, text.origins) for item in items), text.origins)


def _select(index: Value[Any], items: Value[Any]) -> Value[Any] | None:
    number = whole_number(index.data) if isinstance(index.data, str) and index.is_known else None
    if number is None or number < 0:
        return None
    if isinstance(items.data, Reference):  # the zones of a region: their names are unknown here
        return Value(Reference(items.data.address, f"{items.data.attribute}[{number}]"))
    if not items.is_known or not isinstance(items.data, tuple):
        return None
    if number >= len(items.data):
        return unknown(f"the list has no item {number}")
    item: Value[Any] = items.data[number]
    return item


def _zones(region: Value[Any]) -> Value[Any]:
    name = region.data if isinstance(region.data, str) and region.is_known else ""
    return Value(Reference(f"data.aws_availability_zones.{name or 'AWS::Region'}", "names"))


def _base64(text: Value[Any]) -> Value[Any] | None:
    return text.with_data(Encoded(text)) if isinstance(text.data, str) else None


def _json(held: Value[Any]) -> Value[Any] | None:
    try:
        return held.with_data(json.dumps(plain(held), separators=(",", ":")))
    except ValueError as error:
        return unknown(str(error) or "part of it is known only after deployment")


def _length(items: Value[Any]) -> Value[Any] | None:
    return items.with_data(str(len(items.data))) if isinstance(items.data, tuple) else None


# Functions with unevaluated arguments.


def _ref(node: Node, scope: Scope, place: Place) -> Value[Any]:
    if not isinstance(node, Scalar):
        return unknown("Ref has no name", *place.origins)
    value = used_at(named(node.text, scope, place), *place.origins)
    is_open = value.is_unknown and value.data is None
    return value.with_data(f"${{{node.text}}}") if is_open else value


def _get_att(node: Node, scope: Scope, place: Place) -> Value[Any]:
    parts = node.items if isinstance(node, Sequence) else [node]
    names = [evaluate(part, scope, place) for part in parts]
    if not all(isinstance(name.data, str) for name in names):
        return unknown("the arguments of Fn::GetAtt are unknown", *place.origins)
    return named(".".join(name.data for name in names), scope, place)


def _sub(node: Node, scope: Scope, place: Place) -> Value[Any]:
    """Evaluate `Fn::Sub`; its variable map takes precedence over names in the template."""
    text, variables = node, {}
    if isinstance(node, Sequence) and node.items:
        text = node.items[0]
        if len(node.items) > 1 and isinstance(node.items[1], Mapping):
            variables = evaluate(node.items[1], scope, Place((), place.logical, place.depth)).data
    if not isinstance(text, Scalar):
        return unknown("Fn::Sub needs a string", *place.origins)
    inner = Place(place.origins[:1], place.logical, place.depth)

    def value(match: re.Match[str], _: Origin) -> Value[Any] | str:
        name = match[2].strip()
        if match[1]:  # ${!Literal}
            return f"${{{name}}}"
        return variables[name] if name in variables else named(name, scope, inner)

    parts = [part for part in filled(text, place.logical, _VARIABLE, value) if part[0].data != ""]
    if len(parts) == 2 and parts[0][1] == "${AWS::Region}" and parts[0][0].is_unknown:
        letter = parts[1][0].data  # it identifies a zone, whatever the region will be
        if isinstance(letter, str) and _LETTER.fullmatch(letter):
            zones = "data.aws_availability_zones.AWS::Region"
            return Value(Reference(zones, f"names[{letter}]"), place.origins)
    return assembled(parts, place.origins, place.origins[0])


def _find_in_map(node: Node, scope: Scope, place: Place) -> Value[Any]:
    items = node.items if isinstance(node, Sequence) else []
    keys = [evaluate(item, scope, Place((), place.logical, place.depth)) for item in items]
    if len(keys) < 3:
        return unknown("Fn::FindInMap needs a mapping and two keys", *place.origins)
    undecided = next((key for key in keys[:3] if not key.is_known), None)
    name = str(keys[0].data)
    entry = scope.template.entry("Mappings", name) if keys[0].is_known else None
    level: list[Node] = [entry.value] if entry is not None else []
    for key in keys[1:3]:
        level = [
            item.value
            for inner in level
            if isinstance(inner, Mapping)
            for item in inner
            if not key.is_known or item.key.text == key.data
        ]
    candidates = [evaluate(found, scope, Place((), f"Mappings.{name}")) for found in level]
    if undecided is None and not candidates:
        if len(keys) > 3 and isinstance(keys[3].data, dict) and "DefaultValue" in keys[3].data:
            return used_at(keys[3].data["DefaultValue"], *place.origins)
        shown = ".".join(str(key.data) for key in keys[:3])
        message = f"Fn::FindInMap finds no {shown} in the template"
        scope.tell(message, place.origins[0], "unreadable")
        return unknown("the mapping has no such key", *place.origins)
    why = undecided or unknown("the key of the mapping is unknown")
    value = reduce(lambda one, other: either(one, other, why), candidates) if candidates else why
    return used_at(value.with_data(None) if value is why else value, *place.origins)


def _if(node: Node, scope: Scope, place: Place) -> Value[Any]:
    """Evaluate `Fn::If`; for an unknown condition, keep the parts equal in both branches."""
    if not isinstance(node, Sequence) or len(node.items) != 3:
        return unknown("Fn::If needs a condition and two values", *place.origins)
    name, first, second = node.items
    decided = condition(name.text if isinstance(name, Scalar) else "", scope)
    if decided.is_known:
        value = evaluate(first if decided.data else second, scope, place)
        return value.at((*value.origins, *decided.origins))
    reason = f"condition {name.text if isinstance(name, Scalar) else ''} is unknown"
    why = unknown(f"{reason}: {decided.reason}", *place.origins)
    return either(evaluate(first, scope, place), evaluate(second, scope, place), why)


# Conditions: true, false or unknown.


def condition(name: str, scope: Scope) -> Value[bool]:
    """Return whether the condition `name` of the template holds."""
    entry = scope.template.entry("Conditions", name)
    if entry is None:
        return unknown(f"the template has no condition {name}", scope.template.anchor)
    logical = f"Conditions.{name}"
    place = Place((entry.origin._replace(logical=logical),), logical)
    return scope.once("Conditions", name, lambda: _evaluate_condition(entry.value, scope, place))


def _evaluate_condition(node: Node, scope: Scope, place: Place) -> Value[bool]:
    scope.budget.spend()
    if isinstance(node, Mapping) and isinstance(inner := node.get("Condition"), Scalar):
        return condition(inner.text, scope)
    name, argument = call_of(node) or ("", node)
    if name == "Condition" and isinstance(argument, Scalar):
        return condition(argument.text, scope)
    items = argument.items if isinstance(argument, Sequence) and place.depth < 60 else []
    if name in ("Fn::Not", "Fn::And", "Fn::Or") and items:
        parts = [
            _evaluate_condition(item, scope, place.inner(item, *place.origins)) for item in items
        ]
        if name == "Fn::Not":
            return negate(parts[0])
        return all_of(parts) if name == "Fn::And" else any_of(parts)
    if name != "Fn::Equals" or len(items) != 2:
        return unknown(f"{name or 'it'} is an unsupported condition", *place.origins)
    one, other = (evaluate(item, scope, Place((), "", place.depth)) for item in items)
    for value in (one, other):
        if not value.is_known:
            return unknown(value.reason, *place.origins, *value.origins)
    try:
        is_same = plain(one) == plain(other)
    except ValueError:
        return unknown("known only after deployment", *place.origins)
    return Value(is_same, (*place.origins, *one.origins, *other.origins))


_NODE_FUNCTIONS: dict[str, Callable[[Node, Scope, Place], Value[Any]]] = {
    "Ref": _ref,
    "Fn::GetAtt": _get_att,
    "Fn::Sub": _sub,
    "Fn::FindInMap": _find_in_map,
    "Fn::If": _if,
}
_DEFEATS_REDACTION = ("Fn::Split", "Fn::Base64")
_VALUE_FUNCTIONS: dict[str, tuple[int, Callable[..., Value[Any] | None]]] = {
    "Fn::Join": (2, _join),
    "Fn::Split": (2, _split),
    "Fn::Select": (2, _select),
    "Fn::GetAZs": (1, _zones),
    "Fn::Base64": (1, _base64),
    "Fn::ToJsonString": (1, _json),
    "Fn::Length": (1, _length),
}
_DEPLOY_TIME_REASONS = {
    "Fn::ImportValue": "imports a value from another stack",
    "Fn::Transform": "is the output of a macro",
    "Fn::Cidr": "is evaluated at deployment",
    "Fn::GetStackOutput": "reads an output of another stack",
}
