"""Groups of the consumer protocol (KIP-848), for which kafka-python has no messages.

Their fields are in the JSON files beside this module, in the form that kafka-python reads.
"""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from kafka.protocol.api_message import ApiMessage

from kafkalint.readers.live.snapshot import Member


class ConsumerGroupDescribeRequest(ApiMessage, load_json=__package__):  # type: ignore[misc, call-arg]
    """A request to a coordinator to describe consumer groups."""


class ConsumerGroupDescribeResponse(ApiMessage, load_json=__package__):  # type: ignore[misc, call-arg]
    """Consumer groups with their members and assignments."""


def request(names: Sequence[str]) -> Any:
    """Return a request for the members of the groups called `names`."""
    return ConsumerGroupDescribeRequest(group_ids=names, include_authorized_operations=False)


def member(described: Any) -> Member:
    """Convert a member of a ConsumerGroupDescribe response."""
    assigned = described.assignment.topic_partitions
    return Member(
        described.member_id,
        described.client_id,
        described.client_host,
        described.instance_id,
        {topic.topic_name: tuple(sorted(topic.partitions)) for topic in assigned},
    )
