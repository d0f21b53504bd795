"""What an unforeseen exception costs: the part it happened in, not the report.

`contained` and `up_to_crash` stand around a part of the work that the rest can do without,
`skip_crash` around work that takes many things together. Each crash becomes a notice of the report,
and so does each part that takes too much processor time.
"""

from __future__ import annotations

import os
import sys
from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import contextmanager
from itertools import islice
from typing import TypeVar

from kafkalint import __version__
from kafkalint.core.errors import TimeExceeded, UsageError
from kafkalint.core.notices import Notice
from kafkalint.core.processor_time import limited, require

ATTEMPTS = 50
"""How often work that crashes is tried again with fewer things."""

_TOO_LONG = (
    "checking takes too much processor time or memory, so the report is incomplete. Where files "
    "are checked, leave some out with --exclude, or name just those to check"
)

_PASSED_ON = (UsageError, KeyboardInterrupt, SystemExit, GeneratorExit)
"""What ends the run. All else is a crash: parsers in Rust raise a BaseException."""

T = TypeVar("T")
R = TypeVar("R")

_PACKAGE = __file__.removesuffix(f"core{os.sep}crashes.py")


def notice(error: BaseException, part: str, path: str = "", line: int = 0) -> Notice:
    """The notice for a crash while `part` was done ("checking min-isr-too-low").

    The exception's own text is left out, of the traceback too: it may quote a secret.
    """
    if isinstance(error, (TimeExceeded, MemoryError)):
        return Notice("unreadable", path, 0, _TOO_LONG)
    if os.environ.get("KAFKALINT_DEBUG"):
        import traceback

        print("Traceback (most recent call last):", file=sys.stderr)
        traceback.print_tb(error.__traceback__)  # its message may repeat a secret
    return Notice(
        "bug",
        path,
        line,
        f"this is a bug in kafkalint, not in your files: {type(error).__name__} at "
        f"{_place(error)} while {part}. Please report it with this line and the smallest input "
        f"that shows it (kafkalint {__version__}, Python {sys.version.split()[0]}, "
        f"{sys.platform}); KAFKALINT_DEBUG=1 shows the traceback",
    )


def is_crash(notice: Notice) -> bool:
    """Whether `notice` made this one: a part of the work is missing."""
    return notice.kind == "bug" or notice.message == _TOO_LONG


def _place(error: BaseException) -> str:
    """The innermost line of kafkalint's own code that `error` passed: "facts/survival.py:227"."""
    place, trace = "an unknown place", error.__traceback__
    while trace is not None:
        path = trace.tb_frame.f_code.co_filename
        if path.startswith(_PACKAGE) and path != __file__:  # which passes exceptions on
            name = path.removeprefix(_PACKAGE).replace(os.sep, "/")
            place = f"{name}:{trace.tb_lineno}"
        trace = trace.tb_next
    return place


@contextmanager
def contained(
    notices: list[Notice], part: str, path: str = "", seconds: float = 0
) -> Iterator[None]:
    """Turn a crash within the block into one of `notices`, and go on after the block.

    UsageError passes: the user can correct that. So does an interrupt. `seconds` are as for
    `processor_time.limited`.
    """
    try:
        with limited(seconds):
            yield
    except _PASSED_ON:
        raise
    except BaseException as error:
        crash = notice(error, part, path)
        if crash not in notices:
            notices.append(crash)


def up_to_crash(
    items: Iterable[T], notices: list[Notice], part: str, path: str = ""
) -> Iterator[T]:
    """`items` until making them crashes, which becomes one of `notices`."""
    remaining = iter(items)
    while True:
        made: list[T] = []
        with contained(notices, part, path):  # what is done with an item is no part of making it
            made.extend(islice(remaining, 1))
        if not made:
            return
        yield made[0]


def skip_crash(
    work: Callable[[Sequence[T]], R],
    items: Sequence[T],
    nothing: R,
    leave_out: Callable[[BaseException, T], None],
) -> R:
    """What `work` makes of `items`, without those that it crashes at.

    Things that only crash together lose the last of them. `leave_out` takes each one that is
    left out; `nothing` is the result where that is all of them. Where time runs out, that is the
    one that was in work.
    """
    result, kept, pending, attempts = nothing, list[T](), [items], ATTEMPTS
    while pending:
        part = pending.pop()
        try:
            with limited():
                require()
                result = work([*kept, *part])
            kept += part
        except _PASSED_ON:
            raise
        except BaseException as error:
            attempts -= 1
            slow = _in_work(error, part) if isinstance(error, TimeExceeded) else None
            if slow is not None:
                leave_out(error, slow)
                pending.append([item for item in part if item is not slow])
                continue
            if len(part) > 1 and attempts > 0:
                half = len(part) // 2
                pending += [part[half:], part[:half]]
                continue
            for item in part:
                leave_out(error, item)
    return result


def _in_work(error: BaseException, items: Sequence[T]) -> T | None:
    """The item whose file the innermost function was at, of those that were at any."""
    by_path = {path: item for item in items if (path := getattr(item, "path", ""))}
    known: dict[object, T] = {**by_path, **{id(item): item for item in items}}
    current, trace = None, error.__traceback__
    while trace is not None:
        for value in trace.tb_frame.f_locals.values():
            path = getattr(value, "path", "")
            current = (
                known.get(id(value)) or known.get(path if isinstance(path, str) else "") or current
            )
        trace = trace.tb_next
    return current
