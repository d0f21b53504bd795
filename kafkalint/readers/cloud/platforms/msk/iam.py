"""The grants on MSK clusters in IAM policies and cluster policies."""

from collections.abc import Iterator, Mapping
from typing import NamedTuple

from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Value, absent, all_origins, known, unknown
from kafkalint.interpreters.stacks.resource import Reference, Resource, Stack
from kafkalint.interpreters.stacks.typed_arguments import items, read_json, text
from kafkalint.model.managed import Grant

CLUSTER_POLICY = "aws_msk_cluster_policy"
IDENTITY_POLICY_TYPES = (
    "aws_iam_policy",
    "aws_iam_role_policy",
    "aws_iam_user_policy",
    "aws_iam_group_policy",
    "aws_iam_role",
)
"""The resources that hold policies of users, groups or roles."""

_INLINE_POLICIES = (("inline_policy", "policy"), ("policies", "policy_document"))
_DATA_PLANE_PREFIX = "kafka-cluster:"
_CALLER_KEY = regex(r"(?i)principal|source|vpc|user|federated|[?$]")
"""Global IAM condition keys that restrict the caller or its network, and unknown keys."""


class _ElementNames(NamedTuple):
    """The names of a statement's elements in one syntax."""

    effect: str
    actions: str
    resources: str
    principals: str
    condition: str


_JSON_NAMES = _ElementNames("Effect", "Action", "Resource", "Principal", "Condition")
_HCL_NAMES = _ElementNames("effect", "actions", "resources", "principals", "condition")


class _Statement(NamedTuple):
    """A policy statement. Its elements all have origins, even the absent ones."""

    anchor: Origin
    effect: Value[object]
    actions: Value[object]
    resources: Value[object]
    principals: Value[object]
    condition: Value[object]


class _Condition(NamedTuple):
    """One test in a statement's condition. Its key is "?" if unknown."""

    operator: str
    key: str
    values: Value[object]

    @property
    def may_restrict_callers(self) -> bool:
        """Whether it may exclude callers. Tests of TLS, wildcards and negations do not count."""
        is_for_all = "*" in _strings(self.values).or_else(()) or "Not" in self.operator
        return not is_for_all and _CALLER_KEY.search(self.key) is not None


def grants(stack: Stack, policy: Resource) -> Iterator[Grant]:
    """Yield the Allow statements with `kafka-cluster:` actions, or all of a cluster policy."""
    is_cluster_policy = policy.type == CLUSTER_POLICY
    for number, statement in enumerate(_statements(stack, policy), 1):
        if statement.effect.or_else("Allow") != "Allow":
            continue
        actions = _strings(statement.actions)
        is_for_kafka = any(action.startswith(_DATA_PLANE_PREFIX) for action in actions.or_else(()))
        if not is_for_kafka and not is_cluster_policy:
            continue

        conditions = _conditions(statement.condition)
        is_restricted = any(condition.may_restrict_callers for condition in conditions)
        yield Grant(
            f"statement {number} of {policy.address}",
            statement.anchor,
            address=policy.address,
            kind="cluster-policy" if is_cluster_policy else "iam-policy",
            principals=_strings(_principals(statement.principals)),
            actions=actions,
            resources=_strings(statement.resources),
            has_condition=known(is_restricted, *statement.condition.origins),
            cluster_references=tuple(_cluster_references(stack)),
        )


def _cluster_references(stack: Stack) -> Iterator[str]:
    for cluster in stack.of_type("aws_msk_cluster", "aws_msk_serverless_cluster"):
        for attribute in ("", ".id", ".arn", ".Arn"):  # The ID of a cluster is its ARN.
            yield f"${{{cluster.address}{attribute}}}"


def _statements(stack: Stack, policy: Resource) -> Iterator[_Statement]:
    """Yield the known statements of a policy, from JSON or from `aws_iam_policy_document`."""
    for document in _documents(policy):
        if document.is_known and isinstance(document.data, Reference):
            blocks = _hcl_statements(stack, document)
            names = _HCL_NAMES
        else:
            blocks = _json_statements(document)
            names = _JSON_NAMES
        for block in blocks:
            if block.is_known and isinstance(block.data, dict):
                yield _statement(block.data, names, block.origins or (policy.anchor,))


def _documents(policy: Resource) -> Iterator[Value[object]]:
    """Yield a policy's document, or the inline policy documents of a role."""
    if policy.type != "aws_iam_role":
        yield policy.value("policy")
        return
    for block_name, argument in _INLINE_POLICIES:
        for block in policy.blocks(block_name):
            if block.is_known and argument in block.data:
                yield block.data[argument]


def _hcl_statements(stack: Stack, reference: Value[object]) -> tuple[Value[object], ...]:
    data_source = stack.find(reference, "aws_iam_policy_document")
    if data_source is None:
        return ()
    return data_source.blocks("statement")


def _json_statements(document: Value[object]) -> tuple[Value[object], ...]:
    members = read_json(document).known_part
    if not isinstance(members, dict):
        return ()
    return items(members.get("Statement", absent())) or ()


def _statement(
    elements: Mapping[str, Value[object]], names: _ElementNames, origins: tuple[Origin, ...]
) -> _Statement:
    def element(name: str) -> Value[object]:
        value = elements.get(name, absent())
        return value if value.origins else value.at(origins)

    return _Statement(
        origins[0],
        effect=element(names.effect),
        actions=element(names.actions),
        resources=element(names.resources),
        principals=element(names.principals),
        condition=element(names.condition),
    )


def _conditions(element: Value[object]) -> Iterator[_Condition]:
    """Yield the tests in `{operator: {key: values}}`, or in the `condition` blocks of HCL."""
    if isinstance(element.known_part, dict):
        for operator, tests in element.known_part.items():
            yield from _operator_conditions(operator, tests)
    elif element.is_unknown:
        yield _block_condition(element)
    else:
        for block in items(element) or ():
            yield _block_condition(block)


def _operator_conditions(operator: str, tests: Value[object]) -> list[_Condition]:
    if not isinstance(tests.known_part, dict):
        return [_Condition(operator, "?", tests)]
    return [_Condition(operator, key, values) for key, values in tests.known_part.items()]


def _block_condition(block: Value[object]) -> _Condition:
    arguments = block.known_part if isinstance(block.known_part, dict) else {}
    return _Condition(
        operator=_member_text(arguments.get("test", absent())),
        key=_member_text(arguments.get("variable", absent())),
        values=arguments.get("values", absent()),
    )


def _principals(element: Value[object]) -> Value[object]:
    """Return the names in `{"AWS": […]}`, or in the `principals` blocks of HCL."""
    data = element.known_part
    if isinstance(data, dict):
        groups = list(data.values())
    elif isinstance(data, tuple) and any(isinstance(block.known_part, dict) for block in data):
        groups = [_identifiers(block) for block in data]
    else:
        return element

    principals: list[Value[object]] = []
    for group in groups:
        principals += items(group) or (group,)
    return element.with_known_part(tuple(principals))


def _identifiers(block: Value[object]) -> Value[object]:
    if not isinstance(block.known_part, dict):
        return block
    arguments: dict[str, Value[object]] = block.known_part
    return arguments.get("identifiers", block)


def _strings(value: Value[object]) -> Value[tuple[str, ...]]:
    """Convert a string or list to a tuple of strings, with "?" for unknown members."""
    if value.is_absent:
        return absent(*value.origins)
    is_partial_text = value.is_unknown and isinstance(value.partial, str)
    members = (value,) if is_partial_text else items(value)
    if members is None:
        return unknown(value.reason, *value.origins)

    located = []
    for member in members:
        located.append(member if member.origins else value)
    return known(tuple(map(_member_text, members)), *all_origins(located))


def _member_text(member: Value[object]) -> str:
    """Return the text of a member; an unknown one is never treated as a wildcard."""
    if member.is_known and isinstance(member.data, Reference):
        return f"${{{member.data.address}.{member.data.attribute or 'id'}}}"
    if isinstance(member.known_part, str):
        return member.known_part
    return str(text(member).or_else("?"))
