"""The permission and Kafka version that each request requires.

Sources of the permissions: the table of operations and resources in Kafka's documentation
("Authorization and ACLs") and KafkaApis; of the versions: the KIPs that brought the calls.
"""

from __future__ import annotations

from typing import NamedTuple

from kafkalint.core.package_data import json_table


class RequiredPermission(NamedTuple):
    """The permission that a call needs, the first version of Kafka that knows it, its answer."""

    permission: str
    version: str
    answer: str


NEEDS = {
    call: RequiredPermission(*entry)
    for call, entry in json_table("kafka", "permissions.json").items()
}
