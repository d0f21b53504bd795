"""Limit the work that kafkalint does in a test, and measure its memory.

Work is counted in steps, which do not vary with the machine and its load as seconds do. A limit is
about three times the steps of the test's costliest input. Steps within other built-in functions and
libraries are not counted; `bench/hostile.py` times the same blocks.
"""

import re
import sys
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from functools import partial
from pathlib import Path
from types import CodeType
from typing import Any
from unittest.mock import patch

from backtracking import Matcher, Spend

import kafkalint
from kafkalint.core.regex import regex

_PACKAGE = str(Path(kafkalint.__file__).parent)
_SEARCHES = ("search", "match", "fullmatch", "split", "findall", "finditer", "sub", "subn")


class TooManySteps(BaseException):
    """A limit is exceeded. It is no `Exception`, because an audit would turn that into a notice."""


class Steps:
    """A count of steps that raises TooManySteps above its limit."""

    def __init__(self, limit: int) -> None:
        self.limit = limit
        self.count = 0

    def spend(self, steps: int) -> None:
        """Count more steps."""
        self.count += steps
        if self.count > self.limit:
            raise TooManySteps(f"more than {self.limit:,} steps")


@contextmanager
def limited_steps(limit: int) -> Iterator[Steps]:
    """Fail once kafkalint's code exceeds `limit` function calls and loop iterations."""
    steps = Steps(limit)
    monitoring = sys.monitoring
    tool = monitoring.PROFILER_ID

    def count(code: CodeType, *offsets: int) -> object:
        if not code.co_filename.startswith(_PACKAGE):
            return monitoring.DISABLE
        steps.spend(1)
        return None

    monitoring.use_tool_id(tool, "steps")
    try:
        monitoring.register_callback(tool, monitoring.events.PY_START, count)
        monitoring.register_callback(tool, monitoring.events.JUMP, count)
        monitoring.set_events(tool, monitoring.events.PY_START | monitoring.events.JUMP)
        yield steps
    finally:
        monitoring.free_tool_id(tool)


@contextmanager
def limited_backtracking(limit: int) -> Iterator[Steps]:
    """Fail once the patterns that kafkalint made with `regex` exceed `limit` steps."""
    steps = Steps(limit)
    with ExitStack() as patches:
        for method in _SEARCHES:
            # Only a property takes precedence over the methods that a pattern has cached.
            counted = property(partial(_counted, method, steps.spend))
            patches.enter_context(patch.object(type(regex("")), method, counted, create=True))
        yield steps


def _counted(method: str, spend: Spend, lazy: Any) -> Callable[..., Any]:
    pattern = re.compile(lazy._text, lazy._flags)

    def search(*arguments: Any, **options: Any) -> Any:
        text, *bounds = arguments[1:2] if method in ("sub", "subn") else arguments
        start = bounds[0] if bounds else 0
        matcher = Matcher(pattern, text[: bounds[1]] if bounds[1:] else text, spend)
        if method in ("match", "fullmatch"):
            matcher.match(start, whole=method == "fullmatch")
        elif method == "search":
            next(matcher.spans(start), None)
        else:
            list(matcher.spans(start))
        return getattr(pattern, method)(*arguments, **options)

    return search


def peak_megabytes() -> int:
    """Return the peak resident memory of this process, on Linux.

    `getrusage` is unsuitable, because its peak includes the memory of the parent process.
    """
    status = Path("/proc/self/status").read_text(encoding="utf-8")
    return int(status.partition("VmHWM:")[2].split(maxsplit=1)[0]) // 1024
