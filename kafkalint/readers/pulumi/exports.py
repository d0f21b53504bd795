"""The JSON output of `pulumi preview` and `pulumi stack export`.

A resource has inputs and, once deployed, outputs. Sentinels mark secrets and unknown values.
"""

from __future__ import annotations

import posixpath
from collections.abc import Iterable, Iterator
from typing import Any, NamedTuple

from kafkalint.core.phrases import phrase
from kafkalint.core.record import replace
from kafkalint.core.values import Origin, Value, known, unknown
from kafkalint.knowledge.secrets.key_names import is_sensitive
from kafkalint.model.cluster import StackState
from kafkalint.readers.cloud import platforms
from kafkalint.readers.cloud.assembled_text import located_text
from kafkalint.readers.cloud.json_documents import as_list, get_path, load, object_sources
from kafkalint.readers.cloud.resource import Reference, Resource, Stack, identities, snake
from kafkalint.readers.pulumi.terraform_shapes import GUARDS, resource_arguments, terraform_type
from kafkalint.syntax import json, scalar
from kafkalint.syntax.text import Text
from kafkalint.syntax.tree_node import Mapping, Node, Scalar, Sequence

_UNKNOWN = "04da6b54-80e4-46f7-96ec-b56ff0331ba9"
"""Pulumi's sentinel for a value unknown until deployment (sdk/go/common/resource/plugin)."""
_SIGNATURE = "4dabf18193072939515e22adb298388d"
"""The key of objects that stand for a secret, an asset or an archive."""
_DELETE_OPERATIONS = frozenset(
    {"delete", "delete-replaced", "discard-replaced", "remove-pending-replace"}
)
_REPLACE_OPERATIONS = ("replace", "create-replacement", "delete-replaced")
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
    """The JSON of a resource, before it is validated and located."""

    data: Any
    is_deployed: bool

    @property
    def is_relevant(self) -> bool:
        """Whether the stack manages it and its type is supported."""
        if not isinstance(get_path(self.data, "inputs"), dict):
            return False
        if self.data.get("delete") or self.data.get("external"):
            return False
        return bool(terraform_type(str(self.data.get("type", ""))))

    @property
    def property_objects(self) -> list[dict[str, Any]]:
        """Its inputs, then its outputs if it is deployed. A preview only guesses at outputs."""
        outputs = self.data.get("outputs")
        if self.is_deployed and isinstance(outputs, dict):
            return [self.data["inputs"], outputs]
        return [self.data["inputs"]]


class _ResourceState(NamedTuple):
    """A resource of a stack, with its Terraform type and the source of its inputs and outputs."""

    urn: str
    type: str
    data: dict[str, Any]
    property_texts: list[Text]

    @property
    def name(self) -> str:
        return _name_in_urn(self.urn)


def load_stack(text: Text) -> Stack | None:
    """Load a preview or an exported stack.

    Returns:
        The stack, or None if it has no supported resources. The state of a preview's stack has the
        clusters as they are before the update.

    Raises:
        SyntaxProblem: The text is not valid JSON.
    """
    document = load(text)
    current = _locate(text, _current_resources(document))
    deployed, changes = _preview_changes(document, text.path)
    prior = _locate(text, deployed)
    if not current and not prior:
        return None
    urn = (current or prior)[0].urn
    if prior:
        prior_stack = _build_stack(text, urn, prior, changes)
        changes = replace(changes, prior=tuple(platforms.clusters(prior_stack).clusters))
    return _build_stack(text, urn, current, changes)


def _build_stack(text: Text, urn: str, states: list[_ResourceState], changes: StackState) -> Stack:
    """Build the stack that `urn` belongs to: "urn:pulumi:STACK::PROJECT::TYPE::NAME"."""
    states_by_urn = {state.urn: state for state in states}
    resources = tuple(_resource(state, states_by_urn) for state in states)
    urn_parts = urn.split("::")
    project = urn_parts[1] if len(urn_parts) > 2 else posixpath.basename(text.path)
    stack_name = urn_parts[0].removeprefix("urn:pulumi:")
    anchor = text.origin(1, 1, 1, 2)
    return Stack(project, anchor, resources, (text.path,), environment=stack_name, state=changes)


def _name_in_urn(urn: object) -> str:
    return str(urn or "").rpartition("::")[2]


def _current_resources(document: object) -> Iterator[_RawResource]:
    """Yield the resources after a preview's steps, or those of an exported stack."""
    for step in as_list(get_path(document, "steps")):
        if str(get_path(step, "op")) not in _DELETE_OPERATIONS:
            yield _RawResource(get_path(step, "newState"), is_deployed=False)
    for path in _DEPLOYED_RESOURCE_PATHS:
        for data in as_list(get_path(document, *path)):
            yield _RawResource(data, is_deployed=True)


def _preview_changes(document: object, path: str) -> tuple[list[_RawResource], StackState]:
    """Return the resources before a preview's steps, and what the steps do with them."""
    deployed: dict[tuple[str, str], _RawResource] = {}
    moves = []
    replaced = set()
    managed = set()
    for step in as_list(get_path(document, "steps")):
        token = str(get_path(step, "oldState", "type"))
        if not terraform_type(token):
            continue
        old_name = _name_in_urn(get_path(step, "oldState", "urn"))
        new_name = _name_in_urn(get_path(step, "newState", "urn"))
        deployed[token, old_name] = _RawResource(step["oldState"], is_deployed=True)
        if new_name and new_name != old_name:
            moves.append((old_name, new_name))
        if step.get("op") in _REPLACE_OPERATIONS:
            replaced.add(new_name or old_name)
        elif step.get("op") == "delete" or new_name:
            managed.add(old_name)
    released = tuple(name for _, name in deployed if name not in managed and name not in replaced)
    changes = StackState("pulumi", path, tuple(moves), released, replaced=frozenset(replaced))
    return list(deployed.values()), changes


def _locate(text: Text, resources: Iterable[_RawResource]) -> list[_ResourceState]:
    """Return the relevant resources, with the source text of their properties."""
    relevant = [resource for resource in resources if resource.is_relevant]
    objects = [properties for resource in relevant for properties in resource.property_objects]
    sources = iter(object_sources(text, objects))
    states = []
    for resource in relevant:
        urn = str(resource.data.get("urn", ""))
        resource_type = terraform_type(str(resource.data["type"]))
        texts = [next(sources) for _ in resource.property_objects]
        states.append(_ResourceState(urn, resource_type, resource.data, texts))
    return states


def _resource(state: _ResourceState, states_by_urn: dict[str, _ResourceState]) -> Resource:
    """Convert a Pulumi resource state to a resource with Terraform argument names."""
    anchor = state.property_texts[0].origin(1, 1, 1, 2)._replace(logical=state.name)
    properties = Value(_properties(state, states_by_urn), (anchor,))
    arguments = resource_arguments(state.type, properties)
    all_identities = (*identities(_identifying_outputs(state)), *identities(arguments))
    return Resource(
        type=state.type,
        address=state.name,
        anchor=anchor,
        arguments=arguments,
        identities=tuple(dict.fromkeys(all_identities)),
        guards={
            guard: known(True, anchor)
            for option, guard in GUARDS.items()
            if state.data.get(option) is True
        },
    )


def _identifying_outputs(state: _ResourceState) -> dict[str, Value[Any]]:
    """Return the ID and the known string outputs, by which other resources may refer to it."""
    values: dict[str, Value[Any]] = {}
    outputs = state.data.get("outputs")
    if isinstance(outputs, dict):
        for name, output in outputs.items():
            if isinstance(output, str) and output != _UNKNOWN:
                values[name] = Value(output)
    values["id"] = Value(str(state.data.get("id") or ""))
    return values


def _properties(
    state: _ResourceState, states_by_urn: dict[str, _ResourceState]
) -> dict[str, Value[Any]]:
    """Return the inputs, overridden by the outputs that have data."""
    properties: dict[str, Value[Any]] = {}
    for text in state.property_texts:
        node = json.read(text)
        if not isinstance(node, Mapping):
            continue
        for entry in node:
            name = entry.key.text
            urns = as_list(get_path(state.data, "propertyDependencies", name))
            dependencies = [states_by_urn[urn] for urn in urns if urn in states_by_urn]
            origin = entry.origin._replace(logical=f"{state.name}.{name}")
            value = _value(entry.value, origin, dependencies)
            if name not in properties or value.known_part is not None:
                properties[name] = value
    return properties


def _value(node: Node, origin: Origin, dependencies: list[_ResourceState]) -> Value[Any]:
    """Convert a JSON node to a Value, resolving unknowns to references to `dependencies`."""
    name = origin.logical.rpartition(".")[2]
    if referenced_types := _REFERENCED_TYPES.get(snake(name)):
        dependencies = [state for state in dependencies if state.type in referenced_types]
    if isinstance(node, Mapping) and _SIGNATURE not in node:
        return _object(node, origin, dependencies)
    if isinstance(node, Sequence):
        return _list(node, origin, dependencies)
    if not isinstance(node, Scalar) or node.text == "[secret]":
        return unknown(phrase("stack.secret"), origin).as_secret()
    if node.text == _UNKNOWN:
        return _computed(name, origin, dependencies)
    if not node.style:
        return Value(scalar.data(node), (origin,))
    text = located_text(node, node.text, origin.logical)
    return Value(text, (origin,), sensitive=is_sensitive(name))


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
