"""DescribeConfigs requests and responses for a broker's or a topic's settings."""

from __future__ import annotations

from collections.abc import Iterable, Sequence
from typing import Any

import kafka.protocol.admin as messages
from kafka.admin import ConfigSourceType

from kafkalint.knowledge.secrets.detection import HOLDS_PASSWORD, is_secret
from kafkalint.readers.live.read_only_client import enum_name
from kafkalint.readers.live.snapshot import Config, Synonym

TOPIC, BROKER = 2, 4


def configs_request(kind: int, names: Sequence[str], include_synonyms: bool) -> Any:
    """Build a DescribeConfigs request; the broker name "" selects cluster-wide defaults."""
    resource = messages.DescribeConfigsRequest.DescribeConfigsResource
    return messages.DescribeConfigsRequest(
        resources=[
            resource(resource_type=kind, resource_name=name, configuration_keys=None)
            for name in names
        ],
        include_synonyms=include_synonyms,
        include_documentation=False,
    )


def described_setting(answer: Any) -> Config:
    """Convert one entry of a DescribeConfigs response."""
    synonyms = [
        Synonym(synonym.name, synonym.value, enum_name(ConfigSourceType, synonym.source))
        for synonym in answer.synonyms or ()
    ]
    if [other.source for other in synonyms] == ["DEFAULT_CONFIG"]:
        synonyms = []
    source = enum_name(ConfigSourceType, answer.config_source)
    is_sensitive, is_fixed = bool(answer.is_sensitive), bool(answer.read_only)
    return config(answer.name, answer.value, source, is_sensitive, is_fixed, synonyms)


def config(
    key: str,
    value: str | None,
    source: str,
    sensitive: bool = False,
    read_only: bool = False,
    synonyms: Iterable[Synonym] = (),
) -> Config:
    """Build a Config without secret values, even if the broker sent them."""
    hidden = sensitive or _is_dropped(key, value)
    kept = tuple(
        Synonym(
            other.name,
            None if hidden or _is_dropped(other.name, other.value) else other.value,
            other.source,
        )
        for other in synonyms
    )
    return Config(None if hidden else value, source, hidden, read_only, kept)


def _is_dropped(key: str, value: str | None) -> bool:
    """Return whether a value is or contains a secret: snapshots do not redact partially."""
    return is_secret(key, value) or HOLDS_PASSWORD.search(value or "") is not None
