"""The Kafka release that a folder is called after: /opt/kafka_2.13-3.9.1."""

from __future__ import annotations

from kafkalint.core.regex import regex
from kafkalint.core.values import Value, absent
from kafkalint.knowledge import images

_UNPACKED = regex(
    r"(?:\A|/)(?:kafka_\d\.\d+-(?P<kafka>\d+\.\d+[\d.]*)|confluent-(?P<confluent>\d+\.\d+[\d.]*))/"
)
"""A directory named after a release archive, such as /opt/kafka_2.13-3.9.1."""


def release_of(path: Value[str]) -> Value[str]:
    """Return the Kafka release that a directory in a path or command is named after."""
    unpacked = _UNPACKED.search(path.or_else("") or "")
    if unpacked is None:
        return absent()
    image = images.recognise("confluentinc/cp-kafka")
    release = unpacked["kafka"] or (
        images.kafka_release(image, unpacked["confluent"]) if image else None
    )
    return Value(release, path.origins) if release else absent()
