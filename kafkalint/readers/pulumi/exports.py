"""The JSON output of `pulumi preview` and `pulumi stack export`.

A resource has inputs and, once deployed, outputs. Sentinels mark secrets and unknown values.
"""

import posixpath
from collections.abc import Iterable, Iterator
from dataclasses import replace
from typing import Any, NamedTuple

from kafkalint.core.phrases import NO_REASON, phrase
from kafkalint.core.values import Origin, Value, known, unknown
from kafkalint.interpreters.stacks.assembled_text import located_text
from kafkalint.interpreters.stacks.resource import Reference, Resource, Stack, identities, snake
from kafkalint.knowledge.secrets.key_names import is_sensitive
from kafkalint.model.provisioning import StackState
from kafkalint.readers.cloud import platforms
from kafkalint.readers.cloud.json_documents import as_list, get_path, load, object_sources
from kafkalint.readers.pulumi import omits_unchanged_resources
from kafkalint.readers.pulumi.steps import Step, final_steps, has_failed
from kafkalint.readers.pulumi.terraform_shapes import GUARDS, resource_arguments, terraform_type
from kafkalint.syntax import json, scalar
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Mapping, Node, Scalar, Sequence

FAILED_PREVIEW = phrase("stack.preview-failed")

_UNKNOWN = "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
"""Pulumi's sentinel for a value unknown until deployment (sdk/go/common/resource/plugin)."""
_SIGNATURE = "4dabf18193072939515e22adb298388d"
"""The key of objects that stand for a secret, an asset or an archive."""
_DEPLOYED_RESOURCE_PATHS = (("deployment", "resources"), ("checkpoint", "latest", "resources"))
_REFERENCED_TYPES = {
    "arn": ("aws_msk_configuration",),
    "client_subnets": ("aws_subnet",),
    "cluster_arn": ("aws_msk_cluster", "aws_msk_serverless_cluster"),
    "encryption_at_rest_kms_key_arn": ("aws_kms_key",),
    "kms_key_id": ("aws_kms_key", "aws_kms_alias"),
    "log_group": ("aws_cloudwatch_log_group",),
    "secret_arn_lists": ("aws_secretsmanager_secret", "aws_secretsmanager_secret_version"),
    "security_group_ids": ("aws_security_group",),
    "security_groups": ("aws_security_group",),
    "subnet_ids": ("aws_subnet",),
}
"""The types that an argument can refer to; Pulumi lists dependencies per top-level property."""


class _RawResource(NamedTuple):
    """The JSON of a resource, before it is validated and located.

    Attributes:
        data: The state with its inputs and options.
        deployed: The state with its ID and outputs, or None if it is yet to be created. The
            outputs of a planned state are only the provider's guess.
        changed: The properties whose deployed outputs are about to be outdated.
    """

    data: Any
    deployed: Any = None
    changed: frozenset[str] = frozenset()

    @property
    def type(self) -> str:
        """Its Terraform type, or "" if that is not supported."""
        return terraform_type(str(get_path(self.data, "type")))

    @property
    def is_relevant(self) -> bool:
        """Whether the stack manages it and its type is supported."""
        if not self.property_objects:
            return False
        return bool(self.type) and not self.data.get("external")

    @property
    def property_objects(self) -> list[dict[str, Any]]:
        """Its inputs, then its outputs if it is deployed. A shortened export may lack either."""
        candidates = (get_path(self.data, "inputs"), get_path(self.deployed, "outputs"))
        return [properties for properties in candidates if isinstance(properties, dict)]


class _ResourceState(NamedTuple):
    """A resource of a stack, with the source of its inputs and outputs."""

    raw: _RawResource
    property_texts: list[Text]

    @property
    def urn(self) -> str:
        return str(self.raw.data.get("urn", ""))

    @property
    def name(self) -> str:
        return _name_in_urn(self.urn)


def load_stack(text: Text) -> Stack | None:
    """Load a preview or an exported stack.

    Returns:
        The stack, or None if it has no supported resources. The state of a preview's stack has the
        clusters as they are before the update. A preview that failed, or that omits unchanged
        resources, is partial.

    Raises:
        SyntaxProblem: The text is not valid JSON.
    """
    document = load(text)
    steps = final_steps(document)
    current = _locate(text, [*map(_planned_resource, steps), *_exported_resources(document)])
    prior = _locate(text, [_RawResource(step.old, step.old) for step in steps])
    if not current and not prior:
        return None
    urn = (current or prior)[0].urn
    changes = _changes(steps, text.path)
    if prior:
        prior_stack = _build_stack(text, urn, prior, changes)
        changes = replace(changes, prior=tuple(platforms.clusters(prior_stack).clusters))
    stack = _build_stack(text, urn, current, changes)
    return replace(stack, incomplete_reason=FAILED_PREVIEW) if has_failed(document) else stack


def _build_stack(text: Text, urn: str, states: list[_ResourceState], changes: StackState) -> Stack:
    """Build the stack that `urn` belongs to: "urn:pulumi:STACK::PROJECT::TYPE::NAME"."""
    states_by_urn = {state.urn: state for state in states}
    resources = tuple(_resource(state, states_by_urn) for state in states)
    urn_parts = urn.split("::")
    project = urn_parts[1] if len(urn_parts) > 2 else posixpath.basename(text.path)
    stack_name = urn_parts[0].removeprefix("urn:pulumi:")
    anchor = text.origin(1, 1, 1, 2)
    is_partial = omits_unchanged_resources(text.content.encode(errors="replace"))
    return Stack(
        project,
        anchor,
        resources,
        (text.path,),
        incomplete_reason=phrase("stack.unchanged-omitted") if is_partial else NO_REASON,
        environment=stack_name,
        state=changes,
    )


def _name_in_urn(urn: object) -> str:
    return str(urn or "").rpartition("::")[2]


def _planned_resource(step: Step) -> _RawResource:
    if step.replaces or not step.old:
        return _RawResource(step.new)
    return _RawResource(step.new, step.old, step.changed_properties)


def _exported_resources(document: object) -> Iterator[_RawResource]:
    """Yield the resources of an exported stack, except replaced ones that await deletion."""
    for path in _DEPLOYED_RESOURCE_PATHS:
        for data in as_list(get_path(document, *path)):
            if not get_path(data, "delete"):
                yield _RawResource(data, data)


def _changes(steps: Iterable[Step], path: str) -> StackState:
    """Return what a preview's steps do with the deployed resources."""
    moves = []
    released = []
    replaced = set()
    for step in steps:
        resource_type = _RawResource(step.old).type
        if not resource_type:
            continue
        old_name = _name_in_urn(step.old.get("urn"))
        new_name = _name_in_urn(step.new.get("urn")) or old_name
        if new_name != old_name:
            moves.append((old_name, new_name))
        if step.replaces:
            replaced.add((resource_type, new_name))
        elif step.releases:
            released.append(old_name)
    return StackState(
        "pulumi",
        path,
        tuple(moves),
        tuple(released),
        replaced=frozenset(replaced),
        is_plan=bool(steps),
    )


def _locate(text: Text, resources: Iterable[_RawResource]) -> list[_ResourceState]:
    """Return the relevant resources, with the source text of their properties."""
    relevant = [resource for resource in resources if resource.is_relevant]
    objects = [properties for resource in relevant for properties in resource.property_objects]
    sources = iter(object_sources(text, objects))
    states = []
    for resource in relevant:
        texts = [next(sources) for _ in resource.property_objects]
        states.append(_ResourceState(resource, texts))
    return states


def _resource(state: _ResourceState, states_by_urn: dict[str, _ResourceState]) -> Resource:
    """Convert a Pulumi resource state to a resource with Terraform argument names."""
    anchor = state.property_texts[0].origin(1, 1, 1, 2)._replace(logical=state.name)
    properties = Value(_properties(state, states_by_urn), (anchor,))
    arguments = resource_arguments(state.raw.type, properties)
    all_identities = (*identities(_identifying_outputs(state)), *identities(arguments))
    return Resource(
        type=state.raw.type,
        address=state.name,
        anchor=anchor,
        arguments=arguments,
        identities=tuple(dict.fromkeys(all_identities)),
        guards={
            guard: known(True, anchor)
            for option, guard in GUARDS.items()
            if state.raw.data.get(option) is True
        },
    )


def _identifying_outputs(state: _ResourceState) -> dict[str, Value[Any]]:
    """Return the ID and the known string outputs, by which other resources may refer to it."""
    values: dict[str, Value[Any]] = {}
    outputs = get_path(state.raw.deployed, "outputs")
    if isinstance(outputs, dict):
        for name, output in outputs.items():
            if isinstance(output, str) and name not in state.raw.changed:
                values[name] = Value(output)
    values["id"] = Value(str(get_path(state.raw.deployed, "id") or ""))
    return values


def _properties(
    state: _ResourceState, states_by_urn: dict[str, _ResourceState]
) -> dict[str, Value[Any]]:
    """Return the inputs, overridden by the outputs that have data and stay as they are."""
    inputs, *deployed = state.property_texts
    properties = _parse_properties(inputs, state, states_by_urn)
    for outputs in deployed:
        for name, value in _parse_properties(outputs, state, states_by_urn).items():
            if name in state.raw.changed:
                continue
            if name not in properties or value.known_part is not None:
                properties[name] = value
    return properties


def _parse_properties(
    text: Text, state: _ResourceState, states_by_urn: dict[str, _ResourceState]
) -> dict[str, Value[Any]]:
    node = json.read(text)
    if not isinstance(node, Mapping):
        return {}
    properties = {}
    for entry in node:
        name = entry.key.text
        urns = as_list(get_path(state.raw.data, "propertyDependencies", name))
        dependencies = [states_by_urn[urn] for urn in urns if urn in states_by_urn]
        origin = entry.origin._replace(logical=f"{state.name}.{name}")
        properties[name] = _value(entry.value, origin, dependencies)
    return properties


def _value(node: Node, origin: Origin, dependencies: list[_ResourceState]) -> Value[Any]:
    """Convert a JSON node to a Value, resolving unknowns to references to `dependencies`."""
    name = origin.logical.rpartition(".")[2]
    if referenced_types := _REFERENCED_TYPES.get(snake(name)):
        dependencies = [state for state in dependencies if state.raw.type in referenced_types]
    if isinstance(node, Mapping) and _SIGNATURE not in node:
        return _object(node, origin, dependencies)
    if isinstance(node, Sequence):
        return _list(node, origin, dependencies)
    if not isinstance(node, Scalar) or node.text == "[secret]":
        return unknown(phrase("stack.secret"), origin).as_secret()
    if node.text == _UNKNOWN or _is_revised_configuration(node.text, dependencies):
        return _computed(name, origin, dependencies)
    if not node.style:
        return Value(scalar.data(node), (origin,))
    text = located_text(node, node.text, origin.logical)
    return Value(text, (origin,), sensitive=is_sensitive(name))


def _is_revised_configuration(arn: str, dependencies: list[_ResourceState]) -> bool:
    """Return whether an ARN is that of an MSK configuration which gets a new revision.

    That revision is unknown in the preview, so a number beside the reference is a pinned one.
    """
    for dependency in dependencies:
        if "serverProperties" in dependency.raw.changed:
            return str(get_path(dependency.raw.deployed, "id")) == arn
    return False


def _object(node: Mapping, origin: Origin, dependencies: list[_ResourceState]) -> Value[Any]:
    members = {}
    for entry in node:
        member_origin = entry.origin._replace(logical=f"{origin.logical}.{entry.key.text}")
        members[entry.key.text] = _value(entry.value, member_origin, dependencies)
    return Value(members, (origin,))


def _list(node: Sequence, origin: Origin, dependencies: list[_ResourceState]) -> Value[Any]:
    """Convert a list. With one dependency for each unknown item, pair them in any order."""
    items = [
        _value(item, Origin(item.path, item.span, f"{origin.logical}[{index}]"), [])
        for index, item in enumerate(node.items)
    ]
    unknown_indexes = [index for index, item in enumerate(items) if item.is_unknown]
    if len(unknown_indexes) == len(dependencies):
        for index, dependency in zip(unknown_indexes, dependencies, strict=True):
            if not items[index].sensitive:
                items[index] = Value(Reference(dependency.name, "id"), items[index].origins)
    return Value(tuple(items), (origin,))


def _computed(name: str, origin: Origin, dependencies: list[_ResourceState]) -> Value[object]:
    """Return an unknown property; its only dependency identifies a value, but not a whole list."""
    reason = phrase("stack.after-deployment")
    if len(dependencies) != 1:
        return unknown(reason, origin)
    reference: Value[object] = Value(Reference(dependencies[0].name, "id"), (origin,))
    if not name.endswith("s"):  # Pulumi gives lists plural names.
        return reference
    members = (reference,) if snake(name) in _REFERENCED_TYPES else None
    return unknown(reason, origin).with_known_part(members)
