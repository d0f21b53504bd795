"""Containment of unexpected exceptions: each becomes a notice, and the audit continues."""

import os
import sys
import traceback
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager
from itertools import islice

from kafkalint import __version__
from kafkalint.core import paths
from kafkalint.core.errors import UsageError
from kafkalint.core.notices import Notice
from kafkalint.core.phrases import phrase

ATTEMPTS = 50
"""The maximum number of retries with fewer items."""

_OUT_OF_MEMORY = phrase("limit.memory")

_PROPAGATED = (UsageError, KeyboardInterrupt, SystemExit, GeneratorExit)
"""Exceptions that end the run. All others are crashes: Rust parsers raise a BaseException."""


_MODULE = paths.with_slashes(__file__)
_PACKAGE = _MODULE.removesuffix("core/crashes.py")


def notice(error: BaseException, part: str, path: str = "", line: int = 0) -> Notice:
    """Return the notice for a crash during `part` ("checking min-isr-too-low").

    The exception's message is omitted because it may contain a secret.
    """
    if isinstance(error, MemoryError):
        return Notice("unreadable", path, 0, _OUT_OF_MEMORY)
    if os.environ.get("KAFKALINT_DEBUG"):
        print("Traceback (most recent call last):", file=sys.stderr)
        traceback.print_tb(error.__traceback__)  # its message may repeat a secret
    return Notice(
        "bug",
        path,
        line,
        phrase(
            "notice.crash",
            exception=type(error).__name__,
            frame=_frame(error),
            activity=part,
            version=__version__,
            python=sys.version.split()[0],
            platform=sys.platform,
        ),
    )


def is_out_of_memory(crash: Notice) -> bool:
    """Return whether a notice is that of a MemoryError."""
    return crash == notice(MemoryError(), "", crash.path)


def _frame(error: BaseException) -> str:
    """Return the innermost "module.py:line" of kafkalint in the traceback."""
    location = "an unknown place"
    trace = error.__traceback__
    while trace is not None:
        path = paths.with_slashes(trace.tb_frame.f_code.co_filename)
        if path.startswith(_PACKAGE) and path != _MODULE:  # this module only re-raises
            name = path.removeprefix(_PACKAGE)
            location = f"{name}:{trace.tb_lineno}"
        trace = trace.tb_next
    return location


@contextmanager
def contained(notices: list[Notice], part: str, path: str = "") -> Iterator[None]:
    """Record a crash in the block as a notice. UsageError and interrupts propagate.

    `part` describes the activity, as in "checking min-isr-too-low".
    """
    try:
        yield
    except _PROPAGATED:
        raise
    except BaseException as error:
        crash = notice(error, part, path)
        if crash not in notices:
            notices.append(crash)


def until_crash[T](
    items: Iterable[T], notices: list[Notice], part: str, path: str = ""
) -> Iterator[T]:
    """Yield `items` until producing one crashes, and record that crash as a notice.

    `part` describes the activity, as for `contained`.
    """
    remaining = iter(items)
    while True:
        made: list[T] = []
        with contained(notices, part, path):  # excludes exceptions of the consumer
            made.extend(islice(remaining, 1))
        if not made:
            return
        yield made[0]


def skip_crash[T, R](
    work: Callable[[Sequence[T]], R],
    items: Sequence[T],
    nothing: R,
    leave_out: Callable[[BaseException, T], None],
) -> R:
    """Return `work(items)`, bisecting to skip the items that make it crash.

    Of items that crash only together, the last is skipped. `leave_out` is called for each skipped
    item; `nothing` is the result if all are skipped.
    """
    if not items:  # There is nothing to skip, so a crash must not vanish.
        return work(items)
    result = nothing
    kept = list[T]()
    pending = [items]
    attempts = ATTEMPTS
    while pending:
        part = pending.pop()
        try:
            result = work([*kept, *part])
            kept += part
        except _PROPAGATED:
            raise
        except BaseException as error:
            attempts -= 1
            if len(part) > 1 and attempts > 0:
                half = len(part) // 2
                pending += [part[half:], part[:half]]
                continue
            for item in part:
                leave_out(error, item)
    return result
