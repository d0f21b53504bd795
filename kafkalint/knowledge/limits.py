"""The settings that limit what Kafka keeps or accepts, and how their values compare."""

import math
from collections.abc import Mapping
from functools import cache
from typing import Literal, NamedTuple

from kafkalint.core.package_data import json_table

_LONG_MAX_VALUE = 2**63 - 1


class SettingEffect(NamedTuple):
    """One row of `changes/topic-settings.json`.

    Attributes:
        harmful: The direction in which a new value causes `problem`; None if there is none.
        problem: The code of the problem.
    """

    default: object
    source: str
    harmful: Literal["lower", "higher"] | None = None
    problem: str = ""


@cache
def setting_effects(scope: Literal["topic", "broker"]) -> Mapping[str, SettingEffect]:
    """Return what a change of each setting of topics, or of brokers, can do."""
    rows = json_table("changes", "topic-settings.json")[scope]
    return {key: SettingEffect(**row) for key, row in rows.items()}


def effective_limit(amount: float) -> float:
    """Return the amount, or infinity if it does not limit anything.

    Kafka skips a negative retention (UnifiedLog.deleteRetentionMsBreachedSegments and
    deleteRetentionSizeBreachedSegments). Long.MAX_VALUE has the same effect, because no age, size
    or difference of timestamps exceeds it.
    """
    return amount if 0 <= amount < _LONG_MAX_VALUE else math.inf
