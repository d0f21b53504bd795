"""Topics that an image creates from a variable."""

from __future__ import annotations

from kafkalint.core.values import Origin, Value, absent, unknown
from kafkalint.model import Topic
from kafkalint.syntax.numbers import whole_number
from kafkalint.syntax.placeholders import placeholder


def listed(value: Value[str], anchor: Origin, separator: str = ",") -> list[Topic]:
    """The topics of "name:partitions:replicas[:cleanup.policy],…"; none where it is not known.

    Source: create-topics.sh of wurstmeister/kafka-docker, docker-entrypoint.sh of debezium/kafka.
    """
    if not value.is_known:
        return []
    entries = [entry.strip() for entry in value.data.split(separator)]
    return [_topic(value, anchor, entry.split(":")) for entry in entries if entry.strip(":")]


def _topic(value: Value[str], anchor: Origin, parts: list[str]) -> Topic:
    name, partitions, replicas, policy, *_ = [part.strip() for part in (*parts, "", "", "")]
    origins = value.origins
    return Topic(
        name,
        origins[0] if origins else anchor,
        partitions=_count(value, partitions or "0"),
        replicas=_count(value, replicas),
        settings={"cleanup.policy": Value(policy, origins)} if policy else {},
    )


def _count(value: Value[str], text: str) -> Value[int]:
    if not text:
        return absent(*value.origins)
    if placeholder(text):
        return unknown(f"{placeholder(text)} has no value in these files", *value.origins)
    return Value(whole_number(text) or 0, value.origins)  # kafka-topics.sh wants a number
