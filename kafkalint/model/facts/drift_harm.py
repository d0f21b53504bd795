"""The harm of replacing the value of a setting in a running cluster with that of its files.

Values are parsed, and in the unit of the topic's setting. None stands for an unknown value.
"""

from __future__ import annotations

import math
from collections.abc import Iterable
from typing import Literal

from kafkalint.knowledge.definitions import settings as kafka_settings
from kafkalint.model import Cluster, Topic

Harm = Literal["", "deletes-records", "stops-writes"]

_MIN_ISR = "min.insync.replicas"
_POLICY = "cleanup.policy"
_RETENTION_LIMITS = ("retention.ms", "retention.bytes")


def harm_to_defaults(cluster: Cluster, broker_key: str, current: object, wanted: object) -> Harm:
    """Return what a new value of a broker setting can do to the topics that inherit it."""
    for key in (_MIN_ISR, _POLICY, *_RETENTION_LIMITS):
        if broker_key not in kafka_settings.synonyms(key):
            continue
        if key == _MIN_ISR and cluster.gaps.unknown_topics_reason and _may_rise(current, wanted):
            return "stops-writes"
        inheriting = [topic for topic in cluster.declared_topics if key not in topic.settings]
        return harm_to_topics(inheriting, key, current, wanted)
    return ""


def harm_to_topics(topics: Iterable[Topic], key: str, current: object, wanted: object) -> Harm:
    """Return what a new value of a topic setting can do to these topics."""
    if key == _POLICY:
        return "deletes-records"  # Each policy removes records that the other keeps.
    if key in _RETENTION_LIMITS and _may_shrink(current, wanted):
        return "deletes-records"
    is_stricter = key == _MIN_ISR and _may_rise(current, wanted)
    if is_stricter and not all(_has_spare_replica(topic, wanted) for topic in topics):
        return "stops-writes"
    return ""


def _may_shrink(current: object, wanted: object) -> bool:
    if not isinstance(current, int) or not isinstance(wanted, int):
        return True
    return _limit(wanted) < _limit(current)


def _limit(amount: int) -> float:
    return math.inf if amount < 0 else amount


def _may_rise(current: object, wanted: object) -> bool:
    if not isinstance(current, int) or not isinstance(wanted, int):
        return True
    return wanted > current


def _has_spare_replica(topic: Topic, min_isr: object) -> bool:
    """Return whether every partition would accept acks=all writes while one broker restarts."""
    if not isinstance(min_isr, int) or not topic.placement.is_known:
        return False
    return all(len(partition.in_sync) > min_isr for partition in topic.placement.data)
