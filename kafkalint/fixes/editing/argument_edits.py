"""Edits of a resource's arguments, in Terraform, CloudFormation and Pulumi's YAML."""

import posixpath
from collections.abc import Iterator, Sequence
from itertools import chain

from kafkalint.core.values import Value
from kafkalint.fixes.changes import Change
from kafkalint.fixes.editing import hcl_edits, yaml_additions, yaml_edits
from kafkalint.fixes.editing.source_text import CandidateEdit
from kafkalint.fixes.editing.written_entry import (
    LITERAL,
    Source,
    TextRange,
    WrittenEntry,
    text_ranges,
)
from kafkalint.model import Cluster, Node
from kafkalint.readers.cloud.aws_shapes import shapes

_PROTECTION_KEY = "lifecycle.prevent_destroy"
"""The key for deletion protection in a rule's `argument:`, named as in Terraform."""
_YAML_PROTECTIONS: dict[str, dict[str, object]] = {
    "Properties": {"DeletionPolicy": "Retain", "UpdateReplacePolicy": "Retain"},
    "properties": {"options": {"protect": True}},
}
"""The CloudFormation and Pulumi equivalents, by the key of the resource's arguments.

DeletionPolicy does not cover a resource that an update replaces, so CloudFormation needs both
(its template reference, "UpdateReplacePolicy attribute").
"""
_TOP_LEVEL_ARGUMENTS = ("number_of_broker_nodes", "kafka_version", "cluster_name")
"""Top-level resource arguments, next to which a new argument is inserted."""
_MEMBERS = {
    definition["name"]: (definition["member"],)
    for shape in shapes().values()
    for definition in shape.get("properties", {}).values()
    if "member" in definition
}
"""Arguments that CloudFormation wraps in an object, mapped to the member with the value."""


def possible_edits(
    change: Change, entity: Cluster | Node, source: Source
) -> Iterator[CandidateEdit]:
    """Yield candidate edits that set a resource argument, best first.

    The key is a Terraform path such as "encryption_info.encryption_in_transit.client_broker".
    Missing blocks are created. If `change.old` is set, that block is renamed to `change.new`:
    `basic {}` becomes `standard {}`.
    """
    if change.new is None:
        return
    if change.key == _PROTECTION_KEY:
        yield from _add_deletion_protection(entity, source)
        return
    added: list[Iterator[CandidateEdit]] = []
    for value in explicit_values(entity):
        locations = list(text_ranges(value.origins, source))
        if change.old:
            for location in locations:
                if location.content.startswith(change.old):
                    yield (location.replacement(change.new, 0, len(change.old)),)
            continue
        yield from _replace_value(change.key, change.new, str(value.known_part), locations)
        if not _is_in_reusable_module(value):
            added.append(_add_argument(change.key, change.new, locations))
    yield from chain.from_iterable(added)


def _is_in_reusable_module(value: Value[object]) -> bool:
    """Return whether the value is in a module that its own examples call.

    An edit there would affect all users of the module.
    """
    directories = [
        posixpath.dirname(origin.path) for origin in value.origins if origin.path.endswith(".tf")
    ]
    module_prefix = f"{directories[0]}/".lstrip("/") if directories else ""
    return any(
        directory != directories[0] and directory.startswith(module_prefix)
        for directory in directories
    )


def _replace_value(
    key: str, new: str, present: str, locations: Sequence[TextRange]
) -> Iterator[CandidateEdit]:
    """Yield edits that replace the argument's value, or that of the variable behind it."""
    found_argument = False
    for location in locations:
        entry = location.entry
        if entry is None:
            continue
        is_argument = entry.name == path_like(entry.name, key.split("."))[-1]
        found_argument = found_argument or is_argument
        if found_argument and (is_argument or entry.value == present) and is_literal(entry):
            yield from location.with_value(entry.value, new)


def _add_argument(key: str, new: str, locations: Sequence[TextRange]) -> Iterator[CandidateEdit]:
    for location in locations:
        entry = location.entry
        if entry is None or not _is_top_level_argument(entry.name):
            continue
        names = path_like(entry.name, key.split("."))
        if len(names) == 1:
            yield from location.with_entry(names[0], new)
        elif "=" in entry.separator:
            yield from _add_to_resource(location, names, new)
        else:
            yield from _add_to_mapping(location, names, new)


def _is_top_level_argument(name: str) -> bool:
    return any(name == _named_like(name, argument) for argument in _TOP_LEVEL_ARGUMENTS)


def _add_deletion_protection(entity: Cluster | Node, source: Source) -> Iterator[CandidateEdit]:
    """Yield edits of the cluster's own resource. The call of a published module has none."""
    if not isinstance(entity, Cluster) or entity.managed is None:
        return
    protection = entity.managed.deletion_protection
    if _is_in_reusable_module(protection):
        return
    for location in text_ranges(protection.origins, source):
        yield from _add_to_resource(location, _PROTECTION_KEY.split("."), "true")
        for key, values in _YAML_PROTECTIONS.items():
            yield from yaml_additions.additions(location, key, values)


def explicit_values(entity: Cluster | Node) -> Iterator[Value[object]]:
    """Return the explicitly configured values of a managed cluster or Strimzi node."""
    values = _volume_values(entity) if isinstance(entity, Node) else _cluster_values(entity)
    return (value for value in values if not value.is_default and not value.is_absent)


def _volume_values(node: Node) -> list[Value[object]]:
    return [log_dir.is_deleted_with_cluster for log_dir in node.explicit_directories or ()]


def _cluster_values(cluster: Cluster) -> list[Value[object]]:
    values: list[Value[object]] = []
    if cluster.managed is not None:
        values += [field for field in vars(cluster.managed).values() if isinstance(field, Value)]
        values += cluster.managed.authentication.values()
    if cluster.nodes:
        node = cluster.nodes[0]
        values.append(node.version)
        values += [listener.protocol for listener in node.explicit_listeners or ()]
    return values


def _add_to_resource(
    location: TextRange, names: Sequence[str], value: str
) -> Iterator[CandidateEdit]:
    """Yield an edit that inserts a Terraform argument into its innermost existing block."""
    if not location.text.path.endswith((".tf", ".tofu")):
        return
    for resource in hcl_edits.parse(location.text).of_type("resource"):
        if not resource.start <= location.start < resource.body_end:
            continue
        block = resource
        path = names
        while len(path) > 1 and (children := block.body.of_type(path[0])):
            block = children[0]
            path = path[1:]
        # A `dynamic` block has the name of the blocks that it generates as its label.
        is_dynamic = any(path[0] in child.labels for child in block.body.blocks)
        if not is_dynamic and path[0] not in block.body.attributes:
            literal = value if LITERAL.fullmatch(value) else f'"{value}"'
            member = hcl_edits.nested(path, literal, as_objects=False)
            yield (hcl_edits.add_member(location.text, block, member),)


def _add_to_mapping(
    location: TextRange, names: Sequence[str], value: str
) -> Iterator[CandidateEdit]:
    """Yield edits that insert a YAML argument below its innermost existing key."""
    nested = yaml_edits.plain_value(value)
    for name in reversed(names[1:]):
        nested = {name: nested}
    if location.entry is not None:
        yield from yaml_additions.additions(location, location.entry.name, {names[0]: nested})


def is_literal(entry: WrittenEntry) -> bool:
    """Return whether the entry's value is a literal rather than a variable or expression."""
    if entry.quote or "=" not in entry.separator:
        return "${" not in entry.value and not entry.value.startswith("!")
    return LITERAL.fullmatch(entry.value) is not None


def path_like(sibling: str, path: Sequence[str]) -> list[str]:
    """Convert a path to the sibling's style: `iam` is `Iam.Enabled` in CloudFormation."""
    names = [_named_like(sibling, name) for name in path]
    return [*names, *_MEMBERS.get(path[-1], ())] if sibling[:1].isupper() else names


def _named_like(sibling: str, name: str) -> str:
    """Convert a snake_case name to PascalCase or camelCase if the sibling uses that style."""
    if "_" in sibling:
        return name
    words = name.split("_")
    camel = "".join(word[:1].upper() + word[1:] for word in words)
    return camel if sibling[:1].isupper() else words[0] + camel[len(words[0]) :]
