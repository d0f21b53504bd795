"""Evaluation of CloudFormation stacks: parameters, nested stacks, references and functions.

Literals are strings, as in CloudFormation. Values that need a deployment are unknown.
https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/intrinsic-function-reference.html
"""

from __future__ import annotations

import base64
import json
import posixpath
import re
from collections.abc import Callable, Collection, Iterator
from copy import copy
from functools import reduce
from typing import Any, NamedTuple

from kafkalint.core.errors import InputError
from kafkalint.core.limits import Budget
from kafkalint.core.notices import Notice, NoticeKind
from kafkalint.core.phrases import NO_REASON, Reason, joined, phrase
from kafkalint.core.regex import regex
from kafkalint.core.unknown_reasons import because
from kafkalint.core.values import Origin, Value, all_of, any_of, negate, unknown
from kafkalint.knowledge.secrets.detection import is_distinct
from kafkalint.readers.cloud.assembled_text import Encoded, concatenate, interpolate, located_text
from kafkalint.readers.cloud.resource import (
    Reference,
    merge_alternatives,
    plain,
    snake,
    supplied_to,
    used_at,
)
from kafkalint.readers.cloudformation.template import Template, read, scalar_text
from kafkalint.readers.interface import Workspace
from kafkalint.syntax.scalar import whole_number
from kafkalint.syntax.tree_node import Entry, Mapping, Node, Scalar, Sequence

_MAX_STACKS = 50
_MAX_STEPS = 200_000
"""The maximum number of values evaluated for a template and its nested stacks."""
_NESTED = {"AWS::CloudFormation::Stack": "TemplateURL", "AWS::Serverless::Application": "Location"}

_MAX_DEPTH = 80
_SHORT_FORMS = {"!Ref": "Ref", "!Condition": "Condition"}
_PSEUDO = {
    "AWS::AccountId": phrase("stack.account"),
    "AWS::NotificationARNs": phrase("stack.at-deployment"),
    "AWS::Partition": phrase("stack.region"),
    "AWS::Region": phrase("stack.region"),
    "AWS::StackId": phrase("stack.after-deployment"),
    "AWS::StackName": phrase("stack.name"),
    "AWS::URLSuffix": phrase("stack.region"),
}

_VARIABLE = regex(r"\$\{(!?)([^{}\s!][^{}]*)\}")
_LETTER = regex(r"[a-f]")
_DEFEATS_REDACTION = ("Fn::Split", "Fn::Base64")
_DEPLOY_TIME_REASONS = {
    "Fn::ImportValue": phrase("stack.function-imports"),
    "Fn::Transform": phrase("stack.function-macro"),
    "Fn::Cidr": phrase("stack.function-later"),
    "Fn::GetStackOutput": phrase("stack.function-output"),
}


class StackContext:
    """The evaluation state of one stack.

    `prefix` is its address in the root stack ("Network."), or "" for the root. `supplied`
    returns a parameter's value, or None if unset. `stacks` maps logical ids to nested stacks,
    or to None if the template is missing. Secrets in `concealed` are never split or encoded,
    since the result could not be redacted.
    """

    def __init__(
        self,
        template: Template,
        prefix: str,
        supplied: Callable[[str], Value[Any] | None],
        budget: Budget,
        notices: list[Notice],
        concealed: Collection[str],
    ) -> None:
        self.concealed = concealed
        self.template = template
        self.prefix = prefix
        self.supplied = supplied
        self.budget = budget
        self.notices = notices
        self.stacks: dict[str, StackContext | None] = {}
        self.resources: set[str] = set()
        self._known: dict[tuple[str, str], Value[Any]] = {}

    def once(self, section: str, name: str, work: Callable[[], Value[Any]]) -> Value[Any]:
        """Evaluate and cache a condition or parameter; a circular one is unknown."""
        key = (section, name)
        if key not in self._known:
            self._known[key] = unknown(f"{name} depends on itself", self.template.anchor)
            self._known[key] = work()
        return self._known[key]

    def parameter(self, name: str) -> Value[Any]:
        """Return the value of a declared parameter."""
        template = self.template
        return self.once("Parameters", name, lambda: template.parameter(name, self.supplied(name)))

    def tell(self, message: Reason | str, origin: Origin, kind: NoticeKind = "unresolved") -> None:
        """Add a notice unless it is a duplicate; use "unreadable" for an invalid template."""
        if all((message, origin.path) != (notice.text, notice.path) for notice in self.notices):
            self.notices.append(Notice(kind, origin.path, origin.line, message))

    def declared(self) -> Iterator[tuple[str, Entry, str, Mapping]]:
        """Yield the name, entry, type and body of each resource that no condition disables."""
        for entry in self.template.sections["Resources"]:
            if entry.key.text.startswith("Fn::ForEach::"):
                self.tell(
                    "resources of Fn::ForEach are not checked: check the output of "
                    "`aws cloudformation get-template --template-stage Processed`",
                    entry.origin,
                )
            elif isinstance(entry.value, Mapping):
                wanted = entry.value.word("Condition")
                if not wanted or condition(wanted, self).data is not False:
                    yield entry.key.text, entry, entry.value.word("Type"), entry.value


class StackLoader:
    """A caching template loader; `inner` collects the paths of nested templates."""

    def __init__(self, workspace: Workspace, notices: list[Notice]) -> None:
        self.workspace = workspace
        self.notices = notices
        self.inner: set[str] = set()
        self.templates: dict[str, Template | None] = {}

    def template(self, path: str) -> Template | None:
        """Return the template at `path`, or None if it is missing or invalid."""
        if path not in self.templates:
            self.templates[path] = None
            try:
                text = self.workspace.read(path)
                self.templates[path] = read(text) if text is not None else None
            except InputError as problem:
                self.notices.append(Notice("unreadable", path, problem.line, problem.text))
        return self.templates[path]

    def open(self, template: Template, parameters: dict[str, Value[Any]]) -> list[StackContext]:
        """Return the scopes of a template's stack and all nested stacks, root first."""
        concealed = [secret for secret in self.workspace.concealed if is_distinct(secret)]
        message = f"its functions and aliases expand to more than {_MAX_STEPS:,} values"
        budget = Budget(_MAX_STEPS, message)
        opened = [StackContext(template, "", parameters.get, budget, self.notices, concealed)]
        for scope in opened:  # grows while it runs
            resources = [*scope.declared()]
            scope.resources.update(name for name, *_ in resources)
            for name, _, kind, body in resources:
                if kind in _NESTED:
                    path = _nested_template_path(scope, body, _NESTED[kind])
                    within = self.template(path) if path and len(opened) < _MAX_STACKS else None
                    scope.stacks[name] = None
                    if within is not None:
                        self.inner.add(path)
                        supplied = _nested_parameters(scope, body)
                        prefix = f"{scope.prefix}{name}."
                        inner = StackContext(
                            within, prefix, supplied, budget, self.notices, concealed
                        )
                        scope.stacks[name] = inner
                        opened.append(inner)
        return opened


def _nested_parameters(scope: StackContext, body: Mapping) -> Callable[[str], Value[Any] | None]:
    """Return a function that lazily evaluates the parameters passed to a nested stack."""

    def parameter(name: str) -> Value[Any] | None:

        entry = body.entry("Properties", "Parameters", name)
        if entry is None:
            return None
        return evaluate(entry.value, scope, Location((entry.origin,), f"Parameters.{name}"))

    return parameter


def _nested_template_path(scope: StackContext, body: Mapping, key: str) -> str:
    """Return the local path of a nested template, preferring CDK asset metadata, or ""."""
    where = body.scalar("Properties", key)
    written = where.text if where and not where.tag else ""
    named = body.word("Metadata", "aws:asset:path") or written
    if not named or "://" in named:
        return ""
    return posixpath.normpath(posixpath.join(posixpath.dirname(scope.template.path), named))


# Values and references.


class NoValue:
    """The value of `AWS::NoValue`, which unsets a property."""


_NO_VALUE = NoValue()


class Location(NamedTuple):
    """The origins, logical path and nesting depth of a value."""

    origins: tuple[Origin, ...]
    logical: str
    depth: int = 0

    def inner(self, node: Node, *origins: Origin) -> Location:
        """Return the location of a nested value; `origins` default to the node's position."""
        origins = origins or (Origin(node.path, node.span, self.logical),)
        return Location(origins, self.logical, self.depth + 1)


def _call_of(node: Node) -> tuple[str, Node] | None:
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


def evaluate(node: Node, scope: StackContext, place: Location) -> Value[Any]:
    """Evaluate a template node to nested Values."""
    scope.budget.spend()
    if place.depth > _MAX_DEPTH:
        return unknown(f"nested more than {_MAX_DEPTH} levels deep", *place.origins)
    call = _call_of(node)
    if call is not None:
        return _call_intrinsic(*call, scope, place.inner(node, *place.origins))
    origins = place.origins or (Origin(node.path, node.span, place.logical),)
    if isinstance(node, Scalar):
        text = scalar_text(node)
        if "{{resolve:" in text:
            reason = phrase("stack.dynamic-reference")
            return unknown(reason, *origins)
        return Value(None if node.is_null else located_text(node, text, place.logical), origins)
    if isinstance(node, Sequence):
        items = []
        for index, item in enumerate(node.items):
            at = Location((), f"{place.logical}[{index}]", place.depth + 1)
            value = evaluate(item, scope, at)
            via = node.via.get(index)
            items.append(value.at((*value.origins, via)) if via else value)
        return Value(tuple(item for item in items if item.known_part is not _NO_VALUE), origins)
    members: dict[str, Value[Any]] = {}
    for entry in node if isinstance(node, Mapping) else ():
        name = entry.key.text
        if name.startswith(("Fn::Transform", "Fn::ForEach::")):
            return unknown(phrase("stack.extended", name=name), *origins)
        logical = f"{place.logical}.{name}"
        at = Location(
            (entry.origin._replace(logical=logical), *entry.via), logical, place.depth + 1
        )
        members[name] = evaluate(entry.value, scope, at)
    return Value({k: v for k, v in members.items() if v.known_part is not _NO_VALUE}, origins)


def _resolve_name(name: str, scope: StackContext, place: Location) -> Value[Any]:
    """Resolve the target of `Ref` or `Fn::GetAtt`, such as "Cluster.Arn".

    An undefined name is unknown and adds a notice.
    """
    resource, _, attribute = name.partition(".")
    if name == "AWS::NoValue":
        return Value(_NO_VALUE, place.origins)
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
        return unknown(phrase("stack.not-created", name=resource), *place.origins)
    if scope.template.macros:
        return unknown(
            phrase("stack.macro-creates", macro=scope.template.macros[0], name=resource),
            *place.origins,
        )
    scope.tell(phrase("input.undefined-name", name=resource), place.origins[0], "unreadable")
    return unknown(phrase("stack.resource-missing", name=resource), *place.origins)


def _output(inner: StackContext | None, name: str, place: Location) -> Value[Any]:
    """Evaluate an output of a nested stack."""
    if inner is None:
        return unknown(phrase("stack.nested-missing"), *place.origins)
    entry = inner.template.entry("Outputs", name)
    value = entry.value.get("Value") if entry else None
    if entry is None or value is None:
        return unknown(f"the nested stack has no output {name}", *place.origins)
    logical = f"Outputs.{name}"
    at = Location((entry.origin._replace(logical=logical),), logical, place.depth + 1)
    return supplied_to(evaluate(value, inner, at), *place.origins)


def _call_intrinsic(name: str, argument: Node, scope: StackContext, place: Location) -> Value[Any]:
    """Evaluate an intrinsic function; the result is unknown if it needs a deployment."""
    if name in _NODE_FUNCTIONS:
        return _NODE_FUNCTIONS[name](argument, scope, place)
    if name not in _VALUE_FUNCTIONS:
        reason = _DEPLOY_TIME_REASONS.get(name, "not a supported function")
        return unknown(joined(" ", (name, reason)), *place.origins)
    count, function = _VALUE_FUNCTIONS[name]
    values = [evaluate(argument, scope, Location((), place.logical, place.depth))]
    if count > 1:
        values = [*values[0].known_part] if isinstance(values[0].known_part, tuple) else []
    if len(values) != count:
        return unknown(f"{name} needs {count} arguments", *place.origins)
    texts = [operand.known_part for operand in values if isinstance(operand.known_part, str)]
    if name in _DEFEATS_REDACTION and any(
        secret in text for secret in scope.concealed for text in texts
    ):
        return unknown(f"{name} makes pieces of what is concealed", *place.origins)
    value = function(*values)
    if value is None:
        cause = next((operand.reason for operand in values if operand.reason), NO_REASON)
        return unknown(cause or f"{name} has invalid arguments", *place.origins)
    if name == "Fn::Join":  # No operand is the whole value.
        return used_at(value, *place.origins)
    return supplied_to(value, *place.origins)


# Functions with evaluated arguments. They return None for unknown or invalid ones.


def _join(delimiter: Value[Any], items: Value[Any]) -> Value[Any] | None:
    if not isinstance(delimiter.known_part, str) or not isinstance(items.known_part, tuple):
        return None
    parts: list[tuple[Value[Any], str]] = []
    for item in items.known_part:
        parts += [(Value(delimiter.known_part), "")] if parts else []
        shown = item.known_part if isinstance(item.known_part, (str, Reference)) else "?"
        parts.append((item, f"${{{shown}}}" if isinstance(shown, Reference) else shown))
    return concatenate(parts, (), Origin(""))


def _split(delimiter: Value[Any], text: Value[Any]) -> Value[Any] | None:
    if isinstance(text.known_part, Reference):
        return unknown(phrase("stack.after-creation", name=text.known_part.address), *text.origins)
    if not text.is_known or not isinstance(text.data, str) or not delimiter.data:
        return None
    items = text.data.split(str(delimiter.data))
    return Value(tuple(Value(item, text.origins) for item in items), text.origins)


def _select(index: Value[Any], items: Value[Any]) -> Value[Any] | None:
    number = whole_number(index.data) if isinstance(index.data, str) and index.is_known else None
    if number is None or number < 0:
        return None
    if isinstance(
        items.known_part, Reference
    ):  # the zones of a region: their names are unknown here
        return Value(Reference(items.known_part.address, f"{items.known_part.attribute}[{number}]"))
    if not items.is_known or not isinstance(items.data, tuple):
        return None
    if number >= len(items.data):
        return unknown(f"the list has no item {number}")
    item: Value[Any] = items.data[number]
    return item


def _zones(region: Value[Any]) -> Value[Any]:
    name = region.known_part if isinstance(region.known_part, str) and region.is_known else ""
    return Value(Reference(f"data.aws_availability_zones.{name or 'AWS::Region'}", "names"))


def _base64(text: Value[Any]) -> Value[Any] | None:
    if not isinstance(text.known_part, str):
        return None
    return text.with_known_part(
        Encoded(base64.b64encode(text.known_part.encode()).decode(), value=text)
    )


def _json(held: Value[Any]) -> Value[Any] | None:
    try:
        return held.with_known_part(json.dumps(plain(held), separators=(",", ":")))
    except ValueError as error:
        return unknown(str(error) or phrase("stack.part-after-deployment"))


def _length(items: Value[Any]) -> Value[Any] | None:
    return (
        items.with_known_part(str(len(items.known_part)))
        if isinstance(items.known_part, tuple)
        else None
    )


# Functions with unevaluated arguments.


def _ref(node: Node, scope: StackContext, place: Location) -> Value[Any]:
    if not isinstance(node, Scalar):
        return unknown("Ref has no name", *place.origins)
    value = supplied_to(_resolve_name(node.text, scope, place), *place.origins)
    is_open = value.is_unknown and value.known_part is None
    return value.with_known_part(f"${{{node.text}}}") if is_open else value


def _get_att(node: Node, scope: StackContext, place: Location) -> Value[Any]:
    parts = node.items if isinstance(node, Sequence) else [node]
    names = [evaluate(part, scope, place) for part in parts]
    if not all(isinstance(name.known_part, str) for name in names):
        return unknown("the arguments of Fn::GetAtt are unknown", *place.origins)
    return _resolve_name(".".join(str(name.known_part) for name in names), scope, place)


def _sub(node: Node, scope: StackContext, place: Location) -> Value[Any]:
    """Evaluate `Fn::Sub`; its variable map takes precedence over names in the template."""
    text = node
    variables = {}
    if isinstance(node, Sequence) and node.items:
        text = node.items[0]
        if len(node.items) > 1 and isinstance(node.items[1], Mapping):
            variables = evaluate(
                node.items[1], scope, Location((), place.logical, place.depth)
            ).data
    if not isinstance(text, Scalar):
        return unknown("Fn::Sub needs a string", *place.origins)
    inner = Location(place.origins[:1], place.logical, place.depth)

    def value(match: re.Match[str], _: Origin) -> Value[Any] | str:
        name = match[2].strip()
        if match[1]:  # ${!Literal}
            return f"${{{name}}}"
        return variables[name] if name in variables else _resolve_name(name, scope, inner)

    parts = [
        part
        for part in interpolate(text, place.logical, _VARIABLE, value)
        if part[0].known_part != ""
    ]
    if len(parts) == 2 and parts[0][1] == "${AWS::Region}" and parts[0][0].is_unknown:
        letter = parts[1][0].known_part  # it identifies a zone, whatever the region will be
        if isinstance(letter, str) and _LETTER.fullmatch(letter):
            zones = "data.aws_availability_zones.AWS::Region"
            return Value(Reference(zones, f"names[{letter}]"), place.origins)
    return concatenate(parts, place.origins, place.origins[0])


def _find_in_map(node: Node, scope: StackContext, place: Location) -> Value[Any]:
    items = node.items if isinstance(node, Sequence) else []
    keys = [evaluate(item, scope, Location((), place.logical, place.depth)) for item in items]
    if len(keys) < 3:
        return unknown("Fn::FindInMap needs a mapping and two keys", *place.origins)
    undecided = next((key for key in keys[:3] if not key.is_known), None)
    name = str(keys[0].known_part)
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
    candidates = [evaluate(result, scope, Location((), f"Mappings.{name}")) for result in level]
    if undecided is None and not candidates:
        if len(keys) > 3 and isinstance(keys[3].data, dict) and "DefaultValue" in keys[3].data:
            return used_at(keys[3].data["DefaultValue"], *place.origins)
        shown = ".".join(str(key.known_part) for key in keys[:3])
        message = f"Fn::FindInMap finds no {shown} in the template"
        scope.tell(message, place.origins[0], "unreadable")
        return unknown("the mapping has no such key", *place.origins)
    why = undecided or unknown(phrase("stack.mapping-key"))
    value = (
        reduce(lambda one, other: merge_alternatives(one, other, why), candidates)
        if candidates
        else why
    )
    return supplied_to(value.with_data(None) if value is why else value, *place.origins)


def _if(node: Node, scope: StackContext, place: Location) -> Value[Any]:
    """Evaluate `Fn::If`; for an unknown condition, keep the parts equal in both branches."""
    if not isinstance(node, Sequence) or len(node.items) != 3:
        return unknown("Fn::If needs a condition and two values", *place.origins)
    name, first, second = node.items
    decided = condition(name.text if isinstance(name, Scalar) else "", scope)
    if decided.is_known:
        value = evaluate(first if decided.data else second, scope, place)
        return value.at((*value.origins, *decided.origins))
    reason = phrase("stack.condition", name=name.text if isinstance(name, Scalar) else "")
    why = unknown(because(reason, decided.reason), *place.origins)
    return merge_alternatives(evaluate(first, scope, place), evaluate(second, scope, place), why)


# Conditions: true, false or unknown.


def condition(name: str, scope: StackContext) -> Value[bool]:
    """Return whether the condition `name` of the template holds."""
    entry = scope.template.entry("Conditions", name)
    if entry is None:
        return unknown(f"the template has no condition {name}", scope.template.anchor)
    logical = f"Conditions.{name}"
    place = Location((entry.origin._replace(logical=logical),), logical)
    return scope.once("Conditions", name, lambda: _evaluate_condition(entry.value, scope, place))


def _evaluate_condition(node: Node, scope: StackContext, place: Location) -> Value[bool]:
    scope.budget.spend()
    if isinstance(node, Mapping) and isinstance(inner := node.get("Condition"), Scalar):
        return condition(inner.text, scope)
    name, argument = _call_of(node) or ("", node)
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
    one, other = (evaluate(item, scope, Location((), "", place.depth)) for item in items)
    for value in (one, other):
        if not value.is_known:
            return unknown(value.reason, *place.origins, *value.origins)
    try:
        is_same = plain(one) == plain(other)
    except ValueError:
        return unknown(phrase("stack.after-deployment"), *place.origins)
    return Value(is_same, (*place.origins, *one.origins, *other.origins))


_NODE_FUNCTIONS: dict[str, Callable[[Node, StackContext, Location], Value[Any]]] = {
    "Ref": _ref,
    "Fn::GetAtt": _get_att,
    "Fn::Sub": _sub,
    "Fn::FindInMap": _find_in_map,
    "Fn::If": _if,
}
_VALUE_FUNCTIONS: dict[str, tuple[int, Callable[..., Value[Any] | None]]] = {
    "Fn::Join": (2, _join),
    "Fn::Split": (2, _split),
    "Fn::Select": (2, _select),
    "Fn::GetAZs": (1, _zones),
    "Fn::Base64": (1, _base64),
    "Fn::ToJsonString": (1, _json),
    "Fn::Length": (1, _length),
}
