"""The ranges that managed services allow for the settings of brokers and topics."""

from collections.abc import Sequence

from kafkalint.checks import Problem, Problems
from kafkalint.core.values import Value


def out_of_range(
    key: str, value: Value[str], number: int | None, limits: Sequence[int | None]
) -> Problems:
    """Yield a problem if the number is outside the inclusive limits; None is no limit."""
    if number is None:
        return
    low, high = limits
    if low is not None and number < low:
        yield Problem("value-out-of-range", value.origins, key, value=value, limit=str(low))
    elif high is not None and number > high:
        yield Problem("value-out-of-range", value.origins, key, value=value, limit=str(high))
