"""The harm of replacing the value of a setting in a running cluster with that of its files.

Values are parsed, and in the unit of the topic's setting. None stands for an unknown value. The
harmful direction of each setting is in `changes/topic-settings.json`.
"""

from collections.abc import Iterable, Mapping
from typing import Literal

from kafkalint.core.regex import regex
from kafkalint.knowledge.definitions import settings as kafka_settings
from kafkalint.knowledge.limits import SettingEffect, effective_limit, setting_effects
from kafkalint.model import Cluster, Topic
from kafkalint.model.facts.topics import TIERED_STORAGE_KEY, is_tiered, topic_setting

type Harm = Literal[
    "",
    "deletes-records",
    "rejects-requests",
    "breaks-connections",
    "needs-replicas",
    "weakens-durability",
    "strands-remote-records",
]

_MIN_ISR = "min.insync.replicas"
_SEGMENT_BYTES = "segment.bytes"
_COMPACTION_DELAYS = ("min.compaction.lag.ms", "max.compaction.lag.ms", "delete.retention.ms")
"""How long a compacted topic keeps superseded records and tombstones."""
_LISTENER_PREFIX = regex(r"\Alistener\.name\.[^.]+\.")
_CONNECTION_PREFIXES = ("ssl.", "sasl.", "listener", "advertised.listeners", "principal.")
"""The keys that decide who can connect. An earlier key store may hold an expired certificate."""
_HARM_BY_PROBLEM: Mapping[str, Harm] = {
    "retention-shortened": "deletes-records",
    "remote-data-deleted": "deletes-records",
    "limit-lowered": "rejects-requests",
}


def harm_to_brokers(cluster: Cluster, broker_key: str, current: object, wanted: object) -> Harm:
    """Return what a new value of a broker setting can do, also to the topics that inherit it."""
    broker_key = _LISTENER_PREFIX.sub("", broker_key)
    if broker_key.startswith(_CONNECTION_PREFIXES):
        return "breaks-connections"
    if broker_key == TIERED_STORAGE_KEY and wanted is not True:
        is_used = any(map(is_tiered, cluster.declared_topics))
        return "strands-remote-records" if is_used else ""
    for key in (*setting_effects("topic"), *_COMPACTION_DELAYS, _SEGMENT_BYTES):
        if broker_key not in kafka_settings.synonyms(key):
            continue
        if key == _MIN_ISR and cluster.gaps.unknown_topics_reason and _may_rise(current, wanted):
            return "needs-replicas"
        inheriting = [topic for topic in cluster.declared_topics if key not in topic.settings]
        return harm_to_topics(inheriting, key, current, wanted)
    return _listed_harm(setting_effects("broker").get(broker_key), current, wanted)


def harm_to_topics(topics: Iterable[Topic], key: str, current: object, wanted: object) -> Harm:
    """Return what a new value of a topic setting can do to these topics."""
    if key == "cleanup.policy":
        return "deletes-records"  # Each policy removes records that the other keeps.
    if key in _COMPACTION_DELAYS:
        return "deletes-records" if _may_rise(wanted, current) else ""
    if key == _SEGMENT_BYTES:
        is_too_small = not all(_holds_largest_batch(topic, wanted) for topic in topics)
        return "rejects-requests" if is_too_small and _may_rise(wanted, current) else ""
    if key != _MIN_ISR:
        return _listed_harm(setting_effects("topic").get(key), current, wanted)
    if _may_rise(current, wanted) and not all(_has_spare(topic, wanted) for topic in topics):
        return "needs-replicas"
    return ""


def is_lower(wanted: object, current: object) -> bool:
    """Return whether both values are numbers, and the wanted one is the lower."""
    return isinstance(wanted, int) and isinstance(current, int) and wanted < current


def _listed_harm(effect: SettingEffect | None, current: object, wanted: object) -> Harm:
    if effect is None or effect.problem not in _HARM_BY_PROBLEM:
        return ""
    harm = _HARM_BY_PROBLEM[effect.problem]
    if effect.harmful == "higher":
        return harm if _may_rise(current, wanted) else ""
    return harm if _may_rise(wanted, current) else ""


def _may_rise(before: object, after: object) -> bool:
    if not isinstance(before, int) or not isinstance(after, int):
        return True
    return effective_limit(after) > effective_limit(before)


def _holds_largest_batch(topic: Topic, segment_bytes: object) -> bool:
    """Return whether a segment holds any batch, since Kafka rejects one that is larger."""
    largest = topic_setting(topic, "max.message.bytes")
    return isinstance(segment_bytes, int) and largest.is_known and largest.data <= segment_bytes


def _has_spare(topic: Topic, min_isr: object) -> bool:
    """Return whether every partition would accept acks=all writes while one broker restarts."""
    if not isinstance(min_isr, int) or not topic.placement.is_known:
        return False
    return all(len(partition.in_sync) > min_isr for partition in topic.placement.data)
