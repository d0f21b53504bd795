"""Conversion of MSK custom resources to clusters via the Terraform provider's schema.

Upbound's provider has Terraform's names in camelCase; the others have those of the AWS API.
"""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any

from kafkalint.core.values import Origin, Value, unknown
from kafkalint.model.kubernetes.objects import KubernetesObject
from kafkalint.model.provisioning import StackState
from kafkalint.readers.cloud import aws_shapes, platforms
from kafkalint.readers.cloud.resource import Reference, Resource, Stack, identities, snake
from kafkalint.readers.interface import Reading, SourceFile, Workspace
from kafkalint.readers.kubernetes import objects
from kafkalint.syntax import tree_node
from kafkalint.syntax.placeholders import placeholder
from kafkalint.syntax.tree_node import Mapping, Node, Scalar

_TYPES = {
    ("kafka", "Cluster"): "AWS::MSK::Cluster",
    ("kafka", "ServerlessCluster"): "AWS::MSK::ServerlessCluster",
    ("kafka", "Configuration"): "AWS::MSK::Configuration",
    ("kafka", "ScramSecretAssociation"): "AWS::MSK::BatchScramSecret",
    ("secretsmanager", "Secret"): "AWS::SecretsManager::Secret",
}
_SECRETS = "aws_msk_scram_secret_association"
_ACK_SECRETS_FIELD = "AssociatedSCRAMSecrets"
_REFERENCE_FIELDS = frozenset({"from", "name", "namespace", "policy"})
"""The fields of a reference to another resource."""
_DELETION_POLICIES = (
    ("spec", "deletionPolicy"),
    ("metadata", "annotations", "services.k8s.aws/deletion-policy"),
)
_LISTS = {"secretArns": "secretArnList"}


def read_files(files: Sequence[SourceFile], workspace: Workspace) -> Reading:
    """Load MSK clusters from manifests, treating each directory as one stack."""
    reading, folders = Reading(), dict[str, list[SourceFile]]()
    for file in files:
        folders.setdefault(file.folder, []).append(file)
    for folder, together in folders.items():
        resources: list[Resource] = []
        for file in together:
            manifest = objects.read(file.text)
            reading.notices.extend(manifest.problems(file.path, lambda text: "kafka" in text))
            resources += [
                resource for custom in manifest.objects for resource in _resources(custom)
            ]
        if resources:
            paths = tuple(file.path for file in together)
            name = folder.rpartition("/")[2] or "kubernetes"
            stack = Stack(
                name,
                resources[0].anchor,
                tuple(resources),
                files=paths,
                state=StackState("controller", folder),
            )
            reading.clusters.extend(platforms.clusters(stack).clusters)
    return reading


def _resources(custom: KubernetesObject) -> Iterator[Resource]:
    service, _, provider = custom.group.partition(".")
    kind = _TYPES.get((service, custom.kind), "")
    path = ("spec",) if provider == "services.k8s.aws" else ("spec", "forProvider")
    entry = custom.root.entry(*path) if "aws" in provider else None
    if not kind or entry is None:
        return
    type_, anchor = aws_shapes.terraform_type(kind), custom.root.origin
    address = f"{type_}.{custom.name}"
    anchor = anchor._replace(logical=address)
    if "upbound" in provider:
        arguments = _blocks(entry.value, address)
    else:
        place = entry.origin._replace(logical=address)
        fields = _fields(entry.value, place) if isinstance(entry.value, Mapping) else {}
        arguments = aws_shapes.arguments(kind, Value(fields, (place,)))
        if secrets := fields.get(_ACK_SECRETS_FIELD):
            associated = {
                "cluster_arn": Value(Reference(address, "arn")),
                "secret_arn_list": secrets,
            }
            yield Resource(_SECRETS, f"{_SECRETS}.{custom.name}", secrets.origins[0], associated)
    written = arguments.get("server_properties")
    if written is not None and isinstance(written.data, tuple):
        lines = "\n".join(str(line.data) for line in written.data)
        arguments["server_properties"] = written.with_data(lines)
    elif written is not None and provider == "services.k8s.aws":
        arguments["server_properties"] = unknown("its text is in Base64", *written.origins)
    if type_.endswith("_cluster"):
        arguments["cluster_name"] = arguments.pop("name", Value(custom.name, (anchor,)))
    names = dict.fromkeys((*identities(arguments), custom.name))
    policies = {custom.root.word(*path) for path in _DELETION_POLICIES}
    guards = {"retain": Value(True, (anchor,))} if policies & {"Orphan", "retain"} else {}
    yield Resource(type_, address, anchor, arguments, identities=tuple(names), guards=guards)


def _members(node: Mapping) -> Iterator[tuple[str, Node, Origin]]:
    """Yield the fields without selectors, with `Ref` removed from the names of references."""
    for entry in node:
        name = entry.key.text
        base = name.removesuffix("Refs") + "s" if name.endswith("Refs") else name
        base = base.removesuffix("Ref")
        if not name.endswith("Selector"):
            yield _LISTS.get(base, base), entry.value, entry.origin


def _is_reference(node: Node) -> bool:
    return (
        isinstance(node, Mapping)
        and bool(node.entries)
        and node.entries.keys() <= _REFERENCE_FIELDS
    )


def _value(node: Node, place: Origin) -> Value[Any]:
    """Convert a YAML node to a Value with AWS API names; a reference becomes its target's name."""
    if isinstance(node, Scalar):
        gap = placeholder(node.text)
        reason = f"{gap} has no value in these files"
        return unknown(reason, place) if gap else Value(node.text, (place,))
    if isinstance(node, tree_node.Sequence):
        return Value(tuple(_value(item, item.origin) for item in node.items), (place,))
    if not isinstance(node, Mapping):
        return unknown("not a value", place)
    if _is_reference(node):
        return Value((node.mapping("from") or node).word("name"), (place,))
    return Value(_fields(node, place), (place,))


def _fields(node: Mapping, place: Origin) -> dict[str, Value[Any]]:
    fields = {}
    for name, value, at in _members(node):
        logical = at._replace(logical=f"{place.logical}.{name}")
        fields[f"{name[:1].upper()}{name[1:]}"] = _value(value, logical)
    return fields


def _blocks(node: Node, address: str) -> dict[str, Value[Any]]:
    """Return the arguments of a block, with Terraform's names."""
    arguments: dict[str, Value[Any]] = {}
    for name, value, at in _members(node) if isinstance(node, Mapping) else ():
        place = at._replace(logical=f"{address}.{name}")
        items = value.items if isinstance(value, tree_node.Sequence) else [value]
        if any(isinstance(item, Mapping) and not _is_reference(item) for item in items):
            held = tuple(Value(_blocks(item, place.logical), (item.origin,)) for item in items)
            arguments[snake(name)] = Value(held, (place,))
        else:
            arguments[snake(name)] = _value(value, place)
    return arguments
