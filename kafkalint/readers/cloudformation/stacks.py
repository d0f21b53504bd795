"""Conversion of CloudFormation stacks to Terraform provider resources, and those to clusters."""

import posixpath
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace
from functools import partial
from typing import Any

from kafkalint.core.errors import InputError
from kafkalint.core.limits import BudgetExceeded
from kafkalint.core.notices import NO_CLUSTER, Notice
from kafkalint.core.phrases import NO_REASON, Argument, Reason, phrase
from kafkalint.core.unknown_reasons import because
from kafkalint.core.values import Origin, Provenance, Value, known, unknown
from kafkalint.interpreters.commands.inputs import Input
from kafkalint.interpreters.stacks.assembled_text import Encoded
from kafkalint.interpreters.stacks.resource import Resource, Stack, identities
from kafkalint.interpreters.stacks.supplied_values import Values, declared_environment, opposite
from kafkalint.model.kinds import Guard
from kafkalint.model.provisioning import StackState
from kafkalint.readers.cloud import alerts, aws_shapes, cloudwatch_alarms, platforms
from kafkalint.readers.cloud.yaml_expressions import YamlExpressions
from kafkalint.readers.cloudformation import branches, passed_parameters
from kafkalint.readers.cloudformation.evaluation import (
    Location,
    StackContext,
    StackLoader,
    condition,
    evaluate,
)
from kafkalint.readers.cloudformation.template import Template, parameter_values, read
from kafkalint.readers.interface import Reading, SourceFile
from kafkalint.syntax.tree_node import Mapping, Scalar
from kafkalint.workspace.access import Workspace

_CLUSTERS = ("aws_msk_cluster", "aws_msk_serverless_cluster")
_MAX_LISTED = 5
# Our limit on the parameters to try, since each costs an evaluation of the stack.
_MAX_SWITCHES = 4

_GUARDS: dict[str, Guard] = {"DeletionPolicy": "retain", "UpdateReplacePolicy": "retain_replaced"}
_DEFINITIONS = ("Parameters", "Mappings", "Conditions")
_CLUSTER_TYPES = ("AWS::MSK::Cluster", "AWS::MSK::ServerlessCluster")
_PROPERTIES_ARGUMENTS = ("configs", "properties_file_content")


def read_files(files: Sequence[SourceFile], workspace: Workspace) -> Reading:
    """Load clusters from templates, with notices for unreadable input."""
    reading = Reading()
    for stack, notices in read_stacks(files, workspace):
        if stack is not None:
            described = platforms.clusters(stack)
            reading.clusters.extend(described.clusters)
            reading.alerts.extend(described.alerts)
            reading.notices.extend(described.notices)
            reading.script_edits.update(described.script_edits)
            if described.clusters:
                reading.consumed.update(stack.files)
        reading.notices.extend(notices)
    return reading


def read_stacks(
    files: Sequence[SourceFile], workspace: Workspace
) -> Iterable[tuple[Stack | None, list[Notice]]]:
    """Yield each root stack with its notices, then None with those of unreadable files."""
    loader = StackLoader(workspace, [])
    unreadable = []
    for file in files:
        try:
            loader.templates[file.path] = read(file.text)
        except InputError as problem:
            loader.templates[file.path] = None
            unreadable.append(Notice("unreadable", file.path, problem.line, problem.reason))
    parameters = {
        name: Value(text, (Origin("--var-file", None, name),), Provenance.SUPPLIED)
        for name, text in workspace.variables().items()
    }
    opened = []
    for path, template in list(loader.templates.items()):
        if template is None:
            continue
        loader.notices = []
        try:
            nearby_values = parameter_values(posixpath.dirname(path), workspace)
            values = {**nearby_values, **parameters}
            values |= dict(_replaced_parameters(template, values, workspace))
            stack, disabled_notices = _deploy(template, values, loader)
            opened.append((path, stack, [*loader.notices, *disabled_notices]))
        except InputError as problem:
            unreadable.append(Notice("unreadable", path, problem.line, problem.reason))
        except BudgetExceeded as problem:
            unreadable.append(Notice("unreadable", path, 0, problem.reason))
    for path, stack, notices in opened:
        if path not in loader.nested_paths:
            yield stack, _merge_undefined(notices)
    yield None, unreadable


def _replaced_parameters(
    template: Template, values: Values, workspace: Workspace
) -> Iterator[tuple[str, Value[Any]]]:
    """Yield an unknown for each parameter that a command replaces in this reading."""
    declared = template.sections["Parameters"].entries
    passed = list(passed_parameters.passed_to(template.path, workspace)) if declared else []
    for name in declared if passed else ():
        data = template.parameter(name, values.get(name)).known_part
        source = Input(template.path, (name,), data, name in workspace.variables())
        if data is not None and source.replacement(passed, workspace, "deferred"):
            yield name, unknown(phrase("stack.parameter-unset", name=name))


def _deploy(template: Template, values: Values, loader: StackLoader) -> tuple[Stack, list[Notice]]:
    """Return the stack, with its cluster enabled if only a default disables it, or else notices."""
    scopes = loader.open(template, values)
    stack = _build_stack(scopes)
    disabled = {} if any(stack.of_type(*_CLUSTERS)) else dict(_disabled_clusters(scopes))
    switches = {name for names in disabled.values() for name in names} - values.keys()
    for name in sorted(switches & template.sections["Parameters"].entries.keys())[:_MAX_SWITCHES]:
        if (other := opposite(scopes[0].parameter(name).known_part)) is not None:
            variant = _build_stack(loader.open(template, {**values, name: Value(other)}))
            if any(variant.of_type(*_CLUSTERS)):
                return replace(variant, enabled_by=(name,)), []
    return stack, [*disabled]


def _merge_undefined(notices: list[Notice]) -> list[Notice]:
    """Merge the notices about undefined names into one per file."""
    undefined: dict[str, list[Notice]] = {}
    others = []
    for notice in notices:
        if notice.find("input.undefined-name"):
            undefined.setdefault(notice.path, []).append(notice)
        else:
            others.append(notice)
    for path, same_file in undefined.items():
        if len(same_file) == 1:
            others.extend(same_file)
            continue
        first = same_file[0]
        line = min(notice.line for notice in same_file)
        names = [str(notice.find("input.undefined-name").value("name")) for notice in same_file]
        shown: Argument = ", ".join(names[:_MAX_LISTED])
        if len(names) > _MAX_LISTED:
            shown = phrase("list.truncated", names=shown, count=len(names) - _MAX_LISTED)
        message = phrase("input.undefined-names", names=shown)
        others.append(Notice(first.kind, path, line, message))
    return others


def _build_stack(scopes: list[StackContext]) -> Stack:
    """Build one stack from the resources of a template and its nested stacks."""
    template = scopes[0].template
    name = posixpath.basename(template.path)
    return Stack(
        name=name.split(".")[0] or name,
        anchor=template.anchor,
        resources=tuple(resource for scope in scopes for resource in _resources(scope)),
        files=tuple(dict.fromkeys(scope.template.path for scope in scopes)),
        incomplete_reason=_incompleteness(scopes),
        state=StackState("cloudformation", template.path),
        secrets=frozenset(scopes[0].concealed),
        defaults=dict(default for scope in scopes for default in scope.template.defaults()),
        environment=declared_environment(
            template.sections["Parameters"].entries, scopes[0].parameter
        ),
        other_blocks=dict(pair for scope in scopes for pair in _other_resources(scope)),
        expressions_at=_expressions(scopes).at,
        alternatives=partial(branches.alternatives, scopes),
    )


def _expressions(scopes: Sequence[StackContext]) -> YamlExpressions:
    templates = [scope.template for scope in scopes]
    sections = [section for template in templates for section in template.sections.values()]
    definitions = [template.sections[name] for template in templates for name in _DEFINITIONS]
    return YamlExpressions(sections, definitions)


def _other_resources(scope: StackContext) -> Iterator[tuple[str, Callable[[], Resource]]]:
    """Yield the address of each resource whose type is not read, and a function that loads it."""
    for name, entry, cloudformation_type, body in scope.declared():
        if not aws_shapes.terraform_type(cloudformation_type) and not scope.stacks.get(name):
            address = scope.prefix + name
            yield address, partial(_other_resource, scope, address, entry.key.origin, body)


def _other_resource(scope: StackContext, address: str, anchor: Origin, body: Mapping) -> Resource:
    try:
        properties = _evaluate_attribute(scope, body, "Properties", anchor)
    except BudgetExceeded as error:
        properties = unknown(error.reason, anchor)
    arguments = properties.or_else(None)
    if not isinstance(arguments, dict):
        arguments = {"Properties": properties}
    return Resource(body.word("Type"), address, anchor, arguments)


def _incompleteness(scopes: list[StackContext]) -> Reason:
    """Return why the stack may have more resources: a missing template, or a non-SAM macro."""
    for scope in scopes:
        for name, nested in scope.stacks.items():
            if nested is None:
                return phrase("stack.named-nested-missing", name=f"{scope.prefix}{name}")
    for scope in scopes:
        for macro in scope.template.macros:
            if not macro.startswith("AWS::Serverless"):
                return phrase("stack.adds-resources", name=macro)
    return NO_REASON


def _alarm_loops(scope: StackContext) -> Iterator[Resource]:
    """Yield a stand-in for each Fn::ForEach with alarms on MSK, since loops are not expanded."""
    for entry in scope.template.sections["Resources"]:
        if not entry.key.text.startswith("Fn::ForEach::"):
            continue
        texts = " ".join(node.text for node in entry.value.all() if isinstance(node, Scalar))
        if "AWS::CloudWatch::Alarm" in texts and cloudwatch_alarms.NAMESPACE in texts:
            reason = phrase("monitoring.loop", location=f"{entry.origin.path}:{entry.origin.line}")
            yield alerts.unread(cloudwatch_alarms.TYPE, entry.key.text, entry.origin, reason)


def _resources(scope: StackContext) -> Iterator[Resource]:
    yield from _alarm_loops(scope)
    custom_macros = [
        macro for macro in scope.template.macros if not macro.startswith(("AWS::", "Fn::"))
    ]
    for name, entry, cloudformation_type, body in scope.declared():
        terraform_type = aws_shapes.terraform_type(cloudformation_type)
        if not terraform_type:
            continue
        address = f"{scope.prefix}{name}"
        anchor = Origin(entry.key.path, entry.key.span, f"Resources.{address}")
        properties = _evaluate_attribute(scope, body, "Properties", anchor)
        if custom_macros:
            properties = unknown(phrase("stack.macro-changes", macro=custom_macros[0]), anchor)
        arguments = {
            key: _decoded(key, value)
            for key, value in aws_shapes.arguments(cloudformation_type, properties).items()
        }
        condition_name = body.word("Condition")
        is_created = condition(condition_name, scope) if condition_name else known(True)
        yield Resource(
            type=terraform_type,
            address=address,
            anchor=anchor,
            arguments=arguments,
            incomplete_reason=properties.reason if properties.is_unknown else NO_REASON,
            related=is_created.origins,
            identities=identities(arguments),
            guards=dict(_guards(scope, body, anchor)),
            uncertain=is_created.reason if is_created.is_unknown else NO_REASON,
            expressions=dict(_parameter_names(arguments, scope)),
        )


def _parameter_names(
    arguments: aws_shapes.Arguments, scope: StackContext
) -> Iterator[tuple[str, str]]:
    """Yield the arguments that are a `Ref` without a value, each with the name of its target."""
    for name, value in arguments.items():
        if value.is_unknown and type(value.partial) is str:
            yield name, scope.prefix + value.partial.strip("${}")


def _guards(
    scope: StackContext, body: Mapping, anchor: Origin
) -> Iterator[tuple[Guard, Value[bool]]]:
    for attribute, guard in _GUARDS.items():
        if attribute in body:
            policy = _evaluate_attribute(scope, body, attribute, anchor)
            yield guard, policy.map(lambda data: str(data).startswith("Retain"))


def _evaluate_attribute(
    scope: StackContext, body: Mapping, name: str, anchor: Origin
) -> Value[Any]:
    """Evaluate a resource attribute, defaulting to an empty object."""
    entry = body.entries.get(name)
    if entry is None:
        return Value({}, (anchor,))
    origin = entry.origin._replace(logical=f"{anchor.logical}.{name}")
    return evaluate(entry.value, scope, Location((origin,), origin.logical))


def _decoded(name: str, value: Value[Any]) -> Value[Any]:
    """Undo `Fn::Base64` on properties text, which CloudFormation accepts in both forms."""
    if name in _PROPERTIES_ARGUMENTS and isinstance(value.known_part, Encoded):
        return value.known_part.value.at(value.origins)
    return value


def _disabled_clusters(scopes: Iterable[StackContext]) -> Iterator[tuple[Notice, list[str]]]:
    """Yield a notice for each cluster that a false condition disables, with its parameters."""
    for scope in scopes:
        for entry in scope.template.sections["Resources"]:
            condition_name = entry.value.word("Condition")
            if entry.value.word("Type") not in _CLUSTER_TYPES or not condition_name:
                continue
            value = condition(condition_name, scope)
            if not value.is_false:
                continue
            names = dict.fromkeys(origin.logical.partition(".") for origin in value.origins)
            parameters = [name for section, _, name in names if section == "Parameters"]
            cause = phrase("stack.condition-false", name=condition_name)
            if parameters:
                cause = phrase("input.with-value-of", cause=cause, names=" and ".join(parameters))
            advice = phrase("input.pass-other-values", cause=cause)
            message = because(
                phrase("input.left-out", name=entry.key.text, outcome=NO_CLUSTER), advice
            )
            yield Notice("skipped", entry.key.path, entry.key.span.line, message), parameters
