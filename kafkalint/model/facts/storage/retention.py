"""Retention of topics."""

from typing import Final

from kafkalint.core.regex import regex
from kafkalint.core.sentences import defaults_to
from kafkalint.core.values import Provenance, Value, absent, all_of, any_of, derive, known
from kafkalint.model import Topic
from kafkalint.model.facts import fact
from kafkalint.model.facts.nodes import brokers
from kafkalint.model.facts.storage.amounts import format_duration
from kafkalint.model.facts.topics import inherited_setting, topic_setting
from kafkalint.syntax.placeholders import literal

LEGAL_NAME = regex(r"[a-zA-Z0-9._-]{1,249}")
DAY_MS = 86_400_000
_CENTURY = 100 * 365 * DAY_MS
_POLICY: Final = "cleanup.policy"
_LIMITS = ("retention.ms", "retention.bytes")
_UNLIMITED: Value[str] = absent()


@fact
def retention_ms(topic: Topic) -> Value[int]:
    """Return retention.ms, or else log.retention.ms/minutes/hours, in ms; -1 is unlimited.

    A topic that only sets its cleanup policy to delete relies on Kafka's default.
    """
    if "retention.ms" in topic.settings or (topic.incomplete_reason and topic.cluster.running):
        return topic_setting(topic, "retention.ms")
    if brokers(topic.cluster) or topic.incomplete_reason or _POLICY not in topic.settings:
        return inherited_setting(topic.cluster, "retention.ms")
    return Value(
        7 * DAY_MS,
        (topic.anchor,),
        Provenance.KAFKA,
        defaults_to("Kafka", "retention.ms=604800000"),
    )


@fact
def retention_time(topic: Topic) -> str:
    """Return `retention_ms` as text, such as "7 days"."""
    return format_duration(retention_ms(topic).or_else(0))


@fact
def is_retention_in_seconds(topic: Topic) -> bool:
    """Return whether retention.ms looks like a number of seconds, such as 604800 for a week."""
    age = retention_ms(topic).or_else(0)
    # People choose round durations: this is whole hours in seconds, but not whole minutes in ms.
    return bool(0 < age < DAY_MS and age % 3600 == 0 and age % 60_000 != 0)


@fact
def intended_retention_ms(topic: Topic) -> int:
    """Return a retention given in seconds converted to milliseconds, or else three days."""
    return retention_ms(topic).or_else(0) * 1000 if is_retention_in_seconds(topic) else 3 * DAY_MS


@fact
def retention_bytes(topic: Topic) -> Value[int]:
    """Return the retention size of a partition in bytes; -1 is unlimited."""
    return topic_setting(topic, "retention.bytes")


@fact
def cleanup_policy(topic: Topic) -> Value[tuple[str, ...]]:
    """Return the cleanup policies: "delete", "compact" or both.

    A topic that only limits its retention relies on Kafka's default, wherever the brokers are.
    """
    policy = topic_setting(topic, _POLICY)
    is_limited = any(topic.settings.get(key, _UNLIMITED).or_else("-1") != "-1" for key in _LIMITS)
    if (
        brokers(topic.cluster)
        or topic.incomplete_reason
        or _POLICY in topic.settings
        or not is_limited
    ):
        return policy
    reason = defaults_to("Kafka", f"{_POLICY}=delete")
    return Value(("delete",), (topic.anchor,), Provenance.KAFKA, reason)


@fact
def deletes_by_time(topic: Topic) -> Value[bool]:
    """Return whether records are deleted by age; assumed if only retention.ms is known."""
    policy = cleanup_policy(topic)
    age = retention_ms(topic)
    if policy.is_unknown and _POLICY not in topic.settings and "retention.ms" in topic.settings:
        return age.map(lambda limit: limit >= 0)
    return derive(lambda names, limit: "delete" in names and limit >= 0, policy, age)


@fact
def deletes_in_time(topic: Topic) -> Value[bool]:
    """Return whether the retention time is limited and shorter than a century."""
    return retention_ms(topic).map(lambda age: 0 <= age < _CENTURY)


@fact
def is_offloaded(topic: Topic) -> Value[bool]:
    """Return whether tiered storage and a local retention limit bound the topic's disk use."""
    tiered = topic.settings.get("remote.storage.enable", known("false", topic.anchor))
    limits = (topic_setting(topic, f"local.{key}").map(lambda limit: limit >= 0) for key in _LIMITS)
    is_tiered = literal(tiered).map(lambda text: text.strip().lower() == "true")
    return all_of([is_tiered, any_of(limits)]) if is_tiered.or_else(True) else is_tiered
