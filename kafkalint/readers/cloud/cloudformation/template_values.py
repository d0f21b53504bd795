"""Evaluation of literals, references and function calls in CloudFormation templates.

Literals are strings, as in CloudFormation. Values that need a deployment are unknown.
"""

from __future__ import annotations

from copy import copy
from typing import Any, NamedTuple

from kafkalint.core.values import Origin, Value, unknown
from kafkalint.readers.cloud.assembled_text import written
from kafkalint.readers.cloud.cloudformation.stacks import Scope
from kafkalint.readers.cloud.cloudformation.template_sections import scalar_text
from kafkalint.readers.cloud.resource import Reference, snake, used_at
from kafkalint.syntax.tree_node import Mapping, Node, Scalar, Sequence

MAX_DEPTH = 80
UNDEFINED = " is not a parameter or resource of the template"
_SHORT_FORMS = {"!Ref": "Ref", "!Condition": "Condition"}
_PSEUDO = {
    "AWS::AccountId": "depends on the AWS account",
    "AWS::NotificationARNs": "set at deployment",
    "AWS::Partition": "depends on the AWS region",
    "AWS::Region": "depends on the AWS region",
    "AWS::StackId": "known only after deployment",
    "AWS::StackName": "the stack name is set at deployment",
    "AWS::URLSuffix": "depends on the AWS region",
}


class NoValue:
    """The value of `AWS::NoValue`, which unsets a property."""


NO_VALUE = NoValue()


class Place(NamedTuple):
    """The origins, logical path and nesting depth of a value."""

    origins: tuple[Origin, ...]
    logical: str
    depth: int = 0

    def inner(self, node: Node, *origins: Origin) -> Place:
        """Return the location of a nested value; `origins` default to the node's position."""
        origins = origins or (Origin(node.path, node.span, self.logical),)
        return Place(origins, self.logical, self.depth + 1)


def call_of(node: Node) -> tuple[str, Node] | None:
    """Return the function name and argument of a short- or long-form call, or None."""
    if node.tag.startswith("!") and not node.tag.startswith("!!"):
        argument = copy(node)
        argument.tag = ""
        return _SHORT_FORMS.get(node.tag, f"Fn::{node.tag[1:]}"), argument
    if isinstance(node, Mapping) and len(node.entries) == 1:
        ((name, entry),) = node.entries.items()
        if name == "Ref" or (name.startswith("Fn::") and name.count("::") == 1):
            return name, entry.value
    return None


def evaluate(node: Node, scope: Scope, place: Place) -> Value[Any]:
    """Evaluate a template node to nested Values."""
    scope.budget.spend()
    if place.depth > MAX_DEPTH:
        return unknown(f"nested more than {MAX_DEPTH} levels deep", *place.origins)
    call = call_of(node)
    if call is not None:
        from kafkalint.readers.cloud.cloudformation.intrinsic_functions import result

        return result(*call, scope, place.inner(node, *place.origins))
    origins = place.origins or (Origin(node.path, node.span, place.logical),)
    if isinstance(node, Scalar):
        text = scalar_text(node)
        if "{{resolve:" in text:
            reason = "resolved from Parameter Store or Secrets Manager at deployment"
            return unknown(reason, *origins)
        return Value(None if node.is_null else written(node, text, place.logical), origins)
    if isinstance(node, Sequence):
        items = []
        for index, item in enumerate(node.items):
            at = Place((), f"{place.logical}[{index}]", place.depth + 1)
            value = evaluate(item, scope, at)
            via = node.via.get(index)
            items.append(value.at((*value.origins, via)) if via else value)
        return Value(tuple(item for item in items if item.data is not NO_VALUE), origins)
    members: dict[str, Value[Any]] = {}
    for entry in node if isinstance(node, Mapping) else ():
        name = entry.key.text
        if name.startswith(("Fn::Transform", "Fn::ForEach::")):
            return unknown(f"{name} can extend it at deployment", *origins)
        logical = f"{place.logical}.{name}"
        at = Place((entry.origin._replace(logical=logical), *entry.via), logical, place.depth + 1)
        members[name] = evaluate(entry.value, scope, at)
    return Value({k: v for k, v in members.items() if v.data is not NO_VALUE}, origins)


def named(name: str, scope: Scope, place: Place) -> Value[Any]:
    """Resolve the target of `Ref` or `Fn::GetAtt`, such as "Cluster.Arn".

    An undefined name is unknown and adds a notice.
    """
    resource, _, attribute = name.partition(".")
    if name == "AWS::NoValue":
        return Value(NO_VALUE, place.origins)
    if name in _PSEUDO:
        return unknown(_PSEUDO[name], *place.origins)
    if scope.template.entry("Parameters", name) is not None:
        return scope.parameter(name)
    if attribute.startswith("Outputs.") and resource in scope.stacks:
        return _output(scope.stacks[resource], attribute.removeprefix("Outputs."), place)
    if resource in scope.resources:
        path = ".".join(map(snake, attribute.split("."))) or "id"
        return Value(Reference(f"{scope.prefix}{resource}", path), place.origins)
    if scope.template.entry("Resources", resource) is not None:
        return unknown(f"{resource} is not created, because of its condition", *place.origins)
    if scope.template.macros:
        return unknown(f"{scope.template.macros[0]} may create {resource}", *place.origins)
    scope.tell(f"{resource}{UNDEFINED}", place.origins[0], "unreadable")
    return unknown(f"the template has no {resource}", *place.origins)


def _output(inner: Scope | None, name: str, place: Place) -> Value[Any]:
    """Evaluate an output of a nested stack."""
    if inner is None:
        return unknown("the template of the nested stack is not in these files", *place.origins)
    entry = inner.template.entry("Outputs", name)
    value = entry.value.get("Value") if entry else None
    if entry is None or value is None:
        return unknown(f"the nested stack has no output {name}", *place.origins)
    logical = f"Outputs.{name}"
    at = Place((entry.origin._replace(logical=logical),), logical, place.depth + 1)
    return used_at(evaluate(value, inner, at), *place.origins)
