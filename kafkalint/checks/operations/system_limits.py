"""Checks of operating system limits."""

from __future__ import annotations

from kafkalint.checks import Problem, Problems, check
from kafkalint.model.facts.operations.system_limits import SystemLimit

_CODES = {"TimeoutStopSec": "stop-timeout"}


@check
def system_limit(limit: SystemLimit) -> Problems:
    """Yield a problem if a limit is below its recommended value. Negative means unlimited."""
    if 0 <= limit.value.need() < limit.needed:
        yield Problem(_CODES.get(limit.name, "open-files"), limit.value.origins, value=limit.value)
