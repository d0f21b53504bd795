"""Checks that partitions have a leader and enough in-sync replicas."""

from __future__ import annotations

from kafkalint.checks import Problem, Problems, check
from kafkalint.model.facts.health.partition_problems import (
    PartitionProblem,
    affected_partitions,
    topics_affected,
)

_MAX_TOPICS = 5
_CODES = {"offline": "offline", "refusing": "under-min-isr", "lagging": "under-replicated"}


@check
def partition_health(state: PartitionProblem) -> Problems:
    """Yield one problem for all partitions in this state."""
    names = topics_affected(state)
    if not names.need():
        return
    counts = [(topic, len(parts)) for topic, parts in affected_partitions(state)]
    yield Problem(
        _CODES[state.name],
        names.origins,
        count=sum(count for _, count in counts),
        topics=tuple(
            f"{topic.name} ({count}/{topic.partitions.or_else(count)})"
            for topic, count in counts[:_MAX_TOPICS]
        ),
    )
