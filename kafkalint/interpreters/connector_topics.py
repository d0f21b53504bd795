"""The topics that Kafka Connect creates for a source connector (KIP-158).

Source: SourceConnectorConfig and TopicCreationGroup. The group "default" always exists and must
have a replication factor. The other groups inherit that and its partitions, but no topic settings.
"""

from collections.abc import Iterator, Mapping

from kafkalint.core.phrases import phrase
from kafkalint.core.values import Value, absent, unknown
from kafkalint.model import Topic
from kafkalint.syntax.scalar import whole_number

_PREFIX = "topic.creation."
_DEFAULT_GROUP = "default"
_REPLICAS = "replication.factor"
_PARTITIONS = "partitions"
_GROUP_KEYS = (_REPLICAS, _PARTITIONS, "include", "exclude")
"""The keys of a group that are no topic settings."""

type _Settings = Mapping[str, Value[str]]


def connector_topics(name: str, settings: _Settings, worker: _Settings) -> Iterator[Topic]:
    """Yield a stand-in for the topics of each of a connector's topic creation groups.

    Args:
        name: The name of the connector.
        settings: Its configuration, including `connector.class`.
        worker: The configuration of its workers, as far as it is known.
    """
    defaults = _group_settings(settings, _DEFAULT_GROUP)
    if _REPLICAS not in defaults or not _creates_topics(settings, worker):
        return
    title = f"topics of connector {name}"
    yield _topic(title, defaults, defaults)

    listed = settings.get(f"{_PREFIX}groups", absent())
    if listed.is_unknown:
        replicas: Value[int] = unknown(listed.reason, *listed.origins)
        yield Topic(f"other {title}", listed.origins[0], replicas=replicas, kind="connector")
    for group in dict.fromkeys(map(str.strip, listed.or_else("").split(","))):
        if group != _DEFAULT_GROUP and (overrides := _group_settings(settings, group)):
            yield _topic(f"{title} in group {group}", overrides, defaults)


def _creates_topics(settings: _Settings, worker: _Settings) -> bool:
    """Return whether the workers create the connector's topics, and do so in their own cluster."""
    is_sink = "Sink" in settings.get("connector.class", absent()).or_else("")
    is_disabled = worker.get(f"{_PREFIX}enable", absent()).or_else("").lower() == "false"
    return not (is_sink or is_disabled or "admin.override.bootstrap.servers" in settings)


def _group_settings(settings: _Settings, group: str) -> dict[str, Value[str]]:
    prefix = f"{_PREFIX}{group}."
    return {
        key.removeprefix(prefix): _without_provider(key, value)
        for key, value in settings.items()
        if key.startswith(prefix)
    }


def _without_provider(key: str, value: Value[str]) -> Value[str]:
    """Return a value as unknown if a config provider supplies it, as in `${env:REPLICAS}`."""
    if "${" in value.or_else(""):
        return unknown(phrase("topic.connector-unresolved", name=key), *value.origins)
    return value


def _topic(title: str, group: _Settings, defaults: _Settings) -> Topic:
    merged = {**defaults, **group}
    return Topic(
        title,
        merged[_REPLICAS].origins[0],
        partitions=_count(_PARTITIONS, merged),
        replicas=_count(_REPLICAS, merged),
        settings={key: value for key, value in group.items() if key not in _GROUP_KEYS},
        kind="connector",
    )


def _count(key: str, group: _Settings) -> Value[int]:
    value = group.get(key, absent())
    if not value.is_known:
        return value.propagate()
    number = whole_number(value.data.strip())
    if number is None:
        return unknown(phrase("topic.connector-unresolved", name=key), *value.origins)
    return value.with_data(number)
