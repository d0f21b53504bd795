"""Lambda functions and ECS tasks that access MSK with an IAM role."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from kafkalint.core.values import Value, absent
from kafkalint.model.client_access import ClientAccess, UsedResource, used_resources
from kafkalint.readers.cloud.embedded_documents import read_json
from kafkalint.readers.cloud.platforms import _policies
from kafkalint.readers.cloud.resource import Resource, Stack
from kafkalint.readers.cloud.typed_arguments import items, text

_ROLE_ARGUMENTS = {"aws_lambda_function": "role", "aws_ecs_task_definition": "task_role_arn"}
_SERVICE_ROLE_POLICY = ":aws:policy/service-role/"  # none of these grants kafka-cluster actions


def clients(stack: Stack) -> Iterator[ClientAccess]:
    """Yield the clients whose role has `kafka-cluster:` permissions, all of them in this stack."""
    for client in stack.of_type(*_ROLE_ARGUMENTS):
        role = stack.find(client.value(_ROLE_ARGUMENTS[client.type]), "aws_iam_role")
        uses = (*used_resources(dict(_variables(client))), *_triggers(stack, client))
        if role is None or not uses:
            continue
        policies = _role_policies(stack, role)
        if grants := [grant for policy in policies for grant in _policies.grants(stack, policy)]:
            yield ClientAccess(client.address, client.anchor, role.address, uses, grants=(*grants,))


def _role_policies(stack: Stack, role: Resource) -> list[Resource]:
    """Return all policies of a role, or none if one of them is defined elsewhere."""

    def attached(kind: str) -> list[Resource]:
        candidates = stack.of_type(kind)
        return [item for item in candidates if stack.find(item.value("role"), role.type) is role]

    arns = [link.value("policy_arn") for link in attached("aws_iam_role_policy_attachment")]
    policies = [role, *attached("aws_iam_role_policy")]
    for arn in (*arns, *(items(role.value("managed_policy_arns")) or ())):
        if policy := stack.find(arn, "aws_iam_policy"):
            policies.append(policy)
        elif _SERVICE_ROLE_POLICY not in text(arn).or_else(""):
            return []
    documents = (policy.value("policy") for policy in policies)
    is_opaque = any(document.is_unknown and document.data is None for document in documents)
    return [] if is_opaque else policies


def _variables(client: Resource) -> Iterator[tuple[str, Value[str]]]:
    for name, value in _fields(client.value("environment", "variables")).items():
        yield name, text(value)
    definitions = client.value("container_definitions")
    if isinstance(definitions.data, str):
        definitions = read_json(definitions)
    for container in items(definitions) or ():
        for entry in map(_fields, items(_fields(container).get("environment", absent())) or ()):
            yield text(entry.get("name", absent())).or_else(""), text(entry.get("value", absent()))


def _fields(value: Value[Any]) -> dict[str, Value[Any]]:
    return value.data if isinstance(value.data, dict) else {}


def _triggers(stack: Stack, function: Resource) -> Iterator[UsedResource]:
    for trigger in stack.of_type("aws_lambda_event_source_mapping"):
        uses_role = not trigger.has("source_access_configuration")
        if uses_role and stack.find(trigger.value("function_name"), function.type) is function:
            group = trigger.value("amazon_managed_kafka_event_source_config", "consumer_group_id")
            topics = (("topic", topic) for topic in items(trigger.value("topics")) or ())
            for kind, name in (*topics, ("group", group)):
                if text(name).is_known:
                    yield UsedResource(kind, text(name))
