"""Results of pure functions of a file's text, which last for one audit.

Readers do not know of each other, so several of them ask the same question about one text. The
results are dropped with the audit, so that the language server keeps no closed or deleted file.
"""

from collections.abc import Callable, Hashable, Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from functools import wraps
from typing import Any

_results: ContextVar[dict[Hashable, Any] | None] = ContextVar("results", default=None)


@contextmanager
def scope() -> Iterator[None]:
    """Remember the results of `per_audit` functions until the outermost such block ends."""
    outer = _results.get()
    token = _results.set({} if outer is None else outer)
    try:
        yield
    finally:
        _results.reset(token)


def per_audit[*Arguments, T](function: Callable[[*Arguments], T]) -> Callable[[*Arguments], T]:
    """Call a pure function once for each tuple of arguments. Callers share the result."""

    @wraps(function)
    def remembered(*arguments: *Arguments) -> T:
        results = _results.get()
        if results is None:
            return function(*arguments)
        key = (function, arguments)
        if key not in results:
            results[key] = function(*arguments)
        result: T = results[key]
        return result

    return remembered
