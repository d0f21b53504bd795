"""Evaluation of CloudFormation stacks: parameters, nested stacks, references and functions.

Literals are strings, as in CloudFormation. Values that need a deployment are unknown.
https://docs.aws.amazon.com/AWSCloudFormation/latest/TemplateReference/intrinsic-function-reference.html
"""

import json
import posixpath
import re
from collections.abc import Callable, Collection, Iterable, Iterator
from copy import copy
from functools import reduce
from typing import Any, NamedTuple

from kafkalint.core.errors import InputError
from kafkalint.core.limits import Budget
from kafkalint.core.notices import Notice, NoticeKind
from kafkalint.core.phrases import NO_REASON, Reason, joined, phrase, verbatim
from kafkalint.core.regex import regex
from kafkalint.core.unknown_reasons import because
from kafkalint.core.values import Origin, Value, all_of, any_of, negate, unknown
from kafkalint.interpreters.stacks.assembled_text import (
    base64_of,
    concatenate,
    interpolate,
    located_text,
)
from kafkalint.interpreters.stacks.resource import (
    Reference,
    UnresolvedData,
    merge_alternatives,
    plain,
    snake,
    supplied_to,
    used_at,
)
from kafkalint.knowledge.secrets.detection import is_distinct
from kafkalint.readers.cloudformation.template import Template, read, scalar_text
from kafkalint.syntax.scalar import whole_number
from kafkalint.syntax.tree_node import Mapping, MappingEntry, Node, Scalar, Sequence
from kafkalint.workspace.access import Workspace

_MAX_STACKS = 50
_MAX_STEPS = 200_000
"""The maximum number of values evaluated for a template and its nested stacks."""
_NESTED = {"AWS::CloudFormation::Stack": "TemplateURL", "AWS::Serverless::Application": "Location"}

_MAX_DEPTH = 80
_MAX_CONDITION_DEPTH = 60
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
    or to None if the template is missing. `caller` is the parent of a nested stack, with the
    resource that declares it. Secrets in `concealed` are never split or encoded, since the result
    could not be redacted.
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
        self.caller: tuple[StackContext, Mapping] | None = None
        self.resources: set[str] = set()
        self._values: dict[tuple[str, str], Value[Any]] = {}

    def once(self, section: str, name: str, work: Callable[[], Value[Any]]) -> Value[Any]:
        """Evaluate and cache a condition or parameter; a circular one is unknown."""
        key = (section, name)
        if key not in self._values:
            self._values[key] = unknown(phrase("stack.circular", name=name), self.template.anchor)
            self._values[key] = work()
        return self._values[key]

    def parameter(self, name: str) -> Value[Any]:
        """Return the value of a declared parameter."""
        template = self.template
        return self.once("Parameters", name, lambda: template.parameter(name, self.supplied(name)))

    def report(self, message: Reason, origin: Origin, kind: NoticeKind = "unresolved") -> None:
        """Add a notice unless it is a duplicate; use "unreadable" for an invalid template."""
        if all((message, origin.path) != (notice.text, notice.path) for notice in self.notices):
            self.notices.append(Notice(kind, origin.path, origin.line, message))

    def declared(self) -> Iterator[tuple[str, MappingEntry, str, Mapping]]:
        """Yield the name, entry, type and body of each resource that no condition disables."""
        for entry in self.template.sections["Resources"]:
            if entry.key.text.startswith("Fn::ForEach::"):
                self.report(
                    phrase("stack.for-each"),
                    entry.origin,
                )
            elif isinstance(entry.value, Mapping):
                condition_name = entry.value.word("Condition")
                if not condition_name or not condition(condition_name, self).is_false:
                    yield entry.key.text, entry, entry.value.word("Type"), entry.value


class StackLoader:
    """A caching template loader; `nested_paths` collects the paths of nested templates."""

    def __init__(self, workspace: Workspace, notices: list[Notice]) -> None:
        self.workspace = workspace
        self.notices = notices
        self.nested_paths: set[str] = set()
        self.templates: dict[str, Template | None] = {}

    def template(self, path: str) -> Template | None:
        """Return the template at `path`, or None if it is missing or invalid."""
        if path not in self.templates:
            self.templates[path] = None
            try:
                text = self.workspace.read(path)
                self.templates[path] = read(text) if text is not None else None
            except InputError as problem:
                self.notices.append(Notice("unreadable", path, problem.line, problem.reason))
        return self.templates[path]

    def open(self, template: Template, parameters: dict[str, Value[Any]]) -> list[StackContext]:
        """Return the scopes of a template's stack and all nested stacks, root first."""
        concealed = [secret for secret in self.workspace.concealed if is_distinct(secret)]
        message = phrase("limit.function-expansion", limit=_MAX_STEPS)
        budget = Budget(_MAX_STEPS, message)
        opened = [StackContext(template, "", parameters.get, budget, self.notices, concealed)]
        for scope in opened:  # grows while it runs
            resources = [*scope.declared()]
            scope.resources.update(name for name, *_ in resources)
            for name, _, resource_type, body in resources:
                if resource_type not in _NESTED:
                    continue
                scope.stacks[name] = None
                path = _nested_template_path(scope, body, _NESTED[resource_type])
                if not path or len(opened) >= _MAX_STACKS:
                    continue
                nested_template = self.template(path)
                if nested_template is None:
                    continue
                self.nested_paths.add(path)
                supplied = _nested_parameters(scope, body)
                prefix = f"{scope.prefix}{name}."
                nested = StackContext(
                    nested_template, prefix, supplied, budget, self.notices, concealed
                )
                nested.caller = scope, body
                scope.stacks[name] = nested
                opened.append(nested)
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
    url = body.scalar("Properties", key)
    literal_url = url.text if url and not url.tag else ""
    path = body.word("Metadata", "aws:asset:path") or literal_url
    if not path or "://" in path:
        return ""
    return posixpath.normpath(posixpath.join(posixpath.dirname(scope.template.path), path))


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


def evaluate(node: Node, scope: StackContext, location: Location) -> Value[Any]:
    """Evaluate a template node to nested Values."""
    scope.budget.spend()
    if location.depth > _MAX_DEPTH:
        return unknown(phrase("limit.levels", limit=_MAX_DEPTH), *location.origins)
    call = call_of(node)
    if call is not None:
        return _call_intrinsic(*call, scope, location.inner(node, *location.origins))
    if not location.origins:
        origin = Origin(node.path, node.span, location.logical)
        location = Location((origin,), location.logical, location.depth)
    if isinstance(node, Scalar):
        return _evaluate_scalar(node, location)
    if isinstance(node, Sequence):
        return _evaluate_list(node, scope, location)
    assert isinstance(node, Mapping)
    return _evaluate_object(node, scope, location)


def _evaluate_scalar(node: Scalar, location: Location) -> Value[Any]:
    if node.is_null:
        return Value(None, location.origins)
    text = scalar_text(node)
    if "{{resolve:" in text:
        return unknown(phrase("stack.dynamic-reference"), *location.origins)
    return Value(located_text(node, text, location.logical), location.origins)


def _evaluate_list(node: Sequence, scope: StackContext, location: Location) -> Value[Any]:
    items = []
    for index, item in enumerate(node.items):
        item_location = Location((), f"{location.logical}[{index}]", location.depth + 1)
        value = evaluate(item, scope, item_location)
        if alias := node.via.get(index):
            value = value.at((*value.origins, alias))
        if value.known_part is not _NO_VALUE:
            items.append(value)
    return Value(tuple(items), location.origins)


def _evaluate_object(node: Mapping, scope: StackContext, location: Location) -> Value[Any]:
    members: dict[str, Value[Any]] = {}
    for entry in node:
        name = entry.key.text
        if name.startswith(("Fn::Transform", "Fn::ForEach::")):
            return unknown(phrase("stack.extended", name=name), *location.origins)
        logical = f"{location.logical}.{name}"
        origins = (entry.origin._replace(logical=logical), *entry.via)
        value = evaluate(entry.value, scope, Location(origins, logical, location.depth + 1))
        if value.known_part is not _NO_VALUE:
            members[name] = value
    return Value(members, location.origins)


def _evaluate_operand(node: Node, scope: StackContext, call: Location) -> Value[Any]:
    """Evaluate an argument of a function at its own position rather than at that of the call."""
    return evaluate(node, scope, Location((), call.logical, call.depth))


def _resolve_name(name: str, scope: StackContext, location: Location) -> Value[Any]:
    """Resolve the target of `Ref` or `Fn::GetAtt`, such as "Cluster.Arn".

    An undefined name is unknown and adds a notice.
    """
    resource, _, attribute = name.partition(".")
    if name == "AWS::NoValue":
        return Value(_NO_VALUE, location.origins)
    if name in _PSEUDO:
        return unknown(_PSEUDO[name], *location.origins)
    if scope.template.entry("Parameters", name) is not None:
        return scope.parameter(name)
    if attribute.startswith("Outputs.") and resource in scope.stacks:
        return _output(scope.stacks[resource], attribute.removeprefix("Outputs."), location)
    if resource in scope.resources:
        path = ".".join(map(snake, attribute.split("."))) or "id"
        return Value(Reference(f"{scope.prefix}{resource}", path), location.origins)
    if scope.template.entry("Resources", resource) is not None:
        return unknown(phrase("stack.not-created", name=resource), *location.origins)
    if scope.template.macros:
        return unknown(
            phrase("stack.macro-creates", macro=scope.template.macros[0], name=resource),
            *location.origins,
        )
    scope.report(phrase("input.undefined-name", name=resource), location.origins[0], "unreadable")
    return unknown(phrase("stack.resource-missing", name=resource), *location.origins)


def _output(nested: StackContext | None, name: str, location: Location) -> Value[Any]:
    """Evaluate an output of a nested stack."""
    if nested is None:
        return unknown(phrase("stack.nested-missing"), *location.origins)
    entry = nested.template.entry("Outputs", name)
    value = entry.value.get("Value") if entry else None
    if entry is None or value is None:
        return unknown(phrase("stack.missing-nested-output", name=name), *location.origins)
    logical = f"Outputs.{name}"
    output_location = Location(
        (entry.origin._replace(logical=logical),), logical, location.depth + 1
    )
    return supplied_to(evaluate(value, nested, output_location), *location.origins)


def _call_intrinsic(
    name: str, argument: Node, scope: StackContext, location: Location
) -> Value[Any]:
    """Evaluate an intrinsic function; the result is unknown if it needs a deployment."""
    if name in _NODE_FUNCTIONS:
        return _NODE_FUNCTIONS[name](argument, scope, location)
    if name not in _VALUE_FUNCTIONS:
        reason = _DEPLOY_TIME_REASONS.get(name, phrase("stack.unsupported-function"))
        return unknown(joined(" ", (verbatim(name), reason)), *location.origins)

    arity, function = _VALUE_FUNCTIONS[name]
    operands = _operands(_evaluate_operand(argument, scope, location), arity)
    if len(operands) != arity:
        return unknown(phrase("stack.argument-count", name=name, count=arity), *location.origins)
    if name in _DEFEATS_REDACTION and _contain_secret(operands, scope.concealed):
        return unknown(phrase("stack.splits-secret", name=name), *location.origins)
    value = function(*operands)
    if value is None:
        cause = next((operand.reason for operand in operands if operand.reason), NO_REASON)
        return unknown(cause or phrase("stack.invalid-arguments", name=name), *location.origins)
    if name == "Fn::Join":  # No operand is the whole value.
        return used_at(value, *location.origins)
    return supplied_to(value, *location.origins)


def _operands(argument: Value[Any], arity: int) -> tuple[Value[Any], ...]:
    """Return the operands of a function, which are in a list if it takes several."""
    if arity == 1:
        return (argument,)
    items = argument.known_part
    return items if isinstance(items, tuple) else ()


def _contain_secret(values: Iterable[Value[Any]], secrets: Collection[str]) -> bool:
    texts = [value.known_part for value in values if isinstance(value.known_part, str)]
    return any(secret in text for secret in secrets for text in texts)


# Functions with evaluated arguments. They return None for unknown or invalid ones.


def _join(delimiter: Value[Any], items: Value[Any]) -> Value[Any] | None:
    if not isinstance(delimiter.known_part, str) or not isinstance(items.known_part, tuple):
        return None
    parts: list[tuple[Value[Any], str]] = []
    for item in items.known_part:
        if parts:
            parts.append((Value(delimiter.known_part), ""))
        parts.append((item, _placeholder(item)))
    return concatenate(parts, (), Origin(""))


def _placeholder(value: Value[Any]) -> str:
    """Return the text that stands for a value in a joined string if it is not known."""
    data = value.known_part
    if isinstance(data, Reference):
        return f"${{{data}}}"
    return data if isinstance(data, str) else "?"


def _split(delimiter: Value[Any], text: Value[Any]) -> Value[Any] | None:
    if isinstance(text.known_part, Reference):
        return unknown(phrase("stack.after-creation", name=text.known_part.address), *text.origins)
    if not text.is_known or not isinstance(text.data, str) or not delimiter.known_part:
        return None
    items = text.data.split(str(delimiter.known_part))
    return Value(tuple(Value(item, text.origins) for item in items), text.origins)


def _select(index: Value[Any], items: Value[Any]) -> Value[Any] | None:
    digits = index.or_else(None)
    number = whole_number(digits) if isinstance(digits, str) else None
    if number is None or number < 0 or not items.is_known:
        return None
    data = items.data
    if isinstance(data, Reference):  # The zones of a region, whose names are unknown.
        return Value(Reference(data.address, f"{data.attribute}[{number}]"))
    if not isinstance(data, tuple):
        return None
    if number >= len(data):
        return unknown(phrase("value.missing-item", index=number))
    item: Value[Any] = data[number]
    return item


def _zones(region: Value[Any]) -> Value[Any]:
    name = region.data if region.is_known and isinstance(region.data, str) else ""
    return Value(Reference(f"data.aws_availability_zones.{name or 'AWS::Region'}", "names"))


def _base64(text: Value[Any]) -> Value[Any] | None:
    if not isinstance(text.known_part, str):
        return None
    return base64_of(text, "${Fn::Base64}")


def _json(value: Value[Any]) -> Value[Any] | None:
    try:
        return value.with_known_part(json.dumps(plain(value), separators=(",", ":")))
    except UnresolvedData as error:
        return unknown(error.reason or phrase("stack.part-after-deployment"))


def _length(items: Value[Any]) -> Value[Any] | None:
    if not isinstance(items.known_part, tuple):
        return None
    return items.with_known_part(str(len(items.known_part)))


# Functions with unevaluated arguments.


def _ref(node: Node, scope: StackContext, location: Location) -> Value[Any]:
    if not isinstance(node, Scalar):
        return unknown(phrase("stack.ref-without-name"), *location.origins)
    value = supplied_to(_resolve_name(node.text, scope, location), *location.origins)
    needs_placeholder = value.is_unknown and value.known_part is None
    return value.with_known_part(f"${{{node.text}}}") if needs_placeholder else value


def _get_att(node: Node, scope: StackContext, location: Location) -> Value[Any]:
    parts = node.items if isinstance(node, Sequence) else [node]
    names = [evaluate(part, scope, location) for part in parts]
    if not all(isinstance(name.known_part, str) for name in names):
        return unknown(phrase("stack.attribute-unknown"), *location.origins)
    return _resolve_name(".".join(str(name.known_part) for name in names), scope, location)


def _sub(node: Node, scope: StackContext, location: Location) -> Value[Any]:
    """Evaluate `Fn::Sub`; its variable map takes precedence over names in the template."""
    text = node
    variables: dict[str, Value[Any]] = {}
    if isinstance(node, Sequence) and node.items:
        text = node.items[0]
        if len(node.items) > 1 and isinstance(node.items[1], Mapping):
            operand = _evaluate_operand(node.items[1], scope, location)
            if not isinstance(operand.known_part, dict):  # A macro may define any name.
                return unknown(operand.reason or phrase("stack.sub-without-map"), *location.origins)
            variables = operand.known_part
    if not isinstance(text, Scalar):
        return unknown(phrase("stack.sub-without-string"), *location.origins)
    text_location = Location(location.origins[:1], location.logical, location.depth)

    def substitute(match: re.Match[str], _: Origin) -> Value[Any] | str:
        name = match[2].strip()
        if match[1]:  # ${!Literal}
            return f"${{{name}}}"
        return variables[name] if name in variables else _resolve_name(name, scope, text_location)

    all_parts = interpolate(text, location.logical, _VARIABLE, substitute)
    parts = [(value, placeholder) for value, placeholder in all_parts if value.known_part != ""]
    if letter := _zone_letter(parts):
        zones = "data.aws_availability_zones.AWS::Region"
        return Value(Reference(zones, f"names[{letter}]"), location.origins)
    return concatenate(parts, location.origins, location.origins[0])


def _zone_letter(parts: list[tuple[Value[Any], str]]) -> str:
    """Return the letter of `${AWS::Region}a`, which identifies a zone in any region, or ""."""
    if len(parts) != 2:
        return ""
    (region, placeholder), (suffix, _) = parts
    if placeholder != "${AWS::Region}" or not region.is_unknown:
        return ""
    letter = suffix.known_part
    return letter if isinstance(letter, str) and _LETTER.fullmatch(letter) else ""


def _find_in_map(node: Node, scope: StackContext, location: Location) -> Value[Any]:
    """Evaluate `Fn::FindInMap`; for an unknown key, keep the parts equal in all candidates."""
    items = node.items if isinstance(node, Sequence) else []
    operands = [_evaluate_operand(item, scope, location) for item in items[:3]]
    if len(operands) < 3:
        return unknown(phrase("stack.find-in-map-arguments"), *location.origins)
    map_name, *keys = operands
    unknown_key = next((key for key in (map_name, *keys) if not key.is_known), None)
    candidates = _mapped_values(map_name, keys, scope)
    if candidates:
        cause = unknown_key or unknown(phrase("stack.mapping-key"))
        value = reduce(lambda one, other: merge_alternatives(one, other, cause), candidates)
        return supplied_to(value, *location.origins)
    if unknown_key is not None:
        return supplied_to(unknown_key.with_known_part(None), *location.origins)

    # Evaluating the options as a whole would drop a default of AWS::NoValue.
    default = items[3].get("DefaultValue") if len(items) > 3 else None
    if default is not None:
        return used_at(_evaluate_operand(default, scope, location), *location.origins)
    path = ".".join(str(key.data) for key in (map_name, *keys))
    message = phrase("stack.missing-mapping", path=path)
    scope.report(message, location.origins[0], "unreadable")
    return unknown(phrase("stack.missing-mapping-key"), *location.origins)


def _mapped_values(
    map_name: Value[Any], keys: Iterable[Value[Any]], scope: StackContext
) -> list[Value[Any]]:
    """Evaluate the values that a mapping has at `keys`. An unknown key matches every entry."""
    if not map_name.is_known:
        return []
    name = str(map_name.data)
    mapping = scope.template.entry("Mappings", name)
    if mapping is None:
        return []
    nodes = [mapping.value]
    for key in keys:
        entries = [entry for node in nodes if isinstance(node, Mapping) for entry in node]
        nodes = [entry.value for entry in entries if not key.is_known or entry.key.text == key.data]
    return [evaluate(node, scope, Location((), f"Mappings.{name}")) for node in nodes]


def _if(node: Node, scope: StackContext, location: Location) -> Value[Any]:
    """Evaluate `Fn::If`; for an unknown condition, keep the parts equal in both branches."""
    if not isinstance(node, Sequence) or len(node.items) != 3:
        return unknown(phrase("stack.if-arguments"), *location.origins)
    name_node, if_true, if_false = node.items
    name = name_node.text if isinstance(name_node, Scalar) else ""
    holds = condition(name, scope)
    if holds.is_known:
        value = evaluate(if_true if holds.data else if_false, scope, location)
        return value.at((*value.origins, *holds.origins))
    reason = phrase("stack.condition", name=name)
    cause = unknown(because(reason, holds.reason), *location.origins)
    return merge_alternatives(
        evaluate(if_true, scope, location), evaluate(if_false, scope, location), cause
    )


# Conditions: true, false or unknown.


def condition(name: str, scope: StackContext) -> Value[bool]:
    """Return whether the condition `name` of the template holds."""
    entry = scope.template.entry("Conditions", name)
    if entry is None:
        return unknown(phrase("stack.missing-condition", name=name), scope.template.anchor)
    logical = f"Conditions.{name}"
    location = Location((entry.origin._replace(logical=logical),), logical)
    return scope.once("Conditions", name, lambda: _evaluate_condition(entry.value, scope, location))


def _evaluate_condition(node: Node, scope: StackContext, location: Location) -> Value[bool]:
    scope.budget.spend()
    if reference := node.scalar("Condition"):
        return condition(reference.text, scope)
    name, argument = call_of(node) or ("", node)
    if name == "Condition" and isinstance(argument, Scalar):
        return condition(argument.text, scope)
    if isinstance(argument, Sequence) and location.depth < _MAX_CONDITION_DEPTH:
        if name in ("Fn::Not", "Fn::And", "Fn::Or") and argument.items:
            return _logical(name, argument.items, scope, location)
        if name == "Fn::Equals" and len(argument.items) == 2:
            return _equals(argument.items, scope, location)
    return unknown(phrase("stack.unsupported-condition", name=name or "it"), *location.origins)


def _logical(name: str, items: list[Node], scope: StackContext, location: Location) -> Value[bool]:
    operands = [
        _evaluate_condition(item, scope, location.inner(item, *location.origins)) for item in items
    ]
    if name == "Fn::Not":
        return negate(operands[0])
    return all_of(operands) if name == "Fn::And" else any_of(operands)


def _equals(items: list[Node], scope: StackContext, location: Location) -> Value[bool]:
    left, right = (evaluate(item, scope, Location((), "", location.depth)) for item in items)
    for value in (left, right):
        if not value.is_known:
            return unknown(value.reason, *location.origins, *value.origins)
    try:
        is_equal = plain(left) == plain(right)
    except ValueError:
        return unknown(phrase("stack.after-deployment"), *location.origins)
    return Value(is_equal, (*location.origins, *left.origins, *right.origins))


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
