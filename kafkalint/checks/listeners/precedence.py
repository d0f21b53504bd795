"""Selection of the root cause among several problems of one listener or address."""

from collections.abc import Iterable

from kafkalint.checks import Problem, Problems
from kafkalint.core.values import Value


def first_per_item(results: Iterable[Problem | Value[object]]) -> Problems:
    """Yield the first problem of each item, and all unknown values."""
    seen: set[str] = set()
    for result in results:
        if not isinstance(result, Problem):
            yield result
        elif result.item not in seen:
            seen.add(result.item)
            yield result
