"""Retention of topics."""

from __future__ import annotations

from typing import Any

from kafkalint.core.regex import regex
from kafkalint.core.values import Origin, Provenance, Value, absent, derive, known, unknown
from kafkalint.model import Cluster, Topic
from kafkalint.model.facts import fact
from kafkalint.model.facts.nodes.roles import brokers
from kafkalint.model.facts.settings.effective_settings import effective, is_set
from kafkalint.model.facts.storage.amounts import shown_time
from kafkalint.model.facts.topics.topic_list import agreed, topic_setting

LEGAL_NAME = regex(r"[a-zA-Z0-9._-]{1,249}")
_DAY = 86_400_000
_CENTURY = 100 * 365 * _DAY
_POLICY = "cleanup.policy"
_LIMITS = ("retention.ms", "retention.bytes")
_UNLIMITED: Value[str] = absent()
_UNITS = {"ms": 1, "minutes": 60_000, "hours": 3_600_000}


@fact
def retention_ms(topic: Topic) -> Value[int]:
    """retention.ms, or the first of log.retention.ms/minutes/hours that is set; -1 is unlimited.

    A topic that only sets its cleanup policy to delete relies on Kafka's default.
    """
    if "retention.ms" in topic.settings:
        return topic_setting(topic, "retention.ms")
    if brokers(topic.cluster) or topic.partial or _POLICY not in topic.settings:
        return duration(topic.cluster, "log.retention")
    return Value(
        7 * _DAY, (topic.anchor,), Provenance.KAFKA, "Kafka defaults to retention.ms=604800000"
    )


@fact
def segment_ms(topic: Topic) -> Value[int]:
    """segment.ms, or the first of log.roll.ms/hours that is set."""
    if "segment.ms" in topic.settings:
        return topic_setting(topic, "segment.ms")
    return duration(topic.cluster, "log.roll")


@fact
def retention_time(topic: Topic) -> str:
    """`retention_ms` as people write it: "7 days"."""
    return shown_time(retention_ms(topic).or_else(0))


@fact
def is_retention_in_seconds(topic: Topic) -> bool:
    """Whether its milliseconds are whole hours only as seconds, as 604800 is a week."""
    age = retention_ms(topic).or_else(0)
    return bool(0 < age < _DAY and age % 3600 == 0 and age % 60_000 != 0)


@fact
def intended_retention_ms(topic: Topic) -> int:
    """What such a number of seconds is in milliseconds; else three days."""
    return retention_ms(topic).or_else(0) * 1000 if is_retention_in_seconds(topic) else 3 * _DAY


@fact
def intended_retention_time(topic: Topic) -> str:
    """The same as people write it: "7 days"."""
    return shown_time(intended_retention_ms(topic))


@fact
def retention_bytes(topic: Topic) -> Value[int]:
    """Retention size of a partition in bytes; -1 is unlimited."""
    return topic_setting(topic, "retention.bytes")


@fact
def size_limit(topic: Topic) -> Value[int]:
    """The same, at the place where its records' age is limited if only that is written."""
    size, age = retention_bytes(topic), retention_ms(topic)
    return size.at(age.origins) if size.is_default and not age.is_default else size


@fact
def cleanup_policy(topic: Topic) -> Value[tuple[str, ...]]:
    """ "delete", "compact" or both.

    A topic that only limits its retention relies on Kafka's default, wherever the brokers are.
    """
    policy = topic_setting(topic, _POLICY)
    is_limited = any(topic.settings.get(key, _UNLIMITED).or_else("-1") != "-1" for key in _LIMITS)
    if brokers(topic.cluster) or topic.partial or _POLICY in topic.settings or not is_limited:
        return policy
    reason = f"Kafka defaults to {_POLICY}=delete"
    return Value(("delete",), (topic.anchor,), Provenance.KAFKA, reason)


@fact
def deletes_by_time(topic: Topic) -> Value[bool]:
    """Whether records are deleted at a certain age, as who sets one for a topic wants it."""
    policy, age = cleanup_policy(topic), retention_ms(topic)
    if policy.is_unknown and _POLICY not in topic.settings and "retention.ms" in topic.settings:
        return age.map(lambda limit: limit >= 0)
    return derive(lambda names, limit: "delete" in names and limit >= 0, policy, age)


@fact
def deletes_in_time(topic: Topic) -> Value[bool]:
    """Whether it has a retention time that anyone lives to see."""
    return retention_ms(topic).map(lambda age: 0 <= age < _CENTURY)


def written(value: Value[Any]) -> tuple[Origin, ...]:
    """Where a value is written; nowhere if it is a default."""
    return () if value.is_default else value.origins


def duration(cluster: Cluster, stem: str) -> Value[Any]:
    """Milliseconds of `stem`.ms, .minutes or .hours: the first that is set, else the default.

    The order is Kafka's own (ServerTopicConfigSynonyms): a finer unit wins.
    """
    memo_key = f"duration of {stem}"
    value: Value[Any] | None = cluster.memo.get(memo_key)
    if value is None:
        value = cluster.memo[memo_key] = _duration(cluster, stem)
    return value


def _duration(cluster: Cluster, stem: str) -> Value[Any]:
    units = ("ms", "minutes", "hours") if stem == "log.retention" else ("ms", "hours")
    for unit in units:
        if any(is_set(node, f"{stem}.{unit}") for node in brokers(cluster)):
            return _scaled(agreed(cluster, f"{stem}.{unit}"), unit)
    for unit in units:
        values = [effective(node, f"{stem}.{unit}") for node in brokers(cluster)]
        if values and not values[0].is_absent:
            return _scaled(agreed(cluster, f"{stem}.{unit}"), unit)
    return agreed(cluster, f"{stem}.hours")


def _scaled(value: Value[Any], unit: str) -> Value[Any]:
    return value.map(lambda number: number * _UNITS[unit] if number >= 0 else number)


@fact
def is_kept_twice(topic: Topic) -> Value[bool]:
    """Whether a topic in tiered storage stays on the brokers' disks for as long as there."""
    tiered = topic.settings.get("remote.storage.enable", known("false", topic.anchor))
    members = brokers(topic.cluster)
    if topic.partial or any(node.partial for node in members):
        return unknown("local.retention.ms may be set elsewhere", *tiered.origins)
    is_limited = any(
        f"local.retention.{unit}" in topic.settings
        or any(is_set(node, f"log.local.retention.{unit}") for node in members)
        for unit in ("ms", "bytes")
    )
    return tiered.map(lambda text: text.strip().lower() == "true" and not is_limited)
