"""The resources of a stack as plain fields, in which a comparison looks for safe operations."""

import json
from collections.abc import Callable, Iterable, Iterator
from contextlib import suppress

from kafkalint.core.regex import regex
from kafkalint.core.values import Value
from kafkalint.interpreters.stacks.assembled_text import Encoded
from kafkalint.interpreters.stacks.resource import (
    Resource,
    Stack,
    data_source_type,
    is_data_source,
    snake,
    walk_values,
    wrap,
)
from kafkalint.model.fingerprint import Block
from kafkalint.model.provisioning import is_ignored
from kafkalint.readers.cloud import fingerprints

_SECRET_MAP = regex(r"(?i)(?<!non)sensitive|secret|password")
"""The name of a map whose keys may be secrets too, so that it is compared as a whole."""
_KAFKA_ACTION = regex(r"(?i)kafka[\w-]*+:|\*\Z")
"""The start of an IAM action that covers MSK, its data or its connectors."""
_KAFKA_POLICY = regex(r"arn:[\w-]++:iam::aws:policy/AmazonMSK")
_ACTION_KEY = regex(r"(?i)(?:not_?)?actions?")
_ACTION_PATH = regex(r"(?i)(?:\A|\.)statement(?:\.\d++)?\.(?:not_?)?actions?(?:\.\d++)?\Z")


def block_of(
    resource: Resource,
    stack: Stack,
    ignored: tuple[str, ...],
    mentioned: Callable[[Iterable[str]], Iterable[str]],
) -> Block:
    """Return a resource as a block. Of an IAM policy, it has only what concerns Kafka.

    Args:
        resource: A resource, a data source or an unread module call.
        stack: The stack that declares it.
        ignored: The arguments whose changes the tool ignores.
        mentioned: Returns the addresses that unresolved expressions may mean.
    """
    kind = _kind(resource)
    is_iam = kind.startswith("aws_iam_")
    fields = {}
    uses = {trigger.address for trigger in resource.triggers}
    is_policy = False
    for path, value in _scalars(resource, is_iam):
        scalar = fingerprints.scalar_of(value, resource, stack)
        is_action = is_iam and _ACTION_PATH.search(path) is not None
        if is_action and not _KAFKA_ACTION.match(scalar.text):
            continue
        if is_action or _KAFKA_POLICY.match(scalar.text):
            is_policy = is_iam
        fields[path] = Value(scalar.text, value.origins)
        if not is_ignored(path, ignored):
            uses.update(scalar.references, mentioned(scalar.expressions))
    return Block(
        kind,
        resource.anchor,
        fields,
        uses=frozenset(uses),
        ignored=ignored,
        is_repeated=bool(resource.repetitions),
        is_data_source=is_data_source(resource.address),
        is_policy=is_policy,
        tags=dict(_tags(resource, stack)),
    )


def _tags(resource: Resource, stack: Stack) -> Iterator[tuple[str, Value[str]]]:
    compared = fingerprints.compared_names(resource.arguments, resource)
    for name, value in resource.arguments.items():
        if name not in compared:
            yield name, Value(fingerprints.scalar_of(value, resource, stack).text, value.origins)


def _kind(resource: Resource) -> str:
    """Return a type in Terraform's style: "aws_ec2_route" for "AWS::EC2::Route"."""
    if is_data_source(resource.address):
        return data_source_type(resource.address)
    *namespaces, name = resource.type.replace("::", ":").split(":")
    prefixes = [namespace.partition("/")[0].lower() for namespace in namespaces]
    return "_".join([*(prefix for prefix in prefixes if prefix != "index"), snake(name)])


def _scalars(resource: Resource, is_iam: bool) -> Iterator[tuple[str, Value[object]]]:
    """Yield the values that are set by dotted path, with protections, `count` and `for_each`."""
    members: dict[str, Value[object]] = resource.arguments | resource.repetitions
    members |= {name: is_set for name, is_set in resource.guards.items() if not is_set.is_false}
    pending = [("", Value[object](members, (resource.anchor,)))]
    for path, value in pending:  # grows while it runs
        children = _children(path, value, resource)
        if children is None:
            yield path.removeprefix("."), value
            continue
        is_statement_list = is_iam and path.lower().endswith(".statement")
        for name, child in children.items():
            if is_statement_list and name.isdecimal() and not _may_concern_kafka(child):
                continue
            located = child if child.origins else child.at(value.origins)
            pending.append((f"{path}.{name}", located))


def _children(
    path: str, value: Value[object], resource: Resource
) -> dict[str, Value[object]] | None:
    """Return the members of a value by name or index, or None if it is compared as a whole."""
    data = (_decoded(value) if "policy" in path.lower() else value).known_part
    if isinstance(data, tuple):
        return {str(index): item for index, item in enumerate(data)}
    if isinstance(data, dict) and not value.sensitive and not _SECRET_MAP.search(path):
        return {name: data[name] for name in fingerprints.compared_names(data, resource)}
    is_unset = not value.is_unknown and data in (None, "")
    return {} if is_unset else None


def _decoded(value: Value[object]) -> Value[object]:
    """Return the structure of a value that is JSON text, and any other value as it is."""
    data = value.known_part
    if isinstance(data, Encoded) and data.value is not None:
        return data.value
    if value.is_known and isinstance(data, str) and data.lstrip().startswith("{"):
        with suppress(ValueError, RecursionError):
            return wrap(json.loads(data))
    return value


def _may_concern_kafka(statement: Value[object]) -> bool:
    members = statement.known_part if isinstance(statement.known_part, dict) else {}
    lists = (value for key, value in members.items() if _ACTION_KEY.fullmatch(key))
    actions = (item.known_part for value in lists for item in walk_values(value))
    return any(_KAFKA_ACTION.match(action) for action in actions if isinstance(action, str))
