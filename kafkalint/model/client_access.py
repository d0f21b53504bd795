"""The topics and consumer groups that a client uses, and the permissions that it has."""

from __future__ import annotations

from collections.abc import Iterator, Mapping
from dataclasses import dataclass

from kafkalint.core.regex import regex
from kafkalint.core.values import Value
from kafkalint.model.cluster import Acl, DeclaredResource
from kafkalint.model.managed import Grant

_KAFKA_VARIABLE = regex(r"KAFKA|CONSUMER|PRODUCER|MESSAGING")
_SUFFIXES = {
    "group": ("GROUP_ID", "GROUPID", "CONSUMER_GROUP"),
    "topic": ("TOPIC", "TOPICS", "TOPIC_NAME"),
}
_LITERAL_NAME = regex(r"(?!(?:true|false)\Z)[\w.-]{1,249}")


@dataclass(frozen=True)
class UsedResource:
    """A Kafka resource in a client's configuration; `type` is "topic" or "group"."""

    type: str
    name: Value[str]


class ClientAccess(DeclaredResource):
    """A client with all permissions of its `identity`: a KafkaUser's ACLs, or a role's grants."""

    identity: str = ""
    uses: tuple[UsedResource, ...] = ()
    acls: tuple[Acl, ...] = ()
    grants: tuple[Grant, ...] = ()


def used_resources(variables: Mapping[str, Value[str]]) -> Iterator[UsedResource]:
    """Yield the topics and groups that conventionally named environment variables contain."""
    for variable, value in variables.items():
        if not value.is_known or not _KAFKA_VARIABLE.search(variable):
            continue
        for kind, suffixes in _SUFFIXES.items():
            for name in map(str.strip, value.data.split(",")):
                if variable.endswith(suffixes) and _LITERAL_NAME.fullmatch(name):
                    yield UsedResource(kind, value.with_data(name))
