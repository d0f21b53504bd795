"""Checks for records that are deleted too early or too late."""

from __future__ import annotations

from kafkalint.checks import Problem, Problems, check
from kafkalint.core.values import Value, all_origins
from kafkalint.model import Topic
from kafkalint.model.facts.storage.amounts import format_bytes, format_duration
from kafkalint.model.facts.storage.retention import (
    cleanup_policy,
    explicit_origins,
    retention_bytes,
    retention_ms,
    segment_ms,
)
from kafkalint.model.facts.topics.application_state import CONNECT, state_program
from kafkalint.model.facts.topics.resolution import common_broker_value, topic_setting

_CHECK = "log.retention.check.interval.ms"
_SMALLEST_SEGMENT = 1 << 20  # LogConfig refuses smaller ones since 4.1
_SHORTEST = 600_000  # shorter ones are for tests, or in another unit
_KEYS = ("cleanup.policy", "retention.ms", "retention.bytes")


@check
def delayed_deletion(topic: Topic) -> Problems:
    """Yield the settings that keep records beyond the retention limits.

    Kafka deletes whole segments (UnifiedLog.deleteOldSegments), looks for them every
    log.retention.check.interval.ms, and closes a segment by size or time.
    """
    policy, age, size = cleanup_policy(topic), retention_ms(topic), retention_bytes(topic)
    if policy.is_known and "delete" not in policy.data:
        return
    interval = common_broker_value(topic.cluster, _CHECK)
    roll, segment = segment_ms(topic), topic_setting(topic, "segment.bytes")
    if _is_above(interval, age):
        yield Problem(
            "check-interval-long",
            (*age.origins, *explicit_origins(interval)),
            interval=format_duration(interval.data),
        )
    if _is_above(segment.map(lambda bytes_: bytes_ + 1), size):
        yield Problem(
            "segment-large",
            (*size.origins, *explicit_origins(segment)),
            limit=format_bytes(size.data),
            segment=format_bytes(segment.data),
            advised=max(_SMALLEST_SEGMENT, size.data // 4),
            is_minor=segment.data == size.data,
        )
    is_chosen = not roll.is_default or (not age.is_default and age.or_else(0) >= _SHORTEST)
    if is_chosen and _is_above(roll, age):
        yield Problem(
            "segment-long",
            (*explicit_origins(roll), *age.origins),
            segment=format_duration(roll.data),
            advised=age.data // 4,
            is_minor=roll.is_default,
        )
    yield from (value for value in (policy, age, size, roll) if value.is_unknown)


def _is_above(value: Value[int], limit: Value[int]) -> bool:
    """Whether `value` is above a limit that is set."""
    return value.is_known and limit.is_known and 0 <= limit.data < value.data


@check
def expiring_state(topic: Topic) -> Problems:
    """Yield the retention limits that delete the state of a program."""
    program, policy = state_program(topic), cleanup_policy(topic).need()
    if program is None or "delete" not in policy:
        return
    if program.expires_by_design and "compact" in policy:
        return
    origins = all_origins(topic.settings[key] for key in _KEYS if key in topic.settings)
    limits = {"retention.ms": retention_ms(topic), "retention.bytes": retention_bytes(topic)}
    if active := [f"{key}={limit.data}" for key, limit in limits.items() if limit.or_else(-1) >= 0]:
        if program.name == CONNECT:
            yield Problem("connect-not-compacted", origins, limits=active)
        else:
            yield Problem(
                "history-expires" if program.is_log else "not-compacted", origins, limits=active
            )
    yield from (limit for limit in limits.values() if not limit.is_known)
