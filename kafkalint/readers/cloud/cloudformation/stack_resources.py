"""The resources of a stack, in the names and shapes of Terraform's providers."""

from __future__ import annotations

import posixpath
from collections.abc import Iterable, Iterator
from typing import Any

from kafkalint.core.notices import Notice
from kafkalint.core.values import Origin, Value, known, unknown
from kafkalint.readers.cloud import aws_shapes
from kafkalint.readers.cloud.cloudformation.intrinsic_functions import Encoded, condition
from kafkalint.readers.cloud.cloudformation.stacks import Scope
from kafkalint.readers.cloud.cloudformation.template_values import Place, evaluate
from kafkalint.readers.cloud.resource import Resource, Stack, identities
from kafkalint.syntax.tree_node import Mapping

_GUARDS = {"DeletionPolicy": "retain", "UpdateReplacePolicy": "retain_replaced"}
_CLUSTERS = ("AWS::MSK::Cluster", "AWS::MSK::ServerlessCluster")
_PLAIN = ("configs", "properties_file_content")


def build_stack(scopes: list[Scope]) -> Stack:
    """All that the stack and those within it declare."""
    template = scopes[0].template
    gone = [f"{s.prefix}{name}" for s in scopes for name, inner in s.stacks.items() if not inner]
    macros = [name for scope in scopes for name in scope.template.macros]
    own = [name for name in macros if not name.startswith("AWS::Serverless")]  # of SAM
    partial = f"{own[0]} may add resources at deployment" if own else ""
    if gone:
        partial = f"the template of nested stack {gone[0]} is not in these files"
    name = posixpath.basename(template.path)
    return Stack(
        name=name.split(".")[0] or name,
        anchor=template.anchor,
        resources=tuple(resource for scope in scopes for resource in _resources(scope)),
        files=tuple(dict.fromkeys(scope.template.path for scope in scopes)),
        partial=partial,
    )


def _resources(scope: Scope) -> Iterator[Resource]:
    changing = [x for x in scope.template.macros if not x.startswith(("AWS::", "Fn::"))]
    for name, entry, kind, body in scope.declared():
        type_ = aws_shapes.terraform_type(kind)
        if not type_:
            continue
        address = f"{scope.prefix}{name}"
        anchor = Origin(entry.key.path, entry.key.span, f"Resources.{address}")
        held = _part(scope, body, "Properties", anchor)
        if changing:
            held = unknown(f"the macro {changing[0]} may change it at deployment", anchor)
        arguments = {
            key: _decoded(key, value) for key, value in aws_shapes.arguments(kind, held).items()
        }
        wanted = body.word("Condition")
        decided = condition(wanted, scope) if wanted else known(True)
        guards = {
            guard: _part(scope, body, key, anchor).map(lambda data: str(data).startswith("Retain"))
            for key, guard in _GUARDS.items()
            if key in body
        }
        yield Resource(
            type=type_,
            address=address,
            anchor=anchor,
            arguments=arguments,
            partial=held.reason if held.is_unknown else "",
            related=decided.origins,
            identities=identities(arguments),
            guards=guards,
            uncertain=decided.reason if decided.is_unknown else "",
        )


def _part(scope: Scope, body: Mapping, name: str, anchor: Origin) -> Value[Any]:
    """What stands under a name in a resource; an empty object where nothing does."""
    entry = body.entries.get(name)
    if entry is None:
        return Value({}, (anchor,))
    at = entry.origin._replace(logical=f"{anchor.logical}.{name}")
    return evaluate(entry.value, scope, Place((at,), at.logical))


def _decoded(name: str, value: Value[Any]) -> Value[Any]:
    """Properties as they were before they were encoded; CloudFormation takes both."""
    if name in _PLAIN and isinstance(value.data, Encoded):
        return value.data.plain.at(value.origins)
    return value


def left_out(scopes: Iterable[Scope]) -> Iterator[Notice]:
    """The clusters that there would be with other parameters."""
    for scope in scopes:
        for entry in scope.template.sections["Resources"]:
            wanted = entry.value.word("Condition")
            if entry.value.word("Type") not in _CLUSTERS or not wanted:
                continue
            value = condition(wanted, scope)
            if value.data is not False:
                continue
            names = [origin.logical for origin in value.origins]
            parameters = [
                name.partition(".")[2] for name in names if name.startswith("Parameters.")
            ]
            because = (
                f" with the value of {' and '.join(dict.fromkeys(parameters))}"
                if parameters
                else ""
            )
            message = (
                f"{entry.key.text} creates no cluster: condition {wanted} is false{because}; "
                "pass other values with --var-file"
            )
            yield Notice("skipped", entry.key.path, entry.key.span.line, message)
