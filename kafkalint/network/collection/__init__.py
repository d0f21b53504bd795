"""The admin requests that build a snapshot.

Each `fetch_` function takes a `Reader` and a snapshot of the reachable brokers, the controller and
the failed connections, and returns a partial snapshot. Failures of single items become refusals; a
total failure raises.

Read the fields of a response directly, so that a wrong name raises. For a field that the response's
version lacks, kafka-python returns the default of Kafka's schema.
"""

from collections.abc import Callable, Iterable, Sequence
from typing import Any

import kafka.protocol.admin as messages
from kafka.admin import ConfigSourceType

from kafkalint.knowledge.secrets.detection import HOLDS_PASSWORD, is_secret
from kafkalint.network.read_only_client import Reader, enum_name, refusal
from kafkalint.readers.live.snapshot import Broker, Config, Plain, Refusal, Synonym, storable

TOPIC = 2
BROKER = 4


def query_brokers[P: Plain](
    reader: Reader,
    brokers: Sequence[Broker],
    call: str,
    request: Callable[[Broker], Any],
    read: Callable[[Broker, Any], P],
) -> tuple[list[P], tuple[Refusal, ...]]:
    """Send a request to every broker; return the parsed responses and the failures."""
    answers = reader.fetch_all([(broker.id, request(broker)) for broker in brokers])
    results = []
    refusals = []
    for broker, answer in zip(brokers, answers, strict=True):
        try:
            if isinstance(answer, BaseException):
                raise answer
            results.append(storable(read(broker, answer)))
        except Exception as error:
            refusals.append(refusal(call, f"broker {broker.id}", error))
    return results, tuple(refusals)


def configs_request(resource_type: int, names: Sequence[str], include_synonyms: bool) -> Any:
    """Build a DescribeConfigs request; the broker name "" selects cluster-wide defaults."""
    resource = messages.DescribeConfigsRequest.DescribeConfigsResource
    return messages.DescribeConfigsRequest(
        resources=[
            resource(resource_type=resource_type, resource_name=name, configuration_keys=None)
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
    is_sensitive = bool(answer.is_sensitive)
    is_fixed = bool(answer.read_only)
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
    is_hidden = sensitive or _is_dropped(key, value)
    kept = []
    for synonym in synonyms:
        if is_hidden or _is_dropped(synonym.name, synonym.value):
            kept.append(Synonym(synonym.name, None, synonym.source))
        else:
            kept.append(synonym)
    return Config(None if is_hidden else value, source, is_hidden, read_only, tuple(kept))


def _is_dropped(key: str, value: str | None) -> bool:
    """Return whether a value is or contains a secret: snapshots do not redact partially."""
    return is_secret(key, value) or HOLDS_PASSWORD.search(value or "") is not None
