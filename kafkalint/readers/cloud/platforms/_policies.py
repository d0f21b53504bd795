"""IAM policies for MSK clusters: statements that allow access."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from kafkalint.core.regex import regex
from kafkalint.core.values import Value, absent, all_origins, known, unknown
from kafkalint.model.managed import Grant
from kafkalint.readers.cloud.embedded_documents import read_json
from kafkalint.readers.cloud.resource import Reference, Resource, Stack
from kafkalint.readers.cloud.typed_arguments import items, text

WITH_POLICY = (
    "aws_iam_policy",
    "aws_iam_role_policy",
    "aws_iam_user_policy",
    "aws_iam_group_policy",
    "aws_iam_role",
)
_INLINE = (("inline_policy", "policy"), ("policies", "policy_document"))
_JSON_FIELDS = ("Effect", "Action", "Resource", "Principal", "Condition")
_HCL_FIELDS = ("effect", "actions", "resources", "principals", "condition")
_DATA_PLANE = "kafka-cluster:"
_CALLER_KEY = regex(r"(?i)principal|source|vpc|user|federated|[?$]")
"""Global IAM condition keys that restrict the caller or its network, and unknown keys."""


def grants(stack: Stack, policy: Resource) -> Iterator[Grant]:
    """Yield the Allow statements with `kafka-cluster:` actions, or all of a cluster policy."""
    is_cluster_policy = policy.type == "aws_msk_cluster_policy"
    statements = (
        statement for document in _documents(policy) for statement in _statements(stack, document)
    )
    for number, (whole, names) in enumerate(statements, 1):
        missing = absent(*(whole.origins or (policy.anchor,)))
        parts = [whole.data.get(name, missing) for name in names]
        effect, actions, resources, principals, condition = (
            part if part.origins else part.at(missing.origins) for part in parts
        )
        if effect.or_else("Allow") != "Allow":
            continue
        grant = Grant(
            f"statement {number} of {policy.address}",
            missing.origins[0],
            kind="cluster-policy" if is_cluster_policy else "iam-policy",
            principals=_strings(_principals(principals)),
            actions=_strings(actions),
            resources=_strings(resources),
            has_condition=known(any(_narrowing(condition)), *condition.origins),
        )
        named = grant.actions.or_else(())
        if is_cluster_policy or any(action.startswith(_DATA_PLANE) for action in named):
            yield grant


def _documents(policy: Resource) -> Iterator[Value[Any]]:
    """Yield a policy's document, or the inline policy documents of a role."""
    if policy.type != "aws_iam_role":
        yield policy.value("policy")
        return
    for blocks, argument in _INLINE:
        for block in policy.blocks(blocks):
            if block.is_known and argument in block.data:
                yield block.data[argument]


def _statements(stack: Stack, document: Value[Any]) -> Iterator[tuple[Value[Any], tuple[str, ...]]]:
    """Yield each policy statement with the field names of its syntax (JSON or HCL)."""
    if document.is_known and isinstance(document.data, Reference):
        source = stack.find(document, "aws_iam_policy_document")
        listed = source.blocks("statement") if source is not None else ()
        names = _HCL_FIELDS
    else:
        held = document if isinstance(document.data, dict) else read_json(document)
        statements = held.data.get("Statement") if isinstance(held.data, dict) else None
        listed, names = items(statements or absent()) or (), _JSON_FIELDS
    for statement in listed:
        if statement.is_known and isinstance(statement.data, dict):
            yield statement, names


def _narrowing(condition: Value[Any]) -> Iterator[bool]:
    """Yield whether each condition may restrict callers; TLS and wildcard tests do not."""
    if isinstance(condition.data, dict):
        for operator, tests in condition.data.items():
            pairs = tests.data.items() if isinstance(tests.data, dict) else [("?", tests)]
            yield from (_narrows(operator, key, values) for key, values in pairs)
        return
    for block in items(condition) or ([condition] if condition.is_unknown else ()):
        parts = block.data if isinstance(block.data, dict) else {}
        operator, key = (_member_text(parts.get(name, absent())) for name in ("test", "variable"))
        yield _narrows(operator, key, parts.get("values", absent()))


def _narrows(operator: str, key: str, values: Value[Any]) -> bool:
    is_for_all = "*" in _strings(values).or_else(()) or "Not" in operator
    return not is_for_all and _CALLER_KEY.search(key) is not None


def _principals(value: Value[Any]) -> Value[Any]:
    """Return the names in `{"AWS": […]}`, or in the blocks of a document."""
    if isinstance(value.data, dict):
        held = [*value.data.values()]
    elif isinstance(value.data, tuple) and any(isinstance(b.data, dict) for b in value.data):
        held = [
            block.data.get("identifiers", block) if isinstance(block.data, dict) else block
            for block in value.data
        ]
    else:
        return value
    return value.with_data(
        tuple(principal for group in held for principal in items(group) or (group,))
    )


def _strings(value: Value[Any]) -> Value[tuple[str, ...]]:
    """Convert a string or list to a tuple of strings, with "?" for unknown members."""
    members = (value,) if value.is_unknown and isinstance(value.data, str) else items(value)
    if members is None:
        return unknown(value.reason, *value.origins)
    if value.is_absent:
        return absent(*value.origins)
    places = all_origins(member if member.origins else value for member in members)
    return known(tuple(map(_member_text, members)), *places)


def _member_text(member: Value[Any]) -> str:
    """Return the text of a member; an unknown one is never treated as a wildcard."""
    if member.is_known and isinstance(member.data, Reference):
        return f"${{{member.data.address}.{member.data.attribute or 'id'}}}"
    return member.data if isinstance(member.data, str) else str(text(member).or_else("?"))
